// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/clients/workerthread.h"

namespace lockscope {

WorkerThread::WorkerThread(const RunPlan& plan, int number, Referee& referee)
    : m_plan(plan)
    , m_number(number)
    , m_referee(referee)
    , m_stats(size_t(plan.shareOf(number, plan.config.clients)))
    , m_log(plan.config.historyLimit / plan.threads)
{
}

std::optional<Endpoint> WorkerThread::takeStranger()
{
    const std::lock_guard guard(m_mutex);
    return std::exchange(m_stranger, std::nullopt);
}

void WorkerThread::live()
{
    StressWorker worker(m_plan, m_number, m_referee, m_stats, m_log);
    connect(&worker, &StressWorker::connected, &worker, [this] { Q_EMIT connected(); });
    connect(&worker, &StressWorker::failed, &worker, [this](const Error& error) { noteFailure(error); });
    connect(&worker, &StressWorker::unknownNodeNamed, &worker, [this](const Endpoint& address) {
        {
            const std::lock_guard guard(m_mutex);
            m_stranger = address;
        }
        Q_EMIT strangerNoted();
    });
    connect(&worker, &StressWorker::finished, &worker, [this] { quit(); });
    worker.open();
    lead(worker);
}

} // namespace lockscope

#include "moc_workerthread.cpp"
