// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/evidenceledger.h"

#include "assessment/advice/applicationdata.h"
#include "assessment/carriedevidence.h"
#include "assessment/closedhosts.h"
#include "assessment/groupfacts.h"
#include "assessment/holdage.h"
#include "assessment/holderpods.h"
#include "assessment/ledger/annotatedrecord.h"
#include "assessment/ledger/earlierholders.h"
#include "assessment/ledger/peercomparison.h"
#include "assessment/ledger/revisedfindings.h"
#include "assessment/ledger/secrettokenid.h"
#include "assessment/ledger/shortleases.h"
#include "assessment/ledger/traceupdate.h"
#include "assessment/ledger/watchedevidence.h"
#include "assessment/problemreport.h"
#include "assessment/thresholds.h"
#include "families/publictoken.h"
#include "locks/evidence/connectionlog.h"
#include "locks/evidence/contention.h"
#include "locks/status/serverlineage.h"

#include <algorithm>
#include <ranges>

namespace lockscope {

namespace {

constexpr Milliseconds ledgerSlack = threshold::slack;
/// Old locks without waiters may use only this many entries, so that they cannot displace contended ones.
constexpr qsizetype mostIdleEntries = 2000;
/// A cluster is recognized as long as one of these masters or its successor remains.
constexpr qsizetype mostStampedServers = 3;
/// Of the stored entry with the process labels, which belong to no key.
constexpr qint32 labelsDatabase = -1;

bool shareToken(const QList<quint64>& one, const QList<quint64>& other)
{
    return std::ranges::any_of(one, [&other](quint64 id) { return other.contains(id); });
}

HoldIdentity ledgerIdentityOf(const LockRecord& lock, const QList<ServerIdentity>& servers)
{
    HoldIdentity hold = holdIdentityOf(lock, servers);
    if (lock.type == KeyType::String && PublicToken(lock).isSecret()) {
        hold.tokenIds = { secretTokenId };
        hold.scope = TokenScope::Shared;
    }
    return hold;
}

SharedLock withEarlierHosts(const SharedLock& lock, const QList<TracedClient>& holders)
{
    if (holders.isEmpty() || !lock->extras->owner.isEmpty())
        return lock;
    LockRecord record = *lock;
    record.extras.set(&LockExtras::earlierHosts, earlierHostsText(holders));
    return record;
}

EarlierLeaseEvidence earlierLeaseEvidenceOf(const LedgerEntry& entry)
{
    return { entry.hold, entry.mistakes, entry.mistakesSeenAt };
}

} // namespace

EvidenceLedger::EvidenceLedger(const Clock& clock)
    : m_clock(clock)
{
}

EvidenceLedger::Tracked* EvidenceLedger::entryFor(const LockPlace& place)
{
    if (m_entries.size() >= mostEntries && !m_entries.contains(place)) {
        // Searching a full ledger for every record of a large watch would cost too much.
        const SteadyTime now = m_clock.now();
        const SteadyTime before = std::exchange(m_fullUntil, now + threshold::freshWaiters);
        if (now < m_nextPruning)
            return nullptr;
        m_nextPruning = now + ledgerSlack;
        const auto isObsolete = [now](const auto& entry) {
            const Tracked& old = entry.value();
            return !old.id.isValid() && (old.tokenIds.isEmpty() || old.changedAt < now - threshold::longestPresumedGap);
        };
        if (m_entries.removeIf(isObsolete) == 0)
            return nullptr;
        m_fullUntil = before;
    }
    return &m_entries[place];
}

void EvidenceLedger::setServers(const QList<ServerIdentity>& servers)
{
    if (const QList<ServerIdentity> known = identifiedServers(servers); !known.isEmpty())
        m_servers = known;
}

void EvidenceLedger::stampServers(Tracked& entry) const
{
    if (!isSameDeployment(entry.servers, m_servers)) {
        entry.earlierHolders.clear();
        entry.mistakes.clear();
        entry.mistakesSeenAt = unknownTime;
    }
    if (!m_servers.isEmpty())
        entry.servers = m_servers.mid(0, mostStampedServers);
}

void EvidenceLedger::takeStatus(WatchStatus& status)
{
    const auto servers
        = status.nodes | std::views::transform(&NodeStatus::identity) | std::ranges::to<QList<ServerIdentity>>();
    setServers(servers);
    m_connections.clear();
    for (const NodeStatus& node : std::as_const(status.nodes))
        m_connections += node.connections;
    status.isEvidenceCapped = m_clock.now() < m_fullUntil;
}

void EvidenceLedger::touch(const LockPlace& place, Tracked& entry)
{
    entry.changedAt = m_clock.now();
    m_news.insert(place);
    ++m_changes;
}

void EvidenceLedger::endHold(const LockPlace& place, SteadyTime endedAt)
{
    const auto entry = m_entries.find(place);
    if (entry == m_entries.end() || entry->tokenIds.isEmpty())
        return;

    const bool isFollowed
        = entry->id.isValid() || (m_trace.startedMs != 0 && entry->traceStartedMs == m_trace.startedMs);
    if (endedAt == unknownTime)
        endedAt = isFollowed ? m_clock.now() : entry->hold.observedUntil;

    m_listed.remove(std::exchange(entry->id, {}));
    for (const TracedHolder& holder : std::as_const(entry->hold.holders)) {
        if (holder.certainty == TraceCertainty::Observed)
            addEarlierHolders(entry->earlierHolders, { holder.client });
    }
    entry->tokenIds.clear();
    entry->ofTrace.reset();
    entry->beforeTrace.reset();
    touch(place, *entry);
    for (const QList<TraceFinding> deadlocks = std::exchange(entry->hold.findings, {});
         const TraceFinding& deadlock : deadlocks) {
        for (const QByteArray& key : deadlock.keys)
            breakDeadlock({ place.first, key }, endedAt);
    }
}

/// The hold keeps its age and its waiters, so that it is reported if it does not end.
void EvidenceLedger::breakDeadlock(const LockPlace& place, SteadyTime brokenAt)
{
    const auto entry = m_entries.find(place);
    if (entry == m_entries.end() || entry->tokenIds.isEmpty())
        return;

    // The report that ends the other hold may already have removed the finding from this one.
    if (!std::exchange(entry->hold.findings, {}).isEmpty())
        entry->beforeTrace.reset();
    entry->hold.deadlockBrokenAt = std::max(entry->hold.deadlockBrokenAt, brokenAt);
    touch(place, *entry);
}

void EvidenceLedger::forget(const LockPlace& place) { endHold(place, m_clock.now()); }

void EvidenceLedger::dropFixedMistakes(const ProblemReport& report)
{
    for (const std::vector<Problem>* list : { &report.problems, &report.settled }) {
        for (const Problem& problem : *list) {
            if (!problem.hasEnded() || problem.resolution != Resolution::ReleasedInTime)
                continue;
            for (const QByteArray& key : problem.keys) {
                const auto entry = m_entries.find({ problem.database, key });
                if (entry != m_entries.end()
                    && dropFixedShortLeases(entry->mistakes, entry->mistakesSeenAt, problem, report))
                    touch(entry.key(), *entry);
            }
        }
    }
}

void EvidenceLedger::add(TraceReport report)
{
    m_endings.endHoldsOf(report);
    const qint64 endMs = report.startedMs + report.durationMs;
    const EvidenceMoment end { EvidenceMoment::of(m_clock).steadyOf(endMs), endMs };
    if (end.steady == unknownTime)
        return;
    // The start of a live trace shifts from report to report, with the estimate of the server's clock.
    const bool continues = m_trace.isRunning && report.durationMs >= m_trace.durationMs;
    m_trace = { continues ? m_trace.startedMs : report.startedMs, report.durationMs, !report.isFinal };
    // A trace of one key may run on only one of the masters that the watch knows.
    if (m_servers.isEmpty() || !isSameDeployment(report.servers, m_servers))
        setServers(report.servers);
    for (const TracedLock& lock : std::as_const(report.locks)) {
        if (lock.state == TracedLock::State::Free)
            endHold({ lock.database, lock.key });
        // A trace that ended before it could read the lock does not contradict an earlier one.
        else if (lock.state == TracedLock::State::Held && !lock.tokenIds.isEmpty())
            addHold(lock, report, end);
        addEarlierHosts(lock);
    }
    m_account.dropOverwrittenHolds(report);
    addMistakes(report, end.steady);

    // A trace that only confirms the labels extends their life in the file.
    const QList<TracedClient> processes = report.contention ? report.contention->processes : QList<TracedClient>();
    if (m_labels.add(processes) || (report.isFinal && !processes.isEmpty() && !m_labels.isEmpty())) {
        m_labelsChangedAt = m_clock.now();
        ++m_changes;
    }
}

void EvidenceLedger::addHold(const TracedLock& lock, const TraceReport& report, const EvidenceMoment& end)
{
    const LockPlace place(lock.database, lock.key);
    Tracked* entry = entryFor(place);
    if (!entry)
        return;
    HoldEvidence traced = tracedEvidence(lock, end, report.stop != TraceStop::MonitorRefused);
    // Data changes its value and its TTL, so the warning belongs to the key for as long as it stores data.
    traced.holdsData = traced.holdsData || (lock.hasDataValue && entry->hold.holdsData);
    traced.findings = deadlocksOfTracedLock(lock, report, end.steady);
    if (!entry->tokenIds.isEmpty()) {
        HoldIdentity observed = tracedIdentity(lock, traced, end.steady);
        observed.servers = m_servers;
        observed.scope = entry->scope;
        observed.watched = entry->id;
        const bool isSameTrace = entry->traceStartedMs == m_trace.startedMs;
        const bool wasAcquiredSince = traced.isStartKnown && traced.heldSince > entry->hold.heldSince + ledgerSlack;
        std::optional<HoldEvidence> before = isSameTrace ? std::nullopt : evidenceFor(*entry, observed);
        if (wasAcquiredSince || (isSameTrace ? !shareToken(entry->tokenIds, lock.tokenIds) : !before))
            endHold(place);
        else if (before)
            entry->beforeTrace = std::make_shared<const HoldEvidence>(std::move(*before));
    }
    entry->beforeTrace = evidenceKeptByTrace(entry->beforeTrace, entry->scope, traced, end.steady);
    stampServers(*entry);
    // On the local clock, every deadline seems to move while the trace lags behind the server.
    const SteadyTime tracedDeadline = traced.deadline == noDeadline
        ? noDeadline
        : SteadyTime() + Milliseconds(report.durationMs) + (traced.deadline - end.steady);
    if (entry->tokenIds.isEmpty() || entry->traceStartedMs != m_trace.startedMs)
        entry->firstTracedDeadline = tracedDeadline;
    const bool hasHandovers = lock.acquisitions + lock.releases > 0;
    traced.isExtendedByOthers = !hasHandovers && lock.renewals == 0 && traced.lastSign == unknownTime
        && traced.waiterCount > 0 && !lock.onlyChecked && traced.deadline != noDeadline
        && !isCappedDeadline(traced.deadline, end.steady)
        && tracedDeadline - 2 * ledgerSlack > entry->firstTracedDeadline;
    traced.hasOnlyReaders = !entry->tokenIds.isEmpty() && entry->hold.hasOnlyReaders;
    traced.isAgeDoubted = !entry->tokenIds.isEmpty() && entry->hold.isAgeDoubted;
    traced.comparedHolds = entry->tokenIds.isEmpty() ? 0 : entry->hold.comparedHolds;
    traced.ownerSeenAt = entry->tokenIds.isEmpty() ? unknownTime : entry->hold.ownerSeenAt;
    traced.deadlockBrokenAt = entry->tokenIds.isEmpty() ? unknownTime : entry->hold.deadlockBrokenAt;
    traced.exceededUsualHold = entry->hold.exceededUsualHold;
    if (traced.isStartKnown && entry->tokenIds != lock.tokenIds)
        entry->refused.clear();
    noteRefusedClients(entry->refused, lock);
    entry->tokenIds = lock.tokenIds;
    entry->traceStartedMs = m_trace.startedMs;
    if (entry->beforeTrace && entry->id.isValid() && m_trace.isRunning)
        deferToWatchedPolling(traced, *entry->beforeTrace);
    entry->hold = entry->beforeTrace ? accumulated(traced, *entry->beforeTrace) : traced;
    dropRefusedHolders(entry->hold.holders, entry->refused);
    confirmEarlierConnections(entry->hold.holders, report);
    // One reader or permit can stay while the others change hands.
    if (hasHandovers)
        entry->hold.heldSince = traced.heldSince;
    dropRefusedHolders(traced.holders, entry->refused);
    entry->ofTrace = entry->hold.isPresumed() ? std::make_shared<const HoldEvidence>(std::move(traced)) : nullptr;
    touch(place, *entry);
}

void EvidenceLedger::addEarlierHosts(const TracedLock& lock)
{
    const LockPlace place(lock.database, lock.key);
    const bool hasRoom = m_entries.size() < mostIdleEntries || m_entries.contains(place);
    Tracked* entry = hasRoom && !lock.earlierHolders.isEmpty() ? entryFor(place) : nullptr;
    if (!entry)
        return;

    // The stamp must not move another server's hold to this one.
    if (!isSameDeployment(entry->servers, m_servers))
        endHold(place);
    stampServers(*entry);
    if (addEarlierHolders(entry->earlierHolders, lock.earlierHolders))
        touch(place, *entry);
}

void EvidenceLedger::addMistakes(const TraceReport& report, SteadyTime end)
{
    constexpr qint64 conclusiveReleases = 3;
    const QHash<LockPlace, QList<TraceFinding>> mistakes = tracedMistakesByKey(report, end);
    for (const TracedLock& lock : report.locks) {
        const LockPlace place(lock.database, lock.key);
        const bool isCorrected = lock.releases >= conclusiveReleases && lock.expiries == 0 && m_entries.contains(place);
        Tracked* entry = isCorrected || mistakes.contains(place) ? entryFor(place) : nullptr;
        if (!entry)
            continue;
        // The stamp must not move another server's hold to this one.
        const bool isOfThisServer = isSameDeployment(entry->servers, m_servers);
        if (!isOfThisServer)
            endHold(place);
        stampServers(*entry);
        QList<TraceFinding> found = mistakes.value(place);
        for (TraceFinding& finding : found) {
            if (isShortLeaseOf(finding, lock.key) && isOfThisServer)
                addEarlierLease(finding, earlierLeaseEvidenceOf(*entry), { end, report.startedMs + report.durationMs });
        }
        entry->mistakes = found;
        entry->mistakesSeenAt = end;
        touch(place, *entry);
    }
}

void EvidenceLedger::applyNames(const HostNames& names)
{
    m_labels.applyNames(names);
    for (auto it = m_entries.begin(); it != m_entries.end(); ++it) {
        bool hasChanged = nameClients(it->hold, names);
        const bool isTraceCurrent = it->traceStartedMs != 0 && it->hold.tracedUntil > m_clock.now() - 20s;
        if (it->hold.holders.size() == it->tokenIds.size() && areHolderPodsGone(it->hold, names, isTraceCurrent))
            hasChanged = !std::exchange(it->hold.isHolderGone, true) || hasChanged;
        if (hasChanged)
            touch(it.key(), *it);
    }
}

void EvidenceLedger::correct(TraceReport& report) const
{
    for (TracedLock& lock : report.locks) {
        if (const auto entry = m_entries.constFind({ lock.database, lock.key }); entry != m_entries.cend())
            dropRefusedHolders(lock.holders, entry->refused);
    }
    for (TraceFinding& finding : report.findings) {
        if (const auto known = m_entries.constFind({ finding.database, finding.keys.value(0) });
            known != m_entries.cend() && isShortLeaseOf(finding, known.key().second))
            addEarlierLease(finding, earlierLeaseEvidenceOf(*known), EvidenceMoment::of(m_clock));
        if (finding.kind != TraceFinding::Kind::SilentHolder)
            continue;
        const TracedLock* lock = report.find(finding.database, finding.keys.value(0));
        const auto entry = lock ? m_entries.constFind({ lock->database, lock->key }) : m_entries.cend();
        if (entry == m_entries.cend() || !entry->beforeTrace || entry->traceStartedMs != m_trace.startedMs)
            continue;
        reviseSilentHolder(finding, *lock, entry->hold);
    }
    dropRepeatedDeadlocks(report.findings);
    std::ranges::stable_sort(report.findings, std::greater(), &TraceFinding::severity);
}

void EvidenceLedger::merge(const LedgerEntries& stored)
{
    // A file that is full of recent holds has had no room for others.
    const auto isRecentHold = [now = m_clock.now()](const LedgerEntry& entry) {
        return !entry.tokenIds.isEmpty() && now - entry.changedAt <= threshold::oldestWaiters;
    };
    if (stored.size() >= mostEntries && std::ranges::all_of(stored, isRecentHold))
        m_fullUntil = m_clock.now() + threshold::freshWaiters;
    for (auto it = stored.begin(); it != stored.end(); ++it) {
        if (it.key().first == labelsDatabase) {
            m_labels.add(it->processes);
            m_labelsChangedAt = std::max(m_labelsChangedAt, it->changedAt);
            continue;
        }

        Tracked* entry = entryFor(it.key());
        if (!entry)
            continue;
        // Stored times have a resolution of one millisecond, and the wall clock drifts.
        const bool isNewer = entry->changedAt == unknownTime || it->changedAt > entry->changedAt + 100ms;
        // However recent another server's entry is, it must not displace one of this server.
        const bool isOfThisServer = isSameDeployment(it->servers, m_servers);
        const bool hasRival
            = entry->changedAt != unknownTime && isSameDeployment(entry->servers, m_servers) != isOfThisServer;
        if (hasRival ? !isOfThisServer : !isNewer)
            continue;
        LedgerEntry merged = *it;
        if (entry->id.isValid()
            && compareHolds(identityOf(it.key(), *entry), identityOf(it.key(), { merged })) == Sameness::Same) {
            merged.hold = accumulated(merged.hold, entry->hold);
        } else {
            m_listed.remove(std::exchange(entry->id, {}));
        }
        static_cast<LedgerEntry&>(*entry) = merged;
        entry->beforeTrace.reset();
        entry->traceStartedMs = 0;
        m_news.insert(it.key());
        if (!merged.hold.findings.isEmpty())
            m_storedDeadlocks.append(it.key());
    }
}

LedgerEntries EvidenceLedger::entries() const
{
    LedgerEntries result;
    for (auto it = m_entries.begin(); it != m_entries.end(); ++it) {
        const HoldEvidence& hold = it->hold;
        const bool isWorthStoring = hold.holdsData || !hold.holders.isEmpty() || hold.waiterCount > 0 || hold.wasPolled
            || hold.refusals > 0 || !it->refused.isEmpty() || hold.lastSign != unknownTime
            || !hold.blockedClients.isEmpty() || hold.comparedHolds > 0 || hold.ownerSeenAt != unknownTime
            || it->mistakesSeenAt != unknownTime || (hold.deadline == noDeadline && hold.heldSince != unknownTime)
            || !it->earlierHolders.isEmpty() || (it->id.isValid() && it->published.first >= 0);
        if (isWorthStoring)
            addGroupFacts(result.insert(it.key(), *it)->hold, m_account.totalsOf(it.key().first, it.key().second));
    }

    if (!m_labels.isEmpty()) {
        LedgerEntry& labels = result[{ labelsDatabase, {} }];
        labels.processes = m_labels.list();
        labels.changedAt = m_labelsChangedAt;
    }
    return result;
}

HoldIdentity EvidenceLedger::identityOf(const LockPlace& place, const Tracked& entry)
{
    const HoldEvidence& hold = entry.hold;
    return { .servers = entry.servers,
        .database = place.first,
        .key = place.second,
        .tokenIds = entry.tokenIds,
        .scope = entry.scope,
        .observedAt = hold.observedUntil,
        .deadline = hold.deadline,
        .acquiredAt = hold.isStartKnown ? hold.heldSince - ledgerSlack : unknownTime,
        .heldSince = hold.isPresumed() ? hold.presumedFrom : hold.heldSince,
        .wasContended = hold.waiterCount > 0 || hold.wasPolled || hold.refusals > 0,
        .isRenewed = hold.wasRenewed || hold.isExtendedByOthers,
        .watched = entry.id };
}

std::optional<HoldEvidence> EvidenceLedger::evidenceFor(const Tracked& entry, const HoldIdentity& observed) const
{
    // The clients of another server's evidence are not connected to this one.
    if (!isSameDeployment(entry.servers, m_servers))
        return {};
    std::optional<HoldEvidence> carried
        = carriedEvidence(entry.hold, identityOf({ observed.database, observed.key }, entry), observed, m_clock.now());

    // A trace sees every handover, so nothing needs to be presumed about a reading that was made while it ran.
    const HoldEvidence& hold = entry.hold;
    const bool isOfThisTrace
        = hold.isTraced() && entry.traceStartedMs != 0 && entry.traceStartedMs == m_trace.startedMs;
    const Milliseconds unreported = m_trace.isRunning ? threshold::currentEvidence : 0ms;
    if (carried && carried->isPresumed() && isOfThisTrace && observed.observedAt <= hold.tracedUntil + unreported)
        carried->presumedFrom = hold.presumedFrom;
    return carried;
}

std::optional<HoldEvidence> EvidenceLedger::presentEvidence(
    const Tracked& entry, const HoldEvidence& presumed, const HoldIdentity& observed) const
{
    std::optional<HoldEvidence> present;
    if (entry.ofTrace) {
        Tracked traced = entry;
        traced.hold = *entry.ofTrace;
        if (compareHolds(identityOf({ observed.database, observed.key }, traced), observed) == Sameness::Same)
            present = traced.hold;
    }
    if (!identifiesHold(observed.scope))
        return present;

    // Whichever hold this is, the token still names its holder.
    const HoldEvidence holder = holderEvidenceOf(presumed, std::max(observed.heldSince, presumed.presumedFrom));
    return present ? accumulated(*present, holder) : holder;
}

SharedLock EvidenceLedger::annotated(const SharedLock& lock) const { return m_labels.labelled(judged(lock)); }

SharedLock EvidenceLedger::judged(const SharedLock& lock) const
{
    static const Tracked none;
    const auto found = m_entries.constFind({ lock->database, lock->key });
    if (found == m_entries.cend() && m_owners.seenAt(*lock) == unknownTime)
        return lock;
    const Tracked* entry = found == m_entries.cend() ? &none : &*found;
    const HoldIdentity observed = ledgerIdentityOf(*lock, m_servers);
    std::optional<HoldEvidence> own = evidenceFor(*entry, observed);
    if (!own && observed.wasRewritten)
        own = provenFieldEvidence(entry->hold, identityOf({ lock->database, lock->key }, *entry), *lock, observed);
    SharedLock known = withEvidence(lock, *entry, own, observed);
    if (!own || !own->isPresumed())
        return known;

    // A presumption must not put in doubt what the present observation proves by itself. It stays if it knows a
    // deadlock or a living holder, because those speak against a release.
    const SteadyTime now = m_clock.now();
    const Assessment presumed = assess(*known, now);
    if (presumed.problem == ProblemKind::Deadlock && own->findings.value(0).seenAt < own->presumedFrom)
        return known;
    const SharedLock present = withEvidence(lock, *entry, presentEvidence(*entry, *own, observed), observed);
    const Assessment proven = assess(*present, now);
    const bool hidesLife = presumed.mayStillRenew() && !proven.mayStillRenew();
    const bool isProven = proven.isWarning() && (!proven.finding || proven.rule == Rule::WaitCycle) && !hidesLife;
    if (!isProven)
        return known;

    // The hold must not look younger once its problem is proven.
    LockRecord aged = *present;
    if (const SteadyTime start = holdStartOf(*known); start < holdStartOf(aged))
        aged.extras.set(&LockExtras::presumedSince, start);
    return aged;
}

SharedLock EvidenceLedger::withEvidence(const SharedLock& lock, const Tracked& tracked,
    const std::optional<HoldEvidence>& own, const HoldIdentity& observed) const
{
    const SteadyTime now = m_clock.now();
    // An entry without an identity applies only to the identical hold.
    const bool isOfThisKey = own || isInherited(ServerLineage { m_servers }.originOf(tracked.servers));
    const bool hasMistakes
        = isOfThisKey && !tracked.mistakes.isEmpty() && now - tracked.mistakesSeenAt <= threshold::mistakeLifetime;
    const bool holdsData = isOfThisKey && tracked.hold.holdsData && hasDataValue(*lock);
    const SteadyTime ownerSeenAt = m_owners.seenAt(*lock);
    const SharedLock named = isOfThisKey ? withEarlierHosts(lock, tracked.earlierHolders) : lock;
    if (!own && !hasMistakes && !holdsData && ownerSeenAt == unknownTime)
        return named;
    HoldEvidence evidence = own.value_or(HoldEvidence());
    evidence.holdsData = evidence.holdsData || holdsData;
    evidence.ownerSeenAt = std::max(evidence.ownerSeenAt, ownerSeenAt);
    // A deadlock ends with any of its holds. Without a watch, the other holds cannot be checked.
    if (!tracked.id.isValid() && own && now - evidence.observedUntil > threshold::longestPresumption)
        evidence.findings.clear();
    if (hasMistakes)
        evidence.findings += tracked.mistakes;
    addGroupFacts(evidence, m_account.totalsOf(lock->database, lock->key));
    dropDepartedHolders(evidence, tracked.tokenIds, observed.tokenIds);
    return annotatedRecord(*named, std::move(evidence), now);
}

/// Reading a key resets its idle time on some servers, so the age of an old lock without a TTL is kept too.
bool EvidenceLedger::isNotable(const LockRecord& record) const
{
    const bool isOldWithoutTtl
        = !record.hasDeadline() && std::chrono::seconds(record.idleSeconds()) >= threshold::oldWithoutTtl;
    // A short command sees neither the renewals that have stopped, nor a connection that has closed.
    const auto hasWarning = [&record] {
        return (record.extras->rhythm || record.extras->doubts) && mayHaveProblem(record) && assess(record).isWarning();
    };
    const RenewalRhythm* rhythm = record.extras->rhythm.get();
    const bool isExplainedByOthers = rhythm && rhythm->overdue > 0
        && (m_stops.stopOf(record.id) != unknownTime || m_stops.processRenewalOf(record.id) != unknownTime);
    return isWaitedFor(record) || isExplainedByOthers
        || ((isOldWithoutTtl || (rhythm && rhythm->isSilent()) || isSilentOutlier(record) || hasWarning())
            && m_listed.size() < mostIdleEntries && record.hasToken && !isPossible(record));
}

/// Keeps what the watch knows about a hold, because the next process would not know it.
void EvidenceLedger::observe(const LockRecord& record)
{
    if (record.state == LockState::Stale)
        return;
    const LockPlace place(record.database, record.key);
    const HoldIdentity observed = ledgerIdentityOf(record, m_servers);
    const auto known = m_entries.find(place);
    if (known != m_entries.end() && !known->tokenIds.isEmpty()) {
        std::optional<HoldEvidence> own = evidenceFor(*known, observed);
        if (!own && observed.wasRewritten)
            own = provenFieldEvidence(known->hold, identityOf(place, *known), record, observed);
        // A record that was read before the latest report can still show the previous holder.
        if (!own && record.verifiedAt <= known->hold.observedUntil + ledgerSlack)
            return;
        if (own)
            known->hold = *own;
        else
            endHold(place);
    }
    const bool isKnown = known != m_entries.end() && !known->tokenIds.isEmpty();
    Tracked* entry = isKnown ? &*known : isNotable(record) ? entryFor(place) : nullptr;
    if (!entry)
        return;
    entry->scope = observed.scope;
    stampServers(*entry);
    if (entry->id != record.id)
        m_listed.remove(std::exchange(entry->id, record.id));
    m_listed.insert(record.id, place);
    HoldEvidence watched = watchedEvidenceOf(record);
    watched.holdsData = entry->hold.holdsData && hasDataValue(record);
    watched.heldSince = record.mode == LockMode::Exclusive ? record.surelyHeldSince()
        : isKnown                                          ? entry->hold.heldSince
                                                           : record.firstSeen;
    if (!isKnown) {
        entry->tokenIds = observed.tokenIds;
        entry->hold = watched;
    } else if (watched.observedUntil > entry->hold.observedUntil + ledgerSlack) {
        entry->hold = withWatchedReading(entry->hold, watched);
    }
    if (!record.isAgeProven() && record.surelyHeldSince() <= entry->hold.heldSince + threshold::currentEvidence)
        entry->hold.isAgeDoubted = true;
    // A trace knows the silence only since its start, and its reads have erased the idle time for the next command.
    if (record.hasDeadline() && watched.quietSince != unknownTime && entry->hold.lastSign == unknownTime)
        entry->hold.quietSince = std::min(entry->hold.quietSince, watched.quietSince);
    entry->hold.ownerSeenAt = std::max(entry->hold.ownerSeenAt, m_owners.seenAt(record));
    addWatchedPolling(entry->hold, record);
    noteSilence(*entry, record);
    entry->wasComparedByWatch = entry->wasComparedByWatch || isSilentOutlier(record);
    if (entry->wasComparedByWatch)
        keepPeerComparison(entry->hold, record);
    if (watched.observedUntil > entry->changedAt + 5 * ledgerSlack || !isKnown) {
        entry->changedAt = m_clock.now();
        ++m_changes;
    }
}

void EvidenceLedger::noteSilence(Tracked& entry, const LockRecord& record)
{
    const RenewalRhythm* rhythm = record.extras->rhythm.get();
    if (!rhythm || rhythm->overdue == 0)
        return;

    HoldEvidence& hold = entry.hold;
    const std::pair before(hold.silentAfter, hold.commonStopAt);
    hold.silentAfter = std::max(hold.silentAfter, rhythm->silentAfter);
    hold.commonStopAt = std::max(hold.commonStopAt, m_stops.stopOf(record.id));
    hold.processRenewedAt = m_stops.processRenewalOf(record.id);
    if (before != std::pair(hold.silentAfter, hold.commonStopAt)) {
        entry.changedAt = m_clock.now();
        ++m_changes;
    }
}

bool EvidenceLedger::noteConnections(Tracked& entry, const LockRecord& lock)
{
    const std::shared_ptr<const ConnectionHistory> history = m_connections.value(lock.node);
    if (!history || entry.id != lock.id || entry.tokenIds.isEmpty())
        return false;

    entry.listedAt = history->listedAt;
    if (!noteClosedConnections(entry.hold, lock, *history, m_clock.now()))
        return false;
    entry.changedAt = m_clock.now();
    ++m_changes;
    return true;
}

void EvidenceLedger::decideCommonStops()
{
    for (const QList<LockPlace> places = m_stops.decide(m_clock.now()); const LockPlace& place : places)
        m_news.insert(place);
}

SharedLock EvidenceLedger::publish(const SharedLock& lock)
{
    observe(*lock);
    const LockPlace place(lock->database, lock->key);
    const auto entry = m_entries.find(place);
    SharedLock result = entry == m_entries.end() ? lock : judged(lock);
    if (entry != m_entries.end() && noteConnections(*entry, *result))
        result = judged(lock);
    m_stops.take(*result, m_clock.now());
    if (entry == m_entries.end())
        return result;
    m_news.remove(place);
    entry->published = publishedVerdict(*result);
    return result;
}

void EvidenceLedger::noteEndings(const LockDelta& delta)
{
    if (delta.reset) {
        for (const LockPlace& place : std::as_const(m_listed))
            m_entries[place].id = {};
        m_listed.clear();
    }
    const EvidenceMoment now = EvidenceMoment::of(m_clock);
    const auto endAt = [this](const LockPlace& place, SteadyTime time, bool isTimeExact) {
        const auto entry = m_entries.constFind(place);
        if (entry == m_entries.cend())
            return;

        // The trace may already have reported the next hold, but not one that began after the trace.
        const bool isAfterTrace = isTimeExact && !m_trace.isRunning && time > entry->hold.tracedUntil;
        if (!entry->hold.isStartKnown || time > entry->hold.heldSince + ledgerSlack || isAfterTrace)
            endHold(place, time);
    };
    for (size_t i = 0; !m_listed.isEmpty() && i < delta.removed.size(); ++i) {
        if (!m_listed.contains(delta.removed[i]))
            continue;
        const LockPlace place = m_listed.take(delta.removed[i]);
        m_entries[place].id = {};
        endAt(place, now.steady, false);
    }
    for (const LockEvent& event : delta.events) {
        if (endsLock(event))
            endAt({ event.database, event.key }, now.steadyOf(event.atMs), true);
    }
}

/// Ends the stored deadlocks of which one lock was released while no watch was running.
void EvidenceLedger::checkStoredDeadlocks(const Finder& find)
{
    for (const LockPlace& place : std::exchange(m_storedDeadlocks, {})) {
        const auto entry = m_entries.find(place);
        if (entry == m_entries.end() || entry->hold.findings.isEmpty())
            continue;
        const auto isHeld = [&](const QByteArray& key) { return bool(find({ place.first, key })); };
        if (std::ranges::all_of(std::as_const(entry->hold.findings).first().keys, isHeld))
            continue;
        entry->hold.findings.clear();
        entry->hold.deadlockBrokenAt = entry->hold.tracedUntil; // at the earliest
        m_news.insert(place);
    }
}

void EvidenceLedger::apply(LockDelta& delta, const Finder& find)
{
    takeStatus(delta.status);
    const EvidenceMoment now = EvidenceMoment::of(m_clock);
    for (const LockEvent& event : delta.events) {
        m_account.take(event);
        m_owners.take(event, now);
    }
    m_endings.take(delta.events);
    if (!m_entries.isEmpty())
        noteEndings(delta);
    if (delta.reset)
        m_stops.clear();
    for (const LockId id : delta.removed)
        m_stops.remove(id);

    QHash<LockPlace, size_t> positions;
    for (size_t i = 0; i < delta.changed.size(); ++i) {
        SharedLock& lock = delta.changed[i];
        if (!isNotable(*lock) && (m_entries.isEmpty() || !m_entries.contains({ lock->database, lock->key }))) {
            m_stops.take(*lock, now.steady);
            continue;
        }
        positions.insert({ lock->database, lock->key }, i);
        lock = publish(lock);
    }
    decideCommonStops();
    if (delta.status.completeness.complete)
        checkStoredDeadlocks(find);
    // Publishing one lock can end a deadlock, which changes the others.
    while (!m_news.isEmpty()) {
        const LockPlace place = *m_news.cbegin();
        m_news.remove(place);
        const SharedLock lock = find(place);
        if (lock && positions.contains(place)) {
            delta.changed[positions.value(place)] = publish(lock);
        } else if (lock) {
            positions.insert(place, delta.changed.size());
            delta.changed.push_back(publish(lock));
        }
    }
    for (size_t i = 0; !m_labels.isEmpty() && i < delta.changed.size(); ++i)
        delta.changed[i] = m_labels.labelled(delta.changed[i]);
}

void EvidenceLedger::apply(LockSnapshot& snapshot, const Finder& find)
{
    takeStatus(snapshot.status);
    std::vector<SharedLock*> known;
    for (SharedLock& lock : snapshot.locks) {
        if (isNotable(*lock) || (!m_entries.isEmpty() && m_entries.contains({ lock->database, lock->key }))) {
            observe(*lock);
            known.push_back(&lock);
        }
    }
    if (snapshot.status.completeness.complete)
        checkStoredDeadlocks(find);
    for (SharedLock* lock : known)
        *lock = judged(*lock);
    for (size_t i = 0; !m_labels.isEmpty() && i < snapshot.locks.size(); ++i)
        snapshot.locks[i] = m_labels.labelled(snapshot.locks[i]);
}

bool EvidenceLedger::review(const Finder& find, qsizetype most)
{
    decideCommonStops();
    if (m_unreviewed.isEmpty())
        m_unreviewed = m_listed.keys();

    for (qsizetype i = 0; i < most && !m_unreviewed.isEmpty(); ++i) {
        const auto listed = m_listed.constFind(m_unreviewed.takeLast());
        const SharedLock lock = listed == m_listed.cend() ? SharedLock() : find(*listed);
        if (!lock)
            continue;

        const LockPlace& place = *listed;
        const auto entry = m_entries.find(place);
        const SharedLock known = annotated(lock);
        const std::shared_ptr<const ConnectionHistory> history = m_connections.value(lock->node);
        const bool hasNewListing = history && history->listedAt != entry->listedAt;
        if ((hasNewListing && noteConnections(*entry, *known)) || publishedVerdict(*known) != entry->published
            || m_owners.seenAt(*lock) > entry->hold.ownerSeenAt)
            m_news.insert(place);
    }
    return m_unreviewed.isEmpty();
}

} // namespace lockscope
