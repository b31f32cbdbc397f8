// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/commands/stressjob.h"
#include "lab/model/stressprogram.h"

namespace lockscope::cli {

/// `stress --program`, from the warning to the report. Returns the exit code. Errors: those of checkProgramConfig(),
/// and Storage.
[[nodiscard]] Result<int> runProgramJob(Session& session, const ProgramConfig& config, const StressOutputs& outputs);

} // namespace lockscope::cli
