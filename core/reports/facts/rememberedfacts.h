// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "locks/status/serverlineage.h"
#include "recording/lockhistory.h"
#include "reports/facts/factsheet.h"

// What recordings and incidents know of one key, for a command that does not watch the key itself. Any thread.

namespace lockscope {

/// A value without tokens. The names of the clients are ready for display.
struct RememberedFacts {
    QList<HoldEndFacts> lastHolds {}; ///< as FactSheet::lastHolds
    QStringList holders {}; ///< of holds that have ended
    QStringList waiters {}; ///< during incidents
};

/// The holds of one key since `sinceMs` (wall clock), without those on other servers than `lineage`. Force-releases are
/// recognized from `audited` and from the announcements beside the recording. Empty without a recording. Blocks while
/// it reads.
[[nodiscard]] LockHistory recordedHistoryOf(const QString& recording, const LockPlace& place, qint64 sinceMs,
    const ServerLineage& lineage, const QList<AuditEntry>& audited = {});

/// As recordedHistoryOf(), but reads only as much as rememberedFactsOf() needs.
[[nodiscard]] LockHistory lastRecordedHoldsOf(
    const QString& recording, const LockPlace& place, qint64 sinceMs, const ServerLineage& lineage);

/// `present` describes the key now, `history` is from lastRecordedHoldsOf(), and `problems` are those of a Recall.
[[nodiscard]] RememberedFacts rememberedFactsOf(
    const FactSheet& present, const LockHistory& history, const std::vector<Problem>& problems);
/// `earlier holders: export-1, export-2; waiters during incidents: export-3`. Translated; empty if no client is known.
[[nodiscard]] QString rememberedClientsText(const RememberedFacts& facts);

} // namespace lockscope
