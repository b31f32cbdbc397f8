// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/incidentvalues.h"

#include "assessment/closedhosts.h"
#include "assessment/results/urgency.h"
#include "assessment/unconfirmedblocking.h"
#include "base/config/typedbytes.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "families/model/jobname.h"
#include "families/publictoken.h"

#include <algorithm>

namespace lockscope {

namespace {

/// When evidence was last attached to one of the problem's locks.
SteadyTime latestReviewOf(const Problem& problem)
{
    SteadyTime latest {};
    for (const SharedLock& lock : problem.locks)
        latest = std::max({ latest, lock->verifiedAt, evidenceIn(*lock).reviewedAt });
    return latest;
}

} // namespace

QString fingerprintOfHold(const LockRecord& lock) { return PublicToken(lock).shownFingerprint().mid(1); }

void describeIncidentHolder(IncidentHold& hold, const LockRecord& lock)
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    hold.family = registry.name(lock.family);
    if (hold.owner.isEmpty())
        hold.owner = withJobName(PublicToken(lock).ownerHints(), lock.extras->job);
    const HoldEvidence* evidence = lock.extras->evidence.get();
    const LockDoubts* doubts = lock.extras->doubts.get();
    if (evidence && !evidence->holders.isEmpty()) {
        hold.client = evidence->holders.first().client;
        hold.clientCertainty = evidence->isPresumed() ? TraceCertainty::Probable : evidence->holders.first().certainty;
    } else if (doubts && doubts->link != HolderLink::Unknown && !hold.client) {
        hold.client.emplace();
        hold.client->address = doubts->address;
        hold.client->name = doubts->identity;
    }
}

IncidentHold incidentHoldOf(const LockRecord& lock)
{
    IncidentHold hold { .key = lock.key, .fingerprint = fingerprintOfHold(lock) };
    describeIncidentHolder(hold, lock);
    return hold;
}

qint64 lastEvidenceMs(const Problem& problem, qint64 nowMs)
{
    const qint64 tracedMs = nowMs - std::max(problem.verdict.evidenceAge, problem.verdict.findingAge).count();
    // Only an expiry or a trace confirms a short lease, whoever holds the lock now.
    if (problem.kind == ProblemKind::LeaseTooShort && problem.values.expiries.count > 0)
        return std::max(problem.values.expiries.lastMs, problem.finding ? tracedMs : 0);
    return problem.locks.empty() ? tracedMs : nowMs;
}

void addProblemMeasurements(RecordedIncident& incident, const Problem& problem, qint64 nowMs)
{
    incident.liveness = problem.verdict.liveness;
    if (problem.kind == incident.kind)
        incident.isStopEarly = isEarlyStop(problem.rule, problem.verdict);
    incident.lastSeenMs = std::max({ incident.lastSeenMs, incident.startedMs, lastEvidenceMs(problem, nowMs) });
    if (problem.values.expiries.count > 0)
        incident.expiries = problem.values.expiries;

    for (const QByteArrayList named = problem.keys.mid(0, RecordedIncident::mostNamed); const QByteArray& key : named) {
        if (incident.keys.size() < RecordedIncident::mostNamed && !incident.keys.contains(key))
            incident.keys.append(key);
    }
    incident.keyCount
        = std::max<qint64>({ incident.keyCount, incident.keys.size(), problem.keys.size(), problem.keyCount });

    if (problem.waiters >= incident.waiters)
        incident.isWaiterCountExact = problem.isWaiterCountExact;
    incident.waiters = std::max(incident.waiters, problem.waiters);
    incident.waiting = std::max(incident.waiting, problem.waiting);
    if (problem.isContended && (incident.isUnconfirmed || !incident.wasContended))
        incident.isUnconfirmed = isBlockingUnconfirmed(problem);
    incident.wasContended = incident.wasContended || problem.isContended;

    if (problem.isAboutCurrentHolds())
        incident.heldMs = std::max<qint64>(incident.heldMs, problem.verdict.heldFor.count());
    // The last locks of a stop expire one by one, and must not take the hosts of the others with them.
    if (const ClosedConnections closed = closedConnectionsOf(problem.locks, latestReviewOf(problem)); closed.isKnown()
        && (closed.isOfStop != incident.closed.isOfStop || closed.hostCount >= incident.closed.hostCount))
        incident.closed = closed;
    if (problem.finding && !problem.finding->story.isEmpty())
        incident.story = problem.finding->story.mid(0, mostStoredStoryEvents);
}

RecordedIncident endedIncidentOf(const Problem& problem, const QList<ServerIdentity>& servers)
{
    RecordedIncident incident;
    incident.kind = problem.kind;
    incident.rule = ruleName(problem.rule);
    incident.severity = problem.severity;
    incident.certainty = problem.certainty;
    incident.isStopEarly = isEarlyStop(problem.rule, problem.verdict);
    incident.servers = servers;
    incident.database = problem.database;
    incident.keys = problem.keys.mid(0, RecordedIncident::mostNamed);
    incident.keyCount = std::max<qint64>(problem.keys.size(), problem.keyCount);
    incident.waiters = problem.waiters;
    incident.waiting = problem.waiting;
    incident.isWaiterCountExact = problem.isWaiterCountExact;
    incident.wasContended = problem.isContended;
    incident.loss = problem.values.loss;
    incident.alerts = problem.values.alerts;
    incident.expiries = problem.values.expiries;
    incident.resolution = problem.resolution;
    incident.lastSeenMs = incident.endedMs = problem.endedAtMs;
    incident.startedMs = problem.startedAtMs > 0 ? std::min(problem.startedAtMs, problem.endedAtMs) : problem.endedAtMs;
    incident.ending = problem.ending == HoldEnd::StillHeld ? HoldEnd::Unknown : problem.ending;
    if (problem.finding)
        incident.story = problem.finding->story.mid(0, mostStoredStoryEvents);
    for (size_t i = 0; problem.ending != HoldEnd::StillHeld && i < problem.locks.size(); ++i) {
        const LockRecord& lock = *problem.locks[i];
        incident.holds.append({ .key = lock.key,
            .fingerprint = fingerprintOfHold(lock),
            .ending = problem.ending,
            .endedMs = problem.endedAtMs });
        describeIncidentHolder(incident.holds.last(), lock);
    }
    return withNamedHolds(incident);
}

RecordedIncident withNamedHolds(RecordedIncident incident)
{
    const bool keepsMore = incident.endedMs == 0 && incident.kind == ProblemKind::Abandoned;
    const QList<IncidentHold> all = std::exchange(incident.holds, incident.holds.mid(0, RecordedIncident::mostNamed));
    for (qsizetype i = RecordedIncident::mostNamed; keepsMore && i < all.size(); ++i) {
        if (all[i].ending == HoldEnd::StillHeld && incident.holds.size() < RecordedIncident::mostAbandonedHolds)
            incident.holds.append(all[i]);
    }
    return incident;
}

} // namespace lockscope
