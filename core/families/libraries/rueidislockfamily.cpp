// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/randomtoken.h"
#include "families/model/families.h"
#include "families/model/ownlockrule.h"
#include "families/model/releasescripts.h"
#include "families/model/rueidisnames.h"
#include "families/model/stringfamily.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

constexpr const char* rueidislockNameAndToken = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "a key prefixed with 'rueidislock:' or 'valkeylock:' that has a 24-byte value and a TTL");
constexpr const char* rueidislockCopyAndToken = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "a key named PREFIX:I:NAME, where I numbers its copies, that has 24 random bytes and a TTL");
constexpr const char* siblingRole = QT_TRANSLATE_NOOP(
    "lockscope::Roles", "another copy of the same lock; a client must hold a majority of the copies");
constexpr const char* invalidation = QT_TRANSLATE_NOOP("lockscope::Waiters",
    "Waiters are notified through client-side caching, and Redis does not report which key each waiter tracks.");
constexpr const char* rueidislockExplanation = QT_TRANSLATE_NOOP("lockscope::Recipes",
    "Deletes the key and its sibling keys if they still hold this token. Once a majority of the keys are deleted, the "
    "holder's Go context is canceled immediately. In a cluster, each key is released by a script of its own.");

constexpr const char* rueidislockVersion = "rueidislock 1.0.76";

constexpr int usualKeys = 3;

Recognition recogniseRueidislock(const KeySample& sample)
{
    constexpr qint64 longestUsualTtlMs = 600'000;
    if (sample.value.size() != rueidisTokenBytes || sample.ttlMs < 0)
        return {};
    if (rueidisDefaultIndexOf(sample.key) >= 0)
        return { 0.95F, rueidislockNameAndToken };
    if (rueidisTellingKeyOf(sample).isEmpty())
        return {};

    // Nonces and encryption keys have this size too, so another prefix needs a second copy or the library's scripts.
    if (sample.hasTellingKey == true && sample.ttlMs <= longestUsualTtlMs)
        return { 0.8F, rueidislockCopyAndToken };
    // The first copy can be read before the second is written, and with several numbers the wrong key may be asked for.
    const bool mayHaveUnseenCopy = sample.key.contains(":0:") || rueidisSiblingsOf(sample.key).size() >= usualKeys;
    if (sample.hasTellingKey == false && !mayHaveUnseenCopy)
        return {};
    return { 0.4F, rueidislockCopyAndToken };
}

constexpr const char* siblingsToo = R"(for i = 2, #KEYS do
    local sibling = beside(i) and redis.call('TYPE', KEYS[i]).ok == 'string' and redis.call('GETRANGE', KEYS[i], 0, 1024)
    if sibling == shown then leased[#leased + 1] = KEYS[i] end
end
)";
constexpr const char* swapSiblings = "for i = 2, #leased do redis.call('SET', leased[i], ARGV[3]) end\n";

constexpr const char* rueidislockSkipsKey = QT_TRANSLATE_NOOP("lockscope::OwnLocks",
    "rueidislock and valkeylock need only the first two of their three keys, so their clients would ignore this one. "
    "Acquire rueidislock:0:NAME or valkeylock:0:NAME instead");

class RueidislockFamily final : public StringFamily {
public:
    using StringFamily::StringFamily;

    [[nodiscard]] QList<AuxiliaryKey> auxiliaryKeys(const QByteArray& key) const override
    {
        QList<AuxiliaryKey> keys;
        for (const QByteArray& sibling : rueidisSiblingsOf(key))
            keys.append({ sibling, siblingRole });
        return keys;
    }
    [[nodiscard]] QList<QByteArray> parts(const QByteArray& key) const override
    {
        // A larger majority than the default has additional keys. A release does not reach them, so they stay apart.
        QList<QByteArray> keys = releaseKeys(key);
        std::ranges::sort(keys);
        return rueidisDefaultIndexOf(key) < usualKeys ? keys : QList<QByteArray>();
    }
    [[nodiscard]] WaiterSource waiters(const QByteArray& /*key*/) const override
    {
        return { WaiterSource::Kind::None, {}, invalidation };
    }
    [[nodiscard]] ReleaseRecipe releaseRecipe() const override
    {
        static const QByteArray source = compareAndDeleteScript(
            "for i = 2, #KEYS do\n"
            "    local sibling = KEYS[i] ~= KEYS[1] and redis.call('TYPE', KEYS[i]).ok == 'string' and "
            "redis.call('GETRANGE', KEYS[i], 0, 1024)\n"
            "    if sibling == shown then redis.call('DEL', KEYS[i]) end\n"
            "end\n");
        return { source, rueidislockExplanation };
    }
    [[nodiscard]] std::optional<ReleaseTransaction> releaseTransaction(const QByteArray& key) const override
    {
        return ReleaseTransaction { .siblingKeys = rueidisSiblingsOf(key) };
    }
    [[nodiscard]] QList<QByteArray> releaseKeys(const QByteArray& key) const override
    {
        return QList<QByteArray> { key } + rueidisSiblingsOf(key);
    }
    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override
    {
        if (!needsTtl(act))
            return StringFamily::actRecipe(act);
        return { stringActScript(act, siblingsToo, swapSiblings), leaseActExplanation(act) };
    }
    [[nodiscard]] QByteArray operatorToken(const QByteArray& /*holder*/, const QByteArray& /*who*/) const override
    {
        return "lockscope-" + randomToken().first(14);
    }
    [[nodiscard]] const char* restoreObstacle() const override
    {
        return QT_TRANSLATE_NOOP("lockscope::Restore",
            "this lock consists of several keys and requires a majority of them, but only one key was saved");
    }

    [[nodiscard]] OwnLockRule ownLockRule(const QByteArray& key) const override
    {
        // A client acquires the keys in order. It stops at the first one that is held, or when it has a majority.
        const bool isBeyondMajority = rueidisDefaultIndexOf(key) == usualKeys - 1;
        return isBeyondMajority ? OwnLockRule { .claim = NameClaim::Certain, .obstacle = rueidislockSkipsKey }
                                : OwnLockRule();
    }
};

} // namespace

std::unique_ptr<LockFamily> makeRueidislockFamily()
{
    return std::make_unique<RueidislockFamily>(StringFamily::Description {
        .name = "rueidislock",
        .facts = { "rueidislock and valkeylock (Go)",
            "`PREFIX:I:NAME`, strings; the default prefix is `rueidislock` or `valkeylock`; by default I is 0 to 2, "
            "and two keys form a majority",
            "24 random bytes", "5 s by default, renewed every 2.5 s",
            QT_TRANSLATE_NOOP("lockscope::Afterwards",
                "the holder's context is canceled as soon as the holder loses a majority of its keys") },
        .recognise = recogniseRueidislock,
        .sizes = { 24, 24 },
        .fingerprints = { { "3875d208d9e377969d2022550302cc83ad17b584", "acquire (PXAT)", rueidislockVersion },
            { "fa3d1aaa7e4145457755016a3d5daf72fa7a11bf", "acquire (PX)", rueidislockVersion },
            { "c10e8119872659b926e8e28002d9b7fccbf15617", "force (PXAT)", rueidislockVersion },
            { "4384ed08baff4dd7071b6c78c516a2fded4ee3e7", "force (PX)", rueidislockVersion },
            { "852ba6ec6104340ced36643283c856d4698569e4", "extend", rueidislockVersion },
            { "9eb62214c9af87ae5f9a9f12bb4520281c0d2ae1", "delete", rueidislockVersion } },
        .ownerHints = noOwnerHints,
        .releaseExplanation = rueidislockExplanation,
    });
}

} // namespace lockscope
