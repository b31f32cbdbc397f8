// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/output/terminalstyle.h"
#include "lab/model/stressprogram.h"
#include "lab/report/stressoutcome.h"

#include <QSet>

namespace lockscope::cli {

/// The output of `stress`: one line with the result of the whole run, the checks, the load, and that line again.
[[nodiscard]] QString stressReportText(
    const StressReport& report, const StressExpectation& expectation, bool isVerbose);
/// The output of `stress --program`: the result, the locks, the checks, and the result again.
[[nodiscard]] QString programReportText(const ProgramReport& report, bool isVerbose);
/// An indented line for each check, the worst first, with its counterexample below it. Unless `isVerbose`, the passed
/// checks of a lock share one line, and so do those that were not tested for the same reason.
[[nodiscard]] QString lockChecksText(const QList<LockCheck>& checks, bool isVerbose = false);
/// A line for each failed check that `printed` lacks so far, which then gets it.
[[nodiscard]] QStringList newFailureLines(const QList<LockCheck>& checks, QSet<QString>& printed);
/// The status line during a run, without a line end.
[[nodiscard]] QString stressProgressText(const StressProgress& progress);
/// One of the reports above without its closing verdict, if the terminal will still show the first line.
[[nodiscard]] QString withOneVisibleVerdict(const QString& report, const TerminalStyle& style);

} // namespace lockscope::cli
