// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/widgets/entersafedialog.h"
#include "operations/model/restorerequest.h"

#include <QSet>

class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;
class QTreeWidget;

namespace lockscope {

class MessageStrip;
class Session;

/// A force-release that the audit log can undo.
struct RestorableLock {
    qint64 auditId = 0;
    QByteArray key;
    bool isTtlChange = false; ///< the action only changed the TTL
};

/// Restores several force-released locks with one reason and one confirmation. It first checks each lock without
/// writing, then restores those whose keys are free, several at a time. Stop and Close send nothing more. GUI thread.
class BatchRestoreDialog final : public EnterSafeDialog {
    Q_OBJECT
public:
    /// `session` has a deployment and outlives the dialog, which closes when the deployment changes.
    BatchRestoreDialog(const Session& session, const QList<RestorableLock>& locks, QWidget* parent);

    [[nodiscard]] bool isFinished() const { return m_step == Step::Done; }
    void done(int result) override;

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    enum class Step : quint8 { Checking, Deciding, Sending, Done };

    void build();
    void begin(Step step);
    void proceed();
    void send(qsizetype index);
    void finish();
    void showResult(qsizetype index, const Result<RestoreResult>& result);
    void refresh();
    [[nodiscard]] QString obstacle() const; ///< why nothing can be sent yet; empty if it can

    const Session& m_session;
    const QList<RestorableLock> m_locks;
    QList<RestoreOutcome> m_outcomes; ///< of the check, and later of the restore
    Step m_step = Step::Checking;
    qsizetype m_next = 0; ///< the first lock that this step has not begun
    QSet<QByteArray> m_inFlight; ///< keys; the holders of one lock are restored in their order
    const qint64 m_batch = newAuditBatch();
    bool m_isStopped = false;
    QTreeWidget* m_list;
    MessageStrip* m_message;
    QLineEdit* m_reason;
    QLabel* m_obstacle;
    QProgressBar* m_progress;
    QPushButton* m_stop;
    QPushButton* m_restore;
    QPushButton* m_close;
};

} // namespace lockscope
