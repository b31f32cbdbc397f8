// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/holderstorage.h"
#include "families/model/lockact.h"
#include "redis/link/connection.h"

#include <QPointer>

namespace lockscope {

/// What extends the last check of a hold up to the action, so that the server verifies it atomically. Engine thread.
struct ActContinuity {
    std::optional<SteadyTime> keyDeadline {}; ///< that the key must still have, or noDeadline; empty: any
    QPointer<Connection> watcher {}; ///< has a WATCH on the key and is otherwise idle; may be null

    /// Whether a key with this PTTL, which was read at `now`, still has `keyDeadline`.
    [[nodiscard]] bool acceptsTtl(qint64 ttlMs, SteadyTime now) const;
    /// `call`, whose script first replies ["retaken"] if the key has another deadline. It must be sent at `now`.
    [[nodiscard]] ActCall guarded(ActCall call, SteadyTime now) const;
};

/// `call`, whose script first replies ["new owner"] if one of these fields names another owner.
[[nodiscard]] ActCall withOwnerCheck(ActCall call, const QList<OwnerField>& fields);
/// `call`, whose script first takes a string with these parts (holdPartsOf()) for the expected token.
[[nodiscard]] ActCall withRenewedToken(ActCall call, const QByteArrayList& parts);

} // namespace lockscope
