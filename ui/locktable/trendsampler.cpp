// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/trendsampler.h"

#include "base/async/workerpool.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "locktable/locktablemodel.h"
#include "problems/incidentfile.h"

namespace lockscope {

namespace {

constexpr std::chrono::seconds droppedEventsMatter { 10 };
/// The recording must reach the oldest second that the trends keep themselves.
constexpr std::chrono::seconds recordingRereadInterval { ActivityTrend::mostSeconds * 2 / 3 };

} // namespace

TrendSampler::TrendSampler(const Session& session, const LockTableModel& table, QObject* parent)
    : QObject(parent)
    , m_session(session)
    , m_table(table)
    , m_reading(this, &TrendSampler::summarize, [this](const RecordingRead& read) {
        if (read.trends)
            m_trends.setRecorded(*read.trends);
    })
{
    connect(&m_reread, &QTimer::timeout, this, [this] { readRecording(m_recording); });
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &TrendSampler::tick);
    connect(&session, &Session::deploymentChanged, this, &TrendSampler::restart);
    // The first locks must not wait for the timer.
    connect(&session, &Session::statusChanged, this, [this] {
        if (m_timer.isActive() && m_trends.totals().empty() && m_session.status().locks > 0) {
            m_timer.start();
            tick();
        }
    });
}

bool TrendSampler::isRateExact() const
{
    return m_session.status().listening != ListenMode::Polling
        && (!m_droppedAt || steadyNow() - *m_droppedAt > droppedEventsMatter);
}

void TrendSampler::readRecording(const QString& file)
{
    m_recording = file;
    m_reread.start(recordingRereadInterval);
    m_reading.start({ file });
}

void TrendSampler::summarize(RecordingRead& job)
{
    Result<Recording> recording = Recording::open(job.file);
    if (!recording)
        return; // the recorder has become unreachable, which the window reports anyway
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    HistoryQuery query;
    query.sinceMs = nowMs - RecordedTrends::mostSeconds * 1000;
    job.trends = recordedTrendsOf(historyOf(*recording, query),
        readIncidents(incidentFileOf(job.file)).value_or(QList<RecordedIncident>()), nowMs);
}

void TrendSampler::restart()
{
    m_reading.forget();
    m_reread.stop();
    ++m_generation;
    m_trends = {};
    m_holds.clear();
    m_nextCensus = {};
    if (m_session.deployment())
        m_timer.start(std::chrono::seconds(1));
    else
        m_timer.stop();
    Q_EMIT sampled();
}

void TrendSampler::recount()
{
    // The table holds the past while the tab shows it.
    if (!m_session.past() && !m_isCounting)
        countHolds();
    m_trends.setHolds(m_holds);
}

void TrendSampler::tick()
{
    recount();
    if (!m_isCounting || !m_trends.totals().empty())
        sample();
}

void TrendSampler::countHolds()
{
    const SteadyTime start = steadyNow();
    GroupCensus census { m_table.census().rows, start };
    if (census.isQuick()) {
        countGroupHolds(census);
        m_holds = census.groups;
        return;
    }
    if (start < m_nextCensus)
        return;
    m_isCounting = true;
    runInPool<GroupCensus>(
        this, census, &countGroupHolds, [this, generation = m_generation](const GroupCensus& counted) {
            m_isCounting = false;
            if (generation != m_generation || m_session.past())
                return;
            m_holds = counted.groups;
            m_nextCensus = counted.nextDue(steadyNow());
            if (m_trends.totals().empty())
                sample();
        });
}

void TrendSampler::sample()
{
    const SessionTrace& trace = m_session.trace();
    const WatchStatus& status = m_session.status();
    const Health health = healthOf(status);
    if (!isCurrent(health) && m_trends.totals().empty())
        return;
    m_trends.sample({ trace.problems().account(), m_holds, trace.problems().diagnosis(), trace.tally(),
        qint64(status.locks), health, steadyNow(), QDateTime::currentMSecsSinceEpoch(), !isRateExact() });
    Q_EMIT sampled();
}

} // namespace lockscope
