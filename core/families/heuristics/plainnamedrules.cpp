// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/letters.h"
#include "families/heuristics/plainrules.h"
#include "families/model/bytetests.h"
#include "families/model/tokenshape.h"
#include "locks/names/namevocabulary.h"
#include "locks/names/resourcename.h"

// Strings whose name contains a word for a lock. They are locks unless the name or the value suggests otherwise.

namespace lockscope {

namespace {

constexpr const char* lockLikeName = QT_TRANSLATE_NOOP("lockscope::Rules", "a lock-like name");
constexpr const char* plainNameAndTtl = QT_TRANSLATE_NOOP("lockscope::Rules", "a lock-like name and a TTL");
constexpr const char* plainNameAndToken
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a lock-like name, a TTL and a token-like value");
constexpr const char* nameAndRecord = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "the key name indicates a lock, and the value describes its holder or purpose");

constexpr const char* valueIsState
    = QT_TRANSLATE_NOOP("lockscope::Doubts", "the value is a status rather than a holder, and the key has no TTL");
constexpr const char* saysNobody
    = QT_TRANSLATE_NOOP("lockscope::Doubts", "the value indicates that the lock is not held");
constexpr const char* nameIsOfMeasure
    = QT_TRANSLATE_NOOP("lockscope::Doubts", "the key name suggests a lock-related setting or statistic");
constexpr const char* onlyOneWord = QT_TRANSLATE_NOOP("lockscope::Doubts",
    "'lock' is only part of a longer word in the key name, and the value does not identify a holder");

constexpr const char* noteMayBeData
    = QT_TRANSLATE_NOOP("lockscope::Doubts", "the value is a note and the key has no TTL, so it could also be data");

constexpr const char* mayBeLockout = QT_TRANSLATE_NOOP(
    "lockscope::Doubts", "the key name and the TTL suggest an account lockout after failed sign-in attempts");

/// Records with more fields are documents.
constexpr int mostLockFields = 24;

bool isLockRecord(const StringEvidence& seen, const NameSense& name, LockWord word)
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
    const bool isOfAccount = name.ofSubject && !seen.hasTtl;
    // Cache libraries wrap a flag or a token: `{"value":true}`.
    const bool isEnvelope = fields.isEnvelope && seen.sample.value.startsWith('{') && !name.isPlural && !name.ofSubject;
    // A serialized object contains the name of its class.
    const bool isLockObject = record.isOpaque && isUnambiguous(name)
        && wordLists().lockClasses.any([&seen](QByteArrayView part) { return seen.sample.value.contains(part); });
    return ((record.isOpaque || isEnvelope) && seen.hasTtl) || isLockObject
        || (!fields.isEntity() && (isTokenOnly || (fields.namesContext && !isOfAccount)));
}

/// `DE AT CH`: unlike the words of a sentence, codes have one length.
bool isListOfCodes(const QByteArray& text)
{
    const QByteArrayList words = text.simplified().split(' ');
    return std::ranges::all_of(words, [&words](const QByteArray& word) { return word.size() == words.first().size(); });
}

/// `deploy:lock` = `hotfix in progress, ask alice`
Recognition weighNote(const StringEvidence& seen, const NameSense& name, LockWord word)
{
    const QByteArray& text = seen.sample.value;
    const bool isOneLine = text.size() <= maximumShapeBytes && !text.trimmed().contains('\n');
    const bool isLocation = text.startsWith('/') || text.contains("://");
    if (word != LockWord::Lock || !isUnambiguous(name) || !isOneLine || (isLocation && !seen.hasTtl))
        return doubted(0.3F, seen.hasTtl ? plainNameAndTtl : lockLikeName, valueIsData);
    if (seen.hasTtl)
        return { 0.6F, nameAndRecord };

    // A note that says neither who holds the lock nor since when could be a label, which no pattern may select.
    const bool saysWhoOrWhen
        = seen.value.saysLocked || text.contains(" by ") || text.contains('@') || std::ranges::any_of(text, isDigit);
    if (saysWhoOrWhen)
        return { 0.55F, nameAndRecord };
    if (isListOfCodes(text))
        return doubted(0.3F, lockLikeName, valueIsData);
    return { .confidence = leastLockConfidence, .rule = nameAndRecord, .doubt = noteMayBeData, .own = 0.3F };
}

/// A number without a TTL is a lock if it counts attempts at running work, or if it is a process ID or a random number.
bool isLockNumber(const StringEvidence& seen, const NameSense& name)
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

/// `1` is the usual flag, but a counter passes through that value too. A TTL speaks for the flag.
bool isNamedCounter(const StringEvidence& seen)
{
    if (seen.sample.value != "1" && seen.value.kind != ValueKind::Number)
        return false;
    const CounterName name = counterNameOf(seen.sample.key);
    return name == CounterName::HolderCounter || (name == CounterName::Counter && !seen.hasTtl);
}

/// Only a part of a word says lock: `orderlock`.
bool isPartEnough(const StringEvidence& seen, const NameSense& name)
{
    const bool isMark
        = seen.isMark() || seen.value.kind == ValueKind::Empty || (seen.value.saysLocked && isUnambiguous(name));
    if (seen.hasTtl)
        return isMark || seen.isShaped() || (seen.livesAtMost(longestBriefMs) && isUnambiguous(name));
    return (seen.value.isUnique() || (seen.value.saysLocked && isUnambiguous(name))) && !name.ofSecret
        && !name.ofOtherLock && !name.ofMeasure;
}

/// `update-stats-lock` = `1`: the statistics are what is locked.
bool locksMeasure(const StringEvidence& seen, const NameSense& name)
{
    const bool isHeld = seen.isMark() || seen.value.saysLocked || seen.value.kind == ValueKind::Empty;
    if (!isHeld || !seen.hasTtl || name.ofOtherLock || name.ofDescription)
        return false;
    const bool isBrief = seen.livesAtMost(longestBriefMs) && !name.ofSubject;
    if (name.endsInLock && !name.ofSignIn && (name.ofOperation || name.ofActivity || isBrief))
        return true;
    return name.measureIsResource && seen.livesAtMost(name.ofSubject ? longestBriefMs : longestFlagMs);
}

/// The name says lock, the value does not contradict it, and the key has a TTL but no token.
Recognition weighTimedFlag(const StringEvidence& seen, const NameSense& name)
{
    if (!name.ofSignIn || name.ofOperation || name.ofActivity)
        return { 0.6F, plainNameAndTtl };
    // `login_lock:7`: signing in takes seconds, whereas a lockout lasts for minutes.
    return seen.isShortLived() ? Recognition { 0.6F, plainNameAndTtl, "", true }
                               : Recognition { 0.3F, plainNameAndTtl, mayBeLockout, true };
}

} // namespace

Recognition weighNamed(const StringEvidence& seen, LockWord word)
{
    const char* rule = seen.hasTtl ? plainNameAndTtl : lockLikeName;
    const NameSense name = nameSenseOf(seen.sample.key);
    if (seen.value.kind == ValueKind::Text)
        return weighNote(seen, name, word);
    if (seen.value.kind == ValueKind::Data) {
        return isLockRecord(seen, name, word) ? Recognition { seen.hasTtl ? 0.6F : 0.55F, nameAndRecord }
                                              : doubted(0.3F, rule, valueIsData);
    }
    if (!seen.isShaped() && name.ofMeasure && !locksMeasure(seen, name))
        return seen.hasTtl ? doubted(0.3F, rule, nameIsOfMeasure) : Recognition {};
    if (seen.value.kind == ValueKind::Off)
        return doubted(0.2F, rule, saysNobody);
    if (seen.value.kind == ValueKind::Number
        && (word == LockWord::Semaphore || (!seen.hasTtl && !isLockNumber(seen, name))))
        return doubted(0.3F, rule, valueIsNumber);
    if (isNamedCounter(seen))
        return doubted(0.3F, rule, valueIsNumber);
    if (word == LockWord::Part && !isPartEnough(seen, name))
        return doubted(0.3F, rule, onlyOneWord);
    if (seen.isShaped())
        return seen.hasTtl ? Recognition { 0.8F, plainNameAndToken } : Recognition { 0.6F, lockLikeName };
    if (seen.hasTtl)
        return weighTimedFlag(seen, name);
    const bool isSetting = seen.value.kind == ValueKind::State && !(seen.value.saysLocked && isUnambiguous(name));
    return isSetting ? doubted(0.4F, lockLikeName, valueIsState) : Recognition { 0.5F, lockLikeName };
}

} // namespace lockscope
