// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

#include <algorithm>
#include <optional>

namespace lockscope {

/// If a trace's finding describes holds whose problem is over, returns that problem. Returns nothing while a
/// problem of these holds continues, if no end is known, and for a finding about the application's code, which outlasts
/// a hold. `brokenAtMs` is when the watch saw the first hold of a deadlock end, by the wall clock, or 0. It dates a
/// deadlock that ended before the diagnosis learned of it. Pure function, for any thread.
[[nodiscard]] inline std::optional<Problem> endedProblemOf(
    const TraceFinding& finding, const ProblemReport& diagnosis, qint64 brokenAtMs)
{
    const bool describesHolds
        = finding.kind == TraceFinding::Kind::Deadlock || finding.kind >= TraceFinding::Kind::SilentHolder;
    if (!describesHolds || finding.severity == TraceSeverity::Info)
        return std::nullopt;

    const Problem* latest = nullptr;
    for (const std::vector<Problem>* problems : { &diagnosis.problems, &diagnosis.settled }) {
        for (const Problem& problem : *problems) {
            const auto isNamed = [&](const QByteArray& key) { return finding.names(problem.database, key); };
            if (std::ranges::none_of(problem.keys, isNamed))
                continue;
            if (problem.isAboutCurrentHolds())
                return std::nullopt;
            if (problem.hasEnded() && (!latest || problem.endedAtMs > latest->endedAtMs))
                latest = &problem;
        }
    }
    // A later problem of one of its locks says nothing about the end of a deadlock.
    if (brokenAtMs == 0 || (latest && latest->kind == ProblemKind::Deadlock && latest->state() == ProblemState::Ended))
        return latest ? std::optional(*latest) : std::nullopt;

    Problem broken = Problem::of(Rule::WaitCycle, finding.severity, finding.certainty);
    broken.resolve(Resolution::HoldEnded, brokenAtMs);
    return broken;
}

} // namespace lockscope
