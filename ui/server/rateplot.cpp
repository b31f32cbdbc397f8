// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/rateplot.h"

#include "common/figure.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/plotcanvas.h"

#include <QDateTime>
#include <QLabel>
#include <QLocale>

#include <algorithm>
#include <cmath>
#include <limits>

namespace lockscope {

namespace {

constexpr double leastTop = 1; // an idle server's curve lies at the bottom, not in the noise
constexpr double rateHeadroom = 1.15;
constexpr int mostTimeLabels = 4;

/// Numbers on the left axis that stay short: `12k`, `3.4 MB`.
QString rateLabel(Rate rate, double tick)
{
    const QLocale locale;
    if (rate == Rate::Bytes)
        return locale.formattedDataSize(qint64(tick), tick < 1000 ? 0 : 1, QLocale::DataSizeSIFormat);
    if (tick >= 10'000)
        return locale.toString(tick / 1000, 'g', 6) + QLatin1Char('k');
    return locale.toString(tick, 'g', 4);
}

/// The seconds between labels: a round time that gives about `count` of them.
double clockStep(double seconds, int count)
{
    const auto isCloser
        = [exact = seconds / count](double a, double b) { return std::abs(a - exact) < std::abs(b - exact); };
    return std::min({ 5.0, 10.0, 15.0, 30.0, 60.0, 150.0, 300.0, 600.0, 900.0 }, isCloser);
}

QString clockLabel(double seconds)
{
    return QDateTime::fromSecsSinceEpoch(qint64(seconds)).toString(QStringLiteral("HH:mm:ss"));
}

} // namespace

RatePlot::RatePlot(Rate rate, const QString& title, const QString& tip, QWidget* parent)
    : QWidget(parent)
    , m_rate(rate)
    , m_value(new QLabel(this))
    , m_plot(new PlotCanvas({ 58, 6, 14, 22 }, this))
{
    auto* heading = new QLabel(title, this);
    makeBold(heading);
    m_value->setAccessibleName(title);
    setToolTip(tip);
    auto* top = addParts(new QHBoxLayout, { heading, boxStretch(), m_value });
    addParts(flushLayout<QVBoxLayout>(this, 2), { top, { m_plot, 1 } });
}

QString RatePlot::valueText(double value) const
{
    const QLocale locale;
    switch (m_rate) {
    case Rate::Bytes:
        return tr("%1/s").arg(locale.formattedDataSize(qint64(value), 1, QLocale::DataSizeSIFormat));
    case Rate::RoundTrip:
        return tr("%1 ms").arg(locale.toString(value, 'f', 2));
    case Rate::Events:
    case Rate::Commands:
        break;
    }
    return tr("%1/s").arg(locale.toString(value, 'f', value < 10 ? 1 : 0));
}

void RatePlot::draw(const RateHistory& history, qint64 spanMs, qint64 nowMs)
{
    PlotCurve curve;
    curve.tone = m_rate == Rate::Events ? Tone::Info : m_rate == Rate::RoundTrip ? Tone::Warning : Tone::Positive;
    curve.isFilled = true;
    double top = leastTop;
    double last = std::numeric_limits<double>::quiet_NaN();
    for (const RateHistory::Sample& sample : history.samples()) {
        const double value = sample.values[size_t(m_rate)];
        const bool isMeasured = !std::isnan(value);
        // Not every sample has a new round trip, and that is no outage.
        if (sample.atMs < nowMs - spanMs || sample.atMs > nowMs || (sample.isLinked && !isMeasured))
            continue;
        curve.times.append(double(sample.atMs) / 1000);
        curve.values.append(sample.isLinked ? value : std::numeric_limits<double>::quiet_NaN());
        last = curve.values.constLast(); // unknown while the server is unreachable
        if (sample.isLinked)
            top = std::max(top, value);
    }
    const int labelWidth = fontMetrics().horizontalAdvance(QStringLiteral("00:00:00"));
    // The step is rounded, which can almost double the number of labels.
    const int labels = std::clamp(m_plot->width() / (2 * labelWidth), 1, mostTimeLabels);
    PlotContent plot;
    plot.bottom.scale = { double(nowMs - spanMs) / 1000, double(nowMs) / 1000 };
    plot.bottom.addTicks(plot.bottom.scale.multiplesOf(clockStep(double(spanMs) / 1000, labels)), clockLabel);
    plot.left.scale = { 0, top * rateHeadroom };
    plot.left.addTicks(plot.left.scale.ticks(3), [this](double tick) { return rateLabel(m_rate, tick); });
    plot.curves.push_back(std::move(curve));
    m_plot->setContent(std::move(plot));
    m_value->setText(std::isnan(last) ? unknownFigure() : valueText(last));
}

} // namespace lockscope
