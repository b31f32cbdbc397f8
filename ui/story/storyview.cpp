// SPDX-License-Identifier: GPL-3.0-or-later
#include "story/storyview.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "common/lanepainter.h"
#include "common/selectedperiod.h"
#include "common/style/theme.h"
#include "reports/diagnosis/storyreport.h"

#include <QDateTime>
#include <QPainter>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

constexpr LaneFrame::Margins storyMargins { .gutter = 230, .right = 14, .ruler = 26, .legend = 26 };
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

QString storyPartyName(const StoryParty& party)
{
    const QString name = displayText(party.name.toUtf8());
    switch (party.kind) {
    case StoryParty::Kind::Client:
        break;
    case StoryParty::Kind::Unidentified:
        return name.isEmpty() ? StoryView::tr("Unidentified holders") : StoryView::tr("Holders on %1").arg(name);
    case StoryParty::Kind::Lock:
        return StoryView::tr("Lock %1").arg(name);
    case StoryParty::Kind::Others:
        return StoryView::tr("All others");
    }
    return name;
}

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
    return displayText(hasSeveralKeys ? event.key : event.field);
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

void paintClockRuler(QPainter& painter, const LaneFrame& frame)
{
    constexpr int labelDistance = 110; // pixels, at least
    constexpr std::array<qint64, 25> steps { 1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10'000, 30'000,
        60'000, 120'000, 300'000, 600'000, 1'800'000, 3'600'000, 10'800'000, 21'600'000, storyDayMs, 7 * storyDayMs,
        91 * storyDayMs };
    const qint64 step
        = *std::lower_bound(steps.begin(), steps.end() - 1, frame.length * labelDistance / frame.plotWidth());
    const qint64 offsetMs = QDateTime::fromMSecsSinceEpoch(frame.from).offsetFromUtc() * 1000LL;
    paintLaneRuler(painter, frame, step, offsetMs, [step](qint64 ms) {
        const QDateTime time = QDateTime::fromMSecsSinceEpoch(ms);
        if (step >= storyDayMs || time.time().msecsSinceStartOfDay() == 0)
            return time.date().toString(Qt::ISODate);
        return time.time().toString(u"HH:mm:ss.zzz").left(step >= 60'000 ? 5 : step >= 1000 ? 8 : 12);
    });
}

} // namespace

StoryView::StoryView(QWidget* parent)
    : QAbstractScrollArea(parent)
    , m_axis(*this, { storyMargins, 20, 366 * storyDayMs, [this](const QPoint& at) { return textAt(at); } })
{
    setObjectName(QStringLiteral("storyLanes"));
    setAccessibleName(tr("Client lanes"));
    setFocusPolicy(Qt::StrongFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(&m_axis, &TimeAxis::zoomed, this, &StoryView::choosePeriod);
    connect(&m_axis, &TimeAxis::panned, this, &StoryView::choosePeriod);
    connect(&m_axis, &TimeAxis::presentWanted, this, &StoryView::resetPeriod);
    connect(&m_axis, &TimeAxis::allWanted, this, [this] {
        if (const LockStory& story = m_chronicle.story; !story.isEmpty())
            choosePeriod(
                std::min(story.first().atMs, m_chronicle.fromMs), std::max(story.last().atMs, m_chronicle.untilMs));
    });
    connect(&m_axis, &TimeAxis::clicked, this, [this](const QPoint& at) {
        if (const std::optional<StorySpan> span = spanAt(at))
            Q_EMIT eventClicked(span->event);
    });
}

void StoryView::setChronicle(const LockChronicle& chronicle)
{
    m_chronicle = chronicle;
    // The lanes of a busy group come and go, and the rest of the page must not move with them.
    const qsizetype fewest = chronicle.isExcerpt ? mostStoryLanes : 2;
    const auto lanes = int(std::clamp(chronicle.lanes.size(), fewest, mostStoryLanes));
    setFixedHeight(storyMargins.ruler + lanes * LaneFrame::laneHeight + storyMargins.legend + 2 * frameWidth());

    if (m_isPeriodChosen)
        showPeriod(m_axis.from(), m_axis.until());
    else
        resetPeriod();
}

void StoryView::resetPeriod()
{
    m_isPeriodChosen = false;
    showPeriod(m_chronicle.fromMs, m_chronicle.untilMs);
}

void StoryView::showPeriod(qint64 fromMs, qint64 untilMs)
{
    m_axis.setRange(fromMs, untilMs);
    m_lanes = foldedStoryLanes(m_chronicle.lanes, { m_axis.from(), m_axis.until(), m_chronicle.focusMs });
    m_axis.setLaneCount(size_t(m_lanes.size()));

    QStringList spoken;
    for (qsizetype lane = 0; lane < m_lanes.size(); ++lane) {
        QStringList kinds;
        for (const StorySpan& span : m_lanes.at(lane).spans)
            kinds += tr(storySpanLooks.at(size_t(span.kind)).name);
        kinds.removeDuplicates();
        spoken += storyLaneName(m_lanes, lane) + u": " + kinds.join(u", ");
    }
    setAccessibleDescription(spoken.join(u"; "));
    viewport()->update();
}

void StoryView::choosePeriod(qint64 fromMs, qint64 untilMs)
{
    m_isPeriodChosen = true;
    showPeriod(fromMs, untilMs);
    const qint64 middleMs = (fromMs + untilMs) / 2;
    const LockStory& story = m_chronicle.story;
    if (m_chronicle.isExcerpt && (middleMs < story.first().atMs || middleMs > story.last().atMs))
        Q_EMIT storyLeft(middleMs);
}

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
    if (const StorySpan* hidden
        = lane && at.x() >= storyMargins.gutter ? nearestHiddenSpan(m_lanes.at(qsizetype(*lane)), frame) : nullptr)
        return *hidden;
    std::optional<StorySpan> topmost;
    for (const QList<StorySpan> spans = lane ? m_lanes.at(qsizetype(*lane)).spans : QList<StorySpan>();
         const StorySpan& span : spans) {
        if (at.x() >= storyMargins.gutter && span.fromMs <= frame.timeAt(at.x() + 4)
            && span.untilMs >= frame.timeAt(at.x() - 4))
            topmost = span;
    }
    return topmost;
}

QString StoryView::textAt(const QPoint& at) const
{
    const std::optional<size_t> lane = m_axis.frame().laneAt(at.y());
    const std::optional<StorySpan> span = spanAt(at);
    if (!span)
        return lane ? storyLaneName(m_lanes, qsizetype(*lane)) : QString();
    const StoryEvent& event = m_chronicle.story.at(span->event);
    return QStringList { displayText(event.key), displayText(event.client.toUtf8()),
        wallTimeText(event.atMs) + u' ' + storyEventText(event) }
        .join(u'\n');
}

void StoryView::paintEvent(QPaintEvent*)
{
    QPainter painter(viewport());
    painter.fillRect(viewport()->rect(), currentColors().base);
    if (m_lanes.isEmpty())
        return;
    const LaneFrame frame = m_axis.frame();
    paintClockRuler(painter, frame);
    paintLegend(painter, frame);
    for (qsizetype lane = 0; lane < m_lanes.size(); ++lane) {
        // A client's name comes before its address, but hosts and locks often differ only at the end.
        const bool isClient = m_lanes.at(lane).party.kind == StoryParty::Kind::Client;
        paintLaneName(painter, frame, size_t(lane),
            { storyLaneName(m_lanes, lane), 10, isClient ? Qt::ElideRight : Qt::ElideMiddle });
    }
    painter.setClipRect(viewport()->rect().adjusted(storyMargins.gutter, storyMargins.ruler, 0, -storyMargins.legend));
    paintLanes(painter, frame);
}

void StoryView::paintLanes(QPainter& painter, const LaneFrame& frame) const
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
        painter.fillRect(
            QRectF(left, 0, std::max(right - left, 0.0), height()), QBrush(currentColors().muted, Qt::FDiagPattern));
    }
    painter.setPen(QPen(currentColors().text, 1, Qt::DashLine));
    if (m_markedMs >= frame.from && m_markedMs <= frame.until())
        painter.drawLine(QPointF(frame.xOf(m_markedMs), 0), QPointF(frame.xOf(m_markedMs), height()));
}

void StoryView::paintLegend(QPainter& painter, const LaneFrame& frame) const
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
    if (std::ranges::count(m_chronicle.story, StoryStep::Gap, &StoryEvent::step) > 0)
        notes += tr("Hatched periods were not observed.");
    if (m_chronicle.isExcerpt)
        notes += tr("Drag to see other holds.");
    else if (std::ranges::none_of(m_chronicle.story, &StoryEvent::isTraced))
        notes += tr("Without a trace, waiters and late work are unknown.");
    paintLaneLegend(painter, frame, entries, notes.join(u' '));
}

} // namespace lockscope
