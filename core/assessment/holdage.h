// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <QString>

// The one age of a hold. Pure functions, for any thread.

namespace lockscope {

/// What an age rests on.
enum class AgeSource : quint8 {
    Watch, ///< how long this watch has seen the hold
    IdleTime, ///< OBJECT IDLETIME of the key
    Acquisition, ///< the acquisition was observed, or the lock stores its time
    Token, ///< the time at which the token was created
    Evidence, ///< a trace or an earlier observation
};

struct HoldAge {
    Milliseconds length { 0 };
    HeldBound bound = HeldBound::AtLeast;
    AgeSource source = AgeSource::Watch;
    bool isProven = true; ///< false: the hold may be younger, so this age must not authorize a release
};

[[nodiscard]] HoldAge holdAgeOf(const LockRecord& record, SteadyTime now);
/// `34 s`, `≥ 34 s`, `≤ 34 s`, or `~ 34 s` if the age is unproven.
[[nodiscard]] QString holdAgeText(const HoldAge& age);

} // namespace lockscope
