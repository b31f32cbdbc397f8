// SPDX-License-Identifier: GPL-3.0-or-later
#include "problemlines/rowfacts.h"

#include "base/text/bytetext.h"
#include "trends/activitytext.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

struct RowFactText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Monitor)
};

} // namespace

QString withQuietSince(const QString& text, const OutlineRow& row, const GroupTrend* group)
{
    // The hold of a group's only key explains the silence.
    const bool isExplained = !group || (!group->hasOtherKeys && group->holds.held > 0)
        || (row.lead && row.lead->lead.cause == LeadCause::Overdue);
    const QString quiet = isExplained ? QString() : quietSinceText(group->quietSinceMs);
    QStringList parts = row.lead ? QStringList { quiet, text } : QStringList { text, quiet };
    parts.removeAll(QString());
    return parts.join(u" \u00b7 ");
}

QString quietGroupsText(const LockTrends& trends)
{
    constexpr int longestName = 28;
    // The row of a problem already explains the silence of its group.
    const auto quietSinceMs
        = [](const GroupTrend& group) { return group.urgency > Urgency::WorthChecking ? 0 : group.quietSinceMs; };
    const qsizetype count = std::ranges::count_if(trends.groups(), quietSinceMs);
    if (count == 0)
        return {};

    const GroupTrend& latest = *std::ranges::max_element(trends.groups(), {}, quietSinceMs);
    const QString name
        = latest.name().isEmpty() ? RowFactText::tr("(other groups)") : displayText(latest.name(), longestName);
    return count == 1 ? RowFactText::tr("%1 is quiet").arg(name)
                      : RowFactText::tr("%1 and %2 more are quiet").arg(name, QString::number(count - 1));
}

} // namespace lockscope
