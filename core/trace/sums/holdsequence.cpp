// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/sums/holdsequence.h"

#include <algorithm>
#include <utility>

namespace lockscope {

bool HoldSequence::add(quint64 clientId, const TracePeer* acquirer, qint64 sinceUs, qint64 lengthUs)
{
    const bool hasConnection = acquirer && !acquirer->isAnonymous;
    const quint64 connectionId = hasConnection ? traceHash(traceView(acquirer->address)) : 0;
    const Hold previous = std::exchange(m_previous, { clientId, connectionId, sinceUs + lengthUs, lengthUs });

    if (hasConnection) {
        const bool isContrast = connectionId != previous.connectionId && lengthUs >= 2 * previous.lengthUs;
        m_connections.addHold(
            { connectionId, clientId, sinceUs, { .label = acquirer->address, .contrasts = isContrast ? 1 : 0 } },
            lengthUs);
    }

    // A release and the next attempt are a round trip apart.
    const qint64 longestGapUs = std::max(5 * traceMillisecond, previous.lengthUs / 4);
    return clientId == previous.clientId && sinceUs - previous.untilUs <= longestGapUs;
}

} // namespace lockscope
