// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/lockverifier.h"

#include "base/async/singleshot.h"
#include "families/heuristics/plainfamily.h"
#include "families/model/elements.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr auto turnInterval = 50ms;
/// While polling a small table in which no lock was due, because timer wakeups are most of an idle watch's CPU time.
constexpr auto idleTurnInterval = 250ms;
/// While changes are announced, so that reading locks again is only a safeguard.
constexpr auto idleLiveTurnInterval = 500ms;
/// Even without a limit the round of re-reading is only a round.
constexpr int unlimitedRate = 2000;
/// Locks looked at in a turn for being held unusually long: a million in a minute, a quarter of a millisecond each
/// turn.
constexpr quint32 reviewedPerTurn = 1024;
/// On a slow or starved CPU, so many reviews could fill the whole turn, and leave no time for the replies of a scan.
constexpr Milliseconds longestReviewPerTurn = turnInterval / 10;
constexpr auto readAgainDelay = 500ms;
/// With more keys waiting, imprecise deadlines are left to the round of known locks.
constexpr size_t calmBacklog = 2000;

bool isImprecise(const LockStore::Slot& slot)
{
    return std::chrono::microseconds(slot.uncertaintyUs) > preciseDeadline;
}

/// Empty if the age says nothing about the length of the hold. A scan can find a lock just before its acquisition is
/// announced, and that announcement must not pass for the end of a short hold. A hold that reaches its deadline counts
/// as short: a batch would delay its start, but not its end.
std::optional<Milliseconds> tellingAgeOf(const LockRecord& record, SteadyTime now)
{
    if (record.hasDeadline() && record.remaining(now) < ReadBatching::delay + socketSkew)
        return 0ms;

    const Milliseconds age = record.surelyHeldFor(now);
    const bool isTelling = record.heldBound(now) == HeldBound::Exact || age >= ReadBatching::shortestBatchedHold;
    return isTelling ? std::optional(age) : std::nullopt;
}

/// Whether the reading shows just the start or the end of a long hold that has been announced. No further announcement
/// can then be on its way. `slot` is the lock as it was known before, or null.
bool showsOnlyAnnouncedChange(const KeyReading& reading, const ChangeHints& hints, const LockStore::Slot* slot)
{
    const bool isEnd = slot && reading.outcome == KeyReading::Outcome::Missing && slot->record().renewals == 0;
    return hints.byEvent && (!slot || isEnd);
}

/// The name of the lock whose release has written this key, as Redisson does. Empty for other keys.
QByteArrayView lockOfUnlockLatch(QByteArrayView key)
{
    constexpr QByteArrayView prefix = "redisson_unlock_latch:";
    const qsizetype requestId = key.startsWith(prefix) ? key.lastIndexOf(':') : -1;
    if (requestId < prefix.size())
        return {};

    // Redisson encloses a name in braces unless the name has a hash tag of its own.
    const QByteArrayView name = key.first(requestId).sliced(prefix.size());
    return name.startsWith('{') && name.endsWith('}') ? name.sliced(1, name.size() - 2) : name;
}

} // namespace

LockVerifier::LockVerifier(
    Connection& connection, const Clock& clock, LockTracker& tracker, const WatchOptions& options)
    : m_clock(clock)
    , m_tracker(tracker)
    , m_follow(options.follow)
    , m_isEager(options.probesEagerly)
    , m_explicitMatch(options.hasExplicitMatch())
    , m_wantsAllFamilies(options.families.isEmpty())
    , m_backlogLimit(size_t(options.backlogLimit))
    , m_budget(clock, LoadBudget::limitsAt(options.pace, options.verifyRate))
    , m_queue(connection, clock, m_budget,
          [this](const KeyReading& reading, const ChangeHints& hints) { handleReading(reading, hints); })
    , m_triage(tracker.triage())
    , m_dropped(clock)
    , m_nonLocks(clock)
    , m_waiters(connection, tracker, m_budget)
    , m_holders(connection, clock, tracker, m_budget)
    , m_polls(connection, clock, tracker, m_queue, options.follow && options.probesEagerly)
    , m_routineReads(clock, tracker, m_polls)
    , m_knownLocks(tracker, m_queue, m_polls, m_nonLocks)
    , m_lossCheck(connection, clock, tracker,
          [this](const KeyReading& reading, const ChangeHints& hints) { applyReading(reading, hints); })
    , m_pauses([this] { return mayPauseFeed(); }, [this](bool isPaused) { Q_EMIT feedPauseChanged(isPaused); })
{
    m_queue.setExplicitMatch(m_explicitMatch);
    m_queue.setPlanner(&m_routineReads);
    m_queue.setTypeLookup([this](QByteArrayView key, const ChangeHints& hints) { return likelyTypeOf(key, hints); });
    m_queue.setCancelledHandler(
        [this](const KeyReading& reading, const ChangeHints& hints) { learnFromEndedHold(reading, hints); });
    m_queue.setKnownTest([this](QByteArrayView key) { return m_tracker.knows(key); });
    m_queue.setPrefetch([this](std::span<const QByteArrayView> keys) { m_tracker.prefetch(keys); });
    m_queue.setNameTest([this](QByteArrayView key) { return m_tracker.registry().isDeclaredName(key); });
    m_queue.setTellingKey([this](const KeySample& sample) {
        const QByteArray telling = m_tracker.registry().tellingKey(sample);
        // Counters are too common to ask about each.
        const bool isNumber = !telling.isEmpty() && sample.type == KeyType::String && isWholeNumber(sample.value);
        const bool matters = !isNumber || m_explicitMatch;
        return matters || hasLockLikeName(sample.key) ? telling : QByteArray();
    });
    m_deadlineTimer.setTimerType(Qt::PreciseTimer);
    setUpSingleShot(m_deadlineTimer, this, &LockVerifier::pokeDueLocks);
    connect(&m_turnTimer, &QTimer::timeout, this, &LockVerifier::verifyInTurn);
    connect(&m_waiters, &WaiterWatch::changed, this, &LockVerifier::changed);
    connect(&m_holders, &HolderWatch::changed, this, &LockVerifier::changed);
    connect(&m_polls, &PollWatch::changed, this, &LockVerifier::changed);
}

void LockVerifier::start()
{
    m_queue.clear();
    m_polls.reset();
    m_running = true;
    const auto moved = std::exchange(m_movedEarly, {});
    for (auto entry = moved.begin(); entry != moved.end(); ++entry)
        verifyMoved(entry.key(), entry->hints, entry->asking);
    if (!m_follow)
        return;
    m_lossCheck.start();
    m_turnTimer.start(turnInterval);
    m_waiters.start();
    m_holders.start();
    armDeadlineTimer();
}

void LockVerifier::stop()
{
    m_running = false;
    m_pauses.resume();
    m_lossCheck.stop();
    m_queue.clear();
    m_turnTimer.stop();
    m_polls.stop();
    m_waiters.stop();
    m_holders.stop();
    m_deadlineTimer.stop();
    m_armedFor.reset();
}

void LockVerifier::setHearing(ListenMode mode)
{
    m_hearsVerbs = mode == ListenMode::Notifications;
    if (m_nonLocks.isHeard() && mode == ListenMode::Polling)
        m_tracker.store().reads().wakeAll(); // the locks can no longer rest
    m_nonLocks.setHeard(mode != ListenMode::Polling);
    const bool isAnnounced = mode == ListenMode::Notifications || mode == ListenMode::Tracking;
    m_tracker.setHearsChanges(isAnnounced);
    m_polls.setRoutine(isAnnounced ? Routine::Announced : Routine::Polled);
}

/// Whether the operator has asked for this key, by a pattern, a mark or a declaration.
bool LockVerifier::isWanted(QByteArrayView key) const
{
    return m_explicitMatch || m_tracker.isMarked(key) || m_tracker.registry().isDeclaredName(key);
}

bool LockVerifier::isLockName(QByteArrayView key) const
{
    return m_explicitMatch || hasLockLikeName(key) || isWanted(key);
}

/// Call before the change is queued.
void LockVerifier::learnBatching(const KeyEvent& event, bool hasLockName)
{
    const SteadyTime now = m_clock.now();
    const LockStore::Slot* slot = m_tracker.find(event.key);
    if (slot || hasLockName || m_triage.familyOf(event.key) != FamilyId::None) {
        const bool mayBeEnd = event.verb == KeyVerb::Touched || isFinal(event.verb);
        std::optional<Milliseconds> age;
        if (mayBeEnd && m_queue.hasUnreadChange(event.key))
            age = 0ms;
        else if (mayBeEnd && slot)
            age = tellingAgeOf(slot->record(), now);
        m_batching.noteChange(event.key, age, now);
    }
}

bool LockVerifier::mayPauseFeed()
{
    // A release that is heard only after the deadline would pass for an expiry.
    const SteadyTime now = m_clock.now();
    const bool isDeadlineNear = m_armedFor && *m_armedFor < now + ReadBatching::delay + socketSkew;
    return !isDeadlineNear && m_batching.mayBatch(now);
}

KeyType LockVerifier::likelyTypeOf(QByteArrayView key, const ChangeHints& hints)
{
    const KeyType known = m_tracker.typeOf(key);
    if (known != KeyType::String || m_tracker.knows(key))
        return known;

    const KeyType probed = m_triage.probedTypeOf(key);
    if (probed != KeyType::String && hints.writtenType != WrittenType::String)
        return probed;

    // After a wrong guess, the key is read anew, without the idle time that only a scan asks for.
    return hints.byEvent ? m_triage.expectedTypeOf(key, hints.writtenType) : KeyType::String;
}

/// What the notification for a write to a key of this type would say.
WrittenType LockVerifier::announcedTypeOf(KeyType type) const
{
    return m_hearsVerbs && type != KeyType::String ? WrittenType::Structure : WrittenType::Unknown;
}

/// For a key with an ordinary name, before the change is queued.
void LockVerifier::learnFromChange(const KeyEvent& event)
{
    const bool mayBeEnd = event.verb == KeyVerb::Touched || event.verb == KeyVerb::Deleted;
    if (!mayBeEnd || !m_queue.hasUnreadChange(event.key) || m_tracker.knows(event.key)
        || m_tracker.familyByName(event.key) != FamilyId::None)
        return;

    m_triage.noteOutrun(event.key);
    // It may have been a short hold, which only a prompt read can recognize.
    const WrittenType written = event.verb == KeyVerb::Touched ? WrittenType::Unknown : WrittenType::String;
    if (m_batching.isBusy(m_clock.now()) && !m_triage.storesData(event.key, written))
        m_batching.noteChange(event.key, 0ms, m_clock.now());
}

void LockVerifier::learnFromLatch(QByteArrayView lock)
{
    m_triage.noteRead(lock, announcedTypeOf(KeyType::Hash), KeyType::Hash, ChangeTriage::Content::Lock);
    if (m_wantsAllFamilies && !isLockName(lock))
        m_tracker.noteHashLock(lock, m_tracker.registry().byName("redisson"));
}

/// For the first read of a key, or of a hold.
void LockVerifier::teachTriage(const KeyReading& reading, const ChangeHints& hints, bool isLock)
{
    const KeySample& sample = reading.sample;
    const bool isStructure = sample.type != KeyType::String;
    // The names of keys that never change would only take the room of those that do.
    if (!hints.byEvent && !(isLock && isStructure))
        return;

    // Only a scan compares the token of a possible lock with those of the locks.
    if (m_tracker.possible().contains(sample.key) && !m_triage.storesData(sample.key, hints.writtenType))
        m_triage.requireScan();

    // Over a slow link, a brief hold can end between the read of its type and that of its holder.
    const bool isPresent = reading.outcome == KeyReading::Outcome::Present;
    const bool isMissedLock = !isPresent && isStructure && isLockName(sample.key);
    m_triage.noteRead(sample.key, hints.byEvent ? hints.writtenType : announcedTypeOf(sample.type),
        isPresent || isMissedLock ? sample.type : KeyType::Other,
        isLock || isMissedLock ? ChangeTriage::Content::Lock : ChangeTriage::Content::NoLock);
}

void LockVerifier::learnFromReading(const KeyReading& reading, const ChangeHints& hints, const LockStore::Slot* slot)
{
    const QByteArray& key = reading.sample.key;
    const bool isLock = slot && verdictAt(slot->record().confidence) == Verdict::Lock;
    const bool mayAwaitTtl = hints.writtenType == WrittenType::Element && reading.sample.ttlMs < 0;
    if (reading.outcome == KeyReading::Outcome::Missing)
        probe(key);
    else if (!isLock && !mayAwaitTtl && !m_tracker.mayProveLock(key))
        m_triage.noteData(key);
    else if (isLock && slot->record().type == KeyType::Hash && !isLockName(key))
        m_tracker.noteHashLock(key, slot->record().family);
}

/// With HPTTL, the read of a hash takes a second round trip, which a brief hold does not outlast.
void LockVerifier::learnFromEndedHold(const KeyReading& reading, const ChangeHints& hints)
{
    const KeySample& sample = reading.sample;
    const bool isPresent = reading.outcome == KeyReading::Outcome::Present;
    const FamilyMatch match = isPresent ? m_tracker.registry().recognise(sample) : FamilyMatch();
    const bool isLock = verdictAt(match.recognition.confidence) == Verdict::Lock && !match.recognition.byCompany;
    teachTriage(reading, hints, isLock);

    if (isLock && sample.type == KeyType::Hash && m_wantsAllFamilies && !isLockName(sample.key))
        m_tracker.noteHashLock(sample.key, match.id);
}

void LockVerifier::probe(QByteArrayView key)
{
    if (m_triage.takeProbe(key) && m_tracker.familyByName(key) == FamilyId::None)
        readChanged(key, {});
}

/// Valkey announces `PEXPIRE key 0` as an expiry, and Redis as a deletion. Any other new TTL has its own notification.
bool LockVerifier::isExpiredByCommand(QByteArrayView key) const
{
    const LockStore::Slot* slot = m_tracker.find(key);
    if (!slot || slot->record().state == LockState::Stale || m_queue.hasUnreadChange(key))
        return false;

    const SteadyTime latest = m_clock.now() + std::chrono::microseconds(slot->uncertaintyUs) + socketSkew;
    return slot->deadline > latest;
}

/// Whether the key is a hash whose fields have all reached deadlines of their own.
bool LockVerifier::areFieldsDue(QByteArrayView key) const
{
    const LockStore::Slot* slot = m_tracker.find(key);
    if (!slot || slot->record().type != KeyType::Hash || slot->record().state == LockState::Stale)
        return false;

    const std::vector<LockHolder> holders = listedHolders(slot->record());
    const auto expires = [](const LockHolder& holder) { return holder.ttlMs >= 0; };
    const bool hasFieldTtls = !holders.empty() && std::ranges::all_of(holders, expires);
    const bool isDue = slot->deadline <= m_clock.now() + std::chrono::microseconds(slot->uncertaintyUs);
    return hasFieldTtls && isDue && !m_queue.hasUnreadChange(key);
}

/// What the notification means for a hold. `previous`: as in handleNotification().
KeyVerb LockVerifier::meaningOf(const KeyEvent& event, KeyVerb previous) const
{
    // The server deletes a hash whose last field has expired. If a command finds that field, Redis 8.8 announces only
    // the deletion. A release has an `hdel`, which is then an unread change.
    if (event.verb == KeyVerb::Deleted && (previous == KeyVerb::FieldExpired || areFieldsDue(event.key)))
        return KeyVerb::Expired;
    if (event.verb == KeyVerb::Expired && m_isValkey && isExpiredByCommand(event.key))
        return KeyVerb::Deleted;
    return event.verb;
}

void LockVerifier::handleEvent(const KeyEvent& event, bool heardAll)
{
    const KeyVerb previous
        = event.verb == KeyVerb::Touched ? KeyVerb::Ignored : m_verbPairs.exchange(event, m_clock.now(), socketSkew);
    const KeyEvent change { event.database, event.key, meaningOf(event, previous) };

    if (const QByteArrayView lock = lockOfUnlockLatch(change.key); !lock.isEmpty()) {
        learnFromLatch(lock);
        if (!isWanted(change.key))
            return;
    }

    const bool hasLockName = isLockName(change.key);
    if (!hasLockName)
        learnFromChange(change);
    // The further notifications of one command are no further changes.
    if (previous == KeyVerb::Ignored || isFinal(change.verb))
        learnBatching(change, hasLockName);
    m_tracker.noteAnnouncement(change.key, change.verb, hasLockName);
    m_lossCheck.release(change.key);
    // The write to a structure may not have been worth reading, and has then left the read to its TTL.
    m_wasNonLock = m_nonLocks.take(change.key) || (m_wasNonLock && previous == KeyVerb::ElementSet);
    if (change.verb == KeyVerb::Touched)
        handleTouch(change, heardAll);
    else
        handleNotification(change, previous);

    if (m_batching.mayBatch(m_clock.now()))
        m_pauses.noteChange(change.key.size());
    else
        m_pauses.resume();
}

/// `previous`: the verb that the same command or script has published before this one, if any.
void LockVerifier::handleNotification(const KeyEvent& event, KeyVerb previous)
{
    const SteadyTime now = m_clock.now();
    ChangeHints hints;
    hints.byEvent = true;
    if (isFinal(event.verb)) {
        hints.finalVerb = event.verb;
        m_dropped.remove(event.key);
        if (m_tracker.removeByEvent(event.key, event.verb) == LockTracker::Removal::Doubtful) {
            m_queue.request(event.key, VerifyQueue::Priority::Normal, hints);
        } else {
            m_queue.cancel(event.key);
            probe(event.key);
            Q_EMIT changed();
        }
        return;
    }
    if (!isWorthReading(event))
        return;
    // A structure among data is read only when it gets its TTL, which then stands for the write too.
    const bool completesWrite = event.verb == KeyVerb::ExpireSet && previous == KeyVerb::ElementSet;
    hints.written = completesWrite || event.verb == KeyVerb::Set || event.verb == KeyVerb::Arrived
        || event.verb == KeyVerb::ElementSet;
    hints.writtenAt = hints.written ? now : SteadyTime();
    hints.extended = event.verb == KeyVerb::ExpireSet;
    if (completesWrite)
        hints.writtenType = WrittenType::Structure;
    else if (event.verb == KeyVerb::ElementSet)
        hints.writtenType = WrittenType::Element;
    else if (event.verb == KeyVerb::Set)
        hints.writtenType = WrittenType::String;
    readChanged(event.key, hints);
}

void LockVerifier::handleTouch(const KeyEvent& event, bool heardAll)
{
    ChangeHints hints;
    hints.byEvent = hints.touched = hints.extended = true;
    // Whatever holds it now has got it by this change, unless an earlier one was missed.
    hints.written = heardAll;
    hints.writtenAt = heardAll ? m_clock.now() : SteadyTime();
    readChanged(event.key, hints);
}

void LockVerifier::readChanged(QByteArrayView key, const ChangeHints& hints)
{
    const bool isKnown = m_tracker.knows(key);
    const bool isLikely = isKnown || isLockName(key) || m_triage.familyOf(key) != FamilyId::None;
    const std::optional<VerifyQueue::Priority> priority = isKnown
        ? VerifyQueue::Priority::Normal
        : m_triage.admit(key, hints.writtenType, isLikely, { m_queue, m_budget, m_backlogLimit });
    if (!isLikely && m_batching.isBusy(m_clock.now()) && !m_triage.storesData(key, hints.writtenType))
        m_batching.noteUnknownKey(m_clock.now());
    if (priority)
        m_queue.request(key, *priority, hints);
    else if (isLikely)
        Q_EMIT overloaded();
    else if (hints.byEvent)
        m_dropped.add(key, m_wasNonLock ? DroppedChanges::Name::Known : DroppedChanges::Name::New);
}

bool LockVerifier::isWorthReading(const KeyEvent& event)
{
    if (event.verb != KeyVerb::OtherType && event.verb != KeyVerb::ElementSet && event.verb != KeyVerb::ElementRemoved
        && event.verb != KeyVerb::FieldExpired)
        return true;
    if (m_tracker.knows(event.key) || m_queue.contains(event.key))
        return true;
    // Most structures are no locks. Once that is known of a form, its keys are read only when they get a TTL.
    return event.verb == KeyVerb::ElementSet
        && (isLockName(event.key) || !m_triage.storesData(event.key, WrittenType::Element));
}

void LockVerifier::verifyKeys(const QList<QByteArray>& keys)
{
    if (!m_running)
        return;
    for (const QByteArray& key : keys)
        m_queue.request(key, VerifyQueue::Priority::Urgent, {});
}

void LockVerifier::verifyCreated(const QByteArray& key)
{
    if (!m_running)
        return;
    ChangeHints hints;
    hints.written = !m_tracker.knows(key); // a write to a known lock would count as a renewal
    hints.writtenAt = hints.written ? m_clock.now() : SteadyTime();
    m_queue.request(key, VerifyQueue::Priority::Urgent, hints);
}

void LockVerifier::confirmUnchanged(SteadyTime until) { m_tracker.confirmUnchanged(until, m_queue.unreadChanges()); }

void LockVerifier::verifyMoved(const QByteArray& key, const ChangeHints& hints, bool asking)
{
    if (m_running)
        m_queue.request(key, VerifyQueue::Priority::Normal, hints, asking);
    else if (size_t(m_movedEarly.size()) < m_backlogLimit)
        m_movedEarly.insert(key, { hints, asking });
}

void LockVerifier::handleReading(const KeyReading& reading, const ChangeHints& hints)
{
    m_knownLocks.noteReading(reading.receivedAt);
    if (m_batching.isBusy(reading.receivedAt)
        && !showsOnlyAnnouncedChange(reading, hints, m_tracker.find(reading.sample.key)))
        m_pauses.noteReply();
    if (reading.outcome == KeyReading::Outcome::Failed) {
        const bool linkLost
            = reading.error->kind == ErrorKind::ConnectionLost || reading.error->kind == ErrorKind::Cancelled;
        if (!m_running || linkLost)
            return; // everything will be read again on the next link
        Q_EMIT readFailed(*reading.error); // first, because it dates the last confirmation of this lock too
        m_tracker.markStale(reading.sample.key);
        m_tracker.postpone(reading.sample.key, m_clock.now() + readAgainDelay);
        armDeadlineTimer();
        Q_EMIT changed();
        return;
    }
    if (reading.outcome == KeyReading::Outcome::Elsewhere) {
        m_tracker.postpone(reading.sample.key, m_clock.now() + readAgainDelay);
        armDeadlineTimer();
        Q_EMIT elsewhere(reading.sample.key, *reading.error, hints);
        return;
    }
    // A key of another type, or one that has gone, is no refusal.
    if (reading.error->kind == ErrorKind::Permission
        && (reading.outcome == KeyReading::Outcome::Hidden || !reading.hasValue))
        Q_EMIT refused(*reading.error);
    ChangeHints known = hints;
    known.verbsHeard = m_hearsVerbs;
    if (!m_lossCheck.defer(reading, known))
        applyReading(reading, known);
}

void LockVerifier::applyReading(const KeyReading& reading, const ChangeHints& hints)
{
    m_dropped.remove(reading.sample.key);
    const bool learns = m_follow && m_nonLocks.isHeard();
    const bool isFirstRead = learns && !m_tracker.knows(reading.sample.key);
    const bool imprecise = m_tracker.apply(reading, hints);
    const LockStore::Slot* slot = m_tracker.find(reading.sample.key);
    if (learns && reading.hasEnded) {
        learnFromEndedHold(reading, hints);
    } else if (learns) {
        learnFromReading(reading, hints, slot);
        if (isFirstRead)
            teachTriage(reading, hints, slot && verdictAt(slot->record().confidence) == Verdict::Lock);
    }

    if (slot) {
        m_nonLocks.remove(reading.sample.key);
        if (reading.outcome == KeyReading::Outcome::Present)
            m_polls.observe(slot->record(), reading, hints);
        if (imprecise && m_follow && isImprecise(*slot) && m_queue.backlog() < calmBacklog)
            m_imprecise.note(slot->record().key, std::chrono::microseconds(slot->uncertaintyUs));
    } else if (m_follow) {
        noteNonLock(reading);
    }
    refineDeadlines(reading);
    armDeadlineTimer();
    Q_EMIT changed();
}

void LockVerifier::noteNonLock(const KeyReading& reading)
{
    const KeySample& sample = reading.sample;
    // What another key tells of may change without an event of its own.
    if (sample.hasTellingKey)
        m_triage.requireScan();
    if (reading.outcome == KeyReading::Outcome::Missing || reading.hasEnded || sample.hasTellingKey)
        return m_nonLocks.remove(sample.key);
    if (m_nonLocks.isHeard())
        return m_nonLocks.add(sample.key);

    const LockProspect prospect
        = lockProspectOf(sample, isLockName(sample.key), m_tracker.possible().contains(sample.key));
    // A diagnosis is too short to wait for a key's turn.
    if (m_isEager && prospect != LockProspect::Unlikely)
        m_nonLocks.remove(sample.key);
    else
        m_nonLocks.add(sample.key, prospect);
}

/// `reading` shows how precise a measurement can be at present.
void LockVerifier::refineDeadlines(const KeyReading& reading)
{
    const auto achievable = (reading.receivedAt - reading.sentAt) / 2 + m_queue.serverClock().error();
    while (const std::optional<QByteArray> key = m_imprecise.takeImprovable(achievable)) {
        const LockStore::Slot* slot = m_tracker.find(*key);
        // A routine read may ask only for the key's TTL, which does not measure the deadlines of holders.
        if (slot && isImprecise(*slot))
            m_queue.request(*key, VerifyQueue::Priority::Background,
                mayEndBeforeKey(slot->record()) ? ChangeHints() : m_knownLocks.routineHints());
    }
}

void LockVerifier::armDeadlineTimer()
{
    const std::optional<SteadyTime> next = m_running ? m_tracker.nextDeadline() : std::nullopt;
    if (next == m_armedFor)
        return;
    m_armedFor = next;
    if (!next) {
        m_deadlineTimer.stop();
        return;
    }
    const auto wait = std::chrono::ceil<Milliseconds>(*next - m_clock.now());
    m_deadlineTimer.start(std::clamp<Milliseconds>(wait, 0ms, 24h));
}

void LockVerifier::pokeDueLocks()
{
    m_armedFor.reset();
    const SteadyTime now = m_clock.now();
    while (const std::optional<QByteArray> key = m_tracker.takeDue(now)) {
        // Before the deadline, the question is only whether a renewal is overdue or one of the holders has expired.
        const LockStore::Slot* slot = m_tracker.findSettled(*key);
        const bool isRenewalCheck = slot && !slot->record().extras->holders;
        m_queue.request(
            *key, VerifyQueue::Priority::Urgent, isRenewalCheck ? m_knownLocks.routineHints() : ChangeHints());
    }
    armDeadlineTimer();
    Q_EMIT changed();
}

/// The reads that wait, other than those of a scan and of unlikely locks, which a busy cache would never let end.
size_t LockVerifier::waitingLocks() const
{
    using Priority = VerifyQueue::Priority;
    size_t keys = 0;
    for (const Priority priority :
        { Priority::Urgent, Priority::Normal, Priority::Visible, Priority::Unknown, Priority::Background })
        keys += m_queue.waiting(priority);
    return keys - std::min(keys, m_queue.passBacklog());
}

void LockVerifier::verifyInTurn()
{
    const SteadyTime now = m_clock.now();
    m_knownLocks.requestVisible(now);
    m_polls.sample();
    if (m_tracker.reviewHolds(reviewedPerTurn, longestReviewPerTurn))
        Q_EMIT changed();

    // While polling, the reads of a small table are spread over the turns of a second.
    const bool isHeard = m_nonLocks.isHeard();
    const std::chrono::duration<double> turn = isHeard ? m_turnTimer.intervalAsDuration() : turnInterval;
    const double rate = m_budget.isLimited() ? m_budget.keysPerSecond() : unlimitedRate;
    const int keysPerTurn = std::max(1, int(rate * turn.count()));
    const int enough = isHeard ? keysPerTurn : std::min(keysPerTurn, int(m_tracker.store().size() / 20) + 1);
    if (waitingLocks() <= size_t(keysPerTurn)) // otherwise their changes come first
        m_knownLocks.requestDue(enough, now);

    if (const Milliseconds interval = nextTurnInterval(); interval != m_turnTimer.intervalAsDuration())
        m_turnTimer.start(interval);
}

Milliseconds LockVerifier::nextTurnInterval() const
{
    if (m_tracker.isReviewBehind())
        return turnInterval;
    if (m_nonLocks.isHeard())
        return idleLiveTurnInterval;
    const bool isIdle = m_tracker.store().slotCount() <= reviewedPerTurn && m_queue.backlog() == 0;
    return isIdle ? idleTurnInterval : turnInterval;
}

void LockVerifier::setVisibleLocks(const std::vector<LockId>& ids)
{
    m_knownLocks.setVisible(ids);
    m_waiters.setLocks(ids);
    m_tracker.setCloselyWatched(ids);
}

} // namespace lockscope

#include "moc_lockverifier.cpp"
