// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/subscriber.h"

#include <QHash>

namespace lockscope {

/// Has one master report the next write to each of any number of keys (CLIENT TRACKING in opt-in mode). The reports
/// take one additional connection. Engine thread.
class KeyTracker final : public QObject {
public:
    /// `master` must exist whenever the event loop runs.
    KeyTracker(Connection& master, std::shared_ptr<const CommandGate> gate, Milliseconds timeout);

    void open(); ///< does nothing if it is open
    void close();
    /// Stays false if the server refuses a command, or if another database has keys: a report names no database.
    [[nodiscard]] bool isReady() const { return m_clientId > 0 && m_subscriber.isSubscribed(); }

    /// Tracks the next command on `link`, which must be a read of `key`. Requires isReady().
    void trackNextRead(Connection& link, const QByteArray& key);
    /// When a write after the last tracked read of `key` was reported; empty if none is certain.
    [[nodiscard]] std::optional<SteadyTime> writtenAt(const QByteArray& key) const;
    /// The last tracked read found no key, so the server owes no report once the key exists again.
    void noteMissing(const QByteArray& key) { m_keys[key].wasMissing = true; }

private:
    /// Each read causes at most one report. Earlier reads, such as that behind a NOSCRIPT error, are answered by
    /// Lockscope's own release, so only the report that balances the count proves a later write.
    struct Reads {
        int unreported = 0;
        SteadyTime reportedAt {};
        bool wasMissing = false;
    };

    void findSubscriber();
    void takeReport(const PubSubMessage& message);

    Connection& m_master;
    const QByteArray m_name; // of the subscriber
    QHash<QByteArray, Reads> m_keys;
    qint64 m_clientId = 0;
    bool m_isOpen = false;
    bool m_isOnlyDatabase = false;
    Subscriber m_subscriber;
};

} // namespace lockscope
