// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/discovery/nameshapes.h"

#include "watch/discovery/keytemplate.h"

#include <array>

namespace lockscope {

namespace {

enum ShapeByte : quint8 {
    ShapeDigit = 1,
    ShapeSmall = 2,
    ShapeCapital = 4,
    ShapeHigh = 8,
    ShapeControl = 16,
    ShapeNotHex = 32
};

/// 0 for separators.
constexpr std::array<quint8, 256> shapeBytes = [] {
    std::array<quint8, 256> kinds {};
    for (size_t c = 0; c < kinds.size(); ++c) {
        if (c >= '0' && c <= '9')
            kinds[c] = ShapeDigit;
        else if (c >= 'a' && c <= 'z')
            kinds[c] = ShapeSmall | (c > 'f' ? ShapeNotHex : 0);
        else if (c >= 'A' && c <= 'Z')
            kinds[c] = ShapeCapital | (c > 'F' ? ShapeNotHex : 0);
        else if (c >= 0x80)
            kinds[c] = ShapeHigh | ShapeNotHex;
        else if (c < 0x20 || c == 0x7f)
            kinds[c] = ShapeControl | ShapeNotHex;
    }
    return kinds;
}();

constexpr size_t shapeMix(size_t hash, size_t value) { return (hash ^ value) * 0x100000001b3ULL + 0x9e3779b9; }

// What stands in a shape for a word that is not kept. Above all bytes.
constexpr size_t numberMark = 256;
constexpr size_t identifierMark = 257;
constexpr size_t varyingMark = 258;
constexpr size_t uuidMark = 259;
constexpr size_t digestMark = 512; // plus its length

struct ShapeWord {
    qsizetype end = 0;
    size_t mark = 0; ///< 0: not an identifier
    bool isPlain = false; ///< three or more lower-case letters, which random text rarely is
};

ShapeWord shapeWordAt(QByteArrayView key, qsizetype start)
{
    constexpr qsizetype uuidSize = 36;
    constexpr qsizetype longWord = 16;
    const char* const bytes = key.data();
    ShapeWord word { start };
    unsigned kinds = 0;
    for (; word.end < key.size() && shapeBytes[uchar(bytes[word.end])] != 0; ++word.end)
        kinds |= shapeBytes[uchar(bytes[word.end])];
    const qsizetype size = word.end - start;
    const bool isHex = (kinds & ShapeNotHex) == 0;
    const bool hasDigit = (kinds & ShapeDigit) != 0;
    word.isPlain = (kinds & ~unsigned(ShapeNotHex)) == ShapeSmall && size >= 3;
    if (isHex && size == 8 && isUuidAt(key, start))
        return { start + uuidSize, uuidMark };
    if (kinds == ShapeDigit)
        word.mark = numberMark;
    else if (isHex && (size == 32 || size == 40 || size == 64))
        word.mark = digestMark + size_t(size);
    else if (!word.isPlain && ((hasDigit && size >= longWord) || isIdentifier(key.sliced(start, size), true)))
        word.mark = identifierMark;
    return word;
}

/// Digits are left out: `worker7` and `worker12` are one word.
size_t withShapeWord(size_t hash, QByteArrayView word)
{
    for (const char c : word)
        hash = shapeBytes[uchar(c)] == ShapeDigit ? hash : shapeMix(hash, uchar(c));
    return hash;
}

bool joinsIdentifiers(char c) { return c == '-' || c == '_' || c == '+' || c == '/' || c == '.' || c == '='; }

} // namespace

size_t NameShapes::shapeOf(QByteArrayView key)
{
    constexpr int mostWordsOfName = 16;
    size_t hash = 0;
    int words = 0;
    bool isInIdentifier = false;
    for (qsizetype at = 0; at < key.size() && words < mostWordsOfName;) {
        const char c = key[at];
        if (shapeBytes[uchar(c)] == 0) {
            ++at;
            // Dates and base64 contain separators: the pieces that follow belong to the same identifier.
            const ShapeWord next
                = isInIdentifier && joinsIdentifiers(c) ? shapeWordAt(key, at) : ShapeWord { at, 0, true };
            isInIdentifier = !next.isPlain;
            hash = isInIdentifier ? hash : shapeMix(hash, uchar(c));
            at = isInIdentifier ? next.end : at;
            continue;
        }
        const ShapeWord word = shapeWordAt(key, at);
        const size_t extended = word.mark == 0 ? withShapeWord(hash, key.sliced(at, word.end - at)) : 0;
        isInIdentifier = word.mark != 0 || !learn(hash, extended, words == 0);
        hash = isInIdentifier ? shapeMix(hash, word.mark != 0 ? word.mark : varyingMark) : extended;
        at = word.end;
        ++words;
    }
    return hash;
}

bool NameShapes::learn(size_t prefix, size_t extended, bool isFirstWord)
{
    // First words have their own share, so that one prolific prefix cannot merge all other applications into one group.
    constexpr qsizetype mostFirstWords = 2048;
    constexpr int mostFollowers = 256;
    if (m_words.contains(extended))
        return true;
    const bool isFull = isFirstWord
        ? m_firstWords >= mostFirstWords
        : m_words.size() - m_firstWords >= mostWords - mostFirstWords || m_followers.value(prefix) >= mostFollowers;
    if (isFull)
        return false;
    if (isFirstWord)
        ++m_firstWords;
    else
        ++m_followers[prefix];
    m_words.insert(extended);
    return true;
}

} // namespace lockscope
