// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/output/linebreaks.h"

#include "base/text/cellwidth.h"
#include "reports/diagnosis/wordwrap.h"

#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace lockscope::cli {

namespace {

/// Where the command that ends this line begins; the line's length if there is none.
qsizetype commandStart(const QString& line)
{
    static const QRegularExpression command(
        QStringLiteral(R"((?:^ *|: +|\x{ff1a} *)\K(?:\w+=\S* ?)?(?:lockscope-cli [a-z]|redis-cli -))"));
    const QRegularExpressionMatch match = command.match(line);
    return match.hasMatch() ? match.capturedStart() : line.size();
}

QString lineWithSafeBreaks(const QString& line, int cells)
{
    const qsizetype command = commandStart(line);
    const QString prose = line.first(command);
    if (visibleWidth(line) <= cells || prose.trimmed().isEmpty())
        return line;

    // Further lines begin below the text that follows the indentation and the labels.
    static const QRegularExpression labels(QStringLiteral(R"(^.*  (?=\S))"));
    const QString start = labels.match(prose.left(cells * 2 / 5)).captured();
    const QString lines = WordWrap(cells).line(start, prose.sliced(start.size()));
    return command == line.size() ? lines.chopped(1) : QString(lines + line.sliced(command));
}

void appendWrapped(QStringList& lines, const QString& text, int cells, bool isCommand)
{
    static const QRegularExpression shellWord(QStringLiteral(R"((?:'[^']*'|\\.|\S)+)"));
    const QString continuation = isCommand && cellWidth(text) > cells ? QStringLiteral(" \\") : QString();
    WordWrap wrap(std::max(cells - int(continuation.size()), 1));
    for (QRegularExpressionMatchIterator words = shellWord.globalMatch(text); isCommand && words.hasNext();)
        wrap.keepWhole(words.next().captured());

    lines += wrap.screenLines(text, continuation);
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
    QStringList lines;
    QStringList prose;
    for (const QStringList paragraphs = text.split(u'\n'); const QString& paragraph : paragraphs) {
        const qsizetype start = commandStart(paragraph);
        prose += paragraph.first(start);
        if (start == paragraph.size())
            continue;

        const QString command = paragraph.sliced(start);
        const QString before = std::exchange(prose, {}).join(u' ').trimmed();
        if (!before.isEmpty())
            appendWrapped(lines, before, cells, false);
        if (!before.isEmpty() && cellWidth(lines.last()) + 1 + cellWidth(command) <= cells)
            lines.last() += u' ' + command;
        else
            appendWrapped(lines, command, cells, true);
    }

    static const QRegularExpression indentation(QStringLiteral("^ +"));
    if (!prose.isEmpty())
        appendWrapped(lines, prose.join(u' ').remove(indentation), cells, false);
    return lines;
}

} // namespace lockscope::cli
