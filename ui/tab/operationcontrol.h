// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"
#include "tab/windowcontext.h"

namespace lockscope {

class ForceReleaseController;
class HeldLocks;
class HoldingsPanel;
class LockDetailsPanel;
class TableControl;

/// What the operator does to locks: takes and holds them, ends those of others, puts them back. Leads there from the
/// actions, and says how it went. GUI thread.
class OperationControl final : public QObject {
    Q_OBJECT
public:
    /// All outlive it.
    OperationControl(
        const WindowContext& context, HeldLocks& held, const TableControl& table, const LockDetailsPanel& details);

    // Widgets for the window to place.
    [[nodiscard]] HoldingsPanel* holdings() const { return m_holdings; }
    [[nodiscard]] MessageStrip* undoStrip() const { return m_undo; } ///< offers to put back what was force-released

    [[nodiscard]] ForceReleaseController* forceRelease() const { return m_forceRelease; }
    /// Opens the force-release dialog. On production, asks to enable writes first; any other refusal is explained.
    void release(const QList<LockRecord>& locks);

private:
    void wireHoldings();
    void wireReleases();
    void wireUndo();
    void updateActions();
    void showLoss(quint64 heldLock);
    [[nodiscard]] QWidget* makeAcquireDialog();
    [[nodiscard]] QList<LockRecord> chosenLocks() const;

    const WindowContext m_context;
    HeldLocks& m_held;
    const TableControl& m_table;
    const LockDetailsPanel& m_details;
    ForceReleaseController* m_forceRelease;
    HoldingsPanel* m_holdings;
    MessageStrip* m_undo;
    QMetaObject::Connection m_afterArming;
};

} // namespace lockscope
