// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/notificationbarrier.h"

#include "base/async/singleshot.h"

#include <QPointer>

namespace lockscope {

NotificationBarrier::NotificationBarrier(ChangeFeed& feed, const Clock& clock, LockTracker& tracker)
    : m_feed(feed)
    , m_clock(clock)
    , m_tracker(tracker)
{
    constexpr Milliseconds leastInterval { 20 };
    setUpSingleShot(m_pause, leastInterval, this, &NotificationBarrier::update);
}

void NotificationBarrier::update()
{
    if (m_isInFlight || m_pause.isActive() || m_holdersCovered == m_tracker.holdersSeen()
        || m_feed.mode() != ListenMode::Notifications)
        return;
    m_holdersCovered = m_tracker.holdersSeen();
    m_isInFlight = true;
    m_pause.start();
    m_feed.markNotifications([self = QPointer(this), sentAt = m_clock.now()](const Status& status) {
        if (!self)
            return;
        self->m_isInFlight = false;
        self->m_tracker.setNotifiedUntil(status ? std::optional(sentAt) : std::nullopt);
        if (status)
            self->update();
    });
}

} // namespace lockscope

#include "moc_notificationbarrier.cpp"
