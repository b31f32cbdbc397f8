// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/timeline/timeline.h"

#include "assessment/results/sameproblem.h"
#include "assessment/results/urgency.h"
#include "families/lockrole.h"
#include "problems/announcedhistory.h"
#include "problems/incidentproblems.h"
#include "problems/incidentstate.h"

#include <QHash>

#include <algorithm>
#include <cstdlib>
#include <tuple>
#include <utility>

namespace lockscope {

namespace {

/// After a longer pause, the same thing is a new event.
constexpr qint64 longestRepetitionPauseMs = 3'600'000;
/// An announcement follows its audit entry, and an audit entry precedes its trace, within this time.
constexpr qint64 actionEchoMs = 30'000;
constexpr qsizetype mostListedAnnouncements = 1000;

QByteArray timelineIdOf(const QByteArray& kind, qint32 database, const QByteArray& subject)
{
    return kind + ' ' + QByteArray::number(database) + ' ' + subject;
}

/// Of a problem or an incident. `group` is that of its first key.
struct FindingSubject {
    ProblemKind kind = ProblemKind::Blocking;
    qint32 database = 0;
    QByteArray group {};
};

FindingSubject subjectOfFinding(const ProblemListEntry& finding)
{
    const auto of = [](const auto& part) {
        return FindingSubject { part.kind, part.database,
            part.keys.isEmpty() ? QByteArray() : groupPatternOf(part.keys.constFirst()) };
    };
    return finding.problem ? of(*finding.problem) : finding.incident ? of(*finding.incident) : FindingSubject();
}

AnswerRank rankOfFinding(const ProblemListEntry& finding)
{
    if (!finding.problem && (!finding.incident || finding.incident->isAlertOnly)) {
        const Notice alert = finding.alerts.value(0);
        const bool isMuted = alert.silenced || alert.severity == AlertSeverity::Info
            || (!finding.alerts.isEmpty() && alert.state == NoticeState::Pending);
        return isMuted ? AnswerRank::Lead : AnswerRank::Warning;
    }
    const Urgency urgency = finding.problem ? urgencyOf(*finding.problem) : urgencyOf(*finding.incident);
    return urgency == Urgency::Blocking ? AnswerRank::Blocking
        : urgency == Urgency::Warning   ? AnswerRank::Warning
                                        : AnswerRank::Lead;
}

TimelineEntry entryOfFinding(const ProblemListEntry& finding, qint64 nowMs)
{
    TimelineEntry entry { .atMs = finding.startedMs, .endedMs = finding.endedMs, .rank = rankOfFinding(finding) };
    const bool isStored = !finding.problem && finding.incident;
    if (isStored && entry.endedMs == 0 && stateOfIncident(*finding.incident, nowMs) != ProblemState::Current)
        entry.endedMs = finding.incident->lastSeenMs;
    if (entry.atMs == 0)
        entry.atMs = entry.endedMs != 0 ? entry.endedMs : nowMs;

    if (finding.problem || finding.incident) {
        const FindingSubject subject = subjectOfFinding(finding);
        const LossCause loss = finding.problem ? finding.problem->values.loss : finding.incident->loss;
        const bool isAlert = isStored && finding.incident->isAlertOnly;
        const QByteArray kind = QByteArray::number(int(subject.kind)) + '.' + QByteArray::number(int(loss));
        entry.id = timelineIdOf(QByteArray(isAlert ? "alerted " : "problem ") + kind, subject.database, subject.group);
    } else {
        const Notice alert = finding.alerts.value(0);
        const NoticedLock lock = alert.locks.value(0);
        entry.id = timelineIdOf("alert " + alert.rule.toUtf8(), lock.database, lock.key);
    }
    entry.finding = std::make_shared<const ProblemListEntry>(finding);
    return entry;
}

void addServerEntries(QList<TimelineEntry>& entries, const TimelineSources& sources)
{
    const QList<ServerEvent>& recorded = sources.past.recorded.events;
    QList<ServerEvent> events = sources.notes.server().events(sources.nowMs);
    if (!recorded.isEmpty())
        events.removeIf([](const ServerEvent& event) { return event.kind == ServerEvent::Kind::Connected; });

    for (const QList<ServerEvent> all = recorded + events; const ServerEvent& event : all) {
        entries.append({ .id = timelineIdOf("server", int(event.kind), event.node.toUtf8()),
            .atMs = event.fromMs,
            .endedMs = event.untilMs,
            .rank = AnswerRank::Unknown,
            .server = std::make_shared<const ServerEvent>(event) });
    }
}

/// The alert about an unreachable server says what the entry of its outage says. Returns whether there is one.
bool joinAlertToOutage(QList<TimelineEntry>& entries, const TimelineEntry& alert)
{
    const ProblemListEntry& finding = *alert.finding;
    if (finding.problem || finding.incident || finding.alerts.value(0).rule != u"blind")
        return false;

    for (TimelineEntry& entry : entries) {
        const bool overlaps
            = (entry.isCurrent() || entry.endedMs >= alert.atMs) && (alert.isCurrent() || entry.atMs <= alert.endedMs);
        if (entry.server && !entry.isConnected() && !entry.finding && overlaps) {
            entry.finding = alert.finding;
            return true;
        }
    }
    return false;
}

/// A recorder and a diagnosis store the guess about a healthy holder. Only an alert for it is an event.
QList<RecordedIncident> withoutStandbys(QList<RecordedIncident> incidents)
{
    const auto isUnalerted
        = [](const RecordedIncident& incident) { return isOnlyOfStandbys(incident) && incident.alerts.isEmpty(); };
    incidents.removeIf(isUnalerted);
    for (RecordedIncident& incident : incidents)
        incident.isAlertOnly = incident.isAlertOnly || isOnlyOfStandbys(incident);
    return incidents;
}

void addFindingEntries(QList<TimelineEntry>& entries, const TimelineSources& sources)
{
    const QList<ProblemListEntry> findings
        = problemList(sources.report, withoutStandbys(sources.past.incidents), sources.alerts);
    for (const ProblemListEntry& finding : findings) {
        if (finding.lead)
            continue;
        if (const TimelineEntry entry = entryOfFinding(finding, sources.nowMs); !joinAlertToOutage(entries, entry))
            entries += entry;
    }
}

/// Whether a problem already says that the holds of the group outlasted their TTL throughout this period.
bool hasShortLeaseEntry(const QList<TimelineEntry>& entries, const LockPlace& group, qint64 fromMs, qint64 untilMs)
{
    return std::ranges::any_of(entries, [&](const TimelineEntry& entry) {
        const FindingSubject subject = entry.finding ? subjectOfFinding(*entry.finding) : FindingSubject();
        const bool coversPeriod
            = entry.atMs <= fromMs + problemGraceMs && (entry.isCurrent() || entry.endedMs >= untilMs - problemGraceMs);
        return subject.kind == ProblemKind::LeaseTooShort && LockPlace(subject.database, subject.group) == group
            && coversPeriod;
    });
}

/// Whether a lead has become a problem, or only repeats how a problem ended.
bool isLeadPartOfProblem(const NotedLead& lead, const QList<TimelineEntry>& entries)
{
    const bool isOfExpiries = lead.group.lead.cause == LeadCause::Expiries;
    if (isOfExpiries && hasShortLeaseEntry(entries, { lead.group.database, lead.group.glob }, lead.atMs, lead.atMs))
        return true;
    if (lead.isListed && !(isOfExpiries && lead.expiries() == 1))
        return false;

    const qint64 lastMs = lead.isEvent ? lead.atMs : lead.listedUntilMs;
    return std::ranges::any_of(entries, [&](const TimelineEntry& entry) {
        const bool coversIt
            = entry.atMs <= lastMs + problemGraceMs && (entry.isCurrent() || entry.endedMs >= lastMs - 2000);
        if (!coversIt || !entry.finding || (!entry.finding->problem && !entry.finding->incident))
            return false;

        const ProblemListEntry& finding = *entry.finding;
        if (!finding.problem && finding.incident->isAlertOnly)
            return false;
        const FindingSubject subject = subjectOfFinding(finding);
        const QByteArrayList& keys = finding.problem ? finding.problem->keys : finding.incident->keys;
        const bool isOfItsHold = keys.contains(lead.group.keys.value(0)) && !entry.isCurrent();
        const bool isOfItsGroup = subject.group == lead.group.glob;
        const bool mayBeAnotherHold = lead.isEvent && isKindOfStuckHolds(subject.kind);
        return subject.database == lead.group.database && (mayBeAnotherHold ? isOfItsHold : isOfItsGroup);
    });
}

void addLeadEntries(QList<TimelineEntry>& entries, const TimelineNotes& notes)
{
    QList<TimelineEntry> leads;
    for (const NotedLead& lead : notes.leads()) {
        if (isLeadPartOfProblem(lead, entries))
            continue;

        QByteArray kind = "lead " + QByteArray::number(lead.isEvent ? int(lead.group.lead.cause) : -1);
        // The notes have already joined the expiries of a series.
        if (lead.group.lead.cause == LeadCause::Expiries)
            kind += '.' + QByteArray::number(lead.listedFromMs);
        TimelineEntry entry { .id = timelineIdOf(kind, lead.group.database, lead.group.glob), .atMs = lead.atMs };
        if (lead.isEvent || !lead.isListed)
            entry.endedMs = lead.isEvent ? lead.atMs : lead.listedUntilMs;
        if (lead.isListed)
            entry.finding = std::make_shared<const ProblemListEntry>(ProblemListEntry { .lead = lead.group });
        entry.lead = std::make_shared<const NotedLead>(lead);
        leads += entry;
    }
    entries += leads;
}

void addSlowdownEntries(QList<TimelineEntry>& entries, const TimelineSources& sources)
{
    const QList<NotedSlowdown>& watched = sources.notes.slowdowns();
    QList<NotedSlowdown> all = watched;
    for (const NotedSlowdown& stored : sources.past.recorded.slowdowns) {
        NotedSlowdown recorded = stored;
        Slowdown& slowdown = recorded.slowdown;
        slowdown.mayHaveEndedLater = std::exchange(slowdown.isOngoing, false) || slowdown.mayHaveEndedLater;
        if (std::ranges::none_of(watched, [&recorded](const NotedSlowdown& known) { return known.overlaps(recorded); }))
            all += recorded;
    }

    for (const NotedSlowdown& noted : std::as_const(all)) {
        const Slowdown& slowdown = noted.slowdown;
        if (hasShortLeaseEntry(entries, noted.group.place, slowdown.fromMs, slowdown.untilMs))
            continue;

        const bool isCurrent = noted.isCurrentAt(sources.nowMs);
        entries.append({ .id = timelineIdOf("slowdown", noted.group.place.first, noted.group.place.second),
            .atMs = slowdown.fromMs,
            .endedMs = isCurrent ? 0 : slowdown.untilMs,
            .rank = AnswerRank::Slowdown,
            .slowdown = std::make_shared<const NotedSlowdown>(noted) });
    }
}

/// The answer line links to the timeline for its further entries, so each of them must be here.
void addAnswerEntries(QList<TimelineEntry>& entries, const QList<AnswerEntry>& answers)
{
    for (const AnswerEntry& answer : answers) {
        const auto isItsSlowdown = [&answer](const TimelineEntry& entry) {
            return entry.slowdown && entry.isCurrent() && entry.slowdown->group.place == answer.row.place;
        };
        const auto isItsLead = [&answer](const TimelineEntry& entry) {
            return entry.lead && entry.isCurrent() && entry.lead->group.glob == answer.row.place.second;
        };
        const bool isAboutSlowHolds = answer.rank == AnswerRank::SlowHolds || answer.rank == AnswerRank::Slowdown;
        if (answer.note.sinceMs == 0 || (isAboutSlowHolds && std::ranges::any_of(std::as_const(entries), isItsSlowdown))
            || (answer.rank == AnswerRank::Quiet && std::ranges::any_of(std::as_const(entries), isItsLead)))
            continue;

        // The lead about a job that has stopped lapses after a while, and the note then continues it.
        entries.removeIf([&answer](const TimelineEntry& entry) {
            return answer.rank == AnswerRank::Quiet && entry.lead && entry.lead->group.lead.cause == LeadCause::Overdue
                && entry.lead->group.glob == answer.row.place.second && entry.endedMs >= answer.note.sinceMs;
        });
        entries.append({ .id = "note " + answer.row.id,
            .atMs = answer.note.sinceMs,
            .rank = answer.rank,
            .note = std::make_shared<const AnswerEntry>(answer) });
    }
}

/// The audit log, and those announcements that neither it nor an earlier announcement has.
QList<AuditEntry> actionsOfTimeline(const TimelineSources& sources)
{
    QList<AuditEntry> actions = sources.past.actions;
    QSet<QString> announced;
    const QList<Announcement> all = sources.past.announcements + sources.notes.announcements();
    const QList<Announcement> latest = all.last(std::min(all.size(), mostListedAnnouncements));
    for (const Announcement& one : latest) {
        if (one.locks.isEmpty() || announced.contains(one.id))
            continue;
        announced += one.id;

        AuditEntry action = announcedActionsOn({ one }, one.database, one.locks.constFirst().key).value(0);
        action.batchOutcomes = { { action.outcome, qint64(one.locks.size()) } };
        const auto isAudited = [&action](const AuditEntry& entry) {
            const bool isOfItsLocks = entry.key == action.key || (entry.batch != 0 && entry.reason == action.reason);
            return std::abs(entry.atMs - action.atMs) <= actionEchoMs && entry.action == action.action && isOfItsLocks;
        };
        if (std::ranges::none_of(sources.past.actions, isAudited))
            actions += action;
    }
    return actions;
}

/// The entry of a trace says only who traced what, so nothing else tells two traces apart.
QByteArray timelineIdOfAction(const AuditEntry& action)
{
    QStringList what { action.action, action.osUser };
    if (action.action != QLatin1StringView(auditaction::trace))
        what << action.outcome << action.reason << QString::number(action.batch);
    return timelineIdOf("action " + what.join(u'\n').toUtf8(), action.key.isEmpty() ? 0 : action.database, action.key);
}

void addOperatorEntries(QList<TimelineEntry>& entries, const TimelineSources& sources)
{
    const QList<NotedDiagnosis>& diagnoses = sources.notes.diagnoses();
    for (const NotedDiagnosis& diagnosis : diagnoses) {
        entries.append({ .id = "diagnosis " + (diagnosis.problems + diagnosis.leads).join(u'\n').toUtf8(),
            .atMs = diagnosis.fromMs,
            .endedMs = diagnosis.untilMs,
            .diagnosis = std::make_shared<const NotedDiagnosis>(diagnosis) });
    }

    for (const QList<AuditEntry> actions = actionsOfTimeline(sources); const AuditEntry& action : actions) {
        const auto isItsResult = [&action](const NotedDiagnosis& diagnosis) {
            return action.atMs >= diagnosis.fromMs - 1000 && action.atMs <= diagnosis.untilMs;
        };
        const bool isTraceOfAll = action.action == QLatin1StringView(auditaction::trace) && action.key.isEmpty();
        if (isTraceOfAll && std::ranges::any_of(diagnoses, isItsResult))
            continue;

        entries.append({ .id = timelineIdOfAction(action),
            .atMs = action.atMs,
            .endedMs = action.atMs,
            .action = std::make_shared<const AuditEntry>(action) });
    }
}

/// An entry can be dated before a visit, and yet have appeared only after it.
bool isNewSinceVisit(const TimelineEntry& entry, const TimelineVisit& visit)
{
    const bool lastedBeyondVisit = entry.isCurrent() || entry.endedMs > visit.atMs;
    return !entry.isConnected()
        && (entry.atMs > visit.atMs || (lastedBeyondVisit && !visit.current.contains(entry.id)));
}

/// An incident that continues after a failover is stored again, with its original start.
bool isEarlierPartOf(const TimelineEntry& part, const TimelineEntry& whole)
{
    const bool areStored = part.finding && whole.finding && part.finding->incident && whole.finding->incident;
    return areStored && part.atMs == whole.atMs && part.finding->incident->keys == whole.finding->incident->keys;
}

/// `entries` are in their final order.
QList<TimelineEntry> withFoldedRepetitions(const QList<TimelineEntry>& entries, const QSet<QByteArray>& unfolded)
{
    QList<TimelineEntry> folded;
    QHash<QByteArray, qsizetype> places;
    for (const TimelineEntry& entry : entries) {
        if (const auto place = places.constFind(entry.id); place != places.cend()) {
            TimelineEntry& later = folded[*place];
            if (isEarlierPartOf(entry, later))
                continue;
            if ((later.count > 1 ? later.firstMs : later.atMs) - entry.endedMs <= longestRepetitionPauseMs) {
                ++later.count;
                later.firstMs = entry.atMs;
                later.isNew = later.isNew || entry.isNew;
                continue;
            }
        }
        if (!entry.isCurrent() && !unfolded.contains(entry.id))
            places.insert(entry.id, folded.size());
        folded += entry;
    }
    return folded;
}

} // namespace

TimelineVisit TimelineVisit::of(const QList<TimelineEntry>& entries, qint64 nowMs)
{
    TimelineVisit visit { nowMs };
    for (const TimelineEntry& entry : entries) {
        if (entry.isCurrent())
            visit.current += entry.id;
    }
    return visit;
}

QList<TimelineEntry> buildTimeline(const TimelineSources& sources)
{
    QList<TimelineEntry> entries;
    addServerEntries(entries, sources);
    addFindingEntries(entries, sources);
    addLeadEntries(entries, sources.notes);
    addSlowdownEntries(entries, sources);
    addAnswerEntries(entries, sources.answers);
    if (!sources.omitsOperators)
        addOperatorEntries(entries, sources);

    for (TimelineEntry& entry : entries)
        entry.isNew = isNewSinceVisit(entry, sources.visit);
    const auto orderOf = [](const TimelineEntry& entry) {
        return std::tuple(entry.isCurrent(), entry.isCurrent() ? qint64(entry.rank) : entry.atMs, entry.endedMs);
    };
    std::stable_sort(entries.begin(), entries.end(),
        [&orderOf](const TimelineEntry& one, const TimelineEntry& other) { return orderOf(one) > orderOf(other); });
    return withFoldedRepetitions(entries, sources.unfolded);
}

} // namespace lockscope
