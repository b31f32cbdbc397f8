// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/names/namewords.h"

#include "locks/names/namevocabulary.h"
#include "locks/names/trigrams.h"
#include "locks/names/wordset.h"

#include <algorithm>
#include <array>
#include <numeric>
#include <string_view>

namespace lockscope {

namespace {

using Word = std::string_view;

bool standsAt(QByteArrayView key, qsizetype at, QByteArrayView word)
{
    if (at < 0 || key.size() - at < word.size())
        return false;
    for (qsizetype i = 0; i < word.size(); ++i) {
        if (lowered(key[at + i]) != word[i])
            return false;
    }
    return true;
}

/// Whether the letters from `start` to `end` are joined to text that looks like base64url, as `Gc` can be in the ID of
/// a session. About 40% of such text are capitals, and names have far fewer.
bool isInRandomText(QByteArrayView key, qsizetype start, qsizetype end)
{
    constexpr qsizetype shortestText = 20;
    constexpr qsizetype farthestLook = 64;
    const auto isJoining
        = [key](qsizetype at) { return at >= 0 && at < key.size() && (isLetter(key[at]) || isDigit(key[at])); };
    if (!isJoining(start - 1) && !isJoining(end))
        return false;

    // This runs for each short word of a name, so it must not read all of a long one.
    const QByteArrayView head = key.first(start).last(std::min(start, farthestLook));
    const QByteArrayView tail = key.sliced(end, std::min(key.size() - end, farthestLook));

    const auto isOutside = [](char c) { return !isLetter(c) && !isDigit(c) && c != '-' && c != '_'; };
    const auto before = std::find_if(head.rbegin(), head.rend(), isOutside);
    const QByteArrayView text(before.base(), std::find_if(tail.begin(), tail.end(), isOutside));
    return text.size() >= shortestText && 4 * std::ranges::count_if(text, isCapital) >= text.size()
        && std::ranges::any_of(text, isSmall);
}

/// `locked_by`, `lockedBy`
bool isLockedBy(QByteArrayView key, qsizetype at)
{
    if (!standsAt(key, at, "locked"))
        return false;
    qsizetype next = at + 6;
    next += next < key.size() && !isLetter(key[next]) ? 1 : 0;
    return standsAt(key, next, "by") && isWordBoundary(key, next) && isWordBoundary(key, next + 2);
}

/// Whether the longer word that begins with `lock` at `at` refers to a lock. Programs prepend `lock` to the name of a
/// resource without a separator, so any unknown word counts at the start of the key.
bool isLockDerivative(QByteArrayView key, qsizetype at)
{
    qsizetype end = at + 1;
    while (!isWordBoundary(key, end))
        ++end;
    WordBuffer room {};
    const auto isOther = [key](QByteArrayView other) { return standsAt(key, 0, other); };
    return wordLists().lockDerivatives.contains(wordEndingAt(key, end, room))
        || (at == 0 && !wordLists().otherLockBeginnings.any(isOther));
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
    const QByteArrayView word = wordEndingAt(key, end, room);
    if (wordLists().lockCompounds.contains(word))
        return LockWord::Lock;
    const bool isOther
        = wordLists().otherLockEndings.any([word](QByteArrayView other) { return word.endsWith(other); });
    return isOther ? LockWord::None : LockWord::Part;
}

LockWord lockWordAt(QByteArrayView key, qsizetype at)
{
    if (uchar(key[at]) >= 0x80) {
        const auto isThere = [rest = key.sliced(at)](QByteArrayView part) { return rest.startsWith(part); };
        return wordLists().foreignParts.any(isThere) ? LockWord::Lock : LockWord::None;
    }
    if (standsAt(key, at, "lock"))
        return lockAt(key, at);
    if (standsAt(key, at, "mutex"))
        return LockWord::Lock;
    if (standsAt(key, at, "semaphore"))
        return LockWord::Semaphore;
    if (!isWordBoundary(key, at))
        return LockWord::None;
    if (standsAt(key, at, "lease") && (isWordBoundary(key, at + 5) || standsAt(key, at, "leases")))
        return LockWord::Lock;
    qsizetype end = at + 1;
    while (!isWordBoundary(key, end))
        ++end;
    const QByteArrayView word = key.sliced(at, end - at);
    const WordLists& lists = wordLists();
    if (lists.foreignWords.contains(word))
        return LockWord::Lock;
    return lists.lockAbbreviations.contains(word) && !isInRandomText(key, at, end) ? LockWord::Part : LockWord::None;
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

/// Whether `stem` is an operation without its suffix: `sync` or `updat(e)`.
bool isOperationStem(Word stem)
{
    WordBuffer verb {};
    *std::copy(stem.begin(), stem.end(), verb.begin()) = 'e';
    return isOperation(topicsOfWord(stem)) || isOperation(topicsOfWord({ verb.data(), stem.size() + 1 }));
}

/// `closes`, and `closesat` in a name without separators.
bool isMomentWord(Word word)
{
    return topicsOfWord(word).testFlag(WordTopic::Moment)
        || (word.size() > 2 && word.ends_with("at")
            && topicsOfWord(word.substr(0, word.size() - 2)).testFlag(WordTopic::Moment));
}

/// The topics of a word in the vocabulary, or of a derived form: `imported`, `importing`, `importer`.
WordTopics topicsWithDerivedForms(Word word)
{
    // A word for a moment does not say what the key is, so it must not count as the name's last word.
    const WordTopics topics = topicsOfWord(word).setFlag(WordTopic::Moment, false);
    if (topics || word.size() <= 4)
        return topics;
    if (word.ends_with("ed"))
        return word.ends_with("eed") ? topics : WordTopic::Outcome;
    if (word.ends_with("ing"))
        return isOperationStem(word.substr(0, word.size() - 3)) ? WordTopic::Activity : topics;
    const bool isAgent = word.ends_with("er") || word.ends_with("or");
    return isAgent && isOperationStem(word.substr(0, word.size() - 2)) ? WordTopic::Operation : topics;
}

/// `topics`: those of all words in the name.
void noteTopics(NameSense& sense, WordTopics topics)
{
    sense.hasMeasureWord = topics.testFlag(WordTopic::Measure);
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
    sense.ofSignIn = topics.testFlag(WordTopic::SignIn);
    sense.ofListing = topics.testFlag(WordTopic::Listing);
    sense.ofPermits = topics.testFlag(WordTopic::Permits);
    const bool isWork = sense.ofWork || sense.ofActivity || sense.ofOperation || sense.ofSchedule || sense.ofExclusion;
    sense.ofSecret = topics.testFlag(WordTopic::Secret) || (topics.testFlag(WordTopic::Marker) && !isWork);
}

/// Whether the letters that end at `end` are part of a random identifier, such as `ws` in `9f3ws7k`.
bool isInsideIdentifier(QByteArrayView key, qsizetype end, Word word)
{
    const qsizetype start = end - qsizetype(word.size());
    const bool touchesDigit = (start > 0 && isDigit(key[start - 1])) || (end < key.size() && isDigit(key[end]));
    return word.size() <= 3 && (touchesDigit || isInRandomText(key, start, end));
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
/// `blob:sha256:DIGEST`, `jobId_7`, or the hash tag in `{tenantId:7}orders`. `isOperand`: the word belongs to the
/// object of an operation, as in `sync:order_id:7` but not in `sync_id:7`.
bool labelsNamePart(QByteArrayView key, qsizetype end, Word word, bool isOperand)
{
    const QByteArrayView rest = key.sliced(end);
    const bool isNumbered = rest.size() > 1 && rest[0] == '_' && std::all_of(rest.begin() + 1, rest.end(), isDigit);
    if (word == "id" && isNumbered)
        return true;
    if (word == "id")
        return rest.startsWith(':') && (isOperand || (key.startsWith('{') && key.indexOf('}') > end));
    return word == "sha" && (rest.startsWith("256:") || rest.startsWith("512:")) && rest.size() >= 64;
}

/// `lock`, `joblock` and `locked`, but not `unlock`, `block` or `lockout`.
bool namesLock(Word word, WordTopics topics)
{
    return topics.testFlag(WordTopic::Exclusion)
        || lockWordIn({ word.data(), qsizetype(word.size()) }) != LockWord::None;
}

/// Collects the sense of a name from its words, in their order.
class NameReader {
public:
    explicit NameReader(QByteArrayView key)
        : m_key(key)
        , m_lastEnd(key.size())
    {
        while (m_lastEnd > 0 && !isLetter(key[m_lastEnd - 1]))
            --m_lastEnd;
    }

    NameSense read()
    {
        WordBuffer room {};
        for (qsizetype end = 1; end <= m_lastEnd; ++end) {
            if (!isLetter(m_key[end - 1])) {
                const bool joins = m_key[end - 1] == '_' || m_key[end - 1] == '-';
                m_isBesideLock = m_isBesideLock && joins;
                m_wasMeasure = m_wasMeasure && joins;
            } else if (isWordBoundary(m_key, end)) {
                add(wordEndingAt(m_key, end, room), end);
            }
        }
        noteTopics(m_sense, m_all);
        m_sense.endsInAttribute = endsInAttribute(m_key);
        m_sense.measureIsResource
            = m_isMeasureResource && !(m_previous.testFlag(WordTopic::Measure) && m_sense.endsInAttribute);
        m_sense.dataIsResource = m_isDataResource;
        return m_sense;
    }

private:
    [[nodiscard]] WordTopics topicsOf(Word word, qsizetype end) const
    {
        if (labelsNamePart(m_key, end, word, isOperation(m_all) && !isOperation(m_previous)))
            return {};
        const WordTopics topics = topicsWithDerivedForms(word);
        if (m_wasIn && word == "progress")
            return WordTopic::Work;
        const bool isUnderWay = word == "active" && (isOperation(m_all) || m_all.testFlag(WordTopic::Activity));
        return isUnderWay ? topics | WordTopic::Activity : topics;
    }

    void add(Word word, qsizetype end)
    {
        const WordTopics topics = topicsOf(word, end);
        const bool isMeasure = topics.testFlag(WordTopic::Measure);
        const bool isLock = word.starts_with("lock") || word.ends_with("lock") || word == "mutex";
        const bool isLast = end == m_lastEnd;
        const bool isLockable = topics.testFlag(WordTopic::Lockable);
        // `sha256` is a word although digits follow it.
        const WordTopics counted = topics && isInsideIdentifier(m_key, end, word) ? topics & WordTopic::Secret : topics;
        m_all |= counted;
        m_sense.ofMoment = m_sense.ofMoment || (isMomentWord(word) && !isInsideIdentifier(m_key, end, word));
        if ((counted || isLock) && (isLast || isBeforeIdentifiers(end)))
            noteLastWord(counted, isLock && namesLock(word, topics));
        m_isMeasureResource = m_isMeasureResource && (!isMeasure || (isLockable && !m_isBesideLock));
        const bool isPrefix = m_isFirst && word == "cache" && m_key.sliced(end).startsWith(':');
        if (counted.testAnyFlags(WordTopics(WordTopic::Data) | WordTopic::Secret)
            && (m_isFirst || !isOperation(topics)))
            m_isDataResource = m_isDataResource && isLockable && !isPrefix;
        m_sense.ofMeasure
            = m_sense.ofMeasure || (isMeasure && (m_isBesideLock || m_isFirst || isLast)) || (isLock && m_wasMeasure);
        m_sense.ofDescription = m_sense.ofDescription
            || ((m_isBesideLock || m_isFirst || end == m_key.size()) && topics.testFlag(WordTopic::Description));
        m_sense.isPlural = m_sense.isPlural || isPluralLockWord(word);
        m_sense.isLockOutermost = m_sense.isLockOutermost || (isLock && (m_isFirst || end == m_key.size()));
        m_previous = topics;
        m_wasIn = word == "in";
        m_isBesideLock = isLock;
        m_wasMeasure = isMeasure;
        m_isFirst = false;
    }

    bool isBeforeIdentifiers(qsizetype end)
    {
        if (m_identifiers < 0)
            m_identifiers = sizeBeforeIdentifiers(m_key);
        return end >= m_identifiers;
    }

    void noteLastWord(WordTopics topics, bool isLock)
    {
        m_sense.endsInActivity = topics.testFlag(WordTopic::Work) || topics.testFlag(WordTopic::Activity);
        m_sense.endsInOperation = isOperation(topics);
        m_sense.endsInExclusion = topics.testFlag(WordTopic::Exclusion);
        m_sense.endsInLock = isLock;
    }

    QByteArrayView m_key;
    qsizetype m_lastEnd; ///< of the last word
    qsizetype m_identifiers = -1; ///< where the trailing identifiers start; -1 until it is needed
    NameSense m_sense {};
    WordTopics m_all {};
    WordTopics m_previous {};
    bool m_isFirst = true;
    bool m_isBesideLock = false; ///< the previous word is one for a lock, and is joined to this one: `lock_timeout`
    bool m_wasMeasure = false;
    bool m_wasIn = false;
    bool m_isMeasureResource = true;
    bool m_isDataResource = true;
};

bool isWorkWord(Word word)
{
    const WordTopics work = WordTopics(WordTopic::Work) | WordTopic::Activity | WordTopic::Exclusion
        | WordTopic::Schedule | WordTopic::Permits;
    return word.size() > 2
        && (topicsWithDerivedForms(word).testAnyFlags(work) || word == "progress" || word == "active");
}

/// `letters` has no separators, but its capitals can divide it into words.
bool hasWorkWordAmong(QByteArrayView letters)
{
    const bool isOneWord = std::ranges::all_of(letters, [](char c) { return isSmall(c); });
    if (isOneWord && letters.size() <= longestNameWord)
        return isWorkWord({ letters.data(), size_t(letters.size()) });

    WordBuffer room {};
    for (qsizetype end = 1; end <= letters.size(); ++end) {
        if (isWordBoundary(letters, end) && isWorkWord(wordEndingAt(letters, end, room)))
            return true;
    }
    return false;
}

/// A quick test that is true for every name that nameSuggestsWork() accepts. A scan runs it for every key.
bool hasWorkWord(QByteArrayView key)
{
    qsizetype letters = 0;
    for (qsizetype at = 0; at < key.size(); ++at) {
        // Letters and digits alternate at random in an identifier, so a branch for each byte would be slow.
        const qsizetype before = letters;
        letters = (before + 1) * qsizetype(isSmall(char(key[at] | 0x20)));
        const bool hasLongRunEnded = before - letters > 2;
        if (hasLongRunEnded && hasWorkWordAmong(key.sliced(at - before, before)))
            return true;
    }
    return letters > 2 && hasWorkWordAmong(key.last(letters));
}

/// The trigrams at which lockWordAt() can find something.
Trigrams lockWordBeginnings()
{
    Trigrams beginnings;
    const auto add = [&beginnings](QByteArrayView word) {
        Q_ASSERT(word.size() >= trigramBytes);
        beginnings.set(std::accumulate(word.begin(), word.begin() + trigramBytes, size_t(0), nextTrigram));
    };
    for (const char* word : { "lock", "lease", "mutex", "semaphore" })
        add(word);
    const WordLists& lists = wordLists();
    for (const WordList* list : { &lists.foreignWords, &lists.foreignParts, &lists.lockAbbreviations })
        std::ranges::for_each(list->words(), add);
    return beginnings;
}

} // namespace

LockWord lockWordIn(QByteArrayView key)
{
    static const Trigrams beginnings = lockWordBeginnings();
    LockWord best = LockWord::None;
    size_t trigram = 0;
    for (qsizetype end = 1; end <= key.size(); ++end) {
        trigram = nextTrigram(trigram, key[end - 1]);
        if (!beginnings[trigram] || end < trigramBytes)
            continue;
        best = std::max(best, lockWordAt(key, end - trigramBytes));
        if (best == LockWord::Lock)
            break;
    }
    return best;
}

NameSense nameSenseOf(QByteArrayView key) { return NameReader(key).read(); }

bool nameSuggestsWork(QByteArrayView key)
{
    if (!hasWorkWord(key))
        return false;
    const NameSense sense = nameSenseOf(key);
    return sense.ofWork || sense.endsInActivity || sense.ofExclusion || sense.ofSchedule || sense.ofPermits;
}

} // namespace lockscope
