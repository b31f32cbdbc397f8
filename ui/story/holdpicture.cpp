// SPDX-License-Identifier: GPL-3.0-or-later
#include "story/holdpicture.h"

#include "common/style/theme.h"
#include "story/holdtext.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

namespace lockscope {

namespace {

constexpr double holdMarkReach = 6; // pixels from the center of a mark
constexpr qint64 mostSparseHolds = 150;

QColor holdMarkColor(HoldMark mark)
{
    const ThemeColors& colors = currentColors();
    return mark == HoldMark::Ordinary ? colors.info : mark == HoldMark::Removal ? colors.danger : colors.warning;
}

/// The opacity at a distance from the center. Marks differ in shape as well as in color.
double holdMarkOpacity(HoldMark mark, bool isSparse, double x, double y)
{
    const auto inside = [](double depth) { return std::clamp(depth + 0.5, 0.0, 1.0); };
    switch (mark) {
    case HoldMark::Ordinary:
        return isSparse ? 0.9 * inside(3 - std::hypot(x, y)) : 0.55 * inside(1.8 - std::hypot(x, y));
    case HoldMark::InferredExpiry:
        return inside(0.9 - std::abs(4.5 - x - y));
    case HoldMark::Expiry:
        return inside(5.2 - x - y);
    case HoldMark::Removal:
        break;
    }
    return inside(1.3 - std::abs(x - y)) * inside(4.5 - std::max(x, y));
}

int holdImageMargin(double pixelRatio) { return int(std::ceil(holdMarkReach * pixelRatio)); }

struct HoldStampPixel {
    qsizetype offset = 0; ///< in bytes, from the center
    int opacity = 0;
};

std::vector<HoldStampPixel> holdStamp(HoldMark mark, bool isSparse, double pixelRatio, qsizetype stride)
{
    const int reach = holdImageMargin(pixelRatio);
    std::vector<HoldStampPixel> stamp;
    for (int y = -reach; y <= reach; ++y) {
        for (int x = -reach; x <= reach; ++x) {
            const double opacity = holdMarkOpacity(mark, isSparse, std::abs(x) / pixelRatio, std::abs(y) / pixelRatio);
            if (opacity > 0)
                stamp.push_back({ y * stride + x, int(255 * opacity) });
        }
    }
    return stamp;
}

/// The rows above the result have only a few holds, each at least twice as long as the bulk.
int firstCrowdedHoldRow(const HoldLayer& layer, const HoldGrid& grid)
{
    constexpr int mostOutliers = 10;
    int count = 0;
    size_t cell = 0;
    while (cell < layer.endings.size() && count <= mostOutliers)
        count += layer.endings[cell++];
    return int(cell / size_t(grid.columns)) - (grid.rowOf(0) - grid.rowOf(holdLevelOf(2)));
}

/// The image has a margin, so that a mark at the edge is whole.
QImage holdLayerImage(const HoldLayer& layer, const HoldGrid& grid, HoldMark mark, bool isSparse, double pixelRatio)
{
    constexpr int mostStampsInCell = 3;
    constexpr uchar barOpacity = 170;
    const int margin = holdImageMargin(pixelRatio);
    QImage image(grid.columns + 2 * margin, grid.rows + 2 * margin, QImage::Format_Indexed8);
    image.fill(0U);
    const qsizetype stride = image.bytesPerLine();
    const std::vector<HoldStampPixel> bold = holdStamp(mark, true, pixelRatio, stride);
    const std::vector<HoldStampPixel> faint = holdStamp(mark, false, pixelRatio, stride);
    const int crowdedRow = isSparse ? grid.rows : firstCrowdedHoldRow(layer, grid);

    for (int row = 0; row < grid.rows; ++row) {
        uchar* center = image.scanLine(row + margin) + margin;
        for (size_t cell = grid.cell(row, 0), end = grid.cell(row + 1, 0); cell < end; ++cell, ++center) {
            for (int line = 0; layer.bars[cell] != 0 && line <= int(pixelRatio); ++line)
                center[line * stride] = std::max(center[line * stride], barOpacity);
            for (int i = std::min<int>(layer.endings[cell], mostStampsInCell); i > 0; --i) {
                for (const HoldStampPixel& pixel : row < crowdedRow ? bold : faint)
                    center[pixel.offset] += uchar((255 - center[pixel.offset]) * pixel.opacity / 255);
            }
        }
    }
    return image;
}

QImage tintedHoldLayer(QImage layer, HoldMark mark)
{
    const QColor color = holdMarkColor(mark);
    QList<QRgb> shades(256);
    for (int opacity = 0; opacity < shades.size(); ++opacity)
        shades[opacity] = qRgba(color.red(), color.green(), color.blue(), opacity);
    layer.setColorTable(shades);
    return layer;
}

double holdColumnX(const LaneFrame& frame, const HoldGrid& grid, double column)
{
    return std::lerp(frame.xOf(grid.period.fromMs), frame.xOf(grid.period.untilMs), column / grid.columns);
}

} // namespace

void makeHoldPicture(HoldPicture& picture)
{
    picture.plot = plotHolds(*picture.chart, picture.traced, picture.plot.grid);
    picture.figures = holdPeriod(*picture.chart, picture.figures.period);

    const bool isSparse = picture.plot.holdCount <= mostSparseHolds;
    for (size_t mark = 0; mark < holdMarkCount; ++mark) {
        if (const HoldLayer& layer = picture.plot.layers[mark]; !layer.endings.empty())
            picture.layers[mark]
                = holdLayerImage(layer, picture.plot.grid, HoldMark(mark), isSparse, picture.pixelRatio);
    }
}

QRect holdLengthArea(const LaneFrame& frame)
{
    constexpr int padding = 12;
    return { frame.margins.gutter, padding, frame.plotWidth(), std::max(frame.margins.ruler - 2 * padding, 1) };
}

void paintHoldScale(QPainter& painter, const LaneFrame& frame, const HoldChart& chart)
{
    const ThemeColors& colors = currentColors();
    const QRect area = holdLengthArea(frame);
    const HoldGrid scale { .rows = area.height(), .topLevel = chart.topLevel };
    const int textHeight = painter.fontMetrics().height();
    QList<int> labelRows;
    const auto label = [&](int y, const QString& text, const QColor& color) {
        if (std::ranges::any_of(std::as_const(labelRows), [&](int other) { return std::abs(other - y) < textHeight; }))
            return false;
        labelRows += y;
        painter.setPen(color);
        painter.drawText(
            QRect(0, y - textHeight, area.left() - 10, 2 * textHeight), Qt::AlignVCenter | Qt::AlignRight, text);
        return true;
    };

    for (const ChartedTtl& ttl : chart.ttls) {
        const int y = area.top() + scale.rowOf(holdLevelOf(ttl.ttlMs));
        const double left = std::max<double>(frame.xOf(ttl.period.fromMs), area.left());
        const double right = std::min<double>(frame.xOf(ttl.period.untilMs), area.right());
        if (left > right)
            continue;
        label(y, ttlLineText(ttl.ttlMs, chart.history->wasPolled), colors.warning);
        painter.setPen(QPen(colors.warning, 1, Qt::DashLine));
        painter.drawLine(QPointF(left, y), QPointF(right, y));
    }

    QColor rule = colors.border;
    rule.setAlpha(110);
    for (const qint64 ms : { 1, 10, 100, 1000, 10'000, 60'000, 600'000, 3'600'000, 86'400'000 }) {
        const int y = area.top() + scale.rowOf(holdLevelOf(ms));
        if (holdLevelOf(ms) <= chart.topLevel && label(y, roundLengthText(ms), colors.muted))
            painter.fillRect(area.left(), y, area.width(), 1, rule);
    }
}

void paintHoldLengths(QPainter& painter, const LaneFrame& frame, const HoldPicture& picture)
{
    const HoldGrid& grid = picture.plot.grid;
    const QRectF area = holdLengthArea(frame);
    const int margin = holdImageMargin(picture.pixelRatio);
    const QRectF target(QPointF(holdColumnX(frame, grid, -margin), area.top() - margin / picture.pixelRatio),
        QPointF(holdColumnX(frame, grid, grid.columns + margin), area.bottom() + margin / picture.pixelRatio));
    for (size_t mark = 0; mark < holdMarkCount; ++mark) {
        if (!picture.layers[mark].isNull())
            painter.drawImage(target, tintedHoldLayer(picture.layers[mark], HoldMark(mark)));
    }
}

void paintHoldLanes(QPainter& painter, const LaneFrame& frame, const HoldPicture& picture)
{
    constexpr float faintest = 0.2F;
    const HoldGrid& grid = picture.plot.grid;
    const double left = holdColumnX(frame, grid, 0);
    const double step = holdColumnX(frame, grid, 1) - left;
    for (size_t lane = 0; lane < picture.plot.lanes.size(); ++lane) {
        const std::vector<HoldLaneColumn>& columns = picture.plot.lanes[lane];
        const auto bar = [&](size_t column) {
            return QRectF(left + double(column) * step, frame.laneTop(lane) + 3, step, LaneFrame::laneHeight - 6);
        };
        const bool isUnnamed = picture.chart->lanes.at(qsizetype(lane)).kind == StoryParty::Kind::Unidentified;
        QColor shade = isUnnamed ? currentColors().muted : holdMarkColor(HoldMark::Ordinary);
        for (size_t column = 0; column < columns.size(); ++column) {
            shade.setAlphaF(std::min(faintest + (1 - faintest) * columns[column].load, isUnnamed ? 0.6F : 1.0F));
            if (columns[column].load > 0)
                painter.fillRect(bar(column), shade);
        }

        for (const HoldMark mark : { HoldMark::InferredExpiry, HoldMark::Expiry, HoldMark::Removal }) {
            const QBrush brush(
                holdMarkColor(mark), mark == HoldMark::InferredExpiry ? Qt::Dense3Pattern : Qt::SolidPattern);
            for (size_t column = 0; column < columns.size(); ++column) {
                if (columns[column].mark == mark)
                    painter.fillRect(bar(column).adjusted(-1, -2, 1, 2), brush);
            }
        }
    }
}

void paintHoldColumns(QPainter& painter, const LaneFrame& frame, const HoldGrid& grid, const std::vector<bool>& columns,
    const QRect& band, const QBrush& brush)
{
    constexpr double narrowest = 3;
    for (auto first = std::find(columns.begin(), columns.end(), true); first != columns.end();) {
        const auto end = std::find(first, columns.end(), false);
        const double left = holdColumnX(frame, grid, double(first - columns.begin()));
        const double right = holdColumnX(frame, grid, double(end - columns.begin()));
        painter.fillRect(QRectF(left, band.top(), std::max(right - left, narrowest), band.height()), brush);
        first = std::find(end, columns.end(), true);
    }
}

void paintHoldMark(QPainter& painter, const QPoint& center, HoldMark mark)
{
    const double pixelRatio = painter.device()->devicePixelRatio();
    QImage image = tintedHoldLayer(holdLayerImage({ { 1 }, { 0 } }, {}, mark, true, pixelRatio), mark);
    image.setDevicePixelRatio(pixelRatio);
    painter.drawImage(center - QPointF(holdMarkReach, holdMarkReach), image);
}

} // namespace lockscope
