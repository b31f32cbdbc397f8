// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trends/locktrends.h"

#include <QWidget>

namespace lockscope {

class TrendFigure;

/// The acquisition rate and the waiting clients, each with its trend. GUI thread.
class TrendStrip final : public QWidget {
    Q_OBJECT
public:
    /// `trends` outlives it.
    TrendStrip(const LockTrends& trends, QWidget* parent);

    /// `isRateExact`: no acquisition can have been missed.
    void refresh(const ProblemTally& tally, bool isRateExact);

private:
    const LockTrends& m_trends;
    TrendFigure* m_rate;
    TrendFigure* m_waiting;
};

} // namespace lockscope
