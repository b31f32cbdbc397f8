// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/watchstatus.h"
#include "redis/serverfacts.h"

#include <deque>

// The rule that says whether a server has the memory for a subscriber that stops reading. No I/O; any thread.

namespace lockscope {

/// What disconnects a stalled subscriber, in bytes; 0: no such limit. The defaults are those of Redis and Valkey.
struct SubscriberLimits {
    qint64 hardBytes = qint64(32) << 20;
    qint64 softBytes = qint64(8) << 20;
    qint64 softSeconds = 60;
    qint64 allClientsBytes = 0; ///< maxmemory-clients

    friend bool operator==(const SubscriberLimits&, const SubscriberLimits&) = default;
};

/// Reads the values of `client-output-buffer-limit` and `maxmemory-clients`, which may be a percentage of
/// `memoryLimitBytes`. An empty or unintelligible value gives the default.
[[nodiscard]] SubscriberLimits subscriberLimitsIn(
    const QByteArray& bufferSetting, const QByteArray& clientsSetting, qint64 memoryLimitBytes);

/// The bytes that a stalled subscription can accumulate if its messages come at this rate.
[[nodiscard]] qint64 subscriberNeedBytes(const SubscriberLimits& limits, double bytesPerSecond);
/// The bytes that a server with a memory limit can spare. `evictableBytes`: what it can evict instead of locks.
[[nodiscard]] qint64 subscriberRoomBytes(const ServerFacts& facts, qint64 evictableBytes);

/// Compares need and room over time. A shortage begins at once, but ends only after the need has fitted with a margin
/// for a while. That wait grows with each relapse, because each change of the method costs a scan.
class RoomVerdict {
public:
    void take(qint64 needBytes, qint64 roomBytes, SteadyTime now);
    /// The server's settings have changed, so the next take() decides as if it were the first.
    void reset() { m_isFirst = true; }

    [[nodiscard]] const std::optional<MemoryShortage>& shortage() const { return m_shortage; }
    /// The room, in bytes, with which there is no shortage or the present one will end.
    [[nodiscard]] qint64 sufficientRoomBytes(qint64 needBytes) const;

private:
    std::optional<MemoryShortage> m_shortage;
    SteadyTime m_shortAt {}; ///< when the need last did not fit
    Milliseconds m_wait { 0 };
    bool m_isFirst = true;
};

/// All that the subscriptions have received so far.
struct ReceivedMessages {
    quint64 bytes = 0;
    quint64 keys = 0; ///< how many names of changed keys were among them
};

/// The rate at which the server would buffer messages for a subscription, over the last seconds. Without a
/// subscription, it follows from the server's count of changes and the bytes that a change has caused before.
class MessageRate {
public:
    /// `changes`: a new reading of ServerFacts::changes.
    void takeChanges(qint64 changes, SteadyTime now);
    /// `received` is empty while there is no subscription.
    void takeReceived(std::optional<ReceivedMessages> received, SteadyTime now);

    [[nodiscard]] double bytesPerSecond() const;

private:
    /// The recent readings of a counter.
    class Window {
    public:
        void add(qint64 total, SteadyTime now);
        void clear() { m_readings.clear(); }
        [[nodiscard]] std::optional<double> perSecond() const;
        [[nodiscard]] double secondsSinceLast(SteadyTime now) const;

    private:
        std::deque<std::pair<SteadyTime, qint64>> m_readings;
    };

    Window m_changes;
    Window m_received;
    Window m_receivedKeys;
    qint64 m_lastChanges = -1;
    qint64 m_changesTotal = 0; ///< unlike the server's count, it does not drop at a save
    double m_lastMeasured = 0; ///< bytes per second
    double m_bytesPerChange = 128; ///< until it is measured: one or two notifications with a short key
};

} // namespace lockscope
