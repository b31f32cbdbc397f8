// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/knownnonlocks.h"

#include "families/declared/declaredfamily.h"
#include "families/familyregistry.h"
#include "families/heuristics/plainfamily.h"
#include "families/structurereader.h"
#include "locks/names/namewords.h"

#include <algorithm>
#include <cmath>
#include <vector>

namespace lockscope {

namespace {

/// Whatever is heard, a lock is read once in this time, and what is none once in that.
constexpr Milliseconds lockRound = 60s;
constexpr Milliseconds otherRound = 600s;
/// Of more keys than that allows, so many a second: what the gentle pace reads.
constexpr double keysPerSecond = 500;
/// Each read of a lock also passes through the list, the recording and the problem log.
constexpr double restingLocksPerSecond = 50;
/// Some 35 MB.
constexpr qsizetype mostKeys = 1'000'000;

Milliseconds roundOf(size_t keys, Milliseconds shortest, double rate = keysPerSecond)
{
    return std::max(shortest, Milliseconds(qint64(double(keys) / rate * 1000)));
}

quint64 nonLockHashOf(QByteArrayView key) { return qHash(key, 0); }

/// While polling, keys are read again at this rate, unless a round would then take longer than `longestRound`. A read
/// takes three commands for a string and up to nine for a structure, and some providers bill each command.
struct PolledPace {
    double keysPerSecond = 0;
    Milliseconds longestRound { 0 };
};
/// By LockProspect.
constexpr std::array<PolledPace, 3> polledPaces { { { 1, 1h }, { 2, 10min }, { 4, 5s } } };

Milliseconds polledRoundOf(size_t keys, const PolledPace& pace)
{
    return std::clamp(Milliseconds(qint64(double(keys) / pace.keysPerSecond * 1000)), 1ms, pace.longestRound);
}

/// Whether a library keeps its holders in a structure of this name and type, such as a Magento session.
bool isStructureOfLibrary(const KeySample& sample)
{
    static const std::vector<std::pair<KeyType, const NamePattern*>> patterns = [] {
        std::vector<std::pair<KeyType, const NamePattern*>> all;
        const FamilyRegistry& registry = FamilyRegistry::builtIn();
        for (const QByteArrayList names = registry.names(); const QByteArray& name : names) {
            const auto* family = dynamic_cast<const DeclaredFamily*>(&registry.family(registry.byName(name)));
            if (!family)
                continue;
            for (const NamePattern& pattern : family->declaration().keys) {
                if (pattern.literalBytes() > 0)
                    all.emplace_back(family->declaration().type, &pattern);
            }
        }
        return all;
    }();
    return isHashOfLocksAndResults(sample.key) || std::ranges::any_of(patterns, [&sample](const auto& pattern) {
        return pattern.first == sample.type && pattern.second->matches(sample.key);
    });
}

} // namespace

LockProspect lockProspectOf(const KeySample& sample, bool isLockName, bool isPossibleLock)
{
    if (isLockName || (sample.type != KeyType::String && isStructureOfLibrary(sample)))
        return LockProspect::Likely;
    const bool mayBeRenewed = !sample.value.isEmpty() && mayBeRenewedLock(sample);
    return isPossibleLock || mayBeRenewed || nameSuggestsWork(sample.key) ? LockProspect::Possible
                                                                          : LockProspect::Unlikely;
}

bool KnownNonLocks::Turn::includes(quint64 hash) const
{
    const double position = double(hash) * 0x1p-64 - from;
    return (position < 0 ? position + 1 : position) < length;
}

void KnownNonLocks::setHeard(bool heard)
{
    if (std::exchange(m_heard, heard) != heard)
        clear();
}

void KnownNonLocks::add(QByteArrayView key, LockProspect prospect)
{
    const quint64 hash = nonLockHashOf(key);
    if (m_keys.size() < mostKeys || m_keys.contains(hash))
        m_keys.insert(hash, { m_heard ? LockProspect::Unlikely : prospect });
}

bool KnownNonLocks::take(QByteArrayView key) { return !m_keys.isEmpty() && m_keys.remove(nonLockHashOf(key)); }

void KnownNonLocks::clear() { m_keys = {}; }

void KnownNonLocks::beginPass()
{
    const SteadyTime now = m_clock.now();
    const std::chrono::duration<double> passed = now - std::exchange(m_passAt, now);
    for (size_t prospect = 0; prospect < m_turns.size(); ++prospect) {
        Turn& turn = m_turns[prospect];
        const Milliseconds round
            = m_heard ? roundOf(size_t(m_keys.size()), otherRound) : polledRoundOf(turn.keys, polledPaces[prospect]);
        turn.from = std::fmod(turn.from + turn.length, 1);
        turn.length = std::min(1.0, passed / round);
    }
}

void KnownNonLocks::noteScanned(QByteArrayView key)
{
    if (m_heard || m_keys.isEmpty())
        return;
    const auto entry = m_keys.find(nonLockHashOf(key));
    if (entry == m_keys.end())
        return;
    entry->isPresent = true;
    entry->wasLeftOut = entry->wasLeftOut || entry->isDue;
    entry->isDue = entry->isDue || m_turns[size_t(entry->prospect)].includes(entry.key());
    entry->wasLeftOut = entry->wasLeftOut || !entry->isDue;
}

void KnownNonLocks::endPass()
{
    if (m_heard)
        return;
    for (Turn& turn : m_turns)
        turn.keys = 0;
    for (auto entry = m_keys.begin(); entry != m_keys.end();) {
        if (std::exchange(entry->isPresent, false)) {
            ++m_turns[size_t(entry->prospect)].keys;
            ++entry;
        } else {
            entry = m_keys.erase(entry);
        }
    }
}

bool KnownNonLocks::isAtRest(QByteArrayView key) const
{
    const auto entry = m_keys.constFind(nonLockHashOf(key));
    if (entry == m_keys.cend())
        return false;
    return m_heard ? !m_turns[size_t(entry->prospect)].includes(entry.key()) : !entry->isDue;
}

bool KnownNonLocks::mayHaveChangedUnseen(QByteArrayView key) const
{
    return !m_heard && !m_keys.isEmpty() && m_keys.value(nonLockHashOf(key)).wasLeftOut;
}

Milliseconds KnownNonLocks::restOfLocks(size_t locks) { return roundOf(locks, lockRound, restingLocksPerSecond); }

} // namespace lockscope
