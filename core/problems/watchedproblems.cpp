// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/watchedproblems.h"

#include "assessment/results/commonstop.h"
#include "assessment/thresholds.h"
#include "assessment/unconfirmedblocking.h"
#include "problems/incidentstate.h"
#include "problems/observationperiod.h"
#include "problems/problemtally.h"

namespace lockscope {

namespace {

/// As in the recording: beyond this, the wall clock was set.
constexpr qint64 problemClockToleranceMs = 1500;

/// An operator must still check whether work ran twice after a lock was lost or expired under its holder.
bool isListedAfterItsEnd(const Problem& problem)
{
    if (problem.resolution != Resolution::HoldEnded && problem.resolution != Resolution::NotSeen)
        return false;
    const bool hasExpired = problem.ending == HoldEnd::Expired && problem.severity != TraceSeverity::Info;
    return hasExpired || problem.kind == ProblemKind::Lost || problem.kind == ProblemKind::LeaseTooShort;
}

/// Whether a finished trace saw the only expiry of a group, whose holds have been released in time since. That does not
/// prove a fix, but it is an event of the past until another hold expires.
bool isSinglePastExpiry(const Problem& problem, const LockAccount& account)
{
    const ExpiryRecord& expiries = problem.values.expiries;
    const bool isTraceOver = problem.finding && problem.verdict.findingAge > threshold::currentEvidence;
    if (problem.kind != ProblemKind::LeaseTooShort || problem.hasEnded() || expiries.count != 1 || !isTraceOver)
        return false;

    const LockAccount::Totals* group = account.totalsOf(problem.database, problem.keys.value(0));
    return group && group->lastReleasedMs > expiries.lastMs;
}

bool isProblemOfStandbys(const Problem& problem)
{
    return problem.remembered ? isOnlyOfStandbys(incidentOfRemembered(problem)) : mayOnlyHaveStandbys(problem);
}

void addWatchedGroups(ProblemReport& report, const ProblemFinder& finder, const WatchMemory& memory,
    ReportGroupCache& groups, const TraceReport* trace)
{
    // A remark that is not listed must not remain as a lead, whose text would be that remark.
    std::erase_if(report.problems, [](const Problem& problem) {
        return problem.severity == TraceSeverity::Info && problem.hasEnded() && !isListedAfterItsEnd(problem);
    });
    groups.addTo(report, finder, trace);
    memory.markStoppedGroups(report, finder.account());
    joinStoppedGroups(report, finder.account());
}

QSet<LockPlace> stuckKeysOf(const ProblemReport& report)
{
    QSet<LockPlace> keys;
    for (const Problem& problem : report.problems) {
        if (problem.severity == TraceSeverity::Info || !problem.isAboutCurrentHolds())
            continue;
        for (const QByteArray& key : problem.keys)
            keys.insert({ problem.database, key });
    }
    return keys;
}

} // namespace

WatchedProblems::WatchedProblems(const Clock& clock)
    : m_log(clock)
    , m_startedMs(m_log.now().wallMs)
{
}

void WatchedProblems::startStoring(std::unique_ptr<IncidentWriter> store)
{
    m_store = std::move(store);
    m_hasStoredEntries = true;
    m_log.setKeepsAllEntries(true);
}

void WatchedProblems::setOwnsRecording(bool owns)
{
    if (m_store)
        m_store->setOwnsRecording(owns, m_log);
}

bool WatchedProblems::stopStoring()
{
    save(true);
    const bool isSaved = !isStoreBehind();
    m_store.reset();
    m_log.setKeepsAllEntries(false);
    return isSaved;
}

void WatchedProblems::followClock(const EvidenceMoment& now)
{
    // A delta that waited in the queue still has the time from before the change.
    if (m_clockSeen.wallMs != 0 && now.steady < m_clockSeen.steady)
        return;
    const EvidenceMoment before = std::exchange(m_clockSeen, now);
    if (before.wallMs == 0)
        return;
    const qint64 setByMs = now.wallMs - before.wallOf(now.steady);
    if (std::abs(setByMs) < problemClockToleranceMs)
        return;

    m_log.entries().shiftOpenIncidents(setByMs);
    m_startedMs += std::min<qint64>(setByMs, 0);
    m_trace.reset(); // its times are those of the old clock
}

void WatchedProblems::take(const LockDelta& delta)
{
    if (m_store)
        m_store->take(delta, m_log);
    m_log.take(delta);
    if (m_groups)
        m_groups->take(delta);

    const auto endsStuckHold = [this](const LockEvent& event) {
        return holdEndOf(event) && m_stuckKeys.contains({ event.database, event.key });
    };
    m_isOutdated = m_isOutdated || std::ranges::any_of(delta.events, endsStuckHold);

    if (delta.status.link != LinkState::Ready || delta.status.gapOpen || delta.eventsDropped > 0 || !m_wasScanned)
        m_recalled.restartAt(m_log.now().wallMs);
    m_wasScanned = m_wasScanned || delta.status.completeness.complete;
}

void WatchedProblems::take(QList<FiringAlert> alerts)
{
    if (m_store)
        m_store->take(std::move(alerts));
}

void WatchedProblems::remember(const Recollection& memory, std::vector<Problem> problems)
{
    m_log.remember(m_recalled.take(memory, account(), m_log.now().wallMs), std::move(problems));
}

void WatchedProblems::expireGroups()
{
    if (m_groups)
        m_groups->expire();
}

void WatchedProblems::update(const EvidenceMoment& now, bool withGroups)
{
    followClock(now);
    if (m_trace)
        m_log.endHoldsOf(*m_trace);
    m_report = m_log.find(trace(), now);
    if (m_groups) {
        for (Problem& problem : m_report.problems)
            problem.isOnlyOfStandbys = isProblemOfStandbys(problem);
    }
    if (withGroups && m_groups)
        addWatchedGroups(m_report, m_log.finder(), m_recalled, *m_groups, trace());
    m_isChanged = m_log.enter(m_report) || m_isChanged;
    m_stuckKeys = stuckKeysOf(m_report);
    m_isOutdated = false;

    // An outdated trace only takes memory. One that was refused explains a blind spot.
    if (!m_report.wasTraced && m_trace && m_trace->commands > 0)
        m_trace.reset();
}

void WatchedProblems::save(bool isForced)
{
    const bool isChanged = std::exchange(m_isChanged, false);
    if (m_store)
        m_store->save(m_log, { m_report.takenAt, m_report.takenAtMs }, isChanged, isForced);
}

ProblemReport WatchedProblems::view() const
{
    ProblemReport result = m_report;
    // Alerts and metrics still count such a problem. A view has only the lead of its group.
    std::erase_if(result.problems, isProblemOfStandbys);
    std::erase_if(result.settled, isProblemOfStandbys);

    // Memory decides which of the problems before this watch concern it, such as only those of this server.
    std::erase_if(result.settled, [this](const Problem& problem) {
        const bool isEarlier = m_hasStoredEntries && problem.remembered && problem.endedAtMs < m_startedMs;
        return isEarlier
            && (problem.resolution != Resolution::Declared || problem.remembered->origin == ServerOrigin::OtherServer);
    });

    if (m_trace && m_groups)
        addYoungLocksWithoutTtl(result, m_groups->held().sample().oldest);

    for (Problem& problem : std::exchange(result.problems, {})) {
        if (isSinglePastExpiry(problem, account())) {
            problem.resolve(Resolution::NotSeen, problem.values.expiries.lastMs);
            problem.startedAtMs = std::min(problem.startedAtMs, problem.endedAtMs);
        }
        // Nothing may offer to release a hold that has ended.
        if (problem.hasEnded())
            problem.locks.clear();
        if (problem.isCurrent() || isListedAfterItsEnd(problem))
            result.problems.push_back(std::move(problem));
        else
            result.settled.push_back(std::move(problem));
    }
    rankByEvidence(result.problems);
    return result;
}

} // namespace lockscope
