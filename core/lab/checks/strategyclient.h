// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/checks/checkclient.h"

namespace lockscope {

/// A client that runs a built-in strategy, and replies as an adapter would. `strategy` outlives it.
[[nodiscard]] std::unique_ptr<CheckClient> makeStrategyClient(const AdapterSetup& setup, const Strategy& strategy);

} // namespace lockscope
