// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keys/keytrace.h"

#include <algorithm>

namespace lockscope {

namespace {

// MONITOR stamps a command after running it, so the modelled expiry differs slightly from the server's.
constexpr qint64 earlyExpiryUs = 2 * traceMillisecond;
constexpr qint64 lateExpiryUs = 20 * traceMillisecond;
/// A reading confirms an attempt if their expiry times agree within this.
constexpr qint64 sameExpiryUs = 100 * traceMillisecond;
/// Some libraries set the TTL again right after they acquire a lock.
constexpr qint64 shortestRenewalIntervalUs = 50 * traceMillisecond;
/// The hosts that start one scheduled job race for its lock within this.
constexpr qint64 longestRaceUs = 2 * traceSecond;
constexpr size_t mostTracedHolds = 256;

bool isSameExpiry(qint64 a, qint64 b) { return a == b || std::abs(a - b) < sameExpiryUs; }

qint64 readExpiryOf(const KeyState::Holder& holder, qint64 readUs)
{
    return holder.ttlMs < 0 ? traceNever : readUs + holder.ttlMs * traceMillisecond;
}

/// Some leaders renew in three steps: their own token refuses them, they read it, and then they extend it. Withdraws
/// that refusal.
void recognizeReturningHolder(TracedHold& hold, KeyWaits& waits, const LockEffect& extension)
{
    const PeerRef& peer = extension.peer();
    const TokenTrail* trail = hold.isCertain && hold.token.isDistinct ? waits.trail(hold.token.id) : nullptr;
    if (!trail || extension.timeUs - trail->lastUs > longestAcquisitionUs || !isSameHost(trail->peers.latest(), peer)
        || (hold.token.process == 0 && !waits.polls().isPolling(peer)))
        return;
    for (qint64 i = 0; i < trail->count; ++i)
        waits.retractFailure();
    waits.endWait(peer, hold.token);
    hold.peers.add(peer);
    hold.hasRefusedHolder = false;
}

TokenFacts tokenFactsOfEffect(const LockEffect& effect)
{
    const bool acquires = effect.kind == LockEffect::Kind::Attempt || effect.kind == LockEffect::Kind::Grant;
    TokenFacts token;
    if (effect.hasNoToken)
        token.id = traceTokenId(traceBytes(effect.token));
    else if (!effect.token.empty() || acquires)
        token = TokenFacts::of(effect.token, effect.type);
    return token;
}

} // namespace

KeyTrace::KeyTrace(qint64 nowUs)
    : m_startUs(nowUs)
    , m_changedUs(nowUs)
{
}

/// Returns false if the command has no effect.
bool KeyTrace::applyTtlRule(LockEffect& effect) const
{
    using enum LockEffect::TtlRule;
    if (effect.ttlRule == Always || effect.kind == LockEffect::Kind::Attempt || m_holds.empty())
        return true;
    const qint64 currentUs = m_holds.front().expiresUs;
    const bool isMet = (effect.ttlRule == IfNone && currentUs == traceNever)
        || (effect.ttlRule == IfAny && currentUs != traceNever)
        || (effect.ttlRule == IfLater && effect.expiresUs > currentUs)
        || (effect.ttlRule == IfEarlier && effect.expiresUs < currentUs);
    effect.expiresUs = isMet ? effect.expiresUs : currentUs;
    return isMet || effect.kind != LockEffect::Kind::Expire;
}

/// Until the key's type was read, the scripts that failed on it looked like refusals.
void KeyTrace::retractFailedScripts()
{
    if (m_usage.misses().wrongTypeCalls > 0 || m_acquiringVerb != MonitorVerb::Script)
        return;

    // The reading may have reset the count of the hold.
    while (m_counts.acquisitions + m_counts.releases == 0 && m_waits.failedAttempts() > 0)
        m_waits.retractFailure();
    m_waits.retractRefusalsOnHold();
}

void KeyTrace::noteWrongType()
{
    retractFailedScripts();
    m_usage.noteError(true, true);
}

KeyChange KeyTrace::apply(LockEffect effect)
{
    advance(effect.timeUs);
    if (!m_isKnown)
        m_unknownUs = effect.timeUs;
    if (effect.hasWrongType)
        retractFailedScripts();

    m_mistakes.reported() = {};
    m_change = { .hasFailed = !m_usage.acceptCommand(effect) };
    if (!m_change.hasFailed && applyTtlRule(effect))
        m_change.isWaiting = dispatch(effect, readRequest(effect));
    m_change.mistakes = m_mistakes.reported();
    m_story.take(effect, m_change, mayBeShared());

    Q_ASSERT(m_counts.openHolds == std::ssize(m_holds));
    return m_change;
}

/// Notes what the effect shows about its client, whatever its result. Returns its token.
TokenFacts KeyTrace::readRequest(const LockEffect& effect)
{
    using enum LockEffect::Kind;
    TokenFacts token = tokenFactsOfEffect(effect);
    token.isDistinct = token.isDistinct && !m_waits.hasConstantToken();
    const bool writes = effect.kind == Attempt || effect.kind == Grant || effect.kind == Overwrite;
    const bool asks = writes || effect.asksToAcquire || effect.isAcquiringScript;
    // The holder of a hold that began before the trace shows its process only when it renews or releases the lock.
    const bool namesHolder = (effect.kind == Release || effect.kind == Renew)
        && (token.instance != 0 || (token.process != 0 && effect.peer()->processName.isEmpty()));
    if (!effect.token.empty() && (asks || namesHolder))
        noteTokenProcess(*effect.peer(), token, effect.key, effect.token);
    if (writes && state() == TracedLock::State::Free && m_waits.entryCount() > 0)
        m_waits.tally().noteFreePeriod(m_changedUs, effect.timeUs);
    if (writes)
        m_waits.noteWrite(effect);

    if ((effect.kind == Attempt || effect.kind == Grant) && state() == TracedLock::State::Free)
        m_mistakes.judgeWakeup(effect, token, m_waits, m_changedUs, m_changedUs > m_expiredUs);
    m_change.isStrayRelease = m_usage.countUseOfFreeKey(*this, effect, token);
    return token;
}

bool KeyTrace::dispatch(const LockEffect& effect, const TokenFacts& token)
{
    using enum LockEffect::Kind;
    switch (effect.kind) {
    case Attempt:
        return onAttempt(effect, token);
    case Grant:
        return onGrant(effect, token);
    case Renew:
        onRenew(effect, token);
        return true;
    case Release:
        onRelease(effect, token);
        return false;
    case RenewIf:
    case ReleaseIf:
        return onConditional(effect, token);
    case Check:
        onCheck(effect, token);
        return true;
    case Delete:
        onDelete(effect);
        return false;
    case Expire:
        onExpire(effect);
        return true;
    case Overwrite:
        return onOverwrite(effect, token);
    case Replace:
        return onReplace(effect, token);
    case Read:
    case Poll:
    case Inspect:
        if (effect.isOnMember && token.isGenerated)
            onOwnershipCheck(effect, token);
        else
            onLook(effect);
        return true;
    case Doubt:
        m_isKnown = m_mayAssume = false;
        m_writtenUs = effect.timeUs;
        break;
    case Invalidate:
        forget(effect.timeUs);
        break;
    }
    return false;
}

void KeyTrace::advance(qint64 nowUs)
{
    m_mistakes.settleRenewals(nowUs);
    for (size_t i = m_holds.size(); i-- > 0;) {
        TracedHold& hold = m_holds[i];
        if (hold.expiresUs - earlyExpiryUs > nowUs)
            continue;
        // A client that had been retrying, and then stayed away for a whole lease, did acquire the key.
        if (!hold.isCertain && hold.isAtExpiry) {
            endWaitOf(hold);
            hold.isCertain = hold.retryIntervalUs > 0 && hold.retryIntervalUs * 3 < hold.leaseUs;
            if (hold.isCertain)
                report({ TracedEvent::Kind::Confirmed, nowUs, &hold });
        }
        m_expiredUs = hold.expiresUs;
        m_changedUs = std::max(m_changedUs, std::min(hold.expiresUs, nowUs));
        const PeerRef waiter = m_waits.waiterAt(hold.expiresUs, hold.peers);
        hold.hadWaiter = waiter != nullptr;
        m_mistakes.noteExpiry(hold, waiter, m_counts.releases > 0);
        m_mayAssume = true;
        m_isKnown = m_isKnown && hold.isCertain;
        endHold(hold, TracedEnding::Expired, std::min(hold.expiresUs, nowUs));
        m_waits.noteHandover();
    }
}

void KeyTrace::report(const TracedEvent& event)
{
    m_counts.take(event);
    m_change.take(event);
    m_story.take(event, m_changedUs, mayBeShared());
}

TracedHold& KeyTrace::beginHold(TracedHold hold, const LockEffect* effect)
{
    if (m_holds.size() == mostTracedHolds) {
        endHold(m_holds.front(), TracedEnding::Unseen, std::max(hold.sinceUs, m_changedUs));
        m_hasDroppedHolds = true;
    }

    const bool isAcquired = hold.clientId && hold.talliedUs == 0;
    report({ isAcquired ? TracedEvent::Kind::Acquired : TracedEvent::Kind::Found, hold.sinceUs, &hold, effect });
    return m_holds.emplace_back(std::move(hold));
}

/// `by`: the command that has ended the hold, if any.
void KeyTrace::endHold(const TracedHold& hold, TracedEnding how, qint64 atUs, const LockEffect* by)
{
    tallyHold(m_waits.tally(), hold, atUs);
    report({ TracedEvent::Kind::Ended, atUs, &hold, by, how });
    m_holds.erase(m_holds.begin() + (&hold - m_holds.data()));
}

/// An assumed hold has turned out never to have existed.
TracedHold KeyTrace::retractHold(const TracedHold& hold)
{
    report({ TracedEvent::Kind::Retracted, hold.sinceUs, &hold });
    TracedHold retracted = hold;
    m_holds.erase(m_holds.begin() + (&hold - m_holds.data()));
    return retracted;
}

void KeyTrace::endAllHolds(TracedEnding how, qint64 atUs, const LockEffect* by)
{
    while (!m_holds.empty())
        endHold(m_holds.front(), how, atUs, by);
}

void KeyTrace::tallyHold(KeyTally& tally, const TracedHold& hold, qint64 endUs) const
{
    const qint64 sinceUs = std::max({ hold.sinceUs, hold.talliedUs, m_startUs });
    const qint64 lengthUs = std::min(endUs, hold.expiresUs) - sinceUs;
    if (hold.isPlainWrite || hold.talliedUs != 0) {
        tally.addHeldTime(lengthUs);
        return;
    }

    const quint64 id = hold.clientId ? *hold.clientId : tally.admit(hold.peers.latest());
    const TracePeer* acquirer = hold.peers.all().empty() ? nullptr : hold.peers.all().front().get();
    tally.addHold(id, sinceUs, lengthUs, !hold.clientId, acquirer);
}

KeyTally KeyTrace::settled(KeyTally tally, qint64 nowUs, std::span<const TracedWait* const> present) const
{
    m_waits.addOpenWaits(tally, nowUs, present);
    for (const TracedHold& hold : m_holds)
        tallyHold(tally, hold, nowUs);

    tally.settle();
    return tally;
}

KeyTally KeyTrace::tally(qint64 nowUs, std::span<const TracedWait* const> present) const
{
    return settled(m_waits.tally(), nowUs, present);
}

KeyTally KeyTrace::takeTally(qint64 nowUs) { return settled(std::move(m_waits.tally()), nowUs, {}); }

void KeyTrace::forget(qint64 nowUs, bool isFlushed)
{
    m_mistakes.forgetLostHolds();
    for (const TracedHold& hold : m_holds) {
        if (isFlushed && hold.isCertain && hold.token.isDistinct && hold.expiresUs > nowUs)
            m_mistakes.noteRemoved(hold, LockLoss::Flush);
    }
    endAllHolds(isFlushed ? TracedEnding::Removed : TracedEnding::Unseen, nowUs);

    m_waits.dropPossibleAcquisitions();
    m_isKnown = m_mayAssume = false;
    noteChange(nowUs);
}

bool KeyTrace::park(const PeerRef& peer, bool isSubscription, qint64 untilUs)
{
    // A connection that blocks until the lock is released has not acquired it.
    if (!isSubscription && m_holds.size() == 1 && !m_holds.front().isCertain && m_holds.front().peers.contains(peer))
        revokeAssumption();

    const bool isParked = m_waits.park(peer, isSubscription, untilUs);
    m_usage.noteProtocol(isParked);
    return isParked;
}

void KeyTrace::unpark(const PeerRef& peer, qint64 nowUs)
{
    advance(nowUs);
    if (m_waits.unpark(peer, nowUs) && state() == TracedLock::State::Free)
        m_usage.noteSleep(nowUs - m_changedUs);
}

KeyWaits::Failure KeyTrace::noteFailure(const LockEffect& effect, const TokenFacts& token, bool isAmbiguous)
{
    for (TracedHold& hold : m_holds)
        hold.hasRefusedHolder = hold.hasRefusedHolder || hold.peers.contains(effect.peer());
    m_mistakes.noteFailure(effect.peer(), token);
    const KeyWaits::Failure failure = m_waits.noteFailure(effect, token, m_isKnown, isAmbiguous);
    if (m_holds.size() == 1 && m_holds.front().isExact && effect.timeUs - m_holds.front().sinceUs < longestRaceUs)
        m_waits.excuseRefusal();
    m_usage.noteProtocol(failure.repeatsUniqueToken && !m_usage.isReadAsCache());
    return failure;
}

void KeyTrace::noteRefusal(const LockEffect& effect, const KeyWaits::Failure& failure)
{
    m_mistakes.judgeRetry(failure, effect.peer());
    // A script that only compares a token may be a late renewal or release. Only a holder makes it a refusal.
    const bool isCertain = effect.kind != LockEffect::Kind::Check || effect.asksToAcquire || !m_holds.empty();
    if (failure.isRefusal)
        report({ TracedEvent::Kind::Refused, effect.timeUs, nullptr, isCertain ? &effect : nullptr });
}

/// Whether a refused renewal or release came from an earlier holder.
bool KeyTrace::isLateUse(const LockEffect& effect, const TokenFacts& token)
{
    const KeyMistakes::LateUse use = m_mistakes.judgeLateUse(effect, token, mayBeShared());
    m_usage.noteProtocol(use.isMistake);
    if (use.assumedHold)
        m_waits.endWait(use.assumedHold->peers.latest(), use.assumedHold->token);
    return use.wasHolder;
}

void KeyTrace::noteChange(qint64 nowUs)
{
    m_waits.noteHandover();
    m_changedUs = nowUs;
    m_writtenUs = nowUs;
    m_presumedRefusals = 0;
}

/// Adds a hold that the trace has not seen begin. `effect`: a command of its holder, if that has shown the hold.
TracedHold& KeyTrace::findHold(const TokenFacts& token, qint64 sinceUs, const LockEffect* effect)
{
    TracedHold hold { .token = token, .sinceUs = sinceUs };
    if (effect)
        hold.peers.add(effect->peer());
    return beginHold(std::move(hold), effect);
}

TracedHold& KeyTrace::acquire(const LockEffect& effect, const TokenFacts& token, bool isCertain, bool isPlainWrite)
{
    m_mistakes.noteAcquisition(effect.peer(), token);
    TracedHold hold { .token = token,
        .clientId = m_waits.tally().admit(effect.peer()),
        .sinceUs = effect.timeUs,
        .expiresUs = effect.expiresUs,
        .isExact = true,
        .isCertain = isCertain,
        .isPlainWrite = isPlainWrite };
    hold.peers.add(effect.peer());
    if (!isPlainWrite) {
        hold.leaseUs = m_leaseUs = effect.leaseUs();
        hold.lastActiveUs = effect.timeUs;
    }
    return beginHold(std::move(hold), &effect);
}

void KeyTrace::endWaitOf(TracedHold& hold)
{
    const PeerRef& peer = hold.peers.latest();
    hold.retryIntervalUs = m_waits.endWait(peer, hold.token, hold.isExact ? hold.sinceUs : 0);
    if (peer)
        peer->lastHandoverUs = std::max(peer->lastHandoverUs, hold.sinceUs);
}

/// The hold is certain, so its holder no longer waits.
void KeyTrace::confirm(TracedHold& hold)
{
    endWaitOf(hold);
    if (!std::exchange(hold.isCertain, true))
        report({ TracedEvent::Kind::Confirmed, hold.sinceUs, &hold });
}

void KeyTrace::prove(TracedHold& hold)
{
    // The first hold of a key was only assumed, and has now been proven, so the attempts of other clients have failed.
    if (!hold.isCertain && hold.isExact && hold.token.isDistinct && m_expiredUs == 0)
        m_waits.dropPossibleAcquisitions();
    if (!hold.isCertain)
        confirm(hold);
}

void KeyTrace::renew(TracedHold& hold, const LockEffect& effect)
{
    hold.lastActiveUs = effect.timeUs;
    hold.mayBeLost = hold.isPlainWrite = hold.wasChecked = false;
    if (effect.ttlRule == LockEffect::TtlRule::Never)
        return;
    const qint64 leaseUs = effect.leaseUs();

    // A watchdog repeats its lease and knows nothing of a failed release. Any other change shows that the holder still
    // has the right token, so the earlier script was a lookup.
    const bool isDeliberate = std::abs(leaseUs - hold.leaseUs) > sameExpiryUs
        || (hold.beats == 0 && effect.timeUs - hold.failedReleaseUs < longestAcquisitionUs);
    if (isDeliberate && effect.checkedOwner && hold.token.owner == 0)
        hold.failedReleaseUs = 0;

    // Assuming an unchanged lease, the previous expiry time tells when the TTL was last set, even before the trace.
    const bool hasBothTtls = leaseUs > 0 && hold.expiresUs != traceNever;
    const qint64 previousUs = hold.lastRenewedUs > 0 ? hold.lastRenewedUs
        : hold.isExact                               ? hold.sinceUs
                                                     : (hasBothTtls ? hold.expiresUs - leaseUs : effect.timeUs);
    if (effect.timeUs - previousUs >= shortestRenewalIntervalUs) {
        hold.renewalIntervalUs = std::max(hold.renewalIntervalUs, effect.timeUs - previousUs);
        hold.beats += effect.kind == LockEffect::Kind::Expire ? 0 : 1;
    }
    // Some libraries shorten the TTL instead of releasing the lock.
    if (hasBothTtls && effect.expiresUs < hold.expiresUs)
        hold.beats = 0;
    if (hold.lastRenewedUs == 0)
        hold.firstLeaseUs = hold.leaseUs;
    hold.expiresUs = effect.expiresUs;
    hold.leaseUs = m_leaseUs = leaseUs;
    hold.lastRenewedUs = m_writtenUs = effect.timeUs;
    report({ TracedEvent::Kind::Renewed, effect.timeUs, &hold, &effect });
}

/// Call this after the command has been judged.
TracedEnding KeyTrace::endingBy(const LockEffect& release)
{
    if (isLockscopeClientName(release.peer()->knownName))
        return TracedEnding::Forced;
    return m_mistakes.reported().has(TraceFinding::Kind::ForeignRelease) ? TracedEnding::Deleted
                                                                         : TracedEnding::Released;
}

/// The holder's token or host has released the hold.
void KeyTrace::release(const TracedHold& hold, const LockEffect& effect)
{
    m_mistakes.noteRelease(hold, effect.timeUs);
    endHold(hold, endingBy(effect), effect.timeUs, &effect);
    m_waits.noteRelease(effect.timeUs);
    effect.peer()->lastHandoverUs = effect.timeUs;
    noteChange(effect.timeUs);
}

/// A client releases a hold that the trace has not seen begin.
void KeyTrace::releaseUnseenHold(const LockEffect& effect)
{
    TracedHold hold { .sinceUs = m_holds.empty() ? m_changedUs : effect.timeUs };
    hold.peers.add(effect.peer());

    // Without a refusal, the key may also have been acquired just now, in a way that looks like data.
    const bool wasHeld = state() == TracedLock::State::Unknown && m_waits.entryCount() > 0;
    if (wasHeld)
        tallyHold(m_waits.tally(), hold, effect.timeUs);
    if (wasHeld || effect.kind != LockEffect::Kind::Delete)
        report({ TracedEvent::Kind::ReleasedUnseen, effect.timeUs, &hold, &effect, endingBy(effect) });
}

/// The hold that results if the last attempt of a token succeeded. Takes a copy, because it ends the token's trail.
TracedHold KeyTrace::holdFromTrail(TokenTrail trail, bool isCertain)
{
    m_leaseUs = trail.expiresUs == traceNever ? 0 : trail.expiresUs - trail.lastUs;
    TracedHold hold { .token = trail.token,
        .peers = std::move(trail.peers),
        .clientId = trail.clientId,
        .sinceUs = trail.lastUs,
        .expiresUs = trail.expiresUs,
        .leaseUs = m_leaseUs,
        .lastActiveUs = trail.lastUs,
        .isExact = true,
        .isCertain = isCertain };
    m_waits.retractFailure(trail.clientId);
    endWaitOf(hold);
    return hold;
}

/// A client that stops retrying, and uses its token again only after the TTL, probably acquired the key with its last
/// attempt. A client that cleans up after a failed attempt does so at once.
void KeyTrace::inferExpiredHold(const LockEffect& effect, const TokenFacts& token)
{
    if (!m_waits.takePossibleAcquisition(token.id)
        || m_waits.trail(token.id)->expiresUs > std::min(m_unknownUs, effect.timeUs - lateExpiryUs))
        return;
    const TracedHold expired = holdFromTrail(*m_waits.trail(token.id), false);
    endHold(beginHold(expired), TracedEnding::Expired, expired.expiresUs);
    m_mistakes.noteExpiry(expired, nullptr, false);
    if (m_isKnown || !m_holds.empty())
        return;
    m_mayAssume = true;
    m_waits.noteHandover();
    // The first attempt after the expiry succeeded, so it was the last attempt with its token.
    if (const TokenTrail* next = m_waits.firstPossibleAcquisition(expired.expiresUs - earlyExpiryUs)) {
        const TracedHold& hold = beginHold(holdFromTrail(*next, false));
        m_mistakes.noteAcquisition(hold.peers.latest(), hold.token);
        advance(effect.timeUs);
    }
}

/// The assumed holder has shown that its attempt failed.
void KeyTrace::revokeAssumption()
{
    const TracedHold hold = retractHold(m_holds.front());
    endAllHolds(TracedEnding::Unseen, m_changedUs);
    m_isKnown = m_mayAssume = false;
    m_mistakes.revokeSuccessor(hold.peers.latest());
    LockEffect attempt;
    attempt.timeUs = hold.sinceUs;
    attempt.expiresUs = hold.expiresUs;
    attempt.client = &hold.peers.latest();
    noteRefusal(attempt, noteFailure(attempt, hold.token));
}

bool KeyTrace::onAttempt(const LockEffect& effect, const TokenFacts& token)
{
    const PeerRef& peer = effect.peer();
    m_acquiringVerb = effect.verb;
    m_offered = token;
    if (effect.testsWholeKey && m_holds.empty()) {
        m_isKnown = false;
        m_mayAssume = true;
    }
    m_usage.noteAttempt(peer->lastReadKey == effect.keyId);
    if (effect.expiresUs == traceNever && !effect.isAtomic && !effect.isCounter)
        m_attemptWithoutTtlUs = effect.timeUs;
    const qint64 previousUs = std::exchange(m_attemptedUs, effect.timeUs);
    bool isAtExpiry = effect.timeUs < m_expiredUs + lateExpiryUs;
    if (!m_holds.empty()) {
        TracedHold& hold = m_holds.front();
        const bool hasSameToken = token.isDistinct && hold.token.id == token.id;
        if (hold.isCertain && hasSameToken && effect.isAtomic && effect.checkedOwner) {
            onRenew(effect, token);
            return true;
        }
        const bool isRetry = !hold.isCertain && (hasSameToken || hold.peers.contains(peer));
        // The previous hold had not quite expired, and no other client has tried since.
        isAtExpiry = isRetry && hold.isAtExpiry && previousUs == hold.sinceUs && isAtExpiry;
        if (hold.isCertain && hasSameToken)
            m_waits.noteSharedToken();
        peer->isShared = peer->isShared || (hold.isCertain && hold.peers.contains(peer));
        if (isRetry)
            revokeAssumption();
        else if (effect.setsTtlAnyway && hold.isCertain)
            hold.expiresUs = effect.expiresUs;
        if (!isAtExpiry) {
            noteRefusal(effect, noteFailure(effect, token));
            return true;
        }
    } else if (!m_isKnown && !m_mayAssume) {
        noteRefusal(effect, noteFailure(effect, token));
        return true;
    }
    TracedHold& hold = acquire(effect, token, m_isKnown && !isAtExpiry);
    hold.isAtExpiry = isAtExpiry;
    if (hold.isCertain) {
        noteChange(effect.timeUs);
        confirm(hold);
    }
    return !hold.isCertain;
}

/// A lock that counts its holders, or stores a flag, is released by writing 0. Returns whether this write did that.
bool KeyTrace::releaseFlag(const LockEffect& effect)
{
    if (m_holds.size() != 1 || effect.type != KeyType::String)
        return false;
    const TracedHold& hold = m_holds.front();
    if (hold.token.isDistinct || !hold.isExact || !hold.isCertain || hold.isPlainWrite || !isUnlockedValue(effect.token)
        || !isSameHost(hold.peers.latest(), effect.peer()))
        return false;
    release(hold, effect);
    m_isKnown = true;
    return true;
}

bool KeyTrace::onGrant(const LockEffect& effect, const TokenFacts& token)
{
    if (releaseFlag(effect))
        return false;
    const bool isString = effect.type == KeyType::String;
    m_hasPermits = effect.type == KeyType::SortedSet;
    const bool mayRenew = token.isDistinct || effect.checkedOwner || !isString;
    if (mayRenew && std::ranges::any_of(m_holds, [&](const TracedHold& hold) { return hold.token.id == token.id; })) {
        onRenew(effect, token);
        return true;
    }
    // In an unknown state, a script that looked for the token and then wrote it is more likely a renewal. It may still
    // be an acquisition, so the hold dates from now.
    const TokenTrail* trail = m_waits.trail(token.id);
    const bool wasWaiting = trail != nullptr;
    // No holder has left since the token's only attempt, so that script prepared this one and was not refused.
    if (trail && trail->count == 1 && !trail->isAmbiguous && !effect.isSoleKey && m_holds.empty()
        && m_waits.isForCurrentHold(*trail) && effect.timeUs - trail->lastUs < longestAcquisitionUs)
        m_waits.retractFailure();
    if (!m_isKnown && effect.checkedOwner && !effect.asksToAcquire && !effect.isAcquiringScript && !wasWaiting
        && (!isString || m_holds.empty())) {
        m_isShared = m_isShared || !m_holds.empty();
        m_isKnown = isString;
        renew(findHold(token, effect.timeUs, &effect), effect);
        return true;
    }
    for (size_t i = m_holds.size(); i-- > 0;) {
        if (isString || m_holds[i].token.id == 0)
            endHold(m_holds[i], isString ? TracedEnding::Overwritten : TracedEnding::Unseen, effect.timeUs, &effect);
    }
    m_isShared = m_isShared || !m_holds.empty();
    m_isKnown = m_isKnown || isString;
    m_acquiringVerb = effect.verb;
    confirm(acquire(effect, token, true));
    noteChange(effect.timeUs);
    return false;
}

TracedHold* KeyTrace::holdOf(const LockEffect& effect, const TokenFacts& token)
{
    const auto found = std::ranges::find_if(m_holds, [&](const TracedHold& hold) {
        return hold.token.id == token.id
            || std::ranges::find(effect.argumentIds, hold.token.id) != effect.argumentIds.end();
    });
    return found == m_holds.end() ? nullptr : &*found;
}

/// The hold that a successful ownership check proves, created or corrected if the model disagrees. Null if the script's
/// arguments match nothing that was observed.
TracedHold* KeyTrace::provenHold(const LockEffect& effect, const TokenFacts& token)
{
    TracedHold* hold = holdOf(effect, token);
    const bool isWatched = token.id == 0 && effect.argumentIds.empty();
    if (!hold && isWatched && m_holds.size() == 1 && m_holds.front().isCertain)
        hold = &m_holds.front();
    if (const TokenTrail* trail = m_waits.trail(token.id); !hold && trail && token.isDistinct)
        hold = &beginHold(holdFromTrail(*trail));
    if (std::optional<TracedHold> lost = m_mistakes.recoverHold(token); lost && !hold) {
        lost->talliedUs = std::min(lost->expiresUs, effect.timeUs);
        hold = &beginHold(std::move(*lost));
    }
    if (!hold)
        return nullptr;
    m_usage.noteProtocol(!isWatched || hold->token.isGenerated);
    prove(*hold);
    hold->peers.add(effect.peer());
    hold->isPeerCertain = true;
    hold->isPlainWrite = false;
    if (effect.type != KeyType::String)
        return hold;
    // A string has one holder, so evidence for one hold refutes the others.
    if (hold != m_holds.data())
        std::swap(m_holds.front(), *hold);
    while (m_holds.size() > 1) {
        if (const TracedHold& other = m_holds.back(); other.isCertain)
            endHold(other, TracedEnding::Unseen, std::max(m_holds.front().sinceUs, other.sinceUs));
        else
            retractHold(other);
    }
    m_isKnown = true;
    return &m_holds.front();
}

void KeyTrace::onRenew(const LockEffect& effect, const TokenFacts& token)
{
    TracedHold* hold = provenHold(effect, token);
    if (!hold && m_isKnown && m_holds.size() == 1 && m_holds.front().isCertain) {
        // The script derives the stored token from its arguments in a way that is not visible.
        hold = &m_holds.front();
        if (!isSameHost(hold->peers.latest(), effect.peer()))
            hold->isPeerCertain = false;
        hold->peers.add(effect.peer());
    } else if (!hold) {
        if (!m_holds.empty() && !m_holds.front().isCertain)
            revokeAssumption();
        if (effect.type == KeyType::String) {
            endAllHolds(TracedEnding::Unseen, m_changedUs);
            m_isKnown = true;
        }
        hold = &findHold(token, m_changedUs, &effect);
    }
    if (effect.kind != LockEffect::Kind::Attempt || effect.expiresUs != traceNever)
        renew(*hold, effect);
}

void KeyTrace::onRelease(const LockEffect& effect, const TokenFacts& token)
{
    if (const TracedHold* hold = provenHold(effect, token)) {
        release(*hold, effect);
        while (effect.deletesKey && !m_holds.empty()) {
            const TracedHold& other = m_holds.front();
            if (other.isCertain && other.token.isGenerated
                && (other.token.owner == 0 || other.token.owner != token.owner))
                m_mistakes.noteRemoved(other, LockLoss::SharedRelease);
            endHold(other, TracedEnding::Removed, effect.timeUs, &effect);
        }
    } else {
        m_mistakes.noteEnding(token);
        if (!m_holds.empty() && !m_holds.front().isCertain)
            revokeAssumption();
        if (m_holds.empty() || m_isShared) {
            releaseUnseenHold(effect);
        } else {
            // The script derives the stored token from its arguments in a way that is not visible.
            m_holds.front().peers.add(effect.peer());
            m_holds.front().isPlainWrite = false;
            endAllHolds(endingBy(effect), effect.timeUs, &effect);
        }
        m_waits.noteRelease(effect.timeUs);
        noteChange(effect.timeUs);
    }
    m_isKnown = m_isKnown || !m_isShared;
}

bool KeyTrace::onConditional(const LockEffect& effect, const TokenFacts& token)
{
    const TracedHold* hold = holdOf(effect, token);
    if (hold && !hold->isCertain && effect.kind == LockEffect::Kind::ReleaseIf) {
        // Either the assumed holder released the key, or it never held it.
        m_usage.noteProtocol();
        release(*hold, effect);
        m_isKnown = false;
        m_mayAssume = true;
        return false;
    }
    if (!hold)
        inferExpiredHold(effect, token);
    if (!hold && isLateUse(effect, token))
        return true;
    if (!hold && effect.isByDigest)
        forget(effect.timeUs);
    if (!hold && (m_isKnown || effect.isByDigest))
        return true;
    if (effect.kind == LockEffect::Kind::RenewIf) {
        onRenew(effect, token);
        return true;
    }
    if (hold)
        onRelease(effect, token);
    else if (!m_waits.trail(token.id))
        m_mayAssume = true;
    return !hold;
}

void KeyTrace::onCheck(const LockEffect& effect, const TokenFacts& token)
{
    TracedHold* hold = holdOf(effect, token);
    if (!hold && !effect.asksToAcquire)
        inferExpiredHold(effect, token);
    if (hold && effect.isSoleKey && !effect.asksToAcquire && !effect.hasTtlArgument)
        hold->wasChecked = true;
    if (hold && !hold->isCertain) {
        // A release after a failed attempt, as Redlock clients send it. A successful one would have deleted the key.
        revokeAssumption();
    } else if (hold && !effect.asksToAcquire) {
        // Any script may receive a constant such as `1` as an argument.
        const bool isFirstSign = hold->peers.all().empty() && hold->token.isDistinct;
        if (isFirstSign)
            hold->isPeerCertain = false;
        if (isFirstSign || isSameHost(hold->peers.latest(), effect.peer())) {
            hold->peers.add(effect.peer());
            hold->lastActiveUs = effect.timeUs;
        }
        // A renewal that sets no TTL has not found the key, for example after an eviction. A reading decides.
        if (effect.hasTtlArgument && effect.isSoleKey && hold->token.isGenerated && !hold->peers.all().empty()) {
            hold->mayBeLost = true;
            m_writtenUs = effect.timeUs;
        }
    } else if (effect.asksToAcquire) {
        onAskingScript(effect, token);
    } else if (!isLateUse(effect, token)) {
        if (!effect.isAcquiringScript)
            judgeForeignToken(effect, token);
        if (effect.hasTtlArgument || effect.isAcquiringScript)
            onRefusedScript(effect, token);
    }
}

/// The script tested whether the key is free, and did not write it.
void KeyTrace::onAskingScript(const LockEffect& effect, const TokenFacts& token)
{
    // A free key refuses nobody. The script failed before its write, so the client still lacks the lock.
    const bool wasFree = state() == TracedLock::State::Free && effect.isSoleKey && !m_isShared
        && effect.timeUs > m_expiredUs + lateExpiryUs;
    m_attemptedUs = effect.timeUs;
    m_mayAssume = false;
    m_acquiringVerb = effect.verb;
    KeyWaits::Failure failure = noteFailure(effect, token);
    failure.isRefusal = !wasFree;
    noteRefusal(effect, failure);
    if (wasFree)
        m_waits.retractFailure();
}

/// A client that cleans up after a refusal has requested the lock with its token.
void KeyTrace::judgeForeignToken(const LockEffect& effect, const TokenFacts& token)
{
    if (m_holds.size() == 1 && !m_isShared && !m_waits.trail(token.id) && !effect.servesOtherWork)
        m_usage.noteProtocol(KeyMistakes::judgeForeignToken(m_holds.front(), effect, token));
}

void KeyTrace::noteReleaseOfOtherKey(const LockEffect& effect)
{
    TracedHold* hold = holdOf(effect, {});
    if (hold && hold->token.isUnique && hold->isExact && !hold->isPlainWrite && hold->failedReleaseUs == 0)
        hold->failedReleaseUs = effect.timeUs;
}

/// The script may have tried to acquire, renew or release the lock.
void KeyTrace::onRefusedScript(const LockEffect& effect, const TokenFacts& token)
{
    // A client that has failed to acquire the lock may still send its release script.
    const TokenTrail* trail = m_waits.trail(token.id);
    const bool isFree = state() == TracedLock::State::Free;
    const bool cannotAcquire = effect.isRenewal || isFree;
    if (m_mistakes.judgeRefusedRenewal(effect, token, cannotAcquire && (!trail || trail->isAmbiguous))) {
        m_waits.endWait(effect.peer(), token);
        return;
    }

    // A free key refuses nobody, so the script was a late renewal or release.
    if (isFree || effect.type != KeyType::String || effect.servesOtherWork)
        return;

    const KeyWaits::Failure failure = noteFailure(effect, token, !effect.isAcquiringScript);
    noteRefusal(effect, failure);
    m_presumedRefusals += failure.isRefusal && state() == TracedLock::State::Unknown ? 1 : 0;
}

/// A reading shows whether the scripts since the last change of holder have met a holder at all.
void KeyTrace::settlePresumedRefusals(bool isFree)
{
    const qint64 presumed = std::exchange(m_presumedRefusals, 0);
    for (qint64 i = 0; isFree && i < presumed; ++i)
        m_waits.retractFailure();
}

/// A command outside a script asks whether the token is a member, as Redisson's isHeldByCurrentThread() does.
void KeyTrace::onOwnershipCheck(const LockEffect& effect, const TokenFacts& token)
{
    TracedHold* hold = holdOf(effect, token);
    // Only the holder's own thread asks about a token that names a thread.
    if (hold && hold->peers.all().empty() && token.owner != 0) {
        hold->peers.add(effect.peer());
        hold->isPeerCertain = false;
    }
    if (!hold)
        (void)isLateUse(effect, token);
    else if (hold->isCertain && isSameHost(hold->peers.latest(), effect.peer()))
        hold->lastActiveUs = effect.timeUs;
}

void KeyTrace::onExpire(const LockEffect& effect)
{
    const PeerRef& peer = effect.peer();
    const bool followsAttempt = !effect.isAtomic && effect.timeUs - m_attemptWithoutTtlUs < 2 * traceSecond;
    const bool isFirstTtl = m_holds.size() == 1 && m_holds.front().expiresUs == traceNever && m_holds.front().isExact
        && isSameHost(m_holds.front().peers.latest(), peer);
    if (followsAttempt && (peer->keyWithoutTtl == effect.keyId || isFirstTtl)) {
        m_mistakes.report(TraceFinding::Kind::NonAtomicAcquire, TraceSeverity::Warning, TraceCertainty::Observed, peer);
    }
    for (TracedHold& hold : m_holds) {
        if (isFirstTtl) {
            hold.expiresUs = effect.expiresUs;
            hold.leaseUs = m_leaseUs = effect.leaseUs();
            m_writtenUs = effect.timeUs;
            continue;
        }
        recognizeReturningHolder(hold, m_waits, effect);
        // Some waiters set the TTL after every attempt, whether or not it succeeded.
        const bool wasRefused = m_waits.wasJustRefused(peer, effect.timeUs) && !hold.peers.contains(peer);
        if (hold.peers.all().empty() && m_holds.size() == 1 && !wasRefused && !effect.isAtomic) {
            hold.peers.add(peer);
            hold.isPeerCertain = false;
        }
        if (m_holds.size() == 1 && !m_isShared && !wasRefused && effect.expiresUs != traceNever)
            m_mistakes.judgeExtension(hold, peer);
        if (isSameHost(hold.peers.latest(), peer) && !wasRefused && !hold.isPlainWrite)
            renew(hold, effect);
        hold.expiresUs = effect.expiresUs;
        m_writtenUs = effect.timeUs;
    }
}

void KeyTrace::onDelete(const LockEffect& effect)
{
    m_mistakes.judgeDelete(effect, m_holds.size() == 1 ? &m_holds.front() : nullptr,
        m_waits.wasJustRefused(effect.peer(), effect.timeUs), m_isShared);
    if (m_holds.size() == 1 && isSameHost(m_holds.front().peers.latest(), effect.peer())) {
        const TracedHold& hold = m_holds.front();
        m_usage.noteDelete(&hold);
        m_waits.endWait(hold.peers.latest(), hold.token);
        release(hold, effect);
    } else if (!m_holds.empty()) {
        m_usage.noteDelete(nullptr);
        endAllHolds(endingBy(effect), effect.timeUs, &effect);
    } else if (!m_isKnown) {
        releaseUnseenHold(effect);
    }
    m_waits.noteRelease(effect.timeUs);
    m_isKnown = true;
    noteChange(effect.timeUs);
}

/// Whether the written value is of the kind that clients offer for this lock.
bool KeyTrace::fitsLock(const LockEffect& effect, const TokenFacts& token) const
{
    return mayBeLockValue(effect.token) && (token.isGenerated || !m_offered.isGenerated);
}

/// Whether the client has made sure in its own way, safely or not, that it may acquire the lock.
bool KeyTrace::isCheckedWrite(const LockEffect& effect) const
{
    if (effect.verb == MonitorVerb::GetSet || !effect.expected.empty())
        return true;
    const PeerRef& peer = effect.peer();
    const qint64 freeUs = m_waits.polls().foundFreeUs(peer);
    return (freeUs != 0 && effect.timeUs - freeUs < longestAcquisitionUs)
        || (!m_isKnown && peer->lastPolledKey == effect.keyId);
}

bool KeyTrace::onOverwrite(const LockEffect& effect, const TokenFacts& token)
{
    if (releaseFlag(effect))
        return false;
    const PeerRef& peer = effect.peer();
    if (m_holds.size() == 1 && m_counts.releases > 0)
        m_mistakes.judgeCheckedWrite(effect, m_holds.front(), m_waits.polls().foundFreeUs(peer));
    TracedHold* hold = m_holds.size() == 1 && m_holds.front().token.id == token.id ? &m_holds.front() : nullptr;
    const bool mayBeHolder = hold && isSameHost(hold->peers.latest(), peer)
        && (hold->peers.contains(peer) || !m_waits.wasJustRefused(peer, effect.timeUs));
    if (hold && (token.isDistinct || mayBeHolder)) {
        // Some holders renew by writing their value again, but so does an application that refreshes its data.
        const bool namesHolder = (token.isDistinct && fitsLock(effect, token)) || m_offered.id == token.id;
        if (!namesHolder && (hold->isPlainWrite || !fitsLock(effect, token))) {
            if (effect.ttlRule != LockEffect::TtlRule::Never)
                hold->expiresUs = effect.expiresUs;
            m_writtenUs = effect.timeUs;
            report({ TracedEvent::Kind::Rewritten, effect.timeUs });
            return false;
        }
        recognizeReturningHolder(*hold, m_waits, effect);
        if (!hold->isCertain)
            confirm(*hold);
        m_isKnown = true;
        hold->peers.add(peer);
        renew(*hold, effect);
        return true;
    }
    m_usage.noteOverwrite();
    m_mistakes.judgeOverwrite(peer, token);
    // A client that goes on to write the key has taken its attempt for a success.
    if (m_holds.size() == 1 && (m_holds.front().isCertain || isSameHost(m_holds.front().peers.latest(), peer))
        && m_holds.front().token.isUnique && m_holds.front().expiresUs > effect.timeUs + lateExpiryUs)
        m_mistakes.noteOverwritten(m_holds.front(), peer);
    const bool acquires = fitsLock(effect, token) && isCheckedWrite(effect);
    endAllHolds(TracedEnding::Overwritten, effect.timeUs, &effect);
    m_isKnown = true;
    confirm(acquire(effect, token, true, !acquires));
    m_holds.front().isPeerCertain = false;
    noteChange(effect.timeUs);
    return false;
}

bool KeyTrace::onReplace(const LockEffect& effect, const TokenFacts& token)
{
    if (!m_isKnown || (!m_holds.empty() && !m_holds.front().isCertain)) {
        forget(effect.timeUs);
        return false;
    }
    const quint64 expectedId = traceTokenId(traceBytes(effect.expected));
    if (!m_holds.empty() && (effect.expected.empty() || m_holds.front().token.id == expectedId))
        return onOverwrite(effect, token);
    return isLateUse(effect, effect.expected.empty() ? token : TokenFacts { expectedId });
}

/// Counts a read of the held lock as a refusal if the client would have acquired the free lock.
bool KeyTrace::refusesLook(const LockEffect& effect)
{
    const bool testsVacancy = effect.kind != LockEffect::Kind::Inspect || effect.verb == MonitorVerb::Script
        || effect.verb == MonitorVerb::Ttl;
    if (!effect.isOnKnownLock || m_holds.empty() || !testsVacancy)
        return false;

    const TracedHold& hold = m_holds.front();
    const bool mayCheckToken = effect.kind == LockEffect::Kind::Read && isSameHost(hold.peers.latest(), effect.peer());
    if ((mayCheckToken && hold.peers.contains(effect.peer())) || !m_waits.isAttempt(effect, mayCheckToken))
        return false;

    // A read changes nothing, so it is no evidence about lost holds.
    const KeyWaits::Failure failure = m_waits.noteFailure(effect, {}, m_isKnown, false);
    if (hold.isExact && effect.timeUs - hold.sinceUs < longestRaceUs)
        m_waits.excuseRefusal();
    noteRefusal(effect, failure);
    return true;
}

void KeyTrace::onLook(const LockEffect& effect)
{
    if (effect.kind == LockEffect::Kind::Read) {
        m_mistakes.noteRead(effect.peer(), effect.timeUs);
        // A pool can send the release on any connection, so it is a late one only if its host has no current hold.
        const bool mayBeAnyConnection
            = m_attemptedUs > 0 && m_isKnown && std::ranges::all_of(m_holds, [&effect](const TracedHold& hold) {
                  return hold.peers.latest() && !isSameHost(hold.peers.latest(), effect.peer());
              });
        if (m_acquiringVerb == MonitorVerb::Set
            && m_mistakes.judgeWatchedRead(
                effect, mayBeAnyConnection && !m_waits.wasJustRefused(effect.peer(), effect.timeUs)))
            m_usage.noteProtocol();
    }
    if (refusesLook(effect))
        return;

    if (effect.verb == MonitorVerb::Script && effect.checkedOwner && !holdOf(effect, {}))
        judgeForeignToken(effect, {});
    if (effect.kind == LockEffect::Kind::Inspect)
        m_waits.noteInspection(effect, state() == TracedLock::State::Free);
    else if (state() != TracedLock::State::Unknown)
        m_waits.notePoll(effect, !m_holds.empty());
}

void KeyTrace::applyHolder(const KeyState::Holder& holder, qint64 readUs, qint64 idleSeconds)
{
    const qint64 expiresUs = readExpiryOf(holder, readUs);
    const auto found
        = std::ranges::find_if(m_holds, [&](const TracedHold& hold) { return hold.token.id == holder.token.id; });
    TracedHold* hold = found != m_holds.end() ? &*found : nullptr;
    if (const TokenTrail* trail = m_waits.trail(holder.token.id);
        !hold && trail && holder.token.isDistinct && isSameExpiry(trail->expiresUs, expiresUs))
        hold = &beginHold(holdFromTrail(*trail));
    else if (!hold)
        hold = &findHold(holder.token, std::min(m_changedUs, readUs));

    // Without a distinct token or a TTL, nothing links the value to the attempt.
    if (!hold->isCertain && !hold->token.isGenerated && holder.ttlMs < 0) {
        TracedHold unlinked = retractHold(*hold);
        unlinked.peers = {};
        unlinked.lastActiveUs = 0;
        unlinked.clientId.reset();
        hold = &beginHold(std::move(unlinked));
    }
    prove(*hold);
    hold->isExact = hold->isExact && !hold->peers.all().empty()
        && (hold->lastRenewedUs > 0 || isSameExpiry(hold->expiresUs, expiresUs));
    if (!hold->isExact && idleSeconds > 0)
        hold->sinceUs = std::min(hold->sinceUs, readUs - idleSeconds * traceSecond);
    hold->expiresUs = expiresUs;
    hold->mayBeLost = false;
    (void)m_mistakes.recoverHold(hold->token);
}

bool KeyTrace::apply(const KeyState& state, qint64 readUs)
{
    const bool mayHaveChanged = m_attemptedUs >= readUs && std::ranges::all_of(state.holders, [&](const auto& holder) {
        return readExpiryOf(holder, readUs) <= m_attemptedUs;
    });
    if (m_writtenUs >= readUs || mayHaveChanged)
        return false;
    settlePresumedRefusals(state.holders.empty() && m_holds.empty());
    advance(readUs);
    const auto isListed = [&](const TracedHold& hold) {
        return std::ranges::any_of(state.holders, [&](const KeyState::Holder& holder) {
            return holder.token.id == hold.token.id
                && (hold.isCertain || hold.token.isGenerated
                    || isSameExpiry(hold.expiresUs, readExpiryOf(holder, readUs)));
        });
    };
    if (!m_holds.empty() && !m_holds.front().isCertain && !isListed(m_holds.front()))
        revokeAssumption();
    for (size_t i = m_holds.size(); i-- > 0;) {
        const TracedHold& hold = m_holds[i];
        if (isListed(hold))
            continue;
        // The reading can have run later than `readUs`, and a library can keep expired holders in the key.
        const bool isGone = state.holders.empty() || (hold.isExact && hold.token.isUnique);
        if (hold.mayBeLost && isGone && !m_isShared && hold.expiresUs > readUs + traceSecond)
            m_mistakes.reportLoss(hold, LockLoss::Unknown, nullptr);
        endHold(hold, TracedEnding::Unseen, readUs);
        if (m_holds.empty())
            m_waits.noteHandover();
    }
    for (const KeyState::Holder& holder : state.holders)
        applyHolder(holder, readUs, state.holders.size() == 1 ? state.idleSeconds : -1);
    m_isShared = m_isShared || m_holds.size() > 1;
    m_isKnown = true;
    return true;
}

TracedLock::State KeyTrace::state() const
{
    if (!m_holds.empty())
        return TracedLock::State::Held;
    return m_isKnown ? TracedLock::State::Free : TracedLock::State::Unknown;
}

bool KeyTrace::needsReading() const
{
    return !m_isKnown || (!m_holds.empty() && (!m_holds.front().isCertain || m_holds.front().mayBeLost));
}

size_t KeyTrace::approximateBytes() const
{
    // An entry can keep connections alive that the peer table would otherwise drop.
    constexpr size_t perEntry = 700;
    return perEntry * (m_holds.size() + m_waits.entryCount() + m_mistakes.entryCount())
        + m_waits.tally().approximateBytes() + m_story.approximateBytes();
}

} // namespace lockscope
