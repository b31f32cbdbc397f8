// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

namespace lockscope {

/// When a fleet of workers stops, each of its lock groups becomes a lead. This makes the first of those leads stand for
/// the others; see Lead::commonStopMs. `report` has its group results, made from `account`. Any thread.
void joinStoppedGroups(ProblemReport& report, const LockAccount& account);

} // namespace lockscope
