// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QString>
#include <QStringView>

#include <optional>

namespace lockscope {

struct LeadingDuration {
    double ms = 0; ///< not limited; may be infinite
    qsizetype length = 0; ///< of its text, in UTF-16 units
};

/// The one parser of durations: `250ms`, `1.5h`, `7d`, `5 minutes`, or several parts from large to small, as in
/// `1h30m` and `1 m 34 s`. Reads as much of the start of `text` as is a duration. A bare number counts as so many
/// `bareUnit`, and is refused without one. Any thread.
[[nodiscard]] std::optional<LeadingDuration> leadingDuration(const QString& text, std::optional<Milliseconds> bareUnit);

/// The same for a whole text. No value if the text is no duration, is negative, or exceeds `longest`.
[[nodiscard]] std::optional<Milliseconds> typedDuration(
    QStringView text, std::optional<Milliseconds> bareUnit, Milliseconds longest = std::chrono::days(100 * 365));

} // namespace lockscope
