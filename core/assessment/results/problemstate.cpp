// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/problemstate.h"

#include <QCoreApplication>
#include <QStringList>

#include <array>

namespace lockscope {

namespace {

struct ProblemStateText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

} // namespace

QLatin1StringView problemStateName(ProblemState state)
{
    static constexpr std::array names { "current", "ended", "not_seen_again" };
    static_assert(names.size() == size_t(ProblemState::NotSeenAgain) + 1);
    return QLatin1StringView(names[size_t(state)]);
}

QLatin1StringView resolutionName(Resolution resolution)
{
    static constexpr std::array names { "hold_ended", "released_in_time", "declared", "recovered", "succeeded",
        "renewed", "not_seen" };
    static_assert(names.size() == size_t(resolutionCount));
    return QLatin1StringView(names[size_t(resolution)]);
}

QString resolutionText(Resolution resolution)
{
    switch (resolution) {
    case Resolution::ReleasedInTime:
        return ProblemStateText::tr("holds are released in time again");
    case Resolution::Declared:
        return ProblemStateText::tr("the declared role explains the behavior");
    case Resolution::Recovered:
        return ProblemStateText::tr("the server accepts the commands again");
    case Resolution::Succeeded:
        return ProblemStateText::tr("the lock has a new holder");
    case Resolution::Renewed:
        return ProblemStateText::tr("the holder renews the lock again");
    case Resolution::NotSeen:
        return ProblemStateText::tr("not seen again");
    case Resolution::HoldEnded:
        break;
    }
    return {};
}

QString noCurrentProblemsText(bool isComplete)
{
    return isComplete ? ProblemStateText::tr("No current problems found.")
                      : ProblemStateText::tr("No current problems found so far.");
}

QString pastProblemsText(const ProblemCounts& counts)
{
    QStringList sentences;
    if (counts.ended > 0)
        sentences += ProblemStateText::tr("Ended problems: %1.").arg(counts.ended);
    if (counts.notSeenAgain > 0)
        sentences += ProblemStateText::tr("Problems not seen again: %1.").arg(counts.notSeenAgain);
    return sentences.join(u' ');
}

} // namespace lockscope
