// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/lockgrouper.h"
#include "table/lockrows.h"

namespace lockscope {

/// Gives the locks of a list the rows that BatchHolders gives them in the release dialog.
struct HolderCensus {
    /// As many as one selection can have. Of more locks, those that may have a problem are assessed first.
    static constexpr qsizetype mostLocks = 10'000;

    std::shared_ptr<const LockRows> rows;
    std::shared_ptr<const HolderRows> result {};
};

/// For any thread, while the owner of the rows continues to write them. The locks must be those of the present.
void assessHolders(HolderCensus& census);

} // namespace lockscope
