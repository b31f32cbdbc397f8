// SPDX-License-Identifier: GPL-3.0-or-later
#include "monitor/watchedproblems.h"

#include "assessment/results/commonstop.h"
#include "assessment/results/reportgroups.h"
#include "monitor/problemtally.h"

namespace lockscope {

namespace {

/// An operator must still check whether work ran twice after a lock was lost or expired under its holder.
bool isListedAfterItsEnd(const Problem& problem)
{
    if (problem.resolution != Resolution::HoldEnded && problem.resolution != Resolution::NotSeen)
        return false;
    const bool hasExpired = problem.ending == HoldEnd::Expired && problem.severity != TraceSeverity::Info;
    return hasExpired || problem.kind == ProblemKind::Lost || problem.kind == ProblemKind::LeaseTooShort;
}

void addWatchedGroups(ProblemReport& report, const ProblemFinder& finder, const WatchMemory& memory,
    const HeldGroups::Sample& held, const TraceReport* trace)
{
    // A remark that is not listed must not remain as a lead, whose text would be that remark.
    std::erase_if(report.problems, [](const Problem& problem) {
        return problem.severity == TraceSeverity::Info && problem.hasEnded() && !isListedAfterItsEnd(problem);
    });
    addGroupsToReport(report, finder, held.oldest, trace, held.counts);
    memory.markStoppedGroups(report, finder.account());
    joinStoppedGroups(report, finder.account());
}

} // namespace

void WatchedProblems::Job::run(Job& job)
{
    const ProblemFinder finder = std::exchange(job.finder, {});
    const TraceReport* trace = job.trace ? &*job.trace : nullptr;
    job.result = finder.diagnose(trace, job.now);
    addWatchedGroups(job.result, finder, job.memory, job.held, trace);
}

WatchedProblems::WatchedProblems(const Clock& clock)
    : m_log(clock)
{
}

void WatchedProblems::take(const LockDelta& delta)
{
    m_log.take(delta);
    m_held.take(delta);
    if (delta.status.link != LinkState::Ready || delta.status.gapOpen || delta.eventsDropped > 0 || !m_wasScanned)
        m_recalled.restartAt(m_log.now().wallMs);
    m_wasScanned = m_wasScanned || delta.status.completeness.complete;
}

void WatchedProblems::remember(const Recollection& memory, std::vector<Problem> problems)
{
    m_log.remember(m_recalled.take(memory, account(), m_log.now().wallMs), std::move(problems));
}

ProblemReport WatchedProblems::update(const TraceReport* trace)
{
    ProblemReport report = m_log.find(trace, m_log.now());
    addWatchedGroups(report, m_log.finder(), m_recalled, m_held.sample(), trace);
    return finishUpdate(std::move(report));
}

WatchedProblems::Job WatchedProblems::beginUpdate(const TraceReport* trace)
{
    return { m_log.beginFinding(), m_recalled, m_held.sample(), trace ? std::optional(*trace) : std::nullopt,
        m_log.now() };
}

ProblemReport WatchedProblems::finishUpdate(ProblemReport result)
{
    m_log.enter(result);
    for (Problem& problem : std::exchange(result.problems, {})) {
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
