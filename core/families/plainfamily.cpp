// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/plainfamily.h"

#include "base/letters.h"
#include "families/bytetests.h"
#include "families/releasescripts.h"
#include "families/tokenshape.h"
#include "families/valuekind.h"
#include "locks/fencing.h"
#include "locks/namewords.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

constexpr const char* namedByOperator = QT_TRANSLATE_NOOP("lockscope::Rules", "specified by the operator");
constexpr const char* namedWithTtl
    = QT_TRANSLATE_NOOP("lockscope::Rules", "the key was specified by the operator and has a TTL");
constexpr const char* namedWithToken = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "the key was specified by the operator and has a TTL and a token-like value");
constexpr const char* lockLikeName = QT_TRANSLATE_NOOP("lockscope::Rules", "a lock-like name");
constexpr const char* plainNameAndTtl = QT_TRANSLATE_NOOP("lockscope::Rules", "a lock-like name and a TTL");
constexpr const char* plainNameAndToken
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a lock-like name, a TTL and a token-like value");
constexpr const char* tokenAndTtl = QT_TRANSLATE_NOOP("lockscope::Rules", "a token-like value and a TTL");
constexpr const char* workAndHolder = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "the key name suggests work in progress, and the value identifies a holder");

constexpr const char* valueIsData
    = QT_TRANSLATE_NOOP("lockscope::Doubts", "the value is data (an object, a list or text) rather than a token");
constexpr const char* valueIsNumber
    = QT_TRANSLATE_NOOP("lockscope::Doubts", "the value is a number, which may be a counter or a setting");
constexpr const char* valueIsState
    = QT_TRANSLATE_NOOP("lockscope::Doubts", "the value is a status rather than a holder, and the key has no TTL");
constexpr const char* saysNobody
    = QT_TRANSLATE_NOOP("lockscope::Doubts", "the value indicates that the lock is not held");
constexpr const char* nameIsOfMeasure
    = QT_TRANSLATE_NOOP("lockscope::Doubts", "the key name suggests a setting or statistic about locks");
constexpr const char* nameIsOfSecret = QT_TRANSLATE_NOOP(
    "lockscope::Doubts", "the key name suggests a session, token, checksum or other data that only resembles a lock");
constexpr const char* onlyOneWord = QT_TRANSLATE_NOOP("lockscope::Doubts",
    "'lock' is only part of a longer word in the key name, and the value does not identify a holder");
constexpr const char* livesLong = QT_TRANSLATE_NOOP(
    "lockscope::Doubts", "the key name does not suggest a lock, and the TTL is unusually long for a lock");
constexpr const char* onlyWork = QT_TRANSLATE_NOOP("lockscope::Rules", "the key name suggests work in progress");
constexpr const char* nameAndRecord = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "the key name indicates a lock, and the value describes its holder or purpose");
constexpr const char* valueSaysLocked
    = QT_TRANSLATE_NOOP("lockscope::Rules", "the value indicates a locked state, and the key has a TTL");
constexpr const char* processAsValue
    = QT_TRANSLATE_NOOP("lockscope::Rules", "the value identifies a host and a process");
constexpr const char* jobAndHolder
    = QT_TRANSLATE_NOOP("lockscope::Rules", "the key name indicates a job or an exclusive role, and the key has a TTL");
constexpr const char* operationAndTtl
    = QT_TRANSLATE_NOOP("lockscope::Rules", "the key name indicates an operation, and the key has a TTL");
constexpr const char* mayBeFlag
    = QT_TRANSLATE_NOOP("lockscope::Doubts", "the key may also be a cached flag or a rate limit counter");
constexpr const char* nameIsNeutral = QT_TRANSLATE_NOOP("lockscope::Doubts", "the key name does not indicate a lock");

/// Longer values under a name without a lock, and without a TTL, are not looked at.
constexpr qsizetype longestHolder = 96;

/// Records with more fields are documents.
constexpr int mostLockFields = 24;
constexpr int mostNamelessFields = 6;

/// Caches serialize identifiers as lock clients serialize tokens, but keep them for longer than this.
constexpr qint64 longestWrappedMs = 60'000;

/// Up to these TTLs, a token under a neutral name and a flag such as `1` under the name of an operation are weak
/// evidence of a lock.
constexpr qint64 longestWeakTokenMs = 900'000;
constexpr qint64 longestFlagMs = 7'200'000;

/// What the plain pattern makes of one string.
struct Evidence {
    const KeySample& sample;
    ValueSense value;
    bool hasTtl = false;

    [[nodiscard]] bool isShaped() const { return value.isUnique() || value.kind == ValueKind::Holder; }
    [[nodiscard]] bool isMark() const { return value.kind == ValueKind::Mark || value.kind == ValueKind::Time; }
    [[nodiscard]] bool livesAtMost(qint64 ms) const
    {
        return hasTtl && std::max(sample.ttlMs, sample.longestTtlMs) <= ms;
    }
    [[nodiscard]] bool isShortLived() const { return livesAtMost(longestNamelessMs); }
};

Recognition doubted(float confidence, const char* rule, const char* doubt) { return { confidence, rule, doubt }; }

/// A lock, unless many keys have such a name.
Recognition weakLock(const char* rule)
{
    return { .confidence = leastLockConfidence, .rule = rule, .byCompany = true, .isWeak = true };
}

/// Whether nothing in the name suggests a lockout, a reservation, a physical lock or information about a lock.
bool isUnambiguous(const NameSense& name)
{
    return !name.ofMeasure && !name.ofDescription && !name.ofOtherLock && !name.ofSubject;
}

/// `page_lock:12:user:7`: the identifier after the lock word is the resource, so the user is not what is locked.
bool namesResourceFirst(QByteArrayView key)
{
    const qsizetype identifier = std::find_if(key.begin(), key.end(), isDigit) - key.begin();
    if (identifier == 0 || identifier == key.size() || key[identifier - 1] != ':')
        return false;
    const QByteArrayView prefix = key.first(identifier - 1);
    const NameSense name = nameSenseOf(prefix);
    return lockWordIn(lastPart(prefix)) == LockWord::Lock && !name.ofSubject && !name.ofSecret;
}

bool isLockRecord(const Evidence& seen, const NameSense& name, LockWord word)
{
    const RecordSense record = recordSenseOf(seen.sample.value);
    if (record.fields.namesOtherData || record.fields.count > mostLockFields || name.ofOtherLock || name.ofDescription)
        return false;
    if (record.fields.namesHolder)
        return !name.ofMeasure || (seen.hasTtl && word != LockWord::Part);
    if (word != LockWord::Lock || name.ofMeasure)
        return false;
    const RecordFields& fields = record.fields;
    const bool isTokenOnly = fields.hasToken && fields.count <= mostNamelessFields;
    const bool mayBeLockout = name.ofSubject && !(seen.hasTtl && namesResourceFirst(seen.sample.key));
    return (record.isOpaque && seen.hasTtl)
        || (!fields.isEntity() && (isTokenOnly || (fields.namesContext && !mayBeLockout)));
}

/// Whether a text can say who holds a lock, since when or why, unlike a label or a list of codes.
bool readsAsLockNote(const QByteArray& text)
{
    static constexpr auto parts = std::to_array<QByteArrayView>({ "@", "=", " by ", " is ", " since ", " for ", " not ",
        " until ", "ing ", "progress ", "please ", "locked " });
    const QByteArray padded = text.toLower() + ' ';
    return std::any_of(text.begin(), text.end(), isDigit)
        || std::any_of(parts.begin(), parts.end(), [&padded](QByteArrayView part) { return padded.contains(part); });
}

/// `deploy:lock` = `hotfix in progress, ask user-1`
bool isLockSentence(const Evidence& seen, const NameSense& name, LockWord word)
{
    const QByteArray& text = seen.sample.value;
    if (text.size() > maximumShapeBytes || name.ofOtherLock || name.ofMeasure)
        return false;
    // `locked by admin` is also what an account says.
    if (seen.value.saysLocked || text.contains("held by "))
        return seen.hasTtl || !name.ofSubject || std::any_of(text.begin(), text.end(), isDigit);
    const bool isLocation = text.startsWith('/') || text.contains("://");
    return word == LockWord::Lock && isUnambiguous(name) && !text.trimmed().contains('\n')
        && (isLocation ? seen.hasTtl : readsAsLockNote(text));
}

/// A number without a TTL is a lock if it counts attempts at running work, or if it is a process ID or a random number.
bool isLockNumber(const Evidence& seen, const NameSense& name)
{
    const QByteArray& number = seen.sample.value;
    if (!isUnambiguous(name) || name.ofSecret || name.isPlural || number.startsWith('-'))
        return false;
    // INCR fails on a serialized number, so that is not a counter.
    if (seen.value.isWrapped && number.startsWith("i:"))
        return number.size() >= 6 && number[2] != '-' && !name.ofData && !name.hasMeasureWord;
    const bool isProcessId = isDecimal(number) && number.size() >= 3 && name.isLockOutermost;
    if (isDecimal(number) && name.endsInActivity)
        return true;
    return (isProcessId || number.size() >= 12) && !name.ofData && !name.hasMeasureWord;
}

/// Only a part of a word says lock: `orderlock`.
bool isPartEnough(const Evidence& seen, const NameSense& name)
{
    const bool isMark
        = seen.isMark() || seen.value.kind == ValueKind::Empty || (seen.value.saysLocked && isUnambiguous(name));
    if (seen.hasTtl)
        return isMark || seen.isShaped();
    return seen.value.isUnique() && !name.ofSecret && !name.ofOtherLock && !name.ofMeasure;
}

/// `update-stats-lock` = `1`: the statistics are what is locked.
bool locksMeasure(const Evidence& seen, const NameSense& name)
{
    const bool isHeld = seen.value.kind == ValueKind::Mark || seen.value.saysLocked;
    return isHeld && name.measureIsResource && !name.ofOtherLock && !name.ofDescription
        && seen.livesAtMost(name.ofSubject || name.ofData ? longestWrappedMs : longestFlagMs);
}

/// The name says lock.
Recognition weighNamed(const Evidence& seen, LockWord word)
{
    const char* rule = seen.hasTtl ? plainNameAndTtl : lockLikeName;
    const NameSense name = nameSenseOf(seen.sample.key);
    if (seen.value.kind == ValueKind::Data || seen.value.kind == ValueKind::Text) {
        const bool isLock
            = seen.value.kind == ValueKind::Data ? isLockRecord(seen, name, word) : isLockSentence(seen, name, word);
        return isLock ? Recognition { seen.hasTtl ? 0.6F : 0.55F, nameAndRecord } : doubted(0.3F, rule, valueIsData);
    }
    if (seen.value.kind == ValueKind::Random && name.ofChecksum)
        return doubted(0.3F, rule, nameIsOfSecret);
    if (!seen.isShaped() && name.ofMeasure && !locksMeasure(seen, name))
        return seen.hasTtl ? doubted(0.3F, rule, nameIsOfMeasure) : Recognition {};
    if (seen.value.kind == ValueKind::Off)
        return doubted(0.2F, rule, saysNobody);
    if (seen.value.kind == ValueKind::Number
        && (word == LockWord::Semaphore || (!seen.hasTtl && !isLockNumber(seen, name))))
        return doubted(0.3F, rule, valueIsNumber);
    if (word == LockWord::Part && !isPartEnough(seen, name))
        return doubted(0.3F, rule, onlyOneWord);
    if (seen.isShaped())
        return seen.hasTtl ? Recognition { 0.8F, plainNameAndToken } : Recognition { 0.6F, lockLikeName };
    if (seen.hasTtl)
        return { 0.6F, plainNameAndTtl };
    const bool isSetting = seen.value.kind == ValueKind::State && !(seen.value.saysLocked && isUnambiguous(name));
    return isSetting ? doubted(0.4F, lockLikeName, valueIsState) : Recognition { 0.5F, lockLikeName };
}

/// `orders:owner`: the value says who has it, for a time.
bool isOfOwner(const Evidence& seen)
{
    const QByteArrayView last = lastPart(seen.sample.key);
    return seen.hasTtl && seen.value.kind == ValueKind::Holder
        && (last == QByteArrayView("owner") || last == QByteArrayView("holder"));
}

/// `worker-3`, `task_executor_0`
bool namesWorker(const Evidence& seen)
{
    if (seen.value.kind != ValueKind::Holder || seen.value.isWrapped)
        return false;
    const QByteArray text = seen.sample.value.toLower();
    return text.contains("worker") || text.contains("executor") || text.contains("runner");
}

/// The name indicates work in progress, a scheduled job or an exclusive role.
Recognition weighWork(const Evidence& seen, const NameSense& name)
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
bool namesDataAfterCachePrefix(const Evidence& seen)
{
    const QByteArrayView key(seen.sample.key);
    const qsizetype colon = key.indexOf(':');
    const QByteArrayView prefix = key.first(std::max<qsizetype>(colon, 0));
    const bool isShared = prefix.endsWith("_cache") || prefix.endsWith("_cache_");
    return !isShared || !seen.isShortLived() || nameSenseOf(key.sliced(colon + 1)).ofData;
}

/// `flush:orders`: the name indicates an operation rather than its request or its outcome.
Recognition weighOperation(const Evidence& seen, const NameSense& name)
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
Recognition weighValue(const Evidence& seen, const NameSense& name)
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
    if (seen.value.isWrapped && seen.sample.ttlMs > longestWrappedMs)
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

/// The name has no word for a lock.
Recognition weighNameless(const Evidence& seen)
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

/// The operator has named the key: that tells much of what could be a token, and nothing of what is data.
Recognition weighExplicit(const Evidence& seen, const Recognition& own)
{
    Recognition named { std::max(own.confidence, leastLockConfidence), namedByOperator };
    if (seen.hasTtl)
        named = seen.isShaped() ? Recognition { 0.9F, namedWithToken } : Recognition { 0.7F, namedWithTtl };
    if (own.confidence >= leastLockConfidence)
        return named;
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

} // namespace

bool hasLockLikeName(QByteArrayView key) { return lockWordIn(key) != LockWord::None; }

bool mayBeRenewedLock(const KeySample& sample)
{
    const bool isNamed = hasLockLikeName(sample.key);
    if (sample.type != KeyType::String || (!isNamed && sample.value.size() > longestHolder))
        return false;
    const Evidence seen { sample, valueSenseOf(sample.value), true };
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

bool isKnownAuxiliary(QByteArrayView key)
{
    static constexpr std::array<QByteArrayView, 5> prefixes { "redisson_lock_token:", "redisson_unlock_latch:",
        "redisson_lock_queue:", "redisson_lock_timeout:", "lock-signal:" };
    if (std::any_of(prefixes.begin(), prefixes.end(), [key](QByteArrayView prefix) { return key.startsWith(prefix); }))
        return true;
    for (qsizetype at = key.indexOf(':'); at >= 0; at = key.indexOf(':', at + 1)) {
        const QByteArrayView rest = key.sliced(at + 1);
        if (rest.startsWith("rwlock_timeout:") || rest.startsWith("el:throttle:") || rest.startsWith("released:"))
            return true;
    }
    return key.endsWith(":stallBlock") || key.endsWith(":stalled-check");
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
    const Evidence seen { sample, valueSenseOf(sample.value), sample.ttlMs >= 0 };
    const Recognition own = word == LockWord::None ? weighNameless(seen) : weighNamed(seen, word);
    if (!sample.explicitMatch)
        return own;
    Recognition named = weighExplicit(seen, own);
    named.own = isNothing ? 0 : own.confidence;
    return named;
}

FamilyFacts PlainFamily::facts() const
{
    return { "SET NX PX as documented, and any other lock that stores a token in a string", "`NAME`: string",
        "any; it may contain a host, process or time", "set by the application",
        QT_TRANSLATE_NOOP("lockscope::Afterwards", "the holder keeps running and does not detect the release") };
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
    static const QByteArray source = sharedFormReleaseScript();
    return { source,
        QT_TRANSLATE_NOOP("lockscope::Recipes",
            "Deletes the key if it still holds this token. Also wakes any Spring Integration or python-redis-lock "
            "waiters, because this lock could belong to either library. The holder is not notified and may continue as "
            "if it held the lock.") };
}

ActRecipe PlainFamily::actRecipe(LockAct act) const
{
    return needsTtl(act) ? ActRecipe { sharedFormActScript(act), leaseActExplanation(act) }
                         : LockFamily::actRecipe(act);
}

QList<QByteArray> PlainFamily::releaseArguments(const QByteArray& key) const { return sharedFormArguments(key); }

} // namespace lockscope
