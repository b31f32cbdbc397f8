// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "doctor/doctorreport.h"
#include "doctor/nodeanswers.h"

namespace lockscope {

/// Removes the suggested commands that the servers of a finding do not have, and names their settings in
/// Finding::mend instead. A command that only this user may not run stays, because an administrator can run it. No I/O.
void removeBlockedRemedies(Finding& finding, const std::vector<NodeAnswers>& nodes);

} // namespace lockscope
