// SPDX-License-Identifier: GPL-3.0-or-later
#include "monitor/overruledfinding.h"

#include <algorithm>

namespace lockscope {

bool isOverruled(const TraceFinding& finding, const ProblemReport& diagnosis)
{
    const bool isVerdictOnHold = finding.severity != TraceSeverity::Info && !ruleOf(finding);
    const auto mayConfirm = [&finding](const Problem& problem) {
        if (problem.severity == TraceSeverity::Info || problem.database != finding.database)
            return false;

        // Either side may list only a sample of its keys.
        const bool isSample = problem.keyCount > problem.keys.size() || finding.keyTotal() > finding.keys.size();
        const auto isNamed = [&finding](const QByteArray& key) { return finding.keys.contains(key); };
        return isSample || std::ranges::any_of(problem.keys, isNamed);
    };
    return isVerdictOnHold && std::ranges::none_of(diagnosis.problems, mayConfirm);
}

} // namespace lockscope
