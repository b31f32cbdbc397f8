// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/scanpace.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr int fullCount = 10000;
constexpr int gentleCount = 100;
constexpr int smallCount = 500;
constexpr int autoCountLeast = 250; ///< a fifth of a millisecond
constexpr int autoCountMost = 1000;
/// On a long way few calls are possible: each asks for more, as long as the server works on them a twentieth of the
/// time.
constexpr int wayPerCall = 20;
constexpr auto assumedTimePerKey = 800ns; ///< that the server looks at
constexpr Milliseconds longestPause = 1000ms;

} // namespace

ScanStep nextScan(Pace pace, quint64 keysExpected, const ScanTimes& times)
{
    if (pace == Pace::Full)
        return { fullCount, 0ms };
    if (keysExpected <= smallKeySpace)
        return { pace == Pace::Gentle ? gentleCount : smallCount, 0ms };
    const auto work = times.lastCount * assumedTimePerKey + (times.last - times.calmest);
    const auto pauseOf = [&work](int factor, Milliseconds shortest) {
        return std::clamp(std::chrono::ceil<Milliseconds>(work * factor), shortest, longestPause);
    };
    if (pace == Pace::Gentle)
        return { gentleCount, pauseOf(20, 10ms) };
    const auto count = int(std::min<qint64>(times.calmest / (wayPerCall * assumedTimePerKey), autoCountMost));
    return { std::max(count, autoCountLeast), pauseOf(4, 1ms) };
}

bool MeasuredPace::wantsMeasurement() const
{
    constexpr size_t callsPerMeasurement = 16;
    return m_calls < m_perKey.size() || m_calls % callsPerMeasurement == 0;
}

void MeasuredPace::noteWork(Duration work, int count)
{
    if (work > Duration::zero() && count > 0)
        m_perKey[m_measurements++ % m_perKey.size()] = std::max<Duration>(work / count, 1ns);
}

/// The median, because the operating system interrupts the server now and then.
MeasuredPace::Duration MeasuredPace::timePerKey() const
{
    const size_t known = std::min(m_measurements, m_perKey.size());
    if (known == 0)
        return assumedTimePerKey;
    auto sorted = m_perKey;
    std::sort(sorted.begin(), sorted.end(), std::greater<>()); // unused entries are zero
    return sorted[known / 2];
}

ScanStep MeasuredPace::next(int count, Duration roundTrip, Duration waited, Duration cycle)
{
    constexpr int mostCount = 2000;
    const Duration perKey = timePerKey();
    const Duration work = std::min(perKey * count, roundTrip);
    m_network = std::min(m_network, roundTrip - work);
    m_delays[m_calls++ % m_delays.size()] = waited - work - m_network;
    // Over a slow link the server is idle between calls anyway, and their number decides how long the scan takes.
    const bool isFar = m_network >= slowLinkRoundTrip;
    const auto fitting = qint64((isFar ? 1200us : 1000us) / perKey);
    const int nextCount = int(std::clamp<qint64>(fitting, isFar ? autoCountMost : autoCountLeast, mostCount));
    // One late reply is jitter. Several in a row mean that other clients keep the server busy.
    const Duration delay = *std::min_element(m_delays.begin(), m_delays.end());
    if (delay > 1ms + m_network / 4)
        return { nextCount, std::min(std::chrono::ceil<Milliseconds>(2 * delay), longestPause) };
    // A pause helps only the clients that compete for the server. Shorter delays are errors of the estimate.
    const bool isShared = delay > work / 8;
    m_owed = std::clamp<Duration>(m_owed + (isShared ? work * 4 / 3 : work) - cycle, -2ms, longestPause);
    return { nextCount, std::max(std::chrono::floor<Milliseconds>(m_owed), 0ms) };
}

ScanStep MeasuredPace::staggered(ScanStep step) const
{
    // Small pages keep the comparison of neighboring ranges sensitive to a small gap.
    constexpr int mostCount = 500;
    const int count = int(std::clamp<qint64>(800us / timePerKey(), autoCountLeast, mostCount));
    // Calls of 0.4 ms at intervals of 1 ms make the scan slower without lowering other clients' p99.
    // Half of the server's time stays free. The pause of a sequential scan is shared among the calls in flight.
    const auto gap = std::chrono::ceil<Milliseconds>(2 * count * timePerKey());
    return { count, std::clamp(std::max(gap, step.pause / 4), 2ms, longestPause) };
}

} // namespace lockscope
