// SPDX-License-Identifier: GPL-3.0-or-later

// How the time line is painted.
#include "base/text/bytetext.h"
#include "common/locktext.h"
#include "common/presentation.h"
#include "common/style/theme.h"
#include "past/pasttext.h"
#include "past/timeline.h"
#include "past/timelinemeasures.h"

#include <QLocale>
#include <QPainter>
#include <QScrollBar>

#include <algorithm>
#include <array>
#include <vector>

namespace lockscope {

namespace {

constexpr int labelDistance = 110; // pixels between two times, at least
constexpr int markHeight = 8; // of the handle on the ruler
constexpr qint64 secondMs = 1000;
constexpr qint64 minuteMs = 60 * secondMs;
constexpr qint64 dayMs = 24 * 60 * minuteMs;

// Lines of pixels within a lane: who holds is a thick bar, who waits a thin one below it.
constexpr int holdTop = 1;
constexpr int holdBottom = 15;
constexpr int waitTop = 16;
constexpr int waitBottom = 19;
constexpr int narrowestLabeledHold = 48; // pixels

qint64 rulerStep(double leastMs)
{
    static constexpr std::array<qint64, 30> steps { 1, 2, 5, 10, 20, 50, 100, 200, 500, secondMs, 2 * secondMs,
        5 * secondMs, 10 * secondMs, 15 * secondMs, 30 * secondMs, minuteMs, 2 * minuteMs, 5 * minuteMs, 10 * minuteMs,
        15 * minuteMs, 30 * minuteMs, 60 * minuteMs, 120 * minuteMs, 180 * minuteMs, 360 * minuteMs, 720 * minuteMs,
        dayMs, 2 * dayMs, 7 * dayMs, 28 * dayMs };
    const auto found
        = std::find_if(steps.begin(), steps.end(), [leastMs](qint64 step) { return double(step) >= leastMs; });
    return found == steps.end() ? steps.back() : *found;
}

QString rulerText(const QDateTime& time, qint64 step)
{
    if (time.time().msecsSinceStartOfDay() == 0)
        return QLocale().toString(time.date(), QStringLiteral("ddd d MMM"));
    if (step >= minuteMs)
        return time.toString(QStringLiteral("HH:mm"));
    return time.toString(step >= secondMs ? QStringLiteral("HH:mm:ss") : QStringLiteral("HH:mm:ss.zzz"));
}

QColor mixed(const QColor& color, const QColor& ground, float part)
{
    const auto mix = [part](float one, float other) { return one * part + other * (1 - part); };
    return QColor::fromRgbF(
        mix(color.redF(), ground.redF()), mix(color.greenF(), ground.greenF()), mix(color.blueF(), ground.blueF()));
}

} // namespace

void Timeline::paintEvent(QPaintEvent*)
{
    QPainter painter(viewport());
    const ThemeColors& colors = currentColors();
    painter.fillRect(viewport()->rect(), colors.base);
    if (!m_isFolded) {
        painter.save();
        painter.setClipRect(viewport()->rect().adjusted(0, timeline::ruler, 0, 0));
        paintNames(painter);
        paintLanes(painter);
        paintHoldLabels(painter);
        paintGaps(painter);
        paintTakeovers(painter);
        painter.restore();
    }
    paintRuler(painter);
    paintMoment(painter);
    if (!m_isFolded && m_lanes.isEmpty()) {
        painter.setPen(colors.muted);
        painter.drawText(viewport()->rect().adjusted(timeline::gutter, timeline::ruler, -24, 0),
            Qt::AlignCenter | Qt::TextWordWrap,
            m_filter.isEmpty() || !m_history || m_history->intervals.empty()
                ? m_emptyText
                : tr("No recorded hold matches the filter."));
    }
}

void Timeline::paintNames(QPainter& painter) const
{
    const ThemeColors& colors = currentColors();
    const auto first = size_t(verticalScrollBar()->value() / timeline::laneHeight);
    for (size_t lane = first; lane < m_lanes.count() && laneTop(lane) < viewport()->height(); ++lane) {
        const QRect row(0, laneTop(lane), viewport()->width(), timeline::laneHeight);
        const bool isSelected = m_selectedLane == lane;
        if (isSelected)
            painter.fillRect(row, colors.infoGround);
        else if (lane % 2 == 1)
            painter.fillRect(row, colors.alternate);
        QFont name = font();
        name.setBold(isSelected);
        painter.setFont(name);
        painter.setPen(isSelected ? colors.text : colors.muted);
        const int room = timeline::gutter - 16;
        painter.drawText(QRect(8, row.top(), room, row.height()), Qt::AlignVCenter | Qt::AlignLeft,
            painter.fontMetrics().elidedText(nameOf(lane), Qt::ElideMiddle, room));
    }
    painter.setFont(font());
}

void Timeline::paintLanes(QPainter& painter)
{
    if (m_lanes.isEmpty())
        return;
    const auto first = size_t(verticalScrollBar()->value() / timeline::laneHeight);
    const int top = laneTop(first);
    const auto fitting = size_t((viewport()->height() - top) / timeline::laneHeight + 1);
    if (m_image.isNull() && first < m_lanes.count())
        m_image = laneImage(first, std::min(fitting, m_lanes.count() - first));
    painter.drawImage(QPoint(timeline::gutter, top), m_image);
}

// Pixel by pixel: a column may hold a thousand things, and is painted once.
QImage Timeline::laneImage(size_t firstLane, size_t lanes) const
{
    const ThemeColors& colors = currentColors();
    const QRgb held = colors.info.rgb();
    const QRgb partly = mixed(colors.info, colors.base, 0.7F).rgb();
    const QRgb waited = colors.warning.rgb();
    const QRgb forced = colors.danger.rgb();
    const int width = m_axis.width();
    const std::vector<quint8> marks = m_lanes.marks(shown(), width, firstLane, lanes);
    QImage image(width, int(lanes) * timeline::laneHeight, QImage::Format_ARGB32_Premultiplied);
    image.fill(Qt::transparent);
    for (int y = 0; y < image.height(); ++y) {
        const int line = y % timeline::laneHeight;
        const bool isHoldLine = line >= holdTop && line < holdBottom;
        const bool isWaitLine = line >= waitTop && line < waitBottom;
        const bool isRim = line == holdTop || line == holdBottom - 1;
        const quint8* row = marks.data() + size_t(y / timeline::laneHeight) * size_t(width);
        auto* pixels = reinterpret_cast<QRgb*>(image.scanLine(y));
        for (int x = 0; x < width; ++x) {
            const quint8 mark = row[x];
            if (mark == 0)
                continue;
            const int marksHere = mark | (x > 0 ? row[x - 1] : 0);
            const bool isOverlap = (marksHere & HeldBySeveral) != 0 && line >= holdTop && line < waitBottom;
            if ((marksHere & EndedByForce) != 0 || isOverlap)
                pixels[x] = forced;
            else if (isWaitLine && (mark & WaitedFor) != 0)
                pixels[x] = waited;
            else if (isHoldLine && (mark & HeldThroughout) != 0)
                pixels[x] = held;
            else if (isHoldLine && (mark & HeldForAPart) != 0)
                pixels[x] = partly;
            else if (isHoldLine && (mark & PossiblyHeld) != 0 && (isRim || (x + line) % 4 == 0))
                pixels[x] = held;
        }
    }
    return image;
}

// A bar that is wide enough names what its lane does not: the holder, or the lock.
void Timeline::paintHoldLabels(QPainter& painter) const
{
    const auto first = size_t(verticalScrollBar()->value() / timeline::laneHeight);
    const size_t fitting = size_t(viewport()->height() / timeline::laneHeight) + 1;
    const LockHistory& history = m_lanes.history();
    QFont small = font();
    small.setPixelSize(holdBottom - holdTop - 3);
    painter.setFont(small);
    painter.setPen(currentColors().base);
    std::vector<double> freeFrom(fitting, timeline::gutter); // holds in a lane may overlap; their labels must not
    const qint64 shortestMs = m_axis.length() * narrowestLabeledHold / m_axis.width();
    for (const auto& [lane, index] : m_lanes.longHolds(shown(), shortestMs, first, fitting)) {
        const HeldInterval& held = history.intervals[index];
        const double left = std::max(xOf(held.fromMs), freeFrom[lane - first]);
        const double right = std::min(xOf(held.untilMs), xOf(m_axis.until()));
        if (right - left < narrowestLabeledHold)
            continue;
        const QString name = m_lanes.grouping() == LaneGrouping::Lock ? presentable(holderText(history.holderOf(held)))
                                                                      : displayText(history.locks[held.lock].key, 120);
        const QString text = painter.fontMetrics().elidedText(name, Qt::ElideRight, int(right - left) - 8);
        const QRectF place(
            left + 1, laneTop(lane) + holdTop, painter.fontMetrics().horizontalAdvance(text) + 6, holdBottom - holdTop);
        if (held.isPartlyUnobserved() && !text.isEmpty()) // hatching is no background for text
            painter.fillRect(place, currentColors().info);
        painter.drawText(place, Qt::AlignCenter, text);
        freeFrom[lane - first] = place.right();
    }
    painter.setFont(font());
}

void Timeline::paintGaps(QPainter& painter) const
{
    if (!m_history)
        return;
    const ThemeColors& colors = currentColors();
    QColor ground = colors.muted;
    ground.setAlphaF(0.12F);
    QColor lines = colors.muted;
    lines.setAlphaF(0.55F);
    const auto hatch = [&](qint64 since, qint64 until) {
        if (until <= m_axis.from() || since >= m_axis.until())
            return;
        const double left = std::max(xOf(since), double(timeline::gutter));
        const double right = std::min(xOf(until), double(timeline::gutter + m_axis.width()));
        const QRectF area(left, 0, std::max(1.0, right - left), viewport()->height());
        painter.fillRect(area, ground);
        painter.fillRect(area, QBrush(lines, Qt::BDiagPattern));
    };
    if (m_history->firstMs > 0)
        hatch(0, m_history->firstMs);
    for (const RecordedGap& gap : m_history->gaps)
        hatch(std::max(gap.sinceMs, m_history->firstMs), gap.untilMs > 0 ? gap.untilMs : endMs());
}

// After a failover another server answers: what is there may differ from what was held before.
void Timeline::paintTakeovers(QPainter& painter) const
{
    const ThemeColors& colors = currentColors();
    QColor ground = colors.base;
    ground.setAlphaF(0.85F);
    for (const RecordedTakeover& takeover : m_history ? m_history->takeovers : std::vector<RecordedTakeover>()) {
        const double x = xOf(takeover.atMs);
        if (x < timeline::gutter || x > timeline::gutter + m_axis.width())
            continue;
        painter.setPen(QPen(colors.text, 1, Qt::DashLine));
        painter.drawLine(QPointF(x, timeline::ruler), QPointF(x, viewport()->height()));
        const QString text = tr("master: %1").arg(presentable(takeover.to));
        const QSizeF size(painter.fontMetrics().horizontalAdvance(text) + 8, painter.fontMetrics().height());
        const double left = std::min(x + 2, viewport()->width() - size.width());
        const QRectF place(QPointF(left, viewport()->height() - size.height() - 2), size);
        painter.fillRect(place, ground);
        painter.drawText(place, Qt::AlignCenter, text);
    }
}

void Timeline::paintRuler(QPainter& painter) const
{
    const ThemeColors& colors = currentColors();
    const QRect strip(0, 0, viewport()->width(), timeline::ruler);
    painter.fillRect(strip, colors.window);
    if (m_isFolded) {
        painter.save();
        painter.setClipRect(strip.adjusted(timeline::gutter, timeline::ruler - 6, -timeline::rightMargin, 0));
        paintGaps(painter);
        painter.restore();
    }
    painter.setPen(colors.border);
    painter.drawLine(strip.topLeft(), strip.topRight());
    painter.drawLine(strip.bottomLeft(), strip.bottomRight());
    QFont small = font();
    small.setPointSizeF(small.pointSizeF() * 0.85);
    painter.setFont(small);
    const double length = double(m_axis.length());
    const qint64 step = rulerStep(length * labelDistance / m_axis.width());
    // Round times of the clock on the wall, not of UTC.
    const qint64 offset = QDateTime::fromMSecsSinceEpoch(m_axis.from()).offsetFromUtc() * secondMs;
    for (qint64 ms = (m_axis.from() + offset + step - 1) / step * step - offset; ms <= m_axis.until(); ms += step) {
        const double x = xOf(ms);
        painter.setPen(colors.border);
        painter.drawLine(QPointF(x, timeline::ruler - 7), QPointF(x, timeline::ruler - 1));
        const QString text = rulerText(QDateTime::fromMSecsSinceEpoch(ms), step);
        const double width = painter.fontMetrics().horizontalAdvance(text) + 2;
        if (x - width / 2 < timeline::gutter || x + width / 2 > viewport()->width())
            continue;
        painter.setPen(colors.muted);
        painter.drawText(QRectF(x - width / 2, 2, width, timeline::ruler - 9), Qt::AlignCenter, text);
    }
    painter.setFont(font());
}

// A handle on the ruler and a line through the lanes.
void Timeline::paintMoment(QPainter& painter) const
{
    const ThemeColors& colors = currentColors();
    const double x = xOf(m_moment.value_or(endMs()));
    if (x < timeline::gutter - 1 || x > viewport()->width())
        return;
    const QColor color = m_moment ? colors.warning : colors.positive;
    painter.setPen(QPen(color, m_moment ? 2 : 1));
    painter.drawLine(QPointF(x, 2), QPointF(x, viewport()->height()));
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setBrush(color);
    painter.setPen(Qt::NoPen);
    const std::array<QPointF, 3> handle { QPointF(x - 6, 1), QPointF(x + 6, 1), QPointF(x, 1 + markHeight) };
    painter.drawPolygon(handle.data(), int(handle.size()));
    painter.setRenderHint(QPainter::Antialiasing, false);
}

} // namespace lockscope
