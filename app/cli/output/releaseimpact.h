// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/text/jsonwriter.h"
#include "operations/model/lockoperation.h"

namespace lockscope::cli {

/// How much of a plan people are shown.
enum class PlanDetail : quint8 {
    Brief, ///< a line a lock, and what keeps it from being ended
    Whole,
    Commands, ///< also the exact commands
};
/// The impact statement for people, a line a fact.
[[nodiscard]] QByteArray impactText(const ReleaseImpact& impact, const ForceReleaseTarget& target, PlanDetail detail);
/// The member `impact` of a plan: `{"alive":…,"connections":…,"clients":[{id, address, name, why}…],"waiters":…,
/// "fence":…,"afterwards":…,"danger":…,"gentler":ACT,"missing_rights":[…] or null,"other_slots":[…],"command":…}`.
void writeImpactJson(JsonWriter& json, const ReleaseImpact& impact, const ForceReleaseTarget& target);

} // namespace lockscope::cli
