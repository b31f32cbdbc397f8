// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/async/objectthread.h"
#include "lab/clients/stressworker.h"

namespace lockscope {

/// The thread of one StressWorker, with the figures that outlive it.
class WorkerThread final : public ObjectThread<StressWorker> {
    Q_OBJECT
public:
    /// All references outlive the thread.
    WorkerThread(const RunPlan& plan, int number, Referee& referee);

    /// A node of the cluster that nobody knows yet; told again as long as it is unknown.
    [[nodiscard]] std::optional<Endpoint> takeStranger();
    [[nodiscard]] WorkerStats& stats() { return m_stats; }
    [[nodiscard]] const OperationLog& log() const { return m_log; } ///< after join()

Q_SIGNALS:
    void connected();
    void strangerNoted();

protected:
    void live() override;

private:
    const RunPlan& m_plan;
    const int m_number;
    Referee& m_referee;
    WorkerStats m_stats;
    OperationLog m_log;
    std::optional<Endpoint> m_stranger; // under m_mutex
};

} // namespace lockscope
