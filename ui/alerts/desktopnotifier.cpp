// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/desktopnotifier.h"

namespace lockscope {

DesktopNotifier::DesktopNotifier(QObject* parent)
    : QObject(parent)
{
    connect(&m_service, &NotificationService::clicked, this, [this](uint id) {
        if (const auto notice = m_shown.constFind(id); notice != m_shown.constEnd())
            Q_EMIT activated(*notice);
    });
    connect(&m_service, &NotificationService::closed, this, [this](uint id) { m_shown.remove(id); });
}

void DesktopNotifier::tell(const Notice& notice)
{
    using Urgency = DesktopMessage::Urgency;
    const uint before = m_shown.key(notice.id, 0);
    if (notice.state == NoticeState::Resolved || notice.state == NoticeState::Pending) {
        if (before != 0)
            m_service.close(before);
        return;
    }
    // A laptop that was asleep has lost its link, too: that is no alarm.
    const bool isAlarm = notice.severity == AlertSeverity::Critical && notice.state == NoticeState::Firing;
    const Urgency urgency = isAlarm              ? Urgency::Critical
        : notice.severity == AlertSeverity::Info ? Urgency::Low
                                                 : Urgency::Normal;
    m_service.show({ notice.cause, notice.evidence, tr("Show the lock"), urgency, before },
        [this, noticeId = notice.id](uint id) { m_shown.insert(id, noticeId); });
}

} // namespace lockscope
