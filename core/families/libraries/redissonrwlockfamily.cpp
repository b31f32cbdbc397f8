// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/elements.h"
#include "families/model/families.h"
#include "families/model/operatortoken.h"
#include "families/model/ownlockrule.h"
#include "families/model/redissonnames.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr const char* modeAndHolders = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "a hash that has a TTL, a 'mode' field (read or write) and CLIENT_UUID:THREAD fields");
constexpr const char* modeWithoutTtl = QT_TRANSLATE_NOOP("lockscope::Rules",
    "a hash that has a 'mode' field (read or write) and CLIENT_UUID:THREAD fields, but lacks the TTL that Redisson "
    "sets");

// A writer takes everything with it, also what its own thread reads. Of readers only one goes: then the lock lives as
// long as the longest hold of those who stay, and where no hold is left, they are dead and the lock ends.
constexpr const char* redissonRwlockReleaseBody = R"(local mode = redis.call('HGET', KEYS[1], 'mode')
if (mode ~= 'read' and mode ~= 'write') or redis.call('HLEN', KEYS[1]) > 10000 then return {'changed', ''} end
local writer
local readers = {}
for _, field in ipairs(redis.call('HKEYS', KEYS[1])) do
    if string.sub(field, -6) == ':write' then
        writer = field
    elseif field ~= 'mode' then
        readers[#readers + 1] = field
    end
end
local holder = ARGV[1]
if holder == 'mode' or redis.call('HEXISTS', KEYS[1], holder) == 0 then
    holder = writer or readers[1] or ''
    if ARGV[2] ~= '1' or holder == '' then return {'changed', holder} end
end
local function holds(reader)
    local keys = {}
    local count = math.min(tonumber(redis.call('HGET', KEYS[1], reader)) or 0, 1000)
    for i = 1, count do keys[i] = ARGV[4] .. ':' .. reader .. ':rwlock_timeout:' .. i end
    return keys
end
local longest = -1
local ended = {}
for _, reader in ipairs(readers) do
    for _, hold in ipairs(holds(reader)) do
        if holder == writer or reader == holder then
            ended[#ended + 1] = hold
        else
            longest = math.max(longest, redis.call('PTTL', hold))
        end
    end
end
local is_last = holder == writer or (#readers == 1 and not writer)
if is_last then wake(ARGV[3], holder == writer and '1' or '0') end
if #ended > 0 then redis.call('DEL', unpack(ended)) end
if is_last then
    redis.call('DEL', KEYS[1])
else
    redis.call('HDEL', KEYS[1], holder)
    if not writer and longest > 0 then redis.call('PEXPIRE', KEYS[1], longest) end
end
return {'released', holder}
)";

constexpr const char* redissonRwlockCompareHolder = R"(local mode = redis.call('HGET', KEYS[1], 'mode')
local shown = ARGV[1]
if (mode ~= 'read' and mode ~= 'write') or shown == 'mode' or redis.call('HEXISTS', KEYS[1], shown) == 0 then
    local fields = redis.call('HLEN', KEYS[1]) <= 10000 and redis.call('HKEYS', KEYS[1]) or {}
    return {'changed', fields[1] ~= 'mode' and fields[1] or fields[2] or ''}
end
)";
constexpr const char* onlyAlone
    = R"(if redis.call('HLEN', KEYS[1]) > 2 then return {'shared', redis.call('HLEN', KEYS[1]) - 1} end
)";
constexpr const char* onlyWriter = R"(if string.sub(shown, -6) ~= ':write' then return {'reader'} end
)";
constexpr const char* redissonRwlockSwapHolder
    = R"(redis.call('HSET', KEYS[1], ARGV[3], redis.call('HGET', KEYS[1], shown))
redis.call('HDEL', KEYS[1], shown)
)";
constexpr const char* redissonRwlockTellWaiters = "wake(ARGV[4], mode == 'write' and '1' or '0')\n";

bool isWriter(QByteArrayView field) { return field.endsWith(":write") && isRedissonHolder(field.chopped(6)); }

bool isMode(const KeyElement& field)
{
    return field.name == "mode" && (field.value == "read" || field.value == "write");
}

class RedissonReadWriteLock final : public TypedFamily<KeyType::Hash> {
public:
    [[nodiscard]] QLatin1StringView name() const override { return QLatin1StringView("redisson-rwlock"); }

    [[nodiscard]] FamilyFacts facts() const override
    {
        return { "Redisson RReadWriteLock (Java)",
            "`NAME`: hash; `{NAME}:HOLDER:rwlock_timeout:N`: one string for each hold of a reader",
            "field `CLIENT_UUID:THREAD_ID` of a reader, `CLIENT_UUID:THREAD_ID:write` of the writer; values count "
            "re-entries; field `mode`",
            "30 s, renewed every 10 s; an explicit lease is never renewed",
            QT_TRANSLATE_NOOP("lockscope::Afterwards",
                "the holder keeps running; its `unlock()` call throws an exception. A crashed reader's field remains "
                "as long as other readers renew the lock") };
    }

    [[nodiscard]] Recognition recognise(const KeySample& sample) const override
    {
        if (sample.type != KeyType::Hash || sample.size < 2)
            return {};
        bool hasMode = false;
        const bool shaped = everyElement(sample, [&](const KeyElement& field) {
            if (isMode(field))
                return hasMode = true;
            return (isRedissonHolder(field.name) || isWriter(field.name)) && isEntryCount(field.value);
        });
        if (!shaped || !hasMode)
            return {};
        return sample.ttlMs >= 0 ? Recognition { 0.98F, modeAndHolders } : Recognition { 0.8F, modeWithoutTtl };
    }

    [[nodiscard]] LockReading read(const KeySample& sample) const override
    {
        LockReading reading;
        reading.mode = LockMode::Read;
        for (const KeyElement& field : sample.elements) {
            if (field.name == "mode") {
                if (field.value == "write")
                    reading.mode = LockMode::Write;
                continue;
            }
            const bool writes = isWriter(field.name);
            LockHolder holder { field.name, -1, field.value.toLongLong(), writes ? LockMode::Write : LockMode::Read };
            reading.holders.push_back(std::move(holder));
        }
        sortByToken(reading.holders);
        std::stable_partition(reading.holders.begin(), reading.holders.end(),
            [](const LockHolder& holder) { return holder.mode == LockMode::Write; });
        reading.held = !reading.holders.empty();
        return reading;
    }

    [[nodiscard]] QList<OwnerHint> ownerHints(const QByteArray& token) const override
    {
        return redissonOwnerHints(token);
    }

    [[nodiscard]] WaiterSource waiters(const QByteArray& key) const override
    {
        return { WaiterSource::Kind::Channel, redissonPrefixed("redisson_rwlock", key) };
    }

    [[nodiscard]] QByteArray holderLeaseKey(const QByteArray& key, const QByteArray& token) const override
    {
        return isWriter(token) ? QByteArray() : QByteArray(redissonTagged(key) + ':' + token + ":rwlock_timeout:1");
    }

    [[nodiscard]] QList<ScriptFingerprint> fingerprints() const override
    {
        constexpr const char* version = "Redisson 4.7";
        return { { "95553a6ff11176c18e71344e89d116b06fd6f753", "read acquire", version },
            { "6306ba3bf1f563b284bed52d305fce615c6664d9", "write acquire", version },
            { "27dbe744e95c1d854a7f556cc6817030de2d0d01", "read force-release", version },
            { "2e2cb2a3b13e2e80e4236ef6a25beaf365dba608", "write force-release", version } };
    }

    [[nodiscard]] ReleaseRecipe releaseRecipe() const override
    {
        static const QByteArray source = wakingRecipeFor(KeyType::Hash, redissonRwlockReleaseBody);
        return { source,
            QT_TRANSLATE_NOOP("lockscope::Recipes",
                "Releasing a read lock removes that reader, regardless of its reentrancy count. Releasing the write "
                "lock also removes any read locks held by the same thread. If no holders remain, Lockscope deletes the "
                "lock and wakes waiters, as Redisson does. The holder keeps running, and its unlock() will fail.") };
    }

    [[nodiscard]] QList<QByteArray> releaseArguments(const QByteArray& key) const override
    {
        return { redissonPrefixed("redisson_rwlock", key), redissonTagged(key) };
    }

    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override
    {
        if (!needsTtl(act))
            return LockFamily::actRecipe(act);
        const bool swaps = act == LockAct::TakeOver || act == LockAct::HandBack;
        return { leaseActScript(act,
                     { KeyType::Hash, QByteArray(redissonRwlockCompareHolder) + (swaps ? onlyWriter : onlyAlone),
                         redissonRwlockSwapHolder, redissonRwlockTellWaiters }),
            leaseActExplanation(act) };
    }

    [[nodiscard]] const char* restoreObstacle() const override
    {
        return QT_TRANSLATE_NOOP(
            "lockscope::Restore", "each reader's locks are stored in separate keys, which were not saved");
    }

    [[nodiscard]] QByteArray operatorToken(const QByteArray& /*holder*/, const QByteArray& /*who*/) const override
    {
        return redissonOperatorToken() + ":write";
    }

    [[nodiscard]] OwnLockRule ownLockRule(const QByteArray& /*key*/) const override
    {
        const OwnLockFormat format { .type = KeyType::Hash,
            .newToken = [] { return QByteArray(redissonOperatorToken() + ":write"); },
            .create = "redis.call('HSET', key, token, 1, 'mode', 'write')",
            .holds = "redis.call('HEXISTS', key, token) == 1 and redis.call('HLEN', key) == 2" };
        return { .servedDoubt = ownLockMayBeRedisson, .format = format, .isSelectable = true };
    }

    [[nodiscard]] int ownLockFit(const QByteArray& /*key*/, const QByteArray& token) const override
    {
        return isWriter(token) && isOperatorToken(token) ? fitByToken : 0;
    }
};

} // namespace

std::unique_ptr<LockFamily> makeRedissonRwlockFamily() { return std::make_unique<RedissonReadWriteLock>(); }

} // namespace lockscope
