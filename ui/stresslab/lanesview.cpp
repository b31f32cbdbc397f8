// SPDX-License-Identifier: GPL-3.0-or-later
#include "stresslab/lanesview.h"

#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "common/lanepainter.h"
#include "common/style/theme.h"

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
constexpr std::array labShapes { LaneShape::Waiting, LaneShape::Holding, LaneShape::Paused,
    LaneShape::Dead }; // by kind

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
    , m_axis(*this, { clientMargins, shortestView, longestLanesView, [this](const QPoint& at) { return textAt(at); } })
{
    setAccessibleName(tr("Client lanes"));
    setFocusPolicy(Qt::StrongFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    viewport()->setMouseTracking(true);
    wireAxis();
    fitLanes();
    setStretch(0, m_followed);
}

void LanesView::clear()
{
    m_lanes = {};
    fitLanes();
    setFollowing(true);
    setStretch(0, m_followed);
}

/// The view is as high as its lanes. Further lanes scroll.
void LanesView::fitLanes()
{
    constexpr size_t fewestLanes = 2;
    constexpr size_t mostLanes = 8;
    const size_t count = m_lanes.clients().size();
    m_axis.setLaneCount(count);

    const int lanes = int(std::clamp(count, fewestLanes, mostLanes)) * LaneFrame::laneHeight;
    setFixedHeight(clientMargins.ruler + lanes + clientMargins.legend + 2 * frameWidth());
}

void LanesView::addProgress(const StressProgress& progress)
{
    m_lanes.addProgress(progress);
    fitLanes();
    if (m_isFollowing)
        fitToEnd();
    viewport()->update();
}

void LanesView::showViolation(const Violation& violation, const LaneScene& scene)
{
    m_lanes.mark(violation, scene);
    fitLanes();
    setFollowing(false);
    const LaneStretch stretch = violationStretch(violation);
    setStretch(stretch.from, stretch.until);
    verticalScrollBar()->setValue(0);
}

void LanesView::follow()
{
    m_lanes.unmark();
    fitLanes();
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
                       .arg(m_scale.timeText(m_axis.from()), m_scale.timeText(m_axis.until()));
    if (m_lanes.marked())
        text += QStringLiteral("; ")
            + tr("%1 at %2, involving clients %3 and %4")
                  .arg(violationTitle(m_lanes.marked()->kind), m_scale.timeText(m_lanes.marked()->from))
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
    QString text = tr("Client %1 at time %2").arg(client).arg(m_scale.timeText(time));
    m_lanes.eachSpan(shown(), [&](const LaneSpan& span) {
        if (span.client == client && span.from <= time && span.until >= time)
            text += QLatin1Char('\n')
                + tr("%1 (duration: %2, start: %3)")
                      .arg(tr(activities[size_t(span.kind)]), lengthText((span.until - span.from) * m_scale.factor),
                          m_scale.timeText(span.from));
    });
    return text;
}

void LanesView::paintEvent(QPaintEvent*)
{
    QPainter painter(viewport());
    const ThemeColors& colors = currentColors();
    painter.fillRect(viewport()->rect(), colors.base);
    if (m_lanes.clients().empty()) {
        painter.setPen(colors.muted);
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
                m_lanes.isParty(client) ? colors.dangerGround : QColor() });
    }
    painter.setClipRect(body.adjusted(clientMargins.gutter, 0, -clientMargins.right + 1, 0));
    paintFaults(painter, frame);
    paintLanes(painter, frame);
    if (const std::optional<Violation>& marked = m_lanes.marked())
        paintMark(painter, frame, *marked);
    painter.restore();
    const qint64 step = roundStep(double(m_axis.length() * m_scale.factor) * tickDistance / frame.plotWidth());
    paintLaneRuler(painter, frame, std::max<qint64>(1, step / m_scale.factor), 0,
        [this, step](qint64 time) { return tickText(time * m_scale.factor, step); });
    paintLegend(painter, frame);
}

void LanesView::paintFaults(QPainter& painter, const LaneFrame& frame) const
{
    QColor ground = currentColors().warning;
    ground.setAlphaF(0.16F);
    for (const FaultMark& fault : m_lanes.faults()) {
        const qint64 until = fault.until < 0 ? std::max(m_lanes.end(), m_axis.until()) : fault.until;
        if (until < m_axis.from() || fault.from > m_axis.until())
            continue;
        const double x = frame.xOf(fault.from);
        painter.fillRect(QRectF(x, 0, std::max(2.0, frame.xOf(until) - x), viewport()->height()), ground);
    }
}

void LanesView::paintLanes(QPainter& painter, const LaneFrame& frame) const
{
    // A pixel that is painted is not painted again: a busy run has thousands of stretches on one.
    std::vector<std::array<double, labShapes.size()>> painted(m_lanes.clients().size(), { -1, -1, -1, -1 });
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
        paintLaneShape(painter, frame, size_t(lane), labShapes.at(size_t(span.kind)), span.from, span.until);
    };
    // Who stands still holds its lock all the same: that lies on top.
    for (const bool onTop : { false, true }) {
        m_lanes.eachSpan(shown(), [&](const LaneSpan& span) {
            if ((span.kind == LaneSpan::Kind::Paused || span.kind == LaneSpan::Kind::Crashed) == onTop)
                paint(span);
        });
    }
}

void LanesView::paintMark(QPainter& painter, const LaneFrame& frame, const Violation& violation) const
{
    const double from = frame.xOf(violation.from);
    painter.setPen(QPen(currentColors().danger, 1, Qt::DashLine));
    painter.drawLine(QPointF(from, 0), QPointF(from, viewport()->height()));
    for (const ViolationParty* party : { &violation.first, &violation.second }) {
        const std::optional<size_t> lane = m_lanes.laneOf(party->client);
        if (!lane)
            continue;
        const qint64 until = std::max(violation.until, violation.from);
        if (party->entered > 0) {
            paintLaneShape(painter, frame, *lane, LaneShape::Holding, party->entered,
                party->left >= 0 ? party->left : until,
                QStringLiteral("…") + displayText(party->token).right(tokenEnd));
        }
        m_lanes.eachSpan(shown(), [&](const LaneSpan& span) {
            if (span.client == party->client && span.kind > LaneSpan::Kind::Holding)
                paintLaneShape(painter, frame, *lane, labShapes.at(size_t(span.kind)), span.from, span.until);
        });
        paintLaneShape(painter, frame, *lane, LaneShape::Violation, violation.from, until);
        if (party->leaseEnd > 0)
            paintLaneShape(painter, frame, *lane, LaneShape::Expiry, party->leaseEnd, party->leaseEnd);
    }
}

void LanesView::paintLegend(QPainter& painter, const LaneFrame& frame) const
{
    QList<std::pair<LaneShape, QString>> entries { { LaneShape::Waiting, tr("waiting") },
        { LaneShape::Holding, tr("holding") }, { LaneShape::Paused, tr("paused") }, { LaneShape::Dead, tr("dead") } };
    if (m_lanes.marked())
        entries += { { LaneShape::Violation, tr("violation") }, { LaneShape::Expiry, tr("lease expiry") } };
    paintLaneLegend(painter, frame, entries,
        m_lanes.totalClients() <= int(m_lanes.clients().size())
            ? QString()
            : tr("%1 of %2 clients", nullptr, pluralCount(m_lanes.totalClients()))
                  .arg(m_lanes.clients().size())
                  .arg(m_lanes.totalClients()));
}

} // namespace lockscope
