// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/node/nodetrace.h"

namespace lockscope {

/// Turns the MONITOR output of one or more servers into a report. No I/O. Not thread-safe.
///
///     TraceAnalysis analysis(scope);
///     NodeTrace& node = analysis.addNode();
///     node.feed(bytes); // as often as needed
///     node.finish();
///     const TraceReport report = analysis.report();
class TraceAnalysis {
public:
    /// `quorum`: how many independent masters must agree on a holder; 0 if the nodes do not form a Redlock group.
    /// `registry` outlives this object.
    explicit TraceAnalysis(
        TraceScope scope = {}, int quorum = 0, const FamilyRegistry& registry = FamilyRegistry::instance());
    Q_DISABLE_COPY_MOVE(TraceAnalysis)
    ~TraceAnalysis() = default;

    /// The reference is valid until removeNodes(). `name` is empty for a saved capture.
    NodeTrace& addNode(const QString& name = {});
    /// The results so far. With `localNowMs`, timestamps are converted from the servers' clocks to the local one. The
    /// caller fills in why the trace stopped.
    [[nodiscard]] TraceReport report(bool isFinal = true, std::optional<qint64> localNowMs = {});
    /// Destroys the nodes, which frees most of the memory. Reports remain valid.
    void removeNodes() { m_nodes.clear(); }

private:
    const TraceScope m_scope;
    const int m_quorum;
    const FamilyRegistry& m_registry;
    std::vector<std::unique_ptr<NodeTrace>> m_nodes;
};

} // namespace lockscope
