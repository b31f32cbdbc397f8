// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/blockingclient.h"

#include <QTimer>

namespace lockscope {

/// A waiter whose holds no read can see, because one script acquires and releases the lock. It tries again and again
/// while the test's event loop runs.
class BriefHolder {
public:
    BriefHolder(const QString& socketPath, const QByteArrayList& keys, int database = 0)
        : m_client(socketPath)
    {
        const QByteArray script = "for _, key in ipairs(KEYS) do if redis.call('SET', key, 'brief', 'NX') then "
                                  "redis.call('DEL', key) end end";
        const QByteArrayList attempt = QByteArrayList { "EVAL", script, QByteArray::number(keys.size()) } + keys;
        m_client.run({ "SELECT", QByteArray::number(database) });
        QObject::connect(&m_retry, &QTimer::timeout, &m_retry, [this, attempt] { m_client.run(attempt); });
        m_retry.start(30);
    }

private:
    BlockingClient m_client;
    QTimer m_retry;
};

} // namespace lockscope
