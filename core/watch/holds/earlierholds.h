// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <QHash>

#include <atomic>
#include <mutex>
#include <optional>

namespace lockscope {

/// The locks that an earlier watch knew when it ended, so that a restart does not reset their ages. Thread-safe.
class EarlierHolds {
public:
    /// `lock` has the token's fingerprint in place of the token, and times of the steady clock. Locks without a TTL are
    /// ignored, and so are all beyond the first 100,000.
    void add(LockRecord lock);
    /// The earlier record of the same hold, if that knows a greater age. Each key is answered once.
    [[nodiscard]] std::optional<LockRecord> take(const LockRecord& lock);

private:
    std::mutex m_mutex;
    QHash<std::pair<qint32, QByteArray>, LockRecord> m_locks; // by database and key
    std::atomic<bool> m_isEmpty = true;
};

} // namespace lockscope
