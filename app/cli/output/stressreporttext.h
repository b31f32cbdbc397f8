// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressreport.h"

namespace lockscope::cli {

/// The output of `stress`: one line with the result of the whole run, then the checks, then the load.
[[nodiscard]] QString stressReportText(const StressReport& report);
/// An indented line for each check, with its counterexample below it.
[[nodiscard]] QString lockChecksText(const QList<LockCheck>& checks);
/// The status line during a run, without a line end.
[[nodiscard]] QString stressProgressText(const StressProgress& progress);

} // namespace lockscope::cli
