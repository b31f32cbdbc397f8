// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"
#include "locks/status/coverage.h"

namespace lockscope {

/// Why a trace or a diagnosis without findings is not a pass: the trace broke off, or a master or a lock could not be
/// read. The result is a translated sentence without a final period, or empty if there is no such reason. Other blind
/// spots are part of normal operation. `trace` is the final report, or null. Any thread.
[[nodiscard]] QString whyInconclusive(const Coverage& coverage, const TraceReport* trace);

} // namespace lockscope
