// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/incidenttracker.h"

#include "assessment/holdidentity.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "families/model/jobname.h"

#include "assessment/thresholds.h"
#include "assessment/unconfirmedblocking.h"
#include "families/lockrole.h"

#include <algorithm>

namespace lockscope {

namespace {

QString fingerprintOfHold(const LockRecord& lock) { return lock.hasToken ? tokenFingerprint(lock.token) : QString(); }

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

QByteArray groupOfKeys(const QByteArrayList& keys)
{
    return keys.isEmpty() ? QByteArray() : groupPatternOf(keys.first());
}

/// What a diagnosis adds. An operator looks for it at once, so it must not wait for the periodic save.
std::pair<TraceSeverity, qsizetype> essentialsOfIncident(const RecordedIncident& incident)
{
    return { incident.severity,
        std::ranges::count_if(incident.holds, [](const IncidentHold& hold) { return hold.client.has_value(); }) };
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

RecordedIncident withNamedHolds(RecordedIncident incident)
{
    incident.holds = incident.holds.mid(0, RecordedIncident::mostNamed);
    return incident;
}

} // namespace

void IncidentTracker::resume(const QList<RecordedIncident>& stored)
{
    m_open.clear();
    m_byKey.clear();
    m_ended.clear();
    for (const RecordedIncident& incident : stored) {
        if (incident.endedMs != 0) {
            m_ended.append(incident);
            continue;
        }
        Open& open = m_open.emplace_back(Open { .incident = incident, .isResumed = true });
        for (qsizetype i = 0; i < incident.holds.size(); ++i) {
            if (incident.holds[i].ending != HoldEnd::StillHeld)
                continue;
            open.heldKeys.insert(incident.holds[i].key, i);
            m_byKey.insert({ incident.database, incident.holds[i].key }, &open);
        }
    }
}

void IncidentTracker::take(const LockDelta& delta)
{
    m_seesLocks = delta.status.link == LinkState::Ready && !delta.status.gapOpen && delta.status.completeness.complete;
    if (m_byKey.isEmpty())
        return;
    for (const LockEvent& event : delta.events) {
        const std::optional<HoldEnd> ending = holdEndOf(event);
        Open* open = ending ? m_byKey.value({ event.database, event.key }) : nullptr;
        if (!open || open->isResumed)
            continue;
        IncidentHold& hold = open->incident.holds[open->heldKeys.value(event.key)];
        const bool isHandover = event.kind == LockEventKind::HolderChanged;
        if ((isHandover ? event.hasPreviousToken : event.hasToken) && !hold.fingerprint.isEmpty()
            && tokenFingerprint(isHandover ? event.previousToken : event.token) != hold.fingerprint)
            continue; // another holder of the same lock
        hold.ending = event.inGap && !isLoss(event) ? HoldEnd::Unknown : *ending;
        hold.endedMs = event.atMs;
        hold.forcedBy = event.forcedBy;
        open->heldKeys.remove(event.key);
        m_byKey.remove({ event.database, event.key });
    }
}

IncidentTracker::Open* IncidentTracker::find(const Problem& problem, qint64 nowMs)
{
    if (!problem.isAboutCurrentHolds()) {
        const auto found = std::ranges::find_if(m_open, [&, group = groupOfKeys(problem.keys)](const Open& open) {
            const RecordedIncident& incident = open.incident;
            return incident.holds.isEmpty() && incident.kind == problem.kind && incident.database == problem.database
                && groupOfKeys(incident.keys) == group;
        });
        return found == m_open.end() ? nullptr : &*found;
    }
    for (const SharedLock& lock : problem.locks) {
        Open* open = m_byKey.value({ lock->database, lock->key });
        if (!open || open->incident.holds[open->heldKeys.value(lock->key)].fingerprint != fingerprintOfHold(*lock))
            continue;
        // After a deadlock is broken, its other holds block until their work is done. Keeping or abandoning them is
        // another incident.
        const bool isKept
            = problem.kind == ProblemKind::Blocking && nowMs - cycleBrokenMs(open->incident).value_or(nowMs) > graceMs;
        if (open->incident.kind == ProblemKind::Deadlock && (problem.kind == ProblemKind::Abandoned || isKept)
            && open->heldKeys.size() < open->incident.holds.size())
            continue;
        // Nobody watched the lock meanwhile, so a token that recurs needs an age that spans the interruption.
        if (!open->isResumed || identifiesHold(tokenScopeOf(lock->token, lock->type, lock->family))
            || nowMs - problem.verdict.heldFor.count() <= open->incident.lastSeenMs)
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

/// A problem of the same hold has returned after its waiters were absent or could not be seen.
IncidentTracker::Open* IncidentTracker::findInterrupted(const Problem& problem)
{
    if (!problem.isAboutCurrentHolds() || problem.locks.size() != 1)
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
            // Until a trace finds the cycle, each lock of a deadlock is an incident of its own.
            if (former != &open && incident.kind == ProblemKind::Deadlock && earlier.holds.size() == 1
                && hold.fingerprint == fingerprint) {
                incident.startedMs = std::min(incident.startedMs, earlier.startedMs);
                earlier.keys.clear();
            }
        }
        open.heldKeys.insert(lock.key, incident.holds.size());
        m_byKey.insert(place, &open);
        incident.holds.append({ .key = lock.key, .fingerprint = fingerprint });
    }
    if (const qsizetype index = open.heldKeys.value(lock.key); index < RecordedIncident::mostNamed)
        describeIncidentHolder(incident.holds[index], lock);
    const HoldEvidence* evidence = lock.extras->evidence.get();
    for (const TracedClient& waiter : evidence ? evidence->waiters : QList<TracedClient>()) {
        if (incident.waiterClients.size() < RecordedIncident::mostNamed && !incident.waiterClients.contains(waiter))
            incident.waiterClients.append(waiter);
    }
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
    // Without a hold, nothing has confirmed the problem since its trace.
    const Milliseconds age
        = problem.locks.empty() ? std::max(problem.verdict.evidenceAge, problem.verdict.findingAge) : Milliseconds(0);
    incident.lastSeenMs = std::max({ incident.lastSeenMs, incident.startedMs, nowMs - qint64(age.count()) });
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
        for (const SharedLock& lock : problem.locks) {
            // The holds of a deadlock stay those of its cycle.
            if (!hidesDeadlock || open.heldKeys.contains(lock->key) || !cycleBrokenMs(incident))
                addHold(open, *lock);
        }
    }
    open.isSeen = true;
    open.isResumed = false;
    open.absentSinceMs = 0;
}

bool IncidentTracker::isOver(Open& open, qint64 nowMs) const
{
    if (open.isSeen)
        return false;
    if (!open.incident.holds.isEmpty() && open.heldKeys.isEmpty())
        return true;
    // A problem that cannot be observed has not ended.
    open.absentSinceMs = !m_seesLocks ? 0 : open.absentSinceMs == 0 ? nowMs : open.absentSinceMs;
    return open.absentSinceMs != 0 && nowMs - open.absentSinceMs >= graceMs;
}

/// The hold that ended last decides, unless an operator ended one of them: that also resolves a deadlock.
void IncidentTracker::close(Open& open)
{
    RecordedIncident& incident = open.incident;
    incident.ending = HoldEnd::Unknown;
    incident.endedMs = incident.lastSeenMs;
    const auto last = std::ranges::max_element(incident.holds, {}, &IncidentHold::endedMs);
    if (last != incident.holds.end() && last->endedMs >= incident.lastSeenMs) {
        incident.ending = last->ending == HoldEnd::HandedOver ? HoldEnd::Unknown : last->ending;
        incident.endedMs = last->endedMs;
    }
    if (std::ranges::count(incident.holds, HoldEnd::Forced, &IncidentHold::ending) > 0)
        incident.ending = HoldEnd::Forced;
    for (auto held = open.heldKeys.cbegin(); held != open.heldKeys.cend(); ++held) {
        m_byKey.remove({ incident.database, held.key() });
        incident.holds[held.value()].ending = HoldEnd::Unknown;
    }
    const bool wasMerged = incident.keys.isEmpty() && !incident.holds.isEmpty();
    if (!wasMerged)
        m_ended.append(withNamedHolds(incident));
}

bool IncidentTracker::update(const ProblemReport& report)
{
    const qint64 nowMs = report.takenAtMs;
    bool isChanged = false;
    for (Open& open : m_open)
        open.isSeen = false;
    for (const Problem& problem : report.problems) {
        if (problem.severity == TraceSeverity::Info || problem.hasEnded())
            continue;
        Open* open = find(problem, nowMs);
        if (!open) {
            open = findInterrupted(problem);
            isChanged = true;
        }
        if (!open)
            open = findCommonStop(problem);
        if (!open) {
            open = &m_open.emplace_back();
            open->reportedMs = nowMs;
            open->incident.database = problem.database;
            open->incident.startedMs = problem.startedAtMs > 0 ? std::min(problem.startedAtMs, nowMs) : nowMs;
            open->incident.servers = report.servers;
        }
        const auto before = essentialsOfIncident(open->incident);
        add(*open, problem, nowMs);
        isChanged = isChanged || essentialsOfIncident(open->incident) != before;
    }
    for (auto open = m_open.begin(); open != m_open.end();) {
        if (!isOver(*open, nowMs)) {
            ++open;
            continue;
        }
        close(*open);
        open = m_open.erase(open);
        isChanged = true;
    }
    return isChanged;
}

void IncidentTracker::shiftOpenIncidents(qint64 byMs)
{
    const auto shift = [byMs](qint64& ms) { ms += ms == 0 ? 0 : byMs; };
    for (Open& open : m_open) {
        RecordedIncident& incident = open.incident;
        for (qint64* ms :
            { &incident.startedMs, &incident.aliveMs, &incident.lastSeenMs, &open.reportedMs, &open.absentSinceMs })
            shift(*ms);
        for (IncidentHold& hold : incident.holds)
            shift(hold.endedMs);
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

} // namespace lockscope
