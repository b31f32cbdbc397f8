// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/notificationquestion.h"

#include "common/widgets/boxlayouts.h"
#include "common/widgets/messagestrip.h"

#include <QPushButton>

namespace lockscope {

NotificationQuestion::NotificationQuestion(const Session& session, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_strip(new MessageStrip(this))
{
    flushLayout<QVBoxLayout>(this)->addWidget(m_strip);
    QPushButton* enable = m_strip->addButton(tr("&Enable for the whole server"));
    QPushButton* decline = m_strip->addButton(tr("&Not now"));
    const auto answer = [this](bool yes) {
        hide();
        if (m_session.deployment())
            m_session.deployment()->answerNotificationQuestion(yes);
    };
    connect(enable, &QPushButton::clicked, this, [answer] { answer(true); });
    connect(decline, &QPushButton::clicked, this, [answer] { answer(false); });
    connect(&session, &Session::deploymentChanged, this, &QWidget::hide);
    connect(&session, &Session::statusChanged, this, [this] {
        if (!m_session.status().canAskForNotifications())
            hide();
    });
    hide();
}

void NotificationQuestion::ask()
{
    const WatchStatus& status = m_session.status();
    const QString before = QString::fromLatin1(status.notifyFlags);
    const QString after = before + QString::fromLatin1(status.missingNotifyFlags);
    m_strip->showMessage(Tone::Info, tr("Enable keyspace notifications?"),
        tr("notify-keyspace-events will change from “%1” to “%2”. This setting affects the whole server: changes to "
           "all keys are published to subscribers, which adds a small cost to each write. The setting stays in effect "
           "after Lockscope exits, until you change it or the server restarts.")
            .arg(before, after));
    show();
}

} // namespace lockscope
