// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/locktracker.h"

// How LockTracker reports the endings of holds.

namespace lockscope {

void LockTracker::noteAnnouncement(QByteArrayView key, KeyVerb verb, bool isLockName)
{
    using Known = AnnouncedHolds::Known;
    const LockStore::Slot* slot = find(key);
    if (!m_options.keepEvents || (!slot && !isLockName && m_endings.announced().familyOfName(key) == FamilyId::None))
        return;
    const Known known = !slot                      ? Known::Nothing
        : slot->record().state == LockState::Stale ? Known::StaleHolder
                                                   : Known::Holder;
    m_endings.announced().note(key, verb, known, m_clock.now());
    if (!slot && isFinal(verb))
        reportMissing(key);
}

/// The announced holds of a key that is neither in the table nor on the server.
void LockTracker::reportMissing(QByteArrayView key)
{
    const FamilyId remembered = m_endings.announced().familyOfName(key);
    const bool isTouched = m_endings.announced().firstTouch(key).has_value();
    const std::vector<UnreadHold> holds = m_endings.announced().takeOfMissing(key, remembered != FamilyId::None);
    if (holds.empty())
        return;
    // Client tracking does not name the database.
    const bool mayBeElsewhere = isTouched && m_hasOtherDatabases;
    if (remembered == FamilyId::None && (mayBeElsewhere || !m_classifier.wantsAllFamilies()))
        return;
    if (!m_classifier.isMarkedAsData(key))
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
    const quint32 holds = m_endings.announced().confirmHolder(record.key, isAfterEnd);
    if (isAfterEnd && hints.isOvertaken)
        m_endings.announced().noteOvertakenRead(record.key);
    const bool isFirstConfirmation = record.renewals == 0 && m_clock.now() - record.firstSeen < std::chrono::seconds(1);
    if (holds > 0 && isFirstConfirmation && record.type == KeyType::String && record.acquiredAt != unknownTime
        && record.hasDeadline())
        m_watched.events->noteMissed(2 * quint64(holds));
}

std::optional<Disappearance> LockTracker::unexplainedEnd(const KeyReading& reading, const ChangeHints& hints)
{
    const LockStore::Slot* slot = m_options.keepEvents ? find(reading.sample.key) : nullptr;
    return slot ? m_endings.unexplainedEnd(*slot, reading, hints) : std::nullopt;
}

void LockTracker::removeGone(LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints)
{
    const EndEvidence evidence = m_endings.evidenceOf(slot, reading, hints, nullptr);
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
    remove(slot, decideEnding(m_endings.evidenceOf(slot, missing, hints, nullptr)), LockEventSource::Notification);
}

void LockTracker::remove(LockStore::Slot& slot, const HoldEnding& ending, LockEventSource source)
{
    const LockRecord& record = slot.record();
    const QByteArray key = record.key;
    const FamilyId family = record.family;
    const bool countsTouches = record.type == KeyType::String && record.renewals == 0;
    m_endings.noteEnding(ending, m_clock.now());
    if (m_options.keepEvents) {
        m_watched.events->push(eventOf(record, ending, source));
        if (verdictAt(record.confidence) == Verdict::Lock)
            m_endings.announced().rememberName(key, family);
    }
    noteHold(record, ending, m_clock.now());
    drop(slot);
    reportUnread(key, family, m_endings.announced().takeAfterEnd(key, countsTouches));
}

LockEvent LockTracker::eventOf(const LockRecord& record, const HoldEnding& ending, LockEventSource source) const
{
    LockEvent event = eventOf(record, ending.kind, source, ending.certain);
    event.loss = ending.loss;
    event.inGap = ending.inGap;
    return event;
}

} // namespace lockscope
