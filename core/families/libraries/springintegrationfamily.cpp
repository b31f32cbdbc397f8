// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/heuristics/plainfamily.h"
#include "families/model/bytetests.h"
#include "families/model/families.h"
#include "families/model/operatortoken.h"
#include "families/model/ownlockrule.h"
#include "families/model/releasescripts.h"
#include "families/model/stringfamily.h"
#include "families/model/wakeups.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

constexpr const char* springIntegrationNameTokenTtl = QT_TRANSLATE_NOOP("lockscope::Rules",
    "a lock-like key named REGISTRY:PATH that contains a random UUID and has a TTL of at most 60 s");
constexpr const char* springIntegrationNameAndToken
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a lock-like key named REGISTRY:PATH that contains a random UUID");
constexpr const char* springIntegrationTokenOnly
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a key named REGISTRY:PATH that contains a random UUID");
constexpr const char* byPattern = QT_TRANSLATE_NOOP("lockscope::Waiters",
    "Waiters cannot be counted per lock, because they either poll or subscribe to a channel shared by all locks in the "
    "registry.");
constexpr const char* springIntegrationExplanation = QT_TRANSLATE_NOOP("lockscope::Recipes",
    "Deletes the key if it still holds this token, and publishes the key name on the lock registry's channel to wake "
    "waiters. If the key name contains several colons, Lockscope cannot determine the registry name and notifies every "
    "possible channel. The holder keeps running, and learns of the loss only when it unlocks. Other threads of the "
    "holder's process wait "
    "inside the JVM and stay blocked until the holder unlocks, so restart that process if the holder hangs.");
constexpr const char* springExpiryWakesNobody = QT_TRANSLATE_NOOP("lockscope::Recipes",
    "Changes the TTL if the key still holds this token. An expiry does not wake PUB_SUB_LOCK waiters: they retry only "
    "after expireAfter (60 s by default). To wake them at once, release the lock instead.");

// pcall for the channels of older versions: an ACL user that has only `&REGISTRY-channel:*` can still release.
constexpr const char* springPublish = R"(local perKey = (#ARGV - 2) / 2
for i = 3, 2 + perKey do redis.call('PUBLISH', ARGV[i], KEYS[1]) end
for i = 3 + perKey, #ARGV do redis.pcall('PUBLISH', ARGV[i], KEYS[1]) end
)";

constexpr const char* springIntegrationVersion = "Spring Integration 7.1";

// A UUID in a key with a TTL is all there is to see: the scripts in the server's cache decide (`served`).
Recognition recogniseSpringIntegration(const KeySample& sample)
{
    if (sample.ttlMs < 0 || !isUuidV4(sample.value) || sample.key.indexOf(':') <= 0)
        return {};
    if (!hasLockLikeName(sample.key))
        return { 0.1F, springIntegrationTokenOnly };
    const bool usual = std::max(sample.ttlMs, sample.longestTtlMs) <= 60'000;
    return usual ? Recognition { 0.4F, springIntegrationNameTokenTtl }
                 : Recognition { 0.3F, springIntegrationNameAndToken };
}

class SpringIntegrationFamily final : public StringFamily {
public:
    using StringFamily::StringFamily;

    [[nodiscard]] WaiterSource waiters(const QByteArray& /*key*/) const override
    {
        return { WaiterSource::Kind::None, {}, byPattern };
    }
    [[nodiscard]] bool reusesToken() const override { return true; } // the registry's client ID
    [[nodiscard]] ReleaseRecipe releaseRecipe() const override
    {
        static const QByteArray source = compareAndDeleteScript(springPublish);
        return { source, springIntegrationExplanation };
    }
    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override
    {
        ActRecipe recipe = StringFamily::actRecipe(act);
        if (act == LockAct::Shorten || act == LockAct::AddTtl)
            recipe.explanation = springExpiryWakesNobody;
        return recipe;
    }
    [[nodiscard]] std::optional<ReleaseTransaction> releaseTransaction(const QByteArray& key) const override
    {
        return ReleaseTransaction { .wakeUps = springWakeUps(key) };
    }
    [[nodiscard]] QList<QByteArray> releaseArguments(const QByteArray& key) const override
    {
        QList<QByteArray> channels;
        for (const WakeUps wakeUps = springWakeUps(key); const WakeUp& wakeUp : wakeUps)
            channels += wakeUp.name;
        return channels;
    }
    /// As a registry has it, so that the lock is still seen to be one of this family, and its release wakes the
    /// waiters.
    [[nodiscard]] QByteArray operatorToken(const QByteArray& /*holder*/, const QByteArray& /*who*/) const override
    {
        return markedOperatorUuid();
    }
    /// Only the release of a UUID wakes the waiters of older versions.
    [[nodiscard]] OwnLockRule ownLockRule(const QByteArray& /*key*/) const override
    {
        return { .format = OwnLockFormat { .newToken = markedOperatorUuid }, .isSelectable = true };
    }
};

} // namespace

std::unique_ptr<LockFamily> makeSpringIntegrationFamily()
{
    return std::make_unique<SpringIntegrationFamily>(StringFamily::Description {
        .name = "spring-integration",
        .facts = { "Spring Integration `RedisLockRegistry` (Java)",
            "`REGISTRY:PATH`: string; channel `REGISTRY-channel:KEY`, in older versions `REGISTRY-channel`",
            "UUID version 4, shared by all locks of one registry object",
            "60 s by default; renewed at every third of the TTL if a task scheduler is set",
            QT_TRANSLATE_NOOP("lockscope::Afterwards",
                "the holder keeps running, and its scheduled renewals stop without an error; `unlock()` throws "
                "`ConcurrentModificationException`") },
        .recognise = recogniseSpringIntegration,
        .sizes = { 36, 36 },
        .fingerprints = { { "175897a4e379e99e79a54937be09226f76cdcfe5", "obtain", springIntegrationVersion },
            { "879e0f7b8d83c3266d4e996627438c05dbda0b89", "renew", springIntegrationVersion },
            { "7a71e9443a2a41539fb115a5a27d5a748a871aed", "unlock and publish", springIntegrationVersion },
            { "f0f9038aa2b6d6c3436c72d147573ea2a58f0ef2", "unlock", springIntegrationVersion } },
        .releaseExplanation = springIntegrationExplanation,
    });
}

} // namespace lockscope
