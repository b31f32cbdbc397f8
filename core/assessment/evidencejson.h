// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/evidenceledger.h"
#include "base/result.h"

// The stored form of an EvidenceLedger (docs/files.md). Times are stored on the wall clock and converted through `now`.

namespace lockscope {

inline constexpr int evidenceFileVersion = 1;

/// Omits entries that are older than a week, and the oldest ones beyond EvidenceLedger::mostEntries.
[[nodiscard]] QByteArray evidenceToJson(const LedgerEntries& entries, const EvidenceMoment& now);
/// Errors: NotSupported for a later version, Unreadable for anything else that is not such a document.
[[nodiscard]] Result<LedgerEntries> evidenceFromJson(const QByteArray& text, const EvidenceMoment& now);

} // namespace lockscope
