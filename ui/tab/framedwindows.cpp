// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/framedwindows.h"

#include "common/widgets/environmentstrip.h"
#include "common/widgets/windowframe.h"
#include "connections/connectioneditor.h"
#include "jump/jumpdialog.h"

#include <QChildEvent>
#include <QLayout>

#include <algorithm>

namespace lockscope {

namespace {

/// Menus, tool tips, popups and floating docks are parts of the window that they belong to.
bool isWindowOfItsOwn(const QWidget* widget)
{
    return widget && (widget->windowType() == Qt::Window || widget->windowType() == Qt::Dialog);
}

bool isAboutAnotherServer(const QWidget* window)
{
    return qobject_cast<const ConnectionEditor*>(window) || qobject_cast<const JumpDialog*>(window);
}

/// Some have one of their own, which says more; that of a dialog on top is not theirs.
EnvironmentStrip* stripOf(const QWidget* window)
{
    const QList<EnvironmentStrip*> strips = window->findChildren<EnvironmentStrip*>();
    const auto own
        = std::ranges::find_if(strips, [window](const EnvironmentStrip* strip) { return strip->window() == window; });
    return own == strips.end() ? nullptr : *own;
}

} // namespace

FramedWindows::FramedWindows(QWidget* mainWindow)
    : QObject(mainWindow)
{
    mainWindow->installEventFilter(this);
}

void FramedWindows::setEnvironment(Environment environment)
{
    if (environment == m_environment)
        return;
    m_environment = environment;
    m_windows.removeAll(nullptr);
    for (const QPointer<QWidget>& window : std::as_const(m_windows))
        mark(window);
}

bool FramedWindows::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::ChildPolished)
        add(qobject_cast<QWidget*>(static_cast<QChildEvent*>(event)->child()));
    return QObject::eventFilter(watched, event);
}

void FramedWindows::add(QWidget* window)
{
    if (!isWindowOfItsOwn(window) || isAboutAnotherServer(window) || m_windows.contains(window))
        return;
    m_windows.removeAll(nullptr);
    m_windows.append(window);
    window->installEventFilter(this);
    if (m_environment != Environment::Unspecified)
        mark(window);
}

void FramedWindows::mark(QWidget* window) const
{
    auto* frame = window->findChild<WindowFrame*>(QString(), Qt::FindDirectChildrenOnly);
    if (!frame)
        frame = new WindowFrame(window);
    frame->setEnvironment(m_environment);
    EnvironmentStrip* strip = stripOf(window);
    if (!strip && window->layout()) {
        strip = new EnvironmentStrip(window);
        window->layout()->setMenuBar(strip); // above everything, whatever the layout
    }
    if (strip)
        strip->setEnvironment(m_environment, strip->detail());
}

} // namespace lockscope
