// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/endedincidents.h"

#include "assessment/results/sameproblem.h"
#include "audit/auditplace.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "families/lockrole.h"
#include "families/publictoken.h"
#include "problems/incidentvalues.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Stories take most of an incident's bytes, and must not push older incidents out of the file.
constexpr qsizetype mostEndedStories = 200;

} // namespace

void EndedIncidents::add(const RecordedIncident& incident)
{
    const bool wasMerged = incident.keys.isEmpty() && !incident.holds.isEmpty();
    if (!wasMerged)
        m_ended.append(incident);
    if (m_ended.size() > mostEndedStories)
        m_ended[m_ended.size() - mostEndedStories - 1].story.clear();
}

/// The locks that one server event drops are one incident, which ends as it begins.
bool EndedIncidents::addLoss(const LockEvent& event, const WatchStatus& status)
{
    m_losses.add(event);

    const LossCause cause = causeOfLoss(event);
    auto incident = std::find_if(m_ended.rbegin(), m_ended.rend(), [&](const RecordedIncident& known) {
        return known.rule == ruleName(Rule::DroppedByServer) && known.loss == cause && known.database == event.database
            && event.atMs - known.endedMs < problemGraceMs;
    });
    const bool isFirst = incident == m_ended.rend();
    if (isFirst) {
        m_ended.append(endedIncidentOf(problemOfLoss(event), addressedServers(status)));
        incident = m_ended.rbegin();
    }
    incident->lastSeenMs = incident->endedMs = std::max(incident->endedMs, event.atMs);
    ++m_lossesTaken;

    // A flush is noticed over several seconds, but evictions that go on must not be saved every second.
    const bool isNew = event.atMs - incident->startedMs < problemGraceMs;
    const bool isNews = isFirst || isNew || incident->keys.size() < RecordedIncident::mostNamed;
    if (incident->keys.contains(event.key))
        return isNews;
    ++incident->keyCount;
    if (incident->keys.size() >= RecordedIncident::mostNamed)
        return isNews;
    const FamilyRegistry& registry = FamilyRegistry::instance();
    const PublicToken token(event);
    incident->keys.append(event.key);
    incident->holds.append({ .key = event.key,
        .family = registry.name(event.family),
        .fingerprint = token.fingerprint(),
        .owner = token.ownerHints(),
        .ending = incident->ending,
        .endedMs = event.atMs });
    return isNews;
}

bool EndedIncidents::takeLosses(const LockDelta& delta)
{
    bool hasNews = false;
    for (const LockEvent& event : delta.events) {
        if (isLoss(event) && knownRoleOf(event.key, event.family).role != LockRole::Throttle)
            hasNews = addLoss(event, delta.status) || hasNews;
    }

    // A flush can drop more locks than one delta has room for.
    if (delta.eventsDropped > 0 && !delta.events.empty())
        m_losses.markIncompleteSince(delta.events.front().atMs);
    return hasNews;
}

std::optional<RecordedIncident> EndedIncidents::takeFirst(const std::function<bool(const RecordedIncident&)>& matches)
{
    const auto found = std::ranges::find_if(std::as_const(m_ended), matches);
    if (found == m_ended.cend())
        return {};
    return m_ended.takeAt(found - m_ended.cbegin());
}

bool EndedIncidents::prune(qint64 ms, qsizetype most)
{
    const qsizetype before = m_ended.size();
    m_ended.removeIf([ms](const RecordedIncident& incident) { return incident.endedMs < ms; });
    m_ended.remove(0, std::max<qsizetype>(m_ended.size() - most, 0));
    return m_ended.size() != before;
}

} // namespace lockscope
