// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

namespace lockscope {

/// Keeps the expiries of similar names from being a lead each; see pooledkeys.h. If one of `problems` is about their
/// pool, their groups get the result Problem. Otherwise one lead stands for the pool. Any thread.
void poolExpiryLeads(QList<GroupSummary>& groups, const std::vector<Problem>& problems);

} // namespace lockscope
