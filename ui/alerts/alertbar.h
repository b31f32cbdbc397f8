// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QLabel;
class QPushButton;

namespace lockscope {

class AlertWatch;
class MessageStrip;
class SessionTrace;

/// The number of problems, or else the state of alerting. GUI thread.
class AlertBar final : public QWidget {
    Q_OBJECT
public:
    /// `alerts` and `trace` outlive it.
    AlertBar(const AlertWatch& alerts, const SessionTrace& trace, QWidget* parent = nullptr);

private:
    void refresh();

    const AlertWatch& m_alerts;
    const SessionTrace& m_trace;
    QLabel* m_summary;
    QLabel* m_remarks;
    QPushButton* m_showStuck;
    MessageStrip* m_trouble;
};

} // namespace lockscope
