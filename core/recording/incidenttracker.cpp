// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/incidenttracker.h"

#include "assessment/holdidentity.h"
#include "assessment/thresholds.h"
#include "assessment/unconfirmedblocking.h"
#include "audit/auditplace.h"
#include "base/config/typedbytes.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "families/lockrole.h"
#include "families/model/jobname.h"
#include "families/separatelocks.h"
#include "recording/incidenthold.h"
#include "recording/problems/incidentstate.h"

#include <algorithm>

namespace lockscope {

namespace {

/// A remembered lock has its fingerprint in place of the token.
QString fingerprintOfHold(const LockRecord& lock)
{
    if (!lock.hasToken)
        return {};
    return isFingerprint(lock.token) ? QString::fromLatin1(lock.token.sliced(1)) : tokenFingerprint(lock.token);
}

void describeIncidentHolder(IncidentHold& hold, const LockRecord& lock)
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    hold.family = registry.name(lock.family);
    if (hold.owner.isEmpty())
        hold.owner = withJobName(
            lock.hasToken ? registry.ownerHints(lock.family, lock.token) : QList<OwnerHint>(), lock.extras->job);
    const HoldEvidence* evidence = lock.extras->evidence.get();
    const LockDoubts* doubts = lock.extras->doubts.get();
    if (evidence && !evidence->holders.isEmpty()) {
        hold.client = evidence->holders.first().client;
        hold.clientCertainty = evidence->isPresumed() ? TraceCertainty::Probable : evidence->holders.first().certainty;
    } else if (doubts && doubts->link != HolderLink::Unknown && !hold.client) {
        hold.client.emplace();
        hold.client->address = doubts->address;
        hold.client->name = doubts->identity;
    }
}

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

/// Whether `earlier`, whose last hold has just passed to `incident`, was only a first view of the same event.
bool isAbsorbedBy(const RecordedIncident& earlier, const RecordedIncident& incident)
{
    // Until a trace finds the cycle, each lock of a deadlock is an incident of its own.
    if (incident.kind == ProblemKind::Deadlock)
        return earlier.holds.size() == 1;

    // The workers of a fleet are found one after another.
    const auto hasEnded = [](const IncidentHold& hold) { return hold.endedMs != 0; };
    return incident.kind == ProblemKind::Abandoned && earlier.rule == incident.rule
        && std::ranges::none_of(earlier.holds, hasEnded);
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

/// Changes when a record is replaced. Keeping the records to compare them would keep their outdated evidence alive.
size_t digestOfRecords(const std::vector<SharedLock>& locks)
{
    size_t digest = 0;
    for (const SharedLock& lock : locks)
        digest = qHashMulti(digest, &*lock, lock->id, qint64(lock->verifiedAt.time_since_epoch().count()));
    return digest;
}

/// When the first hold of a deadlock ended; empty for other incidents, and until then.
std::optional<qint64> cycleBrokenMs(const RecordedIncident& incident)
{
    std::optional<qint64> first;
    for (qsizetype i = 0; incident.kind == ProblemKind::Deadlock && i < incident.holds.size(); ++i) {
        if (const qint64 endedMs = incident.holds[i].endedMs; endedMs != 0)
            first = std::min(first.value_or(endedMs), endedMs);
    }
    return first;
}

/// Stories take most of an incident's bytes, and must not push older incidents out of the file.
constexpr qsizetype mostEndedStories = 200;
/// The story of an incident follows so many of its keys.
constexpr qsizetype mostIncidentStoryKeys = 3;

/// A hold that began before the recent events would be missing from the story.
void addStartOfHolds(LockStory& story, const Problem& problem, const ProblemReport& report)
{
    for (size_t i = 0; i < std::min(problem.locks.size(), size_t(mostIncidentStoryKeys)); ++i) {
        const LockRecord& lock = *problem.locks[i];
        story.append({ .step = StoryStep::Found,
            .atMs = report.takenAtMs - lock.surelyHeldFor(report.takenAt).count(),
            .database = lock.database,
            .key = lock.key,
            .client = lock.hasToken ? storyHolderName(lock.family, lock.token) : QString() });
    }
}

RecordedIncident withNamedHolds(RecordedIncident incident)
{
    const bool keepsMore = incident.endedMs == 0 && incident.kind == ProblemKind::Abandoned;
    const QList<IncidentHold> all = std::exchange(incident.holds, incident.holds.mid(0, RecordedIncident::mostNamed));
    for (qsizetype i = RecordedIncident::mostNamed; keepsMore && i < all.size(); ++i) {
        if (all[i].ending == HoldEnd::StillHeld && incident.holds.size() < RecordedIncident::mostAbandonedHolds)
            incident.holds.append(all[i]);
    }
    return incident;
}

} // namespace

IncidentHold incidentHoldOf(const LockRecord& lock)
{
    IncidentHold hold { .key = lock.key, .fingerprint = fingerprintOfHold(lock) };
    describeIncidentHolder(hold, lock);
    return hold;
}

qint64 lastEvidenceMs(const Problem& problem, qint64 nowMs)
{
    const qint64 tracedMs = nowMs - std::max(problem.verdict.evidenceAge, problem.verdict.findingAge).count();
    // Only an expiry or a trace confirms a short lease, whoever holds the lock now.
    if (problem.kind == ProblemKind::LeaseTooShort && problem.values.expiries.count > 0)
        return std::max(problem.values.expiries.lastMs, problem.finding ? tracedMs : 0);
    return problem.locks.empty() ? tracedMs : nowMs;
}

RecordedIncident endedIncidentOf(const Problem& problem, const QList<ServerIdentity>& servers)
{
    RecordedIncident incident;
    incident.kind = problem.kind;
    incident.rule = ruleName(problem.rule);
    incident.severity = problem.severity;
    incident.certainty = problem.certainty;
    incident.servers = servers;
    incident.database = problem.database;
    incident.keys = problem.keys.mid(0, RecordedIncident::mostNamed);
    incident.keyCount = std::max<qint64>(problem.keys.size(), problem.keyCount);
    incident.waiters = problem.waiters;
    incident.waiting = problem.waiting;
    incident.isWaiterCountExact = problem.isWaiterCountExact;
    incident.wasContended = problem.isContended;
    incident.loss = problem.values.loss;
    incident.alerts = problem.values.alerts;
    incident.expiries = problem.values.expiries;
    incident.resolution = problem.resolution;
    incident.lastSeenMs = incident.endedMs = problem.endedAtMs;
    incident.startedMs = problem.startedAtMs > 0 ? std::min(problem.startedAtMs, problem.endedAtMs) : problem.endedAtMs;
    incident.ending = problem.ending == HoldEnd::StillHeld ? HoldEnd::Unknown : problem.ending;
    if (problem.finding)
        incident.story = problem.finding->story.mid(0, mostStoredStoryEvents);
    for (size_t i = 0; problem.ending != HoldEnd::StillHeld && i < problem.locks.size(); ++i) {
        const LockRecord& lock = *problem.locks[i];
        incident.holds.append({ .key = lock.key,
            .fingerprint = fingerprintOfHold(lock),
            .ending = problem.ending,
            .endedMs = problem.endedAtMs });
        describeIncidentHolder(incident.holds.last(), lock);
    }
    return withNamedHolds(incident);
}

void IncidentTracker::resume(const QList<RecordedIncident>& stored)
{
    m_open.remove_if([this](const Open& open) {
        if (open.number == 0)
            forgetKeysOf(open);
        return open.number == 0;
    });
    m_ended.clear();
    m_scannedMs = 0;

    for (const RecordedIncident& incident : stored) {
        if (continueInReported(incident))
            continue;
        if (incident.endedMs != 0)
            m_ended.append(incident);
        else
            inherit(incident);
    }

    // After the first scan, only the problems can confirm a hold.
    m_doubted = m_hasTakenDelta ? m_unconfirmed : QSet<LockPlace>();
}

/// Returns whether an entry that a report has had is about the same problem. It then has what `stored` knows.
bool IncidentTracker::continueInReported(const RecordedIncident& stored)
{
    if (stored.endedMs != 0 && stored.resolution != Resolution::NotSeen)
        return false;

    for (Open& open : m_open) {
        if (open.number == 0 || open.incident.database != stored.database)
            continue;
        QList<RecordedIncident> merged { stored };
        mergeIncident(merged, open.incident);
        if (merged.size() > 1)
            continue;

        const qsizetype ownHolds = open.incident.holds.size();
        open.incident = merged.takeFirst();
        open.incident.aliveMs = std::max(open.incident.aliveMs, stored.aliveMs);
        open.incident.alerts += stored.alerts;
        open.incident.alerts.removeDuplicates();
        inheritHolds(open, ownHolds);
        return true;
    }
    return false;
}

/// Without the trace of the other process, this one has taken each lock of the deadlock for a problem of its own.
void IncidentTracker::dropEntriesOf(const RecordedIncident& deadlock)
{
    for (const IncidentHold& hold : deadlock.holds) {
        const Open* own = m_byKey.value({ deadlock.database, hold.key });
        if (!own || own->number == 0 || hold.ending != HoldEnd::StillHeld
            || own->incident.holds[own->heldKeys.value(hold.key)].fingerprint != hold.fingerprint)
            continue;
        forgetKeysOf(*own);
        m_open.remove_if([own](const Open& open) { return &open == own; });
    }
}

void IncidentTracker::inherit(const RecordedIncident& stored)
{
    if (stored.kind == ProblemKind::Deadlock)
        dropEntriesOf(stored);

    Open& open = m_open.emplace_back(Open { .incident = stored, .isInherited = true });
    m_hasInherited = true;
    for (qsizetype i = 0; isIncidentOfVacancy(stored) && i < stored.keys.size(); ++i)
        m_vacant.insert({ stored.database, stored.keys[i] });
    inheritHolds(open, 0);
}

/// Follows the stored holds from index `first` on, except those of keys that a reported entry follows.
void IncidentTracker::inheritHolds(Open& open, qsizetype first)
{
    for (qsizetype i = first; i < open.incident.holds.size(); ++i) {
        IncidentHold& hold = open.incident.holds[i];
        if (hold.ending != HoldEnd::StillHeld)
            continue;

        const LockPlace place(open.incident.database, hold.key);
        if (const Open* other = m_byKey.value(place); other && other->number != 0) {
            hold.ending = HoldEnd::Unknown;
            continue;
        }
        open.heldKeys.insert(hold.key, i);
        m_byKey.insert(place, &open);
        m_unconfirmed.insert(place);
    }
}

/// Call it before `open` is erased.
void IncidentTracker::forgetKeysOf(const Open& open)
{
    const RecordedIncident& incident = open.incident;
    for (auto held = open.heldKeys.cbegin(); held != open.heldKeys.cend(); ++held) {
        m_byKey.remove({ incident.database, held.key() });
        m_unconfirmed.remove({ incident.database, held.key() });
    }
    for (qsizetype i = 0; isIncidentOfVacancy(incident) && i < incident.keys.size(); ++i)
        m_vacant.remove({ incident.database, incident.keys[i] });
}

void IncidentTracker::endHold(Open& open, const QByteArray& key, HoldEnd ending, qint64 atMs)
{
    IncidentHold& hold = open.incident.holds[open.heldKeys.take(key)];
    hold.ending = ending;
    hold.endedMs = atMs;
    m_byKey.remove({ open.incident.database, key });
    m_unconfirmed.remove({ open.incident.database, key });
    m_hasNews = true;
}

/// Nobody watched the locks during the interruption, so each hold must be recognized again.
void IncidentTracker::confirmResumedHolds(const LockDelta& delta)
{
    for (const SharedLock& lock : delta.changed) {
        Open* open = m_unconfirmed.contains({ lock->database, lock->key })
            ? m_byKey.value({ lock->database, lock->key })
            : nullptr;
        if (!open || lock->state == LockState::Stale)
            continue;
        const IncidentHold& hold = open->incident.holds[open->heldKeys.value(lock->key)];
        const Sameness sameness = compareIncidentHold(open->incident, hold, *lock, m_now);
        // The age of a hold whose token recurs may still be restored from the recording.
        if (sameness == Sameness::Different)
            endHold(*open, lock->key, HoldEnd::Unknown, 0);
        else if (sameness == Sameness::Same || identifiesHold(tokenScopeOf(lock->token, lock->type, lock->family)))
            m_unconfirmed.remove({ lock->database, lock->key });
        else
            m_doubted.insert({ lock->database, lock->key });
    }
}

/// A hold ends at once if a complete scan lacks its key, and otherwise if nothing confirms it in time.
void IncidentTracker::endUnconfirmedHolds()
{
    if (!m_seesLocks)
        return;
    m_scannedMs = m_scannedMs == 0 ? m_now.wallMs : m_scannedMs;
    const bool isOverdue = m_now.wallMs - m_scannedMs >= problemGraceMs;
    for (const QSet<LockPlace> places = m_unconfirmed; const LockPlace& place : places) {
        if (Open* open = m_byKey.value(place); open && (isOverdue || !m_doubted.contains(place)))
            endHold(*open, place.second, HoldEnd::Unknown, 0);
    }
}

void IncidentTracker::reviewInheritedHolds(const LockDelta& delta)
{
    for (const SharedLock& lock : delta.changed) {
        Open* open = m_byKey.value({ lock->database, lock->key });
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
void IncidentTracker::continueInherited(Open& open)
{
    RecordedIncident& incident = open.incident;
    const Milliseconds age(m_now.wallMs - incident.startedMs);
    if (incident.holds.isEmpty() && !isIncidentOfVacancy(incident)) {
        open.isSeen = incident.kind == ProblemKind::LeaseTooShort && !isIncidentStale(incident, m_now.wallMs);
        return;
    }
    const auto isConfirmed = [&](const QByteArray& key) { return !m_unconfirmed.contains({ incident.database, key }); };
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

/// The locks that one server event drops are one incident, which ends as it begins.
void IncidentTracker::addLoss(const LockEvent& event, const WatchStatus& status)
{
    const LossCause cause = event.kind == LockEventKind::Evicted ? LossCause::Eviction : event.loss;
    auto incident = std::find_if(m_ended.rbegin(), m_ended.rend(), [&](const RecordedIncident& known) {
        return known.rule == ruleName(Rule::DroppedByServer) && known.loss == cause && known.database == event.database
            && event.atMs - known.endedMs < problemGraceMs;
    });
    if (incident == m_ended.rend()) {
        Problem problem = Problem::of(Rule::DroppedByServer, TraceSeverity::Critical, TraceCertainty::Observed);
        problem.database = event.database;
        problem.values.loss = cause;
        problem.startedAtMs = problem.endedAtMs = event.atMs;
        problem.ending = holdEndOf(event).value_or(HoldEnd::Lost);
        m_ended.append(endedIncidentOf(problem, addressedServers(status)));
        incident = m_ended.rbegin();
        m_hasNews = true;
    }
    incident->lastSeenMs = incident->endedMs = std::max(incident->endedMs, event.atMs);
    ++m_lossesTaken;

    // A flush is noticed over several seconds, but evictions that go on must not be saved every second.
    const bool isNew = event.atMs - incident->startedMs < problemGraceMs;
    m_hasNews = m_hasNews || isNew || incident->keys.size() < RecordedIncident::mostNamed;
    if (incident->keys.contains(event.key))
        return;
    ++incident->keyCount;
    if (incident->keys.size() >= RecordedIncident::mostNamed)
        return;
    const FamilyRegistry& registry = FamilyRegistry::instance();
    incident->keys.append(event.key);
    incident->holds.append({ .key = event.key,
        .family = registry.name(event.family),
        .fingerprint = event.hasToken ? tokenFingerprint(event.token) : QString(),
        .owner = event.hasToken ? registry.ownerHints(event.family, event.token) : QList<OwnerHint>(),
        .ending = incident->ending,
        .endedMs = event.atMs });
}

void IncidentTracker::take(const LockDelta& delta)
{
    m_hasTakenDelta = true;
    m_seesLocks = delta.status.link == LinkState::Ready && !delta.status.gapOpen && delta.status.completeness.complete;
    m_recent.take(delta);
    for (const LockEvent& event : delta.events) {
        if (isLoss(event) && knownRoleOf(event.key, event.family).role != LockRole::Throttle)
            addLoss(event, delta.status);
        const std::optional<HoldEnd> ending = m_byKey.isEmpty() ? std::nullopt : holdEndOf(event);
        Open* open = ending ? m_byKey.value({ event.database, event.key }) : nullptr;
        if (!open)
            continue;
        if (m_unconfirmed.contains({ event.database, event.key })) {
            endHold(*open, event.key, HoldEnd::Unknown, 0);
            continue;
        }
        IncidentHold& hold = open->incident.holds[open->heldKeys.value(event.key)];
        const bool isHandover = event.kind == LockEventKind::HolderChanged;
        if ((isHandover ? event.hasPreviousToken : event.hasToken) && !hold.fingerprint.isEmpty()
            && tokenFingerprint(isHandover ? event.previousToken : event.token) != hold.fingerprint)
            continue; // another holder of the same lock
        hold.forcedBy = event.forcedBy;
        endHold(*open, event.key, event.inGap && !isLoss(event) ? HoldEnd::Unknown : *ending, event.atMs);
    }
    if (!m_unconfirmed.isEmpty())
        confirmResumedHolds(delta);
    if (m_hasInherited)
        reviewInheritedHolds(delta);
    if (!m_vacant.isEmpty())
        noteSuccessors(delta);
}

IncidentTracker::Open* IncidentTracker::find(const Problem& problem, qint64 nowMs)
{
    if (!problem.isAboutCurrentHolds()) {
        ProblemIdentity identity = identityOfProblem(problem);
        identity.startedMs = 0; // an open entry continues, however long its problem was not confirmed
        const auto found = std::ranges::find_if(m_open, [&](const Open& open) {
            return open.incident.holds.isEmpty() && open.incident.kind == problem.kind
                && isSameProblem(identityOfIncident(open.incident), identity);
        });
        return found == m_open.end() ? nullptr : &*found;
    }
    for (const SharedLock& lock : problem.locks) {
        Open* open = m_byKey.value({ lock->database, lock->key });
        if (!open || open->incident.holds[open->heldKeys.value(lock->key)].fingerprint != fingerprintOfHold(*lock))
            continue;
        // After a deadlock is broken, its other holds block until their work is done. Keeping or abandoning them is
        // another incident.
        const bool isKept = problem.kind == ProblemKind::Blocking
            && nowMs - cycleBrokenMs(open->incident).value_or(nowMs) > problemGraceMs;
        if (open->incident.kind == ProblemKind::Deadlock && (problem.kind == ProblemKind::Abandoned || isKept)
            && open->heldKeys.size() < open->incident.holds.size())
            continue;
        if (!m_unconfirmed.contains({ lock->database, lock->key }))
            return open;
        // Nobody watched the lock meanwhile, so a token that recurs needs an age that spans the interruption.
        const IncidentHold& hold = open->incident.holds[open->heldKeys.value(lock->key)];
        if (compareIncidentHold(open->incident, hold, *lock, m_now) != Sameness::Different
            && (identifiesHold(tokenScopeOf(lock->token, lock->type, lock->family))
                || nowMs - problem.verdict.heldFor.count() <= open->incident.lastSeenMs))
            return open;
    }
    return nullptr;
}

/// When many workers stop, their locks become problems one after another, and some expire before others are reported.
/// A lock that blocks clients keeps an incident of its own.
IncidentTracker::Open* IncidentTracker::findCommonStop(const Problem& problem)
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
    auto open = std::ranges::find_if(m_open, isSameStop, &Open::incident);
    if (open == m_open.end()) {
        const auto ended = std::ranges::find_if(m_ended, isSameStop);
        if (ended == m_ended.end())
            return nullptr;
        reopen(ended - m_ended.begin());
        open = std::prev(m_open.end());
    }
    open->incident.startedMs = std::min(open->incident.startedMs, problem.startedAtMs);
    open->incident.keyCount += problem.keys.size();
    return &*open;
}

/// A problem of the same hold has returned after its waiters were absent or could not be seen, or after an undo.
IncidentTracker::Open* IncidentTracker::findInterrupted(const Problem& problem)
{
    if (!problem.isAboutCurrentHolds()) {
        // The mistake of a job that runs once a minute returns with each run, and keeps its start.
        const auto same
            = std::ranges::find_if(m_ended, [&, identity = identityOfProblem(problem)](const auto& incident) {
                  return incident.holds.isEmpty() && incident.rule == ruleName(problem.rule) && problem.startedAtMs > 0
                      && problem.startedAtMs < incident.lastSeenMs
                      && isSameProblem(identityOfIncident(incident), identity);
              });
        return same == m_ended.end() ? nullptr : &reopen(same - m_ended.begin());
    }

    const auto undone = std::ranges::find_if(m_ended, [&](const RecordedIncident& incident) {
        return isOfSameClosedConnection(incident, problem)
            && m_now.wallOf(problem.locks.front()->extras->doubts->goneSince) <= incident.lastSeenMs;
    });
    if (undone != m_ended.end())
        return &reopen(undone - m_ended.begin());

    if (problem.locks.size() != 1)
        return nullptr;
    const LockRecord& lock = *problem.locks.front();
    const auto ended = std::ranges::find_if(m_ended, [&](const RecordedIncident& incident) {
        return incident.kind == problem.kind && incident.database == lock.database
            && problem.startedAtMs < incident.lastSeenMs && incident.holds.size() == 1
            && incident.holds.first().endedMs == 0 && incident.holds.first().key == lock.key
            && incident.holds.first().fingerprint == fingerprintOfHold(lock);
    });
    if (ended == m_ended.end() || m_byKey.contains({ lock.database, lock.key }))
        return nullptr;
    Open& open = reopen(ended - m_ended.begin());
    open.incident.holds.first().ending = HoldEnd::StillHeld;
    open.heldKeys.insert(lock.key, 0);
    m_byKey.insert({ lock.database, lock.key }, &open);
    return &open;
}

IncidentTracker::Open& IncidentTracker::reopen(qsizetype ended)
{
    Open& open = m_open.emplace_back(Open { .incident = m_ended.takeAt(ended) });
    open.toldEvents = m_recent.total();
    open.incident.endedMs = 0;
    open.incident.ending = HoldEnd::StillHeld;
    return open;
}

void IncidentTracker::addHold(Open& open, const LockRecord& lock)
{
    RecordedIncident& incident = open.incident;
    const LockPlace place { lock.database, lock.key };
    const QString fingerprint = fingerprintOfHold(lock);
    Open* former = m_byKey.value(place);
    if (former != &open || incident.holds[open.heldKeys.value(lock.key)].fingerprint != fingerprint) {
        if (former) {
            RecordedIncident& earlier = former->incident;
            IncidentHold& hold = earlier.holds[former->heldKeys.take(lock.key)];
            hold.ending = HoldEnd::Unknown;
            if (former != &open && former->heldKeys.isEmpty() && hold.fingerprint == fingerprint
                && isAbsorbedBy(earlier, incident)) {
                incident.startedMs = std::min(incident.startedMs, earlier.startedMs);
                earlier.keys.clear();
            }
        }
        open.heldKeys.insert(lock.key, incident.holds.size());
        m_byKey.insert(place, &open);
        incident.holds.append({ .key = lock.key, .fingerprint = fingerprint });
    }
    m_unconfirmed.remove(place);
    IncidentHold& current = incident.holds[open.heldKeys.value(lock.key)];
    current.seenMs = m_now.wallMs;
    current.deadlineMs = lock.hasDeadline() ? m_now.wallOf(lock.deadline) : -1;
    if (const qsizetype index = open.heldKeys.value(lock.key); index < RecordedIncident::mostNamed)
        describeIncidentHolder(incident.holds[index], lock);
    const HoldEvidence* evidence = lock.extras->evidence.get();
    for (const TracedClient& waiter : evidence ? evidence->waiters : QList<TracedClient>()) {
        if (incident.waiterClients.size() < RecordedIncident::mostNamed && !incident.waiterClients.contains(waiter))
            incident.waiterClients.append(waiter);
    }
}

/// `keepsCycle`: the holds of a deadlock stay those of its cycle.
void IncidentTracker::addHolds(Open& open, const Problem& problem, bool keepsCycle)
{
    // Hashing thousands of unchanged tokens for each report would be slow.
    const size_t digest = digestOfRecords(problem.locks);
    const bool hasManyLocks = std::ssize(problem.locks) > RecordedIncident::mostNamed;
    if (hasManyLocks && digest == open.notedDigest && m_now.wallMs - open.notedMs < problemGraceMs)
        return;

    for (const SharedLock& lock : problem.locks) {
        if (!keepsCycle || open.heldKeys.contains(lock->key) || !cycleBrokenMs(open.incident))
            addHold(open, *lock);
    }
    open.notedDigest = digest;
    open.notedMs = m_now.wallMs;
}

void IncidentTracker::add(Open& open, const Problem& problem, qint64 nowMs)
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
    incident.liveness = problem.verdict.liveness;
    incident.lastSeenMs = std::max({ incident.lastSeenMs, incident.startedMs, lastEvidenceMs(problem, nowMs) });
    if (problem.values.expiries.count > 0)
        incident.expiries = problem.values.expiries;
    for (qsizetype i = 0; problem.rule == Rule::LeaderExpired && i < problem.keys.size(); ++i)
        m_vacant.insert({ problem.database, problem.keys[i] });
    for (const QByteArray& key : problem.keys.mid(0, RecordedIncident::mostNamed)) {
        if (incident.keys.size() < RecordedIncident::mostNamed && !incident.keys.contains(key))
            incident.keys.append(key);
    }
    incident.keyCount
        = std::max<qint64>({ incident.keyCount, incident.keys.size(), problem.keys.size(), problem.keyCount });
    if (problem.waiters >= incident.waiters)
        incident.isWaiterCountExact = problem.isWaiterCountExact;
    incident.waiters = std::max(incident.waiters, problem.waiters);
    incident.waiting = std::max(incident.waiting, problem.waiting);
    if (problem.isContended && (incident.isUnconfirmed || !incident.wasContended))
        incident.isUnconfirmed = isBlockingUnconfirmed(problem);
    incident.wasContended = incident.wasContended || problem.isContended;
    if (problem.isAboutCurrentHolds()) {
        incident.heldMs = std::max<qint64>(incident.heldMs, problem.verdict.heldFor.count());
        addHolds(open, problem, hidesDeadlock);
    }
    if (problem.finding && !problem.finding->story.isEmpty())
        incident.story = problem.finding->story.mid(0, mostStoredStoryEvents);
    open.isSeen = true;
    open.absentSinceMs = 0;
}

/// Each view must give the same number of locks, but an incident that keeps growing must not be saved every second.
void IncidentTracker::noteKeyCount(Open& open)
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

bool IncidentTracker::isOver(Open& open, qint64 nowMs) const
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

/// The incident as it would be stored if it ended now.
RecordedIncident IncidentTracker::closed(const Open& open) const
{
    RecordedIncident incident = open.incident;
    const bool isDeclared = isIncidentDeclared(incident);
    endIncidentWithItsHolds(incident);
    for (const qsizetype index : open.heldKeys)
        incident.holds[index].ending = HoldEnd::Unknown;

    // One release resolves a deadlock.
    const bool haveHoldsEnded = incident.ending != HoldEnd::Unknown || cycleBrokenMs(incident)
        || (!incident.holds.isEmpty() && open.heldKeys.isEmpty());
    const bool hasRecovered = incident.kind == ProblemKind::Failing && incident.keys.isEmpty() && m_seesLocks;
    if (open.resolution)
        incident.resolution = *open.resolution;
    else if (!haveHoldsEnded)
        incident.resolution = isDeclared ? Resolution::Declared
            : hasRecovered               ? Resolution::Recovered
                                         : Resolution::NotSeen;
    return withNamedHolds(incident);
}

void IncidentTracker::close(Open& open)
{
    const RecordedIncident incident = closed(open);
    forgetKeysOf(open);
    const bool wasMerged = incident.keys.isEmpty() && !incident.holds.isEmpty();
    if (!wasMerged)
        m_ended.append(incident);
    if (m_ended.size() > mostEndedStories)
        m_ended[m_ended.size() - mostEndedStories - 1].story.clear();
}

/// A story keeps its beginning when it is full. A trace tells it better than the watch.
void IncidentTracker::continueStories()
{
    QMultiHash<LockPlace, Open*> told;
    for (Open& open : m_open) {
        const RecordedIncident& incident = open.incident;
        if (incident.story.value(0).isTraced || incident.story.size() >= mostStoredStoryEvents)
            continue;
        for (const QByteArrayList keys = incident.keys.mid(0, mostIncidentStoryKeys); const QByteArray& key : keys)
            told.insert({ incident.database, key }, &open);
    }
    quint64 number = m_recent.total() - m_recent.events().size();
    for (auto event = m_recent.events().begin(); !told.isEmpty() && event != m_recent.events().end(); ++event) {
        ++number;
        for (auto [one, end] = std::as_const(told).equal_range({ event->database, event->key }); one != end; ++one) {
            RecordedIncident& incident = (*one)->incident;
            // A problem that is not about a current hold begins when an earlier hold ends.
            const qint64 leadMs = incident.holds.isEmpty() ? problemGraceMs : threshold::slack.count();
            if (number <= (*one)->toldEvents || event->atMs < incident.startedMs - leadMs)
                continue;
            const auto isSameStart = [&event](const StoryEvent& known) {
                return known.step == StoryStep::Found && known.key == event->key
                    && Milliseconds(std::abs(known.atMs - event->atMs)) <= threshold::slack;
            };
            if (event->kind == LockEventKind::Acquired)
                incident.story.removeIf(isSameStart);
            incident.story += storyOf(*event).mid(0, mostStoredStoryEvents - incident.story.size());
            orderStory(incident.story);
        }
    }
    for (Open& open : m_open)
        open.toldEvents = m_recent.total();
}

IncidentTracker::Open& IncidentTracker::entryFor(const Problem& problem, const ProblemReport& report)
{
    const qint64 nowMs = report.takenAtMs;
    if (Open* open = find(problem, nowMs))
        return *open;
    m_hasNews = true;
    if (Open* open = findInterrupted(problem))
        return *open;
    if (Open* open = findCommonStop(problem))
        return *open;

    Open& open = m_open.emplace_back();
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
    Open* open = problem.resolution == Resolution::HoldEnded ? nullptr : find(problem, m_now.wallMs);
    if (!open || open->isSeen)
        return;
    open->resolution = problem.resolution;
    open->incident.lastSeenMs = std::max(open->incident.startedMs, problem.endedAtMs);
}

bool IncidentTracker::update(ProblemReport& report)
{
    m_now = { report.takenAt, report.takenAtMs };
    for (Open& open : m_open)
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
        Open& open = entryFor(problem, report);
        const auto before = essentialsOfIncident(open.incident);
        add(open, problem, m_now.wallMs);
        m_hasNews = m_hasNews || essentialsOfIncident(open.incident) != before;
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
    if (!m_unconfirmed.isEmpty())
        endUnconfirmedHolds();
    continueStories();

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
    m_hasInherited = std::ranges::any_of(m_open, &Open::isInherited);
    return std::exchange(m_hasNews, false);
}

void IncidentTracker::shiftOpenIncidents(qint64 byMs)
{
    const auto shift = [byMs](qint64& ms) { ms += ms == 0 ? 0 : byMs; };
    for (Open& open : m_open) {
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

bool IncidentTracker::prune(qint64 ms, qsizetype most)
{
    const qsizetype before = m_ended.size();
    m_ended.removeIf([ms](const RecordedIncident& incident) { return incident.endedMs < ms; });
    m_ended.remove(0, std::max<qsizetype>(m_ended.size() - most, 0));
    return m_ended.size() != before;
}

QList<RecordedIncident> IncidentTracker::incidents() const
{
    QList<RecordedIncident> all = m_ended;
    for (const Open& open : m_open)
        all.append(withNamedHolds(open.incident));
    std::stable_sort(all.begin(), all.end(),
        [](const RecordedIncident& one, const RecordedIncident& other) { return one.startedMs < other.startedMs; });
    return all;
}

QList<RecordedIncident> IncidentTracker::replaceableIncidents() const
{
    QList<RecordedIncident> all = m_ended;
    for (const Open& open : m_open) {
        if (open.number == 0)
            all.append(withNamedHolds(open.incident));
    }
    return all;
}

qint64 IncidentTracker::lostLockCount(const Problem& loss) const
{
    qint64 count = 0;
    for (const RecordedIncident& incident : m_ended) {
        if (incident.rule == ruleName(Rule::DroppedByServer) && incident.loss == loss.values.loss
            && incident.database == loss.database && incident.endedMs >= loss.startedAtMs
            && incident.startedMs <= loss.endedAtMs)
            count += incident.keyCount;
    }
    return count;
}

QList<RecordedIncident> IncidentTracker::overSince(qint64 ms, qsizetype most) const
{
    QList<RecordedIncident> over;
    for (const Open& open : m_open) {
        // While the locks cannot be seen, no problem counts as absent.
        const bool isAbsent = !open.isSeen && open.absentSinceMs != 0;
        if (isAbsent && over.size() < most && (!open.incident.keys.isEmpty() || open.incident.holds.isEmpty()))
            over.append(closed(open));
    }
    for (auto ended = m_ended.crbegin(); ended != m_ended.crend() && over.size() < most; ++ended) {
        if (ended->endedMs >= ms)
            over.append(*ended);
    }
    return over;
}

} // namespace lockscope
