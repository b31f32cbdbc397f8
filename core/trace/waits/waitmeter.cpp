// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/waits/waitmeter.h"

#include <algorithm>

namespace lockscope {

namespace {

WaitProof proofOfRetries(const TracedWait& wait)
{
    if (wait.token.owner != 0)
        return WaitProof::Token;

    const bool namesHolder = wait.token.isDistinct && !wait.token.isUnique && !wait.token.isSecond;
    if (namesHolder && (wait.repeatsToken || wait.attempts == 1))
        return WaitProof::Holder;
    return wait.token.isUnique && wait.token.isGenerated ? WaitProof::NewTokens : WaitProof::Rhythm;
}

} // namespace

void WaitMeter::noteReturn(
    RetryHabit& habit, TracedWait& wait, const TokenTrail* trail, const TokenFacts& token, qint64 nowUs) const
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
        .followsHandover = wait.generation != m_generation,
        .followsRelease = nowUs - m_releasedUs < traceReactionUs });
}

/// A thread that shares its subscription gives up without a command. Only when it asks twice in a row again does it
/// show that the earlier of the two attempts began a new wait, so each pause is counted one attempt late.
void WaitMeter::countSleep(TracedWait& wait, const TracedRetry& retry)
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
bool WaitMeter::hasGivenUp(const TracedWait& wait, qint64 nowUs)
{
    // A pool moves a thread to another connection, on which the thread may have acquired the lock.
    const RetryHabit& habit = m_tally.client(wait.clientId).habit;
    const bool mayBeServed = wait.token.owner == 0 && habit.acquiredUs() > wait.span.lastUs
        && nowUs - wait.span.lastUs > std::max(traceReactionUs, 3 * habit.pauseUs());
    return mayBeServed || wait.span.hasLapsed(nowUs);
}

void WaitMeter::countRetry(TracedWait& wait, TokenTrail& trail, const TracedRetry& retry)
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

/// Counts the time from the latest refusal of a thread or connection to its acquisition.
void WaitMeter::countLastPause(TracedWait& wait, const TracePeer& peer, qint64 nowUs)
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

void WaitMeter::countAcquisition(
    const PeerRef& peer, const TokenFacts& token, TracedWait* wait, TokenTrail* trail, qint64 nowUs)
{
    const quint64 clientId = trail && !token.isAnonymous() ? trail->clientId : m_tally.admit(peer);
    RetryHabit& habit = m_tally.client(clientId).habit;
    habit.noteRequest(traceAskerId(peer, token), token, nowUs);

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
    if (token.linksNoAttempts() && m_releasedUs != 0)
        m_tally.endJointWait(clientId, *peer, nowUs);
    m_tally.noteAcquisition(clientId, *peer, nowUs);
    habit.noteAcquisition(traceAskerId(peer, token), token, nowUs);
}

void WaitMeter::countSilentEnd(TracedWait& wait, qint64 nowUs)
{
    m_tally.addWait(wait.clientId, WaitProof::Presence, wait.span, wait.lastUs);
    m_tally.addAbandonedWait(wait.clientId, wait.span, nowUs);
}

void WaitMeter::countWakeup(TracedWait& wait, qint64 nowUs)
{
    const qint64 untilUs = wait.parkedUntilUs > 0 ? std::min(nowUs, wait.parkedUntilUs) : nowUs;
    m_tally.addWait(wait.clientId, WaitProof::Presence, wait.span, untilUs);
    m_tally.noteSleep(untilUs - wait.span.sinceUs);
}

void WaitMeter::addOpenWait(KeyTally& tally, const TracedWait& wait, bool isPresent, qint64 nowUs) const
{
    const bool isSleepingThread = wait.sleeps && wait.token.owner != 0;
    WaitSpan span = wait.span;
    if (isSleepingThread && wait.attempts > 1)
        tally.addWait(wait.clientId, WaitProof::Presence, span, wait.lastUs);

    if (isSleepingThread && tally.hasAbandonedWaits() && wait.generation != m_generation)
        tally.addAbandonedWait(wait.clientId, span, nowUs);
    else if (isPresent && !(wait.onlyReads && tally.client(wait.clientId).skipsTurns()))
        tally.addWait(wait.clientId, wait.onlyReads ? WaitProof::Rhythm : WaitProof::Presence, span, nowUs);
}

} // namespace lockscope
