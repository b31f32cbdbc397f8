// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/listening/changefeed.h"
#include "watch/state/locktracker.h"

namespace lockscope {

/// Orders keyspace notifications relative to reads, which use another connection. After a new holder was read, it sends
/// PING on the subscription: a notification that follows the reply cannot belong to an earlier holder. Sends at most 50
/// commands per second, and none while no lock is acquired. Engine thread.
class NotificationBarrier final : public QObject {
    Q_OBJECT
public:
    /// The references outlive this object.
    NotificationBarrier(ChangeFeed& feed, const Clock& clock, LockTracker& tracker);

    /// Call after readings were applied to the tracker.
    void update();

private:
    ChangeFeed& m_feed;
    const Clock& m_clock;
    LockTracker& m_tracker;
    QTimer m_pause;
    quint64 m_holdersCovered = 0;
    bool m_isInFlight = false;
};

} // namespace lockscope
