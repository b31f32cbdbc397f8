// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/connection.h"

#include <QObject>

#include <memory>
#include <vector>

namespace lockscope {

class DemoClient;
class DemoDoubleRun;
class DemoFamilies;
class DemoIncident;

/// Live traffic for the sandbox: some sixty clients that acquire, renew, contend for, release and lose locks like the
/// services of a shop, 50 to 100 keyspace events a second, among keys that are not locks. Over several servers they are
/// Redlock clients, and some have left keys without a quorum. Lives in the engine thread.
///
/// Each client has its own named TCP connection, because MONITOR cannot tell the clients of a Unix socket apart. Once
/// all are connected, the workload closes the servers' ports and removes their passwords.
class DemoWorkload final : public QObject {
    Q_OBJECT
public:
    /// `ports` are the TCP addresses of one server, or of the masters of a quorum group.
    DemoWorkload(const QList<ConnectionSpec>& ports, QObject* parent = nullptr);
    ~DemoWorkload() override;
    void start();

Q_SIGNALS:
    void inFullSwing(); ///< everybody has come: from now on there is something to be seen

private:
    [[nodiscard]] QList<Connection*> addClient(const QByteArray& name, const QList<ConnectionSpec>& ports);
    void begin();
    void leaveTraces();
    void noteArrival();

    /// Separate from the watch's gate: a read-only watch must not stop the traffic.
    const std::shared_ptr<CommandGate> m_gate = std::make_shared<CommandGate>();
    std::vector<std::unique_ptr<Connection>> m_connections;
    QList<Connection*> m_backend; // one for each server, for everything that is not a client of its own
    std::vector<DemoClient*> m_clients; // children
    DemoFamilies* m_families; // child
    DemoIncident* m_incident; // child
    DemoDoubleRun* m_doubleRun; // child
    size_t m_ready = 0; // connections
    size_t m_arrived = 0; // clients, the families as one, and the incident as one
};

} // namespace lockscope
