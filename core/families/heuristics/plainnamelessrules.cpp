// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/letters.h"
#include "families/heuristics/plainrules.h"
#include "families/model/bytetests.h"
#include "families/model/elements.h"
#include "locks/names/credentialname.h"
#include "locks/names/namevocabulary.h"

#include <cmath>

// Strings whose name has no word for a lock. They need other evidence in the name, the value or the TTL.

// A key of an unknown library is a lock if it has:
// - a lock-like name, and a token, sentence or record of a holder, elements that look like holders, or a hash field
//   such as `owner`;
// - a TTL, and a name that suggests work in progress, a scheduled job or an exclusive role;
// - a TTL of up to 5 minutes, and a random token, a host and process, or `locked`;
// - a TTL, the name of an operation, and a random token;
// - at most five similar keys, a TTL, and a weaker sign: a flag under an operation's name, a token that lasts up to 30
//   minutes, or the key's own expiry time, unless the name describes a time (`closes-at`).
//
// The last word of a name has the most weight: `token_refresh:42` can be a lock, whereas `refresh_token:42` stores a
// token. A flag or short token with a TTL of up to 5 minutes under a neutral name is a possible lock. So is a key
// without a TTL that would be a lock with one, and any renewed key whose value identifies a holder. A watch promotes a
// possible lock that is renewed three times at similar intervals with the same value.

namespace lockscope {

namespace {

constexpr const char* tokenAndTtl = QT_TRANSLATE_NOOP("lockscope::Rules", "a token-like value and a TTL");
constexpr const char* workAndHolder = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "the key name suggests work in progress, and the value identifies a holder");
constexpr const char* onlyWork = QT_TRANSLATE_NOOP("lockscope::Rules", "the key name suggests work in progress");
constexpr const char* valueSaysLocked
    = QT_TRANSLATE_NOOP("lockscope::Rules", "the value indicates a locked state, and the key has a TTL");
constexpr const char* processAsValue
    = QT_TRANSLATE_NOOP("lockscope::Rules", "the value identifies a host and a process");
constexpr const char* jobAndHolder
    = QT_TRANSLATE_NOOP("lockscope::Rules", "the key name indicates a job or an exclusive role, and the key has a TTL");
constexpr const char* operationAndTtl
    = QT_TRANSLATE_NOOP("lockscope::Rules", "the key name indicates an operation, and the key has a TTL");

constexpr const char* recordOfLock
    = QT_TRANSLATE_NOOP("lockscope::Rules", "the value records who acquired the lock, or when");
constexpr const char* onlySaysLocked = QT_TRANSLATE_NOOP("lockscope::Rules", "the value indicates a locked state");
constexpr const char* storesDeadline
    = QT_TRANSLATE_NOOP("lockscope::Rules", "the value is the time at which the key expires");
constexpr const char* flagAndTtl
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a key that has a short TTL and stores a flag");

constexpr const char* mayBeStatus
    = QT_TRANSLATE_NOOP("lockscope::Doubts", "the value may be a status rather than a lock");
constexpr const char* livesLong = QT_TRANSLATE_NOOP(
    "lockscope::Doubts", "the key name does not suggest a lock, and the TTL is unusually long for a lock");
constexpr const char* mayBeFlag
    = QT_TRANSLATE_NOOP("lockscope::Doubts", "the key could instead be a cached flag or a rate limit counter");
constexpr const char* nameIsNeutral = QT_TRANSLATE_NOOP("lockscope::Doubts", "the key name does not indicate a lock");

/// Up to this TTL, a token under a neutral name is weak evidence of a lock.
constexpr qint64 longestWeakTokenMs = 1'800'000;
/// Where reads affect eviction, a scan skips longer values unless their TTL is short.
constexpr qsizetype longestLongLivedRecord = 128;

/// A lock, unless many keys have such a name.
Recognition weakLock(const char* rule)
{
    return { .confidence = leastLockConfidence, .rule = rule, .byCompany = true, .isWeak = true };
}

/// `orders:owner`: the value says who has it, for a time.
bool isOfOwner(const StringEvidence& seen)
{
    const QByteArrayView last = lastPart(seen.sample.key);
    return seen.hasTtl && seen.value.kind == ValueKind::Holder
        && (last == QByteArrayView("owner") || last == QByteArrayView("holder"));
}

/// `worker-3`, `task_executor_0`
bool namesWorker(const StringEvidence& seen)
{
    if (seen.value.kind != ValueKind::Holder || seen.value.isWrapped)
        return false;
    const QByteArray text = seen.sample.value.toLower();
    return wordLists().workerParts.any([&text](QByteArrayView part) { return text.contains(part); });
}

/// `import:running`, `importing:7`
bool isUnderWay(const StringEvidence& seen, const NameSense& name)
{
    return (name.ofWork && !name.ofSecret && (seen.hasTtl || !seen.value.isWrapped))
        || (name.endsInActivity && seen.hasTtl && (!name.ofSecret || seen.isShortLived())
            && (!name.ofSubject || seen.isMark() || seen.value.isUnique()));
}

/// The value is a small JSON object with a field that is specific to locks.
Recognition weighRecord(const StringEvidence& seen, const NameSense& name)
{
    if (name.ofMeasure || name.ofPresence || name.ofOtherLock)
        return {};
    const bool isClear = !name.ofData || (name.dataIsResource && seen.hasTtl);
    const bool isRead = seen.isShortLived() || seen.sample.value.size() <= longestLongLivedRecord;
    return seen.hasTtl && isRead && isClear && !name.ofSubject && !name.ofOutcome
        ? weakLock(recordOfLock)
        : doubted(0.3F, recordOfLock, nameIsNeutral);
}

/// The name indicates work in progress, a scheduled job or an exclusive role.
Recognition weighWork(const StringEvidence& seen, const NameSense& name)
{
    if (name.ofMeasure || name.ofPresence)
        return {};
    const bool isMark = seen.isMark() || (seen.value.kind == ValueKind::Word && seen.hasTtl && !name.ofData);
    if (isUnderWay(seen, name) && (seen.isShaped() || isMark))
        return seen.isShaped() ? Recognition { 0.55F, workAndHolder } : Recognition { 0.5F, onlyWork };
    const bool hasAttribute = name.endsInAttribute && !name.endsInExclusion;
    if (name.ofSecret || name.ofData || (hasAttribute && !seen.isShortLived() && !seen.value.isProcess))
        return {};
    const bool isRole = seen.value.isUnique() ? seen.hasTtl : seen.isShaped() && seen.isShortLived() && !name.ofSubject;
    if (name.ofExclusion && (seen.value.isProcess || isRole))
        return { 0.55F, seen.hasTtl ? jobAndHolder : processAsValue };
    const bool isScheduled = name.ofSchedule && !name.ofAddress && (seen.isMark() || seen.isShaped());
    const bool isJob = isScheduled
        || ((name.ofJob || name.ofActivity) && seen.value.isUnique() && !seen.value.isWrapped)
        || (name.ofJob && !name.endsInAttribute && !name.ofAddress && seen.isShortLived() && namesWorker(seen));
    return isJob && seen.hasTtl ? Recognition { 0.5F, jobAndHolder, "", !name.ofSchedule } : Recognition {};
}

/// Whether the name indicates an operation rather than its request, its outcome or one of its attributes.
bool namesOperation(const NameSense& name)
{
    const bool isMeasured = name.ofMeasure && !(name.measureIsResource && name.endsInOperation);
    return (name.ofOperation || (name.ofActivity && !name.endsInAttribute)) && !name.ofOutcome && !isMeasured
        && !name.ofPresence && !name.ofAddress && !name.ofDescription
        && (!name.endsInAttribute || name.endsInOperation);
}

/// `flush:orders`
Recognition weighOperation(const StringEvidence& seen, const NameSense& name)
{
    if (!seen.hasTtl || !namesOperation(name))
        return {};
    const bool isDataClear = !name.ofData || name.dataIsResource;
    const bool isSecretClear = !name.ofSecret || (name.dataIsResource && name.endsInOperation && seen.isShortLived());
    const bool isClear = isDataClear && isSecretClear;
    if (seen.value.isUnique()) {
        if (!isClear || seen.value.isWrapped)
            return {};
        // `import_file:7` can also store the ID of the file.
        const bool mayBeReference = name.ofData && !name.endsInOperation;
        if (!mayBeReference)
            return { 0.5F, operationAndTtl, "", true };
        return seen.livesAtMost(longestWeakTokenMs) ? weakLock(operationAndTtl) : Recognition {};
    }
    const bool isShortToken = seen.isShaped() && seen.livesAtMost(longestBriefMs) && !seen.value.isWrapped;
    if (!seen.isMark() && !seen.value.saysLocked && !isShortToken && !namesWorker(seen))
        return {};
    if (!seen.livesAtMost(longestFlagMs))
        return { 0.2F, operationAndTtl, mayBeFlag, true };
    // `export:user:7` is more often a rate limit than `sync:user:7` is.
    const bool mayBeLimit = (name.ofSubject && !name.ofJob) || (name.hasMeasureWord && !name.endsInOperation);
    return isClear && !mayBeLimit ? weakLock(operationAndTtl) : doubted(0.3F, operationAndTtl, mayBeFlag);
}

/// Whether no word in the name explains why the key would store an identifier.
bool isNeutral(const NameSense& name)
{
    return isUnambiguous(name) && !name.ofData && !name.ofAddress && !name.ofOutcome && !name.ofListing
        && !name.hasMeasureWord && !name.endsInAttribute;
}

/// The value is `locked`, which can also be the status of an account or a door.
Recognition weighStatus(const StringEvidence& seen, const NameSense& name)
{
    const bool isClear = isUnambiguous(name) && !name.ofSecret;
    if (!seen.hasTtl)
        return isClear ? doubted(0.2F, onlySaysLocked, mayBeStatus) : Recognition {};
    if (!name.ofMeasure && (seen.value.kind != ValueKind::State || (isClear && seen.isShortLived())))
        return { 0.55F, valueSaysLocked };
    return isClear && isNeutral(name) && seen.livesAtMost(longestFlagMs)
        ? weakLock(valueSaysLocked)
        : doubted(0.3F, valueSaysLocked, nameIsNeutral);
}

/// The SETNX recipe in the Redis manual stores the lock's deadline as its value, in seconds or milliseconds.
bool isOwnDeadline(const StringEvidence& seen)
{
    constexpr double toleranceMs = 3000;
    if (seen.value.kind != ValueKind::Time || seen.sample.serverMs <= 0 || !seen.livesAtMost(longestWeakTokenMs))
        return false;
    const double stored = seen.sample.value.toDouble();
    const double storedMs = isEpochMs(stored) ? stored : stored * 1000;
    // With a very short TTL, the time of any recent event would be within the tolerance.
    return storedMs > double(seen.sample.serverMs)
        && std::abs(storedMs - double(seen.sample.serverMs + seen.sample.ttlMs)) <= toleranceMs;
}

/// `SET NAME 1 NX EX 30` is a common lock, but also a marker for deduplication or a counter that has just started.
Recognition weighFlag(const StringEvidence& seen, const NameSense& name)
{
    if (!seen.hasTtl || name.ofSecret || name.ofPresence || !isUnambiguous(name) || name.ofData)
        return {};
    if (isOwnDeadline(seen) && !name.ofMoment && !name.hasMeasureWord && !name.ofOutcome)
        return weakLock(storesDeadline);
    if (name.ofExclusion) {
        const bool isLock = seen.livesAtMost(longestBriefMs) && isNeutral(name);
        return isLock ? weakLock(jobAndHolder) : doubted(0.3F, jobAndHolder, mayBeFlag);
    }
    // A time is nearly always that of an event, and locks rarely store `x`.
    const bool isFlag = seen.value.kind == ValueKind::Mark && seen.sample.value != "x";
    const bool mayBeLock = isFlag && seen.isShortLived() && isNeutral(name);
    return mayBeLock ? doubted(0.2F, flagAndTtl, mayBeFlag) : Recognition {};
}

/// `running_job:7` = `913544`: the number identifies a run or a process. A count of running jobs has fewer digits.
Recognition weighNumber(const StringEvidence& seen)
{
    constexpr qsizetype fewestDigits = 4;
    if (!seen.hasTtl || seen.sample.value.size() < fewestDigits || !isDecimal(seen.sample.value))
        return {};
    const NameSense name = nameSenseOf(seen.sample.key);
    const bool isLock = name.ofWork && isNeutral(name) && !name.ofSecret && !name.ofPermits;
    return isLock ? weakLock(workAndHolder) : Recognition {};
}

/// Whether a credential or a cache tag is what the key stores: `2fa:bob` and `shop:2fa:7`, but not `2fa:enroll:7`.
bool namesStoredToken(const QByteArray& key)
{
    const QByteArrayList segments = key.split(':');
    const QByteArray& first = segments.first();
    if (segments.size() == 2 && (isCredentialWord(first) || wordLists().cacheTags.contains(first)))
        return true;

    const auto isWord
        = [](const QByteArray& segment) { return isCredentialWord(segment) || std::ranges::none_of(segment, isDigit); };
    const auto lastWord = std::find_if(segments.rbegin(), segments.rend(), isWord);
    return lastWord != segments.rend() && isCredentialWord(*lastWord);
}

/// `2fa:7`, `tag:products`: the name explains the random value, and the key outlives a typical mutex.
bool isStoredToken(const StringEvidence& seen, const NameSense& name)
{
    const bool outlivesMutex = !seen.livesAtMost(longestBriefMs) && seen.livesAtMost(longestWeakTokenMs);
    if (!outlivesMutex || seen.value.isProcess)
        return false;
    if (containsSecretCompound(seen.sample.key))
        return true;

    // The other names are ambiguous, so a user's pattern or a word for work decides for a lock.
    const bool isMeantAsLock = seen.sample.explicitMatch || name.ofOperation || name.ofActivity;
    return !isMeantAsLock && namesStoredToken(seen.sample.key);
}

/// Only the value and the TTL indicate a lock.
Recognition weighValue(const StringEvidence& seen, const NameSense& name)
{
    const bool isShort = seen.isShortLived();
    if (seen.value.saysLocked && (seen.hasTtl || !seen.value.isUnique()))
        return weighStatus(seen, name);
    if (seen.isMark())
        return weighFlag(seen, name);
    if (!seen.value.isUnique() || name.ofPresence)
        return {};
    if (seen.value.isWrapped && (name.ofSecret || name.ofData || !seen.hasTtl))
        return {};
    if (seen.value.isWrapped && seen.sample.ttlMs > longestBriefMs)
        return { 0.2F, tokenAndTtl, livesLong, true };
    if (seen.value.isProcess) {
        if (name.ofAddress || name.ofSecret || name.ofData || name.ofMeasure)
            return {};
        if (!seen.hasTtl)
            return doubted(0.3F, processAsValue, nameIsNeutral);
    }
    if (!seen.hasTtl)
        return {};
    const char* rule = seen.value.isProcess ? processAsValue : tokenAndTtl;
    if (seen.value.isStamped && isShort && !name.ofSignIn && (name.ofOperation || name.ofActivity))
        return weakLock(rule);
    if (name.ofSecret)
        return isShort ? doubted(0.2F, rule, nameIsOfSecret) : Recognition {};
    if (seen.value.hasRandomPart && (name.ofData || name.ofAddress))
        return doubted(0.2F, rule, nameIsNeutral);
    if (isStoredToken(seen, name))
        return doubted(0.2F, rule, nameIsOfSecret);
    if (!isShort && seen.livesAtMost(longestWeakTokenMs) && isNeutral(name))
        return weakLock(rule);
    return isShort ? Recognition { 0.5F, rule, "", true } : Recognition { 0.3F, rule, livesLong, true };
}

/// Random tokens can be short, and can look like words by chance: Verrou's are about 11 characters in base 36.
bool mayBeShortToken(const StringEvidence& seen)
{
    constexpr qsizetype shortest = 8;
    constexpr qsizetype longest = 32;
    constexpr qint64 longestWordMs = 30'000;
    const QByteArray& value = seen.sample.value;
    const bool isUnknown = seen.value.kind == ValueKind::Word || seen.value.kind == ValueKind::Holder;
    if (!isUnknown || !seen.isShortLived() || value.size() < shortest || value.size() > longest)
        return false;
    if (!isAlphanumeric(value))
        return value.size() >= 2 * shortest && std::ranges::any_of(value, isCapital)
            && std::ranges::all_of(value, [](char c) { return isLetter(c) || isDigit(c) || c == '-' || c == '_'; });
    return value.size() >= 2 * shortest || std::ranges::any_of(value, isDigit)
        || (seen.livesAtMost(longestWordMs) && !nameSenseOf(seen.sample.key).ofData);
}

Recognition weighNameAndValue(const StringEvidence& seen)
{
    const bool isTimedWord = seen.value.kind == ValueKind::Word && seen.hasTtl;
    if (seen.value.recordsLock)
        return weighRecord(seen, nameSenseOf(seen.sample.key));
    if (seen.value.kind == ValueKind::Number)
        return weighNumber(seen);
    if (!seen.isShaped() && !seen.isMark() && !seen.value.saysLocked && !isTimedWord)
        return {};
    if (!seen.value.isWrapped && isOfOwner(seen))
        return { 0.55F, workAndHolder };
    const NameSense name = nameSenseOf(seen.sample.key);
    const Recognition work = weighWork(seen, name);
    if (work.confidence > 0)
        return work;
    const Recognition byValue = weighValue(seen, name);
    if (byValue.confidence >= leastLockConfidence && !byValue.isWeak)
        return byValue;
    const Recognition operation = weighOperation(seen, name);
    return operation.confidence >= std::max(byValue.confidence, 0.1F) ? operation : byValue;
}

} // namespace

Recognition weighNameless(const StringEvidence& seen)
{
    const Recognition recognition = weighNameAndValue(seen);
    return recognition.confidence <= 0 && mayBeShortToken(seen) ? doubted(0.2F, tokenAndTtl, nameIsNeutral)
                                                                : recognition;
}

} // namespace lockscope
