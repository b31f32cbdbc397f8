// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/effects/tracepeer.h"
#include "trace/sums/heaviestholders.h"

namespace lockscope {

/// Compares each hold of one key with the hold before it, and sums the holds by connection. Memory use is bounded.
/// Times are microseconds of the server's clock. A value; not thread-safe.
class HoldSequence {
public:
    /// Call it in the order in which the holds end. `acquirer` may be null. Returns whether the client has acquired the
    /// key again right after its own hold.
    bool add(quint64 clientId, const TracePeer* acquirer, qint64 sinceUs, qint64 lengthUs);

    [[nodiscard]] const HeaviestHolders& connections() const { return m_connections; }

private:
    struct Hold {
        quint64 clientId = 0;
        quint64 connectionId = 0;
        qint64 untilUs = 0; ///< 0 before the first hold
        qint64 lengthUs = 0;
    };

    HeaviestHolders m_connections { 64 };
    Hold m_previous;
};

} // namespace lockscope
