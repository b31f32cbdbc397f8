// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/release/releasereview.h"

namespace lockscope {

/// What a release preview says about counters. Translated plain text.
struct CounterNote {
    QString text {}; ///< empty if there is nothing to say
    bool isWarning = false; ///< a counter is not zero
};
/// Names at most `most` counters of the locks that would be released, or were. Empty until the search has ended.
[[nodiscard]] CounterNote counterNote(const ReleaseReview& review, qsizetype most);

} // namespace lockscope
