// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/desktopnotifier.h"
#include "deployment/alertwatch.h"

class QWidget;

namespace lockscope {

class AlertsPanel;

/// The alerts of a window: judges what it watches, and leads from the panel and the desktop's messages to the lock
/// that is meant. GUI thread.
class AlertControl final : public QObject {
    Q_OBJECT
public:
    /// `window` owns it and outlives it.
    explicit AlertControl(QWidget* window);

    // Widgets for the window to place.
    [[nodiscard]] AlertsPanel* panel() const { return m_panel; }
    [[nodiscard]] const AlertWatch& watch() const { return m_alerts; }
    [[nodiscard]] AlertWatch& watch() { return m_alerts; } ///< for the WatchSession to feed

    /// The table's filter, which the panel offers to turn into a rule.
    void setFilter(const QString& text);
    /// Opens the rule form with a new rule for that filter.
    void alertOnFilter() { openRules(m_filter); }

Q_SIGNALS:
    void noticesChanged();
    void panelWanted();
    void lockWanted(const lockscope::NoticedLock& lock); ///< to be shown and selected

private:
    void openSilences(const QString& noticeId);
    void openRules(const QString& newFilter);
    void openNotice(const QString& noticeId);

    QWidget* m_window;
    AlertWatch m_alerts;
    DesktopNotifier m_desktop;
    AlertsPanel* m_panel;
    QString m_filter;
};

} // namespace lockscope
