// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/activitycontrol.h"

#include "common/session.h"
#include "common/sessiontrace.h"
#include "locktable/filterbar.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "locktable/trendsampler.h"
#include "past/recordingkeeper.h"
#include "tab/pastcontrol.h"
#include "tab/tablecontrol.h"
#include "trends/activitypane.h"

#include <QEvent>

#include <algorithm>

namespace lockscope {

namespace {

/// Without an active group, no chart has anything that moves.
constexpr qint64 emptyPaneRestMs = 30'000;

} // namespace

ActivityControl::ActivityControl(
    const WindowContext& context, const TableControl& table, TrendSampler& sampler, const PastControl& past)
    : QObject(context.window)
    , m_session(context.session)
    , m_table(table)
    , m_sampler(sampler)
    , m_past(past)
    , m_pane(new ActivityPane(context.window))
    , m_reading(this, &ActivityControl::read,
          [this](const Reading& job) {
              m_recorded = job;
              if (job.part.endMs == m_sampler.trends().countedSinceMs())
                  m_sampler.trends().continueSlowdowns(job.activity.pasts);
              refresh();
          })
    , m_summing(this, &ActivityControl::sum, [this](const Summing& job) { show(job); })
{
    connect(&sampler, &TrendSampler::sampled, this, &ActivityControl::followSample);
    connect(&m_session, &Session::deploymentChanged, this, &ActivityControl::restart);
    connect(&m_session, &Session::momentChanged, this, [this] {
        m_summing.forget();
        m_table.model()->setActivity({}); // of another time
        refresh();
    });
    table.view()->installEventFilter(this);
    connect(&past.keeper(), &RecordingKeeper::sharedExtended, this, [this] { m_requested = {}; });
    for (const auto signal : { &ActivityPane::periodChanged, &ActivityPane::shown })
        connect(m_pane, signal, this, &ActivityControl::refresh);

    connect(table.filterBar(), &FilterBar::filterChanged, this, [this] {
        m_search = ActivitySearch(m_table.filterBar()->text());
        matchHeldLocks();
        m_pane->setSearch(m_search);
    });
}

void ActivityControl::read(Reading& job)
{
    job.activity = readRecordedActivity(job.part.file, job.part.period, job.part.endMs);
}

void ActivityControl::sum(Summing& job)
{
    if (job.earlier)
        job.log.addEarlier(*job.earlier);
    job.table = activityTableOf(job.log);
    if (job.trace)
        addTracedWaits(job.table, job.account, *job.trace);
}

void ActivityControl::restart()
{
    m_reading.forget();
    m_summing.forget();
    m_requested = {};
    m_recorded = {};
    m_summedBar = 0;
    m_hasActiveRows = false;
    m_pane->setTable({}, m_search);
    m_table.model()->setActivity({});
}

void ActivityControl::show(const Summing& job)
{
    m_hasActiveRows = std::ranges::any_of(job.table.rows, &ActivityRow::isActive);
    if (job.log.period() == m_pane->period()) {
        matchHeldLocks();
        m_pane->setTable(job.table, m_search);
    }
    if (job.log.period() == ActivityPeriod::TwoMinutes)
        m_table.model()->setActivity(job.table);
    if (job.isOfPresent)
        Q_EMIT summed(job.table);
}

bool ActivityControl::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::Show)
        refresh();
    return QObject::eventFilter(watched, event);
}

ActivityPeriod ActivityControl::wantedPeriod() const
{
    return m_pane->isVisible() ? m_pane->period() : ActivityPeriod::TwoMinutes;
}

ActivityControl::RecordedPart ActivityControl::wantedPart() const
{
    const ActivityPeriod period = wantedPeriod();
    if (m_session.past())
        return { m_past.file(), period, m_session.past()->atMs + 1 };

    const LockTrends& trends = m_sampler.trends();
    const bool isPeriodObserved = trends.countedSinceMs() <= trends.log(period).firstBar() * activityBarMs(period);
    if (trends.countedSinceMs() == 0 || isPeriodObserved)
        return {};
    return { m_past.file(), period, trends.countedSinceMs() };
}

void ActivityControl::followRecording()
{
    const RecordedPart wanted = wantedPart();
    if (std::exchange(m_requested, wanted) != wanted && !wanted.file.isEmpty())
        m_reading.start({ wanted });
}

/// Summing takes time for each bar of each group, and no chart moves before the next of the shortest bars begins.
void ActivityControl::followSample()
{
    if (m_table.view()->isPaused() || m_session.past())
        return;

    const LockTrends& trends = m_sampler.trends();
    const ActivityLog& log = trends.log(ActivityPeriod::TwoMinutes);
    const qint64 summedFromMs = m_summedBar * activityBarMs(ActivityPeriod::TwoMinutes);
    const bool hasNews = trends.latestNewsMs() >= summedFromMs || m_session.trace().problems().traceOfAllLocks();
    const bool isDue = m_hasActiveRows ? log.lastBar() != m_summedBar
                                       : hasNews || std::abs(log.endMs() - summedFromMs) >= emptyPaneRestMs;
    if (!isDue)
        return;

    m_summedBar = log.lastBar();
    refresh();
}

void ActivityControl::refresh()
{
    if (!(m_pane->isVisible() || m_table.view()->isVisible()) || m_pane->window()->isMinimized())
        return;

    followRecording();
    const bool hasRecording = !m_requested.file.isEmpty() && m_recorded.part == m_requested;
    if (m_session.past()) {
        if (hasRecording)
            m_summing.start({ m_recorded.activity.log });
        return;
    }

    Summing job { m_sampler.trends().log(wantedPeriod()) };
    job.isOfPresent = true;
    if (hasRecording)
        job.earlier = m_recorded.activity.log;
    if (const ProblemWatch& problems = m_session.trace().problems(); problems.traceOfAllLocks()) {
        job.account = problems.account();
        job.trace = *problems.traceOfAllLocks();
    }
    m_summing.start(std::move(job));
}

/// The list has the matches of a narrow search. A broad search also matches the oldest lock of most groups.
void ActivityControl::matchHeldLocks()
{
    constexpr int mostListedLocks = 500;
    if (m_search.isEmpty())
        return;

    const LockTableModel& model = *m_table.model();
    const SteadyTime now = model.now();
    for (int row = 0; row < std::min(model.rowCount(), mostListedLocks); ++row) {
        if (const LockRecord* lock = model.recordAt(row))
            m_search.consider(*lock, now);
    }
    for (const GroupTrend& group : m_sampler.trends().groups()) {
        if (!group.holds.oldest.isEmpty() && !m_session.past())
            m_search.consider(*group.holds.oldest.constFirst(), now);
    }
}

} // namespace lockscope
