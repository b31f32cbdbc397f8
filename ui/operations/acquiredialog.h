// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/heldlocks.h"

#include <QDialog>
#include <QElapsedTimer>
#include <QPointer>

class QCheckBox;
class QComboBox;
class QLabel;
class QLineEdit;
class QProgressBar;
class QPushButton;

namespace lockscope {

class DurationEdit;
class KeyField;
class ListedLocks;
class LockTableModel;
class MessageStrip;

/// Takes locks: on one server by SET NX PX, on several independent ones as a Redlock; with or without a fencing token;
/// waiting for the holder where wanted. Closes on success, unless there is a warning; the lock then belongs to
/// HeldLocks.
class AcquireDialog final : public QDialog {
    Q_OBJECT
public:
    /// What it begins with.
    struct Start {
        QByteArray key;
        QList<qint32> databases {}; ///< to choose from; none: that of the URI
        qint32 database = -1; ///< the first choice, if it is among them
        std::optional<SeenHold> hold {}; ///< of the selected row; evidence while the key and database are unchanged
        const LockTableModel* list
            = nullptr; ///< completes keys and knows their libraries; outlives the dialog, or is null
    };
    /// `locks` outlives it.
    AcquireDialog(Deployment* deployment, HeldLocks* locks, const Start& start, QWidget* parent = nullptr);

    /// While it waits for a lock the wait is cancelled and the dialog hides: a grant that still comes is given back at
    /// once, and then it goes. It returns instead if that release is unconfirmed.
    void reject() override;

Q_SIGNALS:
    void acquired(quint64 heldLock); ///< while the dialog is still open

private:
    void build(const Start& start);
    void buildForm(const Start& start);
    [[nodiscard]] QWidget* buildReason();
    void acquire();
    void take(const QByteArray& key);
    [[nodiscard]] LockLocation place() const;
    void stopWaiting();
    void giveBack(const Result<AcquireGrant>& grant);
    void closeAbandoned(const Error& error);
    void showAnswer(const Result<AcquireGrant>& grant);
    [[nodiscard]] QString adviceAfterRefusal(const Error& error) const;
    void showProgress();
    void growToFit();
    void setBusy(bool busy);
    void updateButtons();

    QPointer<Deployment> m_deployment;
    HeldLocks* m_locks;
    const Start m_start;
    const ListedLocks* m_listed; // null without a list
    bool m_busy = false;
    bool m_canWait = true; // false if a wait for the selected hold would be refused
    bool m_isAbandoned = false; // closed while waiting
    QElapsedTimer m_since; // the request was sent
    KeyField* m_key;
    QComboBox* m_database;
    QComboBox* m_family;
    DurationEdit* m_ttl;
    DurationEdit* m_wait;
    QLineEdit* m_reason;
    QCheckBox* m_fence;
    QCheckBox* m_renew;
    QWidget* m_waiting;
    QProgressBar* m_progress;
    QLabel* m_waited;
    QPushButton* m_stop;
    MessageStrip* m_message;
    QPushButton* m_acquire;
    QPushButton* m_close;
    QTimer* m_tick;
};

} // namespace lockscope
