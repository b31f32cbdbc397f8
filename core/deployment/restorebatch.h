// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/restorerequest.h"

#include <QObject>
#include <QPointer>

namespace lockscope {

class Deployment;

/// An action that the audit log can undo.
struct RestorableLock {
    qint64 auditId = 0;
    QByteArray key;
    bool isTtlChange = false; ///< the action only changed the TTL
    bool isUnconfirmed = false; ///< see isUnconfirmedRelease()
};
/// The entries that may have changed a lock, have saved its value, and have not been restored.
[[nodiscard]] QList<RestorableLock> restorableLocks(const QList<AuditEntry>& entries);
/// The results that the server has confirmed and that can be undone.
[[nodiscard]] QList<RestorableLock> restorableLocks(const QList<ForceReleaseResult>& results);

/// One lock of a RestoreBatch.
struct RestoreItem {
    RestorableLock lock;
    bool isSelected = true;
    bool wasAttempted = false; ///< `result` is that of a restore instead of a check
    std::optional<RestoreResult> result {}; ///< an error has the outcome Refused or OutcomeUnknown

    [[nodiscard]] bool has(RestoreOutcome outcome) const { return result && result->outcome == outcome; }
    [[nodiscard]] bool isSkippedForLaterHolder() const
    {
        return has(RestoreOutcome::Refused) && result->hasLaterHolder;
    }
    /// Whether a restore may succeed, and no earlier attempt can have written anything.
    [[nodiscard]] bool canSend() const;
};

/// Checks and restores many locks for any front end, one part at a time. A lock whose release is unconfirmed is sent
/// only after select(), and one that has had another holder never is. Destroying this object sends nothing more. The
/// deployment's thread.
class RestoreBatch final : public QObject {
    Q_OBJECT
public:
    enum class Step : quint8 { Ready, Checking, Sending, Done };

    /// If `deployment` is destroyed first, the batch stops. `onOtherServer`: see RestoreRequest.
    RestoreBatch(Deployment& deployment, const QList<RestorableLock>& locks, bool onOtherServer = false);

    /// Reads the state of each lock without writing, and then returns to Ready. Ignored while the batch is busy.
    void check();
    void select(qsizetype index, bool isSelected);
    /// Restores the selected locks that can be sent; a later call sends what is left. Ignored while the batch is busy.
    void send(const QString& reason);
    /// Begins no further part. finished() follows when the current part has its results.
    void stop() { m_queue.clear(); }

    [[nodiscard]] Step step() const { return m_step; }
    [[nodiscard]] bool isBusy() const { return m_step == Step::Checking || m_step == Step::Sending; }
    [[nodiscard]] const QList<RestoreItem>& items() const { return m_items; }
    [[nodiscard]] qsizetype count(RestoreOutcome outcome) const;
    [[nodiscard]] qsizetype sendableCount() const; ///< the locks that send() would take
    [[nodiscard]] qsizetype heldBackCount() const; ///< unconfirmed releases that could be sent, but are not selected
    [[nodiscard]] qsizetype remainingCount() const { return m_queue.size() + m_part.size(); } ///< in this step
    [[nodiscard]] QByteArrayList keysBeingRestored() const;
    /// How many locks were restored, may have been restored, and were not sent. Translated.
    [[nodiscard]] QString summary() const;

Q_SIGNALS:
    void changed();
    void restored(const QList<qint64>& auditIds); ///< once for each part
    /// check() or send() has ended. If there is nothing to do, it is emitted from within that call.
    void finished();

private:
    void startPart();
    void fillPart();
    void takeResult(qsizetype index, const Result<RestoreResult>& result);
    void finishPart();

    QPointer<Deployment> m_deployment;
    RestoreRequest m_request;
    QList<RestoreItem> m_items;
    Step m_step = Step::Ready;
    QList<qsizetype> m_queue; // indexes of m_items
    QList<qsizetype> m_part;
    qsizetype m_awaited = 0;
};

} // namespace lockscope
