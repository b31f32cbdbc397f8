// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/incidenttracker.h"

#include "assessment/problemage.h"
#include "assessment/thresholds.h"
#include "assessment/unconfirmedblocking.h"
#include "base/lookup.h"
#include "families/separatelocks.h"
#include "problems/incidentending.h"
#include "problems/incidentset.h"
#include "problems/incidentstate.h"
#include "problems/incidentvalues.h"

#include <algorithm>

namespace lockscope {

namespace {

bool isIncidentOfVacancy(const RecordedIncident& incident) { return incident.rule == ruleName(Rule::LeaderExpired); }

/// Whether the lock's record shows that it is not abandoned after all.
bool contradictsAbandonment(const RecordedIncident& incident, const LockRecord& lock)
{
    const bool isConnected = lock.extras->doubts && lock.extras->doubts->link == HolderLink::Connected;
    return assess(lock).mayStillRenew() || (incident.rule == ruleName(Rule::NoTtl) && lock.hasDeadline())
        || (incident.rule == ruleName(Rule::HolderGone) && isConnected) || isLongHoldNormal(lock, lock.verifiedAt);
}

/// An entry follows one hold of each key, so one field stands for the other stuck fields of its hash. Returns the
/// problems of those others. The choice does not depend on the order of the problems, which can change.
QSet<const Problem*> problemsOfFurtherFields(const std::vector<Problem>& problems)
{
    QSet<const Problem*> further;
    QHash<LockPlace, const Problem*> chosen;
    for (const Problem& problem : problems) {
        if (problem.severity == TraceSeverity::Info || problem.remembered || !problem.isAboutCurrentHolds()
            || problem.locks.size() != 1 || !hasSeparateLocks(*problem.locks.front()))
            continue;
        const LockRecord& lock = *problem.locks.front();
        const Problem*& first = chosen[{ lock.database, lock.key }];
        if (!first)
            first = &problem;
        else
            further.insert(lock.token < first->locks.front()->token ? std::exchange(first, &problem) : &problem);
    }
    return further;
}

/// Whether the problem is about the same closed connection as the ended incident, as after an undone release.
bool isOfSameClosedConnection(const RecordedIncident& incident, const Problem& problem)
{
    const LockDoubts* link = problem.locks.empty() ? nullptr : problem.locks.front()->extras->doubts.get();
    if (!link || link->link != HolderLink::Gone || problem.rule != Rule::HolderGone
        || incident.rule != ruleName(Rule::HolderGone) || incident.database != problem.database)
        return false;

    return std::ranges::any_of(incident.holds, [link](const IncidentHold& hold) {
        return hold.client && !link->address.isEmpty() && hold.client->address == link->address;
    });
}

/// An incident that continues after a restart or failover also belongs to the new servers. Returns whether it changed.
bool addSuccessorServers(RecordedIncident& incident, const QList<ServerIdentity>& servers)
{
    const ServerOrigin origin = ServerLineage { servers }.originOf(incident.servers);
    if (origin != ServerOrigin::Predecessor && origin != ServerOrigin::OtherServer)
        return false;
    incident.servers = unitedServers(servers, incident.servers);
    return true;
}

/// What a diagnosis adds. An operator looks for it at once, so it must not wait for the periodic save.
std::tuple<TraceSeverity, bool, qsizetype> essentialsOfIncident(const RecordedIncident& incident)
{
    return { incident.severity, incident.story.value(0).isTraced,
        std::ranges::count_if(incident.holds, [](const IncidentHold& hold) { return hold.client.has_value(); }) };
}

} // namespace

void IncidentTracker::resume(const QList<RecordedIncident>& stored)
{
    m_open.remove_if([this](const OpenIncident& open) {
        if (open.number == 0)
            forgetKeysOf(open);
        return open.number == 0;
    });

    QList<RecordedIncident> ended;
    for (const RecordedIncident& incident : stored) {
        if (continueInReported(incident))
            continue;
        if (incident.endedMs != 0)
            ended.append(incident);
        else
            inherit(incident);
    }
    m_ended.reset(std::move(ended));
    m_holds.awaitConfirmation();
}

/// Returns whether an entry that a report has had is about the same problem. It then has what `stored` knows.
bool IncidentTracker::continueInReported(const RecordedIncident& stored)
{
    if (stored.endedMs != 0 && stored.resolution != Resolution::NotSeen)
        return false;

    for (OpenIncident& open : m_open) {
        if (open.number == 0 || open.incident.database != stored.database)
            continue;
        IncidentSet merged(merging::continued, { stored });
        if (merged.merge(open.incident).outcome == IncidentSet::Outcome::Appended)
            continue;

        const qsizetype ownHolds = open.incident.holds.size();
        open.incident = merged.incidents().first();
        open.incident.aliveMs = std::max(open.incident.aliveMs, stored.aliveMs);
        open.incident.alerts += stored.alerts;
        open.incident.alerts.removeDuplicates();
        m_holds.inherit(open, ownHolds);
        return true;
    }
    return false;
}

/// Without the trace of the other process, this one has taken each lock of the deadlock for a problem of its own.
void IncidentTracker::dropEntriesOf(const RecordedIncident& deadlock)
{
    for (const IncidentHold& hold : deadlock.holds) {
        const OpenIncident* own = m_holds.incidentAt({ deadlock.database, hold.key });
        if (!own || own->number == 0 || hold.ending != HoldEnd::StillHeld
            || own->incident.holds[own->heldKeys.value(hold.key)].fingerprint != hold.fingerprint)
            continue;
        forgetKeysOf(*own);
        m_open.remove_if([own](const OpenIncident& open) { return &open == own; });
    }
}

void IncidentTracker::inherit(const RecordedIncident& stored)
{
    if (stored.kind == ProblemKind::Deadlock)
        dropEntriesOf(stored);

    OpenIncident& open = m_open.emplace_back(OpenIncident { .incident = stored, .isInherited = true });
    m_hasInherited = true;
    for (qsizetype i = 0; isIncidentOfVacancy(stored) && i < stored.keys.size(); ++i)
        m_vacant.insert({ stored.database, stored.keys[i] });
    m_holds.inherit(open, 0);
}

/// Call it before `open` is erased.
void IncidentTracker::forgetKeysOf(const OpenIncident& open)
{
    const RecordedIncident& incident = open.incident;
    m_holds.forget(open);
    for (qsizetype i = 0; isIncidentOfVacancy(incident) && i < incident.keys.size(); ++i)
        m_vacant.remove({ incident.database, incident.keys[i] });
}

void IncidentTracker::reviewInheritedHolds(const LockDelta& delta)
{
    for (const SharedLock& lock : delta.changed) {
        OpenIncident* open = m_holds.incidentAt({ lock->database, lock->key });
        if (open && open->isInherited && contradictsAbandonment(open->incident, *lock))
            open->isInherited = false;
    }
}

void IncidentTracker::noteSuccessors(const LockDelta& delta)
{
    for (const SharedLock& lock : delta.changed)
        m_vacant.remove({ lock->database, lock->key });
    for (const LockEvent& event : delta.events) {
        if (event.kind == LockEventKind::Acquired)
            m_vacant.remove({ event.database, event.key });
    }
}

/// A new process cannot see again what an earlier one saw, such as the end of a holder's connection. The problem is
/// current for as long as its evidence would have lasted in that process.
void IncidentTracker::continueInherited(OpenIncident& open)
{
    RecordedIncident& incident = open.incident;
    const Milliseconds age(m_now.wallMs - incident.startedMs);
    if (incident.holds.isEmpty() && !isIncidentOfVacancy(incident)) {
        open.isSeen = incident.kind == ProblemKind::LeaseTooShort && !isIncidentStale(incident, m_now.wallMs);
        return;
    }
    const auto isConfirmed = [&](const QByteArray& key) { return !m_holds.isUnconfirmed({ incident.database, key }); };
    const bool lasts = isIncidentOfVacancy(incident) ? age <= threshold::mistakeLifetime
                                                     : incident.kind == ProblemKind::Abandoned
            && std::any_of(open.heldKeys.keyBegin(), open.heldKeys.keyEnd(), isConfirmed);
    if (!lasts || !m_seesLocks || isIncidentDeclared(incident))
        return;
    m_hasNews = m_hasNews || isIncidentStale(incident, m_now.wallMs);
    incident.lastSeenMs = std::max(incident.lastSeenMs, m_now.wallMs);
    open.isSeen = true;
    open.absentSinceMs = 0;
}

void IncidentTracker::take(const LockDelta& delta)
{
    m_seesLocks = delta.status.link == LinkState::Ready && !delta.status.gapOpen && delta.status.completeness.complete;
    m_stories.take(delta);
    m_hasNews = m_ended.takeLosses(delta) || m_hasNews;
    m_holds.take(delta, m_now);
    if (m_hasInherited)
        reviewInheritedHolds(delta);
    if (!m_vacant.isEmpty())
        noteSuccessors(delta);
}

OpenIncident* IncidentTracker::find(const Problem& problem)
{
    if (problem.isAboutCurrentHolds())
        return m_holds.incidentOf(problem, m_now);

    ProblemIdentity identity = identityOfProblem(problem);
    identity.startedMs = 0; // an open entry continues, however long its problem was not confirmed
    return findWhere(m_open, [&](const OpenIncident& open) {
        return open.incident.holds.isEmpty() && open.incident.kind == problem.kind
            && isSameProblem(identityOfIncident(open.incident), identity);
    });
}

/// When many workers stop, their locks become problems one after another, and some expire before others are reported.
/// A lock that blocks clients keeps an incident of its own.
OpenIncident* IncidentTracker::findCommonStop(const Problem& problem)
{
    const bool isStopDated = (problem.rule == Rule::RenewalsStopped && problem.verdict.lastSign != unknownTime)
        || (problem.rule == Rule::LongerThanPeers && problem.locks.front()->acquiredAt != unknownTime);
    if (!isStopDated || problem.isContended)
        return nullptr;
    const auto isSameStop = [&problem](const RecordedIncident& incident) {
        return Milliseconds(std::abs(incident.startedMs - problem.startedAtMs)) <= threshold::commonStop
            && (incident.rule == ruleName(Rule::RenewalsStopped) || incident.rule == ruleName(Rule::LongerThanPeers))
            && incident.database == problem.database && !incident.wasContended;
    };
    const auto found = std::ranges::find_if(m_open, isSameStop, &OpenIncident::incident);
    OpenIncident* open = found == m_open.end() ? reopen(isSameStop) : &*found;
    if (!open)
        return nullptr;
    open->incident.startedMs = std::min(open->incident.startedMs, problem.startedAtMs);
    open->incident.keyCount += problem.keys.size();
    return open;
}

/// A problem of the same hold has returned after its waiters were absent or could not be seen, or after an undo.
OpenIncident* IncidentTracker::findInterrupted(const Problem& problem)
{
    if (!problem.isAboutCurrentHolds()) {
        // The mistake of a job that runs once a minute returns with each run, and keeps its start.
        return reopen([&, identity = identityOfProblem(problem)](const RecordedIncident& incident) {
            return incident.holds.isEmpty() && incident.rule == ruleName(problem.rule) && problem.startedAtMs > 0
                && problem.startedAtMs < incident.lastSeenMs && isSameProblem(identityOfIncident(incident), identity);
        });
    }

    OpenIncident* undone = reopen([&](const RecordedIncident& incident) {
        return isOfSameClosedConnection(incident, problem)
            && m_now.wallOf(problem.locks.front()->extras->doubts->goneSince) <= incident.lastSeenMs;
    });
    if (undone)
        return undone;

    if (problem.locks.size() != 1)
        return nullptr;
    const LockRecord& lock = *problem.locks.front();
    if (m_holds.incidentAt({ lock.database, lock.key }))
        return nullptr;
    OpenIncident* open = reopen([&](const RecordedIncident& incident) {
        return incident.kind == problem.kind && incident.database == lock.database
            && problem.startedAtMs < incident.lastSeenMs && incident.holds.size() == 1
            && incident.holds.first().endedMs == 0 && incident.holds.first().key == lock.key
            && incident.holds.first().fingerprint == fingerprintOfHold(lock);
    });
    if (open)
        m_holds.resumeOnlyHold(*open);
    return open;
}

/// Reopens the first ended incident that matches. Returns null if none does.
OpenIncident* IncidentTracker::reopen(const std::function<bool(const RecordedIncident&)>& matches)
{
    std::optional<RecordedIncident> ended = m_ended.takeFirst(matches);
    if (!ended)
        return nullptr;

    OpenIncident& open = m_open.emplace_back(OpenIncident { .incident = std::move(*ended) });
    m_stories.skipEarlierEvents(open);
    open.incident.endedMs = 0;
    open.incident.ending = HoldEnd::StillHeld;
    return &open;
}

void IncidentTracker::add(OpenIncident& open, const Problem& problem, qint64 nowMs)
{
    RecordedIncident& incident = open.incident;
    // What happens to the holders of a deadlock afterwards, such as a restart, does not replace the cause.
    const bool hidesDeadlock = incident.kind == ProblemKind::Deadlock && problem.kind != ProblemKind::Deadlock;
    // The same goes for a hung holder.
    const bool hidesHang = incident.aliveMs != 0 && problem.kind == ProblemKind::Abandoned;
    if (const qint64 signMs = nowMs - problem.verdict.quietFor.count(); problem.kind == ProblemKind::Blocking
        && problem.verdict.liveness == Liveness::Alive && signMs > open.reportedMs && !isBlockingUnconfirmed(problem))
        incident.aliveMs = signMs;
    if (incident.rule.isEmpty() || (problem.severity >= incident.severity && !hidesDeadlock && !hidesHang)) {
        incident.kind = problem.kind;
        incident.rule = ruleName(problem.rule);
        incident.severity = problem.severity;
        incident.certainty = problem.certainty;
    }

    addProblemMeasurements(incident, problem, nowMs);
    for (qsizetype i = 0; problem.rule == Rule::LeaderExpired && i < problem.keys.size(); ++i)
        m_vacant.insert({ problem.database, problem.keys[i] });
    if (problem.isAboutCurrentHolds())
        m_holds.addHolds(open, problem, hidesDeadlock, m_now);
    open.isSeen = true;
    open.absentSinceMs = 0;
}

/// Each view must give the same number of locks, but an incident that keeps growing must not be saved every second.
void IncidentTracker::noteKeyCount(OpenIncident& open)
{
    // The holders of a stopped fleet are found one after another, just when an operator first looks at its incident.
    const bool isNew = m_now.wallMs - open.reportedMs < problemGraceMs;
    const bool hasRested = Milliseconds(std::abs(m_now.wallMs - open.announcedMs)) >= threshold::currentEvidence;
    if (open.incident.keyCount == open.announcedKeyCount || (!isNew && !hasRested))
        return;
    open.announcedKeyCount = open.incident.keyCount;
    open.announcedMs = m_now.wallMs;
    m_hasNews = true;
}

bool IncidentTracker::isOver(OpenIncident& open, qint64 nowMs) const
{
    if (open.resolution)
        return true;
    if (open.isSeen)
        return false;
    if (!open.incident.holds.isEmpty() && open.heldKeys.isEmpty())
        return true;
    // A new declaration explains the absence, so there is no need to wait for the problem to return.
    if (open.wasUndeclared && m_seesLocks && isIncidentDeclared(open.incident))
        return true;
    // A problem that cannot be observed has not ended.
    open.absentSinceMs = !m_seesLocks ? 0 : open.absentSinceMs == 0 ? nowMs : open.absentSinceMs;
    return open.absentSinceMs != 0 && nowMs - open.absentSinceMs >= problemGraceMs;
}

void IncidentTracker::close(OpenIncident& open)
{
    m_ended.add(closedIncident(open, m_seesLocks));
    forgetKeysOf(open);
}

OpenIncident& IncidentTracker::entryFor(const Problem& problem, const ProblemReport& report)
{
    const qint64 nowMs = report.takenAtMs;
    if (OpenIncident* open = find(problem))
        return *open;
    m_hasNews = true;
    if (OpenIncident* open = findInterrupted(problem))
        return *open;
    if (OpenIncident* open = findCommonStop(problem))
        return *open;

    OpenIncident& open = m_open.emplace_back();
    open.reportedMs = nowMs;
    open.incident.database = problem.database;
    open.incident.startedMs = problem.startedAtMs > 0 ? std::min(problem.startedAtMs, nowMs) : nowMs;
    open.incident.servers = report.servers;
    if (problem.isAboutCurrentHolds())
        addStartOfHolds(open.incident.story, problem, report);
    return open;
}

void IncidentTracker::noteResolved(const Problem& problem)
{
    OpenIncident* open = problem.resolution == Resolution::HoldEnded ? nullptr : find(problem);
    if (!open || open->isSeen)
        return;
    open->resolution = problem.resolution;
    open->incident.lastSeenMs = std::max(open->incident.startedMs, problem.endedAtMs);
}

/// Until the renewals were known to have stopped, only the age of the holds could date their problem.
void IncidentTracker::replaceGuesses(OpenIncident& open, const Problem& stop)
{
    RecordedIncident& incident = open.incident;
    const bool isGuess = isBlockingGuess(incident);
    const bool isDatedTooEarly = isGuess && Milliseconds(stop.startedAtMs - incident.startedMs) > threshold::slack;
    const bool changesKind = isGuess && stop.kind != incident.kind;
    if (!isDatedTooEarly && !changesKind && open.number != 0)
        return;

    if (isDatedTooEarly)
        incident.startedMs = stop.startedAtMs;
    if (changesKind)
        incident.rule.clear(); // add() then describes it anew, however severe the guess was
    m_hasNews = true;

    // A guess has ended early if the accesses paused.
    const auto isOfStop = [&stop](const IncidentHold& hold) {
        const auto lock = std::ranges::find_if(stop.locks, [&](const SharedLock& one) { return one->key == hold.key; });
        return hold.endedMs == 0 && lock != stop.locks.end() && fingerprintOfHold(**lock) == hold.fingerprint;
    };
    const auto isEndedGuess = [&](const RecordedIncident& ended) {
        return isBlockingGuess(ended) && ended.isUnconfirmed && ended.database == stop.database
            && Milliseconds(stop.startedAtMs - ended.lastSeenMs) <= threshold::mistakeLifetime && !ended.holds.isEmpty()
            && std::ranges::all_of(ended.holds, isOfStop);
    };
    while (m_ended.takeFirst(isEndedGuess)) { }
}

/// A hold looks blocking until its first renewal is seen. That guess leaves no entry.
void IncidentTracker::withdrawGuesses(const ProblemReport& report)
{
    QSet<LockPlace> renewed;
    for (const Problem& problem : report.problems) {
        for (qsizetype i = 0; problem.isOnlyOfStandbys && problem.isCurrent() && i < problem.keys.size(); ++i)
            renewed.insert({ problem.database, problem.keys.at(i) });
    }
    if (renewed.isEmpty())
        return;

    m_open.remove_if([&](const OpenIncident& open) {
        const RecordedIncident& incident = open.incident;
        const auto isRenewed = [&](const QByteArray& key) { return renewed.contains({ incident.database, key }); };
        const bool restsOnAccesses = isBlockingGuess(incident) && incident.waiters < 0 && incident.isUnconfirmed;
        if (open.isSeen || !restsOnAccesses || !std::ranges::all_of(incident.keys, isRenewed))
            return false;

        forgetKeysOf(open);
        m_hasNews = true;
        return true;
    });
}

void IncidentTracker::enter(Problem& problem, const ProblemReport& report)
{
    OpenIncident& open = entryFor(problem, report);
    if (isDatedByLastRenewal(problem))
        replaceGuesses(open, problem);
    const auto before = essentialsOfIncident(open.incident);
    add(open, problem, m_now.wallMs);
    m_hasNews = m_hasNews || essentialsOfIncident(open.incident) != before;
    refreshServers(open.incident.servers, report.servers);
    // Until a new server has been scanned, the report still has the locks of the previous one.
    if (m_seesLocks && addSuccessorServers(open.incident, report.servers))
        m_hasNews = true;
    noteKeyCount(open);
    if (open.number == 0) {
        open.number = ++m_lastNumber;
        open.wasUndeclared = !isIncidentDeclared(open.incident);
    }
    problem.entry = open.number;
    if (problem.startedAtMs == 0 || problem.startedAtMs > open.incident.startedMs)
        problem.startedAtMs = open.incident.startedMs;
}

bool IncidentTracker::update(ProblemReport& report)
{
    m_now = { report.takenAt, report.takenAtMs };
    for (OpenIncident& open : m_open)
        open.isSeen = false;
    const QSet<const Problem*> furtherFields = problemsOfFurtherFields(report.problems);
    for (Problem& problem : report.problems) {
        // The token and the end of a hold are known only once the watch lists it.
        const bool isUnlisted = problem.isAboutCurrentHolds()
            && std::ranges::any_of(problem.locks, [](const SharedLock& lock) { return !lock->id.isValid(); });
        if (problem.severity == TraceSeverity::Info || problem.remembered || isUnlisted
            || furtherFields.contains(&problem))
            continue;
        if (problem.hasEnded()) {
            noteResolved(problem);
            continue;
        }
        if (!problem.isOnlyOfStandbys)
            enter(problem, report);
    }
    withdrawGuesses(report);
    if (m_seesLocks)
        m_holds.endUnconfirmed(m_now);
    m_hasNews = m_holds.takeHasEnded() || m_hasNews;
    m_stories.continueStories(m_open);

    for (auto open = m_open.begin(); open != m_open.end();) {
        const auto isVacant = [&](const QByteArray& key) {
            return m_vacant.contains({ open->incident.database, key });
        };
        if (!open->isSeen && isIncidentOfVacancy(open->incident)
            && std::ranges::none_of(std::as_const(open->incident.keys), isVacant))
            open->resolution = Resolution::Succeeded;
        else if (!open->isSeen && open->isInherited)
            continueInherited(*open);
        if (!isOver(*open, m_now.wallMs)) {
            ++open;
            continue;
        }
        close(*open);
        open = m_open.erase(open);
        m_hasNews = true;
    }
    m_hasInherited = std::ranges::any_of(m_open, &OpenIncident::isInherited);
    return std::exchange(m_hasNews, false);
}

void IncidentTracker::shiftOpenIncidents(qint64 byMs)
{
    const auto shift = [byMs](qint64& ms) { ms += ms == 0 ? 0 : byMs; };
    for (OpenIncident& open : m_open) {
        RecordedIncident& incident = open.incident;
        for (qint64* ms :
            { &incident.startedMs, &incident.aliveMs, &incident.lastSeenMs, &open.reportedMs, &open.absentSinceMs })
            shift(*ms);
        for (IncidentHold& hold : incident.holds) {
            shift(hold.endedMs);
            shift(hold.seenMs);
            hold.deadlineMs += hold.deadlineMs > 0 ? byMs : 0;
        }
        incident.clockSetByMs += byMs;
    }
}

QList<RecordedIncident> IncidentTracker::incidents() const
{
    QList<RecordedIncident> all = m_ended.all();
    for (const OpenIncident& open : m_open)
        all.append(withNamedHolds(open.incident));
    std::ranges::stable_sort(all, {}, &RecordedIncident::startedMs);
    return all;
}

QList<RecordedIncident> IncidentTracker::replaceableIncidents() const
{
    QList<RecordedIncident> all = m_ended.all();
    for (const OpenIncident& open : m_open) {
        if (open.number == 0)
            all.append(withNamedHolds(open.incident));
    }
    return all;
}

QList<RecordedIncident> IncidentTracker::overSince(qint64 ms, qsizetype most) const
{
    QList<RecordedIncident> over;
    for (const OpenIncident& open : m_open) {
        // While the locks cannot be seen, no problem counts as absent.
        const bool isAbsent = !open.isSeen && open.absentSinceMs != 0;
        if (isAbsent && over.size() < most && (!open.incident.keys.isEmpty() || open.incident.holds.isEmpty()))
            over.append(closedIncident(open, m_seesLocks));
    }
    for (auto ended = m_ended.all().crbegin(); ended != m_ended.all().crend() && over.size() < most; ++ended) {
        if (ended->endedMs >= ms)
            over.append(*ended);
    }
    return over;
}

} // namespace lockscope
