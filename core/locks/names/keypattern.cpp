// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/names/keypattern.h"

#include "base/text/letters.h"
#include "locks/names/namewords.h"

#include <QStringBuilder>

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

constexpr qsizetype longestPattern = 255;

bool isSeparator(char c) { return c == ':' || c == '/' || c == '|' || c == '.'; }

/// Whether the text can be pronounced, unlike the letters of a random identifier.
bool readsAsWords(QByteArrayView text)
{
    constexpr int mostConsonants = 3;
    constexpr qsizetype shortestText = 3;
    int consonants = 0;
    qsizetype capitals = 0;
    bool hasVowel = false;
    for (qsizetype i = 0; i < text.size(); ++i) {
        const bool startsWord = isCapital(text[i]) && i + 1 < text.size() && isSmall(text[i + 1]);
        const bool isVowel = QByteArrayView("aeiouy").contains(lowered(text[i]));
        consonants = isVowel || !isLetter(text[i]) ? 0 : (startsWord ? 1 : consonants + 1);
        if (consonants > mostConsonants)
            return false;
        capitals += isCapital(text[i]) ? 1 : 0;
        hasVowel = hasVowel || isVowel;
    }
    const bool hasRegularCase = 3 * capitals <= text.size() || std::ranges::none_of(text, isSmall);
    return text.size() >= shortestText && hasVowel && hasRegularCase && !std::ranges::all_of(text, isHexDigit);
}

/// The part of a key that names a lock, if an identifier of any form follows or precedes it; else `*`.
QByteArray patternAroundLockWord(QByteArrayView head, QByteArrayView tail)
{
    constexpr QByteArrayView word("lock");
    if (const qsizetype at = head.toByteArray().toLower().indexOf(word); at >= 0)
        return head.first(at + word.size()).toByteArray() + '*';
    const qsizetype at = tail.toByteArray().toLower().lastIndexOf(word);
    return '*' + (at >= 0 ? tail.sliced(at).toByteArray() : QByteArray());
}

/// For a key of one segment that has a digit: the words before and after its number or hexadecimal identifier.
QByteArray patternAroundNumber(QByteArrayView key)
{
    const auto isNumberPart = [](char c) { return isDigit(c) || c == '-' || c == '_'; };
    const auto isHexPart = [&](char c) { return isNumberPart(c) || isHexDigit(c); };
    qsizetype begin = std::ranges::find_if(key, isDigit) - key.begin();
    qsizetype end = key.rend() - std::find_if(key.rbegin(), key.rend(), isDigit);
    const QByteArrayView middle = key.sliced(begin, end - begin);
    if (!std::ranges::all_of(middle, isHexPart))
        return patternAroundLockWord(key.first(begin), key.sliced(end));

    // A hexadecimal identifier can begin and end with a letter.
    if (!std::ranges::all_of(middle, isNumberPart)) {
        while (begin > 0 && isHexDigit(key[begin - 1]))
            --begin;
        while (end < key.size() && isHexDigit(key[end]))
            ++end;
    }
    const QByteArrayView head = key.first(begin);
    const QByteArrayView tail = key.sliced(end);
    const bool hasWordHead = readsAsWords(head);
    const bool hasWordTail = readsAsWords(tail);
    // A letter or two can belong to the number, as in `S3Backup`.
    const bool isRandom = (!hasWordHead && head.size() > 2) || (!hasWordTail && tail.size() > 2);
    if (isRandom || (!hasWordHead && !hasWordTail))
        return patternAroundLockWord(head, tail);
    return (hasWordHead ? head.toByteArray() : QByteArray()) + '*' + (hasWordTail ? tail.toByteArray() : QByteArray());
}

QByteArray patternOfSegments(QByteArrayView key)
{
    const bool isCut = key.size() > longestPattern;
    if (isCut)
        key = key.first(longestPattern);
    // This runs for every event, so it makes one pass and one allocation.
    QByteArray pattern(key.size(), Qt::Uninitialized);
    char* out = pattern.data();
    char* segment = out;
    bool hasDigit = false;
    const auto endSegment = [&] {
        if (std::exchange(hasDigit, false)) {
            *segment = '*';
            out = segment + 1;
        }
    };
    for (const char c : key) {
        const bool separates = isSeparator(c);
        if (separates)
            endSegment();
        hasDigit = hasDigit || isDigit(c);
        *out++ = c;
        segment = separates ? out : segment;
    }
    endSegment();
    pattern.truncate(out - pattern.constData());
    // Without this, all keys that consist of one segment would form one group.
    if (pattern == "*") {
        const QByteArrayView words = key.first(std::find_if(key.begin(), key.end(), isDigit) - key.begin());
        pattern.prepend(
            words.first(std::max({ words.lastIndexOf('_'), words.lastIndexOf('-'), words.lastIndexOf(' ') }) + 1));
    }
    if (isCut && !pattern.endsWith('*'))
        pattern += '*';
    return pattern;
}

} // namespace

QByteArray keyPatternOf(QByteArrayView key)
{
    QByteArray pattern = patternOfSegments(key);
    if (pattern == "*" && key.size() <= longestPattern && std::ranges::any_of(key, isDigit))
        return patternAroundNumber(key);
    return pattern;
}

bool wasInStarGroup(QByteArrayView key) { return patternOfSegments(key) == "*" && keyPatternOf(key) != "*"; }

bool isHeartbeatName(QByteArrayView key)
{
    const NameSense name = nameSenseOf(key);
    return name.ofPresence && !name.endsInLock && !name.ofOperation && keyPatternOf(key).endsWith('*');
}

} // namespace lockscope
