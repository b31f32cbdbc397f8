// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/text/letters.h"

#include <QByteArrayView>

#include <algorithm>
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

/// A constant set of lower-case ASCII words. The first letter and the length rule out most lookups without a search.
template <size_t Size> class WordSet {
public:
    explicit constexpr WordSet(const std::array<std::string_view, Size>& words)
        : m_words(words)
    {
        std::sort(m_words.begin(), m_words.end());
        for (const std::string_view word : m_words)
            m_lengths[size_t(word.front() - 'a')] |= 1U << word.size();
    }
    /// `word` is a result of wordEndingAt().
    [[nodiscard]] bool contains(std::string_view word) const
    {
        return (m_lengths[size_t(word.front() - 'a')] >> word.size() & 1U) != 0
            && std::binary_search(m_words.begin(), m_words.end(), word);
    }

private:
    std::array<std::string_view, Size> m_words;
    std::array<quint32, 26> m_lengths {};
};

} // namespace lockscope
