// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressreport.h"

namespace lockscope {

/// The headline of a finished run, translated. After a violation it gives the cause of the first violation with the
/// run's own figures, and then the fix.
[[nodiscard]] QString verdictSentence(const StressReport& report);

} // namespace lockscope
