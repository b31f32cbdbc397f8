// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/evidence/closedconnections.h"

#include <algorithm>
#include <tuple>

namespace lockscope {

void ClosedConnections::setHosts(QList<ClosedHost> all)
{
    std::ranges::sort(all, {}, [](const ClosedHost& one) { return std::tuple(!one.hasLeft, one.atMs, one.host); });
    hostCount = qint32(all.size());
    hosts = all.mid(0, mostKept);
}

} // namespace lockscope
