// SPDX-License-Identifier: GPL-3.0-or-later
// What the account of lock groups costs: its memory and speed for a million distinct keys, and the commands and CPU
// time of `watch` compared with an earlier build, which LOCKSCOPE_BASELINE_CLI names. The two builds take turns.
// Usage: bench_account [keys [rounds]]
#include "assessment/lockaccount.h"
#include "bench/benchreport.h"
#include "redis/sandboxserver.h"
#include "support/blockingclient.h"
#include "support/buildpaths.h"

#include <QCoreApplication>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <cmath>
#include <thread>
#include <unistd.h>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr int idleLocks = 1000;
constexpr auto idleTime = 10s;
constexpr int holdsPerBeat = 50;
constexpr int beats = 500;
constexpr auto beat = 10ms;
/// A hold lasts this many beats, so that the watch can read it.
constexpr int beatsPerHold = 20;

/// Letters are not identifiers, so each `group` has a pattern of its own.
QByteArray keyOf(quint32 group, quint32 number)
{
    QByteArray name = QByteArray::number(group);
    std::ranges::transform(name, name.begin(), [](char digit) { return char(digit - '0' + 'a'); });
    return "lock:" + name + ':' + QByteArray::number(number);
}

QByteArray tokenOf(quint32 number)
{
    return "f47ac10b-58cc-4372-a567-" + QByteArray::number(number).rightJustified(12, '0');
}

/// Each key is acquired once. An expiry costs the most, because the account waits for the key's next holder.
bool benchAccount(const char* name, quint32 keys, quint32 groups, LockEventKind ending)
{
    const double before = bench::residentMb();
    const double started = bench::threadCpuSeconds();
    double peakMb = 0;
    LockAccount account;
    LockEvent event;
    event.hasToken = true;
    for (quint32 number = 0; number < keys; ++number) {
        event.key = keyOf(number % groups, number);
        event.token = tokenOf(number);
        event.atMs = number / 50;
        event.kind = LockEventKind::Acquired;
        event.hold = {};
        account.take(event);
        event.kind = ending;
        event.hold = { .heldMs = 1 + number % 2000, .lease = 2s, .isStartKnown = true };
        account.take(event);
        if (number % 10'000 == 0)
            peakMb = std::max(peakMb, bench::residentMb() - before);
    }
    const double perSecond = 2 * double(keys) / (bench::threadCpuSeconds() - started);
    return bench::report(name,
        { { QStringLiteral("keys"), qint64(keys) }, { QStringLiteral("groups"), qint64(account.totals().size()) } },
        { { "events a CPU second", std::round(perSecond), 100'000, bench::Goal::Kind::AtLeast },
            { "MB", std::max(peakMb, bench::residentMb() - before), 20 } });
}

double processCpuSeconds(qint64 process)
{
    QFile file(QStringLiteral("/proc/%1/stat").arg(process));
    if (!file.open(QIODevice::ReadOnly))
        return bench::notMeasured;
    const QByteArray stat = file.readAll();
    const QByteArrayList fields = stat.mid(stat.lastIndexOf(')') + 2).split(' ');
    constexpr int userTime = 11;
    return (fields.value(userTime).toDouble() + fields.value(userTime + 1).toDouble()) / double(sysconf(_SC_CLK_TCK));
}

double commandsProcessed(BlockingClient& client)
{
    constexpr QByteArrayView field = "total_commands_processed:";
    const QByteArray stats = client.run({ "INFO", "stats" }).text;
    return stats.mid(stats.indexOf(field) + field.size()).split('\r').constFirst().toDouble();
}

void holdLocks(BlockingClient& client)
{
    const auto start = std::chrono::steady_clock::now(); // the one that sleep_until() goes by
    for (int turn = 0; turn < beats + beatsPerHold; ++turn) {
        std::this_thread::sleep_until(start + beat * turn);
        int commands = 0;
        for (int i = 0; i < holdsPerBeat; ++i) {
            const auto number = quint32(idleLocks + turn * holdsPerBeat + i);
            if (turn < beats)
                client.queue({ "SET", keyOf(quint32(i), number), tokenOf(number), "NX", "PX", "30000" });
            if (turn >= beatsPerHold)
                client.queue({ "DEL", keyOf(quint32(i), number - beatsPerHold * holdsPerBeat) });
            commands += int(turn < beats) + int(turn >= beatsPerHold);
        }
        client.flush();
        while (commands-- > 0)
            client.read();
    }
}

struct WatchCosts {
    std::vector<double> idleCommands;
    std::vector<double> eventsPerCpuSecond;
};

/// Adds nothing if the watch does not start.
void measureWatch(WatchCosts& costs, const QString& cli, const SandboxServer& server)
{
    BlockingClient client(server.socketPath());
    const QTemporaryDir folder;
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("XDG_DATA_HOME"), folder.path());
    QFile written(folder.filePath(QStringLiteral("events.json")));
    QProcess program;
    program.setProcessEnvironment(environment);
    program.setStandardOutputFile(written.fileName());
    program.start(cli,
        QStringList { QStringLiteral("--uri"), u"unix://" + server.socketPath() }
            + QStringLiteral("--match lock:* --pace full watch --json").split(u' '));
    qsizetype found = 0;
    const auto hasFoundAll = [&] {
        if (written.isOpen() || written.open(QIODevice::ReadOnly))
            found += written.readAll().count('\n');
        return found >= idleLocks;
    };
    if (QTest::qWaitFor(hasFoundAll, 30'000)) {
        const double commandsBefore = commandsProcessed(client);
        std::this_thread::sleep_for(idleTime);
        costs.idleCommands.push_back(commandsProcessed(client) - commandsBefore - 1);
        std::ignore = written.readAll();
        const double cpuBefore = processCpuSeconds(program.processId());
        holdLocks(client);
        std::this_thread::sleep_for(1s); // for the last events
        const double cpu = processCpuSeconds(program.processId()) - cpuBefore;
        costs.eventsPerCpuSecond.push_back(double(written.readAll().count('\n')) / cpu);
    }
    program.terminate();
    if (!program.waitForFinished(10'000))
        program.kill();
    program.waitForFinished(5000);
}

bool benchWatch(const QString& baselineCli, int rounds)
{
    const auto server = SandboxServer::start();
    if (!server)
        return false;
    BlockingClient client((*server)->socketPath());
    for (quint32 number = 0; number < idleLocks; ++number)
        client.run({ "SET", keyOf(number % 50, number), tokenOf(number), "PX", "36000000" });
    WatchCosts current;
    WatchCosts baseline;
    for (int round = 0; round < rounds; ++round) {
        measureWatch(baseline, baselineCli, **server);
        measureWatch(current, cliPath(), **server);
    }
    const double commands = bench::median(current.idleCommands);
    const double events = bench::median(current.eventsPerCpuSecond);
    QJsonObject values { { QStringLiteral("idle_commands"), commands },
        { QStringLiteral("events_per_cpu_second"), std::round(events) } };
    const double eventsBefore = bench::median(baseline.eventsPerCpuSecond);
    values.insert(QStringLiteral("baseline_idle_commands"), bench::median(baseline.idleCommands));
    values.insert(QStringLiteral("baseline_events_per_cpu_second"), std::round(eventsBefore));
    // Periodic commands make the count vary, so the baseline's own spread is allowed.
    return bench::report("watch with the account, against the baseline", values,
        { { "commands of an idle watch", commands, bench::percentile(baseline.idleCommands, 1) },
            { "share of the baseline's throughput", events / eventsBefore, 0.9, bench::Goal::Kind::AtLeast } });
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const quint32 keys = argc > 1 ? QByteArray(argv[1]).toUInt() : 1'000'000;
    const int rounds = argc > 2 ? QByteArray(argv[2]).toInt() : 5;
    // The most expensive case is first, because later ones reuse its memory.
    bool isMet = benchAccount("account, expiries in 5,000 groups", keys, 5000, LockEventKind::Expired);
    isMet = benchAccount("account, releases in 50 groups", keys, 50, LockEventKind::Released) && isMet;

    const QString baselineCli = qEnvironmentVariable("LOCKSCOPE_BASELINE_CLI");
    if (!baselineCli.isEmpty())
        isMet = benchWatch(baselineCli, rounds) && isMet;
    return isMet ? 0 : 1;
}
