// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keywaits.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr size_t mostWaitEntries = 2048;
/// Well below the shortest default of a lock library (5 ms), even with timer jitter.
constexpr qint64 fastRetryUs = 4500;
/// Exponential backoff starts fast, so the first retries against each holder do not count.
constexpr qint64 freeRetries = 10;
constexpr qint64 leastFastRetries = 50;
constexpr qint64 leastObserverReads = 3;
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

void endTracedWait(TracedWait& wait)
{
    wait.attempts = 0;
    wait.parkedUntilUs = 0;
    wait.parkedOn.reset();
    wait.style = TracedWaiter::Style::Polling;
}

quint64 connectionId(const PeerRef& peer) { return traceHash(traceView(peer->address)); }

quint64 trailId(const PeerRef& peer, const TokenFacts& token)
{
    return token.isDistinct ? token.id : connectionId(peer);
}

} // namespace

bool TracedWait::isRetrying(qint64 nowUs) const
{
    // The factor for the longest gap allows for exponential backoff.
    return attempts > 0 && nowUs - lastUs <= std::max({ 2 * traceSecond, 3 * intervalUs(), longestGapUs * 5 / 2 });
}

TokenTrail& KeyWaits::trailOf(const PeerRef& peer, const TokenFacts& token, qint64 nowUs)
{
    trimWaitTable(m_trails);
    const auto [entry, isNew] = m_trails.try_emplace(trailId(peer, token));
    TokenTrail& trail = entry->second;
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

void KeyWaits::addAttempt(TracedWait& wait, const LockEffect& effect, bool isSameRequest) const
{
    const qint64 gapUs = effect.timeUs - wait.lastUs;
    const bool isSameHold = isForCurrentHold(wait);
    if (wait.attempts == 0 || (!isSameRequest && !isSameHold && gapUs > 2 * traceSecond)) {
        wait.attempts = wait.attemptsOnHold = wait.longestGapUs = 0;
        wait.sinceUs = effect.timeUs;
        wait.hasWorked = false;
        wait.peers = {};
    } else {
        wait.longestGapUs = std::max(wait.longestGapUs, gapUs);
        wait.hasWorked = wait.hasWorked || wait.workCount != effect.peer()->workCount;
    }
    ++wait.attempts;
    wait.attemptsOnHold = isSameHold ? wait.attemptsOnHold + 1 : 1;
    wait.peers.add(effect.peer());
    wait.lastUs = effect.timeUs;
    wait.generation = m_generation;
    wait.workCount = effect.peer()->workCount;
}

KeyWaits::Failure KeyWaits::noteFailure(
    const LockEffect& effect, const TokenFacts& token, bool isStateKnown, bool isAmbiguous)
{
    const PeerRef& peer = effect.peer();
    const qint64 nowUs = effect.timeUs;
    TokenTrail& trail = trailOf(peer, token, nowUs);
    trimWaitTable(m_waits);
    TracedWait& wait = m_waits[trail.waitId];
    const bool isSameRequest = token.isDistinct && trail.count > 0;
    if (isSameRequest && wait.attempts > 0 && wait.token.id != token.id && wait.peers.latest() == peer)
        peer->isShared = true;
    Failure failure;
    trail.token = token;
    measureRetry(wait, trail, effect, failure);
    if (token.isDistinct && !isSameRequest)
        measureRhythm(peer->host, nowUs);
    const qint64 gapUs = nowUs - wait.lastUs;
    addAttempt(wait, effect, isSameRequest);
    // Redisson asks, subscribes unless another thread already has, asks again, and then sleeps.
    if (effect.readsTtl && wait.attempts == 2 && gapUs < 100 * traceMillisecond && !wait.parkedOn)
        wait.parkedUntilUs = nowUs + presumedSleepUs;
    else if (wait.style != TracedWaiter::Style::Subscribed)
        wait.parkedUntilUs = 0;
    wait.token = token;
    wait.leaseUs = effect.leaseUs();
    wait.ttlArgument = effect.ttlArgument;
    wait.isAmbiguous = isAmbiguous;
    wait.readsTtl = effect.readsTtl;
    wait.repeatsToken = wait.attempts > 1 && (wait.repeatsToken || isSameRequest);
    ++trail.count;
    trail.generation = m_generation;
    trail.lastUs = nowUs;
    trail.expiresUs = effect.expiresUs;
    trail.mayHaveAcquired = !isStateKnown && token.isDistinct && effect.kind == LockEffect::Kind::Attempt;
    m_failedAttempts += isAmbiguous && wait.attempts == 1 ? 0 : 1;
    failure.repeatsUniqueToken = token.isGenerated && trail.count >= 3 && !isAmbiguous;
    return failure;
}

void KeyWaits::notePoll(const LockEffect& effect, bool isHeld)
{
    const PeerRef& peer = effect.peer();
    if (m_observers.contains(peer) || peer->isAnonymous)
        return;
    trimWaitTable(m_polls);
    TracedWait& poll = m_polls[connectionId(peer)];
    poll.onlyReads = true;
    if (isHeld) {
        poll.streak = 0;
        addAttempt(poll, effect, false);
        return;
    }
    // A waiter proceeds when the key is free. A client that only keeps reading is watching the key.
    poll.streak = poll.workCount == peer->workCount ? poll.streak + 1 : 0;
    poll.workCount = peer->workCount;
    poll.attempts = 0;
    poll.lastUs = effect.timeUs;
    if (poll.streak >= leastObserverReads)
        m_observers.add(peer);
}

void KeyWaits::measureRetry(TracedWait& wait, TokenTrail& trail, const LockEffect& effect, Failure& failure) const
{
    const PeerRef& peer = effect.peer();
    // A repeated token is one thread. Otherwise only a connection that does nothing else can be taken for one.
    const bool isByToken = trail.token.isDistinct && trail.count > 0 && !m_hasSharedTokens;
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
    if (wait.fastRetries >= leastFastRetries && wait.fastRetries * 2 >= wait.retries)
        failure.busyWait = &wait;
    failure.isBusyByToken = isByToken;
}

void KeyWaits::measureRhythm(quint64 host, qint64 nowUs)
{
    trimWaitTable(m_rhythms);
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

qint64 KeyWaits::endWait(const PeerRef& peer, const TokenFacts& token)
{
    if (!peer || (m_waits.empty() && m_polls.empty()))
        return 0;
    m_polls.erase(connectionId(peer));
    quint64 waitId = token.owner != 0 ? token.owner : connectionId(peer);
    if (const auto found = m_trails.find(trailId(peer, token)); found != m_trails.end()) {
        waitId = found->second.waitId;
        m_trails.erase(found);
    }
    const auto found = m_waits.find(waitId);
    if (found == m_waits.end())
        return 0;
    TracedWait& wait = found->second;
    const qint64 intervalUs = wait.attempts >= 3 ? wait.intervalUs() : 0;
    endTracedWait(wait);
    return intervalUs;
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

bool KeyWaits::isObserver(const PeerRef& peer) const { return m_observers.contains(peer); }

bool KeyWaits::isPolling(const PeerRef& peer) const { return m_polls.contains(connectionId(peer)); }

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
    qint64 lastUs = 0;
    for (const auto& entry : m_trails) {
        const TokenTrail& trail = entry.second;
        const auto isStillWaiting = [&trail](const TracedWait* wait) { return wait->token.id == trail.token.id; };
        // Some clients use a new token for every attempt.
        if (trail.mayHaveAcquired && trail.count > 1 && trail.lastUs > lastUs
            && std::ranges::none_of(waiting, isStillWaiting))
            lastUs = trail.lastUs;
    }
    return lastUs;
}

bool KeyWaits::wasJustRefused(const PeerRef& peer, qint64 nowUs) const
{
    const auto found = m_waits.find(connectionId(peer));
    return found != m_waits.end() && found->second.attempts > 0 && isForCurrentHold(found->second)
        && nowUs - found->second.lastUs < 2 * traceSecond;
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
    return true;
}

void KeyWaits::unpark(const PeerRef& peer)
{
    for (auto& [id, wait] : m_waits) {
        const bool isPresumed = !wait.parkedOn && wait.parkedUntilUs > 0 && isSameHost(wait.peers.latest(), peer);
        if (wait.parkedOn == peer || isPresumed)
            endTracedWait(wait);
    }
}

} // namespace lockscope
