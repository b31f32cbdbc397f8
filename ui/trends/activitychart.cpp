// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/activitychart.h"

#include "common/style/theme.h"

#include <QDateTime>
#include <QPainter>

#include <algorithm>

namespace lockscope {

namespace {

QColor fadedChartColor(QColor color, float opacity)
{
    color.setAlphaF(opacity);
    return color;
}

/// The longest of many holds is always well above their median, and drawing each would bury the real outliers.
bool hasOutlyingHold(const ActivityBar& bar)
{
    constexpr qint64 leastFactor = 3;
    constexpr qint64 leastExcessMs = 100;
    return bar.longestMs >= std::max(bar.medianMs * leastFactor, bar.medianMs + leastExcessMs);
}

QFont chartNoteFont(QFont font)
{
    if (font.pointSizeF() > 0)
        font.setPointSizeF(font.pointSizeF() * 0.9);
    return font;
}

} // namespace

// The light theme's warning color is made for text, and looks brown as an area.
QColor activityBarColor(bool isWarning)
{
    return isWarning ? themeColors(true).warning.darker(112) : fadedChartColor(currentColors().info, 0.68F);
}

ActivityChart::ActivityChart(const ActivityTable& table, const QRect& cell)
    : m_table(table)
    , m_cell(cell)
    , m_area(cell.adjusted(metricCellMargin, 4, -metricCellMargin, -5))
{
}

int ActivityChart::leftOf(int bar) const { return m_area.left() + bar * m_area.width() / activityBarCount; }

int ActivityChart::barAt(int x) const
{
    return std::clamp((x - m_area.left()) * activityBarCount / std::max(m_area.width(), 1), 0, activityBarCount - 1);
}

QRect ActivityChart::barRect(int bar) const
{
    return { leftOf(bar), m_area.top(), leftOf(bar + 1) - leftOf(bar), m_area.height() };
}

QMap<int, QString> ActivityChart::ticks(const QFont& font) const
{
    const QFontMetrics metrics(chartNoteFont(font));
    const qint64 spanMs = m_table.barMs * activityBarCount;
    const auto label = [spanMs](qint64 ms) {
        return QDateTime::fromMSecsSinceEpoch(ms).toString(QStringView(spanMs < 600'000 ? u"HH:mm:ss" : u"HH:mm"));
    };
    const int labelWidth = metrics.horizontalAdvance(label(0)) + metricCellMargin;

    qint64 stepMs = 0;
    for (const qint64 seconds : { 30, 60, 120, 300, 600, 1800, 3600, 10'800, 21'600, 43'200 }) {
        stepMs = seconds * 1000;
        if (stepMs * m_area.width() >= labelWidth * spanMs)
            break;
    }

    QMap<int, QString> found;
    const qint64 localMs = m_table.fromMs + QDateTime::fromMSecsSinceEpoch(m_table.fromMs).offsetFromUtc() * 1000LL;
    for (qint64 offsetMs = stepMs - localMs % stepMs; offsetMs <= spanMs; offsetMs += stepMs)
        found.insert(m_area.left() + int(offsetMs * m_area.width() / spanMs) - 1, label(m_table.fromMs + offsetMs));
    return found;
}

void ActivityChart::paintAxis(QPainter& painter) const
{
    constexpr int tickHeight = 3;
    const QMap<int, QString> all = ticks(painter.font());
    painter.setFont(chartNoteFont(painter.font()));
    painter.setPen(currentColors().muted);

    for (auto tick = all.cbegin(); tick != all.cend(); ++tick) {
        const int left = tick.key() - painter.fontMetrics().horizontalAdvance(*tick) / 2;
        painter.fillRect(tick.key(), m_cell.bottom() - tickHeight, 1, tickHeight, currentColors().muted);
        painter.drawText(left, m_cell.bottom() - tickHeight - 2, *tick);
    }
}

void ActivityChart::paintGround(QPainter& painter) const
{
    const ThemeColors& colors = currentColors();
    painter.fillRect(m_area.left(), m_area.bottom() + 1, m_area.width(), 1, colors.border);

    const QBrush hatching(fadedChartColor(colors.muted, 0.35F), Qt::BDiagPattern);
    for (int bar = 0; bar < activityBarCount; ++bar) {
        if (m_table.hasGap[size_t(bar)])
            painter.fillRect(barRect(bar), hatching);
    }
}

void ActivityChart::paintBar(QPainter& painter, int bar, double share, const QColor& color) const
{
    const QRect full = barRect(bar);
    const int height = std::max(qRound(std::min(share, 1.0) * full.height()), 2);
    painter.fillRect(full.adjusted(0, full.height() - height, full.width() > 2 ? -1 : 0, 0), color);
}

void ActivityChart::paintRates(QPainter& painter, const ActivityRow& row) const
{
    paintGround(painter);

    const double scale = row.rateScale();
    const QColor color = activityBarColor(false);
    for (int bar = 0; bar < activityBarCount; ++bar) {
        if (const double rate = row.bars[bar].rate; rate > 0)
            paintBar(painter, bar, rate / scale, color);
    }
}

void ActivityChart::paintHolds(QPainter& painter, const ActivityRow& row) const
{
    paintGround(painter);

    const auto scale = double(row.holdScaleMs());
    for (int bar = 0; bar < activityBarCount; ++bar) {
        const ActivityBar& holds = row.bars[bar];
        const bool hasLapsed = holds.expiries > 0 && row.shouldRelease();
        const QColor color = activityBarColor(hasLapsed);
        if (hasOutlyingHold(holds))
            paintBar(painter, bar, double(holds.longestMs) / scale, fadedChartColor(color, 0.25F));
        if (holds.chartedMs >= 0)
            paintBar(painter, bar, double(holds.chartedMs) / scale, color);
        if (hasLapsed)
            painter.fillRect(
                leftOf(bar), m_area.bottom() + 2, std::max(barRect(bar).width() - 1, 2), 2, currentColors().warning);
    }
}

} // namespace lockscope
