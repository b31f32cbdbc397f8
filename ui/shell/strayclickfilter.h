// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QEvent>
#include <QPointer>
#include <QWidget>

#include <utility>

namespace lockscope {

/// Drops the second click of a double-click if the first went to another widget, such as a button that then vanished.
/// Install it on the application. GUI thread.
class StrayClickFilter final : public QObject {
public:
    using QObject::QObject;

    bool eventFilter(QObject* watched, QEvent* event) override
    {
        if (!watched->isWidgetType())
            return false;

        auto* widget = static_cast<QWidget*>(watched);
        switch (event->type()) {
        case QEvent::MouseButtonPress:
            m_pressed = widget;
            m_isStray = false;
            return false;
        case QEvent::MouseButtonDblClick:
            m_isStray = !m_pressed || (m_pressed != widget && !m_pressed->isAncestorOf(widget));
            return m_isStray;
        case QEvent::MouseMove:
            return m_isStray;
        case QEvent::MouseButtonRelease:
            return std::exchange(m_isStray, false);
        default:
            return false;
        }
    }

private:
    QPointer<QWidget> m_pressed; // the last receiver; a widget passes a press that it ignores to its parent
    bool m_isStray = false; // until the mouse button is released
};

} // namespace lockscope
