// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/assessment.h"

namespace lockscope {

/// The age of the evidence for a release step, as a translated sentence. Empty unless the step repeats that of an
/// earlier observation. Any thread.
[[nodiscard]] QString repeatedStepWarning(const Assessment& verdict);

} // namespace lockscope
