// SPDX-License-Identifier: GPL-3.0-or-later
// What a small release costs among 200,000 other keys: round trips, commands and disk syncs. These are counts, so they
// do not depend on the machine. The disk syncs need strace. An argument names another lockscope-cli to measure.
#include "bench/benchreport.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/tcpproxy.h"

#include <QCoreApplication>
#include <QDir>
#include <QEventLoop>

using namespace lockscope;

namespace {

constexpr int bulkLocks = 200;

QStringList wordsOf(const char* line) { return QString::fromLatin1(line).split(u' '); }

/// The requests on all connections, each of which is one write of the client.
double roundTripsOf(CliFixture& cli, const char* line)
{
    TcpProxy proxy(cli.server().socketPath());
    int requests = 0;
    QObject::connect(&proxy, &TcpProxy::requestArrived, &proxy, [&requests] { ++requests; });

    const QStringList uri { QStringLiteral("--uri"), QStringLiteral("redis://") + proxy.spec().endpoint().text() };
    const auto process = cli.start(uri + wordsOf(line));
    QEventLoop loop;
    QObject::connect(process.get(), &QProcess::finished, &loop, &QEventLoop::quit);
    loop.exec();
    return process->exitCode() == 0 ? requests : bench::notMeasured;
}

double commandsOf(CliFixture& cli, const char* line)
{
    constexpr QByteArrayView field = "total_commands_processed:";
    cli.ask({ "CONFIG", "RESETSTAT" });
    if (cli.run(wordsOf(line)).status != 0)
        return bench::notMeasured;

    const QByteArray stats = cli.ask({ "INFO", "stats" });
    return stats.sliced(stats.indexOf(field) + field.size()).split('\r').constFirst().toDouble();
}

double diskSyncsOfBulkRelease(CliFixture& cli, const QString& program)
{
    cli.setEnvironment(QStringLiteral("XDG_CONFIG_HOME"), cli.path(QStringLiteral("config")));
    QDir().mkpath(cli.path(QStringLiteral("config/lockscope")));
    QFile settings(cli.path(QStringLiteral("config/lockscope/lockscope.ini")));
    if (!settings.open(QIODevice::WriteOnly) || settings.write("[safety]\nmaximum-locks-per-act=500\n") <= 0)
        return bench::notMeasured;
    settings.close();
    for (int i = 0; i < bulkLocks; ++i)
        cli.ask({ "SET", "lock:bulk:" + QByteArray::number(i), "web-3:4711", "EX", "600" });

    QFile calls(cli.path(QStringLiteral("calls")));
    QProcess strace;
    strace.setProcessEnvironment(cli.environment());
    strace.start(QStringLiteral("strace"),
        wordsOf("-f -e trace=fsync,fdatasync -o") + QStringList { calls.fileName(), program }
            + wordsOf("force-release --match lock:bulk:* --reason test --yes"));
    if (CliFixture::finish(strace).status != 0 || !calls.open(QIODevice::ReadOnly))
        return bench::notMeasured;
    return double(calls.readAll().count("sync("));
}

void fillServer(CliFixture& cli)
{
    cli.ask({ "EVAL",
        "for n = 1, 200000 do if n % 10 == 0 then redis.call('HSET', 'user:' .. n, 'name', 'n' .. n) "
        "else redis.call('SET', 'cache:product:' .. n, '{}', 'EX', 9000) end end",
        "0" });
    cli.ask({ "SET", "lock:string", "web-3:4711", "EX", "9000" });
    cli.ask({ "SET", "lock:order:5", "web-3:4711", "EX", "9000" });
    cli.ask({ "HSET", "lock:redisson", "3f2a9c1b-5d4e-4f6a-8b7c-9d0e1f2a3b4c:41", "1" });
    cli.ask({ "EXPIRE", "lock:redisson", "9000" });
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const QString program = QCoreApplication::arguments().value(1, cliPath());
    CliFixture cli(program);
    fillServer(cli);

    // --json leaves out the search for counters, which takes a second at most for any lock.
    const double showString = roundTripsOf(cli, "show lock:string");
    const double showRedisson = roundTripsOf(cli, "show lock:redisson");
    const double releaseString = roundTripsOf(cli, "force-release lock:string --any-token --reason test --yes --json");
    const double releaseRedisson
        = roundTripsOf(cli, "force-release lock:redisson --any-token --reason test --yes --json");
    const double byPattern = commandsOf(cli, "force-release --match lock:order:5 --dry-run");
    const double byFilter = commandsOf(cli, "force-release --filter key==lock:order:5 --dry-run");
    const double syncs = diskSyncsOfBulkRelease(cli, program);

    const bool met = bench::report("a small release among 200,000 keys",
        { { QStringLiteral("show_string_round_trips"), showString },
            { QStringLiteral("show_redisson_round_trips"), showRedisson },
            { QStringLiteral("release_string_round_trips"), releaseString },
            { QStringLiteral("release_redisson_round_trips"), releaseRedisson },
            { QStringLiteral("match_commands"), byPattern }, { QStringLiteral("filter_commands"), byFilter } },
        { { "round trips of show, Redisson to string", showRedisson / showString, 2 },
            { "round trips of force-release, Redisson to string", releaseRedisson / releaseString, 2 },
            { "commands, --filter to --match", byFilter / byPattern, 2 },
            { "disk syncs for releasing 200 locks", syncs, 30 } });
    return met ? 0 : 1;
}
