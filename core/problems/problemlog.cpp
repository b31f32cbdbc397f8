// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/problemlog.h"

#include "assessment/thresholds.h"
#include "problems/incidentstate.h"
#include "problems/incidentvalues.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostSettledEntries = 100;

} // namespace

ProblemLog::ProblemLog(const Clock& clock)
    : m_clock(&clock)
{
    m_finder.keepEndedProblems();
}

void ProblemLog::remember(std::shared_ptr<const Recollection> memory, std::vector<Problem> problems)
{
    m_finder.remember(std::move(memory), std::move(problems));
}

void ProblemLog::take(const LockDelta& delta)
{
    m_succession.take(delta, m_clock->now());
    m_finder.take(delta);
    m_entries.take(delta);
}

void ProblemLog::take(const LockSnapshot& snapshot)
{
    LockDelta all;
    all.reset = true;
    all.changed = snapshot.locks;
    all.status = snapshot.status;
    take(all);
}

/// A loss is the exception, because the clients at this address still believe that they hold their locks.
bool ProblemLog::isOfReplacedServer(const Problem& problem, const EvidenceMoment& now) const
{
    const qint64 seenMs = problem.isCurrent() ? lastEvidenceMs(problem, now.wallMs) : problem.endedAtMs;
    return !problem.remembered && problem.rule != Rule::DroppedByServer
        && seenMs < now.wallOf(m_succession.replacedAt());
}

ProblemReport ProblemLog::update(const TraceReport* trace, const EvidenceMoment& moment)
{
    ProblemReport report = find(trace, moment);
    enter(report);
    return report;
}

ProblemReport ProblemLog::find(const TraceReport* trace, const EvidenceMoment& moment) const
{
    return m_finder.diagnose(trace, moment);
}

/// The finder names a limited number of keys, but the entries count all of them.
void ProblemLog::countLostLocks(ProblemReport& report) const
{
    for (Problem& problem : report.problems) {
        if (problem.rule != Rule::DroppedByServer || problem.remembered || problem.isKeyCountExact)
            continue;
        if (const qint64 count = m_entries.lostLockCount(problem); count > problem.keys.size())
            problem.keyCount = count;
    }
}

bool ProblemLog::enter(ProblemReport& report)
{
    // What was seen on the previous server says nothing about this one.
    const auto isReplaced = [&](const Problem& problem) {
        return isOfReplacedServer(problem, { report.takenAt, report.takenAtMs });
    };
    for (Problem& problem : report.problems) {
        if (problem.isCurrent() && isReplaced(problem))
            problem.resolve(Resolution::NotSeen, lastEvidenceMs(problem, report.takenAtMs));
    }
    const bool isChanged = m_entries.update(report);
    countLostLocks(report);

    std::ranges::copy_if(report.problems, std::back_inserter(report.settled), isReplaced);
    std::erase_if(report.problems, isReplaced);
    addSettled(report);

    const qint64 oldestMs = report.takenAtMs - threshold::mistakeLifetime.count();
    m_finder.forgetEndedBefore(oldestMs);
    if (!m_keepsAll)
        m_entries.prune(oldestMs, mostSettledEntries);
    return isChanged;
}

void ProblemLog::addSettled(ProblemReport& report) const
{
    QList<RecordedIncident> entries
        = m_entries.overSince(report.takenAtMs - threshold::mistakeLifetime.count(), mostSettledEntries);
    if (entries.isEmpty())
        return;

    std::vector<std::pair<ProblemIdentity, Problem*>> reported;
    for (std::vector<Problem>* list : { &report.problems, &report.settled }) {
        for (Problem& problem : *list) {
            if (problem.severity != TraceSeverity::Info)
                reported.emplace_back(identityOfProblem(problem), &problem);
        }
    }
    std::vector<Problem> settled;
    for (RecordedIncident& entry : entries) {
        entry.origin = m_succession.lineage().originOf(entry.servers);
        const ProblemIdentity identity = identityOfIncident(entry);
        const auto same = std::ranges::find_if(
            reported, [&identity](const auto& one) { return isSameProblem(one.first, identity); });
        if (same == reported.end())
            settled.push_back(rememberedProblemOf(entry));
        // Memory may not have learned of the end yet.
        else if (same->second->remembered && same->second->state() == ProblemState::NotSeenAgain)
            *same->second = rememberedProblemOf(entry);
    }
    std::ranges::move(settled, std::back_inserter(report.settled));
}

} // namespace lockscope
