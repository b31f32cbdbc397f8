// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

#include <bitset>

// A filter that rules out most keys in one pass, before a slower search for words. Any thread.
namespace lockscope {

/// A trigram has the low five bits of three bytes, which are the same for both cases of a letter.
inline constexpr size_t trigramCount = 1U << 15U;
inline constexpr qsizetype trigramBytes = 3;
using Trigrams = std::bitset<trigramCount>;

/// Drops the oldest byte of `trigram`, and appends `byte`.
[[nodiscard]] constexpr size_t nextTrigram(size_t trigram, char byte)
{
    return (trigram * 32 + uchar(byte) % 32U) % trigramCount;
}

} // namespace lockscope
