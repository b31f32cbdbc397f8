// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/commands/stressjob.h"
#include "lab/stresscomparison.h"

namespace lockscope::cli {

/// `stress --compare`. Returns the exit code.
[[nodiscard]] Result<int> runComparison(Session& session, const ComparisonPlan& plan, const StressOutputs& outputs);

} // namespace lockscope::cli
