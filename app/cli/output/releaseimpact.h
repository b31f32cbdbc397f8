// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/text/jsonwriter.h"
#include "cli/output/terminalstyle.h"
#include "operations/release/releasereview.h"
#include "reports/cardlines.h"
#include "reports/impactcard.h"

namespace lockscope::cli {

/// How much of a plan people are shown.
enum class PlanDetail : quint8 {
    Brief, ///< a line a lock, and what keeps it from being ended
    Whole,
    Commands, ///< also the exact commands
};
/// What is known of the lock and what its release would do. The lock at `index` has an impact, from which `described`
/// was made.
[[nodiscard]] QString impactText(
    const ReleaseReview& review, qsizetype index, const ImpactCard& described, const TerminalStyle& style);
/// The member `impact` of a plan: `{"alive":…,"connections":…,"clients":[{id, address, name, why}…],"waiters":…,
/// "fence":…,"afterwards":…,"danger":…,"gentler":ACT,"missing_rights":[…] or null,"other_slots":[…],"command":…}`.
void writeImpactJson(JsonWriter& json, const ReleaseImpact& impact, const ForceReleaseTarget& target);

} // namespace lockscope::cli
