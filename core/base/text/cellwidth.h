// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace lockscope {

/// The number of terminal cells of one character.
[[nodiscard]] int cellsOf(char32_t c);
/// The number of terminal cells of a text.
[[nodiscard]] int cellWidth(const QString& text);

} // namespace lockscope
