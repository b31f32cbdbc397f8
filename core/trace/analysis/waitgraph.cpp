// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/analysis/waitgraph.h"

#include <algorithm>

// A deadlock that began before the trace is observed only with thread IDs and repeated attempts. It is probable if each
// client holds and waits on one otherwise idle connection. It is also probable after 10 s if each process or host has
// one waiter and sends only heartbeats. A client is known to be waiting if it repeats a unique token, subscribes,
// blocks, or retries at least every 2 s and does little else.

namespace lockscope {

namespace {

using WaitLink = WaitEdge::Link;

constexpr size_t mostEdgesPerIdentity = 16;
constexpr size_t longestWaitCycle = 64;
constexpr qint64 leastProcessStallUs = 10 * traceSecond;
/// A shorter wait is ordinary contention, so it does not matter if a cycle through it is missed.
constexpr qint64 leastSuspectStallUs = 5 * traceSecond;
/// A blocked thread retries at least this often. A standby for a leader's lock usually does not.
constexpr qint64 slowestBlockedRetryUs = 1500 * traceMillisecond;

/// What the clients behind one host or process do with locks.
struct LockUsage {
    int waits = 0;
    qint64 lastHandoverUs = 0;
};
using LockUsages = std::unordered_map<quint64, LockUsage>;

quint64 processIdentity(const TokenFacts& token, const PeerSet& peers)
{
    return token.process == 0 || !peers.latest() ? 0 : token.process ^ peers.latest()->host;
}

LockUsages lockUsagesOf(const std::vector<TracedLockSummary>& locks)
{
    LockUsages usages;
    std::vector<const NodeTrace*> nodes;
    for (const TracedLockSummary& summary : locks) {
        for (const TracedWait* wait : summary.waits) {
            ++usages[wait->peers.latest()->host].waits;
            ++usages[processIdentity(wait->token, wait->peers)].waits;
        }
        if (!summary.waits.empty() && std::ranges::find(nodes, summary.node) == nodes.end())
            nodes.push_back(summary.node);
    }
    for (const NodeTrace* node : nodes) {
        for (const auto& [id, peer] : node->peers().all()) {
            if (const auto usage = usages.find(peer->host); usage != usages.end())
                usage->second.lastHandoverUs = std::max(usage->second.lastHandoverUs, peer->lastHandoverUs);
        }
    }
    return usages;
}

/// Whether the connections did no more work since `sinceUs` than a heartbeat that accompanies each renewal.
bool havePeersOnlyHeartbeats(const PeerSet& peers, const TracedHold& hold, qint64 sinceUs)
{
    const qint64 leastGapUs = std::max(hold.renewalIntervalUs, traceSecond) * 4 / 5;
    return std::ranges::all_of(peers.all(), [&](const PeerRef& peer) {
        return !peer->isShared && peer->lastHandoverUs <= sinceUs
            && (peer->previousBurstUs <= sinceUs || peer->burstUs - peer->previousBurstUs >= leastGapUs);
    });
}

/// Whether all that the connection has sent since then belongs to the rounds of this waiter.
bool isOnlyLooping(const PeerRef& peer, const TracedWait& wait, qint64 sinceUs)
{
    return peer == wait.peers.latest() && wait.isLoop() && wait.roundSinceUs <= sinceUs + wait.intervalUs()
        && peer->lastHandoverUs <= sinceUs && qint64(peer->workCount - wait.workCount) <= wait.roundWork;
}

/// Whether the connections did nothing but retry and renew during the stall, as those of a blocked thread would.
/// `waiter`: the wait, if the client was seen to acquire its lock and then to wait; else null.
bool arePeersStalled(const PeerSet& peers, const NodeTrace& node, qint64 stallUs, const TracedWait* waiter)
{
    const qint64 sinceUs = node.nowUs() - stallUs + traceSecond / 2;
    return std::ranges::all_of(peers.all(), [&](const PeerRef& peer) {
        const bool isIdle = peer->lastWorkUs <= sinceUs || (waiter && isOnlyLooping(peer, *waiter, sinceUs));
        return isIdle && !peer->isShared && !peer->isAnonymous;
    });
}

bool sharePeer(const PeerSet& a, const PeerSet& b)
{
    return std::ranges::any_of(a.all(), [&b](const PeerRef& peer) { return b.contains(peer); });
}

/// Whether the holder and the waiter, which share a host, are probably one blocked thread and its watchdog.
bool isOneBlockedProcess(
    const TracedHold& hold, const TracedWait& wait, const LockUsages& usages, qint64 nowUs, qint64 stallUs)
{
    const bool hasProcesses = hold.token.process != 0 && wait.token.process != 0;
    const bool isSameProcess = hasProcesses && hold.token.process == wait.token.process;
    // A thread cannot acquire a lock while it waits for another.
    const bool hasTimes = isSameProcess && hold.token.createdUs != 0 && wait.token.createdUs != 0;
    if ((hold.isExact && wait.sinceUs < hold.sinceUs) || (hasTimes && wait.token.createdUs < hold.token.createdUs))
        return false;
    const qint64 sinceUs = nowUs - stallUs + traceSecond / 2;
    if (!hold.isCertain || !hold.isPeerCertain || (wait.parkedUntilUs == 0 && wait.intervalUs() > slowestBlockedRetryUs)
        || !havePeersOnlyHeartbeats(hold.peers, hold, sinceUs) || !havePeersOnlyHeartbeats(wait.peers, hold, sinceUs))
        return false;
    if (!sharePeer(hold.peers, wait.peers)) {
        const LockUsage& usage
            = usages.at(isSameProcess ? processIdentity(wait.token, wait.peers) : wait.peers.latest()->host);
        if (hasProcesses != isSameProcess || usage.waits > 1 || usage.lastHandoverUs > sinceUs)
            return false;
    }
    const qint64 tokenAgeUs = hasTimes && !hold.isExact ? nowUs - wait.token.createdUs : 0;
    return std::max(stallUs, tokenAgeUs) >= leastProcessStallUs;
}

std::optional<WaitEdge> waitEdgeOf(
    const std::vector<TracedLockSummary>& locks, const LockUsages& usages, size_t held, size_t wanted, size_t waiter)
{
    const TracedHold& hold = *locks[held].soleHold();
    const TracedWait& wait = *locks[wanted].waits[waiter];
    const NodeTrace& holdNode = *locks[held].node;
    const NodeTrace& waitNode = *locks[wanted].node;
    WaitEdge edge { held, wanted, waiter, WaitLink::Address,
        std::min(holdNode.nowUs() - hold.sinceUs, waitNode.nowUs() - wait.sinceUs) };
    if (hold.token.owner != 0 && wait.token.owner != 0) {
        edge.link = WaitLink::Thread;
        return hold.token.owner == wait.token.owner ? std::optional(edge) : std::nullopt;
    }
    if (!isSameHost(hold.peers.latest(), wait.peers.latest()) || wait.peers.latest()->isAnonymous)
        return {};

    // A client has a separate connection to each node.
    const bool isLinked = &holdNode != &waitNode || sharePeer(hold.peers, wait.peers);
    const bool waitsSinceHold
        = hold.isExact && hold.sinceUs <= wait.sinceUs && locks[wanted].lock.waiters[qsizetype(waiter)].isWaiting;
    const TracedWait* known = waitsSinceHold ? &wait : nullptr;
    const bool isOneThread = isLinked && hold.isCertain && arePeersStalled(hold.peers, holdNode, edge.stallUs, known)
        && arePeersStalled(wait.peers, waitNode, edge.stallUs, known);

    // A client that only reads may be watching the lock, unless it has done nothing else since it acquired its own.
    if (wait.onlyReads && !(isOneThread && waitsSinceHold))
        return {};

    if (isOneThread)
        edge.link = WaitLink::Connection;
    else if (isOneBlockedProcess(hold, wait, usages, waitNode.nowUs(), edge.stallUs))
        edge.link = WaitLink::Process;
    return edge;
}

/// The keys under which a hold or a wait is indexed, most specific first.
std::vector<quint64> waitIdentities(const TokenFacts& token, const PeerSet& peers)
{
    if (token.owner != 0)
        return { token.owner };
    std::vector<quint64> identities;
    for (const PeerRef& peer : peers.all())
        identities.push_back(traceHash(traceView(peer->address)));
    if (const quint64 process = processIdentity(token, peers))
        identities.push_back(process);
    if (peers.latest())
        identities.push_back(peers.latest()->host);
    return identities;
}

/// Whether the waiter has been kept out by the current hold for much longer than holds usually last.
bool isSuspectStall(const TracedLockSummary& summary, size_t waiter)
{
    const TracedWait& wait = *summary.waits[waiter];
    const qint64 stallUs = summary.node->nowUs() - std::max(summary.soleHold()->sinceUs, wait.sinceUs);
    return !wait.onlyReads && (summary.lock.waiters[qsizetype(waiter)].isWaiting || wait.isPrompt())
        && stallUs >= leastSuspectStallUs && stallUs > 2 * summary.key->trace.counts().longestReleasedUs;
}

/// A thread that holds a read lock and requests the write lock. Only a token that names the thread can show this.
bool waitsForItself(const TracedLockSummary& summary, size_t waiter)
{
    const TracedHold* hold = summary.soleHold();
    const TokenFacts& token = summary.waits[waiter]->token;
    return hold && token.owner != 0 && hold->token.owner == token.owner && hold->token.id != token.id
        && isSuspectStall(summary, waiter);
}

bool hasSuspectStall(const TracedLockSummary& summary)
{
    for (size_t waiter = 0; waiter < summary.waits.size(); ++waiter) {
        if (isSuspectStall(summary, waiter))
            return true;
    }
    return false;
}

/// The contended locks that one identity holds, oldest hold first.
struct HeldLocks {
    std::vector<size_t> locks;
    bool omitsStalled = false;
};

std::unordered_map<quint64, HeldLocks> heldLocksByIdentity(const std::vector<TracedLockSummary>& locks)
{
    std::vector<std::tuple<bool, qint64, size_t>> order;
    for (size_t i = 0; i < locks.size(); ++i) {
        if (const TracedHold* hold = locks[i].soleHold(); hold && !locks[i].waits.empty())
            order.emplace_back(!hasSuspectStall(locks[i]), hold->sinceUs, i);
    }
    std::ranges::sort(order);
    std::unordered_map<quint64, HeldLocks> heldBy;
    for (const auto& [isMoving, sinceUs, i] : order) {
        for (const quint64 identity : waitIdentities(locks[i].soleHold()->token, locks[i].soleHold()->peers)) {
            HeldLocks& held = heldBy[identity];
            if (held.locks.size() < mostEdgesPerIdentity)
                held.locks.push_back(i);
            else
                held.omitsStalled = held.omitsStalled || !isMoving;
        }
    }
    return heldBy;
}

class WaitCycleFinder {
public:
    WaitCycleFinder(
        const std::vector<TracedLockSummary>& locks, const std::vector<WaitEdge>& edges, qint64 leastStallUs)
        : m_locks(locks)
        , m_isInCycle(locks.size())
    {
        for (const WaitEdge& edge : edges) {
            if (isStalled(edge, leastStallUs))
                m_edgesFrom[edge.held].push_back(edge);
        }
    }

    [[nodiscard]] std::vector<WaitCycle> find()
    {
        for (const WaitLink weakest :
            { WaitLink::Thread, WaitLink::Connection, WaitLink::Process, WaitLink::Address }) {
            m_weakest = weakest;
            m_wasVisited = m_isInCycle;
            for (size_t lock = 0; lock < m_locks.size(); ++lock)
                visit(lock);
        }
        return m_cycles;
    }

    [[nodiscard]] bool hasFollowedAllChains() const { return m_hasFollowedAllChains; }

private:
    [[nodiscard]] bool isStalled(const WaitEdge& edge, qint64 leastStallUs) const
    {
        const TracedWait& wait = *m_locks[edge.wanted].waits[edge.waiter];
        const bool isWaiting = m_locks[edge.wanted].lock.waiters[qsizetype(edge.waiter)].isWaiting;
        // Beside a subscriber, one retry of a thread shows that it waits. The next may be a whole TTL later.
        if (edge.link == WaitLink::Thread)
            return wait.parkedUntilUs > 0 || ((wait.attempts > 1 || isWaiting) && edge.stallUs >= traceSecond);
        // Two hosts that occasionally run into each other's throttles do not wait.
        if (edge.link == WaitLink::Address && !isWaiting && !wait.isPrompt())
            return false;
        // A wait is unremarkable while it is not much longer than the holds that ended normally.
        return (wait.attempts > 1 || wait.parkedUntilUs > 0) && edge.stallUs >= leastStallUs
            && edge.stallUs > 2 * m_locks[edge.held].key->trace.counts().longestReleasedUs;
    }

    /// Two steps that share a connection, or whose only identity is a common host, may be threads of one process.
    [[nodiscard]] bool areSeparateClients(const WaitEdge& a, const WaitEdge& b) const
    {
        if (a.link == WaitLink::Thread && b.link == WaitLink::Thread)
            return true;
        const auto isByHost = [this](const WaitEdge& edge) {
            return edge.link == WaitLink::Address
                || !sharePeer(m_locks[edge.held].soleHold()->peers, m_locks[edge.wanted].waits[edge.waiter]->peers);
        };
        const auto processOf = [this](const WaitEdge& edge) {
            const quint64 process = m_locks[edge.held].soleHold()->token.process;
            return process == m_locks[edge.wanted].waits[edge.waiter]->token.process ? process : 0;
        };
        if (processOf(a) != 0 && processOf(b) != 0 && processOf(a) != processOf(b))
            return true;
        const PeerSet& waitA = m_locks[a.wanted].waits[a.waiter]->peers;
        const PeerSet& waitB = m_locks[b.wanted].waits[b.waiter]->peers;
        const PeerSet& holdA = m_locks[a.held].soleHold()->peers;
        const PeerSet& holdB = m_locks[b.held].soleHold()->peers;
        if (isByHost(a) || isByHost(b))
            return !isSameHost(waitA.latest(), waitB.latest());
        return !sharePeer(waitA, waitB) && !sharePeer(holdA, holdB) && !sharePeer(waitA, holdB)
            && !sharePeer(holdA, waitB);
    }

    void addCycle(std::span<const WaitEdge> edges)
    {
        WaitCycle cycle { { edges.begin(), edges.end() }, WaitLink::Thread, traceNever };
        for (size_t i = 0; i < edges.size(); ++i) {
            const auto isSeparate = [&](const WaitEdge& other) { return areSeparateClients(edges[i], other); };
            if (m_isInCycle[edges[i].held] || !std::ranges::all_of(edges.first(i), isSeparate))
                return;
            cycle.link = std::max(cycle.link, edges[i].link);
            cycle.stallUs = std::min(cycle.stallUs, edges[i].stallUs);
        }
        for (const WaitEdge& edge : edges)
            m_isInCycle[edge.held] = true;
        m_cycles.push_back(std::move(cycle));
    }

    void visit(size_t lock)
    {
        const auto from = m_edgesFrom.find(lock);
        if (from == m_edgesFrom.end() || m_wasVisited[lock])
            return;
        if (m_path.size() == longestWaitCycle) {
            m_hasFollowedAllChains = false;
            return;
        }
        m_wasVisited[lock] = true;
        for (const WaitEdge& edge : from->second) {
            if (edge.link > m_weakest)
                continue;
            m_path.push_back(edge);
            if (const auto start = std::ranges::find(m_path, edge.wanted, &WaitEdge::held); start != m_path.end())
                addCycle({ start, m_path.end() });
            else
                visit(edge.wanted);
            m_path.pop_back();
        }
    }

    const std::vector<TracedLockSummary>& m_locks;
    std::unordered_map<size_t, std::vector<WaitEdge>> m_edgesFrom;
    std::vector<bool> m_isInCycle;
    std::vector<bool> m_wasVisited;
    std::vector<WaitEdge> m_path;
    std::vector<WaitCycle> m_cycles;
    WaitLink m_weakest = WaitLink::Thread;
    bool m_hasFollowedAllChains = true;
};

} // namespace

WaitGraph findWaitEdges(const std::vector<TracedLockSummary>& locks)
{
    std::unordered_map<quint64, HeldLocks> heldBy = heldLocksByIdentity(locks);
    const LockUsages usages = lockUsagesOf(locks);
    WaitGraph graph;
    for (size_t wanted = 0; wanted < locks.size(); ++wanted) {
        for (size_t waiter = 0; waiter < locks[wanted].waits.size(); ++waiter) {
            const TracedWait& wait = *locks[wanted].waits[waiter];
            std::vector<size_t> seen;
            if (!waitsForItself(locks[wanted], waiter))
                seen.push_back(wanted);
            for (const quint64 identity : waitIdentities(wait.token, wait.peers)) {
                graph.isComplete = graph.isComplete && !heldBy[identity].omitsStalled;
                for (const size_t held : heldBy[identity].locks) {
                    if (std::ranges::find(seen, held) != seen.end())
                        continue;
                    seen.push_back(held);
                    if (const std::optional<WaitEdge> edge = waitEdgeOf(locks, usages, held, wanted, waiter))
                        graph.edges.push_back(*edge);
                }
            }
        }
    }
    return graph;
}

std::vector<WaitCycle> findWaitCycles(
    const std::vector<TracedLockSummary>& locks, WaitGraph& graph, qint64 leastStallUs)
{
    WaitCycleFinder finder(locks, graph.edges, leastStallUs);
    std::vector<WaitCycle> cycles = finder.find();
    graph.isComplete = graph.isComplete && finder.hasFollowedAllChains();
    return cycles;
}

bool maySharedAddressHideCycle(const std::vector<TracedLockSummary>& locks, const std::vector<WaitCycle>& cycles)
{
    std::vector<bool> isInCycle(locks.size());
    for (const WaitCycle& cycle : cycles) {
        for (const WaitEdge& edge : cycle.edges)
            isInCycle[edge.held] = true;
    }
    struct Stalled {
        int locks = 0;
        bool isSelected = false;
    };
    std::unordered_map<quint64, Stalled> byHost;
    for (size_t i = 0; i < locks.size(); ++i) {
        const TracedHold* hold = locks[i].soleHold();
        // Tokens that name threads make the address unnecessary.
        if (!hold || isInCycle[i] || hold->token.owner != 0)
            continue;
        for (size_t waiter = 0; waiter < locks[i].waits.size(); ++waiter) {
            const PeerRef& peer = locks[i].waits[waiter]->peers.latest();
            if (!isSameHost(hold->peers.latest(), peer) || !isSuspectStall(locks[i], waiter))
                continue;
            Stalled& stalled = byHost[peer->host];
            stalled.isSelected = stalled.isSelected || locks[i].isSelected;
            if (++stalled.locks > 1 && stalled.isSelected)
                return true;
            break;
        }
    }
    return false;
}

} // namespace lockscope
