// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/wordwrap.h"

#include "base/text/cellwidth.h"

#include <algorithm>
#include <vector>

#include <QRegularExpression>

namespace lockscope {

namespace {

/// Chinese has no spaces, and may be broken between any two of its letters.
bool isWideLetter(QChar c) { return c.isLetter() && cellsOf(c.unicode()) == 2; }

} // namespace

int visibleWidth(QString text)
{
    static const QRegularExpression color(QStringLiteral("\x1b\\[[0-9;]*m"));
    return cellWidth(text.contains(u'\x1b') ? text.remove(color) : text);
}

void WordWrap::keepWhole(const QString& text)
{
    if (m_cells > 0 && (text.contains(u' ') || std::ranges::any_of(text, isWideLetter)))
        m_whole += text;
}

/// Each word includes the spaces before it.
QStringList WordWrap::words(const QString& text) const
{
    std::vector<bool> isInside(size_t(text.size()));
    for (const QString& whole : m_whole) {
        for (qsizetype at = text.indexOf(whole); at >= 0; at = text.indexOf(whole, at + 1))
            std::fill_n(isInside.begin() + at + 1, whole.size() - 1, true);
    }
    QStringList words;
    qsizetype start = 0;
    for (qsizetype i = 1; i < text.size(); ++i) {
        const QChar before = text[i - 1];
        const bool followsWide = cellsOf(before.unicode()) == 2 && before.category() != QChar::Punctuation_Open;
        const bool followsListComma = before == u'\u3001'; // Chinese lists have no spaces, even between Latin words
        const bool beginsWord = text[i] == u' ' || followsListComma || (followsWide && isWideLetter(text[i]));
        if (!isInside[size_t(i)] && before != u' ' && beginsWord) {
            words += text.sliced(start, i - start);
            start = i;
        }
    }
    return words << text.sliced(start);
}

QString WordWrap::line(const QString& start, const QString& text) const
{
    const int indent = visibleWidth(start);
    if (m_cells <= 0 || indent + visibleWidth(text) <= m_cells)
        return start + text + u'\n';
    QString result = start;
    int column = indent;
    for (const QStringList all = words(text); QString word : all) {
        const bool gainsRoom = column > indent || (!start.trimmed().isEmpty() && visibleWidth(word) <= m_cells);
        if (gainsRoom && column + visibleWidth(word) > m_cells && !word.trimmed().isEmpty()) {
            while (word.startsWith(u' '))
                word.remove(0, 1);
            // A long key gets the whole width, so that the terminal need not break it.
            const int width = visibleWidth(word);
            column = indent + width <= m_cells ? indent : std::max(m_cells - width, 0);
            result += u'\n' + QString(column, u' ');
        }
        result += word;
        column += visibleWidth(word);
    }
    return result + u'\n';
}

QStringList WordWrap::screenLines(const QString& text, const QString& continuation) const
{
    QStringList lines;
    for (const QStringList parts = line({}, text).chopped(1).split(u'\n'); const QString& part : parts) {
        lines += QString();
        int used = 0;
        for (const char32_t point : part.toStdU32String()) {
            if (used > 0 && used + cellsOf(point) > m_cells) {
                lines.last() += continuation.trimmed();
                lines += QString();
                used = 0;
            }
            lines.last() += QString::fromUcs4(&point, 1);
            used += cellsOf(point);
        }
        lines.last() += continuation;
    }
    lines.last().chop(continuation.size());
    return lines;
}

} // namespace lockscope
