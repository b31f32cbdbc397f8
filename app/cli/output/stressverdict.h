// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressreport.h"

#include <optional>

namespace lockscope::cli {

/// The exit code of `stress`: 0 for the expected verdict, 4 for an unexpected violation, otherwise 1. `expected` is
/// the value of `--expect`. An explicit `held` also requires that every requested fault was injected.
[[nodiscard]] inline int stressExitStatus(
    StressVerdict verdict, std::optional<StressVerdict> expected, bool missedFaults = false)
{
    if (verdict == StressVerdict::Held && expected && missedFaults)
        return 1;
    return verdict == expected.value_or(StressVerdict::Held) ? 0 : verdict == StressVerdict::Violated ? 4 : 1;
}

} // namespace lockscope::cli
