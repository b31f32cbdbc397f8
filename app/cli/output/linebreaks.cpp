// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/output/linebreaks.h"

#include "base/text/cellwidth.h"

#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace lockscope::cli {

namespace {

constexpr QLatin1StringView commandPattern(R"((?:^ *|: +|\x{ff1a} *)\Klockscope-cli [a-z].*)");

int visibleWidth(QString text)
{
    static const QRegularExpression color(QStringLiteral("\x1b\\[[0-9;]*m"));
    return cellWidth(text.remove(color));
}

QString lineWithSafeBreaks(const QString& line, int cells)
{
    // A command, or a word with its color codes. Chinese text may be broken anywhere.
    static const QRegularExpression unit(commandPattern + uR"(|(?:(?!: +lockscope-cli [a-z])[\x1b!-~])+)");
    QString result;
    qsizetype start = 0;
    for (QRegularExpressionMatchIterator units = unit.globalMatch(line); units.hasNext();) {
        const QRegularExpressionMatch match = units.next();
        const QString before = line.sliced(start, match.capturedStart() - start);
        const int column = visibleWidth(before) % cells;
        const int width = visibleWidth(match.captured());
        const bool isLongWord = width > cells && !match.captured().contains(u' ');
        if (column == 0 || before.trimmed().isEmpty() || column + width <= cells || isLongWord)
            continue;
        result += before + u'\n';
        start = match.capturedStart();
    }
    return result + line.sliced(start);
}

/// Appends `word` to the last line or to a new one. `continuation` ends every line but the last.
void appendWord(QStringList& lines, const QString& word, int cells, const QString& continuation)
{
    const int room = std::max(cells - int(continuation.size()), 1);
    if (!lines.last().isEmpty() && cellWidth(lines.last()) + 1 + cellWidth(word) > room) {
        lines.last() += continuation;
        lines += QString();
    } else if (!lines.last().isEmpty()) {
        lines.last() += u' ';
    }
    int used = cellWidth(lines.last());
    for (const char32_t point : word.toStdU32String()) {
        const QString character = QString::fromUcs4(&point, 1);
        if (used > 0 && used + cellWidth(character) > room) {
            lines.last() += continuation.trimmed();
            lines += QString();
            used = 0;
        }
        lines.last() += character;
        used += cellWidth(character);
    }
}

void appendCommand(QStringList& lines, const QString& command, int cells)
{
    if (cellWidth(command) <= cells)
        return appendWord(lines, command, cells, {});
    if (!lines.last().isEmpty())
        lines += QString();
    static const QRegularExpression shellWord(QStringLiteral(R"((?:'[^']*'|\\.|\S)+)"));
    for (QRegularExpressionMatchIterator words = shellWord.globalMatch(command); words.hasNext();)
        appendWord(lines, words.next().captured(), cells, QStringLiteral(" \\"));
}

} // namespace

QString withSafeBreaks(const QString& text, int cells)
{
    if (cells <= 0)
        return text;
    QStringList lines = text.split(u'\n');
    for (QString& line : lines) {
        if (line.size() * 2 > cells) // a character occupies at most two cells
            line = lineWithSafeBreaks(line, cells);
    }
    return lines.join(u'\n');
}

QStringList wrapped(const QString& text, int cells)
{
    static const QRegularExpression command(commandPattern);
    QStringList lines { QString() };
    bool followsCommand = false;
    for (const QString& paragraph : text.split(u'\n')) {
        if (std::exchange(followsCommand, false))
            lines += QString();
        const QRegularExpressionMatch match = command.match(paragraph);
        const QString prose = match.hasMatch() ? paragraph.first(match.capturedStart()).trimmed() : paragraph;
        for (const QString& word : prose.split(u' '))
            appendWord(lines, word, cells, {});
        followsCommand = match.hasMatch();
        if (followsCommand)
            appendCommand(lines, match.captured(), cells);
    }
    return lines;
}

} // namespace lockscope::cli
