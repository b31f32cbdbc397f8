// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/countednumber.h"
#include "families/model/elements.h"
#include "families/model/families.h"
#include "families/model/ownlockrule.h"
#include "families/model/redissonnames.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr const char* semaphoreName = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "a number in a key named HASH:semaphore, which is how Redisson stores the semaphores of a map");
constexpr const char* sayingSemaphore
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a number in a key with a semaphore-like name");
constexpr const char* namedNumber = QT_TRANSLATE_NOOP("lockscope::Rules",
    "the key was specified by the user and looks like a semaphore: it stores a number and has no TTL");

// Nobody's permit is known, so what is compared is the number of free ones that was shown.
constexpr const char* redissonSemaphoreReleaseBody = R"(local free = redis.call('GETRANGE', KEYS[1], 0, 1024)
if ARGV[2] ~= '1' and ARGV[1] ~= free then return {'changed', free} end
if not string.match(free, '^-?%d+$') then return {'changed', free} end
if redis.pcall('EXISTS', ARGV[4]) == 1 then return {'counts', free} end
wake(ARGV[3], string.format('%.0f', free + 1))
redis.call('INCRBY', KEYS[1], 1)
return {'released', free}
)";

constexpr const char* redissonSemaphoreNoHolder = QT_TRANSLATE_NOOP(
    "lockscope::Recipes", "The key stores only the number of free permits. It has no holders, TTL or token.");

bool isPermitCount(QByteArrayView bytes) { return isDigits(bytes.startsWith('-') ? bytes.sliced(1) : bytes, 10); }

/// `…:HASH22:semaphore`, the semaphore of one key of a map.
bool isSemaphoreOfMap(QByteArrayView key)
{
    constexpr QByteArrayView suffix = ":semaphore";
    constexpr qsizetype hashLength = 22;
    if (!key.endsWith(suffix))
        return false;
    const QByteArrayView map = key.chopped(suffix.size());
    return map.size() > hashLength + 1 && map[map.size() - hashLength - 1] == ':'
        && map.last(hashLength).indexOf(':') < 0;
}

class RedissonSemaphore final : public TypedFamily<KeyType::String> {
public:
    [[nodiscard]] QLatin1StringView name() const override { return QLatin1StringView("redisson-semaphore"); }
    [[nodiscard]] bool isSemaphore() const override { return true; }

    [[nodiscard]] FamilyFacts facts() const override
    {
        return { "Redisson RSemaphore (Java)", "`NAME`: string, the number of free permits",
            "none: no holder is stored", "none: a permit that is never returned is lost",
            QT_TRANSLATE_NOOP("lockscope::Afterwards",
                "if the holder later returns its permit, the semaphore will have one permit too many") };
    }

    // A number in a string may be anything. Below the plain family's own guess unless Redisson's scripts are on the
    // server.
    [[nodiscard]] Recognition recognise(const KeySample& sample) const override
    {
        // A number of free permits beside permits that are taken is that of another kind of semaphore.
        if (sample.type != KeyType::String || !isPermitCount(sample.value) || sample.hasTellingKey.value_or(false))
            return {};
        if (isSemaphoreOfMap(sample.key))
            return { 0.7F, semaphoreName };
        if (sample.explicitMatch && sample.ttlMs < 0)
            return { 0.4F, namedNumber };
        return sample.key.toLower().contains("semaphore") ? Recognition { 0.3F, sayingSemaphore } : Recognition {};
    }

    [[nodiscard]] LockReading read(const KeySample& sample) const override
    {
        return { LockMode::Semaphore, {}, true, sample.value.toLongLong() };
    }

    [[nodiscard]] QList<OwnerHint> ownerHints(const QByteArray& /*token*/) const override { return {}; }

    [[nodiscard]] WaiterSource waiters(const QByteArray& key) const override
    {
        return { WaiterSource::Kind::Channel, redissonPrefixed("redisson_sc", key) };
    }

    [[nodiscard]] QList<ScriptFingerprint> fingerprints() const override
    {
        return { { "c7dc9d189c1715465a31a06ddbc008585e0c20be", "semaphore acquire", "Redisson 3 (2021)" } };
    }

    [[nodiscard]] ReleaseRecipe releaseRecipe() const override
    {
        static const QByteArray source = wakingRecipeFor(KeyType::String, redissonSemaphoreReleaseBody);
        return { source,
            QT_TRANSLATE_NOOP("lockscope::Recipes",
                "Adds one permit if the number of free permits has not changed, and notifies waiters of the new count, "
                "as Redisson does. Lockscope cannot tell which client holds the permit. If that client returns the "
                "permit later, the semaphore will have one permit too many.") };
    }

    [[nodiscard]] QList<QByteArray> releaseArguments(const QByteArray& key) const override
    {
        return { redissonPrefixed("redisson_sc", key), keyBesideCount(key) };
    }

    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override
    {
        return needsTtl(act) ? ActRecipe { {}, leaseActExplanation(act), redissonSemaphoreNoHolder }
                             : LockFamily::actRecipe(act);
    }

    [[nodiscard]] const char* restoreObstacle() const override
    {
        return QT_TRANSLATE_NOOP(
            "lockscope::Restore", "a returned permit cannot be taken back, because another client may be using it");
    }

    [[nodiscard]] OwnLockRule ownLockRule(const QByteArray& /*key*/) const override
    {
        return { .doubt = ownLockMayBeCount, .servedDoubt = ownLockMayBeRedisson };
    }
};

} // namespace

std::unique_ptr<LockFamily> makeRedissonSemaphoreFamily() { return std::make_unique<RedissonSemaphore>(); }

} // namespace lockscope
