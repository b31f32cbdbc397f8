// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

// The traced hold that proves an expiry or a loss, and the advice that follows from its steps. Pure functions, for any
// thread.

namespace lockscope {

/// How the hold must have ended that is shown for this problem; None if the problem is about no expiry or loss.
[[nodiscard]] ShownHold faultyHoldOf(const Problem& problem);
/// Sets PeriodValues::shownKey, `holdFault` and `awaitsHold`. For a finding about no expiry or loss,
/// `shownKey` is the key that its evidence names. `problems` begins with the worst.
void findFaultyHolds(std::vector<Problem>& problems, const TraceReport& trace);
/// For the leads about expiries, sets Lead::holdFault, and moves a key with an expired hold to the front.
void findFaultyHolds(QList<GroupSummary>& groups, const TraceReport& trace);

/// Translated sentences; empty for HoldFault::None.
[[nodiscard]] QString holdFaultAdvice(HoldFault fault);
/// A translated sentence that says which hold a running diagnosis waits for; empty if it waits for none.
[[nodiscard]] QString awaitedHoldText(const Problem& problem);
[[nodiscard]] QString awaitedHoldText(const ProblemReport& report);

} // namespace lockscope
