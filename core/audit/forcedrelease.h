// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditentry.h"

namespace lockscope {

/// A hold that has ended, on the key of the entry that it is compared with.
struct EndedHold {
    qint32 database = 0;
    QString fingerprint; ///< tokenFingerprint() of its token; empty: unknown
    qint64 endedMs = 0; ///< wall clock
};

/// Whether an intent without an outcome is evidence. It is while the release may still be in progress.
enum class UnfinishedIntent : quint8 { Ignored, Counts };

/// Whether this audit entry is the force-release that ended the hold.
[[nodiscard]] bool isForcedReleaseOf(const AuditEntry& entry, const EndedHold& hold, UnfinishedIntent unfinished);

} // namespace lockscope
