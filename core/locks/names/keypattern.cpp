// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/names/keypattern.h"

#include "base/text/letters.h"
#include "locks/names/namewords.h"

#include <QStringBuilder>
#include <QVarLengthArray>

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

/// Bytes beyond ASCII are the letters of other scripts.
bool isLetterOfName(char c) { return isLetter(c) || uchar(c) >= 0x80; }

bool hasWordLeft(QByteArrayView pattern) { return std::ranges::any_of(pattern, isLetterOfName); }

/// A run of letters and digits, or a whole UUID, since some of its parts may have no digit.
struct SegmentPart {
    QByteArrayView gap; ///< the punctuation before it
    QByteArrayView text;
};

qsizetype segmentPartSize(QByteArrayView rest)
{
    constexpr QByteArrayView uuid("xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx");
    const auto fitsUuid = [](char c, char form) { return form == '-' ? c == '-' || c == '_' : isHexDigit(c); };
    if (rest.size() >= uuid.size() && std::ranges::equal(rest.first(uuid.size()), uuid, fitsUuid))
        return uuid.size();

    return std::ranges::find_if(rest, [](char c) { return !isLetterOfName(c) && !isDigit(c); }) - rest.begin();
}

QVarLengthArray<SegmentPart, 8> partsOfSegment(QByteArrayView rest)
{
    QVarLengthArray<SegmentPart, 8> parts;
    while (!rest.isEmpty()) {
        const qsizetype gap
            = std::ranges::find_if(rest, [](char c) { return isLetterOfName(c) || isDigit(c); }) - rest.begin();
        const qsizetype size = segmentPartSize(rest.sliced(gap));
        parts.append({ rest.first(gap), rest.sliced(gap, size) });
        rest = rest.sliced(gap + size);
    }
    return parts;
}

/// Whether the text is a piece of a Base64 identifier, whose other pieces can be letters without a digit.
bool isPieceOfBase64(QByteArrayView text)
{
    const qsizetype capitals = std::ranges::count_if(text, isCapital);
    const qsizetype smalls = std::ranges::count_if(text, isSmall);
    return capitals > 1 && smalls > 0 && 2 * capitals > smalls;
}

/// The words of a part, with a star for its identifier.
QByteArray patternOfPart(QByteArrayView text, bool isBesideBase64)
{
    const bool isUuid = text.contains('-') || text.contains('_');
    if (isUuid)
        return "*";
    if (std::ranges::any_of(text, isDigit))
        return isBesideBase64 && isPieceOfBase64(text) ? QByteArray("*") : patternAroundNumber(text);

    // Abbreviations such as `pdf` are short, whereas the random end of a pod's name has five consonants.
    constexpr qsizetype longestAbbreviation = 4;
    const auto isConsonant = [](char c) { return isLetter(c) && !QByteArrayView("aeiouy").contains(lowered(c)); };
    const bool isUnpronounceable = text.size() > longestAbbreviation && std::ranges::all_of(text, isConsonant);
    const bool isRandom = isBesideBase64 ? isPieceOfBase64(text) || !readsAsWords(text) : isUnpronounceable;
    return isRandom ? QByteArray("*") : text.toByteArray();
}

/// For a segment that has a digit. One star stands for adjacent identifiers, such as the parts of a date.
QByteArray patternOfSegmentWords(QByteArrayView segment)
{
    if (!hasWordLeft(segment))
        return "*";

    const QVarLengthArray<SegmentPart, 8> parts = partsOfSegment(segment);
    const bool hasBase64 = std::ranges::any_of(parts,
        [](const SegmentPart& part) { return isPieceOfBase64(part.text) && std::ranges::any_of(part.text, isDigit); });

    QByteArray pattern;
    for (const SegmentPart& part : parts) {
        const QByteArray words = part.text.isEmpty() ? QByteArray() : patternOfPart(part.text, hasBase64);
        if (!pattern.endsWith('*'))
            pattern.append(words.startsWith('*') ? part.gap.first(std::min<qsizetype>(part.gap.size(), 1)) : part.gap);
        else if (words.startsWith('*'))
            pattern.chop(1);
        else if (!words.isEmpty() && !part.gap.isEmpty())
            pattern.append(part.gap.back());
        pattern.append(words);
    }
    return hasWordLeft(pattern) ? pattern : QByteArray("*");
}

QByteArray patternWithAllWords(QByteArrayView key)
{
    const bool isCut = key.size() > longestPattern;
    QByteArrayView rest = isCut ? key.first(longestPattern) : key;

    QByteArray pattern;
    while (!rest.isEmpty()) {
        const QByteArrayView segment = rest.first(std::ranges::find_if(rest, isSeparator) - rest.begin());
        if (std::ranges::any_of(segment, isDigit))
            pattern.append(patternOfSegmentWords(segment));
        else
            pattern.append(segment);

        rest = rest.sliced(segment.size());
        if (!rest.isEmpty()) {
            pattern.append(rest.front());
            rest = rest.sliced(1);
        }
    }

    if (isCut && !pattern.endsWith('*'))
        pattern += '*';
    return pattern;
}

} // namespace

QByteArray formerPatternOf(QByteArrayView key)
{
    QByteArray pattern = patternOfSegments(key);
    if (pattern == "*" && key.size() <= longestPattern && std::ranges::any_of(key, isDigit))
        return patternAroundNumber(key);
    return pattern;
}

QByteArray keyPatternOf(QByteArrayView key)
{
    QByteArray pattern = formerPatternOf(key);
    if (hasWordLeft(pattern))
        return pattern;

    QByteArray withWords = patternWithAllWords(key);
    return hasWordLeft(withWords) ? withWords : pattern;
}

QByteArray jobPatternOf(QByteArrayView key)
{
    QByteArray pattern = patternWithAllWords(key);
    return hasWordLeft(pattern) ? pattern : keyPatternOf(key);
}

bool wasInStarGroup(QByteArrayView key) { return patternOfSegments(key) == "*" && keyPatternOf(key) != "*"; }

bool isBarePattern(QByteArrayView glob) { return glob.contains('*') && !hasWordLeft(glob); }

bool isHeartbeatName(QByteArrayView key)
{
    const NameSense name = nameSenseOf(key);
    return name.ofPresence && !name.endsInLock && !name.ofOperation && keyPatternOf(key).endsWith('*');
}

} // namespace lockscope
