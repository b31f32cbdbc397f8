// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/heuristics/plainfamily.h"

#include "families/heuristics/plainrules.h"
#include "families/model/releasescripts.h"
#include "families/model/tokenshape.h"
#include "families/model/valuekind.h"
#include "locks/fencing.h"
#include "locks/names/credentialname.h"
#include "locks/names/namevocabulary.h"
#include "locks/names/namewords.h"
#include "locks/names/resourcename.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

constexpr const char* namedByOperator = QT_TRANSLATE_NOOP("lockscope::Rules", "specified by the user");
constexpr const char* namedWithTtl
    = QT_TRANSLATE_NOOP("lockscope::Rules", "the key was specified by the user and has a TTL");
constexpr const char* namedWithToken
    = QT_TRANSLATE_NOOP("lockscope::Rules", "the key was specified by the user and has a TTL and a token-like value");

/// Longer values under a name without a lock, and without a TTL, are not looked at.
constexpr qsizetype longestHolder = 96;

/// The operator has named the key: that tells much of what could be a token, and nothing of what is data.
Recognition weighExplicit(const StringEvidence& seen, const Recognition& own)
{
    Recognition named { std::max(own.confidence, leastLockConfidence), namedByOperator };
    if (seen.hasTtl)
        named = seen.isShaped() ? Recognition { 0.9F, namedWithToken } : Recognition { 0.7F, namedWithTtl };
    if (own.confidence >= leastLockConfidence) {
        named.doubt = own.doubt;
        return named;
    }
    const bool isData = seen.value.kind == ValueKind::Data || seen.value.kind == ValueKind::Text
        || (seen.value.isWrapped && seen.value.kind != ValueKind::Random);
    if (isData && !(seen.value.namesHolder && seen.hasTtl))
        return doubted(0.2F, namedByOperator, valueIsData);
    if (seen.value.kind == ValueKind::Number || (seen.value.kind == ValueKind::Off && !seen.hasTtl))
        return doubted(0.3F, namedByOperator, valueIsNumber);
    if (seen.value.kind == ValueKind::Random && nameSenseOf(seen.sample.key).ofSecret)
        return doubted(0.3F, namedByOperator, nameIsOfSecret);
    return named;
}

bool namesCacheTag(const QByteArray& key)
{
    return std::ranges::any_of(
        resourceNameOf(key).words, [](const QByteArray& word) { return wordLists().cacheTags.contains(word); });
}

} // namespace

bool hasLockLikeName(QByteArrayView key) { return lockWordIn(key) != LockWord::None; }

bool mayBeRenewedLock(const KeySample& sample)
{
    const bool isNamed = hasLockLikeName(sample.key);
    if (sample.type != KeyType::String || (!isNamed && sample.value.size() > longestHolder))
        return false;
    const StringEvidence seen { sample, valueSenseOf(sample.value), true };
    if (isNamed ? seen.value.kind == ValueKind::Off : !seen.isShaped())
        return false;
    const NameSense name = nameSenseOf(sample.key);
    return !name.ofPresence && !name.ofMeasure && !name.ofOtherLock && !name.ofDescription
        && (isNamed || !(name.ofSecret || name.ofAddress || name.ofData));
}

bool mayShareLockToken(const KeySample& sample)
{
    if (sample.type != KeyType::String || !valueSenseOf(sample.value).isUnique())
        return false;
    const NameSense name = nameSenseOf(sample.key);
    return !name.ofSecret && !name.ofPresence && !name.ofMeasure && !name.ofDescription && !name.ofData
        && !name.ofAddress && !name.ofListing;
}

bool mayNameUsedLock(QByteArrayView key)
{
    const NameSense name = nameSenseOf(key);
    if (name.ofPresence || name.ofAddress || name.ofDescription || name.ofOtherLock || name.ofSignIn
        || isKnownAuxiliary(key))
        return false;

    // `rebuild_index` locks the index, whereas `index:7` stores one.
    const bool isOfWork = name.ofOperation || name.ofActivity || name.ofWork || name.endsInLock;
    const bool isLastWordWork = name.endsInOperation || name.endsInActivity || name.endsInLock;
    const bool isDataClear = !name.ofData || (isOfWork && name.dataIsResource);
    const bool isSecretClear = !name.ofSecret || (isLastWordWork && name.dataIsResource);
    const bool isMeasureClear = !name.ofMeasure || (isOfWork && name.measureIsResource);
    if (!isDataClear || !isSecretClear || !isMeasureClear || (!isOfWork && (name.ofOutcome || name.ofListing)))
        return false;

    const QByteArray text = key.toByteArray();
    return (isLastWordWork || !namesCredential(text)) && (isOfWork || !namesCacheTag(text));
}

bool mayBeUsedLock(const KeySample& sample)
{
    if (sample.type != KeyType::String)
        return false;

    const ValueKind kind = valueSenseOf(sample.value).kind;
    const bool isData
        = kind == ValueKind::Data || kind == ValueKind::Text || kind == ValueKind::Number || kind == ValueKind::Off;
    return !isData && mayNameUsedLock(sample.key);
}

bool mayBeCycledLock(const KeySample& sample)
{
    if (sample.type != KeyType::String)
        return false;

    // A cache serializes the identifiers that it stores.
    const ValueSense value = valueSenseOf(sample.value);
    return value.isGenerated() && !value.isWrapped && mayNameUsedLock(sample.key);
}

bool isKnownAuxiliary(QByteArrayView key)
{
    const WordLists& lists = wordLists();
    const auto begins = [](QByteArrayView text, const WordList& list) {
        return list.any([text](QByteArrayView start) {
            return !text.isEmpty() && text.front() == start.front() && text.startsWith(start);
        });
    };
    if (begins(key, lists.auxiliaryPrefixes))
        return true;
    for (qsizetype at = key.indexOf(':'); at >= 0; at = key.indexOf(':', at + 1)) {
        if (begins(key.sliced(at + 1), lists.auxiliaryParts))
            return true;
    }
    return lists.auxiliarySuffixes.any([key](QByteArrayView suffix) { return key.endsWith(suffix); });
}

QLatin1StringView PlainFamily::name() const { return QLatin1StringView("plain"); }

Recognition PlainFamily::recognise(const KeySample& sample) const
{
    if (sample.type != KeyType::String)
        return {};
    const LockWord word = lockWordIn(sample.key);
    // Nearly all that has neither a name nor a lease is told by its first look.
    const bool isNothing = word == LockWord::None && sample.ttlMs < 0 && sample.value.size() > longestHolder;
    if (isNothing && !sample.explicitMatch)
        return {};
    const StringEvidence seen { sample, valueSenseOf(sample.value), sample.ttlMs >= 0 };
    const Recognition own = word == LockWord::None ? weighNameless(seen) : weighNamed(seen, word);
    if (!sample.explicitMatch)
        return own;
    Recognition named = weighExplicit(seen, own);
    named.own = isNothing ? 0 : own.ownConfidence();
    return named;
}

FamilyFacts PlainFamily::facts() const
{
    return { "SET NX PX as documented, and any other lock that stores a token in a string", "`NAME`: string",
        "any; it may contain a host, process or time", "set by the application",
        QT_TRANSLATE_NOOP("lockscope::Afterwards", "the holder keeps running and is not told of the release") };
}

bool PlainFamily::isAuxiliary(QByteArrayView key, KeyType type) const
{
    return isKnownAuxiliary(key) || (type == KeyType::String && isFencingCounterKey(key));
}

QByteArray PlainFamily::fencingCounter(const QByteArray& key) const { return fencingCounterKey(key); }

QList<OwnerHint> PlainFamily::ownerHints(const QByteArray& token) const
{
    // The number before it must not be taken for a host by its look.
    return LockFamily::ownerHints(fenceOfToken(token) ? withoutFence(token).toByteArray() : token);
}

bool PlainFamily::spansKeys(QByteArrayView token) const { return isTokenOfSeveralKeys(token); }

ReleaseRecipe PlainFamily::releaseRecipe() const
{
    // The script wakes the waiters of Spring Integration and python-redis-lock, whose locks can look like plain ones.
    static const QByteArray source = sharedFormReleaseScript();
    return { source,
        QT_TRANSLATE_NOOP(
            "lockscope::Recipes", "Deletes the key if it still holds this token, and wakes any sleeping waiters."),
        ReleaseKind::SharedForm };
}

ActRecipe PlainFamily::actRecipe(LockAct act) const
{
    return needsTtl(act) ? ActRecipe { sharedFormActScript(act), leaseActExplanation(act) }
                         : LockFamily::actRecipe(act);
}

QList<QByteArray> PlainFamily::releaseArguments(const QByteArray& key) const { return sharedFormArguments(key); }

} // namespace lockscope
