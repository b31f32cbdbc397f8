// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"
#include "table/lockcolumn.h"

#include <QTableView>

#include <memory>
#include <vector>

namespace lockscope {

struct ListGroup;
class LockTableModel;
class SelectedHolds;

/// The list of live locks: countdown bars from a frame clock, selection kept by lock and not by row, still while the
/// operator aims. Does no operation itself: it says what was asked for.
class LockTableView final : public QTableView {
    Q_OBJECT
public:
    explicit LockTableView(LockTableModel* model, QWidget* parent = nullptr);
    ~LockTableView() override;

    [[nodiscard]] QList<LockRecord>
    selectedLocks() const; ///< those still held, with the holders they had when selected
    [[nodiscard]] bool hasLiveSelection() const; ///< whether selectedLocks() has any; cheap
    [[nodiscard]] LockId currentLock() const; ///< invalid: none
    [[nodiscard]] SelectedHolds& selectedHolds() const;
    void selectLock(LockId id);
    /// Selects the rows of these locks, and remembers these very holds. The first one becomes current.
    void selectHolds(const QList<SharedLock>& holds);
    /// Its own row, or that of its only lock. With a filter, its matching locks, except possible ones.
    void selectGroup(const ListGroup& group);
    /// Without a current row, the keyboard then starts at the top, and not where the last current row was.
    void forgetLastRow();
    void deselectRow(int row); ///< the row does not remain current either
    /// Selects the next hold of the selected key. Actions still aim at the hold that the user selected. The selection
    /// never passes between an own hold and another one, nor to or from a brief row.
    void followLock(LockId id);
    /// Lets the rows move although the pointer is over them, because the user has asked for other rows.
    void releasePointer();
    [[nodiscard]] std::vector<LockId> visibleLocks() const;
    /// Holds rows and values still (Space); time and the watch go on.
    void setPaused(bool paused);
    [[nodiscard]] bool isPaused() const;

    /// Shown in the middle where there are no rows.
    void setEmptyText(const QString& title, const QString& detail = {});

    [[nodiscard]] QByteArray saveLayout() const; ///< columns: order, width, visibility, sort
    /// Shows a column by itself while it tells something, unless the operator has decided about it.
    void setColumnWanted(LockColumn column, bool wanted);
    void setFamilyRedundant(bool isRedundant); ///< see LockTableLayout
    void setColumnsSettled(bool areSettled); ///< see LockTableLayout::setSettled()
    void restoreLayout(const QByteArray& layout); ///< what is no layout of ours is ignored
    /// Shows this column and puts the largest first.
    void rankBy(LockColumn column);
    /// Menu with one checkable action a column; owned by the view.
    [[nodiscard]] QMenu* columnMenu() const;
    /// Menu that sorts by each column, up or down; owned by the view.
    [[nodiscard]] QMenu* sortMenu() const;

    [[nodiscard]] QModelIndex indexAt(const QPoint& point) const override; ///< a row includes its chart

Q_SIGNALS:
    void currentLockChanged(lockscope::LockId id);
    void rowChosen(); ///< the current row or the selection is another one, and not because rows have moved
    void selectionCountChanged(int count);
    void selectedLocksChanged(); ///< others are selected, as many or not
    void typed(const QString& text); ///< for the search field
    void selectionRefused(int limit); ///< more rows than that were to be selected
    void lockActivated(lockscope::LockId id); ///< double click or Enter
    void matchActivated(int row); ///< the same on a match without a lock
    void groupActivated(); ///< Enter on the current row, which is a group
    void lockMenuRequested(const QPoint& globalPosition);
    void visibleLocksChanged(); ///< at most a few times a second
    void pausedChanged(bool paused);

public Q_SLOTS:
    /// The selected keys as text, one a line.
    void copyKeys() const;
    /// Not above some ten thousand rows: nobody can look through them before acting on them. Nor by mouse or Shift.
    /// Skips the pinned and the brief rows, as every range does.
    void selectAll() override;

protected:
    void keyboardSearch(const QString& search) override;
    void setSelection(const QRect& rect, QItemSelectionModel::SelectionFlags command) override;
    void focusInEvent(QFocusEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void updateGeometries() override;
    void changeEvent(QEvent* event) override;
    void scrollContentsBy(int dx, int dy) override;
    void rowsAboutToBeRemoved(const QModelIndex& parent, int start, int end) override;
    void selectionChanged(const QItemSelection& selected, const QItemSelection& deselected) override;
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;
    QModelIndex moveCursor(CursorAction action, Qt::KeyboardModifiers modifiers) override;

private:
    class Private;
    std::unique_ptr<Private> d;
};

} // namespace lockscope
