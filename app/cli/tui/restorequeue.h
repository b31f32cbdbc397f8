// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/suggestedcommand.h"
#include "deployment/restorebatch.h"
#include "operations/release/releasereview.h"

namespace lockscope::cli {

/// The force-releases of a page that can be undone, by audit entry, and the results of restoring them.
/// Sends nothing itself.
class RestoreQueue {
public:
    /// Keeps the results that can be restored.
    void offer(const QList<ForceReleaseResult>& results);
    [[nodiscard]] qsizetype restorableCount() const { return m_restorable.size(); }

    /// Removes all restorable entries, for a RestoreBatch.
    [[nodiscard]] QList<RestorableLock> take() { return std::exchange(m_restorable, {}); }
    /// Records the results of that batch. An entry is offered again only if it is certain that nothing was written.
    void finish(const QList<RestoreItem>& items);

    /// A line for each reply since the last takeText().
    [[nodiscard]] const QByteArray& text() const { return m_text; }
    [[nodiscard]] QByteArray takeText() { return std::exchange(m_text, {}); }
    /// resultsText(), with the undo command only for the locks that can still be restored.
    [[nodiscard]] QByteArray outcomesText(QList<ForceReleaseResult> outcomes, const CommandTarget& target) const;

private:
    QList<RestorableLock> m_restorable;
    QList<qint64> m_settled; ///< restored or expired
    QByteArray m_text;
};

} // namespace lockscope::cli
