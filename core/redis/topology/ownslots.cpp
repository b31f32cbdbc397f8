// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/topology/ownslots.h"

#include <algorithm>

namespace lockscope {

SlotSet slotRange(qint64 first, qint64 last)
{
    first = std::max<qint64>(first, 0);
    last = std::min<qint64>(last, clusterSlotCount - 1);
    if (last < first)
        return {};

    return ~SlotSet() >> size_t(clusterSlotCount - 1 - (last - first)) << size_t(first);
}

// ID ADDRESS myself,master MASTER PING PONG EPOCH LINK 0-5460 5462 [5462->-ID] [5461-<-ID]
std::optional<OwnSlots> ownSlotsOf(QByteArrayView clusterNodes)
{
    constexpr qsizetype epochField = 4; // counted from the flags
    constexpr qsizetype firstSlotField = 6;

    const qsizetype flags = clusterNodes.indexOf(" myself,");
    if (flags < 0)
        return {};
    const QByteArray rest = clusterNodes.sliced(flags).toByteArray();
    const qsizetype end = rest.indexOf('\n');
    const QList<QByteArray> fields = (end < 0 ? rest : rest.first(end)).trimmed().split(' ');

    OwnSlots own;
    own.epoch = fields.value(epochField);
    for (qsizetype i = firstSlotField; i < fields.size(); ++i) {
        const bool isMoving = fields[i].startsWith('[');
        const QList<QByteArray> parts = fields[i].mid(isMoving ? 1 : 0).split('-');
        bool isNumber = false;
        const qint64 first = parts.first().toLongLong(&isNumber);
        if (!isNumber)
            continue;

        if (!isMoving)
            own.served |= slotRange(first, parts.last().toLongLong());
        else if (parts.value(1) == "<")
            own.importing |= slotRange(first, first);
        else
            own.migrating |= slotRange(first, first);
    }
    return own;
}

} // namespace lockscope
