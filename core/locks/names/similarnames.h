// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QVarLengthArray>

// Two keys are similar if their names differ in one segment, which may be a word or a mail address. Any thread.

namespace lockscope {

/// A key's name without one of its segments.
struct SimilarName {
    quint64 hash = 0; ///< the same for all keys that differ only in this segment
    qsizetype from = 0; ///< where the segment starts, in bytes
    qsizetype size = 0;
};
using SimilarNames = QVarLengthArray<SimilarName, 8>;

/// One entry for each segment, and at most 16. Colons separate the segments, or else the strongest separator that the
/// name has. A name of one segment is similar to those of its kind: words, names with a digit, or mail addresses.
[[nodiscard]] SimilarNames similarNamesOf(QByteArrayView key);
/// The key with `*` in the place of that segment. The other characters are not escaped.
[[nodiscard]] QByteArray patternOf(QByteArrayView key, const SimilarName& name);

} // namespace lockscope
