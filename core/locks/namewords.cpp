// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/namewords.h"

#include "locks/namevocabulary.h"
#include "locks/wordset.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace lockscope {

namespace {

using Word = std::string_view;

bool standsAt(QByteArrayView key, qsizetype at, Word word)
{
    if (at < 0 || key.size() - at < qsizetype(word.size()))
        return false;
    for (size_t i = 0; i < word.size(); ++i) {
        if (lowered(key[at + qsizetype(i)]) != word[i])
            return false;
    }
    return true;
}

/// They end in `lock` and are none, or none that a program takes.
constexpr auto otherLocks = std::to_array<Word>({ "airlock", "block", "capslock", "clock", "deadlock", "flock",
    "gridlock", "hemlock", "livelock", "numlock", "padlock", "unlock", "warlock", "wedlock" });

/// Compounds that libraries and programmers write as one word.
constexpr WordSet lockCompounds(std::to_array<Word>({ "applock", "cachelock", "cronlock", "dblock", "distlock",
    "distributedlock", "dlock", "filelock", "globallock", "joblock", "keylock", "mutexlock", "readlock", "redislock",
    "redlock", "rlock", "rwlock", "spinlock", "synclock", "tasklock", "writelock" }));

/// `locked_by`, `lockedBy`
bool isLockedBy(QByteArrayView key, qsizetype at)
{
    if (!standsAt(key, at, "locked"))
        return false;
    qsizetype next = at + 6;
    next += next < key.size() && !isLetter(key[next]) ? 1 : 0;
    return standsAt(key, next, "by") && isWordBoundary(key, next) && isWordBoundary(key, next + 2);
}

/// Words that begin with `lock` and still refer to one.
constexpr WordSet lockDerivatives(std::to_array<Word>({ "locking", "lockkey", "lockmanager", "lockname", "lockobj" }));

bool isLockDerivative(QByteArrayView key, qsizetype at)
{
    qsizetype end = at + 1;
    while (!isWordBoundary(key, end))
        ++end;
    WordBuffer room {};
    return lockDerivatives.contains(wordEndingAt(key, end, room));
}

bool isWordAt(QByteArrayView key, qsizetype at, Word word)
{
    return standsAt(key, at, word) && isWordBoundary(key, at) && isWordBoundary(key, at + qsizetype(word.size()));
}

/// `lock` stands at `at`, as a word or as a part of one.
LockWord lockAt(QByteArrayView key, qsizetype at)
{
    qsizetype end = at + 4;
    const bool isPlural = end < key.size() && lowered(key[end]) == 's' && !isWordBoundary(key, end);
    if (!isWordBoundary(key, end) && !(isPlural && isWordBoundary(key, end + 1)))
        return isWordBoundary(key, at) && (isLockedBy(key, at) || isLockDerivative(key, at)) ? LockWord::Part
                                                                                             : LockWord::None;
    if (isWordBoundary(key, at))
        return LockWord::Lock;
    WordBuffer room {};
    const Word word = wordEndingAt(key, end, room);
    if (lockCompounds.contains(word))
        return LockWord::Lock;
    const bool isOther
        = std::any_of(otherLocks.begin(), otherLocks.end(), [word](Word other) { return word.ends_with(other); });
    return isOther ? LockWord::None : LockWord::Part;
}

/// Words of other languages, as keys have them; those that are written without blanks stand anywhere.
constexpr auto foreignWords
    = std::to_array<Word>({ "candado", "cerrojo", "kilit", "kunci", "sperre", "verrou", "zamek" });
constexpr auto foreignParts = std::to_array<Word>({ "锁", "鎖", "ロック", "잠금", "блокировк" });

bool isForeignLock(QByteArrayView key, qsizetype at)
{
    if (uchar(key[at]) >= 0x80)
        return std::any_of(foreignParts.begin(), foreignParts.end(),
            [&](Word word) { return key.sliced(at).startsWith(QByteArrayView(word.data(), qsizetype(word.size()))); });
    const char first = lowered(key[at]);
    return std::any_of(foreignWords.begin(), foreignWords.end(),
        [&](Word word) { return word.front() == first && isWordAt(key, at, word); });
}

LockWord lockWordAt(QByteArrayView key, qsizetype at)
{
    switch (char(key[at] | 0x20)) {
    case 'l':
        if (standsAt(key, at, "lock"))
            return lockAt(key, at);
        if (isWordAt(key, at, "lck"))
            return LockWord::Part;
        if (!standsAt(key, at, "lease") || !isWordBoundary(key, at))
            return LockWord::None;
        return isWordBoundary(key, at + 5) || standsAt(key, at, "leases") ? LockWord::Lock : LockWord::None;
    case 'm':
        if (isWordAt(key, at, "mtx"))
            return LockWord::Part;
        return standsAt(key, at, "mutex") ? LockWord::Lock : LockWord::None;
    case 's':
        if (standsAt(key, at, "semaphore"))
            return LockWord::Semaphore;
        [[fallthrough]];
    case 'c':
    case 'k':
    case 'v':
    case 'z':
        return isForeignLock(key, at) ? LockWord::Lock : LockWord::None;
    default:
        return uchar(key[at]) >= 0xd0 && isForeignLock(key, at) ? LockWord::Lock : LockWord::None;
    }
}

bool isPluralLockWord(Word word)
{
    return word.ends_with("locks") || word == "leases" || word == "mutexes" || word == "semaphores";
}

bool endsInAttribute(QByteArrayView key)
{
    qsizetype start = key.size();
    while (start > 0 && (isLetter(key[start - 1]) || key[start - 1] == '_'))
        --start;
    return key.size() - start >= 3 && start >= 2 && key[start - 1] == ':'
        && std::any_of(key.begin() + std::max<qsizetype>(start - 9, 0), key.begin() + start, isDigit);
}

bool isOperation(WordTopics topics) { return topics.testFlag(WordTopic::Job) || topics.testFlag(WordTopic::Operation); }

/// The topics of a word in the vocabulary; Outcome for other past participles, such as `imported`.
WordTopics topicsWithParticiples(Word word)
{
    const WordTopics topics = topicsOfWord(word);
    const bool isParticiple = word.size() > 4 && word.ends_with("ed") && !word.ends_with("eed");
    return !topics && isParticiple ? WordTopic::Outcome : topics;
}

/// `topics`: those of all words in the name.
void noteTopics(NameSense& sense, WordTopics topics)
{
    sense.hasMeasureWord = topics.testFlag(WordTopic::Measure);
    sense.ofSecret = topics.testFlag(WordTopic::Secret);
    sense.ofWork = topics.testFlag(WordTopic::Work);
    sense.ofActivity = topics.testFlag(WordTopic::Activity);
    sense.ofExclusion = topics.testFlag(WordTopic::Exclusion);
    sense.ofSchedule = topics.testFlag(WordTopic::Schedule);
    sense.ofJob = topics.testFlag(WordTopic::Job);
    sense.ofOperation = isOperation(topics);
    sense.ofOutcome = topics.testFlag(WordTopic::Outcome);
    sense.ofData = topics.testFlag(WordTopic::Data);
    sense.ofPresence = topics.testFlag(WordTopic::Presence);
    sense.ofAddress = topics.testFlag(WordTopic::Address);
    sense.ofOtherLock = topics.testFlag(WordTopic::OtherLock);
    sense.ofSubject = topics.testFlag(WordTopic::Subject);
    sense.ofListing = topics.testFlag(WordTopic::Listing);
    sense.ofPermits = topics.testFlag(WordTopic::Permits);
}

/// Whether the letters that end at `end` are part of a random identifier, such as `ws` in `9f3ws7k`.
bool isInsideIdentifier(QByteArrayView key, qsizetype end, Word word)
{
    const qsizetype start = end - qsizetype(word.size());
    return word.size() <= 3 && ((start > 0 && isDigit(key[start - 1])) || (end < key.size() && isDigit(key[end])));
}

/// The length of the name without the identifiers at its end, whose letters are not words: `importing:7f0c2c1e`.
qsizetype sizeBeforeIdentifiers(QByteArrayView key)
{
    constexpr qsizetype shortestHexGroup = 4;
    constexpr qsizetype shortestRandomText = 16;
    const auto isAlphanumeric = [](char c) { return isLetter(c) || isDigit(c); };
    const auto isHex = [](char c) { return isDigit(c) || (lowered(c) >= 'a' && lowered(c) <= 'f'); };
    qsizetype end = key.size();
    while (end > 0) {
        qsizetype start = end;
        while (start > 0 && isAlphanumeric(key[start - 1]))
            --start;
        const QByteArrayView run = key.sliced(start, end - start);
        const bool hasDigit = std::any_of(run.begin(), run.end(), isDigit);
        const bool isIdentifier = run.isEmpty() || (hasDigit && run.size() >= shortestRandomText)
            || ((hasDigit || run.size() >= shortestHexGroup) && std::all_of(run.begin(), run.end(), isHex));
        if (!isIdentifier)
            break;
        end = std::max<qsizetype>(start - 1, 0);
    }
    return end;
}

/// Whether the word that ends at `end` labels the next part of the name and so says nothing about the value:
/// `blob:sha256:DIGEST`, or the hash tag in `{tenantId:7}orders`. `isOperand`: the word belongs to the object of an
/// operation, as in `sync:order_id:7` but not in `sync_id:7`.
bool labelsNamePart(QByteArrayView key, qsizetype end, Word word, bool isOperand)
{
    const QByteArrayView rest = key.sliced(end);
    if (word == "id")
        return rest.startsWith(':') && (isOperand || (key.startsWith('{') && key.indexOf('}') > end));
    return word == "sha" && (rest.startsWith("256:") || rest.startsWith("512:")) && rest.size() >= 64;
}

/// The bytes with which lockWordAt() finds something.
constexpr std::array<bool, 256> makeBeginnings()
{
    std::array<bool, 256> beginnings {};
    for (const char c : std::string_view("lmsckvz"))
        beginnings[size_t(c)] = beginnings[size_t(c - 32)] = true;
    for (size_t c = 0xd0; c < beginnings.size(); ++c)
        beginnings[c] = true;
    return beginnings;
}
constexpr std::array<bool, 256> beginnings = makeBeginnings();

} // namespace

LockWord lockWordIn(QByteArrayView key)
{
    LockWord best = LockWord::None;
    for (qsizetype at = 0; at < key.size(); ++at) {
        if (!beginnings[uchar(key[at])])
            continue;
        best = std::max(best, lockWordAt(key, at));
        if (best == LockWord::Lock)
            break;
    }
    return best;
}

NameSense nameSenseOf(QByteArrayView key)
{
    NameSense sense;
    WordTopics all;
    WordBuffer room {};
    bool isBesideLock = false; // the word before is one for a lock, and belongs to the same name: `lock_timeout`
    bool wasMeasure = false;
    bool isResource = true;
    bool endsInMeasure = false;
    bool wasIn = false;
    bool isFirst = true;
    qsizetype lastEnd = key.size(); // of the last word
    while (lastEnd > 0 && !isLetter(key[lastEnd - 1]))
        --lastEnd;
    for (qsizetype end = 1; end <= lastEnd; ++end) {
        if (!isLetter(key[end - 1])) {
            const bool joins = key[end - 1] == '_' || key[end - 1] == '-';
            isBesideLock = isBesideLock && joins;
            wasMeasure = wasMeasure && joins;
            continue;
        }
        if (!isWordBoundary(key, end))
            continue;
        const Word word = wordEndingAt(key, end, room);
        const bool isOperand = isOperation(all) && !sense.endsInOperation;
        const WordTopics topics
            = labelsNamePart(key, end, word, isOperand) ? WordTopics() : topicsWithParticiples(word);
        const bool isMeasure = topics.testFlag(WordTopic::Measure);
        const bool isLock = word.starts_with("lock") || word.ends_with("lock") || word == "mutex";
        const bool isLast = end == lastEnd;
        const bool isProminent = isBesideLock || isFirst || isLast;
        // `sha256` is a word although digits follow it.
        all |= isInsideIdentifier(key, end, word) ? topics & WordTopic::Secret : topics;
        if (wasIn && word == "progress")
            all |= WordTopic::Work;
        sense.ofChecksum = isLast && topics.testFlag(WordTopic::Checksum);
        if (topics.testFlag(WordTopic::Work) || topics.testFlag(WordTopic::Activity))
            sense.endsInActivity = isLast || end >= sizeBeforeIdentifiers(key);
        sense.endsInOperation = isOperation(topics);
        isResource = isResource && (!isMeasure || (topics.testFlag(WordTopic::Lockable) && !isBesideLock));
        endsInMeasure = isMeasure;
        sense.ofMeasure = sense.ofMeasure || (isMeasure && isProminent) || (isLock && wasMeasure);
        sense.ofDescription = sense.ofDescription
            || ((isBesideLock || isFirst || end == key.size()) && topics.testFlag(WordTopic::Description));
        sense.isPlural = sense.isPlural || isPluralLockWord(word);
        sense.isLockOutermost = sense.isLockOutermost || (isLock && (isFirst || end == key.size()));
        wasIn = word == "in";
        isBesideLock = isLock;
        wasMeasure = isMeasure;
        isFirst = false;
    }
    noteTopics(sense, all);
    sense.endsInAttribute = endsInAttribute(key);
    sense.measureIsResource = isResource && !(endsInMeasure && sense.endsInAttribute);
    return sense;
}

bool nameSuggestsWork(QByteArrayView key)
{
    const NameSense sense = nameSenseOf(key);
    return sense.ofWork || sense.endsInActivity || sense.ofExclusion || sense.ofSchedule || sense.ofPermits;
}

} // namespace lockscope
