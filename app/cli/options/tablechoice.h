// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/options/option.h"
#include "table/lockcolumn.h"
#include "table/lockfilter.h"

#include <vector>

namespace lockscope {
struct WatchOptions;
}

namespace lockscope::cli {

/// Which locks a list shows, in which order, and what of them. `held>10m`, `remaining` and `owner` mean what they mean
/// in the window.
struct TableChoice {
    std::optional<LockFilter> filter; ///< none: all
    QString typedFilter; ///< the same, to be typed on
    std::optional<LockSort> sort; ///< none: the list's own order
    std::vector<LockColumn> columns; ///< none: the list's own

    [[nodiscard]] bool accepts(const LockRecord& lock, SteadyTime now) const
    {
        return !filter || filter->accepts(lock, now);
    }
};

/// Limits the scan to the keys that `filter` can accept, unless the operator has named the keys.
void narrowScan(WatchOptions& watch, const LockFilter& filter);

/// `--filter TEXT`; an empty one is refused, for it would mean all.
[[nodiscard]] Option filterOption(std::optional<LockFilter>& filter, QString& typedFilter);
/// `--filter`, `--sort` and `--columns`.
[[nodiscard]] std::vector<Option> tableOptions(TableChoice& choice);

} // namespace lockscope::cli
