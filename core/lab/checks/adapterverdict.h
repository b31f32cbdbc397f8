// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/checks/checkrunner.h"
#include "lab/model/stressreport.h"

namespace lockscope {

/// Decides from its survey whether an adapter may run the load, and adds what the survey noticed to `report`.
/// Errors: Adapter, and those of the survey.
[[nodiscard]] Status admitAdapter(const LockSurvey& survey, const StressConfig& config, StressReport& report);

} // namespace lockscope
