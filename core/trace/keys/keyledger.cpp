// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keys/keyledger.h"

#include "base/lookup.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr size_t mostTracedHolds = 256;
/// The next command on the key consumes them, so only readings and Lockscope's own commands can add more.
constexpr size_t mostHoldEvents = 8;

/// Lockscope can release or extend another client's hold with its token. Null if only Lockscope has used the token.
PeerRef latestApplicationPeer(const PeerSet& peers)
{
    if (!peers.latest() || !isLockscopeClientName(peers.latest()->knownName))
        return peers.latest();

    const auto found = std::ranges::find_if(
        peers.all(), [](const PeerRef& peer) { return !isLockscopeClientName(peer->knownName); });
    return found == peers.all().end() ? PeerRef() : *found;
}

} // namespace

KeyLedger::KeyLedger(qint64 nowUs)
    : m_startUs(nowUs)
    , m_changedUs(nowUs)
{
}

void KeyLedger::report(const TracedEvent& event)
{
    m_counts.take(event);
    m_change.take(event);
    m_story.take(event, m_changedUs, mayBeShared());
    if (m_hasSteps && !m_isShared && event.hold && event.kind != TracedEvent::Kind::Renewed
        && event.kind != TracedEvent::Kind::ReleasedUnseen)
        queueForSteps(event);
}

void KeyLedger::queueForSteps(const TracedEvent& event)
{
    const TracedHold& hold = *event.hold;
    HoldEvent queued { event.kind, event.ending, event.effect != nullptr, hold.isCertain, hold.isPlainWrite,
        std::max(event.atUs, hold.talliedUs), hold.token.id, hold.leaseUs, hold.wait };
    // A hold that is inferred after a later one has begun has no place in the steps.
    if (queued.beginsHold() && !hold.isCertain && !m_holds.empty())
        return;

    // As in the story, the write is certainly an acquisition only if no earlier lease can have lasted until then.
    if (event.kind == TracedEvent::Kind::Found && event.isFirstWriteOfHold()) {
        queued.kind = TracedEvent::Kind::Acquired;
        queued.leaseUs = event.effect->leaseUs();
        queued.isCertain = queued.leaseUs > 0 && event.atUs - m_changedUs > queued.leaseUs;
    }
    if (queued.kind == TracedEvent::Kind::Acquired)
        queued.peer = hold.peers.latest();

    if (m_holdEvents.size() == mostHoldEvents)
        m_holdEvents.erase(m_holdEvents.begin());
    // The proof of one hold refutes the previous one, whose end is therefore reported later.
    const bool isRefuted = !queued.beginsHold() && !m_holdEvents.empty() && m_holdEvents.back().beginsHold()
        && m_holdEvents.back().tokenId != queued.tokenId;
    m_holdEvents.insert(m_holdEvents.end() - (isRefuted ? 1 : 0), std::move(queued));
}

HolderWait KeyLedger::waitBefore(const PeerRef& peer, const TokenFacts& token, qint64 timeUs) const
{
    if (m_waits.attempts().empty() || !peer)
        return {};
    const TokenTrail* trail = m_waits.trail(token.id);
    const auto found = m_waits.attempts().find(trail ? trail->waitId : traceAskerId(peer, token));
    if (found == m_waits.attempts().end())
        return {};

    // An attempt that was first taken for a refusal is the acquisition itself.
    const TracedWait& wait = found->second;
    const qint32 mistaken = trail && trail->lastUs == timeUs ? 1 : 0;
    if (trail && token.isUnique && (wait.sleeps || wait.readsTtl || timeUs - trail->lastUs <= slowestTracedRetryUs))
        return { timeUs - trail->sinceUs, trail->retries + 1 - mistaken, true };

    // Another thread of the connection waits with a token of its own.
    if (wait.attempts == 0 || (wait.repeatsUniqueToken && !trail) || (!wait.sleeps && !wait.isRetrying(timeUs)))
        return {};
    return { timeUs - wait.sinceUs, qint32(wait.attempts) - mistaken, wait.sleeps };
}

TracedHold& KeyLedger::beginHold(TracedHold hold, const LockEffect* effect)
{
    if (m_holds.size() == mostTracedHolds) {
        endHold(m_holds.front(), TracedEnding::Unseen, std::max(hold.sinceUs, m_changedUs));
        m_hasDroppedHolds = true;
    }

    hold.wasChecked = hold.token.id == m_checkedToken;
    const bool isAcquired = hold.clientId && hold.talliedUs == 0;
    report({ isAcquired ? TracedEvent::Kind::Acquired : TracedEvent::Kind::Found, hold.sinceUs, &hold, effect });
    return m_holds.emplace_back(std::move(hold));
}

void KeyLedger::endHold(const TracedHold& hold, TracedEnding how, qint64 atUs, const LockEffect* by)
{
    tallyHold(m_waits.tally(), hold, atUs);
    if (by && how == TracedEnding::Released && hold.clientId && !hold.peers.all().empty()) {
        // The release has added its connection to the peers of a hold that it proves.
        const bool hasMoved = hold.peers.all().size() > 1;
        m_waits.tally().noteRelease(*by->peer(), !hasMoved && hold.peers.contains(by->peer()));
    }
    report({ TracedEvent::Kind::Ended, atUs, &hold, by, how });
    m_holds.erase(m_holds.begin() + (&hold - m_holds.data()));
}

TracedHold KeyLedger::retractHold(const TracedHold& hold)
{
    report({ TracedEvent::Kind::Retracted, hold.sinceUs, &hold });
    m_checkedToken = hold.wasChecked ? hold.token.id : m_checkedToken;
    TracedHold retracted = hold;
    m_holds.erase(m_holds.begin() + (&hold - m_holds.data()));
    return retracted;
}

void KeyLedger::endAllHolds(TracedEnding how, qint64 atUs, const LockEffect* by)
{
    while (!m_holds.empty())
        endHold(m_holds.front(), how, atUs, by);
}

void KeyLedger::releaseUnseenHold(const LockEffect& effect, TracedEnding how, bool isUnknown)
{
    TracedHold hold { .sinceUs = m_holds.empty() ? m_changedUs : effect.timeUs };
    hold.peers.add(effect.peer());

    // Without a refusal, the key may also have been acquired just now, in a way that looks like data.
    const bool wasHeld = isUnknown && m_waits.entryCount() > 0;
    if (wasHeld)
        tallyHold(m_waits.tally(), hold, effect.timeUs);
    if (wasHeld || effect.kind != LockEffect::Kind::Delete)
        report({ TracedEvent::Kind::ReleasedUnseen, effect.timeUs, &hold, &effect, how });
}

TracedHold& KeyLedger::findHold(const TokenFacts& token, qint64 sinceUs, const LockEffect* effect)
{
    TracedHold hold { .token = token, .sinceUs = sinceUs };
    if (effect)
        hold.peers.add(effect->peer());
    return beginHold(std::move(hold), effect);
}

TracedHold& KeyLedger::acquire(const LockEffect& effect, const TokenFacts& token, bool isCertain, bool isPlainWrite)
{
    TracedHold hold { .token = token,
        .clientId = m_waits.tally().admit(effect.peer()),
        .sinceUs = effect.timeUs,
        .expiresUs = effect.expiresUs,
        .wait = waitBefore(effect.peer(), token, effect.timeUs),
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

TracedHold KeyLedger::holdFromTrail(TokenTrail trail, bool isCertain)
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
    hold.wait = waitBefore(hold.peers.latest(), hold.token, hold.sinceUs);
    m_waits.retractFailure(trail.clientId);
    endWaitOf(hold);
    return hold;
}

void KeyLedger::endWaitOf(TracedHold& hold)
{
    const PeerRef& peer = hold.peers.latest();
    hold.retryIntervalUs = m_waits.endWait(peer, hold.token, hold.isExact ? hold.sinceUs : 0);
    if (peer)
        peer->lastHandoverUs = std::max(peer->lastHandoverUs, hold.sinceUs);
}

void KeyLedger::confirm(TracedHold& hold)
{
    endWaitOf(hold);
    if (!std::exchange(hold.isCertain, true))
        report({ TracedEvent::Kind::Confirmed, hold.sinceUs, &hold });
}

void KeyLedger::renew(TracedHold& hold, const LockEffect& effect)
{
    hold.lastActiveUs = effect.timeUs;
    hold.mayBeLost = hold.isPlainWrite = hold.wasChecked = false;
    m_checkedToken = 0;
    if (effect.ttlRule == LockEffect::TtlRule::Never)
        return;

    hold.noteRenewal(effect);
    setLease(hold, effect);
    report({ TracedEvent::Kind::Renewed, effect.timeUs, &hold, &effect });
}

void KeyLedger::setLease(TracedHold& hold, const LockEffect& effect)
{
    hold.expiresUs = effect.expiresUs;
    hold.leaseUs = m_leaseUs = effect.leaseUs();
    m_writtenUs = effect.timeUs;
}

bool KeyLedger::applyTtlRule(LockEffect& effect) const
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

void KeyLedger::noteChange(qint64 nowUs)
{
    m_waits.noteHandover();
    m_changedUs = m_writtenUs = nowUs;
    m_presumedRefusals = 0;
}

void KeyLedger::settlePresumedRefusals(bool isFree)
{
    const qint64 presumed = std::exchange(m_presumedRefusals, 0);
    for (qint64 i = 0; isFree && i < presumed; ++i)
        m_waits.retractFailure();
}

TracedHold* KeyLedger::holdOf(const LockEffect& effect, const TokenFacts& token)
{
    return findWhere(m_holds, [&](const TracedHold& hold) {
        return hold.token.id == token.id
            || std::ranges::find(effect.argumentIds, hold.token.id) != effect.argumentIds.end();
    });
}

void KeyLedger::tallyHold(KeyTally& tally, const TracedHold& hold, qint64 endUs) const
{
    const qint64 sinceUs = std::max({ hold.sinceUs, hold.talliedUs, m_startUs });
    const qint64 lengthUs = std::min(endUs, hold.expiresUs) - sinceUs;
    if (hold.isPlainWrite || hold.talliedUs != 0) {
        tally.addHeldTime(lengthUs);
        return;
    }

    const quint64 id = hold.clientId ? *hold.clientId : tally.admit(latestApplicationPeer(hold.peers));
    const TracePeer* acquirer = hold.peers.all().empty() ? nullptr : hold.peers.all().front().get();
    tally.addHold(id, sinceUs, lengthUs, !hold.clientId, acquirer);
}

KeyTally KeyLedger::settled(KeyTally tally, qint64 nowUs, std::span<const TracedWait* const> present) const
{
    m_waits.addOpenWaits(tally, nowUs, present);
    for (const TracedHold& hold : m_holds)
        tallyHold(tally, hold, nowUs);

    tally.settle();
    return tally;
}

KeyTally KeyLedger::tally(qint64 nowUs, std::span<const TracedWait* const> present) const
{
    return settled(m_waits.tally(), nowUs, present);
}

KeyTally KeyLedger::takeTally(qint64 nowUs) { return settled(std::move(m_waits.tally()), nowUs, {}); }

} // namespace lockscope
