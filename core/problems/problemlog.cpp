// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/problemlog.h"

#include "assessment/judgeddelta.h"
#include "assessment/thresholds.h"
#include "problems/incidentset.h"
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
}

void ProblemLog::remember(std::shared_ptr<const Recollection> memory, std::vector<Problem> problems)
{
    m_finder.remember(std::move(memory), std::move(problems));
}

void ProblemLog::take(const LockDelta& delta)
{
    const JudgedDelta judged(delta);
    m_succession.take(judged.get(), m_clock->now());
    m_finder.take(judged.get());
    m_endedHolds.take(judged.get());
    m_endings.take(judged.get().events);
    m_entries.take(judged.get());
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
    std::vector<Problem> ended = m_entries.losses().problems();
    std::ranges::move(m_endedHolds.problems(m_finder.account()), std::back_inserter(ended));

    ProblemReport report = m_finder.diagnose(trace, moment, std::move(ended));
    m_endedHolds.addLimit(report.coverage);
    return report;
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

    std::ranges::copy_if(report.problems, std::back_inserter(report.settled), isReplaced);
    std::erase_if(report.problems, isReplaced);
    addSettled(report);

    const qint64 oldestMs = report.takenAtMs - threshold::mistakeLifetime.count();
    m_endedHolds.forgetBefore(oldestMs);
    m_entries.forgetLossesBefore(oldestMs);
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

    IncidentSet known(merging::reported);
    QList<Problem*> reported;
    for (std::vector<Problem>* list : { &report.problems, &report.settled }) {
        for (Problem& problem : *list) {
            if (problem.severity == TraceSeverity::Info)
                continue;
            known.addReported(problem);
            reported.append(&problem);
        }
    }

    std::vector<Problem> settled;
    for (RecordedIncident& entry : entries) {
        entry.origin = m_succession.lineage().originOf(entry.servers);
        const IncidentSet::Merged merged = known.merge(entry);
        if (merged.outcome == IncidentSet::Outcome::Appended)
            settled.push_back(rememberedProblemOf(entry));
        else if (merged.outcome == IncidentSet::Outcome::Ended) // memory has not learned of the end yet
            *reported.at(merged.index) = rememberedProblemOf(entry);
    }
    std::ranges::move(settled, std::back_inserter(report.settled));
}

} // namespace lockscope
