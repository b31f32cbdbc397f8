// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "cli/tui/lockanswers.h"

namespace lockscope::cli {

/// One line for each of the first `most` problems, and one that counts the others.
[[nodiscard]] QList<LockAnswer> problemLines(const ProblemReport& report, qsizetype most);
/// The answer of a diagnosis that has no warning, and one line for each of its first leads; at most `most` lines.
[[nodiscard]] QList<LockAnswer> resultLines(const ProblemReport& report, qsizetype most);

} // namespace lockscope::cli
