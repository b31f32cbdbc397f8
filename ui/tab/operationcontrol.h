// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/lockrequest.h"
#include "tab/windowcontext.h"

namespace lockscope {

class ForceReleaseController;
struct ForceReleaseResult;
class HeldLocks;
class LockDetailsPanel;
class OwnLockControl;
class PageSubject;
class ReleaseMessage;
class SuccessWatch;
class TableControl;
class UndoOffer;

/// What the operator does to locks: takes and holds them, ends those of others, puts them back. Leads there from the
/// actions, and says how it went. GUI thread.
class OperationControl final : public QObject {
    Q_OBJECT
public:
    /// All outlive it.
    OperationControl(const WindowContext& context, const PageSubject& subject, HeldLocks& held,
        const TableControl& table, LockDetailsPanel& details);

    // Widgets for the window to place.
    [[nodiscard]] MessageStrip* undoStrip() const { return m_undo; } ///< offers to put back what was force-released

    [[nodiscard]] ForceReleaseController* forceRelease() const { return m_forceRelease; }
    [[nodiscard]] ReleaseMessage& releaseMessage() const { return *m_message; }
    [[nodiscard]] const OwnLockControl& ownLocks() const { return *m_ownLocks; }
    /// Opens the force-release dialog. On production, asks to enable writes first; any other refusal is explained.
    void release(const LockSubject& subject);
    /// Opens the acquire dialog with the key and the database of the subject's first lock, if it has one.
    void acquire(const LockSubject& subject);

private:
    void updateActions();
    void wireReleases();
    void wireUndo();
    void undo(UndoOffer& offer);
    void openRestore(qint64 auditId);
    void noteForced(const QList<ForceReleaseResult>& results, qsizetype first);
    void deselectReleased(const QList<ForceReleaseResult>& results);
    void showSuccess(const QString& text, qint32 database, const QByteArray& key); ///< `text` has %1 for the key
    [[nodiscard]] QWidget* makeAcquireDialog();

    const WindowContext m_context;
    HeldLocks& m_held;
    const TableControl& m_table;
    const PageSubject& m_subject;
    LockDetailsPanel& m_details;
    ForceReleaseController* m_forceRelease;
    OwnLockControl* m_ownLocks;
    MessageStrip* m_undo;
    SuccessWatch* m_success; ///< of the tab's notice
    ReleaseMessage* m_message = nullptr;
    QList<LockRecord> m_alternatives; ///< the selected locks, if the current release takes only one of them
    QMetaObject::Connection m_afterArming;
    std::optional<LockSubject> m_toAcquire; ///< during acquire(); otherwise the dialog starts from m_subject
};

} // namespace lockscope
