// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QStringList>

#include <optional>

namespace lockscope {

struct LockRecord;

/// The columns of the window, `list` and the terminal UI. Each has one row in lockcolumn.cpp.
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
    Suspicion,
    Count ///< not a column
};
inline constexpr int lockColumnCount = int(LockColumn::Count);

/// How a front end writes cell values.
struct LockCellStyle {
    int longestKey = 0; ///< characters; 0: no limit
    int longestHolder = 0; ///< characters, also of tokens
    QString (*duration)(Milliseconds) = nullptr;
    QString unknown {}; ///< replaces a value that is not known
    QString noTtl {};
    QString atLeast {}; ///< prefix of a count that is a lower bound
    bool showsTokenAsOwner = false; ///< if the holder has no name
    bool namesRefusals = false; ///< instead of counting clients as waiters if all of them gave up at once
};

/// Everything that defines a column. A front end only chooses its default columns and decorates cells.
struct LockColumnSpec {
    struct Cell {
        const LockRecord& lock;
        const LockCellStyle& style;
        SteadyTime now;
        const QString& node;
    };
    /// In average characters.
    struct WindowWidth {
        int usual = 0;
        int least = 0; ///< in a narrow window
    };
    struct TerminalWidth {
        int cells = 0;
        int share = 0; ///< parts of the width that the other columns leave
    };

    LockColumn column {};
    const char* id = nullptr; ///< stable: `--columns`, `--sort` and saved layouts
    const char* alias = nullptr; ///< another name that the user can type; may be null
    const char* header = nullptr; ///< stable: piped tables. Untranslated, context lockscope::Cli
    const char* terminalHeader = nullptr; ///< replaces `header` on a terminal; may be null
    const char* title = nullptr; ///< in the window. Untranslated, context lockscope::LockColumns
    const char* tip = nullptr; ///< what the column shows and how it sorts; same context as `title`
    bool isNumber = false; ///< aligned to the right
    WindowWidth window {};
    TerminalWidth terminal {};
    QString (*value)(const Cell&) = nullptr;
    // The ascending sort order. A column has exactly one of the two, and neither depends on the time.
    quint64 (*rank)(const LockRecord&) = nullptr;
    QByteArray (*sortText)(const LockRecord&) = nullptr;
    quint64 rankTolerance = 0; ///< a row keeps its place while new evidence changes its rank by no more than this
};
[[nodiscard]] const LockColumnSpec& lockColumnSpec(LockColumn column);
/// Accepts an id or an alias, in any case.
[[nodiscard]] std::optional<LockColumn> lockColumnByName(QStringView name);
[[nodiscard]] QStringList lockColumnNames(); ///< the ids in the order of the columns, and then the aliases

/// The value of one cell as escaped plain text. `node` is the name of the server that stores the lock.
[[nodiscard]] QString lockCell(
    const LockRecord& lock, LockColumn column, const LockCellStyle& style, SteadyTime now, const QString& node);

/// The rank of a state has the severity in its highest bits. It leaves two bits from this one on for a Prominence.
inline constexpr int stateProminenceBit = 55;

struct LockSort {
    LockColumn column = LockColumn::Remaining;
    Qt::SortOrder order = Qt::AscendingOrder;

    friend bool operator==(const LockSort&, const LockSort&) = default;
};

/// What is wrong first, then what is held longest: a row moves only when a lock begins, ends or goes wrong.
inline constexpr LockSort usualLockSort { LockColumn::State, Qt::DescendingOrder };

} // namespace lockscope
