// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/strategy.h"

namespace lockscope {

/// The strategy that forwards each phase to the client's adapter process. It is not one of strategies(), because it
/// cannot run without a command. Lives as long as the program.
[[nodiscard]] const Strategy& adapterStrategy();

} // namespace lockscope
