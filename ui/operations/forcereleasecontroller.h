// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/session.h"
#include "deployment/lockrelease.h"
#include "operations/forcereleasedialog.h"
#include "operations/release/releaseselection.h"

class QWidget;

namespace lockscope {

/// The one path of a force-release in the window: toolbar, context menu and keyboard all end in open(). Keeps each
/// LockRelease until everything about it is known, also when its dialog was closed before.
class ForceReleaseController final : public QObject {
    Q_OBJECT
public:
    /// `window`: parent of the dialogs. The session outlives it.
    ForceReleaseController(const Session& session, QWidget* window);

    /// Why nothing can be released at this moment, for people; empty when it can.
    [[nodiscard]] QString refusal() const;
    /// The locks as on screen, tokens included. Does nothing for an empty list or when there is a refusal.
    /// Of a lock with several holders, those that `filter` matches are selected. An age condition in `filter` must be
    /// proven. The dialog proposes `reason`.
    void open(const QList<LockRecord>& locks, const LockFilter& filter = {}, const QString& reason = {});
    [[nodiscard]] ForceReleaseDialog* dialog() const { return m_dialog; }
    void showReport(); ///< opens the dialog of the latest closedAfterRelease() or closedAfterBatch() again

Q_SIGNALS:
    /// One lock was released with no warning or further step, so its dialog has closed.
    void closedAfterRelease(const lockscope::ForceReleaseResult& result);
    /// The same for a selection of several locks. `released` counts those of all its batches.
    void closedAfterBatch(qsizetype released);
    /// The result of one lock has changed since, usually because the next holder is known. Of several locks, only a
    /// result that has come into doubt is reported.
    void followed(const lockscope::ForceReleaseResult& result);
    void refusalChanged(const QString& refusal);
    /// A release was answered, whoever looks at it. All batches of one selection have the same nonzero `selection`.
    void finished(const QList<lockscope::ForceReleaseResult>& results, quint64 selection = 0);
    /// A release ended after its dialog was closed.
    void finishedUnattended(const QList<lockscope::ForceReleaseResult>& results);
    /// `locks`: their keys, for people.
    void failedUnattended(const lockscope::Error& error, const QString& locks);

private:
    void select(QList<LockRecord> locks, const LockFilter& filter);
    /// `geometry`: of the previous batch's dialog; null for the first batch.
    void openBatch(const ForceReleaseDialog::Entries& entries, const QRect& geometry = {});
    void switchTo(const LockRecord& lock);
    void listen(LockRelease* release, const QPointer<ForceReleaseDialog>& dialog);
    void closeAfterRelease(const LockRelease& release, ForceReleaseDialog* dialog);
    void followClosedBatch(const LockRelease& release);
    void rememberTakenOver(const QList<ForceReleaseResult>& results);
    void updateRefusal();

    const Session& m_session;
    QWidget* m_window;
    QPointer<ForceReleaseDialog> m_dialog;
    QPointer<ForceReleaseDialog> m_report; ///< closed by itself, and kept for showReport()
    ReleaseSelection m_selection; ///< of the locks that open() was given, with the tokens that were on screen then
    QByteArray m_draftKey; ///< the first key of the dialog that was last canceled before it sent anything
    QString m_draftReason; ///< what had been typed there
    quint64 m_selectionNumber = 0;
    qsizetype m_releasedCount = 0; ///< of the selection
    TakenOverLocks m_taken; // in this connection
    QString m_refusal;
};

} // namespace lockscope
