// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QString>

namespace lockscope {

/// A duration as people read a countdown, at most two units, fixed width for the frequent ones: `0.4 s`, `29.8 s`,
/// `4 m 05 s`, `2 h 10 m`, `3 d 04 h`. Negative counts as zero.
[[nodiscard]] QString durationText(Milliseconds duration);
/// The same without tenths of a second, for text that should change less often: `29 s`, `4 m 05 s`.
[[nodiscard]] QString wholeSecondsText(Milliseconds duration);
/// `14:03:07.123` in local time, with the date unless it is today; ms since the epoch.
[[nodiscard]] QString wallTimeText(qint64 msSinceEpoch);
/// The same without the milliseconds.
[[nodiscard]] inline QString wallSecondText(qint64 ms) { return wallTimeText(ms).section(u'.', 0, -2); }

} // namespace lockscope
