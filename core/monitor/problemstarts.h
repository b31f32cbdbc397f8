// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

namespace lockscope {

/// A trace dates its findings by its latest report. This gives each finding that `previous` already had the start that
/// it had there, so that the start of a continuing problem does not advance. Pure function, for any thread.
void keepEarlierStarts(ProblemReport& report, const ProblemReport& previous);

} // namespace lockscope
