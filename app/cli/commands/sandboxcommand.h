// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/commands/commands.h"

namespace lockscope::cli {

/// `sandbox`: keeps a private server with the demo's clients running, so that other commands can be tried on it.
[[nodiscard]] CommandPointer makeSandboxCommand();

} // namespace lockscope::cli
