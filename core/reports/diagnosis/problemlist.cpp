// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/problemlist.h"

#include "assessment/results/groupresults.h"

#include <algorithm>
#include <limits>

namespace lockscope {

namespace {

/// Incidents use the time of the server's event, and alerts the time of the next evaluation.
constexpr qint64 alertDelayMs = 5000;

bool isIncidentOfProblem(const RecordedIncident& incident, const Problem& problem)
{
    const auto isShared = [&incident](const QByteArray& key) { return incident.keys.contains(key); };
    if (incident.database != problem.database
        || (problem.keys.isEmpty() ? incident.kind != problem.kind : std::ranges::none_of(problem.keys, isShared)))
        return false;
    if (problem.remembered)
        return problem.remembered->startedMs == incident.startedMs;
    // A trace's finding outlasts the incident that recorded it.
    return incident.endedMs == 0
        || (problem.locks.empty() && incident.kind == problem.kind && incident.endedMs >= problem.startedAtMs);
}

bool isLockOfEntry(const NoticedLock& lock, const ProblemListEntry& entry)
{
    return (entry.problem && lock.database == entry.problem->database && entry.problem->keys.contains(lock.key))
        || (entry.incident && lock.database == entry.incident->database && entry.incident->keys.contains(lock.key));
}

bool isAlertOfEntry(const Notice& alert, const ProblemListEntry& entry)
{
    const bool isResolved = alert.state == NoticeState::Resolved;
    // An alert can fire, and be resolved, well after its incident has ended.
    if ((entry.endedMs != 0 && !entry.problem && alert.sinceMs > entry.endedMs + alertDelayMs)
        || (isResolved && alert.changedMs < entry.startedMs))
        return false;
    return std::ranges::any_of(alert.locks, [&entry](const NoticedLock& lock) { return isLockOfEntry(lock, entry); });
}

bool hasFiredAndLasts(const Notice& alert)
{
    return alert.state != NoticeState::Resolved && alert.state != NoticeState::Pending;
}

bool isOpenEntry(const ProblemListEntry& entry)
{
    return entry.endedMs == 0 || std::ranges::any_of(entry.alerts, hasFiredAndLasts);
}

void addAlertsToEntries(QList<ProblemListEntry>& entries, const QList<Notice>& alerts)
{
    for (const Notice& alert : alerts) {
        const bool isResolved = alert.state == NoticeState::Resolved;
        // Only an entry's first alert can be silenced, so each further one that has fired is an entry of its own.
        // The alert's text describes its first lock, so the entries of that lock are preferred. Among them, one that
        // lasts comes first, and then the one that began last.
        auto owner = entries.end();
        const auto claim = [&alert](const ProblemListEntry& entry) {
            return std::pair(isLockOfEntry(alert.locks.constFirst(), entry),
                entry.endedMs == 0 || entry.problem ? std::numeric_limits<qint64>::max() : entry.startedMs);
        };
        for (auto entry = entries.begin(); entry != entries.end(); ++entry) {
            if (isAlertOfEntry(alert, *entry)
                && (!hasFiredAndLasts(alert) || entry->alerts.isEmpty()
                    || !hasFiredAndLasts(entry->alerts.constFirst()))
                && (owner == entries.end() || claim(*entry) > claim(*owner)))
                owner = entry;
        }
        if (owner == entries.end())
            entries.append(
                { .alerts = { alert }, .startedMs = alert.sinceMs, .endedMs = isResolved ? alert.changedMs : 0 });
        else
            owner->alerts.insert(isResolved || std::ranges::any_of(std::as_const(owner->alerts), hasFiredAndLasts)
                    ? owner->alerts.size()
                    : 0,
                alert);
    }
}

} // namespace

QList<ProblemListEntry> problemList(
    const ProblemReport& report, const QList<RecordedIncident>& incidents, const QList<Notice>& alerts)
{
    QList<ProblemListEntry> entries;
    for (const Problem& problem : report.problems) {
        if (problem.severity != TraceSeverity::Info)
            entries.append({ .problem = problem, .startedMs = problem.startedAtMs, .endedMs = problem.endedAtMs });
    }
    const qsizetype problems = entries.size();
    for (const RecordedIncident& incident : incidents) {
        bool isListed = false;
        for (qsizetype i = 0; i < problems; ++i) {
            ProblemListEntry& entry = entries[i];
            if (entry.incident || !entry.problem || !isIncidentOfProblem(incident, *entry.problem))
                continue;
            entry.incident = incident;
            entry.startedMs = incident.startedMs;
            isListed = true;
        }
        if (!isListed)
            entries.append({ .incident = incident, .startedMs = incident.startedMs, .endedMs = incident.endedMs });
    }
    addAlertsToEntries(entries, alerts);
    for (const QList<GroupSummary> leads = leadsOf(report, report.groups.size()); const GroupSummary& lead : leads)
        entries.append({ .lead = lead });
    std::stable_sort(entries.begin() + problems, entries.end(), [](const auto& one, const auto& other) {
        return std::pair(isOpenEntry(one), one.startedMs) > std::pair(isOpenEntry(other), other.startedMs);
    });
    return entries;
}

} // namespace lockscope
