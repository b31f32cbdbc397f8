// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressprogram.h"
#include "lab/report/stressoutcome.h"

namespace lockscope::cli {

/// The output of `stress`: one line with the result of the whole run, then the checks, then the load.
[[nodiscard]] QString stressReportText(
    const StressReport& report, const StressExpectation& expectation, bool isVerbose);
/// The output of `stress --program`: the result, the locks, and the checks.
[[nodiscard]] QString programReportText(const ProgramReport& report, bool isVerbose);
/// An indented line for each check, the worst first, with its counterexample below it. Unless `isVerbose`, the passed
/// checks of a lock share one line, and so do those that were not tested for the same reason.
[[nodiscard]] QString lockChecksText(const QList<LockCheck>& checks, bool isVerbose = false);
/// The status line during a run, without a line end.
[[nodiscard]] QString stressProgressText(const StressProgress& progress);

} // namespace lockscope::cli
