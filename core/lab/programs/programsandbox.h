// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/checks/trial.h"
#include "lab/programs/programevidence.h"

#include <functional>

namespace lockscope {

/// The private server of a program's test, as a schedule uses it. Any failure of the server ends the trial. One thread.
class ProgramSandbox {
public:
    /// Both outlive this object, and `servers` has one server.
    ProgramSandbox(Trial& trial, CheckServers& servers)
        : m_trial(trial)
        , m_servers(servers)
    {
    }

    /// Limits the server's memory, and learns its commands. Call it first.
    Task<> prepare(int memoryMiB);
    [[nodiscard]] QList<ConnectionSpec> specs() const { return m_servers.specs(); }
    [[nodiscard]] const QSet<QByteArray>& writeCommands() const { return m_writeCommands; }
    /// Such as "Redis 7.0.15".
    [[nodiscard]] const QString& version() const { return m_version; }

    Task<KeySnapshot> read(int database, const ProgramKeys& keys);
    Task<KeySnapshot> read(const ProgramKey& key) { return read(key.database, { key }); }
    /// Writes a key as it was read, with the TTL that it had left then.
    Task<QByteArrayList> restore(const SnapshotKey& key);
    using ValueChange = std::function<QByteArray(const QByteArray&)>;
    /// Changes the value of a string, each value of a hash or each score of a sorted set, and keeps the TTL.
    Task<> changeValues(ProgramKey key, ValueChange change);
    Task<QByteArrayList> remove(const ProgramKey& key) { return askIn(key.database, { "DEL", key.name }); }
    Task<QByteArrayList> expire(const ProgramKey& key, Milliseconds ttl);
    Task<QByteArrayList> removeAll() { return askIn(0, { "FLUSHALL" }); }
    /// Removes every key that has a TTL, as if all TTLs had elapsed.
    Task<QByteArrayList> skipTime();

private:
    /// The text of the reply, or of its elements.
    template <typename... Words> Task<QByteArrayList> ask(const Words&... words)
    {
        return send({ QByteArray(words)... });
    }
    Task<QByteArrayList> send(QByteArrayList words);
    Task<QByteArrayList> askIn(int database, const QByteArrayList& words);

    Trial& m_trial;
    CheckServers& m_servers;
    QSet<QByteArray> m_writeCommands;
    QString m_version;
};

} // namespace lockscope
