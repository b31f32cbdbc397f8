// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/savedconnections.h"
#include "redis/sandboxserver.h"
#include "support/blockingclient.h"
#include "support/buildpaths.h"
#include "support/secretsearch.h"
#include "support/testsupport.h"
#include "support/typedprogram.h"

#include <QDir>

#include <csignal>

namespace lockscope {

/// A logout, `systemctl stop` and Ctrl+C in a terminal end the program `lockscope` as the operator would: nothing stays
/// behind.
class ProgramEndTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void givesBackWhatIsHeld_data();
    void givesBackWhatIsHeld();
    void isNotKeptByASilentServer();
    void closesItsSubscriptionsWhileSuspended();
    void takesItsSandboxAlong();
    void endsCleanlyWithoutItsDisplay();
    void deploymentsAreRetriedAndRestored();

private:
    /// With a lock that its window holds.
    void startHolding(const SandboxServer& server);
    void start(const QStringList& arguments);

    ProgramHome m_home;
    std::unique_ptr<TypedProgram> m_program;
};

void ProgramEndTest::start(const QStringList& arguments)
{
    m_program = std::make_unique<TypedProgram>(guiPath(), buildDir());
    m_program->start(arguments, m_home.environment());
}

void ProgramEndTest::startHolding(const SandboxServer& server)
{
    BlockingClient client(server.socketPath());
    start({ QStringLiteral("--uri"), server.tcpSpec().redactedUri() });
    m_program->type("click Acquire");
    m_program->type("key lock:mine");
    QTRY_COMPARE_WITH_TIMEOUT(client.run({ "EXISTS", "lock:mine" }).number, 1, 60000);
}

void ProgramEndTest::givesBackWhatIsHeld_data()
{
    QTest::addColumn<int>("signal");
    QTest::newRow("SIGTERM") << SIGTERM;
    QTest::newRow("SIGINT") << SIGINT;
    QTest::newRow("SIGHUP") << SIGHUP;
}

void ProgramEndTest::givesBackWhatIsHeld()
{
    QFETCH(int, signal);
    SandboxServer::Options options;
    options.tcp = true;
    const auto server = SandboxServer::start(options);
    VERIFY_RESULT(server);
    startHolding(**server);
    QCOMPARE(m_program->endBy(signal), signal);
    QCOMPARE(BlockingClient((*server)->socketPath()).run({ "EXISTS", "lock:mine" }).number, 0);
}

void ProgramEndTest::isNotKeptByASilentServer()
{
    SandboxServer::Options options;
    options.tcp = true;
    const auto server = SandboxServer::start(options);
    VERIFY_RESULT(server);
    startHolding(**server);
    (*server)->suspend();
    QCOMPARE(m_program->endBy(SIGTERM), SIGTERM);
}

void ProgramEndTest::closesItsSubscriptionsWhileSuspended()
{
    SandboxServer::Options options;
    options.tcp = true;
    const auto server = SandboxServer::start(options);
    VERIFY_RESULT(server);
    BlockingClient client((*server)->socketPath());
    const auto subscribers = [&client] { return client.run({ "CLIENT", "LIST", "TYPE", "pubsub" }).text; };
    start({ QStringLiteral("--uri"), (*server)->tcpSpec().redactedUri() });
    QTRY_VERIFY_WITH_TIMEOUT(subscribers().contains("lockscope-events"), 60000);

    const auto id = pid_t(m_program->process().processId());
    const auto isStopped = [id] {
        QFile status(QStringLiteral("/proc/%1/stat").arg(id));
        return status.open(QIODevice::ReadOnly) && status.readAll().contains(") T ");
    };
    ::kill(id, SIGTSTP);
    QTRY_VERIFY_WITH_TIMEOUT(isStopped(), 60000);
    QTRY_COMPARE_WITH_TIMEOUT(subscribers(), "", 60000);
    ::kill(id, SIGCONT);
    QTRY_VERIFY_WITH_TIMEOUT(subscribers().contains("lockscope-events"), 60000);
}

void ProgramEndTest::takesItsSandboxAlong()
{
    const QDir temporary(m_home.path(QStringLiteral("tmp")));
    const auto folders = [&temporary] { return temporary.entryList({ QStringLiteral("lockscope-*") }, QDir::Dirs); };
    const auto hasServer = [&] {
        const QStringList all = folders();
        return std::any_of(all.begin(), all.end(),
            [&](const QString& name) { return temporary.exists(name + QStringLiteral("/redis.sock")); });
    };
    start({ QStringLiteral("--sandbox") });
    QTRY_VERIFY_WITH_TIMEOUT(hasServer(), 60000);
    QCOMPARE(m_program->endBy(SIGTERM), SIGTERM);
    QCOMPARE(folders(), QStringList());

    // The same shutdown completes the recording.
    start({ QStringLiteral("--sandbox") });
    QTRY_VERIFY_WITH_TIMEOUT(hasServer(), 60000);
    m_program->type("unplug");
    QTRY_VERIFY_WITH_TIMEOUT(!m_program->isRunning(), 60000);
    QCOMPARE(folders(), QStringList());
}

void ProgramEndTest::endsCleanlyWithoutItsDisplay()
{
    SandboxServer::Options options;
    options.tcp = true;
    const auto server = SandboxServer::start(options);
    VERIFY_RESULT(server);
    startHolding(**server);
    m_program->type("unplug");
    QTRY_VERIFY_WITH_TIMEOUT(!m_program->isRunning(), 60000);
    QCOMPARE(m_program->process().exitStatus(), QProcess::NormalExit);
    QCOMPARE(m_program->process().exitCode(), 1);
    QCOMPARE(BlockingClient((*server)->socketPath()).run({ "EXISTS", "lock:mine" }).number, 0);
}

void ProgramEndTest::deploymentsAreRetriedAndRestored()
{
    const SavedConnectionsFile book(m_home.path(QStringLiteral("config/lockscope/connections.json")));
    std::vector<std::unique_ptr<SandboxServer>> servers;
    for (const QString& name : { QStringLiteral("down"), QStringLiteral("up") }) {
        auto server = SandboxServer::start();
        VERIFY_RESULT(server);
        SavedConnection connection;
        connection.id = newConnectionId();
        connection.name = name;
        connection.specs = { (*server)->spec() };
        QVERIFY(book.update([&connection](SavedConnections& all) { all.put(connection); }));
        servers.push_back(std::move(*server));
    }
    const auto isWatched = [&servers](size_t index) {
        return BlockingClient(servers[index]->socketPath()).run({ "CLIENT", "LIST" }).text.contains("name=lockscope");
    };
    servers[0]->kill();
    start({ QStringLiteral("--deployment=down"), QStringLiteral("--deployment=up") });
    QTRY_VERIFY_WITH_TIMEOUT(isWatched(1), 60000);
    VERIFY_RESULT(servers[0]->restart());
    QTRY_VERIFY_WITH_TIMEOUT(isWatched(0), 60000);
    QCOMPARE(m_program->endBy(SIGTERM), SIGTERM);
    QTRY_VERIFY_WITH_TIMEOUT(!isWatched(0) && !isWatched(1), 60000);
    start({});
    QTRY_VERIFY_WITH_TIMEOUT(isWatched(0) && isWatched(1), 60000);
    m_program->type("unplug");
    QTRY_VERIFY_WITH_TIMEOUT(!m_program->isRunning(), 60000);
    QCOMPARE(m_program->process().exitStatus(), QProcess::NormalExit);
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::ProgramEndTest)
#include "tst_programend.moc"
