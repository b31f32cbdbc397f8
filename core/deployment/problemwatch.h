// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "deployment/memory/memoryfollower.h"
#include "deployment/traceflow.h"
#include "monitor/watchedproblems.h"
#include "reports/facts/keyjournal.h"

namespace lockscope {

/// Keeps the WatchedProblems of a deployment up to date, for the window and the terminal UI. Use it from the
/// deployment's thread.
class ProblemWatch final : public QObject {
    Q_OBJECT
public:
    /// `trace` belongs to the same deployment and outlives this object.
    explicit ProblemWatch(TraceFlow& trace, QObject* parent = nullptr);

    /// Every delta of the watch, in order. Cheap.
    void take(const LockDelta& delta);
    /// Forgets all locks, for another deployment.
    void clear();
    /// Prepares a trace of all locks that ends early only after a warning, once more observation would not change a
    /// verdict. The operator consents through TraceFlow::start(), as for any trace.
    void diagnose(const QList<qint32>& databases);

    [[nodiscard]] const ProblemReport& diagnosis() const { return m_diagnosis; }
    [[nodiscard]] const LockAccount& account() const { return m_problems.account(); }
    [[nodiscard]] const KeyJournal& journal() const { return m_journal; }
    /// The running or latest trace, unless it covers only one key; else null.
    [[nodiscard]] const TraceReport* traceOfAllLocks() const;
    [[nodiscard]] const QString& recording() const { return m_recording; } ///< as Recall::recording; may be empty
    /// From diagnose() until its trace has ended or was declined.
    [[nodiscard]] bool isDiagnosing() const { return m_previousDuration.has_value(); }

Q_SIGNALS:
    /// diagnosis() or isDiagnosing() has changed. While there are problems or leads, this is emitted once a second, or
    /// up to every three seconds if thousands of locks may have a problem.
    void changed();

private:
    void remember(const Recall& recall);
    void scheduleUpdate();
    void update();
    void updateNow();
    void show(ProblemReport diagnosis);
    [[nodiscard]] Milliseconds updateInterval() const;
    void onTraceChanged();
    void onReport();

    TraceFlow& m_trace;
    WatchedProblems m_problems;
    KeyJournal m_journal;
    MemoryFollower m_memory;
    QString m_recording;
    ProblemReport m_diagnosis;
    QTimer m_update;
    quint64 m_latestUpdate = 0; // the result of an earlier one is outdated
    bool m_isUpdating = false; // in the background
    std::optional<Milliseconds> m_previousDuration; // of ordinary traces, while a diagnosis runs
};

} // namespace lockscope
