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

    // The card's values as answers to the labels of piped output, which are a stable interface.
    ImpactLine problem {}; ///< without text if the lock has no problem
    ImpactLine client {}; ///< without text unless a trace has identified the holder
    ImpactLine alive {}; ///< includes the card's warnings
    ImpactLine waiting {};
};

/// The card as of the read. Replaces `context.now` and `context.supplied`.
[[nodiscard]] ImpactCard impactCard(const ReleaseImpact& impact, const CardContext& context);
/// The card of a hold that a watch follows, as of `sources.now`. `impact` is the latest read of that hold, and may be
/// null. Of `sources`, only the time, the trace and the journal are used.
[[nodiscard]] ImpactCard watchedHoldCard(
    const LockRecord& hold, const ReleaseImpact* impact, FactSources sources, const CardContext& context);

/// What remains true of the card `held` once nobody follows its hold.
[[nodiscard]] LockCard formerHoldCard(const LockCard& held, bool isKnownToHaveEnded);
/// `lock: marked manually`, translated.
[[nodiscard]] QString markVerdictText(KeyMark mark);

} // namespace lockscope
