// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/secretvalue.h"

#include "base/config/typedbytes.h"
#include "families/familyregistry.h"
#include "families/model/valuekind.h"
#include "locks/names/namevocabulary.h"
#include "locks/names/namewords.h"
#include "locks/names/resourcename.h"

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

constexpr qsizetype shortestUnguessableId = 16;
/// The verdict must not change while the TTL of a key elapses, so every key is judged with this one.
constexpr qint64 assumedSecretTtlMs = 30'000;

bool hasWorkerWord(QByteArrayView value)
{
    const QByteArray text = value.toByteArray().toLower();
    return wordLists().workerParts.any([&text](QByteArrayView part) { return text.contains(part); });
}

/// These words do not speak against a lock, so they are not in the vocabulary that recognizes locks.
bool hasSecretCodeWord(const QByteArray& key)
{
    constexpr std::array words { "2fa", "sms", "cvv", "cvc" };
    return std::ranges::any_of(words, [&key](const char* word) {
        const bool hasLetters = QLatin1StringView(key).contains(QLatin1StringView(word), Qt::CaseInsensitive);
        return hasLetters && resourceNameOf(key).words.contains(word);
    });
}

} // namespace

bool isGuessableData(QByteArrayView value)
{
    // A record from a recording has a fingerprint in the place of its token.
    if (isFingerprint(value))
        return false;

    using enum ValueKind;
    const ValueSense sense = valueSenseOf(value);
    const bool isFlag = sense.kind == Empty || sense.kind == Off || sense.kind == Mark || sense.kind == State
        || sense.saysLocked || sense.saysBusy;
    const bool isLongId = sense.isGenerated() && value.size() >= shortestUnguessableId;
    const bool namesProcess = sense.isProcess || sense.namesHolder || (sense.kind == Holder && hasWorkerWord(value));
    return !isFlag && !isLongId && !namesProcess && sense.kind != Time;
}

bool isGuessableSecret(FamilyId family, const QByteArray& key, QByteArrayView value)
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    const bool isOfLibrary = family != FamilyId::None && registry.name(family) != QLatin1StringView("plain");
    if (isOfLibrary || lockWordIn(key) >= LockWord::Semaphore)
        return false;

    const NameSense name = nameSenseOf(key);
    const bool namesSecret = name.ofSecret || name.ofSignIn || hasSecretCodeWord(key);
    if (!namesSecret || name.ofWork || name.ofExclusion || !isGuessableData(value))
        return false;

    KeySample sample;
    sample.key = key;
    sample.value = value.toByteArray();
    sample.ttlMs = sample.longestTtlMs = assumedSecretTtlMs;
    return registry.recognise(sample).own != Verdict::Lock;
}

bool hasPublicToken(const LockRecord& lock)
{
    return lock.hasToken && !isGuessableSecret(lock.family, lock.key, lock.token);
}

bool hasPublicToken(const LockEvent& event)
{
    return event.hasToken && !isGuessableSecret(event.family, event.key, event.token);
}

} // namespace lockscope
