// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"
#include "tab/windowcontext.h"

#include <QTimer>

class QMenu;

namespace lockscope {

class Connector;
class LockDetailsPanel;
class LockShare;
class PageSubject;
class RecordingKeeper;
class TableControl;
struct SubjectLock;

/// Gives the details the list's selection, and runs the actions that inspect or copy the page's subject. GUI thread.
class DetailsControl final : public QObject {
    Q_OBJECT
public:
    /// All outlive it.
    DetailsControl(const WindowContext& context, const Connector& connector, TableControl& table,
        const RecordingKeeper& recordings);

    // Widgets for the window to place.
    [[nodiscard]] LockDetailsPanel* panel() const { return m_panel; }
    [[nodiscard]] QMenu* copyMenu() const { return m_copyMenu; }

    [[nodiscard]] PageSubject& subject() const { return *m_subject; } ///< owned by the tab

private:
    [[nodiscard]] LockDetailsPanel* makePanel();
    void wireActions();
    void wireCopying();
    void wireSelection();
    void showSelection();
    void showHolder();
    void updateActions();
    void explain(const SubjectLock& shown);
    void openValue(const SubjectLock& shown);
    void copyKeys() const;
    /// Calls `use` with the SubjectLock when the action is triggered.
    template <typename Function> void withLock(ActionId id, Function use);

    const WindowContext m_context;
    TableControl& m_table;
    const RecordingKeeper& m_recordings;
    LockShare* m_share;
    QMenu* m_copyMenu;
    LockDetailsPanel* m_panel;
    PageSubject* m_subject;
    QTimer m_nextSelection;
    SteadyTime m_selectionShownAt {};
    qsizetype m_selectedCount = 0; // at that time
};

} // namespace lockscope
