// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/secretvalue.h"

#include "families/familyregistry.h"
#include "families/guessablevalue.h"
#include "locks/names/credentialname.h"
#include "locks/names/namevocabulary.h"
#include "locks/names/namewords.h"

namespace lockscope {

namespace {

/// The verdict must not change while the TTL of a key elapses, so every key is judged with this one.
constexpr qint64 assumedSecretTtlMs = 30'000;

} // namespace

bool isGuessableSecret(FamilyId family, const QByteArray& key, QByteArrayView value)
{
    // The name decides for most locks, and is cheaper to judge than the value.
    if (namesCredential(key))
        return isGuessableData(value);

    const FamilyRegistry& registry = FamilyRegistry::instance();
    const bool isOfLibrary = family != FamilyId::None && registry.name(family) != QLatin1StringView("plain");
    if (isOfLibrary || lockWordIn(key) >= LockWord::Semaphore || !isGuessableData(value))
        return false;

    const NameSense name = nameSenseOf(key);
    if (!(name.ofSecret || name.ofSignIn) || name.ofWork || name.ofExclusion)
        return false;

    KeySample sample;
    sample.key = key;
    sample.value = value.toByteArray();
    sample.ttlMs = sample.longestTtlMs = assumedSecretTtlMs;
    return registry.recognise(sample).own != Verdict::Lock;
}

} // namespace lockscope
