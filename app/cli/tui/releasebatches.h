// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/tui/lockanswers.h"
#include "cli/tui/restorequeue.h"
#include "operations/release/releaseselection.h"

namespace lockscope::cli {

/// A selection of locks that the terminal UI releases batch by batch: what is left, and the results of earlier batches.
class ReleaseBatches {
public:
    explicit ReleaseBatches(ReleaseSelection selection);

    [[nodiscard]] bool hasNext() const { return m_selection.leftCount() > 0; }
    [[nodiscard]] ReleaseReview next() { return m_selection.nextBatch(); }
    /// Keeps the results of the batch that is being left, and the text of its restores.
    void close(const QList<ForceReleaseResult>& outcomes, const QByteArray& restored);
    /// The results of all closed batches, as the command line prints them.
    [[nodiscard]] QByteArray closedText(const RestoreQueue& restores, const CommandTarget& target) const;

    /// The page of the current batch: what it leaves out, the text `restored`, and its plan or, once done, its results.
    [[nodiscard]] QList<LockAnswer> answers(const ReleaseReview& review, bool isDone, const QByteArray& restored) const;
    [[nodiscard]] static QString summary(const ReleaseReview& review);

private:
    struct Closed {
        QList<ForceReleaseResult> outcomes;
        QByteArray restored;
    };

    ReleaseSelection m_selection;
    QList<Closed> m_closed;
};

} // namespace lockscope::cli
