// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/letters.h"
#include "families/bytetests.h"
#include "families/plainrules.h"

// Strings whose name has no word for a lock. They need other evidence in the name, the value or the TTL.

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

constexpr const char* livesLong = QT_TRANSLATE_NOOP(
    "lockscope::Doubts", "the key name does not suggest a lock, and the TTL is unusually long for a lock");
constexpr const char* mayBeFlag
    = QT_TRANSLATE_NOOP("lockscope::Doubts", "the key may also be a cached flag or a rate limit counter");
constexpr const char* nameIsNeutral = QT_TRANSLATE_NOOP("lockscope::Doubts", "the key name does not indicate a lock");

/// Up to this TTL, a token under a neutral name is weak evidence of a lock.
constexpr qint64 longestWeakTokenMs = 900'000;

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
    return text.contains("worker") || text.contains("executor") || text.contains("runner");
}

/// The name indicates work in progress, a scheduled job or an exclusive role.
Recognition weighWork(const StringEvidence& seen, const NameSense& name)
{
    if (name.ofMeasure || name.ofPresence)
        return {};
    const bool isUnderWay = (name.ofWork && !name.ofSecret && (seen.hasTtl || !seen.value.isWrapped))
        || (name.endsInActivity && seen.hasTtl && (!name.ofSecret || seen.isShortLived())
            && (!name.ofSubject || seen.isMark() || seen.value.isUnique()));
    if (seen.value.kind == ValueKind::Data) {
        if (!isUnderWay && (!name.ofExclusion || name.ofSubject))
            return {};
        const RecordFields fields = recordSenseOf(seen.sample.value).fields;
        const bool isLock = fields.namesHolder && !fields.namesOtherData && fields.count <= mostNamelessFields;
        return isLock && !name.ofData && !name.ofOtherLock ? Recognition { 0.5F, workAndHolder } : Recognition {};
    }
    const bool isMark = seen.isMark() || (seen.value.kind == ValueKind::Word && seen.hasTtl && !name.ofData);
    if (isUnderWay && (seen.isShaped() || isMark))
        return seen.isShaped() ? Recognition { 0.55F, workAndHolder } : Recognition { 0.5F, onlyWork };
    if (name.ofSecret || name.ofData || (name.endsInAttribute && !seen.isShortLived() && !seen.value.isProcess))
        return {};
    const bool isRole = seen.value.isUnique() ? seen.hasTtl : seen.isShaped() && seen.isShortLived() && !name.ofSubject;
    if (name.ofExclusion && (seen.value.isProcess || isRole))
        return { 0.55F, seen.hasTtl ? jobAndHolder : processAsValue };
    const bool namesTheJob
        = isMark && (seen.sample.key.contains(seen.sample.value) || nameSenseOf(seen.sample.value).ofWork);
    const bool isJob = (name.ofSchedule && !name.ofAddress && (seen.isMark() || namesTheJob || seen.isShaped()))
        || ((name.ofJob || name.ofActivity) && seen.value.isUnique() && !seen.value.isWrapped)
        || (name.ofJob && !name.endsInAttribute && !name.ofAddress && seen.isShortLived() && namesWorker(seen));
    return isJob && seen.hasTtl ? Recognition { 0.5F, jobAndHolder, "", !name.ofSchedule } : Recognition {};
}

/// Frameworks store locks and cached values under one prefix, such as `shop_cache:`, which says nothing about either.
bool namesDataAfterCachePrefix(const StringEvidence& seen)
{
    const QByteArrayView key(seen.sample.key);
    const qsizetype colon = key.indexOf(':');
    const QByteArrayView prefix = key.first(std::max<qsizetype>(colon, 0));
    const bool isShared = prefix.endsWith("_cache") || prefix.endsWith("_cache_");
    return !isShared || !seen.isShortLived() || nameSenseOf(key.sliced(colon + 1)).ofData;
}

/// `flush:orders`: the name indicates an operation rather than its request or its outcome.
Recognition weighOperation(const StringEvidence& seen, const NameSense& name)
{
    if (!seen.hasTtl || !name.ofOperation || name.ofOutcome || name.ofMeasure || name.ofPresence || name.ofAddress
        || name.ofDescription || (name.endsInAttribute && !name.endsInOperation))
        return {};
    const bool isClear = !name.ofSecret && !(name.ofData && namesDataAfterCachePrefix(seen));
    if (seen.value.isUnique())
        return isClear && !seen.value.isWrapped ? Recognition { 0.5F, operationAndTtl, "", true } : Recognition {};
    if (!(seen.isMark() || seen.value.saysLocked) || !seen.livesAtMost(longestFlagMs))
        return {};
    return isClear && !name.ofSubject && !name.hasMeasureWord ? weakLock(operationAndTtl)
                                                              : doubted(0.3F, operationAndTtl, mayBeFlag);
}

/// Whether no word in the name explains why the key would store an identifier.
bool isNeutral(const NameSense& name)
{
    return isUnambiguous(name) && !name.ofData && !name.ofAddress && !name.ofOutcome && !name.ofListing
        && !name.hasMeasureWord && !name.endsInAttribute;
}

/// Only the value and the TTL indicate a lock.
Recognition weighValue(const StringEvidence& seen, const NameSense& name)
{
    const bool isShort = seen.isShortLived();
    if (seen.value.saysLocked && seen.hasTtl) {
        // A bare `locked` is also the status of an account or a door.
        const bool isSure = seen.value.kind != ValueKind::State || (isShort && isUnambiguous(name) && !name.ofSecret);
        return isSure && !name.ofMeasure ? Recognition { 0.55F, valueSaysLocked }
                                         : doubted(0.3F, valueSaysLocked, nameIsNeutral);
    }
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
    if (name.ofSecret)
        return isShort ? doubted(0.2F, rule, nameIsOfSecret) : Recognition {};
    if (seen.value.hasRandomPart && (name.ofData || name.ofAddress))
        return doubted(0.2F, rule, nameIsNeutral);
    if (!isShort && seen.livesAtMost(longestWeakTokenMs) && isNeutral(name))
        return weakLock(rule);
    return isShort ? Recognition { 0.5F, rule, "", true } : Recognition { 0.3F, rule, livesLong, true };
}

} // namespace

Recognition weighNameless(const StringEvidence& seen)
{
    const bool isTimedWord = seen.value.kind == ValueKind::Word && seen.hasTtl;
    if (!seen.isShaped() && !seen.isMark() && !seen.value.saysLocked && !seen.value.namesHolder && !isTimedWord)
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

} // namespace lockscope
