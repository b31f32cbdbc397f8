// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/criticalproblems.h"

#include "assessment/problemtext.h"
#include "problems/recordedincident.h"

namespace lockscope {

namespace {

bool isCriticalAndUnexplained(const Problem& problem)
{
    const bool isExplained = problem.hasEnded() && problem.resolution == Resolution::Declared;
    return problem.severity == TraceSeverity::Critical && !isExplained;
}

bool isConditionOfEvents(AlertCondition condition)
{
    return condition == AlertCondition::Lost || condition == AlertCondition::TraceFinding;
}

} // namespace

AlertCondition alertConditionOf(const Problem& problem)
{
    if (problem.rule == Rule::DroppedByServer)
        return AlertCondition::Lost;
    if (problem.rule == Rule::HolderGone)
        return AlertCondition::HolderGone;
    if (problem.kind == ProblemKind::Deadlock)
        return AlertCondition::Deadlock;
    if (problem.kind == ProblemKind::Failing)
        return AlertCondition::Failing;

    const bool isStuckHold = problem.kind == ProblemKind::Abandoned || problem.rule == Rule::NoHandover;
    return isStuckHold ? AlertCondition::Blocking : AlertCondition::TraceFinding;
}

bool isCriticalProblem(const Problem& problem) { return isCriticalAndUnexplained(problem) && !problem.remembered; }

SteadyTime lastObservedAt(const Problem& problem, const ProblemReport& report)
{
    if (problem.finding && problem.finding->seenAt != unknownTime)
        return std::min(problem.finding->seenAt, report.takenAt);
    const qint64 agoMs = problem.hasEnded() ? report.takenAtMs - problem.endedAtMs : 0;
    return report.takenAt - Milliseconds(std::max<qint64>(agoMs, 0));
}

std::map<AlertCondition, qint64> criticalProblemCounts(const ProblemReport& report)
{
    std::map<AlertCondition, qint64> counts { { AlertCondition::HolderGone, 0 }, { AlertCondition::Lost, 0 },
        { AlertCondition::Deadlock, 0 }, { AlertCondition::Blocking, 0 }, { AlertCondition::Failing, 0 },
        { AlertCondition::TraceFinding, 0 } };
    const auto isRecent
        = [&](const Problem& problem) { return report.takenAt - lastObservedAt(problem, report) < eventAlertKeep; };
    for (const Problem& problem : report.problems) {
        const AlertCondition condition = alertConditionOf(problem);
        if (isCriticalProblem(problem) && (isConditionOfEvents(condition) ? isRecent(problem) : !problem.hasEnded()))
            ++counts[condition];
    }

    // A new process cannot observe an event again, so only the log's entry has it.
    for (const Problem& problem : report.settled) {
        const AlertCondition condition = alertConditionOf(problem);
        const bool isEntryOfServer = problem.remembered && isInherited(problem.remembered->origin);
        if (isEntryOfServer && isCriticalAndUnexplained(problem) && isConditionOfEvents(condition) && isRecent(problem))
            ++counts[condition];
    }
    return counts;
}

std::map<AlertCondition, qint64> latestCriticalStarts(const ProblemReport& report)
{
    std::map<AlertCondition, qint64> starts { { AlertCondition::HolderGone, 0 }, { AlertCondition::Deadlock, 0 },
        { AlertCondition::Blocking, 0 } };
    for (const Problem& problem : report.problems) {
        const auto latest = starts.find(alertConditionOf(problem));
        if (latest != starts.end() && isCriticalProblem(problem) && problem.isCurrent())
            latest->second = std::max(latest->second, problem.startedAtMs > 0 ? problem.startedAtMs : report.takenAtMs);
    }
    return starts;
}

QString refusedWritesText(const ProblemReport& report)
{
    QStringList sentences;
    for (const Problem& problem : report.problems) {
        if (!isCriticalProblem(problem) || problem.hasEnded() || alertConditionOf(problem) != AlertCondition::Failing)
            continue;
        const QString text = problemEvidence(problem, report.takenAt).value(0, problemSummary(problem));
        sentences += text.endsWith(u'.') ? text : QString(text + u'.');
    }
    sentences.removeDuplicates();
    return sentences.join(u' ');
}

} // namespace lockscope
