// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QLabel;
class QPushButton;

namespace lockscope {

class AlertWatch;
class MessageStrip;

/// The state of alerting. GUI thread.
class AlertBar final : public QWidget {
    Q_OBJECT
public:
    /// `alerts` outlives it.
    explicit AlertBar(const AlertWatch& alerts, QWidget* parent = nullptr);

private:
    void refresh();

    const AlertWatch& m_alerts;
    QLabel* m_summary;
    QLabel* m_remarks;
    QPushButton* m_showStuck;
    MessageStrip* m_trouble;
};

} // namespace lockscope
