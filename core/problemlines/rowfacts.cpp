// SPDX-License-Identifier: GPL-3.0-or-later
#include "problemlines/rowfacts.h"

#include "trends/activitytext.h"

namespace lockscope {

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

} // namespace lockscope
