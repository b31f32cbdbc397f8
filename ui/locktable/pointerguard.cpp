// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/pointerguard.h"

#include "locktable/locktablemodel.h"
#include "locktable/tablefreeze.h"

#include <QLabel>
#include <QMouseEvent>
#include <QTableView>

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
    m_waiting->setFrameShape(QFrame::StyledPanel);
    m_waiting->setContentsMargins(8, 3, 8, 3);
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
        m_pointerY = static_cast<QMouseEvent*>(event)->position().toPoint().y();
        if (m_model.rowCount() > 0)
            m_freeze->pointerMoved();
    } else if (event->type() == QEvent::Leave || event->type() == QEvent::Hide) {
        m_freeze->pointerLeft();
    }
    return QObject::eventFilter(watched, event);
}

void PointerGuard::admit()
{
    const QItemSelection selection = m_view.selectionModel()->selection();
    const auto isChosen = [&](int row) {
        return row == m_view.rowAt(m_pointerY) || row == m_view.currentIndex().row()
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
    for (row = std::max(row, int(m_model.rows().sections().rowCount())); row < m_model.rowCount(); ++row)
        add(row);

    m_model.admitWaiting(vacancies, m_freeze->isPointerResting());
    showWaiting();
}

void PointerGuard::showWaiting()
{
    const qsizetype count = m_model.isStill() ? m_model.rows().waitingCount() : 0;
    m_waiting->setVisible(count > 0);
    if (count == 0)
        return;

    m_waiting->setText(m_model.rows().isWaitingCountExact()
            ? tr("%Ln new locks are not shown yet", nullptr, int(count))
            : tr("At least %Ln new locks are not shown yet", nullptr, int(count)));
    m_waiting->adjustSize();
    const QRect area = m_view.viewport()->geometry();
    m_waiting->move(area.center().x() - m_waiting->width() / 2, area.bottom() - m_waiting->height() - 4);
    m_waiting->raise();
}

} // namespace lockscope
