// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

// Translated plain text for problems. Keys and client names have their control characters escaped, and tokens appear
// only as fingerprints. `now` is ProblemReport::takenAt.

namespace lockscope {

/// `lock:billing:run`, `lock:a, lock:b` or `30 locks lock:import:chunk:*`
[[nodiscard]] QString problemSubject(const Problem& problem);
/// What is wrong, for one line: `5 clients waiting, no handover for at least 14 m 05 s`.
[[nodiscard]] QString problemSummary(const Problem& problem);
/// The same without the names of clients.
[[nodiscard]] QString problemPhraseOf(const Problem& problem);
/// The holder's name, if it is known, and whether the holder is alive. Empty if no one holder stands for the problem.
[[nodiscard]] QString problemHolderText(const Problem& problem, SteadyTime now);

/// The finding or the measurements behind the problem, as sentences. Empty if the facts of its holds are the evidence.
[[nodiscard]] QString decidingEvidence(const Problem& problem, SteadyTime now);
/// Further evidence, each item as complete sentences.
[[nodiscard]] QStringList problemEvidence(const Problem& problem, SteadyTime now);

} // namespace lockscope
