// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/monitorstream.h"
#include "redis/sandboxserver.h"
#include "support/blockingclient.h"
#include "trace/guards/outputrate.h"
#include "trace/guards/serverdeadline.h"
#include "trace/guards/traceplan.h"
#include "trace/guards/tracesafety.h"

#include <QLocale>
#include <QRandomGenerator>
#include <QSignalSpy>
#include <QTest>

#include <algorithm>
#include <list>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr qint64 guardMebibyte = qint64(1024) * 1024;
constexpr int guardPatienceMs = leastPatienceMs;

/// A cache whose commands have 140 bytes on average, and whose server can end a trace.
TraceNodeLoad cacheLoad(qint64 limitMebibytes, qint64 freeMebibytes, qint64 commandsPerSecond)
{
    TraceNodeLoad load;
    load.commandsPerSecond = commandsPerSecond;
    load.inputBytesPerSecond = 140 * commandsPerSecond;
    load.memoryLimitBytes = limitMebibytes * guardMebibyte;
    load.freeBytes = freeMebibytes * guardMebibyte;
    load.evictableBytes = load.memoryLimitBytes - load.freeBytes;
    load.evictionPolicy = "volatile-lru";
    load.shortestDeadline = 500ms;
    return load;
}

TraceRequest minuteTrace()
{
    TraceRequest request;
    request.duration = 60s;
    return request;
}

bool probesSuccessfully(ServerDeadline& deadline)
{
    const auto isPossible = std::make_shared<std::optional<bool>>();
    deadline.probe([isPossible](const Result<Milliseconds>& shortest) { *isPossible = shortest.has_value(); });
    return QTest::qWaitFor([&] { return isPossible->has_value(); }, guardPatienceMs) && *isPossible == true;
}

} // namespace

class TraceGuardsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void tracesFullAndBusyCaches();
    void countsTheWatchInTheMemoryOfATrace();
    void shortensATraceThatTheServerCannotEnd();
    void keepsEveryPlanWithinItsBound();
    void measuresTheLatestSecond();
    void renewsAndEnforcesTheDeadline_data();
    void renewsAndEnforcesTheDeadline();
    void reportsThatADemotionCanceledTheDeadline();
    void closesNoClientOfAnotherServer();
    void closesNoOtherClient();
};

void TraceGuardsTest::tracesFullAndBusyCaches()
{
    const TracePlan full = planTrace(cacheLoad(48, 0, 100), minuteTrace());
    QVERIFY(full.risks.isEmpty() && full.duration == 60s && !full.evictionWarning.isEmpty());
    const TracePlan busy = planTrace(cacheLoad(384, 190, 7500), minuteTrace());
    QVERIFY(busy.risks.isEmpty() && busy.duration == 60s && busy.evictionWarning.isEmpty());

    QVERIFY(!planTrace(cacheLoad(48, 0, 7500), minuteTrace()).risks.isEmpty());
    TraceNodeLoad overloaded = cacheLoad(48, 0, 100);
    overloaded.cpuPercent = 80;
    QCOMPARE(planTrace(overloaded, minuteTrace()).risks.size(), 1);
    TraceRequest unattended = minuteTrace();
    unattended.allowsEviction = false;
    QVERIFY(!planTrace(cacheLoad(48, 0, 100), unattended).risks.isEmpty());
}

void TraceGuardsTest::countsTheWatchInTheMemoryOfATrace()
{
    // A first diagnosis costs Redis 7.0 this much in connections and statistics, before any output is buffered.
    constexpr qint64 diagnosisBytes = qint64(700) * 1024;
    for (const qint64 mebibytes : { 128, 250, 4096 }) {
        const TraceNodeLoad load = cacheLoad(mebibytes, 0, 100);
        const TracePlan plan = planTrace(load, minuteTrace());
        QVERIFY(plan.budgetBytes > 0 && plan.budgetBytes + diagnosisBytes <= load.memoryLimitBytes / 100);
        QVERIFY(plan.evictionWarning.contains(QLocale().formattedDataSize(load.memoryLimitBytes / 100, 1)));
    }

    // A smaller cache is still traced, and the warning states more than its hundredth.
    TraceNodeLoad small = cacheLoad(64, 0, 100);
    const TracePlan plan = planTrace(small, minuteTrace());
    QVERIFY(plan.risks.isEmpty() && plan.budgetBytes + diagnosisBytes < 11 * guardMebibyte / 10);
    QVERIFY(plan.evictionWarning.contains(QLocale().formattedDataSize(11 * guardMebibyte / 10, 1)));

    small.clients = 200;
    QCOMPARE(planTrace(small, minuteTrace()).evictionWarning, plan.evictionWarning);
}

void TraceGuardsTest::shortensATraceThatTheServerCannotEnd()
{
    TraceNodeLoad load = cacheLoad(384, 190, 7500);
    load.shortestDeadline.reset();
    TraceRequest request = minuteTrace();

    const TracePlan plan = planTrace(load, request);
    QVERIFY(plan.risks.isEmpty() && !plan.evictionWarning.isEmpty());
    QVERIFY(traceRisksOf(load, plan.duration).isEmpty());
    QVERIFY(!traceRisksOf(load, plan.duration + 1s).isEmpty());

    request.force = true;
    QVERIFY(planTrace(load, request).duration == 60s);
}

void TraceGuardsTest::keepsEveryPlanWithinItsBound()
{
    QRandomGenerator random(91);
    int evictingPlans = 0;
    for (int round = 0; round < 20'000; ++round) {
        const qint64 limit = qint64(8) << random.bounded(10);
        TraceNodeLoad load = cacheLoad(limit, limit >> random.bounded(1, 14), qint64(1) << random.bounded(15));
        load.evictionPolicy = random.bounded(4) == 0 ? "noeviction" : "volatile-lru";
        load.evictableBytes >>= random.bounded(10);
        load.shortestDeadline
            = random.bounded(4) == 0 ? std::nullopt : std::optional(Milliseconds(random.bounded(500, 5000)));

        const TracePlan plan = planTrace(load, minuteTrace());
        if (!plan.risks.isEmpty())
            continue;
        if (plan.budgetBytes == 0) {
            QVERIFY(traceRisksOf(load, plan.duration).isEmpty());
            continue;
        }

        // The traffic can change during the trace.
        const qint64 rate = monitorBytesPerSecond(load) << random.bounded(4);
        const qint64 buffered = rate * traceDeadlineOf(load, plan, rate).value_or(0ms).count() / 1000;
        QVERIFY(buffered <= plan.budgetBytes);
        QCOMPARE(plan.evictionWarning.isEmpty(), !plan.reliesOnEviction);
        if (plan.reliesOnEviction) {
            ++evictingPlans;
            QVERIFY(load.evictionPolicy != "noeviction");
            QVERIFY(plan.budgetBytes < std::min(load.memoryLimitBytes / 100, load.evictableBytes));
        } else {
            QVERIFY(plan.budgetBytes < load.freeBytes);
        }
    }
    QVERIFY(evictingPlans > 100);
}

void TraceGuardsTest::measuresTheLatestSecond()
{
    const SteadyTime start;
    OutputRate rate(5000);
    rate.take(start, 0);
    rate.take(start + 100ms, 100);
    QCOMPARE(rate.bytesPerSecond(), 5000);
    rate.take(start + 1000ms, 1000);
    QCOMPARE(rate.bytesPerSecond(), 1000);
    rate.take(start + 1100ms, 90'100);
    QCOMPARE(rate.bytesPerSecond(), 90'000);
}

void TraceGuardsTest::renewsAndEnforcesTheDeadline_data()
{
    QTest::addColumn<QByteArray>("rule");
    QTest::addColumn<QByteArray>("blockingCommand");
    QTest::newRow("WAIT") << QByteArray("-xread") << QByteArray("cmd=wait");
    QTest::newRow("XREAD") << QByteArray("-wait") << QByteArray("cmd=xread");
}

void TraceGuardsTest::renewsAndEnforcesTheDeadline()
{
    QFETCH(QByteArray, rule);
    QFETCH(QByteArray, blockingCommand);
    const auto server = SandboxServer::start({ true, {}, {} });
    QVERIFY(server);
    BlockingClient client((*server)->socketPath());
    client.run({ "ACL", "SETUSER", "default", rule });
    const auto clients = [&client] { return client.run({ "CLIENT", "LIST" }).text; };

    ServerDeadline deadline((*server)->tcpSpec(), 20s);
    QVERIFY(probesSuccessfully(deadline));
    MonitorStream stream((*server)->tcpSpec(), 20s, [](QByteArrayView) {});
    connect(&deadline, &ServerDeadline::started, &stream, &MonitorStream::resume);
    stream.openPaused();
    QTRY_VERIFY_WITH_TIMEOUT(stream.clientId() >= 0, guardPatienceMs);
    QVERIFY(!clients().contains("flags=O"));
    deadline.start(stream.clientId(), 10min);
    QTRY_VERIFY_WITH_TIMEOUT(clients().contains("flags=O"), guardPatienceMs);

    // Closing a blocked connection discards its CLIENT KILL.
    const auto blockedId = [&] {
        const QByteArrayList lines = clients().split('\n');
        const auto blocked
            = std::ranges::find_if(lines, [&](const QByteArray& line) { return line.contains(blockingCommand); });
        return blocked == lines.end() ? QByteArray() : blocked->left(blocked->indexOf(' '));
    };
    const QByteArray first = blockedId();
    QVERIFY(!first.isEmpty());
    QTRY_VERIFY_WITH_TIMEOUT((deadline.renew(steadyNow(), 1h), blockedId() != first), guardPatienceMs);
    QVERIFY(!blockedId().isEmpty() && clients().contains("flags=O") && !deadline.hasPassed());

    const QByteArray second = blockedId();
    QTRY_VERIFY_WITH_TIMEOUT((deadline.renew(steadyNow(), 500ms), blockedId() != second), guardPatienceMs);
    QTRY_VERIFY_WITH_TIMEOUT(!clients().contains("flags=O"), guardPatienceMs);
    QVERIFY(deadline.hasPassed());
}

void TraceGuardsTest::reportsThatADemotionCanceledTheDeadline()
{
    const auto server = SandboxServer::start({ true, {}, {} });
    const auto successor = SandboxServer::start({ true, {}, {} });
    QVERIFY(server && successor);
    BlockingClient client((*server)->socketPath());
    ServerDeadline deadline((*server)->tcpSpec(), 20s);
    QVERIFY(probesSuccessfully(deadline));
    MonitorStream stream((*server)->tcpSpec(), 20s, [](QByteArrayView) {});
    stream.openPaused();
    QTRY_VERIFY_WITH_TIMEOUT(stream.clientId() >= 0, guardPatienceMs);
    const QSignalSpy failures(&deadline, &ServerDeadline::failed);
    deadline.start(stream.clientId(), 10min);
    QTRY_VERIFY_WITH_TIMEOUT(client.run({ "CLIENT", "LIST" }).text.contains("flags=b"), guardPatienceMs);

    client.run({ "REPLICAOF", "127.0.0.1", QByteArray::number((*successor)->tcpSpec().endpoint().port) });
    QTRY_COMPARE_WITH_TIMEOUT(failures.size(), 1, guardPatienceMs);
}

void TraceGuardsTest::closesNoClientOfAnotherServer()
{
    const auto server = SandboxServer::start({ true, {}, {} });
    const auto successor = SandboxServer::start({ true, {}, {} });
    QVERIFY(server && successor);
    BlockingClient client((*server)->socketPath());
    client.run({ "CONFIG", "SET", "slowlog-log-slower-than", "0" });
    client.run({ "CONFIG", "SET", "slowlog-max-len", "100000" });
    ServerDeadline deadline((*server)->tcpSpec(), 20s);
    QVERIFY(probesSuccessfully(deadline));
    MonitorStream stream((*server)->tcpSpec(), 20s, [](QByteArrayView) {});
    stream.openPaused();
    QTRY_VERIFY_WITH_TIMEOUT(stream.clientId() >= 0, guardPatienceMs);
    const QByteArray monitorId = QByteArray::number(stream.clientId());
    deadline.start(stream.clientId(), 1ms);
    QTRY_VERIFY_WITH_TIMEOUT(client.run({ "CLIENT", "LIST", "ID", monitorId }).text.isEmpty(), guardPatienceMs);

    // A proxy passes the same commands to the successor, where applications have these IDs.
    std::list<BlockingClient> applications;
    for (qint64 id = 0; id <= monitorId.toLongLong();)
        id = applications.emplace_back((*successor)->socketPath()).run({ "CLIENT", "ID" }).number;
    int kills = 0;
    for (const auto log = client.run({ "SLOWLOG", "GET", "100000" }); const auto& entry : log.items) {
        QByteArrayList command;
        for (const auto& word : entry.items.at(3).items)
            command += word.text;
        if (command.value(1) != "KILL")
            continue;
        ++kills;
        QCOMPARE(applications.back().run(command).number, 0);
    }
    QCOMPARE(kills, 3);
}

void TraceGuardsTest::closesNoOtherClient()
{
    const auto server = SandboxServer::start();
    QVERIFY(server);
    BlockingClient application((*server)->socketPath());
    ServerDeadline deadline((*server)->spec(), 20s);
    QVERIFY(probesSuccessfully(deadline));

    // The ID came from another server behind the same address.
    const QSignalSpy failures(&deadline, &ServerDeadline::failed);
    deadline.start(application.run({ "CLIENT", "ID" }).number, 1ms);
    QTRY_COMPARE_WITH_TIMEOUT(failures.size(), 1, guardPatienceMs);
    deadline.finish();
    QCOMPARE(application.run({ "PING" }).text, "PONG");
    QVERIFY(application.run({ "INFO", "commandstats" }).text.contains("cmdstat_client|kill:calls=1,"));
}

QTEST_GUILESS_MAIN(TraceGuardsTest)
#include "tst_traceguards.moc"
