// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/analysis/tracefindings.h"

#include "assessment/advice/faultyholds.h"
#include "assessment/thresholds.h"
#include "families/lockrole.h"
#include "trace/analysis/findingtext.h"
#include "trace/analysis/verdictfindings.h"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>

namespace lockscope {

namespace {

using FindingKind = TraceFinding::Kind;

/// An incident, or a series of overruns, with its lock.
struct LockMistake {
    const TracedLockSummary* summary = nullptr;
    TracedIncident incident {};
    const TracedOverruns* overruns = nullptr; ///< no holder was seen to use this lock late
    bool isReleaseUnseen = false; ///< see TraceFinding
};

QString lossEvidence(const TracedIncident& incident, const QString& client, const QString& key)
{
    switch (incident.loss) {
    case LockLoss::Flush:
        return TraceFindingText::tr("A flush removed %2 while %1 held it. The holder then tried to renew or release "
                                    "the lock.")
            .arg(client, key);
    case LockLoss::Lapse:
        return TraceFindingText::tr("%1 renewed %2 every %3 and then stopped, so the lock expired. The holder's "
                                    "connection stayed open, so the holder may still be working.")
            .arg(client, key, tracedSpanText(incident.measureUs));
    case LockLoss::Overwrite:
        return TraceFindingText::tr(
            "A write without NX replaced the token of %2 while %1 held the lock. The holder then "
            "tried to renew or release it.")
            .arg(client, key);
    case LockLoss::SharedRelease:
        return TraceFindingText::tr("Another holder's release deleted the shared lock %2 while %1 held it too. That "
                                    "client then tried to renew or release the lock.")
            .arg(client, key);
    case LockLoss::Unknown:
        break;
    }
    return TraceFindingText::tr(
        "%1 tried to renew %2, but had already lost the lock. The client may still be working "
        "as if it held the lock. Unless the key was deleted or evicted, its TTL elapsed before the renewal.")
        .arg(client, key);
}

/// Whether the work is far too short to explain the expiries.
bool areReleasesOmitted(const TracedLock& lock, const TracedOverruns& overruns)
{
    return lock.releases >= threshold::conclusiveReleases
        && threshold::unusualHoldFactor * lock.longestReleasedHoldMs * traceMillisecond < overruns.leaseUs;
}

bool haveWrongReleases(const TracedOverruns& overruns) { return 2 * overruns.wrongReleases > overruns.count; }

QString overrunEvidence(const TracedLock& lock, const TracedOverruns& overruns, bool isReleaseUnseen)
{
    if (haveWrongReleases(overruns)) {
        return TraceFindingText::tr(
            "%1 repeatedly expired (TTL: %2) while other clients were waiting. Before that, the "
            "holder's host had tried to release the lock with another token.")
            .arg(tracedKeyText(lock), tracedSpanText(overruns.leaseUs));
    }
    if (isReleaseUnseen) {
        return TraceFindingText::tr("%1 repeatedly expired (TTL: %2) while other clients were waiting. The trace saw "
                                    "no release, and no holder that used the lock after its expiry.")
            .arg(tracedKeyText(lock), tracedSpanText(overruns.leaseUs));
    }

    const qint64 longestUs = lock.longestReleasedHoldMs * traceMillisecond;
    if (areReleasesOmitted(lock, overruns)) {
        return TraceFindingText::tr(
            "%1 repeatedly expired (TTL: %2) while other clients were waiting. No holder returned to it, and released "
            "holds lasted at most %3. Before you raise the TTL, look for a code path that omits the release.")
            .arg(tracedKeyText(lock), tracedSpanText(overruns.leaseUs), tracedSpanText(longestUs));
    }
    return TraceFindingText::tr(
        "%1 repeatedly expired (TTL: %2) while other clients were waiting. The holders did not release the lock, "
        "so they were probably still working when the next client acquired it.")
        .arg(tracedKeyText(lock), tracedSpanText(overruns.leaseUs));
}

QString successorEvidence(const QString& client, const QString& victim, const PeerRef& successor)
{
    // All clients of a Unix socket have one address, so it does not show that they share a connection.
    if (successor && successor->isAnonymous)
        return u' ' + TraceFindingText::tr("Meanwhile, another client acquired the lock.");
    const QString sentence = victim == client
        ? TraceFindingText::tr("Meanwhile, another thread on that connection acquired the lock.")
        : TraceFindingText::tr("Meanwhile, %1 acquired the lock.").arg(victim);
    return victim.isEmpty() ? victim : QString(u' ' + sentence);
}

QString acquireEvidence(
    const TracedIncident& incident, const QString& client, const QString& key, const QString& victim)
{
    if (incident.isTtlRejected) {
        return TraceFindingText::tr("%1 acquired %2 without a TTL. The server rejects the second command, because its "
                                    "TTL is not an integer, so the lock never expires.")
            .arg(client, key);
    }
    if (incident.severity == TraceSeverity::Info) {
        return TraceFindingText::tr("%1 acquired %2 without a TTL and set the TTL with a second command. The token is "
                                    "the lock's deadline, so other clients can probably take over after a crash.")
            .arg(client, key);
    }
    if (!victim.isEmpty()) {
        return TraceFindingText::tr("%1 found %2 free and then wrote it without NX. %3 acquired the lock between "
                                    "the two commands, so both clients held it.")
            .arg(client, key, victim);
    }
    return TraceFindingText::tr("%1 acquired %2 without a TTL and set the TTL with a second command. If the client "
                                "crashes in between, the lock never expires.")
        .arg(client, key);
}

/// An operator who is told to raise the TTL must know which one: a renewal may set less than the acquisition did.
QString expiredLeaseEvidence(const ExpiredLease& lease)
{
    const QString ttl = tracedSpanText(lease.leaseUs);
    const QString work = tracedSpanText(lease.workUs);
    if (lease.leaseUs == 0)
        return u' ' + TraceFindingText::tr("The work took at least %1. The TTL was set before the trace.").arg(work);
    if (!lease.isFromRenewal)
        return u' ' + TraceFindingText::tr("The work took at least %1, but the TTL was %2.").arg(work, ttl);

    if (const QString first = tracedSpanText(lease.firstLeaseUs); lease.firstLeaseUs > 0 && first != ttl) {
        return u' '
            + TraceFindingText::tr("The work took at least %1. A renewal changed the TTL from %2 to %3.")
                  .arg(work, first, ttl);
    }
    return u' ' + TraceFindingText::tr("The work took at least %1. The last renewal set a TTL of %2.").arg(work, ttl);
}

/// Describes the first client and key of the finding, which are those of `first`.
QString incidentEvidence(const TraceFinding& finding, const LockMistake& first)
{
    const qint64 measureUs = first.incident.measureUs;
    const QString client = clientNameText(finding.clients.first(), ClientDetail::Library);
    const QString key = tracedKeyText(first.summary->lock);
    const QString victim
        = first.incident.victims.latest() ? clientNameText(finding.victims.first(), ClientDetail::Library) : QString();
    const QString takeover = successorEvidence(client, victim, first.incident.victims.latest());
    if (first.overruns)
        return overrunEvidence(first.summary->lock, *first.overruns, first.isReleaseUnseen);
    switch (finding.kind) {
    case FindingKind::ForeignRelease:
        if (finding.severity == TraceSeverity::Info) {
            return TraceFindingText::tr("%1 deleted the lock %2, which %3 had acquired. The application may be "
                                        "transferring this lock intentionally, as job queues do.")
                .arg(client, key, victim);
        }
        return TraceFindingText::tr("%1 deleted the lock %2 while %3 held it. The token was not checked atomically.")
            .arg(client, key, victim);
    case FindingKind::WorkOutlastsTtl:
        return TraceFindingText::tr("%1 tried to use %2 up to %3 after its expiry.")
                   .arg(client, key, tracedSpanText(measureUs))
            + takeover + expiredLeaseEvidence(first.incident.lease);
    case FindingKind::LostLock:
        return lossEvidence(first.incident, client, key) + takeover;
    case FindingKind::NonAtomicRelease:
        return TraceFindingText::tr("%1 released %2 with separate GET and DEL commands, up to %3 apart. If the lock "
                                    "expires between the two commands, the DEL removes the next holder's lock.")
            .arg(client, key, tracedSpanText(measureUs));
    case FindingKind::NonAtomicAcquire:
        return acquireEvidence(first.incident, client, key, victim);
    case FindingKind::BusyRetry:
        return TraceFindingText::tr("%1 tried to acquire %2 about %3 times per second.")
            .arg(client, key, QString::number(traceSecond / std::max<qint64>(measureUs, 1)));
    case FindingKind::FailedRelease:
        return TraceFindingText::tr(
            "%1 acquired %2 and then tried to release it with another token or key. The release "
            "removed nothing, so the lock stayed held.")
            .arg(client, key);
    case FindingKind::SeveralHolders:
        return TraceFindingText::tr("%1 and %3 both keep renewing %2 without a token check. They run on different "
                                    "hosts, so each probably works as the only holder.")
            .arg(client, key, victim);
    case FindingKind::MissedWakeup:
        return TraceFindingText::tr("%1 kept waiting for a notification, although %2 had been free for %3.")
            .arg(client, key, tracedSpanText(measureUs));
    case FindingKind::Deadlock:
    case FindingKind::SilentHolder:
    case FindingKind::Blocking:
    case FindingKind::Abandoned:
    case FindingKind::Contention:
        break; // not the mistake of one client
    }
    return {};
}

/// An operator's force-release is not a mistake of the application. The clients of a Unix socket have no names of
/// their own, and a user may lack the permission to announce, so either sign suffices.
bool isForceRelease(const TracedIncident& incident, const TracedLockSummary& summary)
{
    if (incident.count <= summary.key->forceReleases)
        return true;
    const PeerRef& peer = incident.culprit;
    if (!peer || peer->isAnonymous || incident.count > 1)
        return false;
    const ListedClient* listed = summary.node->listedClient(peer->address);
    return isLockscopeClientName(listed && peer->name.isEmpty() ? listed->name : peer->name);
}

bool isInnocent(const TracedIncident& incident, const TracedLockSummary& summary)
{
    if (incident.kind == FindingKind::ForeignRelease)
        return isForceRelease(incident, summary);
    if (incident.kind != FindingKind::SeveralHolders)
        return incident.kind == FindingKind::LostLock && summary.isLossOutvoted;
    // Any client may extend a debounce or the lock of a queued job.
    const LockRole role = knownRoleOf(summary.lock.key, summary.key->family).role;
    return role != LockRole::Mutex && role != LockRole::Leader;
}

/// Expiries alone do not show that the work is too long. That takes a holder of the group that has come back, in time
/// or late.
void blameUnseenReleases(std::vector<LockMistake>& mistakes, const std::vector<TracedLockSummary>& locks)
{
    if (std::ranges::none_of(mistakes, [](const LockMistake& mistake) { return mistake.overruns != nullptr; }))
        return;

    const auto groupOf = [](const TracedLock& lock) { return std::pair(lock.database, groupPatternOf(lock.key)); };
    std::set<std::pair<qint32, QByteArray>> withReturningHolders;
    for (const TracedLockSummary& summary : locks) {
        const TracedLock& lock = summary.lock;
        if (lock.releases + lock.lateReads + lock.refusedRenewals > 0
            || summary.key->trace.mistakes().has(FindingKind::WorkOutlastsTtl))
            withReturningHolders.insert(groupOf(lock));
    }

    for (LockMistake& mistake : mistakes) {
        mistake.isReleaseUnseen = mistake.overruns && !withReturningHolders.contains(groupOf(mistake.summary->lock));
        if (mistake.isReleaseUnseen)
            mistake.incident.kind = FindingKind::FailedRelease;
    }
}

/// The most severe and best proven come first.
std::vector<LockMistake> lockMistakesOf(const std::vector<TracedLockSummary>& locks)
{
    std::vector<LockMistake> all;
    for (const TracedLockSummary& summary : locks) {
        if (!summary.isSelected)
            continue;
        const KeyMistakes& mistakes = summary.key->trace.mistakes();
        const auto add = [&](const TracedIncident& incident) {
            if (!isInnocent(incident, summary))
                all.push_back({ &summary, incident });
        };
        std::ranges::for_each(mistakes.incidents(), add);
        std::ranges::for_each(summary.lapses(), add);
        std::ranges::for_each(summary.openMistakes(), add);
        // Overruns are inferred from expiries alone, and a throttle's keys are meant to expire.
        if (const TracedOverruns* overruns = mistakes.overruns(); overruns
            && !mistakes.has(FindingKind::WorkOutlastsTtl)
            && knownRoleOf(summary.lock.key, summary.key->family).role != LockRole::Throttle) {
            const FindingKind kind = areReleasesOmitted(summary.lock, *overruns) || haveWrongReleases(*overruns)
                ? FindingKind::FailedRelease
                : FindingKind::WorkOutlastsTtl;
            all.push_back({ &summary,
                { kind, TraceSeverity::Warning, TraceCertainty::Probable, overruns->holders.latest(), overruns->waiters,
                    overruns->count },
                overruns });
        }
    }

    blameUnseenReleases(all, locks);
    std::ranges::stable_sort(all, {}, [](const LockMistake& mistake) {
        return std::tuple(-int(mistake.incident.severity), mistake.overruns != nullptr, mistake.incident.certainty);
    });
    return all;
}

/// For each mistake, the index of the first one with the same cause. Mistakes of one kind in one database have the same
/// cause if they concern one lock group or come from one connection. A common host proves nothing.
std::vector<size_t> causesOfMistakes(const std::vector<LockMistake>& mistakes)
{
    std::vector<size_t> causes(mistakes.size());
    std::iota(causes.begin(), causes.end(), 0);
    const auto rootOf = [&causes](size_t i) {
        while (causes[i] != i)
            i = causes[i] = causes[causes[i]];
        return i;
    };
    std::map<std::tuple<FindingKind, bool, LockLoss, qint32, quint64>, size_t> firstWith;
    for (size_t i = 0; i < mistakes.size(); ++i) {
        const TracedIncident& incident = mistakes[i].incident;
        const TracedLock& lock = mistakes[i].summary->lock;
        const bool isRemark = incident.severity == TraceSeverity::Info && incident.kind != FindingKind::MissedWakeup;
        const auto link = [&](quint64 trait) {
            const std::tuple place(incident.kind, isRemark, incident.loss, lock.database, trait);
            const size_t one = rootOf(firstWith.try_emplace(place, i).first->second);
            const size_t other = rootOf(i);
            causes[std::max(one, other)] = std::min(one, other);
        };
        // The evidence of a busy retry is the rate of one client.
        const quint64 host = incident.kind == FindingKind::BusyRetry ? incident.culprit->host : 0;
        link(incident.loss == LockLoss::Flush ? 0 : traceHash(traceView(groupPatternOf(lock.key))) + host);
        if (!incident.culprit->isAnonymous)
            link(traceHash(traceView(incident.culprit->address)));
    }
    for (size_t i = 0; i < causes.size(); ++i)
        causes[i] = rootOf(i);
    return causes;
}

void addMistakeToFinding(TraceFinding& finding, const LockMistake& mistake, const HostNames& names)
{
    const TracedIncident& incident = mistake.incident;
    const NodeTrace& node = *mistake.summary->node;
    const bool isComplete = mistake.summary->key->trace.mistakes().isComplete();
    finding.count += incident.count;
    finding.isKeyCountExact = finding.isKeyCountExact && isComplete && node.evictedLocks() == 0;
    addFindingName(finding.keys, mistake.summary->lock.key);
    addFindingClient(finding, describeTracedPeer(node, *incident.culprit, names));
    if (mistake.overruns) {
        for (const PeerRef& holder : mistake.overruns->holders.all())
            addFindingClient(finding, describeTracedPeer(node, *holder, names));
        finding.hasMoreClients = finding.hasMoreClients || mistake.overruns->holders.isSample();
    }
    for (const PeerRef& victim : incident.victims.all())
        addFindingVictim(finding, describeTracedPeer(node, *victim, names));
    finding.hasMoreVictims = finding.hasMoreVictims || incident.victims.isSample();
    finding.isTtlRejected = finding.isTtlRejected || incident.isTtlRejected;
}

/// Empty if the usual advice for the kind of mistake fits.
QString specificFix(const LockMistake& mistake)
{
    const TracedIncident& incident = mistake.incident;
    if (incident.isTtlRejected)
        return TraceFindingText::tr("Send the TTL as an integer.") + u' ' + traceKindFix(incident.kind);
    if (mistake.overruns && haveWrongReleases(*mistake.overruns))
        return holdFaultAdvice(HoldFault::WrongToken);

    const bool hasStalled = incident.lease.hasStoppedRenewing || incident.loss == LockLoss::Lapse;
    return hasStalled ? holdFaultAdvice(HoldFault::StoppedRenewing) : QString();
}

/// One finding for each cause, however many keys and clients it involves.
void addMistakeFindings(
    QList<TraceFinding>& findings, const std::vector<TracedLockSummary>& locks, const HostNames& names)
{
    const std::vector<LockMistake> mistakes = lockMistakesOf(locks);
    const std::vector<size_t> causes = causesOfMistakes(mistakes);
    std::map<size_t, TraceFinding> byCause;
    std::set<std::pair<size_t, const TracedLockSummary*>> counted;
    for (size_t i = 0; i < mistakes.size(); ++i) {
        const LockMistake& mistake = mistakes[i];
        TraceFinding& finding = byCause[causes[i]];
        if (causes[i] == i) {
            finding.kind = mistake.incident.kind;
            finding.severity = mistake.incident.severity;
            finding.certainty = mistake.incident.certainty;
            finding.database = mistake.summary->lock.database;
            finding.count = 0;
            finding.isReleaseUnseen = mistake.isReleaseUnseen;
            finding.isDataCollision
                = finding.kind == FindingKind::LostLock && mistake.incident.loss == LockLoss::Overwrite;
        }
        finding.keyCount += counted.emplace(causes[i], mistake.summary).second ? 1 : 0;
        addMistakeToFinding(finding, mistake, names);
    }
    for (auto& [first, finding] : byCause) {
        if (finding.kind == FindingKind::MissedWakeup && finding.count >= threshold::conclusiveLateWakeups)
            finding.severity = TraceSeverity::Warning;
        finding.evidence = incidentEvidence(finding, mistakes[first]);
        finding.fix = specificFix(mistakes[first]);

        const LockMistake& described = mistakes[first];
        if (finding.kind == FindingKind::WorkOutlastsTtl && !described.overruns
            && described.incident.lease.leaseUs == 0)
            finding.unseenLeaseEvidence = expiredLeaseEvidence(described.incident.lease);
        findings.append(finding);
    }
}

/// Without keys and database, because a cycle can span databases.
TraceFinding cycleFinding(const std::vector<TracedLockSummary>& locks, const WaitCycle& cycle)
{
    TraceFinding finding;
    QStringList sentences;
    bool hasRetried = true;
    for (const WaitEdge& edge : cycle.edges) {
        const TracedLock& held = locks[edge.held].lock;
        const TracedLock& wanted = locks[edge.wanted].lock;
        const TracedWaiter& waiter = wanted.waiters[qsizetype(edge.waiter)];
        hasRetried = hasRetried && (waiter.attempts > 1 || waiter.style != TracedWaiter::Style::Polling);
        finding.cycle.append({ waiter.client, held.key, wanted.key, held.database, wanted.database });
        finding.clients.append(waiter.client);
        sentences += TraceFindingText::tr("%1 holds %2 and is waiting for %3.")
                         .arg(clientNameText(waiter.client, ClientDetail::Library), tracedKeyText(held),
                             tracedKeyText(wanted));
    }
    for (const WaitEdge& edge : cycle.edges) {
        for (const TracedWaiter& waiter : locks[edge.held].lock.waiters) {
            if (!finding.clients.contains(waiter.client))
                addFindingVictim(finding, waiter.client);
        }
    }
    sentences += TraceFindingText::tr("The wait cycle has lasted for at least %1.").arg(tracedSpanText(cycle.stallUs));
    finding.certainty
        = cycle.link == WaitEdge::Link::Thread && hasRetried ? TraceCertainty::Observed : TraceCertainty::Probable;
    if (cycle.link == WaitEdge::Link::Address) {
        sentences += TraceFindingText::tr("Several threads may share these addresses, so the cycle does not prove a "
                                          "deadlock. To confirm a deadlock, take thread dumps of the clients.");
    } else {
        if (cycle.link == WaitEdge::Link::Connection) {
            sentences
                += TraceFindingText::tr("This finding assumes that each connection is used by a single thread. If "
                                        "several threads share a connection, confirm the finding with thread dumps.");
        } else if (cycle.link == WaitEdge::Link::Process) {
            sentences += TraceFindingText::tr("This finding assumes that, in each process, the same thread holds one "
                                              "lock and waits for the other. Confirm the finding with thread dumps.");
        }
        finding.kind = FindingKind::Deadlock;
        finding.severity = TraceSeverity::Critical;
    }
    finding.evidence = sentences.join(u' ');
    return finding;
}

void addCycleFindings(
    QList<TraceFinding>& findings, const std::vector<TracedLockSummary>& locks, const WaitCycle& cycle)
{
    const TraceFinding whole = cycleFinding(locks, cycle);
    std::map<qint32, TraceFinding> byDatabase;
    for (const DeadlockStep& step : whole.cycle) {
        TraceFinding& finding = byDatabase.try_emplace(step.holdsDatabase, whole).first->second;
        finding.database = step.holdsDatabase;
        finding.keys.append(step.holds);
        ++finding.keyCount;
    }
    for (const auto& [database, finding] : byDatabase)
        findings.append(finding);
}

} // namespace

void addTraceFindings(TraceReport& report, const std::vector<TracedLockSummary>& locks,
    const std::vector<WaitCycle>& cycles, const HostNames& names)
{
    QList<TraceFinding> findings;
    std::vector<bool> isExplained(locks.size());
    for (const WaitCycle& cycle : cycles) {
        if (std::ranges::none_of(cycle.edges, [&](const WaitEdge& edge) { return locks[edge.held].isSelected; }))
            continue;
        addCycleFindings(findings, locks, cycle);
        for (const WaitEdge& edge : cycle.edges)
            isExplained[edge.held] = cycle.link != WaitEdge::Link::Address;
    }
    addMistakeFindings(findings, locks, names);
    findings += verdictFindings(locks, isExplained, report.groups);
    std::stable_sort(findings.begin(), findings.end(), [](const TraceFinding& a, const TraceFinding& b) {
        return std::tuple(b.severity, a.kind, b.count) < std::tuple(a.severity, b.kind, a.count);
    });
    std::map<FindingKind, qsizetype> counts;
    for (TraceFinding& finding : findings) {
        const bool isWarning = finding.severity != TraceSeverity::Info;
        if (++counts[finding.kind] <= mostFindingsOfKind) {
            if (finding.fix.isEmpty())
                finding.fix = traceFindingFix(finding);
            report.findings.append(finding);
            continue;
        }
        ++report.omittedFindings;
        report.omittedWarnings += isWarning ? 1 : 0;
        const bool isMistake = isWarning && finding.kind < FindingKind::SilentHolder;
        if (counts[finding.kind] == mostFindingsOfKind + 1 && finding.kind != FindingKind::Contention)
            report.coverage.add(traceLimitSpot(isMistake ? TraceLimit::Mistakes : TraceLimit::Findings));
    }
}

} // namespace lockscope
