// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>
#include <QTimer>

#include <optional>

class QLabel;
class QSpacerItem;
class QTableView;

namespace lockscope {

class LockTableModel;
class TableFreeze;

/// Keeps the rows of the lock list still while the user aims at one. Meanwhile it counts the new locks, and once the
/// pointer rests, it lets them take rows whose locks have ended, or new rows at the end. The rows also keep
/// their place in the window when anything above the list appears, disappears or changes its height. GUI thread.
class PointerGuard final : public QObject {
    Q_OBJECT

public:
    /// `view` shows `model`, and owns the guard.
    PointerGuard(QTableView& view, LockTableModel& model);

    [[nodiscard]] TableFreeze& freeze() const { return *m_freeze; }
    /// Lets the rows move again until the pointer does, because the user has asked for other rows.
    void release();

Q_SIGNALS:
    /// Something at the top or bottom edge of the page is about to hide the toolbar or the row under the pointer. A
    /// directly connected receiver can move it to the opposite edge, and must then update the layout at once.
    void roomNeeded(Qt::Edge edge);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void admit();
    void showWaiting();
    [[nodiscard]] int topOfRows() const; // in the window
    void pinRows();
    void keepRowsPinned();
    void askForRoom();
    [[nodiscard]] int unshiftedTopOfRows() const; // topOfRows() without the effect of shiftPage()
    [[nodiscard]] int roomAbovePointer() const; // pixels of rows that may scroll out of view
    [[nodiscard]] QRect pointedRowRect() const; // in the viewport; empty below the last row
    void unpinRows();
    void allowScrollingTo(int value);
    void shiftPage(int pixels); // down if positive

    struct Pin {
        int top = 0; // topOfRows() when the pointer arrived
        int middle = 0; // of the viewport at that time, in the window
        int scrolled = 0; // pixels by which the list has scrolled to compensate
        bool isRangeExtended = false; // of the scroll bar
    };

    QTableView& m_view;
    LockTableModel& m_model;
    TableFreeze* m_freeze;
    QLabel* m_waiting;
    QTimer m_timer;
    int m_pointerY = -1; // in the window
    std::optional<Pin> m_pin;
    QSpacerItem* m_pageShift = nullptr; // owned by the layout of the page
};

} // namespace lockscope
