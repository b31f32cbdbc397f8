// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/familyregistry.h"

#include "base/text/bytetext.h"
#include "families/declared/declaredfamily.h"
#include "families/declared/familyfile.h"
#include "families/fieldttl.h"
#include "families/heuristics/plainfamily.h"
#include "families/model/countednumber.h"
#include "families/model/elements.h"
#include "families/model/families.h"
#include "families/model/ownerhints.h"
#include "families/model/redispy.h"
#include "families/model/redissonnames.h"
#include "families/model/rueidisnames.h"
#include "families/model/serialisedtext.h"
#include "families/model/stringfamily.h"
#include "families/model/tokenshape.h"
#include "locks/verdict.h"

#include <QCoreApplication>
#include <QFile>

#include <algorithm>
#include <atomic>
#include <mutex>
#include <ranges>

namespace lockscope {

namespace {

constexpr const char* serialisedRule = QT_TRANSLATE_NOOP("lockscope::Rules", "the contents of a serialized value");
constexpr const char* lacksOnlyTtl
    = QT_TRANSLATE_NOOP("lockscope::Doubts", "the key looks like a lock but has no TTL, so it may be ordinary data");
constexpr const char* lostTtlRule = QT_TRANSLATE_NOOP("lockscope::Rules", "a lock-like name and value, but no TTL");
constexpr const char* declaredGroupRule
    = QT_TRANSLATE_NOOP("lockscope::Rules", "the families file declares a lock group with this name");
constexpr const char* markedCollectionRule
    = QT_TRANSLATE_NOOP("lockscope::Rules", "the key is marked as a lock, so its members are its holders");
constexpr const char* onlyScriptDoubt = QT_TRANSLATE_NOOP(
    "lockscope::Doubts", "only a cached script suggests a lock, and the value may be an ID or an API key");
constexpr const char* cachedScriptRule = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "the value has the form of a redis-py token, and the server has cached its release script");
constexpr float likely = 0.5F;
constexpr size_t mostFamilies = FamilySet().size() - 1;

/// A library whose scripts the server knows has been here.
Recognition believed(Recognition recognition, bool isServed)
{
    if (recognition.confidence > 0 && isServed)
        recognition.confidence += (1 - recognition.confidence) / 2;
    return recognition;
}

/// All that were ever installed. References to them are everywhere and in every thread; a changed file costs a list of
/// pointers and its own declarations, and that as often as somebody edits it.
struct Installed {
    std::mutex mutex;
    std::vector<std::shared_ptr<const FamilyRegistry>> all;
    std::atomic<const FamilyRegistry*> newest { nullptr };
};

Installed& installed()
{
    static Installed list;
    return list;
}

} // namespace

// A family's id is its place here. The first is the fallback; the rest stands in the order in which they are preferred
// where two are equally sure.
FamilyRegistry::FamilyRegistry()
{
    m_families.push_back(std::make_unique<PlainFamily>());
    m_families.push_back(makeRedissonRwlockFamily());
    m_families.push_back(makeRedissonMultilockFamily());
    m_families.push_back(makeRedissonFamily());
    m_families.push_back(makeRedissonQueueFamily());
    m_families.push_back(makeRedissonPermitsFamily());
    m_families.push_back(makeRedissonSemaphoreFamily());
    m_families.push_back(makeRedissonLatchFamily());
    m_families.push_back(makeRedisQueuedLocksFamily());
    m_families.push_back(makeSidekiqUniqueJobsFamily());
    m_families.push_back(makeDistributedLockReadersFamily());
    m_families.push_back(makeDistributedLockSemaphoreFamily());
    m_families.push_back(makeRedisSemaphorePermitsFamily());
    m_families.push_back(makeRubySemaphoreFamily());
    m_families.push_back(makeSymfonyFamily());
    m_families.push_back(makeHueyFamily());
    m_families.push_back(makePythonRedisLockFamily());
    m_families.push_back(makeSpringIntegrationFamily());
    m_families.push_back(makeDistributedLockFamily());
    m_families.push_back(makeBullMqFamily());
    m_families.push_back(makeBullFamily());
    m_families.push_back(makeRedislockFamily());
    m_families.push_back(makeRueidislockFamily());
    m_families.push_back(makeGoZeroFamily());
    m_families.push_back(makeLaravelFamily());
    m_families.push_back(makeDiscourseFamily());
    m_families.push_back(makeMlanettRedisLockFamily());
    m_families.push_back(makeNpmRedisLockFamily());
    m_families.push_back(makeRslockFamily());
    m_families.push_back(makeNextcloudFamily());
    m_families.push_back(makePlainRecordFamily());
    m_families.push_back(makePlainFieldFamily());
    m_families.push_back(makePlainHashFamily());
    m_families.push_back(makePlainSetFamily());
    m_families.push_back(makePlainSortedSetFamily());
    QFile shipped(QStringLiteral(":/families/shipped.conf"));
    if (shipped.open(QIODevice::ReadOnly)) {
        for (FamilyDeclaration& family : parseShippedFamilies(shipped.readAll()).families) {
            if (family.evidence.isEmpty())
                family.rule = QT_TRANSLATE_NOOP(
                    "lockscope::Rules", "the key's name, type and value match this library's format");
            if (family.waiters.isEmpty())
                family.waiters = m_families.front()->waiters({}).reason;
            family.isShipped = true;
            m_shipped.push_back(std::make_shared<const DeclaredFamily>(std::move(family)));
        }
    }
    m_families.insert(m_families.end(), m_shipped.begin(), m_shipped.end());
    m_builtIn = m_families.size();
    indexByType();
    indexNames();
}

FamilyRegistry::FamilyRegistry(std::vector<std::unique_ptr<LockFamily>> families)
    : m_families(std::make_move_iterator(families.begin()), std::make_move_iterator(families.end()))
    , m_builtIn(m_families.size())
{
    indexByType();
    indexNames();
}

void FamilyRegistry::indexByType()
{
    for (size_t type = 0; type < m_byType.size(); ++type) {
        for (size_t i = 1; i < m_builtIn; ++i) {
            const std::optional<KeyType> only = m_families[i]->keyType();
            if (!only || size_t(*only) == type)
                m_byType[type].push_back(quint8(i));
        }
    }
    // Most random tokens have one length: most values need only be shown to a few families.
    for (const quint8 i : m_byType[size_t(KeyType::String)]) {
        const ValueSizes sizes = m_families[i]->valueSizes();
        const size_t longest = std::min(size_t(sizes.longest), m_bySize.size() - 1);
        for (auto size = size_t(sizes.shortest); size <= longest; ++size)
            m_bySize[size].push_back(i);
    }
}

void FamilyRegistry::indexNames()
{
    const auto add = [](NameIndex& index, size_t owner, const DeclaredFamily& family) {
        for (const NamePattern& pattern : family.declaration().keys)
            index.add(quint8(owner), pattern);
    };
    m_names = {};
    for (size_t i = 0; i < m_builtIn; ++i) {
        if (const auto* family = dynamic_cast<const DeclaredFamily*>(m_families[i].get()))
            add(m_names, i, *family);
        else
            m_names.addForAll(quint8(i));
    }
    m_longTokenNames = {};
    for (const auto& shipped : m_shipped) {
        const FamilyDeclaration& family = static_cast<const DeclaredFamily&>(*shipped).declaration();
        for (const NamePattern& pattern : family.keys) {
            if (family.type == KeyType::String && family.sizes.longest > maximumShapeBytes
                && pattern.literalBytes() > 0)
                m_longTokenNames.add(0, pattern);
        }
    }
    m_declaredNames = {};
    for (size_t i = 0; i < m_declared.size(); ++i)
        add(m_declaredNames, i, *m_declared[i]);
    m_groupNames = {};
    for (size_t i = 0; i < m_groups->size(); ++i) {
        for (const NamePattern& pattern : (*m_groups)[i].keys)
            m_groupNames.add(quint8(i), pattern);
    }
    m_roles.clear();
    for (const auto& known : m_families) {
        const auto* family = dynamic_cast<const DeclaredFamily*>(known.get());
        m_roles.push_back(family ? family->declaration().role : std::nullopt);
    }
    m_withAuxiliaries.clear();
    const auto addIfAny = [this](const LockFamily* family) {
        if (family->hasAuxiliaries())
            m_withAuxiliaries.push_back(family);
    };
    for (size_t i = 0; i < m_builtIn; ++i)
        addIfAny(m_families[i].get());
    for (const DeclaredFamily* family : m_declared)
        addIfAny(family);
}

const FamilyRegistry& FamilyRegistry::builtIn()
{
    static const FamilyRegistry registry;
    return registry;
}

const FamilyRegistry& FamilyRegistry::instance()
{
    const FamilyRegistry* newest = installed().newest.load(std::memory_order_acquire);
    return newest ? *newest : builtIn();
}

void FamilyRegistry::install(std::shared_ptr<const FamilyRegistry> registry)
{
    Installed& list = installed();
    const std::lock_guard guard(list.mutex);
    list.newest.store(registry.get(), std::memory_order_release);
    list.all.push_back(std::move(registry));
}

Result<std::shared_ptr<const FamilyRegistry>> FamilyRegistry::withDeclared(
    const std::vector<FamilyDeclaration>& declarations, const QList<OwnerPattern>& owners,
    const std::vector<GroupDeclaration>& groups) const
{
    std::shared_ptr<FamilyRegistry> result(new FamilyRegistry(*this));
    result->m_declared.clear();
    result->m_declaredIds.clear();
    result->m_owners = owners;
    result->m_groups = std::make_shared<const std::vector<GroupDeclaration>>(groups);
    const auto firstShipped = result->m_families.begin() + qsizetype(m_builtIn - m_shipped.size());
    std::copy(m_shipped.begin(), m_shipped.end(), firstShipped);
    for (const FamilyDeclaration& declaration : declarations) {
        auto family = std::make_shared<const DeclaredFamily>(declaration);
        auto& families = result->m_families;
        const auto place = std::find_if(families.begin() + qsizetype(m_builtIn - m_shipped.size()), families.end(),
            [&](const auto& known) { return known->name() == QLatin1StringView(declaration.name); });
        const size_t index = size_t(place - families.begin());
        if (index == mostFamilies)
            return fail(ErrorKind::Usage,
                QCoreApplication::translate("lockscope::FamilyFile",
                    "too many different family names have been declared since startup; restart Lockscope"));
        if (place == families.end())
            families.push_back(family);
        else
            *place = family;
        result->m_declared.push_back(family.get());
        result->m_declaredIds.append(FamilyId(index + 1));
    }
    result->indexNames();
    return std::shared_ptr<const FamilyRegistry>(std::move(result));
}

std::shared_ptr<const FamilyRegistry> FamilyRegistry::withMarks(const KeyMarks& marks) const
{
    std::shared_ptr<FamilyRegistry> result(new FamilyRegistry(*this));
    result->m_marks = marks;
    return result;
}

std::optional<FamilyMatch> FamilyRegistry::recogniseMarked(const KeySample& sample, const FamilyMatch& unmarked) const
{
    const bool isCollection = sample.type == KeyType::Set || sample.type == KeyType::SortedSet;
    const bool isOfLibrary = unmarked.id != FamilyId::None && unmarked.recognition.confidence >= likely
        && !family(unmarked.id).isPlainCollection();
    // The elements of a key are not read if they are too large to be holders.
    if (!isCollection || isOfLibrary || sample.elements.empty() || isAuxiliary(sample.key, sample.type))
        return {};

    return FamilyMatch { byName(sample.type == KeyType::Set ? "plain-set" : "plain-zset"),
        { leastLockConfidence, markedCollectionRule }, Verdict::Lock };
}

FamilyMatch FamilyRegistry::recogniseWithLostTtl(const KeySample& sample, const FamilySet& served) const
{
    constexpr qint64 usualTtlMs = 30'000;
    constexpr double longestStoredTtlMs = 3'600'000;
    constexpr qsizetype longestTime = 20;
    if (sample.ttlMs >= 0 || isDeclaredAsData(sample.key))
        return {};
    KeySample timed = sample;
    timed.explicitMatch = false;
    timed.ttlMs = usualTtlMs;
    FamilyMatch match = bestMatch(timed, served);
    // Some locks store their deadline, and are recognized by a TTL that agrees with it.
    const double stored = sample.value.size() <= longestTime ? sample.value.toDouble() : 0;
    const double leftMs = (isEpochMs(stored) ? stored : stored * 1000) - double(sample.serverMs);
    if (match.recognition.confidence < likely && sample.serverMs > 0 && leftMs > 0 && leftMs < longestStoredTtlMs) {
        timed.ttlMs = qint64(leftMs);
        match = bestMatch(timed, served);
    }
    if (match.recognition.confidence < likely)
        return {};
    return { match.id, { lostTtlConfidence, lostTtlRule, lacksOnlyTtl }, Verdict::Possible };
}

std::optional<FamilyMatch> FamilyRegistry::recogniseByScript(const KeySample& sample, const FamilySet& served) const
{
    if (!served.test(redisPyReleaseBit) || !hasRandomRedisPyToken(sample) || !mayNameUsedLock(sample.key))
        return {};
    if (isDeclaredAsData(sample.key) || isAuxiliary(sample.key, sample.type))
        return {};

    KeySample unnamed = sample;
    unnamed.explicitMatch = false;
    const Verdict byItself = recognise(unnamed, served).own;
    const bool hasTtl = sample.ttlMs >= 0;
    if (byItself == Verdict::Lock || (hasTtl && byItself == Verdict::Possible))
        return {};

    const float confidence = hasTtl ? leastLockConfidence / 2 : lostTtlConfidence;
    return FamilyMatch { byName(redisPyFamily), { confidence, cachedScriptRule, onlyScriptDoubt }, Verdict::Possible };
}

FamilyMatch FamilyRegistry::recognise(const KeySample& sample, const FamilySet& served) const
{
    if (const GroupDeclaration* group = groupOf(sample.key).group) {
        if (group->role == LockRole::None)
            return {};
        if (isDeclaredAsLock(sample.key, sample.type) && !countedBy(sample))
            return recogniseInGroup(sample, served);
    }
    FamilyMatch match = bestMatch(sample, served);
    if (match.id == FamilyId::None || roleOf(match.id) == LockRole::None)
        return {};
    // Of most strings the operator's word changes one confidence, which tells what it was before.
    const bool isSimple
        = sample.type == KeyType::String && !isWholeNumber(sample.value) && textInside(sample.value).isEmpty();
    if (sample.explicitMatch && !isSimple) {
        KeySample unnamed = sample;
        unnamed.explicitMatch = false;
        match.recognition.own = bestMatch(unnamed, served).recognition.ownConfidence();
    }
    match.own = verdictAt(match.recognition.ownConfidence());

    // The name has made the key a lock, so the script only has to say whose it is.
    const bool isPlainLock = match.id == FamilyId(1) && match.own == Verdict::Lock;
    if (isPlainLock && served.test(redisPyReleaseBit) && hasRandomRedisPyToken(sample) && hasLockLikeName(sample.key))
        match.id = byName(redisPyFamily);
    return match;
}

FamilyMatch FamilyRegistry::recogniseInGroup(const KeySample& sample, const FamilySet& served) const
{
    constexpr float declaredConfidence = 0.9F;
    KeySample named = sample;
    named.explicitMatch = true;
    FamilyMatch match = bestMatch(named, served);
    if (match.id == FamilyId::None && sample.type != KeyType::String)
        return {};
    const bool isSure = match.recognition.ownConfidence() >= likely && !match.recognition.byCompany;
    return { match.id == FamilyId::None ? FamilyId(1) : match.id,
        { std::max(match.recognition.confidence, declaredConfidence),
            isSure ? match.recognition.rule : declaredGroupRule },
        Verdict::Lock };
}

FamilyMatch FamilyRegistry::bestMatch(const KeySample& sample, const FamilySet& served) const
{
    const FamilyMatch declared = recogniseDeclared(sample, served);
    // The queue of a lock that is gone stands for it.
    const bool isLeft = sample.type == KeyType::List && sample.hasTellingKey == false;
    if (!isLeft && isAuxiliary(sample.key, sample.type))
        return declared;
    FamilyMatch builtIn = recogniseBuiltIn(sample, served);
    if (const QByteArrayView text = textInside(sample.value); !text.isEmpty()) {
        KeySample inside = sample;
        inside.value = text.toByteArray();
        const FamilyMatch unwrapped = recogniseBuiltIn(inside, served);
        // A cached identifier is wrapped as well: only a library that is known makes a lock of it.
        if (unwrapped.id != FamilyId(1) && unwrapped.recognition.confidence > builtIn.recognition.confidence)
            builtIn = unwrapped;
    }
    // Who declared a family knows these names: it also wins where both are equally sure.
    const float confidence = declared.recognition.confidence;
    if (confidence > 0 && confidence >= builtIn.recognition.confidence)
        return declared;
    builtIn.recognition.own = std::max(confidence, builtIn.recognition.ownConfidence());
    return builtIn;
}

FamilyMatch FamilyRegistry::recogniseDeclared(const KeySample& sample, const FamilySet& served) const
{
    FamilyMatch best;
    if (m_declared.empty())
        return best;
    const FamilySet named = m_declaredNames.ownersOf(sample.key);
    for (size_t i = 0; i < m_declared.size(); ++i) {
        if (!named.test(i))
            continue;
        const FamilyId id = m_declaredIds[qsizetype(i)];
        const Recognition recognition = believed(m_declared[i]->recognise(sample), served.test(size_t(id)));
        if (recognition.confidence >= likely && recognition.confidence > best.recognition.confidence)
            best = { id, recognition };
    }
    return best;
}

FamilyMatch FamilyRegistry::recogniseBuiltIn(const KeySample& sample, const FamilySet& served) const
{
    FamilyMatch best;
    FamilyMatch builtOnRedisPy;
    const std::vector<quint8>& candidates = sample.type == KeyType::String
        ? m_bySize[std::min(size_t(sample.value.size()), m_bySize.size() - 1)]
        : m_byType[size_t(sample.type)];
    const FamilySet named = m_names.ownersOf(sample.key);
    for (const quint8 i : candidates) {
        if (!named.test(i))
            continue;
        const Recognition recognition = believed(m_families[i]->recognise(sample), served.test(size_t(i) + 1));
        if (recognition.confidence > best.recognition.confidence)
            best = { FamilyId(i + 1), recognition };
        if (recognition.confidence > builtOnRedisPy.recognition.confidence && isBuiltOnRedisPy(m_families[i]->name()))
            builtOnRedisPy = { FamilyId(i + 1), recognition };
    }

    // These libraries send redis-py's scripts too, so the scripts are no evidence against them.
    if (builtOnRedisPy.recognition.confidence >= likely && name(best.id) == QLatin1StringView(redisPyFamily))
        return builtOnRedisPy;
    if (best.recognition.confidence >= likely)
        return best;
    if (countedBy(sample))
        return {};
    // A mere guess of whose it is makes no lock of a string: how sure the fallback is says whether it is one at all.
    Recognition plain = m_families[0]->recognise(sample);
    const auto* guessed = best.id == FamilyId::None ? nullptr : dynamic_cast<const StringFamily*>(&family(best.id));
    if (plain.confidence >= likely && guessed && guessed->hasOwnForm()) {
        plain.rule = best.recognition.rule;
        return { best.id, plain };
    }
    if (plain.confidence > 0)
        return { FamilyId(1), plain };
    return sample.type == KeyType::String ? FamilyMatch() : best;
}

QByteArray FamilyRegistry::tellingKey(const KeySample& sample) const
{
    if (sample.type == KeyType::List)
        return lockOfRedissonQueue(sample.key);
    const bool isNumber = sample.type == KeyType::String && isWholeNumber(sample.value);
    return isNumber ? keyBesideCount(sample.key) : rueidisTellingKeyOf(sample);
}

bool FamilyRegistry::isAuxiliary(QByteArrayView key, KeyType type) const
{
    return std::any_of(m_withAuxiliaries.begin(), m_withAuxiliaries.end(),
        [&](const LockFamily* family) { return family->isAuxiliary(key, type); });
}

LockReading FamilyRegistry::read(FamilyId id, const KeySample& sample) const
{
    // The elements can expire between the read of the size and their own.
    if (sample.type != KeyType::String && sample.elements.empty())
        return { .held = false };
    LockReading reading = family(id).read(sample);
    applyFieldTtls(family(id), sample, reading);
    const size_t others = sample.elements.size() - std::min(sample.elements.size(), reading.holders.size());
    // Beside the holders there may be one field more that says how they hold it.
    if (sample.size > sample.elements.size() && !reading.holders.empty() && others <= 1)
        reading.holderCount = sample.size - others;
    return reading;
}

QByteArray FamilyRegistry::queueLeftBy(const QByteArray& lock) const
{
    return lock.startsWith("redisson_") ? QByteArray() : redissonPrefixed("redisson_lock_queue", lock);
}

QByteArray FamilyRegistry::lockKeyOf(const QByteArray& name) const
{
    for (const auto& known : m_families) {
        if (QByteArray key = known->lockKeyOf(name); !key.isEmpty())
            return key;
    }
    return {};
}

QList<OwnerHint> FamilyRegistry::ownerHints(FamilyId id, const QByteArray& token) const
{
    QList<OwnerHint> hints;
    if (id == FamilyId::None)
        return hints;
    const LockFamily& whose = family(id);
    const QByteArray inside = textInside(token).toByteArray();
    for (const OwnerPattern& owner : m_owners) {
        const bool wanted = owner.families.isEmpty()
            || owner.families.contains(QByteArrayView(whose.name().data(), whose.name().size()));
        if (wanted)
            appendNewHints(hints, hintsOf(owner, token));
        if (wanted && !inside.isEmpty())
            appendNewHints(hints, hintsOf(owner, inside));
    }
    appendNewHints(hints, whose.ownerHints(inside.isEmpty() ? token : inside));
    if (!inside.isEmpty())
        appendNewHints(hints, { { "text", displayText(inside, 80), serialisedRule } });
    return hints;
}

const LockFamily& FamilyRegistry::family(FamilyId id) const
{
    Q_ASSERT(id != FamilyId::None);
    const size_t index = size_t(id) - 1;
    return index < m_families.size() ? *m_families[index] : *m_families[0];
}

QLatin1StringView FamilyRegistry::name(FamilyId id) const
{
    return id == FamilyId::None ? QLatin1StringView() : family(id).name();
}

FamilyId FamilyRegistry::byName(const QByteArray& name) const
{
    for (size_t i = 0; i < m_builtIn; ++i) {
        if (m_families[i]->name() == QLatin1StringView(name))
            return FamilyId(i + 1);
    }
    for (size_t i = 0; i < m_declared.size(); ++i) {
        if (m_declared[i]->name() == QLatin1StringView(name))
            return m_declaredIds[qsizetype(i)];
    }
    return FamilyId::None;
}

bool FamilyRegistry::isReserved(const QByteArray& name) const
{
    const size_t index = size_t(byName(name));
    return index > 0 && index <= m_builtIn - m_shipped.size();
}

QList<QByteArray> FamilyRegistry::names() const
{
    return ids() | std::views::transform([&](FamilyId id) { return QByteArray(name(id).data(), name(id).size()); })
        | std::ranges::to<QList<QByteArray>>();
}

std::vector<FamilyId> FamilyRegistry::ids() const
{
    std::vector<FamilyId> result(m_builtIn);
    for (size_t i = 0; i < m_builtIn; ++i)
        result[i] = FamilyId(i + 1);
    for (const FamilyId id : m_declaredIds) {
        if (size_t(id) > m_builtIn)
            result.push_back(id);
    }
    return result;
}

QList<FamilyFingerprint> FamilyRegistry::fingerprints() const
{
    QList<FamilyFingerprint> result;
    for (size_t i = 0; i < m_builtIn; ++i) {
        for (const ScriptFingerprint& fingerprint : m_families[i]->fingerprints())
            result.append({ FamilyId(i + 1), fingerprint });
    }
    for (const FamilyId id : m_declaredIds) {
        for (const ScriptFingerprint& fingerprint : family(id).fingerprints()) {
            if (size_t(id) > m_builtIn)
                result.append({ id, fingerprint });
        }
    }
    return result;
}

const DeclaredFamily* FamilyRegistry::declared(FamilyId id) const
{
    const qsizetype index = m_declaredIds.indexOf(id);
    return index < 0 ? nullptr : m_declared[size_t(index)];
}

bool FamilyRegistry::isDeclaredName(QByteArrayView key) const
{
    const GroupDeclaration* group = groupOf(key).group;
    return (group && group->declaresLocks()) || (!m_declared.empty() && m_declaredNames.ownersOf(key).any());
}

std::optional<LockRole> FamilyRegistry::roleOf(FamilyId id) const
{
    return id == FamilyId::None || size_t(id) > m_roles.size() ? std::nullopt : m_roles[size_t(id) - 1];
}

GroupMatch FamilyRegistry::groupOf(QByteArrayView key) const
{
    GroupMatch best;
    if (m_groups->empty())
        return best;
    const NameIndex::Owners named = m_groupNames.ownersOf(key);
    int mostLiteral = -1;
    for (size_t i = 0, left = named.count(); left > 0; ++i) {
        if (!named.test(i))
            continue;
        --left;
        const GroupDeclaration& group = (*m_groups)[i];
        for (size_t k = 0; k < group.keys.size(); ++k) {
            if (const int literal = group.keys[k].literalBytes(); literal > mostLiteral && group.keys[k].matches(key)) {
                best = { &group, qsizetype(k) };
                mostLiteral = literal;
            }
        }
    }
    return best;
}

bool FamilyRegistry::isDeclaredAsData(QByteArrayView key) const
{
    if (const GroupDeclaration* group = groupOf(key).group; group && group->role)
        return group->role == LockRole::None;
    const auto names = [key](const NamePattern& pattern) { return pattern.literalBytes() > 0 && pattern.matches(key); };
    return std::ranges::any_of(m_declared, [&names](const DeclaredFamily* family) {
        return family->declaration().role == LockRole::None && std::ranges::any_of(family->declaration().keys, names);
    });
}

bool FamilyRegistry::isDeclaredAsLock(QByteArrayView key, KeyType type) const
{
    const GroupDeclaration* group = groupOf(key).group;
    return group && group->declaresLocks() && !isAuxiliary(key, type);
}

} // namespace lockscope
