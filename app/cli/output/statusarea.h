// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QIODevice>
#include <QSize>
#include <QStringList>

// Escape sequences for lines that a terminal shows only while a command runs. The cursor stays in the first of these
// lines. Erasing therefore needs no count of rows, which a resized terminal would make wrong.

namespace lockscope::cli {

/// The columns and rows of the terminal behind the stream; 80 by 24 if it does not report them.
[[nodiscard]] QSize terminalSizeOf(const QIODevice* stream);

/// Replaces the area with `lines`. Each line is cut at the right edge. If there are more lines than rows, those before
/// the last are dropped, because lines that have scrolled away could not be erased.
[[nodiscard]] QByteArray statusAreaBytes(QStringList lines, QSize terminal);
/// Moves the cursor up by `rows`, and erases from the start of that row to the end of the screen.
[[nodiscard]] QByteArray eraseAreaBytes(qsizetype rows = 0);

} // namespace lockscope::cli
