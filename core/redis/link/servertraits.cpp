// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/servertraits.h"

namespace lockscope {

ServerTraits ServerTraits::of(const QByteArray& flavour, const QByteArray& version, const QByteArray& mode)
{
    return { flavour, QVersionNumber::fromString(QLatin1StringView(version)), mode };
}

ServerTraits ServerTraits::fromHello(ReplyView reply)
{
    const auto field = [&reply](QByteArrayView name) {
        for (qsizetype i = 0; reply.isArray() && i + 1 < reply.size(); i += 2) {
            if (reply.at(i).bytes() == name)
                return reply.at(i + 1).toByteArray();
        }
        return QByteArray();
    };
    return of(field("server"), field("version"), field("mode"));
}

bool ServerTraits::isNoTouchSafe() const
{
    if (mode == "standalone")
        return version >= QVersionNumber(7, 2);
    return mode == "cluster" && version >= (flavour == "redis" ? QVersionNumber(8, 4) : QVersionNumber(9));
}

/// The SCAN manual does not specify cursors, so this relies on the servers' source: dictScan of Redis 5.0 to 7.4 and
/// Valkey 8.0, and later development snapshots of dictScanDefrag and Valkey's hashtableScanDefrag. Cluster nodes keep
/// the slot in the low 14 bits of the cursor (kvstoreScan of Redis 7.4, Valkey 8.0 and later snapshots of both).
/// A replica may run another version than its master, so its own traits decide.
ScanCursor ServerTraits::scanCursor() const
{
    const int newestKnown = flavour == "valkey" ? 9 : 8;
    if (!isRedisOrValkey() || version.majorVersion() < 5 || version.majorVersion() > newestKnown)
        return ScanCursor::Opaque;
    // From Redis 7.4, whose release candidates are numbered 7.3, and Valkey 8, each slot has its own table.
    if (mode == "cluster")
        return version < QVersionNumber(7, 3) ? ScanCursor::Bucket : ScanCursor::SlotAndBucket;
    return mode == "standalone" ? ScanCursor::Bucket : ScanCursor::Opaque;
}

} // namespace lockscope
