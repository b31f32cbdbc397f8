// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/programrun.h"

namespace lockscope {

/// Errors: Connect, if another process listens on ProgramConfig::redisPort.
[[nodiscard]] Status checkProgramPort(const ProgramConfig& config);

/// Tests the locks of an unmodified program: two undisturbed runs show the possible locks, and a KeyExamination judges
/// each. Deleting the tester ends all of its processes. One thread.
class ProgramTester final : public QObject {
public:
    /// Called from the event loop, and must not delete the tester. The last call has `isFinal`.
    using Observer = std::function<void(const ProgramReport& report, bool isFinal)>;

    /// `config` has passed checkProgramConfig(). The test starts from the event loop.
    ProgramTester(ProgramConfig config, Observer observer, const ProgramBudget& budget = {});

    /// Ends the test with the results so far.
    void stop();

private:
    Task<> test(Trial& trial);
    Task<> runFirst(ProgramContext& context);
    Task<> runSecond(ProgramContext& context);
    Task<> examine(ProgramContext& context, ProgramKey key);
    void planLaterRuns(ProgramContext& context) const;
    void noteUntestedGroups(const QList<ProgramKey>& unexamined);
    void advise();

    /// Of the first run. A key that is read and then set counts only if the printed work follows it.
    [[nodiscard]] QList<ProgramKey> possibleLocks() const;
    [[nodiscard]] QList<ProgramKey> selectedKeys() const;
    /// The selected keys that both runs created, the likeliest locks first.
    [[nodiscard]] QList<ProgramKey> sharedKeys() const;
    /// When the first run had last released a selected key for the first time.
    [[nodiscard]] std::optional<SteadyTime> lastFirstRelease() const;
    [[nodiscard]] bool showsWork(const QList<ProgramKey>& keys, const ProgramTrace& second) const;
    /// For a key that the first run read and then set, as a cache does too.
    [[nodiscard]] bool mayBeFlag(const ProgramKey& key) const;
    [[nodiscard]] bool isInsideAtomicLock(const ProgramKey& key) const;
    [[nodiscard]] QString obstacleOfHolds(const QList<ProgramKey>& keys) const;

    // These return why the test cannot continue, if so, and add the details and the advice to the report.
    [[nodiscard]] QString explainFirstRun();
    [[nodiscard]] QString explainMissingLock();
    [[nodiscard]] QString explainMissingWork(const QList<ProgramKey>& keys, const ProgramTrace& second);

    void finish(const QString& obstacle);

    const ProgramConfig m_config;
    const Observer m_observer;
    const ProgramBudget m_budget;
    const SteadyTime m_startedAt = steadyNow();
    const LockProfile m_profile {};
    ProgramReport m_report;
    ProgramTrace m_first;
    ProgramTrace m_second;
    ProgramSecrets m_secrets { m_config };
    const ProgramRun* m_runningFirst = nullptr; ///< owned by the trial
    QList<ProgramKey> m_possibleLocks;
    QList<ProgramKey> m_locks;
    QSet<ProgramKey> m_dataKeys; ///< known not to be locks
    QSet<ProgramKey> m_keysNeedingWork;
    CheckServers m_servers;
    std::unique_ptr<Trial> m_trial; ///< null once the test is over
};

} // namespace lockscope
