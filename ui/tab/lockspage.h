// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tab/windowcontext.h"
#include "table/lockgrouper.h"
#include "trends/activitypane.h"

#include <QWidget>

class QBoxLayout;
class QButtonGroup;
class QMenu;
class QSplitter;
class QToolButton;

namespace lockscope {

class FilterBar;
class LockTableView;

/// Lays out the Locks page: the toolbar, the answer line, one table, and the details beside it. The table is the list,
/// in one of its three groupings, or Activity. In a narrow window, the toolbar wraps and the details move down, so that
/// the locks keep their main columns. GUI thread.
class LocksPage final : public QWidget {
    Q_OBJECT
public:
    /// The page takes ownership of these widgets.
    struct Parts {
        QWidget* answer;
        FilterBar* filter;
        LockTableView* table;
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
    void showActivity(); ///< opens this page with that view
    void showList(); ///< leaves Activity for the latest grouping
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
    [[nodiscard]] QLayout* buildViewButtons();
    void setView(ListGrouping grouping, bool showsActivity);
    void showView();
    void stepGrouping();
    void serveActivity(ActivityPane::Request request, const LockPlace& group);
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

    const WindowContext m_context;
    const Parts m_parts;
    QBoxLayout* m_toolBar = nullptr;
    QBoxLayout* m_toolButtons = nullptr;
    QToolButton* m_alertButton = nullptr;
    int m_alertTextWidth = 0; // what its text adds to its width
    QSplitter* m_tableAndSide = nullptr;
    QWidget* m_list = nullptr;
    QButtonGroup* m_viewButtons = nullptr;
    QMenu* m_groupingMenu = nullptr;
    ListGrouping m_grouping = ListGrouping::LockGroup;
    bool m_showsActivity = false;
    QWidget* m_details = nullptr;
    bool m_hasLock = false;
};

} // namespace lockscope
