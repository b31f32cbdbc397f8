// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/labtime.h"

#include <QHash>

#include <vector>

namespace lockscope {

/// Finds the keys that clients kept waiting for and nobody acquired again. Times are nanoseconds of the run. Each
/// worker thread has its own, and they are merged after the run.
class KeyProgress {
public:
    /// A delay that scheduling or a library's retry interval can explain.
    static constexpr qint64 slackNs = 2000 * millisecond;

    struct Stall {
        quint32 key = 0;
        qint64 from = 0;
        qint64 until = 0;
    };

    void noteGrant(quint32 key, qint64 at)
    {
        if (key >= m_lastGrants.size())
            m_lastGrants.resize(size_t(key) + 1);
        m_lastGrants[key] = at;
    }
    /// A wait that ended without the lock. Waits less than slackNs apart are joined.
    void noteFailedWait(quint32 key, qint64 from, qint64 until);
    void merge(const KeyProgress& other);
    /// For each key, the last period of failed waits that follows its last grant.
    [[nodiscard]] std::vector<Stall> stalls() const;

private:
    std::vector<qint64> m_lastGrants; // by key
    QHash<quint32, Stall> m_waits;
};

} // namespace lockscope
