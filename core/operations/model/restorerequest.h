// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditentry.h"
#include "operations/model/lockoperation.h"

namespace lockscope {

/// Puts back what an audited act has ended.
struct RestoreRequest {
    qint64 auditId = 0;
    QString reason; ///< empty: one that names the entry
    bool onOtherServer = false; ///< explicit: also where server or database are not those of the entry
    bool planOnly = false; ///< looks, and says what would be done; nothing is written
    qint64 batch = 0; ///< AuditIntent::batch
    /// The operator has typed a confirmation of the later holder, or will be asked for one after this plan. Otherwise,
    /// a lock that is known to have had another holder is Refused.
    bool despiteLaterHolder = false;
};

enum class RestoreOutcome : quint8 {
    Restored,
    Possible, ///< planOnly: nothing is in the way
    KeyExists, ///< somebody has the key; it was left alone
    Expired, ///< the lock would have ended by itself meanwhile
    Refused, ///< the server or the gate said no, or a later holder was not confirmed
    OutcomeUnknown
};
inline constexpr int restoreOutcomeCount = int(RestoreOutcome::OutcomeUnknown) + 1;
/// `restored`, `possible`, `key_exists`, `expired`, `refused`, `outcome_unknown`.
[[nodiscard]] QLatin1StringView restoreOutcomeName(RestoreOutcome outcome);

/// How a restore ended on one of several independent masters.
struct NodeRestore {
    QString node;
    RestoreOutcome outcome = RestoreOutcome::OutcomeUnknown;
    std::optional<Error> error; ///< Refused and OutcomeUnknown
};
/// What the masters' answers come to: a lock is back, or could be, where a quorum of them says so. One server is a
/// quorum of itself. `masters` is the size of the whole group, if `nodes` are only a part of it.
[[nodiscard]] RestoreOutcome restoreVerdict(const QList<NodeRestore>& nodes, qsizetype masters = 0);

struct RestoreResult {
    RestoreOutcome outcome = RestoreOutcome::OutcomeUnknown;
    qint64 auditId = 0; ///< of the act that was to be undone
    qint64 restoreId = 0; ///< of the restore itself; 0: nothing was sent
    QByteArray key;
    QString tokenFingerprint; ///< of the holder that comes back
    QString server; ///< where it comes back to; of a quorum all masters, with commas between
    int database = 0;
    qint64 ttlMs = -1; ///< what it has left; -1 no TTL
    std::optional<Error> error; ///< Refused and OutcomeUnknown
    QList<NodeRestore> nodes; ///< of a quorum: what each master said
    std::optional<LockInspection> afterwards; ///< OutcomeUnknown: what a later look found
    bool isOneHolder = false; ///< one holder is added to the key, and the rest of the key is left as it is
    QString reason {}; ///< that was given for the action to undo
    bool isTtlChange = false; ///< only the TTL is restored; KeyExists then means that the hold has changed or ended
    QString caution {}; ///< Possible, Restored: why the restore may not protect the holder; translated; may be empty
    bool hasLaterHolder = false; ///< a client has held the lock since its release; `caution` or `error` names it
    bool mayBeSecret = false; ///< `tokenFingerprint` must be neither announced nor exported
};
/// What each master of a quorum said to a restore, as the audit log keeps it.
[[nodiscard]] QList<AuditNodeResult> auditNodes(const RestoreResult& result);

} // namespace lockscope
