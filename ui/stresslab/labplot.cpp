// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/labplot.h"

#include "common/figure.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/plotcanvas.h"

#include <QEvent>
#include <QLabel>
#include <QLocale>

#include <algorithm>
#include <limits>

namespace lockscope {

namespace {

constexpr size_t mostBands = 200;
constexpr double labHeadroom = 1.12;

/// The first curve of a plot is solid, and the second is dashed.
Tone curveTone(qsizetype index) { return index == 0 ? Tone::Info : Tone::Danger; }

/// Numbers on an axis that stay short: `120`, `45k`, `0.1`.
QString shortLabel(double tick)
{
    const QLocale locale;
    if (tick >= 1e6)
        return locale.toString(tick / 1e6, 'g', 3) + QLatin1Char('M');
    if (tick >= 10'000)
        return locale.toString(tick / 1000, 'g', 4) + QLatin1Char('k');
    return locale.toString(tick, 'g', 4);
}

PlotAxis labAxis(const PlotScale& scale, int ticks)
{
    PlotAxis axis { scale };
    axis.addTicks(scale.ticks(ticks), shortLabel);
    return axis;
}

double highestOf(const LabPlot::Curve& curve)
{
    double most = 0;
    for (const double value : curve.values)
        most = value > most ? value : most; // not of holes
    return most;
}

PlotAxis linearAxis(const LabPlot::Curve& curve)
{
    return labAxis({ 0, std::max(1.0, highestOf(curve) * labHeadroom) }, 4);
}

PlotAxis logarithmicAxis(const std::vector<LabPlot::Curve>& curves)
{
    double most = 0;
    double least = std::numeric_limits<double>::max();
    for (const LabPlot::Curve& curve : curves) {
        most = std::max(most, highestOf(curve));
        for (const double value : curve.values)
            least = value > 0 ? std::min(least, value) : least;
    }
    const double bottom = decadeBelow(most > 0 ? least : 0.1);
    return labAxis({ bottom, std::max({ bottom * 10, decadeAbove(most), 0.1 }), true }, 5);
}

} // namespace

LabPlot::LabPlot(const QString& title, const QString& tip, Scale scale, const QStringList& curves, QWidget* parent)
    : QWidget(parent)
    , m_scale(scale)
    , m_curves(curves)
    , m_value(new QLabel(this))
    , m_plot(new PlotCanvas({ 48, 6, scale == Scale::TwoLinear ? 48 : 12, 22 }, this))
{
    auto* heading = new QLabel(title, this);
    makeBold(heading);
    m_value->setAccessibleName(title);
    setToolTip(tip);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred); // all as wide as each other
    setAccessibleName(title);
    setAccessibleDescription(tip);
    auto* top = spacedLayout<QHBoxLayout>(10);
    top->addWidget(heading);
    for (qsizetype i = 0; curves.size() > 1 && i < curves.size(); ++i) {
        m_legend.append(new QLabel(this));
        top->addWidget(m_legend.back());
    }
    addParts(top, { boxStretch(), m_value });
    addParts(flushLayout<QVBoxLayout>(this, 3), { top, { m_plot, 1 } });
    showLegend();
    clear();
}

void LabPlot::showLegend()
{
    for (qsizetype i = 0; i < m_legend.size(); ++i)
        m_legend[i]->setText(QStringLiteral("<span style=\"color:%1\">%2</span> %3")
                                 .arg(currentColors().tone(curveTone(i)).name(),
                                     i == 0 ? QStringLiteral("━━") : QStringLiteral("╍╍"), m_curves[i]));
}

void LabPlot::draw(
    const std::vector<Curve>& curves, const std::vector<FaultMark>& faults, double seconds, const QString& value)
{
    const bool isLogarithmic = m_scale == Scale::Logarithmic;
    PlotContent plot;
    plot.bottom = labAxis({ 0, std::max(seconds, 1.0) }, 5);
    plot.left = isLogarithmic ? logarithmicAxis(curves) : linearAxis(curves.front());
    if (m_scale == Scale::TwoLinear) {
        plot.right = linearAxis(curves.back());
        plot.left.tone = curveTone(0);
        plot.right->tone = curveTone(1);
    }
    for (const Curve& curve : curves) {
        const bool isFirst = plot.curves.empty();
        plot.curves.push_back({ .times = curve.times,
            .values = curve.values,
            .tone = curveTone(isFirst ? 0 : 1),
            .isDashed = !isFirst,
            .isFilled = isFirst && !isLogarithmic,
            .usesRightAxis = !isFirst });
    }
    for (size_t i = faults.size() > mostBands ? faults.size() - mostBands : 0; i < faults.size(); ++i) {
        const FaultMark& fault = faults[i];
        const double until = fault.until < 0 ? plot.bottom.scale.to : double(fault.until) / 1e9;
        plot.bands.push_back({ double(fault.from) / 1e9, until, QString::fromUtf8(fault.name) });
    }
    m_plot->setContent(std::move(plot));
    m_value->setText(value);
}

void LabPlot::clear() { draw({ Curve() }, {}, 10, unknownFigure()); }

int LabPlot::shownBands() const { return int(m_plot->content().bands.size()); }

void LabPlot::changeEvent(QEvent* event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        showLegend();
}

} // namespace lockscope
