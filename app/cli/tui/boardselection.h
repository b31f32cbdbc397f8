// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/lockview.h"

#include <QHash>

namespace lockscope::cli {

/// The locks that are selected on the board. A selection is of one hold: it lapses when the lock ends or changes hands.
class BoardSelection {
public:
    static constexpr qsizetype mostLocks = 10'000;

    [[nodiscard]] qsizetype count() const { return m_tokens.size(); }
    [[nodiscard]] bool contains(LockId id) const { return m_tokens.contains(id); }
    void toggle(const LockRecord& lock);
    /// Selects the live rows, or nothing if they are selected already. Returns false, and changes nothing, if there are
    /// more than mostLocks.
    [[nodiscard]] bool toggleAll(const LockView& view);
    void clear() { m_tokens.clear(); }
    /// Drops the locks that have ended or changed hands.
    void follow(const LockView& view);
    /// Sorted by key and database; includes locks that the filter now hides.
    [[nodiscard]] QList<LockRecord> locks(const LockView& view) const;

private:
    QHash<LockId, QByteArray> m_tokens; ///< as shown when the lock was selected
};

} // namespace lockscope::cli
