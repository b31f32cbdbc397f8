// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/seenhold.h"
#include "operations/restore/sharedrestoresteps.h"

namespace lockscope {

/// Finds the last known hold of `request`'s key, as evidence of the format that its clients expect: the key's last
/// entry in `auditFile`, unless a later hold with another type was observed. It never waits for a process that has
/// locked the file. `handler` is called once, on the engine thread, unless `guard` is destroyed first. `router` and
/// `steps` live as long as `guard`.
void findFormerHold(QObject& guard, LockRouter& router, SharedRestoreSteps& steps, const QString& auditFile,
    const AcquireRequest& request, UniqueFunction<void(std::optional<SeenHold>)> handler);

} // namespace lockscope
