// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/analysis/verdictfindings.h"

#include "assessment/advice/blockedholder.h"
#include "assessment/assessmenttext.h"
#include "assessment/rules/tracedhold.h"
#include "assessment/thresholds.h"
#include "assessment/tracedevidence.h"
#include "assessment/tracedgroupfacts.h"
#include "assessment/unconfirmedblocking.h"
#include "families/model/ownerhints.h"
#include "locks/ownholds.h"
#include "trace/analysis/findingtext.h"

#include <algorithm>
#include <map>

namespace lockscope {

namespace {

/// A lock of the trace with its verdict, as of the end of the trace.
struct JudgedTraceLock {
    LockRecord record;
    Assessment verdict;

    [[nodiscard]] SteadyTime now() const { return record.verifiedAt; }
};

/// If the state is unknown, a polling client may have acquired the lock with its last attempt.
qint64 provenWaitMs(const TracedLockSummary& summary)
{
    const qint64 nowUs = summary.node->nowUs();
    qint64 lastUs = summary.lock.queued > 0 ? nowUs : 0;
    for (const TracedWait* wait : summary.waits)
        lastUs = std::max(lastUs, wait->parkedUntilUs > nowUs ? nowUs : wait->lastUs);
    const qint64 firstUs = summary.lock.waiters.isEmpty()
        ? summary.node->firstUs()
        : nowUs - summary.lock.waiters.first().waitingMs * traceMillisecond;
    const qint64 sinceUs = std::max(firstUs, summary.key->trace.waits().lastPossibleAcquisitionUs(summary.waits));
    return std::max<qint64>(lastUs - sinceUs, 0) / traceMillisecond;
}

JudgedTraceLock judgeTraceLock(const TracedLockSummary& summary, const TracedGroupFacts& groups)
{
    TracedLock lock = summary.lock;
    if (summary.key->trace.holds().empty())
        lock.observedMs = provenWaitMs(summary);
    const qint64 serverMs = summary.node->nowUs() / traceMillisecond;
    const EvidenceMoment end { SteadyTime() + 24h, serverMs + summary.clockOffsetMs };

    // A diagnosis knows the groups of the locks that its watch recognizes.
    HoldEvidence evidence = tracedEvidence(lock, end);
    if (lock.isRecognised)
        groups.addTo(evidence, lock.database, lock.key);

    JudgedTraceLock judged { tracedRecord(lock, evidence), {} };
    const AgeEvidence age = ageEvidenceOf(-1, ownerHintsByShape(summary.key->token), serverMs, -1);
    if (summary.soleHold() && !lock.isHeldExact && age.tokenMs >= 0 && !age.isTokenTimeGuessed) {
        judged.record.acquiredAt = end.steady - Milliseconds(age.tokenMs);
        judged.record.isAcquiredAtEarliest = true;
    }
    judged.verdict = assess(judged.record, end.steady);
    return judged;
}

bool hasSilentHolder(const TracedLockSummary& summary, const JudgedTraceLock& judged)
{
    return rules::tracedKindOf(summary.lock, judged.record, judged.verdict) == TraceFinding::Kind::SilentHolder;
}

TraceFinding holderFinding(TraceFinding::Kind kind, const TracedLock& lock, const Assessment& verdict)
{
    TraceFinding finding;
    finding.kind = kind;
    finding.isDataCollision = lock.holdsData;
    finding.severity = verdict.problem ? verdict.severity : TraceSeverity::Info;
    finding.certainty = verdict.certainty;
    for (const TracedHolder& holder : lock.holders) {
        addFindingClient(finding, holder.client);
        finding.certainty = std::max(finding.certainty, holder.certainty);
    }
    return finding;
}

TraceFinding silentHolderFinding(const TracedLockSummary& summary, const JudgedTraceLock& judged)
{
    TraceFinding finding = holderFinding(TraceFinding::Kind::SilentHolder, summary.lock, judged.verdict);
    const HoldEvidence& evidence = *judged.record.extras->evidence;
    const auto silence = std::chrono::duration_cast<std::chrono::microseconds>(
        judged.now() - std::max(evidence.quietSince, evidence.lastSign));
    const QString observed = judged.verdict.isOnlyRefused()
        ? TraceFindingText::tr(
            "Attempts to acquire %1 were refused, and the holder did not access this lock for at least %2.")
        : TraceFindingText::tr("Clients waited for %1, and the holder did not access this lock for at least %2.");
    finding.evidence = observed.arg(tracedKeyText(summary.lock), tracedSpanText(silence.count())) + u' '
        + TraceFindingText::tr(
            "The holder may have crashed, may be suspended, or may be working without renewing the lock.");
    return finding;
}

TraceFinding problemFinding(TraceFinding::Kind kind, const TracedLock& lock, const JudgedTraceLock& judged)
{
    TraceFinding finding = holderFinding(kind, lock, judged.verdict);
    finding.mayBeNormalHold = isBlockingUnconfirmed(judged.record, judged.verdict);
    finding.evidence
        = TraceFindingText::tr("%1: %2. %3")
              .arg(tracedKeyText(lock), lock.holdsData ? dataCollisionPhrase() : problemPhrase(judged.verdict),
                  livenessText(judged.record, judged.verdict, judged.now()));
    return finding;
}

/// Without renewals, a deadlock that began before the trace looks like several silent holders.
void addDeadlockHint(
    TraceFinding& finding, const TracedLockSummary& summary, const std::vector<const TracedLockSummary*>& silent)
{
    if (!summary.lock.holders.isEmpty())
        return;
    const auto other = std::ranges::find_if(silent, [&summary](const TracedLockSummary* candidate) {
        return couldWaiterHold(*candidate, summary) && couldWaiterHold(summary, *candidate);
    });
    if (other == silent.end())
        return;
    finding.evidence += u' '
        + TraceFindingText::tr("This may be a deadlock: the holder of %1 is also inactive, and each holder may be "
                               "waiting for the other's lock. To check, take thread dumps of the waiters. A trace can "
                               "confirm a deadlock only if the holders renew their locks.")
              .arg(tracedKeyText((*other)->lock));
}

std::optional<TraceFinding> contentionFinding(const TracedLock& lock)
{
    if (!rules::isTracedContention(lock))
        return {};
    TraceFinding finding;
    for (const TracedHolder& holder : lock.holders)
        addFindingClient(finding, holder.client);
    finding.evidence
        = TraceFindingText::tr("Clients competed for %1. Failed attempts: %2. Acquisitions: %3. Current waiters: %4.")
              .arg(tracedKeyText(lock), QString::number(lock.failedAttempts), QString::number(lock.acquisitions),
                  tracedCountText(lock.waiterCount, lock.isWaiterCountExact || lock.waiterCount == 0));

    const bool wasAlwaysFree
        = lock.state == TracedLock::State::Free && lock.acquisitions + lock.releases + lock.expiries == 0;
    if (wasAlwaysFree)
        finding.fix = TraceFindingText::tr(
            "The lock was free, so check whether its queue begins with a client that no longer runs.");
    return finding;
}

/// The operator holds the lock in order to make its clients wait.
std::optional<TraceFinding> operatorsHoldFinding(const TracedLock& lock)
{
    if (!rules::isTracedContention(lock))
        return {};
    TraceFinding finding;
    finding.evidence
        = TraceFindingText::tr("You hold %1, and other clients have tried to acquire it.").arg(tracedKeyText(lock));
    finding.fix = TraceFindingText::tr("Release the lock when the other clients may continue.");
    return finding;
}

std::optional<TraceFinding> findingOfHold(const TracedLockSummary& summary,
    const std::vector<const TracedLockSummary*>& silent, const TracedGroupFacts& groups)
{
    if (isHeldByOperator(summary.lock))
        return operatorsHoldFinding(summary.lock);
    // No hold is at fault, and a rule reports the failing scripts.
    if (summary.lock.holdsData && summary.lock.wrongTypeCalls >= threshold::failingSamples)
        return {};

    // A saved capture does not tell a lock without a TTL from one whose TTL is unknown.
    const bool wasRead = summary.soleHold() && summary.key->readUs != 0 && summary.lock.isRecognised;
    if (!rules::hasTracedWaiters(summary.lock) && !wasRead)
        return contentionFinding(summary.lock);
    const JudgedTraceLock judged = judgeTraceLock(summary, groups);
    const std::optional<TraceFinding::Kind> kind = rules::tracedKindOf(summary.lock, judged.record, judged.verdict);
    if (!kind)
        return contentionFinding(summary.lock);

    const bool isSilent = kind == TraceFinding::Kind::SilentHolder && !summary.lock.holdsData;
    TraceFinding finding
        = isSilent ? silentHolderFinding(summary, judged) : problemFinding(*kind, summary.lock, judged);
    if (isSilent)
        addDeadlockHint(finding, summary, silent);
    if (const QString blocked = blockedHolderEvidence(judged.record, judged.verdict); !blocked.isEmpty())
        finding.evidence += u' ' + blocked;
    return finding;
}

} // namespace

bool isHeldByOperator(const TracedLock& lock)
{
    const QSet<QByteArray> tokens = tokensOfOwnHolds();
    const auto isHolder = [&lock](const QByteArray& token) { return lock.tokenIds.contains(traceTokenId(token)); };
    return lock.tokenIds.size() == 1 && std::any_of(tokens.cbegin(), tokens.cend(), isHolder);
}

QList<TraceFinding> verdictFindings(
    const std::vector<TracedLockSummary>& locks, const std::vector<bool>& isExplained, const QList<TracedGroup>& totals)
{
    const TracedGroupFacts groups(totals);

    // Contended locks whose holder is silent and unidentified, up to the number that a report can show.
    std::vector<const TracedLockSummary*> silent;
    for (const TracedLockSummary& summary : locks) {
        if (std::ssize(silent) < mostFindingsOfKind && summary.lock.holders.isEmpty() && !isHeldByOperator(summary.lock)
            && rules::hasTracedWaiters(summary.lock) && hasSilentHolder(summary, judgeTraceLock(summary, groups)))
            silent.push_back(&summary);
    }
    QList<TraceFinding> findings;
    // One finding for each database, because a crashed process can leave many locks.
    std::map<qint32, TraceFinding> abandoned;
    std::map<std::pair<TraceFinding::Kind, TraceSeverity>, qsizetype> counts;
    for (size_t i = 0; i < locks.size(); ++i) {
        std::optional<TraceFinding> finding
            = locks[i].isSelected && !isExplained[i] ? findingOfHold(locks[i], silent, groups) : std::nullopt;
        if (!finding)
            continue;
        // The report only counts the findings beyond its limit, so their texts and clients would waste memory.
        if (finding->kind != TraceFinding::Kind::Abandoned
            && ++counts[{ finding->kind, finding->severity }] > mostFindingsOfKind) {
            TraceFinding& counted = findings.emplace_back();
            counted.kind = finding->kind;
            counted.severity = finding->severity;
            continue;
        }
        const TracedLock& lock = locks[i].lock;
        finding->database = lock.database;
        finding->keys = { lock.key };
        finding->keyCount = 1;
        finding->hasMoreVictims = lock.waiterCount > lock.waiters.size();
        for (const TracedWaiter& waiter : lock.waiters)
            addFindingVictim(*finding, waiter.client);
        if (finding->kind != TraceFinding::Kind::Abandoned || finding->isDataCollision) {
            findings.append(*finding);
            continue;
        }
        const auto [entry, isNew] = abandoned.try_emplace(lock.database, *finding);
        TraceFinding& merged = entry->second;
        merged.keyCount = merged.count += isNew ? 0 : 1;
        merged.isKeyCountExact = merged.isKeyCountExact && locks[i].node->evictedLocks() == 0;
        addFindingName(merged.keys, lock.key);
    }
    for (const auto& [database, finding] : abandoned)
        findings.append(finding);
    return findings;
}

} // namespace lockscope
