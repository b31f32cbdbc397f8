// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/earliertraces.h"

#include "assessment/holdfacts.h"
#include "assessment/thresholds.h"

#include <algorithm>

namespace lockscope {

AuditQuery recentTracesQuery(const QStringList& nodes, qint64 nowMs)
{
    constexpr int mostTraces = 100;
    AuditQuery query;
    query.action = QLatin1StringView(auditaction::trace);
    query.nodes = nodes;
    query.sinceMs = nowMs - threshold::oldestWaiters.count();
    query.limit = mostTraces;
    return query;
}

bool isWorthTracing(const LockRecord& hold, const QList<AuditEntry>& traces, const EvidenceMoment& now)
{
    const HoldEvidence& evidence = evidenceIn(hold);
    if (evidence.isTraced() && now.steady - evidence.tracedUntil <= threshold::oldestWaiters)
        return false;

    return std::ranges::none_of(traces, [&](const AuditEntry& trace) {
        const bool coversKey = trace.key.isEmpty() || (trace.key == hold.key && trace.database == hold.database);
        const bool predatesHold
            = hold.acquiredAt != unknownTime && std::max(trace.atMs, trace.outcomeAtMs) < now.wallOf(hold.acquiredAt);
        return trace.outcome == u"refused" || (coversKey && !predatesHold);
    });
}

} // namespace lockscope
