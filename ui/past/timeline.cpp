// SPDX-License-Identifier: GPL-3.0-or-later
#include "past/timeline.h"

#include "base/bytetext.h"
#include "common/locktext.h"
#include "common/plaintip.h"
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

constexpr double zoomStep = 1.5;
constexpr double panStep = 0.2;
constexpr double seekStep = 0.01;
constexpr qint64 firstView = 15 * 60 * 1000; // ms
constexpr qint64 shortestFirstView = 60 * 1000;
constexpr qint64 shortestPause = 500; // ms
constexpr qint64 longestPause = 60'000;
constexpr int reach = 4; // pixels between the pointer and what it means
constexpr int longestLaneName = 120;
constexpr double wheelNotch = 120;

qint64 wallMs() { return SystemClock::instance().wallNow().toMSecsSinceEpoch(); }

} // namespace

Timeline::Timeline(QWidget* parent)
    : QAbstractScrollArea(parent)
    , m_arranging(
          this, [](LaneJob& job) { job.lanes = TimelineLanes(job.history, job.grouping); },
          [this](const LaneJob& job) { takeLanes(job.lanes); })
    , m_shown { wallMs() - firstView, wallMs() }
    , m_clock(new QTimer(this))
    , m_fold(new QToolButton(viewport()))
    , m_group(new QToolButton(viewport()))
{
    setAccessibleName(tr("Timeline"));
    setFocusPolicy(Qt::StrongFocus);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    viewport()->setMouseTracking(true);
    m_fold->setObjectName(QStringLiteral("foldTimeline"));
    m_fold->setText(tr("Timeline"));
    m_fold->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_group->setObjectName(QStringLiteral("groupTimeline"));
    for (QToolButton* button : { m_fold, m_group }) {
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

void Timeline::setHistory(const SharedHistory& history)
{
    m_history = history;
    arrange();
}

void Timeline::arrange()
{
    if (m_history)
        return m_arranging.start({ m_history, m_grouping, {} });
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
    // What is dragged at stays where it is; what came from elsewhere is brought into sight.
    if (ms && !m_isDragged && (*ms < m_shown.fromMs || *ms > m_shown.untilMs)) {
        const qint64 length = m_shown.untilMs - m_shown.fromMs;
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
    if (m_selectedLane && !m_isDragged) {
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
    if (!m_isFollowing || m_moment || m_isDragged || !isVisible())
        return;
    const qint64 length = m_shown.untilMs - m_shown.fromMs;
    const qint64 end = endMs();
    if (m_isLive)
        m_clock->start(Milliseconds(std::clamp(length / plotWidth(), shortestPause, longestPause)));
    if (end == m_shown.untilMs)
        return;
    m_shown = { end - length, end };
    updateDescription();
    redraw();
}

void Timeline::showTime(const TimelineLanes::Stretch& time)
{
    const qint64 length = std::clamp(time.untilMs - time.fromMs, shortestView, longestView);
    const qint64 end = endMs();
    const qint64 until = std::min(time.fromMs + length, end + length / 2);
    m_shown = { until - length, until };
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

void Timeline::zoom(double factor, double at)
{
    const qint64 length = m_shown.untilMs - m_shown.fromMs;
    const qint64 wanted = std::clamp(qint64(std::llround(double(length) * factor)), shortestView, longestView);
    const qint64 fixed = m_shown.fromMs + qint64(double(length) * at);
    const qint64 from = fixed - qint64(double(wanted) * at);
    showTime({ from, from + wanted });
}

void Timeline::pan(double part)
{
    const auto moved = qint64(double(m_shown.untilMs - m_shown.fromMs) * part);
    showTime({ m_shown.fromMs + moved, m_shown.untilMs + moved });
}

int Timeline::plotWidth() const { return std::max(1, viewport()->width() - timeline::gutter - timeline::rightMargin); }

double Timeline::xOf(qint64 ms) const
{
    return timeline::gutter
        + double(ms - m_shown.fromMs) / double(m_shown.untilMs - m_shown.fromMs) * double(plotWidth());
}

qint64 Timeline::timeAt(double x) const
{
    return m_shown.fromMs
        + qint64((x - timeline::gutter) / double(plotWidth()) * double(m_shown.untilMs - m_shown.fromMs));
}

int Timeline::laneTop(size_t lane) const
{
    return timeline::ruler + int(lane) * timeline::laneHeight - verticalScrollBar()->value();
}

QRect Timeline::laneRect(size_t lane) const
{
    return { timeline::gutter, laneTop(lane), plotWidth(), timeline::laneHeight };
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
    const QString holder = holderText(m_lanes.history().holderOf(subject));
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

qint64 Timeline::reachMs() const { return qint64(reach * double(m_shown.untilMs - m_shown.fromMs) / plotWidth()); }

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
        + tr("visible: %1 to %2").arg(wallTimeText(m_shown.fromMs), wallTimeText(m_shown.untilMs)));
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
    if (m_isLive && ms >= endMs() - (m_shown.untilMs - m_shown.fromMs) / 500)
        return Q_EMIT presentWanted();
    const qint64 first = m_history ? m_history->firstMs : 0;
    Q_EMIT momentWanted(std::clamp(ms, std::min(first, endMs()), endMs()));
}

void Timeline::step(double part)
{
    const qint64 length = m_shown.untilMs - m_shown.fromMs;
    const qint64 moved = std::max<qint64>(1, qint64(double(length) * std::abs(part)));
    seek(xOf(m_moment.value_or(endMs()) + (part < 0 ? -moved : moved)));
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

void Timeline::resizeEvent(QResizeEvent* event)
{
    QAbstractScrollArea::resizeEvent(event);
    const int height = timeline::ruler - 4;
    m_fold->setGeometry(2, 2, std::min(m_fold->sizeHint().width(), timeline::gutter / 2 + 20), height);
    const int width = std::min(m_group->sizeHint().width(), timeline::gutter - m_fold->width() - 8);
    m_group->setGeometry(timeline::gutter - width - 4, 2, width, height);
    updateScrollBar();
    redraw();
}

void Timeline::scrollContentsBy(int, int) { redraw(); }

void Timeline::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_Left:
        return step(-seekStep);
    case Qt::Key_Right:
        return step(seekStep);
    case Qt::Key_Up:
        return stepLane(-1);
    case Qt::Key_Down:
        return stepLane(1);
    case Qt::Key_PageUp:
        return pan(-panStep);
    case Qt::Key_PageDown:
        return pan(panStep);
    case Qt::Key_Plus:
    case Qt::Key_Equal:
        return zoom(1 / zoomStep, m_moment ? (xOf(*m_moment) - timeline::gutter) / plotWidth() : 1);
    case Qt::Key_Minus:
        return zoom(zoomStep, m_moment ? (xOf(*m_moment) - timeline::gutter) / plotWidth() : 1);
    case Qt::Key_Home:
        return showAll();
    case Qt::Key_End:
        return Q_EMIT presentWanted();
    default:
        QAbstractScrollArea::keyPressEvent(event);
    }
}

// Over the names the wheel scrolls, over the time it zooms; with Shift, or sideways, it goes along the time.
void Timeline::wheelEvent(QWheelEvent* event)
{
    if (event->position().x() < timeline::gutter && !m_isFolded)
        return QAbstractScrollArea::wheelEvent(event);
    const QPoint turned = event->angleDelta();
    const bool isAlong = event->modifiers().testFlag(Qt::ShiftModifier) || turned.x() != 0;
    if (isAlong)
        pan(-panStep * (turned.x() != 0 ? turned.x() : turned.y()) / wheelNotch);
    else
        zoom(std::pow(zoomStep, -turned.y() / wheelNotch),
            std::clamp((event->position().x() - timeline::gutter) / plotWidth(), 0.0, 1.0));
    event->accept();
}

void Timeline::mousePressEvent(QMouseEvent* event)
{
    const bool pans = event->button() == Qt::MiddleButton || event->modifiers().testFlag(Qt::ShiftModifier);
    if (pans) {
        m_panFrom = event->pos().x();
        return;
    }
    if (event->button() != Qt::LeftButton)
        return;
    if (const std::optional<quint32> index = lockAt(event->pos())) {
        const RecordedName& lock = m_lanes.history().locks[*index];
        m_selected = LockName { lock.key, lock.database };
        findSelected();
        Q_EMIT lockWanted(*m_selected);
        viewport()->update();
    }
    if (event->pos().x() < timeline::gutter)
        return;
    m_isDragged = true;
    seek(event->pos().x());
}

void Timeline::mouseMoveEvent(QMouseEvent* event)
{
    if (m_panFrom) {
        pan(double(*m_panFrom - event->pos().x()) / plotWidth());
        m_panFrom = event->pos().x();
    } else if (m_isDragged) {
        seek(event->pos().x());
    }
}

void Timeline::mouseReleaseEvent(QMouseEvent*)
{
    m_panFrom.reset();
    m_isDragged = false;
    followPresent();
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
        if (std::abs(takeover.atMs - ms) <= reachMs())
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
        ? holderText(history.holderOf(held))
        : displayText(history.locks[held.lock].key, longestLaneName);
    lines += tr("%1, held for %2 starting at %3: %4")
                 .arg(who.isEmpty() ? tr("unknown holder") : who, heldForText(held.untilMs - held.fromMs),
                     wallTimeText(held.fromMs), holdEndText(history, held));
    if (held.isUncertain)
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
