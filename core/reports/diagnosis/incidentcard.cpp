// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/incidentcard.h"

#include "assessment/assessmenttext.h"
#include "assessment/card/cardevidence.h"
#include "assessment/card/groupsubject.h"
#include "assessment/closedhosts.h"
#include "assessment/problemtext.h"
#include "assessment/results/sameproblem.h"
#include "assessment/storytext.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "problems/incidentproblems.h"
#include "problems/incidentstate.h"
#include "recording/historytext.h"
#include "reports/diagnosis/incidenttimeline.h"

#include <QCoreApplication>
#include <QSet>

namespace lockscope {

namespace {

struct IncidentWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::IncidentCard)
};

constexpr qsizetype mostHoldsOnIncidentCard = 5;
constexpr int longestIncidentCardKey = 80;

QString incidentLowerBound(const QString& text) { return QStringLiteral("\u2265 ") + text; }

ProblemState stateOfEntry(const ProblemListEntry& entry, qint64 nowMs)
{
    if (entry.problem)
        return entry.problem->state();
    if (entry.incident)
        return stateOfIncident(*entry.incident, nowMs);
    return entry.endedMs == 0 ? ProblemState::Current : ProblemState::Ended;
}

QString endedStateText(const ProblemListEntry& entry)
{
    // The stored incident also knows of force-releases.
    HoldEnd ending = entry.problem ? entry.problem->ending : HoldEnd::Unknown;
    if (entry.incident && entry.incident->endedMs != 0)
        ending = entry.incident->ending;

    if (ending == HoldEnd::Unknown || ending == HoldEnd::StillHeld)
        return IncidentWords::tr("Ended");
    return IncidentWords::tr("Ended: %1").arg(holdEndText(ending));
}

/// Empty for an alert that is resolved.
QString alertStateText(const Notice& alert, ProblemState problem)
{
    if (alert.state == NoticeState::Resolved)
        return {};
    if (alert.state == NoticeState::CannotTell)
        return IncidentWords::tr("alert state unknown");
    if (alert.silenced)
        return IncidentWords::tr("silenced");

    // An alert resolves some time after its problem has ended.
    if (problem != ProblemState::Current)
        return alert.state == NoticeState::Pending ? QString() : IncidentWords::tr("alert not yet resolved");
    return alert.state == NoticeState::Pending ? IncidentWords::tr("alert pending") : IncidentWords::tr("alert firing");
}

QString entryStateText(const ProblemListEntry& entry, ProblemState state)
{
    return state == ProblemState::Current ? IncidentWords::tr("Ongoing")
        : state == ProblemState::Ended    ? endedStateText(entry)
                                          : IncidentWords::tr("Not seen again");
}

/// A problem began no later than its start.
QString entryDurationText(const ProblemListEntry& entry, ProblemState state, qint64 nowMs)
{
    qint64 endMs = entry.endedMs != 0 ? entry.endedMs : nowMs;
    if (entry.endedMs == 0 && entry.incident && (!entry.problem || state != ProblemState::Current))
        endMs = entry.incident->lastSeenMs;

    const Milliseconds length(endMs - entry.startedMs);
    const bool isKnown = entry.startedMs != 0 && length >= std::chrono::seconds(1);
    return isKnown ? incidentLowerBound(wholeSecondsText(length)) : QString();
}

/// The alert's locks as a problem, for their names.
Problem locksOfAlert(const Notice& alert)
{
    Problem named;
    for (const NoticedLock& lock : alert.locks)
        named.keys += lock.key;
    named.keyCount = qint64(alert.keyCount);
    return named;
}

QString incidentLocksText(const Problem& problem)
{
    const QString group = recurringGroupText(problem.kind, problem.keys);
    return group.isEmpty() ? problemSubject(problem) : group;
}

void nameProblem(IncidentRow& row, ProblemKind kind, Urgency urgency, bool isStopEarly)
{
    static constexpr std::array tones { CardTone::Muted, CardTone::Muted, CardTone::Warning, CardTone::Critical };
    row.verdict = urgency == Urgency::WorthChecking ? urgencyText(urgency) : problemTitle(kind, urgency, isStopEarly);
    row.tone = tones.at(size_t(urgency));
}

/// A problem that has ended blocks nobody, but its incident knows whether it did.
Urgency urgencyOfListed(const Problem& problem, const std::optional<RecordedIncident>& stored)
{
    const RecordedIncident* incident = stored ? &*stored : problem.remembered.get();
    const bool hasBlocked = problem.hasEnded() && incident && urgencyOf(*incident) == Urgency::Blocking;
    return hasBlocked ? Urgency::Blocking : urgencyOf(problem);
}

void nameAlert(IncidentRow& row, const Notice& alert)
{
    const bool isCritical = alert.severity == AlertSeverity::Critical;
    row.verdict = isCritical ? IncidentWords::tr("Critical alert") : IncidentWords::tr("Alert");
    row.tone = isCritical                       ? CardTone::Critical
        : alert.severity == AlertSeverity::Info ? CardTone::Plain
                                                : CardTone::Warning;
    if (alert.silenced || alert.state == NoticeState::Pending)
        row.tone = CardTone::Muted;
}

CardValue storedHolderValue(const RecordedIncident& incident, Disclosure disclosure)
{
    QSet<QString> names;
    for (const IncidentHold& hold : incident.holds)
        names += hold.client || !hold.owner.isEmpty() ? incidentHolderName(hold) : QString();
    const bool hasUnknown = names.remove(QString());

    if (names.isEmpty())
        return { IncidentWords::tr("unknown"), ValueCertainty::Unknown };
    if (names.size() == 1 && !hasUnknown)
        return { disclosure == Disclosure::Nothing ? IncidentWords::tr("hidden") : *names.cbegin() };

    const QString count = IncidentWords::tr("%n holders", nullptr, pluralCount(names.size()));
    if (hasUnknown || incident.holds.size() < incident.keyCount)
        return { incidentLowerBound(count), ValueCertainty::AtLeast };
    return { count };
}

CardValue storedWaitersValue(const RecordedIncident& incident)
{
    const QString count = QString::number(incident.waiters);
    if (incident.waiters > 0 && incident.isWaiterCountExact)
        return { count };
    if (incident.waiters > 0)
        return { incidentLowerBound(count), ValueCertainty::AtLeast };
    if (incident.wasContended)
        return { IncidentWords::tr("probably at least 1"), ValueCertainty::Estimated };
    if (incident.waiters == 0)
        return { IncidentWords::tr("none seen"), ValueCertainty::AtLeast };
    return { IncidentWords::tr("unknown"), ValueCertainty::Unknown };
}

void addStoredFacts(LockCard& card, const RecordedIncident& incident, Disclosure disclosure)
{
    card.fact(CardFact::Holder) = storedHolderValue(incident, disclosure);
    card.fact(CardFact::Waiters) = storedWaitersValue(incident);
    if (incident.heldMs >= 1000) {
        card.fact(CardFact::HeldFor)
            = { incidentLowerBound(wholeSecondsText(Milliseconds(incident.heldMs))), ValueCertainty::AtLeast };
    }

    const QString fingerprint = incident.holds.size() == 1 ? incident.holds.first().fingerprint : QString();
    if (!fingerprint.isEmpty() && disclosure != Disclosure::Nothing)
        card.fact(CardFact::Token) = { QString(u'#' + fingerprint) };
}

void addStoredClients(LockCard& card, const RecordedIncident& incident)
{
    QStringList holders;
    for (qsizetype i = 0; i < std::min(incident.holds.size(), mostHoldsOnIncidentCard); ++i) {
        const IncidentHold& hold = incident.holds.at(i);
        if (hold.client) {
            holders += IncidentWords::tr("%1: %2").arg(
                displayText(hold.key, longestIncidentCardKey), incidentHolderName(hold, HolderNaming::Full));
        }
    }
    if (!holders.isEmpty())
        card.evidence.append({ IncidentWords::tr("Held by"), holders.join(u'\n') });

    QStringList waiters;
    for (const TracedClient& client : incident.waiterClients)
        waiters += clientNameText(client);
    if (!waiters.isEmpty())
        card.evidence.append({ IncidentWords::tr("Waiting"), waiters.join(u", ") });
}

LockCard storedIncidentCard(const RecordedIncident& incident, const CardContext& context)
{
    LockCard card = problemCard(rememberedProblemOf(incident), context);
    card.subject = withOriginMark(card.subject, incident.origin);
    if (incident.holds.isEmpty() && !incident.isAlertOnly)
        return card;

    // The steps for stuck holds concern the present, of which the incident knows nothing.
    LockCard stored { .subject = card.subject, .count = card.count };
    if (!incident.isAlertOnly && !isKindOfStuckHolds(incident.kind))
        stored = card;
    addStoredFacts(stored, incident, context.disclosure);
    if (context.disclosure != Disclosure::Nothing)
        addStoredClients(stored, incident);
    if (incident.closed.isKnown())
        stored.evidence += sentenceEvidence(
            closedConnectionsText(incident.closed, context.disclosure != Disclosure::Nothing), true);
    return stored;
}

/// An alert without a problem has only its cause and its evidence as an explanation.
LockCard loneAlertCard(const Notice& alert, const CardContext& context)
{
    const bool hasHolds = alert.state != NoticeState::Resolved && !alert.held.isEmpty();
    LockCard card;
    if (hasHolds) {
        card = selectionCard({ alert.held.constData(), size_t(alert.held.size()) }, context);
        const QString rule = displayText(alert.rule.toUtf8());
        card.reason = alert.held.size() == 1 ? IncidentWords::tr("the lock matches the alert rule “%1”").arg(rule)
                                             : IncidentWords::tr("the locks match the alert rule “%1”").arg(rule);
        return card;
    }

    card.subject = alert.cause;
    if (const QString evidence = QString(alert.evidence).remove(alert.commandAdvice).trimmed(); !evidence.isEmpty())
        card.evidence.append({ IncidentWords::tr("Evidence"), evidence, true });
    return card;
}

LockCard cardOfEntryParts(const ProblemListEntry& entry, const CardContext& context)
{
    if (entry.lead)
        return leadCard(*entry.lead, {}, context);

    // An ended problem has dropped its holds, but its incident still describes them.
    const bool hasStoredHolds = entry.incident && !entry.incident->holds.isEmpty();
    if (entry.problem && (entry.problem->isCurrent() || !hasStoredHolds))
        return problemCard(*entry.problem, context);

    const Notice alert = entry.alerts.value(0);
    const bool hasAlertedHolds = alert.state != NoticeState::Resolved && !alert.held.isEmpty();
    if (entry.incident && !(entry.incident->isAlertOnly && entry.endedMs == 0 && hasAlertedHolds))
        return storedIncidentCard(*entry.incident, context);
    return loneAlertCard(alert, context);
}

} // namespace

IncidentRow incidentRow(const ProblemListEntry& entry, const ProblemReport& report, qint64 nowMs)
{
    if (entry.lead) {
        const LockCard card
            = leadCard(*entry.lead, {}, { .now = report.takenAt, .report = &report, .isForWindow = true });
        return { .verdict = card.verdict, .locks = card.subject };
    }

    const ProblemState state = stateOfEntry(entry, nowMs);
    IncidentRow row { .duration = entryDurationText(entry, state, nowMs),
        .state = entryStateText(entry, state),
        .alertState = entry.alerts.isEmpty() ? QString() : alertStateText(entry.alerts.first(), state),
        .isOngoing = state == ProblemState::Current };
    const Notice alert = entry.alerts.value(0);
    if (entry.problem) {
        nameProblem(row, entry.problem->kind, urgencyOfListed(*entry.problem, entry.incident),
            isEarlyStop(entry.problem->rule, entry.problem->verdict));
        row.locks = incidentLocksText(*entry.problem);
    } else if (entry.incident) {
        Problem named;
        named.kind = entry.incident->kind;
        named.keys = entry.incident->keys;
        named.keyCount = entry.incident->keyCount;
        row.locks = incidentLocksText(named);
        if (entry.incident->isAlertOnly)
            nameAlert(row, alert);
        else
            nameProblem(row, entry.incident->kind, urgencyOf(*entry.incident), entry.incident->isStopEarly);
    } else {
        nameAlert(row, alert);
        row.locks = alert.locks.isEmpty() ? alert.cause : problemSubject(locksOfAlert(alert));
    }

    if (!row.isOngoing)
        row.tone = CardTone::Muted;
    return row;
}

LockCard incidentCard(const ProblemListEntry& entry, const CardContext& context, qint64 nowMs)
{
    LockCard card = cardOfEntryParts(entry, context);
    const IncidentRow row = incidentRow(entry, *context.report, nowMs);
    card.verdict = row.verdict;
    card.tone = row.tone;
    if (!row.isOngoing && !row.state.isEmpty())
        card.evidence.prepend({ IncidentWords::tr("State"), row.state, true });
    if (!entry.incident)
        return card;

    if (!entry.incident->alerts.isEmpty())
        card.evidence.append({ IncidentWords::tr("Alerts"), displayText(entry.incident->alerts.join(u", ").toUtf8()) });
    const QString doubleRun = doubleRunText(entry.incident->story);
    if (!doubleRun.isEmpty() && context.disclosure != Disclosure::Nothing)
        card.evidence.prepend({ IncidentWords::tr("Result"), doubleRun, true });
    return card;
}

QList<DeadlockStep> storedCycleOf(const RecordedIncident& incident)
{
    const QList<IncidentHold>& holds = incident.holds;
    if (incident.kind != ProblemKind::Deadlock || holds.size() != 2 || !holds[0].client || !holds[1].client)
        return {};
    return { { *holds[0].client, holds[0].key, holds[1].key }, { *holds[1].client, holds[1].key, holds[0].key } };
}

} // namespace lockscope
