// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

namespace lockscope {

// Values of `KEY = VALUE` as people write them.

/// What is meant by a value: without a comment behind it (`#` or `;` after a blank; `\#` and `\;` belong
/// to the value, and so does what stands in quotes or between slashes). A regular expression may have these signs
/// itself: there a comment is what has none of the signs of expressions.
[[nodiscard]] QByteArrayView withoutComment(QByteArrayView written, bool isExpression = false);
/// Without quotes around all of it.
[[nodiscard]] QByteArrayView withoutQuotes(QByteArrayView value);
/// Whether one key pattern looks like several: `a:* b:*`, `a:*,b:*`, `a:*|b:*` or `lock:{a,b}:*`.
[[nodiscard]] bool looksLikePatternList(QByteArrayView pattern);
/// Translated advice if a key pattern is written as a regular expression or as a format string, such as `^lock:.*` or
/// `lock:{id}`; otherwise empty. `hasPlaceholders`: the pattern's own syntax includes `<id>`.
[[nodiscard]] QString foreignPatternDoubt(QByteArrayView pattern, bool hasPlaceholders);

} // namespace lockscope
