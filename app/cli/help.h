// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/options/command.h"

namespace lockscope::cli {

/// What the program is, and what to try first.
[[nodiscard]] QString introduction();
/// The commands in groups, and the options that all have.
[[nodiscard]] QString generalHelp();
/// One command with its own options and examples.
[[nodiscard]] QString commandHelp(const Command& command);
/// `help filter`: the filter language.
[[nodiscard]] QString filterHelp();

} // namespace lockscope::cli
