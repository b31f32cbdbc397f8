// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/assessmenttext.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "locks/holdend.h"
#include "reports/coveragejson.h"
#include "reports/diagnosisreport.h"
#include "reports/lockjson.h"
#include "reports/serverjson.h"
#include "reports/tracejson.h"

namespace lockscope {

namespace {

void writeProblemText(JsonWriter& json, const char* name, const QString& text)
{
    json.name(QByteArrayView(name));
    json.stringOrNull(text);
}

void writeProblemCount(JsonWriter& json, const char* name, qint64 count)
{
    json.name(QByteArrayView(name));
    json.integerOrNull(count < 0 ? std::nullopt : std::optional(count));
}

void writeProblemHolder(JsonWriter& json, const LockRecord* lock)
{
    json.name("holder");
    if (!lock)
        return json.null();
    const QList<OwnerHint> hints
        = lock->hasToken ? FamilyRegistry::instance().ownerHints(lock->family, lock->token) : QList<OwnerHint>();
    const HoldEvidence* evidence = lock->extras->evidence.get();
    const bool isTraced = evidence && !evidence->holders.isEmpty();
    const LockDoubts* doubts = lock->extras->doubts.get();
    const bool isLinked = doubts && doubts->link != HolderLink::Unknown;
    if (!isTraced && !isLinked && hints.isEmpty())
        return json.null();
    json.beginObject();
    if (isTraced) {
        writeTracedHolderFields(json, evidence->holders.first());
    } else {
        writeProblemText(json, "addr", isLinked ? displayText(doubts->address) : QString());
        writeProblemText(json, "name", isLinked ? displayText(doubts->identity) : QString());
        writeProblemText(json, "certainty", traceCertaintyName(TraceCertainty::Probable));
        writeProblemText(json, "last_active_at", {});
    }
    writeOwner(json, hints);
    json.endObject();
}

void writeProblemLocks(JsonWriter& json, const Problem& problem, SteadyTime now)
{
    json.name("keys");
    json.beginArray();
    for (const QByteArray& key : problem.keys)
        json.string(isUtf8(key) ? QString::fromUtf8(key) : displayText(key));
    json.endArray();
    writeProblemCount(json, "db", problem.database);
    json.name("locks");
    json.beginArray();
    for (const SharedLock& lock : problem.locks) {
        json.beginObject();
        json.bytes("key", lock->key);
        writeProblemText(json, "family", FamilyRegistry::instance().name(lock->family));
        writeProblemText(json, "token_fingerprint", lock->hasToken ? tokenFingerprint(lock->token) : QString());
        writeProblemText(json, "job", lock->extras->job);
        writeProblemCount(json, "ttl_ms", lock->hasDeadline() ? lock->remaining(now).count() : -1);
        json.endObject();
    }
    json.endArray();
}

void writeProblem(JsonWriter& json, const Problem& problem, const Incident& incident)
{
    const SteadyTime now = incident.diagnosis.takenAt;
    const LockRecord* lock = problem.representative();
    json.beginObject();
    writeProblemText(json, "kind", problemKindName(problem.kind));
    writeProblemText(json, "severity", traceSeverityName(problem.severity));
    writeProblemText(json, "certainty", traceCertaintyName(problem.certainty));
    writeProblemText(json, "finding", problem.finding ? traceKindName(problem.finding->kind) : QLatin1StringView());
    writeProblemLocks(json, problem, now);
    writeProblemText(json, "summary", problemSummary(problem));
    json.name("evidence");
    json.beginArray();
    const QString waiters = lock && problem.isContended ? waitersText(*lock, problem.verdict, now) : QString();
    for (const QString& text :
        QStringList { problemHolderText(problem, now), waiters } + problemEvidence(problem, now)) {
        if (!text.isEmpty())
            json.string(text);
    }
    json.endArray();
    writeProblemHolder(json, lock);
    // The locks of a group have the same liveness, but those of a finding need not.
    writeProblemText(
        json, "liveness", livenessName(lock || !problem.finding ? problem.verdict.liveness : Liveness::Unknown));
    writeProblemCount(json, "waiters", problem.waiters);
    const bool isStanding = problem.kind != ProblemKind::Misuse && problem.kind != ProblemKind::LeaseTooShort;
    writeProblemCount(json, "blocked_ms", isStanding && problem.isContended ? problem.verdict.heldFor.count() : -1);
    json.name("next");
    json.beginArray();
    for (const NextStep& step : nextSteps(problem, incident.target, incident.batchSize)) {
        json.beginObject();
        writeProblemText(json, "text", step.text);
        writeProblemText(json, "command", step.command);
        json.endObject();
    }
    json.endArray();
    json.endObject();
}

void writeIncidentHistory(JsonWriter& json, const Incident& incident)
{
    json.name("timeline");
    json.beginArray();
    for (const auto& [key, hold] : incident.timeline) {
        json.beginObject();
        json.bytes("key", key);
        writeProblemText(json, "token_fingerprint", hold.fingerprint);
        writeOwner(json, hold.owner);
        writeOptionalTime(json, "from", hold.fromMs);
        writeOptionalTime(json, "until", hold.untilMs);
        writeProblemText(json, "ended", holdEndName(hold.ended));
        json.endObject();
    }
    json.endArray();
    json.name("actions");
    json.beginArray();
    for (const AuditEntry& entry : incident.actions) {
        json.beginObject();
        writeProblemCount(json, "audit_id", entry.id);
        writeOptionalTime(json, "at", entry.atMs);
        json.bytes("key", entry.key);
        writeProblemText(json, "action", entry.action);
        writeProblemText(json, "outcome", entry.outcome);
        writeProblemText(json, "user", entry.osUser);
        writeProblemText(json, "reason", entry.reason);
        json.endObject();
    }
    json.endArray();
}

} // namespace

QByteArray incidentToJson(const Incident& incident)
{
    const ProblemReport& diagnosis = incident.diagnosis;
    JsonWriter json;
    json.beginObject();
    writeProblemText(json, "server", incident.server);
    writeOptionalTime(json, "taken_at", diagnosis.takenAtMs);
    json.name("traced");
    json.boolean(diagnosis.wasTraced);
    writeProblemCount(json, "duration_ms", diagnosis.duration.count());
    writeCoverage(json, diagnosis.coverage);
    writeProblemCount(json, "lock_count", qint64(diagnosis.lockCount));
    writeProblemCount(json, "possibly_stuck", qint64(diagnosis.otherSuspects));
    json.name("problems");
    json.beginArray();
    for (const Problem& problem : diagnosis.problems)
        writeProblem(json, problem, incident);
    json.endArray();
    if (!incident.timeline.isEmpty() || !incident.actions.isEmpty())
        writeIncidentHistory(json, incident);
    json.endObject();
    return json.take();
}

} // namespace lockscope
