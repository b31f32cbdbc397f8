// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/cellwidth.h"

#include <QList>

#include <wchar.h> // NOLINT(modernize-deprecated-headers): wcwidth() is POSIX, and in no C++ header

namespace lockscope {

int cellsOf(char32_t c)
{
    const int width = ::wcwidth(wchar_t(c));
    return width < 0 ? 1 : width;
}

int cellWidth(const QString& text)
{
    int cells = 0;
    for (const uint c : text.toUcs4())
        cells += cellsOf(c);
    return cells;
}

} // namespace lockscope
