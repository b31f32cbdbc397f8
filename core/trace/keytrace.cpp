// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keytrace.h"

#include "base/letters.h"
#include "families/tokenshape.h"
#include "families/valuekind.h"

#include <algorithm>
#include <charconv>

namespace lockscope {

namespace {

// MONITOR stamps a command after running it, so the modelled expiry differs slightly from the server's.
constexpr qint64 earlyExpiryUs = 2 * traceMillisecond;
constexpr qint64 lateExpiryUs = 20 * traceMillisecond;
/// A reading confirms an attempt if their expiry times agree within this.
constexpr qint64 sameExpiryUs = 100 * traceMillisecond;
constexpr size_t mostTracedHolds = 256;

bool isSameExpiry(qint64 a, qint64 b) { return a == b || std::abs(a - b) < sameExpiryUs; }

/// A flag, a small number or a plain word: every client may write the same one.
bool isConstantToken(std::string_view token)
{
    const ValueKind kind = valueSenseOf(traceBytes(token)).kind;
    if (kind == ValueKind::Word)
        return token.size() <= 10 && (std::ranges::all_of(token, isSmall) || std::ranges::all_of(token, isCapital));
    return kind <= ValueKind::Mark || kind == ValueKind::State || (kind == ValueKind::Number && token.size() < 7);
}

} // namespace

TokenFacts TokenFacts::of(std::string_view token, KeyType type)
{
    constexpr size_t uuidSize = 36;
    TokenFacts facts { traceTokenId(traceBytes(token)) };
    // BullMQ's string tokens have the same form, but count jobs.
    if (type != KeyType::String && token.size() > uuidSize + 1 && token[uuidSize] == ':'
        && isDashedUuid(traceBytes(token.substr(0, uuidSize)))) {
        const auto [end, error]
            = std::from_chars(token.data() + uuidSize + 1, token.data() + token.size(), facts.thread);
        facts.owner = error == std::errc() ? traceHash(token.substr(0, size_t(end - token.data()))) : 0;
    }
    facts.isGenerated = facts.owner != 0 || looksLikeLockToken(token);
    facts.isDistinct = facts.isGenerated || !isConstantToken(token);
    return facts;
}

KeyTrace::KeyTrace(qint64 nowUs)
    : m_changedUs(nowUs)
{
}

bool KeyTrace::apply(const LockEffect& effect)
{
    using enum LockEffect::Kind;
    advance(effect.timeUs);
    if (!m_isKnown)
        m_unknownUs = effect.timeUs;
    TokenFacts token;
    if (!effect.token.empty() || effect.kind == Attempt || effect.kind == Grant)
        token = TokenFacts::of(effect.token, effect.type);
    token.isDistinct = token.isDistinct && !m_hasConstantToken;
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
    case Read:
        std::erase_if(m_reads, [&](const auto& read) { return read.first == effect.peer(); });
        if (m_reads.size() == 16)
            m_reads.erase(m_reads.begin());
        m_reads.emplace_back(effect.peer(), effect.timeUs);
        return true;
    case Peek:
        return true;
    case Invalidate:
        forget(effect.timeUs);
        break;
    }
    return false;
}

void KeyTrace::advance(qint64 nowUs)
{
    for (size_t i = m_holds.size(); i-- > 0;) {
        const TracedHold& hold = m_holds[i];
        if (hold.expiresUs - earlyExpiryUs > nowUs)
            continue;
        m_expiredUs = hold.expiresUs;
        m_changedUs = std::max(m_changedUs, std::min(hold.expiresUs, nowUs));
        ++m_generation;
        m_mayAssume = true;
        m_isKnown = m_isKnown && hold.isCertain;
        loseHold(hold, nullptr);
        m_holds.erase(m_holds.begin() + qsizetype(i));
    }
}

void KeyTrace::forget(qint64 nowUs)
{
    m_holds.clear();
    m_lostHolds.clear();
    for (auto& [id, trail] : m_trails)
        trail.mayHaveAcquired = false;
    m_isKnown = false;
    m_mayAssume = false;
    noteChange(nowUs);
}

void KeyTrace::noteChange(qint64 nowUs)
{
    ++m_generation;
    m_changedUs = nowUs;
    m_writtenUs = nowUs;
}

TracedHold& KeyTrace::addHold(const TokenFacts& token, qint64 sinceUs)
{
    if (m_holds.size() == mostTracedHolds)
        m_holds.erase(m_holds.begin());
    TracedHold& hold = m_holds.emplace_back();
    hold.token = token;
    hold.sinceUs = sinceUs;
    return hold;
}

TracedHold& KeyTrace::acquire(const LockEffect& effect, const TokenFacts& token)
{
    std::erase_if(
        m_lostHolds, [&](const LostHold& lost) { return token.isDistinct && lost.hold.token.id == token.id; });
    for (LostHold& lost : m_lostHolds) {
        lost.hasPeerMovedOn = lost.hasPeerMovedOn || lost.hold.peers.contains(effect.peer());
        if (!std::exchange(lost.hasSuccessor, true))
            lost.successor = effect.peer();
    }
    TracedHold& hold = addHold(token, effect.timeUs);
    hold.peers.add(effect.peer());
    hold.expiresUs = effect.expiresUs;
    hold.leaseUs = effect.expiresUs == traceNever ? 0 : effect.expiresUs - effect.timeUs;
    hold.lastActiveUs = effect.timeUs;
    hold.isExact = true;
    ++m_acquisitions;
    return hold;
}

void KeyTrace::renew(TracedHold& hold, const LockEffect& effect)
{
    const qint64 leaseUs = effect.expiresUs == traceNever ? 0 : effect.expiresUs - effect.timeUs;
    hold.expiresUs = effect.expiresUs;
    hold.leaseUs = leaseUs;
    hold.lastActiveUs = effect.timeUs;
    hold.lastRenewedUs = effect.timeUs;
    m_writtenUs = effect.timeUs;
    ++m_renewals;
}

void KeyTrace::endHold(const TracedHold& hold, qint64 nowUs)
{
    m_longestReleasedUs = std::max(m_longestReleasedUs, nowUs - hold.sinceUs);
    m_holds.erase(m_holds.begin() + (&hold - m_holds.data()));
    noteChange(nowUs);
}

/// A client that stops retrying, and uses its token again only after the TTL, probably acquired the key with its last
/// attempt. A client that cleans up after a failed attempt does so at once.
void KeyTrace::inferExpiredHold(const LockEffect& effect, const TokenFacts& token)
{
    const auto own = m_trails.find(token.id);
    if (own == m_trails.end() || !std::exchange(own->second.mayHaveAcquired, false)
        || own->second.expiresUs > std::min(m_unknownUs, effect.timeUs - lateExpiryUs))
        return;
    const auto assume = [this](const Trail& trail) {
        TracedHold hold;
        hold.token = trail.token;
        hold.peers = trail.peers;
        hold.sinceUs = hold.lastActiveUs = trail.lastUs;
        hold.expiresUs = trail.expiresUs;
        hold.isExact = true;
        hold.isCertain = false;
        ++m_acquisitions;
        m_failedAttempts = std::max<qint64>(m_failedAttempts - 1, 0);
        endWait(hold.peers.latest(), hold.token);
        return hold;
    };
    const TracedHold expired = assume(own->second);
    LostHold& lost = loseHold(expired, nullptr);
    if (m_isKnown || !m_holds.empty())
        return;
    // The first attempt after the expiry succeeded, so it was the last attempt with its token.
    const Trail* next = nullptr;
    for (const auto& [id, trail] : m_trails) {
        if (trail.mayHaveAcquired && trail.lastUs >= expired.expiresUs - earlyExpiryUs
            && (!next || trail.lastUs < next->lastUs))
            next = &trail;
    }
    m_mayAssume = true;
    ++m_generation;
    if (!next)
        return;
    lost.hasSuccessor = true;
    lost.successor = next->peers.latest();
    m_holds.push_back(assume(*next));
    advance(effect.timeUs);
}

/// The assumed holder has shown that its attempt failed.
void KeyTrace::revokeAssumption()
{
    const TracedHold hold = m_holds.front();
    m_holds.clear();
    m_isKnown = false;
    m_mayAssume = false;
    --m_acquisitions;
    for (LostHold& lost : m_lostHolds) {
        if (lost.successor == hold.peers.latest()) {
            lost.successor.reset();
            lost.hasSuccessor = false;
        }
    }
    LockEffect attempt;
    attempt.timeUs = hold.sinceUs;
    attempt.expiresUs = hold.expiresUs;
    attempt.client = &hold.peers.latest();
    noteFailure(attempt, hold.token);
}

/// A string has one holder, so evidence for one hold refutes the others.
void KeyTrace::keepOnly(const TracedHold& hold)
{
    if (m_holds.size() > 1) {
        m_acquisitions -= std::ranges::count_if(m_holds, [](const TracedHold& other) { return !other.isCertain; });
        m_holds = { TracedHold(hold) };
    }
    m_isKnown = true;
}

bool KeyTrace::onAttempt(const LockEffect& effect, const TokenFacts& token)
{
    const PeerRef& peer = effect.peer();
    m_isReadAsCache = m_isReadAsCache || peer->lastReadKey == effect.keyId;
    if (effect.expiresUs == traceNever && !effect.isAtomic)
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
        m_hasSharedTokens = m_hasSharedTokens || (hold.isCertain && hasSameToken);
        peer->isShared = peer->isShared || (hold.isCertain && hold.peers.contains(peer));
        if (isRetry)
            revokeAssumption();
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
        endWait(peer, token);
    }
    return !hold.isCertain;
}

bool KeyTrace::onGrant(const LockEffect& effect, const TokenFacts& token)
{
    const bool isString = effect.type == KeyType::String;
    const auto held = std::ranges::find_if(m_holds, [&](const TracedHold& hold) { return hold.token.id == token.id; });
    const bool mayRenew = token.isDistinct || effect.checkedOwner || !isString;
    if (held != m_holds.end() && mayRenew) {
        onRenew(effect, token);
        return true;
    }
    // In an unknown state, a script that looked for the token and then wrote it is more likely a renewal. It may still
    // be an acquisition, so the hold dates from now.
    const bool wasWaiting = m_trails.contains(token.id);
    if (!m_isKnown && effect.checkedOwner && !effect.asksToAcquire && !wasWaiting && (!isString || m_holds.empty())) {
        m_isShared = m_isShared || !m_holds.empty();
        m_isKnown = isString;
        TracedHold& hold = addHold(token, effect.timeUs);
        hold.peers.add(effect.peer());
        renew(hold, effect);
        return true;
    }
    std::erase_if(m_holds, [&](const TracedHold& hold) { return isString || hold.token.id == 0; });
    m_isShared = m_isShared || !m_holds.empty();
    m_isKnown = m_isKnown || isString;
    acquire(effect, token);
    noteChange(effect.timeUs);
    endWait(effect.peer(), token);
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

/// The token holds the key, so its last attempt succeeded.
TracedHold* KeyTrace::holdFromTrail(const TokenFacts& token)
{
    const auto found = m_trails.find(token.id);
    if (found == m_trails.end() || !token.isDistinct)
        return nullptr;
    const Trail trail = found->second;
    TracedHold& hold = addHold(token, trail.lastUs);
    hold.peers = trail.peers;
    hold.expiresUs = trail.expiresUs;
    hold.lastActiveUs = trail.lastUs;
    hold.isExact = true;
    ++m_acquisitions;
    m_failedAttempts = std::max<qint64>(m_failedAttempts - 1, 0);
    endWait(trail.peers.latest(), token);
    return &hold;
}

/// The hold that a successful ownership check proves, created or corrected if the model disagrees. Null if the script's
/// arguments match nothing that was observed.
TracedHold* KeyTrace::provenHold(const LockEffect& effect, const TokenFacts& token)
{
    TracedHold* hold = holdOf(effect, token);
    const bool isWatched = token.id == 0 && effect.argumentIds.empty();
    if (!hold && isWatched && m_holds.size() == 1 && m_holds.front().isCertain)
        hold = &m_holds.front();
    const auto lost = std::ranges::find_if(
        m_lostHolds, [&](const LostHold& other) { return token.isDistinct && other.hold.token.id == token.id; });
    if (!hold)
        hold = holdFromTrail(token);
    if (lost != m_lostHolds.end()) {
        if (!hold)
            hold = &m_holds.emplace_back(lost->hold);
        m_lostHolds.erase(lost);
    }
    if (!hold)
        return nullptr;
    m_hasProtocol = m_hasProtocol || !isWatched || hold->token.isGenerated;
    if (!std::exchange(hold->isCertain, true))
        endWait(hold->peers.latest(), hold->token);
    hold->peers.add(effect.peer());
    hold->isPeerCertain = true;
    if (effect.type != KeyType::String)
        return hold;
    keepOnly(*hold);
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
            m_holds.clear();
            m_isKnown = true;
        }
        hold = &addHold(token, m_changedUs);
        hold->peers.add(effect.peer());
    }
    if (effect.kind != LockEffect::Kind::Attempt || effect.expiresUs != traceNever)
        renew(*hold, effect);
}

void KeyTrace::onRelease(const LockEffect& effect, const TokenFacts& token)
{
    if (const TracedHold* hold = provenHold(effect, token)) {
        endHold(*hold, effect.timeUs);
    } else {
        if (!m_holds.empty() && !m_holds.front().isCertain)
            revokeAssumption();
        // The hold began before the trace.
        if (m_holds.empty())
            m_longestReleasedUs = std::max(m_longestReleasedUs, effect.timeUs - m_changedUs);
        if (!m_isShared)
            m_holds.clear();
        noteChange(effect.timeUs);
    }
    m_isKnown = m_isKnown || !m_isShared;
}

bool KeyTrace::onConditional(const LockEffect& effect, const TokenFacts& token)
{
    const TracedHold* hold = holdOf(effect, token);
    if (hold && !hold->isCertain && effect.kind == LockEffect::Kind::ReleaseIf) {
        // Either the assumed holder released the key, or it never held it.
        m_hasProtocol = true;
        endHold(*hold, effect.timeUs);
        m_isKnown = false;
        m_mayAssume = true;
        return false;
    }
    if (!hold)
        inferExpiredHold(effect, token);
    if (!hold && (judgeLateUse(effect, token) || m_isKnown))
        return true;
    if (effect.kind == LockEffect::Kind::RenewIf) {
        onRenew(effect, token);
        return true;
    }
    if (hold)
        onRelease(effect, token);
    else if (!m_trails.contains(token.id))
        m_mayAssume = true;
    return !hold;
}

void KeyTrace::onCheck(const LockEffect& effect, const TokenFacts& token)
{
    TracedHold* hold = holdOf(effect, token);
    if (!hold && !effect.asksToAcquire)
        inferExpiredHold(effect, token);
    if (hold && !hold->isCertain) {
        // A release after a failed attempt, as Redlock clients send it. A successful one would have deleted the key.
        revokeAssumption();
    } else if (hold && !effect.asksToAcquire) {
        if (hold->peers.all().empty())
            hold->isPeerCertain = false;
        if (hold->peers.all().empty() || isSameHost(hold->peers.latest(), effect.peer())) {
            hold->peers.add(effect.peer());
            hold->lastActiveUs = effect.timeUs;
        }
    } else if (effect.asksToAcquire) {
        m_attemptedUs = effect.timeUs;
        m_mayAssume = false;
        noteFailure(effect, token);
    } else if (!judgeLateUse(effect, token) && effect.hasTtlArgument && effect.type == KeyType::String) {
        noteFailure(effect, token, true);
    }
}

void KeyTrace::onExpire(const LockEffect& effect)
{
    const PeerRef& peer = effect.peer();
    const bool followsAttempt = !effect.isAtomic && effect.timeUs - m_attemptWithoutTtlUs < 2 * traceSecond;
    const bool isFirstTtl = m_holds.size() == 1 && m_holds.front().expiresUs == traceNever && m_holds.front().isExact
        && isSameHost(m_holds.front().peers.latest(), peer);
    if (followsAttempt && (peer->keyWithoutTtl == effect.keyId || isFirstTtl)) {
        ++addIncident(TraceFinding::Kind::NonAtomicAcquire, TraceSeverity::Warning, TraceCertainty::Observed, peer)
              .count;
    }
    for (TracedHold& hold : m_holds) {
        if (isFirstTtl) {
            hold.expiresUs = effect.expiresUs;
            hold.leaseUs = effect.expiresUs == traceNever ? 0 : effect.expiresUs - effect.timeUs;
            m_writtenUs = effect.timeUs;
            continue;
        }
        const bool isRefusedClient = wasJustRefused(peer, effect.timeUs) || effect.isAtomic;
        if (hold.peers.all().empty() && m_holds.size() == 1 && !isRefusedClient) {
            hold.peers.add(peer);
            hold.isPeerCertain = false;
        }
        if (isSameHost(hold.peers.latest(), peer))
            renew(hold, effect);
        hold.expiresUs = effect.expiresUs;
        m_writtenUs = effect.timeUs;
    }
}

void KeyTrace::onDelete(const LockEffect& effect)
{
    judgeDelete(effect);
    if (m_holds.size() == 1 && isSameHost(m_holds.front().peers.latest(), effect.peer())) {
        const TracedHold& hold = m_holds.front();
        ++m_ownDeletes;
        m_hasDeletedOwnToken = m_hasDeletedOwnToken || (hold.token.isGenerated && !m_isReadAsCache);
        endWait(hold.peers.latest(), hold.token);
        endHold(hold, effect.timeUs);
    } else if (!m_holds.empty()) {
        ++m_otherDeletes;
    }
    m_holds.clear();
    m_isKnown = true;
    noteChange(effect.timeUs);
}

bool KeyTrace::onOverwrite(const LockEffect& effect, const TokenFacts& token)
{
    if (m_holds.size() == 1 && m_holds.front().token.id == token.id
        && (token.isDistinct || isSameHost(m_holds.front().peers.latest(), effect.peer()))) {
        m_holds.front().peers.add(effect.peer());
        renew(m_holds.front(), effect);
        return true;
    }
    ++m_overwrites;
    m_holds.clear();
    m_isKnown = true;
    acquire(effect, token).isPeerCertain = false;
    noteChange(effect.timeUs);
    return false;
}

bool KeyTrace::apply(const KeyState& state, qint64 readUs)
{
    const auto expiryOf = [readUs](const KeyState::Holder& holder) {
        return holder.ttlMs < 0 ? traceNever : readUs + holder.ttlMs * traceMillisecond;
    };
    const bool mayHaveChanged = m_attemptedUs >= readUs
        && std::ranges::all_of(state.holders, [&](const auto& holder) { return expiryOf(holder) <= m_attemptedUs; });
    if (m_writtenUs >= readUs || mayHaveChanged)
        return false;
    advance(readUs);
    const auto isListed = [&](const TracedHold& hold) {
        return std::ranges::any_of(state.holders, [&](const KeyState::Holder& holder) {
            return holder.token.id == hold.token.id
                && (hold.isCertain || hold.token.isGenerated || isSameExpiry(hold.expiresUs, expiryOf(holder)));
        });
    };
    if (!m_holds.empty() && !m_holds.front().isCertain && !isListed(m_holds.front()))
        revokeAssumption();
    std::erase_if(m_holds, [&](const TracedHold& hold) { return !isListed(hold); });
    for (const KeyState::Holder& holder : state.holders) {
        const auto found
            = std::ranges::find_if(m_holds, [&](const TracedHold& hold) { return hold.token.id == holder.token.id; });
        TracedHold* hold = found != m_holds.end() ? &*found : nullptr;
        if (const auto trail = m_trails.find(holder.token.id);
            !hold && trail != m_trails.end() && isSameExpiry(trail->second.expiresUs, expiryOf(holder)))
            hold = holdFromTrail(holder.token);
        if (!hold)
            hold = &addHold(holder.token, std::min(m_changedUs, readUs));
        // Without a distinct token or a TTL, nothing links the value to the attempt.
        if (!hold->isCertain && !hold->token.isGenerated && holder.ttlMs < 0)
            hold->peers = {};
        if (!std::exchange(hold->isCertain, true))
            endWait(hold->peers.latest(), hold->token);
        hold->isExact = hold->isExact && !hold->peers.all().empty()
            && (hold->lastRenewedUs > 0 || isSameExpiry(hold->expiresUs, expiryOf(holder)));
        if (!hold->isExact && state.idleSeconds > 0 && state.holders.size() == 1)
            hold->sinceUs = std::min(hold->sinceUs, readUs - state.idleSeconds * traceSecond);
        hold->expiresUs = expiryOf(holder);
    }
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

bool KeyTrace::needsReading() const { return !m_isKnown || (!m_holds.empty() && !m_holds.front().isCertain); }

bool KeyTrace::hasPlainCycle() const
{
    // With a constant value, only a regular cycle of acquiring and deleting tells a lock from a cache entry.
    const bool hasCycles = m_ownDeletes >= 2 && m_ownDeletes > 2 * (m_otherDeletes + m_overwrites) && !m_isReadAsCache;
    return m_hasDeletedOwnToken || hasCycles;
}

bool KeyTrace::isUsedAsLock() const
{
    if (m_hasProtocol || !hasPlainCycle())
        return m_hasProtocol;
    // Overlapping holds are contention too.
    return m_failedAttempts > 0 || m_renewals > 0
        || std::ranges::any_of(
            m_incidents, [](const TracedIncident& incident) { return incident.severity == TraceSeverity::Critical; });
}

size_t KeyTrace::approximateBytes() const
{
    // An entry can keep connections alive that the peer table would otherwise drop.
    constexpr size_t perEntry = 700;
    return perEntry
        * (m_holds.size() + m_lostHolds.size() + m_trails.size() + m_waits.size() + m_incidents.size()
            + m_reads.size());
}

} // namespace lockscope
