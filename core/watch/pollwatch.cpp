// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/pollwatch.h"

#include "base/async/singleshot.h"
#include "locks/lockage.h"
#include "redis/serverfacts.h"
#include "watch/state/lockannotations.h"

#include <QPointer>

#include <algorithm>
#include <array>

// A failed SET NX resets the key's idle time. If that happens three times, at most 25 s apart, while the value and the
// deadline stay the same, the lock is probably polled. Renewals and reads by this or another Lockscope do not count.
// Polling ends with the hold, or after at least 12 s without an access.
//
// A new or renewed lock is checked twice in its first 15 s, or between renewals, at 20 locks per second at most. A lock
// that another client has accessed is checked every 2 to 5 s: at most 1,000 locks, and 100 per second.

namespace lockscope {

namespace {

/// A little less than the verifier's slowest turn.
constexpr auto pollRound = 450ms;
constexpr size_t mostFollowedLocks = 1000;
/// Each result costs a few hundred bytes in the lock's record.
constexpr int mostQuietLocks = 10'000;

struct PollLimits {
    Milliseconds suspectInterval;
    Milliseconds polledInterval;
    int samplesPerRound;
    int earlyChecksPerRound;
};
constexpr PollLimits usualPollLimits { 1900ms, 4900ms, 50, 10 };
constexpr PollLimits eagerPollLimits { 250ms, 900ms, 400, 100 };

/// A new lock is checked at this age and at three times this age.
constexpr Milliseconds firstEarlyCheck = 4s;
/// In less time after a renewal, the idle time cannot show an access.
constexpr Milliseconds earliestCheckAfterRenewal = 1500ms;
constexpr auto activeAge = 25s;
/// A watch that polls for changes reads the value once more within this time after an acquisition or renewal.
constexpr auto secondReadDelay = 3s;
/// One announcement covers the reads of this period.
constexpr auto announceInterval = 50ms;
/// How long before a tick the counters must be known.
constexpr Milliseconds windowLead = announceInterval + 40ms;
/// Short windows fit between other accesses, and long ones catch clients that poll rarely.
constexpr std::array<Milliseconds, 6> windowLengths { 30ms, 180ms, 30ms, 400ms, 30ms, 620ms };
constexpr Milliseconds continuousWindowRest = 140ms;
constexpr auto shortestWindow = 300ms;
constexpr auto disturbanceMemory = 5s;
/// Between renewals that are more frequent, an idle time of the usual precision proves no access.
constexpr Milliseconds frequentRenewal = 2500ms;
constexpr Milliseconds frequentRenewalCheck = 1min;
constexpr auto saveCheckInterval = 2s;
constexpr auto countersRest = 100ms;
constexpr auto baselineAge = 2s;
/// Two accesses could be an operator's commands.
constexpr int accessesUntilPolled = 3;

qint64 callsOfRefCount(QByteArrayView info)
{
    constexpr QByteArrayView field("cmdstat_object|refcount:calls=");
    const qsizetype at = info.indexOf(field);
    const QByteArrayView rest = at < 0 ? QByteArrayView() : info.sliced(at + field.size());
    return qint64(rest.first(std::max<qsizetype>(rest.indexOf(','), 0)).toULongLong() % (1ULL << 62U));
}

bool isPolledLock(const LockRecord& record) { return record.extras->doubts && record.extras->doubts->isPolled(); }

bool isUndecidedLock(const LockRecord& record)
{
    return record.extras->doubts && record.extras->doubts->isPollingUnobserved();
}

Milliseconds renewalPeriodOf(const LockRecord& record)
{
    return Milliseconds(record.extras->rhythm ? record.extras->rhythm->periodMs : 0);
}

bool isRenewedFrequently(const LockRecord& record)
{
    return renewalPeriodOf(record) > 0ms && renewalPeriodOf(record) < frequentRenewal;
}

/// Routine reads cannot show an access between frequent renewals, so such a lock is followed from time to time.
bool isDueBetweenRenewals(const LockRecord& record)
{
    constexpr quint32 firstCheckedRenewal = 5;
    return isRenewedFrequently(record) && record.renewals >= firstCheckedRenewal
        && (record.renewals - firstCheckedRenewal) * renewalPeriodOf(record) % frequentRenewalCheck
        < 2 * frequentRenewal;
}

bool hasIntegerToken(const LockRecord& record)
{
    return record.type == KeyType::String && (!record.hasToken || mayBeSharedInteger(record.token));
}

} // namespace

bool deadlineShowsChanges(const LockRecord& record)
{
    return record.type == KeyType::String && record.hasDeadline() && !record.extras->holders;
}

PollWatch::PollWatch(Connection& connection, const Clock& clock, LockTracker& tracker, VerifyQueue& queue, bool isEager)
    : m_connection(connection)
    , m_clock(clock)
    , m_tracker(tracker)
    , m_queue(queue)
    , m_isEager(isEager)
{
    m_windowTimer.setTimerType(Qt::PreciseTimer);
    setUpSingleShot(m_windowTimer, this, &PollWatch::advanceWindow);
}

void PollWatch::reset()
{
    m_followed.clear();
    m_otherAnnouncements.reset();
    m_hasCounters = true;
    m_isNoTouchOn = m_isInfoRefused = m_isRefCountRefused = m_sharesIntegers = m_isSaving = false;
    if (m_isEager)
        checkForSave();
}

void PollWatch::setServer(bool isNoTouchOn, bool isReplica, const QByteArray& evictionPolicy)
{
    m_isNoTouchOn = isNoTouchOn;
    m_isReplica = isReplica;
    if (std::exchange(m_evictionPolicy, evictionPolicy).endsWith("lfu") && !evictionPolicy.endsWith("lfu"))
        m_queue.retryIdleTime();
}

PollingObstacle PollWatch::obstacle() const
{
    if (m_evictionPolicy.endsWith("lfu") || m_evictionPolicy.endsWith("lrm"))
        return PollingObstacle::EvictionPolicy;
    if (m_queue.isIdleTimeRefused())
        return PollingObstacle::IdleTimeRefused;
    if (m_isReplica)
        return PollingObstacle::Replica;
    if (m_isSaving)
        return PollingObstacle::Save;
    const bool isCrowdedOut = m_disturbedAt - m_pausedAt > disturbanceMemory && isDisturbed(m_clock.now());
    return isCrowdedOut ? PollingObstacle::OtherReader : PollingObstacle::None;
}

bool PollWatch::isDisturbed(SteadyTime now) const
{
    return m_disturbedAt != SteadyTime() && now - m_disturbedAt < disturbanceMemory;
}

bool PollWatch::canObserve(const LockRecord& record) const
{
    if (m_isReplica || m_queue.isIdleTimeRefused() || m_evictionPolicy.endsWith("lrm")
        || verdictAt(record.confidence) != Verdict::Lock
        || m_tracker.registry().family(record.family).storesOtherData())
        return false;
    if (hasIntegerToken(record) && (m_sharesIntegers || m_isRefCountRefused))
        return false;
    // A watch that polls for changes has to read the other locks all the time, be it this watch or another.
    return m_isNoTouchOn || deadlineShowsChanges(record) || (m_routine == Routine::Announced && m_hasCounters);
}

bool PollWatch::isActive(const LockRecord& record) const
{
    const SteadyTime last = record.extras->rhythm ? record.extras->rhythm->lastBeat : record.idleSince();
    return m_clock.now() - last < activeAge;
}

bool PollWatch::mayCheckEarly(const LockRecord& record) const
{
    return isActive(record) || (m_isEager && m_tracker.store().size() <= mostFollowedLocks);
}

bool PollWatch::takeEarlyCheck(const LockStore::Slot& slot, SteadyTime now)
{
    const auto rest = now - slot.verifiedAt;
    if (m_earlyChecks <= 0 || rest < earliestCheckAfterRenewal)
        return false;
    const LockRecord& record = slot.record();
    SteadyTime::duration interval = firstEarlyCheck;
    if (const RenewalRhythm* rhythm = record.extras->rhythm.get())
        interval = rhythm->periodMs == 0 ? firstEarlyCheck / 2
                                         : std::min(firstEarlyCheck, Milliseconds(rhythm->periodMs) * 3 / 5);
    else if (!m_isEager)
        interval = std::max(interval, 2 * (slot.verifiedAt - record.firstSeen));
    if (rest < interval || !mayCheckEarly(record) || follows(record.id) || !canObserve(record))
        return false;
    --m_earlyChecks;
    return true;
}

void PollWatch::observe(const LockRecord& record, const KeyReading& reading, const ChangeHints& hints)
{
    const bool hasTouched = !reading.isUnchanged && !m_isNoTouchOn;
    // When changes are polled, the read that follows a renewal comes too late to pass for a part of the renewal.
    const bool isLate = hints.routine == Routine::Polled && record.firstSeen < reading.receivedAt;
    if (hasTouched && !hints.byEvent && (reading.isRepeat || isLate || (hints.byPass && hints.routine == Routine::No)))
        announceRead(record.key);
    auto found = mayFollow(record.id) ? m_followed.find(record.id.slot) : m_followed.end();
    if (found != m_followed.end() && !recordOf(found->second)) {
        m_followed.erase(found);
        found = m_followed.end();
    }
    if (found == m_followed.end())
        return consider(record, reading);
    Followed& followed = found->second;
    const bool hasChanged = std::exchange(followed.renewals, record.renewals) != record.renewals || hints.byEvent;
    const Milliseconds precision = std::exchange(followed.isInWindow, false)
        ? std::min(idleClock().precisionAt(reading.sentAt), PollEvidence::usualPrecision)
        : PollEvidence::usualPrecision;
    if (hasChanged || hasTouched)
        followed.evidence.noteOwnAccess(reading.receivedAt);
    else if (reading.probedIdleSeconds >= 0 && !followed.awaitsRefCount)
        followed.evidence.noteIdleTime(reading.sentAt, reading.receivedAt, reading.probedIdleSeconds, precision);
    if (followed.evidence.unattributed() && m_clock.now() - m_countedAt >= countersRest)
        readCounters();
}

void PollWatch::announceRead(const QByteArray& key)
{
    const SteadyTime now = m_clock.now();
    if (now - m_announcedAt < announceInterval || m_isNoTouchOn || m_isRefCountRefused || m_queue.isIdleTimeRefused())
        return;
    m_announcedAt = now;
    ++m_ownAnnouncements;
    m_connection.send({ "OBJECT", "REFCOUNT", key }, [self = QPointer(this)](const Result<ReplyView>& reply) {
        if (self && !reply && isRefusal(reply.error()))
            self->m_isRefCountRefused = true;
    });
}

/// Decides whether a lock is worth following.
void PollWatch::consider(const LockRecord& record, const KeyReading& reading)
{
    if (isPolledLock(record)) // on an earlier connection
        return follow(record, reading.receivedAt, false);
    if ((isUndecidedLock(record) || (isDueBetweenRenewals(record) && m_followed.size() < mostFollowedLocks))
        && canObserve(record))
        return follow(record, reading.receivedAt, false);
    const qint64 idle
        = m_isEager ? std::max(reading.probedIdleSeconds, reading.idleSeconds) : reading.probedIdleSeconds;
    if ((idle < 0 && !m_isEager) || !canObserve(record))
        return;
    const bool isRecent = idle >= 0 && std::chrono::seconds(idle) <= PollEvidence::quietTime;
    SteadyTime explained = record.firstSeen + (m_routine == Routine::Polled ? secondReadDelay : 0s);
    if (record.extras->rhythm)
        explained = std::max(explained, record.extras->rhythm->lastBeat);
    const bool hadAccess
        = isRecent && (reading.idleSeconds >= 0 || PollEvidence::isAccessAfter(explained, reading.sentAt, idle));
    const bool isOpen = m_isEager && m_quietLocks < mostQuietLocks
        && !(record.extras->doubts && record.extras->doubts->isPollingKnown);
    if (isOpen && idle >= 0 && !isRecent && !m_isSaving) {
        ++m_quietLocks;
        setPolling(m_tracker.store(), record.id, {}, {}, true);
    } else if ((hadAccess || isOpen) && m_followed.size() < mostFollowedLocks) {
        follow(record, reading.receivedAt, hadAccess);
    }
}

void PollWatch::follow(const LockRecord& record, SteadyTime now, bool hadAccess)
{
    Followed followed { record.id, record.token, record.renewals, PollEvidence(now, hadAccess), isPolledLock(record),
        hasIntegerToken(record) };
    if (followed.wasPolled)
        followed.evidence.assumePolled(record.extras->doubts->polledSince, record.extras->doubts->lastPolled);
    followed.wasPolled = followed.wasPolled || isUndecidedLock(record);
    m_followed.insert_or_assign(record.id.slot, std::move(followed));
    m_followedHint.set(record.id.slot % m_followedHint.size());
    if (hasIntegerToken(record) && canObserve(record))
        askRefCount(record);
    if (now - m_countedAt > baselineAge)
        readCounters();
}

/// All keys with the same small integer may share one object, and with it one idle time.
void PollWatch::askRefCount(const LockRecord& record)
{
    ++m_ownAnnouncements;
    m_connection.send(
        { "OBJECT", "REFCOUNT", record.key }, [self = QPointer(this), id = record.id](const Result<ReplyView>& reply) {
            if (!self)
                return;
            self->m_isRefCountRefused = self->m_isRefCountRefused || (!reply && isRefusal(reply.error()));
            const qint64 references = reply ? reply->toInteger() : 0;
            self->m_sharesIntegers = self->m_sharesIntegers || references > 1;
            const auto found = self->m_followed.find(id.slot);
            if (references == 1 && found != self->m_followed.end() && found->second.id == id)
                found->second.awaitsRefCount = false;
        });
}

void PollWatch::readCounters()
{
    const SteadyTime now = m_clock.now();
    if (m_isCounting || m_isInfoRefused)
        return;
    m_isCounting = true;
    m_countedAt = now;
    m_queue.budget().charge(1);
    m_connection.send({ "INFO", "commandstats" },
        [self = QPointer(this), now, own = m_ownAnnouncements](const Result<ReplyView>& reply) {
            if (self)
                self->receiveCounters(reply, now, own);
        });
}

void PollWatch::receiveCounters(const Result<ReplyView>& reply, SteadyTime sentAt, qint64 ownAnnouncements)
{
    m_isCounting = false;
    if (!reply) {
        m_isInfoRefused = isRefusal(reply.error());
        m_hasCounters = m_hasCounters && !m_isInfoRefused;
        return;
    }
    // Before Redis 7.0, all subcommands share one counter.
    m_hasCounters = reply->bytes().contains("cmdstat_") && !reply->bytes().contains("cmdstat_object:");
    const qint64 others = callsOfRefCount(reply->bytes()) - ownAnnouncements;
    const std::optional<qint64> before = std::exchange(m_otherAnnouncements, others);
    const SteadyTime now = m_clock.now();
    if (!isDisturbed(now) || (before == others && now - m_undisturbedSince >= shortestWindow))
        m_pausedAt = now;
    if (before != others)
        m_undisturbedSince = now;
    if (before && before != others)
        m_disturbedAt = now;
    attribute(sentAt);
}

/// The server does not update idle times while a child process runs, so every lock seems to fall silent.
void PollWatch::checkForSave()
{
    if (m_isInfoRefused)
        return;
    m_saveCheckedAt = m_clock.now();
    m_queue.budget().charge(1);
    m_connection.send({ "INFO", "persistence" }, [self = QPointer(this)](const Result<ReplyView>& reply) {
        if (!self)
            return;
        self->m_isInfoRefused = self->m_isInfoRefused || (!reply && isRefusal(reply.error()));
        self->m_hasCounters = self->m_hasCounters && !self->m_isInfoRefused;
        const auto isSet = [&reply](const char* field) { return reply && infoNumber(reply->bytes(), field) > 0; };
        const bool wasSaving = std::exchange(self->m_isSaving,
            isSet("rdb_bgsave_in_progress") || isSet("aof_rewrite_in_progress") || isSet("module_fork_in_progress"));
        if (!wasSaving && !self->m_isSaving)
            return;
        for (auto& [slot, followed] : self->m_followed)
            followed.evidence.noteUnobservedUntil(self->m_clock.now());
    });
}

void PollWatch::attribute(SteadyTime countedAt)
{
    // Without counters, the single read of a Lockscope that starts cannot be told from a waiter's.
    const int needed = accessesUntilPolled + (m_hasCounters || m_isNoTouchOn ? 0 : 1);
    for (auto& [slot, followed] : m_followed) {
        const std::optional<PollEvidence::Access>& access = followed.evidence.unattributed();
        const LockRecord* record = access && access->seenAt <= countedAt ? recordOf(followed) : nullptr;
        if (!record || !canObserve(*record))
            continue;
        const bool mayBeLockscope = m_hasCounters
            ? access->earliest < m_undisturbedSince + announceInterval
            : !m_isNoTouchOn && access->earliest < followed.evidence.ownAccess() + secondReadDelay;
        followed.evidence.attribute(mayBeLockscope, needed);
        publish(followed, *record);
    }
}

const LockRecord* PollWatch::recordOf(const Followed& followed)
{
    const LockStore::Slot* slot = m_tracker.store().find(followed.id);
    return slot && m_tracker.owns(*slot) && slot->record().token == followed.token ? &slot->record() : nullptr;
}

void PollWatch::publish(Followed& followed, const LockRecord& record)
{
    const PollEvidence& evidence = followed.evidence;
    const LockDoubts* before = record.extras->doubts.get();
    followed.wasPolled = followed.wasPolled || evidence.isPolled();
    bool isNews = false;
    if (evidence.isPolled()) {
        isNews = setPolling(m_tracker.store(), followed.id, evidence.firstAccess(), evidence.lastAccess(), true);
    } else if (evidence.isQuiet() && (m_isEager || followed.wasPolled)) {
        m_quietLocks += before && before->isPollingKnown ? 0 : 1;
        isNews = setPolling(m_tracker.store(), followed.id, {}, {}, true);
    } else if (isPolledLock(record)) {
        isNews = setPolling(m_tracker.store(), followed.id, {}, before->lastPolled, false);
    }
    if (isNews)
        Q_EMIT changed();
}

Milliseconds PollWatch::sampleInterval(const PollEvidence& evidence, SteadyTime now) const
{
    const PollLimits& limits = m_isEager ? eagerPollLimits : usualPollLimits;
    const bool isConfirmed = evidence.isPolled() && now - evidence.lastAccess() < PollEvidence::quietTime;
    return isConfirmed ? limits.polledInterval : limits.suspectInterval;
}

void PollWatch::requestSample(const LockRecord& record)
{
    m_nextSlot = record.id.slot + 1;
    ChangeHints hints;
    hints.routine = m_routine;
    m_queue.request(record.key, VerifyQueue::Priority::Visible, hints);
}

bool PollWatch::review(Followed& followed, SteadyTime now, int& allowance)
{
    const LockRecord* record = recordOf(followed);
    if (!record)
        return false;
    if (!canObserve(*record)) {
        if (isPolledLock(*record)
            && setPolling(m_tracker.store(), followed.id, {}, record->extras->doubts->lastPolled, false))
            Q_EMIT changed();
        return false;
    }
    PollEvidence& evidence = followed.evidence;
    const Milliseconds interval = sampleInterval(evidence, now);
    // A sample says most when it is taken just before the next renewal.
    const Milliseconds rest = renewalPeriodOf(*record) == 0ms
        ? std::min(interval, earliestCheckAfterRenewal)
        : std::clamp<Milliseconds>(
            renewalPeriodOf(*record) - 600ms, earliestCheckAfterRenewal, std::max(interval, earliestCheckAfterRenewal));
    if (needsWindow(followed, *record, now)) {
        m_wantsWindow = true;
    } else if (allowance > 0 && now - evidence.sampledAt() >= interval && now - evidence.ownAccess() >= rest) {
        --allowance;
        requestSample(*record);
    }
    evidence.expire(now);
    publish(followed, *record);
    // Publishing may have replaced the record.
    record = recordOf(followed);
    return record && (!evidence.isExhausted(now) || isUndecidedLock(*record));
}

bool PollWatch::needsWindow(const Followed& followed, const LockRecord& record, SteadyTime now) const
{
    const bool isStarved = now - followed.evidence.sampledAt() > PollEvidence::quietTime;
    return (isDisturbed(now) || isRenewedFrequently(record) || isStarved) && m_queue.serverClock().offset();
}

IdleClock PollWatch::idleClock() const
{
    const ServerClock& server = m_queue.serverClock();
    const SteadyTime now = m_clock.now();
    return { now, server.msAt(now), std::chrono::ceil<Milliseconds>(server.error()) };
}

/// Reads the counters just before a tick of the idle clock, and the idle times soon after it. An eager watch that is
/// disturbed fills the whole second with windows instead, which also catches clients that poll once a second.
void PollWatch::advanceWindow()
{
    const bool isContinuous = m_isEager && isDisturbed(m_clock.now());
    if (std::exchange(m_isWindowOpen, false)) {
        sampleInWindow();
        if (m_wantsWindow)
            m_windowTimer.start(
                isContinuous ? continuousWindowRest : idleClock().untilBeforeTick(m_clock.now(), windowLead));
        return;
    }
    if (isDisturbed(m_clock.now()))
        readCounters();
    m_isWindowOpen = true;
    const Milliseconds length = windowLengths[m_windows++ % windowLengths.size()];
    m_windowTimer.start(isContinuous ? windowLead : idleClock().untilAfterTick(windowLead) + length);
}

void PollWatch::sampleInWindow()
{
    const SteadyTime now = m_clock.now();
    int allowance = sampleAllowance();
    auto next = m_followed.lower_bound(m_nextSlot);
    for (size_t left = m_followed.size(); left > 0 && allowance > 0; --left, ++next) {
        if (next == m_followed.end())
            next = m_followed.begin();
        Followed& followed = next->second;
        const PollEvidence& evidence = followed.evidence;
        const LockRecord* record = recordOf(followed);
        if (!record || !needsWindow(followed, *record, now)
            || (evidence.isPolled() && now - evidence.lastAccess() < sampleInterval(evidence, now)))
            continue;
        --allowance;
        followed.isInWindow = true;
        requestSample(*record);
    }
}

/// At most a quarter of the budget.
int PollWatch::budgetShare() const
{
    const LoadBudget& budget = m_queue.budget();
    return budget.isLimited() ? std::max(1, int(budget.keysPerSecond() / 8)) : std::numeric_limits<int>::max();
}

/// Nothing while the previous samples are still waiting.
int PollWatch::sampleAllowance() const
{
    return std::min((m_isEager ? eagerPollLimits : usualPollLimits).samplesPerRound, budgetShare())
        - int(m_queue.waiting(VerifyQueue::Priority::Visible));
}

void PollWatch::sample()
{
    const SteadyTime now = m_clock.now();
    if (now - m_sampledAt < pollRound)
        return;
    m_sampledAt = now;
    int allowance = sampleAllowance();
    m_earlyChecks = std::min((m_isEager ? eagerPollLimits : usualPollLimits).earlyChecksPerRound, budgetShare());
    m_wantsWindow = false;
    bool isUnattributed = false;
    bool mayBeSaving = m_isEager || m_isSaving;
    auto next = m_followed.lower_bound(m_nextSlot);
    for (size_t left = m_followed.size(); left > 0; --left) {
        if (next == m_followed.end())
            next = m_followed.begin();
        const PollEvidence& evidence = next->second.evidence;
        isUnattributed = isUnattributed || evidence.unattributed();
        mayBeSaving
            = mayBeSaving || (next->second.wasPolled && now - evidence.lastAccess() > PollEvidence::quietTime / 2);
        next = review(next->second, now, allowance) ? std::next(next) : m_followed.erase(next);
    }
    m_followedHint.reset();
    for (const auto& [slot, followed] : m_followed)
        m_followedHint.set(slot % m_followedHint.size());
    if (m_isInfoRefused)
        attribute(now);
    else if (isUnattributed || (m_isEager && (!m_followed.empty() || !m_otherAnnouncements)))
        readCounters();
    if (mayBeSaving && now - m_saveCheckedAt >= saveCheckInterval)
        checkForSave();
    if (m_wantsWindow && !m_windowTimer.isActive()) {
        m_isWindowOpen = false;
        m_windowTimer.start(idleClock().untilBeforeTick(now, windowLead));
    }
    if (const PollingObstacle current = obstacle(); std::exchange(m_reportedObstacle, current) != current)
        Q_EMIT obstacleChanged();
}

} // namespace lockscope

#include "moc_pollwatch.cpp"
