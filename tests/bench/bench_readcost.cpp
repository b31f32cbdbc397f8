// SPDX-License-Identifier: GPL-3.0-or-later
// What single locks cost. The first workload takes 100 Redisson locks a second for 150 ms each, and counts the commands
// of a default watch for each hold. The second compares the CPU time of `list` for one key of 30,000 bytes that repeats
// a short lock word with that for a random key of the same length.
#include "bench/benchreport.h"
#include "redis/sandboxserver.h"
#include "redis/serverfacts.h"
#include "support/blockingclient.h"
#include "support/buildpaths.h"

#include <QCoreApplication>
#include <QProcess>
#include <QRandomGenerator>

#include <sys/resource.h>
#include <thread>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr int locksPerTick = 5;
constexpr int ticksPerHold = 3;
constexpr int commandsOfHold = 5;
constexpr qsizetype longKeyBytes = 30'000;

QStringList argumentsFor(const SandboxServer& server, const QString& command)
{
    return { QStringLiteral("--uri"), QStringLiteral("unix://%1").arg(server.socketPath()), command,
        QStringLiteral("--json") };
}

void takeLocks(BlockingClient& client, int firstLock, int ticks)
{
    const auto keyOf = [firstLock](int tick, int lock) -> QByteArray {
        return "lock:order:" + QByteArray::number(firstLock + tick * locksPerTick + lock);
    };
    for (int tick = 0; tick < ticks + ticksPerHold; ++tick) {
        for (int lock = 0; lock < locksPerTick && tick < ticks; ++lock) {
            client.queue({ "HINCRBY", keyOf(tick, lock), "7d0c3e5a-5b8f-4c83-9f0e-2f6d1f1b7a10:57", "1" });
            client.run({ "PEXPIRE", keyOf(tick, lock), "30000" });
            client.read();
        }

        for (int lock = 0; lock < locksPerTick && tick >= ticksPerHold; ++lock) {
            const QByteArray key = keyOf(tick - ticksPerHold, lock);
            const QByteArray latch = "redisson_unlock_latch:{" + key + "}:5f0c1d2e3a4b5c6d7e8f901234abcdef";
            client.run({ "DEL", key });
            client.run({ "SET", latch, "1", "PX", "13500" });
            client.run({ "DEL", latch });
        }
        std::this_thread::sleep_for(50ms);
    }
}

void reportCommandsPerHold(BlockingClient& client, const SandboxServer& server, bool hasNotifications)
{
    constexpr int ticks = 300;
    client.run({ "CONFIG", "SET", "notify-keyspace-events", hasNotifications ? "Kg$hszlxe" : "" });
    QProcess program;
    program.setStandardOutputFile(QProcess::nullDevice());
    program.start(cliPath(), argumentsFor(server, QStringLiteral("watch")));
    program.waitForStarted();
    takeLocks(client, 100'000, ticks / 3);

    client.run({ "CONFIG", "RESETSTAT" });
    takeLocks(client, 200'000, ticks);
    const QByteArray info = client.run({ "INFO", "all" }).text;
    program.terminate();
    program.waitForFinished();

    const double commands = double(infoNumber(info, "total_commands_processed")) / (ticks * locksPerTick);
    const double ofWatch = info.contains("cmdstat_hscan") ? commands - commandsOfHold : bench::notMeasured;
    bench::report(hasNotifications ? "Redisson holds with notifications" : "Redisson holds with tracking", {},
        { { "commands per hold", ofWatch, hasNotifications ? 4.0 : 5.5 } });
}

double cpuSecondsOfChildren()
{
    rusage usage {};
    getrusage(RUSAGE_CHILDREN, &usage);
    return double(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec)
        + double(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) * 1e-6;
}

double costOfListing(BlockingClient& client, const SandboxServer& server, const QByteArray& name)
{
    client.run({ "FLUSHALL" });
    client.run({ "SET", "cache:" + name, "7f9c2ba4e88f827d616045507605853e", "EX", "600" });

    std::vector<double> costs;
    for (int run = 0; run < 3; ++run) {
        const double before = cpuSecondsOfChildren();
        QProcess program;
        program.setStandardOutputFile(QProcess::nullDevice());
        program.start(cliPath(), argumentsFor(server, QStringLiteral("list")));
        if (!program.waitForFinished() || program.exitCode() != 0)
            return bench::notMeasured;
        costs.push_back(cpuSecondsOfChildren() - before);
    }
    return bench::median(costs);
}

void reportLongKeys(BlockingClient& client, const SandboxServer& server)
{
    QRandomGenerator random(1);
    QByteArray bytes(longKeyBytes, '\0');
    for (char& byte : bytes)
        byte = char(random.bounded(256));
    const double ofRandom
        = costOfListing(client, server, bytes.toBase64(QByteArray::Base64UrlEncoding).first(longKeyBytes));

    std::vector<bench::Goal> goals;
    for (const char* word : { "lck1", "LckAb", "JobRun" }) {
        const QByteArray name = QByteArray(word).repeated(longKeyBytes).first(longKeyBytes);
        goals.push_back({ word, costOfListing(client, server, name) / ofRandom, 4 });
    }
    bench::report("CPU time for a long, repetitive key, relative to a random one", {}, goals);
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    auto server = SandboxServer::start();
    if (!server)
        return 1;
    BlockingClient client((*server)->socketPath());

    reportCommandsPerHold(client, **server, false);
    reportCommandsPerHold(client, **server, true);
    reportLongKeys(client, **server);
    return 0;
}
