// SPDX-License-Identifier: GPL-3.0-or-later

// How many operations per second the lab drives through adapter processes, with all oracles and MONITOR on. The adapter
// is this program: a SET NX PX lock on a blocking connection, so that the figure shows the harness, not a runtime.
#include "bench/benchreport.h"
#include "families/model/lockscripts.h"
#include "lab/stressprogramtest.h"
#include "lab/stressrun.h"
#include "support/buildpaths.h"

#include <QCoreApplication>
#include <QEventLoop>

#include <hiredis/hiredis.h>

#include <iostream>

using namespace lockscope;

namespace {

constexpr int benchRounds = 3;

int serveAsAdapter()
{
    std::ios::sync_with_stdio(false);
    redisContext* context = nullptr;
    QByteArray token;
    for (std::string line; std::getline(std::cin, line);) {
        const QJsonDocument request = QJsonDocument::fromJson(QByteArray::fromStdString(line));
        const QString operation = request[u"op"].toString();
        const QByteArray key = request[u"key"].toString().toUtf8();
        const qint64 id = request[u"id"].toInteger();
        void* answer = nullptr;
        if (operation == u"init") {
            context = redisConnect("127.0.0.1", request[u"servers"][0][u"port"].toInt());
            answer = redisCommand(context, "SCRIPT LOAD %s", releaseScript().source().constData());
        } else if (operation == u"acquire") {
            token = QByteArray::number(QCoreApplication::applicationPid()) + ':' + QByteArray::number(id);
            answer = redisCommand(
                context, "SET %s %s NX PX %d", key.constData(), token.constData(), request[u"ttl_ms"].toInt());
        } else {
            answer = redisCommand(
                context, "EVALSHA %s 1 %s %s", releaseScript().sha1().constData(), key.constData(), token.constData());
        }
        if (!answer)
            return 1;
        const bool isDone = static_cast<redisReply*>(answer)->type != REDIS_REPLY_NIL;
        freeReplyObject(answer);
        std::cout << R"({"id":)" << id << (isDone ? R"(,"ok":true})" : R"(,"ok":false})") << '\n' << std::flush;
    }
    redisFree(context);
    return 0;
}

/// Null if the run failed or the lock did not hold.
std::shared_ptr<const StressReport> heldReport(const StressConfig& config)
{
    const Result<std::unique_ptr<StressRun>> run = StressRun::create(config);
    if (!run)
        return {};
    QEventLoop loop;
    QObject::connect(run->get(), &StressRun::finished, &loop, &QEventLoop::quit);
    (*run)->start();
    loop.exec();
    const auto result = (*run)->result();
    return result && *result && (**result)->verdict() == StressVerdict::Held ? **result : nullptr;
}

/// Acquisitions and releases per second; NaN without a report.
double operationsPerSecond(const StressConfig& config)
{
    const std::shared_ptr<const StressReport> report = heldReport(config);
    if (!report)
        return bench::notMeasured;
    return double(report->counters.attempts + report->counters.sections) * 1e9 / double(report->elapsed);
}

/// How long the checks of a Python lock with every optional feature take; NaN unless the lock passes.
double pythonCheckSeconds(StressConfig config)
{
    config.runsChecks = true;
    config.clients = 1;
    config.sections = 1;
    config.adapter = { QStringLiteral("python3"), sourceDir("/tests/support/quirkylock.py"), QStringLiteral("wait"),
        QStringLiteral("threads") };

    const std::shared_ptr<const StressReport> report = heldReport(config);
    if (!report || countChecks(report->checks, CheckResult::Failed) > 0)
        return bench::notMeasured;
    return double(report->checksElapsedMs) / 1000;
}

/// How long the test of a Python job takes, which waits for a lock with a TTL of an hour; NaN unless the job passes.
double pythonProgramSeconds()
{
    const Result<std::unique_ptr<ProgramTest>> test = ProgramTest::start({ .command
        = { QStringLiteral("python3"), sourceDir("/tests/support/quirkyjob.py"), QStringLiteral("waits") } });
    if (!test)
        return bench::notMeasured;

    QEventLoop loop;
    QObject::connect(test->get(), &ProgramTest::finished, &loop, &QEventLoop::quit);
    loop.exec();
    const ProgramReport& report = (*test)->report();
    return report.result() == CheckResult::Passed ? double(report.elapsedMs) / 1000 : bench::notMeasured;
}

} // namespace

int main(int argc, char** argv)
{
    if (argc > 1)
        return serveAsAdapter();
    const QCoreApplication application(argc, argv);
    StressConfig builtIn;
    builtIn.runsChecks = false;
    builtIn.hold = {};
    builtIn.servers = { *parseConnectionUri(QStringLiteral("sandbox:")) };
    builtIn.clients = 8;
    builtIn.keys = 1000;
    builtIn.retry = { Milliseconds(1), Milliseconds(1) };
    builtIn.duration = Milliseconds(3000);
    StressConfig adapter = builtIn;
    adapter.strategy = adapterStrategyName;
    adapter.adapter = { QCoreApplication::applicationFilePath(), QStringLiteral("serve") };
    builtIn.connections = builtIn.clients;
    std::vector<double> adapterRates;
    std::vector<double> builtInRates;
    for (int round = 0; round < benchRounds; ++round) {
        adapterRates.push_back(operationsPerSecond(adapter));
        builtInRates.push_back(operationsPerSecond(builtIn));
    }
    const double rate = bench::median(adapterRates);
    const bool isMet = bench::report("adapters",
        { { QStringLiteral("clients"), adapter.clients },
            { QStringLiteral("built_in_operations_per_s"), bench::median(builtInRates) },
            { QStringLiteral("share_of_built_in"), rate / bench::median(builtInRates) } },
        { { "operations/s through adapters", rate, 10'000, bench::Goal::Kind::AtLeast },
            { "seconds for the test of a Python job", pythonProgramSeconds(), 20, bench::Goal::Kind::AtMost },
            { "seconds for the checks of a Python lock", pythonCheckSeconds(adapter), 20,
                bench::Goal::Kind::AtMost } });
    return isMet ? 0 : 1;
}
