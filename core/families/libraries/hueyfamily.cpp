// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "families/model/elements.h"
#include "families/model/families.h"
#include "families/model/ownerfield.h"
#include "families/model/ownlockrule.h"
#include "families/model/tokenshape.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr const char* lockFields
    = QT_TRANSLATE_NOOP("lockscope::Rules", "fields named NAME.lock.LOCK in Huey's results hash");
constexpr const char* lockRule = QT_TRANSLATE_NOOP("lockscope::Rules", "the field contains a Huey lock name");

// Results of tasks stand in the same hash, under the ids of their tasks, and there may be many of them. What a lock's
// field holds is up to Huey's serializer.
constexpr const char* hueyReleaseBody = R"(local holder = ARGV[1]
if not string.find(holder, '.lock.', 1, true) or redis.call('HEXISTS', KEYS[1], holder) == 0 then
    holder = ''
    local fields = redis.call('HLEN', KEYS[1]) <= 10000 and redis.call('HKEYS', KEYS[1]) or {}
    table.sort(fields)
    for _, field in ipairs(fields) do
        if holder == '' and string.find(field, '.lock.', 1, true) then holder = field end
    end
    if ARGV[2] ~= '1' or holder == '' then return {'changed', holder} end
end
redis.call('HDEL', KEYS[1], holder)
return {'released', holder}
)";

constexpr QByteArrayView mark = ".lock.";

bool isLock(const KeyElement& field) { return field.name.indexOf(mark) > 0; }

constexpr const char* onlyField = QT_TRANSLATE_NOOP("lockscope::Recipes",
    "The lock is a single field in a hash that also stores task results. The field has no TTL, and Huey never checks "
    "its value.");

constexpr const char* hueyIsNoString = QT_TRANSLATE_NOOP("lockscope::OwnLocks",
    "Huey keeps its locks and task results in a hash of this name, so a string would make its tasks fail with "
    "WRONGTYPE");

class HueyLocks final : public TypedFamily<KeyType::Hash> {
public:
    [[nodiscard]] QLatin1StringView name() const override { return QLatin1StringView("huey"); }
    [[nodiscard]] bool storesOtherData() const override { return true; }

    [[nodiscard]] FamilyFacts facts() const override
    {
        return { "Huey `lock_task` (Python)",
            "`huey.results.NAME`: hash, a field `NAME.lock.LOCK` for each lock, next to the task results",
            "none: the field is named after the lock, and its value is a serialized 1, or a UUID since Huey 3.6",
            "none: a killed worker's lock remains forever",
            "the holder keeps running; its release deletes the lock regardless of the current holder" };
    }

    [[nodiscard]] Recognition recognise(const KeySample& sample) const override
    {
        const bool named = sample.type == KeyType::Hash && sample.key.startsWith("huey.results.");
        const bool locked = named && std::any_of(sample.elements.begin(), sample.elements.end(), isLock);
        return locked ? Recognition { 0.9F, lockFields } : Recognition {};
    }

    [[nodiscard]] LockReading read(const KeySample& sample) const override
    {
        LockReading reading;
        for (const KeyElement& field : sample.elements) {
            if (isLock(field))
                reading.holders.push_back({ field.name, -1, 1, LockMode::Exclusive });
        }
        sortByToken(reading.holders);
        reading.held = !reading.holders.empty();
        return reading;
    }

    [[nodiscard]] QList<OwnerHint> ownerHints(const QByteArray& token) const override
    {
        const qsizetype at = token.indexOf(mark);
        if (at <= 0)
            return {};
        return { { "lock", displayText(token.mid(at + mark.size()), 80), lockRule } };
    }

    [[nodiscard]] bool isSharedToken(QByteArrayView /*token*/) const override { return true; }

    [[nodiscard]] bool hasOwnerFields() const override { return true; }

    [[nodiscard]] OwnerFieldsByToken ownerFields(const KeySample& sample) const override
    {
        OwnerFieldsByToken owners;
        for (const KeyElement& field : sample.elements) {
            if (isLock(field) && containsDashedUuid(field.value))
                owners[field.name].append(exactOwnerField(field));
        }
        return owners;
    }

    [[nodiscard]] HolderStorage holderStorage(const QByteArray& token) const override
    {
        return { { token }, HolderStorage::Sharing::Independent };
    }

    [[nodiscard]] ReleaseRecipe releaseRecipe() const override
    {
        static const QByteArray source = recipeFor(KeyType::Hash, hueyReleaseBody);
        return { source,
            QT_TRANSLATE_NOOP("lockscope::Recipes",
                "Removes this lock's field and keeps the task results. Tasks that could not acquire the lock have "
                "already failed and are not resumed.") };
    }
    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override
    {
        return needsTtl(act) || act == LockAct::HandBack ? ActRecipe { {}, leaseActExplanation(act), onlyField }
                                                         : LockFamily::actRecipe(act);
    }

    [[nodiscard]] OwnLockRule ownLockRule(const QByteArray& key) const override
    {
        return { .claim = key.startsWith("huey.results.") ? NameClaim::Certain : NameClaim::None,
            .obstacle = hueyIsNoString };
    }
};

} // namespace

std::unique_ptr<LockFamily> makeHueyFamily() { return std::make_unique<HueyLocks>(); }

} // namespace lockscope
