// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/lockcard.h"
#include "operations/release/acttext.h"
#include "reports/facts/factsources.h"

// The card of a lock that was read for `show`, a note or a release. Pure functions, for any thread.

namespace lockscope {

/// A value.
struct ImpactCard {
    LockCard card {};
    FactSheet sheet {}; ///< that has supplied the card's facts
    bool isHolderAlive = false;
    bool isContended = false; ///< clients wait or are refused
    QString connections {}; ///< what the list of clients says about the holder, unless that is a warning

    /// Whether the holder may still be working.
    [[nodiscard]] bool hasWarning() const { return isHolderAlive || !card.warnings.isEmpty(); }
};

/// The card as of the read. Replaces `context.now` and `context.supplied`.
[[nodiscard]] ImpactCard impactCard(const ReleaseImpact& impact, const CardContext& context);
/// The card of a hold that a watch follows, as of `sources.now`. `impact` is the latest read of that hold, and may be
/// null. Of `sources`, only the time, the trace and the journal are used.
[[nodiscard]] ImpactCard watchedHoldCard(
    const LockRecord& hold, const ReleaseImpact* impact, FactSources sources, const CardContext& context);

/// Whether the holder is alive, in sentences that include the card's warnings, for a text that has no card.
[[nodiscard]] ImpactLine livenessLine(const ImpactCard& described);
/// What remains true of the card `held` once nobody follows its hold.
[[nodiscard]] LockCard formerHoldCard(const LockCard& held, bool isKnownToHaveEnded);
/// `lock: marked manually`, translated.
[[nodiscard]] QString markVerdictText(KeyMark mark);

} // namespace lockscope
