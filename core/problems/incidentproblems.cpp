// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/incidentproblems.h"

#include "assessment/thresholds.h"
#include "families/heuristics/plainfamily.h"
#include "families/lockrole.h"
#include "problems/incidentending.h"
#include "problems/incidenthold.h"
#include "problems/incidentset.h"
#include "problems/incidentstate.h"
#include "problems/incidenttracker.h"
#include "problems/incidentvalues.h"

#include <set>

namespace lockscope {

namespace {

constexpr size_t mostRememberedProblems = 100;

/// The holds of an incident that continue.
struct ContinuingHolds {
    std::vector<SharedLock> locks {};
    bool isPresumed = false; ///< one of them may be a new hold with the same token
};

/// A diagnosis of one key also takes for a lock what other scans do not list.
bool wouldBeListed(const RecordedIncident& incident, const IncidentHold& hold)
{
    return !incident.isFromDiagnosis || incident.holds.constFirst().family != u"plain" || hasLockLikeName(hold.key);
}

/// Ends the holds of the incident that the present lacks.
ContinuingHolds continuingHoldsOf(RecordedIncident& incident, const PresentLocks& present)
{
    ContinuingHolds continuing;
    for (IncidentHold& hold : incident.holds) {
        if (hold.ending != HoldEnd::StillHeld)
            continue;
        const SharedLock lock = present.find({ incident.database, hold.key });
        const Sameness sameness
            = lock ? compareIncidentHold(incident, hold, *lock, present.now, present.servers) : Sameness::Different;
        continuing.isPresumed = continuing.isPresumed || sameness == Sameness::CannotTell;
        if (sameness != Sameness::Different)
            continuing.locks.push_back(lock);
        else if (lock || (present.isComplete && wouldBeListed(incident, hold)))
            hold.ending = HoldEnd::Unknown;
    }
    return continuing;
}

void addContinuingHolds(Problem& problem, ContinuingHolds continuing, const EvidenceMoment& now)
{
    if (continuing.locks.empty())
        return;
    const Liveness recorded = problem.verdict.liveness;
    problem.locks = std::move(continuing.locks);
    problem.verdict = assess(*problem.locks.front(), now.steady);
    // The incident began at the last renewal, which a new process has not seen.
    const bool isHalfOfLeaseLeft
        = problem.locks.front()->remaining(now.steady) > Milliseconds(now.wallMs - problem.startedAtMs);
    problem.verdict.isStopEarly = problem.remembered->isStopEarly && isHalfOfLeaseLeft;
    problem.verdict.isPresumed = problem.verdict.isPresumed || continuing.isPresumed;
    problem.verdict.finding = nullptr;
    if (problem.verdict.liveness != Liveness::Alive)
        problem.verdict.liveness = recorded;

    // An incident names fewer keys than it has holds.
    if (std::ssize(problem.locks) <= problem.keys.size())
        return;
    problem.keys.clear();
    for (const SharedLock& lock : problem.locks)
        problem.keys.append(lock->key);
    problem.keyCount = problem.remembered->keyCount > problem.remembered->holds.size() ? problem.keyCount : 0;
}

/// Keeps one problem of those that several sources have recorded. `problems` has the better accounts first.
void dropRepeatedAccounts(std::vector<Problem>& problems)
{
    IncidentSet kept(merging::remembered);
    for (Problem& problem : std::exchange(problems, {})) {
        if (problems.size() == mostRememberedProblems)
            return;

        const IncidentSet::Merged merged = kept.merge(incidentOfRemembered(problem));
        if (merged.outcome == IncidentSet::Outcome::Appended) {
            problems.push_back(std::move(problem));
        } else if (merged.outcome == IncidentSet::Outcome::Ended) {
            Problem& ended = problems[size_t(merged.index)];
            ended.resolve(problem.resolution, problem.endedAtMs);
            ended.ending = problem.ending;
        }
    }
}

/// The entries that a log would have for the current warnings of the report.
QList<RecordedIncident> openIncidentsOf(ProblemReport report)
{
    std::erase_if(
        report.problems, [](const Problem& problem) { return problem.hasEnded() || problem.verdict.isPresumed; });
    for (Problem& problem : report.problems) {
        // The next diagnosis sees whether a successor has come.
        if (problem.rule == Rule::LeaderExpired && problem.values.count == 0)
            problem.severity = TraceSeverity::Warning;
        if (std::ranges::any_of(problem.locks, [](const SharedLock& lock) { return !lock->id.isValid(); }))
            problem.locks.clear();
    }
    IncidentTracker entries;
    entries.update(report);
    return entries.incidents();
}

} // namespace

Urgency urgencyOf(const RecordedIncident& incident)
{
    // The problem disappeared while its hold continued, and a declaration explains why.
    const KnownRole known = knownRoleOf(incident.keys.value(0), FamilyId::None);
    if (incident.kind == ProblemKind::Blocking && incident.ending == HoldEnd::Unknown
        && known.source == RoleSource::Declared && known.role != LockRole::Mutex)
        return Urgency::WorthChecking;
    Problem problem;
    problem.kind = incident.kind;
    problem.isContended = incident.wasContended && !incident.isUnconfirmed;
    problem.rule = incident.rule == ruleName(Rule::WritesRefused) ? Rule::WritesRefused : problem.rule;
    return urgencyOf(problem);
}

Problem problemOfIncident(RecordedIncident incident, const PresentLocks& present)
{
    ContinuingHolds continuing;
    if (incident.endedMs == 0) {
        continuing = continuingHoldsOf(incident, present);
        const auto isHeld = [&](const QByteArray& key) { return bool(present.find({ incident.database, key })); };
        const bool isProven = !continuing.locks.empty() && !continuing.isPresumed;
        if (endStoredIncident(
                incident, isProven ? HoldProof::Continues : HoldProof::Unproven, isHeld, present.now.wallMs))
            continuing = {};
    }
    if (incident.endedMs != 0 && isIncidentDeclared(incident))
        incident.resolution = Resolution::Declared;
    Problem problem = rememberedProblemOf(std::move(incident));
    addContinuingHolds(problem, std::move(continuing), present.now);
    return problem;
}

bool isAboutUnlistedClaim(const Problem& remembered, const PresentLocks& present)
{
    const RecordedIncident& incident = *remembered.remembered;
    const auto isUnlistedClaim = [&](const IncidentHold& hold) {
        return hold.deadlineMs < 0 && !wouldBeListed(incident, hold) && !present.find({ incident.database, hold.key });
    };
    return remembered.state() == ProblemState::NotSeenAgain && incident.waiting <= 0 && !incident.holds.isEmpty()
        && std::ranges::all_of(incident.holds, isUnlistedClaim);
}

void rankRememberedProblems(std::vector<Problem>& problems)
{
    std::erase_if(problems, [](const Problem& problem) { return problem.remembered->isAlertOnly; });
    std::ranges::stable_sort(problems, std::greater(), [](const Problem& problem) {
        return std::tuple(problem.isCurrent(), problem.kind == ProblemKind::Deadlock, problem.severity,
            !problem.remembered->isFromDiagnosis, problem.values.lastSeenMs);
    });
    dropRepeatedAccounts(problems);

    std::set<std::tuple<ProblemKind, qint32, QByteArray>> keys;
    std::set<std::tuple<ProblemKind, qint32, QByteArray>> endedGroups;
    std::erase_if(problems, [&](const Problem& problem) {
        const QByteArray key = problem.keys.value(0);
        return !keys.insert({ problem.kind, problem.database, key }).second
            || (problem.hasEnded()
                && !endedGroups.insert({ problem.kind, problem.database, groupPatternOf(key) }).second);
    });
}

QList<RecordedIncident> memorableIncidents(const ProblemReport& report)
{
    QList<RecordedIncident> incidents;
    for (const std::vector<Problem>* list : { &report.problems, &report.settled }) {
        for (const Problem& problem : *list) {
            if (problem.isCurrent() || problem.severity == TraceSeverity::Info)
                continue;
            if (!problem.remembered) {
                incidents.append(endedIncidentOf(problem, report.servers));
            } else if (problem.remembered->isFromDiagnosis && problem.state() == ProblemState::Ended) {
                incidents.append(incidentOfRemembered(problem));
            }
        }
    }
    for (QList<RecordedIncident> open = openIncidentsOf(report); RecordedIncident & incident : open) {
        // A lock that a trace saw being lost is an event.
        if (incident.rule == ruleName(Rule::LostLock))
            endIncidentWithItsHolds(incident);
        incidents.append(std::move(incident));
    }
    return incidents;
}

} // namespace lockscope
