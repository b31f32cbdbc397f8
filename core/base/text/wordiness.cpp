// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/wordiness.h"

#include "base/text/letters.h"

#include <array>

namespace lockscope {

namespace {

/// For each letter, the letters that often follow it in English words and in pinyin.
constexpr auto usualSuccessors = std::to_array<QByteArrayView>({ "bcdgiklmnoprstuvy", "aeiloruy", "aehiklortu",
    "adeimorsu", "acdefilmnprstvwxy", "aefilortu", "aehiloru", "aeiotu", "acdefglmnoprstv", "aiou", "aeiy",
    "adeilostuy", "abeimopuy", "acdegiknostuy", "bcdfgiklmnoprstuvw", "aehiloprsu", "iu", "acdeimnorstuy",
    "acehikopstuwy", "aehiorstuy", "abcegilmnoprst", "aeio", "aehio", "i", "aeos", "aeh" });

/// How much more likely `c` follows `before` in words with numbers than in random characters, in half bits.
int wordinessOfPair(char before, char c)
{
    if (isDigit(before))
        return isDigit(c) ? 3 : -3;
    if (isDigit(c))
        return -2;
    if (isSmall(before) && isCapital(c))
        return -2;
    return usualSuccessors.at(size_t(lowered(before) - 'a')).contains(lowered(c)) ? 4 : -5;
}

} // namespace

int wordinessOf(QByteArrayView text)
{
    int wordiness = 0;
    for (qsizetype i = 1; i < text.size(); ++i)
        wordiness += wordinessOfPair(text[i - 1], text[i]);
    return wordiness;
}

} // namespace lockscope
