// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/keysample.h"

#include <QByteArrayList>

namespace lockscope {

// The keys of rueidislock and valkeylock: `PREFIX:I:NAME`, where I numbers the copies of one lock. Thread-safe.

inline constexpr qsizetype rueidisTokenBytes = 24;

/// The I of a key with the default prefix of either library; -1 for any other key.
[[nodiscard]] int rueidisDefaultIndexOf(QByteArrayView key);
/// The other keys of a lock with the default of three copies. A prefix of the application's may itself contain a
/// number, so the result covers each number that could be I.
[[nodiscard]] QByteArrayList rueidisSiblingsOf(const QByteArray& key);
/// For a key with another prefix, a TTL and a random token: the copy that its holder needs for a majority. Empty for
/// any other key.
[[nodiscard]] QByteArray rueidisTellingKeyOf(const KeySample& sample);

} // namespace lockscope
