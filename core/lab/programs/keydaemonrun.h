// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/keyundertest.h"

namespace lockscope {

/// One more undisturbed run, for a lock that the program still held when the lab ended it. The run continues until it
/// renews the lock, and then gets SIGTERM, so that it may release the lock. One thread.
class KeyDaemonRun : private KeyUnderTest {
public:
    explicit KeyDaemonRun(const KeyUnderTest& key)
        : KeyUnderTest(key)
    {
    }

    /// Call it once. It starts no run if the hold was complete, or if the context already has a run for the key.
    Task<> observe();
    /// The hold of that run, or else the given one.
    [[nodiscard]] const ProgramHold& hold() const { return m_longerHold ? *m_longerHold : m_hold; }
    /// Whether the program had to be ended, and had not released the lock by then.
    [[nodiscard]] bool isReleaseUnseen() const;
    /// Whether the program had to be ended, and had neither renewed nor released the lock by then.
    [[nodiscard]] bool isRenewalUnseen() const;
    /// See ProgramLock::neededDuration.
    [[nodiscard]] std::optional<std::chrono::seconds> neededDuration() const;

private:
    /// The run gets its signal at the latest if it has not renewed the lock for `renewalTime`. Returns what
    /// repeatMissedRuns() expects.
    Task<QString> record(Milliseconds renewalTime);
    void awaitRenewal(ProgramRun& run, Milliseconds renewalTime) const;

    std::optional<ProgramHold> m_longerHold;
    bool m_hasWatchedWholeTtl = false; ///< and has seen no renewal
};

} // namespace lockscope
