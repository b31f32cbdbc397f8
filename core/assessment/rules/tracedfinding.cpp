// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/rules.h"

namespace lockscope::rules {

/// A trace has found a deadlock of this hold, or an error in the use of this key.
std::optional<RuleFinding> tracedFinding(const Hold& hold)
{
    std::optional<RuleFinding> first;
    for (const TraceFinding& finding : hold.evidence().findings) {
        if (const std::optional<Rule> rule = ruleOf(finding); rule && (!first || *rule < first->rule))
            first = RuleFinding { *rule, finding.severity, finding.certainty, &finding };
    }
    return first;
}

} // namespace lockscope::rules
