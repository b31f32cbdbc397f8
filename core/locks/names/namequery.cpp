// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/names/namequery.h"

#include "base/text/letters.h"

namespace lockscope {

namespace {

constexpr bool isQueryAscii(char c) { return quint8(c) < 0x80; }
constexpr char queryLowered(char c) { return isCapital(c) ? char(c - 'A' + 'a') : c; }

constexpr bool isQuerySeparator(char c) { return isQueryAscii(c) && !isDigit(c) && !isCapital(c) && !isSmall(c); }

/// Whether a word begins or ends before the byte at `at`.
bool isQueryBoundary(QByteArrayView text, qsizetype at)
{
    if (at == 0 || at == text.size())
        return true;
    const char before = text[at - 1];
    const char after = text[at];
    const bool endsAcronym = isCapital(before) && at + 1 < text.size() && isSmall(text[at + 1]);
    return isQuerySeparator(before) || isQuerySeparator(after) || isDigit(before) != isDigit(after)
        || isQueryAscii(before) != isQueryAscii(after) || (isCapital(after) && (isSmall(before) || endsAcronym));
}

QByteArray caselessGlobOf(QByteArrayView letters)
{
    QByteArray glob;
    for (const char c : letters)
        glob += isSmall(c) ? QByteArray("[") + c + char(c - 'a' + 'A') + ']' : QByteArray(1, c);
    return glob;
}

} // namespace

NameQuery::NameQuery(const QByteArray& name)
{
    QByteArray word;
    for (qsizetype i = 0; i < name.size(); ++i) {
        const char c = name[i];
        if (isQuerySeparator(c))
            continue;
        if (isQueryBoundary(name, i)) {
            word.clear();
            if (isDigit(c) && !m_folded.isEmpty() && isDigit(m_folded.back()))
                m_folded += ' ';
        }
        word += queryLowered(c);
        m_folded += queryLowered(c);
        if (word.size() > m_longestWord.size())
            m_longestWord = word;
    }
}

/// Returns -1 unless the name begins at `start`.
qsizetype NameQuery::endOfMatch(QByteArrayView text, qsizetype start) const
{
    qsizetype at = start;
    char previous = 0;
    for (const char wanted : m_folded) {
        const qsizetype before = at;
        if (!isDigit(previous) || !isDigit(wanted)) {
            while (at < text.size() && isQuerySeparator(text[at]))
                ++at;
        }
        if (wanted == ' ' ? at == before : at == text.size() || queryLowered(text[at++]) != wanted)
            return -1;
        previous = wanted;
    }
    return at;
}

NameFit NameQuery::fit(QByteArrayView text) const
{
    if (isEmpty())
        return NameFit::None;
    NameFit best = NameFit::None;
    const char first = m_folded.front();
    for (qsizetype start = 0; start + m_folded.size() <= text.size(); ++start) {
        const qsizetype end = queryLowered(text[start]) == first ? endOfMatch(text, start) : -1;
        if (end < 0)
            continue;
        if (isQueryBoundary(text, start) && isQueryBoundary(text, end))
            return NameFit::Words;
        best = NameFit::Substring;
    }
    return best;
}

QByteArray NameQuery::serverGlob() const
{
    const QByteArrayView word = m_longestWord;
    // A number or a word in another script is never split.
    if (word.size() < 3 || !isSmall(word.front()))
        return '*' + caselessGlobOf(word) + '*';
    return '*' + caselessGlobOf(word.first(2)) + '*' + caselessGlobOf(word.last(word.size() > 3 ? 2 : 1)) + '*';
}

} // namespace lockscope
