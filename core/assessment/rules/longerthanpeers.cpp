// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/rules.h"

#include "assessment/thresholds.h"

namespace lockscope::rules {

/// The holder has kept the lock far longer than usual without a sign of life.
std::optional<RuleFinding> longerThanPeers(const Hold& hold)
{
    const HoldFacts& facts = hold.facts;
    const bool isOutlier = hold.length() == HoldLength::LongerThanPeers || hold.role.usualHold.count() > 0;
    const bool isQuiet = facts.lastSign == unknownTime && facts.quietFor >= threshold::blockingHold;
    if (!isOutlier || !isQuiet || (facts.hasInferredStop() && hold.fitsDeclaredHold()) || isLongHoldNormal(hold))
        return {};
    return RuleFinding { Rule::LongerThanPeers, TraceSeverity::Warning };
}

} // namespace lockscope::rules
