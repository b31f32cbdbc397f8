// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/tui/terminal.h"

#include <string>

namespace lockscope::cli {

/// One line that is being typed, with the keys of a shell: arrows, Home, End, Ctrl+A, E, K, U, W.
class LineEditor {
public:
    explicit LineEditor(const QString& text = {})
        : m_text(text.toStdU32String())
        , m_place(m_text.size())
    {
    }
    /// Whether the key was one of a line's.
    bool take(const TerminalInput& input);
    [[nodiscard]] QString text() const { return QString::fromStdU32String(m_text); }
    /// The part around the cursor that fits into so many cells, and the cursor's cell in it.
    [[nodiscard]] std::pair<QString, int> window(int cells) const;

private:
    [[nodiscard]] bool takeCharacter(char32_t character);

    std::u32string m_text;
    size_t m_place = 0; // of the cursor
};

} // namespace lockscope::cli
