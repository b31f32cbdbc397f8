// SPDX-License-Identifier: GPL-3.0-or-later
#include "problemlines/outlinetext.h"

#include "assessment/assessmenttext.h"
#include "assessment/nextsteps.h"
#include "assessment/problemtext.h"
#include "base/text/bytetext.h"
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

QString groupRowStatus(const GroupTrend& group, std::optional<qint64> standbys, const QString& held)
{
    return joinedOutlineParts({ outlineRoleText(group, standbys), held });
}

QString diagnosisLimitText(const Coverage& diagnosis, const Coverage& list)
{
    for (const QList<BlindSpot> spots = diagnosis.blindSpots(); const BlindSpot& spot : spots) {
        const bool isUsual = spot.kind == BlindSpot::Kind::NotAssessed || spot.kind == BlindSpot::Kind::TraceNotRun;
        if (spot.couldChangeAnswer && !isUsual && !list.has(spot.kind))
            return spot.message;
    }
    return {};
}

QString answerLine(const ProblemTally& tally, const AnswerSetting& setting)
{
    using State = ProblemTally::State;
    if (tally.state == State::Unknown)
        return tallySentence(tally);

    const bool isAllQuiet = tally.quietSinceMs != 0;
    QStringList parts;
    if (!setting.hasRows)
        parts += tallySentence(tally);
    else if (isAllQuiet)
        parts += tallySentence({ .state = State::Incomplete, .quietSinceMs = tally.quietSinceMs });

    if (!isAllQuiet && !setting.quietGroups.isEmpty())
        parts += OutlineText::tr("%1.", "a sentence").arg(setting.quietGroups);
    if (tally.state == State::Incomplete && tally.problems == 0 && !setting.limit.isEmpty())
        parts += OutlineText::tr("Problems may be missed: %1.").arg(setting.limit);
    return joinedOutlineParts(parts, u" ");
}

} // namespace lockscope
