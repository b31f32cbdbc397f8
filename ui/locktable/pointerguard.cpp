// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/pointerguard.h"

#include "common/style/stylemetrics.h"
#include "locktable/locktablemodel.h"
#include "locktable/tablefreeze.h"

#include <QLabel>
#include <QMouseEvent>
#include <QTableView>

#include <algorithm>

namespace lockscope {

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
    m_waiting->setBackgroundRole(QPalette::Highlight);
    m_waiting->setForegroundRole(QPalette::HighlightedText);
    m_waiting->setFrameShape(QFrame::StyledPanel);
    m_waiting->setContentsMargins(controlSpacing, tightMargin, controlSpacing, tightMargin);
    m_waiting->hide();

    view.viewport()->installEventFilter(this);
    m_timer.setInterval(std::chrono::milliseconds(250));
    connect(&m_timer, &QTimer::timeout, this, &PointerGuard::admit);
    connect(m_freeze, &TableFreeze::changed, this, [this](bool isStill) {
        m_model.setStill(isStill);
        isStill ? m_timer.start() : m_timer.stop();
        showWaiting();
    });
}

void PointerGuard::release()
{
    m_freeze->pointerLeft();
    m_freeze->review();
}

bool PointerGuard::eventFilter(QObject* watched, QEvent* event)
{
    // A click without a movement also shows where the user aims.
    const bool isClick = event->type() == QEvent::MouseButtonPress && m_view.viewport()->underMouse();
    if (event->type() == QEvent::MouseMove || isClick) {
        m_pointerY = topOfRows() + static_cast<QMouseEvent*>(event)->position().toPoint().y();
        m_model.setBriefExempt(false);
        if (m_model.rowCount() > 0 || m_model.hasBriefLocks())
            m_freeze->pointerMoved();
    } else if (event->type() == QEvent::Leave || event->type() == QEvent::Hide) {
        m_freeze->pointerLeft();
    }
    return QObject::eventFilter(watched, event);
}

int PointerGuard::topOfRows() const { return m_view.viewport()->mapTo(m_view.window(), QPoint()).y(); }

QRect PointerGuard::pointedRowRect() const
{
    const int row = m_view.rowAt(m_pointerY - topOfRows());
    return row < 0 ? QRect() : QRect(0, m_view.rowViewportPosition(row), m_view.width(), m_view.rowHeight(row));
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
        parts += tr("Short-lived locks are not updated while you point at the list");
    m_waiting->setVisible(!parts.isEmpty());
    if (parts.isEmpty())
        return;

    m_waiting->setText(parts.join(u" \u00b7 "));
    m_waiting->adjustSize();
    const QRect area = m_view.viewport()->geometry();
    // At the right, it covers no key.
    m_waiting->move(area.right() - m_waiting->width() - 4, area.bottom() - m_waiting->height() - 4);
    if (m_waiting->geometry().intersects(pointedRowRect().translated(area.topLeft())))
        m_waiting->move(m_waiting->x(), area.top() + 4);
    m_waiting->raise();
}

} // namespace lockscope
