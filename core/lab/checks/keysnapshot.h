// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QByteArrayList>
#include <QString>

#include <optional>

namespace lockscope {

/// At most a century. A TTL needs this before it meets a time or a clock's duration, whose nanoseconds would overflow.
[[nodiscard]] Milliseconds cappedTtl(Milliseconds ttl);

/// One key on one server.
struct SnapshotKey {
    int server = 0;
    QByteArray name;
    QByteArray type; ///< as TYPE replies
    qint64 ttlMs = -1; ///< -1: none
    qint64 expiresAtMs = -1; ///< by the server's clock; -1: never
    QByteArrayList parts; ///< a string's value, a hash's fields with any text values, or members with any scores
    int database = 0;
    QByteArray dump {}; ///< for RESTORE; only from CheckServers::readNamedKeys()
    QByteArray numbers {}; ///< the values of a hash that `parts` leaves out, separated by spaces

    friend bool operator==(const SnapshotKey& a, const SnapshotKey& b)
    {
        return a.server == b.server && a.database == b.database && a.name == b.name && a.expiresAtMs == b.expiresAtMs
            && a.parts == b.parts;
    }
};

/// What another client did to a held lock.
enum class LockHarm : quint8 {
    None,
    Deleted,
    Overwritten,
    TtlChanged,
    Unknown, ///< the lock may have expired in the meantime
};

/// A translated sentence in which `%1` stands for the holder. `harm` is neither None nor Unknown.
[[nodiscard]] QString harmText(LockHarm harm);

/// The keys of one lock on all servers. A value.
struct KeySnapshot {
    QList<SnapshotKey> keys;
    SteadyTime requestedAt;
    SteadyTime receivedAt;

    [[nodiscard]] int serverCount() const;
    /// Empty if no key has a TTL.
    [[nodiscard]] std::optional<Milliseconds> longestTtl() const;
    [[nodiscard]] bool hasKeyWithoutTtl() const;
    /// Whether a key that was written after `writtenAfter` can have had this TTL, allowing for whole seconds and drift.
    [[nodiscard]] bool hasTtl(Milliseconds ttl, SteadyTime writtenAfter) const;

    /// Only what was written since `earlier`.
    [[nodiscard]] KeySnapshot writtenSince(const KeySnapshot& earlier) const;
    /// What has become of these keys, which a holder wrote. Additions, such as waiters or signal keys, do no harm.
    [[nodiscard]] LockHarm harmIn(const KeySnapshot& later) const;
    /// Whether the holders of both snapshots left the same content, so that nothing tells them apart.
    [[nodiscard]] bool hasSameTokenAs(const KeySnapshot& other) const;
    /// Whether, on most servers, a key expires later than in `earlier` by more than `margin`.
    [[nodiscard]] bool isExtendedSince(const KeySnapshot& earlier, Milliseconds margin) const;

private:
    [[nodiscard]] const SnapshotKey* find(const SnapshotKey& key) const;
};

} // namespace lockscope
