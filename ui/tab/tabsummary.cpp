// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/tabsummary.h"

#include "common/presentation.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "connections/connectionchoice.h"
#include "connections/kubeaccess.h"
#include "connections/savedconnections.h"
#include "deployment/alertwatch.h"
#include "locktable/locktablemodel.h"
#include "table/possiblelist.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <algorithm>

namespace lockscope {

namespace {

struct TabSummaryText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::TabSummaryText)
};

QString nameOfTab(const ConnectionChoice& choice)
{
    const std::optional<KubeTarget> kube = kubeTargetOf(choice.spec.endpoint());
    if (!choice.savedName.isEmpty() && kube && !kube->context.isEmpty())
        return presentable(cleanLine(QStringLiteral("%1 (%2)").arg(choice.savedName, kube->context)));
    if (!choice.savedName.isEmpty())
        return presentable(cleanLine(choice.savedName));
    if (choice.spec.topology == Topology::Sandbox)
        return TabSummaryText::tr("Sandbox");
    if (choice.spec.endpoints.isEmpty())
        return TabSummaryText::tr("New tab");
    QString name
        = choice.spec.topology == Topology::Sentinel ? choice.spec.sentinelMaster : choice.spec.endpoint().text();
    if (kube)
        name = kube->text();
    if (choice.spec.database != 0)
        name += QStringLiteral("/%1").arg(choice.spec.database);
    if (!choice.furtherMasters.isEmpty())
        name += QStringLiteral(" +%1").arg(choice.furtherMasters.size());
    return presentable(cleanLine(name));
}

} // namespace

TabSummary summarizeTab(const Session& session, const ConnectionChoice& choice, const QString& recording,
    const LockTableModel& model, const AlertWatch& alerts)
{
    TabSummary summary;
    if (!recording.isEmpty()) {
        summary.name = cleanLine(QFileInfo(recording).fileName());
        summary.address = cleanLine(recording);
        summary.health = TabHealth::Recording;
        return summary;
    }
    const Deployment* deployment = session.deployment();
    summary.name = nameOfTab(choice);
    summary.address = deployment ? presentable(session.serverTitle()) : QString();
    summary.environment = choice.environment;
    summary.health = healthOf(session.status());
    const bool isLive = summary.health == TabHealth::Live;
    const WatchStatus& status = session.status();
    const qsizetype locks = listsOnlySelectedKeys(status.possibleSample) ? qsizetype(status.locks) : model.totalCount();
    // The model holds the past while the tab shows it, and 0 is no useful lower bound.
    if (isCurrent(summary.health) && !session.past() && (isLive || locks > 0))
        summary.locks = locks;
    summary.tally = session.trace().tally();
    if (alerts.firingCount() > 0 || (isLive && !alerts.isBlind()))
        summary.alerts = alerts.firingCount();
    summary.hasCriticalAlert = std::ranges::any_of(alerts.notices(), [](const Notice& notice) {
        return notice.state == NoticeState::Firing && !notice.silenced && notice.severity == AlertSeverity::Critical;
    });
    return summary;
}

HealthLook healthLook(TabHealth health)
{
    switch (health) {
    case TabHealth::Recording:
        return { TabSummaryText::tr("Recording file"), QStringLiteral("recording"), Tone::Neutral };
    case TabHealth::Connecting:
        return { TabSummaryText::tr("Connecting"), QStringLiteral("link-connecting"), Tone::Info };
    case TabHealth::Scanning:
    case TabHealth::Rescanning:
        return { TabSummaryText::tr("Scanning"), QStringLiteral("state-due"), Tone::Info };
    case TabHealth::Live:
        return { TabSummaryText::tr("Live"), QStringLiteral("link-ready"), Tone::Positive };
    case TabHealth::Partial:
        return { TabSummaryText::tr("Incomplete"), QStringLiteral("warning"), Tone::Warning };
    case TabHealth::Silent:
        return { TabSummaryText::tr("Not responding"), QStringLiteral("state-stale"), Tone::Warning };
    case TabHealth::Unreachable:
        return { TabSummaryText::tr("Unreachable"), QStringLiteral("link-lost"), Tone::Danger };
    case TabHealth::Failed:
        return { TabSummaryText::tr("Connection failed"), QStringLiteral("danger"), Tone::Danger };
    case TabHealth::Disconnected:
        break;
    }
    return { TabSummaryText::tr("Not connected"), QStringLiteral("link-closed"), Tone::Neutral };
}

} // namespace lockscope
