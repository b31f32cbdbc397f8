// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/commands/accesscounts.h"
#include "trace/commands/commandlog.h"
#include "trace/commands/holdrecorder.h"
#include "trace/commands/openoutcomes.h"

#include <QHash>
#include <QSet>

namespace lockscope {

/// All that a trace keeps of the commands on one key. A value.
struct KeyCommands {
    CommandLog log {};
    AccessCounts accesses {};
    OpenOutcomes openOutcomes {};
    HoldRecorder holds {};
    qint64 sinceUs = 0;
    qint64 lastUs = 0;
    qint64 expiries = 0; ///< see CommandVerdict
    qint64 leaseUs = 0;
    QByteArray leaseCommand {};
    bool isLeaseFromScript = false;
};

/// An entry for TraceActivity::followedAfter().
struct FollowedCommand {
    LoggedCommand command {};
    qint64 total = 0; ///< the commands of this entry and all before it, including omitted ones
};

/// The commands of one server at one moment. Shares nothing mutable with the trace, so it may cross threads.
struct NodeActivity {
    qint64 firstUs = 0;
    qint64 nowUs = 0;
    qint64 clockOffsetMs = 0; ///< added to server times
    /// By traceKeyId(). Null for a key that is followed, but that no client has used.
    std::vector<std::pair<quint64, std::shared_ptr<const KeyCommands>>> keys {};
    QList<FollowedCommand> followed {};
    std::shared_ptr<const std::vector<ListedClient>> clients {}; ///< by address; null without CLIENT LIST
    qint64 clientsListedUs = 0;
    QHash<QByteArray, QByteArray> names {}; ///< by address, from CLIENT SETNAME in the stream
    /// Lockscope's connections. Their first commands can precede the list that identifies them.
    QSet<QByteArray> ownAddresses {};
    bool mayIncludeLockscope = false;

    [[nodiscard]] bool wasMonitored() const { return firstUs != 0; }
    /// Null if CLIENT LIST is unavailable or does not contain the address.
    [[nodiscard]] const ListedClient* listed(const QByteArray& address) const;
    [[nodiscard]] TracedClient client(const QByteArray& address, const HostNames& hosts) const;
};

/// Null if MONITOR has shown no command on any node.
[[nodiscard]] std::shared_ptr<const TraceActivity> makeTraceActivity(
    std::vector<NodeActivity> nodes, const TraceScope& scope);

} // namespace lockscope
