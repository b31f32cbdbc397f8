// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/lockrequest.h"

// Finds the holds of a subject in the lock list. Each function may read every row. GUI thread.
namespace lockscope {

class LockTableModel;

/// The listed locks of the subject in its order, including those that the table's filter hides.
[[nodiscard]] QList<LockRecord> locksOfSubject(const LockTableModel& model, const LockSubject& subject);
/// Adds the holds that a trace knows only by their token IDs, and removes those that are no longer listed. Returns
/// false if a holder has changed.
[[nodiscard]] bool findTracedHolds(const LockTableModel& model, LockSubject& subject);
/// Adds the holds that a recording knows only by their fingerprints.
void findRecordedHolds(const LockTableModel& model, LockSubject& subject);

} // namespace lockscope
