// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/checks/trialqueue.h"

namespace lockscope {

enum class CheckDepth : quint8 {
    Preflight, ///< a survey with one client, which only shows whether an adapter can be run
    Survey, ///< a survey with two clients
    All, ///< that survey, followed by the checks
};

/// The result of using a lock without faults. A value.
struct LockSurvey {
    LockProfile profile;
    TrialOutcome outcome;
    CheckServers::Writes writes;
    std::optional<Error> failure; ///< there is no sandbox, or the adapter failed in an operation that the run needs
};

/// Checks the lock of a config on private sandboxes, never on the config's servers. Handlers are called from the event
/// loop, and must not delete the runner. Deleting it ends all of its processes. One thread.
class CheckRunner final : public QObject {
public:
    CheckRunner(StressConfig config, CheckDepth depth);

    [[nodiscard]] int plannedCount() const;
    [[nodiscard]] Milliseconds elapsed() const;
    /// Call it once. `handler` is called once.
    void survey(std::function<void(const LockSurvey&)> handler);
    /// Call it once, after the survey. `onProgress` gets the finished checks in order, at last all plannedCount().
    void check(std::function<void(const QList<LockCheck>&)> onProgress);

private:
    struct Entry {
        PlannedCheck plan;
        std::vector<std::optional<TrialOutcome>> outcomes; ///< by trial
        Milliseconds elapsed { 0 };
        std::optional<LockCheck> result;
    };

    void surveyBasics();
    void surveyRenewal();
    void finishSurvey();
    void failSurvey(const Error& error);

    [[nodiscard]] bool isWanted(const Entry& entry, size_t trial) const;
    [[nodiscard]] std::optional<LockCheck> resultOf(const Entry& entry) const;
    void publish();

    const StressConfig m_config;
    const CheckDepth m_depth;
    const SteadyTime m_startedAt = steadyNow();
    LockSurvey m_survey;
    std::function<void(const LockSurvey&)> m_onSurveyed;
    std::function<void(const QList<LockCheck>&)> m_onProgress;
    std::vector<Entry> m_entries;
    CheckServers m_servers;
    std::unique_ptr<TrialQueue> m_queue;
};

} // namespace lockscope
