// SPDX-License-Identifier: GPL-3.0-or-later
// The peak memory of `lockscope-cli diagnose` with default options, among a million keys of which 10,000 are locks and
// one is blocked.
#include "bench/benchreport.h"
#include "support/contendedlock.h"

#include <QCoreApplication>

#include <sys/resource.h>

using namespace lockscope;

int main(int argc, char** argv)
{
    const QCoreApplication application(argc, argv);
    TraceFixture fixture(QStringLiteral(LOCKSCOPE_CLI));
    fixture.client.run({ "DEBUG", "POPULATE", "990000", "cache:page", "16" });
    fixture.client.run(
        { "EVAL", "for i = 1, 10000 do redis.call('SET', 'lock:order:' .. i, redis.sha1hex(i), 'EX', 3600) end", "0" });
    const ContendedLock lock(fixture.server->port(), "lock:billing", "billing-worker-1");
    const auto process = fixture.cli.start(QStringLiteral("diagnose --yes --json").split(u' '));
    const QJsonObject report = finishWhile(*process, [] {}).json();
    const bool isRight = report[u"traced"].toBool() && report[u"problems"][0][u"keys"][0].toString() == u"lock:billing";
    // The CLI is the only child that has ended so far.
    rusage usage {};
    ::getrusage(RUSAGE_CHILDREN, &usage);
    const double megabytes = double(usage.ru_maxrss) / 1024;
    const bool met = bench::report("diagnose, 10 000 locks of 1 000 000 keys",
        { { QStringLiteral("keys"), fixture.client.run({ "DBSIZE" }).number },
            { QStringLiteral("duration_s"), report[u"duration_ms"].toDouble() / 1000 } },
        { { "peak memory, MB", isRight ? megabytes : bench::notMeasured, 150 } });
    return met ? 0 : 1;
}
