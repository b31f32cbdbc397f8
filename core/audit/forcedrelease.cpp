// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/forcedrelease.h"

namespace lockscope {

bool isForcedReleaseOf(const AuditEntry& entry, const EndedHold& hold, UnfinishedIntent unfinished)
{
    constexpr qint64 toleranceMs = 5000; // another host's clock may have written the log
    constexpr qint64 longestReleaseMs = 60'000; // a bulk release logs its intents ahead
    const bool isRunning = entry.outcome.isEmpty() && unfinished == UnfinishedIntent::Counts;
    if (entry.action != QLatin1StringView(auditaction::forceRelease) || entry.database != hold.database
        || (!isRunning && entry.outcome != QLatin1StringView("released")))
        return false;
    const QString& fingerprint = entry.outcomeFingerprint.isEmpty() ? entry.tokenFingerprint : entry.outcomeFingerprint;
    const qint64 doneMs = isRunning ? entry.atMs + longestReleaseMs : std::max(entry.atMs, entry.outcomeAtMs);
    const qint64 begunMs = entry.atMs - (unfinished == UnfinishedIntent::Counts ? 0 : toleranceMs);
    return (hold.fingerprint.isEmpty() || fingerprint.isEmpty() || fingerprint == hold.fingerprint)
        && hold.endedMs >= begunMs && hold.endedMs <= doneMs + toleranceMs;
}

} // namespace lockscope
