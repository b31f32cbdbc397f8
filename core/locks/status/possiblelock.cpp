// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/status/possiblelock.h"

#include <tuple>

namespace lockscope {

bool isLikelierLock(const PossibleLock& one, const PossibleLock& other)
{
    const auto rankOf = [](const PossibleLock& key) {
        const bool isInCrowd = key.crowd != 0;
        return std::tuple(key.deadline != noDeadline, isInCrowd, key.nameSuggestsData,
            isInCrowd ? 0 : int(key.similarKeys), key.kindredKeys, !key.hasToken, key.unchangedSince,
            QByteArrayView(key.key));
    };
    return rankOf(one) < rankOf(other);
}

} // namespace lockscope
