// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/bytetests.h"
#include "families/model/elements.h"
#include "families/model/families.h"
#include "families/model/operatortoken.h"
#include "families/model/ownlockrule.h"
#include "families/model/redissonnames.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr const char* permitsInTimeout = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "a sorted set named {NAME}:timeout that contains 16-byte permit IDs with their expiry times");
constexpr const char* counterRole = QT_TRANSLATE_NOOP("lockscope::Roles", "number of free permits");

constexpr QByteArrayView timeoutSuffix = ":timeout";
constexpr qsizetype permitLength = 16;

/// Up to Redisson 3.16.8 the hexadecimal digits themselves.
bool isPermitId(QByteArrayView member)
{
    return member.size() == permitLength || (member.size() == 2 * permitLength && isLowerHex(member));
}

constexpr double noDeadlineScore = 922337203685477; // of permits that were taken without a lease

// `{x}:timeout` belongs to a semaphore named x or {x}: the counter that is there tells which.
constexpr const char* redissonPermitsReleaseBody = R"(local permit = ARGV[1]
if not redis.call('ZSCORE', KEYS[1], permit) then
    permit = redis.call('ZRANGE', KEYS[1], -1, -1)[1] or ''
    if ARGV[2] ~= '1' then return {'changed', permit} end
end
local counter = KEYS[2]
if KEYS[3] and KEYS[3] ~= KEYS[1] and redis.call('EXISTS', KEYS[2]) == 0 and redis.call('EXISTS', KEYS[3]) == 1 then counter = KEYS[3] end
local free = redis.call('GET', counter) or '0'
if not string.match(free, '^-?%d+$') then return redis.error_reply('ERR ' .. counter .. ' is no number of permits') end
wake(ARGV[3], string.format('%.0f', free + 1))
redis.call('ZREM', KEYS[1], permit)
redis.call('INCRBY', counter, 1)
return {'released', permit}
)";

// A waiter sleeps until the first permit that it has seen ends, or for ever where none does. One a client is enough:
// whoever collects an expired permit wakes the others. The payload is how many may wake.
constexpr const char* redissonPermitsTellWaiters = "wake(ARGV[4], '1')\n";

/// The semaphore's own key of `{NAME}:timeout`, or of `NAME:timeout` where NAME has a brace of its own.
QByteArray semaphoreOf(const QByteArray& key)
{
    const QByteArray tagged = withoutSuffix(key, timeoutSuffix);
    return redissonTagAdded(tagged) ? tagged.sliced(1, tagged.size() - 2) : tagged;
}

constexpr const char* permitsAreNoString = QT_TRANSLATE_NOOP("lockscope::OwnLocks",
    "Redisson keeps a semaphore's permits in a sorted set of this name, so a string would make its clients fail with "
    "WRONGTYPE");

class RedissonPermits final : public TypedFamily<KeyType::SortedSet> {
public:
    [[nodiscard]] QLatin1StringView name() const override { return QLatin1StringView("redisson-permits"); }
    [[nodiscard]] bool isSemaphore() const override { return true; }

    [[nodiscard]] FamilyFacts facts() const override
    {
        return { "Redisson RPermitExpirableSemaphore (Java)",
            "`{NAME}:timeout`: sorted set of permits with deadlines; `NAME`: string, the number of free permits",
            "16 random bytes, which Redisson shows as 32 hexadecimal digits; stored as those digits up to 3.16.8",
            "set on acquisition; an expired permit remains until the next caller removes it",
            QT_TRANSLATE_NOOP("lockscope::Afterwards",
                "the holder keeps running; its `release()` fails and `tryRelease()` returns false") };
    }

    [[nodiscard]] Recognition recognise(const KeySample& sample) const override
    {
        if (sample.type != KeyType::SortedSet || !sample.key.endsWith(timeoutSuffix) || !sample.key.contains('{'))
            return {};
        const bool shaped = everyElement(sample, [](const KeyElement& permit) {
            return isPermitId(permit.name) && (isEpochMs(permit.score) || permit.score == noDeadlineScore);
        });
        return shaped ? Recognition { 0.95F, permitsInTimeout } : Recognition {};
    }

    [[nodiscard]] LockReading read(const KeySample& sample) const override
    {
        LockReading reading { LockMode::Semaphore, membersBeforeDeadline(sample, LockMode::Semaphore), true,
            std::nullopt };
        for (LockHolder& holder : reading.holders) {
            if (holder.ttlMs > maximumTtlMs)
                holder.ttlMs = -1;
        }
        reading.held = !reading.holders.empty();
        return reading;
    }

    [[nodiscard]] QList<OwnerHint> ownerHints(const QByteArray& /*token*/) const override { return {}; }

    [[nodiscard]] bool isAuxiliary(QByteArrayView key, KeyType type) const override
    {
        return type == KeyType::String && key.endsWith(":permitexpirablesemaphore");
    }

    [[nodiscard]] QList<AuxiliaryKey> auxiliaryKeys(const QByteArray& key) const override
    {
        return { { semaphoreOf(key), counterRole } };
    }

    [[nodiscard]] WaiterSource waiters(const QByteArray& key) const override
    {
        return { WaiterSource::Kind::Channel, redissonPrefixed("redisson_sc", semaphoreOf(key)) };
    }

    [[nodiscard]] ReleaseRecipe releaseRecipe() const override
    {
        static const QByteArray source = wakingRecipeFor(KeyType::SortedSet, redissonPermitsReleaseBody);
        return { source,
            QT_TRANSLATE_NOOP("lockscope::Recipes",
                "Returns this permit to the free pool and notifies waiters of the new count, as Redisson does. Other "
                "permits are kept.") };
    }

    [[nodiscard]] QList<QByteArray> releaseKeys(const QByteArray& key) const override
    {
        const QByteArray tagged = withoutSuffix(key, timeoutSuffix);
        const QByteArray semaphore = semaphoreOf(key);
        if (semaphore == tagged)
            return { key, semaphore };
        return { key, semaphore, tagged };
    }

    [[nodiscard]] QList<QByteArray> releaseArguments(const QByteArray& key) const override
    {
        return { redissonPrefixed("redisson_sc", semaphoreOf(key)) };
    }

    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override
    {
        if (!needsTtl(act))
            return LockFamily::actRecipe(act);
        return { deadlineActScript(act, {}, redissonPermitsTellWaiters), leaseActExplanation(act) };
    }

    [[nodiscard]] QByteArray operatorToken(const QByteArray& holder, const QByteArray& /*who*/) const override
    {
        const QByteArray bytes = markedOperatorBytes(permitLength);
        return holder.size() == permitLength ? bytes : bytes.toHex();
    }

    [[nodiscard]] const char* restoreObstacle() const override
    {
        return QT_TRANSLATE_NOOP("lockscope::Restore",
            "the permit was returned to the free pool, so restoring it would create an extra permit");
    }

    [[nodiscard]] OwnLockRule ownLockRule(const QByteArray& key) const override
    {
        const bool isNamed = key.endsWith(timeoutSuffix) && redissonTagAdded(withoutSuffix(key, timeoutSuffix));
        return { .claim = isNamed ? NameClaim::Certain : NameClaim::None, .obstacle = permitsAreNoString };
    }
};

} // namespace

std::unique_ptr<LockFamily> makeRedissonPermitsFamily() { return std::make_unique<RedissonPermits>(); }

} // namespace lockscope
