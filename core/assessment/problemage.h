// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

namespace lockscope {

/// For how long a hold has had the problem of `verdict`, which is its assessment at `now`. A holder that has stopped
/// became a problem when it stopped, however long it had worked before. A pure function, for any thread.
[[nodiscard]] Milliseconds problemAgeOf(const LockRecord& record, const Assessment& verdict, SteadyTime now);
/// Whether the problem is about current holds whose holder has stopped renewing them, so that it began at their last
/// renewal. A pure function, for any thread.
[[nodiscard]] bool isDatedByLastRenewal(const Problem& problem);

} // namespace lockscope
