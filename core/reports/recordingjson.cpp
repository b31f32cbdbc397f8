// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/recordingjson.h"

#include "recording/historytext.h"
#include "recording/recordedcoverage.h"
#include "recording/restoredholds.h"
#include "reports/coveragejson.h"
#include "reports/serverjson.h"

namespace lockscope {

void writeGap(JsonWriter& json, const char* name, const std::optional<RecordedGap>& gap)
{
    if (!gap)
        return json.field(name, std::nullopt);
    json.beginObject(name);
    json.timeField("since", gap->sinceMs > 0 ? std::optional(gap->sinceMs) : std::nullopt);
    json.timeField("until", gap->untilMs > 0 ? std::optional(gap->untilMs) : std::nullopt);
    json.field("reason", gapReasonName(gap->reason));
    json.endObject();
}

QByteArray gapToJson(const RecordedGap& gap)
{
    return jsonObject([&](JsonWriter& json) {
        writeGap(json, "gap", gap);
        writeBlindSpots(json, Coverage(gapSpot(gap)));
    });
}

void writeFilters(JsonWriter& json, const char* name, const QList<RecordedFilter>& filters)
{
    const auto writeList = [&json](const char* listName, const QList<QByteArray>& values) {
        json.array(listName, values, [&](const QByteArray& value) { json.string(QString::fromUtf8(value)); });
    };
    json.array(name, filters, [&](const RecordedFilter& filter) {
        const LockSelection& selection = filter.selection;
        json.beginObject();
        json.field("export", filter.isExport);
        if (selection.key)
            json.bytes("key", *selection.key);
        writeList("match", selection.matches);
        writeList("families", selection.families);
        json.field("db", selection.database ? std::optional<qint64>(*selection.database) : std::nullopt);
        json.endObject();
    });
}

QByteArray coverageToJson(const LockHistory& history, const Coverage& coverage)
{
    return jsonObject([&](JsonWriter& json) {
        json.beginObject("coverage");
        writeFilters(json, "filters", history.filters);
        json.array("dbs", history.databases);
        json.field("polled", history.wasPolled);
        json.field("unreadable_keys", qint64(history.unreadableKeys));
        json.field("unread_holds", qint64(history.unreadHolds));
        json.field("sampled_out", qint64(history.sampledKeys));
        json.endObject();
        writeCoverage(json, coverage);
    });
}

QByteArray overlapToJson(const LockHistory& history, const HoldOverlap& overlap)
{
    const RecordedName& name = history.locks[overlap.lock];
    const auto print = [](TokenPrint token) { return QString::fromLatin1(shownPrint(token).mid(1)); };
    return jsonObject([&](JsonWriter& json) {
        json.beginObject("overlap");
        json.bytes("key", name.key);
        json.field("db", name.database);
        json.field("first", print(overlap.first));
        json.field("second", print(overlap.second));
        json.timeField("from", overlap.fromMs);
        json.timeField("until", overlap.untilMs);
        json.endObject();
    });
}

QByteArray heldToJson(const LockHistory& history, const HeldInterval& held)
{
    const RecordedName& name = history.locks[held.lock];
    const HistoryHolder holder = history.holderOf(held);
    const AuditEntry& act = history.acts[held.act];
    return jsonObject([&](JsonWriter& json) {
        json.bytes("key", name.key);
        json.field("db", name.database);
        json.field("node", history.nodes.value(name.node));
        json.fieldOrNull("family", QString::fromUtf8(name.family));
        json.fieldOrNull("token_fingerprint", holderFingerprint(holder));
        if (!holder.tokenPrefix.isEmpty())
            json.bytes("token_prefix", holder.tokenPrefix);
        json.beginObject("owner");
        for (const OwnerHint& hint : holder.owner)
            json.field(hint.name, hint.value);
        json.endObject();
        json.field("mode", lockModeName(held.mode));
        json.timeField("from", held.fromMs);
        json.timeField("until", held.ended == HoldEnd::StillHeld ? std::nullopt : std::optional<qint64>(held.untilMs));
        json.field("held_ms", held.lengthMs());
        json.field("ended", holdEndName(held.ended));
        json.fieldOrNull("loss", QString(lossCauseName(held.loss)));
        json.field("unread", held.isUnread);
        json.field("renewals", held.renewals);
        json.field("waiters_max", held.waitersMax < 0 ? std::nullopt : std::optional<qint64>(held.waitersMax));
        json.field("uncertain", held.isUncertain);
        json.fieldOrNull("forced_by", held.act == 0 ? QString() : act.osUser + QLatin1Char('@') + act.host);
        json.fieldOrNull("reason", act.reason);
        json.field("audit_id", held.act == 0 || act.isAnnounced ? std::nullopt : std::optional(act.id));
        if (act.isAnnounced)
            json.field("announced", true);
        if (const QString restorer = restorerOf(history, held); !restorer.isEmpty())
            json.field("restorer", restorer);
        if (const QLatin1StringView origin = serverOriginName(history.originOf(held)); !origin.isEmpty())
            json.field("origin", origin);
    });
}

QByteArray statisticsToJson(const HoldStatistics& statistics)
{
    return jsonObject([&](JsonWriter& json) {
        json.bytes("name", statistics.shownName());
        json.field("holds", statistics.holds);
        json.field("total_ms", statistics.heldMs);
        json.field("longest_ms", statistics.longestMs);
        json.field(
            "waiters_max", statistics.waitersMax < 0 ? std::nullopt : std::optional<qint64>(statistics.waitersMax));
        json.field("expired", statistics.allExpiries);
        json.field("forced", qint64(statistics.forced));
        json.field("lost", qint64(statistics.lost));
        json.field("lower_bound", statistics.isLowerBound);
        json.field("uncertain", statistics.isUncertain);
    });
}

} // namespace lockscope
