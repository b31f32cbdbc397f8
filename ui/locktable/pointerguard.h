// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>
#include <QTimer>

class QLabel;
class QTableView;

namespace lockscope {

class LockTableModel;
class TableFreeze;

/// Keeps the rows of the lock list still while the user aims at one. Meanwhile it counts the new locks, and once the
/// pointer rests, it lets them take rows whose locks have ended, or new rows at the end. GUI thread.
class PointerGuard final : public QObject {
    Q_OBJECT

public:
    /// `view` shows `model`, and owns the guard.
    PointerGuard(QTableView& view, LockTableModel& model);

    [[nodiscard]] TableFreeze& freeze() const { return *m_freeze; }
    /// Lets the rows move again until the pointer does, because the user has asked for other rows.
    void release();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void admit();
    void showWaiting();
    [[nodiscard]] int topOfRows() const; // in the window
    [[nodiscard]] QRect pointedRowRect() const; // in the viewport; empty below the last row

    QTableView& m_view;
    LockTableModel& m_model;
    TableFreeze* m_freeze;
    QLabel* m_waiting;
    QTimer m_timer;
    int m_pointerY = -1; // in the window
};

} // namespace lockscope
