// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

namespace lockscope {

/// The two layouts of a diagnosis.
enum class TextReader : quint8 {
    Script, ///< piped text, which keeps every released label and header, even where a line repeats another
    Person, ///< a terminal, which shows each fact once, and the tables only on request
};

} // namespace lockscope
