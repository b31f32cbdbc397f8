// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/lockcard.h"
#include "reports/facts/factsheet.h"
#include "reports/facts/facttext.h"

// Supplies the facts of a sheet to a card. Pure functions, for any thread.

namespace lockscope {

/// One part of a sheet as a line of a card.
[[nodiscard]] CardEvidence factEvidence(FactPart part, const QString& text, bool isDecisive);
/// `isFull` adds each client and the latest commands to the evidence.
[[nodiscard]] SuppliedFacts suppliedFactsOf(const FactSheet& sheet, Disclosure disclosure, bool isFull = false);
/// The card of the sheet's hold, or of its key if it has none. Replaces `context.now` and `context.supplied`.
[[nodiscard]] LockCard sheetCard(const FactSheet& sheet, CardContext context, bool isFull = false);

} // namespace lockscope
