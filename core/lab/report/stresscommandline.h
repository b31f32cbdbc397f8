// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/suggestedcommand.h"
#include "lab/model/stressconfig.h"

namespace lockscope {

struct ProgramConfig;

/// The `lockscope-cli stress` command that runs `config`, for a shell. It has only the options that differ from the
/// defaults, and no passwords. If these options would keep a failed check from changing the exit code, it adds
/// `--fail-on-findings`. `target` names the servers, unless they are a sandbox.
[[nodiscard]] QString stressCommandLine(const StressConfig& config, CommandTarget target);

/// The same for the test of a program.
[[nodiscard]] QString programCommandLine(const ProgramConfig& config);
/// Only the command that starts the program, with its secrets masked.
[[nodiscard]] QString testedCommandLine(const ProgramConfig& config);

} // namespace lockscope
