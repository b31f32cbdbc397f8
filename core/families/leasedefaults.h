// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <optional>

namespace lockscope {

/// How a library that renews its locks by itself does so with its default options.
struct LeaseDefaults {
    Milliseconds ttl; ///< set by an acquisition and by each renewal
    Milliseconds renewalInterval; ///< the longest time between two renewals by a healthy holder
    /// An application can also choose a fixed lease that is never renewed, and the key looks the same.
    bool isRenewalOptional = false;
};

/// Empty if the library does not renew by default, or is unknown. Applications can change the options, so the values
/// cannot apply to a lock whose TTL was ever above `ttl`. Thread-safe.
[[nodiscard]] std::optional<LeaseDefaults> leaseDefaultsOf(FamilyId family);

} // namespace lockscope
