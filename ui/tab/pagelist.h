// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/actionregistry.h"

#include <QPointer>

#include <functional>
#include <map>

class QStackedWidget;

namespace lockscope {

/// Shows `page` and returns the focus to where it last was on that page, unless the user is moving through a tab bar.
void switchStack(QStackedWidget& stack, QWidget* page);

/// Everything that an action can open in a tab: the pages, of which one is visible at a time, the panels of the Locks
/// page, and dialogs. The Locks page has the id ActionId::FocusTable. GUI thread.
class PageList final : public QObject {
    Q_OBJECT
public:
    /// Creates a page or a dialog. A dialog's maker may return null.
    using Maker = std::function<QWidget*()>;

    PageList(const ActionRegistry& registry, QWidget* tab);
    ~PageList() override; ///< deletes the dialogs and the pages that a Maker created

    /// Shows the current page; for the tab to place.
    [[nodiscard]] QStackedWidget* stack() const { return m_stack; }
    void setLocksPage(QWidget* page);
    /// The page is created when it is first opened. If the page closes itself, the Locks page appears.
    void addPage(ActionId id, Maker make);
    /// A panel of the Locks page, which is visible while the action is checked.
    void addPanel(ActionId id, QWidget* content);
    /// The dialog is created when it is first opened, and again if it has deleted itself since.
    void addWindow(ActionId id, Maker make);

    /// Shows the page, panel or dialog and returns it. Null: there is none to show.
    QWidget* open(ActionId id);
    /// Null until the page has been opened.
    [[nodiscard]] QWidget* page(ActionId id) const;
    /// Closes a page as Esc would, which stops its work. Does nothing for other ids.
    void closePage(ActionId id);
    [[nodiscard]] ActionId current() const { return m_current; }

Q_SIGNALS:
    void currentChanged(lockscope::ActionId page);
    void pageCreated(QWidget* page);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Entry {
        Maker make;
        QPointer<QWidget> widget {};
        QWidget* host = nullptr; ///< of a page: its widget in the stack
        bool endsWhenClosed = false; ///< of a dialog
    };
    QWidget* openPage(ActionId id);
    QWidget* openWindow(ActionId id);

    const ActionRegistry& m_registry;
    QStackedWidget* m_stack;
    ActionId m_current = ActionId::FocusTable;
    std::map<ActionId, Entry> m_pages;
    std::map<ActionId, QWidget*> m_panels;
    std::map<ActionId, Entry> m_windows;
};

} // namespace lockscope
