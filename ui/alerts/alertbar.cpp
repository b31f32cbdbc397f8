// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertbar.h"

#include "base/platform/desktop/notificationservice.h"
#include "common/lockrequest.h"
#include "common/presentation.h"
#include "common/sessiontrace.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "deployment/alertwatch.h"

#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace lockscope {

namespace {

constexpr QLatin1StringView stuckLocksFilter("stuck:");

/// Says "No alerts" only when the rules were evaluated for all locks and nothing speaks against it.
QString alertSummary(const AlertWatch& alerts, const ProblemTally& tally)
{
    // As on the tab. One problem can have many alerts, which are marks on its row.
    if (tally.problems > 0)
        return AlertBar::tr("%Ln problems", nullptr, int(tally.problems));
    if (const qsizetype firing = alerts.firingCount(); firing > 0)
        return AlertBar::tr("%Ln alerts", nullptr, int(firing));
    if (alerts.isBlind())
        return AlertBar::tr("Alerting is paused until the locks can be read");
    const auto has
        = [&alerts](NoticeState state) { return std::ranges::count(alerts.notices(), state, &Notice::state) > 0; };
    if (has(NoticeState::Pending))
        return AlertBar::tr("Alerts are pending");
    if (has(NoticeState::Firing))
        return AlertBar::tr("All firing alerts are silenced");
    return alerts.remarks().lines.isEmpty() ? AlertBar::tr("No alerts") : AlertBar::tr("No alerts are firing");
}

} // namespace

AlertBar::AlertBar(const AlertWatch& alerts, const SessionTrace& trace, QWidget* parent)
    : QWidget(parent)
    , m_alerts(alerts)
    , m_trace(trace)
    , m_summary(textLabel({}, this))
    , m_remarks(textLabel({}, this))
    , m_showStuck(new QPushButton(tr("Show the possibly stuck locks"), this))
    , m_trouble(new MessageStrip(this))
{
    m_summary->setObjectName(QStringLiteral("alertSummary"));
    m_remarks->setObjectName(QStringLiteral("alertRemarks"));
    m_remarks->setForegroundRole(QPalette::PlaceholderText);
    m_showStuck->setObjectName(QStringLiteral("showStuckLocks"));
    m_showStuck->setFlat(true);
    connect(m_showStuck, &QPushButton::clicked, this, [this] {
        sendLockRequest(*this, LockRequest::Action::Show, { {}, stuckLocksFilter });
    });

    auto* layout
        = addParts(flushLayout<QVBoxLayout>(this), { m_summary, m_remarks, { m_showStuck, 0, Qt::AlignLeading } });
    if (!NotificationService::isSupported()) {
        QLabel* note
            = textLabel(tr("Desktop notifications are unavailable because this build has no D-Bus support."), this);
        note->setObjectName(QStringLiteral("noNotifications"));
        layout->addWidget(note);
    }
    m_trouble->setDismissible(true);
    layout->addWidget(m_trouble);
    connect(&alerts, &AlertWatch::changed, this, &AlertBar::refresh);
    connect(&trace, &SessionTrace::tallyChanged, this, &AlertBar::refresh);
    connect(&Presentation::instance(), &Presentation::changed, this, &AlertBar::refresh);
    refresh();
}

void AlertBar::refresh()
{
    // Remarks and errors name servers, commands and people.
    const bool isPresenting = Presentation::isOn();
    m_summary->setText(alertSummary(m_alerts, m_trace.tally()));
    m_remarks->setText(m_alerts.remarks().lines.join(QLatin1Char('\n')));
    // Firing alerts get the room.
    const bool qualifiesSummary = m_alerts.firingCount() == 0 || !m_alerts.remarks().coverage.isComplete();
    m_remarks->setVisible(!isPresenting && qualifiesSummary && !m_alerts.remarks().lines.isEmpty());
    // The remark about these locks names their filter in every language.
    m_showStuck->setVisible(!m_remarks->isHidden() && m_remarks->text().contains(stuckLocksFilter));

    if (m_alerts.trouble().isEmpty())
        m_trouble->clear();
    else
        m_trouble->showMessage(Tone::Warning,
            tr("The alert rules or silences have errors. The last valid rules and silences remain in effect."),
            isPresenting ? QString() : m_alerts.trouble());
}

} // namespace lockscope
