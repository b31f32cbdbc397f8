// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/keyundertest.h"
#include "lab/programs/scheduleposition.h"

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
    /// Repeats the second run if it misses a lock or the work.
    Task<> findSecondRun(ProgramContext& context);
    /// The checks of `key`. A failure that new runs do not repeat becomes a remark, and prevents a pass.
    Task<QList<LockCheck>> confirm(const KeyUnderTest& key, SchedulePositions failedPositions);
    Task<> examine(ProgramContext& context, ProgramKey key);
    void adoptFirstRun(const ProgramTrace& trace);
    void planLaterRuns(ProgramContext& context) const;
    void noteUntestedWrites(const ProgramContext& context, const ProgramKey& key);
    void notePlainLocks();
    void noteUntestedGroups();
    /// For a possible lock of the program of whose group no key has proved to be a lock.
    void noteUntestedKey(const ProgramKey& key);
    void advise(bool needsWork);

    [[nodiscard]] ProgramKeys selectedKeys() const;
    /// The selected keys that both runs created, the likeliest locks first.
    [[nodiscard]] ProgramKeys sharedKeys() const;
    /// The program's own possible locks that the second run did not reach.
    [[nodiscard]] ProgramKeys missedKeys() const;
    /// Whether a key other than a queue library's has proved to be a lock.
    [[nodiscard]] bool hasOwnLock() const;
    /// When the first run had last released a selected key for the first time.
    [[nodiscard]] std::optional<SteadyTime> lastFirstRelease() const;
    [[nodiscard]] bool showsWork(const ProgramKeys& keys, const ProgramTrace& second) const;
    /// For a key that the first run read and then set, as a cache does too.
    [[nodiscard]] bool mayBeFlag(const ProgramKey& key) const;
    [[nodiscard]] bool isInsideAtomicLock(const ProgramKey& key) const;
    [[nodiscard]] QString obstacleOfHolds(const ProgramKeys& keys) const;
    [[nodiscard]] QString obstacleOfRejections() const;
    [[nodiscard]] QString obstacleOfBroker() const;
    [[nodiscard]] QString obstacleOfUnseenWork() const;

    // These return why the test cannot continue, if so, and add the details and the advice to the report.
    [[nodiscard]] QString explainFirstRun();
    [[nodiscard]] QString explainMissingLock();
    [[nodiscard]] QString explainMissingWork(const ProgramKeys& keys, const ProgramTrace& second);

    void reportProgress();
    void finish(const QString& obstacle);

    const ProgramConfig m_config;
    const Observer m_observer;
    const ProgramBudget m_budget;
    const SteadyTime m_startedAt = steadyNow();
    const LockProfile m_profile {};
    ProgramReport m_report;
    ProgramTrace m_first;
    ProgramTrace m_second;
    QHash<ProgramKey, SteadyTime> m_releases; ///< of the first run
    ProgramSecrets m_secrets { m_config };
    OtherServers m_otherServers { m_config };
    QString m_serverVersion;
    QStringList m_blockedChecks; ///< why checks that should have run did not
    bool m_hasSeenWork = false; ///< see KeyExamination::showsProtectedWork()
    QStringList m_ownerAdvice; ///< for each key whose exclusion a shared owner may have left undecided
    QString m_unsharedAdvice; ///< for the first possible lock whose name differs in each run
    const ProgramRun* m_runningFirst = nullptr; ///< owned by the trial
    ProgramKeys m_possibleLocks;
    ProgramKeys m_locks;
    ProgramKeys m_unexaminedKeys; ///< beyond the limit of keys
    ProgramKeys m_dataKeys; ///< known not to be locks
    QSet<ProgramKey> m_keysNeedingWork;
    CheckServers m_servers;
    std::unique_ptr<Trial> m_trial; ///< null once the test is over
};

} // namespace lockscope
