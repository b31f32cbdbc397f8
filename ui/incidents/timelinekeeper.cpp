// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/timelinekeeper.h"

#include "alerts/presentablenotice.h"
#include "common/presentation.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "deployment/alertwatch.h"
#include "locks/status/serverlineage.h"
#include "reports/diagnosisreport.h"

#include <QDateTime>

#include <algorithm>
#include <iterator>
#include <utility>

namespace lockscope {

TimelineKeeper::TimelineKeeper(
    const Session& session, const AlertWatch& alerts, const LockTrends& trends, QObject* parent)
    : QObject(parent)
    , m_session(session)
    , m_alerts(alerts)
    , m_trends(trends)
{
    connect(&m_timer, &QTimer::timeout, this, &TimelineKeeper::tick);
    connect(&session, &Session::deploymentChanged, this, &TimelineKeeper::restart);
    restart();
}

void TimelineKeeper::restart()
{
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    m_notes = TimelineNotes();
    m_past = TimelinePast();
    m_answers.clear();
    m_visit = TimelineVisit { nowMs };
    m_startedMs = m_session.deployment() ? nowMs : 0;
    m_hasNewProblem = false;
    setHasNews(false);

    if (m_session.deployment())
        m_timer.start(std::chrono::seconds(1));
    else
        m_timer.stop();
}

void TimelineKeeper::take(const LockDelta& delta) { m_notes.take(delta, EvidenceMoment::of(SystemClock::instance())); }

void TimelineKeeper::follow(qint64 nowMs)
{
    const ProblemWatch& problems = m_session.trace().problems();
    m_notes.followLeads(problems.diagnosis(), problems.account(), nowMs);
    m_notes.followSlowdowns(m_trends, nowMs);
}

QList<TimelineEntry> TimelineKeeper::build(const TimelinePast& past, const QSet<QByteArray>& unfolded)
{
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    follow(nowMs);

    QList<Notice> alerts = m_alerts.notices();
    std::ranges::transform(alerts, alerts.begin(), presentableNotice);
    return buildTimeline({ m_session.trace().problems().diagnosis(), m_notes, nowMs, past, alerts, m_answers, m_visit,
        unfolded, Presentation::isOn() });
}

QList<TimelineEntry> TimelineKeeper::entries(const QSet<QByteArray>& unfolded) { return build(m_past, unfolded); }

void TimelineKeeper::tick()
{
    if (m_isVisited || m_hasNewProblem) {
        follow(QDateTime::currentMSecsSinceEpoch());
        if (m_isVisited)
            Q_EMIT ticked();
        return;
    }

    // Of the files, only what was going on at the last visit matters here: it keeps the ids that the user has seen.
    TimelinePast recent;
    std::ranges::copy_if(std::as_const(m_past.incidents), std::back_inserter(recent.incidents),
        [](const RecordedIncident& incident) { return incident.endedMs == 0; });

    bool hasNews = false;
    for (const QList<TimelineEntry> all = build(recent, {}); const TimelineEntry& entry : all) {
        hasNews = hasNews || entry.isNew;
        m_hasNewProblem = m_hasNewProblem || (entry.isNew && entry.finding && entry.finding->problem);
    }
    setHasNews(hasNews);
}

void TimelineKeeper::setVisited(bool isVisited)
{
    if (std::exchange(m_isVisited, isVisited) == isVisited)
        return;

    if (!isVisited) {
        const QList<TimelineEntry> seen = entries();
        m_visit = TimelineVisit::of(seen, QDateTime::currentMSecsSinceEpoch());
    }
    m_hasNewProblem = false;
    setHasNews(false);
}

void TimelineKeeper::setHasNews(bool hasNews)
{
    if (std::exchange(m_hasNews, hasNews) != hasNews)
        Q_EMIT newsChanged(hasNews);
}

NotedDiagnosis TimelineKeeper::addDiagnosis(qint64 fromMs, qint64 untilMs)
{
    follow(untilMs);
    Incident incident { m_session.trace().problems().diagnosis(), {}, {} };
    addOmissions(incident, m_session.status());
    return m_notes.addDiagnosis(std::move(incident), fromMs, untilMs);
}

QList<ServerIdentity> TimelineKeeper::servers() const { return m_past.recorded.servers + m_notes.server().servers(); }

QList<ServerIdentity> TimelineKeeper::presentServers() const
{
    return identifiedServers(m_session.trace().problems().diagnosis().servers);
}

} // namespace lockscope
