// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "assessment/search/querymatcher.h"

namespace lockscope {

class ProblemFinder;

/// What a diagnosis adds to its report when it is asked about a key, a pattern or a name. A value.
struct QueryAnswer {
    LockQuery query;
    MatchedAs matchedAs = MatchedAs::Nothing;
    QList<LockMatch> matches {};
    /// The server's other problems, and its other groups that have a problem or are leads.
    ProblemReport unrelated {};
    LockStory story {};

    // Where the search has looked, besides the observation.
    QList<qint32> scannedDatabases {};
    qint64 recordedSinceMs = 0; ///< wall clock; 0 without a recording
};

/// Whether the problem names a matching lock, or concerns the whole server.
[[nodiscard]] bool isRelatedProblem(const Problem& problem, const QueryMatcher& matcher);

/// Limits `report` to the matching locks, and returns the rest with the matches. Nothing that the report had found is
/// lost. `report` has its group results, made from `finder`, `held` and `trace`, which may be null. Pure function.
[[nodiscard]] QueryAnswer answerQuery(ProblemReport& report, QueryMatcher matcher, const ProblemFinder& finder,
    std::vector<SharedLock> held, const TraceReport* trace);

} // namespace lockscope
