// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/locktracker.h"

// How LockTracker collects the evidence for decideEnding() and reports the result.

namespace lockscope {

namespace {

using namespace std::chrono_literals;

/// How long before its invalidation is processed a change may have happened, in addition to a round trip.
constexpr auto invalidationAge = 250ms;
/// Tolerance for an acquisition time that is derived from the remaining TTL.
constexpr auto derivedStartTolerance = 50ms;

bool isKeyGone(const KeyReading& reading)
{
    return reading.outcome == KeyReading::Outcome::Missing || reading.outcome == KeyReading::Outcome::Hidden;
}

} // namespace

void LockTracker::noteAnnouncement(QByteArrayView key, KeyVerb verb, bool isLockName)
{
    using Known = AnnouncedHolds::Known;
    const LockStore::Slot* slot = find(key);
    if (!m_options.keepEvents || (!slot && !isLockName && m_announced.familyOfName(key) == FamilyId::None))
        return;
    const Known known = !slot                      ? Known::Nothing
        : slot->record().state == LockState::Stale ? Known::StaleHolder
                                                   : Known::Holder;
    m_announced.note(key, verb, known, m_clock.now());
    if (!slot && isFinal(verb))
        reportMissing(key);
}

/// The announced holds of a key that is neither in the table nor on the server.
void LockTracker::reportMissing(QByteArrayView key)
{
    const FamilyId remembered = m_announced.familyOfName(key);
    const bool isTouched = m_announced.firstTouch(key).has_value();
    const std::vector<UnreadHold> holds = m_announced.takeOfMissing(key, remembered != FamilyId::None);
    if (holds.empty())
        return;
    // Client tracking does not name the database.
    const bool mayBeElsewhere = isTouched && m_hasOtherDatabases;
    if (remembered == FamilyId::None && (mayBeElsewhere || !m_options.families.isEmpty()))
        return;
    if (m_options.marks.isEmpty() || m_options.marks.markOf(m_database, key.toByteArray(), {}) != KeyMark::None)
        reportUnread(key, remembered == FamilyId::None ? registry().byName("plain") : remembered, holds);
}

/// Each hold passes through the store to get an id of its own. No consumer sees the record.
void LockTracker::reportUnread(QByteArrayView key, FamilyId family, const std::vector<UnreadHold>& holds)
{
    if (holds.empty() || m_store.find(m_database, key))
        return;
    for (const UnreadHold& hold : holds) {
        LockRecord record;
        record.key = key.toByteArray();
        record.database = m_database;
        record.node = m_node;
        record.family = family;
        record.hasToken = false;
        LockStore::Slot& slot = m_store.insert(std::move(record));
        const auto source = hold.verb == KeyVerb::Ignored ? LockEventSource::Tracking : LockEventSource::Notification;
        LockEvent acquired = eventOf(slot.record(), LockEventKind::Acquired, source, false);
        acquired.unread = true;
        acquired.sinceMs = acquired.atMs - std::chrono::duration_cast<Milliseconds>(m_clock.now() - hold.from).count();
        m_watched.events->push(std::move(acquired));
        EndEvidence evidence;
        evidence.verb = hold.verb;
        LockEvent ended = eventOf(slot.record(), decideEnding(evidence), source);
        ended.unread = true;
        m_watched.events->push(std::move(ended));
        m_store.remove(slot);
    }
}

/// Replies and announcements travel on different sockets. If the first read of this holder overtook the announcements
/// of earlier holds, it is too late to report these in order, so they are counted as missed.
void LockTracker::confirmHolder(const LockRecord& record, const ChangeHints& hints)
{
    const bool isAfterEnd = hints.finalVerb != KeyVerb::Ignored;
    const quint32 holds = m_announced.confirmHolder(record.key, isAfterEnd);
    if (isAfterEnd && hints.isOvertaken)
        m_announced.noteOvertakenRead(record.key);
    const bool isFirstConfirmation = record.renewals == 0 && m_clock.now() - record.firstSeen < 1s;
    if (holds > 0 && isFirstConfirmation && record.type == KeyType::String && record.acquiredAt != unknownTime
        && record.hasDeadline())
        m_watched.events->noteMissed(2 * quint64(holds));
}

/// `fresh`: the lease of the new holder, if there is one.
bool LockTracker::endedAtDeadline(
    const LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints, const LeaseEnd* fresh) const
{
    if (slot.deadline == noDeadline)
        return false;
    const SteadyTime due = slot.deadline - std::chrono::microseconds(slot.uncertaintyUs);
    // The invalidation is a round trip closer to the change than the read is.
    const std::optional<SteadyTime> touch = hints.touched ? m_announced.firstTouch(reading.sample.key) : std::nullopt;
    const bool isRenewing = slot.record().renewals > 0;
    if ((touch && !isRenewing ? *touch : reading.receivedAt) < due)
        return false;
    if (!fresh || hints.byEvent || fresh->at == noDeadline)
        return true;
    // Nothing was announced. With leases of equal length, the new TTL shows whether the holder changed earlier.
    const bool isSameLength = fresh->at - reading.sentAt >= Milliseconds(slot.record().lease) / 2;
    return m_hearsChanges
        || (isSameLength && fresh->at - Milliseconds(slot.record().lease) >= due - derivedStartTolerance);
}

KeyVerb LockTracker::endingVerb(QByteArrayView key, KeyVerb latest) const
{
    return m_announced.endOfKnown(key).value_or(latest);
}

Disappearance LockTracker::disappearanceOf(
    const LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints) const
{
    Disappearance gone;
    gone.firstSeen = slot.record().firstSeen;
    gone.aliveAt = slot.verifiedAt;
    gone.noticedAt = reading.receivedAt;
    gone.isString = slot.record().type == KeyType::String;
    gone.isReplaced = !isKeyGone(reading);
    gone.isStale = slot.record().state == LockState::Stale;
    const std::optional<SteadyTime> touch = m_announced.firstTouch(reading.sample.key);
    gone.isTouched = hints.touched || touch;
    gone.isUnannounced = m_hearsChanges && !hints.byEvent && !gone.isTouched && !gone.isStale;
    gone.evictionsAreAnnounced = hints.verbsHeard;
    // After a flush, the first touch is the next holder's, and says nothing about this one.
    if (touch && hints.touched && !gone.isStale && !gone.isReplaced)
        gone.aliveAt = std::max(gone.aliveAt, *touch - (reading.receivedAt - reading.sentAt) - invalidationAge);
    return gone;
}

std::optional<Disappearance> LockTracker::unexplainedEnd(const KeyReading& reading, const ChangeHints& hints)
{
    const bool isPresent = reading.outcome == KeyReading::Outcome::Present;
    const bool mayBeOver = reading.outcome == KeyReading::Outcome::Missing
        || (isPresent && reading.sample.type == KeyType::String && isTokenKnown(reading));
    const LockStore::Slot* slot = mayBeOver && m_options.keepEvents ? find(reading.sample.key) : nullptr;
    if (!slot
        || (isPresent
            && (!slot->record().hasToken || slot->record().extras->holders
                || slot->record().token == reading.sample.value)))
        return {};
    if (endingVerb(reading.sample.key, hints.finalVerb) != KeyVerb::Ignored
        || endedAtDeadline(*slot, reading, hints, nullptr))
        return {};
    return disappearanceOf(*slot, reading, hints);
}

EndEvidence LockTracker::evidenceOf(
    const LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints, const LeaseEnd* fresh) const
{
    EndEvidence evidence;
    evidence.verb = endingVerb(reading.sample.key, hints.finalVerb);
    evidence.isReplaced = fresh != nullptr;
    evidence.isOverwritten = hints.byEvent && !hints.touched;
    evidence.isStale = slot.record().state == LockState::Stale;
    if (evidence.verb != KeyVerb::Ignored) {
        evidence.isVerbAmbiguous = m_announced.isEndAmbiguous(reading.sample.key);
        evidence.isDue = !evidence.isStale && slot.deadline != noDeadline && slot.deadline <= reading.receivedAt;
        return evidence;
    }
    const bool isDue = endedAtDeadline(slot, reading, hints, fresh);
    // A structure may outlive the lease of its last holder.
    evidence.hasLapsed
        = isDue && !fresh && reading.outcome == KeyReading::Outcome::Present && slot.record().type != KeyType::String;
    evidence.isDue = isDue && (fresh || isKeyGone(reading) || evidence.hasLapsed);
    if (!isDue && (fresh || isKeyGone(reading)))
        evidence.loss = m_losses.verdictOn(disappearanceOf(slot, reading, hints));
    return evidence;
}

void LockTracker::removeGone(LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints)
{
    const EndEvidence evidence = evidenceOf(slot, reading, hints, nullptr);
    if (evidence.verb == KeyVerb::Ignored && evidence.isDue && isKeyGone(reading) && awaitVerb(slot, hints))
        return;
    const LockEventSource source = evidence.verb != KeyVerb::Ignored ? LockEventSource::Notification
        : hints.touched                                              ? LockEventSource::Tracking
        : hints.byPass                                               ? LockEventSource::Pass
                                                                     : LockEventSource::Verify;
    remove(slot, decideEnding(evidence), source);
}

/// `verb`: the latest notification that the key is gone.
void LockTracker::removeAnnounced(LockStore::Slot& slot, KeyVerb verb)
{
    KeyReading missing;
    missing.sample.key = slot.record().key;
    missing.sentAt = missing.receivedAt = m_clock.now();
    ChangeHints hints;
    hints.finalVerb = verb;
    hints.byEvent = true;
    remove(slot, decideEnding(evidenceOf(slot, missing, hints, nullptr)), LockEventSource::Notification);
}

void LockTracker::remove(LockStore::Slot& slot, const HoldEnding& ending, LockEventSource source)
{
    const LockRecord& record = slot.record();
    const QByteArray key = record.key;
    const FamilyId family = record.family;
    const bool countsTouches = record.type == KeyType::String && record.renewals == 0;
    noteEnding(ending);
    if (m_options.keepEvents) {
        m_watched.events->push(eventOf(record, ending, source));
        if (verdictAt(record.confidence) == Verdict::Lock)
            m_announced.rememberName(key, family);
    }
    noteHold(record, ending, m_clock.now());
    drop(slot);
    reportUnread(key, family, m_announced.takeAfterEnd(key, countsTouches));
}

void LockTracker::noteEnding(const HoldEnding& ending)
{
    if (ending.kind == LockEventKind::Forgotten && ending.loss != LossCause::Flush)
        ++m_forgotten;
    if (!ending.inGap && (ending.kind == LockEventKind::Released || ending.kind == LockEventKind::HolderChanged))
        m_losses.noteRelease(m_clock.now());
}

LockEvent LockTracker::eventOf(const LockRecord& record, const HoldEnding& ending, LockEventSource source) const
{
    LockEvent event = eventOf(record, ending.kind, source, ending.certain);
    event.loss = ending.loss;
    event.inGap = ending.inGap;
    return event;
}

} // namespace lockscope
