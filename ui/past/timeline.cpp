// SPDX-License-Identifier: GPL-3.0-or-later
#include "past/timeline.h"

#include "base/text/bytetext.h"
#include "common/locktext.h"
#include "common/presentation.h"
#include "common/style/icons.h"
#include "common/widgets/plaintip.h"
#include "past/holdfilter.h"
#include "past/pasttext.h"
#include "past/timelinemeasures.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QScrollBar>
#include <QTimer>
#include <QToolButton>
#include <QToolTip>

#include <algorithm>
#include <cmath>

namespace lockscope {

namespace {

constexpr double seekStep = 0.01;
constexpr qint64 firstView = 15 * 60 * 1000; // ms
constexpr qint64 shortestFirstView = 60 * 1000;
constexpr qint64 shortestPause = 500; // ms
constexpr qint64 longestPause = 60'000;
constexpr int reach = 4; // pixels between the pointer and what it means
constexpr int longestLaneName = 120;

qint64 wallMs() { return SystemClock::instance().wallNow().toMSecsSinceEpoch(); }

} // namespace

Timeline::Timeline(QWidget* parent)
    : QAbstractScrollArea(parent)
    , m_arranging(
          this,
          [](LaneJob& job) {
              job.lanes = TimelineLanes(job.history, job.grouping, matchingHolds(*job.history, job.filter));
          },
          [this](const LaneJob& job) { takeLanes(job.lanes); })
    , m_axis(*this, { timeline::gutter, timeline::rightMargin, timeline::ruler, shortestView, longestView, true })
    , m_clock(new QTimer(this))
    , m_fold(new QToolButton(viewport()))
    , m_group(new QToolButton(viewport()))
    , m_goTo(new QToolButton(viewport()))
{
    m_axis.setRange(wallMs() - firstView, wallMs());
    wireAxis();
    setAccessibleName(tr("Timeline"));
    setFocusPolicy(Qt::StrongFocus);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    viewport()->setMouseTracking(true);
    m_fold->setObjectName(QStringLiteral("foldTimeline"));
    m_fold->setText(tr("Timeline"));
    m_fold->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_group->setObjectName(QStringLiteral("groupTimeline"));
    m_goTo->setObjectName(QStringLiteral("timelineGoTo"));
    m_goTo->setIcon(themedIcon(QStringLiteral("history")));
    m_goTo->setToolTip(tr("Go to time"));
    m_goTo->setAccessibleName(m_goTo->toolTip());
    connect(m_goTo, &QToolButton::clicked, this, &Timeline::timeEntryWanted);
    for (QToolButton* button : { m_fold, m_group, m_goTo }) {
        button->setAutoRaise(true);
        button->setCursor(Qt::ArrowCursor);
        button->setFocusPolicy(Qt::TabFocus);
    }
    connect(m_fold, &QToolButton::clicked, this, [this] { Q_EMIT foldWanted(!m_isFolded); });
    connect(m_group, &QToolButton::clicked, this,
        [this] { setGrouping(m_grouping == LaneGrouping::Lock ? LaneGrouping::Holder : LaneGrouping::Lock); });
    m_clock->setSingleShot(true);
    connect(m_clock, &QTimer::timeout, this, &Timeline::followPresent);
    setGrouping(LaneGrouping::Lock);
    setFolded(true);
}

void Timeline::setFolded(bool folded)
{
    m_isFolded = folded;
    m_fold->setArrowType(folded ? Qt::RightArrow : Qt::DownArrow);
    m_fold->setToolTip(folded ? tr("Show the holders of each lock over time") : tr("Collapse the lanes"));
    m_group->setHidden(folded);
    setVerticalScrollBarPolicy(folded ? Qt::ScrollBarAlwaysOff : Qt::ScrollBarAsNeeded);
    setMaximumHeight(folded ? minimumSizeHint().height() : QWIDGETSIZE_MAX);
    updateGeometry();
    redraw();
}

void Timeline::setGrouping(LaneGrouping grouping)
{
    m_grouping = grouping;
    const bool isByLock = grouping == LaneGrouping::Lock;
    m_group->setText(isByLock ? tr("by lock") : tr("by holder"));
    m_group->setToolTip(isByLock ? tr("Switch to one lane per holder") : tr("Switch to one lane per lock"));
    arrange();
}

void Timeline::setFilter(const QString& text)
{
    if (std::exchange(m_filter, text.trimmed()) != text.trimmed())
        arrange();
}

void Timeline::setHistory(const SharedHistory& history)
{
    m_history = history;
    arrange();
}

void Timeline::arrange()
{
    if (m_history)
        return m_arranging.start({ m_history, m_grouping, m_filter, {} });
    m_arranging.forget();
    takeLanes({});
}

void Timeline::takeLanes(const TimelineLanes& lanes)
{
    m_lanes = lanes;
    findSelected();
    followPresent();
    updateScrollBar();
    redraw();
}

void Timeline::setLive(bool live)
{
    m_isLive = live;
    m_isFollowing = true;
    followPresent();
}

void Timeline::setMoment(std::optional<qint64> ms)
{
    if (ms == m_moment)
        return;
    m_moment = ms;
    m_axis.setCursor(ms);
    // What is dragged at stays where it is; what came from elsewhere is brought into sight.
    if (ms && !m_axis.isPressed() && (*ms < m_axis.from() || *ms > m_axis.until())) {
        const qint64 length = m_axis.length();
        showTime({ *ms - length / 2, *ms + length / 2 });
    }
    if (!ms)
        m_isFollowing = true;
    followPresent();
    updateDescription();
    viewport()->update();
}

void Timeline::setSelected(const std::optional<LockName>& lock)
{
    if (lock == m_selected)
        return;
    m_selected = lock;
    findSelected();
    if (m_selectedLane && !m_axis.isPressed()) {
        const int top = int(*m_selectedLane) * timeline::laneHeight;
        QScrollBar* bar = verticalScrollBar();
        if (top < bar->value() || top + timeline::laneHeight > bar->value() + bar->pageStep())
            bar->setValue(top - bar->pageStep() / 2);
    }
    viewport()->update();
}

void Timeline::setEmptyText(const QString& text)
{
    m_emptyText = text;
    viewport()->update();
}

qint64 Timeline::endMs() const
{
    if (m_isLive)
        return wallMs();
    return m_history && m_history->lastMs > 0 ? m_history->lastMs : wallMs();
}

// While somebody looks at the past the picture stands still.
void Timeline::followPresent()
{
    m_clock->stop();
    if (!m_isFollowing || m_moment || m_axis.isPressed() || !isVisible())
        return;
    const qint64 length = m_axis.length();
    const qint64 end = endMs();
    if (m_isLive)
        m_clock->start(Milliseconds(std::clamp(length / m_axis.width(), shortestPause, longestPause)));
    if (end == m_axis.until())
        return;
    m_axis.setRange(end - length, end);
    updateDescription();
    redraw();
}

void Timeline::showTime(const TimelineLanes::Stretch& time)
{
    const qint64 length = std::clamp(time.untilMs - time.fromMs, shortestView, longestView);
    const qint64 end = endMs();
    const qint64 until = std::min(time.fromMs + length, end + length / 2);
    m_axis.setRange(until - length, until);
    m_isFollowing = std::abs(end - until) <= length / 100;
    if (m_isFollowing)
        m_clock->start(Milliseconds(shortestPause));
    updateDescription();
    redraw();
}

void Timeline::showAll()
{
    const qint64 first = m_history && m_history->firstMs > 0 ? m_history->firstMs : endMs() - firstView;
    const qint64 length = std::max(endMs() - first, shortestView);
    showTime({ first - length / 50, endMs() });
}

void Timeline::showLatest()
{
    const qint64 end = endMs();
    const qint64 first = m_history && m_history->firstMs > 0 ? m_history->firstMs : end;
    showTime({ end - std::clamp((end - first) * 2, shortestFirstView, firstView), end });
}

int Timeline::laneTop(size_t lane) const
{
    return timeline::ruler + int(lane) * timeline::laneHeight - verticalScrollBar()->value();
}

QRect Timeline::laneRect(size_t lane) const
{
    return { timeline::gutter, laneTop(lane), m_axis.width(), timeline::laneHeight };
}

std::optional<size_t> Timeline::laneAt(int y) const
{
    if (m_isFolded || y < timeline::ruler)
        return std::nullopt;
    const auto lane = size_t((y - timeline::ruler + verticalScrollBar()->value()) / timeline::laneHeight);
    return lane < m_lanes.count() ? std::optional(lane) : std::nullopt;
}

void Timeline::findSelected()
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

QString Timeline::nameOf(size_t lane) const
{
    const quint32 subject = m_lanes.subject(lane);
    if (m_lanes.grouping() == LaneGrouping::Lock)
        return displayText(m_lanes.history().locks[subject].key, longestLaneName);
    const QString holder = presentable(holderText(m_lanes.history().holderOf(subject)));
    return holder.isEmpty() ? tr("unknown holder") : holder;
}

const RecordedGap* Timeline::gapAt(qint64 ms) const
{
    if (!m_history)
        return nullptr;
    const auto found = std::find_if(m_history->gaps.begin(), m_history->gaps.end(),
        [ms](const RecordedGap& gap) { return gap.sinceMs <= ms && (gap.untilMs == 0 || gap.untilMs > ms); });
    return found == m_history->gaps.end() ? nullptr : &*found;
}

std::optional<quint32> Timeline::lockAt(const QPoint& at) const
{
    const std::optional<size_t> lane = laneAt(at.y());
    if (!lane || m_lanes.grouping() == LaneGrouping::Lock)
        return lane ? std::optional(m_lanes.subject(*lane)) : std::nullopt;
    const std::optional<size_t> held = m_lanes.holdAt(*lane, timeAt(at.x()), reachMs());
    return held ? std::optional(m_lanes.history().intervals[*held].lock) : std::nullopt;
}

qint64 Timeline::reachMs() const { return qint64(reach * double(m_axis.length()) / m_axis.width()); }

void Timeline::updateScrollBar()
{
    const int room = std::max(1, viewport()->height() - timeline::ruler);
    verticalScrollBar()->setRange(0, std::max(0, int(m_lanes.count()) * timeline::laneHeight - room));
    verticalScrollBar()->setPageStep(room);
    verticalScrollBar()->setSingleStep(timeline::laneHeight);
}

// What a screen reader says of the picture.
void Timeline::updateDescription()
{
    const QString what
        = m_moment ? tr("Showing history: %1").arg(wallTimeText(*m_moment)) : tr("Showing the live view");
    setAccessibleDescription(what + QStringLiteral("; ")
        + tr("visible: %1 to %2").arg(wallTimeText(m_axis.from()), wallTimeText(m_axis.until())));
}

void Timeline::redraw()
{
    m_image = {};
    viewport()->update();
}

QSize Timeline::minimumSizeHint() const
{
    return { timeline::gutter * 2, m_isFolded ? timeline::ruler : timeline::ruler + 3 * timeline::laneHeight };
}

QSize Timeline::sizeHint() const
{
    return { 800, m_isFolded ? timeline::ruler : timeline::ruler + 8 * timeline::laneHeight };
}

// Beyond the right end is the present.
void Timeline::seek(double x)
{
    const qint64 ms = timeAt(x);
    if (m_isLive && ms >= endMs() - m_axis.length() / 500)
        return Q_EMIT presentWanted();
    const qint64 first = m_history ? m_history->firstMs : 0;
    Q_EMIT momentWanted(std::clamp(ms, std::min(first, endMs()), endMs()));
}

void Timeline::step(int direction)
{
    const qint64 moved = std::max<qint64>(1, qint64(double(m_axis.length()) * seekStep));
    seek(xOf(m_moment.value_or(endMs()) + direction * moved));
}

void Timeline::stepLane(int by)
{
    if (m_lanes.isEmpty() || m_lanes.grouping() != LaneGrouping::Lock)
        return;
    const qint64 wanted = m_selectedLane ? qint64(*m_selectedLane) + by : 0;
    const RecordedName& lock
        = m_lanes.history().locks[m_lanes.subject(size_t(std::clamp<qint64>(wanted, 0, qint64(m_lanes.count()) - 1)))];
    setSelected(LockName { lock.key, lock.database });
    Q_EMIT lockWanted(*m_selected);
}

void Timeline::showEvent(QShowEvent* event)
{
    QAbstractScrollArea::showEvent(event);
    followPresent();
}

void Timeline::hideEvent(QHideEvent* event)
{
    m_clock->stop();
    QAbstractScrollArea::hideEvent(event);
}

void Timeline::placeButtons()
{
    const int height = timeline::ruler - 4;
    m_goTo->setGeometry(timeline::gutter - height - 4, 2, height, height);
    m_fold->setGeometry(2, 2, std::min(m_fold->sizeHint().width(), timeline::gutter / 2), height);
    const int left = m_fold->geometry().right() + 1;
    m_group->setGeometry(left, 2, m_goTo->x() - left, height);
}

void Timeline::resizeEvent(QResizeEvent* event)
{
    QAbstractScrollArea::resizeEvent(event);
    placeButtons();
    updateScrollBar();
    redraw();
}

void Timeline::scrollContentsBy(int, int) { redraw(); }

void Timeline::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Up || event->key() == Qt::Key_Down)
        stepLane(event->key() == Qt::Key_Up ? -1 : 1);
    else
        QAbstractScrollArea::keyPressEvent(event);
}

void Timeline::wireAxis()
{
    for (const auto moved : { &TimeAxis::zoomed, &TimeAxis::panned })
        connect(&m_axis, moved, this, [this](qint64 from, qint64 until) { showTime({ from, until }); });
    connect(&m_axis, &TimeAxis::cursorDragged, this, &Timeline::seek);
    connect(&m_axis, &TimeAxis::cursorStepped, this, &Timeline::step);
    connect(&m_axis, &TimeAxis::clicked, this, &Timeline::click);
    connect(&m_axis, &TimeAxis::released, this, &Timeline::followPresent);
    connect(&m_axis, &TimeAxis::allWanted, this, &Timeline::showAll);
    connect(&m_axis, &TimeAxis::presentWanted, this, &Timeline::presentWanted);
}

void Timeline::click(const QPoint& at)
{
    if (const std::optional<quint32> index = lockAt(at)) {
        const RecordedName& lock = m_lanes.history().locks[*index];
        m_selected = LockName { lock.key, lock.database };
        findSelected();
        Q_EMIT lockWanted(*m_selected);
        viewport()->update();
    }
    if (at.x() >= timeline::gutter)
        seek(at.x());
}

bool Timeline::viewportEvent(QEvent* event)
{
    if (event->type() == QEvent::ToolTip) {
        const auto* help = static_cast<QHelpEvent*>(event);
        QToolTip::showText(help->globalPos(), plainTip(textAt(help->pos())), viewport());
        return true;
    }
    return QAbstractScrollArea::viewportEvent(event);
}

QString Timeline::textAt(const QPoint& at) const
{
    const std::optional<size_t> lane = laneAt(at.y());
    if (at.x() < timeline::gutter)
        return lane ? nameOf(*lane) : QString();
    const qint64 ms = timeAt(at.x());
    QStringList lines { wallTimeText(ms) };
    for (const RecordedTakeover& takeover : m_history ? m_history->takeovers : std::vector<RecordedTakeover>()) {
        if (std::abs(takeover.atMs - ms) <= reachMs() && !Presentation::isOn())
            lines += takeoverText(takeover);
    }
    if (const RecordedGap* gap = gapAt(ms))
        lines += gapSentence(*gap);
    else if (m_history && m_history->firstMs > 0 && ms < m_history->firstMs)
        lines += gapSentence({ 0, m_history->firstMs, GapReason::NotRecorded });
    if (!lane)
        return lines.join(QLatin1Char('\n'));
    lines += nameOf(*lane);
    const std::optional<size_t> found = m_lanes.holdAt(*lane, ms, reachMs());
    if (!found)
        return lines.join(QLatin1Char('\n'));
    const LockHistory& history = m_lanes.history();
    const HeldInterval& held = history.intervals[*found];
    const qint64 near = reachMs();
    for (const HoldOverlap& overlap : history.overlaps) {
        if (overlap.lock == held.lock && overlap.fromMs - near <= ms && ms <= overlap.untilMs + near) {
            lines += overlapSentence(history, overlap);
            break;
        }
    }
    const QString who = m_lanes.grouping() == LaneGrouping::Lock
        ? presentable(holderText(history.holderOf(held)))
        : displayText(history.locks[held.lock].key, longestLaneName);
    const QString sign = held.isFromKnown ? QString() : QStringLiteral("\u2265 ");
    lines += tr("%1, held for %2 starting at %3: %4")
                 .arg(who.isEmpty() ? tr("unknown holder") : who, sign + heldForText(held.untilMs - held.fromMs),
                     wallTimeText(held.fromMs), shownEndText(history, held));
    if (held.isPartlyUnobserved())
        lines += tr("Possibly held: part of this period was not recorded.");
    if (held.waitersMax > 0)
        lines += tr("up to %Ln waiting", nullptr, held.waitersMax);
    return lines.join(QLatin1Char('\n'));
}

void Timeline::changeEvent(QEvent* event)
{
    QAbstractScrollArea::changeEvent(event);
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
        redraw();
}

} // namespace lockscope
