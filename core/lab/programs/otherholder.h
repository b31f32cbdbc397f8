// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/keyundertest.h"

namespace lockscope {

/// The holder to which the lab gives a lock. It has the keys of an undisturbed run, changed as they would be if that
/// run had only just acquired the lock. One thread.
class OtherHolder : private KeyUnderTest {
public:
    enum class Meeting : quint8 {
        FirstAttempt, ///< the holder is on the same host, so that a shared owner shows
        Schedule,
        Waning, ///< as in the schedule, but the lock has no more than the shortest TTL
    };

    explicit OtherHolder(const KeyUnderTest& key)
        : KeyUnderTest(key)
        , m_lock(m_hold.heldState())
    {
    }

    /// Learns which further keys belong to the holder. Returns whether `refused` reads one that can go stale.
    bool learnCompanions(const ProgramTrace& refused);
    /// The states of the lock to which `refused` may react, going by what it reads.
    [[nodiscard]] QList<LockStart> startsFor(const ProgramTrace& refused) const;
    /// Whether only the host name tells the program's holders apart.
    [[nodiscard]] bool isNamedAfterHost() const;
    [[nodiscard]] const ProgramKeys& signsOfLife() const { return m_signsOfLife; }

    /// Writes the keys of a live holder. A lock that has a TTL gets at least `shortestTtl`. `usual` is the lock in an
    /// undisturbed run. It lends its TTL, and also its value if holders share that value but not their first one.
    Task<> place(Meeting meeting, Milliseconds shortestTtl, const SnapshotKey* usual = nullptr);
    /// Writes `lock` and its companions as they are long afterward. With `isAlive`, the value names a live process.
    /// `lock` must come from another run than the live holder's.
    Task<> placeStale(SnapshotKey lock, bool isAlive);

private:
    Task<> write(SnapshotKey key, ProgramSandbox::ValueChange change);

    const SnapshotKey m_lock;
    QList<SnapshotKey> m_companions;
    ProgramKeys m_signsOfLife; ///< the companions that a refused run reads, and that can go stale
};

} // namespace lockscope
