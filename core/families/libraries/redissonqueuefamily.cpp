// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/elements.h"
#include "families/model/families.h"
#include "families/model/ownlockrule.h"
#include "families/model/redissonnames.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr const char* queueWithoutLock = QT_TRANSLATE_NOOP("lockscope::Rules",
    "the waiter queue of a fair lock that has no holder; the first waiter is blocking all the others");
constexpr const char* waiterDeadlineRole = QT_TRANSLATE_NOOP("lockscope::Roles", "timeouts of the queued waiters");

// Who of them is alive cannot be seen. Each that goes is told: who lives lines up again, and the dead stay away.
constexpr const char* redissonQueueReleaseBody = R"(local waiters = redis.call('LRANGE', KEYS[1], 0, 9999)
local gone = waiters
if redis.call('EXISTS', KEYS[3]) == 1 and KEYS[3] ~= KEYS[1] then return {'changed', waiters[1]} end
if ARGV[2] ~= '1' then
    if waiters[1] ~= ARGV[1] then return {'changed', waiters[1]} end
    gone = { waiters[1] }
end
for _, waiter in ipairs(gone) do wake(ARGV[3] .. ':' .. waiter, '0') end
if #gone < #waiters then wake(ARGV[3] .. ':' .. waiters[#gone + 1], '0') end
for _, waiter in ipairs(gone) do
    redis.call('LREM', KEYS[1], 0, waiter)
    if KEYS[2] ~= KEYS[1] then redis.call('ZREM', KEYS[2], waiter) end
end
return {'released', waiters[1]}
)";

constexpr const char* onlyPlaces = QT_TRANSLATE_NOOP(
    "lockscope::Recipes", "There is no TTL to change, because this lock has only queued waiters and no holder.");

class RedissonQueue final : public LockFamily {
public:
    [[nodiscard]] QLatin1StringView name() const override { return QLatin1StringView("redisson-queue"); }
    [[nodiscard]] std::optional<KeyType> keyType() const override { return KeyType::List; }

    [[nodiscard]] FamilyFacts facts() const override
    {
        return { "Redisson fair lock whose holder is gone (Java)",
            "`redisson_lock_queue:{NAME}`: list of waiters, without the lock `NAME`",
            "`CLIENT_UUID:THREAD_ID` of the first waiter, which blocks all others",
            "none: each waiter keeps its place for 5 min by default, even if it is dead",
            QT_TRANSLATE_NOOP("lockscope::Afterwards",
                "if the waiter is still running, it is notified and rejoins the queue; otherwise, the next waiter gets "
                "the lock") };
    }

    [[nodiscard]] Recognition recognise(const KeySample& sample) const override
    {
        const bool isLeft = sample.type == KeyType::List && sample.hasTellingKey == false
            && !lockOfRedissonQueue(sample.key).isEmpty()
            && everyElement(sample, [](const KeyElement& waiter) { return isRedissonHolder(waiter.name); });
        return isLeft ? Recognition { 0.95F, queueWithoutLock } : Recognition {};
    }

    [[nodiscard]] LockReading read(const KeySample& sample) const override
    {
        if (sample.elements.empty())
            return { LockMode::Exclusive, {}, false, std::nullopt };
        if (sample.elements.empty())
            return { .held = false };
        return { LockMode::Exclusive, { { sample.elements.front().name, -1, 1, LockMode::Exclusive } }, true,
            std::nullopt };
    }

    [[nodiscard]] QList<OwnerHint> ownerHints(const QByteArray& token) const override
    {
        return redissonOwnerHints(token);
    }

    [[nodiscard]] QList<AuxiliaryKey> auxiliaryKeys(const QByteArray& key) const override
    {
        return { { deadlinesOf(key), waiterDeadlineRole } };
    }

    [[nodiscard]] WaiterSource waiters(const QByteArray& key) const override
    {
        return { .kind = WaiterSource::Kind::List, .name = key, .deadlines = deadlinesOf(key) };
    }

    [[nodiscard]] QByteArray nextHolderKey(const QByteArray& key) const override { return lockOfRedissonQueue(key); }

    [[nodiscard]] EventMeaning meaningOf(QByteArrayView event) const override
    {
        if (event == QByteArrayView("rpush") || event == QByteArrayView("lpush"))
            return EventMeaning::Acquired;
        const bool left = event == QByteArrayView("lpop") || event == QByteArrayView("lrem");
        return left ? EventMeaning::Released : elementEventMeaning(event);
    }

    [[nodiscard]] ReleaseRecipe releaseRecipe() const override
    {
        static const QByteArray source = wakingRecipeFor(KeyType::List, redissonQueueReleaseBody);
        return { source,
            QT_TRANSLATE_NOOP("lockscope::Recipes",
                "Removes and notifies the first waiter in the queue (or all waiters, if you skip the token check). "
                "Waiters that are still running rejoin the queue. Nothing is changed if a client has acquired the lock "
                "in the meantime.") };
    }

    [[nodiscard]] QList<QByteArray> releaseKeys(const QByteArray& key) const override
    {
        return { key, deadlinesOf(key), lockOfRedissonQueue(key) };
    }

    [[nodiscard]] QList<QByteArray> releaseArguments(const QByteArray& key) const override
    {
        return { redissonLockChannel(lockOfRedissonQueue(key)) };
    }

    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override
    {
        return needsTtl(act) || act == LockAct::HandBack ? ActRecipe { {}, leaseActExplanation(act), onlyPlaces }
                                                         : LockFamily::actRecipe(act);
    }

    [[nodiscard]] const char* restoreObstacle() const override
    {
        return QT_TRANSLATE_NOOP("lockscope::Restore", "the waiters have already rejoined the queue");
    }

    [[nodiscard]] OwnLockRule ownLockRule(const QByteArray& key) const override
    {
        return { .claim = lockOfRedissonQueue(key).isEmpty() ? NameClaim::None : NameClaim::Certain,
            .obstacle = ownLockOfWrongType };
    }

private:
    [[nodiscard]] static QByteArray deadlinesOf(const QByteArray& queue)
    {
        return redissonPrefixed("redisson_lock_timeout", lockOfRedissonQueue(queue));
    }
};

} // namespace

std::unique_ptr<LockFamily> makeRedissonQueueFamily() { return std::make_unique<RedissonQueue>(); }

} // namespace lockscope
