// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/output/texttable.h"
#include "locks/changes/lockdelta.h"
#include "table/lockcolumn.h"

#include <vector>

namespace lockscope::cli {

/// Writes the locks of a snapshot as text, in the snapshot's order. The snapshot outlives this object.
class LockListing {
public:
    LockListing(const LockSnapshot& snapshot, const TerminalStyle& style, TextTable::Writer write);

    /// The locks, then the possible locks. `chosen`: empty for the default columns, of which a narrow terminal may hide
    /// some.
    void writeTable(const std::vector<LockColumn>& chosen) const;
    /// For programs: nothing is shortened, and columns are separated by tabs.
    void writeTabbed(const std::vector<LockColumn>& columns, bool withTitles) const;
    /// Each lock on a line, with the evidence below it. Without a width, keys and tokens are whole.
    void writeSuspects(bool withTitles) const;

private:
    [[nodiscard]] TextTable table(const std::vector<LockColumn>& columns, bool mayHide) const;
    [[nodiscard]] TextTable::Row row(const LockRecord& lock, const std::vector<LockColumn>& columns) const;
    void writePossible() const;

    const LockSnapshot& m_snapshot;
    TerminalStyle m_style;
    TextTable::Writer m_write;
};

} // namespace lockscope::cli
