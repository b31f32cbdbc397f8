// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressprogram.h"

namespace lockscope {

// The sentences about a program's test that every front end shares. All are translated plain text.

/// What the test will do, and its limits. Shown before the first run.
[[nodiscard]] QString programWarningText(const ProgramConfig& config);
[[nodiscard]] QString programProgressText(const ProgramReport& report);
/// The result, in one line.
[[nodiscard]] QString programHeadline(const ProgramReport& report);
/// That a pass rests on a refused run that the lab ended while it waited; usually empty. One of the facts.
[[nodiscard]] QString programWaiterText(const ProgramReport& report);
/// Why and how to run the test again; empty for ProgramAdvice::None.
[[nodiscard]] QString programAdviceText(const ProgramReport& report);
/// What was found, without the program's output and the advice.
[[nodiscard]] QStringList programFactLines(const ProgramReport& report);
/// The facts, the output of a program that could not be judged, and the advice with its command.
[[nodiscard]] QStringList programDetailLines(const ProgramReport& report);

} // namespace lockscope
