// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "deployment/memory/memoryfollower.h"
#include "deployment/traceflow.h"
#include "reports/facts/evictions.h"
#include "reports/facts/keyjournal.h"
#include "trends/activitylog.h"

namespace lockscope {

class ProblemKeeper;

/// The view of a deployment's problem log, for the window and the terminal UI. Use it from the deployment's thread.
class ProblemWatch final : public QObject {
    Q_OBJECT
public:
    /// `trace` belongs to the same deployment and outlives this object.
    explicit ProblemWatch(TraceFlow& trace, QObject* parent = nullptr);

    /// Starts over with the deployment that the trace has now, which may be null.
    void followDeployment();
    /// Every delta that the views show, in order. Cheap. The log gets its own deltas from the deployment.
    void take(const LockDelta& delta);
    /// Prepares a trace of all locks that ends early only after a warning, once more observation would not change a
    /// verdict. The operator consents through TraceFlow::start(), as for any trace.
    void diagnose(const QList<qint32>& databases);

    [[nodiscard]] const ProblemReport& diagnosis() const { return m_diagnosis; }
    /// As endedProblemOf(), for a finding of the running or latest trace.
    [[nodiscard]] std::optional<Problem> endOf(const TraceFinding& finding) const;
    [[nodiscard]] const LockAccount& account() const { return m_account; }
    /// As ProblemKeeper::takeActivities(), for the one LockTrends of the view.
    [[nodiscard]] GroupActivities takeActivities() const;
    [[nodiscard]] const KeyJournal& journal() const { return m_journal; }
    /// During the running or latest diagnosis.
    [[nodiscard]] const Evictions& evictions() const { return m_diagnosedEvictions; }
    /// The running or latest trace, unless it covers only one key; else null.
    [[nodiscard]] const TraceReport* traceOfAllLocks() const;
    [[nodiscard]] const QString& recording() const { return m_recording; } ///< as Recall::recording; may be empty
    /// From diagnose() until its trace has ended or was declined.
    [[nodiscard]] bool isDiagnosing() const { return m_previousDuration.has_value(); }

Q_SIGNALS:
    /// diagnosis(), endOf(), evictions() or isDiagnosing() has changed. While there are problems or leads, this is
    /// emitted once a second, or up to every three seconds if thousands of locks may have a problem.
    void changed();

private:
    [[nodiscard]] ProblemKeeper* problemLog() const;
    [[nodiscard]] qint64 earliestBreakMs() const;
    [[nodiscard]] bool noteBrokenDeadlocks(const LockDelta& delta);
    void updateNow(Milliseconds longestWait);
    void showPublished();
    void show(ProblemReport diagnosis);
    void onTraceChanged();
    void onReport();
    void finishIfUnused();

    TraceFlow& m_trace;
    QMetaObject::Connection m_publications;
    KeyJournal m_journal;
    QHash<LockPlace, qint64> m_deadlockBreaks; // when the holds of the trace's deadlocks ended, by the wall clock
    Evictions m_evictions; // since the latest diagnosis began
    Evictions m_diagnosedEvictions;
    SteadyTime m_countsEvictionsUntil {};
    MemoryFollower m_memory;
    QString m_recording;
    ProblemReport m_diagnosis;
    LockAccount m_account;
    bool m_mayBeUnused = false; // the server, by the latest status
    bool m_wasUseChecked = false; // in this diagnosis
    bool m_wasScanned = false;
    std::optional<Milliseconds> m_previousDuration; // of ordinary traces, while a diagnosis runs
};

} // namespace lockscope
