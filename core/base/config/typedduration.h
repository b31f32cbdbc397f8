// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QStringView>

#include <optional>

namespace lockscope {

/// The one parser of durations: `250ms`, `90s`, `5m` or `5min`, `1.5h`, `7d`, `1m30s`. A bare number counts as so many
/// `bareUnit`, and is refused without one. No value if the text is no duration, is negative, or exceeds `longest`.
[[nodiscard]] std::optional<Milliseconds> typedDuration(
    QStringView text, std::optional<Milliseconds> bareUnit, Milliseconds longest = std::chrono::days(100 * 365));

} // namespace lockscope
