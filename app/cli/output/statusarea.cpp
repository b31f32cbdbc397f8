// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/output/statusarea.h"

#include "base/text/cellwidth.h"
#include "cli/output/locktext.h"

#include <QFileDevice>

#include <sys/ioctl.h>

namespace lockscope::cli {

namespace {

QByteArray cursorUpBytes(qsizetype rows)
{
    return rows > 0 ? QByteArray("\x1b[" + QByteArray::number(rows) + 'A') : QByteArray();
}

} // namespace

QSize terminalSizeOf(const QIODevice* stream)
{
    constexpr QSize usual(80, 24);
    const auto* file = qobject_cast<const QFileDevice*>(stream);
    winsize size {};
    if (!file || ::ioctl(file->handle(), TIOCGWINSZ, &size) != 0)
        return usual;
    return { size.ws_col > 1 ? size.ws_col : usual.width(), size.ws_row > 0 ? size.ws_row : usual.height() };
}

QByteArray statusAreaBytes(QStringList lines, QSize terminal)
{
    if (const qsizetype excess = lines.size() - terminal.height(); excess > 0)
        lines.remove(terminal.height() - 1, excess);

    // Some terminals start a new row as soon as the last column is filled.
    const int cells = terminal.width() - 1;
    for (QString& line : lines) {
        if (cellWidth(line) > cells)
            line = fitted(line, cells);
    }
    if (lines.size() == 1)
        return eraseAreaBytes() + lines.first().toUtf8();

    // Overwriting the lines does not flicker, as erasing them first would.
    return '\r' + lines.join(u"\x1b[K\n").toUtf8() + "\x1b[J\r" + cursorUpBytes(lines.size() - 1);
}

QByteArray eraseAreaBytes(qsizetype rows)
{
    // From the first cell of the screen, tmux would move the erased lines to its scrollback.
    return cursorUpBytes(rows) + "\r \x1b[J\r\x1b[K";
}

} // namespace lockscope::cli
