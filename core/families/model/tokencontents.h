// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/tokenshape.h"

// The decoder of the hosts, processes and times in a token. Pure functions, for any thread.

namespace lockscope {

/// A number in a token that reads as a time. It may be a start or a deadline, or may be random.
struct TokenTime {
    qint64 ms = 0; ///< since the epoch
    qsizetype start = 0; ///< its position in the token
    qsizetype size = 0; ///< including a fraction
    bool hasFraction = false;

    [[nodiscard]] bool isInMilliseconds() const { return !hasFraction && size == 13; }
    [[nodiscard]] bool isInTicks() const { return !hasFraction && size == 18; } ///< .NET's unit
    /// Many random integers of 32 or 64 bits read as seconds or nanoseconds.
    [[nodiscard]] bool mayBeRandom() const { return !hasFraction && (size == 10 || size == 19); }
};

/// The time that is the whole token, or else one of its parts, preferably in milliseconds. Cheap.
[[nodiscard]] std::optional<TokenTime> timeInToken(QByteArrayView token);

/// What a token says about its creator. Unknown parts are empty or 0.
struct TokenContents {
    HostAndPid process {}; ///< its `timeMs` is the creation time of the token
    QByteArray node {}; ///< of a version 1 UUID
    bool isTimeUuid = false;
    bool isGuessed
        = false; ///< the token has no known format, and only the positions of its numbers give them a meaning
};

[[nodiscard]] TokenContents decodeToken(QByteArrayView token);

} // namespace lockscope
