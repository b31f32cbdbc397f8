// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/recentchangepaint.h"

#include "common/style/motion.h"
#include "common/style/theme.h"

#include <QPainter>

#include <algorithm>

namespace lockscope {

namespace {

constexpr Milliseconds cueFrame = 250ms;
constexpr double strongestTint = 0.5; // of the selection's color, which must remain the strongest mark
constexpr double faintestRow = 0.65; // a paused table keeps such a row, so its text needs a contrast of 4.5:1

Milliseconds cueDuration(RecentChange::Kind kind)
{
    switch (kind) {
    case RecentChange::Kind::Acquired:
        return 1500ms;
    case RecentChange::Kind::HandedOver:
        return 3000ms;
    case RecentChange::Kind::None:
        break;
    }
    return 0ms;
}

} // namespace

bool isCueMoving(const RecentChange& cue)
{
    return cue.kind != RecentChange::Kind::None && cue.age < cueDuration(cue.kind) + cueFrame;
}

void paintCellCue(QPainter& painter, const QRect& cell, LockColumn column, const RecentChange& cue)
{
    const Milliseconds duration = cueDuration(cue.kind);
    const bool isHolder = column == LockColumn::Token || column == LockColumn::Owner;
    if (cue.age >= duration || (cue.kind == RecentChange::Kind::HandedOver && !isHolder))
        return;
    const double strength = isMotionReduced() ? 1 : 1 - double(cue.age.count()) / double(duration.count());
    QColor color = currentColors().selection;
    color.setAlphaF(float(strongestTint * strength));
    painter.fillRect(cell, color);
}

double endedRowOpacity(Milliseconds age)
{
    if (isMotionReduced())
        return faintestRow;
    return std::clamp(1 - double(age.count()) / double(endedRowTime.count()), faintestRow, 1.0);
}

} // namespace lockscope
