// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/rules.h"

#include "assessment/assessment.h"
#include "families/libraryhabits.h"
#include "families/model/ownerhints.h"
#include "locks/jobstate.h"

namespace lockscope::rules {

/// The lock has no TTL, and nobody has used it for a long time.
std::optional<RuleFinding> noTtl(const Hold& hold)
{
    const HoldFacts& facts = hold.facts;
    const SteadyTime oldFrom = oldWithoutTtlFrom(hold.record);
    if (oldFrom == SteadyTime::max() || facts.liveness == Liveness::Alive)
        return {};
    // A job may run for hours without touching its lock.
    if (jobStateOf(hold.record) != JobState::Missing && jobStorePrefixOf(hold.record))
        return {};
    // Reading a key resets its idle time on some servers, so an earlier command may know a greater age.
    const bool isOld = facts.heldFor >= oldFrom - hold.record.heldSince();
    // A token's timestamp is only an upper bound on the age, so it counts only with further evidence.
    const bool mayBeOld = hold.now >= oldFrom && !hasGuessedAge(hold.record)
        && (facts.liveness == Liveness::Silent || jobStateOf(hold.record) == JobState::Missing);
    if ((!isOld && !mayBeOld) || isLongHoldNormal(hold))
        return {};
    return RuleFinding { Rule::NoTtl, TraceSeverity::Warning };
}

} // namespace lockscope::rules
