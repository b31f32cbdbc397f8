// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

// A rule can only accuse a lock or stay silent, so silence alone is no all-clear. These pure functions give each group
// a result, and the report an answer. Any thread.

namespace lockscope {

class ProblemFinder;
class QueryMatcher;

/// The most keys that a group lists for its result.
inline constexpr qsizetype mostResultKeys = 10;
/// The most leads that a brief report shows.
inline constexpr qsizetype mostShownLeads = 3;

/// Sets the result of each of `report.groups`, and sorts them: problems first, then the leads in order of rank. Adds
/// the groups that only a problem, a possible lock or `report.memory` knows, and removes those of which nothing was
/// seen. `report` is the result of `finder.diagnose(trace)`, with groups. `held` are the current locks, or at least
/// those of each group that have been silent for longest. `trace` may be null. With `matcher`, only the records of
/// matching jobs count.
void addGroupResults(ProblemReport& report, const ProblemFinder& finder, const std::vector<SharedLock>& held,
    const TraceReport* trace, const QueryMatcher* matcher = nullptr);

/// The answer of a whole report; the first that applies.
enum class Answer : quint8 { Problem, Unverified, Working, NothingSeen };
/// `problem`, `unverified`, `working`, `nothing_seen`: the JSON field `result`.
[[nodiscard]] QLatin1StringView answerName(Answer answer);
[[nodiscard]] Answer answerOf(const ProblemReport& report);

/// The number of groups with each result.
struct ResultCounts {
    qsizetype problem = 0;
    qsizetype unverified = 0;
    qsizetype working = 0;
    qsizetype expected = 0;

    [[nodiscard]] qsizetype total() const { return problem + unverified + working + expected; }
    friend bool operator==(const ResultCounts&, const ResultCounts&) = default;
};
[[nodiscard]] ResultCounts countResults(const ProblemReport& report);

/// The first `most` unverified groups, in order of rank.
[[nodiscard]] QList<GroupSummary> leadsOf(const ProblemReport& report, qsizetype most = mostShownLeads);
/// The `info` problem that says what this lead says, or null. The problem belongs to `report`.
[[nodiscard]] const Problem* remarkOf(const ProblemReport& report, const GroupSummary& lead);

} // namespace lockscope
