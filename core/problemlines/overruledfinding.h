// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

namespace lockscope {

/// Whether the finding is a trace's warning about a hold, although the diagnosis counts no problem. The diagnosis
/// decides, because it also knows what the watch saw before and after the trace. Pure function, for any thread.
[[nodiscard]] bool isOverruled(const TraceFinding& finding, const ProblemReport& diagnosis);

} // namespace lockscope
