// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressprogram.h"

namespace lockscope {

// The sentences about a program's test that every front end shares. All are translated plain text.

/// What the test will do, and its limits. Shown before the first run.
[[nodiscard]] QString programWarningText();
[[nodiscard]] QString programProgressText(const ProgramReport& report);
/// The result, in one line.
[[nodiscard]] QString programHeadline(const ProgramReport& report);
/// The locks that were found, or else how the first run ended, and then the number of runs.
[[nodiscard]] QStringList programDetailLines(const ProgramReport& report);

} // namespace lockscope
