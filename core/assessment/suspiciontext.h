// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/suspicions.h"

namespace lockscope {

/// The evidence of a suspicion, as one or two translated sentences.
[[nodiscard]] QString suspicionEvidence(const LockRecord& record, SuspicionKind kind, SteadyTime now);
/// The translated renewal interval and last renewal, or a statement that no renewal was observed.
[[nodiscard]] QString rhythmText(const LockRecord& record, SteadyTime now);

} // namespace lockscope
