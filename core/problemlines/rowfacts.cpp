// SPDX-License-Identifier: GPL-3.0-or-later
#include "problemlines/rowfacts.h"

#include "trends/activitytext.h"

namespace lockscope {

QString withQuietSince(const QString& text, const OutlineRow& row, const GroupTrend* group)
{
    const bool isExplained = !group || (row.lead && row.lead->lead.cause == LeadCause::Overdue);
    const QString quiet = isExplained ? QString() : quietSinceText(group->quietSinceMs);
    QStringList parts = row.lead ? QStringList { quiet, text } : QStringList { text, quiet };
    parts.removeAll(QString());
    return parts.join(u" \u00b7 ");
}

} // namespace lockscope
