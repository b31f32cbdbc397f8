// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keys/keytrace.h"

#include "assessment/thresholds.h"

#include <algorithm>
#include <functional>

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

qint64 countedHolds(const std::vector<TracedHold>& holds)
{
    return std::ranges::count(holds, false, &TracedHold::isPlainWrite);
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

bool KeyTrace::apply(LockEffect effect)
{
    using enum LockEffect::Kind;
    advance(effect.timeUs);
    if (!m_isKnown)
        m_unknownUs = effect.timeUs;
    if (effect.hasWrongType)
        retractFailedScripts();
    if (!m_usage.acceptCommand(effect) || !applyTtlRule(effect))
        return true;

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

    judgeWakeup(effect, token);
    m_usage.countUseOfFreeKey(*this, effect, token);
    return dispatch(effect, token);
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
            confirm(hold);
            hold.isCertain = hold.retryIntervalUs > 0 && hold.retryIntervalUs * 3 < hold.leaseUs;
        }
        m_expiredUs = hold.expiresUs;
        m_changedUs = std::max(m_changedUs, std::min(hold.expiresUs, nowUs));
        const PeerRef waiter = m_waits.waiterAt(hold.expiresUs, hold.peers);
        m_counts.heldUs += hold.isCertain ? hold.expiresUs - std::max(hold.sinceUs, m_startUs) : 0;
        m_counts.expiries += hold.isCertain && !hold.isPlainWrite ? 1 : 0;
        m_counts.checkedExpiries += hold.isCertain && hold.token.isUnique && hold.token.id == m_checkedToken ? 1 : 0;
        m_counts.ignoredHolds += hold.hasRefusedHolder ? 1 : 0;
        m_counts.contendedExpiries += hold.isCertain && !hold.isPlainWrite && waiter ? 1 : 0;
        m_mistakes.noteExpiry(hold, waiter, m_counts.releases > 0);
        tallyHold(m_waits.tally(), hold, std::min(hold.expiresUs, nowUs));
        m_waits.noteHandover();
        m_mayAssume = true;
        m_isKnown = m_isKnown && hold.isCertain;
        m_holds.erase(m_holds.begin() + qsizetype(i));
    }
}

/// Every hold that leaves `m_holds` passes through here, unless it has turned out never to have existed.
void KeyTrace::tallyHold(KeyTally& tally, const TracedHold& hold, qint64 endUs) const
{
    if (hold.isPlainWrite || hold.isTallied)
        return;

    const quint64 id = hold.clientId ? *hold.clientId : tally.admit(hold.peers.latest());
    const qint64 sinceUs = std::max(hold.sinceUs, m_startUs);
    const TracePeer* acquirer = hold.peers.all().empty() ? nullptr : hold.peers.all().front().get();
    tally.addHold(id, sinceUs, std::min(endUs, hold.expiresUs) - sinceUs, !hold.clientId, acquirer);
}

/// A client releases a hold that the trace has not seen begin.
void KeyTrace::tallyEarlierHold(const LockEffect& release)
{
    // Without a refusal, the key may also have been acquired just now, in a way that looks like data.
    if (m_waits.entryCount() == 0)
        return;

    KeyTally& tally = m_waits.tally();
    tally.addHold(tally.admit(release.peer()), m_changedUs, release.timeUs - m_changedUs, true);
}

template <typename Predicate> size_t KeyTrace::removeHolds(const Predicate& hasEnded, qint64 nowUs)
{
    for (const TracedHold& hold : m_holds) {
        if (hasEnded(hold))
            tallyHold(m_waits.tally(), hold, nowUs);
    }
    return std::erase_if(m_holds, hasEnded);
}

void KeyTrace::clearHolds(qint64 nowUs)
{
    removeHolds([](const TracedHold&) { return true; }, nowUs);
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

void KeyTrace::forget(qint64 nowUs)
{
    clearHolds(nowUs);
    m_mistakes.forgetLostHolds();
    m_waits.dropPossibleAcquisitions();
    m_isKnown = false;
    m_mayAssume = false;
    noteChange(nowUs);
}

void KeyTrace::flush(qint64 nowUs)
{
    const std::vector<TracedHold> flushed = m_holds;
    forget(nowUs);
    for (const TracedHold& hold : flushed) {
        m_counts.removed += hold.isCertain && !hold.isPlainWrite && hold.expiresUs > nowUs ? 1 : 0;
        if (hold.isCertain && hold.token.isDistinct && hold.expiresUs > nowUs)
            m_mistakes.noteRemoved(hold, LockLoss::Flush);
    }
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
        m_counts.sleptWhileFreeUs = std::max(m_counts.sleptWhileFreeUs, nowUs - m_changedUs);
}

void KeyTrace::noteFailure(const LockEffect& effect, const TokenFacts& token, bool isAmbiguous)
{
    for (TracedHold& hold : m_holds)
        hold.hasRefusedHolder = hold.hasRefusedHolder || hold.peers.contains(effect.peer());
    m_mistakes.noteFailure(effect.peer(), token);
    const KeyWaits::Failure failure = m_waits.noteFailure(effect, token, m_isKnown, isAmbiguous);
    if (m_holds.size() == 1 && m_holds.front().isExact && effect.timeUs - m_holds.front().sinceUs < longestRaceUs)
        m_waits.excuseRefusal();
    m_usage.noteProtocol(failure.repeatsUniqueToken && !m_usage.isReadAsCache());
    reportBusyRetry(failure, effect.peer());
}

void KeyTrace::reportBusyRetry(const KeyWaits::Failure& failure, const PeerRef& peer)
{
    if (const TracedWait* wait = failure.busyWait) {
        TracedIncident& incident = m_mistakes.addIncident(TraceFinding::Kind::BusyRetry, TraceSeverity::Warning,
            failure.isBusyByToken ? TraceCertainty::Observed : TraceCertainty::Probable, peer);
        incident.count = std::max(incident.count, wait->fastRetries);
        incident.measureUs = wait->fastUs / wait->fastRetries;
    }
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

TracedHold& KeyTrace::addHold(const TokenFacts& token, qint64 sinceUs, const PeerRef& peer)
{
    if (m_holds.size() == mostTracedHolds) {
        tallyHold(m_waits.tally(), m_holds.front(), std::max(sinceUs, m_changedUs));
        m_holds.erase(m_holds.begin());
        m_hasDroppedHolds = true;
    }
    TracedHold& hold = m_holds.emplace_back();
    hold.token = token;
    hold.sinceUs = sinceUs;
    hold.peers.add(peer);
    return hold;
}

TracedHold& KeyTrace::acquire(const LockEffect& effect, const TokenFacts& token, bool isPlainWrite)
{
    m_mistakes.noteAcquisition(effect.peer(), token);
    TracedHold& hold = addHold(token, effect.timeUs, effect.peer());
    hold.clientId = m_waits.tally().admit(effect.peer());
    hold.expiresUs = effect.expiresUs;
    hold.isExact = true;
    hold.isPlainWrite = isPlainWrite;
    ++(isPlainWrite ? m_counts.plainWrites : m_counts.acquisitions);
    if (!isPlainWrite) {
        hold.leaseUs = m_leaseUs = effect.leaseUs();
        hold.lastActiveUs = effect.timeUs;
    }
    return hold;
}

/// The hold is certain, so its holder no longer waits.
void KeyTrace::confirm(TracedHold& hold)
{
    const PeerRef& peer = hold.peers.latest();
    hold.isCertain = true;
    hold.retryIntervalUs = m_waits.endWait(peer, hold.token, hold.isExact ? hold.sinceUs : 0);
    if (peer)
        peer->lastHandoverUs = std::max(peer->lastHandoverUs, hold.sinceUs);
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
    hold.mayBeLost = hold.isPlainWrite = false;
    m_checkedToken = 0;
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
    ++m_counts.renewals;
}

void KeyTrace::endHold(const TracedHold& hold, const LockEffect& effect)
{
    m_longestReleasedUs = std::max(m_longestReleasedUs, effect.timeUs - hold.sinceUs);
    m_counts.heldUs += effect.timeUs - std::max(hold.sinceUs, m_startUs);
    m_mistakes.noteRelease(hold, effect.timeUs);
    m_counts.releases += hold.isPlainWrite ? 0 : 1;
    tallyHold(m_waits.tally(), hold, effect.timeUs);
    m_waits.noteRelease(effect.timeUs);
    m_holds.erase(m_holds.begin() + (&hold - m_holds.data()));
    effect.peer()->lastHandoverUs = effect.timeUs;
    noteChange(effect.timeUs);
}

/// The hold that results if the last attempt of a token succeeded. Takes a copy, because it ends the token's trail.
TracedHold KeyTrace::holdFromTrail(TokenTrail trail)
{
    TracedHold hold;
    hold.token = trail.token;
    hold.peers = std::move(trail.peers);
    hold.sinceUs = hold.lastActiveUs = trail.lastUs;
    hold.expiresUs = trail.expiresUs;
    hold.leaseUs = m_leaseUs = trail.expiresUs == traceNever ? 0 : trail.expiresUs - trail.lastUs;
    hold.isExact = true;
    hold.clientId = trail.clientId;
    ++m_counts.acquisitions;
    m_waits.retractFailure(trail.clientId);
    confirm(hold);
    return hold;
}

/// A client that stops retrying, and uses its token again only after the TTL, probably acquired the key with its last
/// attempt. A client that cleans up after a failed attempt does so at once.
void KeyTrace::inferExpiredHold(const LockEffect& effect, const TokenFacts& token)
{
    if (!m_waits.takePossibleAcquisition(token.id)
        || m_waits.trail(token.id)->expiresUs > std::min(m_unknownUs, effect.timeUs - lateExpiryUs))
        return;
    TracedHold expired = holdFromTrail(*m_waits.trail(token.id));
    expired.isCertain = false;
    tallyHold(m_waits.tally(), expired, expired.expiresUs);
    m_mistakes.noteExpiry(expired, nullptr, false);
    if (m_isKnown || !m_holds.empty())
        return;
    m_mayAssume = true;
    m_waits.noteHandover();
    // The first attempt after the expiry succeeded, so it was the last attempt with its token.
    if (const TokenTrail* next = m_waits.firstPossibleAcquisition(expired.expiresUs - earlyExpiryUs)) {
        TracedHold& hold = m_holds.emplace_back(holdFromTrail(*next));
        hold.isCertain = false;
        m_mistakes.noteAcquisition(hold.peers.latest(), hold.token);
        advance(effect.timeUs);
    }
}

/// The assumed holder has shown that its attempt failed.
void KeyTrace::revokeAssumption()
{
    const TracedHold hold = m_holds.front();
    m_holds.clear();
    m_isKnown = false;
    m_mayAssume = false;
    --m_counts.acquisitions;
    m_mistakes.revokeSuccessor(hold.peers.latest());
    LockEffect attempt;
    attempt.timeUs = hold.sinceUs;
    attempt.expiresUs = hold.expiresUs;
    attempt.client = &hold.peers.latest();
    noteFailure(attempt, hold.token);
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
            noteFailure(effect, token);
            return true;
        }
    } else if (!m_isKnown && !m_mayAssume) {
        noteFailure(effect, token);
        return true;
    }
    TracedHold& hold = acquire(effect, token);
    hold.isCertain = m_isKnown && !isAtExpiry;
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
    endHold(hold, effect);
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
        renew(addHold(token, effect.timeUs, effect.peer()), effect);
        return true;
    }
    m_counts.overwritten += isString ? countedHolds(m_holds) : 0;
    removeHolds([isString](const TracedHold& hold) { return isString || hold.token.id == 0; }, effect.timeUs);
    m_isShared = m_isShared || !m_holds.empty();
    m_isKnown = m_isKnown || isString;
    m_acquiringVerb = effect.verb;
    confirm(acquire(effect, token));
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
        hold = &(addHold(token, 0) = holdFromTrail(*trail));
    if (const std::optional<TracedHold> lost = m_mistakes.recoverHold(token); lost && !hold) {
        hold = &(addHold(token, 0) = *lost);
        hold->isTallied = true;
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
    if (m_holds.size() > 1) {
        m_counts.acquisitions -= std::ranges::count(m_holds, false, &TracedHold::isCertain);
        for (const TracedHold& other : m_holds) {
            if (&other != hold && other.isCertain)
                tallyHold(m_waits.tally(), other, std::max(hold->sinceUs, other.sinceUs));
        }
        m_holds = { TracedHold(*hold) };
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
            clearHolds(m_changedUs);
            m_isKnown = true;
        }
        hold = &addHold(token, m_changedUs, effect.peer());
    }
    if (effect.kind != LockEffect::Kind::Attempt || effect.expiresUs != traceNever)
        renew(*hold, effect);
}

void KeyTrace::onRelease(const LockEffect& effect, const TokenFacts& token)
{
    if (const TracedHold* hold = provenHold(effect, token)) {
        endHold(*hold, effect);
        for (const TracedHold& other : effect.deletesKey ? std::exchange(m_holds, {}) : std::vector<TracedHold>()) {
            ++m_counts.removed;
            tallyHold(m_waits.tally(), other, effect.timeUs);
            if (other.isCertain && other.token.isGenerated
                && (other.token.owner == 0 || other.token.owner != token.owner))
                m_mistakes.noteRemoved(other, LockLoss::SharedRelease);
        }
    } else {
        ++m_counts.releases;
        m_mistakes.noteEnding(token);
        if (!m_holds.empty() && !m_holds.front().isCertain)
            revokeAssumption();
        // The hold began before the trace.
        if (m_holds.empty())
            m_longestReleasedUs = std::max(m_longestReleasedUs, effect.timeUs - m_changedUs);
        if (m_holds.empty() && !m_isKnown)
            tallyEarlierHold(effect);
        if (m_holds.size() == 1 && m_holds.front().peers.all().empty())
            m_holds.front().peers.add(m_isShared ? PeerRef() : effect.peer());
        if (!m_isShared)
            clearHolds(effect.timeUs);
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
        endHold(*hold, effect);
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
        m_checkedToken = hold->token.id;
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
    noteFailure(effect, token);
    if (wasFree)
        m_waits.retractFailure();
}

/// Marks the hold if its own client compares the key with a token that has never requested the lock. A client that
/// cleans up after a refusal has requested it. The mark counts only if the hold then fails to end.
void KeyTrace::judgeForeignToken(const LockEffect& effect, const TokenFacts& token)
{
    if (m_holds.size() != 1 || m_isShared || m_waits.trail(token.id) || effect.servesOtherWork)
        return;
    TracedHold& hold = m_holds.front();
    // A client that has lost its token sends an empty one, or a word such as `null`.
    if (!token.isDistinct && (!hold.token.isGenerated || effect.argumentIds.size() != 1 || !effect.isSoleKey))
        return;
    const bool isOwnClient = hold.token.instance != 0
        ? hold.token.instance == token.instance && !effect.isSoleKey
        : hold.peers.contains(effect.peer()) && !effect.peer()->isAnonymous && !effect.hasTtlArgument;
    if (isOwnClient && hold.isExact && hold.isCertain && !hold.isPlainWrite && hold.failedReleaseUs == 0) {
        hold.failedReleaseUs = effect.timeUs;
        m_usage.noteProtocol();
    }
}

void KeyTrace::noteReleaseOfOtherKey(const LockEffect& effect)
{
    TracedHold* hold = holdOf(effect, {});
    if (hold && hold->token.isUnique && hold->isExact && !hold->isPlainWrite && hold->failedReleaseUs == 0)
        hold->failedReleaseUs = effect.timeUs;
}

/// Reports a sleeping client that finally returns to a lock that has long been free.
void KeyTrace::judgeWakeup(const LockEffect& effect, const TokenFacts& token)
{
    const bool acquires = effect.kind == LockEffect::Kind::Attempt || effect.kind == LockEffect::Kind::Grant;
    const TokenTrail* trail = acquires && state() == TracedLock::State::Free ? m_waits.trail(token.id) : nullptr;
    const auto wait = trail ? m_waits.attempts().find(trail->waitId) : m_waits.attempts().end();
    // Nobody sends a notification for an expiry.
    const qint64 patienceUs
        = m_changedUs > m_expiredUs ? threshold::lateWakeup.count() * traceMillisecond : slowestTracedRetryUs;
    if (wait == m_waits.attempts().end() || !wait->second.hasMissedWakeup(m_changedUs, effect.timeUs, patienceUs))
        return;
    const bool isLong = effect.timeUs - m_changedUs > slowestTracedRetryUs;
    m_mistakes.report(TraceFinding::Kind::MissedWakeup, isLong ? TraceSeverity::Warning : TraceSeverity::Info,
        TraceCertainty::Probable, effect.peer(), {}, effect.timeUs - m_changedUs);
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

    const qint64 earlierRefusals = m_waits.failedAttempts();
    noteFailure(effect, token, !effect.isAcquiringScript);
    if (state() == TracedLock::State::Unknown)
        m_presumedRefusals += m_waits.failedAttempts() - earlierRefusals;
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
        endHold(hold, effect);
    } else if (!m_holds.empty()) {
        m_counts.releases += countedHolds(m_holds);
        m_usage.noteDelete(nullptr);
    } else if (!m_isKnown) {
        tallyEarlierHold(effect);
    }
    clearHolds(effect.timeUs);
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
            ++m_counts.plainWrites;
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
    m_counts.overwritten += countedHolds(m_holds);
    clearHolds(effect.timeUs);
    m_isKnown = true;
    confirm(acquire(effect, token, !acquires));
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
    reportBusyRetry(failure, effect.peer());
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
    const bool isNew = found == m_holds.end();
    TracedHold* hold = !isNew ? &*found : &addHold(holder.token, std::min(m_changedUs, readUs));
    if (const TokenTrail* trail = m_waits.trail(holder.token.id);
        isNew && trail && holder.token.isDistinct && isSameExpiry(trail->expiresUs, expiresUs))
        *hold = holdFromTrail(*trail);
    // Without a distinct token or a TTL, nothing links the value to the attempt.
    if (!hold->isCertain && !hold->token.isGenerated && holder.ttlMs < 0) {
        hold->peers = {};
        hold->lastActiveUs = 0;
        hold->clientId.reset();
        --m_counts.acquisitions;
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
    for (const TracedHold& hold : m_holds) {
        // The reading can have run later than `readUs`, and a library can keep expired holders in the key.
        const bool isGone = state.holders.empty() || (hold.isExact && hold.token.isUnique && !isListed(hold));
        if (hold.mayBeLost && isGone && !m_isShared && hold.expiresUs > readUs + traceSecond)
            m_mistakes.reportLoss(hold, LockLoss::Unknown, nullptr);
    }
    if (removeHolds(std::not_fn(isListed), readUs) > 0 && m_holds.empty())
        m_waits.noteHandover();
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
        + m_waits.tally().approximateBytes();
}

} // namespace lockscope
