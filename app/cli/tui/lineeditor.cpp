// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/lineeditor.h"

#include "cli/output/locktext.h"

namespace lockscope::cli {

namespace {

constexpr char32_t controlKey(char letter) { return char32_t(letter & 0x1f); }
constexpr size_t longestLine = 2000;

} // namespace

bool LineEditor::takeCharacter(char32_t character)
{
    switch (character) {
    case controlKey('a'):
        m_place = 0;
        return true;
    case controlKey('e'):
        m_place = m_text.size();
        return true;
    case controlKey('k'):
        m_text.resize(m_place);
        return true;
    case controlKey('u'):
        m_text.erase(0, std::exchange(m_place, 0));
        return true;
    case controlKey('w'): {
        size_t from = m_place;
        while (from > 0 && m_text[from - 1] == U' ')
            --from;
        while (from > 0 && m_text[from - 1] != U' ')
            --from;
        m_text.erase(from, m_place - from);
        m_place = from;
        return true;
    }
    default:
        break;
    }
    if (character < U' ')
        return false;
    if (m_text.size() < longestLine)
        m_text.insert(m_place++, 1, character);
    return true;
}

bool LineEditor::take(const TerminalInput& input)
{
    using Kind = TerminalInput::Kind;
    switch (input.kind) {
    case Kind::Character:
        return takeCharacter(input.character);
    case Kind::Left:
        m_place -= m_place > 0 ? 1 : 0;
        return true;
    case Kind::Right:
        m_place = std::min(m_text.size(), m_place + 1);
        return true;
    case Kind::Home:
        m_place = 0;
        return true;
    case Kind::End:
        m_place = m_text.size();
        return true;
    case Kind::Backspace:
        if (m_place > 0)
            m_text.erase(--m_place, 1);
        return true;
    case Kind::Delete:
        if (m_place < m_text.size())
            m_text.erase(m_place, 1);
        return true;
    default:
        return false;
    }
}

std::pair<QString, int> LineEditor::window(int cells) const
{
    const auto textOf = [this](size_t from, size_t count) -> QString {
        return QString::fromStdU32String(m_text.substr(from, count));
    };
    size_t from = 0;
    int cursor = cellWidth(textOf(0, m_place));
    while (cursor >= cells && from < m_place)
        cursor -= cellWidth(textOf(from++, 1));
    return { textOf(from, m_text.size()), cursor };
}

} // namespace lockscope::cli
