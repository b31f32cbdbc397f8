// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/analysis/traceanalysis.h"

#include "assessment/ledger/secrettokenid.h"
#include "families/model/bytetests.h"
#include "families/publictoken.h"
#include "trace/analysis/blockedholders.h"
#include "trace/analysis/polledsummary.h"
#include "trace/analysis/tracefindings.h"
#include "trace/analysis/tracestories.h"
#include "trace/analysis/verdictfindings.h"
#include "trace/commands/activitysnapshot.h"

#include <QCoreApplication>
#include <QSet>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostReportedLocks = 5000;
constexpr qsizetype mostReportedContendedLocks = 25'000;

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
    const auto losses = std::ranges::count_if(group, [](const TracedLockSummary& summary) {
        return summary.key->trace.mistakes().has(TraceFinding::Kind::LostLock) || !summary.lapses().empty();
    });
    TracedLockSummary merged = std::move(*best);
    merged.isLossOutvoted = losses < quorum;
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

void hideSecretTokenIds(TracedLockSummary& summary)
{
    const TracedKey& key = *summary.key;
    if (key.type != KeyType::String || PublicToken(key.family, key.key, key.token))
        return;

    summary.lock.tokenIds.fill(secretTokenId);
    for (TracedHolder& holder : summary.lock.holders)
        holder.tokenId = secretTokenId;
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
        summary.isSelected = isInTraceScope(scope, lock.database, lock.key, lock.family);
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
        return std::tuple<bool, bool, bool, qint64, bool, bool, qint64, const QByteArray&, qint32>(!isDeadlocked[i],
            lock.waiterCount == 0, isBlocked[i], -lock.waiterCount,
            locks[i].key->trace.mistakes().isEmpty() && !lock.hasOddities(), !lock.hasActivity(),
            -lock.heldMs.value_or(-1000) / 1000, lock.key, lock.database);
    };
    std::ranges::sort(order, {}, rank);
    report.locks.reserve(std::min(std::ssize(order), std::ptrdiff_t(mostReportedContendedLocks)));
    bool omitsContended = false;
    for (const size_t i : order) {
        const bool isContended = locks[i].lock.waiterCount > 0;
        if (report.locks.size() < (isContended ? mostReportedContendedLocks : mostReportedLocks)) {
            hideSecretTokenIds(locks[i]);
            report.locks.append(std::move(locks[i].lock));
        } else {
            ++report.omittedLocks;
            omitsContended = omitsContended || isContended;
        }
    }
    if (report.locks.size() < std::ssize(order))
        report.coverage.add(
            traceLimitSpot(omitsContended ? TraceLimit::ReportedContendedLocks : TraceLimit::ReportedLocks));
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
    report.unmatchedDeletes += node.keys().unmatchedDeletes();
    report.coverage.merge(node.coverage());
}

/// The operator's hold explains the waits for its lock as a problem would, so they get no cause and no advice.
void markGroupsHeldByOperator(Contention& contention, const TracedLocks& locks)
{
    for (const TracedLockSummary& summary : locks) {
        if (!isHeldByOperator(summary.lock))
            continue;
        for (ContentionGroup& group : contention.groups) {
            if (group.database == summary.lock.database && group.topKey.key == summary.lock.key)
                group.hasProblem = true;
        }
    }
}

void addTracedSums(TraceReport& report, const TraceGroups& groups, const TracedLocks& locks, const HostNames& names)
{
    Contention contention = groups.contention().result(names);
    contention.durationMs = report.durationMs;
    contention.commands = report.commands;
    markGroupsHeldByOperator(contention, locks);
    for (const TracedLockSummary& summary : locks) {
        const KeySleepers& sleepers = summary.key->trace.waits().sleepers();
        if (sleepers.sleptWhileFreeUs() > 0) {
            contention.sleeps.insert(summary.lock.id,
                { sleepers.sleptTtlUs() / traceMillisecond, sleepers.sleptWhileFreeUs() / traceMillisecond });
        }
    }
    report.contention = std::make_shared<const Contention>(std::move(contention));
    report.groups = groups.list();
}

/// A blocking command appears in the stream only when it is sent.
qint64 blockedBeforeTrace(const NodeTrace& node)
{
    if (!node.clients())
        return 0;
    return std::ranges::count_if(*node.clients(), [&node](const ListedClient& client) {
        return client.isBlocked && !isLockscopeClientName(client.name) && !node.peers().find(traceView(client.address));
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
    if (report.omittedFindings > 0)
        report.notes
            += QCoreApplication::translate("lockscope::Trace", "Findings omitted: %1.").arg(report.omittedFindings);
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

/// The databases in which a client of a pattern subscriber's host has been silent since it ran a script.
QSet<qint32> databasesWithSleepers(const NodeTrace& node)
{
    QSet<qint32> databases;
    if (!node.clients())
        return databases;
    for (const ListedClient& client : *node.clients()) {
        if (monitorVerbOf(traceView(client.lastCommand)) == MonitorVerb::Script
            && client.idleSeconds * traceSecond <= longestPatternSleepUs
            && !node.peers().find(traceView(client.address))
            && node.patternSubscribers().contains(traceHostId(traceView(client.address))))
            databases.insert(client.database);
    }
    return databases;
}

/// The server does not say which channels a pattern subscriber receives, and such a waiter can sleep through a whole
/// trace. Other applications use patterns too, so a lock of an unknown library also needs a client that may be asleep.
bool mayHavePatternWaiters(const TracedLocks& locks)
{
    std::unordered_map<const NodeTrace*, QSet<qint32>> sleepers;
    return std::ranges::any_of(locks, [&sleepers](const TracedLockSummary& summary) {
        const TracedLock& lock = summary.lock;
        const NodeTrace& node = *summary.node;
        if (!summary.isSelected || node.patternSubscribers().empty() || !summary.soleHold() || lock.waiterCount > 0
            || lock.acquisitions + lock.releases > 0 || summary.key->family == FamilyId::None)
            return false;
        const LockFamily& family = node.registry().family(summary.key->family);
        // The server's count of a channel's subscribers omits patterns.
        if (node.registry().declared(summary.key->family)
            && family.waiters(lock.key).kind == WaiterSource::Kind::Channel)
            return true;
        const std::optional<ReleaseTransaction> release = family.releaseTransaction(lock.key);
        if (!release || family.waiters(lock.key).kind != WaiterSource::Kind::None)
            return false;
        if (!release->isSharedForm)
            return std::ranges::contains(release->wakeUps, WakeUp::Kind::Publish, &WakeUp::kind);
        if (!sleepers.contains(&node))
            sleepers[&node] = databasesWithSleepers(node);
        // No library that sleeps on a channel stores a number in a string.
        return sleepers[&node].contains(lock.database) && !isDecimal(summary.key->token) && !release->wakeUps.isEmpty();
    });
}

void addHiddenWaiterSpots(Coverage& coverage, const TracedLocks& locks, const std::vector<WaitCycle>& cycles)
{
    const auto add = [&coverage](const QString& message) { coverage.add({ BlindSpot::Kind::NotChecked, message }); };
    if (std::ranges::any_of(locks, mayHaveBlockedWaiters)) {
        add(QCoreApplication::translate(
            "lockscope::Trace", "clients that were already blocked in BLPOP may be waiting for a lock"));
    }
    if (mayHavePatternWaiters(locks)) {
        add(QCoreApplication::translate(
            "lockscope::Trace", "clients that had already subscribed to a channel pattern may be waiting for a lock"));
    }
    if (maySharedAddressHideCycle(locks, cycles)) {
        add(QCoreApplication::translate("lockscope::Trace",
            "the holders and waiters of several locks share one address, as they do behind a proxy or sidecar, so a "
            "deadlock between them cannot be detected"));
    }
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
    TraceGroups groups;
    std::vector<NodeActivity> activities;
    qint64 blockedClients = 0;
    qint64 doubtfulKeys = 0;
    for (const std::unique_ptr<NodeTrace>& node : m_nodes) {
        const qint64 offsetMs = localNowMs ? *localNowMs - node->nowUs() / traceMillisecond : 0;
        NodeSummarizer summarizer(*node, m_scope, m_registry, offsetMs);
        TracedLocks found = summarizer.locks();
        // Redlock masters have the same keys.
        groups.merge(summarizer.groups(), m_quorum > 1, offsetMs);
        doubtfulKeys = m_quorum > 1 ? std::max(doubtfulKeys, summarizer.doubtfulKeys())
                                    : doubtfulKeys + summarizer.doubtfulKeys();
        report.undecidedKeys += m_scope.key ? 0 : summarizer.undecidedKeys();
        report.stalledKeys += summarizer.stalledKeys();
        report.otherFields += summarizer.otherFields();
        report.polledKeys += polledKeysOf(*node, m_scope);
        if (locks.empty())
            locks = std::move(found);
        else
            std::ranges::move(found, std::back_inserter(locks));
        addTracedNode(report, *node, offsetMs);
        if (isFinal && (m_quorum <= 1 || report.story.isEmpty()))
            report.story += soughtStory(*node, m_scope, offsetMs);
        blockedClients += blockedBeforeTrace(*node);
        activities.push_back(node->activity(isFinal, offsetMs));
    }
    report.activity = makeTraceActivity(std::move(activities), m_scope);
    if (m_nodes.size() > 1)
        locks = mergeTracedNodes(std::move(locks), m_quorum);
    addTracedSums(report, groups, locks, m_scope.names);
    addBlockedHolders(locks, m_nodes, m_scope.names);
    WaitGraph graph = findWaitEdges(locks);
    selectTracedLocks(locks, graph.edges, m_scope);
    // A short trace can still show a deadlock that lasts for most of it.
    const qint64 leastStallUs = isFinal
        ? std::clamp(report.durationMs * traceMillisecond / 2, traceSecond, 3 * traceSecond)
        : 3 * traceSecond;
    const std::vector<WaitCycle> cycles = findWaitCycles(locks, graph, leastStallUs);
    if (!graph.isComplete)
        report.coverage.add(traceLimitSpot(TraceLimit::WaitGraph));
    addTraceFindings(report, locks, cycles, m_scope.names);
    addFindingStories(report, locks, m_scope.names);
    const bool hasAnonymousClients = std::ranges::any_of(locks, [](const TracedLockSummary& summary) {
        return summary.isSelected && !summary.waits.empty() && summary.waits.front()->peers.latest()->isAnonymous;
    });
    addHiddenWaiterSpots(report.coverage, locks, cycles);
    addTracedLocks(report, locks, graph.edges, cycles);
    addTraceNotes(report, blockedClients, m_scope.key ? 0 : doubtfulKeys, hasAnonymousClients);
    return report;
}

} // namespace lockscope
