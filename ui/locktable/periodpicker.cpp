// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/periodpicker.h"

#include "locktable/grouprows.h"
#include "locktable/locktablemodel.h"
#include "locktable/widerowpaint.h"

#include <QApplication>
#include <QMouseEvent>
#include <QTableView>

namespace lockscope {

PeriodPicker::PeriodPicker(QTableView& view, LockTableModel& model)
    : QObject(&view)
    , m_view(view)
    , m_model(model)
{
    view.viewport()->installEventFilter(this);
}

SelectedPeriod PeriodPicker::draggedPeriod(int x) const
{
    if (std::abs(x - m_fromX.value_or(x)) < QApplication::startDragDistance())
        return {};
    const qint64 ms = groupLaneTimeAt(m_model, m_view.viewport()->rect(), x);
    return { std::min(m_fromMs, ms), std::max(m_fromMs, ms) };
}

// A click is passed on only when the button is released. At the press, Details would open and move the timeline.
bool PeriodPicker::eventFilter(QObject* watched, QEvent* event)
{
    const QEvent::Type type = event->type();
    if (type != QEvent::MouseButtonPress && type != QEvent::MouseMove && type != QEvent::MouseButtonRelease)
        return QObject::eventFilter(watched, event);
    const auto* mouse = static_cast<QMouseEvent*>(event);
    const QPoint point = mouse->position().toPoint();

    if (type == QEvent::MouseButtonPress) {
        const ListSection* section = m_model.rows().groupAt(m_view.rowAt(point.y()));
        const bool isOnLane = section && m_model.groupRows().activityOf(section->group)
            && groupLaneRect(m_view.viewport()->rect()).contains(point);
        const bool startsDrag = isOnLane && mouse->button() == Qt::LeftButton && mouse->modifiers() == Qt::NoModifier;
        m_fromX = startsDrag ? std::optional(point.x()) : std::nullopt;
        m_fromMs = groupLaneTimeAt(m_model, m_view.viewport()->rect(), point.x());
        m_pressed = m_view.indexAt(point);
        return startsDrag;
    }
    if (!m_fromX)
        return false;

    const SelectedPeriod period = draggedPeriod(point.x());
    m_model.groupRows().setPeriod(period);
    m_view.viewport()->update();
    if (type == QEvent::MouseButtonRelease) {
        m_fromX.reset();
        m_view.selectionModel()->setCurrentIndex(
            m_pressed, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
        Q_EMIT periodSelected(period);
    }
    return true;
}

} // namespace lockscope
