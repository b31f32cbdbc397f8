// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/text/cellwidth.h"
#include "families/model/lockfamily.h"
#include "locks/changes/lockdelta.h"
#include "locks/status/coverage.h"
#include "table/lockcolumn.h"

#include <vector>

namespace lockscope::cli {

// Locks as text for people: the columns of LockColumn, everything foreign escaped.

/// A terminal gets the window's names, and a pipe those that scripts rely on.
[[nodiscard]] QString columnTitle(LockColumn column, bool isOnTerminal);
[[nodiscard]] LockCellStyle textCellStyle();
[[nodiscard]] QString columnText(
    const LockRecord& record, LockColumn column, const WatchStatus& status, SteadyTime now);
/// `host web-3, pid 2231`; empty without hints.
[[nodiscard]] QString ownerHintsText(const QList<OwnerHint>& hints);
/// Cut with an ellipsis or filled with blanks to exactly this many cells; `rightAligned` fills on the left.
[[nodiscard]] QString fitted(const QString& text, int cells, bool rightAligned = false);
/// How whole and how old the picture is, in one line. `more`: a blind spot that `status` does not imply.
[[nodiscard]] QString completenessText(
    const WatchStatus& status, qsizetype locks, const std::optional<BlindSpot>& more = {});
/// Where the passes run, where a replica is wanted, behind a dash; else empty.
[[nodiscard]] QString scanSourceText(const WatchStatus& status);
/// How many of several masters are there.
[[nodiscard]] QString nodesText(const WatchStatus& status);
/// Server, version, role and database in one line.
[[nodiscard]] QString serverText(const WatchStatus& status);

} // namespace lockscope::cli
