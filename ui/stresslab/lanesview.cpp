// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/lanesview.h"

#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "common/style/theme.h"
#include "stresslab/labtext.h"

#include <QCoreApplication>
#include <QLocale>
#include <QPainter>
#include <QScrollBar>

#include <algorithm>
#include <array>
#include <cmath>

namespace lockscope {

namespace {

constexpr qint64 longestLanesView = 600'000'000'000; // ns
constexpr LaneFrame::Margins clientMargins { .gutter = 92, .right = 12, .ruler = 26, .legend = 26 };
constexpr int tickDistance = 110; // pixels, about
constexpr int tokenEnd = 8; // last characters of a token
constexpr int kinds = 4;

/// A round time, about as long as `ns`: 1, 2 or 5 times a power of ten.
qint64 roundStep(double ns)
{
    const double decade = std::pow(10, std::floor(std::log10(std::max(1.0, ns))));
    for (const double step : { 1.0, 2.0, 5.0 }) {
        if (ns <= step * decade)
            return qint64(step * decade);
    }
    return qint64(10 * decade);
}

QString tickText(qint64 time, qint64 step)
{
    const QLocale locale;
    const int decimals = std::clamp(int(std::ceil(9 - std::log10(double(step)))), 0, 6);
    return QCoreApplication::translate("lockscope::LanesView", "%1 s")
        .arg(locale.toString(double(time) / 1e9, 'f', decimals));
}

} // namespace

LanesView::LanesView(QWidget* parent)
    : QAbstractScrollArea(parent)
    , m_axis(*this,
          { clientMargins, shortestView, longestLanesView, false, [this](const QPoint& at) { return textAt(at); } })
{
    setAccessibleName(tr("Client lanes"));
    setFocusPolicy(Qt::StrongFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    viewport()->setMouseTracking(true);
    wireAxis();
    setStretch(0, m_followed);
}

void LanesView::clear()
{
    m_lanes = {};
    m_axis.setLaneCount(0);
    setFollowing(true);
    setStretch(0, m_followed);
}

void LanesView::addProgress(const StressProgress& progress)
{
    m_lanes.addProgress(progress);
    m_axis.setLaneCount(m_lanes.clients().size());
    if (m_isFollowing)
        fitToEnd();
    viewport()->update();
}

void LanesView::showViolation(const Violation& violation, const LaneScene& scene)
{
    m_lanes.mark(violation, scene);
    m_axis.setLaneCount(m_lanes.clients().size());
    setFollowing(false);
    const LaneStretch stretch = violationStretch(violation);
    setStretch(stretch.from, stretch.until);
    verticalScrollBar()->setValue(0);
}

void LanesView::follow()
{
    m_lanes.unmark();
    m_axis.setLaneCount(m_lanes.clients().size());
    setFollowing(true);
    fitToEnd();
}

LaneStretch LanesView::shown() const { return { m_axis.from(), m_axis.until() }; }

void LanesView::setFollowing(bool following)
{
    if (following == m_isFollowing)
        return;
    m_isFollowing = following;
    Q_EMIT followingChanged(following);
}

void LanesView::setStretch(qint64 from, qint64 until)
{
    m_axis.setRange(from, until);
    updateDescription();
    viewport()->update();
}

// Where the clients are fast, what is kept is shorter than the time that was asked for.
void LanesView::fitToEnd()
{
    const qint64 end = m_lanes.end();
    const qint64 length = std::clamp(end - m_lanes.start(), shortestView, m_followed);
    setStretch(std::max<qint64>(0, end - length), std::max(end, length));
}

void LanesView::wireAxis()
{
    connect(&m_axis, &TimeAxis::zoomed, this, [this](qint64 from, qint64 until) {
        if (m_isFollowing) {
            m_followed = until - from;
            return fitToEnd();
        }
        const qint64 start = std::max<qint64>(0, from);
        setStretch(start, start + until - from);
    });
    connect(&m_axis, &TimeAxis::panned, this, [this](qint64 from, qint64 until) {
        setFollowing(false);
        const qint64 start = std::clamp<qint64>(from, 0, std::max(m_lanes.end(), m_axis.from()));
        setStretch(start, start + until - from);
    });
    connect(&m_axis, &TimeAxis::allWanted, this, [this] {
        m_followed = longestLanesView;
        follow();
    });
    connect(&m_axis, &TimeAxis::presentWanted, this, &LanesView::follow);
}

// What a screen reader says of the picture.
void LanesView::updateDescription()
{
    QString text = tr("%Ln clients, time range %1 to %2", nullptr, int(m_lanes.clients().size()))
                       .arg(runTimeText(m_axis.from()), runTimeText(m_axis.until()));
    if (m_lanes.marked())
        text += QStringLiteral("; ")
            + tr("%1 at %2, involving clients %3 and %4")
                  .arg(violationTitle(m_lanes.marked()->kind), runTimeText(m_lanes.marked()->from))
                  .arg(m_lanes.marked()->first.client)
                  .arg(m_lanes.marked()->second.client);
    setAccessibleDescription(text);
}

QString LanesView::textAt(const QPoint& at) const
{
    static constexpr std::array activities { QT_TR_NOOP("waited"), QT_TR_NOOP("held the lock"),
        QT_TR_NOOP("was paused"), QT_TR_NOOP("was dead") };
    const std::optional<size_t> lane = m_axis.frame().laneAt(at.y());
    if (!lane)
        return {};
    const qint32 client = m_lanes.clients()[*lane];
    const qint64 time = m_axis.frame().timeAt(at.x());
    QString text = tr("Client %1 at time %2").arg(client).arg(runTimeText(time));
    m_lanes.eachSpan(shown(), [&](const LaneSpan& span) {
        if (span.client == client && span.from <= time && span.until >= time)
            text += QLatin1Char('\n')
                + tr("%1 (duration: %2, start: %3)")
                      .arg(tr(activities[size_t(span.kind)]), lengthText(span.until - span.from),
                          runTimeText(span.from));
    });
    return text;
}

struct LanesView::Palette {
    const ThemeColors& theme = currentColors();
    QColor waiting, holding, paused, crashed;
    QFont small;

    explicit Palette(const QFont& font)
        : waiting(theme.muted)
        , holding(theme.info)
        , paused(theme.warning)
        , crashed(theme.danger)
        , small(font)
    {
        small.setPointSizeF(small.pointSizeF() * 0.85);
        waiting.setAlphaF(0.45F);
    }
    [[nodiscard]] QColor of(LaneSpan::Kind kind) const
    {
        return std::array { waiting, holding, paused, crashed }[size_t(kind)];
    }
};

void LanesView::paintEvent(QPaintEvent*)
{
    QPainter painter(viewport());
    const Palette colors(font());
    painter.fillRect(viewport()->rect(), colors.theme.base);
    if (m_lanes.clients().empty()) {
        painter.setPen(colors.theme.muted);
        painter.drawText(viewport()->rect().adjusted(24, 0, -24, 0), Qt::AlignCenter | Qt::TextWordWrap,
            tr("During a run, each client has a lane that shows when the client is waiting for a lock or holding "
               "one."));
        return;
    }
    const QRect body(
        0, clientMargins.ruler, viewport()->width(), viewport()->height() - clientMargins.ruler - clientMargins.legend);
    painter.save();
    painter.setClipRect(body);
    const LaneFrame frame = m_axis.frame();
    for (size_t lane = frame.firstLane(); lane < frame.firstLane() + frame.visibleLanes(); ++lane) {
        const qint32 client = m_lanes.clients()[lane];
        paintLaneName(painter, frame, lane,
            { tr("Client %1").arg(client), 10, Qt::ElideNone,
                m_lanes.isParty(client) ? colors.theme.dangerGround : QColor() });
    }
    painter.setClipRect(body.adjusted(clientMargins.gutter, 0, -clientMargins.right + 1, 0));
    paintFaults(painter, frame, colors);
    paintLanes(painter, frame, colors);
    if (m_lanes.marked())
        paintMark(painter, frame, colors);
    painter.restore();
    paintRuler(painter, frame, colors);
    paintLegend(painter, colors);
}

void LanesView::paintFaults(QPainter& painter, const LaneFrame& frame, const Palette& colors) const
{
    QColor ground = colors.theme.warning;
    ground.setAlphaF(0.16F);
    for (const FaultMark& fault : m_lanes.faults()) {
        const qint64 until = fault.until < 0 ? std::max(m_lanes.end(), m_axis.until()) : fault.until;
        if (until < m_axis.from() || fault.from > m_axis.until())
            continue;
        const double x = frame.xOf(fault.from);
        painter.fillRect(QRectF(x, 0, std::max(2.0, frame.xOf(until) - x), viewport()->height()), ground);
    }
}

void LanesView::paintLanes(QPainter& painter, const LaneFrame& frame, const Palette& colors) const
{
    // A pixel that is painted is not painted again: a busy run has thousands of stretches on one.
    std::vector<std::array<double, kinds>> painted(m_lanes.clients().size(), { -1, -1, -1, -1 });
    std::vector<int> laneByClient;
    for (size_t lane = 0; lane < m_lanes.clients().size(); ++lane) {
        const auto client = size_t(m_lanes.clients()[lane]);
        if (laneByClient.size() <= client)
            laneByClient.resize(client + 1, -1);
        laneByClient[client] = int(lane);
    }
    const auto paint = [&](const LaneSpan& span) {
        const int lane
            = span.client >= 0 && size_t(span.client) < laneByClient.size() ? laneByClient[size_t(span.client)] : -1;
        if (lane < 0)
            return;
        double& right = painted[size_t(lane)][size_t(span.kind)];
        const double end = frame.xOf(span.until);
        if (end <= right && end >= right - 1)
            return;
        right = std::ceil(end);
        paintSpan(painter, frame, colors, span, size_t(lane));
    };
    // Who stands still holds its lock all the same: that lies on top.
    for (const bool onTop : { false, true }) {
        m_lanes.eachSpan(shown(), [&](const LaneSpan& span) {
            if ((span.kind == LaneSpan::Kind::Paused || span.kind == LaneSpan::Kind::Crashed) == onTop)
                paint(span);
        });
    }
}

// Told apart by height and pattern as well as by colour.
void LanesView::paintSpan(
    QPainter& painter, const LaneFrame& frame, const Palette& colors, const LaneSpan& span, size_t lane) const
{
    const int top = frame.laneTop(lane);
    if (top + LaneFrame::laneHeight < 0 || top > viewport()->height())
        return;
    const double x = std::max(frame.xOf(span.from), double(clientMargins.gutter) - 2);
    const double width = std::max(1.0, std::min(frame.xOf(span.until), viewport()->width() + 2.0) - x);
    const bool isThin = span.kind == LaneSpan::Kind::Waiting;
    const QRectF rect(x, top + (isThin ? 8 : 4), width, isThin ? 4 : LaneFrame::laneHeight - 8);
    const QColor color = colors.of(span.kind);
    if (span.kind == LaneSpan::Kind::Waiting || span.kind == LaneSpan::Kind::Holding)
        return painter.fillRect(rect, color);
    painter.fillRect(rect, colors.theme.base);
    painter.fillRect(
        rect, QBrush(color, span.kind == LaneSpan::Kind::Paused ? Qt::BDiagPattern : Qt::DiagCrossPattern));
    painter.setPen(color);
    painter.drawRect(rect.adjusted(0, 0, -1, -1));
}

void LanesView::paintMark(QPainter& painter, const LaneFrame& frame, const Palette& colors) const
{
    const Violation& violation = *m_lanes.marked();
    const double from = frame.xOf(violation.from);
    const double until = std::max(frame.xOf(std::max(violation.until, violation.from)), from + 2);
    painter.setPen(QPen(colors.theme.danger, 1, Qt::DashLine));
    painter.drawLine(QPointF(from, 0), QPointF(from, viewport()->height()));
    for (const ViolationParty* party : { &violation.first, &violation.second }) {
        const std::optional<size_t> lane = m_lanes.laneOf(party->client);
        if (!lane)
            continue;
        const int top = frame.laneTop(*lane);
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(colors.theme.danger, 2));
        painter.drawRect(QRectF(from, top + 2, until - from, LaneFrame::laneHeight - 4));
        if (party->leaseEnd > m_axis.from() && party->leaseEnd < m_axis.until()) {
            painter.setPen(QPen(colors.theme.warning, 2));
            const double lease = frame.xOf(party->leaseEnd);
            painter.drawLine(QPointF(lease, top + 1), QPointF(lease, top + LaneFrame::laneHeight - 1));
        }
        // The end of the token on its section, where there is room.
        const double begin = std::max(frame.xOf(party->entered), double(clientMargins.gutter));
        const QString token = QStringLiteral("…") + displayText(party->token).right(tokenEnd);
        const double end = frame.xOf(party->left >= 0 ? party->left : violation.until);
        painter.setFont(colors.small);
        if (end - begin > painter.fontMetrics().horizontalAdvance(token) + 8) {
            const int width = painter.fontMetrics().horizontalAdvance(token) + 8;
            painter.fillRect(QRectF(begin, top + 4, width, LaneFrame::laneHeight - 8), colors.holding);
            painter.setPen(colors.theme.base);
            painter.drawText(QRectF(begin + 4, top, end - begin - 4, LaneFrame::laneHeight),
                Qt::AlignVCenter | Qt::AlignLeft, token);
        }
    }
}

void LanesView::paintRuler(QPainter& painter, const LaneFrame& frame, const Palette& colors) const
{
    const QRect strip(0, 0, viewport()->width(), clientMargins.ruler);
    painter.fillRect(strip, colors.theme.base);
    painter.setPen(colors.theme.border);
    painter.drawLine(strip.bottomLeft(), strip.bottomRight());
    painter.setFont(colors.small);
    const qint64 step = roundStep(double(m_axis.length()) * tickDistance / frame.plotWidth());
    for (qint64 time = (m_axis.from() + step - 1) / step * step; time <= m_axis.until(); time += step) {
        const double x = frame.xOf(time);
        painter.setPen(colors.theme.border);
        painter.drawLine(QPointF(x, clientMargins.ruler - 6), QPointF(x, clientMargins.ruler - 1));
        const QString text = tickText(time, step);
        const double half = painter.fontMetrics().horizontalAdvance(text) / 2.0;
        const double left = std::min(x - half, viewport()->width() - 2 * half - 2);
        painter.setPen(colors.theme.muted);
        painter.drawText(
            QRectF(left, 2, 2 * half + 2, clientMargins.ruler - 8), Qt::AlignVCenter | Qt::AlignLeft, text);
    }
}

void LanesView::paintLegend(QPainter& painter, const Palette& colors) const
{
    const QRect strip(0, viewport()->height() - clientMargins.legend, viewport()->width(), clientMargins.legend);
    painter.fillRect(strip, colors.theme.base);
    painter.setPen(colors.theme.border);
    painter.drawLine(strip.topLeft(), strip.topRight());
    painter.setFont(colors.small);
    int x = 10;
    const auto entry = [&](const QString& text, const auto& paintSample) {
        paintSample(QRectF(x, strip.top() + 7, 18, 12));
        x += 24;
        painter.setPen(colors.theme.muted);
        const int width = painter.fontMetrics().horizontalAdvance(text);
        painter.drawText(QRect(x, strip.top(), width + 2, strip.height()), Qt::AlignVCenter, text);
        x += width + 16;
    };
    entry(tr("waiting"), [&](const QRectF& box) { painter.fillRect(box.adjusted(0, 4, 0, -4), colors.waiting); });
    entry(tr("holding"), [&](const QRectF& box) { painter.fillRect(box, colors.holding); });
    entry(tr("paused"), [&](const QRectF& box) { painter.fillRect(box, QBrush(colors.paused, Qt::BDiagPattern)); });
    entry(tr("dead"), [&](const QRectF& box) { painter.fillRect(box, QBrush(colors.crashed, Qt::DiagCrossPattern)); });
    if (m_lanes.marked()) {
        entry(tr("violation"), [&](const QRectF& box) {
            painter.setPen(QPen(colors.theme.danger, 2));
            painter.setBrush(Qt::NoBrush);
            painter.drawRect(box.adjusted(1, 0, -1, 0));
        });
        entry(tr("lease expiry"), [&](const QRectF& box) {
            painter.fillRect(QRectF(box.center().x() - 1, box.top() - 2, 2, box.height() + 4), colors.theme.warning);
        });
    }
    if (m_lanes.totalClients() > int(m_lanes.clients().size())) {
        painter.setPen(colors.theme.muted);
        painter.drawText(strip.adjusted(x, 0, -clientMargins.right, 0), Qt::AlignVCenter | Qt::AlignRight,
            tr("%1 of %2 clients", nullptr, pluralCount(m_lanes.totalClients()))
                .arg(m_lanes.clients().size())
                .arg(m_lanes.totalClients()));
    }
}

} // namespace lockscope
