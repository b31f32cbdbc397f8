// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/desktopnotifier.h"
#include "deployment/alertwatch.h"

class QWidget;

namespace lockscope {

/// The alerts of a window: evaluates what it watches, notifies the desktop, and opens rules and silences. GUI thread.
class AlertControl final : public QObject {
    Q_OBJECT
public:
    /// `window` owns it and outlives it.
    explicit AlertControl(QWidget* window);

    [[nodiscard]] const AlertWatch& watch() const { return m_alerts; }
    [[nodiscard]] AlertWatch& watch() { return m_alerts; } ///< for the WatchSession to feed

    void openSilences(const QString& noticeId); ///< empty: for no alert in particular
    void openRules(const QString& newFilter); ///< empty: without a new rule

Q_SIGNALS:
    void noticesChanged();
    void noticeWanted(const QString& noticeId); ///< by a click on the desktop's notification

private:
    void openNotice(const QString& noticeId);

    QWidget* m_window;
    AlertWatch m_alerts;
    DesktopNotifier m_desktop;
};

} // namespace lockscope
