// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/pointerguard.h"

#include "locktable/locktablemodel.h"
#include "locktable/tablefreeze.h"

#include <QBoxLayout>
#include <QHeaderView>
#include <QLabel>
#include <QMouseEvent>
#include <QScrollBar>
#include <QStackedWidget>
#include <QTableView>

#include <algorithm>

namespace lockscope {

namespace {

/// Null if `widget` is not on a page of a stack.
QVBoxLayout* layoutOfStackedPage(QWidget* widget)
{
    while (widget && !qobject_cast<QStackedWidget*>(widget->parentWidget()))
        widget = widget->parentWidget();
    return widget ? qobject_cast<QVBoxLayout*>(widget->layout()) : nullptr;
}

} // namespace

PointerGuard::PointerGuard(QTableView& view, LockTableModel& model)
    : QObject(&view)
    , m_view(view)
    , m_model(model)
    , m_freeze(new TableFreeze(this))
    , m_waiting(new QLabel(&view))
{
    m_waiting->setObjectName(QStringLiteral("waitingRows"));
    m_waiting->setAttribute(Qt::WA_TransparentForMouseEvents);
    m_waiting->setAutoFillBackground(true);
    m_waiting->setFrameShape(QFrame::StyledPanel);
    m_waiting->setContentsMargins(8, 3, 8, 3);
    m_waiting->hide();

    view.viewport()->installEventFilter(this);
    m_timer.setInterval(std::chrono::milliseconds(250));
    connect(&m_timer, &QTimer::timeout, this, &PointerGuard::admit);
    connect(m_freeze, &TableFreeze::changed, this, [this](bool isStill) {
        if (!isStill)
            unpinRows();
        m_model.setStill(isStill);
        isStill ? m_timer.start() : m_timer.stop();
        showWaiting();
    });
    // The view resets the range with each layout, which would scroll a list that ends above its bottom edge.
    connect(view.verticalScrollBar(), &QScrollBar::rangeChanged, this,
        [this] { allowScrollingTo(m_view.verticalScrollBar()->value()); });
}

void PointerGuard::release()
{
    m_freeze->pointerLeft();
    m_freeze->review();
}

bool PointerGuard::eventFilter(QObject* watched, QEvent* event)
{
    // Queued, because the layout is still in progress. The call precedes the next paint.
    if ((event->type() == QEvent::Move || event->type() == QEvent::Resize) && m_pin)
        QMetaObject::invokeMethod(this, &PointerGuard::keepRowsPinned, Qt::QueuedConnection);
    if (watched != m_view.viewport())
        return QObject::eventFilter(watched, event);

    // A click without a movement also shows where the user aims.
    const bool isClick = event->type() == QEvent::MouseButtonPress && m_view.viewport()->underMouse();
    if (event->type() == QEvent::MouseMove || isClick) {
        m_pointerY = topOfRows() + static_cast<QMouseEvent*>(event)->position().toPoint().y();
        m_model.setBriefExempt(false);
        if (m_model.rowCount() > 0 || m_model.hasBriefLocks()) {
            pinRows();
            m_freeze->pointerMoved();
        }
    } else if (event->type() == QEvent::Leave || event->type() == QEvent::Hide) {
        m_freeze->pointerLeft();
    }
    return QObject::eventFilter(watched, event);
}

int PointerGuard::topOfRows() const { return m_view.viewport()->mapTo(m_view.window(), QPoint()).y(); }

void PointerGuard::pinRows()
{
    if (m_pin)
        return;

    m_pin = Pin { .top = topOfRows(), .middle = topOfRows() + m_view.viewport()->height() / 2 };
    for (QWidget* widget = &m_view; !widget->isWindow(); widget = widget->parentWidget())
        widget->installEventFilter(this);
}

int PointerGuard::unshiftedTopOfRows() const
{
    return topOfRows() - (m_pageShift ? m_pageShift->sizeHint().height() : 0);
}

int PointerGuard::roomAbovePointer() const
{
    const QHeaderView* rows = m_view.verticalHeader();
    const int rowsHeight = rows->length() - (m_view.verticalScrollBar()->value() - m_pin->scrolled);
    return std::max(0, std::min(m_pointerY - m_pin->top, rowsHeight) - rows->defaultSectionSize());
}

QRect PointerGuard::pointedRowRect() const
{
    const int row = m_view.rowAt(m_pointerY - topOfRows());
    return row < 0 ? QRect() : QRect(0, m_view.rowViewportPosition(row), m_view.width(), m_view.rowHeight(row));
}

// Only the edge near the pointer is asked for, so a banner that fits at neither edge does not move back and forth.
void PointerGuard::askForRoom()
{
    const bool isPointerHigh = m_pointerY < m_pin->middle;
    if (isPointerHigh && unshiftedTopOfRows() - m_pin->top > roomAbovePointer())
        Q_EMIT roomNeeded(Qt::TopEdge);
    else if (!isPointerHigh && pointedRowRect().bottom() >= m_view.viewport()->height())
        Q_EMIT roomNeeded(Qt::BottomEdge);
}

// The list scrolls by as much as its top edge has moved. If that would hide the row under the pointer even after the
// banner has moved away, or if the list cannot scroll further up, its page shifts by the remainder.
void PointerGuard::keepRowsPinned()
{
    if (!m_pin)
        return;

    QScrollBar* bar = m_view.verticalScrollBar();
    const int unscrolled = bar->value() - m_pin->scrolled;
    const int rowsHeight = m_view.verticalHeader()->length() - unscrolled;

    // Below the last row, the pointer aims at nothing.
    if (m_pointerY >= std::max(unshiftedTopOfRows(), m_pin->top) + rowsHeight)
        m_pin->top = unshiftedTopOfRows();
    askForRoom();

    const int moved = unshiftedTopOfRows() - m_pin->top;
    m_pin->scrolled = std::max(-unscrolled, std::min(moved, roomAbovePointer()));
    allowScrollingTo(unscrolled + m_pin->scrolled);
    bar->setValue(unscrolled + m_pin->scrolled);
    shiftPage(m_pin->scrolled - moved);
}

// A spacer can have a negative height, but a margin cannot.
void PointerGuard::shiftPage(int pixels)
{
    QVBoxLayout* layout = layoutOfStackedPage(&m_view);
    if (!layout || pixels == (m_pageShift ? m_pageShift->sizeHint().height() : 0))
        return;

    if (!m_pageShift) {
        m_pageShift = new QSpacerItem(0, 0);
        layout->insertSpacerItem(0, m_pageShift);
    }
    m_pageShift->changeSize(0, pixels, QSizePolicy::Minimum, QSizePolicy::Fixed);
    layout->invalidate();
    layout->activate();
}

void PointerGuard::unpinRows()
{
    const std::optional<Pin> pin = std::exchange(m_pin, std::nullopt);
    if (!pin)
        return;

    shiftPage(0);

    // A list that showed its first row shows it again.
    QScrollBar* bar = m_view.verticalScrollBar();
    if (bar->value() == pin->scrolled)
        bar->setValue(0);
    if (pin->isRangeExtended)
        m_view.doItemsLayout(); // restores the range
}

void PointerGuard::allowScrollingTo(int value)
{
    QScrollBar* bar = m_view.verticalScrollBar();
    if (!m_pin || value <= bar->maximum())
        return;

    const bool aimsAtRow = value + m_pointerY - m_pin->top < m_view.verticalHeader()->length();
    if (m_pin->scrolled != 0 || aimsAtRow) {
        m_pin->isRangeExtended = true;
        bar->setMaximum(value);
    }
}

void PointerGuard::admit()
{
    const int pointedRow = m_view.rowAt(m_pointerY - topOfRows());
    const QItemSelection selection = m_view.selectionModel()->selection();
    const auto isChosen = [&](int row) {
        return row == pointedRow || row == m_view.currentIndex().row()
            || std::ranges::any_of(selection,
                [row](const QItemSelectionRange& range) { return range.top() <= row && row <= range.bottom(); });
    };
    ListRows::Vacancies vacancies;
    const auto add = [&](int row) {
        if (!m_model.isGhost(row))
            return;
        vacancies.ended += row;
        if (!isChosen(row))
            vacancies.free.insert(row);
    };

    int row = std::max(m_view.rowAt(0), 0);
    for (; row < m_model.rowCount() && m_view.rowViewportPosition(row) < m_view.viewport()->height(); ++row)
        add(row);
    // Appended rows are reused too, or they would run out while the window is unattended.
    for (row = std::max(row, int(m_model.rows().sections().rowCount())); row < m_model.rows().firstBriefRow(); ++row)
        add(row);

    m_model.setBriefExempt(m_freeze->isPointerResting() && !m_model.rows().briefAt(pointedRow));
    m_model.admitWaiting(vacancies, m_freeze->isPointerResting());
    showWaiting();
}

void PointerGuard::showWaiting()
{
    const ListRows& rows = m_model.rows();
    QStringList parts;
    if (const auto count = int(m_model.isStill() ? rows.waitingCount() : 0); count > 0) {
        parts += rows.isWaitingCountExact() ? tr("%Ln new locks are not shown yet", nullptr, count)
                                            : tr("At least %Ln new locks are not shown yet", nullptr, count);
    }
    if (m_model.isStill() && rows.isOutOfOrder())
        parts += tr("Order paused");
    if (m_model.isBriefStill() && m_model.showsBrief() && m_model.hasBriefLocks())
        parts += tr("Short-lived locks paused");
    m_waiting->setVisible(!parts.isEmpty());
    if (parts.isEmpty())
        return;

    m_waiting->setText(parts.join(u" \u00b7 "));
    m_waiting->adjustSize();
    const QRect area = m_view.viewport()->geometry();
    m_waiting->move(area.center().x() - m_waiting->width() / 2, area.bottom() - m_waiting->height() - 4);
    if (m_waiting->geometry().intersects(pointedRowRect().translated(area.topLeft())))
        m_waiting->move(m_waiting->x(), area.top() + 4);
    m_waiting->raise();
}

} // namespace lockscope
