// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/libraries/distributedlocktoken.h"
#include "families/model/elements.h"
#include "families/model/families.h"
#include "families/model/ownlockrule.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr const char* readersAndTtl = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "a set named NAME.readers that contains MACHINE_PID_GUID members and has a TTL");
constexpr const char* readersWithoutTtl = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "a set named NAME.readers that contains MACHINE_PID_GUID members but has no TTL");
constexpr const char* writerRole
    = QT_TRANSLATE_NOOP("lockscope::Roles", "the current writer, or a marker indicating that a writer is waiting");

constexpr QByteArrayView readersSuffix = ".readers";

constexpr const char* distributedLockReadersReleaseBody = R"(local reader = ARGV[1]
if redis.call('SISMEMBER', KEYS[1], reader) == 0 then
    reader = redis.call('SRANDMEMBER', KEYS[1])
    if ARGV[2] ~= '1' then return {'changed', reader} end
end
redis.call('SREM', KEYS[1], reader)
return {'released', reader}
)";

constexpr const char* compareReader = R"(local shown = ARGV[1]
if redis.call('SISMEMBER', KEYS[1], shown) == 0 then return {'changed', redis.call('SRANDMEMBER', KEYS[1])} end
if redis.call('SCARD', KEYS[1]) > 1 then return {'shared', redis.call('SCARD', KEYS[1])} end
)";
constexpr const char* onlyReaders = QT_TRANSLATE_NOOP("lockscope::Recipes",
    "Taking over a read lock would block only writers, and other readers could still acquire the lock. Take over the "
    "write lock instead.");

class DistributedLockReaders final : public TypedFamily<KeyType::Set> {
public:
    [[nodiscard]] QLatin1StringView name() const override { return QLatin1StringView("distributedlock-readers"); }

    [[nodiscard]] FamilyFacts facts() const override
    {
        return { "DistributedLock.Redis reader-writer lock, readers (.NET)",
            "`NAME.readers`: set; `NAME.writer`: string for the current or waiting writer",
            "`MACHINE_PID_GUID`: machine and process", "30 s, renewed every 9 s",
            QT_TRANSLATE_NOOP("lockscope::Afterwards",
                "the holder is notified through HandleLostToken. A crashed reader's ID stays in the set as long as "
                "other readers renew the lock") };
    }

    [[nodiscard]] Recognition recognise(const KeySample& sample) const override
    {
        if (sample.type != KeyType::Set || !sample.key.endsWith(readersSuffix)
            || !everyElement(sample, [](const KeyElement& reader) { return isDistributedLockToken(reader.name); }))
            return {};
        return sample.ttlMs >= 0 ? Recognition { 0.97F, readersAndTtl } : Recognition { 0.8F, readersWithoutTtl };
    }

    [[nodiscard]] LockReading read(const KeySample& sample) const override
    {
        LockReading reading;
        reading.mode = LockMode::Read;
        for (const KeyElement& reader : sample.elements)
            reading.holders.push_back({ reader.name, -1, 1, LockMode::Read });
        sortByToken(reading.holders);
        reading.held = !reading.holders.empty();
        return reading;
    }

    [[nodiscard]] QList<OwnerHint> ownerHints(const QByteArray& token) const override
    {
        return distributedLockOwnerHints(token);
    }

    [[nodiscard]] QList<AuxiliaryKey> auxiliaryKeys(const QByteArray& key) const override
    {
        return { { excludingKey(key), writerRole } };
    }

    [[nodiscard]] QByteArray excludingKey(const QByteArray& key) const override
    {
        return withoutSuffix(key, readersSuffix) + ".writer";
    }

    [[nodiscard]] WaiterSource waiters(const QByteArray& /*key*/) const override
    {
        return { WaiterSource::Kind::None, {},
            QT_TRANSLATE_NOOP("lockscope::Waiters",
                "Waiters poll the lock. Only one waiting writer is recorded, in the key NAME.writer.") };
    }

    [[nodiscard]] ReleaseRecipe releaseRecipe() const override
    {
        static const QByteArray source = recipeFor(KeyType::Set, distributedLockReadersReleaseBody);
        return { source,
            QT_TRANSLATE_NOOP("lockscope::Recipes",
                "Removes this reader and keeps the others. A waiting writer detects the change on its next attempt. "
                "The removed reader detects the loss at its next renewal.") };
    }

    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override
    {
        if (act == LockAct::TakeOver || act == LockAct::HandBack)
            return { {}, leaseActExplanation(act), onlyReaders };
        if (!needsTtl(act))
            return LockFamily::actRecipe(act);
        return { leaseActScript(act, { KeyType::Set, compareReader, {} }), leaseActExplanation(act) };
    }

    [[nodiscard]] OwnLockRule ownLockRule(const QByteArray& key) const override
    {
        return { .claim = key.endsWith(readersSuffix) ? NameClaim::Possible : NameClaim::None,
            .obstacle = ownLockOfWrongType };
    }
};

} // namespace

std::unique_ptr<LockFamily> makeDistributedLockReadersFamily() { return std::make_unique<DistributedLockReaders>(); }

} // namespace lockscope
