// SPDX-License-Identifier: GPL-3.0-or-later
#include "activity/activitycolumns.h"

#include "common/locktext.h"
#include "common/widgets/bytesview.h"

#include <QWidget>

#include <algorithm>

namespace lockscope {

int activityColumnWidth(ActivityColumn column, const QWidget& view)
{
    using namespace std::chrono_literals;
    constexpr int padding = 16;
    constexpr int icon = 20;
    constexpr int tokenCharacters = 24;
    const QFontMetrics text = view.fontMetrics();
    const QFontMetrics fixed(fixedFont());
    switch (column) {
    case ActivityColumn::Time:
        return fixed.horizontalAdvance(QStringLiteral("00:00:00.000")) + padding;
    case ActivityColumn::Ttl:
        return std::max(
                   text.horizontalAdvance(durationText(23h + 58min)), text.horizontalAdvance(durationText(58min + 58s)))
            + padding;
    case ActivityColumn::Event: {
        LockEvent inferred;
        inferred.kind = LockEventKind::Released;
        inferred.certain = false;
        const QString forced = ActivityModel::tr("Force-released by %1").arg(QStringLiteral("user@hostname"));
        return std::max(text.horizontalAdvance(lockEventTitle(inferred)), text.horizontalAdvance(forced)) + icon
            + padding;
    }
    case ActivityColumn::Key:
    case ActivityColumn::Token:
        break;
    }
    return fixed.horizontalAdvance(QLatin1Char('0')) * tokenCharacters + padding;
}

} // namespace lockscope
