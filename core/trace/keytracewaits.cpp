// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keytrace.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr size_t mostWaitEntries = 2048;
/// Well below the shortest default of a lock library (5 ms), even with timer jitter.
constexpr qint64 fastRetryUs = 4500;
/// Exponential backoff starts fast, so the first retries against each holder do not count.
constexpr qint64 freeRetries = 10;
constexpr qint64 leastFastRetries = 50;
/// How long a client that has asked twice in a row is taken to sleep until a notification.
constexpr qint64 presumedSleepUs = 30 * traceSecond;

/// Drops the older half of a full table.
template <typename Table> void trimWaitTable(Table& table)
{
    if (table.size() < mostWaitEntries)
        return;
    std::vector<qint64> times;
    times.reserve(table.size());
    for (const auto& entry : table)
        times.push_back(entry.second.lastUs);
    const auto middle = times.begin() + qsizetype(times.size() / 2);
    std::nth_element(times.begin(), middle, times.end());
    std::erase_if(table, [limit = *middle](const auto& entry) { return entry.second.lastUs <= limit; });
}

quint64 connectionId(const PeerRef& peer) { return traceHash(traceView(peer->address)); }

quint64 trailId(const PeerRef& peer, const TokenFacts& token)
{
    return token.isDistinct ? token.id : connectionId(peer);
}

} // namespace

KeyTrace::Trail& KeyTrace::trailOf(const PeerRef& peer, const TokenFacts& token, qint64 nowUs)
{
    trimWaitTable(m_trails);
    const auto [entry, isNew] = m_trails.try_emplace(trailId(peer, token));
    Trail& trail = entry->second;
    // A token stays with the waiter of its first connection when a pool moves it to another.
    if (isNew || !isSameHost(trail.peers.latest(), peer)) {
        m_hasConstantToken = m_hasConstantToken || (!isNew && !token.isGenerated);
        trail = {};
        trail.waitId = token.owner != 0 ? token.owner : connectionId(peer);
        trail.lastUs = nowUs;
    }
    trail.peers.add(peer);
    return trail;
}

void KeyTrace::noteFailure(const LockEffect& effect, const TokenFacts& token, bool isAmbiguous)
{
    const PeerRef& peer = effect.peer();
    const qint64 nowUs = effect.timeUs;
    std::erase_if(
        m_lostHolds, [&](const LostHold& lost) { return token.isDistinct && lost.hold.token.id == token.id; });
    for (LostHold& lost : m_lostHolds)
        lost.hasPeerMovedOn = lost.hasPeerMovedOn || lost.hold.peers.contains(peer);
    Trail& trail = trailOf(peer, token, nowUs);
    trimWaitTable(m_waits);
    TracedWait& wait = m_waits[trail.waitId];
    const bool isSameRequest = token.isDistinct && trail.count > 0;
    if (isSameRequest && wait.attempts > 0 && wait.token.id != token.id && wait.peers.latest() == peer)
        peer->isShared = true;
    if (wait.attempts == 0
        || (!isSameRequest && wait.generation != m_generation && nowUs - wait.lastUs > 2 * traceSecond)) {
        wait.attempts = 0;
        wait.sinceUs = nowUs;
        wait.peers = {};
    }
    measureRetry(wait, trail, effect, token);
    ++wait.attempts;
    ++trail.count;
    // Redisson asks, subscribes unless another thread already has, asks again, and then sleeps.
    if (effect.readsTtl && wait.attempts == 2 && nowUs - wait.lastUs < 100 * traceMillisecond && !wait.parkedOn)
        wait.parkedUntilUs = nowUs + presumedSleepUs;
    else if (wait.style != TracedWaiter::Style::Subscribed)
        wait.parkedUntilUs = 0;
    wait.peers.add(peer);
    wait.token = token;
    wait.lastUs = nowUs;
    wait.leaseUs = effect.expiresUs == traceNever ? 0 : effect.expiresUs - nowUs;
    wait.isAmbiguous = isAmbiguous;
    wait.readsTtl = effect.readsTtl;
    wait.generation = m_generation;
    wait.workCount = peer->workCount;
    trail.generation = m_generation;
    trail.lastUs = nowUs;
    trail.expiresUs = effect.expiresUs;
    trail.token = token;
    trail.mayHaveAcquired = !m_isKnown && token.isDistinct && effect.kind == LockEffect::Kind::Attempt;
    m_failedAttempts += isAmbiguous && wait.attempts == 1 ? 0 : 1;
    // A client that repeats one unique value is waiting. A rate limiter or a deduplication key sees new values.
    m_hasProtocol = m_hasProtocol || (token.isGenerated && trail.count >= 3 && !isAmbiguous && !m_isReadAsCache);
}

void KeyTrace::measureRetry(TracedWait& wait, Trail& trail, const LockEffect& effect, const TokenFacts& token)
{
    const PeerRef& peer = effect.peer();
    // A repeated token is one thread. Otherwise only a connection that does nothing else can be taken for one.
    const bool isByToken = token.isDistinct && trail.count > 0 && !m_hasSharedTokens;
    const bool isOneThread = !peer->isShared && !peer->isAnonymous && wait.workCount == peer->workCount;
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
    TracedIncident& incident = addIncident(TraceFinding::Kind::BusyRetry, TraceSeverity::Warning,
        isByToken ? TraceCertainty::Observed : TraceCertainty::Probable, peer);
    incident.count = std::max(incident.count, wait.fastRetries);
    incident.measureUs = wait.fastUs / wait.fastRetries;
}

void KeyTrace::endWait(const PeerRef& peer, const TokenFacts& token)
{
    if (!peer || m_waits.empty())
        return;
    quint64 waitId = token.owner != 0 ? token.owner : connectionId(peer);
    if (const auto trail = m_trails.find(trailId(peer, token)); trail != m_trails.end()) {
        waitId = trail->second.waitId;
        m_trails.erase(trail);
    }
    if (const auto wait = m_waits.find(waitId); wait != m_waits.end()) {
        wait->second.attempts = 0;
        wait->second.parkedUntilUs = 0;
        wait->second.parkedOn.reset();
        wait->second.style = TracedWaiter::Style::Polling;
    }
}

qint64 KeyTrace::lastPossibleAcquisitionUs(std::span<const TracedWait* const> waiting) const
{
    qint64 lastUs = 0;
    for (const auto& entry : m_trails) {
        const Trail& trail = entry.second;
        const auto isStillWaiting = [&trail](const TracedWait* wait) { return wait->token.id == trail.token.id; };
        // Some clients use a new token for every attempt.
        if (trail.mayHaveAcquired && trail.count > 1 && trail.lastUs > lastUs
            && std::ranges::none_of(waiting, isStillWaiting))
            lastUs = trail.lastUs;
    }
    return lastUs;
}

bool KeyTrace::wasJustRefused(const PeerRef& peer, qint64 nowUs) const
{
    const auto found = m_waits.find(connectionId(peer));
    return found != m_waits.end() && found->second.attempts > 0 && found->second.generation == m_generation
        && nowUs - found->second.lastUs < 2 * traceSecond;
}

bool KeyTrace::park(const PeerRef& peer, bool isSubscription, qint64 untilUs)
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
    m_hasProtocol = true;
    return true;
}

void KeyTrace::unpark(const PeerRef& peer)
{
    for (auto& [id, wait] : m_waits) {
        const bool isPresumed = !wait.parkedOn && wait.parkedUntilUs > 0 && isSameHost(wait.peers.latest(), peer);
        if (wait.parkedOn != peer && !isPresumed)
            continue;
        wait.attempts = 0;
        wait.parkedUntilUs = 0;
        wait.parkedOn.reset();
        wait.style = TracedWaiter::Style::Polling;
    }
}

} // namespace lockscope
