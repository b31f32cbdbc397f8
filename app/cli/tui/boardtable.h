// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/lockview.h"

#include <QObject>

namespace lockscope::cli {

/// The rows of the board: the window's table without widgets (table/lockview.h), which of them is chosen, and which
/// stands on top.
class BoardTable final : public QObject {
    Q_OBJECT
public:
    BoardTable();
    ~BoardTable() override;

    void take(LockDelta&& delta, SteadyTime now);
    /// In force soon: with many locks another thread does the work, and changed() tells.
    void arrange(const LockFilter& filter, LockSort sort, SteadyTime now);
    /// Brings the rows up to date, unless they are to stand still.
    void follow(SteadyTime now);
    void setStill(bool still, SteadyTime now);
    [[nodiscard]] bool isStill() const { return m_isStill; }
    [[nodiscard]] qsizetype heldBack() const { return m_view.pendingCount(); } ///< changes that are not shown

    [[nodiscard]] const LockView& view() const { return m_view; }
    /// Those on a screen of so many rows; the chosen one is among them.
    [[nodiscard]] RowRun visibleRows(int room);
    [[nodiscard]] qsizetype chosenRow() const { return m_chosenRow; } ///< -1: there is none
    [[nodiscard]] const LockRecord* chosen() const; ///< null: there is none, or it has ended
    void choose(qsizetype row); ///< the choice stays with its lock, wherever that moves
    void moveBy(qsizetype rows) { choose(m_chosenRow + rows); }

Q_SIGNALS:
    void changed();

private:
    void rearrange(SteadyTime now);
    void adopt(LockArrangement&& arrangement);
    void findChosen();

    LockView m_view;
    LockFilter m_filter; // as asked for; the view's may lag behind
    LockSort m_sort { LockColumn::State, Qt::DescendingOrder };
    SteadyTime m_now {};
    quint64 m_awaited = 0; // number of the last arrangement
    bool m_isArranging = false;
    bool m_isStill = false;
    quint32 m_reviewSlot = 0;
    LockId m_chosen; // none: nobody has chosen, and it is the first row
    qsizetype m_chosenRow = -1;
    qsizetype m_top = 0;
};

} // namespace lockscope::cli
