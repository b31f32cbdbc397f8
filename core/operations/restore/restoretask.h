// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/async/completion.h"
#include "operations/execute/lockwriter.h"
#include "operations/inspect/savedholder.h"
#include "operations/model/actcontext.h"
#include "operations/model/restorerequest.h"
#include "operations/restore/formerservers.h"
#include "operations/restore/savedttl.h"
#include "operations/restore/sharedrestoresteps.h"

#include <functional>

namespace lockscope {

/// Undoes one audited act: Comparing → Looking → Recording → Sending → Completing → Done. Refuses what would
/// not be an undoing: another deployment, a key that somebody has, a lease that has ended meanwhile, an act that ended
/// nothing. Nothing is sent before the audit log has the intent on disk. Deletes itself when done.
class RestoreTask final : public QObject {
    Q_OBJECT
public:
    struct Target {
        LockLocation place;
        ActContext here; ///< the same for the log
        FormerServers servers; ///< the one master that has the place, or all of a quorum
    };
    /// `writer` and `steps` outlive it.
    RestoreTask(LockWriter& writer, SharedRestoreSteps& steps, Target target, const RestoreRequest& request,
        AuditOldValue old, Completion<RestoreResult> answer, QObject* parent);
    void start();

Q_SIGNALS:
    void restored(const QByteArray& key);
    void keyTouched(const QByteArray& key, const lockscope::LockLocation& place);
    void finished();

private:
    using Send = std::function<void(Connection&, UniqueFunction<void(RestoreOutcome, std::optional<Error>)>)>;

    void onCompared(bool isOurs);
    void findLaterHolders();
    void takeLaterHolders(const LaterHolders& observed);
    void limitToReleasedMasters();
    void look();
    void lookAt(Connection& master, HolderRestoreHandler handler);
    void onLook();
    void record(qint64 ttlMs);
    void claim(qint64 intentId);
    void send(qint64 intentId);
    void onSent();
    /// Calls `send` for each master of the lock, and then `next`.
    void askAll(const Send& send, void (RestoreTask::*next)());
    void ask(qsizetype node, const Send& send, LockTarget& target, LockRouter::Handler<NodeRestore> replied) const;
    void takeReply(qsizetype node, const Result<NodeRestore>& reply, const WriteCheck& check);
    [[nodiscard]] bool isRestoredIn(const LockInspection& seen) const;
    [[nodiscard]] bool mayBeOtherHold(const LockInspection& seen) const;
    void rollBack(qsizetype node);
    void onRolledBack(qsizetype node, const Status& released);
    void lookAfterwards();
    void complete();
    void finish(Result<RestoreResult> result);
    [[nodiscard]] QString reason() const;
    [[nodiscard]] Announcement announcement() const;
    [[nodiscard]] QString caution() const;
    [[nodiscard]] Status checkEntry() const;
    [[nodiscard]] Error notReached() const;
    /// What is left of the TTL, less the time that an answer takes; 0: nothing.
    [[nodiscard]] qint64 remaining() const;

    LockWriter& m_writer;
    LockRouter& m_router;
    SharedRestoreSteps& m_steps;
    Target m_target;
    const RestoreRequest m_request;
    const AuditOldValue m_old;
    const std::optional<SavedHolder> m_holder; ///< if the entry saved one holder instead of the whole key
    const std::optional<SavedTtl> m_ttlChange; ///< if the entry changed a TTL
    const QByteArray m_excludingKey; ///< LockFamily::excludingKey(); must not exist
    Completion<RestoreResult> m_answer;
    RestoreResult m_result;
    QString m_laterHolderCaution;
    bool m_hasUnconfirmedMaster = false; // the restore writes to a master whose outcome of the release is unknown
    qsizetype m_awaited = 0;
    qint64 m_roundTripMs = 0;
};

} // namespace lockscope
