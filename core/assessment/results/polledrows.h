// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "locks/names/lockquery.h"

namespace lockscope {

/// Sets ProblemReport::polledKeys to the five most telling keys of the trace, or to none if the report has a current
/// warning other than a hazard. With a query, only the keys that fit count. Both pointers may be null. Any thread.
void choosePolledKeys(ProblemReport& report, const TraceReport* trace, const LockQuery* query = nullptr);

} // namespace lockscope
