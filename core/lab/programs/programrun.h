// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/programevidence.h"
#include "lab/programs/programprocess.h"
#include "lab/programs/programsandbox.h"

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
};

/// What the runs of one test share. The references outlive every run.
struct ProgramContext {
    const ProgramConfig& config;
    const ProgramBudget& budget;
    Trial& trial;
    ProgramSandbox& sandbox;
    std::function<void()> onRunStarted {};
    Milliseconds runLimit { 0 }; ///< from a run's first command
    QList<ProgramKey> createdKeys {}; ///< by the conditional writes of the first run
    bool startsEmpty = false; ///< the program takes its locks only on an empty server
    int runs = 0;
};

/// Frees every possible lock, so that the next run is not affected by an earlier experiment.
Task<> resetProgramServer(ProgramContext& context);

/// One run of a program behind its own proxy. The schedule passes or fails its steps one at a time, so every change of
/// a key belongs to one step. One thread.
class ProgramRun {
public:
    explicit ProgramRun(ProgramContext& context);

    /// Waits for the next step; the first call starts the program. Returns false once the run has exited, or was killed
    /// at one of its limits. Ends the trial if the test has used all of its runs.
    Task<bool> next();
    /// The step that next() has announced.
    [[nodiscard]] const ProgramStep& step() const { return m_step; }
    /// Sends the step to the server, also after kill().
    Task<> pass();
    /// Like pass(), and returns whether the step read the server's clock.
    Task<bool> passAndWatchClock();
    void fail(StepProxy::Failure failure);

    /// Passes all remaining steps.
    Task<> finish();
    /// Passes steps until the program has acquired the key, and given it a TTL if `needsTtl`, and then kills it.
    /// Returns whether it got that far.
    Task<bool> killWhenHolding(ProgramKey key, bool needsTtl);
    void kill();

    [[nodiscard]] const ProgramTrace& trace() const { return m_trace; }
    [[nodiscard]] QStringList lastOutput() const { return m_process->lastOutput(); }

private:
    Task<> start();
    Task<> forward();
    [[nodiscard]] bool needsSnapshots() const;
    void record();

    ProgramContext& m_context;
    StepProxy m_proxy;
    ProgramStepReader m_reader;
    std::unique_ptr<ProgramProcess> m_process;
    QSet<ProgramKey> m_watched;
    SteadyTime m_deadline;
    ProgramStep m_step;
    int m_connection = 0; ///< of the step
    ProgramTrace m_trace;
    qsizetype m_recordedBytes = 0;
};

} // namespace lockscope
