// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "deployment/deployment.h"

// When a diagnosis has nothing to wait for.

namespace lockscope {

/// Whether the watch has scanned a single server, and has found no key. Only then is onUnusedServer() worth its
/// commands.
[[nodiscard]] inline bool mayBeUnusedServer(const WatchStatus& status)
{
    return status.nodes.size() == 1 && status.completeness.complete && status.completeness.keysExpected == 0
        && status.elsewhere.isEmpty();
}

/// Calls `finish` on the thread of `guard` if the diagnosis has seen no lock so far, and the server has no key and no
/// other client. An error counts as use.
inline void onUnusedServer(
    Deployment& deployment, const ProblemReport& soFar, QObject* guard, const std::function<void()>& finish)
{
    if (!soFar.groups.isEmpty() || !soFar.problems.empty())
        return;
    onFinished(deployment.isServerUnused(), guard, [finish](const Result<bool>& isUnused) {
        if (isUnused.value_or(false))
            finish();
    });
}

} // namespace lockscope
