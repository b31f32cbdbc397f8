// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/locktracker.h"

#include "assessment/assessment.h"
#include "base/heap.h"
#include "families/heuristics/plainfamily.h"
#include "families/model/jobname.h"
#include "families/model/ownerfield.h"
#include "families/model/ownerhints.h"
#include "families/model/valuekind.h"
#include "families/publictoken.h"
#include "families/selectedkey.h"
#include "families/separatelocks.h"
#include "watch/state/endedfields.h"
#include "watch/state/lockannotations.h"

#include <algorithm>

namespace lockscope {

namespace {

std::shared_ptr<const RenewalRhythm> rhythmRestartedAt(RenewalRhythm rhythm, SteadyTime time)
{
    rhythm.lastBeat = time;
    rhythm.overdue = 0;
    return std::make_shared<const RenewalRhythm>(std::move(rhythm));
}

using std::chrono::duration_cast;
using std::chrono::microseconds;

/// How late a slow subscription may tell of a lock's end, when a reading has shown its next holder already.
constexpr auto lateNews = 1s;
/// MIGRATE sends what is left of a TTL, not its end: the time on the way to another node prolongs the lease.
constexpr microseconds migrationTime = 1s;
/// How old the consumer's idea of `verifiedAt` may get.
constexpr auto verifiedRefresh = 10s;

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

/// A hash whose only field is the same holder as before.
bool isSameHashHolder(const LockRecord& record, const KeySample& sample)
{
    return record.type == KeyType::Hash && sample.type == KeyType::Hash && record.hasToken
        && sample.elements.size() == 1 && sample.elements.front().name == record.token;
}

/// A string whose holder has rewritten a time in its value, and which was not announced to be gone in between.
bool isRenewalOfValue(const LockRecord& record, const LockLook& look)
{
    const KeySample& sample = look.reading.sample;
    const bool areStrings = record.type == KeyType::String && sample.type == KeyType::String;
    return areStrings && record.hasToken && look.hints.finalVerb == KeyVerb::Ignored
        && isRenewedValue(record.token, sample.value, sample.serverMs);
}

/// Without a TTL there is nothing to renew, so a write that leaves the token unchanged may be a new hold.
bool mayBeAcquiredAgain(const LockRecord& known, const LockLook& look)
{
    // An acquisition can consist of several writes, but not if the key had been idle before.
    const bool mayBePartOfAcquisition = look.reading.receivedAt - known.firstSeen <= 1s && known.idleSeconds() <= 1;
    return look.hints.byEvent && !known.hasDeadline() && look.deadline.at == noDeadline && !mayBePartOfAcquisition;
}

/// Some libraries release a lock by writing a flag or an empty string, but none writes a document or a text.
bool isReplacedByData(const LockRecord& record, const KeyReading& reading)
{
    if (reading.outcome != KeyReading::Outcome::Present || record.type != KeyType::String
        || reading.sample.type != KeyType::String || reading.sample.value.contains(record.token))
        return false;
    const auto isData = [](const QByteArray& value) {
        const ValueKind kind = valueSenseOf(value).kind;
        return kind == ValueKind::Data || kind == ValueKind::Text;
    };
    return isData(reading.sample.value) && !isData(record.token);
}

/// The hold was written again before its key was listed, so it has not been silent since it was first seen.
void noteEarlierWrite(LockRecord& record, SteadyTime writtenAt, bool hasTtl)
{
    if (!hasTtl) {
        record.ageDoubt = AgeDoubt::Rewritten;
        return;
    }

    record.renewals = 1;
    record.extras.set(&LockExtras::rhythm, rhythmRestartedAt({}, writtenAt));
}

/// `handedOver`: the tokens of `reading` that have another owner than in `record`.
HolderChange holderChangeOf(const LockRecord& record, const LockReading& reading, const QByteArrayList& handedOver)
{
    const auto compare = hasSeparateLocks(record) ? compareSeparateLocks : compareHolders;
    if (handedOver.isEmpty())
        return compare(record, reading);

    const LockReading others = withoutHolders(reading, handedOver);
    const bool isNobodyLeft = others.holders.empty() && reading.holderCount == 0;
    return isNobodyLeft ? HolderChange::Replaced : std::max(compare(record, others), HolderChange::Others);
}

void takeMatch(LockRecord& record, const FamilyMatch& match)
{
    record.family = match.id;
    record.confidence = match.recognition.confidence;
    record.ownVerdict = match.own;
    record.extras.set(&LockExtras::doubt, *match.recognition.doubt ? match.recognition.doubt : nullptr);
    record.extras.set(&LockExtras::isMarked, match.isMarked);
}

} // namespace

LockTracker::LockTracker(const Clock& clock, Options options, WatchedLocks books)
    : m_clock(clock)
    , m_options(std::move(options))
    , m_classifier({ m_options.possible, m_options.explicitMatch, m_options.families, m_options.keepDeadlines,
                       m_options.marks, m_options.registry, m_options.namedKey, m_options.holds,
                       m_options.samplesAllPossible, m_options.exactMatches },
          [this](const QByteArray& key) { return knows(key); })
    , m_watched(std::move(books))
    , m_store(*m_watched.store)
    , m_events(clock, m_watched, m_options.keepEvents)
    , m_deadlines(clock, m_watched, m_events, m_options.keepDeadlines)
    , m_reviewer(clock, m_store, m_options.holds)
{
}

void LockTracker::setPlace(qint32 database, quint16 node)
{
    m_place = { database, node };
    m_classifier.setDatabase(database);
    // All masters of a quorum see the same holds. Only the first one shares them, so that each hold counts once.
    m_reviewer.setLearnsAlone(node != 0 && !m_options.keysMove);
}

void LockTracker::setHearsChanges(bool hears)
{
    m_endings.setHearsChanges(hears);
    m_unlisted.setHearsChanges(hears);
}

LockStore::Slot* LockTracker::find(QByteArrayView key)
{
    LockStore::Slot* slot = m_store.find(m_place.database, key);
    return slot && owns(*slot) ? slot : nullptr;
}

const LockStore::Slot* LockTracker::findSettled(QByteArrayView key)
{
    const LockStore::Slot* slot = find(key);
    const bool isSettled = slot && slot->families == m_families && slot->deadline > m_clock.now()
        && (slot->record().state == LockState::Held || slot->record().state == LockState::NoTtl);
    return isSettled ? slot : nullptr;
}

bool LockTracker::hasExpectedTtl(const KeyReading& reading)
{
    const LockStore::Slot* slot = findSettled(reading.sample.key);
    return slot && LockDeadlines::isExpected(*slot, reading);
}

void LockTracker::adopt(LockStore::Slot& slot)
{
    LockRecord& record = m_store.edit(slot);
    record.node = m_place.node;
    record.state = LockState::Stale;
    forgetHolderLink(m_store, slot); // here its holder may have no business
    slot.uncertaintyUs
        = quint32(std::min<qint64>(slot.uncertaintyUs + migrationTime.count(), LockStore::Slot::mostUncertaintyUs));
    slot.pass = 0;
    m_store.touch(slot);
}

void LockTracker::forgetHolderLinks() { m_store.updateAll(m_place, forgetHolderLink); }

KeyType LockTracker::typeOf(QByteArrayView key)
{
    const LockStore::Slot* slot = m_store.find(m_place.database, key);
    return slot ? slot->record().type : KeyType::String;
}

void LockTracker::beginPass(quint32 pass)
{
    m_passes.begin(pass, m_clock.now());
    m_classifier.beginScan();
    m_unreadable.beginPass();
}

bool LockTracker::prepareCompletion()
{
    return m_classifier.findRegistries(m_store, [this](const LockStore::Slot& slot) { return owns(slot); });
}

void LockTracker::completePass()
{
    m_passes.complete();
    m_classifier.endScan(m_store, [this](const LockStore::Slot& slot) { return owns(slot); });
    m_unreadable.endPass();
}

std::vector<QByteArray> LockTracker::takePostponed()
{
    std::vector<QByteArray> keys = m_classifier.takePostponed();
    std::ranges::move(m_classifier.takeKeysWithSharedTokens(m_store), std::back_inserter(keys));
    for (const QByteArray& key : keys) {
        if (LockStore::Slot* slot = find(key))
            --slot->families; // examined again when it is read
    }
    return keys;
}

void LockTracker::setRegistry(const FamilyRegistry& registry)
{
    m_classifier.setRegistry(registry);
    examineAllAnew();
}

bool LockTracker::sampleAllPossible(bool all)
{
    const bool lacksKeys = m_classifier.sampleAllPossible(all);
    if (lacksKeys)
        examineAllAnew();
    return lacksKeys;
}

void LockTracker::useMarks(const KeyMarks& marks, const QByteArray& key)
{
    m_classifier.setMarks(marks);
    m_newlyMarked = key;
    if (LockStore::Slot* slot = find(key))
        --slot->families; // examined anew when it is read
}

bool LockTracker::isAcquired(const LockLook& look) const
{
    if (look.hints.finalVerb != KeyVerb::Ignored)
        return true;
    // Another server now has this address. What its first scan finds may have been there for a long time.
    if (m_endings.losses().isAfterServerChange() && !look.hints.byEvent)
        return false;
    if (m_classifier.isNewlyEvident())
        return false;
    // Before the first pass has ended, a `set` may be the extension of a lock that was not reached yet.
    return m_passes.knowsAllLocks() && (look.hints.byEvent || look.reading.sample.key != m_newlyMarked);
}

void LockTracker::examineAllAnew()
{
    m_passes.invalidate();
    ++m_families;
}

void LockTracker::confirmCounted(QByteArrayView key)
{
    m_classifier.confirmPossible(key);
    m_classifier.nonLocks().confirm(key);
    m_unreadable.keys().confirm(key);
}

bool LockTracker::confirmSeen(QByteArrayView key, SteadyTime since)
{
    LockStore::Slot* slot = find(key);
    const bool isSure = slot && slot->verifiedAt >= since
        && (slot->record().state == LockState::Held || slot->record().state == LockState::NoTtl);
    if (isSure) {
        slot->pass = m_passes.current();
        m_classifier.countPossible(slot->record().key, verdictAt(slot->record().confidence));
        m_unreadable.keys().confirm(key);
    }
    return isSure;
}

bool LockTracker::apply(const KeyReading& reading, const ChangeHints& hints)
{
    // A single scan lists the holder that it has read, because the key may have a successor by now.
    if (!reading.hasEnded || !m_options.keepDeadlines)
        return applyReading(reading, hints);

    applyEndedHold(reading, hints);
    return false;
}

/// The reading names a holder, but has no deadline that could tell a release from an expiry.
void LockTracker::applyEndedHold(const KeyReading& reading, const ChangeHints& hints)
{
    if (LockStore::Slot* known = find(reading.sample.key)) {
        const bool isKnownHolder = std::ranges::any_of(reading.sample.elements, [known](const KeyElement& field) {
            return field.name == known->record().token || field.value == known->record().token;
        });

        KeyReading missing = reading;
        missing.outcome = KeyReading::Outcome::Missing;
        applyReading(missing, hints);
        if (isKnownHolder || knows(reading.sample.key))
            return;
    }

    applyReading(reading, hints);
    if (LockStore::Slot* added = find(reading.sample.key))
        remove(*added, { LockEventKind::Released, false }, { reading.receivedAt, true }, eventSourceOf(hints));
}

bool LockTracker::isLockByName(QByteArrayView key) const
{
    return hasLockLikeName(key) || isMarked(key) || registry().isDeclaredName(key);
}

bool LockTracker::applyReading(const KeyReading& reading, const ChangeHints& hints)
{
    LockStore::Slot* slot = m_store.find(m_place.database, reading.sample.key);
    if (reading.isUnchanged) {
        if (slot && owns(*slot))
            confirmByTtl(*slot, reading);
        return (reading.receivedAt - reading.sentAt) / 2 > preciseDeadline;
    }
    if (slot && !owns(*slot) && isOursBy(reading, hints, *slot))
        adopt(*slot);
    m_unreadable.note(reading, hints);
    if (reading.outcome != KeyReading::Outcome::Present) {
        m_classifier.countPossible(reading.sample.key, Verdict::None);
        if (reading.outcome == KeyReading::Outcome::OtherType)
            m_classifier.countNonLock(reading.sample.key);
        m_unlisted.forget(reading.sample.key);
        if (reading.outcome == KeyReading::Outcome::Missing)
            m_classifier.observeMissing(reading);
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
            slot->pass = m_passes.current();
            m_store.setState(*slot, LockState::Stale);
        }
        return false;
    }
    const SameToken sameToken = slot ? settleSameToken(*slot, reading, hints) : SameToken::SameHold;
    if (sameToken == SameToken::Handover)
        slot = nullptr;
    if (sameToken != SameToken::Unknown && m_classifier.observeRenewal(reading, slot ? &slot->record() : nullptr)
        && slot)
        --slot->families; // examined again
    LockLook look { reading, hints, {}, {}, {} };
    if (slot && slot->families != m_families) {
        reexamine(*slot, look);
    } else if (slot && isSameString(slot->record(), reading)) {
        look.deadline = leaseEndOf(reading, { reading.sample.ttlMs, reading.sample.ttlMs });
        m_classifier.countPossible(slot->record().key, verdictAt(slot->record().confidence));
        update(*slot, look);
    } else if (!m_classifier.classify(look, slot ? &slot->record() : nullptr) || isListedByOtherPart(look)) {
        if (slot)
            removeGone(*slot, reading, hints);
        else if (look.match.id != FamilyId::None)
            m_unlisted.keep(reading);
        m_endings.announced().forget(reading.sample.key);
        return false;
    } else if (slot) {
        update(*slot, look);
    } else {
        insert(look);
    }
    return look.deadline.uncertainty > preciseDeadline;
}

SameToken LockTracker::settleSameToken(LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints)
{
    const bool hasSameToken = isSameString(slot.record(), reading) || isSameHashHolder(slot.record(), reading.sample);
    const SameToken verdict = hasSameToken ? m_endings.judgeSameToken(slot, reading, hints) : SameToken::SameHold;
    if (verdict == SameToken::Unknown) {
        // Each message may have been a release or an acquisition, so the counts become minimums.
        m_watched.events->noteMissed(std::max<quint64>(m_endings.announced().touchesOf(reading.sample.key).size(), 2));
        m_endings.announced().forget(reading.sample.key);
        m_store.edit(slot).ageDoubt = AgeDoubt::Rewritten;
        m_store.touch(slot);
    }
    if (verdict != SameToken::Handover)
        return verdict;

    const LeaseEnd lease = leaseEndOf(reading, { reading.sample.ttlMs, reading.sample.ttlMs });
    const EndEvidence evidence = m_endings.evidenceOf(slot, reading, hints, &lease);
    const bool isNotified = evidence.verb != KeyVerb::Ignored;
    HoldTiming timing = m_endings.timingOf(slot, reading, hints, evidence);
    timing.isAmbiguous = timing.isAmbiguous || !isNotified;
    remove(slot, isNotified ? decideEnding(evidence) : HoldEnding { LockEventKind::Released, false }, timing,
        isNotified ? LockEventSource::Notification : LockEventSource::Tracking);
    return verdict;
}

void LockTracker::confirmByTtl(LockStore::Slot& slot, const KeyReading& reading)
{
    slot.pass = m_passes.current();
    confirmCounted(reading.sample.key);
    m_deadlines.confirmByTtl(slot, reading);
    noteVerified(slot, reading.receivedAt);
}

/// A known lock, with other families than before: whoever holds it, that is no transition.
void LockTracker::reexamine(LockStore::Slot& slot, LockLook& look)
{
    if (!m_classifier.classify(look, nullptr)) {
        drop(slot);
        return;
    }
    slot.families = m_families;
    slot.pass = m_passes.current();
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
    m_store.touch(slot);
    record.type = look.reading.sample.type;
    setHolders(record, look.lock, elapsed, { look.reading.receivedAt, look.reading.sample.serverMs });
    record.extras.set(&LockExtras::owner, ownerOf(record));
    record.extras.set(&LockExtras::waiters, -1);
    record.lease = std::max<Milliseconds>(record.lease, leaseOf(look.reading, look.deadline.at));
    slot.verifiedAt = record.verifiedAt = look.reading.receivedAt;
    m_deadlines.set(slot, look.deadline);
    noteOwners(slot, look);
}

/// Of the keys that store copies of one lock, the first by name represents the lock, and displaces a later one from the
/// table. Once an event has named a key, that key stays until the hold ends. In a cluster, the copies are on several
/// masters. In a quorum, each master has copies of its own.
bool LockTracker::isListedByOtherPart(const LockLook& look)
{
    const KeySample& sample = look.reading.sample;
    if (sample.type != KeyType::String || look.match.id == FamilyId::None)
        return false;
    for (const QByteArrayList parts = registry().family(look.match.id).parts(sample.key);
         const QByteArray& part : parts) {
        LockStore::Slot* other = part == sample.key ? nullptr
            : m_options.keysMove                    ? m_store.find(m_place.database, part)
                                                    : find(part);
        if (!other || !other->record().hasToken || other->record().token != sample.value)
            continue;
        if (part < sample.key || (m_options.keepEvents && !m_watched.events->retract(other->record().id)))
            return true;
        m_endings.announced().forget(part);
        drop(*other);
    }
    return false;
}

QString LockTracker::ownerOf(const LockRecord& record) const
{
    if (!record.hasToken)
        return {};
    return publicOwnerText(record, registry().ownerHints(record.family, record.token));
}

void LockTracker::setHolder(LockRecord& record, const LockLook& look, const std::optional<UnlistedHolds::Hold>& earlier)
{
    takeMatch(record, look.match);
    record.type = look.reading.sample.type;
    const KeySample& sample = look.reading.sample;
    setHolders(record, look.lock, 0ms, { look.reading.receivedAt, sample.serverMs, true });
    shareStorage(record.key, record.token);
    const QList<OwnerHint> hints
        = record.hasToken ? registry().ownerHints(record.family, record.token) : QList<OwnerHint>();
    record.extras.set(&LockExtras::job, look.reading.job);
    record.extras.set(&LockExtras::owner, publicOwnerText(record, hints));
    record.renewals = 0;
    record.mayHideHandovers = false;

    record.firstSeen = earlier ? earlier->firstSeen : look.reading.receivedAt;
    const qint64 firstSeenMs
        = sample.serverMs - duration_cast<Milliseconds>(look.reading.receivedAt - record.firstSeen).count();
    const qint64 sinceMs = look.lock.sinceMs > 0 ? look.lock.sinceMs : look.reading.jobStartedMs;
    AgeEvidence age
        = ageEvidenceOf(sinceMs, hints, firstSeenMs, earlier ? earlier->idleSeconds : look.reading.idleSeconds);
    age.idleDoubt
        = idleTimeDoubt({ age.idleSeconds, firstSeenMs, sample.type == KeyType::String ? sample.value.size() : -1,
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
    record.extras.set(&LockExtras::presumedSince, unknownTime);
    if (earlier && earlier->writtenAt != unknownTime)
        noteEarlierWrite(record, earlier->writtenAt, look.deadline.at != noDeadline);
}

void LockTracker::insert(const LockLook& look)
{
    std::optional<UnlistedHolds::Hold> earlier = m_unlisted.take(look.reading);
    const bool isNew = isAcquired(look) && (look.hints.byEvent || (!look.hints.wasSkipped && !earlier));
    // A write that makes a lock of the key, such as EXPIRE after SETNX, is part of its acquisition.
    if (isNew)
        earlier.reset();

    // The touches of a lock that may have existed before can all be renewals.
    const bool countsTouches = isNew && look.reading.sample.type == KeyType::String;
    const KeySample& sample = look.reading.sample;
    std::vector<UnreadHold> unread = m_endings.announced().takeBeforeHolder(sample.key, countsTouches);
    m_watched.events->noteMissed(2 * m_endings.removeUnproven(unread, sample.key, sample.value));
    m_events.addUnread(m_place, sample.key, look.match.id, unread, verdictAt(look.match.recognition.confidence));
    if (look.hints.isOvertaken)
        m_endings.announced().noteOvertakenRead(look.reading.sample.key);
    ++m_holdersSeen;
    LockRecord record;
    record.key = look.reading.sample.key;
    record.database = m_place.database;
    record.node = m_place.node;
    setHolder(record, look, earlier);
    record.verifiedAt = look.reading.receivedAt;
    if (record.key == m_newlyMarked)
        m_newlyMarked.clear();
    if (isNew && look.hints.written)
        setAcquired(record, look.hints.writtenAt);
    else if (isNew
        && record.acquiredAt < m_passes.completeStartedAt()) // the value is older than this hold: restored, say
        setAge(record, { .idleSeconds = record.idleSeconds(), .idleDoubt = record.ageDoubt });
    LockStore::Slot& slot = m_store.insert(std::move(record));
    m_deadlines.stopAwaiting(slot);
    slot.pass = m_passes.current();
    slot.families = m_families;
    m_deadlines.set(slot, look.deadline);
    noteOwners(slot, look);
    if (isNew)
        m_reviewer.reviewAcquisition(slot);
    m_events.add(slot.record(), isNew ? LockEventKind::Acquired : LockEventKind::Found, eventSourceOf(look.hints));
}

void LockTracker::update(LockStore::Slot& slot, const LockLook& look)
{
    slot.pass = m_passes.current();
    m_deadlines.stopAwaiting(slot);
    const KeyReading& reading = look.reading;
    // Of a string that says the same nothing was looked at.
    const bool wasExamined = look.match.id != FamilyId::None;
    const QByteArrayList handedOver = wasExamined ? noteOwners(slot, look) : QByteArrayList();
    const HolderChange change = wasExamined ? holderChangeOf(slot.record(), look.lock, handedOver) : HolderChange::None;
    if (change == HolderChange::Replaced && isRenewalOfValue(slot.record(), look))
        return renewValue(slot, look);
    if (change == HolderChange::Replaced)
        return replaceHolders(slot, look, handedOver);
    if (wasExamined)
        setOtherHolders(slot, look, handedOver);
    if (change == HolderChange::None) {
        if (slot.record().ageDoubt != AgeDoubt::Rewritten && mayBeAcquiredAgain(slot.record(), look)) {
            m_store.edit(slot).ageDoubt = AgeDoubt::Rewritten;
            m_store.touch(slot);
        }
        const bool wasRenewed = slot.record().renewals > 0;
        m_deadlines.update(slot, reading, look.hints, look.deadline);
        if (!wasRenewed && slot.record().renewals > 0 && slot.record().type == KeyType::String)
            reconsider(slot, reading);
    } else {
        LockRecord& record = m_store.edit(slot);
        record.lease = std::max<Milliseconds>(record.lease, leaseOf(reading, look.deadline.at));
        // A holder that joins restarts the lease, which would hide a renewal by the others.
        const microseconds error = microseconds(slot.uncertaintyUs) + look.deadline.uncertainty;
        if (record.extras->rhythm && slot.deadline != noDeadline && look.deadline.at > slot.deadline + error + 1s) {
            record.extras.set(&LockExtras::rhythm, rhythmRestartedAt(*record.extras->rhythm, reading.receivedAt));
            m_store.touch(slot);
        }
        m_deadlines.set(slot, look.deadline);
    }
    m_watched.events->noteMissed(2 * quint64(m_endings.confirmHolder(slot.record(), look.hints, m_clock)));
    noteVerified(slot, reading.receivedAt);
}

void LockTracker::renewValue(LockStore::Slot& slot, const LockLook& look)
{
    const SteadyTime now = look.reading.receivedAt;
    setOtherHolders(slot, look, {});
    LockRecord& record = m_store.edit(slot);
    record.lease = std::max<Milliseconds>(record.lease, leaseOf(look.reading, look.deadline.at));
    m_deadlines.prolong(slot, look.deadline, look.hints, now);

    m_watched.events->noteMissed(2 * quint64(m_endings.confirmHolder(slot.record(), look.hints, m_clock)));
    noteVerified(slot, now);
}

QByteArrayList LockTracker::noteOwners(const LockStore::Slot& slot, const LockLook& look)
{
    const KeySample& sample = look.reading.sample;
    if (sample.type != KeyType::Hash)
        return {};

    QByteArrayList tokens = m_watched.owners->exchange(slot.record().id, registry().family(look.match.id), sample);
    tokens.removeIf([&look](const QByteArray& token) {
        return std::ranges::count(look.lock.holders, token, &LockHolder::token) == 0;
    });
    return tokens;
}

void LockTracker::replaceHolders(LockStore::Slot& slot, const LockLook& look, const QByteArrayList& handedOver)
{
    if (!hasSeparateLocks(slot.record()))
        return changeHolder(slot, look, handedOver);

    LockRecord before = slot.record();
    setHolders(before, withoutHolders({ before.mode, listedHolders(before) }, handedOver), 0ms);
    changeHolder(slot, look, handedOver);
    if (LockStore::Slot* next = find(before.key))
        keepAgesOfFields(m_store.edit(*next), before);
}

/// The list of holders cannot show that a field has changed hands, so each such field gets an event of its own.
void LockTracker::reportHandovers(
    const LockRecord& before, const LockRecord& after, const LockLook& look, const QByteArrayList& tokens)
{
    for (const QByteArray& token : tokens) {
        const LockRecord previous = recordOfHolder(before, token);
        m_events.addEnding(recordOfHolder(after, token), { LockEventKind::HolderChanged, false },
            { look.reading.receivedAt, true }, eventSourceOf(look.hints), &previous);
    }
}

/// Returns the tokens of `handedOver` whose previous hold has not expired, and so has no event yet.
/// `isLockEnding`: another event reports the ending of the record's own field.
QByteArrayList LockTracker::reportEndedFields(
    const LockStore::Slot& slot, const LockLook& look, QByteArrayList handedOver, bool isLockEnding)
{
    if (slot.record().type != KeyType::Hash || !slot.record().extras->holders)
        return handedOver;

    const SteadyTime readAt = look.reading.receivedAt;
    for (const EndedField& field : endedFieldsOf(slot, withoutHolders(look.lock, handedOver), readAt)) {
        const QByteArray& token = field.hold.token;
        const bool isHandover = field.ending.kind != LockEventKind::Expired && handedOver.contains(token);
        if (isHandover || (isLockEnding && token == slot.record().token))
            continue;
        handedOver.removeOne(token);
        m_events.addFieldEnding(field.hold, field.ending, readAt, eventSourceOf(look.hints));
    }
    return handedOver;
}

void LockTracker::noteHashLock(QByteArrayView key, FamilyId family)
{
    m_watched.events->noteMissed(2 * quint64(m_triage.noteHashLock(key, family)));
}

void LockTracker::noteVerified(LockStore::Slot& slot, SteadyTime at)
{
    slot.verifiedAt = at;
    const bool isOld = at - slot.record().verifiedAt > verifiedRefresh || hasAgedWithoutTtl(slot.record(), at);
    if (isOld || !slot.isShared())
        m_store.edit(slot);
    if (isOld)
        m_store.touch(slot);
}

void LockTracker::setOtherHolders(LockStore::Slot& slot, const LockLook& look, const QByteArrayList& handedOver)
{
    const QByteArrayList unreported = reportEndedFields(slot, look, handedOver, false);
    LockRecord& record = m_store.edit(slot);
    const std::optional<LockRecord> before = handedOver.isEmpty() ? std::nullopt : std::optional(record);
    const QByteArray tokenBefore = record.token;
    const FamilyId familyBefore = record.family;
    const bool wasPossible = isPossible(record);
    takeMatch(record, look.match);
    const bool typeChanged = record.type != look.reading.sample.type;
    record.type = look.reading.sample.type;
    const auto elapsed = duration_cast<Milliseconds>(look.reading.receivedAt - slot.verifiedAt);
    const HolderReadTime time { look.reading.receivedAt, look.reading.sample.serverMs };
    // The previous owners leave first, so that the new ones do not inherit their age.
    if (before)
        setHolders(record, withoutHolders({ record.mode, listedHolders(record) }, handedOver), elapsed);
    const bool changed = hasSeparateLocks(record)
        ? setHolders(record, oldestFieldFirst(record, look.lock), elapsed, time)
        : setHolders(record, look.lock, elapsed, time);
    if (record.token != tokenBefore)
        record.extras.set(&LockExtras::owner, ownerOf(record));
    // Fields that overlap keep their hash alive, but none of them is as old as the hash.
    if (before || (changed && registry().family(record.family).hasOwnerFields()))
        dateByOldestHolder(record);
    if (before)
        reportHandovers(*before, record, look, unreported);
    if (changed || typeChanged || familyBefore != record.family || wasPossible != isPossible(record))
        m_store.touch(slot);
}

void LockTracker::changeHolder(LockStore::Slot& slot, const LockLook& look, const QByteArrayList& handedOver)
{
    const EndEvidence evidence = m_endings.evidenceOf(slot, look.reading, look.hints, &look.deadline);
    const HoldEnding ending = decideEnding(evidence);
    const HoldTiming timing = m_endings.timingOf(slot, look.reading, look.hints, evidence);
    m_endings.noteSeenEnd(slot.record(), timing.until);
    const bool countsTouches = slot.record().type == KeyType::String && slot.record().renewals == 0;
    if (ending.kind != LockEventKind::HolderChanged
        || m_endings.announced().hasUnread(slot.record().key, countsTouches)) {
        // The key was free in between, so this is another lock.
        const HoldEnding released { LockEventKind::Released, false, ending.loss, ending.inGap };
        remove(slot, ending.kind == LockEventKind::HolderChanged ? released : ending, timing,
            evidence.verb == KeyVerb::Ignored ? eventSourceOf(look.hints) : LockEventSource::Notification);
        insert(look);
        return;
    }
    const bool isOwnFieldOver = endsBesideOtherFields(slot, look.lock, look.reading.receivedAt);
    QByteArrayList unreported = reportEndedFields(slot, look, handedOver, !isOwnFieldOver);
    const LockRecord previous = slot.record();
    if (m_options.keepDeadlines)
        m_reviewer.noteEnding(slot.record(), ending, timing.until);
    m_deadlines.renewals().forget(slot.record());
    LockRecord& record = m_store.edit(slot);
    setHolder(record, look);
    if (look.hints.written)
        setAcquired(record, look.hints.writtenAt);
    slot.verifiedAt = record.verifiedAt = look.reading.receivedAt;
    m_store.touch(slot);
    m_deadlines.set(slot, look.deadline);
    m_reviewer.reviewAcquisition(slot);
    ++m_holdersSeen;
    m_endings.noteEnding(ending, m_clock.now());
    m_endings.announced().noteHandover(slot.record().key);
    if (look.hints.isOvertaken)
        m_endings.announced().noteOvertakenRead(slot.record().key);
    if (!isOwnFieldOver)
        m_events.addEnding(slot.record(), ending, timing, eventSourceOf(look.hints), &previous);

    unreported.removeOne(previous.token);
    reportHandovers(previous, slot.record(), look, unreported);
}

void LockTracker::reconsider(LockStore::Slot& slot, const KeyReading& reading)
{
    // Some libraries are told by their habit to renew, and some by the length of their lease.
    LockRecord& record = m_store.edit(slot);
    FamilyMatch match = m_classifier.examiner().recognise(reading, &record);
    match.isMarked = record.extras->isMarked;
    if (match.id == FamilyId::None || match.id == record.family || match.recognition.confidence <= record.confidence)
        return;
    // A key that a pattern has selected keeps that standing until it is a lock.
    if (isOnlySelected(record) && verdictAt(match.recognition.confidence) != Verdict::Lock)
        return;

    takeMatch(record, match);
    m_store.touch(slot);
    record.extras.set(&LockExtras::owner, ownerOf(record));
}

FamilyId LockTracker::familyByName(QByteArrayView key)
{
    const FamilyId ofKey = m_endings.announced().familyOfName(key);
    return ofKey != FamilyId::None ? ofKey : m_triage.familyOf(key);
}

void LockTracker::noteAnnouncement(QByteArrayView key, KeyVerb verb, bool isLockName)
{
    using Known = AnnouncedHolds::Known;
    m_classifier.observeChange(key, verb, m_clock.now());
    m_unlisted.noteChange(key, verb, m_clock.now());

    const LockStore::Slot* slot = find(key);
    if (!m_options.keepEvents || (!slot && !isLockName && familyByName(key) == FamilyId::None))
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
    const FamilyId remembered = familyByName(key);
    const bool isTouched = m_endings.announced().firstTouch(key).has_value();
    const std::vector<UnreadHold> holds
        = m_endings.announced().takeOfMissing(key, remembered != FamilyId::None, m_clock.now());
    if (holds.empty())
        return;
    // Client tracking does not name the database.
    const bool mayBeElsewhere = isTouched && m_hasOtherDatabases;
    if (remembered == FamilyId::None
        && (mayBeElsewhere || !m_classifier.wantsAllFamilies() || registry().isAuxiliary(key, KeyType::String)))
        return;
    m_endings.announced().noteSeenEnd(key, holds.back().until - holds.back().from, holds.back().until);
    if (m_classifier.isMarkedAsData(key))
        return;

    const bool isNew = remembered == FamilyId::None;
    const bool hasOnlyPattern = isNew && m_classifier.isSelectedByPattern(key) && !isLockByName(key);
    m_events.addUnread(m_place, key, isNew ? registry().byName("plain") : remembered, holds,
        hasOnlyPattern ? Verdict::Possible : Verdict::Lock);
}

std::optional<Disappearance> LockTracker::unexplainedEnd(const KeyReading& reading, const ChangeHints& hints)
{
    const LockStore::Slot* slot = m_options.keepEvents ? find(reading.sample.key) : nullptr;
    return slot ? m_endings.unexplainedEnd(*slot, reading, hints) : std::nullopt;
}

void LockTracker::removeGone(LockStore::Slot& slot, const KeyReading& reading, const ChangeHints& hints)
{
    const EndEvidence evidence = m_endings.evidenceOf(slot, reading, hints, nullptr);
    if (evidence.verb == KeyVerb::Ignored && evidence.isDue && isKeyGone(reading) && hints.verbsHeard
        && m_deadlines.awaitNotification(slot))
        return;
    const LockEventSource source = evidence.verb != KeyVerb::Ignored ? LockEventSource::Notification
        : hints.touched                                              ? LockEventSource::Tracking
        : hints.byPass                                               ? LockEventSource::Pass
                                                                     : LockEventSource::Verify;
    HoldEnding ending = decideEnding(evidence);
    ending.overwritten = evidence.verb == KeyVerb::Ignored && ending.kind == LockEventKind::Released
        && isReplacedByData(slot.record(), reading);
    const HoldTiming timing = m_endings.timingOf(slot, reading, hints, evidence);
    if (ending.kind == LockEventKind::Released)
        m_endings.noteSeenEnd(slot.record(), timing.until);
    remove(slot, ending, timing, source);

    // An unpaired touch is no acquisition if the key was missing after it.
    const std::optional<SteadyTime> unpaired = m_endings.announced().firstTouch(reading.sample.key);
    if (unpaired && *unpaired <= reading.sentAt && reading.outcome == KeyReading::Outcome::Missing)
        m_endings.announced().forget(reading.sample.key);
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
    const EndEvidence evidence = m_endings.evidenceOf(slot, missing, hints, nullptr);
    remove(slot, decideEnding(evidence), m_endings.timingOf(slot, missing, hints, evidence),
        LockEventSource::Notification);
}

void LockTracker::remove(
    LockStore::Slot& slot, const HoldEnding& ending, const HoldTiming& timing, LockEventSource source)
{
    const LockRecord& record = slot.record();
    const QByteArray key = record.key;
    const FamilyId family = record.family;
    const Verdict verdict = verdictAt(record.confidence);
    const bool countsTouches = record.type == KeyType::String && record.renewals == 0;
    m_endings.noteEnding(ending, m_clock.now());
    if (ending.kind == LockEventKind::Expired || ending.kind == LockEventKind::Released) {
        // The key's own event stands for its first field, and for those that were deleted with it.
        for (const EndedField& field : endedFieldsOf(slot, {}, m_clock.now())) {
            if (field.ending.kind == LockEventKind::Expired && field.hold.token != record.token)
                m_events.addFieldEnding(field.hold, field.ending, m_clock.now(), source);
        }
    }
    m_events.addEnding(record, ending, timing, source);
    if (m_options.keepEvents && verdict == Verdict::Lock)
        m_endings.announced().rememberName(key, family);
    if (m_options.keepDeadlines)
        m_reviewer.noteEnding(record, ending, timing.until);
    drop(slot);
    m_events.addUnread(m_place, key, family, m_endings.announced().takeAfterEnd(key, countsTouches), verdict);
}

LockTracker::Removal LockTracker::removeByEvent(QByteArrayView key, KeyVerb verb)
{
    LockStore::Slot* slot = find(key);
    m_classifier.forgetPossible(key);
    m_classifier.nonLocks().forget(key);
    m_unreadable.keys().forget(key);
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
    m_deadlines.forget(slot);
    m_watched.owners->forget(slot.record().id);
    m_store.remove(slot);
}

void LockTracker::postpone(QByteArrayView key, SteadyTime when)
{
    if (const LockStore::Slot* slot = find(key))
        m_deadlines.postpone(*slot, when);
}

void LockTracker::confirmUnchanged(SteadyTime until, std::function<bool(QByteArrayView)> hasChanged)
{
    m_store.updateAll(m_place, [until, isExcluded = std::move(hasChanged)](LockStore& store, LockStore::Slot& slot) {
        if (!isExcluded(slot.record().key))
            LockDeadlines::confirmUnchanged(store, slot, until);
    });
}

void LockTracker::markAllStale()
{
    m_endings.announced().clear();
    m_unlisted.noteGap();
    m_store.markStale(m_place);
}

void LockTracker::markStale(QByteArrayView key)
{
    if (LockStore::Slot* slot = find(key))
        m_store.setState(*slot, LockState::Stale);
}

} // namespace lockscope
