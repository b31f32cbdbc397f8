// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressadaptercheck.h"
#include "lab/model/stressreport.h"

namespace lockscope {

/// Decides from the preflight check whether an adapter may run, and adds the check's observations to `report`. The lab
/// cannot filter what another process sends, so an adapter gets the address of a user's server only after it has kept
/// to the key prefix in a sandbox. Errors: Adapter, or the failure of the check.
[[nodiscard]] Status admitAdapter(const AdapterCheckReport& check, const StressConfig& config, StressReport& report);

} // namespace lockscope
