// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/audittext.h"

#include "base/clock.h"
#include "base/text/bytetext.h"
#include "base/text/jsonwriter.h"
#include "errors/errortext.h"
#include "operations/restore/publicentry.h"
#include "reports/csvfield.h"
#include "reports/lockjson.h"

namespace lockscope {

namespace {

void writeTimeOrNull(JsonWriter& json, QByteArrayView name, qint64 ms)
{
    json.timeField(name, ms > 0 ? std::optional(ms) : std::nullopt);
}

void writeNumberOrNull(JsonWriter& json, QByteArrayView name, qint64 value, bool known)
{
    json.field(name, known ? std::optional(value) : std::nullopt);
}

void writeNodes(JsonWriter& json, const QList<AuditNodeResult>& nodes)
{
    json.objects("nodes", nodes, [&](const AuditNodeResult& node) {
        json.field("node", node.node);
        json.field("outcome", QString::fromUtf8(node.outcome));
        json.fieldOrNull("error", node.error);
    });
}

void writeAftermath(JsonWriter& json, const std::optional<AuditAftermath>& aftermath)
{
    if (!aftermath)
        return json.field("next_holder", std::nullopt);
    json.beginObject("next_holder");
    json.fieldOrNull("token_fingerprint", aftermath->nextFingerprint);
    writeNumberOrNull(json, "after_ms", aftermath->afterMs, aftermath->afterMs >= 0);
    json.field("watched_ms", aftermath->watchedMs);
    json.endObject();
}

void writeWhoAndWhere(JsonWriter& json, const AuditEntry& entry)
{
    json.field("id", entry.id);
    writeTimeOrNull(json, "at", entry.atMs);
    json.field("os_user", entry.osUser);
    json.field("host", entry.host);
    json.field("redis_user", entry.redisUser);
    json.fieldOrNull("environment", entry.environment);
    json.field("server", entry.server);
    json.field("db", entry.database);
}

void writeOutcome(JsonWriter& json, const AuditEntry& entry)
{
    json.fieldOrNull("outcome", entry.outcome);
    writeTimeOrNull(json, "outcome_at", entry.outcomeAtMs);
    json.fieldOrNull("outcome_fingerprint", entry.outcomeFingerprint);
    json.fieldOrNull("error", entry.error);
    writeNodes(json, entry.nodes);
    writeAftermath(json, entry.aftermath);
    writeNumberOrNull(json, "restored_by", entry.restoredBy, entry.restoredBy > 0);
}

QString timeText(qint64 ms) { return ms > 0 ? rfc3339(QDateTime::fromMSecsSinceEpoch(ms)) : QString(); }

QString numberText(qint64 value, bool known) { return known ? QString::number(value) : QString(); }

QString nodesText(const QList<AuditNodeResult>& nodes)
{
    QStringList texts;
    for (const AuditNodeResult& node : nodes)
        texts += node.node + QLatin1Char('=') + QString::fromUtf8(node.outcome);
    return texts.join(QLatin1Char(' '));
}

QByteArray csvLine(const AuditEntry& logged)
{
    const AuditEntry entry = withoutSecretFingerprints(logged);
    const bool hasNext = entry.aftermath.has_value();
    const QStringList cells { QString::number(entry.id), timeText(entry.atMs), entry.osUser, entry.host,
        entry.redisUser, entry.environment, entry.server, QString::number(entry.database), entry.action, entry.family,
        displayText(entry.key), entry.tokenFingerprint, entry.type, numberText(entry.ttlMs, entry.ttlMs >= 0),
        QString(oldValueStateName(entry.oldValueState)), entry.reason, entry.ticket,
        numberText(entry.relatedId, entry.relatedId > 0), entry.outcome, timeText(entry.outcomeAtMs),
        entry.outcomeFingerprint, entry.error, nodesText(entry.nodes),
        hasNext ? entry.aftermath->nextFingerprint : QString(),
        numberText(hasNext ? entry.aftermath->afterMs : -1, hasNext && entry.aftermath->afterMs >= 0),
        numberText(entry.restoredBy, entry.restoredBy > 0) };
    QByteArrayList line;
    for (const QString& cell : cells)
        line += csvField(cell);
    line += csvKeyBytes(entry.key);
    return line.join(',') + "\r\n";
}

} // namespace

QByteArray auditEntryToJson(const AuditEntry& logged)
{
    const AuditEntry entry = withoutSecretFingerprints(logged);
    return jsonObject([&](JsonWriter& json) {
        writeWhoAndWhere(json, entry);
        json.field("action", entry.action);
        json.fieldOrNull("family", entry.family);
        json.bytes("key", entry.key);
        json.fieldOrNull("token_fingerprint", entry.tokenFingerprint);
        json.fieldOrNull("type", entry.type);
        writeNumberOrNull(json, "ttl_ms", entry.ttlMs, entry.ttlMs >= 0);
        json.field("old_value", oldValueStateName(entry.oldValueState));
        writeTimeOrNull(json, "value_read_at", entry.valueReadAt);
        json.field("reason", entry.reason);
        json.fieldOrNull("ticket", entry.ticket);
        writeNumberOrNull(json, "related_id", entry.relatedId, entry.relatedId > 0);
        writeOutcome(json, entry);
    });
}

QByteArray auditVerdictToJson(const AuditVerdict& verdict)
{
    return jsonObject([&](JsonWriter& json) {
        json.field("whole", verdict.whole);
        json.field("rows", verdict.rows);
        json.field("entries", verdict.entries);
        json.fieldOrNull("head", QString::fromLatin1(verdict.head));
        writeNumberOrNull(json, "bad_row", verdict.badRow, verdict.badRow > 0);
        json.fieldOrNull("fault", verdict.fault);
    });
}

QByteArray restoreResultToJson(const RestoreResult& result)
{
    JsonWriter json;
    json.beginObject();
    json.field("audit_id", result.auditId);
    writeNumberOrNull(json, "restore_id", result.restoreId, result.restoreId > 0);
    json.bytes("key", result.key);
    json.fieldOrNull("server", result.server);
    writeNumberOrNull(json, "db", result.database, !result.server.isEmpty());
    json.field("outcome", restoreOutcomeName(result.outcome));
    json.fieldOrNull("token_fingerprint", result.mayBeSecret ? QString() : result.tokenFingerprint);
    writeNumberOrNull(json, "ttl_ms", result.ttlMs, result.ttlMs >= 0);
    if (!result.caution.isEmpty())
        json.field("caution", result.caution);
    if (!result.nodes.isEmpty())
        writeNodes(json, auditNodes(result));
    QByteArray text = json.take();
    // errorToJson() returns an object with the one field that belongs here.
    const QByteArray error = result.error ? errorToJson(*result.error) : QByteArray("{\"error\":null}");
    return text + ',' + error.mid(1);
}

AuditFileForm auditJsonForm() { return { "{\"entries\":[\n", ",\n", &auditEntryToJson, "\n]}\n" }; }

AuditFileForm auditCsvForm()
{
    return { "id,at,os_user,host,redis_user,environment,server,db,action,family,key,token_fingerprint,type,"
             "ttl_ms,old_value,reason,ticket,related_id,outcome,outcome_at,outcome_fingerprint,error,nodes,"
             "next_fingerprint,next_after_ms,restored_by,key_base64\r\n",
        {}, &csvLine, {} };
}

} // namespace lockscope
