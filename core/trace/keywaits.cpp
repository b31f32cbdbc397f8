// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keywaits.h"

#include <algorithm>
#include <unordered_set>

namespace lockscope {

namespace {

constexpr size_t mostWaitEntries = 16'384;
/// Well below the shortest default of a lock library (5 ms), even with timer jitter.
constexpr qint64 fastRetryUs = 4500;
/// Exponential backoff starts fast, so the first retries against each holder do not count.
constexpr qint64 freeRetries = 10;
constexpr qint64 leastFastRetries = 50;
constexpr qint64 sameTimestampUs = 20 * traceMillisecond;
constexpr qint64 leastObserverReads = 3;
/// How long a client that has asked twice in a row is taken to sleep until a notification.
constexpr qint64 presumedSleepUs = 30 * traceSecond;
/// The slowest retries that show waiting even without a repeated token.
constexpr qint64 slowestPromptRetryUs = 2 * traceSecond;
/// A waiter whose entry was dropped has shown itself again after this long.
constexpr qint64 droppedWaiterUs = 60 * traceSecond;

/// Whether a table entry is that of a client that has shown that it will return.
template <typename Entry> bool isEstablishedWaiter(const Entry& entry, qint64 nowUs)
{
    if constexpr (std::is_same_v<Entry, TracedWait>)
        return entry.parkedUntilUs > nowUs || (entry.attempts > 1 && entry.isRetrying(nowUs));
    else if constexpr (std::is_same_v<Entry, TokenTrail>)
        return entry.isRetrying(nowUs);
    else
        return false;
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

bool TokenTrail::isRetrying(qint64 nowUs) const
{
    return token.isUnique && longestGapUs > 0 && nowUs - lastUs <= std::max(2 * traceSecond, longestGapUs * 5 / 2);
}

/// Drops old entries first, then lets the table grow, and finally keeps a sample. A table that dropped its oldest
/// entries instead would never see a second attempt from any of a large number of waiters.
template <typename Entries> void KeyWaits::makeRoom(Entries& table, qint64 nowUs)
{
    if (table.size() < m_capacity)
        return;
    const auto isCrowded = [&] { return table.size() > m_capacity * 3 / 4; };
    std::erase_if(table, [nowUs](const auto& entry) {
        return nowUs - entry.second.lastUs > slowestTracedRetryUs && !isEstablishedWaiter(entry.second, nowUs);
    });
    if (isCrowded() && m_capacity < mostWaitEntries) {
        m_capacity *= 2;
        return;
    }
    m_droppedUs = nowUs;
    for (bool sparesWaiters = true; isCrowded(); sparesWaiters = false) {
        size_t position = 0;
        std::erase_if(table, [&](const auto& entry) {
            return ++position % 3 == 0 && !(sparesWaiters && isEstablishedWaiter(entry.second, nowUs));
        });
    }
}

bool KeyWaits::mayHaveMoreWaiters(qint64 nowUs) const
{
    return m_hasSharedTokens || (m_droppedUs != 0 && nowUs - m_droppedUs < droppedWaiterUs);
}

void KeyWaits::noteHandover()
{
    ++m_generation;
    m_refusalsOnHold = 0;
}

void KeyWaits::retractFailure()
{
    m_failedAttempts = std::max<qint64>(m_failedAttempts - 1, 0);
    m_refusalsOnHold = std::max<qint64>(m_refusalsOnHold - 1, 0);
}

void KeyWaits::retractRefusalsOnHold()
{
    m_failedAttempts = std::max<qint64>(m_failedAttempts - std::exchange(m_refusalsOnHold, 0), 0);
    m_waits.clear();
    m_trails.clear();
    if (m_failedAttempts == 0)
        m_waitedUs = m_longestWaitUs = 0;
}

void KeyWaits::addWaitingTime(qint64 sinceUs, qint64 countedUs, qint64 nowUs)
{
    m_waitedUs += std::max<qint64>(nowUs - std::max(sinceUs, countedUs), 0);
    m_longestWaitUs = std::max(m_longestWaitUs, nowUs - sinceUs);
}

void KeyWaits::extendTrail(TokenTrail& trail, const LockEffect& effect) const
{
    const qint64 gapUs = effect.timeUs - trail.lastUs;
    const bool isNewRequest = trail.count == 0 || (!isForCurrentHold(trail) && gapUs > slowestTracedRetryUs);
    trail.retries = isNewRequest ? 0 : trail.retries + 1;
    trail.sinceUs = isNewRequest ? effect.timeUs : trail.sinceUs;
    trail.longestGapUs = isNewRequest ? 0 : std::max<qint64>({ trail.longestGapUs, gapUs, 1 });
    // Tasks that write the current time have equal tokens if they retry together.
    if (!trail.token.isGenerated && effect.timeUs - trail.sinceUs < sameTimestampUs)
        trail.longestGapUs = 0;
    ++trail.count;
    trail.generation = m_generation;
    trail.lastUs = effect.timeUs;
    trail.expiresUs = effect.expiresUs;
}

TokenTrail& KeyWaits::trailOf(const PeerRef& peer, const TokenFacts& token, qint64 nowUs)
{
    makeRoom(m_trails, nowUs);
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
        wait.attempts = wait.attemptsOnHold = wait.longestGapUs = wait.lastGapUs = wait.otherCommands = 0;
        wait.shortestGapUs = traceNever;
        wait.sinceUs = effect.timeUs;
        wait.peers = {};
    } else {
        wait.longestGapUs = std::max(wait.longestGapUs, gapUs);
        wait.shortestGapUs = std::min(wait.shortestGapUs, gapUs);
        wait.lastGapUs = gapUs;
        // The count of another connection cannot be compared. Reading another lock does not count as work.
        const auto work = wait.peers.latest() == effect.peer() ? qint64(effect.peer()->workCount - wait.workCount)
                                                               : qint64(effect.peer()->lastWorkUs > wait.lastUs);
        const bool readsOtherKeys = wait.onlyReads && effect.peer()->lastPolledKey != effect.keyId;
        // A connection that asks for one key after another, each time with a new token, serves separate requests.
        const bool asksForOtherKeys = effect.kind == LockEffect::Kind::Attempt && !effect.isAtomic && !effect.isOnMember
            && !isSameRequest && wait.token.isUnique && effect.peer()->lastRequestedKey != effect.keyId;
        // A client that waits for the holder's result reads that result and the lock in turn.
        const bool awaitsResult = readsOtherKeys && work == 1 && effect.peer()->lastPolledKey == wait.otherKey
            && effect.peer()->lastPolledUs > wait.lastUs && gapUs <= slowestTightPollUs;
        if (!awaitsResult)
            wait.otherCommands += std::max<qint64>(work, readsOtherKeys || asksForOtherKeys ? 1 : 0);
    }
    wait.otherKey = effect.peer()->lastPolledKey;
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
    makeRoom(m_waits, nowUs);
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
    const qint64 previousUs = trail.lastUs;
    const bool wasAsleep = wait.attempts == 1 || wait.lastGapUs > slowestPromptRetryUs;
    const bool wasParked = wait.parkedUntilUs > nowUs;
    if (!trail.token.isUnique && nowUs - trail.lastUs > slowestTracedRetryUs && hasDeparted(trail, nowUs))
        m_departures.add(trail.lastUs - trail.sinceUs);
    addAttempt(wait, effect, isSameRequest);
    extendTrail(trail, effect);
    wait.hasAskedTwice = wasAsleep && trail.isRetrying(nowUs) && effect.isAtomic && gapUs < traceSecond / 4;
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
    wait.repeatsUniqueToken = wait.attempts > 1 && (wait.repeatsUniqueToken || trail.isRetrying(nowUs));
    // Threads that share a connection share its wait, so their tokens are the better measure.
    if (trail.isRetrying(nowUs)) {
        addWaitingTime(trail.sinceUs, previousUs, wait.countedUs = nowUs);
    } else if (wasParked || (!wait.repeatsUniqueToken && wait.showsWaiting())) {
        addWaitingTime(wait.sinceUs, wait.countedUs, nowUs);
        wait.countedUs = nowUs;
    }
    trail.isAmbiguous = isAmbiguous && (trail.count == 1 || trail.isAmbiguous);
    trail.mayHaveAcquired = !isStateKnown && token.isDistinct && effect.kind == LockEffect::Kind::Attempt;
    const qint64 refusals = isAmbiguous && wait.attempts == 1 ? 0 : 1;
    m_failedAttempts += refusals;
    m_refusalsOnHold += refusals;
    failure.repeatsUniqueToken = token.isGenerated && trail.count >= 3 && !isAmbiguous;
    return failure;
}

void KeyWaits::noteInspection(const PeerRef& peer)
{
    // The set holds only the latest few connections, so a connection that has a poll is also marked there.
    m_observers.add(peer);
    if (const auto found = m_polls.find(connectionId(peer)); found != m_polls.end())
        found->second.isObserver = true;
}

void KeyWaits::notePoll(const LockEffect& effect, bool isHeld)
{
    const PeerRef& peer = effect.peer();
    if (peer->isAnonymous)
        return;
    makeRoom(m_polls, effect.timeUs);
    TracedWait& poll = m_polls[connectionId(peer)];
    poll.onlyReads = true;
    poll.isObserver = poll.isObserver || m_observers.contains(peer);
    if (isHeld) {
        // One command can read several fields of the key.
        if (poll.attempts > 0 && poll.lastUs == effect.timeUs)
            return;
        poll.streak = 0;
        addAttempt(poll, effect, false);
        return;
    }
    // A waiter proceeds when the key is free. A client that only keeps reading is watching the key.
    poll.streak = poll.workCount == peer->workCount ? poll.streak + 1 : 0;
    poll.workCount = peer->workCount;
    poll.attempts = 0;
    poll.lastUs = effect.timeUs;
    poll.isObserver = poll.isObserver || poll.streak >= leastObserverReads;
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
    makeRoom(m_rhythms, nowUs);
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

qint64 KeyWaits::endWait(const PeerRef& peer, const TokenFacts& token, qint64 timeUs)
{
    if (!peer || (m_waits.empty() && m_polls.empty()))
        return 0;
    m_polls.erase(connectionId(peer));
    quint64 waitId = token.owner != 0 ? token.owner : connectionId(peer);
    bool isCounted = timeUs == 0;
    if (const auto found = m_trails.find(trailId(peer, token)); found != m_trails.end()) {
        const TokenTrail& ended = found->second;
        waitId = ended.waitId;
        // A process that has one token for all its requests acquires the lock for a later one.
        if (!token.isUnique && timeUs - ended.lastUs > slowestTracedRetryUs && hasDeparted(ended, timeUs))
            m_departures.add(ended.lastUs - ended.sinceUs);
        if (!isCounted && token.isUnique && timeUs - ended.lastUs <= slowestTracedRetryUs) {
            addWaitingTime(ended.sinceUs, ended.lastUs, timeUs);
            isCounted = true;
        }
        m_trails.erase(found);
    }
    const auto found = m_waits.find(waitId);
    if (found == m_waits.end())
        return 0;
    TracedWait& wait = found->second;
    const bool wasRetrying = !wait.repeatsUniqueToken && wait.showsWaiting() && wait.isRetrying(timeUs);
    if (!isCounted && (wait.parkedUntilUs > timeUs || wasRetrying))
        addWaitingTime(wait.sinceUs, wait.countedUs, timeUs);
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

bool KeyWaits::isPolling(const PeerRef& peer) const
{
    const auto found = m_polls.find(connectionId(peer));
    return found != m_polls.end() && !found->second.isObserver;
}

qint64 KeyWaits::foundFreeUs(const PeerRef& peer) const
{
    const auto found = m_polls.find(connectionId(peer));
    return found != m_polls.end() && found->second.attempts == 0 ? found->second.lastUs : 0;
}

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
    const qint64 before = m_departures.count;
    for (auto& [id, wait] : m_waits) {
        const bool isPresumed = !wait.parkedOn && wait.parkedUntilUs > 0 && isSameHost(wait.peers.latest(), peer);
        if (wait.parkedOn != peer && !isPresumed)
            continue;
        addWaitingTime(wait.sinceUs, wait.countedUs, std::min(nowUs, wait.parkedUntilUs));
        // Redisson unsubscribes after it has acquired the lock. Other clients unsubscribe before they try again.
        if (wait.parkedOn == peer && wait.token.owner != 0 && nowUs - wait.sinceUs > sameTimestampUs)
            m_departures.add(nowUs - wait.sinceUs);
        endTracedWait(wait);
    }
    return m_departures.count > before;
}

} // namespace lockscope
