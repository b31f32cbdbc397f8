// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/keys/tracedkeys.h"

#include <QHash>

namespace lockscope {

/// Follows the threads that wait for Redisson's fair locks. Each has a channel of its own, which is all that shows the
/// thread once the lock and its queue are gone. Times are microseconds of the server's clock. Memory use is bounded.
/// No I/O. Not thread-safe.
class FairWaiters {
public:
    /// What the server says about a channel of channelsToCheck().
    enum class Reading : quint8 {
        Subscribed,
        Unsubscribed, ///< MONITOR does not show that a subscriber has disconnected
        HeldElsewhere, ///< channels are common to all databases, and another one has a key with the lock's name
    };

    /// `keys` outlives this object.
    explicit FairWaiters(TracedKeys& keys)
        : m_keys(keys)
    {
    }

    /// `keyId`: of the channel's lock. Returns false if there are too many channels.
    [[nodiscard]] bool add(const QByteArray& channel, quint64 keyId, qint64 nowUs);
    void remove(const QByteArray& channel) { m_waiters.remove(channel); }
    /// A sample of the channels whose lock is free.
    [[nodiscard]] QByteArrayList channelsToCheck(qint64 nowUs);
    /// Records in the lock's waits how long a subscriber has waited while the lock was free.
    void applyReading(const QByteArray& channel, Reading reading, qint64 nowUs);

private:
    struct Waiter {
        quint64 keyId = 0;
        qint64 sinceUs = 0; ///< when it subscribed, or when its lock was last known to be held
    };

    TracedKeys& m_keys;
    QHash<QByteArray, Waiter> m_waiters; // by channel
};

} // namespace lockscope
