// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/holderlist.h"

#include "base/text/bytetext.h"
#include "cli/output/clitext.h"

#include <algorithm>

namespace lockscope::cli {

qsizetype HolderList::cursorIn(const QByteArrayList& holders, const QByteArrayList& selected) const
{
    return std::max<qsizetype>(holders.indexOf(m_cursor.value_or(selected.value(0))), 0);
}

std::optional<QByteArrayList> HolderList::take(const TerminalInput& input, const ReleaseReview& review)
{
    const QByteArrayList holders = holderTokens(review.at(0).found.holders);
    QByteArrayList selected = review.holdersAt(0);
    const qsizetype cursor = cursorIn(holders, selected);
    if (input.kind == TerminalInput::Kind::Tab) {
        m_cursor = holders.at((cursor + 1) % holders.size());
    } else if (input.is(U' ')) {
        m_cursor = holders.at(cursor);
        if (selected.removeAll(*m_cursor) == 0)
            selected.append(*m_cursor);
    } else if (input.is(U'a')) {
        selected = review.keptHoldersAt(0) == 0 ? QByteArrayList() : holders;
    } else {
        return std::nullopt;
    }
    return selected;
}

QList<LockAnswer> HolderList::lines(const ReleaseReview& review) const
{
    constexpr qsizetype mostRows = 8;
    const QByteArrayList holders = holderTokens(review.at(0).found.holders);
    const QByteArrayList selected = review.holdersAt(0);
    const qsizetype cursor = cursorIn(holders, selected);
    const auto count = std::count_if(
        holders.begin(), holders.end(), [&selected](const QByteArray& token) { return selected.contains(token); });
    const QString summary = m_hasFocus ? Cli::tr("%1 of %2 holders (Tab: next, Space: select, a: select all or none)")
                                       : Cli::tr("%1 of %2 holders (press Esc to change the selection)");
    QList<LockAnswer> rows { { Cli::tr("Release"), summary.arg(count).arg(holders.size()) } };
    const qsizetype first = cursor / mostRows * mostRows;
    for (qsizetype i = first; i < std::min(holders.size(), first + mostRows); ++i) {
        const bool isSelected = selected.contains(holders.at(i));
        const QString mark = QLatin1StringView(isSelected ? "[x] " : "[ ] ");
        rows.append({ m_hasFocus && i == cursor ? QStringLiteral(">") : QString(), mark + displayText(holders.at(i)),
            isSelected ? TextStyle::Strong : TextStyle::Faint });
    }
    return rows;
}

} // namespace lockscope::cli
