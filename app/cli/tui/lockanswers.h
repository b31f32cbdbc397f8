// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/cardparts.h"
#include "cli/tui/terminal.h"
#include "operations/model/lockoperation.h"

namespace lockscope::cli {

/// Something that is known of a lock, below the question that it answers.
struct LockAnswer {
    QString question; ///< empty: the one above
    QString text;
    TextStyle style = TextStyle::Plain;
};

/// `plain` stands for the tones that are no warning.
[[nodiscard]] TextStyle styleOfTone(CardTone tone, TextStyle plain = TextStyle::Plain);

/// The lock's card, and what a release would do. `watched` is the watch's record, and `impact` is what was just read;
/// either may be null. `nowMs` is the wall clock at `now`.
[[nodiscard]] QList<LockAnswer> lockAnswers(
    const LockRecord* watched, const ReleaseImpact* impact, SteadyTime now, qint64 nowMs);

} // namespace lockscope::cli
