// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/programrun.h"

namespace lockscope {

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

    [[nodiscard]] QList<ProgramKey> selectedKeys() const;
    /// The selected keys that both runs created, the likeliest locks first.
    [[nodiscard]] QList<ProgramKey> sharedKeys() const;
    /// When the first run had last released a selected key for the first time.
    [[nodiscard]] std::optional<SteadyTime> lastFirstRelease() const;
    [[nodiscard]] QString obstacleOfFirstRun() const;
    void finish(const QString& obstacle);

    const ProgramConfig m_config;
    const Observer m_observer;
    const ProgramBudget m_budget;
    const SteadyTime m_startedAt = steadyNow();
    const LockProfile m_profile {};
    ProgramReport m_report;
    ProgramTrace m_first;
    ProgramTrace m_second;
    CheckServers m_servers;
    std::unique_ptr<Trial> m_trial; ///< null once the test is over
};

} // namespace lockscope
