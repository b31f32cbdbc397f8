// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/lockcard.h"

// Lays a card out as labeled lines, for terminals, notes and alerts. Pure functions, for any thread.

namespace lockscope {

struct CardLine {
    QString label {}; ///< empty for a line that continues the previous one
    QString text {};
    bool isVerbatim = false; ///< a command or a declaration, which must not be wrapped
    CardTone tone = CardTone::Plain;
    std::optional<CardFact> fact {}; ///< the one that the line states
};

enum class CardDetail : quint8 {
    Brief, ///< the facts, the warnings, the decisive evidence and the next step
    Full, ///< also all other evidence and steps
};

/// `Blocking  lock:refund:7  the lock does not change hands`
[[nodiscard]] QString cardHeadline(const LockCard& card);
/// The facts that apply, and the warnings.
[[nodiscard]] QList<CardLine> cardFactLines(const LockCard& card);
[[nodiscard]] QList<CardLine> cardEvidenceLines(const LockCard& card, CardDetail detail);
/// Each step is followed by its command. The first line has the label `Next`.
[[nodiscard]] QList<CardLine> cardStepLines(const LockCard& card, CardDetail detail);

} // namespace lockscope
