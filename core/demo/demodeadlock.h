// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/connection.h"

#include <QTimer>

namespace lockscope {

/// Two services that transfer money in opposite directions. Each holds one account's reentrant lock, renews it, and
/// polls for the other's. Their tokens are a random UUID and a thread id, as Redisson writes them.
class DemoDeadlock final : public QObject {
public:
    /// `servers` outlive this object.
    DemoDeadlock(QList<Connection*> servers, QObject* parent);
    void start();

private:
    void step();

    const QList<Connection*> m_servers;
    const QByteArrayList m_tokens;
    QTimer m_poll;
    int m_steps = 0;
};

} // namespace lockscope
