// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/lockaccount.h"
#include "memory/agefile.h"

namespace lockscope {

class LockMemory;

/// Keeps the stored age of a hold across an `acquire`, `extend` or `release` without a watch. Each of these resets the
/// key's idle time or moves its deadline, by which a later command would have recognized the hold. Engine thread.
class WrittenAges {
public:
    /// `memory` outlives this object. `file` is EvidenceFiles::ages, and may be empty.
    WrittenAges(LockMemory& memory, QString file);

    /// Whether the write would erase a stored age, so that the lock must be read first. Only true once for each key.
    /// The first call blocks while it reads the file.
    [[nodiscard]] bool needsRead(const LockPlace& place, bool changesTtl);
    /// The lock, as it was read before the write.
    void noteRead(LockRecord lock, const ServerIdentity& server);
    void noteExtension(const LockPlace& place, const QByteArray& token, Milliseconds ttl);

private:
    LockMemory& m_memory;
    const QString m_file;
    std::optional<std::vector<ServerHolds>> m_stored;
    QHash<LockPlace, LockRecord> m_read;
};

} // namespace lockscope
