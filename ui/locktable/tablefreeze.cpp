// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/tablefreeze.h"

#include <QApplication>

namespace lockscope {

namespace {

constexpr auto longest = 5s;
constexpr auto afterKey = 1500ms;
constexpr auto restingTime = 2s;
constexpr auto stillnessInterval = 100ms;

bool movesCursor(int key) { return key >= Qt::Key_Home && key <= Qt::Key_PageDown; }

} // namespace

TableFreeze::TableFreeze(QObject* parent)
    : QObject(parent)
{
    m_timer.setInterval(stillnessInterval);
    connect(&m_timer, &QTimer::timeout, this, &TableFreeze::review);
}

void TableFreeze::hold()
{
    if (m_isStill)
        return;
    m_isStill = true;
    m_since.start();
    m_timer.start();
    Q_EMIT changed(true);
}

void TableFreeze::keyPressed(int key)
{
    if (!movesCursor(key))
        return;
    m_sinceKey.start();
    pointerLeft();
    hold();
}

void TableFreeze::pointerMoved()
{
    m_sinceMove.start();
    hold();
    m_since.start();
}

void TableFreeze::pointerLeft()
{
    if (m_sinceMove.isValid())
        m_since.start(); // a menu that opens takes the pointer
    m_sinceMove.invalidate();
}

bool TableFreeze::isPointerResting() const
{
    return m_sinceMove.isValid() && Milliseconds(m_sinceMove.elapsed()) >= restingTime;
}

void TableFreeze::review()
{
    if (!m_isStill || m_sinceMove.isValid())
        return;
    const bool isAiming = QGuiApplication::mouseButtons() != Qt::NoButton || QApplication::activePopupWidget()
        || (m_sinceKey.isValid() && Milliseconds(m_sinceKey.elapsed()) < afterKey);
    if (isAiming && Milliseconds(m_since.elapsed()) < longest)
        return;
    m_isStill = false;
    m_timer.stop();
    m_sinceKey.invalidate();
    Q_EMIT changed(false);
}

} // namespace lockscope
