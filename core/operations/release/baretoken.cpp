// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/baretoken.h"

#include "families/familyregistry.h"
#include "families/heuristics/plainfamily.h"
#include "families/model/valuekind.h"
#include "locks/evidence/holdevidence.h"
#include "operations/inspect/holderselection.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr float conclusiveTokenForm = 0.9F;

KeySample sampleOfListed(const LockRecord& lock, SteadyTime now)
{
    KeySample sample { lock.key, lock.token };
    sample.ttlMs = std::max<qint64>(std::chrono::ceil<Milliseconds>(lock.deadline - now).count(), 0);
    sample.longestTtlMs = std::max<qint64>(lock.lease.count(), sample.ttlMs);
    return sample;
}

/// The name is a sign if the key is recognized by another rule than the same value under a name without words.
bool isKnownByNameOrForm(const FamilyRegistry& registry, KeySample sample)
{
    if (hasLockLikeName(sample.key) || registry.isDeclaredAsLock(sample.key, sample.type))
        return true;

    const FamilyMatch named = registry.recognise(sample);
    sample.key = "a:7";
    const FamilyMatch nameless = registry.recognise(sample);
    const bool isByName = named.id != nameless.id || qstrcmp(named.recognition.rule, nameless.recognition.rule) != 0;
    return named.own == Verdict::Lock && (isByName || named.recognition.confidence >= conclusiveTokenForm);
}

/// Whether a watch or a trace has seen clients use the key as a lock.
bool isKnownByUse(const FamilyRegistry& registry, const LockRecord& lock, KeySample sample)
{
    if (lock.extras->evidence && lock.extras->evidence->refusals > 0)
        return true;

    // Only such evidence makes a plain lock of a key that does not look like one.
    sample.explicitMatch = true;
    return lock.family == registry.byName("plain") && registry.recognise(sample).own != Verdict::Lock;
}

} // namespace

bool isOnlyRandomValue(const LockRecord& lock, SteadyTime now)
{
    if (lock.type != KeyType::String || !lock.hasToken || !lock.hasDeadline())
        return false;
    const ValueSense value = valueSenseOf(lock.token);
    if (!value.isGenerated() || value.isProcess || value.saysLocked || isTokenOfLockscope(lock.token))
        return false;

    const FamilyRegistry& registry = FamilyRegistry::instance();
    const KeySample sample = sampleOfListed(lock, now);
    return !lock.extras->isMarked && !registry.declared(lock.family) && !isKnownByNameOrForm(registry, sample)
        && !isKnownByUse(registry, lock, sample);
}

} // namespace lockscope
