// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/incidenthold.h"

#include "base/text/bytetext.h"
#include "families/publictoken.h"

namespace lockscope {

Sameness compareIncidentHold(const RecordedIncident& incident, const IncidentHold& hold, const LockRecord& lock,
    const EvidenceMoment& now, const QList<ServerIdentity>& servers)
{
    const HoldIdentity current = holdIdentityOf(lock, servers);
    const bool hasToken = hold.fingerprint == PublicToken(lock).fingerprint();
    HoldIdentity recorded { .servers = incident.servers,
        .database = incident.database,
        .key = hold.key,
        .tokenIds = hasToken ? current.tokenIds : QList<quint64>(),
        .observedAt = now.steadyOf(hold.seenMs > 0 ? hold.seenMs : incident.lastSeenMs),
        .wasContended = true, // so that the idle time alone proves nothing
        .isRenewed = incident.liveness == Liveness::Alive };
    if (hold.deadlineMs != 0)
        recorded.deadline = hold.deadlineMs < 0 ? noDeadline : now.steadyOf(hold.deadlineMs);
    const Sameness sameness = compareHolds(recorded, current);
    return sameness == Sameness::CannotTell && recorded.deadline && !mayContinue(recorded, current)
        ? Sameness::Different
        : sameness;
}

} // namespace lockscope
