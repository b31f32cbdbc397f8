// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/elements.h"
#include "families/model/families.h"
#include "families/model/ownlockrule.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr const char* latchName = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "a key that is named like a Redisson latch, stores a number and has no TTL");

// It is opened, not passed on: 1 instead of 0, as delete() publishes it, would close it again for those who wait.
constexpr const char* redissonLatchReleaseBody = R"(local count = redis.call('GETRANGE', KEYS[1], 0, 1024)
if (ARGV[2] ~= '1' and ARGV[1] ~= count) or not string.match(count, '^%d+$') then return {'changed', count} end
wake(ARGV[3], '0')
redis.call('DEL', KEYS[1])
return {'released', count}
)";

constexpr const char* onlyCount = QT_TRANSLATE_NOOP(
    "lockscope::Recipes", "A latch is a counter that clients wait on. It has no holder, TTL or token.");

/// Unlike other channels it has braces of its own also around a name that has a hash tag.
QByteArray latchChannel(const QByteArray& key) { return "redisson_countdownlatch__channel__{" + key + '}'; }

class RedissonLatch final : public TypedFamily<KeyType::String> {
public:
    [[nodiscard]] QLatin1StringView name() const override { return QLatin1StringView("redisson-latch"); }

    [[nodiscard]] FamilyFacts facts() const override
    {
        return { "Redisson RCountDownLatch (Java)", "`NAME`: string with the remaining count",
            "none: no holder is stored", "none: the latch stays closed until the count is 0",
            "its `countDown()` finds no latch and does nothing" };
    }

    [[nodiscard]] Recognition recognise(const KeySample& sample) const override
    {
        if (sample.type != KeyType::String || sample.ttlMs >= 0 || !isEntryCount(sample.value))
            return {};
        return sample.key.toLower().contains("latch") ? Recognition { 0.6F, latchName } : Recognition {};
    }

    [[nodiscard]] LockReading read(const KeySample& /*sample*/) const override
    {
        return { LockMode::Semaphore, {}, true, std::nullopt };
    }

    [[nodiscard]] QList<OwnerHint> ownerHints(const QByteArray& /*token*/) const override { return {}; }

    [[nodiscard]] WaiterSource waiters(const QByteArray& key) const override
    {
        return { WaiterSource::Kind::Channel, latchChannel(key) };
    }

    [[nodiscard]] ReleaseRecipe releaseRecipe() const override
    {
        static const QByteArray source = wakingRecipeFor(KeyType::String, redissonLatchReleaseBody);
        return { source,
            QT_TRANSLATE_NOOP("lockscope::Recipes",
                "Opens the latch if its count has not changed. Like the final countDown() call, this deletes the key "
                "and notifies all waiters. The waiters then proceed, even though the work they were waiting for has "
                "not finished.") };
    }
    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override
    {
        return needsTtl(act) || act == LockAct::HandBack ? ActRecipe { {}, leaseActExplanation(act), onlyCount }
                                                         : LockFamily::actRecipe(act);
    }

    [[nodiscard]] QList<QByteArray> releaseArguments(const QByteArray& key) const override
    {
        return { latchChannel(key) };
    }

    [[nodiscard]] OwnLockRule ownLockRule(const QByteArray& /*key*/) const override
    {
        return { .doubt = ownLockMayBeCount };
    }
};

} // namespace

std::unique_ptr<LockFamily> makeRedissonLatchFamily() { return std::make_unique<RedissonLatch>(); }

} // namespace lockscope
