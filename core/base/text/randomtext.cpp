// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/randomtext.h"

#include "base/text/letters.h"
#include "base/text/wordiness.h"

#include <QRegularExpression>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype shortestRandomText = 16;
/// Signs split a token of 16 characters into parts, which still have about this many pairs of neighbors.
constexpr qsizetype fewestJudgedPairs = 11;

bool isPartCharacter(char c) { return isLetter(c) || isDigit(c); }

/// Random characters can be joined to a word without a sign.
bool hasRandomStretch(QByteArrayView part)
{
    for (qsizetype start = 0; start + shortestRandomText <= part.size(); ++start) {
        const QByteArrayView stretch = part.sliced(start, shortestRandomText);
        if (std::ranges::all_of(stretch, isHexDigit) || wordinessOf(stretch) <= 0)
            return true;
    }
    return false;
}

/// Such a part stays readable, and ends the random text before it.
bool isPlainWordPart(QByteArrayView part)
{
    return part.size() >= 3 && std::ranges::all_of(part, isLetter) && !std::ranges::all_of(part, isHexDigit)
        && wordinessOf(part) >= 2 * (part.size() - 1) && !hasRandomStretch(part);
}

/// Parts that follow each other without a plain word between them.
class PartRun {
public:
    void add(QByteArrayView part, qsizetype start)
    {
        m_start = m_end == 0 ? start : m_start;
        m_end = start + part.size();
        m_pairs += part.size() - 1;
        m_wordiness += wordinessOf(part);
        m_hasRandomPart = m_hasRandomPart || hasRandomStretch(part);
    }

    /// `offset`: of `joined` in the whole text.
    void finish(const QByteArray& joined, qsizetype offset, QList<RandomText>& found)
    {
        static const QRegularExpression uuid(QStringLiteral("[[:xdigit:]]{8}([-_][[:xdigit:]]{4}){3}[-_][[:xdigit:]]"));
        static const QRegularExpression hostLike(QStringLiteral("^[a-z\\d]{1,12}(-[a-z\\d]{1,12})+$"));

        if (const qsizetype size = m_end - m_start; size >= shortestRandomText) {
            const QString run = QString::fromLatin1(joined.sliced(m_start, size));
            const bool isCertain = m_hasRandomPart || run.contains(uuid);
            const bool isJumbled = m_pairs >= fewestJudgedPairs && 3 * m_wordiness <= 4 * m_pairs;
            const bool isOneCharacter = run.count(run.front()) == size;
            if ((isCertain || isJumbled) && !isOneCharacter)
                found.append({ offset + m_start, size, !isCertain && run.contains(hostLike) });
        }
        *this = {};
    }

private:
    qsizetype m_start = 0;
    qsizetype m_end = 0; // 0: no part yet
    qsizetype m_pairs = 0;
    qsizetype m_wordiness = 0;
    bool m_hasRandomPart = false;
};

void addRandomRuns(const QByteArray& joined, qsizetype offset, QList<RandomText>& found)
{
    PartRun run;
    for (qsizetype start = 0, end = 0; start < joined.size(); start = end + 1) {
        for (end = start; end < joined.size() && isPartCharacter(joined[end]);)
            ++end;

        const QByteArrayView part = QByteArrayView(joined).sliced(start, end - start);
        if (isPlainWordPart(part))
            run.finish(joined, offset, found);
        else if (!part.isEmpty())
            run.add(part, start);
    }
    run.finish(joined, offset, found);
}

/// A comma separates the items of a list, except in PHP's session IDs, whose alphabet then also has both cases.
void addRandomItems(const QByteArray& text, qsizetype offset, QList<RandomText>& found)
{
    if (text != text.toLower() && text != text.toUpper())
        return addRandomRuns(text, offset, found);

    for (const QByteArrayList items = text.split(','); const QByteArray& item : items) {
        addRandomRuns(item, offset, found);
        offset += item.size() + 1;
    }
}

} // namespace

QList<RandomText> randomTextsIn(const QString& text)
{
    // Raw bytes have more escapes than the header of a serializer. An ellipsis joins the ends of a truncated token.
    static const QRegularExpression candidate(
        QStringLiteral(R"((\\x[0-9a-f]{2}(?:[^\\\n]{0,8}+\\(?:x[0-9a-f]{2}|u\{[0-9a-f]+\}|)){6,}+[^\s\\:'"]{0,8}))"
                       R"(|[-A-Za-z0-9_+/=%,\x{2026}]{16,})"));

    QList<RandomText> found;
    for (auto matches = candidate.globalMatch(text); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        if (match.capturedLength(1) > 0)
            found.append({ match.capturedStart(), match.capturedLength() });
        else
            addRandomItems(match.capturedView().toLatin1(), match.capturedStart(), found);
    }
    return found;
}

} // namespace lockscope
