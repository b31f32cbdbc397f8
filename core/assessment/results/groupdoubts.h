// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/errortrend.h"
#include "assessment/problemreport.h"
#include "assessment/results/nestedholds.h"
#include "locks/status/stalledjob.h"

// The heuristics behind leads. A wrong guess here costs a line of text, and never raises an alert. Pure functions, for
// any thread.

namespace lockscope {

/// Everything that is known about one group. The pointers may be null, and are valid while its result is computed.
struct GroupCase {
    GroupSummary summary {};
    const LockAccount::Totals* watched = nullptr;
    const RememberedGroup* remembered = nullptr;
    std::vector<const LockRecord*> holds {};
    std::vector<const TracedLock*> tracedLocks {};
    std::vector<const TracedLock*> stalledKeys {}; ///< see TraceReport
    std::vector<const PossibleLock*> possible {};
    const RememberedLead* earlierLead = nullptr;
    const UnmatchedDeletes* deletes = nullptr;
    std::vector<const StalledJob*> stalledJobs {};
    QList<NestedHolds::EarlyRelease> earlyReleases {};
    QList<QByteArray> warnedKeys {}; ///< that a warning names
    bool hasRecentWarning = false; ///< false: the warnings are hazards, or were over before the observation began
    bool areExpiriesReported = false; ///< by a warning
    QList<QByteArray> remarkedKeys {}; ///< that an `info` problem names, unless the group's role explains it
    const Problem* standbys = nullptr; ///< the first with Problem::isOnlyOfStandbys
    QList<QByteArray> standbyKeys {}; ///< that such problems name
};

struct GroupDoubt {
    Lead lead {};
    QList<QByteArray> keys {}; ///< the first is the one that the lead's values describe
};

/// The strongest reason for doubt, or nothing. `report` supplies the time and the length of the observation. `errors`
/// are error replies that the server cannot attribute to a key; their count may be 0.
[[nodiscard]] std::optional<GroupDoubt> doubtAbout(
    const GroupCase& group, const ProblemReport& report, const ErrorTrend::Failure& errors);
/// Whether a hold of the group was released, or a holder renews its lock and waiting clients could have been seen.
[[nodiscard]] bool isSeenWorking(const GroupCase& group, const ProblemReport& report);

} // namespace lockscope
