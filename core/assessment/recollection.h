// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/results/lead.h"
#include "locks/lockrecord.h"
#include "locks/status/coverage.h"

namespace lockscope {

enum class MemorySource : quint8 {
    Evidence, ///< stored by earlier commands
    Recording, ///< of `record` or the window on this computer
    Recorder, ///< a shared recorder
};

/// What memory saw of one lock group before the observation began. A value. Times are ms of the local wall clock, and
/// 0 means never.
struct RememberedGroup {
    static constexpr qsizetype mostKeys = 10;

    qint32 database = 0;
    QByteArray pattern {}; ///< groupPatternOf() its keys
    FamilyId family = FamilyId::None;
    QList<QByteArray> keys {}; ///< the latest first
    QList<QByteArray> expiredKeys {}; ///< of the holds that expired, the latest first
    qint64 acquisitions = 0;
    qint64 releases = 0;
    qint64 expiries = 0;
    qint64 longestReleasedMs = -1; ///< a duration; -1 without a release
    qint64 longestWatchedMs = 0; ///< of the released holds, without any time before the recording began or resumed
    qint64 lastAcquiredMs = 0;
    qint64 lastReleasedMs = 0;
    qint64 lastExpiredMs = 0;
    qint64 periodMs = 0; ///< the usual time between acquisitions; 0 unless they were regular
    qint64 watchedUntilMs = 0; ///< memory would have seen every acquisition from the last one until then
};

/// A lead of an earlier diagnosis. A value.
struct RememberedLead {
    qint32 database = 0;
    QList<QByteArray> keys {}; ///< of one group; at least one
    Lead lead {};

    [[nodiscard]] qint64 lastMs() const { return lead.lastMs > 0 ? lead.lastMs : lead.diagnosedMs; } ///< wall clock
};

/// What is already known about a deployment, whatever the source. An immutable value, for any thread.
struct Recollection {
    QList<MemorySource> sources {};
    qint64 sinceMs = 0; ///< the start of the period that was recalled; local wall clock
    QList<RememberedGroup> groups {};
    QList<BlindSpot> gaps {}; ///< sources that are damaged, full or behind
    QList<RememberedLead> leads {}; ///< at most one for each group
};

} // namespace lockscope
