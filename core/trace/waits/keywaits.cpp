// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/waits/keywaits.h"

#include "base/lookup.h"

#include <algorithm>
#include <unordered_set>

namespace lockscope {

namespace {

/// Exponential backoff starts fast, so the first retries against each holder do not count.
constexpr qint64 freeRetries = 10;
constexpr qint64 leastFastRetries = 50;

quint64 trailId(const PeerRef& peer, const TokenFacts& token)
{
    return token.isDistinct ? token.id : traceConnectionId(peer);
}

/// Once two hosts have offered the same value, such as the current time, trails follow connections instead of tokens. A
/// trail's next attempt is then no repetition of a request.
TokenFacts tokenOfTrail(TokenFacts token)
{
    token.isUnique = token.isUnique && token.isDistinct;
    return token;
}

void describeAttempt(TracedWait& wait, const LockEffect& effect, const TokenFacts& token, bool isAmbiguous)
{
    wait.token = token;
    wait.leaseUs = effect.leaseUs();
    wait.ttlArgument = effect.ttlArgument;
    wait.isAmbiguous = isAmbiguous;
    wait.readsTtl = effect.readsTtl;
}

bool hasOtherRequestOn(const TracedWait& wait, const PeerRef& peer, const TokenFacts& token)
{
    return wait.attempts > 0 && wait.token.id != token.id && wait.peers.latest() == peer;
}

void noteRepeatedToken(TracedWait& wait, bool isSameRequest, bool isRetrying)
{
    wait.repeatsToken = wait.attempts > 1 && (wait.repeatsToken || isSameRequest);
    wait.repeatsUniqueToken = wait.attempts > 1 && (wait.repeatsUniqueToken || isRetrying);
}

} // namespace

bool KeyWaits::mayHaveMoreWaiters(qint64 nowUs) const
{
    return m_hasSharedTokens || m_room.hasDroppedWaiters(nowUs) || m_polls.room().hasDroppedWaiters(nowUs);
}

void KeyWaits::noteHandover()
{
    m_meter.noteHandover();
    m_refusalsOnHold = 0;
}

void KeyWaits::addRefusals(quint64 clientId, qint64 count)
{
    m_failedAttempts += count;
    tally().addRefusals(clientId, count);
}

void KeyWaits::addDeparture(quint64 clientId, qint64 waitedUs)
{
    m_departures.add(waitedUs);
    ++tally().client(clientId).sums.abandonedWaits;
}

void KeyWaits::retractFailure(std::optional<quint64> clientId)
{
    m_failedAttempts = std::max<qint64>(m_failedAttempts - 1, 0);
    m_refusalsOnHold = std::max<qint64>(m_refusalsOnHold - 1, 0);
    tally().retractRefusals(1, clientId);
}

void KeyWaits::retractRefusalsOnHold()
{
    tally().retractRefusals(m_refusalsOnHold);
    m_failedAttempts = std::max<qint64>(m_failedAttempts - std::exchange(m_refusalsOnHold, 0), 0);
    m_waits.clear();
    m_trails.clear();
    if (m_failedAttempts == 0)
        tally().clearWaits();
}

TokenTrail& KeyWaits::trailOf(const PeerRef& peer, const TokenFacts& token, qint64 nowUs)
{
    m_room.make(m_trails, nowUs);
    const auto [entry, isNew] = m_trails.try_emplace(trailId(peer, token));
    TokenTrail& trail = entry->second;
    // A token stays with the waiter of its first connection when a pool moves it to another.
    if (isNew || !isSameHost(trail.peers.latest(), peer)) {
        m_hasConstantToken = m_hasConstantToken || (!isNew && !token.isGenerated);
        trail = {};
        trail.waitId = traceAskerId(peer, token);
        trail.lastUs = nowUs;
    }
    trail.peers.add(peer);
    return trail;
}

KeyWaits::Failure KeyWaits::noteFailure(
    const LockEffect& effect, const TokenFacts& offered, bool isStateKnown, bool isAmbiguous)
{
    const TokenFacts token = tokenOfTrail(offered);
    const PeerRef& peer = effect.peer();
    const qint64 nowUs = effect.timeUs;
    TokenTrail& trail = trailOf(peer, token, nowUs);
    m_room.make(m_waits, nowUs);
    m_latestWaitId = trail.waitId;
    TracedWait& wait = m_waits[trail.waitId];
    wait.clientId = trail.clientId = tally().admit(peer);
    TalliedClient& client = tally().client(wait.clientId);

    if (token.owner == 0)
        tally().noteLook(*peer, nowUs);

    const bool isSameRequest = token.isDistinct && trail.count > 0;
    peer->isShared = peer->isShared || (isSameRequest && hasOtherRequestOn(wait, peer, token));
    Failure failure;
    trail.token = token;
    measureRetry(wait, trail, effect, failure);
    if (token.isDistinct && !isSameRequest)
        measureRhythm(peer->host, nowUs);
    client.habit.noteRequest(trail.waitId, token, nowUs);
    m_meter.noteReturn(client.habit, wait, &trail, token, nowUs);

    const TracedRetry retry { nowUs, nowUs - wait.lastUs, wait.lastGapUs, isForCurrentHold(wait),
        wait.parkedUntilUs > nowUs };
    const bool wasAsleep = wait.attempts == 1 || wait.lastGapUs > slowestPromptRetryUs;
    if (!trail.token.isUnique && nowUs - trail.lastUs > slowestTracedRetryUs && hasDeparted(trail, nowUs))
        addDeparture(trail.clientId, trail.lastUs - trail.sinceUs);
    // A client that skips its turn stays a waiter of a hold that keeps refusing it.
    if (!retry.isSameHold && !wait.sleeps && retry.pauseUs >= longestPollingPauseUs && client.skipsTurns())
        wait.attempts = 0;

    wait.onlyReads = effect.isRead() && effect.verb != MonitorVerb::Script;
    wait.addAttempt(effect, isSameRequest, m_meter.generation());
    trail.addAttempt(effect, m_meter.generation());
    wait.hasAskedTwice = wasAsleep && trail.isRetrying(nowUs) && effect.isAtomic && retry.pauseUs < traceSecond / 4;
    wait.presumeSleep(effect, retry);
    if (wait.isAmbiguous && wait.attempts == 2 && effect.kind == LockEffect::Kind::Check && !effect.asksToAcquire)
        failure.provenUs = wait.sinceUs;
    describeAttempt(wait, effect, token, isAmbiguous);
    noteRepeatedToken(wait, isSameRequest, trail.isRetrying(nowUs));

    m_meter.countRetry(wait, trail, retry);
    if (const qint64 reads = m_polls.adopt(effect, wait); reads > 0)
        addRefusals(wait.clientId, reads);
    if (token.linksNoAttempts() && !isAmbiguous && !client.habit.repeatsTokens())
        tally().addJointRefusal(wait.clientId, *peer, nowUs);

    trail.isAmbiguous = isAmbiguous && (trail.count == 1 || trail.isAmbiguous);
    trail.mayHaveAcquired = !isStateKnown && token.isDistinct && effect.kind == LockEffect::Kind::Attempt;
    failure.isRefusal = !isAmbiguous || wait.attempts != 1;
    addRefusals(wait.clientId, int(failure.isRefusal) + int(failure.provenUs != 0));
    if (failure.isRefusal) {
        ++m_refusalsOnHold;
        m_firstRefusalUs = m_firstRefusalUs == 0 ? nowUs : m_firstRefusalUs;
        m_lastRefusalUs = nowUs;
    }
    failure.repeatsUniqueToken = token.isGenerated && trail.count >= 3 && !isAmbiguous;
    return failure;
}

void KeyWaits::noteTtlRead(const LockEffect& effect, quint64 holderId, qint64 expiresUs, bool isInSeconds)
{
    // A pool can send a separate PTTL on another connection than the attempt.
    const qint64 patienceUs = effect.isRead() ? longestRoundTripUs : 0;
    for (const quint64 waitId : { effect.isRead() ? traceConnectionId(effect.peer()) : 0, m_latestWaitId }) {
        const auto found = m_waits.find(waitId);
        if (found == m_waits.end())
            continue;

        const TracedWait& wait = found->second;
        const bool wasJustRefused = wait.attempts > 0 && effect.timeUs - wait.lastUs <= patienceUs
            && isSameHost(wait.peers.latest(), effect.peer());
        if (wasJustRefused && wait.token.isDistinct && !m_hasSharedTokens)
            return m_sleepers.noteRefusal(
                { wait.token.id, holderId, effect.timeUs, expiresUs - effect.timeUs, isInSeconds });
    }
}

void KeyWaits::noteWrite(const LockEffect& effect)
{
    TracePeer& peer = *effect.peer();
    const bool followsLook
        = peer.lastPolledKey == effect.keyId && effect.timeUs - peer.lastPolledUs <= longestRoundTripUs;
    peer.looksFirst = peer.looksFirst || (followsLook && effect.kind == LockEffect::Kind::Attempt);

    if (const qint64 reads = m_polls.noteWrite(effect, m_waits, tally()); reads > 0)
        addRefusals(tally().admit(effect.peer()), reads);
}

void KeyWaits::measureRetry(TracedWait& wait, TokenTrail& trail, const LockEffect& effect, Failure& failure)
{
    const PeerRef& peer = effect.peer();
    // A repeated token is one thread. Otherwise only a connection that does the same in each round can be taken for
    // one.
    const bool isByToken = trail.token.isDistinct && trail.count > 0 && !m_hasSharedTokens;
    const bool isOneThread
        = !peer->isShared && !peer->isAnonymous && (wait.workCount == peer->workCount || wait.repeatsOneRound(*peer));
    qint64& streak = isByToken ? trail.streak : wait.streak;
    const bool isSameHolder = (isByToken ? trail.generation : wait.generation) == m_meter.generation();
    streak = isSameHolder && (isByToken || isOneThread) ? streak + 1 : 0;
    if (streak <= freeRetries)
        return;
    const qint64 intervalUs = effect.timeUs - (isByToken ? trail.lastUs : wait.lastUs);
    ++wait.retries;
    if (intervalUs >= fastTracedRetryUs)
        return;
    ++wait.fastRetries;
    wait.fastUs += std::max<qint64>(intervalUs, 1);
    if (wait.fastRetries < leastFastRetries || wait.fastRetries * 2 < wait.retries)
        return;

    failure.busyWait = &wait;
    failure.isBusyByToken = isByToken;
    ClientSums& sums = tally().client(wait.clientId).sums;
    sums.fastRetries = std::max(sums.fastRetries + 1, wait.fastRetries);
    sums.fastRetryUs = wait.fastUs / wait.fastRetries;
}

void KeyWaits::measureRhythm(quint64 host, qint64 nowUs)
{
    m_room.make(m_rhythms, nowUs);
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

qint64 KeyWaits::endWait(const PeerRef& peer, const TokenFacts& offered, qint64 timeUs)
{
    if (!peer)
        return 0;

    const TokenFacts token = tokenOfTrail(offered);
    m_polls.remove(peer);

    const auto foundTrail = m_trails.empty() ? m_trails.end() : m_trails.find(trailId(peer, token));
    TokenTrail* trail = foundTrail != m_trails.end() ? &foundTrail->second : nullptr;
    const auto foundWait = m_waits.find(trail ? trail->waitId : traceAskerId(peer, token));
    TracedWait* wait = foundWait != m_waits.end() ? &foundWait->second : nullptr;
    if (timeUs != 0)
        m_meter.countAcquisition(peer, token, wait, trail, timeUs);

    if (trail) {
        // A process that has one token for all its requests acquires the lock for a later one.
        if (!token.isUnique && timeUs - trail->lastUs > slowestTracedRetryUs && hasDeparted(*trail, timeUs))
            addDeparture(trail->clientId, trail->lastUs - trail->sinceUs);
        m_trails.erase(foundTrail);
    }
    if (!wait)
        return 0;

    const qint64 intervalUs = wait->attempts >= 3 ? wait->intervalUs() : 0;
    wait->end();
    return intervalUs;
}

void KeyWaits::addOpenWaits(KeyTally& copy, qint64 nowUs, std::span<const TracedWait* const> present) const
{
    const std::unordered_set<const TracedWait*> presentWaits(present.begin(), present.end());
    for (const auto& [id, wait] : m_waits)
        m_meter.addOpenWait(copy, wait, presentWaits.contains(&wait), nowUs);
    m_polls.addOpenWaits(copy, nowUs, presentWaits);

    for (const auto& [id, trail] : m_trails) {
        if (hasDeparted(trail, nowUs))
            ++copy.client(trail.clientId).sums.abandonedWaits;
    }
}

const TokenTrail* KeyWaits::trail(quint64 tokenId) const { return findValue(m_trails, tokenId); }

bool KeyWaits::takePossibleAcquisition(quint64 tokenId)
{
    const auto found = m_trails.find(tokenId);
    return found != m_trails.end() && std::exchange(found->second.mayHaveAcquired, false);
}

bool KeyWaits::takeUnusedRefusal(quint64 tokenId)
{
    const auto found = m_trails.find(tokenId);
    return found != m_trails.end() && std::exchange(found->second.isUnused, false);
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

PeerRef KeyWaits::waiterAt(qint64 timeUs, const PeerSet& holder) const
{
    for (const auto& [id, wait] : m_waits) {
        if (wait.isEstablished(timeUs) && !holder.contains(wait.peers.latest()))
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
    const auto found = m_waits.find(traceConnectionId(peer));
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
            = wait == ended.back() && nowUs - tally().client(wait->clientId).habit.acquiredUs() > traceReactionUs;
        if (isThread && !isLast) {
            m_meter.countSilentEnd(*wait, nowUs);
        } else {
            m_meter.countWakeup(*wait, nowUs);
            // The token's next attempt continues this wait.
            if (const auto trail = m_trails.find(wait->token.id); trail != m_trails.end())
                trail->second.span.countedUs = wait->span.countedUs;
        }

        // Redisson unsubscribes after it has acquired the lock. Other clients unsubscribe before they try again.
        if (wait->parkedOn == peer && isThread && nowUs - wait->sinceUs > sameTimestampUs)
            addDeparture(wait->clientId, nowUs - wait->sinceUs);
        wait->end();
    }
    return m_departures.count > before;
}

} // namespace lockscope
