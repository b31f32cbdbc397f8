// SPDX-License-Identifier: GPL-3.0-or-later
// `lockscope-cli diagnose` with default options: how soon a terminal shows an old abandoned lock among 50,000 keys, and
// whether 10,000 contended locks among a million keys are all reported, and with how much memory.
#include "bench/benchreport.h"
#include "support/buildpaths.h"
#include "support/contendedlock.h"
#include "support/pseudoterminal.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QElapsedTimer>

#include <sys/resource.h>

using namespace lockscope;

namespace {

constexpr int contendedLocks = 10'000;

bool measureFirstFinding()
{
    TraceFixture fixture(cliPath());
    fixture.client.run({ "DEBUG", "POPULATE", "50000", "cache:page", "16" });
    fixture.client.run({ "SET", "lock:import", ContendedLock::token });
    const QByteArray dump = fixture.client.run({ "DUMP", "lock:import" }).text;
    fixture.client.run({ "RESTORE", "lock:import", "0", dump, "REPLACE", "IDLETIME", "7200" });
    PseudoTerminal terminal(200, 40);
    QElapsedTimer timer;
    timer.start();
    const auto process
        = terminal.start(cliPath(), QStringLiteral("diagnose --yes").split(u' '), fixture.cli.environment());
    const double seconds
        = terminal.waitFor("Abandoned  lock:import") ? double(timer.elapsed()) / 1000 : bench::notMeasured;
    process->kill();
    process->waitForFinished();
    return bench::report("diagnose, one abandoned lock of 50 000 keys", {}, { { "first finding, s", seconds, 3 } });
}

/// Each lock has one waiting thread, which retries with its own token about every five seconds.
bool measureContendedLocks()
{
    TraceFixture fixture(cliPath());
    fixture.client.run({ "DEBUG", "POPULATE", QByteArray::number(1'000'000 - contendedLocks), "cache:page", "16" });
    fixture.client.run(
        { "EVAL", "for i = 1, ARGV[1] do redis.call('SET', 'lock:order:' .. i, redis.sha1hex(i), 'EX', 3600) end", "0",
            QByteArray::number(contendedLocks) });
    std::vector<std::unique_ptr<TracedApplication>> pool(50);
    for (auto& connection : pool)
        connection = std::make_unique<TracedApplication>(fixture.server->port());
    const auto process = fixture.cli.start(QStringLiteral("diagnose --yes --json").split(u' '));
    QElapsedTimer timer;
    timer.start();
    qint64 attempts = 0;
    const QJsonObject report = finishWhile(*process, [&] {
        for (; attempts < timer.elapsed() * contendedLocks / 5000; ++attempts) {
            const QByteArray number = QByteArray::number(attempts % contendedLocks + 1);
            pool[size_t(attempts) % pool.size()]->tryLock(
                "lock:order:" + number, QCryptographicHash::hash(number, QCryptographicHash::Md5).toHex());
        }
    }).json();
    qint64 reported = 0;
    for (const QJsonArray problems = report[u"problems"].toArray(); const QJsonValue& problem : problems)
        reported += problem[u"kind"].toString() == u"blocking" ? problem[u"key_count"].toInteger() : 0;
    // The earlier run of the CLI was smaller, and the server has not ended yet.
    rusage usage {};
    ::getrusage(RUSAGE_CHILDREN, &usage);
    return bench::report("diagnose, 10 000 contended locks of 1 000 000 keys",
        { { QStringLiteral("traced"), report[u"traced"].toBool() } },
        { { "locks not reported", double(contendedLocks - reported), 0 },
            { "observation, s", std::floor(report[u"duration_ms"].toDouble() / 1000), 45 },
            { "peak memory, MB", double(usage.ru_maxrss) / 1024, 191 } });
}

} // namespace

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    const bool isPrompt = measureFirstFinding();
    return measureContendedLocks() && isPrompt ? 0 : 1;
}
