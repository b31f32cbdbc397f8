// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/facts/factjson.h"

#include "reports/activityreport.h"

#include <array>

namespace lockscope {

namespace {

QLatin1StringView valueShapeName(ValueShape shape)
{
    static constexpr std::array names { "empty", "flag", "number", "time", "random_id", "name", "text", "document" };
    return QLatin1StringView(names[size_t(shape)]);
}

QLatin1StringView factBoundName(bool isExact) { return heldBoundName(isExact ? HeldBound::Exact : HeldBound::AtLeast); }

/// Writes null for an empty list, and else one object for each item.
template <typename Item, typename Writer>
void writeFactList(JsonWriter& json, const char* name, const QList<Item>& items, const Writer& writeFields)
{
    if (items.isEmpty())
        return json.field(name, std::nullopt);

    json.objects(name, items, writeFields);
}

void writeStoredFacts(JsonWriter& json, const StoredFacts& stored)
{
    json.fieldOrNull("type", QString::fromUtf8(stored.type));
    json.field("size", stored.size);
    json.field("shape", stored.shape ? std::optional(valueShapeName(*stored.shape)) : std::nullopt);
    json.field("is_lock", stored.isLock);
    json.fieldOrNull("token_fingerprint", stored.fingerprint);

    const bool isTtlKnown = !stored.type.isEmpty() && stored.exists() && stored.isConfirmed;
    json.field("has_ttl", isTtlKnown ? std::optional(stored.ttlMs.has_value()) : std::nullopt);
    json.field("ttl_ms", stored.ttlMs);
    writeFactList(json, "related_keys", stored.relatedKeys, [&json](const RelatedKeyFacts& related) {
        json.bytes("key", related.key);
        json.fieldOrNull("role", related.role);
        json.fieldOrNull("type", QString::fromUtf8(related.type));
        json.field("ttl_ms", related.ttlMs);
    });
}

void writeHolderFacts(JsonWriter& json, const std::optional<HolderFacts>& holder)
{
    if (!holder)
        return json.field("holder", std::nullopt);

    json.beginObject("holder");
    json.fieldOrNull("name", holder->name);
    json.field("count", holder->count);
    json.field("connected", holder->isConnected);
    json.field("liveness", livenessName(holder->liveness));
    json.field("held_ms", holder->heldMs > 0 ? std::optional(holder->heldMs) : std::nullopt);
    json.timeField("last_active_at", std::max(holder->lastSignAtMs, holder->processSeenAtMs));
    json.endObject();
}

void writeServerEvents(JsonWriter& json, const std::optional<ServerEvents>& events)
{
    if (!events)
        return json.field("server", std::nullopt);

    json.beginObject("server");
    json.field("duration_ms", events->periodMs);
    json.field("evictions", events->evictions);
    writeFactList(json, "errors", events->errors.keys(), [&json, &events](const QByteArray& code) {
        json.bytes("code", code);
        json.field("count", events->errors.value(code));
    });
    json.endObject();
}

} // namespace

void writeFactSheet(JsonWriter& json, const FactSheet& sheet)
{
    json.beginObject();
    json.bytes("key", sheet.key);
    json.field("db", sheet.database);
    writeStoredFacts(json, sheet.stored.value_or(StoredFacts()));

    json.field("lease_ms", sheet.lease ? std::optional(sheet.lease->lengthMs) : std::nullopt);
    json.field("lease_bound", sheet.lease ? std::optional(factBoundName(sheet.lease->isExact)) : std::nullopt);
    json.fieldOrNull("lease_command", sheet.lease ? sheet.lease->command : QString());
    writeHolderFacts(json, sheet.holder);
    json.field("waiters", sheet.waiters ? sheet.waiters->count : std::nullopt);
    writeKeyActivity(json, sheet.activity);

    writeFactList(json, "last_holds", sheet.lastHolds, [&json](const HoldEndFacts& hold) {
        json.timeField("until", hold.atMs);
        json.field("ended", holdEndName(hold.ending));
        json.field("certain", hold.isCertain);
        json.field("held_ms", hold.heldMs);
        json.field("held_bound", hold.heldMs ? std::optional(factBoundName(hold.isLengthExact)) : std::nullopt);
    });
    writeServerEvents(json, sheet.server);
    json.endObject();
}

QByteArray freeKeyToJson(const FactSheet& sheet)
{
    return jsonObject([&](JsonWriter& json) {
        json.bytes("key", sheet.key);
        json.field("db", sheet.database);
        json.field("exists", false);
        json.field("held", false);
        json.name("facts");
        writeFactSheet(json, sheet);
    });
}

} // namespace lockscope
