// SPDX-License-Identifier: GPL-3.0-or-later
#include "monitor/trendpaint.h"

#include "common/figure.h"
#include "common/urgencytone.h"

#include <QCoreApplication>
#include <QLocale>
#include <QPainter>

namespace lockscope {

namespace {

struct TrendText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Monitor)
};

constexpr qsizetype sparklineBars = 30; // divides every span

/// In ascending order of what wins when several seconds share a pixel.
enum class TrendMark : quint8 { Before, Idle, Active, Unobserved, WorthChecking, Warning, Blocking };

TrendMark trendMarkAgo(const ActivityTrend& trend, qsizetype ago)
{
    const ActivitySecond* known = trend.secondAgo(ago);
    if (!known)
        return TrendMark::Before;
    const ActivitySecond& second = *known;
    if (!second.isObserved)
        return TrendMark::Unobserved;
    switch (second.urgency) {
    case Urgency::Blocking:
        return TrendMark::Blocking;
    case Urgency::Warning:
        return TrendMark::Warning;
    case Urgency::WorthChecking:
        return TrendMark::WorthChecking;
    case Urgency::None:
        break;
    }
    return second.isHeld || second.acquisitions > 0 ? TrendMark::Active : TrendMark::Idle;
}

void paintTrendMark(QPainter& painter, const QRect& cell, TrendMark mark)
{
    const ThemeColors& colors = currentColors();
    const auto bar = [&](int height, const QBrush& brush) {
        painter.fillRect(cell.x(), cell.y() + (cell.height() - height) / 2, cell.width(), height, brush);
    };
    QColor amber = colors.warning;
    amber.setAlphaF(0.6F); // no heavier than the badge of the same problem
    QColor calm = colors.info;
    calm.setAlphaF(0.55F);
    switch (mark) {
    case TrendMark::Before:
        return;
    case TrendMark::Idle:
        return bar(1, colors.muted);
    case TrendMark::Active:
        return bar(cell.height() * 2 / 5, calm);
    case TrendMark::Unobserved:
        return bar(cell.height(), QBrush(colors.muted, Qt::BDiagPattern));
    case TrendMark::WorthChecking:
        return bar(cell.height() * 3 / 5, colors.muted);
    case TrendMark::Warning:
        return bar(cell.height() * 4 / 5, amber);
    case TrendMark::Blocking:
        return bar(cell.height(), colors.danger);
    }
}

} // namespace

void paintSparkline(QPainter& painter, const QRect& area, qsizetype span, const QColor& color,
    const std::function<float(qsizetype)>& valueAgo)
{
    const qsizetype perBar = std::max<qsizetype>(span / sparklineBars, 1);
    std::array<float, sparklineBars> bars {};
    for (qsizetype bar = 0; bar < sparklineBars; ++bar) {
        float sum = 0;
        int known = 0;
        for (qsizetype ago = bar * perBar; ago < (bar + 1) * perBar; ++ago) {
            const float value = valueAgo(ago);
            sum += std::max(value, 0.0F);
            known += value >= 0 ? 1 : 0;
        }
        bars[size_t(bar)] = known > 0 ? sum / float(known) : -1;
    }
    const float highest = std::ranges::max(bars);
    const int step = std::max(area.width() / int(sparklineBars), 1);
    for (int bar = 0; bar < sparklineBars; ++bar) {
        const float value = bars[size_t(bar)];
        const int height = value > 0 ? std::max(qRound(value / highest * float(area.height())), 2) : 1;
        if (value >= 0) {
            painter.fillRect(area.right() + 1 - (bar + 1) * step, area.bottom() + 1 - height,
                step > 2 ? step - 1 : step, height, color);
        }
    }
}

void paintRateSparkline(
    QPainter& painter, const QRect& area, qsizetype span, const QColor& color, const ActivityTrend& trend)
{
    paintSparkline(
        painter, area, span, color, [&trend](qsizetype ago) { return float(trend.rate(1, ago).value_or(-1)); });
}

void paintVerdictTimeline(QPainter& painter, const QRect& area, qsizetype span, const ActivityTrend& trend)
{
    const auto xOf = [&](qsizetype ago) { return area.right() + 1 - int(ago * area.width() / span); };
    TrendMark run = TrendMark::Before;
    TrendMark pixel = TrendMark::Before;
    int runEnd = xOf(0);
    for (qsizetype ago = 0; ago < span; ++ago) {
        pixel = std::max(pixel, trendMarkAgo(trend, ago));
        const int x = xOf(ago);
        if (xOf(ago + 1) == x)
            continue;
        if (pixel != run) {
            paintTrendMark(painter, { x, area.y(), runEnd - x, area.height() }, std::exchange(run, pixel));
            runEnd = x;
        }
        pixel = TrendMark::Before;
    }
    paintTrendMark(painter, { area.x(), area.y(), runEnd - area.x(), area.height() }, run);
}

QString acquisitionRateText(std::optional<double> perSecond)
{
    if (!perSecond)
        return unknownFigure();
    const auto number = [](double rate) { return QLocale().toString(rate, 'f', rate > 0 && rate < 10 ? 1 : 0); };
    return *perSecond > 0 && *perSecond < 0.1 ? TrendText::tr("%1/min").arg(number(*perSecond * 60))
                                              : TrendText::tr("%1/s").arg(number(*perSecond));
}

} // namespace lockscope
