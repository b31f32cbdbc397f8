// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/alertincidents.h"

#include "assessment/pooledkeys.h"
#include "assessment/results/sameproblem.h"
#include "audit/auditplace.h"
#include "families/lockrole.h"
#include "problems/incidentending.h"
#include "problems/incidentvalues.h"

#include <QSet>

#include <algorithm>

namespace lockscope {

namespace {

/// Alerts and problems learn of the same thing at different times, and an alert may pause for a moment.
constexpr qint64 alertToleranceMs = 30'000;

bool isLabelOfEvent(Rule label)
{
    return problemKindOf(label) != ProblemKind::Blocking && problemKindOf(label) != ProblemKind::Abandoned;
}

std::tuple<qint32, QByteArray, Rule> subjectOfAlert(const FiringAlert& alert)
{
    const Rule label = isLabelOfEvent(alert.label) ? alert.label : Rule::NoHandover;
    if (!alert.lock)
        return { 0, {}, label };
    return { alert.lock->database, alert.pool.isEmpty() ? groupPatternOf(alert.lock->key) : alert.pool, label };
}

Rule labelOfAlertIncident(const RecordedIncident& incident)
{
    for (const Rule label : { Rule::RepeatedExpiry, Rule::DroppedByServer, Rule::Misuse }) {
        if (incident.rule == ruleName(label))
            return label;
    }
    return Rule::NoHandover;
}

/// Returns whether the incident names the hold.
bool addAlertedHold(RecordedIncident& incident, const FiringAlert& alert, bool isLasting)
{
    const LockRecord& lock = *alert.lock;
    if (incident.keys.size() < RecordedIncident::mostNamed && !incident.keys.contains(lock.key))
        incident.keys.append(lock.key);

    const auto isListed = [&](const IncidentHold& hold) {
        return hold.key == lock.key && (!isLasting || hold.ending == HoldEnd::StillHeld);
    };
    if (std::ranges::any_of(std::as_const(incident.holds), isListed))
        return true;
    if (incident.holds.size() >= RecordedIncident::mostNamed)
        return false;

    IncidentHold hold = incidentHoldOf(lock);
    if (!isLasting)
        hold.ending = alert.label == Rule::RepeatedExpiry ? HoldEnd::Expired : HoldEnd::Unknown;
    incident.holds.append(hold);
    return true;
}

/// Whether the incident of a problem is about this key of an alert's incident. Both have the same database.
bool isProblemAboutKey(const RecordedIncident& problem, const RecordedIncident& alerted, const QByteArray& key)
{
    if (problem.keys.contains(key))
        return true;
    if (alerted.rule == ruleName(Rule::DroppedByServer))
        return problem.rule == alerted.rule;

    if (problem.kind == ProblemKind::LeaseTooShort && alerted.kind == problem.kind) {
        if (const QByteArray pool = poolOfExpiries(problem.keys); !pool.isEmpty())
            return isInPool(key, pool);
    }

    // An incident names only some of its keys, and each expiry may be that of another key.
    const bool mayOmitKey = problem.keyCount > problem.keys.size() || labelOfAlertIncident(alerted) != Rule::NoHandover;
    return mayOmitKey && std::ranges::any_of(problem.keys, [pattern = groupPatternOf(key)](const QByteArray& named) {
        return groupPatternOf(named) == pattern;
    });
}

bool lastsUntil(const RecordedIncident& incident, qint64 ms)
{
    return incident.endedMs == 0 || incident.endedMs + alertToleranceMs >= ms;
}

/// Names the alert's rules in the incidents of its problems. Returns whether these say all that its own would.
bool addToProblems(QList<RecordedIncident>& problems, const RecordedIncident& alerted)
{
    QByteArrayList uncovered = alerted.keys;
    for (RecordedIncident& problem : problems) {
        if (!lastsUntil(problem, alerted.startedMs) || !lastsUntil(alerted, problem.startedMs))
            continue;

        const auto isAbout = [&](const QByteArray& key) { return isProblemAboutKey(problem, alerted, key); };
        const bool isRelated = alerted.keys.isEmpty()
            ? problem.rule == alerted.rule
            : problem.database == alerted.database && std::ranges::any_of(alerted.keys, isAbout);
        if (!isRelated)
            continue;

        problem.alerts += alerted.alerts;
        problem.alerts.removeDuplicates();
        if (lastsUntil(problem, alerted.lastSeenMs))
            uncovered.removeIf(isAbout);
    }
    return uncovered.isEmpty();
}

} // namespace

QList<RecordedIncident> AlertIncidents::resume(QList<RecordedIncident> stored)
{
    m_latest.clear();
    m_earlier.clear();
    m_held.clear();
    for (const RecordedIncident& incident : std::as_const(stored)) {
        if (!incident.isAlertOnly)
            continue;

        const Subject subject(
            incident.database, groupOfProblem(incident.kind, incident.keys), labelOfAlertIncident(incident));
        for (const IncidentHold& hold : std::as_const(incident.holds)) {
            if (hold.ending == HoldEnd::StillHeld)
                m_held.insert({ incident.database, hold.key }, subject);
        }
        if (const auto earlier = m_latest.find(subject); earlier != m_latest.end()) {
            earlier->second.endedMs = std::max(earlier->second.endedMs, earlier->second.lastSeenMs);
            m_earlier.append(earlier->second);
        }
        m_latest[subject] = incident;
    }
    stored.removeIf([](const RecordedIncident& incident) { return incident.isAlertOnly; });
    return stored;
}

void AlertIncidents::take(const LockDelta& delta)
{
    m_seesLocks = delta.status.link == LinkState::Ready && !delta.status.gapOpen && delta.status.completeness.complete;
    if (m_seesLocks)
        m_servers = addressedServers(delta.status);

    for (size_t i = 0; !m_held.isEmpty() && i < delta.events.size(); ++i) {
        const LockEvent& event = delta.events[i];
        const std::optional<HoldEnd> ending = keyHoldEndOf(event);
        if (!ending || !m_held.contains({ event.database, event.key }))
            continue;

        for (IncidentHold& hold : m_latest[m_held.take({ event.database, event.key })].holds) {
            if (hold.key != event.key || hold.ending != HoldEnd::StillHeld)
                continue;
            hold.ending = event.inGap && !isLoss(event) ? HoldEnd::Unknown : *ending;
            hold.endedMs = event.atMs;
            hold.forcedBy = event.forcedBy;
        }
    }
}

/// The alert rules may learn of the end of a hold later than this object.
bool AlertIncidents::isLasting(const FiringAlert& alert, const EvidenceMoment& now) const
{
    if (alert.hasEnded || !alert.lock)
        return false;
    const auto known = m_latest.find(subjectOfAlert(alert));
    if (known == m_latest.end())
        return true;

    const qint64 verifiedMs = now.wallOf(alert.lock->verifiedAt);
    return std::ranges::none_of(known->second.holds,
        [&](const IncidentHold& hold) { return hold.key == alert.lock->key && hold.endedMs >= verifiedMs; });
}

RecordedIncident& AlertIncidents::incidentOf(const FiringAlert& alert, bool isLasting, qint64 nowMs)
{
    const auto [found, isFirst] = m_latest.try_emplace(subjectOfAlert(alert));
    RecordedIncident& incident = found->second;
    if (!isFirst && (isLasting ? incident.endedMs == 0 : lastsUntil(incident, alert.sinceMs)))
        return incident;

    const qint64 previousEndMs = incident.endedMs;
    if (!isFirst)
        m_earlier.append(incident);

    incident = {};
    incident.isAlertOnly = true;
    incident.kind = problemKindOf(alert.label);
    incident.rule = ruleName(alert.label);
    incident.severity = alert.severity;
    incident.servers = m_servers;
    incident.database = std::get<qint32>(found->first);
    incident.startedMs = incident.lastSeenMs = std::min(std::max(alert.sinceMs, previousEndMs), nowMs);
    if (!isLasting) {
        incident.endedMs = incident.startedMs;
        incident.ending = alert.label == Rule::RepeatedExpiry ? HoldEnd::Expired : HoldEnd::Unknown;
    }
    return incident;
}

bool AlertIncidents::update(const QList<FiringAlert>& alerts, const EvidenceMoment& now)
{
    bool isChanged = false;
    QHash<const RecordedIncident*, qint64> lockCounts;
    QSet<std::pair<const RecordedIncident*, QByteArray>> counted;
    for (const FiringAlert& alert : alerts) {
        const bool lasts = isLasting(alert, now);
        RecordedIncident& incident = incidentOf(alert, lasts, now.wallMs);
        if (!incident.alerts.contains(alert.rule)) {
            incident.alerts.append(alert.rule);
            isChanged = true;
        }
        refreshServers(incident.servers, m_servers);
        incident.severity = std::max(incident.severity, alert.severity);
        incident.lastSeenMs = std::max(incident.lastSeenMs, lasts ? now.wallMs : alert.sinceMs);
        if (incident.endedMs != 0)
            incident.endedMs = std::max(incident.endedMs, incident.lastSeenMs);
        if (!alert.lock)
            continue;

        if (addAlertedHold(incident, alert, lasts) && lasts)
            m_held.insert({ alert.lock->database, alert.lock->key }, subjectOfAlert(alert));
        if (lasts)
            incident.heldMs = std::max<qint64>(incident.heldMs, alert.lock->surelyHeldFor(now.steady).count());

        // Several rules may fire for one lock.
        if (const std::pair lock(&std::as_const(incident), alert.lock->key); !counted.contains(lock)) {
            counted.insert(lock);
            incident.keyCount = std::max<qint64>({ incident.keyCount, incident.keys.size(), ++lockCounts[&incident] });
        }
    }
    return closeAbsent(now.wallMs) || isChanged;
}

/// An alert that cannot be evaluated has not ended.
bool AlertIncidents::closeAbsent(qint64 nowMs)
{
    if (!m_seesLocks || m_seesLocksSinceMs == 0)
        m_seesLocksSinceMs = m_seesLocks ? nowMs : 0;

    bool hasClosed = false;
    for (auto& [subject, incident] : m_latest) {
        if (incident.endedMs != 0 || incident.lastSeenMs == nowMs)
            continue;
        const bool isHeld
            = std::ranges::count(std::as_const(incident.holds), HoldEnd::StillHeld, &IncidentHold::ending) > 0;
        const bool isAbsent
            = m_seesLocks && std::abs(nowMs - std::max(incident.lastSeenMs, m_seesLocksSinceMs)) >= alertToleranceMs;
        if (isHeld && !isAbsent)
            continue;

        for (const IncidentHold& hold : std::as_const(incident.holds)) {
            if (hold.ending == HoldEnd::StillHeld)
                m_held.remove({ incident.database, hold.key });
        }
        endAlertIncident(incident, alertToleranceMs);
        hasClosed = true;
    }
    return hasClosed;
}

bool AlertIncidents::prune(qint64 ms, qsizetype most)
{
    const auto isOld
        = [ms](const RecordedIncident& incident) { return incident.endedMs != 0 && incident.endedMs < ms; };
    const qsizetype before = m_earlier.size() + qsizetype(m_latest.size());
    m_earlier.removeIf(isOld);
    std::erase_if(m_latest, [&isOld](const auto& entry) { return isOld(entry.second); });

    // Each lock group has one latest incident, and the number of groups has no limit.
    for (auto entry = m_latest.begin(); std::ssize(m_latest) > 2 * most && entry != m_latest.end();)
        entry = entry->second.endedMs != 0 ? m_latest.erase(entry) : std::next(entry);
    m_earlier.remove(0, std::max<qsizetype>(m_earlier.size() - most, 0));
    return m_earlier.size() + qsizetype(m_latest.size()) != before;
}

bool AlertIncidents::hasOpenIncidents() const
{
    return std::ranges::any_of(m_latest, [](const auto& entry) { return entry.second.endedMs == 0; });
}

QList<RecordedIncident> AlertIncidents::mergedWith(QList<RecordedIncident> ofProblems) const
{
    QList<RecordedIncident> own = m_earlier;
    for (const auto& [subject, incident] : m_latest)
        own.append(incident);
    own.removeIf([&ofProblems](const RecordedIncident& alerted) { return addToProblems(ofProblems, alerted); });

    ofProblems += own;
    std::ranges::stable_sort(ofProblems, {}, &RecordedIncident::startedMs);
    return ofProblems;
}

} // namespace lockscope
