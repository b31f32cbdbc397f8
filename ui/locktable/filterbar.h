// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/lockfilter.h"

#include <QTimer>
#include <QWidget>

class QHBoxLayout;
class QLabel;
class QLineEdit;
class QMenu;
class QToolButton;

namespace lockscope {

/// The search box above the table, with a count of what it lets through.
class FilterBar final : public QWidget {
    Q_OBJECT
public:
    /// `returnFocusTo` gets the focus when Escape leaves the box; may be null.
    explicit FilterBar(QWidget* returnFocusTo, QWidget* parent = nullptr);

    enum class Picture : quint8 {
        Whole,
        Scanning, ///< a pass is still finding more
        Partial, ///< not whole, and nobody is looking at the moment
    };
    /// How many locks pass, of how many.
    void setCounts(qsizetype shown, qsizetype total, Picture picture);
    /// How many locks the filter hides only because their age is unknown; shown among the remarks.
    void setUnknownAges(quint64 locks);
    /// A new order or filter is being worked out.
    void setArranging(bool arranging);
    [[nodiscard]] QString text() const;
    void setText(const QString& text); ///< in force at once
    void focusSearch();
    /// Not the bar's focus proxy: the bar would be a second Tab stop for the box, and Tab would circle between them.
    [[nodiscard]] QWidget* searchBox() const;
    /// Adds a submenu to the menu of the box, and does not take ownership.
    void addMenu(QMenu* menu);
    /// The same for the saved views; once.
    void setViewsMenu(QMenu* menu);
    /// Places a button that acts on the filter right after the box, and takes ownership of it.
    void addFilterButton(QToolButton* button);
    /// Says how the filter was understood, where a word could mean two things; hidden while all is plain. To be placed
    /// by the window.
    [[nodiscard]] QLabel* remarks() const { return m_remarks; }
    /// Opens that menu, for the keyboard.
    void openViewsMenu();

Q_SIGNALS:
    void downPressed(); ///< in the search field; the filter is current, and the table gets the focus next
    void filterChanged(const lockscope::LockFilter& filter); ///< once typing pauses

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void buildMenu();
    void publish();
    void showCounts();
    bool escape();

    QWidget* m_returnFocusTo;
    QLineEdit* m_edit;
    QLabel* m_counts;
    QLabel* m_remarks;
    QString m_filterRemarks;
    qsizetype m_shown = 0;
    qsizetype m_total = 0;
    Picture m_picture = Picture::Whole;
    bool m_isArranging = false;
    QHBoxLayout* m_row;
    QMenu* m_menu;
    QMenu* m_views = nullptr;
    QTimer m_debounce;
};

} // namespace lockscope
