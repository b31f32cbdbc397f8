// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

namespace lockscope {

/// Compares the releases of each lock group with its earlier expiries, to tell when a short lease has been fixed. Keeps
/// only groups and pools that the account has had. No I/O and no clock; one thread.
class LeaseHistory {
public:
    /// Every event, in order, after `account` has taken it.
    void take(const LockEvent& event, const LockAccount& account);
    /// Adopts the measurements of remembered problems, for the groups in which this watch has seen no expiry.
    void remember(const std::vector<Problem>& problems);
    /// Gives each short lease its measurements, and ends it if it is fixed. `nowMs`: wall clock.
    void judge(std::vector<Problem>& problems, const LockAccount& account, qint64 nowMs) const;

private:
    struct Group {
        ExpiryRecord expiries {};
        // The account's totals at the latest expiry.
        qint64 releases = 0;
        qint64 longestReleasedMs = 0;
        bool isWatched = false; ///< false: only memory knows the expiries
        bool wasFixed = false; ///< according to memory
    };

    struct Releases {
        qint64 count = 0;
        qint64 longestMs = 0;
    };

    /// Of the pool, or else of the group; empty if the account has neither.
    [[nodiscard]] static std::optional<Releases> releasesOf(const LockAccount& account, const LockPlace& place);
    [[nodiscard]] static bool isFixed(const Group& group, const Releases& releases, qint64 nowMs);
    void noteExpiry(const LockEvent& event, const LockAccount& account, const LockPlace& place);

    QHash<LockPlace, Group> m_groups;
};

} // namespace lockscope
