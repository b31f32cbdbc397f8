// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/batchrestoredialog.h"

#include <QObject>
#include <QTimer>

namespace lockscope {

/// The locks that were just force-released, until they have been restored or no longer can be. GUI thread.
class UndoOffer final : public QObject {
    Q_OBJECT
public:
    /// `session` outlives it. `window` is the parent of its dialog.
    UndoOffer(const Session& session, QWidget* window, QObject* parent = nullptr);
    /// Replaces the offer, or adds to it if `selection` is nonzero and the same as in the previous call.
    void offer(const QList<ForceReleaseResult>& results, quint64 selection);
    [[nodiscard]] bool hasLocks() const { return !m_locks.isEmpty(); }
    [[nodiscard]] const QList<RestorableLock>& locks() const { return m_locks; }
    [[nodiscard]] qsizetype restoredCount() const { return m_restoredCount; }
    void withdraw();
    void take(); ///< as a click on Restore does

Q_SIGNALS:
    void changed();
    /// The user wants to restore the only lock. For several locks, the offer opens a dialog itself.
    void taken(qint64 auditId);

private:
    void drop(qint64 auditId);
    void dropRestored(const QList<qint64>& auditIds);
    void checkNext();

    const Session& m_session;
    QWidget* m_window;
    QList<RestorableLock> m_locks;
    qsizetype m_restoredCount = 0; ///< locks that have left this offer because they were restored
    quint64 m_selection = 0;
    bool m_isBatch = false; ///< the audit page has no row for a single lock of it
    QTimer m_check;
    qsizetype m_checked = 0; ///< the locks are checked in turn
};

} // namespace lockscope
