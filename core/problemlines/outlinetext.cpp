// SPDX-License-Identifier: GPL-3.0-or-later
#include "problemlines/outlinetext.h"

#include "assessment/assessmenttext.h"
#include "assessment/nextsteps.h"
#include "assessment/problemtext.h"
#include "base/text/bytetext.h"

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

} // namespace lockscope
