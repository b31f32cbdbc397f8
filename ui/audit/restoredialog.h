// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditentry.h"
#include "common/widgets/entersafedialog.h"
#include "operations/model/restorerequest.h"

#include <QPointer>

class QCheckBox;
class QLabel;
class QLineEdit;
class QPushButton;

namespace lockscope {

class Deployment;
class EnvironmentStrip;
class MessageStrip;
class SentActs;
class Session;

/// Puts back what one entry has ended: looks first whether the key is free and what would be left of the lease, says
/// so, and asks. An entry of another server may come here, too, but only if the operator says so.
/// Ctrl+Enter confirms, but Enter does not.
class RestoreDialog final : public EnterSafeDialog {
    Q_OBJECT
public:
    /// Once the deployment is gone it can only be closed.
    RestoreDialog(const Session& session, const AuditEntry& entry, QWidget* parent = nullptr);
    [[nodiscard]] MessageStrip* message() const { return m_message; }

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void build(const AuditEntry& entry);
    void look();
    void restore();
    void showPlan(const Result<RestoreResult>& plan);
    void offerElsewhere();
    void showResult(const Result<RestoreResult>& result);
    void updateButtons();
    [[nodiscard]] bool isLaterHolderConfirmed() const;
    [[nodiscard]] RestoreRequest request(bool planOnly) const;

    QPointer<Deployment> m_deployment;
    SentActs& m_sentActs;
    const qint64 m_auditId;
    const QByteArray m_key;
    EnvironmentStrip* m_strip;
    MessageStrip* m_message;
    QCheckBox* m_elsewhere; ///< hidden where it makes no difference
    QLineEdit* m_reason;
    QLabel* m_confirmationHint; ///< hidden without a later holder, like `m_confirmation`
    QLineEdit* m_confirmation;
    QLabel* m_missing;
    QPushButton* m_restore;
    QPushButton* m_close;
    bool m_possible = false;
    bool m_busy = false;
    bool m_finished = false;
};

} // namespace lockscope
