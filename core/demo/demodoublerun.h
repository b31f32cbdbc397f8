// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/connection.h"

#include <QTimer>

#include <functional>

namespace lockscope {

/// A job that runs twice, once a minute: its first worker outlasts the TTL, a second one acquires the lock, and the
/// first then deletes that lock.
class DemoDoubleRun final : public QObject {
public:
    /// `addClient` returns a named connection to each server. The connections outlive the job's traffic.
    DemoDoubleRun(const std::function<QList<Connection*>(const QByteArray&)>& addClient, QObject* parent);

    void start(); ///< once the connections are ready

private:
    void step();
    void attemptAsSecondWorker();

    const QList<Connection*> m_first;
    const QList<Connection*> m_second;
    QByteArray m_secondToken;
    QTimer m_timer;
    int m_steps = 0;
    bool m_hasSecondAcquired = false; // in the present run
};

} // namespace lockscope
