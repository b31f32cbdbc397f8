// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/bytetests.h"
#include "families/model/elements.h"
#include "families/model/families.h"
#include "families/model/ownlockrule.h"
#include "families/model/releasescripts.h"
#include "families/model/stringfamily.h"
#include "families/model/tokenshape.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr const char* mlanettRedisLockNameAndToken = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "a key prefixed with 'lock:owner:' that has no TTL and contains a host name and process ID");
constexpr const char* mlanettRedisLockNameTokenTtl = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "a key prefixed with 'lock:owner:' that contains a host name and process ID");
constexpr const char* expiryRole = QT_TRANSLATE_NOOP("lockscope::Roles", "expiry time");
constexpr const char* mlanettRedisLockExplanation = QT_TRANSLATE_NOOP("lockscope::Recipes",
    "Deletes the lock and its expiry key if the lock still has this token. In a cluster, the expiry key is deleted "
    "only if both keys are in the same slot.");

constexpr QByteArrayView ownerPrefix = "lock:owner:";
constexpr QByteArrayView expiryPrefix = "lock:expire:";

Recognition recogniseMlanettRedisLock(const KeySample& sample)
{
    if (!sample.key.startsWith(ownerPrefix) || !decodeHostAndPid(sample.value))
        return {};
    return sample.ttlMs < 0 ? Recognition { 0.92F, mlanettRedisLockNameAndToken }
                            : Recognition { 0.6F, mlanettRedisLockNameTokenTtl };
}

constexpr const char* endBeside = QT_TRANSLATE_NOOP("lockscope::Recipes",
    "This lock has no TTL by design: its expiry time is stored in a separate key. Use the 'Shorten the TTL' action "
    "instead.");

constexpr const char* mlanettRedisLockCompare = R"(local shown = redis.call('GETRANGE', KEYS[1], 0, 1024)
if shown ~= ARGV[1] then return {'changed', shown} end
if not KEYS[2] or KEYS[2] == KEYS[1] then return {'split'} end
local now = redis.call('TIME')[1] * 1000
local ends = tonumber(redis.call('GET', KEYS[2]) or '')
local left = ends and math.max(ends * 1000 - now, 0) or -1
local want = tonumber(ARGV[2])
)";
constexpr const char* mlanettRedisLockUnlessLonger
    = "if left >= 0 and left <= want then return {'unneeded', shown, left} end\n";
constexpr const char* mlanettRedisLockSwap = "redis.call('SET', KEYS[1], ARGV[3])\n";
// The end is in whole seconds: rounded up, so that the operator gets what was asked for.
constexpr const char* mlanettRedisLockSetEnd = R"(if want < 0 then
    redis.call('DEL', KEYS[2])
else
    redis.call('SET', KEYS[2], string.format('%.0f', math.ceil((now + want) / 1000)))
end
return {'done', shown, left}
)";

bool isExpiry(QByteArrayView key, KeyType type) { return type == KeyType::String && key.startsWith(expiryPrefix); }

QByteArray expiryOf(const QByteArray& key) { return expiryPrefix.toByteArray() + key.mid(ownerPrefix.size()); }

class MlanettRedisLockFamily final : public StringFamily {
public:
    using StringFamily::StringFamily;

    [[nodiscard]] QList<AuxiliaryKey> auxiliaryKeys(const QByteArray& key) const override
    {
        return { { expiryOf(key), expiryRole } };
    }
    [[nodiscard]] ReleaseRecipe releaseRecipe() const override
    {
        static const QByteArray source
            = compareAndDeleteScript("if KEYS[2] and KEYS[2] ~= KEYS[1] then redis.call('DEL', KEYS[2]) end\n");
        return { source, mlanettRedisLockExplanation };
    }
    [[nodiscard]] std::optional<ReleaseTransaction> releaseTransaction(const QByteArray& key) const override
    {
        return ReleaseTransaction { .deletedKeys = { expiryOf(key) } };
    }
    [[nodiscard]] QList<QByteArray> releaseKeys(const QByteArray& key) const override { return { key, expiryOf(key) }; }
    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override
    {
        if (act == LockAct::AddTtl)
            return { {}, leaseActExplanation(act), endBeside };
        if (!needsTtl(act))
            return StringFamily::actRecipe(act);
        const QByteArray body = QByteArray(mlanettRedisLockCompare)
            + (act == LockAct::Shorten ? mlanettRedisLockUnlessLonger : mlanettRedisLockSwap) + mlanettRedisLockSetEnd;
        return { recipeFor(KeyType::String, body.constData()), leaseActExplanation(act) };
    }
    [[nodiscard]] const char* restoreObstacle() const override
    {
        return QT_TRANSLATE_NOOP(
            "lockscope::Restore", "the lock's expiry time is stored in a separate key, which was not saved");
    }

    [[nodiscard]] OwnLockRule ownLockRule(const QByteArray& key) const override
    {
        OwnLockRule rule { .format = OwnLockFormat(), .isSelectable = true };
        if (!key.startsWith(ownerPrefix))
            return rule;

        // A plain lock can have such a name too, so only a time in the second key is changed.
        const QByteArray ifTime
            = "if string.match(tostring(redis.pcall('GET', args[1])), '^' .. string.rep('%d', 10) .. '$') then ";
        const QByteArray setTime = "redis.call('SET', args[1], deadline(1000), 'PX', ttl)";
        rule.claim = NameClaim::Possible;
        rule.format = OwnLockFormat { .arguments = { expiryOf(key) },
            .create = setTime,
            .renew = ifTime + setTime + " end",
            .remove = ifTime + "redis.pcall('DEL', args[1]) end redis.call('DEL', key)",
            .usesRecipe = false };
        return rule;
    }

    [[nodiscard]] int ownLockFit(const QByteArray& key, const QByteArray& /*token*/) const override
    {
        return key.startsWith(ownerPrefix) ? 1 : 0;
    }
};

} // namespace

std::unique_ptr<LockFamily> makeMlanettRedisLockFamily()
{
    return std::make_unique<MlanettRedisLockFamily>(StringFamily::Description {
        .name = "mlanett-redis-lock",
        .facts
        = { "mlanett-redis-lock (Ruby)", "`lock:owner:NAME`, and `lock:expire:NAME` with the expiry time: strings",
            "`HOST:PID`: host and process", "no TTL: the second key stores a Unix time, which the next client checks",
            QT_TRANSLATE_NOOP(
                "lockscope::Afterwards", "the holder keeps running, and cannot extend or release the lock") },
        .recognise = recogniseMlanettRedisLock,
        .sizes = { 3, maximumTokenBytes },
        .isAuxiliary = isExpiry,
        .releaseExplanation = mlanettRedisLockExplanation,
    });
}

} // namespace lockscope
