// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/tracejson.h"

#include "assessment/advice/contentioncause.h"
#include "assessment/problemtext.h"
#include "assessment/traceproblems.h"
#include "base/text/bytetext.h"
#include "reports/coveragejson.h"
#include "reports/diagnosis/contentionreport.h"

#include <array>
#include <ranges>

namespace lockscope {

namespace {

void writeTracedTime(JsonWriter& json, QByteArrayView name, qint64 epochMs)
{
    json.timeField(name, epochMs > 0 ? std::optional(epochMs) : std::nullopt);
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
        json.countField("attempts", waiter.attempts);
        json.countField("waiting_ms", waiter.waitingMs);
        json.field("style", QLatin1StringView(styles[size_t(waiter.style)]));
        json.field("waiting", waiter.isWaiting);
    });
}

void writeTracedLock(JsonWriter& json, const TracedLock& lock)
{
    static constexpr std::array states { "held", "free", "unknown" };
    json.beginObject();
    json.bytes("key", lock.key);
    json.countField("db", lock.database);
    json.fieldOrNull("node", lock.node);
    json.fieldOrNull("family", lock.family);
    json.field("recognised", lock.isRecognised);
    json.field("state", QLatin1StringView(states[size_t(lock.state)]));
    json.countField("held_ms", lock.heldMs.value_or(-1));
    json.fieldOrNull(
        "held_bound", lock.heldMs ? QString::fromLatin1(lock.isHeldExact ? "exact" : "at_least") : QString());
    json.countField("ttl_ms", lock.ttlMs.value_or(-1));
    json.countField("idle_s", lock.idleSeconds);
    json.countField("acquisitions", lock.acquisitions);
    json.countField("renewals", lock.renewals);
    json.countField("failed_attempts", lock.failedAttempts);
    json.countField("queued", lock.queued);
    json.countField("waiter_count", lock.waiterTotal());
    writeTracedBound(json, "waiters_bound", lock.isWaiterCountExact);
    json.countField("waiting", lock.waitingCount);
    json.countField("wait_total_ms", lock.waitTotalMs);
    json.countField("wait_max_ms", lock.waitMaxMs);
    writeTracedClients(json, lock);
    json.endObject();
}

void writeTracedAddresses(JsonWriter& json, QByteArrayView name, const QList<TracedClient>& clients)
{
    json.array(name, clients, [&](const TracedClient& client) { json.string(utf8OrDisplayText(client.address)); });
}

void writeTraceFindingFields(JsonWriter& json, const TraceFinding& finding)
{
    json.field("kind", traceKindName(finding.kind));
    json.field("severity", traceSeverityName(finding.severity));
    json.field("certainty", traceCertaintyName(finding.certainty));
    json.countField("db", finding.database);
    json.array("keys", finding.keys | std::views::transform(utf8OrDisplayText) | std::ranges::to<QStringList>());
    json.countField("key_count", finding.keyTotal());
    writeTracedAddresses(json, "clients", finding.clients);
    json.field("more_clients", finding.hasMoreClients);
    writeTracedAddresses(json, "victims", finding.victims);
    json.field("more_victims", finding.hasMoreVictims);
    json.countField("count", finding.count);
    writeTracedBound(json, "count_bound", finding.isKeyCountExact);
    json.field("evidence", finding.evidence);
    json.field("fix", finding.fix);
    json.objects("cycle", finding.cycle, [&](const DeadlockStep& step) {
        writeTracedClient(json, step.client);
        json.bytes("holds", step.holds);
        json.bytes("waits_for", step.waitsFor);
        json.countField("holds_db", step.holdsDatabase < 0 ? finding.database : step.holdsDatabase);
        json.countField("waits_for_db", step.waitsForDatabase < 0 ? finding.database : step.waitsForDatabase);
    });
}

void writeFurtherProblemFields(JsonWriter& json, const Problem& problem)
{
    json.field("kind", problemKindName(problem.kind));
    json.field("rule", ruleName(problem.rule));
    json.field("severity", traceSeverityName(problem.severity));
    json.field("certainty", traceCertaintyName(problem.certainty));
    json.countField("db", problem.database);
    json.array("keys", problem.keys | std::views::transform(utf8OrDisplayText) | std::ranges::to<QStringList>());
    json.field("summary", problemSummary(problem));
}

} // namespace

void writeTracedClient(JsonWriter& json, const TracedClient& client)
{
    json.field("addr", utf8OrDisplayText(client.address));
    json.fieldOrNull("name", client.host.isEmpty() ? utf8OrDisplayText(client.name) : client.host);
    json.fieldOrNull("host", client.host);
    json.fieldOrNull("client_name", utf8OrDisplayText(client.name));
    json.fieldOrNull("library", utf8OrDisplayText(client.library));
    json.fieldOrNull("thread", utf8OrDisplayText(client.thread));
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
    return jsonObject([&](JsonWriter& json) {
        json.field("complete", report.isComplete());
        writeBlindSpots(json, report.coverage);
        json.fieldOrNull("stopped_because", traceStopName(report.stop));
        json.fieldOrNull("stop_detail", report.stopDetail);
        writeTracedTime(json, "started_at", report.startedMs);
        json.countField("duration_ms", report.durationMs);
        json.array("nodes", report.nodes);
        json.countField("commands", report.commands);
        json.countField("bytes", report.bytes);
        json.countField("skipped_lines", report.skippedLines);
        json.countField("omitted_locks", report.omittedLocks);
        json.countField("omitted_findings", report.omittedFindings);
        json.countField("audit_id", report.auditId > 0 ? report.auditId : -1);
        json.array("locks", report.locks, writeTracedLock);
        json.objects("findings", report.findings, writeTraceFindingFields);
        json.objects("further_problems", further.problems, writeFurtherProblemFields);
        writeContention(json, explainedContention(report, further));
        json.array("notes", report.notes);
        json.array("warnings", report.warnings);
    });
}

} // namespace lockscope
