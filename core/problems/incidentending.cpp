// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/incidentending.h"

#include "assessment/thresholds.h"
#include "problems/followedholds.h"
#include "problems/incidentvalues.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Why an incident without a recorded end is over; empty if it is current.
std::optional<Resolution> resolutionOfOpenIncident(
    const RecordedIncident& incident, HoldProof holds, const KeyIsHeld& isHeld, qint64 nowMs)
{
    if (incident.rule == ruleName(Rule::LeaderExpired)) {
        if (std::ranges::all_of(incident.keys, isHeld))
            return Resolution::Succeeded;
        const bool isOld = Milliseconds(nowMs - incident.startedMs) > threshold::mistakeLifetime;
        return isOld ? std::optional(Resolution::NotSeen) : std::nullopt;
    }

    const qsizetype held = std::ranges::count(incident.holds, HoldEnd::StillHeld, &IncidentHold::ending);
    const bool isCycleBroken = incident.kind == ProblemKind::Deadlock && held < incident.holds.size();
    if (isCycleBroken || (held == 0 && !incident.holds.isEmpty() && incident.holds.size() >= incident.keyCount))
        return Resolution::HoldEnded;

    const bool isCurrent = isOpenIncidentCurrent(incident, nowMs, holds);
    return isCurrent ? std::nullopt : std::optional(Resolution::NotSeen);
}

} // namespace

void endIncidentWithItsHolds(RecordedIncident& incident)
{
    incident.resolution = Resolution::HoldEnded;
    incident.ending = HoldEnd::Unknown;
    incident.endedMs = incident.lastSeenMs;
    const auto last = std::ranges::max_element(std::as_const(incident.holds), {}, &IncidentHold::endedMs);
    if (last != incident.holds.cend() && last->endedMs >= incident.lastSeenMs) {
        incident.ending = last->ending == HoldEnd::HandedOver ? HoldEnd::Unknown : last->ending;
        incident.endedMs = last->endedMs;
    }
    if (std::ranges::count(std::as_const(incident.holds), HoldEnd::Forced, &IncidentHold::ending) > 0)
        incident.ending = HoldEnd::Forced;
}

RecordedIncident closedIncident(const OpenIncident& open, bool seesLocks)
{
    RecordedIncident incident = open.incident;
    const bool isDeclared = isIncidentDeclared(incident);
    endIncidentWithItsHolds(incident);
    for (const qsizetype index : open.heldKeys)
        incident.holds[index].ending = HoldEnd::Unknown;

    // One release resolves a deadlock.
    const bool haveHoldsEnded = incident.ending != HoldEnd::Unknown || cycleBrokenMs(incident)
        || (!incident.holds.isEmpty() && open.heldKeys.isEmpty());
    const bool hasRecovered = incident.kind == ProblemKind::Failing && incident.keys.isEmpty() && seesLocks;
    if (open.resolution)
        incident.resolution = *open.resolution;
    else if (!haveHoldsEnded)
        incident.resolution = isDeclared ? Resolution::Declared
            : hasRecovered               ? Resolution::Recovered
                                         : Resolution::NotSeen;
    return withNamedHolds(incident);
}

bool endStoredIncident(RecordedIncident& incident, HoldProof holds, const KeyIsHeld& isHeld, qint64 nowMs)
{
    const std::optional<Resolution> resolution = resolutionOfOpenIncident(incident, holds, isHeld, nowMs);
    if (!resolution)
        return false;

    endIncidentWithItsHolds(incident);
    incident.resolution = *resolution;
    return true;
}

void endByAuditedReleases(RecordedIncident& incident)
{
    if (incident.endedMs != 0)
        return;

    QHash<QByteArray, qint64> restoredBy; // the latest entry that has undone a release of the key
    for (const AuditEntry& entry : std::as_const(incident.actions)) {
        if (entry.outcome == u"restored")
            restoredBy.insert(entry.key, std::max(restoredBy.value(entry.key), entry.id));
    }

    qsizetype released = 0;
    for (const AuditEntry& entry : std::as_const(incident.actions)) {
        const auto hold = std::ranges::find(incident.holds, entry.key, &IncidentHold::key);
        if (entry.outcome != u"released" || hold == incident.holds.end() || hold->ending != HoldEnd::StillHeld
            || restoredBy.value(entry.key) > entry.id)
            continue;
        const bool isForced = entry.action != QLatin1StringView(auditaction::release);
        hold->ending = isForced ? HoldEnd::Forced : HoldEnd::Released;
        hold->endedMs = entry.atMs;
        if (isForced)
            hold->forcedBy = entry.osUser + u'@' + entry.host;
        else
            ++released;
    }

    released += std::ranges::count(std::as_const(incident.holds), HoldEnd::Forced, &IncidentHold::ending);
    if (released > 0 && (incident.kind == ProblemKind::Deadlock || released >= incident.keyCount))
        endIncidentWithItsHolds(incident);
}

void endAlertIncident(RecordedIncident& incident, qint64 toleranceMs)
{
    const bool isHeld
        = std::ranges::count(std::as_const(incident.holds), HoldEnd::StillHeld, &IncidentHold::ending) > 0;
    incident.endedMs = incident.lastSeenMs;
    incident.ending = HoldEnd::Unknown;

    for (IncidentHold& hold : incident.holds) {
        if (hold.ending == HoldEnd::StillHeld) {
            hold.ending = HoldEnd::Unknown;
        } else if (!isHeld && hold.endedMs >= incident.endedMs - toleranceMs) {
            incident.endedMs = std::max(incident.endedMs, hold.endedMs);
            incident.ending = hold.ending == HoldEnd::HandedOver ? HoldEnd::Unknown : hold.ending;
        }
    }
}

} // namespace lockscope
