// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "operations/model/lockoperation.h"

// The facts that stand beside an operator's decision. Translated plain text; any thread.
namespace lockscope {

/// `held ≥ 2 m 05 s; usually 300 ms`. Empty unless the usual hold of the lock's group is known.
[[nodiscard]] QString usualHoldComparison(const LockRecord& lock, const ProblemReport& report);

/// The second part alone: `300 ms`, or `at most 1.7 s`.
[[nodiscard]] QString usualHoldText(const LockRecord& lock, const ProblemReport& report);

/// What the group of `key` was seen doing that `role` rules out, in any database; empty if nothing was.
[[nodiscard]] QString roleContradiction(const QByteArray& key, LockRole role, const ProblemReport& report);

/// The short name of the client that `trace` saw holding a lock with `token`; empty if there is none.
[[nodiscard]] QString tracedHolderName(const QByteArray& token, const std::optional<TraceReport>& trace);

} // namespace lockscope
