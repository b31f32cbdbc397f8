// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/trendsampler.h"

#include "base/async/workerpool.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "locktable/locktablemodel.h"

namespace lockscope {

namespace {

constexpr std::chrono::seconds droppedEventsMatter { 10 };
/// While no lock changes, the rest after a census is this many times as long.
constexpr int restOfUnchangedCensus = 30;

} // namespace

TrendSampler::TrendSampler(const Session& session, const LockTableModel& table, QObject* parent)
    : QObject(parent)
    , m_session(session)
    , m_table(table)
{
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &TrendSampler::tick);
    connect(&session, &Session::deploymentChanged, this, &TrendSampler::restart);
    connect(&session, &Session::statusChanged, this, [this] {
        if (m_watchedSinceMs == 0 && m_session.status().link == LinkState::Ready)
            m_watchedSinceMs = QDateTime::currentMSecsSinceEpoch();

        // The first locks must not wait for the timer.
        if (m_timer.isActive() && m_trends.totals().empty() && m_session.status().locks > 0) {
            m_timer.start();
            tick();
        }
    });
}

void TrendSampler::take(const LockDelta& delta)
{
    m_changes.take(delta);
    if (delta.eventsDropped > 0)
        m_droppedAt = steadyNow();
}

bool TrendSampler::isRateExact() const
{
    return m_session.status().listening != ListenMode::Polling
        && (!m_droppedAt || steadyNow() - *m_droppedAt > droppedEventsMatter);
}

void TrendSampler::restart()
{
    ++m_generation;
    m_trends = {};
    m_holds.clear();
    m_changes = {};
    m_nextCensus = {};
    m_watchedSinceMs = 0;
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
    if (start < (m_changes.hasAny() ? m_nextCensus : m_nextUnchangedCensus))
        return;
    m_changes.clear();
    m_isCounting = true;
    runInPool<GroupCensus>(
        this, census, &countGroupHolds, [this, generation = m_generation](const GroupCensus& counted) {
            m_isCounting = false;
            if (generation != m_generation || m_session.past())
                return;
            m_holds = counted.groups;
            m_nextCensus = counted.nextDue(steadyNow());
            m_nextUnchangedCensus = counted.now + (m_nextCensus - counted.now) * restOfUnchangedCensus;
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
    m_trends.sample({ trace.problems().account(), m_holds, trace.problems().diagnosis(), trace.tally(), health,
        steadyNow(), QDateTime::currentMSecsSinceEpoch(), !isRateExact(), trace.problems().takeActivities(),
        status.listening == ListenMode::Polling, m_watchedSinceMs });
    Q_EMIT sampled();
}

} // namespace lockscope
