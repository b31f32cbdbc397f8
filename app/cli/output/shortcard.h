// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/output/terminalstyle.h"
#include "reports/cardlines.h"
#include "reports/facts/factsheet.h"

namespace lockscope::cli {

/// What `show` prints on a terminal: the key and its verdict, the facts, the warnings, the decisive evidence,
/// `further`, and the next step. The facts that are unknown share one row. `card` is of `sheet`, and was made with
/// CardContext::isShort. Pure, for any thread.
[[nodiscard]] QString shortCardText(
    const LockCard& card, const FactSheet& sheet, const QList<CardLine>& further, const TerminalStyle& style);

} // namespace lockscope::cli
