// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/incidentset.h"

#include "assessment/thresholds.h"
#include "families/lockrole.h"
#include "problems/incidentstate.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Each log names the first keys that it saw, so two entries for one large event may have no key in common.
bool areEntriesOfOneEvent(const RecordedIncident& one, const RecordedIncident& other)
{
    if (one.rule != other.rule || one.database != other.database)
        return false;
    if (one.rule == ruleName(Rule::DroppedByServer))
        return one.loss == other.loss
            && std::max(one.startedMs - other.endedMs, other.startedMs - one.endedMs) < problemGraceMs;

    const bool omitKeys = one.keyCount > one.keys.size() && other.keyCount > other.keys.size();
    return omitKeys && one.kind == ProblemKind::Abandoned
        && groupPatternOf(one.keys.value(0)) == groupPatternOf(other.keys.value(0))
        && Milliseconds(std::abs(one.startedMs - other.startedMs)) <= threshold::commonStop;
}

/// Whether the log of `known` followed the problem to its end, so that `other` is only a second view of it.
bool isFinalEntry(const RecordedIncident& known, const RecordedIncident& other)
{
    const bool haveEnded = known.endedMs != 0 && known.resolution != Resolution::NotSeen && other.endedMs != 0;
    const bool lacksEnding = known.ending == HoldEnd::Unknown && other.ending != HoldEnd::Unknown;
    return haveEnded && !lacksEnding && other.endedMs - known.endedMs < problemGraceMs
        && other.keyCount <= known.keyCount;
}

/// A later observation may be limited to one key, or have no trace.
void addEarlierKnowledge(RecordedIncident& later, const RecordedIncident& earlier)
{
    const bool replacesGuess = later.rule == ruleName(Rule::RenewalsStopped) && isBlockingGuess(earlier);
    if (!replacesGuess)
        later.startedMs = std::min(later.startedMs, earlier.startedMs);
    for (const QByteArray& key : earlier.keys) {
        if (later.keys.size() < RecordedIncident::mostNamed && !later.keys.contains(key))
            later.keys.append(key);
    }
    later.keyCount = std::max<qint64>({ later.keyCount, earlier.keyCount, later.keys.size() });
    for (const IncidentHold& hold : earlier.holds) {
        const auto same = std::ranges::find(later.holds, hold.key, &IncidentHold::key);
        if (same == later.holds.end() && later.endedMs == 0
            && later.holds.size() < RecordedIncident::mostAbandonedHolds)
            later.holds.append(hold);
        else if (same != later.holds.end() && !same->client && same->fingerprint == hold.fingerprint)
            std::tie(same->client, same->clientCertainty) = std::tie(hold.client, hold.clientCertainty);
    }

    if (earlier.kind == later.kind && earlier.severity > later.severity) {
        later.rule = earlier.rule;
        later.severity = earlier.severity;
        later.certainty = earlier.certainty;
    }
    if (earlier.waiters > later.waiters) {
        later.waiters = earlier.waiters;
        later.isWaiterCountExact = earlier.isWaiterCountExact;
        later.waiterClients = earlier.waiterClients;
    }
    if (!later.closed.isKnown())
        later.closed = earlier.closed;
    later.wasContended = later.wasContended || earlier.wasContended;
    if (earlier.story.value(0).isTraced && !later.story.value(0).isTraced)
        later.story = earlier.story;
}

bool takesEndOf(const RecordedIncident& known, const RecordedIncident& added, const MergeOptions& options)
{
    if (added.endedMs == 0)
        return false;
    if (known.endedMs == 0)
        return options.endsOpen;

    const bool isEndObserved = added.resolution != Resolution::NotSeen;
    return known.resolution == Resolution::NotSeen && (options.updatesUnseen || (options.endsUnseen && isEndObserved));
}

} // namespace

IncidentSet::IncidentSet(MergeOptions options, QList<RecordedIncident> known, ServerLineage lineage)
    : m_options(options)
    , m_lineage(std::move(lineage))
    , m_incidents(std::move(known))
    , m_knownCount(m_incidents.size())
{
}

void IncidentSet::identifyAll()
{
    while (m_identities.size() < m_incidents.size())
        m_identities.append(identityOfIncident(m_incidents.at(m_identities.size())));
}

void IncidentSet::addReported(const Problem& problem)
{
    identifyAll();
    m_incidents.append(problem.remembered ? incidentOfRemembered(problem) : RecordedIncident());
    m_incidents.last().kind = problem.kind;
    m_identities.append(identityOfProblem(problem));
    ++m_knownCount;
}

IncidentSet::Merged IncidentSet::merge(RecordedIncident added)
{
    identifyAll();
    const QList<qsizetype> matches = matchesOf(added);
    if (matches.isEmpty()) {
        m_incidents.append(std::move(added));
        return { Outcome::Appended, m_incidents.size() - 1 };
    }

    if (m_options.survivor == MergeOptions::Survivor::Known)
        return keepKnown(matches.first(), added);
    if (m_options.survivor == MergeOptions::Survivor::Added)
        return keepAdded(matches, std::move(added));
    return keepMoreRecent(matches.last(), std::move(added));
}

void IncidentSet::removeLast() { m_incidents.removeLast(); }

QList<RecordedIncident> IncidentSet::sortedByStart() const
{
    QList<RecordedIncident> sorted = m_incidents;
    std::ranges::stable_sort(sorted, {}, &RecordedIncident::startedMs);
    return sorted;
}

bool IncidentSet::areKindsCompatible(const RecordedIncident& known, const RecordedIncident& added) const
{
    if (known.kind == added.kind)
        return !m_options.matchesEvents || known.loss == added.loss;

    // Being more recent is no reason to replace the kind that another log has found.
    if (m_options.survivor == MergeOptions::Survivor::MoreRecent)
        return isFinalEntry(known, added);

    const RecordedIncident& dropped = m_options.survivor == MergeOptions::Survivor::Added ? known : added;
    return !m_options.preservesDeadlocks || dropped.kind != ProblemKind::Deadlock;
}

/// The indexes of the incidents of the same problem, in ascending order.
QList<qsizetype> IncidentSet::matchesOf(const RecordedIncident& added) const
{
    const ProblemIdentity identity = identityOfIncident(added);
    const qsizetype count = m_options.matchesAdded ? m_incidents.size() : m_knownCount;

    QList<qsizetype> matches;
    for (qsizetype i = 0; i < count; ++i) {
        const RecordedIncident& known = m_incidents.at(i);
        if (!areKindsCompatible(known, added))
            continue;

        const bool isSame = isSameProblem(m_identities.at(i), identity)
            || (m_options.matchesEvents && areEntriesOfOneEvent(known, added));
        if (isSame && (!m_options.comparesServers || areOfOneServer(known, added, m_lineage)))
            matches.append(i);
    }
    return matches;
}

IncidentSet::Merged IncidentSet::keepKnown(qsizetype index, const RecordedIncident& added)
{
    RecordedIncident& known = m_incidents[index];
    if (m_options.takesDetails) {
        known.keyCount = std::max(known.keyCount, added.keyCount);
        if (added.story.value(0).isTraced && !known.story.value(0).isTraced)
            known.story = added.story;
    }
    if (!takesEndOf(known, added, m_options))
        return { Outcome::Absorbed, index };

    known.endedMs = added.endedMs;
    known.ending = added.ending;
    known.resolution = added.resolution;
    return { Outcome::Ended, index };
}

IncidentSet::Merged IncidentSet::keepAdded(const QList<qsizetype>& matches, RecordedIncident added)
{
    for (qsizetype i = matches.size() - 1; i >= 0; --i) {
        addEarlierKnowledge(added, m_incidents.takeAt(matches[i]));
        m_identities.removeAt(matches[i]);
        m_knownCount -= matches[i] < m_knownCount ? 1 : 0;
    }

    m_incidents.append(std::move(added));
    return { Outcome::Replaced, m_incidents.size() - 1 };
}

IncidentSet::Merged IncidentSet::keepMoreRecent(qsizetype index, RecordedIncident added)
{
    RecordedIncident& known = m_incidents[index];
    const bool isMoreRecent = std::pair(added.lastSeenMs, added.endedMs) > std::pair(known.lastSeenMs, known.endedMs);
    if (!isMoreRecent || isFinalEntry(known, added))
        return { Outcome::Absorbed, index };

    added.startedMs = std::min(known.startedMs, added.startedMs);
    added.alerts = known.alerts + added.alerts;
    added.alerts.removeDuplicates();
    known = std::move(added);
    m_identities[index] = identityOfIncident(known);
    return { Outcome::Replaced, index };
}

} // namespace lockscope
