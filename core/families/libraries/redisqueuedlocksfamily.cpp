// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/elements.h"
#include "families/model/families.h"

#include "base/text/bytetext.h"
#include "families/model/operatortoken.h"
#include "families/model/ownlockrule.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr const char* prefixAndFields = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "a hash named rql:lock:NAME with the fields acq_id, hst_id, ts and ini_ttl");
constexpr const char* prefixAndOlderFields
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a hash named rql:lock:NAME with the fields acq_id, ts and ini_ttl");
constexpr const char* acquirerRule
    = QT_TRANSLATE_NOOP("lockscope::Rules", "the process, thread and fiber IDs in the acquirer ID");
constexpr const char* redisQueuedLocksQueueRole = QT_TRANSLATE_NOOP("lockscope::Roles", "waiter queue");

constexpr QByteArrayView lockPrefix = "rql:lock:";
constexpr QByteArrayView acquirerPrefix = "rql:acq:";

constexpr const char* redisQueuedLocksReleaseBody = R"(local holder = redis.call('HGET', KEYS[1], 'acq_id')
if not holder or (ARGV[2] ~= '1' and holder ~= ARGV[1]) then return {'changed', holder or ''} end
if KEYS[2] ~= KEYS[1] then redis.call('ZREMRANGEBYSCORE', KEYS[2], '-inf', '+inf') end
redis.call('DEL', KEYS[1])
return {'released', holder}
)";

constexpr const char* redisQueuedLocksCompareHolder = R"(local shown = redis.call('HGET', KEYS[1], 'acq_id') or ''
if shown ~= ARGV[1] then return {'changed', shown} end
)";
constexpr const char* redisQueuedLocksSwapHolder = "redis.call('HSET', KEYS[1], 'acq_id', ARGV[3])\n";

QByteArray queueOfRedisQueuedLocks(const QByteArray& key) { return "rql:lock_queue:" + key.mid(lockPrefix.size()); }

class RedisQueuedLocks final : public TypedFamily<KeyType::Hash> {
public:
    [[nodiscard]] QLatin1StringView name() const override { return QLatin1StringView("redis_queued_locks"); }

    [[nodiscard]] FamilyFacts facts() const override
    {
        return { "redis_queued_locks (Ruby)", "`rql:lock:NAME`: hash; `rql:lock_queue:NAME`: sorted set of waiters",
            "`rql:acq:PID/THREAD/FIBER/RACTOR/IDENT`: process and thread", "set by the application",
            QT_TRANSLATE_NOOP("lockscope::Afterwards",
                "the holder does not detect the release; waiters rejoin the queue automatically") };
    }

    [[nodiscard]] Recognition recognise(const KeySample& sample) const override
    {
        if (sample.type != KeyType::Hash || !sample.key.startsWith(lockPrefix))
            return {};
        for (QByteArrayView field : { "acq_id", "ts", "ini_ttl" }) {
            if (!findElement(sample, field))
                return {};
        }
        // Older versions do not write on which host it is.
        return { 0.98F, findElement(sample, "hst_id") ? prefixAndFields : prefixAndOlderFields };
    }

    [[nodiscard]] LockReading read(const KeySample& sample) const override
    {
        const auto* holder = findElement(sample, "acq_id");
        const auto* time = findElement(sample, "ts");
        if (!holder || !time)
            return { .held = false };
        return { LockMode::Exclusive, { { holder->value, -1, 1, LockMode::Exclusive } }, true, std::nullopt,
            qint64(time->value.toDouble() * 1000) };
    }

    [[nodiscard]] QList<OwnerHint> ownerHints(const QByteArray& token) const override
    {
        if (!token.startsWith(acquirerPrefix))
            return {};
        const QList<QByteArray> parts = token.sliced(acquirerPrefix.size()).split('/');
        constexpr const char* names[] = { "pid", "thread", "fiber", "ractor", "identity" };
        QList<OwnerHint> hints;
        for (qsizetype i = 0; i < std::min<qsizetype>(parts.size(), std::size(names)); ++i) {
            if (!parts[i].isEmpty())
                hints.append({ names[i], displayText(parts[i], 80), acquirerRule });
        }
        return hints;
    }

    [[nodiscard]] bool isAuxiliary(QByteArrayView key, KeyType type) const override
    {
        return type == KeyType::SortedSet && key.startsWith("rql:lock_queue:");
    }

    [[nodiscard]] QList<AuxiliaryKey> auxiliaryKeys(const QByteArray& key) const override
    {
        return { { queueOfRedisQueuedLocks(key), redisQueuedLocksQueueRole } };
    }

    [[nodiscard]] WaiterSource waiters(const QByteArray& key) const override
    {
        return { WaiterSource::Kind::SortedSet, queueOfRedisQueuedLocks(key) };
    }

    [[nodiscard]] ReleaseRecipe releaseRecipe() const override
    {
        static const QByteArray source = recipeFor(KeyType::Hash, redisQueuedLocksReleaseBody);
        return { source,
            QT_TRANSLATE_NOOP("lockscope::Recipes",
                "Deletes the lock and empties its queue if the holder has not changed. The library does the same when "
                "it releases a lock by name. Waiters rejoin the queue automatically, possibly in a different order.") };
    }

    [[nodiscard]] QList<QByteArray> releaseKeys(const QByteArray& key) const override
    {
        return { key, queueOfRedisQueuedLocks(key) };
    }

    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override
    {
        if (!needsTtl(act))
            return LockFamily::actRecipe(act);
        return { leaseActScript(act, { KeyType::Hash, redisQueuedLocksCompareHolder, redisQueuedLocksSwapHolder }),
            leaseActExplanation(act) };
    }

    [[nodiscard]] QByteArray operatorToken(const QByteArray& holder, const QByteArray& who) const override
    {
        return acquirerPrefix.toByteArray() + "0/0/0/0/" + LockFamily::operatorToken(holder, who);
    }

    [[nodiscard]] OwnLockRule ownLockRule(const QByteArray& key) const override
    {
        const OwnLockFormat format { .type = KeyType::Hash,
            .newToken = [] { return QByteArray(acquirerPrefix.toByteArray() + "0/0/0/0/" + markedOperatorUuid()); },
            .create = "redis.call('HSET', key, 'acq_id', token, 'hst_id', token, 'ts', now() / 1000, 'ini_ttl', ttl)",
            .holds = "redis.call('HGET', key, 'acq_id') == token" };
        return { .claim = key.startsWith(lockPrefix) ? NameClaim::Certain : NameClaim::None, .format = format };
    }

    [[nodiscard]] int ownLockFit(const QByteArray& key, const QByteArray& token) const override
    {
        return key.startsWith(lockPrefix) && token.startsWith(acquirerPrefix) && isOperatorToken(token) ? fitByToken
                                                                                                        : 0;
    }
};

} // namespace

std::unique_ptr<LockFamily> makeRedisQueuedLocksFamily() { return std::make_unique<RedisQueuedLocks>(); }

} // namespace lockscope
