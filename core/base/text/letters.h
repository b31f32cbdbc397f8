// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

namespace lockscope {

/// Of ASCII, whatever the locale: names and values are bytes.
constexpr bool isDigit(char c) { return c >= '0' && c <= '9'; }
constexpr bool isSmall(char c) { return c >= 'a' && c <= 'z'; }
constexpr bool isCapital(char c) { return c >= 'A' && c <= 'Z'; }
constexpr bool isLetter(char c) { return isSmall(c) || isCapital(c); }
constexpr char lowered(char c) { return isCapital(c) ? char(c + 32) : c; }
constexpr bool isHexDigit(char c) { return isDigit(c) || (lowered(c) >= 'a' && lowered(c) <= 'f'); }

} // namespace lockscope
