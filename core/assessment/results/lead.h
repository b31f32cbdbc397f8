// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/closedconnections.h"
#include "locks/evidence/shownhold.h"

#include <QByteArray>
#include <QString>

// The result of a lock group, and the evidence of a lead. Values without text, for any thread.

namespace lockscope {

/// In the order of a report.
enum class GroupResult : quint8 {
    Problem, ///< a warning or worse names one of the group's keys, or their pool
    Unverified, ///< there is a reason for doubt; the group is a lead
    Working, ///< its holds ended by release, or its holder renews
    Expected, ///< its holds are young, or its role explains them
};
/// `problem`, `unverified`, `working`, `expected`
[[nodiscard]] QLatin1StringView groupResultName(GroupResult result);

/// What was seen, the strongest evidence first. Several causes share one reason.
enum class LeadCause : quint8 {
    RejectedAttempts,
    ErrorReplies,
    WaitedWhileFree,
    RefusedWhileFree,
    GaveUp,
    Expiries,
    StrayReleases,
    ReleasedEarly,
    NeverAcquired,
    JobFailed,
    JobUnlocked,
    JobRepeated,
    JobUnclaimed,
    JobMissing,
    Overdue,
    RenewalOverdue,
    RefusingHold,
    NobodyServed,
    SilentHold,
    PossibleLock,
    ManySilentHolds,
    RenewedBeyondPeers,
    WaitersUnseen,
    Standbys,
    Remark,
};
/// `failing`, `unserved`, `unbalanced`, `job_record`, `stopped`, `open_hold`, `remark`: the JSON field `reason`.
[[nodiscard]] QLatin1StringView leadReasonName(LeadCause cause);
/// Whether the lead is about holds that have not ended.
[[nodiscard]] inline bool isAboutOpenHolds(LeadCause cause)
{
    return cause >= LeadCause::RenewalOverdue && cause != LeadCause::Remark;
}
/// Whether the lead is about events, which a later observation cannot see again.
[[nodiscard]] inline bool isAboutPastEvents(LeadCause cause) { return cause <= LeadCause::NeverAcquired; }

/// Why a group could not be verified. Each cause sets only the values that its text needs.
struct Lead {
    LeadCause cause = LeadCause::Remark;
    qint64 count = 0; ///< occurrences, or open holds; a lower bound
    /// Expiries: the holds that ended. ErrorReplies: the holds that expired. Open holds: the refusals of the first.
    qint64 total = 0;
    qint64 durationMs = 0; ///< the longest wait, the age of the first hold, or the time without an acquisition
    qint64 usualMs = 0; ///< the usual hold or period, or the TTL of expired holds or of a sleep; 0: unknown
    qint64 ttlMs = -1; ///< what remains for the first hold; -1: no TTL
    qint64 lastMs = 0; ///< the latest occurrence, by the wall clock; 0: unknown
    QByteArray errorCode {}; ///< of the failed commands; for Expiries, of errors that may be unrelated
    QString name {}; ///< of the job, of the hash field, or of the inner lock; ready for display; may be empty
    QString setting {}; ///< the library's own setting that concerns the cause; may be empty
    qint64 diagnosedMs = 0; ///< the end of the earlier diagnosis that found it, by the wall clock; 0: this one did
    bool lacksPermits = false; ///< WaitedWhileFree: each of the keys is a semaphore without permits, and so is not free
    bool isAgeProven = true; ///< open holds: false if `durationMs` may be too high
    bool isOfCrowd = false; ///< PossibleLock: the key stands for many with similar names
    HoldFault holdFault = HoldFault::None; ///< Expiries: of the traced hold that is shown
    bool isPooled = false; ///< Expiries: the lead of a similar name counts these too
    /// RenewalOverdue: the group's renewal period, if only the TTL shows the stop; `lastMs` is then the last renewal.
    qint64 inferredPeriodMs = 0;
    ClosedConnections closed {}; ///< open holds: see closedConnectionsOf()
    // joinStoppedGroups() sets these three.
    qint64 commonStopMs = 0; ///< when this group stopped together with others, by the wall clock; 0: it did not
    qint64 stoppedGroups = 0; ///< their number, in the one lead that stands for all of them; else 0
    QString otherStopped {}; ///< the names of a few of the others, ready for display

    /// Whether the lead of another group stands for this one.
    [[nodiscard]] bool isRepresentedByAnother() const { return isPooled || (commonStopMs != 0 && stoppedGroups == 0); }
};

} // namespace lockscope
