// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

// Translated plain text for problems. Keys and client names have their control characters escaped, and tokens appear
// only as fingerprints, except in ProblemRowText. `now` is ProblemReport::takenAt.

namespace lockscope {

/// `lock:billing:run`, `lock:a, lock:b` or `30 locks lock:import:chunk:*`
[[nodiscard]] QString problemSubject(const Problem& problem);
/// What is wrong, for one line: `5 clients waiting, no handover for at least 14 m 05 s`.
[[nodiscard]] QString problemSummary(const Problem& problem);
/// The same without the names of clients.
[[nodiscard]] QString problemPhraseOf(const Problem& problem);
/// The holder's name, if it is known, and whether the holder is alive. Empty if no one holder stands for the problem.
[[nodiscard]] QString problemHolderText(const Problem& problem, SteadyTime now);

/// A problem as the window and the terminal UI list it above the table. It can contain the start of a token, as the
/// table does, so it is for the screen only.
struct ProblemRowText {
    QString headline; ///< `billing-worker-1 is alive, no handover for ≥ 14 m 05 s`
    QString blocked; ///< `5 blocked`; empty if no client is known to wait
    QString detail; ///< the locks and the holder, where the headline leaves them out; may be empty
};
/// Without `namesClients`, the texts contain no client names, addresses or tokens.
[[nodiscard]] ProblemRowText problemRowText(const Problem& problem, SteadyTime now, bool namesClients = true);

/// The finding or the measurements behind the problem, as sentences. Empty if the facts of its holds are the evidence.
[[nodiscard]] QString decidingEvidence(const Problem& problem, SteadyTime now);
/// Further evidence, each item as complete sentences.
[[nodiscard]] QStringList problemEvidence(const Problem& problem, SteadyTime now);

/// Whether the summary is not enough without the first text of problemEvidence().
[[nodiscard]] bool needsEvidence(const Problem& problem);

} // namespace lockscope
