// SPDX-License-Identifier: GPL-3.0-or-later
#include "past/timelinepicture.h"

#include "base/text/bytetext.h"
#include "common/locktext.h"
#include "common/presentation.h"
#include "common/style/theme.h"
#include "past/pasttext.h"

#include <QPainter>

#include <algorithm>
#include <vector>

namespace lockscope {

namespace {

// Lines of pixels within a lane: who holds is a thick bar, who waits a thin one below it.
constexpr int holdTop = 1;
constexpr int holdBottom = 15;
constexpr int waitTop = 16;
constexpr int waitBottom = 19;
constexpr int narrowestLabeledHold = 48; // pixels
constexpr int reach = 4; // pixels between the pointer and what it means
constexpr int longestLaneName = 120;

qint64 reachMs(const LaneFrame& frame) { return qint64(reach * double(frame.length) / frame.plotWidth()); }

QColor mixed(const QColor& color, const QColor& ground, float part)
{
    const auto mix = [part](float one, float other) { return one * part + other * (1 - part); };
    return QColor::fromRgbF(
        mix(color.redF(), ground.redF()), mix(color.greenF(), ground.greenF()), mix(color.blueF(), ground.blueF()));
}

} // namespace

void TimelinePicture::setLanes(const TimelineLanes& lanes)
{
    m_lanes = lanes;
    findSelected();
    invalidate();
}

void TimelinePicture::select(const std::optional<LockName>& lock)
{
    m_selected = lock;
    findSelected();
}

LockName TimelinePicture::lockName(quint32 lock) const
{
    const RecordedName& name = m_lanes.history().locks[lock];
    return { name.key, name.database };
}

std::optional<LockName> TimelinePicture::neighbor(int by) const
{
    if (m_lanes.isEmpty() || m_lanes.grouping() != LaneGrouping::Lock)
        return std::nullopt;
    const qint64 wanted = m_selectedLane ? qint64(*m_selectedLane) + by : 0;
    return lockName(m_lanes.subject(size_t(std::clamp<qint64>(wanted, 0, qint64(m_lanes.count()) - 1))));
}

std::optional<LockName> TimelinePicture::lockAt(const LaneFrame& frame, const QPoint& at) const
{
    const std::optional<size_t> lane = frame.laneAt(at.y());
    if (!lane || m_lanes.grouping() == LaneGrouping::Lock)
        return lane ? std::optional(lockName(m_lanes.subject(*lane))) : std::nullopt;
    const std::optional<size_t> held = m_lanes.holdAt(*lane, frame.timeAt(at.x()), reachMs(frame));
    return held ? std::optional(lockName(m_lanes.history().intervals[*held].lock)) : std::nullopt;
}

QString TimelinePicture::labelOf(const HeldInterval& held) const
{
    const LockHistory& history = m_lanes.history();
    return m_lanes.grouping() == LaneGrouping::Lock ? presentable(holderText(history.holderOf(held)))
                                                    : displayText(history.locks[held.lock].key, longestLaneName);
}

void TimelinePicture::findSelected()
{
    m_selectedLane.reset();
    if (!m_selected || m_lanes.grouping() != LaneGrouping::Lock)
        return;
    const std::vector<RecordedName>& locks = m_lanes.history().locks;
    const auto same = std::find_if(locks.begin(), locks.end(), [this](const RecordedName& lock) {
        return lock.key == m_selected->key && lock.database == m_selected->database;
    });
    if (same != locks.end())
        m_selectedLane = m_lanes.laneOfLock(quint32(same - locks.begin()));
}

QString TimelinePicture::nameOf(size_t lane) const
{
    const quint32 subject = m_lanes.subject(lane);
    if (m_lanes.grouping() == LaneGrouping::Lock)
        return displayText(m_lanes.history().locks[subject].key, longestLaneName);
    const QString holder = presentable(holderText(m_lanes.history().holderOf(subject)));
    return holder.isEmpty() ? tr("unknown holder") : holder;
}

const RecordedGap* TimelinePicture::gapAt(qint64 ms) const
{
    if (!m_history)
        return nullptr;
    const auto found = std::find_if(m_history->gaps.begin(), m_history->gaps.end(),
        [ms](const RecordedGap& gap) { return gap.sinceMs <= ms && (gap.untilMs == 0 || gap.untilMs > ms); });
    return found == m_history->gaps.end() ? nullptr : &*found;
}

QString TimelinePicture::textAt(const LaneFrame& frame, const QPoint& at) const
{
    const std::optional<size_t> lane = frame.laneAt(at.y());
    if (at.x() < frame.margins.gutter)
        return lane ? nameOf(*lane) : QString();
    const qint64 ms = frame.timeAt(at.x());
    QStringList lines { wallTimeText(ms) };
    for (const RecordedTakeover& takeover : m_history ? m_history->takeovers : std::vector<RecordedTakeover>()) {
        if (std::abs(takeover.atMs - ms) <= reachMs(frame) && !Presentation::isOn())
            lines += takeoverText(takeover);
    }
    if (const RecordedGap* gap = gapAt(ms))
        lines += gapSentence(*gap);
    else if (m_history && m_history->firstMs > 0 && ms < m_history->firstMs)
        lines += gapSentence({ 0, m_history->firstMs, GapReason::NotRecorded });
    if (!lane)
        return lines.join(QLatin1Char('\n'));
    lines += nameOf(*lane);
    const std::optional<size_t> found = m_lanes.holdAt(*lane, ms, reachMs(frame));
    if (!found)
        return lines.join(QLatin1Char('\n'));
    const LockHistory& history = m_lanes.history();
    const HeldInterval& held = history.intervals[*found];
    const qint64 near = reachMs(frame);
    for (const HoldOverlap& overlap : history.overlaps) {
        if (overlap.lock == held.lock && overlap.fromMs - near <= ms && ms <= overlap.untilMs + near) {
            lines += overlapSentence(history, overlap);
            break;
        }
    }
    const QString who = labelOf(held);
    const QString sign = held.isFromKnown ? QString() : QStringLiteral("\u2265 ");
    lines += tr("%1 held the lock for %2, starting at %3. Outcome: %4")
                 .arg(who.isEmpty() ? tr("unknown holder") : who, sign + heldForText(held.untilMs - held.fromMs),
                     wallTimeText(held.fromMs), shownEndText(history, held));
    if (held.isPartlyUnobserved())
        lines += tr("Possibly held the whole time, but part of this period was not recorded.");
    if (held.waitersMax > 0)
        lines += tr("up to %Ln waiters", nullptr, held.waitersMax);
    return lines.join(QLatin1Char('\n'));
}

void TimelinePicture::paint(QPainter& painter, const LaneFrame& frame, qint64 endMs)
{
    for (size_t lane = frame.firstLane(); lane < frame.firstLane() + frame.visibleLanes(); ++lane) {
        paintLaneName(painter, frame, lane,
            { nameOf(lane), 8, Qt::ElideMiddle, m_selectedLane == lane ? currentColors().infoGround : QColor() });
    }
    if (m_image.isNull() && frame.visibleLanes() > 0)
        m_image = laneImage(frame);
    painter.drawImage(QPoint(frame.margins.gutter, frame.laneTop(frame.firstLane())), m_image);
    paintHoldLabels(painter, frame);
    paintGaps(painter, frame, endMs);
    paintTakeovers(painter, frame);
}

// Pixel by pixel: a column may hold a thousand things, and is painted once.
QImage TimelinePicture::laneImage(const LaneFrame& frame) const
{
    const ThemeColors& colors = currentColors();
    const QRgb held = colors.info.rgb();
    const QRgb partly = mixed(colors.info, colors.base, 0.7F).rgb();
    const QRgb waited = colors.warning.rgb();
    const QRgb forced = colors.danger.rgb();
    const int width = frame.plotWidth();
    const std::vector<quint8> marks
        = m_lanes.marks({ frame.from, frame.until() }, width, frame.firstLane(), frame.visibleLanes());
    QImage image(width, int(frame.visibleLanes()) * LaneFrame::laneHeight, QImage::Format_ARGB32_Premultiplied);
    image.fill(Qt::transparent);
    for (int y = 0; y < image.height(); ++y) {
        const int line = y % LaneFrame::laneHeight;
        const bool isHoldLine = line >= holdTop && line < holdBottom;
        const bool isWaitLine = line >= waitTop && line < waitBottom;
        const bool isRim = line == holdTop || line == holdBottom - 1;
        const quint8* row = marks.data() + size_t(y / LaneFrame::laneHeight) * size_t(width);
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
            else if (isHoldLine && (mark & (HeldThroughout | HeldForAPart)) != 0)
                pixels[x] = (mark & HeldThroughout) != 0 ? held : partly;
            else if (isHoldLine && (mark & PossiblyHeld) != 0 && (isRim || (x + line) % 4 == 0))
                pixels[x] = held;
        }
    }
    return image;
}

// A bar that is wide enough names what its lane does not: the holder, or the lock.
void TimelinePicture::paintHoldLabels(QPainter& painter, const LaneFrame& frame) const
{
    const size_t first = frame.firstLane();
    const size_t fitting = frame.visibleLanes();
    const LockHistory& history = m_lanes.history();
    const QFont usual = painter.font();
    QFont small = usual;
    small.setPixelSize(holdBottom - holdTop - 3);
    painter.setFont(small);
    painter.setPen(currentColors().base);
    std::vector<double> freeFrom(fitting, frame.margins.gutter); // holds in a lane may overlap; their labels must not
    const qint64 shortestMs = frame.length * narrowestLabeledHold / frame.plotWidth();
    for (const auto& [lane, index] : m_lanes.longHolds({ frame.from, frame.until() }, shortestMs, first, fitting)) {
        const HeldInterval& held = history.intervals[index];
        const double left = std::max(frame.xOf(held.fromMs), freeFrom[lane - first]);
        const double right = std::min(frame.xOf(held.untilMs), frame.xOf(frame.until()));
        if (right - left < narrowestLabeledHold)
            continue;
        const QString text = painter.fontMetrics().elidedText(labelOf(held), Qt::ElideRight, int(right - left) - 8);
        const QRectF place(left + 1, frame.laneTop(lane) + holdTop, painter.fontMetrics().horizontalAdvance(text) + 6,
            holdBottom - holdTop);
        if (held.isPartlyUnobserved() && !text.isEmpty()) // hatching is no background for text
            painter.fillRect(place, currentColors().info);
        painter.drawText(place, Qt::AlignCenter, text);
        freeFrom[lane - first] = place.right();
    }
    painter.setFont(usual);
}

void TimelinePicture::paintGaps(QPainter& painter, const LaneFrame& frame, qint64 endMs) const
{
    if (!m_history)
        return;
    const ThemeColors& colors = currentColors();
    QColor ground = colors.muted;
    ground.setAlphaF(0.12F);
    QColor lines = colors.muted;
    lines.setAlphaF(0.55F);
    const auto hatch = [&](qint64 since, qint64 until) {
        if (until <= frame.from || since >= frame.until())
            return;
        const double left = std::max(frame.xOf(since), double(frame.margins.gutter));
        const double right = std::min(frame.xOf(until), double(frame.margins.gutter + frame.plotWidth()));
        const QRectF area(left, 0, std::max(1.0, right - left), frame.size.height());
        painter.fillRect(area, ground);
        painter.fillRect(area, QBrush(lines, Qt::BDiagPattern));
    };
    if (m_history->firstMs > 0)
        hatch(0, m_history->firstMs);
    for (const RecordedGap& gap : m_history->gaps)
        hatch(std::max(gap.sinceMs, m_history->firstMs), gap.untilMs > 0 ? gap.untilMs : endMs);
}

// After a failover another server answers: what is there may differ from what was held before.
void TimelinePicture::paintTakeovers(QPainter& painter, const LaneFrame& frame) const
{
    const ThemeColors& colors = currentColors();
    QColor ground = colors.base;
    ground.setAlphaF(0.85F);
    for (const RecordedTakeover& takeover : m_history ? m_history->takeovers : std::vector<RecordedTakeover>()) {
        const double x = frame.xOf(takeover.atMs);
        if (x < frame.margins.gutter || x > frame.margins.gutter + frame.plotWidth())
            continue;
        painter.setPen(QPen(colors.text, 1, Qt::DashLine));
        painter.drawLine(QPointF(x, frame.margins.ruler), QPointF(x, frame.size.height()));
        const QString text = tr("master: %1").arg(presentable(takeover.to));
        const QSizeF size(painter.fontMetrics().horizontalAdvance(text) + 8, painter.fontMetrics().height());
        const double left = std::min(x + 2, frame.size.width() - size.width());
        const QRectF place(QPointF(left, frame.size.height() - size.height() - 2), size);
        painter.fillRect(place, ground);
        painter.drawText(place, Qt::AlignCenter, text);
    }
}

} // namespace lockscope
