// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/laneframe.h"

#include <QList>

#include <functional>

// Paints the lanes of a lock's history and of the stress lab. Shapes differ in height and pattern as well as in color.
// GUI thread.
namespace lockscope {

enum class LaneShape : quint8 { Waiting, Holding, Paused, Dead, Unknown, Unprotected, Violation, Expiry, Removal };

/// Expiry and Removal are marks at `from`. A `label` appears on the shape if it fits.
void paintLaneShape(QPainter& painter, const LaneFrame& frame, size_t lane, LaneShape shape, qint64 from, qint64 until,
    const QString& label = {});

/// Labels each time that is a multiple of `step` after `offset` has been added.
void paintLaneRuler(QPainter& painter, const LaneFrame& frame, qint64 step, qint64 offset,
    const std::function<QString(qint64)>& textOf);

/// `note` is at the right end.
void paintLaneLegend(QPainter& painter, const LaneFrame& frame, const QList<std::pair<LaneShape, QString>>& entries,
    const QString& note);

} // namespace lockscope
