// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/savedholder.h"

#include "operations/model/actanswer.h"
#include "redis/luascript.h"
#include "redis/scriptprobe.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace lockscope {

namespace {

using HolderSharing = HolderStorage::Sharing;

// A DUMP payload begins with a type byte below 32, so the two cannot be confused.
constexpr QByteArrayView savedHolderHeader = "lockscope-holder 1\n";
constexpr const char* holderSharingNames[] = { "limited", "independent", "exclusive" };

// ARGV: type, sharing, blocker, digests of the other elements, the holder's TTL, the key's TTL, number of the holder's
// elements; then triples of name, value and TTL, first the holder's and then the shared fields.
constexpr const char* holderRestoreSource
    = R"(local key, kind, sharing, ttl = KEYS[1], ARGV[1], ARGV[2], tonumber(ARGV[5])
local last = 7 + 3 * tonumber(ARGV[7])
local function call(commands, ...) return redis.call(commands[kind], key, ...) end
local function has(name)
    local reply = call({hash = 'HGET', set = 'SISMEMBER', zset = 'ZSCORE', list = 'LPOS'}, name)
    return reply and (kind ~= 'set' or reply == 1)
end
local function names()
    if kind == 'hash' or kind == 'set' then return call({hash = 'HKEYS', set = 'SMEMBERS'}) end
    return call({zset = 'ZRANGE', list = 'LRANGE'}, 0, -1)
end
if KEYS[2] and redis.call('EXISTS', KEYS[2]) == 1 then return 0 end
local found = redis.call('TYPE', key).ok
if found == 'none' then
    last = #ARGV
elseif found ~= kind or sharing == 'exclusive' then
    return 0
elseif sharing == 'limited' then
    if call({hash = 'HLEN', set = 'SCARD', zset = 'ZCARD', list = 'LLEN'}) > #ARGV[4] then return 0 end
    for _, name in ipairs(names()) do
        if not string.find(ARGV[4], string.sub(redis.sha1hex(name), 1, 16), 1, true) then return 0 end
    end
else
    if ARGV[3] ~= '' and has(ARGV[3]) then return 0 end
    for i = 8, last, 3 do
        if has(ARGV[i]) then return 0 end
    end
end
-- A script is not rolled back, so a denied PEXPIRE must fail before the members return without their TTL.
local left = redis.call('PTTL', key)
local setsTtl = ARGV[6] ~= '-1' and (found == 'none' or (left >= 0 and left < ttl))
if setsTtl then redis.call('PEXPIRE', key, math.max(left, 1)) end
-- A list's member returns to its place: the list is appended anew, which keeps its TTL, and the old copy is removed.
if kind == 'list' and found ~= 'none' and ARGV[9] ~= '' then
    local old, merged, at = names(), {}, 1
    redis.call('LREM', key, 1, table.concat(old) .. '-') -- removes nothing, but fails early if it is denied
    for i = 8, last, 3 do
        local place = tonumber(ARGV[i + 1])
        local earlier = string.sub(ARGV[4], 1, 17 * place)
        while at <= math.min(#old, place)
            and string.find(earlier, string.sub(redis.sha1hex(old[at]), 1, 16), 1, true) do
            table.insert(merged, old[at])
            at = at + 1
        end
        table.insert(merged, ARGV[i])
    end
    for i = at, #old do table.insert(merged, old[i]) end
    redis.call('RPUSH', key, unpack(merged))
    for _, name in ipairs(old) do redis.call('LREM', key, 1, name) end
    last = 0
end
-- Likewise, a denied HPEXPIRE must fail while the field does not exist yet.
for i = 8, last, 3 do
    if ARGV[i + 2] ~= '-1' then redis.call('HPEXPIRE', key, ARGV[i + 2], 'FIELDS', 1, ARGV[i]) end
end
for i = 8, last, 3 do
    if kind == 'hash' then
        redis.call('HSET', key, ARGV[i], ARGV[i + 1])
        if ARGV[i + 2] ~= '-1' then redis.call('HPEXPIRE', key, ARGV[i + 2], 'FIELDS', 1, ARGV[i]) end
    elseif kind == 'zset' then
        redis.call('ZADD', key, ARGV[i + 1], ARGV[i])
    else
        call({set = 'SADD', list = 'RPUSH'}, ARGV[i])
    end
end
if setsTtl then redis.call('PEXPIRE', key, found == 'none' and ARGV[6] or ARGV[5]) end
return 1
)";

QJsonArray savedElementsToJson(const std::vector<KeyElement>& elements)
{
    QJsonArray pairs;
    for (const KeyElement& element : elements) {
        QJsonArray pair { QString::fromLatin1(element.name.toBase64()), QString::fromLatin1(element.value.toBase64()) };
        if (element.ttlMs >= 0)
            pair.append(element.ttlMs);
        pairs.append(pair);
    }
    return pairs;
}

QByteArray savedBytes(const QJsonValue& value) { return QByteArray::fromBase64(value.toString().toLatin1()); }

std::vector<KeyElement> savedElementsFromJson(const QJsonArray& pairs)
{
    std::vector<KeyElement> elements;
    for (const auto& pair : pairs)
        elements.push_back({ savedBytes(pair.toArray().at(0)), savedBytes(pair.toArray().at(1)), 0,
            pair.toArray().at(2).toInteger(-1) });
    return elements;
}

bool isHolderRestorable(const SavedHolder& holder, const HolderContext& context)
{
    if (!context.exists)
        return true;
    if (context.type != holder.type || holder.sharing == HolderSharing::Exclusive || !context.isComplete)
        return false;
    return std::all_of(context.elements.begin(), context.elements.end(),
        [&holder](const KeyElement& element) { return holder.otherDigests.contains(elementDigest(element.name)); });
}

/// Only a refusal by the server counts: a connection that does not allow writes never sends the probe.
void checkRestoreScript(Connection& connection, HolderRestoreHandler handler)
{
    connection.send(
        { "EVAL", "return 0", "0" }, [handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
            if (!reply && (isScriptRefusal(reply.error()) || mayRejectScripts(reply.error())))
                handler(RestoreOutcome::Refused, reply.error());
            else
                handler(RestoreOutcome::Possible, std::nullopt);
        });
}

} // namespace

QByteArray elementDigest(const QByteArray& name)
{
    return QCryptographicHash::hash(name, QCryptographicHash::Sha1).toHex().first(16);
}

QByteArray encodeSavedHolder(const SavedHolder& holder)
{
    QJsonObject object { { QStringLiteral("type"), QString(keyTypeName(holder.type)) },
        { QStringLiteral("sharing"), QString::fromLatin1(holderSharingNames[size_t(holder.sharing)]) },
        { QStringLiteral("blocker"), QString::fromLatin1(holder.blocker.toBase64()) },
        { QStringLiteral("elements"), savedElementsToJson(holder.elements) },
        { QStringLiteral("shared_fields"), savedElementsToJson(holder.sharedFields) },
        { QStringLiteral("others"), QString::fromLatin1(holder.otherDigests.join(',')) },
        { QStringLiteral("key_expires"), holder.keyExpires },
        { QStringLiteral("field_expires"), holder.fieldExpires } };
    if (holder.ttlMs >= 0) {
        object.insert(QStringLiteral("ttl_ms"), holder.ttlMs);
        object.insert(QStringLiteral("key_ttl_ms"), holder.keyTtlMs);
    }
    return savedHolderHeader.toByteArray() + QJsonDocument(object).toJson(QJsonDocument::Compact);
}

std::optional<SavedHolder> decodeSavedHolder(const QByteArray& payload)
{
    if (!payload.startsWith(savedHolderHeader))
        return std::nullopt;
    const QJsonObject object = QJsonDocument::fromJson(payload.sliced(savedHolderHeader.size())).object();
    const auto field = [&object](const char* name) { return object.value(QLatin1StringView(name)); };
    const auto* const sharing = std::find(
        std::begin(holderSharingNames), std::end(holderSharingNames), field("sharing").toString().toLatin1());
    SavedHolder holder;
    holder.type = keyTypeByName(field("type").toString().toLatin1());
    holder.elements = savedElementsFromJson(field("elements").toArray());
    if (sharing == std::end(holderSharingNames) || holder.type == KeyType::String || holder.type == KeyType::Other
        || holder.elements.empty())
        return std::nullopt;
    holder.sharing = HolderSharing(sharing - std::begin(holderSharingNames));
    holder.blocker = savedBytes(field("blocker"));
    holder.sharedFields = savedElementsFromJson(field("shared_fields").toArray());
    holder.otherDigests = field("others").toString().toLatin1().split(',');
    holder.otherDigests.removeAll(QByteArray());
    holder.keyExpires = field("key_expires").toBool();
    holder.fieldExpires = field("field_expires").toBool();
    holder.ttlMs = field("ttl_ms").toInteger(-1);
    holder.keyTtlMs = field("key_ttl_ms").toInteger(-1);
    return holder;
}

void checkHolderRestore(
    Connection& connection, const QByteArray& key, const SavedHolder& holder, HolderRestoreHandler handler)
{
    HolderStorage storage { {}, holder.sharing, {}, holder.blocker };
    for (const KeyElement& element : holder.elements)
        storage.names.append(element.name);
    readHolderContext(connection, key, storage,
        [&connection, holder, handler = std::move(handler)](const Result<HolderContext>& context) mutable {
            if (!context)
                handler(RestoreOutcome::Refused, context.error());
            else if (!isHolderRestorable(holder, *context))
                handler(RestoreOutcome::KeyExists, std::nullopt);
            else
                checkRestoreScript(connection, std::move(handler));
        });
}

void sendHolderRestore(Connection& connection, const QByteArray& key, qint64 ttlMs, const SavedHolder& holder,
    HolderRestoreHandler handler, const QByteArray& excludingKey)
{
    static const LuaScript script(holderRestoreSource);

    // Older entries say only whether the key and the fields expire, so these get the holder's TTL.
    const bool hasSavedTtls = holder.ttlMs >= 0 || ttlMs < 0;
    const qint64 elapsedMs = ttlMs < 0 ? 0 : holder.ttlMs - ttlMs;
    const auto remaining = [=](qint64 savedMs, bool expires) {
        if (!hasSavedTtls)
            return QByteArray::number(expires ? ttlMs : -1);
        return QByteArray::number(savedMs < 0 ? -1 : std::max<qint64>(savedMs - elapsedMs, 1));
    };

    QByteArrayList arguments { QString(keyTypeName(holder.type)).toLatin1(), holderSharingNames[size_t(holder.sharing)],
        holder.blocker, holder.otherDigests.join(','), QByteArray::number(ttlMs),
        remaining(holder.keyTtlMs, holder.keyExpires), QByteArray::number(qsizetype(holder.elements.size())) };
    for (const std::vector<KeyElement>* elements : { &holder.elements, &holder.sharedFields }) {
        for (const KeyElement& element : *elements)
            arguments << element.name << element.value << remaining(element.ttlMs, holder.fieldExpires);
    }
    const QByteArrayList keys = excludingKey.isEmpty() ? QByteArrayList { key } : QByteArrayList { key, excludingKey };
    runScript(
        connection, script, keys, arguments, [handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
            if (reply)
                handler(reply->toInteger() == 1 ? RestoreOutcome::Restored : RestoreOutcome::KeyExists, std::nullopt);
            else if (reply.error().kind == ErrorKind::OutcomeUnknown)
                handler(RestoreOutcome::OutcomeUnknown, reply.error());
            else
                handler(RestoreOutcome::Refused, reply.error());
        });
}

} // namespace lockscope
