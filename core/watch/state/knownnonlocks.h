// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "locks/keysample.h"

#include <QByteArrayView>
#include <QHash>

#include <array>
#include <tuple>

namespace lockscope {

/// How likely a key that is no lock is to become one without disappearing first.
enum class LockProspect : quint8 {
    Unlikely, ///< a cache entry, for example
    Possible, ///< its value or its name has something of a lock, and further reads may show renewals
    Likely, ///< it is named like a lock, or is a library's structure that has no holder at present
};

/// `isLockName`: the name suggests a lock, or the operator has named the key. Any thread.
[[nodiscard]] LockProspect lockProspectOf(const KeySample& sample, bool isLockName, bool isPossibleLock);

/// The keys that were read and are no locks. They rest until an event names them or their turn comes: each is read once
/// in a round, a few in every pass. While polling, each LockProspect has its own round, which follows from a read rate.
/// Keeps a hash of each key, up to a limit; further keys are read by every pass.
class KnownNonLocks {
public:
    explicit KnownNonLocks(const Clock& clock)
        : m_clock(clock)
    {
    }

    /// Whether each change is heard from now on. A change of this setting forgets all keys.
    void setHeard(bool heard);
    [[nodiscard]] bool isHeard() const { return m_heard; }
    /// It was read, and is no lock. `prospect` matters only while polling.
    void add(QByteArrayView key, LockProspect prospect = LockProspect::Unlikely);
    /// Something speaks for reading it.
    void remove(QByteArrayView key) { std::ignore = take(key); }
    /// The same; returns whether the key was known.
    [[nodiscard]] bool take(QByteArrayView key);
    void clear();
    /// A pass begins: it reads those whose turn in the round has come since the last one began.
    void beginPass();
    /// The scan has returned the key. While polling, a key whose turn has come stays due until it is added again.
    void noteScanned(QByteArrayView key);
    /// The pass is complete. While polling, this forgets the keys that the scan did not return, because their names may
    /// be used for locks next.
    void endPass();
    /// Whether the present pass can leave it out.
    [[nodiscard]] bool isAtRest(QByteArrayView key) const;
    /// Whether a pass has left the key out since it was read, although a change would not have been heard.
    [[nodiscard]] bool mayHaveChangedUnseen(QByteArrayView key) const;
    /// How long the reading of a known lock is good enough where every change is heard, of so many.
    [[nodiscard]] static Milliseconds restOfLocks(size_t locks);

private:
    struct Entry {
        LockProspect prospect = LockProspect::Unlikely;
        bool isPresent = true; ///< read or scanned since the previous complete pass
        bool isDue = false;
        bool wasLeftOut = false;
    };
    /// The present pass reads the keys whose hash lies in this part of the round, from 0 to 1.
    struct Turn {
        double from = 0;
        double length = 0;
        size_t keys = 0; ///< while polling, as of the previous complete pass

        [[nodiscard]] bool includes(quint64 hash) const;
    };

    const Clock& m_clock;
    QHash<quint64, Entry> m_keys;
    std::array<Turn, 3> m_turns {}; ///< by LockProspect
    SteadyTime m_passAt {};
    bool m_heard = false;
};

} // namespace lockscope
