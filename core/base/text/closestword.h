// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayView>
#include <QStringView>

#include <algorithm>
#include <vector>

namespace lockscope {

/// How many letters have to be added, dropped or changed to make one word of the other.
template <typename Text> [[nodiscard]] int wordDistance(Text one, Text other)
{
    std::vector<int> row(size_t(other.size()) + 1);
    for (size_t i = 0; i < row.size(); ++i)
        row[i] = int(i);
    for (qsizetype i = 0; i < one.size(); ++i) {
        int diagonal = row[0];
        row[0] = int(i) + 1;
        for (size_t k = 1; k < row.size(); ++k) {
            const int changed = diagonal + (one[i] != other[qsizetype(k) - 1]);
            diagonal = row[k];
            row[k] = std::min({ row[k] + 1, row[k - 1] + 1, changed });
        }
    }
    return row.back();
}

/// The word of a list (of strings) that somebody has probably meant; the list's end where none is near.
template <typename List, typename Text> [[nodiscard]] auto closestWord(const List& words, Text typed)
{
    constexpr int farthest = 2;
    constexpr qsizetype longest = 40;
    auto best = std::end(words);
    int distance = farthest + 1;
    for (auto word = std::begin(words); word != std::end(words) && typed.size() <= longest; ++word) {
        if (const int found = wordDistance(typed, Text(*word)); found < distance) {
            distance = found;
            best = word;
        }
    }
    return best;
}

} // namespace lockscope
