// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

namespace lockscope {

/// A key to which more keys are similar is one of a crowd.
inline constexpr qsizetype mostSimilarKeys = 15;

/// A key with mixed evidence, which no rule judges. A value.
struct PossibleLock {
    QByteArray key;
    qint32 database = 0;
    SteadyTime unchangedSince {}; ///< neither its value nor its deadline is known to have changed since then
    SteadyTime deadline = SteadyTime::max();
    SharedLock hold {}; ///< as it was read, for filters and for its doubt; null only in tests
    quint64 crowd = 0; ///< the same for all keys of one crowd; 0: few keys are similar to this one
    qsizetype kindredKeys = 1; ///< with as many segments and the same first or last one, including this key
    quint8 similarKeys = 1; ///< including this one; unspecified in a crowd
    bool isAgeStorable = false; ///< the age of `hold` may be stored with a fingerprint of its value
    bool isIdleKnown = true; ///< false: `unchangedSince` is only when Lockscope first read the key
    bool isOnlyByValue = false; ///< nothing but its value suggests a lock
    bool hasToken = false; ///< its value is random, or names a process
    bool nameSuggestsData = false; ///< or a secret
};

/// The order in which possible locks are shown: keys without a TTL first, then those with few similar keys, and last
/// those whose names suggest data. Any thread.
[[nodiscard]] bool isLikelierLock(const PossibleLock& one, const PossibleLock& other);

} // namespace lockscope
