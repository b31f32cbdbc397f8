// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/boardmenu.h"

#include <algorithm>

namespace lockscope::cli {

namespace {

constexpr int menuPage = 10;

} // namespace

void BoardMenu::update(const QString& title, const QStringList& lines, int chosen)
{
    m_title = title;
    m_lines = lines;
    m_chosen = chosen;
}

bool BoardMenu::take(const TerminalInput& input)
{
    using Kind = TerminalInput::Kind;
    const int last = std::max(0, int(m_lines.size()) - 1);
    switch (input.kind) {
    case Kind::Up:
    case Kind::WheelUp:
        m_chosen = std::max(0, m_chosen - 1);
        return true;
    case Kind::Down:
    case Kind::WheelDown:
        m_chosen = std::min(last, m_chosen + 1);
        return true;
    case Kind::PageUp:
        m_chosen = std::max(0, m_chosen - menuPage);
        return true;
    case Kind::PageDown:
        m_chosen = std::min(last, m_chosen + menuPage);
        return true;
    case Kind::Home:
        m_chosen = 0;
        return true;
    case Kind::End:
        m_chosen = last;
        return true;
    case Kind::Click:
        m_chosen = std::clamp(m_top + input.cell.y() - 1, 0, last);
        return true;
    default:
        return false;
    }
}

void BoardMenu::draw(Terminal& terminal, const QString& keys)
{
    const QSize size = terminal.size();
    const int room = std::max(1, size.height() - 2);
    m_top = std::clamp(m_top, std::max(0, m_chosen - room + 1), m_chosen);
    terminal.write(0, 0, size.width(), m_title, TextStyle::Strong);
    for (int i = 0; i < room && m_top + i < m_lines.size(); ++i)
        terminal.write(i + 1, 0, size.width(), m_lines.at(m_top + i),
            m_top + i == m_chosen ? TextStyle::Marked : TextStyle::Plain);
    terminal.write(size.height() - 1, 0, size.width(), keys, TextStyle::Bar);
}

} // namespace lockscope::cli
