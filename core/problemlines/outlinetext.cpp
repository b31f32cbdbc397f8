// SPDX-License-Identifier: GPL-3.0-or-later
#include "problemlines/outlinetext.h"

#include "assessment/assessmenttext.h"
#include "assessment/nextsteps.h"
#include "assessment/problemtext.h"
#include "assessment/results/leadtext.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "locks/evidence/holdevidence.h"
#include "problemlines/decisionfacts.h"
#include "problemlines/rowfacts.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

struct OutlineText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Monitor)
};

QString joinedOutlineParts(QStringList parts, QStringView separator = u" \u00b7 ")
{
    parts.removeAll(QString());
    return parts.join(separator);
}

/// Clients seem to wait for a lock whose holder and waiters no trace has looked for.
bool lacksTracedClients(const Problem& problem)
{
    return problem.isContended && std::ranges::any_of(problem.locks, [](const SharedLock& lock) {
        return !lock->extras->evidence || !lock->extras->evidence->isTraced();
    });
}

/// Empty for a mutex, which nearly every group is.
QString outlineRoleText(const GroupTrend& group, std::optional<qint64> standbys)
{
    if (standbys)
        return leaderText(*standbys);
    switch (group.role) {
    case LockRole::Leader:
        return leaderText(group.holds.waiters == 0 && !group.holds.isWaiterCountExact ? -1 : group.holds.waiters);
    case LockRole::Schedule:
        return OutlineText::tr("schedule");
    case LockRole::QueuedJob:
        return OutlineText::tr("queued job");
    case LockRole::Throttle:
        return OutlineText::tr("throttle");
    case LockRole::None:
        return OutlineText::tr("not a lock");
    case LockRole::Mutex:
        break;
    }
    return group.holds.isSemaphore ? OutlineText::tr("semaphore") : QString();
}

} // namespace

FindingRowText findingRowText(const OutlineRow& row, const ProblemReport& report, bool namesClients)
{
    if (!row.problem) {
        const LeadText lead = leadText(*row.lead, report);
        return { Urgency::None, OutlineText::tr("Unverified"), lead.subject, lead.facts, OutlineText::tr("History") };
    }
    constexpr qsizetype mostCountedOnButton = 999; // a longer number would be cut off
    const Problem& problem = *row.problem;
    const ProblemRowText text = problemRowText(problem, report.takenAt, namesClients);
    const Urgency urgency = urgencyOf(problem);
    const bool isRemark = urgency == Urgency::WorthChecking;
    const bool hasHold = problem.isAboutCurrentHolds() && !problem.locks.empty();
    const qsizetype released = isReleaseMainAction(problem) ? suggestedReleaseCount(problem) : 0;
    return { urgency, isRemark ? urgencyText(urgency) : problemTitle(problem.kind, urgency), text.headline,
        joinedOutlineParts({ isRemark ? QString() : text.blocked,
            hasHold ? usualHoldComparison(*problem.locks.front(), report) : QString(), text.detail }),
        released == 0                                         ? OutlineText::tr("History")
            : released == 1 || released > mostCountedOnButton ? OutlineText::tr("Release…")
                                                              : OutlineText::tr("Release %1…").arg(released) };
}

QString findingRowExplanation(const OutlineRow& row, const ProblemReport& report, bool namesClients)
{
    const FindingRowText text = findingRowText(row, report, namesClients);
    QStringList lines { urgencyText(text.urgency), text.badge, text.headline, text.evidence };
    if (!row.problem) {
        const LeadText lead = leadText(*row.lead, report);
        lines += { lead.innocent, lead.decision };
    } else if (namesClients) {
        lines += problemEvidence(*row.problem, report.takenAt);
    }
    lines.removeDuplicates();
    return joinedOutlineParts(lines, u"\n");
}

QString findingRowDetails(
    const OutlineRow& row, const ProblemReport& report, bool namesClients, const CommandTarget& target)
{
    QStringList parts = findingRowExplanation(row, report, namesClients).split(u'\n');
    if (row.problem && namesClients) {
        for (const QList<NextStep> steps = nextSteps(*row.problem, target, 1); const NextStep& step : steps)
            parts += step.declaration.isEmpty() ? step.text : QString();
    }
    return joinedOutlineParts(parts, u"\n\n");
}

QString suggestedCommandsText(const Problem& problem, const CommandTarget& target, int mostReleased)
{
    QStringList lines;
    for (const QList<NextStep> steps = nextSteps(problem, target, mostReleased); const NextStep& step : steps)
        lines << (step.warning.isEmpty() ? QString() : QString(u"# " + step.warning)) << step.command;
    return joinedOutlineParts(lines, u"\n");
}

QString groupRowName(const GroupTrend& group)
{
    constexpr int longestName = 120;
    const QString name
        = group.name().isEmpty() ? OutlineText::tr("(other groups)") : displayText(group.name(), longestName);
    return group.place.first == 0 ? name : OutlineText::tr("%1 (db %2)").arg(name, QString::number(group.place.first));
}

QString groupRowStatus(
    const GroupTrend& group, std::optional<qint64> standbys, const QString& hold, const QString& rate)
{
    if (group.activity.seconds().empty() || !group.activity.seconds().back().isObserved)
        return OutlineText::tr("Not observed");
    QStringList parts { quietSinceText(group), outlineRoleText(group, standbys), hold };
    // Other roles refuse clients by design, and the row of a problem counts its own waiters.
    if (group.holds.waiters > 0 && group.role == LockRole::Mutex && !standbys && !group.problem)
        parts += OutlineText::tr("%1 waiting")
                     .arg(waiterCountNumber(group.holds.waiters, group.holds.isWaiterCountExact));
    parts += rate;
    if (const qint64 ms = group.usualHoldMs; ms >= 0) {
        parts += OutlineText::tr("usually %1")
                     .arg(ms < 1000 ? OutlineText::tr("%1 ms").arg(ms) : durationText(Milliseconds(ms)));
    }
    return joinedOutlineParts(parts);
}

QString laneSentence(const ActivityTrend& activity, qsizetype span)
{
    qint64 active = 0;
    qint64 troubled = 0;
    qint64 unobserved = 0;
    qsizetype known = 0;
    for (; known < span && activity.secondAgo(known); ++known) {
        const ActivitySecond& second = *activity.secondAgo(known);
        active += second.isHeld || second.acquisitions > 0 ? 1 : 0;
        troubled += second.urgency > Urgency::WorthChecking ? 1 : 0;
        unobserved += second.isObserved ? 0 : 1;
    }
    const auto time = [](qint64 seconds) { return wholeSecondsText(Milliseconds(seconds * 1000)); };
    return OutlineText::tr("In the last %1: in use for %2, a problem for %3, not observed for %4.")
        .arg(time(known), time(active), time(troubled), time(unobserved));
}

QString answerLine(const ProblemTally& tally, const ProblemReport& report, const AnswerSetting& setting)
{
    using State = ProblemTally::State;
    QString answer = tallySentence(tally);
    if (setting.isCountShown && tally.problems > 0)
        answer = tally.quietSinceMs == 0
            ? QString()
            : tallySentence({ .state = State::Incomplete, .quietSinceMs = tally.quietSinceMs });
    if (setting.canTrace && tally.problems > 0
        && (!report.wasTraced || std::ranges::any_of(report.problems, lacksTracedClients)))
        return joinedOutlineParts({ answer, OutlineText::tr("Click Diagnose to identify holders and waiters.") }, u" ");
    if (tally.state != State::Incomplete || setting.limit.isEmpty() || tally.quietSinceMs != 0)
        return answer;
    return answer.isEmpty() ? setting.limit
                            : OutlineText::tr("%1 (%2)", "result and its limit").arg(answer, setting.limit);
}

} // namespace lockscope
