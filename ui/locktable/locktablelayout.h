// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/lockcolumn.h"
#include "table/lockgrouper.h"

#include <QByteArray>
#include <QObject>
#include <QSet>
#include <QTimer>

class QHeaderView;
class QMenu;
class QTableView;

namespace lockscope {

class ColumnContents;

/// Widths, order and visibility of the table's columns, and the sort indicator. Until the operator gives the Key column
/// a width, it takes what the others leave; where that is little, those without a width of the operator's give way.
/// Empty columns give their space to the key, tokens are shortened before keys, and states never are.
/// In a narrow table, Library, Held for and then Holder are left out and State shrinks to its symbol, so that key,
/// token and TTL stay visible. Once it is settled, only the user's changes divide the width anew: new contents take
/// their room from the Key column alone, and wait until the pointer has left.
class LockTableLayout final : public QObject {
    Q_OBJECT
public:
    /// The view must have its model.
    explicit LockTableLayout(QTableView* view);

    [[nodiscard]] QByteArray save() const;
    /// False, and nothing changed, if it is no layout.
    bool restore(const QByteArray& saved);
    void reset();
    /// Shows a column by itself while it tells something (`wanted`), unless the operator hides it meanwhile.
    void setWanted(LockColumn column, bool wanted);
    /// Hides the Library column while all rows have the same value, unless the user has chosen or resized it.
    void setFamilyRedundant(bool isRedundant);
    /// With groups or holders, no column appears by itself: Waiters is there from the start, and Library is not. The
    /// columns leave `stripWidth` pixels free at their right, unless the table is too narrow.
    void setGrouping(ListGrouping grouping, int stripWidth);
    /// True fits the columns to the present rows for the last time. False lets them follow the rows freely again.
    void setSettled(bool isSettled);
    [[nodiscard]] QMenu* menu() const { return m_menu; }
    [[nodiscard]] QMenu* sortMenu() const { return m_sortMenu; }
    /// Shows this column and puts the largest first.
    void rankBy(int column);
    /// Gives the Key column the remaining width, and takes from the others where that is too little. Any column may
    /// shrink, so call it only for a change that the user has made.
    void fit();

private:
    void followContents();
    void growFromKey();
    void showFromKey(int section);
    void widen(int section, int width, int giver, int keptWidth);
    void showByItself(int section);
    void showWanted();
    void buildMenu();
    void buildSortMenu();
    void updateMenu();
    void sectionResized(int section, int before, int after);
    [[nodiscard]] bool isGrouped() const { return m_grouping != ListGrouping::None; }
    [[nodiscard]] int room() const; ///< for all columns, in pixels
    [[nodiscard]] bool isShown(int section) const;
    [[nodiscard]] bool isEmptyColumn(int section) const;
    [[nodiscard]] bool tellsNothing(int section) const;
    [[nodiscard]] int wantedKeyWidth() const;
    [[nodiscard]] int keptKeyWidth() const;
    [[nodiscard]] int reserveOfKey() const;
    [[nodiscard]] int longestHolderWidth() const;
    [[nodiscard]] int charactersWide(int characters) const;
    /// The operator's width, or the default.
    [[nodiscard]] int wantedWidth(int section) const;
    [[nodiscard]] int leastWidth(int section) const;
    [[nodiscard]] bool isDefaultWidth(int section, int width) const;
    /// By how many pixels the shown columns exceed the table at their least; the same in every language.
    [[nodiscard]] int shortage() const;
    void drop(int section);
    void dropColumns();
    void showDropped();
    void giveWay(int missing);
    int shrink(const QList<int>& sections, int pixels);
    void squeeze();
    void widenHolder();

    QTableView* m_view;
    QHeaderView* m_header;
    ColumnContents* m_contents;
    QMenu* m_menu;
    QMenu* m_sortMenu;
    QTimer m_retry; ///< runs while a change waits for the pointer to leave
    QSet<int> m_wanted;
    QSet<int> m_shownByItself; ///< not saved as the operator's choice
    QSet<int> m_sizedByHand;
    QSet<int> m_dropped; ///< hidden for lack of room or of contents; saved as shown
    QSet<int> m_shownByHand; ///< never dropped
    ListGrouping m_grouping = ListGrouping::None;
    int m_wantedStripWidth = 0;
    int m_stripWidth = 0;
    bool m_isFamilyRedundant = false;
    bool m_isKeyFitted = true;
    bool m_isSettled = false;
    bool m_isChanging = false; // by us, not by hand
};

} // namespace lockscope
