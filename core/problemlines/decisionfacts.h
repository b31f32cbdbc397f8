// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "operations/model/lockoperation.h"

// The facts that stand beside an operator's decision. Translated plain text; any thread.
namespace lockscope {

/// What the group of `key` was seen doing that `role` rules out, in any database; empty if nothing was.
[[nodiscard]] QString roleContradiction(const QByteArray& key, LockRole role, const ProblemReport& report);

/// The short name of the client that `trace` saw holding a lock with `token`; empty if there is none.
[[nodiscard]] QString tracedHolderName(const QByteArray& token, const std::optional<TraceReport>& trace);

} // namespace lockscope
