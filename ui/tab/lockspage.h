// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tab/windowcontext.h"

#include <QWidget>

class QBoxLayout;
class QSplitter;
class QTimer;
class QToolButton;

namespace lockscope {

class FilterBar;
class GroupTrendView;
class ProblemPanel;

/// Lays out the Locks page: the trends, the problems, the lock groups, the toolbar, the table, and the panels around
/// the table. In a narrow window, the toolbar wraps and the details move below the table, so that the table keeps its
/// main columns.
class LocksPage final : public QWidget {
    Q_OBJECT
public:
    /// The page takes ownership of these widgets.
    struct Parts {
        QWidget* trends;
        ProblemPanel* problems;
        GroupTrendView* groupTrends;
        FilterBar* filter;
        QWidget* remarks;
        QWidget* completeness;
        QWidget* table;
        QWidget* details;
        QWidget* holdings;
        QWidget* matches; ///< of the search, besides the table's rows
    };
    LocksPage(const WindowContext& context, const Parts& parts);

    /// The details are visible only while there is a lock to show.
    void setHasLock(bool hasLock);
    [[nodiscard]] QSize minimumSizeHint() const override;

Q_SIGNALS:
    void detailsClosed(); ///< by the panel's button

protected:
    bool event(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    [[nodiscard]] QLayout* buildToolBar(const Parts& parts);
    [[nodiscard]] QWidget* buildPanel(ActionId id, QWidget* content);
    void buildAlertButton(FilterBar& filter);
    void buildSplitters(const Parts& parts);
    void restorePanels();
    void savePanels();
    void showPanels();
    void adaptToWidth();
    void sizeMonitor();

    const WindowContext m_context;
    QBoxLayout* m_toolBar = nullptr;
    QToolButton* m_alertButton = nullptr;
    int m_alertTextWidth = 0; // what its text adds to its width
    QSplitter* m_tableAndSide = nullptr;
    QSplitter* m_side = nullptr; // details and own locks
    QWidget* m_details = nullptr;
    QWidget* m_holdings = nullptr;
    QWidget* m_trends;
    ProblemPanel* m_problems;
    GroupTrendView* m_groupTrends;
    QTimer* m_resize; // repeats sizeMonitor() while the pointer keeps the table in place
    bool m_hasLock = false;
};

} // namespace lockscope
