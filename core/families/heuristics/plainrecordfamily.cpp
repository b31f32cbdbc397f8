// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/letters.h"
#include "families/model/elements.h"
#include "families/model/families.h"
#include "families/model/ownerfield.h"
#include "families/model/valuekind.h"
#include "locks/names/namewords.h"

#include <QCoreApplication>

// Locks of unknown libraries that are a hash with the holder in one field: `HSET lock:import owner TOKEN count 1`.

namespace lockscope {

namespace {

constexpr const char* nameAndHolderField = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "the key name indicates a lock, and one of the hash fields identifies the holder");

constexpr size_t mostRecordFields = 24;
/// In digits. A random 64-bit number is rarely shorter, and the ID of a user or a row is rarely as long.
constexpr qsizetype shortestRandomOwner = 15;

// Field names in lower case and without punctuation, each with a space on both sides.
/// In order of preference.
constexpr QByteArrayView recordHolderFields
    = " token locktoken lockid owner ownerid lockowner holder holderid lockedby "
      "heldby worker workerid clientid instanceid uuid pid ";
constexpr QByteArrayView recordDetailFields
    = " acquired acquiredat acquiretime at count created createdat deadline depth expire expireat expires expiresat "
      "expiry heartbeat host hostname lease locked lockedat locktime mode reason renewedat since startedat thread "
      "threadid time timeout timestamp ts ttl until updatedat ";
/// The details that name the owner. A process ID, for example, identifies a holder only together with its host.
constexpr QByteArrayView recordOwnerDetailFields = " host hostname thread threadid ";
constexpr QByteArrayView recordRetryFields = " attempts attemptsmade failures maxattempts ";

// ARGV[3] and ARGV[4] are the two lists. The key is deleted only if it contains nothing but the lock.
constexpr const char* recordReleaseBody = R"(if redis.call('HLEN', KEYS[1]) > 1000 then return {'changed', ''} end
local names = redis.call('HKEYS', KEYS[1])
table.sort(names)
local field, rank, has_data
for _, name in ipairs(names) do
    local word = ' ' .. string.gsub(string.lower(name), '[^a-z0-9]', '') .. ' '
    local at = string.find(ARGV[3], word, 1, true)
    if at and (not rank or at < rank) then field, rank = name, at end
    has_data = has_data or not (at or string.find(ARGV[4], word, 1, true))
end
if not field then return {'gone'} end
local holder = redis.call('HGET', KEYS[1], field)
if ARGV[2] ~= '1' and holder ~= ARGV[1] then return {'changed', string.sub(holder, 1, 1025)} end
if not has_data then
    redis.call('DEL', KEYS[1])
    return {'released', holder}
end
redis.call('HDEL', KEYS[1], field)
return {'released', holder}
)";

QByteArray listedFormOf(QByteArrayView name)
{
    QByteArray word = " ";
    for (const char c : name) {
        if (isLetter(c) || isDigit(c))
            word += lowered(c);
    }
    return word + ' ';
}

bool isLockField(const KeyElement& field)
{
    const QByteArray word = listedFormOf(field.name);
    return recordHolderFields.contains(word) || recordDetailFields.contains(word);
}

/// The field that the release script chooses; null if there is none.
const KeyElement* holderFieldOf(const KeySample& sample)
{
    const KeyElement* best = nullptr;
    qsizetype bestRank = recordHolderFields.size();
    for (const KeyElement& field : sample.elements) {
        const qsizetype rank = recordHolderFields.indexOf(listedFormOf(field.name));
        if (rank >= 0 && (rank < bestRank || (rank == bestRank && best && field.name < best->name))) {
            best = &field;
            bestRank = rank;
        }
    }
    return best;
}

class PlainRecord final : public TypedFamily<KeyType::Hash> {
public:
    /// `hasData`: the family of the hashes that also have fields which are not lock details.
    explicit PlainRecord(bool hasData)
        : m_hasData(hasData)
    {
    }

    [[nodiscard]] QLatin1StringView name() const override
    {
        return QLatin1StringView(m_hasData ? "plain-field" : "plain-record");
    }
    [[nodiscard]] bool hasAuxiliaries() const override { return false; }
    [[nodiscard]] bool storesOtherData() const override { return m_hasData; }
    [[nodiscard]] FamilyFacts facts() const override
    {
        return { m_hasData ? "Custom locks in a hash that also contains other data"
                           : "Custom locks that are stored as a record",
            "`NAME`: hash with a field such as `owner`, `holder` or `token`", "the value of that field",
            "as the application chooses",
            QT_TRANSLATE_NOOP("lockscope::Afterwards", "the holder is not notified and keeps running") };
    }

    [[nodiscard]] Recognition recognise(const KeySample& sample) const override
    {
        if (sample.type != KeyType::Hash || sample.size > mostRecordFields || lockWordIn(sample.key) != LockWord::Lock)
            return {};
        const KeyElement* holder = holderFieldOf(sample);
        if (!holder || holder->value.size() > maximumTokenBytes || everyElement(sample, isLockField) == m_hasData)
            return {};
        const ValueSense value = valueSenseOf(holder->value);
        // Login lockouts and one-time codes also count attempts, but they do not name a process or a unique owner.
        const bool mayCountAttempts
            = value.kind == ValueKind::Holder || (value.isUnique() && listedFormOf(holder->name) != " token ");
        RecordFields fields;
        for (const KeyElement& field : sample.elements) {
            if (!mayCountAttempts || !recordRetryFields.contains(listedFormOf(field.name)))
                fields.add(field.name);
        }
        const NameSense name = nameSenseOf(sample.key);
        // `lock:config` may store settings, but not if it has only a unique owner and the details of a hold.
        const bool isRandomNumber = value.kind == ValueKind::Number && holder->value.size() >= shortestRandomOwner;
        const bool locksResource = name.measureIsResource && !m_hasData && (value.isUnique() || isRandomNumber);
        if (fields.namesOtherData || (name.ofMeasure && !locksResource) || name.ofDescription || name.ofOtherLock)
            return {};
        const bool isHolder = value.isUnique() || value.kind == ValueKind::Holder
            || ((value.kind == ValueKind::Word || value.kind == ValueKind::Number)
                && (fields.namesContext || sample.ttlMs >= 0));
        return isHolder && (value.isUnique() || !name.ofSubject || sample.ttlMs >= 0)
            ? Recognition { 0.6F, nameAndHolderField }
            : Recognition {};
    }

    [[nodiscard]] LockReading read(const KeySample& sample) const override
    {
        LockReading reading;
        if (const KeyElement* holder = holderFieldOf(sample))
            reading.holders.push_back({ holder->value, holder->ttlMs, 1, LockMode::Exclusive });
        reading.held = !reading.holders.empty();
        return reading;
    }

    [[nodiscard]] bool hasOwnerFields() const override { return true; }
    [[nodiscard]] OwnerFieldsByToken ownerFields(const KeySample& sample) const override
    {
        const KeyElement* holder = holderFieldOf(sample);
        OwnerFieldsByToken owners;
        for (const KeyElement& field : sample.elements) {
            const QByteArray word = listedFormOf(field.name);
            const bool namesOwner = recordHolderFields.contains(word) || recordOwnerDetailFields.contains(word);
            if (holder && &field != holder && namesOwner)
                owners[holder->value].append(exactOwnerField(field));
        }
        return owners;
    }

    [[nodiscard]] ReleaseRecipe releaseRecipe() const override
    {
        static const QByteArray source = recipeFor(KeyType::Hash, recordReleaseBody);
        return { source,
            QT_TRANSLATE_NOOP("lockscope::Recipes",
                "Deletes the hash if it still belongs to this holder and contains only lock details. If the hash also "
                "contains other data, only the holder's field is deleted.") };
    }
    [[nodiscard]] QList<QByteArray> releaseArguments(const QByteArray& /*key*/) const override
    {
        return { recordHolderFields.toByteArray(), recordDetailFields.toByteArray() };
    }
    [[nodiscard]] HolderStorage holderStorage(const QByteArray& /*token*/) const override { return {}; }
    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override
    {
        return needsTtl(act) || act == LockAct::HandBack ? ActRecipe { {}, leaseActExplanation(act), unknownLayout }
                                                         : LockFamily::actRecipe(act);
    }
    [[nodiscard]] const char* restoreObstacle() const override
    {
        return m_hasData ? QT_TRANSLATE_NOOP(
                   "lockscope::Restore", "the hash also contains other data, which a restore would overwrite")
                         : "";
    }

private:
    const bool m_hasData;
};

} // namespace

std::unique_ptr<LockFamily> makePlainRecordFamily() { return std::make_unique<PlainRecord>(false); }

std::unique_ptr<LockFamily> makePlainFieldFamily() { return std::make_unique<PlainRecord>(true); }

} // namespace lockscope
