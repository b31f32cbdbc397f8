// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/suspicions.h"

#include <optional>

namespace lockscope {

/// The lower bound of the hold's age, if a trace or an earlier observation proves more than the watch has seen.
[[nodiscard]] std::optional<Milliseconds> ageByEvidence(const LockRecord& record, SteadyTime now);
/// The age that a view or a report states for the lock. LockRecord::heldBound() qualifies it.
[[nodiscard]] Milliseconds shownAgeOf(const LockRecord& record, SteadyTime now);
/// The evidence of a suspicion, as one or two translated sentences.
[[nodiscard]] QString suspicionEvidence(const LockRecord& record, SuspicionKind kind, SteadyTime now);
/// The translated renewal interval and last renewal, or a statement that no renewal was observed.
[[nodiscard]] QString rhythmText(const LockRecord& record, SteadyTime now);

} // namespace lockscope
