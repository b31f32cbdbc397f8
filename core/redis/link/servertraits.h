// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/reply.h"

#include <QVersionNumber>

namespace lockscope {

/// What a server's SCAN cursor consists of. See ScanSplit.
enum class ScanCursor : quint8 {
    Opaque, ///< unknown, as the SCAN manual leaves it
    Bucket, ///< a bucket number that advances in bit-reversed order
    SlotAndBucket, ///< the hash slot in the low 14 bits, and above it the bucket in that slot's table
};

/// Which server a connection leads to, and the quirks that follow from that. A value; what the server has not said is
/// empty.
struct ServerTraits {
    QByteArray flavour; ///< `redis`, `valkey`, `dragonfly`…
    QVersionNumber version;
    QByteArray mode; ///< `standalone`, `cluster`, `sentinel`

    /// `version` is the text that the server reports. A suffix such as `-rc1` is ignored.
    [[nodiscard]] static ServerTraits of(const QByteArray& flavour, const QByteArray& version, const QByteArray& mode);
    /// From the reply to HELLO. An error reply gives empty traits.
    [[nodiscard]] static ServerTraits fromHello(ReplyView reply);

    /// Other servers report Redis versions without sharing their internals.
    [[nodiscard]] bool isRedisOrValkey() const { return flavour == "redis" || flavour == "valkey"; }
    /// Whether the server has CLIENT NO-TOUCH and is known to survive it. Some versions of Redis and Valkey crash if a
    /// key is looked up for such a client outside a command (redis/redis#14415), which a cluster node does while it
    /// migrates the key's slot. The affected patch releases are not documented, so a cluster node needs Redis 8.4 or
    /// Valkey 9. False if the version or the mode is unknown.
    [[nodiscard]] bool isNoTouchSafe() const;
    /// Opaque unless the source of this kind and version of server has been read.
    [[nodiscard]] ScanCursor scanCursor() const;
};

} // namespace lockscope
