// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QStringList>

// Line breaks that leave fingerprints and commands intact, so that they can be copied. A command begins with
// `lockscope-cli` at the start of a line or after a colon, and ends with the line. Widths are in terminal cells.

namespace lockscope::cli {

/// Wraps each line that is wider than the terminal, and keeps its indentation. A command or a word that is wider than
/// the terminal stays one line. Width 0 leaves the text unchanged.
[[nodiscard]] QString withSafeBreaks(const QString& text, int cells);

/// For the terminal UI: lines of at most `cells`, broken between words where possible. A command that does not fit
/// starts a new line, and continues after a backslash, as in a shell.
[[nodiscard]] QStringList wrapped(const QString& text, int cells);

} // namespace lockscope::cli
