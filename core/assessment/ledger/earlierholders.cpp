// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/ledger/earlierholders.h"

#include "base/text/bytetext.h"

#include <algorithm>

namespace lockscope {

bool addEarlierHolders(QList<TracedClient>& known, const QList<TracedClient>& clients)
{
    constexpr qsizetype mostHosts = 4;
    bool hasNew = false;
    for (const TracedClient& client : clients) {
        // All clients of a Unix socket have one address.
        if (client.address.startsWith("unix:")
            || std::ranges::count(std::as_const(known), client.ip(), &TracedClient::ip) > 0)
            continue;
        known.append({ .address = client.address, .name = {}, .library = {}, .host = client.host, .thread = {} });
        hasNew = true;
    }
    known.remove(0, std::max<qsizetype>(known.size() - mostHosts, 0));
    return hasNew;
}

QString earlierHostsText(const QList<TracedClient>& clients)
{
    constexpr int widestHost = 64;
    QStringList hosts;
    for (const TracedClient& client : clients)
        hosts += displayText(client.host.isEmpty() ? client.ip() : client.host.toUtf8(), widestHost);
    hosts.sort();
    hosts.removeDuplicates();
    return hosts.join(QStringLiteral(", "));
}

} // namespace lockscope
