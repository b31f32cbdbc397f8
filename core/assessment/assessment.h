// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/holdevidence.h"

#include <optional>

// The one verdict on a hold. Everything that is known about the hold is in its LockRecord, and every table, report and
// alert displays the result of assess(). These are pure functions without I/O, for any thread.

namespace lockscope {

enum class Liveness : quint8 {
    Unknown, ///< not watched long enough
    Alive, ///< the holder renewed the lock or passed an ownership check within its usual interval
    Silent, ///< a renewal was expected and did not come; the holder may still be working
    Gone, ///< there is positive evidence that the holder no longer runs
};
/// `unknown`, `alive`, `silent`, `gone`
[[nodiscard]] QLatin1StringView livenessName(Liveness liveness);

/// In order of urgency.
enum class ProblemKind : quint8 {
    Deadlock, ///< holders wait for each other
    Blocking, ///< clients wait or are refused, and the lock does not change hands
    LeaseTooShort, ///< holds end by expiry while their work continues
    Abandoned, ///< there is evidence that nobody will release the lock
    Misuse, ///< any other finding of a trace
};
inline constexpr int problemKindCount = int(ProblemKind::Misuse) + 1;
/// `deadlock`, `blocking`, `lease_too_short`, `abandoned`, `misuse`
[[nodiscard]] QLatin1StringView problemKindName(ProblemKind kind);
/// Empty for findings that only describe a blocked lock, because assess() decides about those.
[[nodiscard]] std::optional<ProblemKind> problemKindOf(const TraceFinding& finding);

/// A value without text; assessmenttext.h explains it.
struct Assessment {
    /// Why a lock counts as abandoned.
    enum class Cause : quint8 { None, HolderGone, RenewalsStopped, NoTtl, LongerThanPeers };

    Liveness liveness = Liveness::Unknown;
    SteadyTime lastSign = unknownTime; ///< the latest renewal or passed ownership check
    bool wasRenewed = false; ///< `lastSign` is a renewal
    Milliseconds renewalInterval { 0 }; ///< 0: unknown
    Milliseconds quietFor { 0 }; ///< without a sign of the holder; a lower bound

    qint32 waiters = -1; ///< -1: unknown
    bool isContended = false; ///< clients wait, also if their number is unknown
    Milliseconds heldFor { 0 }; ///< without a handover; a lower bound
    bool isAgeInferred = false; ///< `heldFor` assumes that the holder requested the same TTL as the other clients

    std::optional<ProblemKind> problem;
    Cause cause = Cause::None;
    TraceSeverity severity = TraceSeverity::Info;
    TraceCertainty certainty = TraceCertainty::Probable;
    /// The finding behind a deadlock, a short lease or misuse. It belongs to the record that was assessed.
    const TraceFinding* finding = nullptr;
};

/// An unconfirmed lock keeps the problem that it had at its last confirmation, and its liveness is unknown.
[[nodiscard]] Assessment assess(const LockRecord& record, SteadyTime now);
/// The verdict as of the record's latest evidence. It depends only on the record, so it is suitable for sorting and
/// for counts that are updated incrementally.
[[nodiscard]] Assessment assess(const LockRecord& record);
/// False if this record has no problem and cannot get one just because time passes. Cheap; false for nearly all locks.
[[nodiscard]] bool mayHaveProblem(const LockRecord& record);

inline constexpr int lowestBlockingScore = 90;
/// From 0 to 100: above 0 if the lock has a problem or a suspicion (locks/suspicion.h). Locks that block clients come
/// first, followed by other problems, and then by locks that are only suspected.
[[nodiscard]] int stuckScore(const LockRecord& record);
/// What `--stuck`, the `stuck` filter and the count of possibly stuck locks select. Excludes possible locks.
[[nodiscard]] bool isProbablyStuck(const LockRecord& record);

/// When a lock without a TTL begins to count as abandoned; SteadyTime::max() if it never does.
[[nodiscard]] SteadyTime oldWithoutTtlFrom(const LockRecord& record);

} // namespace lockscope
