// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <optional>

// How a lock group renews, and what that says about a hold that was not watched. Pure functions, for any thread.

namespace lockscope {

struct UsualRenewal {
    static constexpr Milliseconds longestLease { INT32_MAX }; ///< longer ones are not learned

    Milliseconds period { 0 };
    Milliseconds lease { 0 }; ///< the TTL that a renewal sets

    /// Whether the leases differ by more than a late reading explains.
    [[nodiscard]] bool hasOtherLease(const UsualRenewal& other) const;
    /// Whether `seen` adds nothing to this.
    [[nodiscard]] bool covers(const UsualRenewal& seen) const;

    friend bool operator==(const UsualRenewal&, const UsualRenewal&) = default;
};

/// Empty unless the lock's only holder renews it steadily and on time.
[[nodiscard]] std::optional<UsualRenewal> steadyRenewalOf(const LockRecord& lock);

/// False if the lock has no TTL that could date a renewal, or if the watch has measured its period.
[[nodiscard]] bool needsUsualRenewal(const LockRecord& lock);
/// When the lock was last renewed, if its holder renews as its group does. Empty if anything contradicts that.
[[nodiscard]] std::optional<SteadyTime> inferredRenewalOf(const LockRecord& lock, const UsualRenewal& usual);
/// How long after that renewal the lack of another one is a lead.
[[nodiscard]] Milliseconds inferredSilenceOf(const UsualRenewal& usual);
/// When the lock's next renewal is overdue if it renews like its group. Empty if its TTL is longer than theirs.
[[nodiscard]] std::optional<SteadyTime> renewalOverdueAt(const LockRecord& lock, const UsualRenewal& usual);

} // namespace lockscope
