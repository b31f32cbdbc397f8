// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/analysis/currentwaits.h"

#include "assessment/thresholds.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qint64 leastWaiterPolls = 3;
constexpr qint64 slowestPollUs = 5 * traceSecond;
/// An application's own loops also read a few keys in turn, but not at the pace of a lock library.
constexpr qint64 slowestBusyReadUs = longestPollingPauseUs / 2;
/// More connections of one host than this, each used for a single attempt, are taken for one client that reconnects.
constexpr qsizetype mostSingleAttempts = 8;

/// Whether the client waits for a message. A pattern subscription names no lock, so the client's attempts must link
/// them.
bool isAsleepOnLock(const NodeTrace& node, const KeyTrace& trace, const TracedWait& wait, qint64 queued)
{
    return wait.parkedUntilUs > node.nowUs() || (wait.readsTtl && queued > 0)
        || (wait.hasAskedTwice && trace.waits().isForCurrentHold(wait)
            && node.nowUs() - wait.lastUs <= longestPatternSleepUs
            && node.patternSubscribers().contains(wait.peers.latest()->host));
}

bool isStillAttempting(const NodeTrace& node, const KeyTrace& trace, const TracedWait& wait, qint64 queued)
{
    // A script that can acquire the lock would have taken a free key.
    const bool mayBeLateHolder = wait.isAmbiguous && (wait.attempts == 1 || trace.state() == TracedLock::State::Free);
    if (wait.attempts == 0 || mayBeLateHolder)
        return false;
    const auto isAssumedHolder = [&wait](const TracedHold& hold) {
        return !hold.isCertain && hold.sinceUs >= wait.lastUs
            && (wait.token.isDistinct ? hold.token.id == wait.token.id : hold.peers.contains(wait.peers.latest()));
    };
    if (std::ranges::any_of(trace.holds(), isAssumedHolder))
        return false;
    if (wait.parkedUntilUs > node.nowUs())
        return !wait.parkedOn || node.isConnected(*wait.parkedOn).value_or(true);
    if (isAsleepOnLock(node, trace, wait, queued) || wait.isRetrying(node.nowUs()))
        return true;
    // One attempt shows no rhythm yet, but a connection that has done nothing since may be waiting for the next.
    const TracePeer& peer = *wait.peers.latest();
    return wait.attemptsOnHold == 1 && trace.waits().isForCurrentHold(wait) && peer.workCount == wait.workCount
        && node.nowUs() - wait.lastUs <= slowestTracedRetryUs && node.isConnected(peer).value_or(true);
}

/// Whether the lock keeps changing hands: the current hold is not much longer than one that was released.
bool isChangingHands(const KeyTrace& trace, qint64 nowUs)
{
    return nowUs - trace.changedUs() <= threshold::unusualHoldFactor * trace.counts().longestReleasedUs;
}

/// Whether the connection keeps reading the held key, and is not known to do so for another purpose than to wait.
bool isStillPolling(
    const NodeTrace& node, const KeyTrace& trace, const TracedWait& poll, std::span<const CurrentWait> attempting)
{
    if (poll.attempts < leastWaiterPolls || poll.intervalUs() > slowestPollUs || !poll.isRetrying(node.nowUs()))
        return false;
    // A dashboard reads other keys too. A blocked thread can only repeat its round.
    const bool isTight = poll.intervalUs() <= slowestTightPollUs;
    const bool isBusyLoop = isTight && poll.isLoop() && !poll.hasLeftFreeKey;
    if (poll.isObserver || (!poll.doesLittleElse() && !isBusyLoop))
        return false;
    const PeerRef& peer = poll.peers.latest();
    const auto isHolder = [&peer](const TracedHold& hold) { return hold.peers.contains(peer); };
    const auto isSameClient = [&](const CurrentWait& other) {
        const PeerRef& latest = other.wait->peers.latest();
        return isSameHost(latest, peer)
            && (other.wait->peers.contains(peer) || trace.waits().polls().isPolling(latest));
    };
    if (node.isOfLockscope(*peer) || std::ranges::any_of(trace.holds(), isHolder)
        || std::ranges::any_of(attempting, isSameClient))
        return false;
    // Beside clients that try to acquire the lock, a slower reader is more likely a bystander.
    return attempting.empty() || (isTight && poll.otherCommands == 0);
}

/// Whether anything tells such a reader from a status page.
bool isWaitingReader(const KeyTrace& trace, const TracedWait& poll, qint64 nowUs)
{
    const PeerRef& peer = poll.peers.latest();
    if (poll.ignoredChances > 0)
        return false;
    if (peer->looksFirst)
        return true;

    const bool letsHoldsPass = poll.attemptsOnHold < poll.attempts && isChangingHands(trace, nowUs);
    if (letsHoldsPass)
        return false;
    if (poll.doesLittleElse())
        return true;

    // A status page may read only locks, and a holder may check its lock before each step of its work.
    const auto isOfHost = [&peer](const TracedHold& hold) { return isSameHost(hold.peers.latest(), peer); };
    return poll.intervalUs() <= slowestBusyReadUs && poll.roundWork > 0
        && std::ranges::none_of(trace.holds(), isOfHost);
}

/// Whether `later` continues the wait of `earlier` on another connection of the same host.
bool continuesWait(const NodeTrace& node, const KeyWaits& waits, const TracedWait& earlier, const TracedWait& later)
{
    if (earlier.onlyReads != later.onlyReads)
        return false;
    if (!earlier.repeatsToken && !later.repeatsToken && !later.onlyReads
        && waits.hasOneRhythm(later.peers.latest()->host))
        return true;
    const qint64 gapUs = earlier.attempts > 1 ? earlier.longestGapUs : later.longestGapUs;
    return gapUs > 0 && later.sinceUs > earlier.lastUs && later.sinceUs - earlier.lastUs <= 3 * gapUs
        && node.nowUs() - earlier.lastUs > 2 * gapUs;
}

void absorbWait(CurrentWait& client, CurrentWait& other)
{
    client.attempts += std::exchange(other.attempts, 0);
    client.sinceUs = std::min(client.sinceUs, other.sinceUs);
    client.isWaiting = client.isWaiting || other.isWaiting;
    // Only their address links the two connections.
    client.isOneThread = false;
}

/// Whether the attempts cannot be those of several threads on one connection.
bool isWaitOfOneThread(const TracedWait& wait)
{
    if (wait.token.owner != 0 || wait.repeatsUniqueToken || wait.attempts == 1)
        return true;
    const TracePeer& peer = *wait.peers.latest();
    return !peer.isShared && !peer.isAnonymous && wait.doesLittleElse() && wait.hasEvenPace();
}

CurrentWait currentWaitOf(const NodeTrace& node, const KeyTrace& trace, const TracedWait& wait, qint64 queued)
{
    const bool isAsleep = isAsleepOnLock(node, trace, wait, queued);
    const bool hasRhythm = !wait.onlyReads && trace.waits().hasOneRhythm(wait.peers.latest()->host);
    return { &wait, wait.attempts, wait.sinceUs, isAsleep,
        isAsleep || wait.isPoll || wait.showsWaiting() || (hasRhythm && wait.isPrompt()), isWaitOfOneThread(wait) };
}

/// While the lock changes hands, only a client's latest wait counts, as in the tally. A hold that lasts has kept the
/// client out for all of its time, however often the client has given up.
void dropEndedWaits(CurrentWait& current, const KeyTrace& trace, qint64 nowUs)
{
    const TracedWait& wait = *current.wait;
    const TokenTrail* trail = wait.token.isUnique ? trace.waits().trail(wait.token.id) : nullptr;
    const WaitSpan& latest = trail && wait.repeatsUniqueToken ? trail->span : wait.span;
    const bool changesHands = isChangingHands(trace, nowUs);
    if (latest.sinceUs > wait.sinceUs) {
        const qint64 sinceUs = changesHands ? latest.sinceUs : std::min(latest.sinceUs, trace.changedUs());
        current.sinceUs = std::max(current.sinceUs, sinceUs);
    }

    const auto& clients = trace.waits().tally().clients();
    const auto client = clients.find(wait.clientId);
    const bool skipsTurns = client != clients.end() && client->second.skipsTurns();
    const bool hasStoppedBlocking
        = wait.style == TracedWaiter::Style::Blocked && nowUs - wait.lastUs > longestPollingPauseUs;
    const bool hasLeft = skipsTurns || hasStoppedBlocking || latest.hasLapsed(nowUs);
    if (changesHands && hasLeft && !current.isAsleep && !wait.isPoll)
        current.isWaiting = false;
}

/// Each connection or client stands for at least one thread, and each unique token that is being retried for one.
void countWaitingThreads(CurrentWaits& waits, const KeyWaits& recorded, qint64 nowUs)
{
    struct HostCounts {
        qint64 clients = 0;
        qint64 waiting = 0;
        qint64 tokens = 0;
    };
    std::unordered_map<quint64, HostCounts> hosts;
    for (const auto& [host, tokens] : recorded.retryingThreads(nowUs))
        hosts[host].tokens = tokens;
    waits.isExact = !recorded.mayHaveMoreWaiters(nowUs);
    for (const CurrentWait& client : waits.clients) {
        HostCounts& counts = hosts[client.wait->peers.latest()->host];
        ++counts.clients;
        counts.waiting += client.isWaiting ? 1 : 0;
        waits.isExact = waits.isExact && client.isOneThread;
    }
    for (const auto& [host, counts] : hosts) {
        waits.threads += std::max(counts.clients, counts.tokens);
        waits.waitingThreads += std::max(counts.waiting, counts.tokens);
    }
}

/// Merges the waits of one host that belong to one client. They are sorted by their last attempt.
void mergeHostWaits(const NodeTrace& node, const KeyWaits& waits, std::span<CurrentWait> host)
{
    constexpr size_t mostCompared = 16;
    const auto isSingle = [](const CurrentWait& current) { return current.wait->attempts == 1; };
    const auto isNewConnection = [&](const CurrentWait& current) {
        return isSingle(current) && node.clients() && !node.listedClient(current.wait->peers.latest()->address);
    };
    const bool reconnects = std::ranges::count_if(host, isSingle) > mostSingleAttempts
        || std::ranges::count_if(host, isNewConnection) > 1;
    for (size_t i = 0; i < host.size(); ++i) {
        const auto rest = host.subspan(i + 1, std::min(host.size() - i - 1, mostCompared));
        const auto next = std::ranges::find_if(rest, [&](const CurrentWait& later) {
            return (reconnects && isSingle(host[i]) && isSingle(later))
                || continuesWait(node, waits, *host[i].wait, *later.wait);
        });
        if (next != rest.end())
            absorbWait(*next, host[i]);
    }
}

} // namespace

CurrentWaits currentWaits(const NodeTrace& node, const KeyTrace& trace, qint64 queued)
{
    std::vector<CurrentWait> current;
    for (const auto& [id, wait] : trace.waits().attempts()) {
        if (isStillAttempting(node, trace, wait, queued) && !node.isOfLockscope(*wait.peers.latest()))
            current.push_back(currentWaitOf(node, trace, wait, queued));
    }
    const size_t attempting = current.size();
    bool hasUndecidedReaders = false;
    for (const auto& [id, poll] : trace.waits().polls().all()) {
        if (trace.holds().empty() || !isStillPolling(node, trace, poll, std::span(current).first(attempting)))
            continue;
        if (isWaitingReader(trace, poll, node.nowUs()))
            current.push_back(currentWaitOf(node, trace, poll, queued));
        else
            hasUndecidedReaders = true;
    }

    // A thread that its token names, or that sleeps until a notification, is a client of its own.
    const auto separate = std::partition(current.begin(), current.end(),
        [](const CurrentWait& one) { return one.wait->token.owner == 0 && one.wait->parkedUntilUs == 0; });
    const auto hostOf = [](const CurrentWait& one) { return one.wait->peers.latest()->host; };
    std::ranges::sort(current.begin(), separate, {},
        [&](const CurrentWait& one) { return std::pair(hostOf(one), one.wait->lastUs); });
    for (auto first = current.begin(); first != separate;) {
        const auto last = std::ranges::upper_bound(first, separate, hostOf(*first), {}, hostOf);
        mergeHostWaits(node, trace.waits(), { first, last });
        first = last;
    }
    std::erase_if(current, [](const CurrentWait& one) { return one.attempts == 0; });
    for (CurrentWait& one : current)
        dropEndedWaits(one, trace, node.nowUs());

    std::ranges::sort(
        current, {}, [](const CurrentWait& one) { return std::pair(one.sinceUs, one.wait->peers.latest()->address); });
    CurrentWaits waits { .clients = std::move(current), .hasUndecidedReaders = hasUndecidedReaders };
    countWaitingThreads(waits, trace.waits(), node.nowUs());
    return waits;
}

} // namespace lockscope
