// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/results/groupresults.h"
#include "assessment/results/urgency.h"
#include "locks/status/health.h"

// The one count of problems that every part of the window shows. Pure functions and values, for any thread.
namespace lockscope {

/// Moves the problems that block clients to the front. Those that rest on polling alone follow the other warnings,
/// because they may be mere reads.
void rankByEvidence(std::vector<Problem>& problems);
/// Whether a trace's remark about a holder concerns a throttle, which the trace alone cannot recognize.
[[nodiscard]] bool isExplainedByRole(
    const TraceFinding& finding, const LockAccount& account, const ProblemReport& report);

struct ProblemTally {
    enum class State : quint8 {
        Unknown, ///< the locks cannot be seen, and all counts are 0
        Checking, ///< the first check is running, so problems that already exist may still appear
        Incomplete, ///< the counts are lower bounds
        Complete,
    };
    State state = State::Unknown;
    qsizetype problems = 0; ///< current warnings and worse
    ProblemCounts all {}; ///< also those that are over
    qsizetype worthChecking = 0;
    qint64 blocked = 0; ///< clients; one that waits in several problems counts for each
    bool isBlockedExact = true; ///< false: there may be more
    Urgency worst = Urgency::None;
    ResultCounts groups {};
    bool hasPolledKeys = false; ///< see ProblemReport
    qint64 quietSinceMs = 0; ///< wall clock: when all regular acquisitions stopped; 0 if they have not

    [[nodiscard]] bool isKnown() const { return state != State::Unknown && (state != State::Checking || problems > 0); }
    friend bool operator==(const ProblemTally&, const ProblemTally&) = default;
};

/// Translated: `3`, `0`, `Checking…` or `unknown`.
[[nodiscard]] QString problemCountText(const ProblemTally& tally);
/// The same for the blocked clients, with `≥` before a lower bound.
[[nodiscard]] QString blockedCountText(const ProblemTally& tally);
/// Translated sentences: `2 problems found. 1 more is worth checking.`
[[nodiscard]] QString tallySentence(const ProblemTally& tally);

/// Counts the problems of one watch, and knows when its first check is complete. Takes all times from its caller.
class ProblemCounter {
public:
    /// A contended hold must be observed for 15 s to count as blocking, and polling shows only at the next probe.
    static constexpr Milliseconds firstCheckTime { 20'000 };

    /// Call it whenever the report or the health changes, and at least once a second while the state is Checking.
    /// `isTracing`: the report is from a trace that is still running.
    [[nodiscard]] ProblemTally count(const ProblemReport& report, Health health, bool isTracing, SteadyTime now);

private:
    std::optional<SteadyTime> m_scannedAt;
    bool m_isChecked = false;
};

} // namespace lockscope
