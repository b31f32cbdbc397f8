// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/text/letters.h"

#include <QByteArrayView>

#include <array>
#include <string_view>

namespace lockscope {

/// Longer words are cut off at the front.
inline constexpr qsizetype longestNameWord = 23;
using WordBuffer = std::array<char, longestNameWord>;

/// Whether one word ends and another begins between `at - 1` and `at`.
[[nodiscard]] inline bool isWordBoundary(QByteArrayView text, qsizetype at)
{
    if (at <= 0 || at >= text.size() || !isLetter(text[at - 1]) || !isLetter(text[at]))
        return true;
    if (!isCapital(text[at]))
        return false;
    // `orderLock` and `RWLock` have a boundary; `LOCK` has none.
    return isSmall(text[at - 1]) || (at + 1 < text.size() && isSmall(text[at + 1]));
}

/// The word that ends at `end`, in lower case. The result points into `buffer`.
[[nodiscard]] inline std::string_view wordEndingAt(QByteArrayView text, qsizetype end, WordBuffer& buffer)
{
    qsizetype start = end - 1;
    while (start > 0 && end - start < longestNameWord && !isWordBoundary(text, start))
        --start;
    for (qsizetype i = start; i < end; ++i)
        buffer[size_t(i - start)] = lowered(text[i]);
    return { buffer.data(), size_t(end - start) };
}

} // namespace lockscope
