// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/output/texttable.h"

#include "cli/output/locktext.h"
#include "reports/diagnosis/wordwrap.h"

#include <algorithm>
#include <climits>
#include <numeric>

namespace lockscope::cli {

namespace {

constexpr size_t mostKeptRows = 4'000;
constexpr int columnGap = 2;
constexpr int detailIndent = 5;

/// Shortens text as displayText() does, so that commands accept a shortened key or token.
QString withoutMiddle(const QString& text, int cells)
{
    if (cellWidth(text) <= cells)
        return text;
    const std::u32string all = text.toStdU32String();
    for (size_t kept = std::min(size_t(cells), all.size()) - 1;; --kept) {
        const size_t head = kept * 2 / 3;
        QString cut
            = QString::fromStdU32String(all.substr(0, head) + U'\u2026' + all.substr(all.size() - (kept - head)));
        if (kept == 0 || cellWidth(cut) <= cells)
            return cut;
    }
}

} // namespace

TextTable::TextTable(std::vector<Column> columns, Writer write)
    : m_columns(std::move(columns))
    , m_write(std::move(write))
    , m_widths(m_columns.size(), 0)
{
}

void TextTable::fitTo(const TerminalStyle& style, std::vector<Cut> cuts)
{
    m_style = style;
    m_cuts = std::move(cuts);
}

void TextTable::foldTo(const TerminalStyle& style, const std::vector<size_t>& order)
{
    m_style = style;
    m_folds = style.width > 0;
    for (const size_t column : order)
        m_cuts.push_back({ column, 0 });
    for (size_t column = m_columns.size() - 1; column > 0; --column)
        m_cuts.push_back({ column, 0 });
}

/// The cells of the hidden columns with their titles, as lines below the row.
QString TextTable::foldedCells(const Row& row, const std::vector<int>& widths) const
{
    WordWrap wrap(m_style.width);
    QStringList cells;
    for (size_t i = 0; m_folds && row != m_titles && i < row.size(); ++i) {
        if (widths[i] >= 0 || row[i].isEmpty() || row[i] == u"-")
            continue;
        cells += m_titles[i] + u' ' + row[i];
        if (detailIndent + cellWidth(cells.constLast()) <= m_style.width)
            wrap.keepWhole(cells.constLast());
    }
    return cells.isEmpty() ? QString() : wrap.line(QString(detailIndent, u' '), cells.join(u"  "));
}

void TextTable::add(Row row, Tone tone, QStringList details)
{
    if (m_titles.empty())
        m_titles = row;
    for (size_t i = 0; i < row.size(); ++i) {
        const int widest = m_folds ? 0 : m_columns[i].widest;
        const int width = cellWidth(row[i]);
        m_widths[i] = std::max(m_widths[i], widest > 0 ? std::min(width, widest) : width);
    }
    m_lines.push_back({ std::move(row), tone, std::move(details) });
    if (m_lines.size() >= mostKeptRows)
        flush();
}

std::vector<int> TextTable::fittedWidths() const
{
    std::vector<int> widths = m_widths;
    int excess = std::accumulate(widths.begin(), widths.end(), columnGap * (int(widths.size()) - 1)) - m_style.width;
    size_t applied = 0;
    for (; applied < m_cuts.size() && excess > 0 && m_style.width > 0; ++applied) {
        const Cut& cut = m_cuts[applied];
        int& width = widths[cut.column];
        const int narrowed = std::min(width, cut.narrowest == 0 ? -columnGap : std::max(cut.narrowest, width - excess));
        excess -= width - narrowed;
        width = narrowed;
    }
    // Hiding a column may free more than was needed. The columns that were cut last get the rest.
    while (applied-- > 0 && excess < 0) {
        const size_t column = m_cuts[applied].column;
        const int returned = widths[column] < 0 ? 0 : std::min(-excess, m_widths[column] - widths[column]);
        widths[column] += returned;
        excess += returned;
    }
    return widths;
}

void TextTable::flush()
{
    const std::vector<int> widths = fittedWidths();
    QString text;
    for (const auto& [row, tone, details] : m_lines) {
        QString line;
        for (size_t i = 0; i < row.size(); ++i) {
            if (widths[i] < 0)
                continue;
            const QString cell = widths[i] < m_widths[i] ? withoutMiddle(row[i], widths[i]) : row[i];
            const int width = std::max(widths[i], m_columns[i].widest > 0 ? cellWidth(cell) : 0);
            line += fitted(cell, width, m_columns[i].isRightAligned) + QString(columnGap, u' ');
        }

        const bool isOnlyLastFolded
            = widths.back() < 0 && std::ranges::count_if(widths, [](int width) { return width < 0; }) == 1;
        // A cell must not stand in a column that has lost its title.
        const bool keepsLast = m_keepsShortLastCells && isOnlyLastFolded
            && cellWidth(line) + std::max(cellWidth(row.back()), cellWidth(m_titles.back())) <= m_style.width;
        if (keepsLast)
            line += row.back();

        while (line.endsWith(QLatin1Char(' ')))
            line.chop(1);
        text += m_style.painted(line, tone) + QLatin1Char('\n') + (keepsLast ? QString() : foldedCells(row, widths));
        for (const QString& detail : details)
            text += hangingLines({}, detail, detailIndent, m_style.width > 0 ? m_style.width : INT_MAX);
    }
    m_lines.clear();
    if (!text.isEmpty())
        m_write(text.toUtf8());
}

bool needsCompactTable(const TerminalStyle& style)
{
    constexpr int narrowestFullTable = 100;
    return style.width > 0 && style.width < narrowestFullTable;
}

QString hangingLines(const QString& left, const QString& text, int column, int width)
{
    if (!left.isEmpty() && cellWidth(left) + 1 >= column)
        return left + u'\n' + WordWrap(width).line(QString(column, u' '), text);
    return WordWrap(width).line(fitted(left, column), text);
}

} // namespace lockscope::cli
