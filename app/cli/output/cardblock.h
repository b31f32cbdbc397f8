// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/output/terminalstyle.h"
#include "reports/cardlines.h"

namespace lockscope::cli {

/// The lines in two columns, wrapped if the style has a width. Commands and single words, such as tokens, are not
/// broken. The values begin at cell `valueColumn`.
[[nodiscard]] QString cardBlockText(const QList<CardLine>& lines, const TerminalStyle& style, int valueColumn = 15);
/// `text` in the color of a card's tone.
[[nodiscard]] QString paintedInTone(const QString& text, CardTone tone, const TerminalStyle& style);

} // namespace lockscope::cli
