// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/keyselector.h"

#include "families/declared/declaredfamily.h"
#include "families/heuristics/plainfamily.h"
#include "families/model/tokenshape.h"
#include "locks/names/namewords.h"

#include <bit>
#include <string_view>

namespace lockscope {

namespace {

/// Where reads affect eviction: how many keys are read of those that agree in name shape, type, size and TTL class.
constexpr quint32 touchedLookalikes = 16;
/// Longer values are rarely tokens, and a name that does not suggest a lock needs a short TTL to make up for it.
constexpr qint64 usualTokenBytes = 128;
constexpr qint64 usualLeaseMs = 300'000;
/// From this many matches in one scan, asking for the type with each SCAN call is cheaper than reading the keys.
constexpr quint32 crowdedMatches = 500;
/// The type filter is dropped for a scan if most of this many matches have the library's type.
constexpr quint64 typeFilterTrial = 30'000;
constexpr qsizetype mostCaughtUpLocks = 100'000;

/// Keys that one piece of code has written have the same profile, or one of a few.
size_t screenProfileOf(QByteArrayView key, const KeyKind& kind, qint64 ttlMs)
{
    const int ttlClass = ttlMs < 0 ? 0 : ttlMs <= usualLeaseMs ? 1 : 2;
    const auto bytes = quint64(std::max<qint64>(kind.bytes - key.size(), 0));
    const auto sizeClass = bytes < 256 ? bytes / 16 : 16 + quint64(std::bit_width(bytes));
    return qHashMulti(0, int(kind.type), ttlClass, sizeClass);
}

/// Whether the key is a string that is certainly longer than `valueBytes`, by MEMORY USAGE.
bool isLongerString(QByteArrayView key, const KeyKind& kind, qint64 valueBytes)
{
    // The allocator rounds key and value up by at most a quarter; the headers take less than 64 bytes.
    return kind.type == KeyType::String && kind.bytes > (key.size() + valueBytes) * 5 / 4 + 64;
}

/// Whether size and TTL (-1: none) are plausible for a lock whose name does not suggest one.
bool hasPlausibleSize(QByteArrayView key, const KeyKind& kind, qint64 ttlMs)
{
    return !isLongerString(key, kind, ttlMs >= 0 && ttlMs <= usualLeaseMs ? maximumShapeBytes : usualTokenBytes);
}

/// QByteArrayView would measure each literal again for every key of a scan.
bool endsInHolderWord(QByteArrayView key)
{
    const std::string_view name(key.data(), size_t(key.size()));
    return name.ends_with(":owner") || name.ends_with(":holder");
}

} // namespace

KeySelector::KeySelector(LockTracker& tracker, bool isExplicit, LateKeys onLateKeys)
    : KeySelector({ [&tracker]() -> const FamilyRegistry& { return tracker.registry(); },
                      [&tracker](QByteArrayView key) { return tracker.isMarked(key); },
                      [&tracker](QByteArrayView key) { return tracker.knows(key); },
                      [&tracker](QByteArrayView key) { return tracker.typeOf(key); } },
        isExplicit, std::move(onLateKeys))
{
}

KeySelector::KeySelector(Knowledge known, bool isExplicit, LateKeys onLateKeys)
    : m_known(std::move(known))
    , m_isExplicit(isExplicit)
    , m_onLateKeys(std::move(onLateKeys))
{
}

void KeySelector::setReadEffect(ReadEffect effect, bool countsReads)
{
    m_effect = effect;
    m_countsReads = countsReads;
}

void KeySelector::indexFamilies()
{
    m_indexed = &m_known.registry();
    m_patterns = {};
    m_typed.clear();
    m_crowded.reset();
    m_hasCatchAll = m_indexed->isDeclaredName({});
    const QList<QByteArray> names = m_indexed->names();
    for (const QByteArray& name : names) {
        const auto* family = dynamic_cast<const DeclaredFamily*>(&m_indexed->family(m_indexed->byName(name)));
        if (!family)
            continue;
        for (const NamePattern& pattern : family->declaration().keys) {
            const size_t owner = size_t(Hint::Crowded) + m_typed.size();
            if (pattern.literalBytes() > 0 && owner < NameIndex::Owners().size()) {
                m_patterns.add(quint8(owner), pattern);
                m_typed.push_back({ { pattern.glob(), family->declaration().type } });
            } else if (!pattern.matchesAll()) {
                m_patterns.add(quint8(pattern.literalBytes() > 0 ? Hint::Strong : Hint::Form), pattern);
            }
        }
    }
}

KeySelector::Hint KeySelector::nameHintOf(QByteArrayView key)
{
    if (m_indexed != &m_known.registry())
        indexFamilies();
    if (hasLockLikeName(key) || m_known.isMarked(key) || endsInHolderWord(key) || nameSuggestsWork(key))
        return Hint::Strong;
    NameIndex::Owners owners = m_patterns.ownersOf(key);
    if (m_crowded && !m_hasCatchAll && owners.test(size_t(Hint::Crowded) + *m_crowded) && owners.count() == 1)
        return Hint::Crowded;
    const bool hasForm = owners.test(size_t(Hint::Form));
    if (owners.reset(size_t(Hint::Form)).any() || m_known.registry().isDeclaredName(key))
        return Hint::Strong;
    return hasForm ? Hint::Form : Hint::None;
}

void KeySelector::countPatterns(QByteArrayView key)
{
    const NameIndex::Owners owners = m_patterns.ownersOf(key);
    if (owners.count() != 1 || hasLockLikeName(key))
        return;
    for (size_t i = 0; i < m_typed.size(); ++i) {
        if (owners.test(size_t(Hint::Crowded) + i) && ++m_typed[i].matches >= crowdedMatches)
            m_crowded = i;
    }
}

const TypeFilter* KeySelector::typeFilter() const
{
    const bool isUseful = m_crowdedKeys < typeFilterTrial || m_crowdedOfOtherType > m_crowdedKeys / 4;
    return m_crowded && m_isSampling && !m_isRescan && isUseful ? &m_typed[*m_crowded].filter : nullptr;
}

bool KeySelector::isAlwaysRead(QByteArrayView key)
{
    const Hint hint = hintOf(key);
    return hint == Hint::Form || hint == Hint::Strong;
}

KeySelector::Hint KeySelector::hintOf(QByteArrayView key)
{
    const Hint hint = m_isExplicit ? Hint::Strong : nameHintOf(key);
    return hint != Hint::Strong && m_known.isLock(key) ? Hint::Strong : hint;
}

void KeySelector::beginScan(quint64 keysExpected, bool isDeep, bool isFresh)
{
    m_isDeep = isDeep;
    m_isRescan = false;
    m_isSampling = !m_isExplicit && !isDeep && (keysExpected == 0 || keysExpected > smallDatabase);
    m_unsampled = keysExpected == 0 ? smallDatabase : 0;
    m_sampler.beginScan(isFresh);
    if (isFresh)
        m_caughtUp.clear();
    if (std::exchange(m_crowdedKeys, 0) < crowdedMatches)
        m_crowded.reset();
    m_crowdedOfOtherType = 0;
    for (TypedPattern& pattern : m_typed)
        pattern.matches = 0;
}

bool KeySelector::selects(QByteArrayView key, std::optional<KeyType> excluded)
{
    if (m_isRescan)
        return hintOf(key) != Hint::Strong && m_sampler.admit(key);
    if (m_unsampled > 0) {
        --m_unsampled;
        return true;
    }
    if (!m_isSampling)
        return true;
    const Hint hint = hintOf(key);
    if (hint == Hint::Strong && !m_crowded)
        countPatterns(key);
    if (hint != Hint::Crowded || !m_crowded)
        return hint != Hint::None || m_sampler.admit(key);
    const bool isOtherType = excluded == m_typed[*m_crowded].filter.type;
    ++m_crowdedKeys;
    m_crowdedOfOtherType += isOtherType ? 1 : 0;
    return !isOtherType || m_sampler.admit(key);
}

std::vector<QByteArray> KeySelector::takeSmallGroups()
{
    return m_isSampling ? m_sampler.takeSmallGroups() : std::vector<QByteArray>();
}

bool KeySelector::beginRescan()
{
    m_isRescan = m_sampler.beginRescan();
    return m_isRescan;
}

bool KeySelector::screens(QByteArrayView key, const ChangeHints& hints)
{
    if (m_effect == ReadEffect::None)
        return false;
    // A key that was just written is recent anyway, so reading it matters only where reads are counted.
    const bool matters = hints.byEvent ? m_countsReads : hints.byPass || hints.wasSkipped;
    return matters && hintOf(key) < Hint::Strong;
}

bool KeySelector::admits(QByteArrayView key, const KeyKind& kind, qint64 ttlMs, const ChangeHints& hints)
{
    if (m_effect == ReadEffect::KeysWithTtl && ttlMs < 0)
        return true;
    if (isLongerString(key, kind, maximumShapeBytes))
        return false;
    const bool isPlausible = hasPlausibleSize(key, kind, ttlMs);
    if (hints.byEvent || hints.wasDropped)
        return isPlausible;
    return (m_isDeep && hints.byPass)
        || m_sampler.admitWithin(
            key, screenProfileOf(key, kind, ttlMs), isPlausible ? touchedLookalikes : 0, hints.byPass);
}

void KeySelector::noteRead(QByteArrayView key, const ChangeHints& hints)
{
    const bool canSkip = !m_isExplicit && (m_isSampling || m_effect != ReadEffect::None);
    const Hint hint = canSkip ? nameHintOf(key) : Hint::Strong;
    if (hint == Hint::Strong || !m_known.isLock(key))
        return;
    // Catching up with changes must not make the unchanged keys of a cache look recently used.
    if (hints.wasDropped && m_effect != ReadEffect::None) {
        if (m_caughtUp.size() >= mostCaughtUpLocks)
            m_caughtUp.clear();
        m_caughtUp.insert(qHash(key));
    }
    if (!m_caughtUp.isEmpty() && m_caughtUp.contains(qHash(key)))
        return;
    // No key of the crowded pattern's own type was skipped.
    if (hint == Hint::Crowded && m_crowded && m_known.typeOf(key) == m_typed[*m_crowded].filter.type)
        return;
    if (const std::vector<QByteArray> keys = m_sampler.noteLock(key); !keys.empty())
        m_onLateKeys(keys);
}

} // namespace lockscope
