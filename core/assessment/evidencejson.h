// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/evidenceledger.h"
#include "base/result.h"

#include <functional>

// The stored form of an EvidenceLedger (docs/reference/files.md). Times are stored on the wall clock and converted
// through `now`.

namespace lockscope {

inline constexpr int evidenceFileVersion = 1;

/// Omits entries that are older than a week, and the oldest ones beyond EvidenceLedger::mostEntries.
/// Writes the text in small pieces, because that of a full ledger takes more than 10 MB.
void writeEvidenceJson(
    const LedgerEntries& entries, const EvidenceMoment& now, const std::function<void(const QByteArray&)>& write);
/// Errors: NotSupported for a later version, Unreadable for anything else that is not such a document.
[[nodiscard]] Result<LedgerEntries> evidenceFromJson(const QByteArray& text, const EvidenceMoment& now);

} // namespace lockscope
