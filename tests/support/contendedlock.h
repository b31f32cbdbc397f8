// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/tracefixture.h"

#include <QTimer>

namespace lockscope {

/// A holder that renews a lock and a waiter that polls for it, while the event loop runs. The default tokens identify
/// nobody.
class ContendedLock {
public:
    static constexpr const char* token = "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b";
    static constexpr const char* waiterToken = "a81e5c7d2b9f4e6a0c3d8b7f1e5a9c2d";

    ContendedLock(quint16 port, const QByteArray& key, const QByteArray& holderName,
        const QByteArray& holderToken = token, const QByteArray& wantedToken = waiterToken)
        : holder(port)
        , waiter(port)
    {
        holder.run({ "CLIENT", "SETNAME", holderName });
        holder.tryLock(key, holderToken);
        QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this, key, holderToken, wantedToken] {
            holder.renew(key, holderToken);
            waiter.tryLock(key, wantedToken);
        });
        m_timer.start(std::chrono::milliseconds(50));
    }
    void stop() { m_timer.stop(); }

    TracedApplication holder;
    TracedApplication waiter;

private:
    QTimer m_timer;
};

} // namespace lockscope
