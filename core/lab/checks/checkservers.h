// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/checks/keysnapshot.h"
#include "lab/servers/labserver.h"
#include "redis/link/subscriber.h"

namespace lockscope {

/// The private sandboxes on which the checks run, so that a broken lock never reaches a user's server. Handlers are
/// called at most once, and not after destruction has begun. One thread.
class CheckServers final : public QObject {
public:
    /// Which keys belong to a lock.
    struct Selection {
        QByteArray tag; ///< part of their names
        QByteArrayList fallback; ///< used if no name has the tag, as with a library that hashes its keys
        bool shortensTtls = false; ///< by a tenth first, so that a renewal shows however soon it follows
        Milliseconds expiresWithin { 0 }; ///< if positive, keys with at most this TTL are deleted after they were read
    };
    /// What the clients have written so far.
    struct Writes {
        bool hasAny = false;
        std::optional<QByteArray> strayKey; ///< the first key without the prefix
    };

    using SnapshotHandler = std::function<void(const Result<KeySnapshot>&)>;

    CheckServers();
    ~CheckServers() override { m_isClosing = true; } // closing a connection calls its handlers
    Q_DISABLE_COPY_MOVE(CheckServers)

    /// Errors: those of SandboxServer::start and of the connections.
    void open(int count, UniqueFunction<void(const Status&)> handler);
    [[nodiscard]] QList<ConnectionSpec> specs() const;
    [[nodiscard]] const QByteArray& prefix() const { return m_prefix; }
    /// A tag that no other lock has. The lock's key is the prefix followed by the tag.
    [[nodiscard]] QByteArray newTag();

    /// Searches all databases.
    void readKeys(const Selection& selection, SnapshotHandler handler);
    /// A key of more than 16 KiB gets the type `large`, and no dump.
    void readNamedKeys(int database, const QByteArrayList& names, SnapshotHandler handler);
    /// The lab's own connection to the first server. Its handlers are also called during destruction.
    [[nodiscard]] Connection& control() const { return m_servers.front()->control(); }
    void collectWrites(std::function<void(const Result<Writes>&)> handler);

private:
    void takeSnapshot(const char* script, const QByteArrayList& arguments, SnapshotHandler handler);
    void prepare(LabServer& server);
    void watchWrites(LabServer& server);
    void finishOpening(const Status& status);

    const QByteArray m_prefix;
    int m_tags = 0;
    size_t m_watched = 0;
    bool m_isClosing = false;
    Writes m_writes;
    UniqueFunction<void(const Status&)> m_onOpened;
    std::vector<std::unique_ptr<LabServer>> m_servers;
    std::vector<std::unique_ptr<Subscriber>> m_subscribers;
};

} // namespace lockscope
