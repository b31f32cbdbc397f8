// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/lockcard.h"

// The cells of a card's row. Pure functions, for any thread.

namespace lockscope {

/// `card` is that of `problem`, and complete except for its row.
[[nodiscard]] CardRow problemRowOf(const Problem& problem, const LockCard& card, const CardContext& context);
[[nodiscard]] CardRow leadRowOf(const Lead& lead, const LockCard& card);

} // namespace lockscope
