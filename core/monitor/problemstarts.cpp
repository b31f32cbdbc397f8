// SPDX-License-Identifier: GPL-3.0-or-later
#include "monitor/problemstarts.h"

#include <QHash>

namespace lockscope {

namespace {

/// A problem with current holds is dated by them, and a new hold of its key is a new problem.
bool isDatedByItsReport(const Problem& problem)
{
    return !problem.isAboutCurrentHolds() && !problem.hasEnded() && !problem.remembered && problem.startedAtMs != 0;
}

} // namespace

void keepEarlierStarts(ProblemReport& report, const ProblemReport& previous)
{
    QHash<std::pair<int, LockPlace>, qint64> starts;
    for (const Problem& problem : previous.problems) {
        for (qsizetype i = 0; isDatedByItsReport(problem) && i < problem.keys.size(); ++i)
            starts.insert({ int(problem.kind), { problem.database, problem.keys.at(i) } }, problem.startedAtMs);
    }
    for (Problem& problem : report.problems) {
        for (qsizetype i = 0; isDatedByItsReport(problem) && i < problem.keys.size(); ++i) {
            problem.startedAtMs = std::min(problem.startedAtMs,
                starts.value({ int(problem.kind), { problem.database, problem.keys.at(i) } }, problem.startedAtMs));
        }
    }
}

} // namespace lockscope
