// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/assessment.h"

#include <span>

// Relates the connections that a server has lost to its holds. Pure functions, for any thread.

namespace lockscope {

struct ConnectionHistory;
struct ProblemReport;

/// Brings `closed`, `closedAfter` and `hostLeftAt` of a hold's evidence up to date, and returns whether they changed.
/// `lock` carries that evidence, and `history` is that of its server. What the history does not cover stays as it is.
bool noteClosedConnections(
    HoldEvidence& hold, const LockRecord& lock, const ConnectionHistory& history, SteadyTime now);

/// What closed around the last renewal of a lock whose renewals have stopped, or since the start of a silent hold
/// without renewals. Unknown for every other lock. `report` may be null; it answers for locks that carry no evidence.
[[nodiscard]] ClosedConnections closedConnectionsOf(
    std::span<const LockRecord* const> locks, SteadyTime now, const ProblemReport* report = nullptr);
[[nodiscard]] ClosedConnections closedConnectionsOf(
    std::span<const SharedLock> locks, SteadyTime now, const ProblemReport* report = nullptr);

/// The one sentence that states this fact, such as `10.0.4.21 disconnected at about 18:43:51, around the last renewal.`
/// Translated plain text; empty if nothing is known. Without `namesHosts`, it only counts them.
[[nodiscard]] QString closedConnectionsText(const ClosedConnections& closed, bool namesHosts = true);
/// `sentences`, followed by that one if there is any.
[[nodiscard]] QString withClosedConnections(const QString& sentences, const ClosedConnections& closed, bool namesHosts);

} // namespace lockscope
