// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/options/command.h"

class QCommandLineParser;

namespace lockscope::cli {

/// Applies checkOutputFile() to every output option that was given. An option whose value is a `FILE` counts as an
/// output unless it is a known input, so a new command is guarded by default. Call it after settleTargets().
/// Errors: Usage.
[[nodiscard]] Status checkOutputOptions(
    const QCommandLineParser& parser, const Command& command, const std::vector<Option>& shared);

} // namespace lockscope::cli
