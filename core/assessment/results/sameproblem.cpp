// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/sameproblem.h"

#include "assessment/pooledkeys.h"
#include "assessment/thresholds.h"
#include "families/lockrole.h"

namespace lockscope {

QByteArray groupOfProblem(ProblemKind kind, const QByteArrayList& keys)
{
    if (keys.isEmpty())
        return {};
    return kind == ProblemKind::LeaseTooShort ? groupOrPoolOf(keys) : groupPatternOf(keys.first());
}

ProblemIdentity identityOfProblem(const Problem& problem)
{
    return { .kind = problem.kind,
        .database = problem.database,
        .keys = QSet<QByteArray>(problem.keys.begin(), problem.keys.end()),
        .group = groupOfProblem(problem.kind, problem.keys),
        .startedMs = problem.startedAtMs,
        .untilMs = problem.isCurrent() ? ProblemIdentity::lasting : problem.endedAtMs };
}

ProblemMatch compareProblems(const ProblemIdentity& one, const ProblemIdentity& other)
{
    const bool areOfHolds = isKindOfStuckHolds(one.kind) && isKindOfStuckHolds(other.kind);
    const bool isOfServer = one.keys.isEmpty() || other.keys.isEmpty();
    if ((one.kind != other.kind && !areOfHolds) || (one.database != other.database && !isOfServer))
        return ProblemMatch::Different;

    // A mistake in the application's code concerns each new key of its group.
    const bool shareKey = isOfServer ? one.kind == other.kind : one.keys.intersects(other.keys);
    const bool shareGroup = !areOfHolds && one.group == other.group;
    const bool haveOtherHolds
        = areOfHolds && !one.holds.isEmpty() && !other.holds.isEmpty() && !one.holds.intersects(other.holds);
    const qint64 gapMs = std::max(one.startedMs - other.untilMs, other.startedMs - one.untilMs);
    const bool doOverlap = gapMs <= (areOfHolds ? qint64(threshold::slack.count()) : problemGraceMs);
    if ((shareKey || shareGroup) && doOverlap && !haveOtherHolds)
        return ProblemMatch::Same;

    const bool recurs = one.kind == other.kind && (shareKey || (shareGroup && one.kind == ProblemKind::LeaseTooShort));
    return recurs ? ProblemMatch::Recurrence : ProblemMatch::Different;
}

} // namespace lockscope
