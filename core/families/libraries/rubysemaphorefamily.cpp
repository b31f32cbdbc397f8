// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/elements.h"
#include "families/model/families.h"
#include "families/model/ownerfield.h"
#include "families/model/ownlockrule.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr const char* grabbedTokens
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a hash named NAME:GRABBED that stores tokens and their acquisition times");
constexpr const char* freeTokensRole = QT_TRANSLATE_NOOP("lockscope::Roles", "free tokens");
constexpr const char* existsRole
    = QT_TRANSLATE_NOOP("lockscope::Roles", "marker indicating that the semaphore is initialized");

constexpr QByteArrayView grabbedSuffix = ":GRABBED";

// As the gem's own signal(): the token goes back to the free ones, where a waiter that blocks there takes it.
constexpr const char* rubySemaphoreReleaseBody = R"(local token = ARGV[1]
if redis.call('HEXISTS', KEYS[1], token) == 0 then
    token = redis.call('HLEN', KEYS[1]) <= 10000 and redis.call('HKEYS', KEYS[1])[1] or ''
    if ARGV[2] ~= '1' or token == '' then return {'changed', token} end
end
redis.call('HDEL', KEYS[1], token)
if KEYS[2] ~= KEYS[1] then redis.call('LPUSH', KEYS[2], token) end
return {'released', token}
)";

constexpr const char* onlyTimeTaken = QT_TRANSLATE_NOOP("lockscope::Recipes",
    "This key must not have a TTL, because it stores the tokens that are in use. If the semaphore expired, it would be "
    "recreated while clients still held those tokens.");

/// Seconds since 1970, as Ruby's to_f writes them.
bool isTimeTaken(const KeyElement& field)
{
    bool isNumber = false;
    const double seconds = field.value.toDouble(&isNumber);
    return isNumber && isEpochMs(seconds * 1000);
}

class RubySemaphore final : public TypedFamily<KeyType::Hash> {
public:
    [[nodiscard]] QLatin1StringView name() const override { return QLatin1StringView("redis-semaphore-ruby"); }
    [[nodiscard]] bool isSemaphore() const override { return true; }

    [[nodiscard]] FamilyFacts facts() const override
    {
        return { "redis-semaphore, sidekiq-unique-jobs 6 (Ruby)",
            "`SEMAPHORE:NAME:GRABBED`: hash of acquired tokens; `:AVAILABLE`: list of free tokens; `:EXISTS`, "
            "`:VERSION`: markers",
            "one number per permit, with its acquisition time as the value; the job ID for sidekiq-unique-jobs",
            "none: a killed client keeps its token unless `stale_client_timeout` is set",
            QT_TRANSLATE_NOOP("lockscope::Afterwards",
                "the holder keeps running. Its `unlock` call returns the token to the pool even if another client has "
                "since acquired that token. The pool then allows one more holder than its limit") };
    }

    [[nodiscard]] Recognition recognise(const KeySample& sample) const override
    {
        const bool isGrabbed
            = sample.type == KeyType::Hash && sample.key.endsWith(grabbedSuffix) && everyElement(sample, isTimeTaken);
        return isGrabbed ? Recognition { 0.95F, grabbedTokens } : Recognition {};
    }

    [[nodiscard]] LockReading read(const KeySample& sample) const override
    {
        LockReading reading;
        reading.mode = LockMode::Semaphore;
        for (const KeyElement& field : sample.elements) {
            const qint64 taken = qint64(field.value.toDouble() * 1000);
            reading.holders.push_back({ field.name, -1, 1, LockMode::Semaphore, taken });
            reading.sinceMs = reading.sinceMs == 0 ? taken : std::min(reading.sinceMs, taken);
        }
        sortByToken(reading.holders);
        reading.held = !reading.holders.empty();
        return reading;
    }

    [[nodiscard]] QList<OwnerHint> ownerHints(const QByteArray& /*token*/) const override { return {}; }

    [[nodiscard]] bool isSharedToken(QByteArrayView /*token*/) const override { return true; }

    [[nodiscard]] bool hasOwnerFields() const override { return true; }

    /// Every holder of a permit has the same token, so only the time of acquisition identifies a hold.
    [[nodiscard]] OwnerFieldsByToken ownerFields(const KeySample& sample) const override
    {
        OwnerFieldsByToken owners;
        for (const KeyElement& field : sample.elements)
            owners[field.name].append(exactOwnerField(field));
        return owners;
    }

    [[nodiscard]] bool isAuxiliary(QByteArrayView key, KeyType type) const override
    {
        if (type == KeyType::String)
            return key.endsWith(":EXISTS") || key.endsWith(":VERSION");
        return type == KeyType::List && key.endsWith(":AVAILABLE");
    }

    [[nodiscard]] QList<AuxiliaryKey> auxiliaryKeys(const QByteArray& key) const override
    {
        const QByteArray semaphore = withoutSuffix(key, grabbedSuffix);
        return { { semaphore + ":AVAILABLE", freeTokensRole }, { semaphore + ":EXISTS", existsRole } };
    }

    [[nodiscard]] WaiterSource waiters(const QByteArray& /*key*/) const override
    {
        return { WaiterSource::Kind::None, {},
            QT_TRANSLATE_NOOP("lockscope::Waiters",
                "Waiters block on the list of free tokens, and Redis does not report which list a client is blocked "
                "on.") };
    }

    [[nodiscard]] ReleaseRecipe releaseRecipe() const override
    {
        static const QByteArray source = recipeFor(KeyType::Hash, rubySemaphoreReleaseBody);
        return { source,
            QT_TRANSLATE_NOOP("lockscope::Recipes",
                "Returns this token to the list of free tokens, as the gem does, so that a waiter can acquire it. The "
                "other holders are not affected.") };
    }

    [[nodiscard]] QList<QByteArray> releaseKeys(const QByteArray& key) const override
    {
        return { key, withoutSuffix(key, grabbedSuffix) + ":AVAILABLE" };
    }

    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override
    {
        return needsTtl(act) || act == LockAct::HandBack ? ActRecipe { {}, leaseActExplanation(act), onlyTimeTaken }
                                                         : LockFamily::actRecipe(act);
    }

    [[nodiscard]] const char* restoreObstacle() const override
    {
        return QT_TRANSLATE_NOOP("lockscope::Restore",
            "the token was returned to the list of free tokens, so restoring it would create a duplicate");
    }

    [[nodiscard]] OwnLockRule ownLockRule(const QByteArray& key) const override
    {
        if (!key.endsWith(grabbedSuffix))
            return LockFamily::ownLockRule(key);
        return { .claim = NameClaim::Possible,
            .proofs = { { relatedKeyOfType(withoutSuffix(key, grabbedSuffix) + ":EXISTS", "string") } },
            .obstacle = ownLockOfWrongType };
    }
};

} // namespace

std::unique_ptr<LockFamily> makeRubySemaphoreFamily() { return std::make_unique<RubySemaphore>(); }

} // namespace lockscope
