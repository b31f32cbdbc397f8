// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/lockprogram.h"
#include "support/testprograms.h"
#include "support/tracefixture.h"

#include <QDateTime>
#include <QFile>

using namespace lockscope;

namespace {

QByteArray sidekiqJobId(int number) { return QByteArray::number(number).rightJustified(24, 'a'); }

QByteArray sidekiqPayload(int number)
{
    return R"({"class":"ReportJob","args":[],"jid":")" + sidekiqJobId(number) + R"(","lock":"until_executed"})";
}

/// The lock of a job that was queued an hour ago.
QByteArray plantUniqueJobLock(CliFixture& cli, const QByteArray& prefix, int number)
{
    const QByteArray key = prefix + "uniquejobs:" + QByteArray::number(number).rightJustified(32, 'b') + ":LOCKED";
    cli.ask(
        { "HSET", key, sidekiqJobId(number), QByteArray::number(QDateTime::currentSecsSinceEpoch() - 3600) + ".5" });
    return key;
}

} // namespace

/// What Lockscope makes of a server that threaded services and job queues share.
class SharedServerTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void threadsOnAPoolAreCountedExactly_data();
    void threadsOnAPoolAreCountedExactly();
    void onlyTheLockOfALostJobIsAbandoned();
    void everyOutputHasTheDeclaredGroups();
    void aRecorderFollowsDeclarationsAndMarks();
    void exhaustedSemaphoresAreReportedAndClaimsAreKept();
};

void SharedServerTest::threadsOnAPoolAreCountedExactly_data()
{
    QTest::addColumn<QString>("library");
    QTest::addColumn<QString>("module");
    QTest::addColumn<QString>("connections");
    QTest::addColumn<QStringList>("threads");
    const auto row = [](const char* library, const char* module, const char* connections, const char* threads) {
        QTest::addRow("%s, pool of %s", library, connections)
            << QString::fromLatin1(library) << QString::fromLatin1(module) << QString::fromLatin1(connections)
            << QString::fromLatin1(threads).split(u' ');
    };
    row("redis-py", "redis", "4", "8 2 1");
    row("redis-py", "redis", "1", "30 2");
    row("dogpile", "redis, dogpile.cache", "20", "6 5");
}

void SharedServerTest::threadsOnAPoolAreCountedExactly()
{
    QFETCH(QString, library);
    QFETCH(QString, module);
    QFETCH(QString, connections);
    QFETCH(QStringList, threads);
    if (QProcess::execute(testPython(), { QStringLiteral("-c"), u"import " + module }) != 0)
        QSKIP(qPrintable(library + u" is not installed"));
    TraceFixture fixture(cliPath());
    const QStringList arguments { sourceDir("/tests/integration/pooledworkers.py"),
        QString::number(fixture.server->port()), library, connections };
    LockProgram service(testPython(), arguments + threads);
    QVERIFY2(service.says("waiting"), service.faults().constData());

    const CliResult result = fixture.trace(QStringLiteral("--duration 3s --force"));
    for (qsizetype i = 0; i < threads.size(); ++i) {
        const QByteArray key = (library == u"dogpile" ? "_lockorder:" : "order:") + QByteArray::number(i + 1);
        const QJsonObject lock = tracedEntry(result, "locks", "key", key);
        QVERIFY2(!lock.isEmpty(), QByteArray(result.out + result.err).constData());
        QCOMPARE(lock[u"waiter_count"].toInt(), threads[i].toInt());
        QCOMPARE(lock[u"waiting"].toInt(), threads[i].toInt());
        QCOMPARE(lock[u"waiters_bound"].toString(), u"exact");
    }
}

void SharedServerTest::onlyTheLockOfALostJobIsAbandoned()
{
    CliFixture cli(cliPath());
    cli.ask({ "SADD", "shop:queues", "default", "low" });
    cli.ask({ "SADD", "shop:processes", "web-1:7:3fa8" });
    // The sought jobs are beyond the first page.
    cli.ask({ "ZADD", "shop:schedule", "1", sidekiqPayload(1) });
    cli.ask({ "LPUSH", "shop:queue:low", sidekiqPayload(2) });
    for (int filler = 1000; filler < 1200; ++filler) {
        cli.ask({ "ZADD", "shop:schedule", QByteArray::number(filler), sidekiqPayload(filler) });
        cli.ask({ "LPUSH", "shop:queue:low", sidekiqPayload(filler) });
    }
    cli.ask({ "ZADD", "shop:retry", "1", sidekiqPayload(3) });
    cli.ask({ "HSET", "shop:web-1:7:3fa8:work", "thread",
        R"({"queue":"low","payload":")" + sidekiqPayload(4).replace('"', "\\\"") + "\"}" });
    cli.ask({ "HSET", "shop:web-1:7:3fa8:workers", "thread", R"({"payload":)" + sidekiqPayload(8) + '}' });
    // The private queues of killed processes.
    cli.ask({ "LPUSH", "shop:queue:sq|web-2:7:9c1d|low", sidekiqPayload(9) });
    cli.ask({ "LPUSH", "shop:uniquejobs:working:web-3:7:04be", sidekiqPayload(10) });
    for (const int job : { 1, 2, 3, 4, 5, 8, 9, 10 })
        plantUniqueJobLock(cli, "shop:", job);
    const QByteArray lost = plantUniqueJobLock(cli, "shop:", 6);
    plantUniqueJobLock(cli, "elsewhere:", 7); // its Sidekiq is not here, so its job is unknown

    BlockingClient monitor(cli.server().socketPath());
    monitor.run({ "MONITOR" });
    const auto diagnosis = cli.start({ QStringLiteral("diagnose"), QStringLiteral("--no-trace"),
        QStringLiteral("--json"), QStringLiteral("--duration"), QStringLiteral("18s") });
    // Job 5 has just started, and its process publishes it only after the first search.
    for (QByteArray command; !command.endsWith(R"(:work" "0" "COUNT" "100")");) {
        command = monitor.read().text;
        QVERIFY(!command.isEmpty());
    }
    cli.ask({ "HSET", "shop:web-1:7:3fa8:work", "other", R"({"payload":)" + sidekiqPayload(5) + '}' });
    const CliResult result = CliFixture::finish(*diagnosis);
    const QJsonArray problems = result.json()[u"problems"].toArray();
    QVERIFY2(problems.size() == 1, QByteArray(result.out + result.err).constData());
    QCOMPARE(problems[0][u"kind"].toString(), u"abandoned");
    QCOMPARE(problems[0][u"keys"].toArray(), QJsonArray { QString::fromLatin1(lost) });
    QVERIFY(result.out.contains("is not queued, scheduled, retrying or running"));
}

void SharedServerTest::everyOutputHasTheDeclaredGroups()
{
    CliFixture cli(cliPath());
    QFile declarations(cli.path(QStringLiteral("families.conf")));
    QVERIFY(declarations.open(QIODevice::WriteOnly) && declarations.write("[group users]\nkey = lock:user:<name>\n") > 0
        && declarations.flush());
    cli.setEnvironment(QStringLiteral("LOCKSCOPE_FAMILIES_FILE"), declarations.fileName());
    for (const char* key : { "lock:user:ada", "lock:user:bob", "lock:order:1", "lock:order:2", "lock:tenant:7" })
        cli.ask({ "SET", key, "web-1:4711", "EX", "600" });
    const QStringList expected { QStringLiteral("lock:order:*"), QStringLiteral("lock:tenant:7"),
        QStringLiteral("lock:user:*") };

    const auto recorder = cli.start({ QStringLiteral("record") });
    const auto recordedGroups = [&cli] {
        QStringList names;
        const CliResult result = cli.run(QStringLiteral("history --stats --by group --json").split(u' '));
        for (const QList<QJsonObject> lines = result.lines(); const QJsonObject& line : lines)
            names += line[u"name"].toString();
        names.sort();
        return names;
    };
    QTRY_COMPARE_WITH_TIMEOUT(recordedGroups(), expected, 30'000);
    recorder->terminate();
    std::ignore = CliFixture::finish(*recorder);

    QStringList diagnosed;
    const CliResult result = cli.run(QStringLiteral("diagnose --no-trace --duration 2s --json").split(u' '));
    for (const QJsonArray groups = result.json()[u"groups"].toArray(); const QJsonValue& group : groups)
        diagnosed += group[u"pattern"].toString();
    diagnosed.sort();
    QCOMPARE(diagnosed, expected);
}

void SharedServerTest::aRecorderFollowsDeclarationsAndMarks()
{
    CliFixture cli(cliPath());
    QFile declarations(cli.path(QStringLiteral("families.conf")));
    QVERIFY(declarations.open(QIODevice::WriteOnly));
    cli.setEnvironment(QStringLiteral("LOCKSCOPE_FAMILIES_FILE"), declarations.fileName());
    for (const char* key : { "lock:alpha", "lock:beta", "lock:gamma" })
        cli.ask({ "SET", key, "web-1:4711", "EX", "600" });
    const auto recorder = cli.start({ QStringLiteral("record") });
    const auto heldLocks
        = [&cli] { return cli.run(QStringLiteral("history --json").split(u' ')).out.count(R"("ended":"still_held")"); };
    QTRY_COMPARE_WITH_TIMEOUT(heldLocks(), 3, 30'000);
    QVERIFY(declarations.write("[group data]\nkey = lock:alpha\nrole = none\n") > 0 && declarations.flush());
    QTRY_COMPARE_WITH_TIMEOUT(heldLocks(), 2, 30'000);
    QCOMPARE(cli.run(QStringLiteral("families --mark lock:beta none").split(u' ')).status, 0);
    QTRY_COMPARE_WITH_TIMEOUT(heldLocks(), 1, 30'000);
    recorder->terminate();
    QVERIFY(CliFixture::finish(*recorder).err.contains("was reloaded"));
}

void SharedServerTest::exhaustedSemaphoresAreReportedAndClaimsAreKept()
{
    TraceFixture fixture(cliPath());
    fixture.client.run({ "MSET", "pdf:semaphore", "3", "uploads", "0", "downloads", "2", "name:7", "1001" });
    fixture.client.run({ "HSET", "SEMAPHORE:mail:GRABBED", "0", "1700000000.5" });
    TracedApplication counter(fixture.server->port());
    TracedApplication blocked(fixture.server->port());
    TracedApplication subscriber(fixture.server->port());
    TracedApplication signUp(fixture.server->port());
    subscriber.run({ "SUBSCRIBE", "redisson_sc:{uploads}", "redisson_sc:{downloads}" });
    const auto all = fixture.cli.start(QStringLiteral("diagnose --yes --json --duration 24s").split(u' '));
    // With one data folder, the first diagnosis would report what the second one has stored about its key.
    fixture.cli.setEnvironment(QStringLiteral("XDG_DATA_HOME"), fixture.cli.path(QStringLiteral("other-data")));
    const auto names = fixture.cli.start(QStringLiteral("diagnose name:7 --yes --json --duration 24s").split(u' '));
    int user = 100;
    const CliResult result = finishWhile(*all, [&] {
        counter.run({ "EVAL", "redis.call('INCR', KEYS[1]) redis.call('DECR', KEYS[1])", "1", "pdf:semaphore" });
        signUp.run({ "SETNX", "name:" + QByteArray::number(++user), "1002" });
        signUp.run({ "SETNX", "name:7", "1002" });
        signUp.run({ "HSET", "user:1002", "step", "name" });
        blocked.run({ "BLPOP", "SEMAPHORE:mail:AVAILABLE", "1" });
    });
    QStringList warnings;
    for (const QJsonArray problems = result.json()[u"problems"].toArray(); const QJsonValue& problem : problems) {
        if (problem[u"severity"].toString() != u"info")
            warnings += problem[u"keys"][0].toString() + u' ' + problem[u"rule"].toString();
    }
    warnings.sort();
    QCOMPARE(warnings.join(u", "),
        u"SEMAPHORE:mail:GRABBED no_handover, pdf:semaphore no_free_permit, uploads no_free_permit");
    QCOMPARE(
        tracedEntry(result, "problems", "rule", "waiters_on_free_lock").value(u"keys")[0].toString(), u"downloads");
    const CliResult claims = CliFixture::finish(*names);
    QVERIFY2(claims.out.contains("permanent claim") && !claims.out.contains("force-release"), claims.out.constData());
}

QTEST_GUILESS_MAIN(SharedServerTest)
#include "tst_sharedserver.moc"
