// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/otherservers.h"
#include "lab/programs/programevidence.h"
#include "lab/programs/programpace.h"
#include "lab/programs/programprocess.h"
#include "lab/programs/programsandbox.h"
#include "lab/programs/programsecrets.h"
#include "lab/programs/workpattern.h"
#include "lab/programs/workwatch.h"

#include <algorithm>

namespace lockscope {

/// The limits of one test, as in `programlimits`. A value.
struct ProgramBudget {
    int runs = programlimits::runs;
    int keys = programlimits::keys;
    int serverMiB = programlimits::serverMiB;
    int recordedMiB = programlimits::recordedMiB;
    Milliseconds connection = programlimits::connection;
    Milliseconds firstRun = programlimits::firstRun;
    Milliseconds test = programlimits::test;
    Milliseconds overtime = programlimits::overtime;
    Milliseconds takeover = std::chrono::minutes(2); ///< for a run that waits for a crashed run's lock
};

/// What the runs of one test share. The references outlive every run.
struct ProgramContext {
    const ProgramConfig& config;
    const ProgramBudget& budget;
    Trial& trial;
    ProgramSandbox& sandbox;
    ProgramSecrets& secrets;
    OtherServers& otherServers;
    const ProgramTrace& first; ///< the undisturbed runs
    const ProgramTrace& second;
    std::function<void()> onRunStarted {};
    ProgramPlan plan {}; ///< of an undisturbed run
    ProgramKeys createdKeys {}; ///< the possible locks of the first run
    QSet<ProgramKey> placedKeys {}; ///< written for the other holder since the last reset
    bool startsEmpty = false; ///< the program takes its locks only on an empty server
    bool hasEarlyQuorum = false; ///< other servers let the work start before the private server has replied
    QHash<ProgramKey, ProgramTrace> daemonRuns {}; ///< see KeyDaemonRun
    QHash<ProgramKey, ProgramWrites> sentWrites {}; ///< by any run
    QHash<ProgramKey, ProgramWrites> scheduledWrites {}; ///< those that have met another holder, or have a position
    ProgramKeys keysChangedUnnamed {}; ///< in any run, by a command that does not have them among its keys
    QSet<ProgramKey> undecidedKeys {}; ///< a run has outlasted its WorkWatch, so further runs get no such patience
    std::shared_ptr<ProgramScripts> scripts = std::make_shared<ProgramScripts>();
    int runs = 0;
};

/// Whether the key patterns of `config` allow a test of the key.
[[nodiscard]] bool isSelectedProgramKey(const ProgramConfig& config, const ProgramKey& key);

/// False for a key of a queue library, unless a pattern of `config` names it. A leading wildcard alone names nothing.
[[nodiscard]] bool isProgramsOwnKey(const ProgramConfig& config, const ProgramKey& key);

/// One run of a program behind its own proxy. The schedule passes or fails its steps one at a time, so every change of
/// a key belongs to one step. One thread.
class ProgramRun {
public:
    using StepTest = std::function<bool(const ProgramStep&)>;

    ProgramRun(ProgramContext& context, ProgramPlan plan);

    /// Frees every possible lock, so that no earlier experiment affects the run, and starts the program.
    Task<> start();
    /// Waits for a step, unless one is waiting; the first call implies start(). Returns false once the run has exited,
    /// or was killed at one of its limits. Ends the trial if the test has used all of its runs, or if the pattern of
    /// the work is too slow.
    Task<bool> next();
    /// The step that next() has announced.
    [[nodiscard]] const ProgramStep& step() const { return m_step; }
    /// Sends the step to the server, also after kill().
    Task<> pass();
    void fail(StepProxy::Failure failure);

    /// Passes the steps before the first one that `isDue`. Returns whether the run got that far.
    Task<bool> runUpTo(StepTest isDue);
    /// Passes the remaining steps, and kills the run after one that `isLast`. Returns whether there was one.
    Task<bool> finish(StepTest isLast = {});
    /// Also closes the run's connections, except that of a step which has yet to be passed.
    void kill();
    /// Accepts no further connection, so that another run can use a fixed port. The open connections stay.
    void leavePort() { m_proxy.stopListening(); }
    /// Brings the end of the run forward.
    void endBy(SteadyTime time) { m_latestEnd = time; }
    /// Postpones the end of the run, unless endBy() forbids that. Replaces the time of an earlier call.
    void continueUntil(SteadyTime time) { m_earliestEnd = time; }
    /// At its end, the run gets SIGTERM, and is killed only after `shutdownTime`. Call it before next().
    void endWithSignal(Milliseconds shutdownTime) { m_shutdownTime = shutdownTime; }
    /// While it needs the run, the watch overrides every other limit. Its result becomes ProgramTrace::reaction.
    [[nodiscard]] WorkWatch& watch();

    [[nodiscard]] const ProgramTrace& trace() const { return m_trace; }
    /// Sets the report's output of the program and of the trigger.
    void copyOutputTo(ProgramReport& report) const;

private:
    [[nodiscard]] SteadyTime plannedEnd() const
    {
        return std::min(std::max(m_pace.deadline(), m_earliestEnd), m_latestEnd);
    }
    [[nodiscard]] SteadyTime deadline() const;
    void noteStalls();
    void noteReaction();
    Task<> awaitCommand();
    void observeConnections();
    void tendTrigger();
    [[nodiscard]] std::unique_ptr<ProgramProcess> launch(ProgramProcess::Role role);
    void readOutput();
    void recordLine(ProgramLine line);
    void announce(const StepProxy::Waiting& command);
    void send(std::optional<StepProxy::Failure> failure);
    [[nodiscard]] bool needsSnapshots() const;
    /// The possible locks that the step may change although they are not among its keys.
    [[nodiscard]] ProgramKeys unnamedLocks() const;
    void record();

    ProgramContext& m_context;
    StepProxy m_proxy;
    ProgramStepReader m_reader;
    WorkPattern m_workPattern;
    const bool m_isUndisturbed;
    const ProgramKey m_lock;
    WorkWatch m_watch;
    ProgramPace m_pace;
    SteadyTime m_runningSince {}; ///< when the trial would have begun, had it never stalled
    quint16 m_port = 0;
    QSet<ProgramKey> m_watched;
    ProgramStep m_step;
    int m_connection = 0; ///< of the step
    bool m_isStepWaiting = false;
    std::optional<Milliseconds> m_shutdownTime; ///< empty if the run is killed without warning
    SteadyTime m_earliestEnd = SteadyTime::min();
    SteadyTime m_latestEnd = SteadyTime::max();
    QSet<QByteArray> m_observedShapes;
    QSet<QByteArray> m_writtenShapes; ///< of the steps that got snapshots only because they write
    bool m_hasPrintedWork = false;
    ProgramTrace m_trace;
    ProgramSteps m_failedSteps;
    qsizetype m_recordedBytes = 0;
    qsizetype m_workLineBytes = 0;
    qsizetype m_otherLineBytes = 0;
    std::unique_ptr<ProgramProcess> m_process;
    std::unique_ptr<ProgramProcess> m_trigger; ///< its latest try
};

} // namespace lockscope
