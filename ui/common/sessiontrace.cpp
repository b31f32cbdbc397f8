// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/sessiontrace.h"

#include "common/nextholders.h"
#include "common/presentation.h"
#include "common/session.h"
#include "locks/renewedtoken.h"

namespace lockscope {

SessionTrace::SessionTrace(Session* session)
    : QObject(session)
    , m_session(*session)
    , m_flow(new TraceFlow(this))
    , m_problems(new ProblemWatch(*m_flow, this))
    , m_nextHolders(new NextHolders(m_flow))
{
    connect(session, &Session::deploymentChanged, this, [this] {
        m_flow->setDeployment(m_session.deployment());
        m_counter = {};
        m_completeDiagnoses.clear();
        m_problems->followDeployment();
    });
    connect(session, &Session::statusChanged, this, &SessionTrace::countProblems);
    connect(m_problems, &ProblemWatch::changed, this, &SessionTrace::countProblems);
    connect(m_flow, &TraceFlow::reportChanged, this, &SessionTrace::noteCompleteDiagnosis);
    connect(m_flow, &TraceFlow::reportChanged, this, &SessionTrace::followTracedTally);
    connect(&m_firstCheck, &QTimer::timeout, this, &SessionTrace::countProblems);
    connect(session, &Session::statusChanged, this, &SessionTrace::followRefusal);
    connect(&Presentation::instance(), &Presentation::changed, this, [this] {
        if (Presentation::isOn())
            m_flow->cancel();
    });
}

void SessionTrace::countProblems()
{
    const Health health = m_session.deployment() ? healthOf(m_session.status()) : Health::Disconnected;
    ProblemTally tally
        = m_counter.count(m_problems->diagnosis(), health, m_flow->step() == TraceFlow::Step::Running, steadyNow());
    tally.quietSinceMs = tally.state == ProblemTally::State::Unknown ? 0 : m_quietSinceMs;
    if (tally.state != ProblemTally::State::Checking)
        m_firstCheck.stop();
    else if (!m_firstCheck.isActive())
        m_firstCheck.start(std::chrono::seconds(1));

    const bool isChanged = std::exchange(m_tally, tally) != tally;
    followTracedTally();
    if (isChanged)
        Q_EMIT tallyChanged();
}

void SessionTrace::followTracedTally()
{
    // The problems include the final report of a trace within this time.
    constexpr Milliseconds assessmentDelay { 3000 };

    const std::optional<TraceReport>& report = m_flow->report();
    if (!report || !report->isFinal)
        m_traceEndedAt.reset();
    else if (!m_traceEndedAt || m_flow->step() == TraceFlow::Step::Running)
        m_traceEndedAt = steadyNow();

    if (m_traceEndedAt && m_problems->diagnosis().takenAt > *m_traceEndedAt + assessmentDelay)
        return;
    m_tracedTally = m_tally;
    if (m_traceEndedAt && m_tracedTally.state == ProblemTally::State::Checking)
        m_tracedTally.state = ProblemTally::State::Incomplete;
}

void SessionTrace::noteCompleteDiagnosis()
{
    // After its trace, a report comes again with new host names.
    const std::optional<TraceReport>& report = m_flow->report();
    if (!report || !report->isFinal || report->stop != TraceStop::None || m_flow->step() != TraceFlow::Step::Running)
        return;

    const SteadyTime now = steadyNow();
    m_completeDiagnoses.removeIf(
        [now](const CompleteDiagnosis& one) { return now - one.endedAt >= diagnosisAdvicePause; });
    m_completeDiagnoses += CompleteDiagnosis { now, m_flow->reportKey() };
}

void SessionTrace::noteCauses(const QList<TracedCause>& causes)
{
    const qint64 startedMs = m_flow->report() ? m_flow->report()->startedMs : 0;
    std::erase_if(m_causes, [startedMs](const TracedCause& known) { return known.endMs <= startedMs; });

    bool isChanged = false;
    for (const TracedCause& cause : causes) {
        const auto known = std::ranges::find(m_causes, cause.place(), &TracedCause::place);
        if (known != m_causes.end())
            isChanged |= std::exchange(*known, cause).state != cause.state;
        else
            m_causes.push_back(cause);
    }
    if (isChanged)
        Q_EMIT causeChanged();
}

void SessionTrace::setQuietSince(qint64 wallMs)
{
    if (std::exchange(m_quietSinceMs, wallMs) != wallMs)
        countProblems();
}

QString SessionTrace::refusal() const
{
    if (m_session.past())
        return tr("A trace can only run in the live view. Press Esc to return to that view.");
    if (Presentation::isOn())
        return tr("Traces show client addresses, so they are disabled in presentation mode. Press F8 to leave "
                  "presentation mode.");
    if (!m_session.deployment() || m_session.status().link != LinkState::Ready)
        return tr("Connect to a server to run a trace.");
    return {};
}

void SessionTrace::followRefusal()
{
    const QString now = refusal();
    if (now == m_refusal)
        return;
    m_refusal = now;
    // A running trace has its own connections and guards.
    if (!now.isEmpty() && m_flow->step() != TraceFlow::Step::Running)
        m_flow->cancel();
    Q_EMIT refusalChanged();
}

void SessionTrace::prepare(const LockRecord* lock)
{
    if (!refusal().isEmpty())
        return;
    if (lock)
        m_flow->prepare(lock->key, { lock->database });
    else
        m_flow->prepare({}, watchedDatabases());
}

void SessionTrace::diagnose()
{
    if (refusal().isEmpty())
        m_problems->diagnose(watchedDatabases());
}

QList<qint32> SessionTrace::watchedDatabases() const
{
    const WatchStatus& status = m_session.status();
    return status.databases.isEmpty() ? QList<qint32> { status.database } : status.databases;
}

const LockRecord* SessionTrace::latest(const LockRecord& hold) const
{
    const LockRecord* lock = m_findLock && !m_session.past() ? m_findLock(hold.id) : nullptr;
    return lock && lock->key == hold.key && continuesToken(hold, *lock) ? lock : nullptr;
}

bool SessionTrace::hasEnded(const LockRecord& hold) const
{
    const LockRecord* lock = latest(hold);
    return m_findLock && !m_session.past() && hold.id.isValid() && (!lock || lock->firstSeen != hold.firstSeen);
}

} // namespace lockscope
