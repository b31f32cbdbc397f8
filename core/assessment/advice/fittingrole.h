// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

// Which declaration may be offered beside a problem. A declared role silences warnings, so it is offered only if the
// observation cannot tell the problem from that role's normal behavior. Pure functions, for any thread.

namespace lockscope {

/// Whether nothing that is known about the problem's holds contradicts the role.
[[nodiscard]] bool isRolePossible(LockRole role, const Problem& problem);
/// Whether the problem's keys may be meant to expire, even if that is not likely enough to offer a declaration.
[[nodiscard]] bool mayBeCooldown(const Problem& problem);
/// The role that a diagnosis offers to declare for this warning; empty if none fits.
[[nodiscard]] std::optional<LockRole> fittingRoleOf(const Problem& problem);

} // namespace lockscope
