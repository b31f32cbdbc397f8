// SPDX-License-Identifier: GPL-3.0-or-later
#include "problemlines/overruledfinding.h"

#include <algorithm>

namespace lockscope {

bool isOverruled(const TraceFinding& finding, const ProblemReport& diagnosis)
{
    const bool isVerdictOnHold = finding.severity != TraceSeverity::Info && !ruleOf(finding);
    const auto isCounted = [](const Problem& problem) { return problem.severity != TraceSeverity::Info; };
    return isVerdictOnHold && std::ranges::none_of(diagnosis.problems, isCounted);
}

} // namespace lockscope
