// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/tracejson.h"

#include "assessment/advice/contentioncause.h"
#include "assessment/problemtext.h"
#include "assessment/traceproblems.h"
#include "base/text/bytetext.h"
#include "reports/coveragejson.h"
#include "reports/diagnosis/contentionreport.h"

#include <array>

namespace lockscope {

namespace {

QString tracedUtf8(const QByteArray& bytes) { return isUtf8(bytes) ? QString::fromUtf8(bytes) : displayText(bytes); }

void writeTracedTime(JsonWriter& json, QByteArrayView name, qint64 epochMs)
{
    json.timeField(name, epochMs > 0 ? std::optional(epochMs) : std::nullopt);
}

void writeTracedCount(JsonWriter& json, QByteArrayView name, qint64 count)
{
    json.field(name, count < 0 ? std::nullopt : std::optional(count));
}

void writeTracedBound(JsonWriter& json, QByteArrayView name, bool isExact)
{
    json.field(name, QLatin1StringView(isExact ? "exact" : "at_least"));
}

void writeTracedHolder(JsonWriter& json, const TracedHolder& holder)
{
    json.beginObject();
    writeTracedHolderFields(json, holder);
    json.endObject();
}

void writeTracedClients(JsonWriter& json, const TracedLock& lock)
{
    static constexpr std::array styles { "polling", "blocked", "subscribed" };
    json.name("holder");
    if (lock.holders.isEmpty())
        json.null();
    else
        writeTracedHolder(json, lock.holders.first());
    json.array("holders", lock.holders, writeTracedHolder);
    json.objects("waiters", lock.waiters, [&](const TracedWaiter& waiter) {
        writeTracedClient(json, waiter.client);
        writeTracedCount(json, "attempts", waiter.attempts);
        writeTracedCount(json, "waiting_ms", waiter.waitingMs);
        json.field("style", QLatin1StringView(styles[size_t(waiter.style)]));
        json.field("waiting", waiter.isWaiting);
    });
}

void writeTracedLock(JsonWriter& json, const TracedLock& lock)
{
    static constexpr std::array states { "held", "free", "unknown" };
    json.beginObject();
    json.bytes("key", lock.key);
    writeTracedCount(json, "db", lock.database);
    json.fieldOrNull("node", lock.node);
    json.fieldOrNull("family", lock.family);
    json.field("recognised", lock.isRecognised);
    json.field("state", QLatin1StringView(states[size_t(lock.state)]));
    writeTracedCount(json, "held_ms", lock.heldMs.value_or(-1));
    json.fieldOrNull(
        "held_bound", lock.heldMs ? QString::fromLatin1(lock.isHeldExact ? "exact" : "at_least") : QString());
    writeTracedCount(json, "ttl_ms", lock.ttlMs.value_or(-1));
    writeTracedCount(json, "idle_s", lock.idleSeconds);
    writeTracedCount(json, "acquisitions", lock.acquisitions);
    writeTracedCount(json, "renewals", lock.renewals);
    writeTracedCount(json, "failed_attempts", lock.failedAttempts);
    writeTracedCount(json, "queued", lock.queued);
    writeTracedCount(json, "waiter_count", lock.waiterTotal());
    writeTracedBound(json, "waiters_bound", lock.isWaiterCountExact);
    writeTracedCount(json, "waiting", lock.waitingCount);
    writeTracedCount(json, "wait_total_ms", lock.waitTotalMs);
    writeTracedCount(json, "wait_max_ms", lock.waitMaxMs);
    writeTracedClients(json, lock);
    json.endObject();
}

void writeTracedAddresses(JsonWriter& json, QByteArrayView name, const QList<TracedClient>& clients)
{
    json.array(name, clients, [&](const TracedClient& client) { json.string(tracedUtf8(client.address)); });
}

void writeTraceFinding(JsonWriter& json, const TraceFinding& finding)
{
    json.beginObject();
    json.field("kind", traceKindName(finding.kind));
    json.field("severity", traceSeverityName(finding.severity));
    json.field("certainty", traceCertaintyName(finding.certainty));
    writeTracedCount(json, "db", finding.database);
    json.array("keys", finding.keys, [&](const QByteArray& key) { json.string(tracedUtf8(key)); });
    writeTracedCount(json, "key_count", finding.keyTotal());
    writeTracedAddresses(json, "clients", finding.clients);
    json.field("more_clients", finding.hasMoreClients);
    writeTracedAddresses(json, "victims", finding.victims);
    json.field("more_victims", finding.hasMoreVictims);
    writeTracedCount(json, "count", finding.count);
    writeTracedBound(json, "count_bound", finding.isKeyCountExact);
    json.field("evidence", finding.evidence);
    json.field("fix", finding.fix);
    json.objects("cycle", finding.cycle, [&](const DeadlockStep& step) {
        writeTracedClient(json, step.client);
        json.bytes("holds", step.holds);
        json.bytes("waits_for", step.waitsFor);
        writeTracedCount(json, "holds_db", step.holdsDatabase < 0 ? finding.database : step.holdsDatabase);
        writeTracedCount(json, "waits_for_db", step.waitsForDatabase < 0 ? finding.database : step.waitsForDatabase);
    });
    json.endObject();
}

void writeFurtherProblem(JsonWriter& json, const Problem& problem)
{
    json.beginObject();
    json.field("kind", problemKindName(problem.kind));
    json.field("rule", ruleName(problem.rule));
    json.field("severity", traceSeverityName(problem.severity));
    json.field("certainty", traceCertaintyName(problem.certainty));
    writeTracedCount(json, "db", problem.database);
    json.array("keys", problem.keys, [&](const QByteArray& key) { json.string(tracedUtf8(key)); });
    json.field("summary", problemSummary(problem));
    json.endObject();
}

} // namespace

void writeTracedClient(JsonWriter& json, const TracedClient& client)
{
    json.field("addr", tracedUtf8(client.address));
    json.fieldOrNull("name", client.host.isEmpty() ? tracedUtf8(client.name) : client.host);
    json.fieldOrNull("host", client.host);
    json.fieldOrNull("client_name", tracedUtf8(client.name));
    json.fieldOrNull("library", tracedUtf8(client.library));
    json.fieldOrNull("thread", tracedUtf8(client.thread));
}

void writeTracedHolderFields(JsonWriter& json, const TracedHolder& holder)
{
    writeTracedClient(json, holder.client);
    json.field("certainty", traceCertaintyName(holder.certainty));
    writeTracedTime(json, "last_active_at", holder.lastActiveMs);
    writeTracedTime(json, "last_renewed_at", holder.lastRenewedMs);
    json.field("connected", holder.isConnected);
}

QByteArray traceToJson(const TraceReport& report) { return traceToJson(report, problemsBeyondFindings(report)); }

QByteArray traceToJson(const TraceReport& report, const ProblemReport& further)
{
    JsonWriter json;
    json.beginObject();
    json.field("complete", report.isComplete());
    writeBlindSpots(json, report.coverage);
    json.fieldOrNull("stopped_because", traceStopName(report.stop));
    json.fieldOrNull("stop_detail", report.stopDetail);
    writeTracedTime(json, "started_at", report.startedMs);
    writeTracedCount(json, "duration_ms", report.durationMs);
    json.array("nodes", report.nodes);
    writeTracedCount(json, "commands", report.commands);
    writeTracedCount(json, "bytes", report.bytes);
    writeTracedCount(json, "skipped_lines", report.skippedLines);
    writeTracedCount(json, "omitted_locks", report.omittedLocks);
    writeTracedCount(json, "omitted_findings", report.omittedFindings);
    writeTracedCount(json, "audit_id", report.auditId > 0 ? report.auditId : -1);
    json.array("locks", report.locks, writeTracedLock);
    json.array("findings", report.findings, writeTraceFinding);
    json.array("further_problems", further.problems, writeFurtherProblem);
    writeContention(json, explainedContention(report, further));
    json.array("notes", report.notes);
    json.array("warnings", report.warnings);
    json.endObject();
    return json.take();
}

} // namespace lockscope
