// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/memory/incidentproblems.h"

#include "assessment/thresholds.h"
#include "recording/incidenthold.h"
#include "recording/incidenttracker.h"

#include <set>

namespace lockscope {

namespace {

/// A lasting incident is saved every 30 s, and stays open for 30 s after its problem was last seen.
constexpr qint64 longestIncidentSilenceMs = 90'000;
constexpr size_t mostRememberedProblems = 100;

/// A later version may have stored a rule that this one lacks.
Rule ruleOfIncident(const RecordedIncident& incident)
{
    Rule ofKind = Rule::Misuse;
    for (int i = int(Rule::LongWaits); i >= 0; --i) {
        if (ruleName(Rule(i)) == incident.rule)
            return Rule(i);
        ofKind = problemKindOf(Rule(i)) == incident.kind ? Rule(i) : ofKind;
    }
    return ofKind;
}

/// Returns whether a hold that has not ended is missing from the present.
bool addContinuingHolds(Problem& problem, RecordedIncident& incident, const PresentLocks& present)
{
    bool isPresumed = false;
    bool isMissing = false;
    for (IncidentHold& hold : incident.holds) {
        if (hold.ending != HoldEnd::StillHeld)
            continue;
        const SharedLock lock = present.find({ incident.database, hold.key });
        const Sameness sameness
            = lock ? compareIncidentHold(incident, hold, *lock, present.now, present.servers) : Sameness::Different;
        isPresumed = isPresumed || sameness == Sameness::CannotTell;
        if (sameness != Sameness::Different) {
            problem.locks.push_back(lock);
        } else if (lock || present.isComplete) {
            hold.ending = HoldEnd::Unknown;
            isMissing = true;
        }
    }
    if (!problem.locks.empty())
        problem.verdict = assess(*problem.locks.front(), present.now.steady);
    problem.verdict.isPresumed = problem.verdict.isPresumed || isPresumed;
    problem.verdict.finding = nullptr;
    if (problem.verdict.liveness != Liveness::Alive)
        problem.verdict.liveness = incident.liveness;
    return isMissing;
}

/// Whether an incident without a recorded end is over.
bool hasIncidentEnded(Problem& problem, RecordedIncident& incident, const PresentLocks& present)
{
    const bool isStale = present.now.wallMs - incident.lastSeenMs > longestIncidentSilenceMs;
    if (problem.rule == Rule::LeaderExpired) {
        return Milliseconds(present.now.wallMs - incident.startedMs) > threshold::mistakeLifetime
            || std::ranges::all_of(std::as_const(incident.keys), [&](const QByteArray& key) {
                   return bool(present.find({ incident.database, key }));
               });
    }
    if (incident.holds.isEmpty())
        return isStale;
    const bool isMissing = addContinuingHolds(problem, incident, present);
    if (!problem.locks.empty())
        return isStale && problem.verdict.isPresumed;
    return isStale
        || (isMissing && incident.holds.size() >= incident.keyCount
            && std::ranges::count(std::as_const(incident.holds), HoldEnd::StillHeld, &IncidentHold::ending) == 0);
}

} // namespace

Problem problemOfIncident(RecordedIncident incident, const PresentLocks& present)
{
    Problem problem = Problem::of(ruleOfIncident(incident), incident.severity, incident.certainty);
    if (incident.endedMs == 0 && hasIncidentEnded(problem, incident, present)) {
        incident.endedMs = incident.lastSeenMs;
        incident.ending = HoldEnd::Unknown;
        problem.locks.clear();
    }
    problem.database = incident.database;
    problem.keys = incident.keys;
    problem.keyCount = incident.keyCount > incident.keys.size() ? incident.keyCount : 0;
    problem.waiters = incident.waiters;
    problem.waiting = incident.waiting;
    problem.isWaiterCountExact = incident.isWaiterCountExact;
    problem.isContended = incident.wasContended;
    problem.values.loss = incident.loss;
    problem.values.alerts = incident.alerts;
    problem.values.lastSeenMs = incident.lastSeenMs;
    problem.startedAtMs = incident.startedMs;
    problem.endedAtMs = incident.endedMs;
    problem.ending = incident.ending;
    problem.remembered = std::make_shared<const RecordedIncident>(std::move(incident));
    return problem;
}

void rankRememberedProblems(std::vector<Problem>& problems)
{
    std::erase_if(problems, [](const Problem& problem) { return problem.remembered->isAlertOnly; });
    std::ranges::stable_sort(problems, std::greater(), [](const Problem& problem) {
        return std::tuple(!problem.hasEnded(), problem.severity, problem.values.lastSeenMs);
    });
    std::set<std::tuple<ProblemKind, qint32, QByteArray>> keys;
    std::set<std::tuple<ProblemKind, qint32, QByteArray>> endedGroups;
    std::erase_if(problems, [&](const Problem& problem) {
        const QByteArray key = problem.keys.value(0);
        return !keys.insert({ problem.kind, problem.database, key }).second
            || (problem.hasEnded()
                && !endedGroups.insert({ problem.kind, problem.database, groupPatternOf(key) }).second);
    });
    problems.resize(std::min(problems.size(), mostRememberedProblems));
}

QList<RecordedIncident> memorableIncidents(const ProblemReport& report)
{
    QList<RecordedIncident> incidents;
    for (Problem problem : report.problems) {
        const bool isVacancy = problem.rule == Rule::LeaderExpired && problem.values.count == 0;
        const bool isEvent = problem.kind == ProblemKind::Lost || problem.kind == ProblemKind::LeaseTooShort
            || problem.ending == HoldEnd::Expired;
        if (problem.remembered || !(isVacancy || (isEvent && problem.severity != TraceSeverity::Info)))
            continue;
        if (!problem.hasEnded())
            problem.endedAtMs = report.takenAtMs - problem.verdict.findingAge.count();
        incidents.append(endedIncidentOf(problem, report.servers));
        // The next diagnosis sees whether a successor has come.
        if (isVacancy) {
            incidents.last().severity = TraceSeverity::Warning;
            incidents.last().endedMs = 0;
            incidents.last().ending = HoldEnd::StillHeld;
        }
    }
    return incidents;
}

} // namespace lockscope
