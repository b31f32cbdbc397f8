// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/release/releasereview.h"

namespace lockscope {

// What came of an act, in the window's words.

/// Refused is what somebody has refused: where nobody was reached it is NotSent.
[[nodiscard]] ReleaseOutcome shownOutcome(const ForceReleaseResult& result);
/// Each outcome in a sentence, with what a later look found.
[[nodiscard]] QString releaseResultText(const ForceReleaseResult& result);
/// A line a lock, key and result; the first few of them.
[[nodiscard]] QString releaseResultLines(const QList<ForceReleaseResult>& results);
/// `2 released, 1 holder changed`.
[[nodiscard]] QString releaseSummary(const QList<ForceReleaseResult>& results);
/// The outcome of one lock, as the summary names it.
[[nodiscard]] QString releaseOutcomeWord(const ForceReleaseResult& result);

/// The outcomes of all locks that were sent, and of the checked locks that were skipped.
[[nodiscard]] QList<ForceReleaseResult> checkedOutcomes(const ReleaseReview& review);

/// What a release means for a holder in this state. In a batch, `state` is the worst of the checked locks.
[[nodiscard]] QString holderWarning(Liveness state, bool isBatch);

/// For a released lock: who acquired it next, or what happens to its row.
[[nodiscard]] QString afterReleaseText(const ForceReleaseResult& result);

} // namespace lockscope
