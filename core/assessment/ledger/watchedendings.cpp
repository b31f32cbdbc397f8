// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/ledger/watchedendings.h"

#include "assessment/ledger/secrettokenid.h"
#include "assessment/thresholds.h"
#include "locks/holdend.h"

#include <algorithm>

namespace lockscope {

void WatchedEndings::take(const std::vector<LockEvent>& events)
{
    constexpr qsizetype mostEndings = 50'000;
    for (const LockEvent& event : events) {
        // A busy server ends thousands of brief holds each second, and no verdict rests on one of them.
        const bool isBrief = event.hold.isStartKnown && Milliseconds(event.hold.heldMs) < threshold::slack;
        if (!holdEndOf(event) || isBrief)
            continue;

        const auto isOld
            = [&event](qint64 ms) { return Milliseconds(std::abs(event.atMs - ms)) > threshold::slowestRetry; };
        if (isOld(m_prunedMs)) {
            m_endings.removeIf([&isOld](const auto& ending) { return isOld(ending.value().atMs); });
            m_prunedMs = event.atMs;
        }

        Ending ending { .atMs = event.holdEndMs(), .isHandover = event.kind == LockEventKind::HolderChanged };
        if (ending.isHandover ? event.hasPreviousToken : event.hasToken)
            ending.tokenId = traceTokenId(ending.isHandover ? event.previousToken : event.token);
        if (m_endings.size() < mostEndings)
            m_endings.insert({ event.database, event.key }, ending);
    }
}

bool WatchedEndings::hasEnded(const TracedLock& lock, qint64 traceEndMs) const
{
    // The clocks of the trace and the watch differ a little. An ending near the start of the hold is that of its
    // predecessor, and the trace has seen for itself what ended well before its report.
    const qint64 earliestMs = std::clamp<qint64>(traceEndMs - lock.observedMs + threshold::slack.count(),
        traceEndMs - threshold::currentEvidence.count(), traceEndMs);

    const auto endsHold = [&](const Ending& ending) {
        const bool isOfHolder
            = !ending.tokenId || lock.tokenIds.contains(*ending.tokenId) || lock.tokenIds.contains(secretTokenId);
        return ending.atMs >= earliestMs && isOfHolder && (!ending.isHandover || lock.tokenIds.size() <= 1);
    };
    const auto [first, last] = m_endings.equal_range({ lock.database, lock.key });
    return std::any_of(first, last, endsHold);
}

void WatchedEndings::endHoldsOf(TraceReport& trace) const
{
    const auto isOver = [this, endMs = trace.startedMs + trace.durationMs](const TracedLock& lock) {
        return lock.state == TracedLock::State::Held && hasEnded(lock, endMs);
    };
    trace.stalledKeys.removeIf(isOver);
    trace.otherFields.removeIf(isOver);

    for (qsizetype i = 0; i < trace.locks.size(); ++i) {
        if (!isOver(trace.locks.at(i)))
            continue;

        TracedLock& lock = trace.locks[i];
        lock.state = TracedLock::State::Unknown;
        lock.waiters.clear();
        lock.waiterCount = lock.waitingCount = lock.queued = -1;
        trace.findings.removeIf([&lock](const TraceFinding& finding) {
            return finding.kind == TraceFinding::Kind::Deadlock && finding.names(lock.database, lock.key);
        });
    }
}

} // namespace lockscope
