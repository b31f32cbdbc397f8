// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/tui/terminal.h"

#include <QStringList>

namespace lockscope::cli {

/// A list on the whole screen, of which one line is chosen with arrows and Enter.
class BoardMenu {
public:
    BoardMenu(QString title, QStringList lines, int chosen = 0)
        : m_title(std::move(title))
        , m_lines(std::move(lines))
        , m_chosen(chosen)
    {
    }
    /// Replaces the content, and keeps the scroll position.
    void update(const QString& title, const QStringList& lines, int chosen);
    /// Whether the key moved the choice.
    bool take(const TerminalInput& input);
    void draw(Terminal& terminal, const QString& keys);
    [[nodiscard]] int chosen() const { return m_chosen; } ///< unspecified without lines
    [[nodiscard]] bool isEmpty() const { return m_lines.isEmpty(); }

private:
    QString m_title;
    QStringList m_lines;
    int m_chosen = 0;
    int m_top = 0;
};

} // namespace lockscope::cli
