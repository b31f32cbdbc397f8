// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/contentioncause.h"
#include "assessment/assessmenttext.h"
#include "assessment/nextsteps.h"
#include "assessment/results/groupresults.h"
#include "assessment/search/queryanswer.h"
#include "assessment/storytext.h"
#include "assessment/tracedevidence.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "families/publictoken.h"
#include "locks/holdend.h"
#include "reports/coveragejson.h"
#include "reports/diagnosis/contentionreport.h"
#include "reports/diagnosis/groupreport.h"
#include "reports/diagnosis/matchreport.h"
#include "reports/diagnosis/pastincidents.h"
#include "reports/diagnosis/polledreport.h"
#include "reports/diagnosisreport.h"
#include "reports/facts/factjson.h"
#include "reports/facts/holdsteptext.h"
#include "reports/facts/reportfacts.h"
#include "reports/lockjson.h"
#include "reports/serverjson.h"
#include "reports/tracejson.h"
#include <array>
#include <ranges>

namespace lockscope {

namespace {

QLatin1StringView countBoundName(bool isExact)
{
    return heldBoundName(isExact ? HeldBound::Exact : HeldBound::AtLeast);
}

void writeProblemTime(JsonWriter& json, const char* name, qint64 ms)
{
    if (ms == 0)
        json.fieldOrNull(name, {});
    else
        json.timeField(name, ms);
}

void writeProblemHolder(JsonWriter& json, const LockRecord* lock, const EvidenceMoment& now)
{
    json.name("holder");
    if (!lock || isQueueOfFreeLock(*lock))
        return json.null();
    const QList<OwnerHint> hints = PublicToken(*lock).ownerHints();
    const HoldEvidence* evidence = lock->extras->evidence.get();
    const bool isTraced = evidence && !evidence->holders.isEmpty();
    const LockDoubts* doubts = lock->extras->doubts.get();
    const bool isLinked = doubts && doubts->link != HolderLink::Unknown;
    const qint64 ownerSeenMs = now.wallOf(evidenceIn(*lock).ownerSeenAt);
    if (!isTraced && !isLinked && hints.isEmpty() && ownerSeenMs == 0)
        return json.null();

    json.beginObject();
    if (isTraced) {
        TracedHolder holder = evidence->holders.first();
        holder.lastActiveMs = std::max(holder.lastActiveMs, ownerSeenMs);
        writeTracedHolderFields(json, holder);
    } else {
        json.fieldOrNull("addr", isLinked ? displayText(doubts->address) : QString());
        json.fieldOrNull("name", isLinked ? displayText(doubts->identity) : QString());
        json.fieldOrNull("certainty", traceCertaintyName(TraceCertainty::Probable));
        writeProblemTime(json, "last_active_at", ownerSeenMs);
    }
    writeOwner(json, hints);
    json.endObject();
}

void writeProblemLocks(JsonWriter& json, const Problem& problem, SteadyTime now)
{
    json.array("keys", problem.keys | std::views::transform(utf8OrDisplayText) | std::ranges::to<QStringList>());
    json.countField("key_count", std::max<qint64>(problem.keys.size(), problem.keyCount));
    json.field("key_count_bound", countBoundName(problem.isKeyCountExact));
    json.countField("db", problem.database);
    json.objects("locks", problem.locks, [&](const SharedLock& lock) {
        json.bytes("key", lock->key);
        json.fieldOrNull("family", FamilyRegistry::instance().name(lock->family));
        json.fieldOrNull("token_fingerprint", PublicToken(*lock).fingerprint());
        json.fieldOrNull("job", lock->extras->job);
        json.countField("ttl_ms", lock->hasDeadline() && !problem.hasEnded() ? lock->remaining(now).count() : -1);
    });
}

void writeProblem(JsonWriter& json, const Problem& problem, const Incident& incident)
{
    if (problem.remembered)
        return writeRememberedProblem(json, problem, nextSteps(problem, incident.target, incident.batchSize));
    const SteadyTime now = incident.diagnosis.takenAt;
    const LockRecord* lock = problem.representative();
    json.beginObject();
    json.fieldOrNull("kind", problemKindName(problem.kind));
    json.fieldOrNull("rule", ruleName(problem.rule));
    json.fieldOrNull("severity", traceSeverityName(problem.severity));
    json.fieldOrNull("certainty", traceCertaintyName(problem.certainty));
    json.fieldOrNull("finding", problem.finding ? traceKindName(problem.finding->kind) : QLatin1StringView());
    writeProblemLocks(json, problem, now);
    json.fieldOrNull("summary", problemSummary(problem));
    json.beginArray("evidence");
    const QString waiters
        = lock && problem.isContended && !problem.hasEnded() ? waitersText(*lock, problem.verdict, now) : QString();
    for (const QString& text :
        QStringList { problemHolderText(problem, now), waiters } + problemEvidence(problem, now)) {
        if (!text.isEmpty())
            json.string(text);
    }
    json.endArray();
    writeProblemHolder(json, lock, { now, incident.diagnosis.takenAtMs });
    // The locks of a group have the same liveness, but those of a finding need not.
    json.fieldOrNull("liveness", livenessName(lock || !problem.finding ? problem.verdict.liveness : Liveness::Unknown));
    json.countField("waiters", problem.waiters);
    json.fieldOrNull(
        "waiters_bound", problem.waiters < 0 ? QLatin1StringView() : countBoundName(problem.isWaiterCountExact));
    json.countField("waiting", problem.waiting);
    const bool isStanding = problem.isAboutCurrentHolds() || (problem.hasEnded() && lock);
    json.countField("blocked_ms", isStanding && problem.isContended ? problem.verdict.heldFor.count() : -1);
    json.field("held_proven", problem.verdict.isAgeProven);
    json.field("presumed", problem.verdict.isPresumed);
    writeProblemTime(json, "started_at", problem.startedAtMs);
    writeProblemTime(json, "ended_at", problem.endedAtMs);
    writeProblemState(json, problem.state(), problem.resolution);
    if (const std::optional<LockPlace> place = factPlaceOf(problem))
        writeHoldSteps(json, findFactSheet(incident.facts, place->first, place->second), shownHoldOf(problem));
    writeNextSteps(json, nextSteps(problem, incident.target, incident.batchSize));
    json.endObject();
}

void writeMemory(JsonWriter& json, const Recollection* memory)
{
    static constexpr std::array sourceNames { "evidence", "recording", "recorder" };
    json.name("memory");
    if (!memory || memory->sources.isEmpty())
        return json.null();
    json.beginObject();
    json.array("sources", memory->sources,
        [&](MemorySource source) { json.string(QString::fromLatin1(sourceNames[size_t(source)])); });
    json.timeField("since", memory->sinceMs);
    json.endObject();
}

void writeIncidentHistory(JsonWriter& json, const Incident& incident)
{
    json.beginArray("timeline");
    for (const auto& [key, hold] : incident.timeline) {
        json.beginObject();
        json.bytes("key", key);
        json.fieldOrNull("token_fingerprint", hold.fingerprint);
        writeOwner(json, hold.owner);
        json.fieldOrNull("client", hold.client);
        json.timeField("from", hold.fromMs);
        json.timeField("until", hold.untilMs);
        json.fieldOrNull("ended", holdEndName(hold.ended));
        json.endObject();
    }
    json.endArray();
    writeIncidentActions(json, incident.actions);
    json.array("incidents", incident.past, writePastIncident);
}

void writeQueryAnswer(JsonWriter& json, const Incident& incident)
{
    const QueryAnswer* answer = incident.answer.get();
    json.name("query");
    if (answer) {
        json.beginObject();
        json.bytes("text", answer->query.text());
        json.field("matched_as", matchedAsName(answer->matchedAs));
        json.endObject();
    } else {
        json.null();
    }
    writeMatches(json, answer ? answer->matches : QList<LockMatch>());
    json.array("matched_problems", incident.diagnosis.problems, [&](const Problem& problem) {
        if (answer && answer->matchedAs == MatchedAs::Name && !problem.keys.isEmpty())
            writeProblem(json, problem, incident);
    });
    writeStory(json, answer ? answer->story : LockStory());
}

} // namespace

QByteArray incidentToJson(const Incident& incident)
{
    const ProblemReport& diagnosis = incident.diagnosis;
    const QueryAnswer* answer = incident.answer.get();
    const ProblemReport unrelated = answer ? answer->unrelated : ProblemReport();
    return jsonObject([&](JsonWriter& json) {
        json.fieldOrNull("server", incident.server);
        json.timeField("taken_at", diagnosis.takenAtMs);
        json.field("result", answerName(answerOf(diagnosis)));
        json.countField("current_count", diagnosis.counts().current);
        json.countField("unverified_count", countResults(diagnosis).unverified + countResults(unrelated).unverified);
        json.field("traced", diagnosis.wasTraced);
        json.fieldOrNull("trace_refusal", incident.traceRefusal);
        json.field("evicted_key_count", incident.evictions.keys());
        json.field("vanished_lock_count", incident.evictions.locks());
        json.countField("duration_ms", diagnosis.duration.count());
        json.countField("traced_ms", diagnosis.tracedFor.count());
        writeCoverage(json, diagnosis.coverage);
        json.countField("lock_count", qint64(diagnosis.lockCount));
        json.countField("possibly_stuck", qint64(diagnosis.otherSuspects));
        json.countField("possible_locks", qint64(diagnosis.possibleLocks));
        json.countField("non_locks", qint64(incident.nonLocks));
        writeMemory(json, diagnosis.memory.get());
        json.array(
            "problems", diagnosis.problems, [&](const Problem& problem) { writeProblem(json, problem, incident); });
        writeQueryAnswer(json, incident);
        writePolledKeys(json, diagnosis.polledKeys, incident.target);
        json.array("facts", incident.facts, writeFactSheet);
        writeGroups(json, diagnosis.groups, unrelated.groups, incident.facts);
        if (diagnosis.wasTraced)
            writeContention(json, explainedContention(diagnosis));
        if (!incident.timeline.isEmpty() || !incident.actions.isEmpty() || !incident.past.isEmpty())
            writeIncidentHistory(json, incident);
    });
}

} // namespace lockscope
