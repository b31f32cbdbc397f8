// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/tracedevidence.h"
#include "operations/model/lockoperation.h"
#include "reports/facts/factsheet.h"

// Builds the fact sheet of a key from whatever has observed it. Pure functions, for any thread.

namespace lockscope {

class KeyJournal;

/// Each pointer may be null, and must be valid only during factSheetOf().
struct FactSources {
    QByteArray key {};
    qint32 database = 0;
    EvidenceMoment now {};
    const LockRecord* lock = nullptr; ///< the current hold, with its evidence
    const LockInspection* reading = nullptr; ///< ignored if it found another hold than `lock`
    bool isReadingSizeOnly = false; ///< `reading` has only the type, the size and the TTL
    const HolderEvidence* connections = nullptr; ///< read together with `reading`
    const TraceReport* trace = nullptr; ///< running or ended
    const KeyJournal* journal = nullptr;
};

[[nodiscard]] FactSheet factSheetOf(const FactSources& sources);
/// The sources that one read for `show` or for a release provides. They point into `impact`.
[[nodiscard]] FactSources factSourcesOf(const ReleaseImpact& impact);

} // namespace lockscope
