// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/currentwaits.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Libraries that are woken by a message also poll, but as rarely as every 10 s.
constexpr qint64 slowestRetryUs = 12 * traceSecond;
constexpr qint64 leastWaiterPolls = 3;
constexpr qint64 slowestPollUs = 5 * traceSecond;
/// Beside clients that try to acquire the lock, a slower reader is more likely a bystander.
constexpr qint64 slowestCompetingPollUs = 500 * traceMillisecond;
/// More connections of one host than this, each used for a single attempt, are taken for one client that reconnects.
constexpr qsizetype mostSingleAttempts = 8;

bool isStillAttempting(const NodeTrace& node, const KeyTrace& trace, const TracedWait& wait, qint64 queued)
{
    if (wait.attempts == 0 || (wait.isAmbiguous && wait.attempts == 1))
        return false;
    const auto isAssumedHolder = [&wait](const TracedHold& hold) {
        return !hold.isCertain && hold.sinceUs >= wait.lastUs
            && (wait.token.isDistinct ? hold.token.id == wait.token.id : hold.peers.contains(wait.peers.latest()));
    };
    if (std::ranges::any_of(trace.holds(), isAssumedHolder))
        return false;
    if (wait.parkedUntilUs > node.nowUs())
        return !wait.parkedOn || node.isConnected(*wait.parkedOn).value_or(true);
    if ((wait.readsTtl && queued > 0) || wait.isRetrying(node.nowUs()))
        return true;
    // One attempt shows no rhythm yet, but a connection that has done nothing since may be waiting for the next.
    const TracePeer& peer = *wait.peers.latest();
    return wait.attemptsOnHold == 1 && trace.waits().isForCurrentHold(wait) && peer.workCount == wait.workCount
        && node.nowUs() - wait.lastUs <= slowestRetryUs && node.isConnected(peer).value_or(true);
}

/// The stress lab and the demo act as applications.
bool isLockscopeReader(const NodeTrace& node, const TracePeer& peer)
{
    const ListedClient* listed = node.listedClient(peer.address);
    const QByteArray& name = listed && peer.name.isEmpty() ? listed->name : peer.name;
    return (name == "lockscope" || name.startsWith("lockscope-")) && name != "lockscope-lab"
        && name != "lockscope-demo";
}

bool isStillPolling(
    const NodeTrace& node, const KeyTrace& trace, const TracedWait& poll, std::span<const CurrentWait> attempting)
{
    if (poll.attempts < leastWaiterPolls || poll.intervalUs() > slowestPollUs || !poll.isRetrying(node.nowUs()))
        return false;
    const PeerRef& peer = poll.peers.latest();
    const auto isHolder = [&peer](const TracedHold& hold) { return hold.peers.contains(peer); };
    const auto isSameClient = [&](const CurrentWait& other) {
        const PeerRef& latest = other.wait->peers.latest();
        return isSameHost(latest, peer) && (other.wait->peers.contains(peer) || trace.waits().isPolling(latest));
    };
    if (trace.waits().isObserver(peer) || isLockscopeReader(node, *peer) || std::ranges::any_of(trace.holds(), isHolder)
        || std::ranges::any_of(attempting, isSameClient))
        return false;
    return attempting.empty() || (poll.intervalUs() <= slowestCompetingPollUs && !poll.hasWorked);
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
        || std::ranges::count_if(host, isNewConnection) > 2;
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

std::vector<CurrentWait> currentWaits(const NodeTrace& node, const KeyTrace& trace, qint64 queued)
{
    std::vector<CurrentWait> current;
    for (const auto& [id, wait] : trace.waits().attempts()) {
        if (isStillAttempting(node, trace, wait, queued))
            current.push_back({ &wait, wait.attempts, wait.sinceUs });
    }
    const size_t attempting = current.size();
    for (const auto& [id, poll] : trace.waits().polls()) {
        if (!trace.holds().empty() && isStillPolling(node, trace, poll, std::span(current).first(attempting)))
            current.push_back({ &poll, poll.attempts, poll.sinceUs });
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
    std::ranges::sort(
        current, {}, [](const CurrentWait& one) { return std::pair(one.sinceUs, one.wait->peers.latest()->address); });
    return current;
}

} // namespace lockscope
