// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/replay/modelworker.h"

#include <functional>

namespace lockscope::replay {

/// Runs the clients of a scenario against a ModelServer, in the order of time.
class ModelWorkload {
public:
    /// `originMs` is the server time of the scenario's time 0.
    ModelWorkload(const Scenario& scenario, qint64 originMs);

    [[nodiscard]] ModelServer& server() { return m_server; }
    /// When the capture ends; far in the future without one.
    [[nodiscard]] qint64 endMs() const { return m_endMs; }
    /// The limit of a diagnosis, if the scenario sets one.
    [[nodiscard]] std::optional<Milliseconds> duration() const { return m_duration; }
    /// Calls `observe` with the MONITOR output after each action and expiry, and at `untilMs`.
    void runUntil(qint64 untilMs, const std::function<void(const QByteArray&)>& observe);
    /// Stops all clients. The next runUntil() deletes their keys, and the server has no troubles from then on.
    void shutDown();

private:
    [[nodiscard]] QByteArray act();

    ModelServer m_server;
    MonitorCapture m_out;
    std::vector<ModelWorker> m_workers;
    QList<TimedCommand> m_commands; // in server time
    QList<std::pair<qint64, QByteArray>> m_captured; // whole commands, with the lines of their scripts
    std::optional<Milliseconds> m_duration;
    qint64 m_endMs;
};

} // namespace lockscope::replay
