// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/output/terminalstyle.h"

#include <QString>
#include <QStringList>

#include <functional>
#include <vector>

namespace lockscope::cli {

/// A table for people, on its way out: two blanks between columns that are as wide as their widest cell. Of very many
/// rows only some thousand are kept at a time: those that come later may make a column wider.
class TextTable {
public:
    using Row = std::vector<QString>;
    using Writer = std::function<void(const QByteArray&)>;
    struct Column {
        bool isRightAligned = false;
        int widest = 0; ///< longer cells push the rest of their line on; 0: none does
    };

    /// One way to make the table narrower.
    struct Cut {
        size_t column = 0;
        int narrowest = 0; ///< cells lose their middle, down to this width; 0: the column is hidden
    };

    TextTable(std::vector<Column> columns, Writer write);
    /// Uses the terminal's colors, and applies as many of `cuts`, in order, as its width requires.
    void fitTo(const TerminalStyle& style, std::vector<Cut> cuts);
    /// Instead of fitTo(), if nothing may be cut: columns that do not fit move below their row, first those of `order`,
    /// and then from the right. Call it before the first row, which must have the titles.
    void foldTo(const TerminalStyle& style, const std::vector<size_t>& order = {});
    /// With foldTo(): a folded last column stays in each row that has room for it, if its title does.
    void keepShortLastCells() { m_keepsShortLastCells = true; }
    /// `details`: paragraphs that are indented below the row.
    void add(Row row, Tone tone = Tone::Plain, QStringList details = {});
    /// Writes what is kept. Without it that is lost.
    void flush();

private:
    struct Line {
        Row row;
        Tone tone = Tone::Plain;
        QStringList details;
    };
    /// The width of each column after the cuts; negative: hidden.
    [[nodiscard]] std::vector<int> fittedWidths() const;
    [[nodiscard]] QString foldedCells(const Row& row, const std::vector<int>& widths) const;

    std::vector<Column> m_columns;
    Writer m_write;
    TerminalStyle m_style;
    std::vector<Cut> m_cuts;
    std::vector<int> m_widths;
    std::vector<Line> m_lines;
    Row m_titles;
    bool m_folds = false;
    bool m_keepsShortLastCells = false;
};

/// Whether a terminal is too narrow for a table's minor columns, which are then left out. False for a pipe.
[[nodiscard]] bool needsCompactTable(const TerminalStyle& style);

/// `left`, then `text` from cell `column` on, wrapped at spaces to `width` cells. Ends with a newline.
[[nodiscard]] QString hangingLines(const QString& left, const QString& text, int column, int width);

} // namespace lockscope::cli
