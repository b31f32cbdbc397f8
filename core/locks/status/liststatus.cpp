// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/status/liststatus.h"

#include "base/durationtext.h"
#include "base/text/plural.h"
#include "locks/status/coverage.h"
#include "locks/status/health.h"
#include "locks/status/listentext.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

struct ListStatusText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::ListStatus)
};

ListStatus listStatusWithoutConnection(const WatchStatus& status)
{
    if (status.completeness.pass == 0)
        return { ListStatus::Gap::NoData, ListStatusText::tr("No keys scanned") };
    if (status.gapSinceMs <= 0)
        return { ListStatus::Gap::Outdated, ListStatusText::tr("Outdated") };

    const QString since = wallSecondText(status.gapSinceMs);
    return { ListStatus::Gap::Outdated, ListStatusText::tr("Outdated since %1").arg(since) };
}

QString firstScanStatusText(const Completeness& scan)
{
    // The expected number is an estimate, which a growing keyspace exceeds.
    if (scan.keysScanned >= scan.keysExpected)
        return ListStatusText::tr("Incomplete: scanning");
    return ListStatusText::tr("Incomplete: %1% scanned").arg(scan.keysScanned * 100 / scan.keysExpected);
}

QString partialListStatusText(const WatchStatus& status)
{
    using Kind = BlindSpot::Kind;
    switch (coverageOf(status).blindSpots().value(0).kind) {
    case Kind::UnreachableNode:
        return ListStatusText::tr("Incomplete: a master is unreachable");
    case Kind::PartialDeployment:
        return ListStatusText::tr("Incomplete: only part of the deployment is visible");
    case Kind::Replica:
        return ListStatusText::tr("Incomplete: the replica is not synchronized");
    case Kind::UnreadableKeys:
        return ListStatusText::tr("Incomplete: %Ln keys are unreadable", nullptr, pluralCount(status.unreadable));
    case Kind::DatabasesLeftOut:
        return ListStatusText::tr(
            "Incomplete: %Ln databases are not scanned", nullptr, pluralCount(status.databasesLeftOut.size()));
    case Kind::NotChecked:
        return ListStatusText::tr("Incomplete: some waiters are not tracked");
    default:
        return ListStatusText::tr("Incomplete: the scan has not finished");
    }
}

ListStatus listStatusAfterScan(const WatchStatus& status)
{
    const bool detectsChanges
        = status.listening == ListenMode::Notifications || status.listening == ListenMode::Tracking;
    if (detectsChanges && status.hasDroppedChanges)
        return { ListStatus::Gap::None, ListStatusText::tr("Live · some changes not read") };
    if (detectsChanges) {
        return { ListStatus::Gap::None,
            status.sampledOut > 0 ? ListStatusText::tr("Live · large key groups are only spot-checked")
                                  : ListStatusText::tr("Live") };
    }

    if (status.memoryShortage)
        return { ListStatus::Gap::Polling, lowMemoryStatusText(*status.memoryShortage) };
    if (status.pollInterval.count() <= 0)
        return { ListStatus::Gap::Polling, ListStatusText::tr("Polling: short holds may be missed") };
    return { ListStatus::Gap::Polling,
        ListStatusText::tr("Polling every %1: shorter holds may be missed").arg(durationText(status.pollInterval)) };
}

} // namespace

ListStatus listStatusOf(const WatchStatus& status, SteadyTime now)
{
    switch (healthOf(status)) {
    case Health::Live:
        return listStatusAfterScan(status);
    case Health::Partial:
        return { ListStatus::Gap::Partial, partialListStatusText(status) };
    case Health::Rescanning:
        return { ListStatus::Gap::Rescanning, ListStatusText::tr("Rescanning: changes may be missing") };
    case Health::Scanning:
        return { ListStatus::Gap::Scanning, firstScanStatusText(status.completeness) };
    case Health::Silent:
        return { ListStatus::Gap::Silent,
            ListStatusText::tr("No reply for %1").arg(durationText(silenceOf(status, now))) };
    case Health::Disconnected:
    case Health::Recording:
    case Health::Connecting:
    case Health::Unreachable:
    case Health::Failed:
        break;
    }
    return listStatusWithoutConnection(status);
}

} // namespace lockscope
