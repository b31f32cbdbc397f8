// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/widgets/plotcanvas.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

namespace lockscope {

namespace {

constexpr int plotTickLength = 5;
constexpr int plotLabelGap = 5;
constexpr double plotLineWidth = 1.6;

QSize largestLabel(const PlotAxis& axis, const QFontMetrics& metrics)
{
    QSize largest(0, 0);
    for (const PlotAxis::Tick& tick : axis.ticks)
        largest = largest.expandedTo(metrics.size(0, tick.label));
    return largest;
}

/// Keeps at most two points for each pixel column, the lowest and the highest, so that a long curve is painted
/// as quickly as a short one and loses no peak.
void appendThinned(QPolygonF& line, const QPointF& point)
{
    const qsizetype count = line.size();
    if (count < 2 || std::floor(line[count - 2].x()) != std::floor(point.x())) {
        line.append(point);
        return;
    }
    QPointF& first = line[count - 2];
    QPointF& second = line[count - 1];
    if ((point.y() - first.y()) * (point.y() - second.y()) <= 0)
        return; // between the two
    if (std::abs(point.y() - first.y()) < std::abs(point.y() - second.y()))
        first = second;
    second = point;
}

/// One painting of a plot.
class PlotPainter {
public:
    PlotPainter(QPainter& painter, const PlotContent& content, const QRect& area)
        : m_painter(painter)
        , m_content(content)
        , m_area(area)
    {
    }
    void bands();
    void grid();
    void curve(const PlotCurve& curve);
    void point(const PlotPoint& point);
    void bandNames();
    void bottomAxis();
    void sideAxis(const PlotAxis& axis, Qt::Edge edge);

private:
    [[nodiscard]] double x(double value) const
    {
        return m_area.left() + m_content.bottom.scale.fraction(value) * m_area.width();
    }
    [[nodiscard]] double y(const PlotAxis& axis, double value) const
    {
        return m_area.bottom() - axis.scale.fraction(value) * m_area.height();
    }
    [[nodiscard]] QColor labelColor(const PlotAxis& axis) const
    {
        return !axis.tone ? m_colors.muted : axis.tone == Tone::Neutral ? m_colors.text : m_colors.tone(*axis.tone);
    }
    void label(const QPoint& anchor, Qt::Alignment alignment, const QString& text);
    void stretch(const PlotCurve& curve, QPolygonF line);

    QPainter& m_painter;
    const PlotContent& m_content;
    const QRect m_area;
    const ThemeColors& m_colors = currentColors();
};

void PlotPainter::label(const QPoint& anchor, Qt::Alignment alignment, const QString& text)
{
    m_painter.drawText(QRect(anchor, QSize(0, 0)), int(alignment) | Qt::TextDontClip, text);
}

void PlotPainter::bands()
{
    constexpr double narrowest = 2; // an instant is visible, too
    m_painter.setPen(QPen(m_colors.warning, 1, Qt::DotLine));
    m_painter.setBrush(m_colors.warningGround);
    for (const PlotBand& band : m_content.bands) {
        const double width = std::max(narrowest, x(band.until) - x(band.from));
        m_painter.drawRect(qRound(x(band.from)), m_area.top(), qRound(width), m_area.height() - 1);
    }
}

void PlotPainter::bandNames()
{
    m_painter.setPen(m_colors.warning);
    int free = 0;
    for (const PlotBand& band : m_content.bands) {
        const int left = qRound(x(band.from)) + 3;
        if (left < free)
            continue;
        label({ left, m_area.top() + 1 }, Qt::AlignLeft | Qt::AlignTop, band.name);
        free = left + m_painter.fontMetrics().horizontalAdvance(band.name) + 2 * plotLabelGap;
    }
}

void PlotPainter::grid()
{
    m_painter.setPen(QPen(m_colors.border, 1, Qt::DotLine));
    for (const PlotAxis::Tick& tick : m_content.left.ticks) {
        const int at = qRound(y(m_content.left, tick.at));
        m_painter.drawLine(m_area.left(), at, m_area.right(), at);
    }
}

void PlotPainter::stretch(const PlotCurve& curve, QPolygonF line)
{
    if (line.size() < 2)
        return;
    const qsizetype count = line.size();
    QColor color = m_colors.tone(curve.tone);
    const QPen pen(color, plotLineWidth, curve.isDashed ? Qt::DashLine : Qt::SolidLine);
    if (curve.isFilled) {
        color.setAlphaF(0.15F);
        line << QPointF(line.constLast().x(), m_area.bottom()) << QPointF(line.constFirst().x(), m_area.bottom());
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(color);
        m_painter.drawPolygon(line);
    }
    m_painter.setPen(pen);
    m_painter.drawPolyline(line.constData(), int(count));
}

void PlotPainter::curve(const PlotCurve& curve)
{
    const PlotAxis& axis = curve.usesRightAxis && m_content.right ? *m_content.right : m_content.left;
    QPolygonF line;
    for (qsizetype i = 0; i < curve.values.size(); ++i) {
        if (std::isnan(curve.values[i]))
            stretch(curve, std::exchange(line, {}));
        else
            appendThinned(line, { x(curve.times[i]), y(axis, curve.values[i]) });
    }
    stretch(curve, std::move(line));
}

void PlotPainter::point(const PlotPoint& point)
{
    constexpr double radius = 4.5;
    constexpr double whisker = 7;
    const QColor color = point.isFailure ? m_colors.danger : m_colors.info;
    const QPointF center(x(point.at), y(m_content.left, point.value));
    m_painter.setPen(QPen(color, plotLineWidth));
    for (const int side : { -1, 1 }) {
        const QPointF end(center.x(), y(m_content.left, point.value - side * point.halfWidth));
        if (point.halfWidth > 0)
            m_painter.drawLine(end - QPointF(whisker, 0), end + QPointF(whisker, 0));
        if (std::abs(end.y() - center.y()) > radius)
            m_painter.drawLine(center + QPointF(0, side * (radius + 0.5)), end);
    }
    m_painter.setPen(QPen(color, point.isFailure ? 2 : 1));
    m_painter.setBrush(color);
    if (point.isFailure) {
        for (const QPointF& arm : { QPointF(radius, radius), QPointF(radius, -radius) })
            m_painter.drawLine(center - arm, center + arm);
    } else {
        m_painter.drawEllipse(center, radius, radius);
    }
}

void PlotPainter::bottomAxis()
{
    m_painter.setPen(m_colors.border);
    m_painter.drawLine(m_area.bottomLeft(), m_area.bottomRight());
    for (const PlotAxis::Tick& tick : m_content.bottom.ticks) {
        const int at = qRound(x(tick.at));
        m_painter.setPen(m_colors.border);
        m_painter.drawLine(at, m_area.bottom(), at, m_area.bottom() - plotTickLength);
        m_painter.setPen(labelColor(m_content.bottom));
        const int half = m_painter.fontMetrics().size(0, tick.label).width() / 2;
        if (at >= half && at + half <= m_painter.window().width()) // a clipped number would mislead
            label({ at, m_area.bottom() + plotLabelGap }, Qt::AlignHCenter | Qt::AlignTop, tick.label);
    }
}

void PlotPainter::sideAxis(const PlotAxis& axis, Qt::Edge edge)
{
    const bool isLeft = edge == Qt::LeftEdge;
    const int side = isLeft ? m_area.left() : m_area.right();
    const int inwards = isLeft ? 1 : -1;
    m_painter.setPen(m_colors.border);
    m_painter.drawLine(side, m_area.top(), side, m_area.bottom());
    for (const PlotAxis::Tick& tick : axis.ticks) {
        const int at = qRound(y(axis, tick.at));
        m_painter.setPen(m_colors.border);
        m_painter.drawLine(side, at, side + inwards * plotTickLength, at);
        m_painter.setPen(labelColor(axis));
        label({ side - inwards * plotLabelGap, at }, (isLeft ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter,
            tick.label);
    }
}

} // namespace

void PlotAxis::addTicks(const std::vector<double>& values, const std::function<QString(double)>& label)
{
    for (const double value : values)
        ticks.push_back({ value, label(value) });
}

PlotCanvas::PlotCanvas(const QMargins& margins, QWidget* parent)
    : QWidget(parent)
    , m_margins(margins)
{
    setAttribute(Qt::WA_OpaquePaintEvent);
    setLayoutDirection(Qt::LeftToRight);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Expanding);
    setMinimumHeight(96);
}

void PlotCanvas::setContent(PlotContent content)
{
    m_content = std::move(content);
    update();
}

QFont PlotCanvas::labelFont() const
{
    QFont small = font();
    small.setPointSizeF(small.pointSizeF() * 0.85);
    return small;
}

QRect PlotCanvas::area() const
{
    const QFontMetrics metrics(labelFont());
    const int right = m_content.right ? largestLabel(*m_content.right, metrics).width() : 0;
    const QMargins needed(largestLabel(m_content.left, metrics).width() + 2 * plotLabelGap, metrics.height() / 2,
        right + 2 * plotLabelGap, largestLabel(m_content.bottom, metrics).height() + 2 * plotLabelGap);
    return rect().marginsRemoved(needed | m_margins);
}

void PlotCanvas::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    painter.fillRect(rect(), currentColors().base);
    painter.setFont(labelFont());
    const QRect inside = area();
    PlotPainter plot(painter, m_content, inside);
    painter.setClipRect(inside);
    plot.bands();
    plot.grid();
    painter.setRenderHint(QPainter::Antialiasing);
    for (const PlotCurve& curve : m_content.curves)
        plot.curve(curve);
    plot.bandNames();
    painter.setClipping(false); // a point at zero is shown whole
    for (const PlotPoint& point : m_content.points)
        plot.point(point);
    painter.setRenderHint(QPainter::Antialiasing, false);
    plot.bottomAxis();
    plot.sideAxis(m_content.left, Qt::LeftEdge);
    if (m_content.right)
        plot.sideAxis(*m_content.right, Qt::RightEdge);
}

} // namespace lockscope
