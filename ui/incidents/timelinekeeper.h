// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/timeline/timeline.h"

#include <QObject>
#include <QTimer>

namespace lockscope {

class AlertWatch;
class Session;

/// Collects the sources of a tab's timeline, also while its page is closed, and knows the last visit. GUI thread.
class TimelineKeeper final : public QObject {
    Q_OBJECT
public:
    /// The references outlive the tab's last deployment.
    TimelineKeeper(const Session& session, const AlertWatch& alerts, const LockTrends& trends, QObject* parent);

    void take(const LockDelta& delta); ///< every delta of the deployment
    void setAnswers(const QList<AnswerEntry>& answers) { m_answers = answers; }
    void setPast(const TimelinePast& past) { m_past = past; }
    /// The entries count as seen when a visit ends.
    void setVisited(bool isVisited);
    /// Call it when the session has the final report of a diagnosis. Times are wall clock.
    NotedDiagnosis addDiagnosis(qint64 fromMs, qint64 untilMs);

    /// As of now. `unfolded` is as in TimelineSources.
    [[nodiscard]] QList<TimelineEntry> entries(const QSet<QByteArray>& unfolded = {});
    [[nodiscard]] const TimelinePast& past() const { return m_past; }
    [[nodiscard]] QList<ServerIdentity> servers() const; ///< that the watch or the recording has seen
    [[nodiscard]] QList<ServerIdentity> presentServers() const;
    [[nodiscard]] qint64 startedMs() const { return m_startedMs; } ///< of the watch; 0 without a deployment

Q_SIGNALS:
    void ticked(); ///< once a second during a visit
    void newsChanged(bool hasNews); ///< whether entries are unseen; false during a visit

private:
    void restart();
    void tick();
    void follow(qint64 nowMs);
    [[nodiscard]] QList<TimelineEntry> build(const TimelinePast& past, const QSet<QByteArray>& unfolded);
    void setHasNews(bool hasNews);

    const Session& m_session;
    const AlertWatch& m_alerts;
    const LockTrends& m_trends;
    TimelineNotes m_notes;
    TimelinePast m_past;
    QList<AnswerEntry> m_answers;
    TimelineVisit m_visit;
    QTimer m_timer;
    qint64 m_startedMs = 0;
    bool m_isVisited = false;
    bool m_hasNews = false;
    bool m_hasNewProblem = false; // which stays in the recording after the watch has dropped it
};

} // namespace lockscope
