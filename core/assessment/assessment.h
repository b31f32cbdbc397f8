// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/finding.h"
#include "assessment/holdfacts.h"
#include "assessment/rules/signs.h"

// The one verdict on a hold. Everything that is known about the hold is in its LockRecord, and every table, report and
// alert displays the result of assess(). These are pure functions without I/O, for any thread.

namespace lockscope {

/// The facts about a hold, and the first of its findings. A value without text; assessmenttext.h explains it.
struct Assessment : HoldFacts {
    std::optional<ProblemKind> problem;
    Rule rule = Rule::NoHandover; ///< that decided `problem`
    TraceSeverity severity = TraceSeverity::Info;
    TraceCertainty certainty = TraceCertainty::Probable;
    /// The finding of a trace behind `problem`, or null. It belongs to the record that was assessed.
    const TraceFinding* finding = nullptr;
    Milliseconds findingAge { 0 }; ///< since a trace last reported `finding`

    [[nodiscard]] bool isWarning() const { return problem && severity != TraceSeverity::Info; }
};

/// An unconfirmed lock keeps the problem that it had at its last confirmation, and its liveness is unknown.
[[nodiscard]] Assessment assess(const LockRecord& record, SteadyTime now);
/// The verdict as of the record's latest evidence. It depends only on the record, so it is suitable for sorting and
/// for counts that are updated incrementally.
[[nodiscard]] Assessment assess(const LockRecord& record);
/// False if this record has no problem and cannot get one just because time passes. Cheap; false for nearly all locks.
[[nodiscard]] bool mayHaveProblem(const LockRecord& record);

inline constexpr int lowestBlockingScore = 90;
/// From 0 to 100: above 0 if the lock has a problem or a suspicion (suspicions.h). Locks that block clients come
/// first, followed by other problems, and then by locks that are only suspected.
[[nodiscard]] int stuckScore(const LockRecord& record);
/// What `--stuck`, the `stuck` filter and the count of possibly stuck locks select. Excludes possible locks.
[[nodiscard]] bool isProbablyStuck(const LockRecord& record);

/// Whether the lock's role, a declared hold time or a take-over makes a hold of this length normal, with or without
/// waiters.
[[nodiscard]] bool isLongHoldNormal(const LockRecord& record, SteadyTime now);
/// The finding of one sign rule, unless isLongHoldNormal() explains it. A missing TTL counts from oldWithoutTtlFrom().
[[nodiscard]] std::optional<SignFinding> unusualSign(const LockRecord& record, Sign sign, SteadyTime now);
/// False if LockExtras::waiters is only a lower bound.
[[nodiscard]] inline bool isWaiterCountExact(const LockRecord& record)
{
    return !record.extras->evidence || assess(record).isWaiterCountExact;
}

/// When a lock without a TTL begins to count as abandoned; SteadyTime::max() if it never does.
[[nodiscard]] SteadyTime oldWithoutTtlFrom(const LockRecord& record);
/// Whether a lock without a TTL has reached an age that can change its verdict since the record was verified. The
/// list then needs a newer record, or it would lag behind the problems. Cheap.
[[nodiscard]] bool hasAgedWithoutTtl(const LockRecord& record, SteadyTime now);
/// From when hasAgedWithoutTtl() is true for this record; SteadyTime::max() if it never is.
[[nodiscard]] SteadyTime agesWithoutTtlAt(const LockRecord& record);

} // namespace lockscope
