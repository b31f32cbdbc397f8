// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/timeaxis.h"

#include "common/widgets/plaintip.h"

#include <QAbstractScrollArea>
#include <QApplication>
#include <QKeyEvent>
#include <QScrollBar>
#include <QToolTip>

#include <algorithm>
#include <cmath>

namespace lockscope {

namespace {

constexpr double axisPanStep = 0.2;
constexpr double axisWheelNotch = 120;
constexpr int axisClickReach = 4; // pixels

} // namespace

TimeAxis::TimeAxis(QAbstractScrollArea& view, const Options& options)
    : m_view(view)
    , m_options(options)
    , m_length(options.shortest)
{
    view.installEventFilter(this);
    view.viewport()->installEventFilter(this);
}

void TimeAxis::setRange(qint64 from, qint64 until)
{
    m_from = from;
    m_length = std::clamp(until - from, m_options.shortest, m_options.longest);
}

void TimeAxis::setLaneCount(size_t count)
{
    m_laneCount = count;
    const int room = std::max(1, m_view.viewport()->height() - m_options.margins.ruler - m_options.margins.legend);
    QScrollBar* bar = m_view.verticalScrollBar();
    bar->setRange(0, std::max(0, int(count) * LaneFrame::laneHeight - room));
    bar->setPageStep(room);
    bar->setSingleStep(LaneFrame::laneHeight);
}

LaneFrame TimeAxis::frame() const
{
    return { m_options.margins, m_view.viewport()->size(), m_from, m_length, m_laneCount,
        m_view.verticalScrollBar()->value() };
}

double TimeAxis::fractionAt(double x) const
{
    return std::clamp((x - m_options.margins.gutter) / frame().plotWidth(), 0.0, 1.0);
}

void TimeAxis::zoom(double factor, double at)
{
    const qint64 wanted
        = std::llround(std::clamp(double(m_length) * factor, double(m_options.shortest), double(m_options.longest)));
    const qint64 start = m_from + qint64(double(m_length) * at) - qint64(double(wanted) * at);
    Q_EMIT zoomed(start, start + wanted);
}

void TimeAxis::pan(double fraction)
{
    const qint64 moved = std::llround(double(m_length) * fraction);
    Q_EMIT panned(from() + moved, until() + moved);
}

bool TimeAxis::eventFilter(QObject* watched, QEvent* event)
{
    if (watched == &m_view)
        return event->type() == QEvent::KeyPress && handleKey(*static_cast<QKeyEvent*>(event));
    switch (event->type()) {
    case QEvent::Resize:
        setLaneCount(m_laneCount);
        return false;
    case QEvent::ToolTip: {
        const auto* help = static_cast<QHelpEvent*>(event);
        QToolTip::showText(help->globalPos(), plainTip(m_options.textAt(help->pos())), m_view.viewport());
        return true;
    }
    case QEvent::Wheel:
        event->setAccepted(handleWheel(*static_cast<QWheelEvent*>(event)));
        return event->isAccepted();
    case QEvent::MouseButtonPress:
    case QEvent::MouseButtonDblClick:
        handlePress(*static_cast<QMouseEvent*>(event));
        return m_drag != Drag::None;
    case QEvent::MouseMove:
        handleMove(*static_cast<QMouseEvent*>(event));
        return m_drag != Drag::None;
    case QEvent::MouseButtonRelease:
        handleRelease();
        return true;
    default:
        return false;
    }
}

bool TimeAxis::handleKey(const QKeyEvent& event)
{
    if (m_options.selectsAboveLanes && event.modifiers().testFlag(Qt::ShiftModifier)
        && (event.key() == Qt::Key_Left || event.key() == Qt::Key_Right))
        return false; // the view moves its selection

    const int direction = event.key() == Qt::Key_Left || event.key() == Qt::Key_PageUp ? -1 : 1;
    switch (event.key()) {
    case Qt::Key_Left:
    case Qt::Key_Right:
    case Qt::Key_PageUp:
    case Qt::Key_PageDown:
        pan(direction * axisPanStep);
        break;
    case Qt::Key_Plus:
    case Qt::Key_Equal:
        zoom(1 / zoomStep, 0.5);
        break;
    case Qt::Key_Minus:
        zoom(zoomStep, 0.5);
        break;
    case Qt::Key_Home:
        Q_EMIT allWanted();
        break;
    case Qt::Key_End:
        Q_EMIT presentWanted();
        break;
    default:
        return false;
    }
    return true;
}

bool TimeAxis::handleWheel(const QWheelEvent& event)
{
    const bool isOverNames
        = event.position().x() < m_options.margins.gutter && event.position().y() >= m_options.margins.ruler;
    if (isOverNames && !event.modifiers().testFlag(Qt::ControlModifier))
        return false;
    const QPoint turned = event.angleDelta();
    const bool isSideways = std::abs(turned.x()) > std::abs(turned.y());
    if (isSideways || event.modifiers().testFlag(Qt::ShiftModifier))
        pan(-axisPanStep * (isSideways ? turned.x() : turned.y()) / axisWheelNotch);
    else
        zoom(std::pow(zoomStep, -turned.y() / axisWheelNotch), fractionAt(event.position().x()));
    return true;
}

void TimeAxis::handlePress(const QMouseEvent& event)
{
    m_pointer = event.pos();
    if (event.button() != Qt::LeftButton && event.button() != Qt::MiddleButton)
        return;
    const bool isInRuler = m_pointer.y() < m_options.margins.ruler;
    const bool isAboveLanes = isInRuler && m_pointer.x() >= m_options.margins.gutter;
    if (event.button() == Qt::MiddleButton || event.modifiers().testFlag(Qt::ShiftModifier))
        m_drag = Drag::Pan;
    else if (isAboveLanes)
        m_drag = m_options.selectsAboveLanes ? Drag::Select : Drag::Pan;
    else if (!isInRuler)
        m_drag = Drag::Click;

    if (m_drag == Drag::Select) {
        m_anchor = frame().timeAt(m_pointer.x());
        Q_EMIT selected(frame().timeAt(m_pointer.x() - axisClickReach), frame().timeAt(m_pointer.x() + axisClickReach));
    }
}

void TimeAxis::handleMove(const QMouseEvent& event)
{
    const int moved = m_pointer.x() - event.pos().x();
    if (m_drag == Drag::Select && std::abs(moved) > axisClickReach) {
        const qint64 time = std::clamp(frame().timeAt(event.pos().x()), from(), until());
        Q_EMIT selected(std::min(time, m_anchor), std::max(time, m_anchor));
    }
    if (m_drag == Drag::Click && std::abs(moved) >= QApplication::startDragDistance())
        m_drag = Drag::Pan;
    if (m_drag == Drag::Pan && moved != 0) {
        m_pointer = event.pos();
        pan(double(moved) / frame().plotWidth());
    }
}

void TimeAxis::handleRelease()
{
    if (m_drag == Drag::Click)
        Q_EMIT clicked(m_pointer);
    m_drag = Drag::None;
}

} // namespace lockscope
