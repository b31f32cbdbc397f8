// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/changes/lockdelta.h"
#include "locks/status/serverlineage.h"

namespace lockscope {

/// Follows the servers behind the address of one watch. A restart gives a server a new identity, so a new server counts
/// as a replacement only after a complete scan has found no hold that survived. No I/O; one thread.
class ServerSuccession {
public:
    /// The servers that an earlier process saw last. Has no effect once the watch has identified its own.
    void remember(const QList<ServerIdentity>& servers);
    /// Every delta of the watch, in order. Returns whether this one shows that the servers were replaced.
    bool take(const LockDelta& delta, SteadyTime now);

    /// `present` stays that of the previous servers until it is known whether the new ones have their data.
    [[nodiscard]] const ServerLineage& lineage() const { return m_lineage; }
    /// When the latest replacement first answered; unknownTime if there was none.
    [[nodiscard]] SteadyTime replacedAt() const { return m_replacedAt; }
    /// False while lineage() is only what remember() was given.
    [[nodiscard]] bool hasSeenServers() const { return m_seenAt != unknownTime; }

private:
    [[nodiscard]] bool hasSurvived(const LockRecord& lock) const;

    ServerLineage m_lineage;
    SteadyTime m_seenAt = unknownTime; // of the latest delta with the servers of m_lineage
    std::optional<SteadyTime> m_undecidedSince; // when a server first answered that may be a replacement
    SteadyTime m_replacedAt = unknownTime;
};

} // namespace lockscope
