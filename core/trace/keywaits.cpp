// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keywaits.h"

#include <algorithm>
#include <unordered_set>

namespace lockscope {

namespace {

constexpr size_t mostWaitEntries = 16'384;
/// Well below the shortest default of a lock library (5 ms), even with timer jitter.
constexpr qint64 fastRetryUs = 4500;
/// Exponential backoff starts fast, so the first retries against each holder do not count.
constexpr qint64 freeRetries = 10;
constexpr qint64 leastFastRetries = 50;
constexpr qint64 sameTimestampUs = 20 * traceMillisecond;
constexpr qint64 leastObserverReads = 3;
/// How long a client that has asked twice in a row is taken to sleep until a notification.
constexpr qint64 presumedSleepUs = 30 * traceSecond;
/// The slowest retries that show waiting even without a repeated token.
constexpr qint64 slowestPromptRetryUs = 2 * traceSecond;
/// A waiter whose entry was dropped has shown itself again after this long.
constexpr qint64 droppedWaiterUs = 60 * traceSecond;

/// A subscriber asks for the lock, subscribes, and asks again within this.
constexpr qint64 longestSubscribingUs = 100 * traceMillisecond;
/// A loop that asks for a lock this often has no time for work that depends on the outcome.
constexpr qint64 slowestTightLoopUs = 25 * traceMillisecond;

/// Whether a table entry is that of a client that has shown that it will return.
template <typename Entry> bool isEstablishedWaiter(const Entry& entry, qint64 nowUs)
{
    if constexpr (std::is_same_v<Entry, TracedWait>)
        return entry.parkedUntilUs > nowUs || (entry.attempts > 1 && entry.isRetrying(nowUs));
    else if constexpr (std::is_same_v<Entry, TokenTrail>)
        return entry.isRetrying(nowUs);
    else
        return false;
}

void endTracedWait(TracedWait& wait)
{
    wait.attempts = 0;
    wait.sleeps = false;
    wait.parkedUntilUs = 0;
    wait.parkedOn.reset();
    wait.style = TracedWaiter::Style::Polling;
}

quint64 connectionId(const PeerRef& peer) { return traceHash(traceView(peer->address)); }

quint64 trailId(const PeerRef& peer, const TokenFacts& token)
{
    return token.isDistinct ? token.id : connectionId(peer);
}

quint64 askerId(const PeerRef& peer, const TokenFacts& token)
{
    return token.owner != 0 ? token.owner : connectionId(peer);
}

/// Whether the connection has only repeated a few commands on the same few keys since its previous attempt, ending
/// with a read. A connection that serves requests keeps using new keys, and a worker takes another job from its queue.
bool repeatsOneRound(const TracedWait& wait, const TracePeer& peer)
{
    constexpr quint64 mostCommands = 8;
    return wait.peers.latest().get() == &peer && peer.workCount - wait.workCount <= mostCommands
        && peer.lastNewKeyUs < wait.lastUs && peer.lastPolledUs >= peer.lastWorkUs;
}

/// Whether the threads of a client offer nothing that tells them apart.
bool isTokenless(const TokenFacts& token) { return !token.isUnique && token.owner == 0; }

WaitProof proofOfRetries(const TracedWait& wait)
{
    if (wait.token.owner != 0)
        return WaitProof::Token;
    return wait.token.isUnique && wait.token.isGenerated ? WaitProof::NewTokens : WaitProof::Rhythm;
}

void describeAttempt(TracedWait& wait, const LockEffect& effect, const TokenFacts& token, bool isAmbiguous)
{
    wait.token = token;
    wait.leaseUs = effect.leaseUs();
    wait.ttlArgument = effect.ttlArgument;
    wait.isAmbiguous = isAmbiguous;
    wait.readsTtl = effect.readsTtl;
}

/// Whether a client that found the key free has stopped reading it, so that it had waited for this moment.
bool hasProceeded(const TracedWait& poll, qint64 nowUs)
{
    return poll.endedReads >= leastObserverReads && !poll.isObserver && poll.ignoredChances == 0
        && poll.span.pauseUs <= slowestTightPollUs
        && nowUs - poll.freeUs > std::max(longestPollingPauseUs, 3 * poll.span.pauseUs);
}

} // namespace

bool TracedWait::isRetrying(qint64 nowUs) const
{
    // The factor for the longest gap allows for exponential backoff.
    return attempts > 0 && nowUs - lastUs <= std::max({ 2 * traceSecond, 3 * intervalUs(), longestGapUs * 5 / 2 });
}

bool TracedWait::isPrompt() const { return attempts >= 3 && intervalUs() <= slowestPromptRetryUs; }

bool TracedWait::showsWaiting() const
{
    // The other commands on a connection say nothing about a thread that the token names.
    return repeatsUniqueToken || (isPrompt() && (token.owner != 0 || doesLittleElse()));
}

bool TracedWait::hasMissedWakeup(qint64 freeSinceUs, qint64 nowUs, qint64 patienceUs) const
{
    if (!parkedOn || parkedUntilUs <= nowUs || lastUs > freeSinceUs || nowUs - freeSinceUs <= patienceUs)
        return false;
    // A client that waits for another client's result, and not for the lock, stays subscribed too.
    return style == TracedWaiter::Style::Blocked ? parkedOn->lastWorkUs <= freeSinceUs : readsTtl;
}

bool TokenTrail::isRetrying(qint64 nowUs) const
{
    return token.isUnique && longestGapUs > 0 && nowUs - lastUs <= std::max(2 * traceSecond, longestGapUs * 5 / 2);
}

/// Drops old entries first, then lets the table grow, and finally keeps a sample. A table that dropped its oldest
/// entries instead would never see a second attempt from any of a large number of waiters.
template <typename Entries> void KeyWaits::makeRoom(Entries& table, qint64 nowUs)
{
    if (table.size() < m_capacity)
        return;
    const auto isCrowded = [&] { return table.size() > m_capacity * 3 / 4; };
    std::erase_if(table, [nowUs](const auto& entry) {
        return nowUs - entry.second.lastUs > slowestTracedRetryUs && !isEstablishedWaiter(entry.second, nowUs);
    });
    if (isCrowded() && m_capacity < mostWaitEntries) {
        m_capacity *= 2;
        return;
    }
    m_droppedUs = nowUs;
    for (bool sparesWaiters = true; isCrowded(); sparesWaiters = false) {
        size_t position = 0;
        std::erase_if(table, [&](const auto& entry) {
            return ++position % 3 == 0 && !(sparesWaiters && isEstablishedWaiter(entry.second, nowUs));
        });
    }
}

bool KeyWaits::mayHaveMoreWaiters(qint64 nowUs) const
{
    return m_hasSharedTokens || (m_droppedUs != 0 && nowUs - m_droppedUs < droppedWaiterUs);
}

void KeyWaits::noteHandover()
{
    ++m_generation;
    m_refusalsOnHold = 0;
}

void KeyWaits::addRefusals(quint64 clientId, qint64 count)
{
    m_failedAttempts += count;
    m_tally.addRefusals(clientId, count);
}

void KeyWaits::retractFailure(std::optional<quint64> clientId)
{
    m_failedAttempts = std::max<qint64>(m_failedAttempts - 1, 0);
    m_refusalsOnHold = std::max<qint64>(m_refusalsOnHold - 1, 0);
    m_tally.retractRefusals(1, clientId);
}

void KeyWaits::retractRefusalsOnHold()
{
    m_tally.retractRefusals(m_refusalsOnHold);
    m_failedAttempts = std::max<qint64>(m_failedAttempts - std::exchange(m_refusalsOnHold, 0), 0);
    m_waits.clear();
    m_trails.clear();
    if (m_failedAttempts == 0)
        m_tally.clearWaits();
}

void KeyWaits::extendTrail(TokenTrail& trail, const LockEffect& effect) const
{
    const qint64 gapUs = effect.timeUs - trail.lastUs;
    const bool isNewRequest = trail.count == 0 || (!isForCurrentHold(trail) && gapUs > slowestTracedRetryUs);
    trail.retries = isNewRequest ? 0 : trail.retries + 1;
    trail.span = isNewRequest ? WaitSpan::from(effect.timeUs) : trail.span;
    trail.sinceUs = isNewRequest ? effect.timeUs : trail.sinceUs;
    trail.longestGapUs = isNewRequest ? 0 : std::max<qint64>({ trail.longestGapUs, gapUs, 1 });
    // Tasks that write the current time have equal tokens if they retry together.
    if (!trail.token.isGenerated && effect.timeUs - trail.sinceUs < sameTimestampUs)
        trail.longestGapUs = 0;
    ++trail.count;
    trail.generation = m_generation;
    trail.lastUs = effect.timeUs;
    trail.expiresUs = effect.expiresUs;
}

TokenTrail& KeyWaits::trailOf(const PeerRef& peer, const TokenFacts& token, qint64 nowUs)
{
    makeRoom(m_trails, nowUs);
    const auto [entry, isNew] = m_trails.try_emplace(trailId(peer, token));
    TokenTrail& trail = entry->second;
    // A token stays with the waiter of its first connection when a pool moves it to another.
    if (isNew || !isSameHost(trail.peers.latest(), peer)) {
        m_hasConstantToken = m_hasConstantToken || (!isNew && !token.isGenerated);
        trail = {};
        trail.waitId = askerId(peer, token);
        trail.lastUs = nowUs;
    }
    trail.peers.add(peer);
    return trail;
}

void KeyWaits::addAttempt(TracedWait& wait, const LockEffect& effect, bool isSameRequest) const
{
    const qint64 gapUs = effect.timeUs - wait.lastUs;
    const bool isSameHold = isForCurrentHold(wait);
    if (wait.attempts == 0 || (!isSameRequest && !isSameHold && gapUs > 2 * traceSecond)) {
        wait.attempts = wait.attemptsOnHold = wait.longestGapUs = wait.lastGapUs = wait.otherCommands = 0;
        wait.shortestGapUs = traceNever;
        wait.sinceUs = effect.timeUs;
        wait.span = WaitSpan::from(effect.timeUs);
        wait.peers = {};
    } else {
        wait.longestGapUs = std::max(wait.longestGapUs, gapUs);
        wait.shortestGapUs = std::min(wait.shortestGapUs, gapUs);
        wait.lastGapUs = gapUs;
        // The count of another connection cannot be compared. Reading another lock does not count as work.
        const auto work = wait.peers.latest() == effect.peer() ? qint64(effect.peer()->workCount - wait.workCount)
                                                               : qint64(effect.peer()->lastWorkUs > wait.lastUs);
        const bool readsOtherKeys = wait.onlyReads && effect.peer()->lastPolledKey != effect.keyId;
        // A connection that asks for one key after another, each time with a new token, serves separate requests.
        const bool asksForOtherKeys = effect.kind == LockEffect::Kind::Attempt && !effect.isAtomic && !effect.isOnMember
            && !isSameRequest && wait.token.isUnique && effect.peer()->lastRequestedKey != effect.keyId;
        // A client that waits for the holder's result reads that result and the lock in turn.
        const bool awaitsResult = readsOtherKeys && work == 1 && effect.peer()->lastPolledKey == wait.otherKey
            && effect.peer()->lastPolledUs > wait.lastUs && gapUs <= slowestTightPollUs;
        const bool spins = !wait.onlyReads && !asksForOtherKeys && gapUs <= slowestTightLoopUs
            && repeatsOneRound(wait, *effect.peer());
        if (!awaitsResult && !spins)
            wait.otherCommands += std::max<qint64>(work, readsOtherKeys || asksForOtherKeys ? 1 : 0);
    }
    wait.otherKey = effect.peer()->lastPolledKey;
    ++wait.attempts;
    wait.attemptsOnHold = isSameHold ? wait.attemptsOnHold + 1 : 1;
    wait.peers.add(effect.peer());
    wait.lastUs = effect.timeUs;
    wait.generation = m_generation;
    wait.workCount = effect.peer()->workCount;
}

/// Call this before `wait` and `trail` record the request. `trail` may be null.
void KeyWaits::noteReturn(
    RetryHabit& habit, TracedWait& wait, const TokenTrail* trail, const TokenFacts& token, qint64 nowUs)
{
    const bool isByToken = token.isUnique && trail && trail->count > 0;
    if (wait.sleeps || (!isByToken && wait.attempts == 0))
        return;

    const qint64 pauseUs = nowUs - (isByToken ? trail->lastUs : wait.lastUs);
    habit.noteReturn({ .pauseUs = pauseUs,
        .previousPauseUs = std::exchange(wait.pauseUs, pauseUs),
        .repeatsUniqueToken = isByToken && (token.isGenerated || pauseUs >= sameTimestampUs),
        .hasNewUniqueToken = token.isUnique && !isByToken,
        .namesThread = token.owner != 0,
        .followsHandover = !isForCurrentHold(wait),
        .followsRelease = nowUs - m_releasedUs < traceReactionUs });
}

bool KeyWaits::Retry::completesPair() const
{
    return isSameHold && pauseUs < longestSubscribingUs
        && previousPauseUs > std::max(longestSubscribingUs, 10 * pauseUs);
}

/// A thread that shares its subscription gives up without a command. Only when it asks twice in a row again does it
/// show that the earlier of the two attempts began a new wait, so each pause is counted one attempt late.
void KeyWaits::countSleep(TracedWait& wait, const Retry& retry)
{
    const qint64 previousUs = retry.timeUs - retry.pauseUs;
    const bool asksAgain = wait.attempts > 2 && retry.completesPair();
    if (asksAgain) {
        m_tally.addAbandonedWait(wait.clientId, wait.span, previousUs);
        wait.span = WaitSpan::from(previousUs);
    }

    // One hold that keeps refusing the thread blocks it, however often the thread starts again.
    if (asksAgain && wait.attemptsOnHold == 2) {
        wait.sinceUs = previousUs;
        wait.attempts = 2;
        wait.longestGapUs = retry.pauseUs;
        wait.parkedUntilUs = std::max(wait.parkedUntilUs, retry.timeUs + presumedSleepUs);
    }
    m_tally.addWait(wait.clientId, WaitProof::Presence, wait.span, previousUs);
}

/// Whether the earlier attempts of a polling connection belong to another wait than its attempt at that time.
bool KeyWaits::hasGivenUp(const TracedWait& wait, qint64 nowUs)
{
    // A pool moves a thread to another connection, on which the thread may have acquired the lock.
    const RetryHabit& habit = m_tally.client(wait.clientId).habit;
    const bool mayBeServed = wait.token.owner == 0 && habit.acquiredUs() > wait.span.lastUs
        && nowUs - wait.span.lastUs > std::max(traceReactionUs, 3 * habit.pauseUs());
    return mayBeServed || wait.span.hasLapsed(nowUs);
}

/// Call this after `wait` and `trail` have recorded the refusal.
void KeyWaits::countRetry(TracedWait& wait, TokenTrail& trail, const Retry& retry)
{
    const qint64 nowUs = retry.timeUs;

    // Threads that share a connection share its wait, so their tokens are the better measure.
    if (trail.isRetrying(nowUs)) {
        const bool mayBeNewRequest = m_tally.client(wait.clientId).habit.reusesTokens() && !wait.sleeps
            && trail.span.retries > 2 && trail.span.hasLapsed(nowUs);
        if (mayBeNewRequest) {
            trail.span = WaitSpan::from(nowUs);
        } else {
            trail.span.noteRetry(nowUs);
            m_tally.addWait(wait.clientId, wait.sleeps ? WaitProof::Presence : WaitProof::Token, trail.span, nowUs);
        }
        wait.span.countedUs = nowUs;
        return;
    }

    if (wait.attempts == 1)
        return;
    if (wait.sleeps && wait.token.owner != 0) {
        countSleep(wait, retry);
    } else if (retry.wasParked) {
        m_tally.addWait(wait.clientId, WaitProof::Presence, wait.span, nowUs);
    } else if (hasGivenUp(wait, nowUs)) {
        wait.span = WaitSpan::from(nowUs);
        return;
    } else if (!wait.repeatsUniqueToken && wait.showsWaiting()) {
        m_tally.addWait(wait.clientId, proofOfRetries(wait), wait.span, nowUs);
    }
    wait.span.noteRetry(nowUs);
}

KeyWaits::Failure KeyWaits::noteFailure(
    const LockEffect& effect, const TokenFacts& token, bool isStateKnown, bool isAmbiguous)
{
    const PeerRef& peer = effect.peer();
    const qint64 nowUs = effect.timeUs;
    TokenTrail& trail = trailOf(peer, token, nowUs);
    makeRoom(m_waits, nowUs);
    TracedWait& wait = m_waits[trail.waitId];
    wait.clientId = trail.clientId = m_tally.admit(peer);
    TalliedClient& client = m_tally.client(wait.clientId);

    const bool isSameRequest = token.isDistinct && trail.count > 0;
    if (isSameRequest && wait.attempts > 0 && wait.token.id != token.id && wait.peers.latest() == peer)
        peer->isShared = true;
    Failure failure;
    trail.token = token;
    measureRetry(wait, trail, effect, failure);
    if (token.isDistinct && !isSameRequest)
        measureRhythm(peer->host, nowUs);
    client.habit.noteRequest(trail.waitId, token, nowUs);
    noteReturn(client.habit, wait, &trail, token, nowUs);

    const Retry retry { nowUs, nowUs - wait.lastUs, wait.lastGapUs, isForCurrentHold(wait),
        wait.parkedUntilUs > nowUs };
    const bool wasAsleep = wait.attempts == 1 || wait.lastGapUs > slowestPromptRetryUs;
    if (!trail.token.isUnique && nowUs - trail.lastUs > slowestTracedRetryUs && hasDeparted(trail, nowUs))
        m_departures.add(trail.lastUs - trail.sinceUs);
    // A client that skips its turn stays a waiter of a hold that keeps refusing it.
    if (!retry.isSameHold && !wait.sleeps && retry.pauseUs >= longestPollingPauseUs && client.skipsTurns())
        wait.attempts = 0;

    wait.onlyReads = effect.isRead() && effect.verb != MonitorVerb::Script;
    addAttempt(wait, effect, isSameRequest);
    extendTrail(trail, effect);
    wait.hasAskedTwice = wasAsleep && trail.isRetrying(nowUs) && effect.isAtomic && retry.pauseUs < traceSecond / 4;
    presumeSleep(wait, effect, retry);
    describeAttempt(wait, effect, token, isAmbiguous);
    wait.repeatsToken = wait.attempts > 1 && (wait.repeatsToken || isSameRequest);
    wait.repeatsUniqueToken = wait.attempts > 1 && (wait.repeatsUniqueToken || trail.isRetrying(nowUs));

    countRetry(wait, trail, retry);
    adoptReads(effect, wait);
    if (isTokenless(token) && !isAmbiguous && !client.habit.repeatsTokens())
        m_tally.addJointRefusal(wait.clientId, *peer, nowUs);

    trail.isAmbiguous = isAmbiguous && (trail.count == 1 || trail.isAmbiguous);
    trail.mayHaveAcquired = !isStateKnown && token.isDistinct && effect.kind == LockEffect::Kind::Attempt;
    const qint64 refusals = isAmbiguous && wait.attempts == 1 ? 0 : 1;
    addRefusals(wait.clientId, refusals);
    m_refusalsOnHold += refusals;
    failure.repeatsUniqueToken = token.isGenerated && trail.count >= 3 && !isAmbiguous;
    return failure;
}

void KeyWaits::presumeSleep(TracedWait& wait, const LockEffect& effect, const Retry& retry)
{
    // Redisson asks, subscribes unless another thread already has, asks again, and then sleeps.
    if (effect.readsTtl && wait.attempts == 2 && retry.pauseUs < longestSubscribingUs && !wait.parkedOn) {
        wait.parkedUntilUs = retry.timeUs + presumedSleepUs;
        wait.sleeps = true;
    } else if (wait.style != TracedWaiter::Style::Subscribed) {
        wait.parkedUntilUs = 0;
    }

    // The thread's earlier attempts may belong to a wait that began before the trace.
    wait.sleeps = wait.sleeps || (effect.readsTtl && wait.attempts > 2 && retry.completesPair());

    // A poller that reads the TTL begins in the same way, but keeps its pace.
    const bool keepsPace = wait.attempts == 3 && retry.previousPauseUs >= fastRetryUs
        && 4 * std::abs(retry.pauseUs - retry.previousPauseUs) < retry.pauseUs;
    if (!wait.parkedOn && (keepsPace || wait.attempts == 1))
        wait.sleeps = false;
}

/// The connection's earlier reads have turned out to be attempts, so its wait began with them.
void KeyWaits::adoptReads(const LockEffect& effect, TracedWait& wait)
{
    const bool isLook = effect.isRead() || effect.isAcquiringScript;
    const auto found = isLook && !m_polls.empty() ? m_polls.find(connectionId(effect.peer())) : m_polls.end();
    if (found == m_polls.end())
        return;

    TracedWait& poll = found->second;
    poll.freeUs = poll.endedReads = 0;
    if (poll.attempts == 0 || poll.scriptId != effect.scriptId)
        return;

    const bool isOneWait = wait.attempts == 1 && poll.doesLittleElse() && !poll.span.hasLapsed(effect.timeUs);
    addRefusals(wait.clientId, std::exchange(poll.attempts, 0));
    if (isOneWait) {
        wait.span = poll.span;
        wait.span.noteRetry(effect.timeUs);
        wait.sinceUs = poll.span.sinceUs;
        wait.attempts += poll.span.retries + 1;
    }
}

bool KeyWaits::isAttempt(const LockEffect& look, bool mayBeHolder)
{
    if (look.verb == MonitorVerb::Script)
        return look.isAcquiringScript;

    const auto client = m_tally.clients().find(look.peer()->clientId());
    if (client == m_tally.clients().end() || !client->second.habit.triesByLooking(look.verb))
        return false;

    // A holder checks its token once, and a waiter keeps reading.
    const auto poll = m_polls.find(connectionId(look.peer()));
    const auto wait = m_waits.find(connectionId(look.peer()));
    const bool keepsReading
        = (poll != m_polls.end() && poll->second.attempts > 1) || (wait != m_waits.end() && wait->second.attempts > 0);
    return !m_observers.contains(look.peer()) && (!mayBeHolder || keepsReading);
}

void KeyWaits::noteWrite(const LockEffect& effect)
{
    // Without any read of the key, no client looks before it writes.
    if (!m_hasPolls)
        return;

    const PeerRef& peer = effect.peer();
    const auto found = m_polls.find(connectionId(peer));
    TracedWait* poll = found != m_polls.end() ? &found->second : nullptr;
    const quint64 clientId = m_tally.admit(peer);

    // On a slow link, the write follows a round trip later, which is still a small part of the polling interval.
    const qint64 patienceUs = std::clamp(poll ? poll->span.pauseUs / 3 : 0, traceReactionUs, longestPollingPauseUs);
    const bool followsLook = m_tally.client(clientId).habit.noteWrite(effect.timeUs, patienceUs);
    if (!poll)
        return;

    const bool isSameScript = effect.scriptId != 0 && poll->scriptId == effect.scriptId
        && effect.kind == LockEffect::Kind::Grant && !poll->span.hasLapsed(effect.timeUs);
    const bool wasLooking = followsLook && !poll->isObserver && effect.timeUs - poll->freeUs <= patienceUs;
    const qint64 reads = isSameScript ? poll->attempts : (wasLooking ? poll->endedReads : 0);
    if (reads == 0)
        return;

    poll->attempts = poll->endedReads = 0;
    addRefusals(clientId, reads);
    const auto wait = m_waits.find(connectionId(peer));
    if (wait == m_waits.end() || wait->second.attempts == 0)
        m_tally.addWait(clientId, WaitProof::Rhythm, poll->span, effect.timeUs);
}

void KeyWaits::noteInspection(const PeerRef& peer)
{
    // The set holds only the latest few connections, so a connection that has a poll is also marked there.
    m_observers.add(peer);
    if (const auto found = m_polls.find(connectionId(peer)); found != m_polls.end())
        found->second.isObserver = true;
}

/// The client reads again after it has found the key free. It has either proceeded meanwhile, or only watches the key.
void KeyWaits::noteEndOfReading(TracedWait& poll, const LockEffect& effect)
{
    const bool hasAsked = m_tally.client(poll.clientId).habit.writtenUs() > poll.freeUs;
    if (!hasAsked && hasProceeded(poll, effect.timeUs))
        m_tally.addWait(poll.clientId, WaitProof::Presence, poll.span, poll.freeUs);
    else if (!hasAsked && poll.endedReads > 0 && poll.workCount == effect.peer()->workCount)
        ++poll.ignoredChances;

    poll.isObserver = poll.isObserver || poll.ignoredChances > 1;
    poll.freeUs = poll.endedReads = 0;
}

void KeyWaits::notePoll(const LockEffect& effect, bool isHeld)
{
    const PeerRef& peer = effect.peer();
    if (peer->isAnonymous)
        return;
    makeRoom(m_polls, effect.timeUs);
    TracedWait& poll = m_polls[connectionId(peer)];
    m_hasPolls = poll.onlyReads = true;
    poll.isObserver = poll.isObserver || m_observers.contains(peer);
    poll.clientId = m_tally.admit(peer);
    poll.scriptId = effect.scriptId;
    if (poll.freeUs != 0)
        noteEndOfReading(poll, effect);

    if (isHeld) {
        // One command can read several fields of the key.
        if (poll.attempts > 0 && poll.lastUs == effect.timeUs)
            return;
        poll.streak = 0;
        addAttempt(poll, effect, false);
        if (poll.attempts > 1)
            poll.span.noteRetry(effect.timeUs);
        return;
    }

    // A waiter proceeds when the key is free. A client that only keeps reading is watching the key.
    const bool hasWorked = poll.workCount != peer->workCount;
    m_tally.client(poll.clientId).habit.noteFreeLook(effect.verb, effect.timeUs);
    poll.endedReads = !hasWorked && poll.doesLittleElse() && !poll.span.hasLapsed(effect.timeUs) ? poll.attempts : 0;
    poll.streak = hasWorked ? 0 : poll.streak + 1;
    poll.workCount = peer->workCount;
    poll.attempts = 0;
    poll.freeUs = poll.lastUs = effect.timeUs;
    poll.isObserver = poll.isObserver || poll.streak >= leastObserverReads;
}

void KeyWaits::measureRetry(TracedWait& wait, TokenTrail& trail, const LockEffect& effect, Failure& failure)
{
    const PeerRef& peer = effect.peer();
    // A repeated token is one thread. Otherwise only a connection that does the same in each round can be taken for
    // one.
    const bool isByToken = trail.token.isDistinct && trail.count > 0 && !m_hasSharedTokens;
    const bool isOneThread
        = !peer->isShared && !peer->isAnonymous && (wait.workCount == peer->workCount || repeatsOneRound(wait, *peer));
    qint64& streak = isByToken ? trail.streak : wait.streak;
    const bool isSameHolder = (isByToken ? trail.generation : wait.generation) == m_generation;
    streak = isSameHolder && (isByToken || isOneThread) ? streak + 1 : 0;
    if (streak <= freeRetries)
        return;
    const qint64 intervalUs = effect.timeUs - (isByToken ? trail.lastUs : wait.lastUs);
    ++wait.retries;
    if (intervalUs >= fastRetryUs)
        return;
    ++wait.fastRetries;
    wait.fastUs += std::max<qint64>(intervalUs, 1);
    if (wait.fastRetries < leastFastRetries || wait.fastRetries * 2 < wait.retries)
        return;

    failure.busyWait = &wait;
    failure.isBusyByToken = isByToken;
    ClientSums& sums = m_tally.client(wait.clientId).sums;
    sums.fastRetries = std::max(sums.fastRetries + 1, wait.fastRetries);
    sums.fastRetryUs = wait.fastUs / wait.fastRetries;
}

void KeyWaits::measureRhythm(quint64 host, qint64 nowUs)
{
    makeRoom(m_rhythms, nowUs);
    Rhythm& rhythm = m_rhythms[host];
    const qint64 gapUs = nowUs - std::exchange(rhythm.lastUs, nowUs);
    // Two independent waiters with one period pass this test only if they are half a period apart to within 2%.
    rhythm.evenGaps += std::abs(gapUs - std::exchange(rhythm.gapUs, gapUs)) * 16 < gapUs ? 1 : 0;
    ++rhythm.gaps;
}

bool KeyWaits::hasOneRhythm(quint64 host) const
{
    const auto found = m_rhythms.find(host);
    return found != m_rhythms.end() && found->second.evenGaps >= 6
        && found->second.evenGaps * 3 >= found->second.gaps * 2;
}

/// Counts the time from the latest refusal of a thread or connection to its acquisition.
void KeyWaits::countLastPause(TracedWait& wait, const TracePeer& peer, qint64 nowUs)
{
    if (wait.sleeps && wait.token.owner != 0) {
        // A release wakes a sleeping thread at once. Where threads give up, a later arrival is a new request.
        const bool isNewRequest
            = m_tally.hasAbandonedWaits() && m_releasedUs > wait.lastUs && nowUs - m_releasedUs > longestSubscribingUs;
        m_tally.addWait(wait.clientId, WaitProof::Presence, wait.span, isNewRequest ? wait.lastUs : nowUs);
        if (isNewRequest)
            m_tally.addAbandonedWait(wait.clientId, wait.span, nowUs);
        else
            m_tally.noteSleep(nowUs - wait.span.sinceUs);
        return;
    }
    if (wait.parkedUntilUs > nowUs)
        return m_tally.addWait(wait.clientId, WaitProof::Presence, wait.span, nowUs);
    if (wait.repeatsUniqueToken || hasGivenUp(wait, nowUs))
        return;

    // A short wait has too few attempts for a rhythm, but the client comes straight back for the released lock.
    const bool hasRhythm = wait.showsWaiting() && wait.isRetrying(nowUs);
    const bool isAtOnce = nowUs - m_releasedUs < traceReactionUs;
    const bool hasFixedPause = m_tally.client(wait.clientId).habit.hasFixedPause();
    const qint64 longestPauseUs = isAtOnce || hasFixedPause ? slowestPromptRetryUs : longestPollingPauseUs;
    const bool isShortWait = m_releasedUs > wait.sinceUs && nowUs - wait.lastUs <= longestPauseUs
        && (wait.token.owner != 0 || (wait.doesLittleElse() && peer.workCount == wait.workCount));
    if (hasRhythm || isShortWait)
        m_tally.addWait(wait.clientId, proofOfRetries(wait), wait.span, nowUs);
}

/// `wait` and `trail` may be null.
void KeyWaits::countAcquisition(
    const PeerRef& peer, const TokenFacts& token, TracedWait* wait, TokenTrail* trail, qint64 nowUs)
{
    const quint64 clientId = trail && !isTokenless(token) ? trail->clientId : m_tally.admit(peer);
    RetryHabit& habit = m_tally.client(clientId).habit;
    habit.noteRequest(askerId(peer, token), token, nowUs);

    // An attempt that was first taken for a refusal ends the wait without a further pause.
    const bool isByToken = trail && token.isUnique;
    if (wait && nowUs > (isByToken ? trail->lastUs : wait->lastUs))
        noteReturn(habit, *wait, trail, token, nowUs);

    const bool sleeps = wait && wait->sleeps;
    if (isByToken && nowUs - trail->lastUs <= slowestTracedRetryUs) {
        const bool isNewRequest = habit.reusesTokens() && !sleeps && trail->span.hasLapsed(nowUs);
        if (!isNewRequest && nowUs > trail->span.sinceUs)
            m_tally.addWait(clientId, sleeps ? WaitProof::Presence : WaitProof::Token, trail->span, nowUs);
    } else if (wait && wait->attempts > 0 && nowUs > wait->span.sinceUs
        && (sleeps || !token.isUnique || !habit.repeatsTokens())) {
        countLastPause(*wait, *peer, nowUs);
    }

    // A throttle is never released, and refuses requests that do not wait.
    if (isTokenless(token) && m_releasedUs != 0)
        m_tally.endJointWait(clientId, *peer, nowUs);
    habit.noteAcquisition(askerId(peer, token), token, nowUs);
}

qint64 KeyWaits::endWait(const PeerRef& peer, const TokenFacts& token, qint64 timeUs)
{
    if (!peer)
        return 0;
    if (!m_polls.empty())
        m_polls.erase(connectionId(peer));

    const auto foundTrail = m_trails.empty() ? m_trails.end() : m_trails.find(trailId(peer, token));
    TokenTrail* trail = foundTrail != m_trails.end() ? &foundTrail->second : nullptr;
    const auto foundWait = m_waits.find(trail ? trail->waitId : askerId(peer, token));
    TracedWait* wait = foundWait != m_waits.end() ? &foundWait->second : nullptr;
    if (timeUs != 0)
        countAcquisition(peer, token, wait, trail, timeUs);

    if (trail) {
        // A process that has one token for all its requests acquires the lock for a later one.
        if (!token.isUnique && timeUs - trail->lastUs > slowestTracedRetryUs && hasDeparted(*trail, timeUs))
            m_departures.add(trail->lastUs - trail->sinceUs);
        m_trails.erase(foundTrail);
    }
    if (!wait)
        return 0;

    const qint64 intervalUs = wait->attempts >= 3 ? wait->intervalUs() : 0;
    endTracedWait(*wait);
    return intervalUs;
}

KeyTally KeyWaits::settledTally(qint64 nowUs, std::span<const TracedWait* const> present) const
{
    KeyTally tally = m_tally;
    const std::unordered_set<const TracedWait*> presentWaits(present.begin(), present.end());

    for (const auto& [id, wait] : m_waits) {
        const bool isPresent = presentWaits.contains(&wait);
        const bool isSleepingThread = wait.sleeps && wait.token.owner != 0;
        WaitSpan span = wait.span;
        if (isSleepingThread && wait.attempts > 1)
            tally.addWait(wait.clientId, WaitProof::Presence, span, wait.lastUs);

        if (isSleepingThread && m_tally.hasAbandonedWaits() && !isForCurrentHold(wait))
            tally.addAbandonedWait(wait.clientId, span, nowUs);
        else if (isPresent && !(wait.onlyReads && tally.client(wait.clientId).skipsTurns()))
            tally.addWait(wait.clientId, wait.onlyReads ? WaitProof::Rhythm : WaitProof::Presence, span, nowUs);
    }

    for (const auto& [id, poll] : m_polls) {
        WaitSpan span = poll.span;
        if (presentWaits.contains(&poll))
            tally.addWait(poll.clientId, WaitProof::Presence, span, nowUs);
        else if (hasProceeded(poll, nowUs))
            tally.addWait(poll.clientId, WaitProof::Presence, span, poll.freeUs);
    }

    tally.settle();
    return tally;
}

const TokenTrail* KeyWaits::trail(quint64 tokenId) const
{
    const auto found = m_trails.find(tokenId);
    return found == m_trails.end() ? nullptr : &found->second;
}

bool KeyWaits::takePossibleAcquisition(quint64 tokenId)
{
    const auto found = m_trails.find(tokenId);
    return found != m_trails.end() && std::exchange(found->second.mayHaveAcquired, false);
}

void KeyWaits::dropPossibleAcquisitions()
{
    for (auto& [id, trail] : m_trails)
        trail.mayHaveAcquired = false;
}

const TokenTrail* KeyWaits::firstPossibleAcquisition(qint64 timeUs) const
{
    const TokenTrail* first = nullptr;
    for (const auto& [id, trail] : m_trails) {
        if (trail.mayHaveAcquired && trail.lastUs >= timeUs && (!first || trail.lastUs < first->lastUs))
            first = &trail;
    }
    return first;
}

std::unordered_map<quint64, qint64> KeyWaits::retryingThreads(qint64 nowUs) const
{
    // A request begins at its first attempt and ends at its latest. At equal times, beginnings sort first.
    std::vector<std::tuple<quint64, qint64, bool>> changes;
    for (const auto& [id, request] : m_trails) {
        if (!request.isRetrying(nowUs))
            continue;
        changes.emplace_back(request.peers.latest()->host, request.sinceUs, false);
        changes.emplace_back(request.peers.latest()->host, request.lastUs, true);
    }
    std::ranges::sort(changes);
    std::unordered_map<quint64, qint64> threads;
    qint64 open = 0;
    for (const auto& [host, timeUs, isEnd] : changes) {
        open += isEnd ? -1 : 1;
        threads[host] = std::max(threads[host], open);
    }
    return threads;
}

bool KeyWaits::isPolling(const PeerRef& peer) const
{
    const auto found = m_polls.find(connectionId(peer));
    return found != m_polls.end() && !found->second.isObserver;
}

qint64 KeyWaits::foundFreeUs(const PeerRef& peer) const
{
    const auto found = m_polls.find(connectionId(peer));
    return found != m_polls.end() ? found->second.freeUs : 0;
}

PeerRef KeyWaits::waiterAt(qint64 timeUs, const PeerSet& holder) const
{
    for (const auto& [id, wait] : m_waits) {
        const bool isWaiting = wait.parkedUntilUs > timeUs || (wait.attempts > 1 && wait.isRetrying(timeUs));
        if (isWaiting && !holder.contains(wait.peers.latest()))
            return wait.peers.latest();
    }
    return {};
}

qint64 KeyWaits::lastPossibleAcquisitionUs(std::span<const TracedWait* const> waiting) const
{
    std::unordered_set<quint64> stillWaiting;
    for (const TracedWait* wait : waiting)
        stillWaiting.insert(wait->token.id);
    qint64 lastUs = 0;
    for (const auto& [id, trail] : m_trails) {
        // Some clients use a new token for every attempt.
        if (trail.mayHaveAcquired && trail.count > 1 && trail.lastUs > lastUs && !stillWaiting.contains(trail.token.id))
            lastUs = trail.lastUs;
    }
    return lastUs;
}

bool KeyWaits::wasJustRefused(const PeerRef& peer, qint64 nowUs) const
{
    const auto found = m_waits.find(connectionId(peer));
    return found != m_waits.end() && found->second.attempts > 0 && !found->second.onlyReads
        && isForCurrentHold(found->second) && nowUs - found->second.lastUs < 2 * traceSecond;
}

bool KeyWaits::park(const PeerRef& peer, bool isSubscription, qint64 untilUs)
{
    TracedWait* latest = nullptr;
    for (auto& [id, wait] : m_waits) {
        if (wait.attempts > 0 && isSameHost(wait.peers.latest(), peer)) {
            const auto rank = [&peer](const TracedWait& w) { return std::pair(w.peers.contains(peer), w.lastUs); };
            latest = !latest || rank(wait) > rank(*latest) ? &wait : latest;
        }
    }
    if (!latest)
        return false;
    latest->style = isSubscription ? TracedWaiter::Style::Subscribed : TracedWaiter::Style::Blocked;
    latest->parkedUntilUs = untilUs;
    latest->parkedOn = peer;
    latest->sleeps = true;

    constexpr size_t mostSubscribers = 64;
    if (isSubscription && latest->token.instance != 0 && m_subscribers.size() < mostSubscribers) {
        std::erase_if(m_subscribers, [&peer](const auto& entry) { return entry.first == peer; });
        m_subscribers.emplace_back(peer, latest->token.instance);
    }
    return true;
}

/// A client that sleeps until a notification is silent without having left.
bool KeyWaits::hasDeparted(const TokenTrail& trail, qint64 nowUs) const
{
    constexpr qint32 leastRetries = 2;
    if (trail.retries < leastRetries || !trail.token.isDistinct || m_hasSharedTokens || trail.isAmbiguous
        || trail.mayHaveAcquired || trail.longestGapUs > slowestTracedRetryUs
        || nowUs - trail.lastUs <= std::max(2 * slowestPromptRetryUs, trail.longestGapUs * 5 / 2))
        return false;
    const auto wait = m_waits.find(trail.waitId);
    return wait == m_waits.end()
        || (wait->second.parkedUntilUs == 0 && !wait->second.readsTtl && !wait->second.hasAskedTwice);
}

KeyWaits::Departures KeyWaits::departures(qint64 nowUs) const
{
    Departures all = m_departures;
    for (const auto& [id, trail] : m_trails) {
        if (hasDeparted(trail, nowUs))
            all.add(trail.lastUs - trail.sinceUs);
    }
    return all;
}

bool KeyWaits::unpark(const PeerRef& peer, qint64 nowUs)
{
    // The other processes of the host have subscriptions of their own.
    const auto own = std::ranges::find_if(m_subscribers, [&peer](const auto& entry) { return entry.first == peer; });
    const quint32 instance = own != m_subscribers.end() ? own->second : 0;
    if (own != m_subscribers.end())
        m_subscribers.erase(own);

    std::vector<TracedWait*> ended;
    for (auto& [id, wait] : m_waits) {
        const bool mayBeOwn = instance == 0 ? wait.parkedUntilUs > 0 : wait.sleeps && wait.token.instance == instance;
        const bool isPresumed = !wait.parkedOn && mayBeOwn && isSameHost(wait.peers.latest(), peer);
        if (wait.parkedOn == peer || isPresumed)
            ended.push_back(&wait);
    }
    std::ranges::sort(ended, {}, [](const TracedWait* wait) { return wait->span.sinceUs; });

    const qint64 before = m_departures.count;
    for (TracedWait* wait : ended) {
        // The last thread to leave unsubscribes. Its predecessors have given up in silence.
        const bool isThread = wait->token.owner != 0;
        const bool isLast
            = wait == ended.back() && nowUs - m_tally.client(wait->clientId).habit.acquiredUs() > traceReactionUs;
        if (isThread && !isLast) {
            m_tally.addWait(wait->clientId, WaitProof::Presence, wait->span, wait->lastUs);
            m_tally.addAbandonedWait(wait->clientId, wait->span, nowUs);
        } else {
            const qint64 untilUs = wait->parkedUntilUs > 0 ? std::min(nowUs, wait->parkedUntilUs) : nowUs;
            m_tally.addWait(wait->clientId, WaitProof::Presence, wait->span, untilUs);
            m_tally.noteSleep(untilUs - wait->span.sinceUs);
            // The token's next attempt continues this wait.
            if (const auto trail = m_trails.find(wait->token.id); trail != m_trails.end())
                trail->second.span.countedUs = wait->span.countedUs;
        }

        // Redisson unsubscribes after it has acquired the lock. Other clients unsubscribe before they try again.
        if (wait->parkedOn == peer && isThread && nowUs - wait->sinceUs > sameTimestampUs)
            m_departures.add(nowUs - wait->sinceUs);
        endTracedWait(*wait);
    }
    return m_departures.count > before;
}

} // namespace lockscope
