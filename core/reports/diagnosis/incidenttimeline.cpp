// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/incidenttimeline.h"

#include "assessment/assessmenttext.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "families/model/ownerhints.h"
#include "recording/historytext.h"
#include "reports/auditwords.h"
#include "reports/diagnosis/pastincidents.h"

#include <QCoreApplication>
#include <QLocale>
#include <QSet>

#include <algorithm>
#include <ranges>

namespace lockscope {

namespace {

struct TimelineWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::IncidentTimeline)
};

constexpr int longestTimelineKey = 80;
constexpr int longestTimelineReason = 200;

using IncidentEvents = QList<IncidentEvent>;
/// The entries of one action, which belong to their incident.
using ActionEntries = QList<const AuditEntry*>;

bool isPartOfAction(const AuditEntry& entry, const AuditEntry& first)
{
    if (!entry.isAnnounced || !first.isAnnounced)
        return entry.batch != 0 && entry.batch == first.batch;

    // An announcement has no batch ID, and names each key once.
    return entry.action == first.action && entry.osUser == first.osUser && entry.host == first.host
        && entry.reason == first.reason && entry.key != first.key;
}

QList<ActionEntries> entriesByAction(const QList<AuditEntry>& entries)
{
    QList<ActionEntries> actions;
    for (const AuditEntry& entry : entries) {
        const auto action = std::find_if(actions.rbegin(), actions.rend(),
            [&entry](const ActionEntries& one) { return isPartOfAction(entry, *one.constFirst()); });
        if (action == actions.rend())
            actions.append(ActionEntries { &entry });
        else
            action->append(&entry);
    }
    return actions;
}

/// The number of locks for each outcome, in words. An incident has the entries of only some of its locks, so the
/// totals of the batch take precedence.
QMap<QString, qint64> outcomesOfAction(const ActionEntries& action)
{
    QMap<QString, qint64> counts;
    for (const auto& [outcome, count] : action.constFirst()->batchOutcomes)
        counts[auditOutcomeTitle(outcome)] += count;
    if (!counts.isEmpty())
        return counts;

    for (const AuditEntry* entry : action)
        ++counts[incidentOutcomeText(*entry)];
    return counts;
}

/// `mayLackLocks`: the incident has more locks than it names.
QString timelineActionText(const ActionEntries& action, bool mayLackLocks, bool namesClients)
{
    const AuditEntry& first = *action.constFirst();
    const QMap<QString, qint64> outcomes = outcomesOfAction(action);
    qint64 total = 0;
    QStringList results;
    for (auto outcome = outcomes.begin(); outcome != outcomes.end(); ++outcome) {
        total += outcome.value();
        results += outcomes.size() == 1
            ? outcome.key()
            : TimelineWords::tr("%1: %2").arg(outcome.key(), QLocale().toString(outcome.value()));
    }

    QString locks = displayText(first.key, longestTimelineKey);
    if (total > 1) {
        const bool isLowerBound = mayLackLocks && first.batchOutcomes.isEmpty();
        locks = isLowerBound ? TimelineWords::tr("at least %Ln locks", nullptr, pluralCount(total))
                             : TimelineWords::tr("%Ln locks", nullptr, pluralCount(total));
    }

    const QString title = auditActionTitle(first.action);
    const QString result = results.join(u", ");
    if (!namesClients)
        return TimelineWords::tr("%1 of %2 (%3).").arg(title, locks, result);

    const QString user = displayText(QString(first.osUser + u'@' + first.host).toUtf8());
    if (first.reason.isEmpty())
        return TimelineWords::tr("%1 of %2 by %3 (%4).").arg(title, locks, user, result);
    return TimelineWords::tr("%1 of %2 by %3 (%4). Reason: %5")
        .arg(title, locks, user, result, displayText(first.reason.toUtf8(), longestTimelineReason));
}

/// In a deadlock, the next holder often has the token with which it held the other lock.
QString timelineNextHolder(const RecordedIncident& incident, const QString& fingerprint, const TimelineNaming& naming)
{
    if (!naming.namesClients || fingerprint.isEmpty())
        return TimelineWords::tr("Another client");

    const auto known = std::ranges::find(incident.holds, fingerprint, &IncidentHold::fingerprint);
    const IncidentHold hold
        = known == incident.holds.end() ? IncidentHold { .key = {}, .fingerprint = fingerprint } : *known;
    const QString traced = !hold.client && naming.clientOfToken ? naming.clientOfToken(fingerprint) : QString();
    return traced.isEmpty() ? incidentHolderName(hold) : traced;
}

void addNextHolderEvent(
    IncidentEvents& events, const RecordedIncident& incident, ActionEntries action, const TimelineNaming& naming)
{
    action.removeIf([](const AuditEntry* entry) { return entry->aftermath.value_or(AuditAftermath()).afterMs < 0; });
    if (action.isEmpty())
        return;

    const AuditEntry& first = *action.constFirst();
    const AuditAftermath next = first.aftermath.value_or(AuditAftermath());
    const QString text = action.size() > 1
        ? TimelineWords::tr("Other clients acquired at least %Ln of these locks.", nullptr, int(action.size()))
        : TimelineWords::tr("%1 acquired %2.")
              .arg(timelineNextHolder(incident, next.nextFingerprint, naming),
                  displayText(first.key, longestTimelineKey));
    events.append({ std::max(first.atMs, first.outcomeAtMs) + next.afterMs, text });
}

void addActionEvents(IncidentEvents& events, const RecordedIncident& incident, const TimelineNaming& naming)
{
    const bool mayLackLocks = !omittedActionsText(incident).isEmpty();
    for (const QList<ActionEntries> actions = entriesByAction(incident.actions);
         const ActionEntries& action : actions) {
        events.append({ action.constFirst()->atMs, timelineActionText(action, mayLackLocks, naming.namesClients) });
        addNextHolderEvent(events, incident, action, naming);
    }
}

/// One event for each kind of ending. A force-release that is among the actions has its event already.
void addHoldEndEvents(IncidentEvents& events, const RecordedIncident& incident, bool namesClients)
{
    const auto actedOn
        = incident.actions | std::views::transform(&AuditEntry::key) | std::ranges::to<QSet<QByteArray>>();

    QMap<QString, QList<const IncidentHold*>> byEnding;
    for (const IncidentHold& hold : incident.holds) {
        if (hold.endedMs != 0 && (hold.ending != HoldEnd::Forced || !actedOn.contains(hold.key)))
            byEnding[namesClients ? incidentEndingText(incident, hold) : holdEndText(hold.ending)].append(&hold);
    }

    const bool isLowerBound = incident.holds.size() < incident.keyCount;
    for (auto ending = byEnding.cbegin(); ending != byEnding.cend(); ++ending) {
        const IncidentHold& last = *std::ranges::max(ending.value(), {}, &IncidentHold::endedMs);
        const int count = int(ending->size());
        QString locks = displayText(last.key, longestTimelineKey);
        if (count > 1) {
            locks = isLowerBound ? TimelineWords::tr("At least %Ln locks", nullptr, count)
                                 : TimelineWords::tr("%Ln locks", nullptr, count);
        }
        events.append({ last.endedMs, TimelineWords::tr("%1: %2").arg(locks, ending.key()) });
    }
}

/// In a deadlock, the other holder lives on after one lock has been released.
void addSignOfLifeEvent(IncidentEvents& events, const RecordedIncident& incident, bool namesClients)
{
    const auto alive = std::ranges::find_if(incident.holds,
        [&incident](const IncidentHold& hold) { return hold.endedMs == 0 || hold.endedMs > incident.aliveMs; });
    if (incident.aliveMs == 0 || alive == incident.holds.end())
        return;

    const QString name = namesClients ? incidentHolderName(*alive) : QString();
    events.append({ incident.aliveMs,
        TimelineWords::tr("%1 was still alive and kept %2.")
            .arg(name.isEmpty() ? TimelineWords::tr("The holder") : name,
                displayText(alive->key, longestTimelineKey)) });
}

void addAlertEvents(IncidentEvents& events, const Notice& alert, bool namesClients)
{
    const QString rule = displayText(alert.rule.toUtf8());
    const QString matched = TimelineWords::tr("The alert rule “%1” started to match.").arg(rule);
    if (alert.state == NoticeState::Pending) {
        events.append({ alert.changedMs, matched });
    } else if (alert.state == NoticeState::Resolved) {
        events.append({ alert.sinceMs, matched });
        events.append({ alert.changedMs, TimelineWords::tr("The alert “%1” was resolved.").arg(rule) });
    } else if (alert.state == NoticeState::CannotTell) {
        // `changedMs` belongs to the last state that was known.
        events.append({ alert.sinceMs, matched });
    } else if (alert.keyCount > 1) {
        const int locks = pluralCount(qint64(alert.keyCount));
        events.append(
            { alert.changedMs, TimelineWords::tr("The alert “%1” fired for %Ln locks.", nullptr, locks).arg(rule) });
    } else {
        events.append({ alert.changedMs, TimelineWords::tr("The alert “%1” fired.").arg(rule) });
    }

    if (!alert.silenced)
        return;
    const QString until = wallSecondText(alert.silenced->untilMs);
    events.append({ alert.silenced->madeMs,
        namesClients ? TimelineWords::tr("The alert was silenced until %1. Reason: %2")
                           .arg(until, displayText(alert.silenced->reason.toUtf8(), longestTimelineReason))
                     : TimelineWords::tr("The alert was silenced until %1.").arg(until) });
}

/// Nothing while the problem is current.
void addLastEvent(IncidentEvents& events, const ProblemListEntry& entry)
{
    if (entry.problem && entry.problem->isCurrent())
        return;

    const Resolution resolution = entry.problem ? entry.problem->resolution : entry.incident->resolution;
    if (entry.endedMs == 0 || resolution == Resolution::NotSeen) {
        events.append({ entry.incident ? entry.incident->lastSeenMs : entry.endedMs,
            TimelineWords::tr("The problem was last recorded.") });
    } else if (resolution == Resolution::HoldEnded) {
        events.append({ entry.endedMs, TimelineWords::tr("The incident ended.") });
    } else {
        events.append({ entry.endedMs, TimelineWords::tr("The incident ended: %1.").arg(resolutionText(resolution)) });
    }
}

void shortenTimeline(IncidentEvents& events)
{
    constexpr qsizetype keptAtStart = 5;
    if (events.size() <= mostIncidentEvents)
        return;

    const qsizetype omitted = events.size() - mostIncidentEvents + 1;
    events.remove(keptAtStart + 1, omitted - 1);
    events[keptAtStart].text
        = TimelineWords::tr("%Ln events are omitted. The Audit page lists every action.", nullptr, int(omitted));
}

} // namespace

QString incidentHolderName(const IncidentHold& hold, HolderNaming naming)
{
    if (hold.client) {
        const QString name = naming == HolderNaming::Full ? clientNameText(*hold.client)
                                                          : clientNameText(*hold.client, ClientDetail::Short);
        return hold.clientCertainty == TraceCertainty::Observed ? name : TimelineWords::tr("probably %1").arg(name);
    }
    if (const QString owner = ownerText(hold.owner); !owner.isEmpty())
        return displayText(owner.toUtf8());
    return hold.fingerprint.isEmpty() ? QString() : TimelineWords::tr("Client #%1").arg(hold.fingerprint);
}

QList<IncidentEvent> incidentTimeline(const ProblemListEntry& entry, const TimelineNaming& naming)
{
    const bool hasProblem = entry.problem || entry.incident;
    IncidentEvents events;
    if (hasProblem && entry.startedMs != 0)
        events.append({ entry.startedMs, TimelineWords::tr("The problem began at this time or earlier.") });
    for (const Notice& alert : entry.alerts)
        addAlertEvents(events, alert, naming.namesClients);

    if (entry.incident) {
        addSignOfLifeEvent(events, *entry.incident, naming.namesClients);
        addActionEvents(events, *entry.incident, naming);
        addHoldEndEvents(events, *entry.incident, naming.namesClients);
    }
    if (hasProblem)
        addLastEvent(events, entry);

    std::ranges::stable_sort(events, {}, &IncidentEvent::atMs);
    shortenTimeline(events);
    return events;
}

} // namespace lockscope
