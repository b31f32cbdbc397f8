// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "operations/model/lockoperation.h"
#include "redis/topology/topologymap.h"

namespace lockscope {

/// The way of one operation to the masters of its key, by the map of the moment, and what becomes of it after an error.
/// A value; no I/O.
struct LockRoute {
    enum class Next : quint8 { Report, TryNow, TrySoon };

    QByteArray key;
    LockLocation place;
    SteadyTime giveUpAt {}; ///< no further try after this
    SteadyTime waitsUntil {}; ///< so long also for a single server that is not ready yet
    std::optional<Redirect> redirect {}; ///< where the last answer has pointed
    int redirects = 0; ///< one behind the other
    int cuts = 0; ///< links that ended while an answer was awaited

    /// Indexes into the map: all masters of a quorum group, or one. Errors: Loading where nobody serves the key's slot,
    /// Usage where no connection leads to the server that was named.
    [[nodiscard]] Result<QList<qsizetype>> mastersIn(const TopologyMap& map) const;
    /// After an error of `asked` (empty: nobody was reached). Only what was never sent, or was refused, is tried again,
    /// never what may have happened. Sets `redirect`.
    [[nodiscard]] Next goOn(const Error& error, const Endpoint& asked, const TopologyMap& map, SteadyTime now);
};

} // namespace lockscope
