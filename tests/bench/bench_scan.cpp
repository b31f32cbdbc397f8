// SPDX-License-Identifier: GPL-3.0-or-later
// `lockscope-cli list` with default options: 100 locks among cache keys, against a bare SCAN MATCH COUNT 1000 loop and
// against `redis-cli --scan` with GET and PTTL, in turn on one server. The server is the first redis-server in PATH.
// Variables:
//   LOCKSCOPE_BENCH_KEYS      cache keys (1000000)
//   LOCKSCOPE_BENCH_SESSIONS  how many of them are PHP sessions, which match the key pattern of Magento (a quarter)
//   LOCKSCOPE_BENCH_RTT_MS    round-trip time of a simulated link (0: a Unix socket)
//   LOCKSCOPE_BENCH_ROUNDS    runs of which the median is reported (3)
//   LOCKSCOPE_BENCH_BASELINE  an earlier lockscope-cli, to compare the tuned list with
//   LOCKSCOPE_BENCH_PARTS     which of "speed,effects,tuned" to run (all)
#include "bench/otherclient.h"
#include "redis/link/connection.h"
#include "redis/sandboxserver.h"
#include "redis/serverfacts.h"
#include "support/buildpaths.h"
#include "support/tcpproxy.h"
#include "watch/watchengine.h"

#include <QCoreApplication>
#include <QEventLoop>
#include <QProcess>

#include <cmath>
#include <functional>
#include <map>

#ifdef Q_OS_LINUX
#include <sched.h>
#endif

using namespace lockscope;

namespace {

constexpr int lockCount = 100;

int setting(const char* name, int fallback)
{
    return qEnvironmentVariableIsSet(name) ? qEnvironmentVariableIntValue(name) : fallback;
}

/// Standard output of a program, or nothing if it failed. The event loop runs meanwhile, for the simulated link.
std::optional<QByteArray> outputOf(const QString& program, const QStringList& arguments, bool isKept = true)
{
    QProcess process;
    QEventLoop loop;
    QObject::connect(&process, &QProcess::finished, &loop, &QEventLoop::quit);
    if (!isKept)
        process.setStandardOutputFile(QProcess::nullDevice());
    process.start(program, arguments);
    if (!process.waitForStarted())
        return {};
    loop.exec();
    return process.exitCode() == 0 ? std::optional(process.readAllStandardOutput()) : std::nullopt;
}

QJsonArray listedLocks(const QString& uri, const QStringList& options = {})
{
    const QStringList arguments { QStringLiteral("--uri"), uri, QStringLiteral("list"), QStringLiteral("--json") };
    const QByteArray json = outputOf(cliPath(), arguments + options).value_or(QByteArray());
    return QJsonDocument::fromJson(json).object().value(QLatin1StringView("locks")).toArray();
}

bool bareScan(const ConnectionSpec& spec)
{
    Connection connection(spec, std::make_shared<CommandGate>(true));
    QEventLoop loop;
    std::function<void(const QByteArray&)> next = [&](const QByteArray& cursor) {
        connection.send({ "SCAN", cursor, "MATCH", "lock:*", "COUNT", "1000" }, [&](const Result<ReplyView>& reply) {
            if (!reply || reply->at(0).bytes() == "0")
                loop.exit(reply ? 0 : 1);
            else
                next(reply->at(0).toByteArray());
        });
    };
    QObject::connect(&connection, &Connection::ready, &loop, [&next] { next("0"); });
    connection.open();
    return loop.exec() == 0;
}

/// Lists the locks as an operator without Lockscope would. A second redis-cli reads each key that the first finds.
bool listWithRedisCli(const QString& socket)
{
    const QString script = QStringLiteral(R"(redis-cli -s "$0" --scan --pattern 'lock:*' |
        awk '{ print "GET", $0; print "PTTL", $0 }' | redis-cli -s "$0")");
    const std::optional<QByteArray> replies = outputOf(QStringLiteral("sh"), { QStringLiteral("-c"), script, socket });
    return replies && replies->count('\n') >= 2 * lockCount; // SCAN can return a key twice
}

/// Until the engine that feeds the window has its first complete table.
bool firstTable(const ConnectionSpec& spec)
{
    WatchEngine engine(spec, std::make_shared<CommandGate>(true), {});
    QEventLoop loop;
    QObject::connect(&engine, &WatchEngine::passCompleted, &loop, &QEventLoop::quit);
    QObject::connect(&engine, &WatchEngine::failed, &loop, &QEventLoop::quit);
    engine.start();
    loop.exec();
    return engine.snapshot().locks.size() == lockCount;
}

void addLocks(BlockingClient& client, int count)
{
    client.run(
        { "EVAL", "for i = 1, ARGV[1] do redis.call('SET', 'lock:order:' .. i, redis.sha1hex(i), 'EX', 36000) end", "0",
            QByteArray::number(count) });
}

/// Five groups of names with numbers and digests, values of 100 bytes, no TTL.
void addCache(BlockingClient& client, int count)
{
    for (const char* prefix : { "cache:page", "cache:api:v2:product", "user:profile", "feed" })
        client.run({ "DEBUG", "POPULATE", QByteArray::number(count / 5), prefix, "100" });
    constexpr int batch = 100'000;
    const QByteArray script = "local v = string.rep('<p> ', 25) "
                              "for i = ARGV[1], ARGV[2] do redis.call('SET', 'fragment:' .. redis.sha1hex(i), v) end";
    for (int first = 0; first < count / 5; first += batch)
        client.run({ "EVAL", script, "0", QByteArray::number(first + 1),
            QByteArray::number(std::min(first + batch, count / 5)) });
}

void addSessions(BlockingClient& client, int count)
{
    constexpr int batch = 50'000;
    const QByteArray script = "for i = ARGV[1], ARGV[2] do redis.call('SET', 'sess_' .. redis.sha1hex(i):sub(1, 26), "
                              "'user|i:' .. i .. ';cart|a:0:{}', 'EX', 36000) end";
    for (int first = 0; first < count; first += batch)
        client.run(
            { "EVAL", script, "0", QByteArray::number(first + 1), QByteArray::number(std::min(first + batch, count)) });
}

double commandsSoFar(BlockingClient& client)
{
    return double(infoNumber(client.run({ "INFO", "stats" }).text, "total_commands_processed"));
}

/// Medians of named series.
class Series {
public:
    void add(const QString& name, double value) { m_values[name].push_back(value); }
    void time(const char* name, const std::function<bool()>& work)
    {
        QElapsedTimer timer;
        timer.start();
        const bool isDone = work();
        add(QString::fromLatin1(name), isDone ? bench::elapsedMs(timer) / 1000 : HUGE_VAL);
    }
    [[nodiscard]] double operator[](const char* name) const
    {
        const auto found = m_values.find(QString::fromLatin1(name));
        const double median = found == m_values.end() ? HUGE_VAL : bench::median(found->second);
        return median == HUGE_VAL ? bench::notMeasured : median;
    }
    [[nodiscard]] QJsonObject json() const
    {
        QJsonObject object;
        for (const auto& [name, values] : m_values)
            object.insert(name, bench::median(values));
        return object;
    }

private:
    std::map<QString, std::vector<double>> m_values;
};

/// Restricts a process (0: this thread, and those that it starts) to the first CPU, to the others, or to all.
enum class Cpus : quint8 { First, Others, All };

void runOn([[maybe_unused]] qint64 process, [[maybe_unused]] Cpus cpus)
{
#ifdef Q_OS_LINUX
    cpu_set_t set {};
    for (unsigned cpu = 0; cpu < std::thread::hardware_concurrency(); ++cpu) {
        if (cpus == Cpus::All || (cpu == 0) == (cpus == Cpus::First))
            CPU_SET(cpu, &set);
    }
    sched_setaffinity(pid_t(process), sizeof set, &set);
#endif
}

/// The scanning client is on another machine, so it must not take a CPU from the server or from the other client.
double otherP99(const SandboxServer& server, const std::function<bool()>& work)
{
    runOn(server.processId(), Cpus::First);
    runOn(0, Cpus::First);
    bench::OtherClient other(server.socketPath());
    runOn(0, Cpus::Others);
    const bool isDone = work();
    runOn(0, Cpus::All);
    runOn(server.processId(), Cpus::All);
    const double p99 = bench::percentile(other.end(), 0.99);
    return isDone ? p99 : HUGE_VAL;
}

bool measureSpeed(const SandboxServer& server, BlockingClient& client)
{
    const int rttMs = setting("LOCKSCOPE_BENCH_RTT_MS", 0);
    const int keys = setting("LOCKSCOPE_BENCH_KEYS", 1'000'000);
    const int sessions = setting("LOCKSCOPE_BENCH_SESSIONS", keys / 4);
    addCache(client, keys - sessions);
    addSessions(client, sessions);
    addLocks(client, lockCount);
    const QString& socket = server.socketPath();
    TcpProxy link(socket);
    link.setDelay(Milliseconds(rttMs / 2));
    const ConnectionSpec spec = rttMs > 0 ? link.spec() : server.spec();
    const QString uri
        = rttMs > 0 ? QStringLiteral("redis://") + spec.endpoint().text() : QStringLiteral("unix://") + socket;
    const QString glob = QStringLiteral("lock:*");
    const auto scan = [&spec] { return bareScan(spec); };
    const auto list = [&uri] { return listedLocks(uri).size() == lockCount; };
    Series runs;
    for (int round = 0; round < setting("LOCKSCOPE_BENCH_ROUNDS", 3); ++round) {
        runs.time("bare_scan_s", scan);
        const double before = commandsSoFar(client);
        runs.time("list_s", list);
        runs.add(QStringLiteral("list_commands"), commandsSoFar(client) - before);
        runs.time("match_s", [&] { return listedLocks(uri, { QStringLiteral("--match"), glob }).size() == lockCount; });
        runs.time("first_table_s", [&spec] { return firstTable(spec); });
        if (rttMs > 0) // a slow link spares the server, and redis-cli would take an hour at ten keys a call
            continue;

        runs.add(QStringLiteral("other_p99_ms_bare_scan"), otherP99(server, scan));
        runs.add(QStringLiteral("other_p99_ms_list"), otherP99(server, list));
        runs.time("redis_cli_s", [&socket] { return listWithRedisCli(socket); });
    }
    QJsonObject values = runs.json();
    values.insert(QStringLiteral("keys"), client.run({ "DBSIZE" }).number);
    values.insert(QStringLiteral("rtt_ms"), rttMs);
    values.insert(QStringLiteral("server"), QString::fromUtf8(factsIn(client.run({ "INFO" }).text).version));

    const bool isSlowLink = rttMs >= 30;
    const double bare = runs["bare_scan_s"];
    std::vector<bench::Goal> goals {
        { "list to bare SCAN", runs["list_s"] / bare, isSlowLink ? 0.25 : 4.2 },
        { "first table to bare SCAN", runs["first_table_s"] / bare, isSlowLink ? 0.25 : 4.1 },
        { "list --match to bare SCAN", runs["match_s"] / bare, 2 },
        { "commands sent by list", runs["list_commands"], 30'000 },
    };
    if (rttMs == 0) {
        const double addedMs = runs["other_p99_ms_list"] - runs["other_p99_ms_bare_scan"];
        goals.push_back({ "other clients' p99 above bare SCAN, ms", addedMs, 1 });
    }
    return bench::report("100 locks among cache keys, default options", values, goals);
}

/// 9,000 cold keys, 1,000 hot keys and the locks; then `disturb`, then 3,000 writes into full memory.
double survivingLocks(BlockingClient& client, const std::function<void()>& disturb)
{
    client.run({ "FLUSHALL" });
    client.run({ "CONFIG", "SET", "maxmemory", "0" });
    client.run({ "CONFIG", "SET", "maxmemory-policy", "allkeys-lru" });
    const QByteArray restore = "redis.call('SET', 'seed', ARGV[3]) local dump = redis.call('DUMP', 'seed') "
                               "redis.call('DEL', 'seed') for i = 1, ARGV[2] do "
                               "redis.call('RESTORE', ARGV[1] .. i, 3600000, dump, 'IDLETIME', ARGV[4]) end";
    const QByteArray page = QByteArray("<p> ").repeated(50);
    client.run({ "EVAL", restore, "0", "cold:", "9000", page, "3000" });
    client.run({ "EVAL", restore, "0", "hot:", "1000", page, "5" });
    client.run(
        { "EVAL", restore, "0", "lock:", QByteArray::number(lockCount), "7f9c2ba4e88f827d616045507605853e", "5" });
    disturb();
    client.run(
        { "CONFIG", "SET", "maxmemory", QByteArray::number(factsIn(client.run({ "INFO" }).text).memoryUsedBytes) });
    for (int i = 0; i < 3000; ++i)
        client.run({ "SET", "new:" + QByteArray::number(i), page });
    client.run({ "CONFIG", "SET", "maxmemory", "0" });
    return double(client.run({ "KEYS", "lock:*" }).items.size());
}

bool measureEffects(const SandboxServer& server, BlockingClient& client)
{
    const QString uri = QStringLiteral("unix://") + server.socketPath();
    const double undisturbed = survivingLocks(client, [] {});
    qsizetype listed = 0;
    const double survivors = survivingLocks(client, [&] { listed = listedLocks(uri).size(); });
    client.run({ "FLUSHALL" });
    addLocks(client, 1);
    client.run({ "RESTORE", "lock:order:1", "0", client.run({ "DUMP", "lock:order:1" }).text, "REPLACE", "IDLETIME",
        "82800" });
    const double hours = listedLocks(uri).at(0).toObject().value(QLatin1StringView("held_ms")).toDouble() / 3.6e6;
    return bench::report("effects of one list", { { QStringLiteral("survivors_without_list"), undisturbed } },
        { { "locks surviving memory pressure", listed == lockCount ? survivors : bench::notMeasured, undisturbed,
              bench::Goal::Kind::AtLeast },
            { "age of a lock idle for 23 h, in h", hours, 23, bench::Goal::Kind::AtLeast } });
}

bool compareTunedList(const SandboxServer& server, BlockingClient& client, const QString& baseline)
{
    client.run({ "DEBUG", "POPULATE", "900000", "other", "16" });
    addLocks(client, 100'000);
    const QStringList arguments = QStringLiteral("list --json --pace full --match lock:* --uri").split(u' ')
        << QStringLiteral("unix://") + server.socketPath();
    Series runs;
    for (int round = 0; round < 3 * setting("LOCKSCOPE_BENCH_ROUNDS", 3); ++round) {
        runs.time("baseline_s", [&] { return outputOf(baseline, arguments, false).has_value(); });
        runs.time("list_s", [&] { return outputOf(cliPath(), arguments, false).has_value(); });
    }
    return bench::report("tuned list, 100 000 locks of 1 000 000 keys", runs.json(),
        { { "tuned list to baseline", runs["list_s"] / runs["baseline_s"], 1.1 } });
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const QString parts = qEnvironmentVariable("LOCKSCOPE_BENCH_PARTS", QStringLiteral("speed,effects,tuned"));
    const QString baseline = qEnvironmentVariable("LOCKSCOPE_BENCH_BASELINE");
    const auto run = [&parts](const char* part, const auto& measure) {
        if (!parts.contains(QLatin1StringView(part)))
            return true;
        const auto server = SandboxServer::start();
        if (!server)
            return false;
        BlockingClient client((*server)->socketPath());
        return measure(**server, client);
    };
    bool met = run("speed", measureSpeed);
    met = run("effects", measureEffects) && met;
    const auto compare = [&baseline](const SandboxServer& server, BlockingClient& client) {
        return compareTunedList(server, client, baseline);
    };
    met = (baseline.isEmpty() || run("tuned", compare)) && met;
    return met ? 0 : 1;
}
