// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tab/windowcontext.h"

#include <QWidget>

class QBoxLayout;
class QMenu;
class QSplitter;
class QToolButton;

namespace lockscope {

class FilterBar;
class LockTree;

/// Lays out the Locks page: the toolbar, the totals, the tree or the table, and the panels beside them. In a narrow
/// window, the toolbar wraps and the details move down, so that the locks keep their main columns.
class LocksPage final : public QWidget {
    Q_OBJECT
public:
    /// The page takes ownership of these widgets.
    struct Parts {
        QWidget* problems;
        FilterBar* filter;
        QWidget* completeness;
        LockTree* tree;
        QWidget* table;
        QWidget* details;
        QWidget* holdings;
        QWidget* matches; ///< of the search, besides the table's rows
        QMenu* rowMenu; ///< of the tree's selected row; not owned
    };
    LocksPage(const WindowContext& context, const Parts& parts);

    /// The details are visible only while there is a lock to show.
    void setHasLock(bool hasLock);
    void showTable(); ///< until the user switches to the tree; the stored choice stays
    [[nodiscard]] QSize minimumSizeHint() const override;

Q_SIGNALS:
    void detailsClosed(); ///< by the panel's button
    void viewChanged(); ///< between the tree and the table

protected:
    bool event(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    [[nodiscard]] QLayout* buildToolBar();
    [[nodiscard]] QLayout* buildViewSwitch();
    [[nodiscard]] QWidget* buildPanel(ActionId id, QWidget* content);
    void buildAlertButton(FilterBar& filter);
    void buildSplitters();
    void restorePanels();
    void savePanels();
    void showPanels();
    void adaptToWidth();
    void showTree();
    void showView();
    void colorButtons();

    const WindowContext m_context;
    const Parts m_parts;
    QBoxLayout* m_toolBar = nullptr;
    QToolButton* m_alertButton = nullptr;
    int m_alertTextWidth = 0; // what its text adds to its width
    QSplitter* m_tableAndSide = nullptr;
    QSplitter* m_side = nullptr; // details and own locks
    QWidget* m_details = nullptr;
    QWidget* m_holdings = nullptr;
    QToolButton* m_treeButton = nullptr;
    QToolButton* m_tableButton = nullptr;
    QToolButton* m_releaseButton = nullptr;
    QToolButton* m_rowActions = nullptr;
    bool m_isFiltered = false;
    bool m_isTableWanted = false;
    bool m_hasLock = false;
};

} // namespace lockscope
