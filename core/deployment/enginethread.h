// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/async/objectthread.h"
#include "deployment/engineworker.h"

namespace lockscope {

/// The thread of one EngineWorker. What its deltas hold waits in the mailbox.
class EngineThread final : public ObjectThread<EngineWorker> {
    Q_OBJECT
public:
    /// `mailbox` outlives the thread.
    EngineThread(DeploymentOptions options, std::shared_ptr<CommandGate> gate, DeltaMailbox& mailbox);

Q_SIGNALS:
    void mastersChanged();
    void deltaPut();
    void answersWaiting(); ///< emitted by the answer box of the facade

protected:
    void live() override;

private:
    const DeploymentOptions m_options;
    const std::shared_ptr<CommandGate> m_gate;
    DeltaMailbox& m_mailbox;
};

} // namespace lockscope
