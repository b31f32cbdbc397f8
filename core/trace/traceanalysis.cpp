// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/traceanalysis.h"

#include "base/text/globpattern.h"
#include "trace/tracefindings.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostReportedLocks = 5000;

using TracedLocks = std::vector<TracedLockSummary>;

/// Of the nodes that have one key, the one whose holder has the most votes. In a cluster, several nodes have a key only
/// while its slot moves.
TracedLockSummary mergedTracedLock(std::span<TracedLockSummary> group, int quorum)
{
    const auto votesOf = [&group](const TracedLockSummary& summary) {
        return std::ranges::count_if(group, [&summary](const TracedLockSummary& other) {
            return other.lock.state == TracedLock::State::Held && other.lock.tokenIds == summary.lock.tokenIds;
        });
    };
    const auto best = std::ranges::max_element(group, {}, [&](const TracedLockSummary& summary) {
        return std::tuple(std::min<qsizetype>(votesOf(summary), std::max(quorum, 1)),
            !summary.key->trace.mistakes().isEmpty(), !summary.lock.holders.isEmpty(),
            summary.lock.state != TracedLock::State::Unknown);
    });
    const bool lacksQuorum = best->lock.state == TracedLock::State::Held && votesOf(*best) < quorum;
    TracedLockSummary merged = std::move(*best);
    for (auto other = group.begin(); other != group.end() && quorum <= 1; ++other) {
        for (const auto count :
            { &TracedLock::acquisitions, &TracedLock::renewals, &TracedLock::releases, &TracedLock::failedAttempts })
            merged.lock.*count += other == best ? 0 : other->lock.*count;
    }
    if (lacksQuorum) {
        merged.lock.state = TracedLock::State::Unknown;
        merged.lock.holders.clear();
        merged.lock.heldMs.reset();
    }
    return merged;
}

TracedLocks mergeTracedNodes(TracedLocks locks, int quorum)
{
    std::ranges::stable_sort(locks, {}, [](const TracedLockSummary& summary) { return summary.lock.id; });
    TracedLocks merged;
    for (auto first = locks.begin(); first != locks.end();) {
        const auto last = std::find_if(
            first, locks.end(), [id = first->lock.id](const TracedLockSummary& other) { return other.lock.id != id; });
        merged.push_back(mergedTracedLock({ first, last }, quorum));
        first = last;
    }
    return merged;
}

void selectTracedLocks(TracedLocks& locks, const std::vector<WaitEdge>& edges, const TraceScope& scope)
{
    for (TracedLockSummary& summary : locks) {
        const TracedLock& lock = summary.lock;
        summary.isSelected = (!scope.key || *scope.key == lock.key)
            && (scope.databases.isEmpty() || scope.databases.contains(lock.database))
            && (scope.matches.isEmpty() || globsMatch(scope.matches, lock.key))
            && (scope.families.isEmpty() || scope.families.contains(lock.family));
    }
    for (bool hasGrown = scope.key.has_value(); std::exchange(hasGrown, false);) {
        for (const WaitEdge& edge : edges) {
            if (edge.link != WaitEdge::Link::Address && locks[edge.held].isSelected != locks[edge.wanted].isSelected)
                hasGrown = locks[edge.held].isSelected = locks[edge.wanted].isSelected = true;
        }
    }
}

/// Deadlocked locks first; then contended ones, beginning with those whose holder waits for nothing; then active
/// locks; then by age.
void addTracedLocks(
    TraceReport& report, TracedLocks& locks, const std::vector<WaitEdge>& edges, const std::vector<WaitCycle>& cycles)
{
    std::vector<bool> isDeadlocked(locks.size());
    for (const WaitCycle& cycle : cycles)
        isDeadlocked[cycle.edges.front().held] = cycle.link != WaitEdge::Link::Address;
    std::vector<bool> isBlocked(locks.size());
    for (const WaitEdge& edge : edges) {
        if (edge.link == WaitEdge::Link::Address)
            continue;
        isBlocked[edge.held] = true;
        locks[edge.wanted].lock.waiters[qsizetype(edge.waiter)].heldLocks.append(locks[edge.held].lock.id);
    }
    std::vector<size_t> order;
    for (size_t i = 0; i < locks.size(); ++i) {
        if (locks[i].isSelected)
            order.push_back(i);
    }
    const auto rank = [&](size_t i) {
        const TracedLock& lock = locks[i].lock;
        return std::tuple<bool, bool, bool, qsizetype, bool, bool, qint64, const QByteArray&>(!isDeadlocked[i],
            lock.waiters.isEmpty(), isBlocked[i], -lock.waiters.size(), locks[i].key->trace.mistakes().isEmpty(),
            !lock.hasActivity(), -lock.heldMs.value_or(-1000) / 1000, lock.key);
    };
    std::ranges::sort(order, {}, rank);
    for (const size_t i : order) {
        if (report.locks.size() < mostReportedLocks)
            report.locks.append(std::move(locks[i].lock));
        else
            ++report.omittedLocks;
    }
}

void addTracedNode(TraceReport& report, const NodeTrace& node, qint64 clockOffsetMs)
{
    if (node.isLive())
        report.nodes += node.name();
    report.startedMs = node.firstUs() / traceMillisecond + clockOffsetMs;
    report.durationMs = std::max(report.durationMs, (node.nowUs() - node.firstUs()) / traceMillisecond);
    report.commands += node.lines();
    report.bytes += node.bytes();
    report.skippedLines += node.malformedLines();
    report.omittedLocks += node.evictedLocks();
    report.coverage.merge(node.coverage());
}

/// A blocking command appears in the stream only when it is sent.
qint64 blockedBeforeTrace(const NodeTrace& node)
{
    if (!node.clients())
        return 0;
    return std::ranges::count_if(*node.clients(), [&node](const ListedClient& client) {
        return client.isBlocked && !node.peers().find(traceView(client.address));
    });
}

void addTraceNotes(TraceReport& report, qint64 blockedClients, qint64 doubtfulKeys, bool hasAnonymousClients)
{
    if (doubtfulKeys > 0) {
        report.notes += QCoreApplication::translate("lockscope::Trace",
            "Keys omitted: %1. These keys were created and deleted without any contention, renewal or token check, so "
            "they may be one-time tokens rather than locks. To include a key, trace it by name.")
                            .arg(doubtfulKeys);
    }
    if (blockedClients > 0 && !report.locks.isEmpty()) {
        report.notes += QCoreApplication::translate("lockscope::Trace",
            "Clients that were already blocked when the trace started: %1. Redis does not report which keys they are "
            "waiting for.")
                            .arg(blockedClients);
    }
    if (hasAnonymousClients) {
        report.notes += QCoreApplication::translate("lockscope::Trace",
            "All clients on a Unix socket share one address, so they can be distinguished only by their tokens.");
    }
    if (report.omittedLocks > 0) {
        report.notes += QCoreApplication::translate("lockscope::Trace",
            "Locks omitted to limit memory use: %1. Priority was given to contended locks and locks with findings.")
                            .arg(report.omittedLocks);
    }
}

/// CLIENT LIST does not name the key of a BLPOP, which is how python-redis-lock and some semaphores wait.
bool mayHaveBlockedWaiters(const TracedLockSummary& summary)
{
    const TracedLock& lock = summary.lock;
    const NodeTrace& node = *summary.node;
    if (!summary.isSelected || !node.clients() || lock.state != TracedLock::State::Held || !lock.waiters.isEmpty()
        || lock.acquisitions > 0)
        return false;
    return std::ranges::any_of(*node.clients(), [&](const ListedClient& client) {
        return client.isBlocked && client.lastCommand == "blpop" && client.database == lock.database
            && !node.peers().find(traceView(client.address));
    });
}

} // namespace

TraceAnalysis::TraceAnalysis(TraceScope scope, int quorum, const FamilyRegistry& registry)
    : m_scope(std::move(scope))
    , m_quorum(quorum)
    , m_registry(registry)
{
}

NodeTrace& TraceAnalysis::addNode(const QString& name)
{
    return *m_nodes.emplace_back(std::make_unique<NodeTrace>(name, m_scope, m_registry));
}

TraceReport TraceAnalysis::report(bool isFinal, std::optional<qint64> localNowMs)
{
    TraceReport report;
    report.isFinal = isFinal;
    report.coverage = Coverage::complete();
    TracedLocks locks;
    qint64 blockedClients = 0;
    qint64 doubtfulKeys = 0;
    for (const std::unique_ptr<NodeTrace>& node : m_nodes) {
        const qint64 offsetMs = localNowMs ? *localNowMs - node->nowUs() / traceMillisecond : 0;
        NodeSummarizer summarizer(*node, m_scope, m_registry, offsetMs);
        TracedLocks found = summarizer.locks();
        // Redlock masters have the same keys.
        doubtfulKeys = m_quorum > 1 ? std::max(doubtfulKeys, summarizer.doubtfulKeys())
                                    : doubtfulKeys + summarizer.doubtfulKeys();
        if (locks.empty())
            locks = std::move(found);
        else
            std::ranges::move(found, std::back_inserter(locks));
        addTracedNode(report, *node, offsetMs);
        blockedClients += blockedBeforeTrace(*node);
    }
    if (m_nodes.size() > 1)
        locks = mergeTracedNodes(std::move(locks), m_quorum);
    const std::vector<WaitEdge> edges = findWaitEdges(locks);
    selectTracedLocks(locks, edges, m_scope);
    // A short trace can still show a deadlock that lasts for most of it.
    const qint64 leastStallUs = isFinal
        ? std::clamp(report.durationMs * traceMillisecond / 2, traceSecond, 3 * traceSecond)
        : 3 * traceSecond;
    const std::vector<WaitCycle> cycles = findWaitCycles(locks, edges, leastStallUs);
    report.findings = traceFindings(locks, cycles, m_scope.names);
    const bool hasAnonymousClients = std::ranges::any_of(locks, [](const TracedLockSummary& summary) {
        return summary.isSelected && !summary.waits.empty() && summary.waits.front()->peers.latest()->isAnonymous;
    });
    if (std::ranges::any_of(locks, mayHaveBlockedWaiters)) {
        report.coverage.add({ BlindSpot::Kind::NotChecked,
            QCoreApplication::translate(
                "lockscope::Trace", "clients that were already blocked in BLPOP may be waiting for a lock") });
    }
    addTracedLocks(report, locks, edges, cycles);
    addTraceNotes(report, blockedClients, m_scope.key ? 0 : doubtfulKeys, hasAnonymousClients);
    return report;
}

} // namespace lockscope
