// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

// The one format of a measured length, and of a rate. Translated; any thread.
namespace lockscope {

/// `40 ms`, `1.5 s`, `4 m 05 s`. Unlike a countdown, it is rounded to the nearest tenth of a second.
[[nodiscard]] QString measuredLengthText(qint64 ms);
/// `30/s`, `7.1/s`, `4.0/min`, `2.0/h`. A rate above zero never reads as zero.
[[nodiscard]] QString measuredRateText(double perSecond);
/// `30`, `7.1`, `0`.
[[nodiscard]] QString measuredNumberText(double number);

} // namespace lockscope
