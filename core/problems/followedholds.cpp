// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/followedholds.h"

#include "assessment/holdidentity.h"
#include "assessment/problemage.h"
#include "assessment/results/sameproblem.h"
#include "base/text/bytetext.h"
#include "problems/incidenthold.h"
#include "problems/incidentstate.h"
#include "problems/incidentvalues.h"

#include <algorithm>

namespace lockscope {

namespace {

bool hasEndedHolds(const RecordedIncident& incident)
{
    return std::ranges::any_of(incident.holds, [](const IncidentHold& hold) { return hold.endedMs != 0; });
}

/// Whether `earlier`, whose last hold has just passed to `incident`, was only a first view of the same event.
bool isAbsorbedBy(const RecordedIncident& earlier, const RecordedIncident& incident)
{
    // Until a trace finds the cycle, each lock of a deadlock is an incident of its own.
    if (incident.kind == ProblemKind::Deadlock)
        return earlier.holds.size() == 1;

    // The workers of a fleet are found one after another.
    return incident.kind == ProblemKind::Abandoned && earlier.rule == incident.rule && !hasEndedHolds(earlier);
}

/// Changes when a record is replaced. Keeping the records to compare them would keep their outdated evidence alive.
size_t digestOfRecords(const std::vector<SharedLock>& locks)
{
    size_t digest = 0;
    for (const SharedLock& lock : locks)
        digest = qHashMulti(digest, &*lock, lock->id, qint64(lock->verifiedAt.time_since_epoch().count()));
    return digest;
}

} // namespace

std::optional<qint64> cycleBrokenMs(const RecordedIncident& incident)
{
    std::optional<qint64> first;
    for (qsizetype i = 0; incident.kind == ProblemKind::Deadlock && i < incident.holds.size(); ++i) {
        if (const qint64 endedMs = incident.holds[i].endedMs; endedMs != 0)
            first = std::min(first.value_or(endedMs), endedMs);
    }
    return first;
}

void FollowedHolds::addHold(OpenIncident& open, const LockRecord& lock, bool replacesGuesses, const EvidenceMoment& now)
{
    RecordedIncident& incident = open.incident;
    const LockPlace place { lock.database, lock.key };
    const QString fingerprint = fingerprintOfHold(lock);
    OpenIncident* former = m_byKey.value(place);
    if (former != &open || incident.holds[open.heldKeys.value(lock.key)].fingerprint != fingerprint) {
        if (former) {
            RecordedIncident& earlier = former->incident;
            IncidentHold& hold = earlier.holds[former->heldKeys.take(lock.key)];
            hold.ending = HoldEnd::Unknown;
            const bool wasItsLastHold
                = former != &open && former->heldKeys.isEmpty() && hold.fingerprint == fingerprint;
            if (wasItsLastHold && replacesGuesses && isBlockingGuess(earlier) && !hasEndedHolds(earlier)) {
                earlier.keys.clear();
            } else if (wasItsLastHold && isAbsorbedBy(earlier, incident)) {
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
    current.seenMs = now.wallMs;
    current.deadlineMs = lock.hasDeadline() ? now.wallOf(lock.deadline) : -1;
    if (const qsizetype index = open.heldKeys.value(lock.key); index < RecordedIncident::mostNamed)
        describeIncidentHolder(incident.holds[index], lock);
    const HoldEvidence* evidence = lock.extras->evidence.get();
    for (const TracedClient& waiter : evidence ? evidence->waiters : QList<TracedClient>()) {
        if (incident.waiterClients.size() < RecordedIncident::mostNamed && !incident.waiterClients.contains(waiter))
            incident.waiterClients.append(waiter);
    }
}

void FollowedHolds::addHolds(OpenIncident& open, const Problem& problem, bool keepsCycle, const EvidenceMoment& now)
{
    // Hashing thousands of unchanged tokens for each report would be slow.
    const size_t digest = digestOfRecords(problem.locks);
    const bool hasManyLocks = std::ssize(problem.locks) > RecordedIncident::mostNamed;
    if (hasManyLocks && digest == open.notedDigest && now.wallMs - open.notedMs < problemGraceMs)
        return;

    for (const SharedLock& lock : problem.locks) {
        if (!keepsCycle || open.heldKeys.contains(lock->key) || !cycleBrokenMs(open.incident))
            addHold(open, *lock, isDatedByLastRenewal(problem), now);
    }
    open.notedDigest = digest;
    open.notedMs = now.wallMs;
}

void FollowedHolds::resumeOnlyHold(OpenIncident& open)
{
    IncidentHold& hold = open.incident.holds.first();
    hold.ending = HoldEnd::StillHeld;
    open.heldKeys.insert(hold.key, 0);
    m_byKey.insert({ open.incident.database, hold.key }, &open);
}

void FollowedHolds::inherit(OpenIncident& open, qsizetype first)
{
    for (qsizetype i = first; i < open.incident.holds.size(); ++i) {
        IncidentHold& hold = open.incident.holds[i];
        if (hold.ending != HoldEnd::StillHeld)
            continue;

        const LockPlace place(open.incident.database, hold.key);
        if (const OpenIncident* other = m_byKey.value(place); other && other->number != 0) {
            hold.ending = HoldEnd::Unknown;
            continue;
        }
        open.heldKeys.insert(hold.key, i);
        m_byKey.insert(place, &open);
        m_unconfirmed.insert(place);
    }
}

void FollowedHolds::awaitConfirmation()
{
    m_scannedMs = 0;

    // After the first scan, only the problems can confirm a hold.
    m_doubted = m_hasTakenDelta ? m_unconfirmed : QSet<LockPlace>();
}

void FollowedHolds::forget(const OpenIncident& open)
{
    const RecordedIncident& incident = open.incident;
    for (auto held = open.heldKeys.cbegin(); held != open.heldKeys.cend(); ++held) {
        m_byKey.remove({ incident.database, held.key() });
        m_unconfirmed.remove({ incident.database, held.key() });
    }
}

void FollowedHolds::endHold(OpenIncident& open, const QByteArray& key, HoldEnd ending, qint64 atMs)
{
    IncidentHold& hold = open.incident.holds[open.heldKeys.take(key)];
    hold.ending = ending;
    hold.endedMs = atMs;
    m_byKey.remove({ open.incident.database, key });
    m_unconfirmed.remove({ open.incident.database, key });
    m_hasEnded = true;
}

/// Nobody watched the locks during the interruption, so each hold must be recognized again.
void FollowedHolds::confirmResumedHolds(const LockDelta& delta, const EvidenceMoment& now)
{
    for (const SharedLock& lock : delta.changed) {
        OpenIncident* open = m_unconfirmed.contains({ lock->database, lock->key })
            ? m_byKey.value({ lock->database, lock->key })
            : nullptr;
        if (!open || lock->state == LockState::Stale)
            continue;
        const IncidentHold& hold = open->incident.holds[open->heldKeys.value(lock->key)];
        const Sameness sameness = compareIncidentHold(open->incident, hold, *lock, now);
        // The age of a hold whose token recurs may still be restored from the recording.
        if (sameness == Sameness::Different)
            endHold(*open, lock->key, HoldEnd::Unknown, 0);
        else if (sameness == Sameness::Same || identifiesHold(tokenScopeOf(lock->token, lock->type, lock->family)))
            m_unconfirmed.remove({ lock->database, lock->key });
        else
            m_doubted.insert({ lock->database, lock->key });
    }
}

void FollowedHolds::take(const LockDelta& delta, const EvidenceMoment& now)
{
    m_hasTakenDelta = true;
    for (const LockEvent& event : delta.events) {
        const std::optional<HoldEnd> ending = m_byKey.isEmpty() ? std::nullopt : keyHoldEndOf(event);
        OpenIncident* open = ending ? m_byKey.value({ event.database, event.key }) : nullptr;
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
        confirmResumedHolds(delta, now);
}

void FollowedHolds::endUnconfirmed(const EvidenceMoment& now)
{
    if (m_unconfirmed.isEmpty())
        return;
    m_scannedMs = m_scannedMs == 0 ? now.wallMs : m_scannedMs;
    const bool isOverdue = now.wallMs - m_scannedMs >= problemGraceMs;
    for (const QSet<LockPlace> places = m_unconfirmed; const LockPlace& place : places) {
        if (OpenIncident* open = m_byKey.value(place); open && (isOverdue || !m_doubted.contains(place)))
            endHold(*open, place.second, HoldEnd::Unknown, 0);
    }
}

OpenIncident* FollowedHolds::incidentOf(const Problem& problem, const EvidenceMoment& now) const
{
    const qint64 nowMs = now.wallMs;
    for (const SharedLock& lock : problem.locks) {
        OpenIncident* open = m_byKey.value({ lock->database, lock->key });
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
        if (compareIncidentHold(open->incident, hold, *lock, now) != Sameness::Different
            && (identifiesHold(tokenScopeOf(lock->token, lock->type, lock->family))
                || nowMs - problem.verdict.heldFor.count() <= open->incident.lastSeenMs))
            return open;
    }
    return nullptr;
}

} // namespace lockscope
