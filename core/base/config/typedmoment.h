// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"

#include <QDateTime>
#include <QStringView>

namespace lockscope {

/// Parses a time as people type it or as logs print it, and returns milliseconds since the epoch.
///
/// - Relative: `now`, `2h`, `-90s`, `1h30m`, `2 hours ago`, `today`, `yesterday 03:12`.
/// - A time of day, `03:12` or `03:12 UTC`, or a date without a year: its most recent occurrence.
/// - ISO 8601, RFC 2822, and the formats of Redis, syslog, Apache, nginx, Go, Java and Python logs.
/// - Unix time: `@1751332320`, or 10 or 13 digits.
///
/// Without a zone the time is local. Errors: Usage, for other text, and for a time that is ambiguous or does not exist.
[[nodiscard]] Result<qint64> typedMoment(QStringView text, const QDateTime& now);

} // namespace lockscope
