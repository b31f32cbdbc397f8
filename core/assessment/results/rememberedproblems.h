// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/errortrend.h"
#include "assessment/problemreport.h"
#include "locks/changes/lockdelta.h"

namespace lockscope {

/// The problems that memory knows, kept current between two recalls. No I/O; one thread.
class RememberedProblems {
public:
    void replace(std::vector<Problem> problems) { m_problems = std::move(problems); }
    /// Every delta of the watch, in order. A hold that ends is no longer part of its problem.
    void take(const LockDelta& delta);
    /// The problems as of the latest delta. Those that the present has resolved have ended.
    [[nodiscard]] std::vector<Problem> problems(const ErrorTrend& errors) const;

private:
    std::vector<Problem> m_problems;
    bool m_acceptsWrites = false; // false until a complete status shows it
};

/// Adds the remembered problems that the observation has not found itself, and removes the remarks that they supersede.
/// Those that a declaration has ended go to ProblemReport::settled.
void addRememberedProblems(ProblemReport& report, std::vector<Problem> remembered);
/// Whether a declared role now explains a problem that was found before the declaration.
[[nodiscard]] bool isExplainedByDeclaration(const Problem& remembered);

/// How and when a problem that is not current has ended, as a translated phrase.
[[nodiscard]] QString resolvedPhrase(const Problem& problem);
/// What Problem::remembered adds to the kind and the keys, as a translated phrase.
[[nodiscard]] QString rememberedPhrase(const Problem& problem);

} // namespace lockscope
