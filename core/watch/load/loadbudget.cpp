// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/load/loadbudget.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace lockscope {

namespace {

/// Only a backstop: the measured latency and the limit on keys in flight set the actual rate.
constexpr double mostKeysPerSecond = 150'000;
/// An eighth of a gigabit link.
constexpr double mostBytesPerSecond = 16.0 * 1024 * 1024;
/// For one write of ours others wait a third of a millisecond at most.
constexpr int politeKeysAtOnce = 50;
constexpr int unlimitedKeysAtOnce = 500;
constexpr int mostInFlight = 3000;
/// The buckets hold what flows in during this time: a second never sees more than the rate and a twentieth.
constexpr double burstSeconds = 0.05;
/// However busy the events are, this much later the rest gets its turn.
constexpr double longestDebtSeconds = 0.25;
/// So long, and so many round trips, make a judgement: the calmest of them is hardly ever our own delay.
constexpr auto adaptInterval = 20ms;
constexpr int adaptTrips = 5;
/// A round trip that took so many times longer than the best one, and this much longer at least, says: too much.
constexpr double slowFactor = 2;
constexpr double slowMarginMs = 1;
constexpr double leastShare = 0.2; ///< of the limit
constexpr double fall = 0.5;
constexpr double rise = 1.5; ///< from the usual rate to the highest one within a fifth of a second
/// The best round trip is forgotten slowly: the way to the server may have changed for good.
constexpr double forgetting = 1.001;

constexpr int gentleDivisor = 4;
constexpr double leastKeysPerSecond = 50; ///< of one among many databases

} // namespace

LoadBudget::Limits LoadBudget::limitsAt(Pace pace, double keysPerSecond, int databases)
{
    Limits limits;
    limits.databases = std::max(databases, 1);
    if (pace == Pace::Full) {
        limits.keysPerSecond = 0;
        return limits;
    }
    const bool isGentle = pace == Pace::Gentle;
    if (keysPerSecond > 0)
        limits.keysPerSecond = keysPerSecond;
    else if (!isGentle)
        limits.hurriedKeysPerSecond = mostKeysPerSecond / limits.databases;
    if (isGentle)
        limits.bytesPerSecond /= gentleDivisor;
    limits.keysPerSecond /= isGentle ? gentleDivisor : 1;
    if (databases > 1)
        limits.keysPerSecond = std::max(leastKeysPerSecond, limits.keysPerSecond / databases);
    return limits;
}

LoadBudget::LoadBudget(const Clock& clock, Limits limits)
    : m_clock(clock)
    , m_limits(limits)
    , m_rate(limits.keysPerSecond)
    , m_keys(limits.keysPerSecond * burstSeconds)
    , m_bytes(limits.bytesPerSecond * burstSeconds)
    , m_filledAt(clock.now())
    , m_adaptedAt(m_filledAt)
{
}

double LoadBudget::ceiling() const
{
    return m_hurried ? std::max(m_limits.hurriedKeysPerSecond, m_limits.keysPerSecond) : m_limits.keysPerSecond;
}

double LoadBudget::byteRate() const
{
    const double share = m_limits.keysPerSecond > 0 ? m_rate / m_limits.keysPerSecond : 1;
    return std::min(m_limits.bytesPerSecond * share, std::max(m_limits.bytesPerSecond, mostBytesPerSecond));
}

void LoadBudget::setLimits(const Limits& limits)
{
    refill(); // until now the old ones applied
    m_limits = limits;
    m_rate = limits.keysPerSecond;
    m_keys = std::min(m_keys, std::max(1.0, m_rate * burstSeconds));
    m_bytes = std::min(m_bytes, limits.bytesPerSecond * burstSeconds);
}

void LoadBudget::setLifted(bool lifted)
{
    // What was carried meanwhile was allowed.
    if (m_lifted && !lifted)
        m_bytesTotal.reset();
    m_lifted = lifted;
}

void LoadBudget::setHurried(bool hurried)
{
    refill();
    m_hurried = hurried;
    m_rate = std::min(m_rate, ceiling());
}

void LoadBudget::refill()
{
    const SteadyTime now = m_clock.now();
    const double seconds = std::chrono::duration<double>(now - m_filledAt).count();
    m_filledAt = now;
    const double bytes = byteRate();
    m_keys = std::min(m_keys + seconds * m_rate, std::max(1.0, m_rate * burstSeconds));
    m_bytes = std::min(m_bytes + seconds * bytes, bytes * burstSeconds);
}

int LoadBudget::available()
{
    if (!isLimited())
        return std::numeric_limits<int>::max();
    refill();
    return m_bytes > 0 && m_keys > 0 ? int(m_keys + 1e-6) : 0;
}

Milliseconds LoadBudget::waitTime(int keys)
{
    if (available() >= keys)
        return 0ms;
    const double forKeys = (keys - m_keys) / keysPerSecond();
    const double forBytes = -m_bytes / bytesPerSecond();
    return Milliseconds(qint64(std::ceil(std::max({ forKeys, forBytes, 0.001 }) * 1000)));
}

int LoadBudget::fullBatch() const
{
    // With half a bucket, a timer that fires late loses nothing of the budget.
    return std::clamp(int(keysPerSecond() * burstSeconds / 2), 1, keysAtOnce());
}

int LoadBudget::keysAtOnce() const { return m_limits.keysPerSecond > 0 ? politeKeysAtOnce : unlimitedKeysAtOnce; }

int LoadBudget::window() const
{
    if (m_limits.keysPerSecond <= 0)
        return mostInFlight;
    const double rate = m_lifted ? mostKeysPerSecond : m_rate;
    return std::min(mostInFlight, politeKeysAtOnce + int(rate * m_bestMs / 1000));
}

void LoadBudget::charge(int keys)
{
    if (!isLimited())
        return;
    refill();
    m_keys = std::max(m_keys - keys, -m_rate * longestDebtSeconds);
}

void LoadBudget::noteBytes(quint64 total)
{
    const quint64 before = m_bytesTotal.value_or(total);
    m_bytesTotal = total;
    if (!isLimited())
        return;
    refill();
    const double leastBytes = -byteRate() * longestDebtSeconds;
    m_bytes = std::max(m_bytes - double(total - std::min(before, total)), leastBytes);
}

void LoadBudget::noteRoundTrip(SteadyTime::duration time)
{
    // The calmest one of an interval counts: single delays are our own, or the network's.
    const double ms = std::chrono::duration<double, std::milli>(time).count();
    m_calmestMs = m_calmestMs == 0 ? ms : std::min(m_calmestMs, ms);
    const SteadyTime now = m_clock.now();
    if (++m_trips >= adaptTrips && now - m_adaptedAt >= adaptInterval)
        adapt(now);
}

void LoadBudget::adapt(SteadyTime now)
{
    refill(); // until now the old rate applied
    m_adaptedAt = now;
    m_bestMs = m_bestMs == 0 ? m_calmestMs : std::min(m_bestMs * forgetting, m_calmestMs);
    const bool slow = m_calmestMs > m_bestMs * slowFactor && m_calmestMs > m_bestMs + slowMarginMs;
    m_rate = slow ? std::max(m_rate * fall, m_limits.keysPerSecond * leastShare) : std::min(m_rate * rise, ceiling());
    m_calmestMs = 0;
    m_trips = 0;
}

} // namespace lockscope
