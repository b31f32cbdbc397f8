// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/notice.h"
#include "locks/changes/lockdelta.h"

namespace lockscope {

/// The status of masters named `node0`, `node1` and so on. Those that are up have been scanned completely.
inline WatchStatus statusOfNodes(const QList<bool>& areUp)
{
    const auto fill = [](ServerStatus& server, bool isUp) {
        server.link = isUp ? LinkState::Ready : LinkState::Connecting;
        server.gapOpen = !isUp;
        server.completeness.complete = isUp;
    };
    WatchStatus status;
    fill(status, !areUp.contains(false));
    for (const bool isUp : areUp) {
        NodeStatus node;
        node.name = QStringLiteral("node%1").arg(status.nodes.size());
        fill(node, isUp);
        status.nodes.push_back(node);
    }
    return status;
}

/// The moment `elapsed` after the start of a test.
inline AlertMoment momentAfter(Milliseconds elapsed)
{
    return { SteadyTime(std::chrono::hours(1) + elapsed), 1'700'000'000'000 + elapsed.count() };
}

} // namespace lockscope
