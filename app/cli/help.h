// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/options/command.h"

namespace lockscope::cli {

/// What the program is, and what to try first.
[[nodiscard]] QString introduction();
/// The commands in groups, the general options, and the other help topics.
[[nodiscard]] QString generalHelp();
/// The meaning of each exit code, as one line without a line break.
[[nodiscard]] QString exitStatusHelp();
/// One command with its own options and examples.
[[nodiscard]] QString commandHelp(const Command& command);
/// The page of `help connection`, `help scanning`, `help filter` or `help manual`; empty for any other word.
[[nodiscard]] QString topicHelp(const QString& topic);

} // namespace lockscope::cli
