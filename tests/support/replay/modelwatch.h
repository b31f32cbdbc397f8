// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/replay/modelserver.h"
#include "watch/state/locktracker.h"
#include "watch/state/pollevidence.h"

namespace lockscope::replay {

/// Drives the product's LockTracker from a ModelServer, as the watch engine does from a connection with notifications.
class ModelWatch {
public:
    /// Scans the server, which outlives this object. The watch starts from `holds`, and adds what it learns.
    ModelWatch(ModelServer& server, std::shared_ptr<HoldHistory> holds);

    /// Reads the keys that have changed.
    void takeNotifications();
    /// The periodic work: deadlines, hold times, polling, waiters and holders' connections.
    void review();
    [[nodiscard]] LockDelta takeDelta();
    [[nodiscard]] std::vector<SharedLock> locks() { return m_tracker.store().all(); }
    [[nodiscard]] SharedLock find(const QByteArray& key);

private:
    struct Followed {
        QByteArray token;
        PollEvidence polling;
        LockDoubts link {};
    };

    void read(const QByteArray& key, const ChangeHints& hints);
    void followPolling(const LockRecord& lock, PollEvidence& evidence);
    void followConnection(const LockRecord& lock, LockDoubts& link);

    ModelServer& m_server;
    LockTracker m_tracker;
    std::map<QByteArray, Followed> m_followed;
};

} // namespace lockscope::replay
