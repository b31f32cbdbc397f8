// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/assessment.h"
#include "assessment/results/problemstate.h"
#include "audit/auditentry.h"
#include "families/model/lockfamily.h"
#include "locks/holdend.h"
#include "locks/status/serverlineage.h"

namespace lockscope {

/// One hold that was part of an incident.
struct IncidentHold {
    QByteArray key;
    QString family {};
    QString fingerprint {}; ///< tokenFingerprint(); empty if the lock has no token
    QList<OwnerHint> owner {};
    std::optional<TracedClient> client {}; ///< if a trace or CLIENT LIST identified the holder
    TraceCertainty clientCertainty = TraceCertainty::Probable;
    HoldEnd ending = HoldEnd::StillHeld;
    qint64 endedMs = 0; ///< wall clock; 0 if no end was observed
    QString forcedBy {}; ///< `user@host` of a force-release
    qint64 seenMs = 0; ///< wall clock; when the hold was last part of the problem. 0: as the incident
    qint64 deadlineMs = 0; ///< as of `seenMs`; -1 without a TTL, 0 if unknown
};

/// A problem from its start to its end. A value without tokens or translated text. Times are wall clock.
struct RecordedIncident {
    /// Of `keys`, `holds` and `waiterClients`, so many are stored.
    static constexpr qsizetype mostNamed = 20;
    /// An open incident of abandoned locks keeps more holds, because a later process can only recognize those.
    static constexpr qsizetype mostAbandonedHolds = 500;

    // These four describe the incident at its worst.
    ProblemKind kind = ProblemKind::Blocking;
    QString rule; ///< ruleName()
    TraceSeverity severity = TraceSeverity::Warning;
    TraceCertainty certainty = TraceCertainty::Probable;
    Liveness liveness = Liveness::Unknown; ///< as last seen
    bool isStopEarly = false; ///< isEarlyStop(), as last seen

    QList<ServerIdentity> servers;
    ServerOrigin origin = ServerOrigin::ThisServer; ///< of `servers`, as its reader has found; not stored
    qint32 database = 0;
    QByteArrayList keys;
    qint64 keyCount = 0; ///< the most at one time
    QList<IncidentHold> holds; ///< the worst first; empty if the problem was not about current holds
    qint32 waiters = -1; ///< the most at one time; -1: unknown
    qint32 waiting = -1; ///< likewise, of those that were known to wait
    bool isWaiterCountExact = true;
    bool wasContended = false; ///< clients waited, even if their number is unknown
    bool isUnconfirmed = false; ///< isBlockingUnconfirmed() was true whenever clients waited
    QList<TracedClient> waiterClients;
    ClosedConnections closed {}; ///< as last known
    LossCause loss = LossCause::None; ///< if the server dropped the locks
    QStringList alerts; ///< the names of the alert rules that fired for it
    bool isAlertOnly = false; ///< no rule of a diagnosis has agreed; only an alert stands for the incident
    ExpiryRecord expiries {}; ///< of a short lease
    qint64 heldMs = -1; ///< without a handover; a lower bound. -1: does not apply

    qint64 startedMs = 0; ///< the problem began no later than this
    qint64 aliveMs = 0; ///< the last sign of life of a holder that was already reported as blocking; 0 if none
    qint64 lastSeenMs = 0;
    qint64 endedMs = 0; ///< 0 if no end was observed
    qint64 clockSetByMs = 0; ///< during the incident. Its times include this change, but earlier actions do not
    HoldEnd ending = HoldEnd::StillHeld;
    Resolution resolution = Resolution::HoldEnded; ///< only with `endedMs`
    LockStory story {}; ///< at most mostStoredStoryEvents; empty for old incidents
    bool isFromDiagnosis = false; ///< read from the evidence of an earlier command instead of a recorder; not stored
    QList<AuditEntry> actions; ///< oldest first; read from the audit log, and not stored
};

} // namespace lockscope
