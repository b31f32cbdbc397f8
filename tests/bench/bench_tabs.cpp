// SPDX-License-Identifier: GPL-3.0-or-later
// The memory and CPU time of the real program with 20 idle deployments, offscreen. Each deployment is its own server
// with default settings and 20 locks. The window records and evaluates alerts, as it does by default.
#include "bench/benchreport.h"
#include "bench/processcpu.h"
#include "connections/savedconnections.h"
#include "redis/sandboxserver.h"
#include "support/blockingclient.h"
#include "support/buildpaths.h"

#include <QCoreApplication>
#include <QProcess>
#include <QTemporaryDir>
#include <QThread>

using namespace lockscope;

namespace {

constexpr int deployments = 20;
constexpr int locksEach = 20;
constexpr int settlingSeconds = 20;
constexpr int measuredSeconds = 30;

/// Null: the server could not be started or saved.
std::unique_ptr<SandboxServer> startSavedServer(const QString& name, const SavedConnectionsFile& book)
{
    SandboxServer::Options options;
    options.notifyFlags.clear();
    auto server = SandboxServer::start(options);
    if (!server)
        return nullptr;
    BlockingClient client((*server)->socketPath());
    for (int i = 0; i < locksEach; ++i)
        client.run({ "SET", "lock:" + QByteArray::number(i), "token-" + QByteArray::number(i), "PX", "3600000" });
    SavedConnection connection;
    connection.id = newConnectionId();
    connection.name = name;
    connection.specs = { (*server)->spec() };
    connection.passwordSource = PasswordSource::None;
    return book.update([&connection](SavedConnections& all) { all.put(connection); }) ? std::move(*server) : nullptr;
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const QTemporaryDir home;
    const SavedConnectionsFile book(home.filePath(QStringLiteral("lockscope/connections.json")));
    std::vector<std::unique_ptr<SandboxServer>> servers;
    QStringList arguments;
    for (int i = 0; i < deployments; ++i) {
        arguments << QStringLiteral("--deployment") << QStringLiteral("shard-%1").arg(i);
        if (!servers.emplace_back(startSavedServer(arguments.last(), book)))
            return 1;
    }
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("QT_QPA_PLATFORM"), QStringLiteral("offscreen"));
    environment.insert(QStringLiteral("XDG_CONFIG_HOME"), home.path());
    environment.insert(QStringLiteral("XDG_DATA_HOME"), home.path());
    QProcess program;
    program.setProcessEnvironment(environment);
    program.start(guiPath(), arguments);
    if (!program.waitForStarted())
        return 1;
    QThread::sleep(settlingSeconds);
    const double before = bench::cpuSecondsOf(program.processId());
    QElapsedTimer timer;
    timer.start();
    QThread::sleep(measuredSeconds);
    const double percent = (bench::cpuSecondsOf(program.processId()) - before) * 1e5 / bench::elapsedMs(timer);
    const double megabytes = bench::residentMb(QString::number(program.processId()));
    const auto watched = std::ranges::count_if(servers, [](const std::unique_ptr<SandboxServer>& server) {
        return BlockingClient(server->socketPath()).run({ "CLIENT", "LIST" }).text.contains("name=lockscope");
    });
    program.terminate();
    program.waitForFinished();
    const bool met = bench::report("20 idle deployments", {},
        { { "watched", double(watched), deployments, bench::Goal::Kind::AtLeast }, { "resident MB", megabytes, 250 },
            { "% of a core", percent, 8.5 } });
    return met ? 0 : 1;
}
