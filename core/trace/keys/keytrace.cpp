// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keys/keytrace.h"

#include "trace/keys/passedtoken.h"

#include <algorithm>
#include <tuple>

namespace lockscope {

namespace {

// MONITOR stamps a command after running it, so the modelled expiry differs slightly from the server's.
constexpr qint64 earlyExpiryUs = 2 * traceMillisecond;
constexpr qint64 lateExpiryUs = 20 * traceMillisecond;
/// The hosts that start one scheduled job race for its lock within this.
constexpr qint64 longestRaceUs = 2 * traceSecond;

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
        token = TokenFacts::of(effect.token, effect.type, effect.timeUs);
    return token;
}

/// A holder that renews by rewriting a time in its value keeps its hold, which goes by the new value from then on.
void followRenewedValue(std::span<TracedHold> holds, const TokenFacts& written)
{
    if (holds.size() == 1 && written.holdId != 0 && holds.front().token.holdId == written.holdId)
        holds.front().token.id = written.id;
}

} // namespace

/// Until the key's type was read, the scripts that failed on it looked like refusals.
void KeyTrace::retractFailedScripts()
{
    if (m_usage.misses().wrongTypeCalls > 0 || m_acquiringVerb != MonitorVerb::Script)
        return;

    // The reading may have reset the count of the hold.
    while (counts().acquisitions + counts().releases == 0 && waits().failedAttempts() > 0)
        waits().retractFailure();
    waits().retractRefusalsOnHold();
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
    change() = { .hasFailed = !m_usage.acceptCommand(effect) };
    if (!change().hasFailed && applyTtlRule(effect))
        change().isWaiting = dispatch(effect, readRequest(effect));
    else if (change().hasFailed && effect.kind == LockEffect::Kind::Expire)
        std::ignore = judgeFirstTtl(effect);
    change().mistakes = m_mistakes.reported();
    story().take(effect, change(), mayBeShared());

    Q_ASSERT(counts().openHolds == std::ssize(holds()));
    return change();
}

/// Notes what the effect shows about its client, whatever its result. Returns its token.
TokenFacts KeyTrace::readRequest(const LockEffect& effect)
{
    using enum LockEffect::Kind;
    TokenFacts token = tokenFactsOfEffect(effect);
    token.isDistinct = token.isDistinct && !waits().hasConstantToken();
    const bool writes = effect.kind == Attempt || effect.kind == Grant || effect.kind == Overwrite;
    const bool asks = writes || effect.asksToAcquire || effect.isAcquiringScript;
    // The holder of a hold that began before the trace shows its process only when it renews or releases the lock.
    const bool namesHolder = (effect.kind == Release || effect.kind == Renew)
        && (token.instance != 0 || (token.process != 0 && effect.peer()->processName.isEmpty()));
    if (!effect.token.empty() && (asks || namesHolder))
        noteTokenProcess(*effect.peer(), token, effect.key, effect.token);
    if (writes && state() == TracedLock::State::Free && waits().entryCount() > 0)
        waits().tally().noteFreePeriod(changedUs(), effect.timeUs);
    if (writes)
        waits().noteWrite(effect);

    if ((effect.kind == Attempt || effect.kind == Grant) && state() == TracedLock::State::Free)
        m_mistakes.judgeWakeup(effect, token, waits(), changedUs(), changedUs() > m_expiredUs);
    change().isStrayRelease = m_usage.countUseOfFreeKey(*this, effect, token);
    change().token = takePassedToken(*this, effect, token);
    if (change().token.isWrongRelease)
        openHolds().front().hasWrongRelease = true;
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
        noteWrite(effect.timeUs);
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
    for (size_t i = holds().size(); i-- > 0;) {
        TracedHold& hold = openHolds()[i];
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
        noteExpiry(std::min(hold.expiresUs, nowUs));
        const PeerRef waiter = waits().waiterAt(hold.expiresUs, hold.peers);
        hold.hadWaiter = waiter != nullptr;
        m_mistakes.noteExpiry(hold, waiter, counts().releases > 0);
        m_mayAssume = true;
        m_isKnown = m_isKnown && hold.isCertain;
        endHold(hold, TracedEnding::Expired, std::min(hold.expiresUs, nowUs));
        waits().noteHandover();
    }
}

void KeyTrace::forget(qint64 nowUs, bool isFlushed)
{
    // A key learns of a flush only when it is next used, so its hold may have expired before the flush.
    if (isFlushed)
        advance(nowUs);
    m_mistakes.forgetLostHolds();
    for (const TracedHold& hold : openHolds()) {
        if (isFlushed && hold.isCertain && hold.token.isDistinct && hold.expiresUs > nowUs)
            m_mistakes.noteRemoved(hold, LockLoss::Flush);
    }
    endAllHolds(isFlushed ? TracedEnding::Removed : TracedEnding::Unseen, nowUs);

    waits().dropPossibleAcquisitions();
    m_isKnown = m_mayAssume = false;
    noteChange(nowUs);
}

bool KeyTrace::park(const PeerRef& peer, bool isSubscription, qint64 untilUs)
{
    // A connection that blocks until the lock is released has not acquired it.
    if (!isSubscription && holds().size() == 1 && !openHolds().front().isCertain
        && openHolds().front().peers.contains(peer))
        revokeAssumption();

    const bool isParked = waits().park(peer, isSubscription, untilUs);
    m_usage.noteProtocol(isParked);
    return isParked;
}

void KeyTrace::unpark(const PeerRef& peer, qint64 nowUs)
{
    advance(nowUs);
    if (waits().unpark(peer, nowUs) && state() == TracedLock::State::Free)
        m_usage.noteSleep(nowUs - changedUs());
}

KeyWaits::Failure KeyTrace::noteFailure(const LockEffect& effect, const TokenFacts& token, bool isAmbiguous)
{
    for (TracedHold& hold : openHolds())
        hold.hasRefusedHolder = hold.hasRefusedHolder || hold.peers.contains(effect.peer());
    m_mistakes.noteFailure(effect.peer(), token);
    const KeyWaits::Failure failure = waits().noteFailure(effect, token, m_isKnown, isAmbiguous);
    const bool isRace = holds().size() == 1 && openHolds().front().isExact
        && effect.timeUs - openHolds().front().sinceUs < longestRaceUs;
    // An operator who asks for the lock is no sign that the hold blocks work.
    if (isRace || (failure.isRefusal && isLockscopeClientName(effect.peer()->knownName)))
        waits().excuseRefusal();
    m_usage.noteProtocol(failure.repeatsUniqueToken && !m_usage.isReadAsCache());
    return failure;
}

void KeyTrace::noteRefusal(const LockEffect& effect, const KeyWaits::Failure& failure)
{
    m_mistakes.judgeRetry(failure, effect.peer());
    // A script that only compares a token may be a late renewal or release. Only a holder makes it a refusal.
    const bool isCertain = effect.kind != LockEffect::Kind::Check || effect.asksToAcquire || !holds().empty();
    if (failure.isRefusal)
        report({ TracedEvent::Kind::Refused, effect.timeUs, nullptr, isCertain ? &effect : nullptr });
}

/// Whether a refused renewal or release came from an earlier holder.
bool KeyTrace::isLateUse(const LockEffect& effect, const TokenFacts& token)
{
    const KeyMistakes::LateUse use = m_mistakes.judgeLateUse(effect, token, mayBeShared());
    m_usage.noteProtocol(use.isMistake);
    if (use.assumedHold)
        waits().endWait(use.assumedHold->peers.latest(), use.assumedHold->token);
    return use.wasHolder;
}

void KeyTrace::prove(TracedHold& hold)
{
    // The first hold of a key was only assumed, and has now been proven, so the attempts of other clients have failed.
    if (!hold.isCertain && hold.isExact && hold.token.isDistinct && m_expiredUs == 0)
        waits().dropPossibleAcquisitions();
    if (!hold.isCertain)
        confirm(hold);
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
    waits().noteRelease(effect.timeUs);
    effect.peer()->lastHandoverUs = effect.timeUs;
    noteChange(effect.timeUs);
}

/// A client that stops retrying, and uses its token again only after the TTL, probably acquired the key with its last
/// attempt. A client that cleans up after a failed attempt does so at once.
void KeyTrace::inferExpiredHold(const LockEffect& effect, const TokenFacts& token)
{
    if (!waits().takePossibleAcquisition(token.id)
        || waits().trail(token.id)->expiresUs > std::min(m_unknownUs, effect.timeUs - lateExpiryUs))
        return;
    const TracedHold expired = holdFromTrail(*waits().trail(token.id), false);
    endHold(beginHold(expired), TracedEnding::Expired, expired.expiresUs);
    m_mistakes.noteExpiry(expired, nullptr, false);
    if (m_isKnown || !holds().empty())
        return;
    m_mayAssume = true;
    waits().noteHandover();
    // The first attempt after the expiry succeeded, so it was the last attempt with its token.
    if (const TokenTrail* next = waits().firstPossibleAcquisition(expired.expiresUs - earlyExpiryUs)) {
        const TracedHold& hold = beginHold(holdFromTrail(*next, false));
        m_mistakes.noteAcquisition(hold.peers.latest(), hold.token);
        advance(effect.timeUs);
    }
}

/// The assumed holder has shown that its attempt failed.
void KeyTrace::revokeAssumption()
{
    const TracedHold hold = retractHold(openHolds().front());
    endAllHolds(TracedEnding::Unseen, changedUs());
    m_isKnown = m_mayAssume = false;
    m_mistakes.revokeSuccessor(hold.peers.latest());

    LockEffect attempt;
    attempt.timeUs = hold.sinceUs;
    attempt.expiresUs = hold.expiresUs;
    attempt.client = &hold.peers.latest();
    const KeyWaits::Failure failure = noteFailure(attempt, hold.token);
    attempt.kind = LockEffect::Kind::Attempt;
    noteRefusal(attempt, failure);
}

bool KeyTrace::onAttempt(const LockEffect& effect, const TokenFacts& token)
{
    const PeerRef& peer = effect.peer();
    m_acquiringVerb = effect.verb;
    m_offered = token;
    if (effect.testsWholeKey && holds().empty()) {
        m_isKnown = false;
        m_mayAssume = true;
    }
    m_usage.noteAttempt(peer->lastReadKey == effect.keyId);
    m_mistakes.noteAttempt(effect);
    const qint64 previousUs = std::exchange(m_attemptedUs, effect.timeUs);
    bool isAtExpiry = effect.timeUs < m_expiredUs + lateExpiryUs;
    const bool wasHeld = !holds().empty();
    if (wasHeld) {
        TracedHold& hold = openHolds().front();
        const bool hasSameToken = token.isDistinct && hold.token.id == token.id;
        if (hold.isCertain && hasSameToken && effect.isAtomic && effect.checkedOwner) {
            onRenew(effect, token);
            return true;
        }
        const bool isRetry = !hold.isCertain && (hasSameToken || hold.peers.contains(peer));
        // The previous hold had not quite expired, and no other client has tried since.
        isAtExpiry = isRetry && hold.isAtExpiry && previousUs == hold.sinceUs && isAtExpiry;
        if (hold.isCertain && hasSameToken)
            waits().noteSharedToken();
        peer->isShared = peer->isShared || (hold.isCertain && hold.peers.contains(peer));
        if (isRetry)
            revokeAssumption();
        else if (effect.setsTtlAnyway && hold.isCertain)
            hold.expiresUs = effect.expiresUs;
    }
    if (wasHeld ? !isAtExpiry : !m_isKnown && !m_mayAssume) {
        noteRefusal(effect, noteFailure(effect, token));
        return true;
    }
    m_mistakes.noteAcquisition(peer, token);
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
    if (holds().size() != 1 || effect.type != KeyType::String)
        return false;
    const TracedHold& hold = openHolds().front();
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
    followRenewedValue(openHolds(), token);
    const bool isString = effect.type == KeyType::String;
    setHasPermits(effect.type == KeyType::SortedSet);
    const bool mayRenew = token.isDistinct || effect.checkedOwner || !isString;
    if (mayRenew && std::ranges::any_of(holds(), [&](const TracedHold& hold) { return hold.token.id == token.id; })) {
        onRenew(effect, token);
        return true;
    }
    // In an unknown state, a script that looked for the token and then wrote it is more likely a renewal. It may still
    // be an acquisition, so the hold dates from now.
    const TokenTrail* trail = waits().trail(token.id);
    const bool wasWaiting = trail != nullptr;
    // No holder has left since the token's only attempt, so that script prepared this one and was not refused.
    if (trail && trail->count == 1 && !trail->isAmbiguous && !effect.isSoleKey && holds().empty()
        && waits().isForCurrentHold(*trail) && effect.timeUs - trail->lastUs < longestAcquisitionUs)
        waits().retractFailure();
    if (!m_isKnown && effect.checkedOwner && !effect.asksToAcquire && !effect.isAcquiringScript && !wasWaiting
        && (!isString || holds().empty())) {
        noteShared(!holds().empty());
        m_isKnown = isString;
        renew(findHold(token, effect.timeUs, &effect), effect);
        return true;
    }
    for (size_t i = holds().size(); i-- > 0;) {
        if (isString || openHolds()[i].token.id == 0)
            endHold(
                openHolds()[i], isString ? TracedEnding::Overwritten : TracedEnding::Unseen, effect.timeUs, &effect);
    }
    noteShared(!holds().empty());
    m_isKnown = m_isKnown || isString;
    m_acquiringVerb = effect.verb;
    m_mistakes.noteAcquisition(effect.peer(), token);
    confirm(acquire(effect, token, true));
    noteChange(effect.timeUs);
    return false;
}

/// The hold that a successful ownership check proves, created or corrected if the model disagrees. Null if the script's
/// arguments match nothing that was observed.
TracedHold* KeyTrace::provenHold(const LockEffect& effect, const TokenFacts& token)
{
    TracedHold* hold = holdOf(effect, token);
    const bool isWatched = token.id == 0 && effect.argumentIds.empty();
    if (!hold && isWatched && holds().size() == 1 && openHolds().front().isCertain)
        hold = &openHolds().front();
    if (const TokenTrail* trail = waits().trail(token.id); !hold && trail && token.isDistinct)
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
    if (hold != openHolds().data())
        std::swap(openHolds().front(), *hold);
    while (holds().size() > 1) {
        if (const TracedHold& other = openHolds().back(); other.isCertain)
            endHold(other, TracedEnding::Unseen, std::max(openHolds().front().sinceUs, other.sinceUs));
        else
            retractHold(other);
    }
    m_isKnown = true;
    return &openHolds().front();
}

void KeyTrace::onRenew(const LockEffect& effect, const TokenFacts& token)
{
    TracedHold* hold = provenHold(effect, token);
    if (!hold && m_isKnown && holds().size() == 1 && openHolds().front().isCertain) {
        // The script derives the stored token from its arguments in a way that is not visible.
        hold = &openHolds().front();
        if (!isSameHost(hold->peers.latest(), effect.peer()))
            hold->isPeerCertain = false;
        hold->peers.add(effect.peer());
    } else if (!hold) {
        if (!holds().empty() && !openHolds().front().isCertain)
            revokeAssumption();
        if (effect.type == KeyType::String) {
            endAllHolds(TracedEnding::Unseen, changedUs());
            m_isKnown = true;
        }
        hold = &findHold(token, changedUs(), &effect);
    }
    if (effect.kind != LockEffect::Kind::Attempt || effect.expiresUs != traceNever)
        renew(*hold, effect);
}

void KeyTrace::onRelease(const LockEffect& effect, const TokenFacts& token)
{
    if (const TracedHold* hold = provenHold(effect, token)) {
        release(*hold, effect);
        while (effect.deletesKey && !holds().empty()) {
            const TracedHold& other = openHolds().front();
            if (other.isCertain && other.token.isGenerated
                && (other.token.owner == 0 || other.token.owner != token.owner))
                m_mistakes.noteRemoved(other, LockLoss::SharedRelease);
            endHold(other, TracedEnding::Removed, effect.timeUs, &effect);
        }
    } else {
        m_mistakes.noteEnding(token);
        if (!holds().empty() && !openHolds().front().isCertain)
            revokeAssumption();
        if (holds().empty() || isShared()) {
            releaseUnseenHold(effect, endingBy(effect), state() == TracedLock::State::Unknown);
        } else {
            // The script derives the stored token from its arguments in a way that is not visible.
            openHolds().front().peers.add(effect.peer());
            openHolds().front().isPlainWrite = false;
            endAllHolds(endingBy(effect), effect.timeUs, &effect);
        }
        waits().noteRelease(effect.timeUs);
        noteChange(effect.timeUs);
    }
    m_isKnown = m_isKnown || !isShared();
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
    else if (!waits().trail(token.id))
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
            noteWrite(effect.timeUs);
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
    const bool wasFree = state() == TracedLock::State::Free && effect.isSoleKey && !isShared()
        && effect.timeUs > m_expiredUs + lateExpiryUs;
    m_attemptedUs = effect.timeUs;
    m_mayAssume = false;
    m_acquiringVerb = effect.verb;
    KeyWaits::Failure failure = noteFailure(effect, token);
    failure.isRefusal = !wasFree;
    noteRefusal(effect, failure);
    if (wasFree)
        waits().retractFailure();
}

/// A client that cleans up after a refusal has requested the lock with its token.
void KeyTrace::judgeForeignToken(const LockEffect& effect, const TokenFacts& token)
{
    if (holds().size() == 1 && !isShared() && !waits().trail(token.id) && !effect.servesOtherWork)
        m_usage.noteProtocol(KeyMistakes::judgeForeignToken(openHolds().front(), effect, token));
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
    const TokenTrail* trail = waits().trail(token.id);
    const bool isFree = state() == TracedLock::State::Free;
    const bool cannotAcquire = effect.isRenewal || isFree;
    if (m_mistakes.judgeRefusedRenewal(effect, token, cannotAcquire && (!trail || trail->isAmbiguous))) {
        waits().endWait(effect.peer(), token);
        return;
    }

    // A free key refuses nobody, so the script was a late renewal or release.
    if (isFree || effect.type != KeyType::String || effect.servesOtherWork)
        return;

    const KeyWaits::Failure failure = noteFailure(effect, token, !effect.isAcquiringScript);
    const bool isPresumed = failure.isRefusal && state() == TracedLock::State::Unknown;
    if (failure.provenUs != 0) {
        change().provenRefusalUs = failure.provenUs;
        report({ TracedEvent::Kind::Refused, failure.provenUs, nullptr, holds().empty() ? nullptr : &effect });
        if (isPresumed)
            notePresumedRefusal();
    }

    noteRefusal(effect, failure);
    if (isPresumed)
        notePresumedRefusal();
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

/// Returns whether the command gives the key's only hold its first TTL, unless the server rejects it.
bool KeyTrace::judgeFirstTtl(const LockEffect& effect)
{
    const PeerRef& peer = effect.peer();
    const bool isFirstTtl = holds().size() == 1 && openHolds().front().expiresUs == traceNever
        && openHolds().front().isExact && isSameHost(openHolds().front().peers.latest(), peer);
    if (peer->keyWithoutTtl == effect.keyId || isFirstTtl)
        m_mistakes.judgeFirstTtl(effect);
    return isFirstTtl;
}

void KeyTrace::onExpire(const LockEffect& effect)
{
    const PeerRef& peer = effect.peer();
    const bool isFirstTtl = judgeFirstTtl(effect);
    for (TracedHold& hold : openHolds()) {
        if (isFirstTtl) {
            setLease(hold, effect);
            continue;
        }
        recognizeReturningHolder(hold, waits(), effect);
        // Some waiters set the TTL after every attempt, whether or not it succeeded.
        const bool wasRefused = waits().wasJustRefused(peer, effect.timeUs) && !hold.peers.contains(peer);
        if (hold.peers.all().empty() && holds().size() == 1 && !wasRefused && !effect.isAtomic) {
            hold.peers.add(peer);
            hold.isPeerCertain = false;
        }
        if (holds().size() == 1 && !isShared() && !wasRefused && effect.expiresUs != traceNever)
            m_mistakes.judgeExtension(hold, peer);
        if (isSameHost(hold.peers.latest(), peer) && !wasRefused && !hold.isPlainWrite)
            renew(hold, effect);
        hold.expiresUs = effect.expiresUs;
        noteWrite(effect.timeUs);
    }
}

void KeyTrace::onDelete(const LockEffect& effect)
{
    m_mistakes.judgeDelete(effect, holds().size() == 1 ? &openHolds().front() : nullptr,
        waits().wasJustRefused(effect.peer(), effect.timeUs), isShared());
    if (holds().size() == 1 && isSameHost(openHolds().front().peers.latest(), effect.peer())) {
        const TracedHold& hold = openHolds().front();
        m_usage.noteDelete(&hold);
        waits().endWait(hold.peers.latest(), hold.token);
        release(hold, effect);
    } else if (!holds().empty()) {
        m_usage.noteDelete(nullptr);
        endAllHolds(endingBy(effect), effect.timeUs, &effect);
    } else if (!m_isKnown) {
        releaseUnseenHold(effect, endingBy(effect), state() == TracedLock::State::Unknown);
    }
    waits().noteRelease(effect.timeUs);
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
    const qint64 freeUs = waits().polls().foundFreeUs(peer);
    return (freeUs != 0 && effect.timeUs - freeUs < longestAcquisitionUs)
        || (!m_isKnown && peer->lastPolledKey == effect.keyId);
}

bool KeyTrace::onOverwrite(const LockEffect& effect, const TokenFacts& token)
{
    if (releaseFlag(effect))
        return false;
    followRenewedValue(openHolds(), token);
    const PeerRef& peer = effect.peer();
    if (holds().size() == 1 && counts().releases > 0)
        m_mistakes.judgeCheckedWrite(effect, openHolds().front(), waits().polls().foundFreeUs(peer));
    TracedHold* hold = holds().size() == 1 && openHolds().front().token.id == token.id ? &openHolds().front() : nullptr;
    const bool mayBeHolder = hold && isSameHost(hold->peers.latest(), peer)
        && (hold->peers.contains(peer) || !waits().wasJustRefused(peer, effect.timeUs));
    if (hold && (token.isDistinct || mayBeHolder)) {
        // Some holders renew by writing their value again, but so does an application that refreshes its data.
        const bool namesHolder = (token.isDistinct && fitsLock(effect, token)) || m_offered.id == token.id
            || (token.holdId != 0 && !hold->isPlainWrite);
        if (!namesHolder && (hold->isPlainWrite || !fitsLock(effect, token))) {
            if (effect.ttlRule != LockEffect::TtlRule::Never)
                hold->expiresUs = effect.expiresUs;
            noteWrite(effect.timeUs);
            report({ TracedEvent::Kind::Rewritten, effect.timeUs });
            return false;
        }
        recognizeReturningHolder(*hold, waits(), effect);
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
    if (holds().size() == 1 && (openHolds().front().isCertain || isSameHost(openHolds().front().peers.latest(), peer))
        && openHolds().front().token.isUnique && openHolds().front().expiresUs > effect.timeUs + lateExpiryUs)
        m_mistakes.noteOverwritten(openHolds().front(), peer);
    const bool acquires = fitsLock(effect, token) && isCheckedWrite(effect);
    endAllHolds(TracedEnding::Overwritten, effect.timeUs, &effect);
    m_isKnown = true;
    m_mistakes.noteAcquisition(peer, token);
    confirm(acquire(effect, token, true, !acquires));
    openHolds().front().isPeerCertain = false;
    noteChange(effect.timeUs);
    return false;
}

bool KeyTrace::onReplace(const LockEffect& effect, const TokenFacts& token)
{
    if (!m_isKnown || (!holds().empty() && !openHolds().front().isCertain)) {
        forget(effect.timeUs);
        return false;
    }
    const quint64 expectedId = traceTokenId(traceBytes(effect.expected));
    if (!holds().empty() && (effect.expected.empty() || openHolds().front().token.id == expectedId))
        return onOverwrite(effect, token);
    return isLateUse(effect, effect.expected.empty() ? token : TokenFacts { expectedId });
}

/// Counts a read of the held lock as a refusal if the client would have acquired the free lock.
bool KeyTrace::refusesLook(const LockEffect& effect)
{
    const bool testsVacancy = effect.kind != LockEffect::Kind::Inspect || effect.verb == MonitorVerb::Script
        || effect.verb == MonitorVerb::Ttl;
    if (!effect.isOnKnownLock || holds().empty() || !testsVacancy)
        return false;

    const TracedHold& hold = openHolds().front();
    const bool mayCheckToken = effect.kind == LockEffect::Kind::Read && isSameHost(hold.peers.latest(), effect.peer());
    if ((mayCheckToken && hold.peers.contains(effect.peer())) || !waits().isAttempt(effect, mayCheckToken))
        return false;

    // A read changes nothing, so it is no evidence about lost holds.
    const KeyWaits::Failure failure = waits().noteFailure(effect, {}, m_isKnown, false);
    if (hold.isExact && effect.timeUs - hold.sinceUs < longestRaceUs)
        waits().excuseRefusal();
    noteRefusal(effect, failure);
    return true;
}

void KeyTrace::onLook(const LockEffect& effect)
{
    if (effect.kind == LockEffect::Kind::Read) {
        m_mistakes.noteRead(effect.peer(), effect.timeUs);
        // A pool can send the release on any connection, so it is a late one only if its host has no current hold.
        const bool mayBeAnyConnection
            = m_attemptedUs > 0 && m_isKnown && std::ranges::all_of(holds(), [&effect](const TracedHold& hold) {
                  return hold.peers.latest() && !isSameHost(hold.peers.latest(), effect.peer());
              });
        if (m_acquiringVerb == MonitorVerb::Set
            && m_mistakes.judgeWatchedRead(
                effect, mayBeAnyConnection && !waits().wasJustRefused(effect.peer(), effect.timeUs)))
            m_usage.noteProtocol();
    }
    if (refusesLook(effect))
        return;

    if (effect.verb == MonitorVerb::Script && effect.checkedOwner && !holdOf(effect, {}))
        judgeForeignToken(effect, {});
    if (effect.kind == LockEffect::Kind::Inspect)
        waits().noteInspection(effect, state() == TracedLock::State::Free);
    else if (state() != TracedLock::State::Unknown)
        waits().notePoll(effect, !holds().empty());
}

void KeyTrace::applyHolder(const KeyState::Holder& holder, qint64 readUs, qint64 idleSeconds)
{
    const qint64 expiresUs = readExpiryOf(holder, readUs);
    TracedHold* hold = holdOf({}, holder.token);
    if (const TokenTrail* trail = waits().trail(holder.token.id);
        !hold && trail && holder.token.isDistinct && isSameExpiry(trail->expiresUs, expiresUs))
        hold = &beginHold(holdFromTrail(*trail));
    else if (!hold)
        hold = &findHold(holder.token, std::min(changedUs(), readUs));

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
    if (writtenUs() >= readUs || mayHaveChanged)
        return false;
    settlePresumedRefusals(state.holders.empty() && holds().empty());
    advance(readUs);
    if (state.holders.size() == 1)
        followRenewedValue(openHolds(), state.holders.front().token);
    const auto isListed = [&](const TracedHold& hold) {
        return std::ranges::any_of(state.holders, [&](const KeyState::Holder& holder) {
            return holder.token.id == hold.token.id
                && (hold.isCertain || hold.token.isGenerated
                    || isSameExpiry(hold.expiresUs, readExpiryOf(holder, readUs)));
        });
    };
    if (!holds().empty() && !openHolds().front().isCertain && !isListed(openHolds().front()))
        revokeAssumption();
    for (size_t i = holds().size(); i-- > 0;) {
        const TracedHold& hold = openHolds()[i];
        if (isListed(hold))
            continue;
        // The reading can have run later than `readUs`, and a library can keep expired holders in the key.
        const bool isGone = state.holders.empty() || (hold.isExact && hold.token.isUnique);
        if (hold.mayBeLost && isGone && !isShared() && hold.expiresUs > readUs + traceSecond)
            m_mistakes.reportLoss(hold, LockLoss::Unknown, nullptr);
        endHold(
            hold, hold.token.id == 0 && !state.holders.empty() ? TracedEnding::Unseen : TracedEnding::Vanished, readUs);
        if (holds().empty())
            waits().noteHandover();
    }
    for (const KeyState::Holder& holder : state.holders)
        applyHolder(holder, readUs, state.holders.size() == 1 ? state.idleSeconds : -1);
    noteShared(holds().size() > 1);
    m_isKnown = true;
    return true;
}

TracedLock::State KeyTrace::state() const
{
    if (!holds().empty())
        return TracedLock::State::Held;
    return m_isKnown ? TracedLock::State::Free : TracedLock::State::Unknown;
}

bool KeyTrace::needsReading() const
{
    return !m_isKnown || (!holds().empty() && (!holds().front().isCertain || holds().front().mayBeLost));
}

size_t KeyTrace::approximateBytes() const
{
    // An entry can keep connections alive that the peer table would otherwise drop.
    constexpr size_t perEntry = 700;
    // The entry of a hold includes the room for its first event.
    static_assert(sizeof(TracedHold) + sizeof(TracePeer) + sizeof(HoldEvent) <= perEntry);
    const size_t furtherEvents = holdEvents().capacity() - std::min(holdEvents().capacity(), holds().size());

    return perEntry * (holds().size() + waits().entryCount() + m_mistakes.entryCount())
        + waits().tally().approximateBytes() + story().approximateBytes() + furtherEvents * sizeof(HoldEvent);
}

} // namespace lockscope
