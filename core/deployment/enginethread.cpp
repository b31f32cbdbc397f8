// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/enginethread.h"

namespace lockscope {

EngineThread::EngineThread(DeploymentOptions options, std::shared_ptr<CommandGate> gate, DeltaMailbox& mailbox)
    : m_options(std::move(options))
    , m_gate(std::move(gate))
    , m_mailbox(mailbox)
{
}

void EngineThread::live()
{
    EngineWorker worker(m_options, m_gate, m_mailbox);
    connect(&worker, &EngineWorker::deltaPut, &worker, [this] { Q_EMIT deltaPut(); });
    connect(&worker, &EngineWorker::mastersChanged, &worker, [this] { Q_EMIT mastersChanged(); });
    connect(&worker, &EngineWorker::failed, &worker, [this](const Error& error) { noteFailure(error); });
    connect(&worker, &EngineWorker::drained, &worker, [this] { quit(); });
    worker.start();
    lead(worker);
}

} // namespace lockscope
