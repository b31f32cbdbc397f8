// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/watchstatus.h"
#include "watch/scanning/keyreading.h"

namespace lockscope {

class EarlierHolds;
struct LockLook;

/// Keeps the ages of a few possible locks of each group, because the table does not list them. No I/O; one thread.
class PossibleSample {
public:
    static constexpr qsizetype mostKeys = 64;
    /// Enough to tell a group of a few keys from a large one.
    static constexpr qsizetype mostKeysOfGroup = 4;

    /// Call for each reading of a possible lock.
    void note(qint32 database, const LockLook& look);
    void forget(QByteArrayView key);
    /// Keeps only the keys for which `isPossible` returns true.
    template <typename Test> void retain(const Test& isPossible)
    {
        m_entries.removeIf([&isPossible](const Entry& entry) { return !isPossible(entry.lock.key); });
    }
    [[nodiscard]] QList<PossibleLock> list() const;

private:
    struct Entry {
        PossibleLock lock;
        size_t group = 0; // a hash of the key's pattern
        size_t value = 0; // a hash
    };

    QList<Entry> m_entries;
};

/// Gives each key the age that an earlier command has stored for it, because that command's read reset its idle time.
void addEarlierAges(QList<PossibleLock>& sample, const EarlierHolds& earlier);

} // namespace lockscope
