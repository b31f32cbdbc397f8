// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/keyselector.h"

#include "families/declaredfamily.h"
#include "families/plainfamily.h"
#include "families/tokenshape.h"
#include "locks/namewords.h"

#include <bit>

namespace lockscope {

namespace {

/// Where reads affect eviction: how many keys are read of those that agree in name shape, type, size and TTL class.
constexpr quint32 touchedLookalikes = 16;
/// Longer values are rarely tokens, and a name that does not suggest a lock needs a short TTL to make up for it.
constexpr qint64 usualTokenBytes = 128;
constexpr qint64 usualLeaseMs = 300'000;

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

} // namespace

bool hasPlausibleSize(QByteArrayView key, const KeyKind& kind, qint64 ttlMs)
{
    return !isLongerString(key, kind, ttlMs >= 0 && ttlMs <= usualLeaseMs ? maximumShapeBytes : usualTokenBytes);
}

KeySelector::KeySelector(LockTracker& tracker, bool isExplicit, LateKeys onLateKeys)
    : m_tracker(tracker)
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
    m_indexed = &m_tracker.registry();
    m_patterns = {};
    const QList<QByteArray> names = m_indexed->names();
    for (const QByteArray& name : names) {
        const auto* family = dynamic_cast<const DeclaredFamily*>(&m_indexed->family(m_indexed->byName(name)));
        if (!family)
            continue;
        for (const NamePattern& pattern : family->declaration().keys) {
            if (!pattern.matchesAll())
                m_patterns.add(quint8(pattern.literalBytes() > 0 ? Hint::Strong : Hint::Form), pattern);
        }
    }
}

KeySelector::Hint KeySelector::nameHintOf(QByteArrayView key)
{
    if (hasLockLikeName(key) || m_tracker.registry().isDeclaredName(key) || m_tracker.isMarked(key))
        return Hint::Strong;
    if (m_indexed != &m_tracker.registry())
        indexFamilies();
    const NameIndex::Owners owners = m_patterns.ownersOf(key);
    if (owners.test(size_t(Hint::Strong)) || key.endsWith(":owner") || key.endsWith(":holder") || nameSuggestsWork(key))
        return Hint::Strong;
    return owners.test(size_t(Hint::Form)) ? Hint::Form : Hint::None;
}

KeySelector::Hint KeySelector::hintOf(QByteArrayView key)
{
    const Hint hint = m_isExplicit ? Hint::Strong : nameHintOf(key);
    return hint != Hint::Strong && m_tracker.knows(key) ? Hint::Strong : hint;
}

void KeySelector::beginScan(quint64 keysExpected, bool isDeep, bool isFresh)
{
    m_isDeep = isDeep;
    m_isRescan = false;
    m_isSampling = !m_isExplicit && !isDeep && (keysExpected == 0 || keysExpected > smallDatabase);
    m_unsampled = keysExpected == 0 ? smallDatabase : 0;
    m_sampler.beginScan(isFresh);
}

bool KeySelector::selects(QByteArrayView key)
{
    if (m_isRescan)
        return hintOf(key) != Hint::Strong && m_sampler.admit(key);
    if (m_unsampled > 0) {
        --m_unsampled;
        return true;
    }
    return !m_isSampling || isAlwaysRead(key) || m_sampler.admit(key);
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
    return matters && hintOf(key) != Hint::Strong;
}

bool KeySelector::admits(QByteArrayView key, const KeyKind& kind, qint64 ttlMs, const ChangeHints& hints)
{
    if (m_effect == ReadEffect::KeysWithTtl && ttlMs < 0)
        return true;
    if (isLongerString(key, kind, maximumShapeBytes))
        return false;
    const bool isPlausible = hasPlausibleSize(key, kind, ttlMs);
    if (hints.byEvent)
        return isPlausible;
    return (m_isDeep && hints.byPass)
        || m_sampler.admitWithin(
            key, screenProfileOf(key, kind, ttlMs), isPlausible ? touchedLookalikes : 0, hints.byPass);
}

void KeySelector::noteRead(QByteArrayView key)
{
    const bool canSkip = !m_isExplicit && (m_isSampling || m_effect != ReadEffect::None);
    if (!canSkip || nameHintOf(key) == Hint::Strong || !m_tracker.knows(key))
        return;
    if (const std::vector<QByteArray> keys = m_sampler.noteLock(key); !keys.empty())
        m_onLateKeys(keys);
}

} // namespace lockscope
