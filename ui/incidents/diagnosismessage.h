// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>
#include <QTimer>

class QWidget;

namespace lockscope {

class MessageStrip;
class Session;
class TimelineKeeper;

/// Ends each diagnosis of a tab with its result: an entry in the timeline, and a message that leads there. GUI thread.
class DiagnosisMessage final : public QObject {
    Q_OBJECT
public:
    /// The references outlive the tab's last deployment.
    DiagnosisMessage(const Session& session, TimelineKeeper& timeline, QWidget* tab);

    [[nodiscard]] MessageStrip* strip() const { return m_strip; } ///< for the tab to place

Q_SIGNALS:
    void resultWanted();

private:
    void followStep();
    void followReport();
    void showOnceAssessed();
    void showResult();
    void withdrawOutdatedResult();

    const Session& m_session;
    TimelineKeeper& m_timeline;
    MessageStrip* m_strip;
    QTimer m_assessment; // runs from the end of the trace until the problems include it
    qint64 m_fromMs = 0; // wall clock, like the next
    qint64 m_untilMs = 0;
    bool m_isRunning = false;
};

} // namespace lockscope
