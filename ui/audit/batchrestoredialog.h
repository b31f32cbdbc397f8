// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/restorelistmodel.h"
#include "common/widgets/entersafedialog.h"
#include "deployment/restorebatch.h"

class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;
class QTableView;

namespace lockscope {

class MessageStrip;
class Session;

/// Shows a RestoreBatch, with one reason and one confirmation. Closing the dialog during the restore only stops the
/// batch, so that the operator sees what was restored and can send the rest. GUI thread.
class BatchRestoreDialog final : public EnterSafeDialog {
    Q_OBJECT
public:
    /// `session` has a deployment and outlives the dialog, which closes when the deployment changes.
    BatchRestoreDialog(const Session& session, const QList<RestorableLock>& locks, QWidget* parent);

    [[nodiscard]] bool isFinished() const { return m_batch.step() == RestoreBatch::Step::Done; }
    void done(int result) override;

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void build();
    void buildList();
    void suggestReason();
    void showMessages();
    void refresh();
    [[nodiscard]] QString obstacle() const; ///< why nothing can be sent yet; empty if it can

    const Session& m_session;
    RestoreBatch m_batch;
    RestoreListModel m_model;
    QTableView* m_list;
    MessageStrip* m_unconfirmed;
    MessageStrip* m_laterHolders;
    MessageStrip* m_message;
    QLineEdit* m_reason;
    QLabel* m_obstacle;
    QProgressBar* m_progress;
    QPushButton* m_stop;
    QPushButton* m_restore;
    QPushButton* m_close;
};

} // namespace lockscope
