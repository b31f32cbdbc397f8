// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockdelta.h"
#include "locks/tracereport.h"
#include "locks/tracerequest.h"

namespace lockscope {

struct LockInspection;

/// What a trace found about the current hold of one lock. A value.
struct LockTrace {
    TracedLock lock; ///< lists only the holders whose tokens still hold the lock
    QList<TraceFinding> problems; ///< the warnings and critical findings that name the key
    qint64 observedUntilMs = 0; ///< wall clock
    bool isFinal = false; ///< false while the trace is running
    bool seesWaiters = true; ///< false if MONITOR did not run
};

/// The newest trace result of each held lock. A result applies while a token that the trace saw holds the lock. A
/// value; copies are cheap.
class LockTraces {
public:
    /// Replaces the results of the locks in the report. A holder that an earlier trace identified remains if its token
    /// still holds the lock and this report knows less about it.
    void add(const TraceReport& report);
    /// Drops the results of holds that have ended, also if the next holder uses the same token. Returns whether
    /// anything was dropped.
    bool dropEnded(const LockDelta& delta);
    void applyNames(const HostNames& names);

    [[nodiscard]] bool isEmpty() const { return m_entries.isEmpty(); }
    [[nodiscard]] bool hasWaiters() const;
    [[nodiscard]] std::optional<LockTrace> find(const LockRecord& record) const;
    [[nodiscard]] std::optional<LockTrace> find(const LockInspection& inspection) const;
    /// The record with the traced holder and waiter count, for display only; empty if no result applies.
    [[nodiscard]] std::optional<LockRecord> annotated(const LockRecord& record) const;

private:
    struct Entry {
        LockTrace trace;
        SteadyTime addedAt;
        QList<TracedHolder> earlierHolders; // from the traces before this one
    };
    using Place = std::pair<qint32, QByteArray>;
    [[nodiscard]] std::optional<LockTrace> match(
        const Place& place, const QByteArray& token, const std::vector<LockHolder>& holders) const;

    QHash<Place, Entry> m_entries;
};

/// Sets the host of every client in the report. The evidence texts remain unchanged.
void applyHostNames(TraceReport& report, const HostNames& names);

// Translated plain text. `nowMs` is the wall clock.

/// `10.0.3.7:51234 (worker-3) renewed this lock 2 s ago (observed).` for each of the first holders, or a sentence
/// saying that the holder was not identified.
[[nodiscard]] QStringList tracedHolderSentences(const LockTrace& trace, qint64 nowMs);
/// The waiters, the problems and the age of the trace, one line each.
[[nodiscard]] QStringList tracedContextLines(const LockTrace& trace, qint64 nowMs);

} // namespace lockscope
