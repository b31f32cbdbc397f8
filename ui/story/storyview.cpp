// SPDX-License-Identifier: GPL-3.0-or-later
#include "story/storyview.h"

#include "assessment/storytext.h"
#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "base/text/shortkey.h"
#include "common/lanepainter.h"
#include "common/selectedperiod.h"
#include "common/style/theme.h"
#include "past/pasttext.h"
#include "story/holdtext.h"

#include <QDateTime>
#include <QKeyEvent>
#include <QPainter>

#include <algorithm>
#include <array>
#include <cmath>

namespace lockscope {

namespace {

constexpr int storyAxisHeight = 26;
constexpr int storyLegendHeight = 24;
constexpr int lowestHoldScale = 44;
/// Even on a low page, the scale has room to give to the lanes that a trace adds, so that the tabs below stay in place.
constexpr int lowestStoryChart = lowestHoldScale + 5 * LaneFrame::laneHeight + storyAxisHeight + storyLegendHeight;
constexpr LaneFrame::Margins storyMargins {
    .gutter = 230, .right = 18, .ruler = 6, .legend = storyAxisHeight + storyLegendHeight
};
constexpr qint64 storyDayMs = 24LL * 3'600'000;

struct StorySpanLook {
    LaneShape shape;
    const char* name;
};

/// By StorySpan::Kind.
constexpr std::array storySpanLooks {
    StorySpanLook { LaneShape::Waiting, QT_TRANSLATE_NOOP("lockscope::StoryView", "waiting") },
    StorySpanLook { LaneShape::Holding, QT_TRANSLATE_NOOP("lockscope::StoryView", "holding") },
    StorySpanLook { LaneShape::Unknown, QT_TRANSLATE_NOOP("lockscope::StoryView", "may still be working") },
    StorySpanLook { LaneShape::Unprotected, QT_TRANSLATE_NOOP("lockscope::StoryView", "working without the lock") },
    StorySpanLook { LaneShape::Violation, QT_TRANSLATE_NOOP("lockscope::StoryView", "violation") },
    StorySpanLook { LaneShape::Expiry, QT_TRANSLATE_NOOP("lockscope::StoryView", "expired") },
    StorySpanLook { LaneShape::Removal, QT_TRANSLATE_NOOP("lockscope::StoryView", "deleted or lost") },
};

QString storyLaneName(const QList<StoryLane>& lanes, qsizetype position)
{
    const StoryLane& lane = lanes.at(position);
    const QString name = storyPartyName(lane.party);
    const bool isFurtherLane = position > 0 && lanes.at(position - 1).party == lane.party;
    if (!isFurtherLane || lane.party.kind != StoryParty::Kind::Client)
        return name;

    const bool isWaitsOnly
        = std::ranges::count(lane.spans, StorySpan::Kind::Waiting, &StorySpan::kind) == lane.spans.size();
    return (isWaitsOnly ? StoryView::tr("Waits of %1") : StoryView::tr("Also %1")).arg(name);
}

/// What distinguishes the lock of this event from the story's other locks; empty if nothing does.
QString storyLockLabel(const StoryEvent& event, bool hasSeveralKeys)
{
    // An exported page contains this picture.
    return hasSeveralKeys ? shortKeyText(event.key) : displayText(event.field);
}

/// The span that is nearest to the visible period; null if the lane has one within that period.
const StorySpan* nearestHiddenSpan(const StoryLane& lane, const LaneFrame& frame)
{
    const auto distance
        = [&frame](const StorySpan& span) { return std::max(frame.from - span.untilMs, span.fromMs - frame.until()); };
    const auto nearest = std::ranges::min_element(lane.spans, {}, distance);
    return nearest != lane.spans.end() && distance(*nearest) > 0 ? &*nearest : nullptr;
}

/// Says when the client of an otherwise empty lane was active.
void paintHiddenSpan(QPainter& painter, const LaneFrame& frame, size_t lane, qint64 ms)
{
    const bool isEarlier = ms < frame.from;
    painter.setPen(currentColors().muted);
    painter.drawText(QRect(frame.margins.gutter + 4, frame.laneTop(lane), frame.plotWidth() - 4, LaneFrame::laneHeight),
        int(Qt::AlignVCenter | (isEarlier ? Qt::AlignLeft : Qt::AlignRight)),
        (isEarlier ? StoryView::tr("‹ earlier, at %1") : StoryView::tr("later, at %1 ›")).arg(wallSecondText(ms)));
}

/// Below the lanes.
void paintClockRuler(QPainter& painter, const LaneFrame& frame)
{
    constexpr int labelDistance = 110; // pixels, at least
    constexpr std::array<qint64, 25> steps { 1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10'000, 30'000,
        60'000, 120'000, 300'000, 600'000, 1'800'000, 3'600'000, 10'800'000, 21'600'000, storyDayMs, 7 * storyDayMs,
        91 * storyDayMs };
    const qint64 step
        = *std::lower_bound(steps.begin(), steps.end() - 1, frame.length * labelDistance / frame.plotWidth());
    const qint64 offsetMs = QDateTime::fromMSecsSinceEpoch(frame.from).offsetFromUtc() * 1000LL;
    const int top = frame.size.height() - frame.margins.legend + 2;
    for (qint64 ms = (frame.from + offsetMs + step - 1) / step * step - offsetMs; ms <= frame.until(); ms += step) {
        const QDateTime time = QDateTime::fromMSecsSinceEpoch(ms);
        const bool isDate = step >= storyDayMs || time.time().msecsSinceStartOfDay() == 0;
        const QString text = isDate ? time.date().toString(Qt::ISODate)
                                    : time.time()
                                          .toString(u"HH:mm:ss.zzz")
                                          .left(step >= 60'000   ? 5
                                                  : step >= 1000 ? 8
                                                                 : 12);
        const int x = int(frame.xOf(ms));
        const int width = painter.fontMetrics().horizontalAdvance(text) + 4;
        painter.fillRect(x, top, 1, 4, currentColors().border);
        painter.setPen(currentColors().muted);
        painter.drawText(
            QRect(std::min(x - width / 2, frame.size.width() - width), top + 4, width, storyAxisHeight - 6),
            Qt::AlignCenter, text);
    }
}

QColor fadedStoryColor(QColor color, int opacity)
{
    color.setAlpha(opacity);
    return color;
}

QBrush storyGapBrush() { return { fadedStoryColor(currentColors().muted, 150), Qt::FDiagPattern }; }
QBrush storyTraceBrush() { return fadedStoryColor(currentColors().muted, 36); }
QBrush storyOverlapBrush() { return fadedStoryColor(currentColors().danger, 110); }

void paintPictureLegend(QPainter& painter, const LaneFrame& frame, const HoldPicture& picture, const QString& hint)
{
    QRect rest(
        10, frame.size.height() - storyLegendHeight, frame.size.width() - 10 - frame.margins.right, storyLegendHeight);
    QFont small = painter.font();
    small.setPointSizeF(small.pointSizeF() * 0.85);
    painter.setFont(small);
    painter.setPen(currentColors().muted);
    const auto addEntry = [&](const QString& text) {
        const QRect symbol(rest.left(), rest.center().y() - 5, 12, 12);
        painter.drawText(rest.adjusted(17, 0, 0, 0), Qt::AlignVCenter, text);
        rest.setLeft(rest.left() + 32 + painter.fontMetrics().horizontalAdvance(text));
        return symbol;
    };

    for (size_t mark = 0; mark < holdMarkCount; ++mark) {
        if (picture.figures.byMark[mark] > 0)
            paintHoldMark(painter, addEntry(holdMarkText(HoldMark(mark))).center(), HoldMark(mark));
    }
    if (std::ranges::count(picture.plot.overlaps, true) > 0)
        painter.fillRect(addEntry(StoryView::tr("violation")), storyOverlapBrush());
    if (std::ranges::count(picture.plot.gaps, true) > 0)
        painter.fillRect(addEntry(StoryView::tr("not observed")), storyGapBrush());
    if (picture.chart && picture.chart->tracedPeriod.untilMs > frame.from)
        painter.fillRect(addEntry(StoryView::tr("traced")), storyTraceBrush());
    if (rest.width() > painter.fontMetrics().horizontalAdvance(hint))
        painter.drawText(rest, Qt::AlignVCenter | Qt::AlignRight, hint);
}

} // namespace

StoryView::StoryView(QWidget* parent)
    : QAbstractScrollArea(parent)
    , m_drawing(this, makeHoldPicture, [this](HoldPicture made) { takePicture(std::move(made)); })
    , m_axis(*this, { storyMargins, 20, 366 * storyDayMs, [this](const QPoint& at) { return textAt(at); }, true })
{
    setObjectName(QStringLiteral("storyLanes"));
    setAccessibleName(tr("Chart of the holds"));
    setFocusPolicy(Qt::StrongFocus);
    viewport()->setAttribute(Qt::WA_Hover); // the legend has a hint for the pointer
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    wireAxis();
}

void StoryView::wireAxis()
{
    connect(&m_axis, &TimeAxis::zoomed, this, &StoryView::choosePeriod);
    connect(&m_axis, &TimeAxis::panned, this, &StoryView::choosePeriod);
    connect(&m_axis, &TimeAxis::selected, this, [this](qint64 fromMs, qint64 untilMs) { select({ fromMs, untilMs }); });
    connect(&m_axis, &TimeAxis::presentWanted, this, [this] {
        resetPeriod();
        if (m_defaultPeriod.isSet())
            Q_EMIT storyLeft(0);
    });
    connect(&m_axis, &TimeAxis::allWanted, this, [this] {
        if (m_isDense)
            choosePeriod(m_chart->known.fromMs, m_chart->known.untilMs);
        else if (const LockStory& story = m_chronicle.story; !story.isEmpty())
            choosePeriod(
                std::min(story.first().atMs, m_chronicle.fromMs), std::max(story.last().atMs, m_chronicle.untilMs));
    });
    connect(&m_axis, &TimeAxis::clicked, this, [this](const QPoint& at) {
        const LaneFrame frame = m_axis.frame();
        if (const std::optional<StorySpan> span = spanAt(at)) {
            if (span->untilMs < frame.from || span->fromMs > frame.until())
                setMarkedTime(span->fromMs);
            select({ span->fromMs, span->untilMs });
        } else if (!showsStory() && at.x() >= frame.margins.gutter && frame.laneAt(at.y())) {
            select({ frame.timeAt(at.x() - 2), frame.timeAt(at.x() + 2) });
        }
    });
}

void StoryView::setChronicle(const LockChronicle& chronicle, const SharedHoldChart& chart, const SelectedPeriod& period)
{
    m_chronicle = chronicle;
    m_chart = chart;
    m_defaultPeriod = period;
    m_isDense = chart && (m_isDense || chronicle.isExcerpt);

    if (m_isPeriodChosen)
        showPeriod(m_axis.from(), m_axis.until());
    else
        resetPeriod();
}

void StoryView::resetPeriod()
{
    m_isPeriodChosen = false;
    if (m_defaultPeriod.isSet())
        showPeriod(m_defaultPeriod.fromMs, m_defaultPeriod.untilMs);
    else
        showPeriod(m_chronicle.fromMs, m_chronicle.untilMs);
}

void StoryView::setRoom(int pixels)
{
    if (std::exchange(m_room, pixels) != pixels)
        arrangeLanes();
}

void StoryView::showPeriod(qint64 fromMs, qint64 untilMs)
{
    m_axis.setRange(fromMs, untilMs);
    arrangeLanes();
    requestPicture();
    describe();
    viewport()->update();
}

/// Only a story shows who made a mistake, but an excerpt must never stand for a period that has other holds.
bool StoryView::showsStory() const
{
    if (m_chart && m_chronicle.omitsTracedHolds)
        return false;
    if (!m_isDense)
        return true;

    const bool isCovered = m_axis.from() > m_chronicle.completeFromMs && m_axis.until() < m_chronicle.completeUntilMs;
    return isCovered && std::ranges::any_of(m_chronicle.story, [](const StoryEvent& step) {
        return step.isTraced || step.overlapMs > 0;
    });
}

void StoryView::arrangeLanes()
{
    LaneFrame::Margins margins = storyMargins;
    m_lanes.clear();
    m_laneNames.clear();
    m_hasWaiterLane = m_chart && !m_chart->history->waits.empty();
    if (showsStory()) {
        m_hasWaiterLane
            &= std::ranges::count(std::as_const(m_chronicle.story), StoryStep::Refused, &StoryEvent::step) == 0;
        m_lanes = foldedStoryLanes(m_chronicle.lanes, { m_axis.from(), m_axis.until(), m_chronicle.focusMs });
        for (qsizetype lane = 0; lane < m_lanes.size(); ++lane)
            m_laneNames += storyLaneName(m_lanes, lane);
    } else {
        m_laneNames = holdLaneNames(*m_chart);
        m_hasWaiterLane
            |= std::ranges::count(std::as_const(m_chronicle.tracedSpans), StorySpan::Kind::Waiting, &StorySpan::kind)
            > 0;
        m_hasWaiterLane &= !m_chart->hasOnlyTracedWaits;
        int widest = fontMetrics().horizontalAdvance(storyPartyName({ StoryParty::Kind::Unidentified }));
        for (const QString& name : std::as_const(m_laneNames))
            widest = std::max(widest, fontMetrics().horizontalAdvance(name));
        margins.gutter = std::min(widest + 20, margins.gutter);
    }

    // Folding changes the number of lanes, and the rest of the page must not move with it.
    qsizetype rows = showsStory() ? std::min(m_chronicle.lanes.size(), mostStoryLanes) : m_laneNames.size();
    if (m_hasWaiterLane) {
        m_laneNames += tr("Waiters");
        ++rows;
    }
    const int lanesHeight = int(rows) * LaneFrame::laneHeight + margins.legend + 2 * frameWidth();
    if (m_chart || rows == 0)
        margins.ruler = std::max(std::max(m_room, lowestStoryChart) - lanesHeight, lowestHoldScale);
    m_axis.setMargins(margins);
    setFixedHeight(margins.ruler + lanesHeight);
    m_axis.setLaneCount(size_t(m_laneNames.size()));
}

void StoryView::requestPicture()
{
    if (!m_chart) {
        m_drawing.forget();
        return takePicture({});
    }

    const double ratio = devicePixelRatio();
    const QSize size = holdLengthArea(m_axis.frame()).size() * ratio;
    const HoldGrid grid { { m_axis.from(), m_axis.until() }, size.width(), size.height(), m_chart->topLevel };
    HoldPicture wanted { m_chart, m_chronicle.tracedSpans, { grid }, ratio };
    wanted.figures.period = m_selection.isSet() ? ChartPeriod { m_selection.fromMs, m_selection.untilMs } : grid.period;
    m_drawing.start(std::move(wanted));
}

void StoryView::takePicture(HoldPicture picture)
{
    const bool hadChart = std::exchange(m_picture, std::move(picture)).chart != nullptr;
    describe();
    viewport()->update();
    if (hadChart || m_picture.chart)
        Q_EMIT pictureChanged();
}

void StoryView::describe()
{
    QStringList spoken = m_picture.chart ? pictureSentences(m_picture) : QStringList();
    for (qsizetype lane = 0; lane < m_lanes.size(); ++lane) {
        QStringList kinds;
        for (const StorySpan& span : m_lanes.at(lane).spans)
            kinds += tr(storySpanLooks.at(size_t(span.kind)).name);
        kinds.removeDuplicates();
        spoken += storyLaneName(m_lanes, lane) + u": " + kinds.join(u", ");
    }

    const QStringList shaded = m_picture.chart && !showsStory() ? holdLaneNames(*m_picture.chart) : QStringList();
    for (qsizetype lane = 0; lane < shaded.size(); ++lane)
        spoken += tr("Holds of %1: %2").arg(shaded[lane], QLocale().toString(m_picture.figures.byLane.at(lane).holds));
    if (const QString text = spoken.join(u'\n'); text != accessibleDescription())
        setAccessibleDescription(text);
}

void StoryView::choosePeriod(qint64 fromMs, qint64 untilMs)
{
    m_isPeriodChosen = true;
    showPeriod(fromMs, untilMs);
    Q_EMIT periodChosen();

    const qint64 middleMs = (fromMs + untilMs) / 2;
    const LockStory& story = m_chronicle.story;
    if (m_chronicle.isExcerpt && (middleMs < story.first().atMs || middleMs > story.last().atMs))
        Q_EMIT storyLeft(middleMs);
}

void StoryView::select(const SelectedPeriod& period)
{
    if (!m_selection.isSet() && !period.isSet())
        return;
    m_selection = period;
    requestPicture();
    viewport()->update();
    Q_EMIT selectionChanged();
}

void StoryView::stepSelection(int direction)
{
    const qint64 stepMs = m_axis.length() / 10;
    const qint64 lastMs = m_axis.until() - stepMs;
    const qint64 startMs = direction < 0 ? lastMs : m_axis.from();
    const qint64 fromMs
        = m_selection.isSet() ? std::clamp(m_selection.fromMs + direction * stepMs, m_axis.from(), lastMs) : startMs;
    select({ fromMs, fromMs + stepMs });
}

bool StoryView::event(QEvent* event)
{
    if (event->type() == QEvent::FocusIn || event->type() == QEvent::FocusOut)
        viewport()->update(); // the hint names the keys
    return QAbstractScrollArea::event(event);
}

void StoryView::keyPressEvent(QKeyEvent* event)
{
    const int key = event->key();
    if (key == Qt::Key_Left || key == Qt::Key_Right)
        stepSelection(key == Qt::Key_Left ? -1 : 1);
    else if (key == Qt::Key_Return || key == Qt::Key_Enter)
        select({ m_axis.from(), m_axis.until() });
    else
        QAbstractScrollArea::keyPressEvent(event);
}

void StoryView::resizeEvent(QResizeEvent*) { requestPicture(); }

void StoryView::setMarkedTime(qint64 ms)
{
    m_markedMs = ms;
    if (ms != 0 && (ms < m_axis.from() || ms > m_axis.until()))
        choosePeriod(ms - m_axis.length() / 2, ms + m_axis.length() / 2);
    viewport()->update();
}

std::optional<StorySpan> StoryView::spanAt(const QPoint& at) const
{
    const LaneFrame frame = m_axis.frame();
    const std::optional<size_t> lane = frame.laneAt(at.y());
    if (!lane || qsizetype(*lane) >= m_lanes.size() || at.x() < frame.margins.gutter)
        return std::nullopt;
    if (const StorySpan* hidden = nearestHiddenSpan(m_lanes.at(qsizetype(*lane)), frame))
        return *hidden;

    std::optional<StorySpan> topmost;
    for (const StorySpan& span : m_lanes.at(qsizetype(*lane)).spans) {
        if (span.fromMs <= frame.timeAt(at.x() + 4) && span.untilMs >= frame.timeAt(at.x() - 4))
            topmost = span;
    }
    return topmost;
}

QString StoryView::textAt(const QPoint& at) const
{
    const LaneFrame frame = m_axis.frame();
    if (const QRect area = holdLengthArea(frame); m_chart && area.contains(at)) {
        const double decades = double(area.bottom() - at.y()) / area.height() * m_chart->topLevel / holdLevelsPerDecade;
        return wallTimeText(frame.timeAt(at.x())) + u'\n' + measuredLengthText(std::llround(std::pow(10, decades)));
    }

    const std::optional<size_t> lane = frame.laneAt(at.y());
    const std::optional<StorySpan> span = spanAt(at);
    if (!span)
        return lane ? m_laneNames.at(qsizetype(*lane)) : QString();
    const StoryEvent& event = m_chronicle.story.at(span->event);
    return QStringList { displayText(event.key), displayText(event.client.toUtf8()),
        wallTimeText(event.atMs) + u' ' + storyEventText(event) }
        .join(u'\n');
}

void StoryView::paintEvent(QPaintEvent*)
{
    QPainter painter(viewport());
    painter.fillRect(viewport()->rect(), currentColors().base);
    if (m_laneNames.isEmpty())
        return;
    const LaneFrame frame = m_axis.frame();
    paintClockRuler(painter, frame);
    paintNames(painter, frame);
    if (m_chart)
        paintHoldScale(painter, frame, *m_chart);

    painter.setClipRect(viewport()->rect().adjusted(frame.margins.gutter - 2, 0, 0, -frame.margins.legend));
    const auto shade = [&](qint64 fromMs, qint64 untilMs, const QBrush& brush) {
        const double left = std::clamp<double>(frame.xOf(fromMs), 0, width());
        const double right = std::clamp<double>(frame.xOf(untilMs), left + 2, width() + 2);
        painter.fillRect(QRectF(left, 4, right - left, height()), brush);
    };
    if (!showsStory() && m_chart->tracedPeriod.untilMs > frame.from)
        shade(m_chart->tracedPeriod.fromMs, m_chart->tracedPeriod.untilMs, storyTraceBrush());
    if (m_selection.isSet())
        shade(m_selection.fromMs, m_selection.untilMs, fadedStoryColor(currentColors().info, 28));
    if (m_picture.chart)
        paintPicture(painter, frame);
    if (showsStory())
        paintStory(painter, frame);
    painter.setPen(QPen(currentColors().text, 1, Qt::DashLine));
    if (m_markedMs >= frame.from && m_markedMs <= frame.until())
        painter.drawLine(QPointF(frame.xOf(m_markedMs), 0), QPointF(frame.xOf(m_markedMs), height()));
    painter.setClipping(false);

    if (showsStory())
        return paintStoryLegend(painter, frame);
    const bool hasKeyboardFocus = hasFocus() && window()->testAttribute(Qt::WA_KeyboardFocusChange);
    const QString hint = m_isPeriodChosen ? tr("End returns to the whole period.")
        : underMouse()                    ? tr("Drag to list the holds of a period; scroll to zoom.")
        : hasKeyboardFocus                ? tr("Shift+Left and Shift+Right select a period; + and - zoom.")
                                          : QString();
    paintPictureLegend(painter, frame, m_picture, hint);
}

void StoryView::paintNames(QPainter& painter, const LaneFrame& frame) const
{
    painter.setPen(currentColors().text);
    for (qsizetype lane = 0; lane < m_laneNames.size(); ++lane) {
        const QRect row(0, frame.laneTop(size_t(lane)), frame.size.width(), LaneFrame::laneHeight);
        if (lane < m_lanes.size() && lane % 2 == 0)
            painter.fillRect(row, currentColors().alternate);

        // A traced client's name comes before its address, but hosts and locks often differ only at the end.
        const bool isClient = lane < m_lanes.size() && m_lanes.at(lane).party.kind == StoryParty::Kind::Client;
        const QRect room(6, row.top(), frame.margins.gutter - 16, row.height());
        painter.drawText(room, Qt::AlignVCenter | Qt::AlignRight,
            painter.fontMetrics().elidedText(
                m_laneNames.at(lane), isClient ? Qt::ElideRight : Qt::ElideMiddle, room.width()));
    }
}

void StoryView::paintPicture(QPainter& painter, const LaneFrame& frame) const
{
    const HoldPlot& plot = m_picture.plot;
    const QRect band(0, 0, width(), showsStory() ? frame.margins.ruler : height());
    paintHoldColumns(painter, frame, plot.grid, plot.gaps, band, storyGapBrush());
    if (!showsStory())
        paintHoldColumns(painter, frame, plot.grid, plot.overlaps, band, storyOverlapBrush());
    paintHoldLengths(painter, frame, m_picture);

    if (!showsStory() && m_picture.chart->lanes == m_chart->lanes)
        paintHoldLanes(painter, frame, m_picture);
    if (m_hasWaiterLane) {
        const QRect lane(0, frame.laneTop(frame.laneCount - 1) + 7, width(), LaneFrame::laneHeight - 14);
        paintHoldColumns(painter, frame, plot.grid, plot.waits, lane, currentColors().muted);
    }
}

void StoryView::paintStory(QPainter& painter, const LaneFrame& frame) const
{
    const LockStory& story = m_chronicle.story;
    const bool hasSeveralKeys = std::ranges::any_of(
        story, [&story](const StoryEvent& event) { return !event.key.isEmpty() && event.key != story.first().key; });
    for (qsizetype lane = 0; lane < m_lanes.size(); ++lane) {
        if (const StorySpan* hidden = nearestHiddenSpan(m_lanes.at(lane), frame))
            paintHiddenSpan(painter, frame, size_t(lane), story.at(hidden->event).atMs);
        for (const StorySpan& span : m_lanes.at(lane).spans) {
            const bool isHold = span.kind == StorySpan::Kind::Holding;
            paintLaneShape(painter, frame, size_t(lane), storySpanLooks.at(size_t(span.kind)).shape, span.fromMs,
                span.untilMs, isHold ? storyLockLabel(story.at(span.event), hasSeveralKeys) : QString());
        }
    }
    for (const StoryEvent& gap : story) {
        if (gap.step != StoryStep::Gap)
            continue;
        const double left = std::max(frame.xOf(gap.atMs), 0.0);
        const double right = std::min<double>(gap.untilMs == 0 ? width() : frame.xOf(gap.untilMs), width());
        painter.fillRect(QRectF(left, frame.margins.ruler, std::max(right - left, 0.0), height()), storyGapBrush());
    }
}

void StoryView::paintStoryLegend(QPainter& painter, const LaneFrame& frame) const
{
    QList<std::pair<LaneShape, QString>> entries;
    for (size_t kind = 0; kind < storySpanLooks.size(); ++kind) {
        if (std::ranges::any_of(m_lanes, [kind](const StoryLane& lane) {
                return std::ranges::count(lane.spans, StorySpan::Kind(kind), &StorySpan::kind) > 0;
            }))
            entries.append({ storySpanLooks.at(kind).shape, tr(storySpanLooks.at(kind).name) });
    }
    QStringList notes;
    const auto isLock = [](const StoryLane& lane) { return lane.party.kind == StoryParty::Kind::Lock; };
    if (std::ranges::any_of(m_lanes, isLock))
        notes += tr("Each field of the hash is a separate lock.");
    if (std::ranges::count(m_chronicle.story, StoryStep::Gap, &StoryEvent::step) > 0
        || std::ranges::count(m_picture.plot.gaps, true) > 0)
        notes += tr("Hatched periods were not observed.");
    if (std::ranges::none_of(m_chronicle.story, &StoryEvent::isTraced))
        notes += tr("Without a trace, waiters and late work are unknown.");

    LaneFrame belowAxis = frame;
    belowAxis.margins.legend = storyLegendHeight;
    paintLaneLegend(painter, belowAxis, entries, notes.join(u' '));
}

} // namespace lockscope
