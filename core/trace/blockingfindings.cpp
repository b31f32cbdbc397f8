// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/blockingfindings.h"

#include "trace/findingtext.h"

#include <algorithm>

namespace lockscope {

namespace {

/// If the state is unknown, a polling client may have acquired the lock with its last attempt.
qint64 lastKnownWaitUs(const TracedLockSummary& summary)
{
    const qint64 nowUs = summary.node->nowUs();
    qint64 lastUs = summary.lock.queued > 0 ? nowUs : 0;
    for (const TracedWait* wait : summary.waits)
        lastUs = std::max(lastUs, wait->parkedUntilUs > nowUs ? nowUs : wait->lastUs);
    return lastUs;
}

std::optional<TraceFinding> silentHolderFinding(const TracedLockSummary& summary)
{
    const TracedLock& lock = summary.lock;
    const std::vector<TracedHold>& holds = summary.key->trace.holds();
    if (lock.state != TracedLock::State::Held || (lock.waiters.isEmpty() && lock.queued <= 0) || holds.size() > 1)
        return {};
    const TracedHold hold = holds.empty() ? TracedHold() : holds.front();
    const qint64 nowUs = summary.node->nowUs();
    const qint64 waitedUs
        = lock.waiters.isEmpty() ? nowUs - summary.node->firstUs() : lock.waiters.first().waitingMs * traceMillisecond;
    const qint64 sinceUs = holds.empty()
        ? std::max(nowUs - waitedUs, summary.key->trace.lastPossibleAcquisitionUs(summary.waits))
        : std::max(hold.sinceUs, summary.node->firstUs());
    const qint64 silenceUs = (holds.empty() ? lastKnownWaitUs(summary) : nowUs) - std::max(sinceUs, hold.lastActiveUs);
    // A holder that renews is only silent between renewals until it misses one.
    const qint64 leastSilenceUs = hold.lastActiveUs == 0
        ? traceSecond
        : std::max(5 * traceSecond, hold.lastRenewedUs > 0 ? hold.leaseUs * 9 / 10 : 0);
    if (silenceUs < leastSilenceUs || waitedUs < traceSecond
        || silenceUs < 2 * summary.key->trace.longestReleasedHoldUs())
        return {};
    TraceFinding finding;
    finding.kind = TraceFinding::Kind::SilentHolder;
    const qint64 alarmingUs = (hold.lastActiveUs == 0 ? 5 : 15) * traceSecond;
    // Redisson's watchdog renews every 10 s, so a trace of the default length can just miss it.
    const bool mayRenewRarely = hold.token.owner != 0 && silenceUs < 11 * traceSecond
        && hold.expiresUs - nowUs > 18 * traceSecond && hold.expiresUs - nowUs < 30 * traceSecond;
    if (std::min(silenceUs, waitedUs) >= alarmingUs && !mayRenewRarely)
        finding.severity = TraceSeverity::Warning;
    if (!lock.holders.isEmpty())
        finding.clients = { lock.holders.first().client };
    if (!lock.holders.isEmpty())
        finding.certainty = lock.holders.first().certainty;
    if (holds.empty() || !hold.isCertain)
        finding.certainty = TraceCertainty::Probable;
    finding.evidence = TraceFindingText::tr(
        "Clients are waiting for %1, but its holder has not accessed the lock for at least %2. The holder may have "
        "crashed, may be suspended, or may be working without renewing the lock.")
                           .arg(tracedKeyText(lock.key), tracedSpanText(silenceUs));
    if (summary.presumedWriteUs != 0) {
        finding.evidence += u' '
            + TraceFindingText::tr("Assuming that the holder uses the same TTL as the waiters, the lock was last "
                                   "acquired or renewed %1 ago.")
                  .arg(tracedSpanText(nowUs - summary.presumedWriteUs));
    }
    return finding;
}

/// Contended locks whose holder is silent and unidentified, up to the number that a report can show.
std::vector<const TracedLockSummary*> unexplainedSilentLocks(const std::vector<TracedLockSummary>& locks)
{
    std::vector<const TracedLockSummary*> silent;
    for (const TracedLockSummary& summary : locks) {
        if (std::ssize(silent) < mostFindingsOfKind && summary.lock.holders.isEmpty() && silentHolderFinding(summary))
            silent.push_back(&summary);
    }
    return silent;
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
        + TraceFindingText::tr("The holder of %1 is also inactive, so this may be a deadlock in which each holder is "
                               "waiting for the other's lock. A trace can confirm this only if the holders renew their "
                               "locks. Take thread dumps of the waiters to check.")
              .arg(tracedKeyText((*other)->lock.key));
}

std::optional<TraceFinding> contentionFinding(const TracedLock& lock)
{
    if (lock.failedAttempts < 3 && lock.waiters.isEmpty())
        return {};
    TraceFinding finding;
    for (const TracedHolder& holder : lock.holders)
        addFindingName(finding.clients, holder.client);
    finding.evidence
        = TraceFindingText::tr("Clients competed for %1. Failed attempts: %2. Acquisitions: %3. Still waiting: %4.")
              .arg(tracedKeyText(lock.key), QString::number(lock.failedAttempts), QString::number(lock.acquisitions),
                  QString::number(lock.waiters.size()));
    return finding;
}

} // namespace

QList<TraceFinding> blockingFindings(const std::vector<TracedLockSummary>& locks, const std::vector<bool>& isExplained)
{
    QList<TraceFinding> findings;
    const std::vector<const TracedLockSummary*> silent = unexplainedSilentLocks(locks);
    for (size_t i = 0; i < locks.size(); ++i) {
        if (!locks[i].isSelected || isExplained[i])
            continue;
        std::optional<TraceFinding> finding = silentHolderFinding(locks[i]);
        if (finding)
            addDeadlockHint(*finding, locks[i], silent);
        else
            finding = contentionFinding(locks[i].lock);
        if (!finding)
            continue;
        finding->keys = { locks[i].lock.key };
        for (const TracedWaiter& waiter : locks[i].lock.waiters)
            addFindingName(finding->victims, waiter.client);
        findings.append(*finding);
    }
    return findings;
}

} // namespace lockscope
