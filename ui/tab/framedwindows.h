// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/environment.h"

#include <QList>
#include <QObject>
#include <QPointer>
#include <QWidget>

namespace lockscope {

/// What a main window opens acts where it acts, so it says so, too: every window and dialog below it, at any depth and
/// whenever it is added one day, gets the frame and the strip of the environment. Dialogs that choose another server
/// are left alone.
class FramedWindows final : public QObject {
    Q_OBJECT
public:
    explicit FramedWindows(QWidget* mainWindow);
    void setEnvironment(Environment environment);
    /// Also marks the dialogs that this page of the tab opens.
    void addPage(QWidget* page) { page->installEventFilter(this); }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void add(QWidget* window);
    void mark(QWidget* window) const;

    QList<QPointer<QWidget>> m_windows;
    Environment m_environment = Environment::Unspecified;
};

} // namespace lockscope
