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
    /// Sets what the runs have shown of the lock's renewal and release.
    void describe(ProgramLock& lock) const;

private:
    /// The run gets its signal at the latest if it has not renewed the lock for `renewalTime`. Returns what
    /// repeatMissedRuns() expects.
    Task<QString> record(Milliseconds renewalTime);

    bool m_hasWatchedWholeTtl = false; ///< and has seen no renewal
};

} // namespace lockscope
