// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditentry.h"
#include "common/style/theme.h"
#include "operations/model/restorerequest.h"
#include "reports/auditwords.h"

namespace lockscope {

// What the audit page says of acts and outcomes, in words for people.

/// Empty: that no outcome was written.
[[nodiscard]] Tone auditOutcomeTone(const QString& outcome);
[[nodiscard]] QString restoreOutcomeText(const RestoreResult& result);
/// How many entries a folded batch has; 1 for any other entry.
[[nodiscard]] qint64 auditEntryCount(const AuditEntry& entry);
/// The key, and for a folded batch how many more entries it has.
[[nodiscard]] QString auditKeysText(const AuditEntry& entry, int longestKey);
/// The outcome, or the counts of a folded batch's outcomes.
[[nodiscard]] QString auditOutcomesText(const AuditEntry& entry);
/// Why the entry cannot be put back; empty where it may be tried.
[[nodiscard]] QString whyNoRestore(const AuditEntry& entry);
/// The reason that an undo starts with, from the reason for the action.
[[nodiscard]] QString undoReason(const QString& reason);

} // namespace lockscope
