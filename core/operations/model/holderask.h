// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/lockoperation.h"

namespace lockscope {

/// A question to whoever holds a lock: please let go of it. Who wants to hear it subscribes to the channel of the lock.
struct AskRequest {
    QByteArray key;
    QString reason; ///< goes into the message and the audit log; may be empty
    LockLocation place {};
    bool onlyCount = false; ///< nothing is sent, only looked who would hear it
};

/// How many would hear it. That the holder is among them nobody can tell.
struct AskReport {
    QByteArray channel;
    qint64 listeners = 0; ///< connections that have subscribed to the channel, on all masters that were counted
    int nodesCounted = 0;
    int nodes = 0; ///< masters there are
    qint64 replicas = 0; ///< of those masters: who listens there hears it and is not counted
};

/// `lockscope:please-release:KEY`
[[nodiscard]] QByteArray askChannel(const QByteArray& key);
/// `3 listen on lockscope:please-release:KEY, …`: what the count tells, and what it does not.
[[nodiscard]] QString listenersText(const AskReport& report);

} // namespace lockscope
