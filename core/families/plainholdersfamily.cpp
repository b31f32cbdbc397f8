// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/declared/declaredfamily.h"
#include "families/model/elements.h"
#include "families/model/families.h"
#include "families/model/membertime.h"
#include "families/model/ownerfield.h"
#include "families/model/valuekind.h"
#include "locks/names/namevocabulary.h"
#include "locks/names/namewords.h"

#include <QCoreApplication>

// Locks of unknown libraries whose holders are the fields of a hash or the members of a set or sorted set.

namespace lockscope {

namespace {

constexpr const char* nameAndHolders = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "the key name indicates a lock, and each element appears to identify a holder");
constexpr const char* locksInFields = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "the key name indicates a collection of locks, and each field contains a token");
constexpr const char* reentrantHolder
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a key that has a short TTL and contains a single token with a hold count");
constexpr const char* mayListResources = QT_TRANSLATE_NOOP(
    "lockscope::Doubts", "the elements in this key may represent locked resources rather than holders");
constexpr const char* hashWithLockName = QT_TRANSLATE_NOOP("lockscope::Rules", "a lock-like name");
constexpr const char* fieldsNameNoHolder
    = QT_TRANSLATE_NOOP("lockscope::Doubts", "no field of the hash identifies a holder");

constexpr float holdersConfidence = 0.55F;
constexpr qint64 longestReentrantTtlMs = 120'000;
constexpr int mostHoldDetailFields = 8;

/// How well the elements of a key fit holders. The weakest element decides.
enum class HolderFit : quint8 { None, Name, Token, Process };

HolderFit holderFitOf(QByteArrayView element)
{
    const ValueSense sense = valueSenseOf(element);
    if (sense.isProcess)
        return HolderFit::Process;
    if (sense.isUnique())
        return HolderFit::Token;
    return sense.kind == ValueKind::Holder ? HolderFit::Name : HolderFit::None;
}

HolderFit weakestFit(const KeySample& sample, QByteArray KeyElement::*part)
{
    HolderFit fit = HolderFit::Process;
    for (const KeyElement& element : sample.elements) {
        fit = std::min(fit, holderFitOf(element.*part));
        // A list of lock keys is an index.
        if (fit == HolderFit::None
            || (part == &KeyElement::name && fit == HolderFit::Name && lockWordIn(element.name) != LockWord::None))
            return HolderFit::None;
    }
    return fit;
}

/// A score as milliseconds since 1970; 0 if it is not a time in seconds, milliseconds or microseconds.
qint64 scoreAsMs(double score)
{
    for (const double unit : { 1000.0, 1.0, 0.001 }) {
        if (isEpochMs(score * unit))
            return qint64(score * unit);
    }
    return 0;
}

/// A hold count, a time, a lock mode, or a small record that says since when or why the lock is held.
bool isHoldDetail(const KeyElement& field)
{
    const ValueKind kind = valueSenseOf(field.value).kind;
    if (kind == ValueKind::Data) {
        const RecordFields record = recordSenseOf(field.value).fields;
        // A record that names its own holder belongs to a field that is a resource.
        return record.namesContext && !record.namesHolder && !record.namesOtherData && !record.isEntity()
            && record.count <= mostHoldDetailFields;
    }
    return kind == ValueKind::Time || kind == ValueKind::Mark || isEntryCount(field.value)
        || wordLists().modeValues.contains(field.value);
}

bool isReentrantLock(const KeySample& sample, const NameSense& name)
{
    if (sample.elements.empty())
        return false;
    const KeyElement& only = sample.elements.front();
    return sample.type == KeyType::Hash && sample.size == 1 && sample.ttlMs >= 0
        && sample.ttlMs <= longestReentrantTtlMs && only.value.size() == 1 && isEntryCount(only.value)
        && holderFitOf(only.name) >= HolderFit::Token && !name.ofSecret && !name.ofData && !name.ofMeasure
        && !name.ofPresence && !name.ofAddress;
}

/// Concurrency limiters often expire each member by its score and set no TTL. Without a TTL, the other words for
/// permits are too weak: `inflight` is also a queue of unacknowledged messages.
bool namesPermits(const KeySample& sample, const NameSense& name)
{
    return sample.type == KeyType::SortedSet && name.ofPermits
        && (sample.ttlMs >= 0 || sample.key.toLower().contains("concurrency"));
}

/// Whether the name indicates a queue, an index, a history or statistics rather than holders.
bool namesOtherStructure(const KeySample& sample, const NameSense& name)
{
    if (name.ofOtherLock || name.ofDescription)
        return true;
    // In `lock:queue:mail`, the queue is the locked resource if the hash has one holder and a TTL.
    if (sample.type == KeyType::Hash)
        return name.ofMeasure || (name.ofListing && (sample.size > 1 || sample.ttlMs < 0 || name.endsInAttribute));
    return name.ofListing || name.ofSecret || name.ofPresence || (name.hasMeasureWord && !name.ofPermits);
}

class PlainHolders final : public LockFamily {
public:
    PlainHolders(KeyType type, const char* name, const char* keys)
        : m_type(type)
        , m_name(name)
        , m_keys(keys)
        , m_script(declaredReleaseScript(type, type == KeyType::Hash ? HolderPlace::Fields : HolderPlace::Members))
    {
    }

    [[nodiscard]] QLatin1StringView name() const override { return QLatin1StringView(m_name); }
    [[nodiscard]] std::optional<KeyType> keyType() const override { return m_type; }
    [[nodiscard]] bool hasAuxiliaries() const override { return false; }
    [[nodiscard]] bool isPlainCollection() const override { return true; }
    [[nodiscard]] bool hasOwnerFields() const override { return m_type == KeyType::Hash; }
    [[nodiscard]] OwnerFieldsByToken ownerFields(const KeySample& sample) const override
    {
        return hasOwnerFields() ? ownersInValues(sample) : OwnerFieldsByToken();
    }
    [[nodiscard]] FamilyFacts facts() const override
    {
        return { "Custom shared locks and semaphores", m_keys, "any; its format may show host, process or time",
            "as the application chooses",
            QT_TRANSLATE_NOOP("lockscope::Afterwards", "the holder is not notified and keeps running") };
    }

    [[nodiscard]] Recognition recognise(const KeySample& sample) const override
    {
        if (sample.type != m_type || sample.elements.empty())
            return {};
        const LockWord word = lockWordIn(sample.key);
        const NameSense name = nameSenseOf(sample.key);
        const bool isNamed
            = word > LockWord::Part || (word == LockWord::Part && sample.ttlMs >= 0) || namesPermits(sample, name);
        if (!isNamed)
            return isReentrantLock(sample, name) ? Recognition { leastLockConfidence, reentrantHolder }
                                                 : Recognition {};
        if (namesOtherStructure(sample, name))
            return {};
        if (m_type == KeyType::Hash && !everyElement(sample, isHoldDetail))
            return recogniseLocksInFields(sample);
        if (m_type == KeyType::SortedSet
            && !everyElement(sample, [](const KeyElement& member) { return scoreAsMs(member.score) > 0; }))
            return {};
        const HolderFit fit = weakestFit(sample, &KeyElement::name);
        if (fit == HolderFit::None)
            return {};
        const bool isTimed = sample.ttlMs >= 0 || word == LockWord::Semaphore;
        const bool isSure = fit == HolderFit::Process
            || (fit == HolderFit::Token && (!name.isPlural || (sample.ttlMs >= 0 && m_type != KeyType::Set)))
            || (isTimed && !name.isPlural && !name.ofSubject)
            || (name.isPlural && everyElement(sample, [](const KeyElement& field) { return field.value == "1"; }));
        return isSure ? Recognition { holdersConfidence, nameAndHolders }
                      : Recognition { 0.3F, nameAndHolders, mayListResources };
    }

    [[nodiscard]] LockReading read(const KeySample& sample) const override
    {
        LockReading reading;
        const bool isSingle = m_type == KeyType::Hash && sample.size == 1;
        reading.mode = isSingle ? LockMode::Exclusive : m_type == KeyType::Set ? LockMode::Read : LockMode::Semaphore;
        if (sample.isMarked || lockWordIn(sample.key) == LockWord::Semaphore)
            reading.mode = LockMode::Semaphore;
        for (const KeyElement& element : sample.elements) {
            // A past score is either the time of acquisition or a missed deadline, so the member stays listed.
            const qint64 left = sample.serverMs > 0 ? scoreAsMs(element.score) - sample.serverMs : 0;
            const bool isCount = element.value.size() < 7 && isEntryCount(element.value);
            reading.holders.push_back(
                { element.name, left > 1000 ? left : -1, isCount ? element.value.toLongLong() : 1, reading.mode });
        }
        sortByToken(reading.holders);
        reading.held = !reading.holders.empty();
        reading.hasMixedAges = haveMixedAges(sample);
        return reading;
    }

    [[nodiscard]] EventMeaning meaningOf(QByteArrayView event) const override { return elementEventMeaning(event); }
    [[nodiscard]] ReleaseRecipe releaseRecipe() const override
    {
        return { m_script,
            QT_TRANSLATE_NOOP(
                "lockscope::Recipes", "Removes this holder if it is still present. All other elements are kept.") };
    }
    [[nodiscard]] QList<QByteArray> releaseArguments(const QByteArray& /*key*/) const override
    {
        return { "", "", "", "", "0", "" };
    }
    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override
    {
        return needsTtl(act) || act == LockAct::HandBack ? ActRecipe { {}, leaseActExplanation(act), unknownLayout }
                                                         : LockFamily::actRecipe(act);
    }

private:
    /// `HSETNX locks RESOURCE TOKEN`: each field is a lock of its own.
    static Recognition recogniseLocksInFields(const KeySample& sample)
    {
        RecordFields fields;
        for (const KeyElement& field : sample.elements)
            fields.add(field.name);
        const bool isPlural = nameSenseOf(sample.key).isPlural;
        if (fields.namesHolder && !isPlural)
            return {};
        if (weakestFit(sample, &KeyElement::value) >= HolderFit::Token)
            return { leastLockConfidence, locksInFields };
        const bool mayBeLock = isPlural && !fields.namesOtherData && !fields.isEntity();
        return mayBeLock ? Recognition { 0.2F, hashWithLockName, fieldsNameNoHolder } : Recognition {};
    }

    const KeyType m_type;
    const char* const m_name;
    const char* const m_keys;
    const QByteArray m_script;
};

} // namespace

std::unique_ptr<LockFamily> makePlainHashFamily()
{
    return std::make_unique<PlainHolders>(
        KeyType::Hash, "plain-hash", "`NAME`: hash with one field per holder or per locked resource");
}

std::unique_ptr<LockFamily> makePlainSetFamily()
{
    return std::make_unique<PlainHolders>(KeyType::Set, "plain-set", "`NAME`: set of holders");
}

std::unique_ptr<LockFamily> makePlainSortedSetFamily()
{
    return std::make_unique<PlainHolders>(
        KeyType::SortedSet, "plain-zset", "`NAME`: sorted set of holders with times as scores");
}

} // namespace lockscope
