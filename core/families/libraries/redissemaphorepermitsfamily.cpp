// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/elements.h"
#include "families/model/families.h"
#include "families/model/ownlockrule.h"
#include "families/model/tokenshape.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr const char* prefixAndTimes = QT_TRANSLATE_NOOP("lockscope::Rules",
    "a sorted set named semaphore:NAME that has a TTL and contains UUIDs with their acquisition times");
constexpr const char* prefixInside = QT_TRANSLATE_NOOP("lockscope::Rules",
    "a sorted set with 'semaphore:' in its name that has a TTL and contains UUIDs with their acquisition times");

constexpr qsizetype redisSemaphorePermitsUuidLength = 36;
constexpr double clockTolerance = 60'000; // ms by which a client's clock may be ahead of the server's

constexpr const char* timeOfArrival = QT_TRANSLATE_NOOP("lockscope::Recipes",
    "An expiry time cannot be set, because only the application knows the lease length. The key only records when each "
    "holder acquired or renewed its permit.");

/// `UUID`, `UUID-suffix`, `UUID_0` or `UUID-suffix_0`.
bool isPermit(QByteArrayView member)
{
    if (member.size() < redisSemaphorePermitsUuidLength || !isDashedUuid(member.first(redisSemaphorePermitsUuidLength)))
        return false;
    return member.size() == redisSemaphorePermitsUuidLength || member[redisSemaphorePermitsUuidLength] == '-'
        || (member[redisSemaphorePermitsUuidLength] == '_'
            && isDigits(member.sliced(redisSemaphorePermitsUuidLength + 1)));
}

/// `ID_` of a member `ID_N`, as one holder of several permits has them; empty if it is none.
QByteArrayView groupOf(QByteArrayView member)
{
    const qsizetype mark = member.lastIndexOf('_');
    return mark > 0 && isDigits(member.sliced(mark + 1)) ? member.first(mark + 1) : QByteArrayView();
}

// A renewal puts back each permit of the holder's that is missing, as long as one of them is there: all go at once.
constexpr const char* redisSemaphorePermitsReleaseBody = R"(local holder = ARGV[1]
if not redis.call('ZSCORE', KEYS[1], holder) then
    holder = redis.call('ZRANGE', KEYS[1], -1, -1)[1] or ''
    if ARGV[2] ~= '1' then return {'changed', holder} end
end
redis.call('ZREM', KEYS[1], holder)
local group = string.match(holder, '^(.*_)%d+$')
local members = group and redis.call('ZRANGE', KEYS[1], 0, -1) or {}
for _, member in ipairs(members) do
    if string.sub(member, 1, #group) == group and string.match(member, '^%d+$', #group + 1) then
        redis.call('ZREM', KEYS[1], member)
    end
end
return {'released', holder}
)";

class RedisSemaphorePermits final : public TypedFamily<KeyType::SortedSet> {
public:
    [[nodiscard]] QLatin1StringView name() const override { return QLatin1StringView("redis-semaphore-permits"); }
    [[nodiscard]] bool isSemaphore() const override { return true; }

    [[nodiscard]] FamilyFacts facts() const override
    {
        return { "redis-semaphore: Semaphore, MultiSemaphore (Node.js)",
            "`semaphore:NAME`: sorted set of holders with their last acquisition or renewal time",
            "UUID, with the application's suffix if any", "10 s, renewed every 8 s",
            QT_TRANSLATE_NOOP("lockscope::Afterwards",
                "the holder detects the lost lock at its next renewal; the library's Redlock variants may reacquire "
                "the lock on nodes where it is missing") };
    }

    [[nodiscard]] Recognition recognise(const KeySample& sample) const override
    {
        if (sample.type != KeyType::SortedSet || sample.ttlMs < 0)
            return {};
        const bool prefixed = sample.key.startsWith("semaphore:");
        if (!prefixed && !sample.key.contains(":semaphore:"))
            return {};
        const double latest = double(sample.serverMs) + clockTolerance;
        const bool shaped = everyElement(sample, [latest](const KeyElement& member) {
            return isEpochMs(member.score) && member.score <= latest && isPermit(member.name);
        });
        if (!shaped)
            return {};
        return prefixed ? Recognition { 0.95F, prefixAndTimes } : Recognition { 0.8F, prefixInside };
    }

    // The lock timeout is stored nowhere, but each acquire and renewal sets the key's TTL to it: what the key has left
    // is what the latest holder has left.
    [[nodiscard]] LockReading read(const KeySample& sample) const override
    {
        LockReading reading;
        reading.mode = LockMode::Semaphore;
        double latest = 0;
        for (const KeyElement& member : sample.elements)
            latest = std::max(latest, member.score);
        for (const KeyElement& member : sample.elements) {
            const qint64 left = sample.ttlMs - qint64(latest - member.score);
            if (sample.ttlMs >= 0 && left <= 0)
                continue;
            const QByteArrayView group = groupOf(member.name);
            const auto same = std::find_if(reading.holders.begin(), reading.holders.end(),
                [&](const LockHolder& holder) { return !group.isEmpty() && groupOf(holder.token) == group; });
            if (same == reading.holders.end())
                reading.holders.push_back({ member.name, sample.ttlMs < 0 ? -1 : left, 1, LockMode::Semaphore });
            else
                *same = { same->token, sample.ttlMs < 0 ? -1 : left, same->count + 1, LockMode::Semaphore };
        }
        reading.held = !reading.holders.empty();
        return reading;
    }

    [[nodiscard]] QList<OwnerHint> ownerHints(const QByteArray& /*token*/) const override { return {}; }

    [[nodiscard]] QList<ScriptFingerprint> fingerprints() const override
    {
        constexpr const char* version = "redis-semaphore 5.8.0";
        return { { "43ebdb49120d170e08af560cb4e46e36f8585936", "semaphore acquire", version },
            { "999a49a1d07671a8027165641001f5bad44608b3", "semaphore renewal", version } };
    }

    [[nodiscard]] HolderStorage holderStorage(const QByteArray& token) const override
    {
        return { { token }, HolderStorage::Sharing::Limited, groupOf(token).toByteArray() };
    }

    [[nodiscard]] ReleaseRecipe releaseRecipe() const override
    {
        static const QByteArray source = recipeFor(KeyType::SortedSet, redisSemaphorePermitsReleaseBody);
        return { source,
            QT_TRANSLATE_NOOP("lockscope::Recipes",
                "Removes this holder and all its permits, and keeps the other holders. Waiters detect the change on "
                "their next attempt. The removed holder detects the loss at its next renewal.") };
    }

    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override
    {
        return needsTtl(act) ? ActRecipe { {}, leaseActExplanation(act), timeOfArrival } : LockFamily::actRecipe(act);
    }

    [[nodiscard]] OwnLockRule ownLockRule(const QByteArray& key) const override
    {
        return { .claim = key.startsWith("semaphore:") ? NameClaim::Possible : NameClaim::None,
            .obstacle = ownLockOfWrongType };
    }
};

} // namespace

std::unique_ptr<LockFamily> makeRedisSemaphorePermitsFamily() { return std::make_unique<RedisSemaphorePermits>(); }

} // namespace lockscope
