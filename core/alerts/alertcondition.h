// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertrules.h"
#include "assessment/assessment.h"
#include "assessment/holdidentity.h"
#include "assessment/suspicions.h"

namespace lockscope {

/// Whether a rule is about each lock by itself, and its record tells all: not of those that events tell, and of those
/// that count locks.
[[nodiscard]] bool isToldByRecord(AlertCondition condition);
[[nodiscard]] bool countsLocks(AlertCondition condition);

/// The suspicion that a condition builds on. A rule never fires for a lock that the table does not mark with it.
[[nodiscard]] std::optional<SuspicionKind> suspicionOf(AlertCondition condition);

/// Whether filter and condition hold for this lock now. Only for what isToldByRecord().
[[nodiscard]] bool holdsFor(const AlertRule& rule, const LockRecord& record, SteadyTime now);

/// Whether a rule that has applied to this hold still applies although holdsFor() is false. Subscribed waiters retry so
/// rarely that their polling comes and goes, but the library's queue shows that they still wait.
[[nodiscard]] bool continuesFor(const AlertRule& rule, const LockRecord& record, SteadyTime now);

/// Also where one record has the fingerprint in place of the token, as what is remembered from before a restart.
[[nodiscard]] bool hasSameHolder(const LockRecord& before, const LockRecord& now);
/// A record with what was known of the same holder before: a watch that begins anew does not know how long it holds,
/// how it renewed, who waits for it and whose connection it was. What the record itself tells counts more.
[[nodiscard]] SharedLock withEarlierKnowledge(const SharedLock& record, const LockRecord& before, bool isPresumed);
/// Whether `now` shows the hold that another watch knew as `before`. CannotTell: the hold may have continued.
[[nodiscard]] Sameness compareWithEarlier(const LockRecord& before, const LockRecord& now);
/// Whether this is one of the shipped rules that report a hold that does not end. Several can apply to one hold.
[[nodiscard]] bool reportsStuckHolds(const AlertRule& rule);
/// Whether a shipped rule other than `blocking` applies to this lock, whatever the operator has changed in that rule.
[[nodiscard]] bool isCoveredByEarlierRule(const LockRecord& record, SteadyTime now);

} // namespace lockscope
