// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QStringList>

#include <optional>

namespace lockscope {

struct LockRecord;

/// The columns of the window, `list` and the terminal UI. Each front end has its own titles and widths.
enum class LockColumn : quint8 {
    State,
    Key,
    Family,
    Token,
    Owner,
    Remaining,
    Held,
    Renewals,
    Database,
    Node,
    Rhythm,
    Waiters,
    Suspicion
};
inline constexpr int lockColumnCount = int(LockColumn::Suspicion) + 1;

/// For a static_assert on a front end's table: it has exactly one row for each column.
template <typename Rows> constexpr bool coversLockColumns(const Rows& rows)
{
    unsigned seen = 0;
    for (const auto& row : rows)
        seen |= 1U << unsigned(row.column);
    return rows.size() == size_t(lockColumnCount) && seen == (1U << unsigned(lockColumnCount)) - 1;
}

struct LockColumnSpec {
    LockColumn column;
    const char* id; ///< stable: `--columns`, `--sort` and saved layouts
    const char* alias; ///< another name that the user can type; may be null
    bool isNumber; ///< aligned to the right
};
[[nodiscard]] const LockColumnSpec& lockColumnSpec(LockColumn column);
/// Accepts an id or an alias, in any case.
[[nodiscard]] std::optional<LockColumn> lockColumnByName(QStringView name);
[[nodiscard]] QStringList lockColumnNames(); ///< the ids, and then the aliases

/// How a front end writes cell values.
struct LockCellStyle {
    int longestKey = 0; ///< characters
    int longestHolder = 0; ///< characters, also of tokens
    QString (*duration)(Milliseconds) = nullptr;
    QString unknown {}; ///< replaces a value that is not known
    QString noTtl {};
    QString atLeast {}; ///< prefix of an age that is a lower bound
    QString atMost {}; ///< prefix of an age that is an upper bound
    bool showsTokenAsOwner = false; ///< if the holder has no name
};
/// The value of one cell as escaped plain text. `node` is the name of the server that stores the lock.
[[nodiscard]] QString lockCell(
    const LockRecord& lock, LockColumn column, const LockCellStyle& style, SteadyTime now, const QString& node);

struct LockSort {
    LockColumn column = LockColumn::Remaining;
    Qt::SortOrder order = Qt::AscendingOrder;

    friend bool operator==(const LockSort&, const LockSort&) = default;
};

} // namespace lockscope
