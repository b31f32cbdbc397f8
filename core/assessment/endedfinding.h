// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

#include <algorithm>

namespace lockscope {

/// If a trace's finding describes holds whose problem is over, returns that problem, which belongs to `diagnosis`.
/// Returns null while a problem of these holds continues, if the diagnosis knows none, and for a finding about the
/// application's code, which outlasts a hold. Pure function, for any thread.
[[nodiscard]] inline const Problem* endedProblemOf(const TraceFinding& finding, const ProblemReport& diagnosis)
{
    const bool describesHolds
        = finding.kind == TraceFinding::Kind::Deadlock || finding.kind >= TraceFinding::Kind::SilentHolder;
    if (!describesHolds || finding.severity == TraceSeverity::Info)
        return nullptr;

    const Problem* latest = nullptr;
    for (const std::vector<Problem>* problems : { &diagnosis.problems, &diagnosis.settled }) {
        for (const Problem& problem : *problems) {
            const auto isNamed = [&](const QByteArray& key) { return finding.names(problem.database, key); };
            if (std::ranges::none_of(problem.keys, isNamed))
                continue;
            if (problem.isAboutCurrentHolds())
                return nullptr;
            if (problem.hasEnded() && (!latest || problem.endedAtMs > latest->endedAtMs))
                latest = &problem;
        }
    }
    return latest;
}

} // namespace lockscope
