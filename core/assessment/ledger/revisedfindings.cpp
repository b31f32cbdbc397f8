// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/ledger/revisedfindings.h"

#include "assessment/assessment.h"
#include "assessment/assessmenttext.h"
#include "assessment/finding.h"
#include "assessment/tracedevidence.h"
#include "assessment/unconfirmedblocking.h"

#include <QSet>

namespace lockscope {

void reviseSilentHolder(TraceFinding& finding, const TracedLock& lock, const HoldEvidence& hold)
{
    const LockRecord record = tracedRecord(lock, hold);
    const Assessment verdict = assess(record);
    if (verdict.liveness != Liveness::Alive)
        return;

    if (verdict.finding) {
        finding = *verdict.finding;
        finding.evidence = findingText(finding, record.verifiedAt);
        return;
    }

    finding.kind = verdict.problem ? TraceFinding::Kind::Blocking : TraceFinding::Kind::Contention;
    finding.severity = verdict.severity;
    finding.mayBeNormalHold = isBlockingUnconfirmed(record, verdict);
    finding.evidence = livenessText(record, verdict, record.verifiedAt);
    if (verdict.isPresumed)
        finding.evidence += u' ' + presumptionText();
    finding.fix = traceFindingFix(finding);

    finding.clients.clear();
    for (const TracedHolder& holder : hold.holders)
        finding.clients.append(holder.client);
}

void dropRepeatedDeadlocks(QList<TraceFinding>& findings)
{
    QSet<std::pair<qint32, QList<QByteArray>>> cycles;
    findings.removeIf([&cycles](const TraceFinding& finding) {
        const std::pair cycle(finding.database, finding.keys);
        const bool isRepeated = finding.kind == TraceFinding::Kind::Deadlock && cycles.contains(cycle);
        if (finding.kind == TraceFinding::Kind::Deadlock)
            cycles.insert(cycle);
        return isRepeated;
    });
}

} // namespace lockscope
