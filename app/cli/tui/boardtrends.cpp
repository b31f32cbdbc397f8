// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/boardtrends.h"

#include "base/async/workerpool.h"
#include "cli/tui/boardtable.h"
#include "deployment/problemwatch.h"

#include <QDateTime>

namespace lockscope::cli {

BoardTrends::BoardTrends(const BoardTable& locks, const ProblemWatch& problems, const WatchStatus& status)
    : m_locks(locks)
    , m_problems(problems)
    , m_status(status)
{
    m_timer.setTimerType(Qt::PreciseTimer);
    connect(&m_timer, &QTimer::timeout, this, &BoardTrends::tick);
}

void BoardTrends::take(const LockDelta& delta)
{
    m_hasDroppedEvents = m_hasDroppedEvents || delta.eventsDropped > 0;
    if (!m_timer.isActive())
        m_timer.start(std::chrono::seconds(1));
}

void BoardTrends::tick()
{
    GroupCensus census { m_locks.view().rows(), steadyNow() };
    if (census.isQuick()) {
        countGroupHolds(census);
        m_holds = census.groups;
    } else if (census.now >= m_nextCensus) {
        m_nextCensus = SteadyTime::max();
        runInPool<GroupCensus>(this, census, &countGroupHolds, [this](const GroupCensus& counted) {
            m_holds = counted.groups;
            m_nextCensus = counted.nextDue(steadyNow());
        });
    }
    sample();
}

void BoardTrends::sample()
{
    const bool isPolling = m_status.listening == ListenMode::Polling;
    const bool missesHolds = std::exchange(m_hasDroppedEvents, false) || isPolling;
    m_trends.sample({ m_problems.account(), m_holds, m_problems.diagnosis(), {}, healthOf(m_status), steadyNow(),
        QDateTime::currentMSecsSinceEpoch(), missesHolds, m_problems.takeActivities(), isPolling });
    Q_EMIT sampled();
}

ActivityTable BoardTrends::table() const
{
    ActivityTable result = activityTableOf(m_trends.log(ActivityPeriod::TwoMinutes));
    if (const TraceReport* trace = m_problems.traceOfAllLocks())
        addTracedWaits(result, m_problems.account(), *trace);
    return result;
}

} // namespace lockscope::cli
