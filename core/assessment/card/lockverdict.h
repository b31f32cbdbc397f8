// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/cardparts.h"
#include "assessment/suspicions.h"

// The word for a lock, which its row in the list and its card share. Pure functions, for any thread.

namespace lockscope {

struct LockVerdict {
    QString word {}; ///< translated, in lower case: `held`, `possibly blocking`, `unconfirmed`
    CardTone tone = CardTone::Plain;
};
/// As of the record's latest evidence, like the order of the list. Cheap for a lock without a problem.
[[nodiscard]] LockVerdict lockVerdictOf(const LockRecord& lock);
/// Translated, in lower case: `no TTL`, `renewals missing`.
[[nodiscard]] QString suspicionTitle(SuspicionKind kind);

} // namespace lockscope
