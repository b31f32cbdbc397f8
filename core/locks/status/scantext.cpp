// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/status/scantext.h"

#include "base/text/datasize.h"
#include "base/text/plural.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

QString lagText(const ScanSource& scan)
{
    const QString bytes = dataSizeText(scan.lagBytes.value_or(0));
    if (!scan.lagSeconds)
        return QCoreApplication::translate("lockscope::Scan", "%1 behind").arg(bytes);
    return QCoreApplication::translate("lockscope::Scan", "%1 behind, last contact %2 s ago")
        .arg(bytes)
        .arg(*scan.lagSeconds);
}

} // namespace

QString scanText(const ScanSource& scan)
{
    if (!scan.wanted)
        return {};
    if (!scan.replica.isEmpty())
        return QCoreApplication::translate("lockscope::Scan", "scanned on the replica %1 (%2)")
            .arg(scan.replica, lagText(scan));
    if (scan.whyMaster.isEmpty())
        return QCoreApplication::translate("lockscope::Scan", "scan will run on a replica");
    return QCoreApplication::translate("lockscope::Scan", "scanned on the MASTER: %1").arg(scan.whyMaster);
}

QString scanSummary(const WatchStatus& status)
{
    if (status.memberCount() <= 1)
        return scanText(status.scan);
    qsizetype wanted = 0;
    qsizetype onReplicas = 0;
    for (const NodeStatus& node : status.nodes) {
        wanted += node.isMember && node.scan.wanted ? 1 : 0;
        onReplicas += node.isMember && !node.scan.replica.isEmpty() ? 1 : 0;
    }
    if (wanted > 0 && !status.scan.whyMaster.isEmpty())
        return QCoreApplication::translate("lockscope::Scan", "%1 of %2 shards scanned on the MASTER: %3")
            .arg(wanted - onReplicas)
            .arg(wanted)
            .arg(status.scan.whyMaster);
    if (onReplicas > 0)
        return QCoreApplication::translate(
            "lockscope::Scan", "scanned on %1 replicas (worst lag: %2)", nullptr, pluralCount(onReplicas))
            .arg(onReplicas)
            .arg(lagText(status.scan));
    return {};
}

QStringList scanTexts(const WatchStatus& status)
{
    QStringList lines;
    bool onReplica = false;
    for (const NodeStatus& node : status.nodes) {
        const QString text = node.isMember ? scanText(node.scan) : QString();
        if (text.isEmpty())
            continue;
        onReplica = onReplica || !node.scan.replica.isEmpty();
        lines += status.memberCount() > 1 ? node.name + QStringLiteral(": ") + text : text;
    }
    if (onReplica)
        lines += QCoreApplication::translate("lockscope::Scan",
            "Locks found on a replica are confirmed on the master before they are shown. Locks that have not been "
            "replicated yet are detected through the master's notifications or by a later scan.");
    return lines;
}

} // namespace lockscope
