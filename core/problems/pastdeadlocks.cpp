// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/pastdeadlocks.h"

#include "assessment/holdfacts.h"
#include "locks/changes/lockdelta.h"
#include "locks/evidence/holdevidence.h"

#include <memory>

namespace lockscope {

namespace {

bool isDeadlockAt(const RecordedIncident& incident, qint64 atMs)
{
    const bool isOver = incident.endedMs != 0 ? atMs >= incident.endedMs : atMs > incident.lastSeenMs;
    return incident.kind == ProblemKind::Deadlock && incident.startedMs <= atMs && !isOver;
}

SharedLock withPastDeadlock(LockRecord lock, const RecordedIncident& incident)
{
    TraceFinding finding;
    finding.kind = TraceFinding::Kind::Deadlock;
    finding.severity = incident.severity;
    finding.certainty = incident.certainty;
    finding.database = incident.database;
    finding.keys = incident.keys;

    auto evidence = std::make_shared<HoldEvidence>(evidenceIn(lock));
    evidence->findings += finding;
    lock.extras.set(&LockExtras::evidence, std::move(evidence));
    return SharedLock(std::move(lock));
}

} // namespace

void addPastDeadlocks(LockSnapshot& moment, const QList<RecordedIncident>& incidents)
{
    for (const RecordedIncident& incident : incidents) {
        if (!isDeadlockAt(incident, moment.takenAtMs))
            continue;

        for (SharedLock& lock : moment.locks) {
            if (lock->database == incident.database && incident.keys.contains(lock->key))
                lock = withPastDeadlock(*lock, incident);
        }
    }
}

} // namespace lockscope
