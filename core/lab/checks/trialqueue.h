// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/checks/checkplan.h"
#include "lab/checks/clientpool.h"

#include <list>

namespace lockscope {

/// Runs trials concurrently, and repeats them until their outcome can be trusted. An undecided trial is repeated with
/// twice the TTL. A mistake counts only if new clients make it again, also with twice the TTL. One thread.
class TrialQueue final : public QObject {
public:
    struct Order {
        PlannedTrial trial;
        bool isSurvey = false; ///< neither warmed up nor confirmed
        std::function<bool()> isWanted; ///< may be empty
        /// Never gets Undecided. Not called once isWanted() is false.
        std::function<void(const TrialOutcome&)> onOutcome;
    };

    /// The arguments outlive the queue, and `servers` is open.
    TrialQueue(const StressConfig& config, CheckServers& servers, const LockProfile& profile);

    void add(Order order);
    /// Starts fewer processes at once from now on.
    void noteSlowStart() { m_startsSlowly = true; }

private:
    struct Job {
        Order order;
        int repetitions = 0;
        std::optional<TrialOutcome> suspicion; ///< a mistake that awaits confirmation
        std::unique_ptr<Trial> run; ///< null while the job waits
        SteadyTime startedAt {}; ///< of `run`

        [[nodiscard]] bool isTimed() const { return order.trial.clients.contains(PlannedTrial::Ttl::Short); }
    };

    void advance();
    [[nodiscard]] bool hasRoomFor(const Job& job) const;
    void start(Job& job);
    void onEnd(Job& job, TrialOutcome outcome);
    /// The final outcome; empty if the job has to run again.
    [[nodiscard]] std::optional<TrialOutcome> conclude(Job& job, TrialOutcome outcome) const;
    [[nodiscard]] Milliseconds shortTtl(const Job& job) const;

    const StressConfig& m_config;
    CheckServers& m_servers;
    const LockProfile& m_profile;
    CheckClientPool m_pool;
    std::list<Job> m_jobs;
    QTimer m_advance;
    bool m_startsSlowly = false;
};

} // namespace lockscope
