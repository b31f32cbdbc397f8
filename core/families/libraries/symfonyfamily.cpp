// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/letters.h"
#include "families/model/elements.h"
#include "families/model/families.h"
#include "families/model/operatortoken.h"
#include "families/model/ownlockrule.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr const char* tokensAndTtl = QT_TRANSLATE_NOOP("lockscope::Rules",
    "a sorted set that has a TTL and contains 32-byte tokens in base64 (or the __write__ marker) with expiry times");
constexpr const char* tokensWithoutTtl = QT_TRANSLATE_NOOP("lockscope::Rules",
    "a sorted set that contains 32-byte tokens in base64 (or the __write__ marker) with expiry times, but has no TTL");

constexpr QByteArrayView writeMark = "__write__";

constexpr const char* symfonyReleaseBody = R"(local token = ARGV[1]
if token == '__write__' or not redis.call('ZSCORE', KEYS[1], token) then
    token = ''
    for _, member in ipairs(redis.call('ZREVRANGE', KEYS[1], 0, 1)) do
        if token == '' and member ~= '__write__' then token = member end
    end
    if ARGV[2] ~= '1' then return {'changed', token} end
end
redis.call('ZREM', KEYS[1], token, '__write__')
local latest = redis.call('ZREVRANGE', KEYS[1], 0, 0, 'WITHSCORES')[2]
if latest then redis.call('PEXPIREAT', KEYS[1], latest) end
return {'released', token}
)";

// The mark of exclusive use lives as long as its token; the key as long as the latest of all.
constexpr const char* adjustMarkAndKey
    = R"(if redis.call('ZSCORE', KEYS[1], '__write__') then redis.call('ZADD', KEYS[1], string.format('%.0f', ends), '__write__') end
redis.call('PEXPIREAT', KEYS[1], redis.call('ZREVRANGE', KEYS[1], 0, 0, 'WITHSCORES')[2])
)";

/// Base64 of 32 bytes: 43 digits and one `=`.
bool isToken(QByteArrayView member)
{
    return member.size() == 44 && member.back() == '=' && std::all_of(member.begin(), member.end() - 1, [](char c) {
        return isLetter(c) || isDigit(c) || c == '+' || c == '/';
    });
}

class SymfonyLock final : public TypedFamily<KeyType::SortedSet> {
public:
    [[nodiscard]] QLatin1StringView name() const override { return QLatin1StringView("symfony"); }

    [[nodiscard]] FamilyFacts facts() const override
    {
        return { "Symfony Lock RedisStore (PHP)",
            "`NAME`: sorted set of tokens with deadlines, and `__write__` when exclusive", "base64 of 32 random bytes",
            "300 s; renewed only by `refresh()`",
            QT_TRANSLATE_NOOP("lockscope::Afterwards",
                "the holder keeps running; its next `refresh()` throws `LockConflictedException`") };
    }

    [[nodiscard]] Recognition recognise(const KeySample& sample) const override
    {
        if (sample.type != KeyType::SortedSet)
            return {};
        const bool shaped = everyElement(sample, [](const KeyElement& member) {
            return isEpochMs(member.score) && (member.name == writeMark || isToken(member.name));
        });
        if (!shaped)
            return {};
        return sample.ttlMs >= 0 ? Recognition { 0.95F, tokensAndTtl } : Recognition { 0.75F, tokensWithoutTtl };
    }

    [[nodiscard]] LockReading read(const KeySample& sample) const override
    {
        LockReading reading { LockMode::Read, membersBeforeDeadline(sample, LockMode::Read), true, std::nullopt };
        reading.held = !reading.holders.empty();
        const size_t marks
            = std::erase_if(reading.holders, [](const LockHolder& holder) { return holder.token == writeMark; });
        if (marks > 0) {
            reading.mode = LockMode::Exclusive;
            for (LockHolder& holder : reading.holders)
                holder.mode = LockMode::Exclusive;
        }
        return reading;
    }

    [[nodiscard]] QList<OwnerHint> ownerHints(const QByteArray& /*token*/) const override { return {}; }

    [[nodiscard]] bool isAuxiliary(QByteArrayView key, KeyType /*type*/) const override
    {
        return key == "symfony_check_support_time";
    }

    [[nodiscard]] HolderStorage holderStorage(const QByteArray& token) const override
    {
        return { { token }, HolderStorage::Sharing::Independent, {}, writeMark.toByteArray() };
    }

    [[nodiscard]] ReleaseRecipe releaseRecipe() const override
    {
        static const QByteArray source = recipeFor(KeyType::SortedSet, symfonyReleaseBody);
        return { source,
            QT_TRANSLATE_NOOP("lockscope::Recipes",
                "Removes this token and the exclusive marker. Other readers keep the lock, and the key's TTL is set to "
                "the longest remaining TTL among those readers. Waiters detect the change on their next attempt.") };
    }

    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override
    {
        if (!needsTtl(act))
            return LockFamily::actRecipe(act);
        return { deadlineActScript(act, adjustMarkAndKey), leaseActExplanation(act) };
    }

    [[nodiscard]] QByteArray operatorToken(const QByteArray& /*holder*/, const QByteArray& /*who*/) const override
    {
        return markedOperatorBytes(32).toBase64();
    }

    [[nodiscard]] OwnLockRule ownLockRule(const QByteArray& /*key*/) const override
    {
        const OwnLockFormat format { .type = KeyType::SortedSet,
            .newToken = [this] { return operatorToken({}, {}); },
            .holds = "redis.call('ZSCORE', key, token) and redis.call('ZSCORE', key, '__write__')",
            .renew = "local ends = deadline(1) redis.call('ZADD', key, ends, token, ends, '__write__')" };
        return { .format = format, .isSelectable = true };
    }

    [[nodiscard]] int ownLockFit(const QByteArray& /*key*/, const QByteArray& token) const override
    {
        return isToken(token) && isOperatorToken(token) ? fitByToken : 0;
    }
};

} // namespace

std::unique_ptr<LockFamily> makeSymfonyFamily() { return std::make_unique<SymfonyLock>(); }

} // namespace lockscope
