// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "memory/recall.h"

#include <QPointer>
#include <QTimer>

#include <functional>

namespace lockscope {

class Deployment;

/// Keeps the memory in a deployment's problem log current, for the window and the terminal UI. The deployment's thread.
class MemoryFollower final : public QObject {
public:
    /// `receiver` gets each new recall, from the event loop.
    explicit MemoryFollower(std::function<void(const Recall&)> receiver);

    /// Starts over with a deployment whose first scan is complete; null stops.
    void follow(Deployment* deployment);
    /// Memory is about to learn something, so the next recall comes within seconds.
    void recallSoon();

private:
    void recall();

    const std::function<void(const Recall&)> m_receiver;
    QPointer<Deployment> m_deployment;
    QTimer m_timer;
    Milliseconds m_lastTook { 0 };
    quint64 m_latestRequest = 0; // the reply to an earlier one is outdated
};

} // namespace lockscope
