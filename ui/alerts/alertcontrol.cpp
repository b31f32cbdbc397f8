// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertcontrol.h"

#include "alerts/alertrulesdialog.h"
#include "alerts/presentablenotice.h"
#include "alerts/silencesdialog.h"
#include "common/presentation.h"
#include "common/widgets/plaindialog.h"

#include <QWidget>

namespace lockscope {

AlertControl::AlertControl(QWidget* window)
    : QObject(window)
    , m_window(window)
{
    connect(&Presentation::instance(), &Presentation::changed, this, &AlertControl::noticesChanged);
    connect(&m_alerts, &AlertWatch::changed, this, &AlertControl::noticesChanged);
    connect(&m_alerts, &AlertWatch::told, this, [this](const Notice& notice) {
        // Whoever looks at the window sees the mark on the Incidents button.
        if (notice.state == NoticeState::Resolved || !m_window->isActiveWindow() || !m_window->isVisible())
            m_desktop.tell(presentableNotice(notice));
    });
    connect(&m_desktop, &DesktopNotifier::activated, this, &AlertControl::openNotice);
}

void AlertControl::openSilences(const QString& noticeId)
{
    deletedOnClose(new SilencesDialog(m_alerts, m_alerts.find(noticeId), m_window))->show();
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
    Q_EMIT noticeWanted(noticeId);
}

} // namespace lockscope
