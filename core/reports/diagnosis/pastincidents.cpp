// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/pastincidents.h"

#include "assessment/assessmenttext.h"
#include "assessment/problemtext.h"
#include "assessment/storytext.h"
#include "base/durationtext.h"
#include "base/lookup.h"
#include "base/text/bytetext.h"
#include "families/model/ownerhints.h"
#include "problems/incidentstate.h"
#include "recording/historytext.h"
#include "reports/auditwords.h"
#include "reports/diagnosis/incidenttimeline.h"
#include "reports/serverjson.h"
#include "reports/tracejson.h"

#include <QCoreApplication>

#include <ranges>

namespace lockscope {

namespace {

struct PastIncidentText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Incidents)
};

constexpr qsizetype mostPastHolders = 5;

QString pastMomentText(qint64 ms) { return rfc3339(QDateTime::fromMSecsSinceEpoch(ms)); }

QString pastKeyText(const QByteArray& key, qint32 database)
{
    return database == 0 ? displayText(key)
                         : PastIncidentText::tr("%1 in database %2").arg(displayText(key), QString::number(database));
}

/// The action that ended the hold; null if none is known.
const AuditEntry* endingActionOf(const RecordedIncident& incident, const IncidentHold& hold)
{
    return findWhere(incident.actions, [&hold](const AuditEntry& entry) {
        const bool hasEnded = entry.action == QLatin1StringView(auditaction::takeOver) ? entry.outcome == u"done"
                                                                                       : entry.outcome == u"released";
        return hasEnded && entry.key == hold.key && hold.forcedBy == QString(entry.osUser + u'@' + entry.host)
            && (entry.tokenFingerprint.isEmpty() || entry.tokenFingerprint == hold.fingerprint);
    });
}

bool isTakeOverEntry(const AuditEntry* entry)
{
    return entry && entry->action == QLatin1StringView(auditaction::takeOver);
}

QString pastEndingText(const RecordedIncident& incident)
{
    if (incident.resolution != Resolution::HoldEnded)
        return resolutionText(incident.resolution);
    const auto isForceReleased = [&incident](const IncidentHold& hold) {
        return hold.ending == HoldEnd::Forced && !isTakeOverEntry(endingActionOf(incident, hold));
    };
    if (incident.ending == HoldEnd::Forced
        && std::ranges::any_of(incident.actions, [](const AuditEntry& entry) { return isTakeOverEntry(&entry); })
        && std::ranges::none_of(incident.holds, isForceReleased))
        return PastIncidentText::tr("taken over");
    return incident.ending == HoldEnd::Unknown ? PastIncidentText::tr("ending unknown") : holdEndText(incident.ending);
}

QString pastPeriodText(const RecordedIncident& incident)
{
    const QString start = pastMomentText(incident.startedMs);
    if (incident.endedMs == 0)
        return PastIncidentText::tr("since %1; no end was recorded, last seen at %2")
            .arg(start, pastMomentText(incident.lastSeenMs));
    return QStringLiteral("%1 \u2013 %2 (%3), %4")
        .arg(start, pastMomentText(incident.endedMs), durationText(Milliseconds(incident.endedMs - incident.startedMs)),
            pastEndingText(incident));
}

QString pastHolderText(const RecordedIncident& incident, const IncidentHold& hold)
{
    QStringList names { hold.client ? incidentHolderName(hold, HolderNaming::Full) : QString(),
        displayText(ownerText(hold.owner).toUtf8()),
        hold.fingerprint.isEmpty() ? QString() : QString(u'#' + hold.fingerprint) };
    names.removeAll(QString());
    return QStringLiteral("%1  %2  (%3)")
        .arg(pastKeyText(hold.key, incident.database), names.join(u", "), incidentEndingText(incident, hold));
}

QString pastWaitersText(const RecordedIncident& incident)
{
    if (incident.waiters <= 0)
        return incident.wasContended ? PastIncidentText::tr("clients waited, but their number is unknown") : QString();
    QStringList names;
    for (const TracedClient& client : incident.waiterClients)
        names += clientNameText(client);
    const QString count = (incident.isWaiterCountExact ? u"" : u"\u2265 ") + QString::number(incident.waiters);
    return names.isEmpty() ? count : QStringLiteral("%1 (%2)").arg(count, names.join(u", "));
}

void writePastHolder(JsonWriter& json, const IncidentHold& hold)
{
    json.name("holder");
    if (!hold.client && hold.owner.isEmpty())
        return json.null();
    json.beginObject();
    if (hold.client) {
        writeTracedHolderFields(json, { .client = *hold.client, .certainty = hold.clientCertainty, .isConnected = {} });
    } else {
        json.fieldOrNull("addr", {});
        json.fieldOrNull("name", {});
        json.fieldOrNull("certainty", traceCertaintyName(TraceCertainty::Probable));
    }
    writeOwner(json, hold.owner);
    json.endObject();
}

void writePastLocks(JsonWriter& json, const RecordedIncident& incident)
{
    json.array("keys", incident.keys | std::views::transform(utf8OrDisplayText) | std::ranges::to<QStringList>());
    json.field("key_count", incident.keyCount);
    json.field("db", incident.database);
    json.objects("locks", incident.holds.mid(0, RecordedIncident::mostNamed), [&](const IncidentHold& hold) {
        json.bytes("key", hold.key);
        json.fieldOrNull("family", hold.family);
        json.fieldOrNull("token_fingerprint", hold.fingerprint);
        writePastHolder(json, hold);
        // Nothing follows the remaining holds of an incident that has ended.
        const bool isUnfollowed = hold.ending == HoldEnd::StillHeld && incident.endedMs != 0
            && incident.resolution == Resolution::HoldEnded;
        json.fieldOrNull("ended", holdEndName(isUnfollowed ? HoldEnd::Unknown : hold.ending));
        json.timeField("ended_at", hold.endedMs == 0 ? std::nullopt : std::optional(hold.endedMs));
        json.fieldOrNull("forced_by", hold.forcedBy);
    });
}

} // namespace

QString pastIncidentTitle(const RecordedIncident& incident)
{
    Problem problem;
    problem.keys = incident.keys;
    problem.keyCount = incident.keyCount;
    const QString title = PastIncidentText::tr("%1: %2").arg(
        incident.isAlertOnly ? PastIncidentText::tr("Alert") : problemKindTitle(incident.kind),
        problemSubject(problem));
    return withOriginMark(title, incident.origin);
}

QString incidentEndingText(const RecordedIncident& incident, const IncidentHold& hold)
{
    // An incident knows a hold only until it was last saved.
    if (hold.ending == HoldEnd::StillHeld)
        return PastIncidentText::tr("last seen held at %1")
            .arg(pastMomentText(hold.seenMs != 0 ? hold.seenMs : incident.lastSeenMs));
    if (hold.forcedBy.isEmpty())
        return holdEndText(hold.ending);
    return (isTakeOverEntry(endingActionOf(incident, hold)) ? PastIncidentText::tr("taken over by %1")
                                                            : PastIncidentText::tr("force-released by %1"))
        .arg(displayText(hold.forcedBy.toUtf8()));
}

QString incidentOutcomeText(const AuditEntry& entry)
{
    if (!entry.isAnnounced)
        return auditOutcomeTitle(entry.outcome);
    // The recorder compares only the actions that end a hold with what it saw.
    const bool endsHold = entry.action == QLatin1StringView(auditaction::forceRelease) || isTakeOverEntry(&entry);
    return endsHold && entry.outcome.isEmpty() ? PastIncidentText::tr("announced, but not observed")
                                               : PastIncidentText::tr("announced");
}

QString incidentActionText(const AuditEntry& entry)
{
    const QString token = entry.tokenFingerprint.isEmpty() ? QString() : QString(u" #" + entry.tokenFingerprint);
    return QStringLiteral("%1  %2@%3  %4  %5%6  (%7)  %8")
        .arg(pastMomentText(entry.atMs), entry.osUser, entry.host, auditActionTitle(entry.action),
            pastKeyText(entry.key, entry.database), token, incidentOutcomeText(entry),
            displayText(entry.reason.toUtf8()));
}

QString omittedActionsText(const RecordedIncident& incident)
{
    const qsizetype named = incident.holds.isEmpty() ? incident.keys.size() : incident.holds.size();
    if (incident.actions.isEmpty() || named >= incident.keyCount)
        return {};
    return PastIncidentText::tr("Only the actions on %1 of %2 locks are listed. See the audit log for the others.")
        .arg(QString::number(named), QString::number(incident.keyCount));
}

QList<std::pair<QString, QString>> pastIncidentLines(const RecordedIncident& incident)
{
    QList<std::pair<QString, QString>> lines { { PastIncidentText::tr("Period"), pastPeriodText(incident) } };
    if (incident.loss != LossCause::None)
        lines.append({ PastIncidentText::tr("Cause"), lossText(incident.loss) });
    if (!incident.alerts.isEmpty())
        lines.append({ PastIncidentText::tr("Alerts"), displayText(incident.alerts.join(u", ").toUtf8()) });
    for (const IncidentHold& hold : incident.holds.mid(0, mostPastHolders))
        lines.append({ PastIncidentText::tr("Holder"), pastHolderText(incident, hold) });
    if (const QString waiters = pastWaitersText(incident); !waiters.isEmpty())
        lines.append({ PastIncidentText::tr("Waiters"), waiters });
    for (const AuditEntry& entry : incident.actions)
        lines.append({ PastIncidentText::tr("Action"), incidentActionText(entry) });
    if (const QString omitted = omittedActionsText(incident); !omitted.isEmpty())
        lines.append({ PastIncidentText::tr("Action"), omitted });
    if (const QString doubleRun = doubleRunText(incident.story); !doubleRun.isEmpty())
        lines.append({ PastIncidentText::tr("Overlap"), doubleRun });
    return lines;
}

void writeIncidentActions(JsonWriter& json, const QList<AuditEntry>& actions)
{
    json.objects("actions", actions, [&](const AuditEntry& entry) {
        json.field("audit_id", entry.isAnnounced ? std::nullopt : std::optional(entry.id));
        if (entry.isAnnounced)
            json.field("announced", true);
        json.timeField("at", entry.atMs);
        json.bytes("key", entry.key);
        json.field("db", entry.database);
        json.fieldOrNull("token_fingerprint", entry.tokenFingerprint);
        json.fieldOrNull("action", entry.action);
        json.fieldOrNull("outcome", entry.outcome);
        json.fieldOrNull("user", entry.osUser);
        json.fieldOrNull("reason", entry.reason);
    });
}

void writeProblemState(JsonWriter& json, ProblemState state, Resolution resolution)
{
    json.field("state", problemStateName(state));
    json.fieldOrNull("resolution", state == ProblemState::Ended ? resolutionName(resolution) : QLatin1StringView());
}

void writeNextSteps(JsonWriter& json, const QList<NextStep>& steps)
{
    json.objects("next", steps, [&](const NextStep& step) {
        json.fieldOrNull("text", step.text);
        json.fieldOrNull("command", step.command);
        json.fieldOrNull("warning", step.warning);
        json.fieldOrNull("declaration", step.declaration);
    });
}

namespace {

void writePastIncidentFields(
    JsonWriter& json, const RecordedIncident& incident, ProblemState state, const QList<NextStep>& steps)
{
    json.fieldOrNull("kind", problemKindName(incident.kind));
    json.fieldOrNull("rule", incident.rule);
    json.fieldOrNull("severity", traceSeverityName(incident.severity));
    json.fieldOrNull("certainty", traceCertaintyName(incident.certainty));
    writePastLocks(json, incident);
    json.fieldOrNull("summary", pastIncidentTitle(incident));
    if (const QLatin1StringView origin = serverOriginName(incident.origin); !origin.isEmpty())
        json.field("origin", origin);
    json.beginArray("evidence");
    for (const auto& [label, text] : pastIncidentLines(incident))
        json.string(PastIncidentText::tr("%1: %2").arg(label, text));
    json.endArray();
    // The holders of a group of locks may be unrelated.
    const bool hasOneHolder = incident.holds.size() == 1 || incident.kind == ProblemKind::Deadlock;
    writePastHolder(json, hasOneHolder ? incident.holds.value(0) : IncidentHold());
    json.fieldOrNull("liveness", livenessName(incident.liveness));
    json.countField("waiters", incident.waiters);
    json.fieldOrNull("waiters_bound",
        incident.waiters < 0 ? QLatin1StringView()
                             : heldBoundName(incident.isWaiterCountExact ? HeldBound::Exact : HeldBound::AtLeast));
    json.countField("waiting", incident.waiting);
    json.objects(
        "waiter_clients", incident.waiterClients, [&](const TracedClient& client) { writeTracedClient(json, client); });
    json.countField("blocked_ms", incident.wasContended ? incident.heldMs : -1);
    json.timeField("started_at", incident.startedMs);
    json.timeField("last_seen_at", incident.lastSeenMs);
    json.timeField("ended_at", incident.endedMs == 0 ? std::nullopt : std::optional(incident.endedMs));
    json.fieldOrNull("ending", incident.endedMs == 0 ? QLatin1StringView() : holdEndName(incident.ending));
    writeProblemState(json, state, incident.resolution);
    writeIncidentActions(json, incident.actions);
    json.array("alerts", incident.alerts);
    json.field("alert_only", incident.isAlertOnly);
    writeStory(json, incident.story);
    writeNextSteps(json, steps);
}

} // namespace

void writePastIncident(JsonWriter& json, const RecordedIncident& incident)
{
    json.beginObject();
    writePastIncidentFields(json, incident, stateOfIncident(incident, QDateTime::currentMSecsSinceEpoch()), {});
    json.endObject();
}

void writeRememberedProblem(JsonWriter& json, const Problem& problem, const QList<NextStep>& steps)
{
    RecordedIncident incident = incidentOfRemembered(problem);
    incident.liveness = problem.locks.empty() ? incident.liveness : problem.verdict.liveness;
    json.beginObject();
    writePastIncidentFields(json, incident, problem.state(), steps);
    json.fieldOrNull("finding", {});
    json.field("key_count_bound", heldBoundName(HeldBound::AtLeast));
    json.field("held_proven", problem.verdict.isAgeProven);
    json.field("presumed", problem.verdict.isPresumed);
    json.field("remembered", true);
    json.endObject();
}

} // namespace lockscope
