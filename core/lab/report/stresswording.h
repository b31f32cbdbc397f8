// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressreport.h"

// The sentences about a run that the CLI, the window and the exported reports share. All are translated plain text.

namespace lockscope {

/// The server, network and clock faults whose first occurrence outlasted the run, as written on the command line. They
/// change only the text of a report. A fault that is meant to last for the rest of the run is not among them.
[[nodiscard]] QStringList faultsCutShort(const StressReport& report);

/// The result of the whole run: the first failed or missing check if there is one, and otherwise loadSentence().
[[nodiscard]] QString stressHeadline(const StressReport& report);
/// The result of the load. After a violation, it gives the cause with the run's own values, and then the fix.
[[nodiscard]] QString loadSentence(const StressReport& report);
/// Explains a load without violations after a failed check; otherwise empty.
[[nodiscard]] QString unprovokedMistakeSentence(const StressReport& report);
/// Such as `5 overlaps, 2 lost updates`; empty without any violation.
[[nodiscard]] QString oracleText(const OracleCounts& counts);
/// The same for a finished run, including a failed linearizability check, and followed by the faults that took effect.
[[nodiscard]] QString violationsText(const StressReport& report);
/// What happened, in one sentence.
[[nodiscard]] QString violationSentence(ViolationKind kind);

/// Empty unless a check failed.
[[nodiscard]] QString failedChecksSentence(const QList<LockCheck>& checks);
/// The number of checks with each result, such as `1 failed, 12 passed`.
[[nodiscard]] QString checkCountsText(const QList<LockCheck>& checks);
/// The title, or what a remark has found, since the title states the property that the lock lacks.
[[nodiscard]] QString checkHeading(const LockCheck& check);
/// The heading, after the lock's key if the check has one.
[[nodiscard]] QString checkTitleText(const LockCheck& check);
/// `passed`, `FAILED`, `remark` or `not tested`.
[[nodiscard]] QString checkResultText(CheckResult result);
/// The numbered steps, the cause and the fix, one for each line; empty for a check that passed.
[[nodiscard]] QStringList checkDetailLines(const LockCheck& check);
/// The cause and the fix with their labels; either may be missing.
[[nodiscard]] QStringList checkExplanationLines(const LockCheck& check);

} // namespace lockscope
