// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/output/releaseimpact.h"
#include "connections/suggestedcommand.h"
#include "operations/model/restorerequest.h"
#include "operations/release/releaseselection.h"
#include "redis/environment.h"

namespace lockscope::cli {

// A force-release in words, before it and after it. What is decided, ReleaseReview decides.

/// What is going to happen to each lock, and what is known of it: a line a lock, and more where there are few.
/// `style` is that of the stream which receives the text. `withTitles`: the table of several locks has its header.
[[nodiscard]] QByteArray planText(
    const ReleaseReview& review, PlanDetail detail, const TerminalStyle& style, bool withTitles = true);
/// A line for each lock, with its holders and any sign that one is alive, for a screen that cannot hold planText().
[[nodiscard]] QByteArray batchPlanText(const ReleaseReview& review);
/// `{"dry_run":true,"targets":[…],"possible":…}`
[[nodiscard]] QByteArray planJson(const ReleaseReview& review, const ReleaseSelection& selection);
/// The cautions, a line for each lock and kind.
[[nodiscard]] QStringList cautionLines(const ReleaseReview& review);
/// What will come of one target, in a phrase. See hasWrongToken().
[[nodiscard]] QString plannedText(const ForceReleaseResult& expected, bool isWrongToken);
/// The warnings that planText() does not contain at this level of detail, a line each.
[[nodiscard]] QStringList warningLines(const ReleaseReview& review, PlanDetail detail);

/// The last question before the act, and the answer to it.
struct Confirmation {
    QString question;
    QByteArray expected; ///< see TerminalChallenge
};
[[nodiscard]] Confirmation confirmationOf(
    const ReleaseReview& review, Environment environment, PlanDetail shown = PlanDetail::Brief);

/// A line a lock, with what `restore` takes.
[[nodiscard]] QByteArray resultsText(const QList<ForceReleaseResult>& results, const CommandTarget& target,
    const QByteArrayList& keysWithWrongToken = {});
/// What became of released locks while Lockscope waited for their next holders, a line each. Locks that nobody has
/// acquired share a line.
[[nodiscard]] QByteArray nextHoldersText(const QList<ForceReleaseResult>& results);
/// Whether the token that the operator has given was not the lock's at its last read. After the first read, that shows
/// no change of the holder, so pass such keys to resultsText().
[[nodiscard]] bool hasWrongToken(const ReleaseCandidate& candidate);
/// What came of putting a lock back, in a line.
[[nodiscard]] QByteArray restoreText(const RestoreResult& result);
/// `{"results":[…],"possible":…}`
[[nodiscard]] QByteArray resultsJson(const QList<ForceReleaseResult>& results, const ReleaseSelection& selection);
/// How many were left out, and what takes them; empty where none was.
[[nodiscard]] QString leftOutText(qsizetype possible);
/// The exit status for what came of the locks, or will come of them.
[[nodiscard]] int statusOf(const QList<ForceReleaseResult>& results, const ReleaseSelection& selection);
/// The further confirmation for these locks of ReleaseReview::unconfirmedWrites(), in several lines. The answer is
/// `yes`.
[[nodiscard]] QString writtenHoldsQuestion(const ReleaseReview& review, const QList<qsizetype>& indexes);

} // namespace lockscope::cli
