// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tab/windowcontext.h"
#include "table/lockgrouper.h"

#include <QWidget>

class QBoxLayout;
class QMenu;
class QSplitter;
class QTableView;
class QToolButton;

namespace lockscope {

class ActivityPane;
class ActivitySplitter;
class FilterBar;

/// Lays out the Locks page: the toolbar, the answer line, the list, and the panels beside them. In a narrow window, the
/// toolbar omits the trends and then wraps, and the details move down, so that the locks keep their main columns.
class LocksPage final : public QWidget {
    Q_OBJECT
public:
    /// The page takes ownership of these widgets.
    struct Parts {
        QWidget* answer;
        FilterBar* filter;
        QWidget* trends;
        QTableView* table;
        QWidget* details;
        QWidget* verdict; ///< the heading of the details
        QWidget* holderHint;
        QWidget* possibleLocks;
        QWidget* matches; ///< where the search has looked
        QMenu* rowMenu; ///< of the selected row; not owned
        QAction* normalAction; ///< not owned
        ActivityPane* activity;
    };
    LocksPage(const WindowContext& context, const Parts& parts);

    /// The details are visible only while there is a lock to show.
    void setHasLock(bool hasLock);
    /// Opens this page, with the Activity pane in the place of the list.
    void expandActivity();
    void showList(); ///< ends expandActivity()
    [[nodiscard]] ListGrouping grouping() const { return m_grouping; }
    [[nodiscard]] QMenu* groupingMenu() const { return m_groupingMenu; } ///< owned by the page
    [[nodiscard]] QSize minimumSizeHint() const override;

Q_SIGNALS:
    void detailsClosed(); ///< by the panel's button
    void listHidden(); ///< clear the selection, so that no command acts on a lock that is not shown
    void groupingChanged(lockscope::ListGrouping grouping);

protected:
    bool event(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    [[nodiscard]] QLayout* buildToolBar();
    void buildGrouping();
    void setGrouping(ListGrouping grouping);
    [[nodiscard]] QWidget* buildDetails();
    [[nodiscard]] QWidget* buildNormalButton(QWidget* panel);
    void buildAlertButton(FilterBar& filter);
    void buildSplitters();
    void wireActivity();
    void restorePanels();
    void savePanels();
    void showPanels();
    void adaptToWidth();
    void adaptToolBar(bool isNarrow);
    void showGrouping();

    const WindowContext m_context;
    const Parts m_parts;
    QBoxLayout* m_toolBar = nullptr;
    QBoxLayout* m_toolButtons = nullptr;
    QToolButton* m_alertButton = nullptr;
    int m_alertTextWidth = 0; // what its text adds to its width
    QSplitter* m_tableAndSide = nullptr;
    ActivitySplitter* m_listAndActivity = nullptr;
    QMenu* m_groupingMenu = nullptr;
    ListGrouping m_grouping = ListGrouping::None;
    ListGrouping m_lastGrouping = ListGrouping::LockGroup; // what the shortcut turns on
    QWidget* m_details = nullptr;
    bool m_hasLock = false;
};

} // namespace lockscope
