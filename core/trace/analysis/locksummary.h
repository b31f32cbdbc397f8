// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/clientlist.h"
#include "trace/node/nodetrace.h"

namespace lockscope {

/// A lock of the report, with the analysis state behind it. The pointers are valid until the node receives more input.
struct TracedLockSummary {
    TracedLock lock;
    const NodeTrace* node = nullptr;
    const TracedKey* key = nullptr;
    std::vector<const TracedWait*> waits; ///< parallel to `lock.waiters`
    /// When the holder last set the TTL, if it uses the same TTL as the waiters; 0 if unknown. This estimate helps to
    /// find a probable holder, and must not be reported as an age.
    qint64 presumedWriteUs = 0;
    qint64 clockOffsetMs = 0; ///< added to server times in `lock`
    std::vector<const TracedWait*> presentWaits; ///< of `waits`, those that continue without attempts
    bool isSelected = true; ///< within the scope of the report
    bool isLossOutvoted = false; ///< only a minority of the Redlock masters shows that the lock was lost

    /// See KeyMistakes::lapses().
    [[nodiscard]] std::vector<TracedIncident> lapses() const;
    /// The mistakes that are still going on, and that the key's trace records only when they end.
    [[nodiscard]] std::vector<TracedIncident> openMistakes() const;
    /// The hold of an exclusive lock; null if the lock is free, shared, or its state is unknown.
    [[nodiscard]] const TracedHold* soleHold() const
    {
        const bool isExclusive = key->trace.holds().size() == 1 && !key->trace.isShared();
        return isExclusive && lock.state == TracedLock::State::Held ? &key->trace.holds().front() : nullptr;
    }
};

/// Describes the locks of one node for a report. Valid until the node receives more input.
class NodeSummarizer {
public:
    /// `clockOffsetMs` is added to server times. The references outlive this object.
    NodeSummarizer(NodeTrace& node, const TraceScope& scope, const FamilyRegistry& registry, qint64 clockOffsetMs);

    [[nodiscard]] std::vector<TracedLockSummary> locks();
    /// How many keys locks() left out because the evidence that they are locks is weak.
    [[nodiscard]] qint64 doubtfulKeys() const { return m_doubtfulKeys; }
    /// See TraceReport::undecidedKeys. Valid after locks().
    [[nodiscard]] qint64 undecidedKeys() const { return m_undecidedKeys; }
    /// See TraceReport::stalledKeys. Valid after locks().
    [[nodiscard]] const QList<TracedLock>& stalledKeys() const { return m_stalledKeys; }
    /// See TraceReport::otherFields. Valid after locks().
    [[nodiscard]] const QList<TracedLock>& otherFields() const { return m_otherFields; }
    /// The totals of the locks within the scope, including evicted ones. Valid after locks().
    [[nodiscard]] const TraceGroups& groups() const { return m_groups; }

private:
    [[nodiscard]] const TracedKey* wholeKeyOf(const TracedKey& member) const;
    [[nodiscard]] FamilyMatch guessFamily(const TracedKey& key) const;
    [[nodiscard]] TracedLockSummary summarize(quint64 id, const TracedKey& key) const;
    void addStalledKeys(std::vector<TracedLockSummary>& summaries, const std::vector<const TracedKey*>& refusing);
    void addRetryLoops(std::vector<TracedLockSummary>& summaries);
    [[nodiscard]] TracedLock summarize(quint64 id, const RetryLoop& loop) const;
    void addWaiters(TracedLockSummary& summary) const;
    void addToGroup(TracedLockSummary& summary);
    void addHolds(TracedLockSummary& summary) const;
    void addClosedConnection(TracedHolder& holder, const TracedHold& hold) const;
    void addEarlierHolds(TracedLockSummary& summary) const;
    void addTimes(TracedLockSummary& summary) const;
    void guessHolder(TracedLockSummary& summary);
    void guessIdleHolders(std::vector<TracedLockSummary>& summaries) const;
    void addListedHolder(TracedLockSummary& summary, const ListedClient& client) const;
    [[nodiscard]] std::span<const ListedClient* const> idleClientsSince(qint64 timeUs) const;
    [[nodiscard]] qint64 reportedMs(qint64 timeUs) const;

    NodeTrace& m_node;
    const TraceScope& m_scope;
    const FamilyRegistry& m_registry;
    const qint64 m_clockOffsetMs;
    std::vector<const ListedClient*> m_idleClients; // whose last command can acquire a lock, by idle time
    std::optional<ClientIndex> m_clientIndex;
    std::unordered_map<quint64, PeerRef> m_peerOfThread;
    qint64 m_doubtfulKeys = 0;
    qint64 m_undecidedKeys = 0;
    QList<TracedLock> m_stalledKeys;
    QList<TracedLock> m_otherFields;
    TraceGroups m_groups;
};

/// Whether a client that waits for `wanted` could be the unidentified holder of `held`.
[[nodiscard]] bool couldWaiterHold(const TracedLockSummary& wanted, const TracedLockSummary& held);

/// A connection with its names. `token` supplies the thread.
[[nodiscard]] TracedClient describeTracedPeer(
    const NodeTrace& node, const TracePeer& peer, const HostNames& names, const TokenFacts& token = {});

} // namespace lockscope
