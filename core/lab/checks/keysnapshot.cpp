// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/keysnapshot.h"

#include "base/lookup.h"
#include "lab/model/stresstext.h"
#include "locks/lockrecord.h"

#include <QSet>

#include <algorithm>
#include <ranges>

namespace lockscope {

namespace {

/// Before Redis 7, an expiry time is the sum of two readings.
constexpr qint64 expiryToleranceMs = 10;

bool holdsOnlyAnInteger(const SnapshotKey& key)
{
    bool isInteger = false;
    key.parts.value(0).toLongLong(&isInteger);
    return key.type == "string" && isInteger;
}

/// Whether `key` only accompanies the key with the token, as a fencing counter or a note about the holder does.
bool accompaniesTokenKey(const SnapshotKey& key, const SnapshotKey& other)
{
    const bool isTokenKey = other.ttlMs >= 0 && !other.parts.isEmpty() && !holdsOnlyAnInteger(other);
    if (!isTokenKey || other.server != key.server || other.name.startsWith(key.name))
        return false;
    return key.name.startsWith(other.name) || holdsOnlyAnInteger(key);
}

LockHarm harmToKey(const SnapshotKey& held, const SnapshotKey* later)
{
    if (!later)
        return LockHarm::Deleted;

    // A string without a TTL may be a fencing counter, which every attempt may increase.
    const bool isString = held.type == "string";
    if (isString && held.ttlMs < 0)
        return LockHarm::None;
    const auto isKept = [later](const QByteArray& part) { return later->parts.contains(part); };
    if (!std::ranges::all_of(held.parts, isKept))
        return isString ? LockHarm::Overwritten : LockHarm::Deleted;

    // In a sorted set, each holder expires by its score, so the key may safely live longer.
    const qint64 shift = later->expiresAtMs - held.expiresAtMs;
    const bool isHarmless = qAbs(shift) <= expiryToleranceMs || (held.type == "zset" && shift > 0);
    return isHarmless ? LockHarm::None : LockHarm::TtlChanged;
}

} // namespace

Milliseconds cappedTtl(Milliseconds ttl) { return std::min(ttl, Milliseconds(maximumTtlMs)); }

QString harmText(LockHarm harm)
{
    return harm == LockHarm::Deleted    ? StressText::tr("%1's lock is gone, although %1 still holds it.")
        : harm == LockHarm::Overwritten ? StressText::tr("%1's lock now has another token.")
                                        : StressText::tr("%1's lock now expires at another time.");
}

int KeySnapshot::serverCount() const
{
    const auto servers = keys | std::views::transform(&SnapshotKey::server) | std::ranges::to<QSet<int>>();
    return int(servers.size());
}

std::optional<Milliseconds> KeySnapshot::longestTtl() const
{
    qint64 longest = -1;
    for (const SnapshotKey& key : keys)
        longest = std::max(longest, key.ttlMs);
    return longest < 0 ? std::nullopt : std::optional(Milliseconds(longest));
}

bool KeySnapshot::hasKeyWithoutTtl() const
{
    return std::ranges::any_of(keys, [](const SnapshotKey& key) { return key.ttlMs < 0; });
}

bool KeySnapshot::hasTtl(Milliseconds ttl, SteadyTime writtenAfter) const
{
    return std::ranges::any_of(keys, [&](const SnapshotKey& key) {
        const Milliseconds left(key.ttlMs);
        const bool isLongEnough = cappedTtl(left) + (receivedAt - writtenAfter) >= cappedTtl(ttl) * 9 / 10;
        return key.ttlMs >= 0 && isLongEnough && left <= ttl * 11 / 10 + Milliseconds(1000);
    });
}

KeySnapshot KeySnapshot::writtenSince(const KeySnapshot& earlier) const
{
    KeySnapshot written { {}, requestedAt, receivedAt };
    for (const SnapshotKey& present : keys) {
        const SnapshotKey* const former = earlier.find(present);
        if (former && *former == present)
            continue;

        SnapshotKey key = present;
        if (former && key.type != "string")
            key.parts.removeIf([former](const QByteArray& part) { return former->parts.contains(part); });
        written.keys.append(key);
    }
    return written;
}

LockHarm KeySnapshot::harmIn(const KeySnapshot& later) const
{
    LockHarm harm = LockHarm::Unknown;
    for (const SnapshotKey& key : keys) {
        const bool mayHaveExpired
            = key.ttlMs >= 0 && later.receivedAt >= requestedAt + cappedTtl(Milliseconds(key.ttlMs - 1));
        const auto isItsTokenKey = [&key](const SnapshotKey& other) { return accompaniesTokenKey(key, other); };
        if (mayHaveExpired || std::ranges::any_of(keys, isItsTokenKey))
            continue;
        harm = harmToKey(key, later.find(key));
        if (harm != LockHarm::None)
            break;
    }
    return harm;
}

bool KeySnapshot::hasSameTokenAs(const KeySnapshot& other) const
{
    bool hasCommonKey = false;
    for (const SnapshotKey& key : keys) {
        const SnapshotKey* const twin = other.find(key);
        if (twin && twin->parts != key.parts)
            return false;
        hasCommonKey = hasCommonKey || twin;
    }
    return hasCommonKey;
}

bool KeySnapshot::isExtendedSince(const KeySnapshot& earlier, Milliseconds margin) const
{
    QSet<int> extended;
    for (const SnapshotKey& key : keys) {
        const SnapshotKey* const former = earlier.find(key);
        if (key.ttlMs >= 0 && (!former || key.expiresAtMs > former->expiresAtMs + margin.count()))
            extended.insert(key.server);
    }
    return extended.size() * 2 > earlier.serverCount();
}

const SnapshotKey* KeySnapshot::find(const SnapshotKey& key) const
{
    return findWhere(keys, [&key](const SnapshotKey& other) {
        return other.server == key.server && other.database == key.database && other.name == key.name;
    });
}

} // namespace lockscope
