// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/locktracker.h"

#include "base/heap.h"
#include "families/model/jobname.h"
#include "families/model/ownerhints.h"

#include <algorithm>

namespace lockscope {

namespace {

using namespace std::chrono_literals;
using std::chrono::duration_cast;
using std::chrono::microseconds;

/// The server compares `now > when` in whole milliseconds: 2 ms later it surely agrees.
constexpr auto pokeDelay = 2ms;
/// How far a notification may lag behind a reading that arrived on the other socket.
constexpr auto socketSkew = 25ms;
/// How late a slow subscription may tell of a lock's end, when a reading has shown its next holder already.
constexpr auto lateNews = 1s;
/// MIGRATE sends what is left of a TTL, not its end: the time on the way to another node prolongs the lease.
constexpr microseconds migrationTime = 1s;
constexpr auto impreciseReading = 25ms;
/// A deadline measured a little better is no news.
constexpr auto deadlineNews = 5ms;
/// How old the consumer's idea of `verifiedAt` may get.
constexpr auto verifiedRefresh = 10s;

bool isWorthTelling(SteadyTime told, SteadyTime now)
{
    if (told == noDeadline || now == noDeadline)
        return told != now;
    return (now > told ? now - told : told - now) >= deadlineNews;
}

/// The full length of a lease that ends at `end`.
Milliseconds leaseOf(const KeyReading& reading, SteadyTime end)
{
    return end == noDeadline
        ? 0ms
        : std::chrono::round<Milliseconds>(end - reading.receivedAt + (reading.receivedAt - reading.sentAt) / 2);
}

/// A renewal that fails to come is looked for half a period after it was due, long before the lease ends.
SteadyTime pokeTime(const LockRecord& record, SteadyTime deadline, SteadyTime now)
{
    const SteadyTime end = std::max(deadline, now) + pokeDelay;
    const RenewalRhythm* rhythm = record.extras->rhythm.get();
    if (!rhythm)
        return end;
    SteadyTime check = nextBeatCheck(*rhythm, now);
    // Missed renewals count once half of the lease is used. The checks above are too far apart by then.
    const SteadyTime halfUsed = rhythm->lastBeat + (deadline - rhythm->lastBeat) / 2 + Milliseconds(rhythm->periodMs);
    if (rhythm->periodMs > 0 && halfUsed > now)
        check = std::min(check, halfUsed);
    return std::min(end, std::max(check, now + pokeDelay));
}

/// Whether the answer tells that the lock is not there (any more).
bool isTelling(KeyReading::Outcome outcome)
{
    return outcome == KeyReading::Outcome::Missing || outcome == KeyReading::Outcome::OtherType;
}

/// Whether a lock of another place is ours by this answer: its key is here, or its own node has sent us here for it, so
/// that nobody else can say that it is gone.
bool isOursBy(const KeyReading& reading, const ChangeHints& hints, const LockStore::Slot& slot)
{
    return reading.outcome == KeyReading::Outcome::Present
        || (hints.hops > 0 && isTelling(reading.outcome) && slot.verifiedAt <= reading.sentAt);
}

/// A string that holds the same token as before: nothing but its deadline can have changed.
bool isSameString(const LockRecord& record, const KeyReading& reading)
{
    if (record.type != KeyType::String || reading.sample.type != KeyType::String || record.extras->holders)
        return false;
    return record.hasToken == isTokenKnown(reading) && (!record.hasToken || record.token == reading.sample.value);
}

void takeMatch(LockRecord& record, const FamilyMatch& match)
{
    record.family = match.id;
    record.confidence = match.recognition.confidence;
    record.ownVerdict = match.own;
    record.extras.set(&LockExtras::doubt, *match.recognition.doubt ? match.recognition.doubt : nullptr);
}

void forgetHolderLink(LockRecord& record)
{
    if (!record.extras->doubts || record.extras->doubts->link == HolderLink::Unknown)
        return;
    LockDoubts doubts = *record.extras->doubts;
    doubts.link = HolderLink::Unknown;
    record.extras.set(
        &LockExtras::doubts, doubts.isEmpty() ? nullptr : std::make_shared<const LockDoubts>(std::move(doubts)));
}

} // namespace

LockEventSource LockTracker::sourceOf(const ChangeHints& hints)
{
    if (hints.byEvent)
        return hints.touched ? LockEventSource::Tracking : LockEventSource::Notification;
    return hints.byPass ? LockEventSource::Pass : LockEventSource::Verify;
}

LockTracker::LockTracker(const Clock& clock, Options options, WatchedLocks books)
    : m_clock(clock)
    , m_options(std::move(options))
    , m_classifier({ m_options.possible, m_options.explicitMatch, m_options.families, m_options.keepDeadlines,
                       m_options.marks, m_options.registry },
          [this](const QByteArray& key) { return knows(key); })
    , m_watched(std::move(books))
    , m_store(*m_watched.store)
    , m_deadlines(clock.now())
{
}

void LockTracker::setPlace(qint32 database, quint16 node)
{
    m_database = database;
    m_classifier.setDatabase(database);
    m_node = node;
}

LockStore::Slot* LockTracker::find(QByteArrayView key)
{
    LockStore::Slot* slot = m_store.find(m_database, key);
    return slot && owns(*slot) ? slot : nullptr;
}

const LockStore::Slot* LockTracker::findSettled(QByteArrayView key)
{
    const LockStore::Slot* slot = find(key);
    const bool isSettled = slot && slot->families == m_families && slot->deadline > m_clock.now()
        && (slot->record().state == LockState::Held || slot->record().state == LockState::NoTtl);
    return isSettled ? slot : nullptr;
}

void LockTracker::adopt(LockStore::Slot& slot)
{
    LockRecord& record = m_store.edit(slot);
    record.node = m_node;
    record.state = LockState::Stale;
    forgetHolderLink(record); // here its holder may have no business
    slot.uncertaintyUs
        = quint32(std::min<qint64>(slot.uncertaintyUs + migrationTime.count(), LockStore::Slot::mostUncertaintyUs));
    slot.pass = 0;
    m_store.touch(slot);
}

void LockTracker::forgetHolderLinks()
{
    for (quint32 index = 0; index < m_store.slotCount(); ++index) {
        LockStore::Slot& slot = m_store.slot(index);
        if (owns(slot) && slot.record().extras->doubts) {
            forgetHolderLink(m_store.edit(slot));
            m_store.touch(slot);
        }
    }
}

KeyType LockTracker::typeOf(QByteArrayView key)
{
    const LockStore::Slot* slot = m_store.find(m_database, key);
    return slot ? slot->record().type : KeyType::String;
}

bool LockTracker::confirmSeen(QByteArrayView key, SteadyTime since)
{
    LockStore::Slot* slot = find(key);
    const bool isSure = slot && slot->verifiedAt >= since
        && (slot->record().state == LockState::Held || slot->record().state == LockState::NoTtl);
    if (isSure) {
        slot->pass = m_pass;
        m_classifier.countPossible(slot->record().key, verdictAt(slot->record().confidence));
        m_unreadable.confirm(key);
    }
    return isSure;
}

bool LockTracker::setWaiters(LockId id, qint32 waiters)
{
    LockStore::Slot* slot = m_store.find(id);
    if (!slot || slot->record().extras->waiters == waiters)
        return false;
    m_store.edit(*slot).extras.set(&LockExtras::waiters, waiters);
    m_store.touch(*slot);
    return true;
}

bool LockTracker::apply(const KeyReading& reading, const ChangeHints& hints)
{
    LockStore::Slot* slot = m_store.find(m_database, reading.sample.key);
    if (reading.isUnchanged) {
        if (slot && owns(*slot))
            confirmByTtl(*slot, reading);
        return false;
    }
    if (slot && !owns(*slot) && isOursBy(reading, hints, *slot))
        adopt(*slot);
    countUnreadable(reading, hints);
    if (reading.outcome != KeyReading::Outcome::Present) {
        if (!slot && reading.outcome == KeyReading::Outcome::Missing)
            reportMissing(reading.sample.key);
        else if (!slot)
            m_endings.announced().forget(reading.sample.key);
        if (!slot || !owns(*slot))
            return false;
        // SCAN names also what the ACL hides: what it leaves out is not there.
        const bool isHidden = reading.outcome == KeyReading::Outcome::Hidden;
        if (isTelling(reading.outcome) || (isHidden && (hints.unnamed || hints.finalVerb != KeyVerb::Ignored))) {
            removeGone(*slot, reading, hints);
        } else if (isHidden) {
            slot->pass = m_pass;
            setState(*slot, LockState::Stale);
        }
        return false;
    }
    if (m_classifier.observeRenewal(reading, slot ? &slot->record() : nullptr) && slot)
        --slot->families; // examined again
    LockLook look { reading, hints, {}, {}, {} };
    if (slot && slot->families != m_families) {
        reexamine(*slot, look);
    } else if (slot && isSameString(slot->record(), reading)) {
        look.deadline = leaseEndOf(reading, { reading.sample.ttlMs, reading.sample.ttlMs });
        m_classifier.countPossible(slot->record().key, verdictAt(slot->record().confidence));
        update(*slot, look);
    } else if (!m_classifier.classify(look, slot ? &slot->record() : nullptr)) {
        if (slot)
            removeGone(*slot, reading, hints);
        else if (look.match.id != FamilyId::None)
            m_idleTimes.keep(reading);
        m_endings.announced().forget(reading.sample.key);
        return false;
    } else if (slot) {
        update(*slot, look);
    } else {
        insert(look);
    }
    return look.deadline.uncertainty > impreciseReading;
}

/// A known lock, with other families than before: whoever holds it, that is no transition.
void LockTracker::reexamine(LockStore::Slot& slot, LockLook& look)
{
    if (!m_classifier.classify(look, nullptr)) {
        drop(slot);
        return;
    }
    slot.families = m_families;
    slot.pass = m_pass;
    LockRecord& record = m_store.edit(slot);
    const bool sameFamily = record.family == look.match.id && !registry().declared(record.family);
    m_store.touch(slot);
    if (sameFamily && record.type == look.reading.sample.type) {
        record.extras.set(&LockExtras::owner, ownerOf(record)); // other patterns may read it now
        update(slot, look);
        return;
    }
    const auto elapsed = duration_cast<Milliseconds>(look.reading.receivedAt - record.verifiedAt);
    takeMatch(record, look.match);
    record.type = look.reading.sample.type;
    setHolders(record, look.lock, elapsed, { look.reading.receivedAt, look.reading.sample.serverMs });
    record.extras.set(&LockExtras::owner, ownerOf(record));
    record.extras.set(&LockExtras::waiters, -1);
    record.lease = std::max<Milliseconds>(record.lease, leaseOf(look.reading, look.deadline.at));
    slot.verifiedAt = record.verifiedAt = look.reading.receivedAt;
    setDeadline(slot, look.deadline);
}

QString LockTracker::ownerOf(const LockRecord& record) const
{
    if (!record.hasToken)
        return {};
    return ownerText(withJobName(registry().ownerHints(record.family, record.token), record.extras->job));
}

void LockTracker::setHolder(LockRecord& record, const LockLook& look)
{
    takeMatch(record, look.match);
    record.type = look.reading.sample.type;
    const KeySample& sample = look.reading.sample;
    setHolders(record, look.lock, 0ms, { look.reading.receivedAt, sample.serverMs, true });
    shareStorage(record.key, record.token);
    const QList<OwnerHint> hints
        = record.hasToken ? registry().ownerHints(record.family, record.token) : QList<OwnerHint>();
    record.extras.set(&LockExtras::job, look.reading.job);
    record.extras.set(&LockExtras::owner, ownerText(withJobName(hints, look.reading.job)));
    record.renewals = 0;
    record.firstSeen = look.reading.receivedAt;
    AgeEvidence age = ageEvidenceOf(look.lock.sinceMs, hints, sample.serverMs, m_idleTimes.take(look.reading));
    age.idleDoubt
        = idleTimeDoubt({ age.idleSeconds, sample.serverMs, sample.type == KeyType::String ? sample.value.size() : -1,
                            registry().family(record.family).createsFreshKey() },
            m_idleTimeFacts);
    setAge(record, age);
    // The first holder's token cannot confirm the idle time for the other holders.
    if (look.lock.holders.size() > 1 && look.lock.sinceMs == 0 && record.idleSeconds() >= 0)
        record.ageDoubt = age.idleDoubt;
    record.isReadOnce = m_isReadOnce;
    record.lease = leaseOf(look.reading, look.deadline.at);
    record.extras.set(&LockExtras::rhythm, {});
    record.extras.set(&LockExtras::doubts, {});
}

void LockTracker::insert(const LockLook& look)
{
    const bool isString = look.reading.sample.type == KeyType::String;
    reportUnread(look.reading.sample.key, look.match.id,
        m_endings.announced().takeBeforeHolder(look.reading.sample.key, isString));
    if (look.hints.isOvertaken)
        m_endings.announced().noteOvertakenRead(look.reading.sample.key);
    ++m_holdersSeen;
    LockRecord record;
    record.key = look.reading.sample.key;
    record.database = m_database;
    record.node = m_node;
    setHolder(record, look);
    record.verifiedAt = look.reading.receivedAt;
    const bool isNew = isAcquired(look) && (look.hints.byEvent || !look.hints.wasSkipped);
    if (record.key == m_newlyMarked)
        m_newlyMarked.clear();
    if (isNew && look.hints.written)
        setAcquired(record, look.hints.writtenAt);
    else if (isNew && record.acquiredAt < m_completePassStartedAt) // the value is older than this hold: restored, say
        setAge(record, { .idleSeconds = record.idleSeconds(), .idleDoubt = record.ageDoubt });
    LockStore::Slot& slot = m_store.insert(std::move(record));
    forgetAwaited(slot);
    slot.pass = m_pass;
    slot.families = m_families;
    setDeadline(slot, look.deadline);
    addEvent(slot.record(), isNew ? LockEventKind::Acquired : LockEventKind::Found, sourceOf(look.hints));
}

void LockTracker::update(LockStore::Slot& slot, const LockLook& look)
{
    slot.pass = m_pass;
    forgetAwaited(slot);
    const KeyReading& reading = look.reading;
    // Of a string that says the same nothing was looked at.
    const bool wasExamined = look.match.id != FamilyId::None;
    const HolderChange change = wasExamined ? compareHolders(slot.record(), look.lock) : HolderChange::None;
    if (change == HolderChange::Replaced) {
        changeHolder(slot, look);
        return;
    }
    if (wasExamined)
        setOtherHolders(slot, look);
    if (change == HolderChange::None) {
        // Without a TTL there is nothing to renew, so a write that leaves the token unchanged may be a new hold.
        if (const LockRecord& known = slot.record(); look.hints.byEvent && !known.hasDeadline()
            && look.deadline.at == noDeadline && known.ageDoubt != AgeDoubt::Rewritten
            && reading.receivedAt - known.firstSeen > 1s) {
            m_store.edit(slot).ageDoubt = AgeDoubt::Rewritten;
            m_store.touch(slot);
        }
        updateDeadline(slot, reading, look.hints, look.deadline);
        noteQuiet(slot, reading.receivedAt);
    } else {
        LockRecord& record = m_store.edit(slot);
        record.lease = std::max<Milliseconds>(record.lease, leaseOf(reading, look.deadline.at));
        setDeadline(slot, look.deadline);
    }
    confirmHolder(slot.record(), look.hints);
    noteVerified(slot, reading.receivedAt);
}

void LockTracker::noteVerified(LockStore::Slot& slot, SteadyTime at)
{
    slot.verifiedAt = at;
    const bool isOld = at - slot.record().verifiedAt > verifiedRefresh;
    if (isOld || !slot.isShared())
        m_store.edit(slot);
    if (isOld)
        m_store.touch(slot);
}

void LockTracker::setOtherHolders(LockStore::Slot& slot, const LockLook& look)
{
    LockRecord& record = m_store.edit(slot);
    const QByteArray tokenBefore = record.token;
    const FamilyId familyBefore = record.family;
    takeMatch(record, look.match);
    const bool typeChanged = record.type != look.reading.sample.type;
    record.type = look.reading.sample.type;
    const auto elapsed = duration_cast<Milliseconds>(look.reading.receivedAt - slot.verifiedAt);
    const bool changed
        = setHolders(record, look.lock, elapsed, { look.reading.receivedAt, look.reading.sample.serverMs });
    if (record.token != tokenBefore)
        record.extras.set(&LockExtras::owner, ownerOf(record));
    if (changed || typeChanged || familyBefore != record.family)
        m_store.touch(slot);
}

void LockTracker::changeHolder(LockStore::Slot& slot, const LockLook& look)
{
    const EndEvidence evidence = m_endings.evidenceOf(slot, look.reading, look.hints, &look.deadline);
    const HoldEnding ending = decideEnding(evidence);
    const bool countsTouches = slot.record().type == KeyType::String && slot.record().renewals == 0;
    if (ending.kind != LockEventKind::HolderChanged
        || m_endings.announced().hasUnread(slot.record().key, countsTouches)) {
        // The key was free in between, so this is another lock.
        const HoldEnding released { LockEventKind::Released, false, ending.loss, ending.inGap };
        remove(slot, ending.kind == LockEventKind::HolderChanged ? released : ending,
            evidence.verb == KeyVerb::Ignored ? sourceOf(look.hints) : LockEventSource::Notification);
        insert(look);
        return;
    }
    const auto previousToken = slot.record().hasToken ? std::optional(slot.record().token) : std::nullopt;
    noteHold(slot.record(), ending, look.reading.receivedAt);
    giveBackHistory(slot.record());
    LockRecord& record = m_store.edit(slot);
    setHolder(record, look);
    if (look.hints.written)
        setAcquired(record, look.hints.writtenAt);
    slot.verifiedAt = record.verifiedAt = look.reading.receivedAt;
    m_store.touch(slot);
    setDeadline(slot, look.deadline);
    ++m_holdersSeen;
    m_endings.noteEnding(ending, m_clock.now());
    m_endings.announced().noteHandover(slot.record().key);
    if (look.hints.isOvertaken)
        m_endings.announced().noteOvertakenRead(slot.record().key);
    if (!m_options.keepEvents)
        return;
    LockEvent event = eventOf(slot.record(), ending, sourceOf(look.hints));
    event.previousToken = previousToken.value_or(QByteArray());
    event.hasPreviousToken = previousToken.has_value();
    m_watched.events->push(std::move(event));
}

void LockTracker::reconsider(LockStore::Slot& slot, const KeyReading& reading)
{
    // Some libraries are told by their habit to renew, and some by the length of their lease.
    LockRecord& record = m_store.edit(slot);
    const FamilyMatch match = m_classifier.examiner().recognise(reading, &record);
    if (match.id == FamilyId::None || match.id == record.family || match.recognition.confidence <= record.confidence)
        return;
    takeMatch(record, match);
    record.extras.set(&LockExtras::owner, ownerOf(record));
}

void LockTracker::updateDeadline(
    LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints, const LeaseEnd& fresh)
{
    const bool had = slot.deadline != noDeadline;
    const bool has = fresh.at != noDeadline;
    const quint32 renewals = slot.record().renewals;
    if (const Milliseconds lease = leaseOf(reading, fresh.at); lease > Milliseconds(slot.record().lease))
        m_store.edit(slot).lease = lease;
    if (had && has) {
        compareDeadlines(slot, fresh, hints, reading.receivedAt);
        if (renewals == 0 && slot.record().renewals > 0 && slot.record().type == KeyType::String)
            reconsider(slot, reading);
    } else if (had != has) {
        setDeadline(slot, fresh);
        addEvent(slot.record(), has ? LockEventKind::Renewed : LockEventKind::LostTtl, sourceOf(hints));
    }
    setState(slot, has ? LockState::Held : LockState::NoTtl);
}

void LockTracker::setDeadline(LockStore::Slot& slot, const LeaseEnd& deadline)
{
    m_unexplained.erase(slot.record().id.slot); // this one is newer
    slot.deadline = deadline.at;
    slot.uncertaintyUs = quint32(std::min<qint64>(deadline.uncertainty.count(), LockStore::Slot::mostUncertaintyUs));
    if (isWorthTelling(slot.record().deadline, deadline.at)) {
        m_store.edit(slot);
        m_store.touch(slot);
    }
    setState(slot, deadline.at == noDeadline ? LockState::NoTtl : LockState::Held);
    if (!m_options.keepDeadlines)
        return;
    const quint32 index = slot.record().id.slot;
    if (deadline.pokeAt == noDeadline)
        m_deadlines.remove(index);
    else
        m_deadlines.set(index, pokeTime(slot.record(), deadline.pokeAt, m_clock.now()));
}

void LockTracker::setState(LockStore::Slot& slot, LockState state)
{
    if (slot.record().state == state)
        return;
    m_store.edit(slot).state = state;
    m_store.touch(slot);
}

bool LockTracker::awaitVerb(LockStore::Slot& slot, const ChangeHints& hints)
{
    if (!hints.verbsHeard || !m_options.keepDeadlines)
        return false;
    const SteadyTime now = m_clock.now();
    const auto [awaited, isNew] = m_awaited.try_emplace(slot.record().id.slot, now + socketSkew);
    if (!isNew)
        return now < awaited->second;
    setState(slot, LockState::Due);
    m_deadlines.set(slot.record().id.slot, awaited->second);
    return true;
}

void LockTracker::forgetAwaited(const LockStore::Slot& slot)
{
    if (!m_awaited.empty())
        m_awaited.erase(slot.record().id.slot);
}

LockTracker::Removal LockTracker::removeByEvent(QByteArrayView key, KeyVerb verb)
{
    LockStore::Slot* slot = find(key);
    m_classifier.possible().forget(key);
    m_unreadable.forget(key);
    if (!slot)
        return Removal::NotKnown;
    const SteadyTime now = m_clock.now();
    const LockRecord& record = slot->record();
    const bool mayBeNext = m_notifiedUntil
        ? record.firstSeen > *m_notifiedUntil
        : now - record.firstSeen < (record.acquiredAt == unknownTime ? Milliseconds(lateNews) : socketSkew);
    if (mayBeNext)
        m_endings.announced().noteEarlyEnd(key);
    if (mayBeNext || (m_options.keysMove && verb == KeyVerb::Deleted) || now - slot->verifiedAt < socketSkew)
        return Removal::Doubtful;
    removeAnnounced(*slot, verb);
    return Removal::Removed;
}

void LockTracker::drop(LockStore::Slot& slot)
{
    m_deadlines.remove(slot.record().id.slot);
    m_unexplained.erase(slot.record().id.slot);
    forgetAwaited(slot);
    giveBackHistory(slot.record());
    m_store.remove(slot);
}

void LockTracker::markAllStale()
{
    m_endings.announced().clear();
    for (quint32 index = 0; index < m_store.slotCount(); ++index) {
        LockStore::Slot& slot = m_store.slot(index);
        if (owns(slot))
            setState(slot, LockState::Stale);
    }
}

void LockTracker::markStale(QByteArrayView key)
{
    if (LockStore::Slot* slot = find(key))
        setState(*slot, LockState::Stale);
}

std::optional<QByteArray> LockTracker::takeDue(SteadyTime now)
{
    std::optional<quint32> index = m_deadlines.takeDue(now);
    while (index && !owns(m_store.slot(*index))) // it has moved to another place
        index = m_deadlines.takeDue(now);
    if (!index)
        return {};
    LockStore::Slot& slot = m_store.slot(*index);
    if (slot.record().state == LockState::Held && slot.deadline <= now)
        setState(slot, LockState::Due);
    return slot.record().key;
}

void LockTracker::postpone(QByteArrayView key, SteadyTime when)
{
    const LockStore::Slot* slot = find(key);
    if (!slot || !m_options.keepDeadlines)
        return;
    if (slot->deadline != noDeadline)
        m_deadlines.set(slot->record().id.slot, std::max(slot->deadline + pokeDelay, when));
    else if (slot->record().extras->holders)
        m_deadlines.set(slot->record().id.slot, when); // their own times may be over
}

void LockTracker::addGapEvent(qint64 sinceMs)
{
    if (!m_options.keepEvents)
        return;
    LockEvent event;
    event.atMs = m_clock.wallNow().toMSecsSinceEpoch();
    event.sinceMs = sinceMs;
    event.kind = LockEventKind::Gap;
    event.source = LockEventSource::Pass;
    event.database = m_database;
    event.node = m_node;
    m_watched.events->push(std::move(event));
}

void LockTracker::addEvent(const LockRecord& record, LockEventKind kind, LockEventSource source)
{
    if (m_options.keepEvents)
        m_watched.events->push(eventOf(record, kind, source, true));
}

LockEvent LockTracker::eventOf(const LockRecord& record, LockEventKind kind, LockEventSource source, bool certain) const
{
    LockEvent event;
    event.atMs = m_clock.wallNow().toMSecsSinceEpoch();
    event.kind = kind;
    event.source = source;
    event.certain = certain;
    event.family = record.family;
    event.database = record.database;
    event.node = record.node;
    event.id = record.id;
    event.key = record.key;
    event.token = record.token;
    event.hasToken = record.hasToken;
    event.ttlMs = record.hasDeadline() ? record.remaining(m_clock.now()).count() : -1;
    return event;
}

} // namespace lockscope
