// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/execute/actcontinuity.h"
#include "operations/model/lockoperation.h"
#include "redis/link/connection.h"

namespace lockscope {

/// Releases a string lock with WATCH, a token check, MULTI, DEL and EXEC. WATCH applies to a whole connection, so the
/// releases for `connection` run one after another on a second connection, which is closed when none is left.
///
/// If the key changes before EXEC, nothing is deleted and the check is repeated a few times. If the reply to EXEC is
/// lost, the outcome is unknown and nothing is sent again. With `skipOtherSlots`, side keys in other cluster slots are
/// left alone. The handler is called once, on the connection's thread, unless `connection` is destroyed first.
void releaseWithTransaction(Connection& connection, const ForceReleaseTarget& target, ReleaseTransaction transaction,
    bool skipOtherSlots, UniqueFunction<void(ForceReleaseResult)> handler, const ActContinuity& continuity = {});

/// The commands of such a release in redis-cli notation, one for each line, for previews.
[[nodiscard]] QStringList transactionPreview(const ForceReleaseTarget& target, const ReleaseTransaction& transaction);

} // namespace lockscope
