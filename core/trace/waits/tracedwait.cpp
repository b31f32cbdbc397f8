// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/waits/tracedwait.h"

#include <algorithm>

namespace lockscope {

namespace {

/// A loop that asks for a lock this often has no time for work that depends on the outcome.
constexpr qint64 slowestTightLoopUs = 25 * traceMillisecond;

} // namespace

bool TracedRetry::completesPair() const
{
    return isSameHold && pauseUs < longestSubscribingUs
        && previousPauseUs > std::max(longestSubscribingUs, 10 * pauseUs);
}

void TracedWait::addAttempt(const LockEffect& effect, bool isSameRequest, quint64 currentGeneration)
{
    const qint64 gapUs = effect.timeUs - lastUs;
    const bool isSameHold = generation == currentGeneration;
    if (attempts == 0 || (!isSameRequest && !isSameHold && gapUs > 2 * traceSecond)) {
        attempts = attemptsOnHold = longestGapUs = lastGapUs = otherCommands = rounds = 0;
        roundWork = -1;
        shortestGapUs = traceNever;
        sinceUs = effect.timeUs;
        span = WaitSpan::from(effect.timeUs);
        peers = {};
    } else {
        longestGapUs = std::max(longestGapUs, gapUs);
        shortestGapUs = std::min(shortestGapUs, gapUs);
        lastGapUs = gapUs;
        countRound(*effect.peer());
        // The count of another connection cannot be compared. Reading another lock does not count as work.
        const auto work = peers.latest() == effect.peer() ? qint64(effect.peer()->workCount - workCount)
                                                          : qint64(effect.peer()->lastWorkUs > lastUs);
        const bool readsOtherKeys = onlyReads && effect.peer()->lastPolledKey != effect.keyId;
        // A connection that asks for one key after another, each time with a new token, serves separate requests.
        const bool asksForOtherKeys = effect.kind == LockEffect::Kind::Attempt && !effect.isAtomic && !effect.isOnMember
            && !isSameRequest && token.isUnique && effect.peer()->lastRequestedKey != effect.keyId;
        // A client that waits for the holder's result reads that result and the lock in turn.
        const bool awaitsResult = readsOtherKeys && work == 1 && effect.peer()->lastPolledKey == otherKey
            && effect.peer()->lastPolledUs > lastUs && effect.peer()->lastPolledUs == effect.peer()->lastWorkUs
            && gapUs <= slowestTightPollUs;
        const bool spins
            = !onlyReads && !asksForOtherKeys && gapUs <= slowestTightLoopUs && repeatsOneRound(*effect.peer());
        // A read is an attempt only if the client has shown that it acquires the free lock.
        const bool keepsLooking = onlyReads && !isPoll && gapUs <= longestPollingPauseUs && repeatsKeys(*effect.peer());
        if (!awaitsResult && !spins && !keepsLooking)
            otherCommands += std::max<qint64>(work, readsOtherKeys || asksForOtherKeys ? 1 : 0);
    }
    otherKey = effect.peer()->lastPolledKey;
    ++attempts;
    attemptsOnHold = isSameHold ? attemptsOnHold + 1 : 1;
    peers.add(effect.peer());
    lastUs = effect.timeUs;
    generation = currentGeneration;
    workCount = effect.peer()->workCount;
}

void TracedWait::countRound(const TracePeer& peer)
{
    const qint64 work = repeatsKeys(peer) ? qint64(peer.workCount - workCount) : -1;
    const bool isRepeated = std::exchange(roundWork, work) == work && work >= 0;
    rounds = isRepeated ? rounds + 1 : 0;
    roundSinceUs = isRepeated ? roundSinceUs : lastUs;
}

bool TracedWait::isLoop() const
{
    const bool isSteady = rounds + 2 >= attempts || lastUs - roundSinceUs >= traceSecond;
    return rounds > 0 && isSteady && hasEvenPace();
}

void TracedWait::presumeSleep(const LockEffect& effect, const TracedRetry& retry)
{
    // Redisson asks, subscribes unless another thread already has, asks again, and then sleeps.
    if (effect.readsTtl && attempts == 2 && retry.pauseUs < longestSubscribingUs && !parkedOn) {
        parkedUntilUs = retry.timeUs + presumedSleepUs;
        sleeps = true;
    } else if (style != TracedWaiter::Style::Subscribed) {
        parkedUntilUs = 0;
    }

    // The thread's earlier attempts may belong to a wait that began before the trace.
    sleeps = sleeps || (effect.readsTtl && attempts > 2 && retry.completesPair());

    // A poller that reads the TTL begins in the same way, but keeps its pace.
    const bool keepsPace = attempts == 3 && retry.previousPauseUs >= fastTracedRetryUs
        && 4 * std::abs(retry.pauseUs - retry.previousPauseUs) < retry.pauseUs;
    if (!parkedOn && (keepsPace || attempts == 1))
        sleeps = false;
}

void TracedWait::end()
{
    attempts = 0;
    sleeps = false;
    parkedUntilUs = 0;
    parkedOn.reset();
    style = TracedWaiter::Style::Polling;
}

/// A connection that serves requests keeps using new keys.
bool TracedWait::repeatsKeys(const TracePeer& peer) const
{
    constexpr quint64 mostCommands = 8;
    return peers.latest().get() == &peer && peer.workCount - workCount <= mostCommands && peer.lastNewKeyUs < lastUs;
}

/// A worker that takes another job from its queue ends its round with a write.
bool TracedWait::repeatsOneRound(const TracePeer& peer) const
{
    return repeatsKeys(peer) && peer.lastPolledUs >= peer.lastWorkUs;
}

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

void TokenTrail::addAttempt(const LockEffect& effect, quint64 currentGeneration)
{
    const qint64 gapUs = effect.timeUs - lastUs;
    const bool isNewRequest = count == 0 || (generation != currentGeneration && gapUs > slowestTracedRetryUs);
    retries = isNewRequest ? 0 : retries + 1;
    span = isNewRequest ? WaitSpan::from(effect.timeUs) : span;
    sinceUs = isNewRequest ? effect.timeUs : sinceUs;
    longestGapUs = isNewRequest ? 0 : std::max<qint64>({ longestGapUs, gapUs, 1 });
    // Tasks that write the current time have equal tokens if they retry together.
    if (!token.isGenerated && effect.timeUs - sinceUs < sameTimestampUs)
        longestGapUs = 0;
    ++count;
    isUnused = true;
    generation = currentGeneration;
    lastUs = effect.timeUs;
    expiresUs = effect.expiresUs;
}

bool TokenTrail::isRetrying(qint64 nowUs) const
{
    return token.isUnique && longestGapUs > 0 && nowUs - lastUs <= std::max(2 * traceSecond, longestGapUs * 5 / 2);
}

} // namespace lockscope
