// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/output/terminalstyle.h"
#include "operations/release/releasereview.h"
#include "reports/countertext.h"

// What stands above the questions of force-release. The full preview is planText().

namespace lockscope::cli {

/// One lock in at most ten lines of 80 cells, or a batch by holder, followed by the warnings and counters. At least one
/// lock of the review would be sent.
[[nodiscard]] QByteArray previewText(
    const ReleaseReview& review, const CounterNote& counters, const TerminalStyle& style);
/// What has happened to these locks of ReleaseReview::unconfirmedWrites(), and what a further "yes" would cover.
/// `coversSelection`: an earlier further question was answered, so this answer covers all selected locks.
[[nodiscard]] QByteArray changedHoldsText(
    const ReleaseReview& review, const QList<qsizetype>& indexes, bool coversSelection, const TerminalStyle& style);

} // namespace lockscope::cli
