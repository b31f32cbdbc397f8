// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertcontrol.h"

#include "alerts/alertrulesdialog.h"
#include "alerts/alertspanel.h"
#include "alerts/presentablenotice.h"
#include "alerts/silencesdialog.h"
#include "common/icons.h"
#include "common/presentation.h"
#include "common/theme.h"

#include <QEvent>
#include <QToolButton>

#include <algorithm>

namespace lockscope {

AlertControl::AlertControl(QWidget* window)
    : QObject(window)
    , m_window(window)
    , m_panel(new AlertsPanel(m_alerts, window))
    , m_badge(new QToolButton(window))
{
    m_badge->setObjectName(QStringLiteral("alertBadge"));
    m_badge->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_badge->hide();
    m_badge->installEventFilter(this);
    connect(&Presentation::instance(), &Presentation::changed, this, &AlertControl::showBadge);
    connect(m_badge, &QToolButton::clicked, this, &AlertControl::panelWanted);
    connect(&m_alerts, &AlertWatch::changed, this, &AlertControl::showBadge);
    connect(&m_alerts, &AlertWatch::told, this, [this](const Notice& notice) {
        // Whoever looks at the window sees its badge.
        if (notice.state == NoticeState::Resolved || !m_window->isActiveWindow() || !m_window->isVisible())
            m_desktop.tell(presentableNotice(notice));
    });
    connect(&m_desktop, &DesktopNotifier::activated, this, &AlertControl::openNotice);
    connect(m_panel, &AlertsPanel::lockActivated, this, &AlertControl::lockWanted);
    connect(m_panel, &AlertsPanel::silencesWanted, this, &AlertControl::openSilences);
    connect(m_panel, &AlertsPanel::rulesWanted, this, [this] { openRules({}); });
    connect(m_panel, &AlertsPanel::filterRuleWanted, this, &AlertControl::alertOnFilter);
}

bool AlertControl::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::PaletteChange) // the bell is tinted for one theme
        QMetaObject::invokeMethod(this, &AlertControl::showBadge, Qt::QueuedConnection);
    return QObject::eventFilter(watched, event);
}

void AlertControl::setFilter(const QString& text)
{
    m_filter = text.trimmed();
    m_panel->setHasFilter(!m_filter.isEmpty());
}

void AlertControl::showBadge()
{
    const qsizetype firing = m_alerts.firingCount();
    const bool isCritical = std::ranges::any_of(m_alerts.notices(), [](const Notice& notice) {
        return notice.state == NoticeState::Firing && !notice.silenced && notice.severity == AlertSeverity::Critical;
    });
    m_badge->setIcon(
        tintedPixmap(QStringLiteral("notifications"), currentColors().tone(isCritical ? Tone::Danger : Tone::Warning),
            m_badge->iconSize().width(), m_badge->devicePixelRatioF()));
    // The bar is full: the word is in the tip.
    m_badge->setText(QLocale().toString(firing));
    m_badge->setToolTip(tr("%Ln alerts. Click for details and suggested actions.", nullptr, int(firing)));
    m_badge->setAccessibleName(m_badge->toolTip());
    m_badge->setVisible(firing > 0);
    Q_EMIT noticesChanged();
}

QHash<LockId, QString> AlertControl::noticedLocks() const
{
    QHash<LockId, QString> locks;
    for (const Notice& notice : m_alerts.notices()) {
        if (notice.state != NoticeState::Firing || notice.silenced)
            continue;
        for (const NoticedLock& lock : notice.locks) {
            if (lock.id.isValid())
                locks.insert(lock.id, presentableNotice(notice).cause);
        }
    }
    return locks;
}

void AlertControl::openSilences(const QString& noticeId)
{
    auto* dialog = new SilencesDialog(m_alerts, m_alerts.find(noticeId), m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->show();
}

void AlertControl::openRules(const QString& newFilter)
{
    auto* dialog = new AlertRulesDialog(m_alerts, m_window);
    if (!newFilter.isEmpty())
        dialog->addRule(newFilter);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->show();
}

void AlertControl::openNotice(const QString& noticeId)
{
    m_window->show();
    m_window->raise();
    m_window->activateWindow();
    Q_EMIT panelWanted();
    m_panel->select(noticeId);
    if (const Notice* notice = m_alerts.find(noticeId); notice && !notice->locks.isEmpty())
        Q_EMIT lockWanted(notice->locks.first());
}

} // namespace lockscope
