// SPDX-License-Identifier: GPL-3.0-or-later
// What being watched costs a server: its own CPU time for the same traffic (10 000 lock changes a second on 100 000
// locks) with nobody watching, with an ear for keyspace notifications, and with one for client tracking. The price of
// notifications themselves, nobody listening, is told apart. Rounds in turn on one server, medians.
// The second workload is a busy cache with few locks. There, a default watch and a watch with a pattern are compared
// with a bare subscriber to all keys, and the default watch has to see the locks that have ordinary names.
#include "bench/benchreport.h"
#include "bench/busycache.h"
#include "redis/sandboxserver.h"
#include "support/blockingclient.h"
#include "support/buildpaths.h"

#include <QCoreApplication>
#include <QFile>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <random>
#include <thread>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr quint32 locks = 100'000;
constexpr int perSecond = 10'000;
constexpr int seconds = 5;
constexpr int rounds = 3;
constexpr auto beat = 10ms;
constexpr const char* notifyFlags = "Kg$hszlxe"; // what the watch asks for: it has families of every type

QByteArray keyOf(quint32 number) { return "lock:orders:" + QByteArray::number(number); }

void fill(BlockingClient& client)
{
    for (quint32 i = 0; i < locks; ++i) {
        client.queue({ "SET", keyOf(i), "token-" + QByteArray::number(i), "PX", "3600000" });
        if (i % 1000 == 999) {
            client.flush();
            for (int answers = 0; answers < 1000; ++answers)
                client.read();
        }
    }
}

double serverCpuSeconds(BlockingClient& client)
{
    double total = 0;
    for (const QByteArray& line : client.run({ "INFO", "cpu" }).text.split('\n')) {
        if (line.startsWith("used_cpu_sys:") || line.startsWith("used_cpu_user:"))
            total += line.mid(line.indexOf(':') + 1).trimmed().toDouble();
    }
    return total;
}

/// CPU seconds of the server for `seconds` of traffic.
double costOfTraffic(BlockingClient& client)
{
    std::mt19937 random(1);
    const double before = serverCpuSeconds(client);
    const auto start = std::chrono::steady_clock::now(); // the one that sleep_until() goes by
    const int perBeat = perSecond / 100;
    for (int turn = 0; turn < seconds * 100; ++turn) {
        std::this_thread::sleep_until(start + beat * turn);
        for (int i = 0; i < perBeat; ++i) {
            const QByteArray key = keyOf(quint32(random() % locks));
            if (i % 8 == 7)
                client.queue({ "DEL", key });
            else
                client.queue({ "SET", key, "token-" + QByteArray::number(turn), "PX", "3600000" });
        }
        client.flush();
        for (int i = 0; i < perBeat; ++i)
            client.read();
    }
    return serverCpuSeconds(client) - before;
}

/// The same while `lockscope-cli watch` listens in this way and has its first pass behind it.
double costWhileWatched(BlockingClient& client, const SandboxServer& server, const QString& ear)
{
    const QTemporaryDir folder;
    const QString stream = folder.filePath(QStringLiteral("events.json"));
    QProcess program;
    program.setStandardOutputFile(stream);
    program.start(cliPath(),
        { QStringLiteral("--uri"), QStringLiteral("unix://") + server.socketPath(), QStringLiteral("--match"),
            QStringLiteral("lock:*"), QStringLiteral("--pace"), QStringLiteral("full"), QStringLiteral("--listen"), ear,
            QStringLiteral("watch"), QStringLiteral("--json") });
    QFile written(stream);
    qsizetype found = 0;
    const bool isWatching = QTest::qWaitFor(
        [&] {
            if (written.isOpen() || written.open(QIODevice::ReadOnly))
                found += written.readAll().count("\"found\"");
            return found >= qsizetype(locks) * 8 / 10;
        },
        60'000);
    const double cost = isWatching ? costOfTraffic(client) : bench::notMeasured;
    program.terminate();
    if (!program.waitForFinished(10'000))
        program.kill();
    program.waitForFinished(5000);
    // It says so when it cannot listen, and then this would measure its passes.
    return program.readAllStandardError().contains("polling") ? bench::notMeasured : cost;
}

void report(const char* name, const std::vector<double>& watched, const std::vector<double>& alone)
{
    const double changes = double(perSecond) * seconds;
    bench::report(name,
        { { QStringLiteral("changes"), changes }, { QStringLiteral("server_cpu_s"), bench::median(watched) },
            { QStringLiteral("server_cpu_s_alone"), bench::median(alone) },
            { QStringLiteral("ratio"), bench::median(watched) / bench::median(alone) },
            { QStringLiteral("extra_us_a_change"), (bench::median(watched) - bench::median(alone)) * 1e6 / changes } });
}

double costOfCache(BlockingClient& client, bench::BusyCache& cache)
{
    const double before = serverCpuSeconds(client);
    cache.run(std::chrono::seconds(seconds));
    return serverCpuSeconds(client) - before;
}

/// The subscriber receives every change, and sends no further command.
double costOfCacheWithSubscriber(
    BlockingClient& client, bench::BusyCache& cache, const SandboxServer& server, bool hasNotifications)
{
    BlockingClient subscriber(server.socketPath());
    const QByteArray id = QByteArray::number(subscriber.run({ "CLIENT", "ID" }).number);
    if (hasNotifications) {
        subscriber.run({ "PSUBSCRIBE", "__keyspace@0__:*" });
    } else {
        subscriber.run({ "CLIENT", "TRACKING", "ON", "REDIRECT", id, "BCAST" });
        subscriber.run({ "SUBSCRIBE", "__redis__:invalidate" });
    }

    qint64 messages = 0;
    std::thread reader([&] {
        while (subscriber.read().type != 0)
            ++messages;
    });
    const double cost = costOfCache(client, cache);
    client.run({ "CLIENT", "KILL", "ID", id });
    reader.join();
    return messages > 0 ? cost : bench::notMeasured;
}

struct WatchedCache {
    double cost = bench::notMeasured;
    double shareSeen = 0; ///< of the holds with ordinary names
};

WatchedCache runCacheWithWatch(
    BlockingClient& client, bench::BusyCache& cache, const SandboxServer& server, const QStringList& options)
{
    constexpr auto warmUp = 10s; // for the first scan, and for learning the names of cache keys
    const QTemporaryDir folder;
    QFile events(folder.filePath(QStringLiteral("events.json")));
    const QStringList arguments { QStringLiteral("--uri"), QStringLiteral("unix://%1").arg(server.socketPath()),
        QStringLiteral("watch"), QStringLiteral("--json") };

    QProcess program;
    program.setStandardOutputFile(events.fileName());
    program.start(cliPath(), arguments + options);
    cache.run(warmUp);
    const double cost = costOfCache(client, cache);
    program.terminate();
    program.waitForFinished();

    const QByteArray output = events.open(QIODevice::ReadOnly) ? events.readAll() : QByteArray();
    const QByteArrayList& held = cache.ordinaryLocks();
    const auto seen = std::ranges::count_if(held, [&output](const QByteArray& key) { return output.contains(key); });
    return { output.contains("acquired") ? cost : bench::notMeasured, double(seen) / double(held.size()) };
}

void reportBusyCache(BlockingClient& client, const SandboxServer& server, bool hasNotifications)
{
    client.run({ "FLUSHALL" });
    client.run({ "CONFIG", "SET", "notify-keyspace-events", hasNotifications ? notifyFlags : "" });
    bench::BusyCache cache(client);
    cache.fill();

    const QStringList pattern { QStringLiteral("--match"), QStringLiteral("lock:*") };
    std::vector<double> subscribed;
    std::vector<double> watched;
    std::vector<double> matched;
    double shareSeen = 0;
    for (int round = 0; round < rounds; ++round) {
        const double alone = costOfCache(client, cache);
        subscribed.push_back(costOfCacheWithSubscriber(client, cache, server, hasNotifications) / alone);
        const WatchedCache byDefault = runCacheWithWatch(client, cache, server, {});
        watched.push_back(byDefault.cost / alone);
        shareSeen += byDefault.shareSeen / rounds;
        matched.push_back(runCacheWithWatch(client, cache, server, pattern).cost / alone);
    }

    bench::report(
        hasNotifications ? "server CPU, busy cache with notifications" : "server CPU, busy cache with tracking",
        { { QStringLiteral("ratio_bare_subscriber"), bench::median(subscribed) },
            { QStringLiteral("ratio_default_watch"), bench::median(watched) },
            { QStringLiteral("ratio_watch_with_pattern"), bench::median(matched) } },
        { { "server CPU time, relative to a bare subscriber", bench::median(watched) / bench::median(subscribed),
              1.35 },
            { "share of the ordinarily named holds that were seen", shareSeen, 0.95, bench::Goal::Kind::AtLeast } });
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    SandboxServer::Options options;
    options.notifyFlags.clear();
    auto server = SandboxServer::start(options);
    if (!server)
        return 1;
    BlockingClient client((*server)->socketPath());
    std::vector<double> alone;
    std::vector<double> notified;
    std::vector<double> notifications;
    std::vector<double> tracking;
    for (int round = 0; round < rounds; ++round) {
        client.run({ "CONFIG", "SET", "notify-keyspace-events", "" });
        client.run({ "FLUSHALL" });
        fill(client);
        alone.push_back(costOfTraffic(client));
        tracking.push_back(costWhileWatched(client, **server, QStringLiteral("tracking")));
        client.run({ "CONFIG", "SET", "notify-keyspace-events", notifyFlags });
        notified.push_back(costOfTraffic(client));
        notifications.push_back(costWhileWatched(client, **server, QStringLiteral("notifications")));
    }
    report("server CPU, notifications switched on, nobody listening", notified, alone);
    report("server CPU, watched by keyspace notifications", notifications, alone);
    report("server CPU, watched by client tracking", tracking, alone);

    reportBusyCache(client, **server, false);
    reportBusyCache(client, **server, true);
    return 0;
}
