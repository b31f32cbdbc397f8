// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/scanning/keyreading.h"

#include <QHash>

namespace lockscope {

/// The idle times of candidates that were read but are not listed yet. Without CLIENT NO-TOUCH the first read resets
/// the server's idle time, so a second read would find none. Bounded; one thread.
class IdleMemory {
public:
    /// Keeps the idle time of `reading` if its value can identify the holder later.
    void keep(const KeyReading& reading);
    /// The idle time in seconds as of `reading`, as if earlier reads had not happened; -1: unknown.
    [[nodiscard]] qint64 take(const KeyReading& reading);

private:
    QHash<size_t, SteadyTime> m_idleSince; ///< by a hash of key and value
};

} // namespace lockscope
