// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/lockcard.h"
#include "reports/diagnosis/problemlist.h"

// An entry of the problem list as a row and as a card. Translated plain text; pure functions, for any thread.
namespace lockscope {

/// A value. It names no client.
struct IncidentRow {
    QString verdict {};
    CardTone tone = CardTone::Muted; ///< Muted unless the entry is ongoing
    QString locks {};
    QString duration {}; ///< empty if it is unknown
    QString state {}; ///< `Ongoing`, `Ended: expired`; empty for a lead
    QString alertState {}; ///< `alert firing`, `silenced`; may be empty
    bool isOngoing = false;
};

/// `entry` is from the list of `report`. `nowMs` is by the wall clock.
[[nodiscard]] IncidentRow incidentRow(const ProblemListEntry& entry, const ProblemReport& report, qint64 nowMs);
/// The card has the verdict of the row. An incident whose holds are gone has the facts that were stored, and no step
/// that could release a later hold. `context.report` must be set.
[[nodiscard]] LockCard incidentCard(const ProblemListEntry& entry, const CardContext& context, qint64 nowMs);

/// The wait cycle of a stored deadlock. It follows from the holds only if two known clients form it; else it is empty.
[[nodiscard]] QList<DeadlockStep> storedCycleOf(const RecordedIncident& incident);

} // namespace lockscope
