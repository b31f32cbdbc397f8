// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/listening/roomrule.h"

#include <algorithm>
#include <bit>

namespace lockscope {

namespace {

/// A stalled subscription may cost a cache a fifth of its data.
constexpr qint64 evictableShareDivisor = 5;
constexpr qint64 resubscribeMarginDivisor = 16;
constexpr Milliseconds firstResubscribeWait = 5s;
constexpr Milliseconds longestResubscribeWait = 10min;
constexpr int resubscribeWaitGrowth = 4;
/// A lower limit would disconnect the application's subscribers at every burst.
constexpr qint64 smallestAdvisedLimitBytes = qint64(1) << 20;
constexpr auto messageRatePeriod = 10s;
/// Replies to PING would pass for the cost of fewer changes.
constexpr double fewestChangesToLearnFrom = 10;
/// INFO is read less often than the subscription, so the start of a burst looks like a few huge changes.
constexpr double mostMessagesPerChange = 4;

/// Half of the room is left for the data to grow.
qint64 fittingLimitFor(qint64 roomBytes)
{
    const auto bytes = qint64(std::bit_floor(quint64(roomBytes / 2)));
    return bytes >= smallestAdvisedLimitBytes ? bytes : 0;
}

} // namespace

SubscriberLimits subscriberLimitsIn(
    const QByteArray& bufferSetting, const QByteArray& clientsSetting, qint64 memoryLimitBytes)
{
    SubscriberLimits limits;
    // normal 0 0 0 pubsub 33554432 8388608 60
    const QByteArrayList words = bufferSetting.simplified().split(' ');
    qsizetype at = words.indexOf("pubsub");
    for (qint64* field : { &limits.hardBytes, &limits.softBytes, &limits.softSeconds }) {
        bool isNumber = false;
        const qint64 number = at < 0 ? 0 : words.value(++at).toLongLong(&isNumber);
        if (isNumber && number >= 0)
            *field = number;
    }

    const qint64 clientsBytes = clientsSetting.endsWith('%')
        ? memoryLimitBytes / 100 * std::clamp(clientsSetting.chopped(1).toInt(), 0, 100)
        : clientsSetting.toLongLong();
    limits.allClientsBytes = std::max<qint64>(clientsBytes, 0);
    return limits;
}

qint64 subscriberNeedBytes(const SubscriberLimits& limits, double bytesPerSecond)
{
    // The server disconnects a subscriber only after its buffer has exceeded the soft limit for the whole period.
    const auto soft = double(limits.softBytes);
    double need = soft + std::max(soft, double(limits.softSeconds) * bytesPerSecond);
    if (limits.softBytes == 0 && limits.hardBytes > 0) {
        need = double(limits.hardBytes);
    } else if (limits.softBytes == 0) {
        constexpr SubscriberLimits usual;
        need = std::max(double(usual.hardBytes), double(usual.softSeconds) * bytesPerSecond);
    }

    constexpr qint64 beyondAnyServer = qint64(1) << 60;
    for (const qint64 limit : { limits.hardBytes, limits.allClientsBytes, beyondAnyServer }) {
        if (limit > 0)
            need = std::min(need, double(limit));
    }
    return qint64(need);
}

qint64 subscriberRoomBytes(const ServerFacts& facts, qint64 evictableBytes)
{
    const qint64 freeBytes = facts.memoryLimitBytes - (facts.memoryUsedBytes - facts.memoryUncountedBytes);
    // After a burst of writes, a server is over its limit until it has evicted enough, with or without a subscriber.
    const qint64 excessBytes = std::max<qint64>(-freeBytes, 0);
    const qint64 spareBytes = std::min(evictableBytes - excessBytes, facts.memoryDataBytes / evictableShareDivisor);
    return std::max<qint64>(freeBytes, 0) + std::max<qint64>(spareBytes, 0);
}

qint64 RoomVerdict::sufficientRoomBytes(qint64 needBytes) const
{
    return m_shortage && !m_isFirst ? needBytes + needBytes / resubscribeMarginDivisor : needBytes;
}

void RoomVerdict::take(qint64 needBytes, qint64 roomBytes, SteadyTime now)
{
    const bool fits = roomBytes >= sufficientRoomBytes(needBytes);
    if (std::exchange(m_isFirst, false)) {
        m_shortage.reset();
        m_wait = 0ms;
    }
    if (fits) {
        if (now - m_shortAt >= m_wait)
            m_shortage.reset();
        return;
    }

    if (!m_shortage) {
        const bool isRelapse = m_wait > 0ms && now - m_shortAt < m_wait + longestResubscribeWait;
        m_wait = isRelapse ? std::min(m_wait * resubscribeWaitGrowth, longestResubscribeWait) : firstResubscribeWait;
    }
    m_shortAt = now;
    // The figures are printed whenever they change, so they stay until their advice no longer holds.
    if (!m_shortage || m_shortage->fittingLimitBytes > roomBytes)
        m_shortage = MemoryShortage { needBytes, roomBytes, fittingLimitFor(roomBytes) };
}

void MessageRate::Window::add(qint64 total, SteadyTime now)
{
    m_readings.emplace_back(now, total);
    while (m_readings.size() > 2 && now - m_readings[1].first >= messageRatePeriod)
        m_readings.pop_front();
}

std::optional<double> MessageRate::Window::perSecond() const
{
    if (m_readings.size() < 2)
        return {};

    const auto& [firstAt, first] = m_readings.front();
    const auto& [lastAt, last] = m_readings.back();
    return double(last - first) / std::max(std::chrono::duration<double>(lastAt - firstAt).count(), 1.0);
}

double MessageRate::Window::secondsSinceLast(SteadyTime now) const
{
    return m_readings.empty() ? 0 : std::chrono::duration<double>(now - m_readings.back().first).count();
}

void MessageRate::takeChanges(qint64 changes, SteadyTime now)
{
    if (changes < 0)
        return;

    // A save has reset the count, so the changes since the last reading are unknown.
    if (const qint64 before = std::exchange(m_lastChanges, changes); before >= 0 && changes < before)
        m_changesTotal += qint64(m_changes.perSecond().value_or(0) * m_changes.secondsSinceLast(now));
    else if (before >= 0)
        m_changesTotal += changes - before;
    m_changes.add(m_changesTotal, now);
}

void MessageRate::takeReceived(std::optional<ReceivedMessages> received, SteadyTime now)
{
    if (!received) {
        m_received.clear();
        m_receivedKeys.clear();
        return;
    }

    m_received.add(qint64(received->bytes), now);
    m_receivedKeys.add(qint64(received->keys), now);
    const std::optional<double> measured = m_received.perSecond();
    if (!measured)
        return;

    m_lastMeasured = *measured;
    const double changes
        = std::max(m_changes.perSecond().value_or(0), m_receivedKeys.perSecond().value_or(0) / mostMessagesPerChange);
    if (changes >= fewestChangesToLearnFrom)
        m_bytesPerChange = *measured / changes;
}

double MessageRate::bytesPerSecond() const
{
    const std::optional<double> changes = m_changes.perSecond();
    return m_received.perSecond().value_or(changes ? *changes * m_bytesPerChange : m_lastMeasured);
}

} // namespace lockscope
