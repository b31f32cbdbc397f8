// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/command.h"
#include "support/clifixture.h"
#include "support/commandcalls.h"

#include <QJsonArray>
#include <QTcpSocket>
#include <QTest>

namespace lockscope {

/// An application's connection, with a TCP address of its own. It ignores replies.
class TracedApplication {
public:
    explicit TracedApplication(quint16 port)
    {
        m_socket.connectToHost(QHostAddress::LocalHost, port);
        m_socket.waitForConnected();
    }
    /// Returns when the first byte of the reply has arrived.
    void run(const QByteArrayList& words)
    {
        m_socket.write(Command(words).wire());
        m_socket.waitForReadyRead();
        m_socket.readAll();
    }
    void renew(const QByteArray& key, const QByteArray& token)
    {
        run({ "EVAL", "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('pexpire', KEYS[1], ARGV[2]) end", "1",
            key, token, "300000" });
    }
    void tryLock(const QByteArray& key, const QByteArray& token) { run({ "SET", key, token, "NX", "PX", "300000" }); }
    [[nodiscard]] QString address() const { return QStringLiteral("127.0.0.1:%1").arg(m_socket.localPort()); }

private:
    QTcpSocket m_socket;
};

/// A server on a TCP port, and the CLI directed at it.
class TraceFixture {
public:
    explicit TraceFixture(const QString& program, const QStringList& serverArguments = {})
        : cli(program)
        , server(std::move(*SandboxServer::start({ true, {}, serverArguments })))
        , client(server->socketPath())
    {
        cli.setEnvironment(QStringLiteral("LOCKSCOPE_URI"), server->tcpSpec().redactedUri());
    }

    /// Starts `trace --yes --json` with these further arguments, separated by spaces.
    [[nodiscard]] std::unique_ptr<QProcess> startTrace(const QString& arguments)
    {
        return cli.start(QString(u"trace --yes --json " + arguments).split(u' ', Qt::SkipEmptyParts));
    }
    [[nodiscard]] CliResult trace(const QString& arguments) { return CliFixture::finish(*startTrace(arguments)); }
    [[nodiscard]] bool isMonitored() { return client.run({ "CLIENT", "LIST" }).text.contains("flags=O"); }
    [[nodiscard]] bool waitUntilMonitored(bool wanted = true)
    {
        return QTest::qWaitFor([&] { return isMonitored() == wanted; }, leastPatienceMs);
    }
    /// How often the server has run a command (lowercase).
    [[nodiscard]] int callsOf(const QByteArray& command)
    {
        return commandCallsIn(client.run({ "INFO", "commandstats" }).text, command);
    }
    [[nodiscard]] int monitorCalls() { return callsOf("monitor"); }

    CliFixture cli;
    std::unique_ptr<SandboxServer> server;
    BlockingClient client;
};

/// Repeats `step` about every 30 ms until the process ends, and returns its result.
inline CliResult finishWhile(QProcess& process, const std::function<void()>& step)
{
    for (const QDeadlineTimer deadline(60'000); process.state() != QProcess::NotRunning && !deadline.hasExpired();) {
        step();
        QTest::qWait(30);
    }
    return CliFixture::finish(process);
}

/// The first element of `list` in the report whose `field` has this value; empty if there is none.
inline QJsonObject tracedEntry(const CliResult& result, const char* list, const char* field, const QByteArray& value)
{
    const QJsonArray entries = result.json().value(QLatin1StringView(list)).toArray();
    for (const QJsonValue& entry : entries) {
        if (entry[QLatin1StringView(field)].toString().toUtf8() == value)
            return entry.toObject();
    }
    return {};
}

/// `holder<waiter,waiter` of a lock, by `field` of each.
inline QString tracedParties(const CliResult& result, const QByteArray& key, QStringView field = u"addr")
{
    const QJsonObject lock = tracedEntry(result, "locks", "key", key);
    QStringList waiters;
    for (const QJsonArray list = lock[u"waiters"].toArray(); const QJsonValue& waiter : list)
        waiters += waiter[field].toString();
    return lock[u"holder"][field].toString() + u'<' + waiters.join(u',');
}

} // namespace lockscope
