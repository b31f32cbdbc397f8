// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertjudge.h"
#include "assessment/evidenceledger.h"
#include "problems/observationperiod.h"
#include "problems/watchedproblems.h"
#include "reports/diagnosis/observedstory.h"
#include "reports/facts/keyjournal.h"
#include "reports/lockmeter.h"
#include "support/replay/modelrecording.h"
#include "support/replay/modelworkload.h"
#include "trace/analysis/traceanalysis.h"
#include "watch/holds/holdhistory.h"

namespace lockscope::replay {

/// One Lockscope process that observes a scenario on a virtual clock, with every consumer of verdicts attached. All
/// decisions are made by the product's own classes.
class Replay {
public:
    /// Starts at the workload's current time. `stored` is the evidence file of an earlier process, or empty.
    Replay(ModelWorkload& workload, bool isTraced, const QByteArray& stored = {});
    /// A process that reads `files` when a diagnosis or the window starts, and adds to them as the product does.
    Replay(ModelWorkload& workload, bool isTraced, std::shared_ptr<ModelFiles> files);

    /// Keeps the problems as the window does. Call it before anything is observed.
    void openWindow();
    /// Calls `observer` with each report of the window from now on.
    void followWindow(std::function<void(const ProblemReport&)> observer) { m_windowObserver = std::move(observer); }
    /// Calls `observer` with each delta before anything else gets it. It may change the status.
    void followDeltas(std::function<void(LockDelta&)> observer) { m_deltaObserver = std::move(observer); }
    /// Writes what this process sees from now on, as `record` does.
    void record();
    /// The next diagnosis uses the recording and the hold times of `recorder`, which has run until now and outlives it.
    void remember(Replay& recorder) { m_recorder = &recorder; }
    /// Gives the diagnosis an argument. Call it before diagnose().
    void ask(const LockQuery& query) { m_scope.query = query; }
    /// Of the latest diagnosis with an argument.
    [[nodiscard]] const std::optional<QueryAnswer>& answer() const { return m_answer; }
    /// The fact sheets of `report`, which diagnose() has just returned.
    [[nodiscard]] QList<FactSheet> facts(const ProblemReport& report) const;
    /// Observes until the diagnosis is settled, as the CLI does, but for at least `shortest`.
    [[nodiscard]] ProblemReport diagnose(Milliseconds shortest = Milliseconds(0));
    /// The next diagnosis calls `observer` once a second, as a terminal shows what it knows so far.
    void followDiagnosis(std::function<void(const ObservationPeriod&)> observer) { m_observer = std::move(observer); }
    /// The final report of the latest trace; null without one.
    [[nodiscard]] const TraceReport* trace() const { return m_latestTrace ? &*m_latestTrace : nullptr; }
    /// The keys whose found and acquired holds have differed from their ended, retracted and open ones.
    [[nodiscard]] const QByteArrayList& unbalancedKeys() const { return m_unbalancedKeys; }
    /// Continues without a trace, as a recorder does.
    void watchFor(Milliseconds time);
    /// Continues with a trace, as the window's Diagnose button does.
    void traceFor(Milliseconds time);
    /// The same, but it ends as soon as `isOver` accepts a live report.
    void traceUntil(Milliseconds limit, const std::function<bool(const TraceReport&)>& isOver);
    /// The locks as `list` prints them right after its scan. Call it before anything is observed.
    [[nodiscard]] std::vector<SharedLock> list();
    /// The lock as `show` prints it; null if the key is free.
    [[nodiscard]] SharedLock show(const QByteArray& key);
    /// Lets only the clock of the alert rules run on, as after the end of a capture. The replay cannot continue.
    void waitForAlerts(Milliseconds time);

    /// As of the latest second; requires openWindow().
    [[nodiscard]] const ProblemReport& window() const { return m_windowReport; }
    [[nodiscard]] const LockAccount& account() const { return m_log.account(); }
    /// The stored incidents; none without record().
    [[nodiscard]] QList<RecordedIncident> incidents();
    [[nodiscard]] const LockMirror& table() const { return m_judge.locks(); }
    [[nodiscard]] QByteArray metrics()
    {
        return m_meter.text(MetricsForm::Prometheus, { .recorder = {}, .problems = m_problems });
    }
    /// The first message of each alert that has fired.
    [[nodiscard]] const QList<Notice>& alerts() const { return m_alerts; }
    /// Every message that hooks would have received.
    [[nodiscard]] const QList<Notice>& messages() const { return m_messages; }
    /// The latest report from which the alert rules have selected. Call diagnose() or watchFor() first.
    [[nodiscard]] const ProblemReport& problems() const { return *m_problems; }
    [[nodiscard]] QByteArray evidenceFile() const;

private:
    void step();
    void startTrace();
    void readForTrace();
    void reportTrace(bool isFinal);
    void publish();
    void recallForWindow();
    void noteMessages(const QList<Notice>& messages);

    ModelWorkload& m_workload;
    ModelServer& m_server;
    const qint64 m_startMs;
    const std::shared_ptr<HoldHistory> m_holds = std::make_shared<HoldHistory>();
    ModelWatch m_watch;
    std::shared_ptr<ModelFiles> m_files;
    WatchedProblems m_log { m_server }; // of the window, the incidents and the alert rules
    std::optional<ModelRecording> m_recording;
    ProblemReport m_windowReport;
    std::optional<TraceReport> m_latestTrace;
    QByteArrayList m_unbalancedKeys;
    Replay* m_recorder = nullptr;
    EvidenceLedger m_ledger;
    std::optional<ObservationPeriod> m_period;
    std::function<void(const ObservationPeriod&)> m_observer;
    std::function<void(const ProblemReport&)> m_windowObserver;
    std::function<void(LockDelta&)> m_deltaObserver;
    std::optional<QueryAnswer> m_answer;
    ObservedStory m_story;
    KeyJournal m_journal;
    TraceScope m_scope;
    std::optional<TraceAnalysis> m_analysis;
    NodeTrace* m_trace = nullptr; // while MONITOR runs
    std::shared_ptr<const ProblemReport> m_problems;
    AlertJudge m_judge;
    LockMeter m_meter;
    QList<Notice> m_alerts;
    QList<Notice> m_messages;
    bool m_isTraced;
    bool m_hasWindow = false;
};

} // namespace lockscope::replay
