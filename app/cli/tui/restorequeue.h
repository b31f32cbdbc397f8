// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/suggestedcommand.h"
#include "operations/model/restorerequest.h"
#include "operations/release/releasereview.h"

namespace lockscope::cli {

/// The force-releases of a page that can be undone, by audit entry, and the results of restoring them one at a time.
/// Sends nothing itself.
class RestoreQueue {
public:
    /// Keeps the results that can be restored.
    void offer(const QList<ForceReleaseResult>& results);
    [[nodiscard]] qsizetype restorableCount() const { return m_restorable.size(); }

    /// Queues all restorable entries.
    void start() { m_queued = std::exchange(m_restorable, {}); }
    /// The entry to send, or whose reply is awaited; empty when the queue is done.
    [[nodiscard]] std::optional<qint64> current() const;
    /// Records the reply for current(). The entry stays restorable only if it is certain that nothing was written.
    void finishCurrent(const Result<RestoreResult>& result);

    /// A line for each reply since the last takeText().
    [[nodiscard]] const QByteArray& text() const { return m_text; }
    [[nodiscard]] QByteArray takeText() { return std::exchange(m_text, {}); }
    /// resultsText(), with the undo command only for the locks that can still be restored.
    [[nodiscard]] QByteArray outcomesText(QList<ForceReleaseResult> outcomes, const CommandTarget& target) const;

private:
    QList<qint64> m_restorable;
    QList<qint64> m_queued;
    QList<qint64> m_settled; ///< restored or expired
    QByteArray m_text;
};

} // namespace lockscope::cli
