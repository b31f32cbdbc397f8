// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

// How urgent a problem is, and its title. Pure functions, for any thread.

namespace lockscope {

/// How much attention something needs, in ascending order.
enum class Urgency : quint8 {
    None,
    WorthChecking, ///< notable, but may well be normal
    Warning, ///< a problem for which no client is known to wait
    Blocking, ///< a problem that blocks clients
};
[[nodiscard]] Urgency urgencyOf(const Problem& problem);
/// Whether locks have stopped together, while their holder is not gone and more than half of their lease is left.
[[nodiscard]] bool isEarlyStop(Rule rule, const HoldFacts& facts);
/// Translated: the title of the kind, or `Possibly blocking` unless clients are known to be blocked. An early stop is
/// `Not renewed`, or `Blocking` if it blocks clients.
[[nodiscard]] QString problemTitle(ProblemKind kind, Urgency urgency, bool isStopEarly = false);
[[nodiscard]] QString problemTitle(const Problem& problem);
/// Translated: `Worth checking`, `Warning`, `Blocks clients`. Empty for Urgency::None.
[[nodiscard]] QString urgencyText(Urgency urgency);
/// Whether the problem is only that standbys retry a lock that probably belongs to a leader.
[[nodiscard]] bool isLeaderWithStandbys(const Problem& problem);
/// Translated: `leader, 1 standby`. `standbys` is -1 if clients retry, but their number is unknown.
[[nodiscard]] QString leaderText(qint64 standbys);

} // namespace lockscope
