// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "stresslab/comparemodel.h"

#include <QWidget>

namespace lockscope {

class PlotCanvas;

/// One figure of several strategies or runs side by side: a point each, with its confidence interval.
class ComparePlot final : public QWidget {
    Q_OBJECT
public:
    explicit ComparePlot(QWidget* parent = nullptr);
    void draw(const std::vector<ComparedRow>& rows, CompareColumn column);
    [[nodiscard]] int points() const;
    [[nodiscard]] QSize sizeHint() const override { return { 420, 260 }; }

private:
    PlotCanvas* m_plot;
};

} // namespace lockscope
