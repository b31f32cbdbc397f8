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
class RecordingKeeper;
class TableControl;

/// Gives the details the list's selection. Looks their lock up, leads to its value and its holder, and copies what is
/// asked for. GUI thread.
class DetailsControl final : public QObject {
    Q_OBJECT
public:
    /// All outlive it.
    DetailsControl(const WindowContext& context, const Connector& connector, TableControl& table,
        const RecordingKeeper& recordings);

    // Widgets for the window to place.
    [[nodiscard]] LockDetailsPanel* panel() const { return m_panel; }
    [[nodiscard]] QMenu* copyMenu() const { return m_copyMenu; }

private:
    [[nodiscard]] LockDetailsPanel* makePanel();
    void wireActions();
    void wireCopying();
    void wireSelection();
    void showSelection();
    void updateActions();
    void explain(const LockRecord& record);
    void openValue();
    /// `text` gets the shown lock: it is on screen, tokens included, even where its row has just gone.
    template <typename Function> void withLock(ActionId id, Function text);

    const WindowContext m_context;
    TableControl& m_table;
    const RecordingKeeper& m_recordings;
    LockShare* m_share;
    QMenu* m_copyMenu;
    LockDetailsPanel* m_panel;
    QTimer m_nextSelection;
    SteadyTime m_selectionShownAt {};
    qsizetype m_selectedCount = 0; // at that time
};

} // namespace lockscope
