// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/recordingjson.h"

#include "recording/recordedcoverage.h"
#include "reports/coveragejson.h"
#include "reports/serverjson.h"

namespace lockscope {

void writeGap(JsonWriter& json, const char* name, const std::optional<RecordedGap>& gap)
{
    json.name(name);
    if (!gap)
        return json.null();
    json.beginObject();
    writeOptionalTime(json, "since", gap->sinceMs > 0 ? std::optional(gap->sinceMs) : std::nullopt);
    writeOptionalTime(json, "until", gap->untilMs > 0 ? std::optional(gap->untilMs) : std::nullopt);
    json.name("reason");
    json.string(gapReasonName(gap->reason));
    json.endObject();
}

QByteArray gapToJson(const RecordedGap& gap)
{
    JsonWriter json;
    json.beginObject();
    writeGap(json, "gap", gap);
    writeBlindSpots(json, Coverage(gapSpot(gap)));
    json.endObject();
    return json.take();
}

void writeFilters(JsonWriter& json, const char* name, const QList<RecordedFilter>& filters)
{
    const auto writeList = [&json](const char* listName, const QList<QByteArray>& values) {
        json.name(listName);
        json.beginArray();
        for (const QByteArray& value : values)
            json.string(QString::fromUtf8(value));
        json.endArray();
    };
    json.name(name);
    json.beginArray();
    for (const RecordedFilter& filter : filters) {
        const LockSelection& selection = filter.selection;
        json.beginObject();
        json.name("export");
        json.boolean(filter.isExport);
        if (selection.key)
            json.bytes("key", *selection.key);
        writeList("match", selection.matches);
        writeList("families", selection.families);
        json.name("db");
        json.integerOrNull(selection.database ? std::optional<qint64>(*selection.database) : std::nullopt);
        json.endObject();
    }
    json.endArray();
}

QByteArray coverageToJson(const LockHistory& history, const Coverage& coverage)
{
    JsonWriter json;
    json.beginObject();
    json.name("coverage");
    json.beginObject();
    writeFilters(json, "filters", history.filters);
    json.name("dbs");
    json.beginArray();
    for (const qint32 database : history.databases)
        json.integer(database);
    json.endArray();
    json.name("polled");
    json.boolean(history.wasPolled);
    json.name("unreadable_keys");
    json.integer(qint64(history.unreadableKeys));
    json.name("unread_holds");
    json.integer(qint64(history.unreadHolds));
    json.name("sampled_out");
    json.integer(qint64(history.sampledKeys));
    json.endObject();
    writeCoverage(json, coverage);
    json.endObject();
    return json.take();
}

QByteArray overlapToJson(const LockHistory& history, const HoldOverlap& overlap)
{
    const RecordedName& name = history.locks[overlap.lock];
    const auto print = [](TokenPrint token) { return QString::fromLatin1(shownPrint(token).mid(1)); };
    JsonWriter json;
    json.beginObject();
    json.name("overlap");
    json.beginObject();
    json.bytes("key", name.key);
    json.name("db");
    json.integer(name.database);
    json.name("first");
    json.string(print(overlap.first));
    json.name("second");
    json.string(print(overlap.second));
    json.name("from");
    json.time(overlap.fromMs);
    json.name("until");
    json.time(overlap.untilMs);
    json.endObject();
    json.endObject();
    return json.take();
}

QByteArray heldToJson(const LockHistory& history, const HeldInterval& held)
{
    const RecordedName& name = history.locks[held.lock];
    const HistoryHolder holder = history.holderOf(held);
    const AuditEntry& act = history.acts[held.act];
    JsonWriter json;
    json.beginObject();
    json.bytes("key", name.key);
    json.name("db");
    json.integer(name.database);
    json.name("node");
    json.string(history.nodes.value(name.node));
    json.name("family");
    json.stringOrNull(QString::fromUtf8(name.family));
    json.name("token_fingerprint");
    json.stringOrNull(held.holder == 0 ? QString() : QString::fromLatin1(shownPrint(holder.token).mid(1)));
    if (!holder.tokenPrefix.isEmpty())
        json.bytes("token_prefix", holder.tokenPrefix);
    json.name("owner");
    json.beginObject();
    for (const OwnerHint& hint : holder.owner) {
        json.name(hint.name);
        json.string(hint.value);
    }
    json.endObject();
    json.name("mode");
    json.string(lockModeName(held.mode));
    json.name("from");
    json.time(held.fromMs);
    writeOptionalTime(
        json, "until", held.ended == HoldEnd::StillHeld ? std::nullopt : std::optional<qint64>(held.untilMs));
    json.name("ended");
    json.string(holdEndName(held.ended));
    json.name("loss");
    json.stringOrNull(QString(lossCauseName(held.loss)));
    json.name("unread");
    json.boolean(held.isUnread);
    json.name("renewals");
    json.integer(held.renewals);
    json.name("waiters_max");
    json.integerOrNull(held.waitersMax < 0 ? std::nullopt : std::optional<qint64>(held.waitersMax));
    json.name("uncertain");
    json.boolean(held.isUncertain);
    json.name("forced_by");
    json.stringOrNull(held.act == 0 ? QString() : act.osUser + QLatin1Char('@') + act.host);
    json.name("reason");
    json.stringOrNull(act.reason);
    json.name("audit_id");
    json.integerOrNull(held.act == 0 ? std::nullopt : std::optional(act.id));
    json.endObject();
    return json.take();
}

QByteArray statisticsToJson(const HoldStatistics& statistics)
{
    JsonWriter json;
    json.beginObject();
    json.bytes("name", statistics.shownName());
    json.name("holds");
    json.integer(qint64(statistics.holds));
    json.name("total_ms");
    json.integer(statistics.totalMs);
    json.name("longest_ms");
    json.integer(statistics.longestMs);
    json.name("waiters_max");
    json.integerOrNull(statistics.waitersMax < 0 ? std::nullopt : std::optional<qint64>(statistics.waitersMax));
    json.name("expired");
    json.integer(qint64(statistics.expired));
    json.name("forced");
    json.integer(qint64(statistics.forced));
    json.name("lost");
    json.integer(qint64(statistics.lost));
    json.name("lower_bound");
    json.boolean(statistics.isLowerBound);
    json.name("uncertain");
    json.boolean(statistics.isUncertain);
    json.endObject();
    return json.take();
}

} // namespace lockscope
