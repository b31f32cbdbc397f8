// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/incidentstate.h"

#include "assessment/holdidentity.h"
#include "assessment/results/rememberedproblems.h"
#include "assessment/thresholds.h"
#include "families/lockrole.h"

#include <algorithm>

namespace lockscope {

namespace {

/// A lasting incident is saved every 30 s, and stays open for 30 s after its problem was last seen.
constexpr qint64 longestIncidentSilenceMs = 90'000;

/// Only the next expiry confirms a short lease.
qint64 confirmedUntilMs(const RecordedIncident& incident)
{
    const bool awaitsExpiry = incident.kind == ProblemKind::LeaseTooShort && incident.expiries.count > 0;
    const qint64 nextExpiryMs
        = incident.expiries.lastMs + expiryStreakWindow(Milliseconds(incident.expiries.leaseMs)).count();
    return std::max(incident.lastSeenMs + longestIncidentSilenceMs, awaitsExpiry ? nextExpiryMs : 0);
}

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

} // namespace

bool isIncidentStale(const RecordedIncident& incident, qint64 nowMs) { return nowMs > confirmedUntilMs(incident); }

bool isOpenIncidentCurrent(const RecordedIncident& incident, qint64 nowMs, HoldProof holds)
{
    if (!incident.isFromDiagnosis)
        return holds == HoldProof::Continues || !isIncidentStale(incident, nowMs);

    // A diagnosis has stopped watching. Only a lock that was abandoned stays so for as long as its hold continues.
    if (holds != HoldProof::NotRead)
        return holds == HoldProof::Continues && incident.kind == ProblemKind::Abandoned;

    // A stuck or vacant lock stays so until something happens, but any other problem needs new events.
    const bool isStateOfLock = isKindOfStuckHolds(incident.kind) || incident.rule == ruleName(Rule::LeaderExpired);
    return isStateOfLock && !isIncidentStale(incident, nowMs);
}

ProblemState stateOfIncident(const RecordedIncident& incident, qint64 nowMs)
{
    if (incident.endedMs == 0)
        return isOpenIncidentCurrent(incident, nowMs, HoldProof::NotRead) ? ProblemState::Current
                                                                          : ProblemState::NotSeenAgain;
    return incident.resolution == Resolution::NotSeen ? ProblemState::NotSeenAgain : ProblemState::Ended;
}

ProblemIdentity identityOfIncident(const RecordedIncident& incident)
{
    ProblemIdentity identity { .kind = incident.kind,
        .database = incident.database,
        .keys = QSet<QByteArray>(incident.keys.begin(), incident.keys.end()),
        .group = groupOfProblem(incident.kind, incident.keys),
        .startedMs = incident.startedMs };
    for (const IncidentHold& hold : incident.holds) {
        identity.keys.insert(hold.key);
        identity.holds.insert(hold.fingerprint.toLatin1() + hold.key);
    }
    if (incident.endedMs != 0)
        identity.untilMs = std::max(incident.endedMs, incident.lastSeenMs);
    else if (incident.holds.isEmpty())
        identity.untilMs = confirmedUntilMs(incident);
    return identity;
}

Problem rememberedProblemOf(RecordedIncident incident)
{
    Problem problem = Problem::of(ruleOfIncident(incident), incident.severity, incident.certainty);
    problem.database = incident.database;
    problem.keys = incident.keys;
    problem.keyCount = incident.keyCount > incident.keys.size() ? incident.keyCount : 0;
    problem.verdict.liveness = incident.liveness;
    problem.verdict.isStopEarly = incident.isStopEarly;
    problem.waiters = incident.waiters;
    problem.waiting = incident.waiting;
    problem.isWaiterCountExact = incident.isWaiterCountExact;
    problem.isContended = incident.wasContended;
    problem.values.loss = incident.loss;
    problem.values.alerts = incident.alerts;
    problem.values.expiries = incident.expiries;
    problem.values.lastSeenMs = incident.lastSeenMs;
    problem.startedAtMs = incident.startedMs;
    problem.endedAtMs = incident.endedMs;
    problem.ending = incident.ending;
    problem.resolution = incident.resolution;
    problem.remembered = std::make_shared<const RecordedIncident>(std::move(incident));
    return problem;
}

RecordedIncident incidentOfRemembered(const Problem& problem)
{
    RecordedIncident incident = *problem.remembered;
    incident.endedMs = problem.endedAtMs;
    incident.ending = problem.ending;
    incident.resolution = problem.resolution;
    return incident;
}

bool isOnlyOfStandbys(const RecordedIncident& incident)
{
    return !incident.isAlertOnly && incident.rule == ruleName(Rule::NoHandover) && incident.waiters < 0
        && incident.liveness == Liveness::Alive && incident.ending != HoldEnd::Expired;
}

bool isBlockingGuess(const RecordedIncident& incident)
{
    return incident.rule == ruleName(Rule::NoHandover) && incident.aliveMs == 0;
}

bool isIncidentDeclared(const RecordedIncident& incident)
{
    return isExplainedByDeclaration(rememberedProblemOf(incident));
}

bool areOfOneServer(const RecordedIncident& one, const RecordedIncident& other, const ServerLineage& lineage)
{
    const bool areInherited = !lineage.present.isEmpty() && isInherited(lineage.originOf(one.servers))
        && isInherited(lineage.originOf(other.servers));
    return areInherited || isSameDeployment(one.servers, other.servers) || isSameDeployment(other.servers, one.servers);
}

} // namespace lockscope
