// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/compareplot.h"

#include "common/widgets/boxlayouts.h"
#include "common/widgets/plotcanvas.h"

#include <QLocale>

#include <algorithm>

namespace lockscope {

ComparePlot::ComparePlot(QWidget* parent)
    : QWidget(parent)
    , m_plot(new PlotCanvas({ 64, 12, 18, 30 }, this))
{
    setAccessibleName(tr("Comparison"));
    m_plot->setMinimumHeight(150);
    flushLayout<QVBoxLayout>(this)->addWidget(m_plot);
}

void ComparePlot::draw(const std::vector<ComparedRow>& rows, CompareColumn column)
{
    constexpr double headroom = 1.15;
    PlotContent plot;
    double most = 0;
    for (size_t i = 0; i < rows.size(); ++i) {
        const ComparedRow& row = rows[i];
        QString name = QString::fromLatin1(row.figures.name);
        if (row.isSingleRun)
            name += QLatin1Char('\n') + row.origin.section(QLatin1Char(','), 0, 0);
        plot.bottom.ticks.push_back({ double(i), name });
        const Estimate* estimate = estimateOf(row.figures, column);
        if (!estimate || estimate->count == 0)
            continue;
        // Of a single run there is no interval to draw.
        const double halfWidth = estimate->hasInterval() ? estimate->halfWidth : 0;
        plot.points.push_back({ double(i), estimate->mean, halfWidth, row.figures.violatedRuns() > 0 });
        most = std::max(most, estimate->mean + halfWidth);
    }
    plot.bottom.scale = { -0.5, std::max<double>(1, double(rows.size())) - 0.5 };
    plot.bottom.tone = Tone::Neutral;
    plot.left.scale = { 0, most > 0 ? most * headroom : 1 };
    plot.left.addTicks(plot.left.scale.ticks(5), [](double tick) { return QLocale().toString(tick, 'g', 7); });
    m_plot->setContent(std::move(plot));
}

int ComparePlot::points() const { return int(m_plot->content().points.size()); }

} // namespace lockscope
