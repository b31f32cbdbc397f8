// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "locks/changes/lockdelta.h"

namespace lockscope {

/// The problems that memory knows, kept current between two recalls. No I/O; one thread.
class RememberedProblems {
public:
    void replace(std::vector<Problem> problems) { m_problems = std::move(problems); }
    /// Every delta of the watch, in order. A hold that ends is no longer part of its problem.
    void take(const LockDelta& delta);
    /// Adds those that are not among `problems` already, and removes the remarks that they supersede.
    void addTo(std::vector<Problem>& problems) const;

private:
    std::vector<Problem> m_problems;
};

/// What Problem::remembered adds to the kind and the keys, as a translated phrase.
[[nodiscard]] QString rememberedPhrase(const Problem& problem);

} // namespace lockscope
