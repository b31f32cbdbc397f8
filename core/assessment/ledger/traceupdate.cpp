// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/ledger/traceupdate.h"

#include "assessment/carriedevidence.h"
#include "assessment/finding.h"
#include "assessment/thresholds.h"
#include "locks/evidence/keyactivity.h"

namespace lockscope {

namespace {

constexpr qsizetype mostRefusedClients = 32;

} // namespace

HoldIdentity tracedIdentity(const TracedLock& lock, const HoldEvidence& traced, SteadyTime end)
{
    HoldIdentity observed { .database = lock.database,
        .key = lock.key,
        .tokenIds = lock.tokenIds,
        .observedAt = traced.observedUntil,
        .deadline = traced.deadline,
        .heldSince = traced.heldSince };
    if (lock.idleSeconds >= 0)
        observed.touchedAt = end - Milliseconds(lock.observedMs) - std::chrono::seconds(lock.idleSeconds);
    return observed;
}

QList<TraceFinding> deadlocksOfTracedLock(const TracedLock& lock, const TraceReport& report, SteadyTime end)
{
    QList<TraceFinding> deadlocks;
    for (const TraceFinding& finding : report.findings) {
        if (ruleOf(finding) == Rule::WaitCycle && finding.names(lock.database, lock.key))
            deadlocks.emplace_back(finding).seenAt = end;
    }
    return deadlocks;
}

QHash<LockPlace, QList<TraceFinding>> tracedMistakesByKey(const TraceReport& report, SteadyTime end)
{
    QHash<LockPlace, QList<TraceFinding>> mistakes;
    for (const TraceFinding& finding : report.findings) {
        const std::optional<Rule> rule = ruleOf(finding);
        for (const QByteArray& key : rule&& rule != Rule::WaitCycle ? finding.keys : QList<QByteArray>())
            mistakes[{ finding.database, key }].emplace_back(finding).seenAt = end;
    }
    return mistakes;
}

std::shared_ptr<const HoldEvidence> evidenceKeptByTrace(
    std::shared_ptr<const HoldEvidence> before, TokenScope scope, const HoldEvidence& traced, SteadyTime end)
{
    const bool isConclusive = traced.isTraced() && (traced.waiterCount > 0 || traced.deadline != noDeadline)
        && end - traced.quietSince >= 2 * threshold::slowestRetry;
    if (before && before->isPresumed() && (isConclusive || !traced.findings.isEmpty())) {
        return identifiesHold(scope) ? std::make_shared<const HoldEvidence>(holderEvidenceOf(*before, traced.heldSince))
                                     : nullptr;
    }
    return before;
}

void deferToWatchedPolling(HoldEvidence& traced, const HoldEvidence& before)
{
    // Each further attempt that the trace could still see takes time.
    const bool hasSeenTooLittle = traced.isTraced() && traced.refusals < threshold::blockingRefusals
        && traced.tracedUntil - traced.quietSince < threshold::blockingHold * (traced.refusals + 1);
    const bool hasFoundNobody = traced.waitingCount == 0 || traced.waiterCount == 0;
    if (before.wasPolled && before.waiterCount < 0 && hasSeenTooLittle && hasFoundNobody && !traced.doWaitersOnlyRead)
        traced.waiterCount = traced.waitingCount = -1;
}

void noteRefusedClients(QList<QByteArray>& refused, const TracedLock& lock)
{
    for (qsizetype i = 0; !lock.onlyChecked && i < lock.waiters.size() && refused.size() < mostRefusedClients; ++i) {
        if (!refused.contains(lock.waiters[i].client.address))
            refused.append(lock.waiters[i].client.address);
    }
}

/// A refused attempt leaves the same traces in CLIENT LIST as an acquisition, from which holders are guessed.
void dropRefusedHolders(QList<TracedHolder>& holders, const QList<QByteArray>& refused)
{
    holders.removeIf([&refused](const TracedHolder& holder) {
        return holder.lastActiveMs == 0 && holder.lastRenewedMs == 0 && holder.certainty == TraceCertainty::Probable
            && refused.contains(holder.client.address) && !holder.client.address.startsWith("unix:");
    });
}

/// A trace knows only the holders that have sent a command during it, but its list of clients has the others too.
void confirmEarlierConnections(QList<TracedHolder>& holders, const TraceReport& report)
{
    for (TracedHolder& holder : holders) {
        const bool isUnknown = !holder.isConnected && holder.lastActiveMs > 0;
        if (isUnknown && report.activity
            && report.activity->isConnectedSince(holder.client.address, holder.lastActiveMs))
            holder.isConnected = true;
    }
}

} // namespace lockscope
