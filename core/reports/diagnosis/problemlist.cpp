// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/problemlist.h"

#include "assessment/results/groupresults.h"
#include "families/lockrole.h"
#include "problems/incidentset.h"
#include "problems/incidentstate.h"
#include "problems/incidentvalues.h"

#include <algorithm>
#include <limits>
#include <tuple>

namespace lockscope {

namespace {

/// Incidents use the time of the server's event, and alerts the time of the next evaluation.
constexpr qint64 alertDelayMs = 5000;

/// An incident that has ended is not that of a hold which is stuck now.
bool mayBeIncidentOf(const RecordedIncident& incident, const Problem& problem)
{
    return !incident.isAlertOnly && (incident.endedMs == 0 || !problem.isAboutCurrentHolds());
}

/// The log of the watch also knows the incidents that no recording has.
QList<RecordedIncident> withSettledIncidents(QList<RecordedIncident> incidents, const ProblemReport& report)
{
    IncidentSet all(merging::listed, std::move(incidents));
    for (const Problem& problem : report.settled)
        all.merge(problem.remembered ? incidentOfRemembered(problem) : endedIncidentOf(problem, report.servers));
    return all.incidents();
}

/// A report regroups ended holds by their group and their ending, so that one of its problems can span several
/// incidents, or only a part of one. Beside those incidents, its locks would be listed twice.
bool isRegroupedFromIncidents(const Problem& problem, const QList<RecordedIncident>& incidents)
{
    if (problem.isCurrent() || !isKindOfStuckHolds(problem.kind))
        return false;

    const ProblemIdentity identity = identityOfProblem(problem);
    qsizetype matches = 0;
    bool isPart = false;
    for (const RecordedIncident& incident : incidents) {
        if (incident.isAlertOnly || incident.endedMs == 0 || !isSameProblem(identityOfIncident(incident), identity))
            continue;
        ++matches;
        isPart = isPart || incident.keyCount > std::max<qint64>(problem.keys.size(), problem.keyCount);
    }
    return matches > 1 || isPart;
}

bool isLockOfEntry(const NoticedLock& lock, const ProblemListEntry& entry)
{
    return (entry.problem && lock.database == entry.problem->database && entry.problem->keys.contains(lock.key))
        || (entry.incident && lock.database == entry.incident->database && entry.incident->keys.contains(lock.key));
}

/// An incident and an alert each name only some of their locks, and the two samples may have none in common.
bool isAlertOfUnnamedLocks(const Notice& alert, const RecordedIncident& incident)
{
    if (incident.keyCount <= incident.keys.size() || !incident.alerts.contains(alert.rule))
        return false;

    const NoticedLock& first = alert.locks.constFirst();
    const QByteArray group = groupPatternOf(first.key);
    const auto isOfGroup = [&group](const QByteArray& key) { return groupPatternOf(key) == group; };
    return first.database == incident.database && std::ranges::any_of(incident.keys, isOfGroup);
}

bool isAlertOfEntry(const Notice& alert, const ProblemListEntry& entry)
{
    const bool isResolved = alert.state == NoticeState::Resolved;
    // An alert can fire, and be resolved, well after its incident has ended.
    if ((entry.endedMs != 0 && !entry.problem && alert.sinceMs > entry.endedMs + alertDelayMs)
        || (isResolved && alert.changedMs < entry.startedMs))
        return false;
    const bool isOfFailingServer = entry.problem
        ? entry.problem->rule == Rule::WritesRefused
        : entry.incident && entry.incident->rule == ruleName(Rule::WritesRefused);
    if (alert.locks.isEmpty())
        return isOfFailingServer && alert.rule == u"failing";
    if (isResolved && entry.incident && isAlertOfUnnamedLocks(alert, *entry.incident))
        return true;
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

/// An entry shows the state of its first alert, and offers to silence it. The next one then takes its place.
bool isMorePressingAlert(const Notice& one, const Notice& other)
{
    const auto rank = [](const Notice& alert) {
        return std::tuple(hasFiredAndLasts(alert), alert.state != NoticeState::Resolved, !alert.silenced);
    };
    return rank(one) > rank(other);
}

void addAlertsToEntries(QList<ProblemListEntry>& entries, const QList<Notice>& alerts)
{
    for (const Notice& alert : alerts) {
        const bool isResolved = alert.state == NoticeState::Resolved;
        // The alert's text describes its first lock, so the entries of that lock are preferred. Among them, one that
        // lasts comes first, and then the one that began last.
        auto owner = entries.end();
        const auto claim = [&alert](const ProblemListEntry& entry) {
            return std::pair(isLockOfEntry(alert.locks.value(0), entry),
                entry.endedMs == 0 || entry.problem ? std::numeric_limits<qint64>::max() : entry.startedMs);
        };
        for (auto entry = entries.begin(); entry != entries.end(); ++entry) {
            if (isAlertOfEntry(alert, *entry) && (owner == entries.end() || claim(*entry) > claim(*owner)))
                owner = entry;
        }
        if (owner == entries.end())
            entries.append(
                { .alerts = { alert }, .startedMs = alert.sinceMs, .endedMs = isResolved ? alert.changedMs : 0 });
        else
            owner->alerts.append(alert);
    }
    for (ProblemListEntry& entry : entries)
        std::stable_sort(entry.alerts.begin(), entry.alerts.end(), isMorePressingAlert);
}

} // namespace

QList<ProblemListEntry> problemList(
    const ProblemReport& report, const QList<RecordedIncident>& incidents, const QList<Notice>& alerts)
{
    const QList<RecordedIncident> all = withSettledIncidents(incidents, report);
    QList<ProblemListEntry> entries;
    for (const Problem& problem : report.problems) {
        if (problem.severity != TraceSeverity::Info && !isRegroupedFromIncidents(problem, all))
            entries.append({ .problem = problem, .startedMs = problem.startedAtMs, .endedMs = problem.endedAtMs });
    }
    const qsizetype problems = entries.size();
    QList<ProblemIdentity> identities;
    for (const ProblemListEntry& entry : std::as_const(entries))
        identities.append(entry.problem ? identityOfProblem(*entry.problem) : ProblemIdentity());
    for (const RecordedIncident& incident : all) {
        const ProblemIdentity identity = problems == 0 ? ProblemIdentity() : identityOfIncident(incident);
        bool isListed = false;
        for (qsizetype i = 0; i < problems; ++i) {
            ProblemListEntry& entry = entries[i];
            if (entry.incident || !entry.problem || !mayBeIncidentOf(incident, *entry.problem)
                || !isSameProblem(identity, identities.at(i)))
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
