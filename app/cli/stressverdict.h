// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/stressreport.h"

namespace lockscope::cli {

/// The exit code of `stress`: 0 for the expected verdict, 4 for an unexpected violation, otherwise 1.
[[nodiscard]] inline int stressExitStatus(StressVerdict verdict, StressVerdict expected)
{
    return verdict == expected ? 0 : verdict == StressVerdict::Violated ? 4 : 1;
}

} // namespace lockscope::cli
