// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/connection.h"

#include <QTimer>

#include <memory>
#include <vector>

namespace lockscope {

/// An incident in which no token names its holder, so that only a trace explains it:
/// - Two services transfer money in opposite directions. Each holds one account's lock and polls for the other's.
/// - A billing worker hangs while its watchdog renews the lock, and five others wait.
/// - An importer crashed two hours ago and left locks without a TTL.
class DemoIncident final : public QObject {
    Q_OBJECT
public:
    /// Each client gets a named connection to each of `specs`.
    DemoIncident(const QList<ConnectionSpec>& specs, const std::shared_ptr<CommandGate>& gate, QObject* parent);
    ~DemoIncident() override;
    void start();

Q_SIGNALS:
    void staged(); ///< once, when all its locks exist

private:
    [[nodiscard]] QList<Connection*> serversOf(size_t client) const;
    void begin();
    void abandonLocks();
    void stepDeadlock();

    const size_t m_serverCount;
    std::vector<std::unique_ptr<Connection>> m_connections; // by client, and then by server
    size_t m_ready = 0;
    const QByteArrayList m_transferTokens;
    QTimer m_poll;
    int m_steps = 0;
};

} // namespace lockscope
