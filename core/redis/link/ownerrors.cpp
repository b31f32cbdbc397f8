// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/ownerrors.h"

#include <QHash>

#include <algorithm>
#include <mutex>
#include <utility>

namespace lockscope {

namespace {

struct OwnErrorCount {
    qint64 own = 0;
    qint64 total = 0; ///< the server's latest count
};

struct OwnErrorTally {
    std::mutex mutex;
    QHash<QString, QMap<QByteArray, OwnErrorCount>> byEndpoint;
};

OwnErrorTally& ownErrorTally()
{
    static OwnErrorTally tally;
    return tally;
}

} // namespace

void noteOwnError(const QString& endpoint, QByteArrayView reply)
{
    if (!reply.startsWith("ERR ") && !reply.startsWith("NOPERM "))
        return;

    OwnErrorTally& tally = ownErrorTally();
    const std::lock_guard guard(tally.mutex);
    ++tally.byEndpoint[endpoint][reply.first(reply.indexOf(' ')).toByteArray()].own;
}

QMap<QByteArray, qint64> withoutOwnErrors(const QString& endpoint, QMap<QByteArray, qint64> counts)
{
    OwnErrorTally& tally = ownErrorTally();
    const std::lock_guard guard(tally.mutex);
    QMap<QByteArray, OwnErrorCount>& codes = tally.byEndpoint[endpoint];

    for (auto count = codes.begin(); count != codes.end(); ++count) {
        // A restart and CONFIG RESETSTAT make the server forget our errors too.
        const qint64 total = counts.value(count.key());
        if (total < std::exchange(count->total, total))
            count->own = std::min(count->own, total);

        if (total > 0)
            counts.insert(count.key(), std::max<qint64>(total - count->own, 0));
    }
    return counts;
}

} // namespace lockscope
