// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/savefile.h"
#include "redis/serverfacts.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/clusterfixture.h"
#include "support/testsupport.h"

#include <QFile>
#include <QJsonArray>

#include <csignal>

using namespace lockscope;

namespace {

constexpr int roomPatienceMs = 120'000;
constexpr const char* roomToken = "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b";

QStringList words(const char* line) { return QString::fromLatin1(line).split(u' '); }

QByteArray contentsOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

bool isStopped(const QProcess& process)
{
    return contentsOf(QStringLiteral("/proc/%1/stat").arg(process.processId())).contains(") T ");
}

QByteArray subscribers(CliFixture& cli) { return cli.ask({ "CLIENT", "LIST", "TYPE", "pubsub" }); }

QList<QJsonObject> noticesOf(const QString& file, const QString& rule)
{
    QList<QJsonObject> notices = CliResult { 0, contentsOf(file), {} }.lines();
    notices.removeIf([&rule](const QJsonObject& notice) { return notice.value(u"rule") != rule; });
    return notices;
}

void addLocks(CliFixture& cli, int count)
{
    cli.ask({ "EVAL", "for i = 1, ARGV[1] do redis.call('SET', 'lock:job:' .. i, redis.sha1hex(i), 'EX', 3600) end",
        "0", QByteArray::number(count) });
}

/// Runs a command while each of many writes makes the server evict a key.
CliResult runWhileEvicting(CliFixture& cli, const QStringList& arguments)
{
    static int page = 0;
    const auto process = cli.start(arguments);
    while (process->state() != QProcess::NotRunning && !process->waitForFinished(0))
        cli.ask({ "SET", "page:" + QByteArray::number(++page), QByteArray(20'000, 'x'), "EX", "60" });
    return CliFixture::finish(*process);
}

} // namespace

/// How the commands spare a server: when it is short of memory, while they are suspended, and for a small question.
class CliRoomTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void suspensionClosesTheSubscriptions_data();
    void suspensionClosesTheSubscriptions();
    void pollingIsReportedOnceWithItsRemedy();
    void recoveryAdvisesNothingThatWasGiven();
    void doctorNamesTheRemedy();
    void listIsCompleteWithoutEvictions();
    void listAdmitsEvictions();
    void exactKeyNeedsNoScan_data();
    void exactKeyNeedsNoScan();
    void exactKeyIsFoundInACluster();
    void watchReadsOnlyTheKeysOfItsFilter();
};

void CliRoomTest::suspensionClosesTheSubscriptions_data()
{
    QTest::addColumn<QStringList>("command");
    for (const char* line :
        { "watch --json", "watch --json --listen tracking", "record", "diagnose --no-trace --duration 5m" })
        QTest::newRow(line) << words(line);
}

void CliRoomTest::suspensionClosesTheSubscriptions()
{
    QFETCH(QStringList, command);
    CliFixture cli(cliPath());
    const auto process = cli.startWithProgress(command);
    QVERIFY(CliFixture::waitUntilWatching(*process));
    QVERIFY(!subscribers(cli).isEmpty());

    for (const char* key : { "lock:first", "lock:second" }) {
        ::kill(pid_t(process->processId()), SIGTSTP);
        QTRY_VERIFY_WITH_TIMEOUT(isStopped(*process), roomPatienceMs);
        QTRY_COMPARE_WITH_TIMEOUT(subscribers(cli), "", roomPatienceMs);
        cli.ask({ "SET", key, roomToken, "EX", "600" });

        ::kill(pid_t(process->processId()), SIGCONT);
        QTRY_VERIFY_WITH_TIMEOUT(subscribers(cli).contains("lockscope-events"), roomPatienceMs);
        QVERIFY(CliFixture::waitUntilWatching(*process));
    }

    process->terminate();
    const QByteArray events = CliFixture::finish(*process).out;
    if (command.first() == u"watch")
        QVERIFY2(events.count(R"("event":"gap")") >= 2 && events.contains("lock:second"), events.constData());
}

void CliRoomTest::pollingIsReportedOnceWithItsRemedy()
{
    CliFixture cli(cliPath());
    cli.ask({ "CONFIG", "SET", "notify-keyspace-events", "" });
    cli.ask({ "CONFIG", "SET", "maxmemory", "12mb" });
    const QString told = cli.path(QStringLiteral("told"));
    const QString rules = cli.path(QStringLiteral("alerts.conf"));
    VERIFY_RESULT(
        saveFile(rules, "[rule held]\nfilter = held>1s\n[hook file]\ncommand = tee -a " + told.toUtf8() + '\n'));
    const auto process = cli.startWithProgress(words("record --alerts --enable-notifications --rules") << rules);
    QVERIFY(CliFixture::waitUntilWatching(*process));

    cli.ask({ "SET", "lock:a", roomToken, "EX", "600" });
    QTRY_VERIFY_WITH_TIMEOUT(!noticesOf(told, QStringLiteral("held")).isEmpty(), roomPatienceMs);
    const auto blindNotices = [&told] { return noticesOf(told, QStringLiteral("blind")); };
    QTRY_COMPARE_WITH_TIMEOUT(blindNotices().size(), 1, roomPatienceMs);
    QCOMPARE(blindNotices().first().value(u"state").toString(), u"cannot_tell");
    QVERIFY2(contentsOf(told).contains(R"(client-output-buffer-limit to \"pubsub 4mb 1mb 60\")"),
        contentsOf(told).constData());
    QCOMPARE(cli.ask({ "CONFIG", "GET", "notify-keyspace-events" }).trimmed(), "notify-keyspace-events");

    cli.ask({ "CONFIG", "SET", "client-output-buffer-limit", "pubsub 4mb 1mb 60" });
    QTRY_COMPARE_WITH_TIMEOUT(blindNotices().size(), 2, roomPatienceMs);
    QCOMPARE(blindNotices().last().value(u"state").toString(), u"resolved");
    QTRY_VERIFY_WITH_TIMEOUT(cli.ask({ "CONFIG", "GET", "notify-keyspace-events" }).contains('$'), roomPatienceMs);
    process->terminate();
    std::ignore = CliFixture::finish(*process);
}

void CliRoomTest::recoveryAdvisesNothingThatWasGiven()
{
    CliFixture cli(cliPath());
    cli.ask({ "CONFIG", "SET", "notify-keyspace-events", "" });
    cli.ask({ "CONFIG", "SET", "maxmemory", "12mb" });
    const auto process = cli.startWithProgress(words("watch --json --enable-notifications"));
    QVERIFY(CliFixture::waitUntilWatching(*process));

    cli.ask({ "CONFIG", "SET", "maxmemory", "100mb" });
    QTRY_VERIFY(subscribers(cli).contains("lockscope-events"));
    process->terminate();
    const QByteArray messages = CliFixture::finish(*process).err;
    QVERIFY2(!messages.contains("use --enable-notifications"), messages.constData());
}

void CliRoomTest::doctorNamesTheRemedy()
{
    CliFixture cli(cliPath());
    const auto report = [&cli] { return cli.run(words("doctor --json")).out; };
    cli.ask({ "CONFIG", "SET", "maxmemory", "25mb" });
    QVERIFY(report().contains("reports all lock changes"));

    cli.ask({ "CONFIG", "SET", "maxmemory", "12mb" });
    const QByteArray polling = report();
    QVERIFY2(polling.contains("polls this server") && !polling.contains("reports all"), polling.constData());
    QVERIFY2(polling.contains(R"(CONFIG SET client-output-buffer-limit \"pubsub 4mb 1mb 60\")"), polling.constData());

    // No other check may advise against the remedy.
    cli.ask({ "CONFIG", "SET", "client-output-buffer-limit", "pubsub 4mb 1mb 60" });
    const QByteArray fixed = report();
    QVERIFY2(!fixed.contains("polls this server") && !fixed.contains("too low"), fixed.constData());
}

void CliRoomTest::listIsCompleteWithoutEvictions()
{
    CliFixture cli(cliPath());
    cli.ask({ "CONFIG", "SET", "maxmemory-policy", "volatile-lru" });
    cli.ask({ "SET", "page", "evicted before the list", "EX", "600" });
    cli.ask({ "CONFIG", "SET", "maxmemory", "1" });
    cli.ask({ "CONFIG", "SET", "maxmemory", "64mb" });
    QVERIFY(cli.run(words("list")).err.contains(", complete:"));
}

void CliRoomTest::listAdmitsEvictions()
{
    CliFixture cli(cliPath());
    addLocks(cli, 500);
    cli.ask({ "CONFIG", "SET", "maxmemory-policy", "volatile-ttl" });
    cli.ask({ "CONFIG", "SET", "maxmemory", "6mb" });

    // On a busy computer, a scan may fit between two writes.
    CliResult table;
    QTRY_VERIFY_WITH_TIMEOUT((table = runWhileEvicting(cli, words("list"))).err.contains("evicted"), roomPatienceMs);
    QVERIFY2(table.err.contains("PARTIAL") && !table.err.contains("complete"), table.err.constData());
    QCOMPARE(table.status, 0);

    CliResult json;
    QTRY_VERIFY_WITH_TIMEOUT(
        (json = runWhileEvicting(cli, words("list --json"))).out.contains(R"("kind":"evictions")"), roomPatienceMs);
    QCOMPARE(json.json().value(u"complete"), QJsonValue(false));
    QCOMPARE(json.status, 0);
    // The metrics and releases go by the coverage of the watch, which this field shows.
    QCOMPARE(json.json().value(u"server").toObject().value(u"complete"), QJsonValue(true));

    cli.ask({ "SET", "lock:stuck", roomToken });
    const CliResult release
        = runWhileEvicting(cli, words("force-release --filter key==lock:stuck --reason test --yes"));
    QVERIFY2(release.status == 0, release.err.constData());
    QCOMPARE(cli.ask({ "EXISTS", "lock:stuck" }), "0");
}

void CliRoomTest::exactKeyNeedsNoScan_data()
{
    QTest::addColumn<QString>("key");
    QTest::addColumn<int>("rows");
    QTest::newRow("lock") << QStringLiteral("lock:job:7") << 1;
    QTest::newRow("wildcards in the name") << QStringLiteral("lock:job:[7]?") << 1;
    QTest::newRow("hash") << QStringLiteral("orders") << 1;
    QTest::newRow("data") << QStringLiteral("page:1") << 0;
    QTest::newRow("absent") << QStringLiteral("lock:absent") << 0;
}

void CliRoomTest::exactKeyNeedsNoScan()
{
    QFETCH(QString, key);
    QFETCH(int, rows);
    CliFixture cli(cliPath());
    addLocks(cli, 1000);
    cli.ask({ "SET", "lock:job:[7]?", roomToken, "EX", "600" });
    cli.ask({ "HSET", "orders", "8743c9c0-0795-4907-87fd-6c719a6b4586:1", "1" });
    cli.ask({ "EXPIRE", "orders", "600" });
    cli.ask({ "SET", "page:1", "<html>", "EX", "600" });
    const QStringList list = words("list --quiet --columns key,library,token");
    QByteArrayList expected = cli.run(list).out.split('\n');
    expected.removeIf([&key](const QByteArray& row) { return !row.startsWith(QByteArray(key.toUtf8() + '\t')); });
    QCOMPARE(expected.size(), rows);

    cli.ask({ "CONFIG", "RESETSTAT" });
    const CliResult found = cli.run(list + QStringList { QStringLiteral("--filter"), u"key==\"" + key + u'"' });
    QCOMPARE(found.out.trimmed(), expected.join('\n'));
    const QByteArray info = cli.ask({ "INFO", "everything" });
    QVERIFY2(!info.contains("cmdstat_scan") && infoNumber(info, "total_commands_processed") <= 40, info.constData());
}

void CliRoomTest::exactKeyIsFoundInACluster()
{
    ClusterFixture cluster(3, false);
    QVERIFY(cluster.waitUntilOk());
    CliFixture cli(cliPath());
    for (int node = 0; node < cluster.masters(); ++node) {
        const QByteArray key = cluster.keyOn(node, "lock:");
        cluster.set(node, key, roomToken);
        const CliResult found
            = cli.run(words("list --json --uri") << cluster.spec().redactedUri() << QString::fromLatin1(key));
        QVERIFY2(found.json().value(u"locks").toArray().size() == 1, QByteArray(found.out + found.err).constData());
        QCOMPARE(found.json().value(u"complete"), QJsonValue(true));
    }
    for (int node = 0; node < cluster.masters(); ++node)
        QVERIFY(!cluster.servers().run(node, { "INFO", "commandstats" }).text.contains("cmdstat_scan"));
}

void CliRoomTest::watchReadsOnlyTheKeysOfItsFilter()
{
    CliFixture cli(cliPath());
    addLocks(cli, 1000);
    const auto process = cli.startWithProgress(words("watch --json --filter key==lock:job:7"));
    QVERIFY(CliFixture::waitUntilWatching(*process));
    cli.ask({ "DEL", "lock:job:7", "lock:job:8" });
    QVERIFY(CliFixture::waitUntilWatching(*process));
    process->terminate();

    const QByteArray events = CliFixture::finish(*process).out;
    QVERIFY2(events.contains(R"("event":"released")") && !events.contains("lock:job:8"), events.constData());
    QVERIFY(infoNumber(cli.ask({ "INFO", "stats" }), "keyspace_hits") < 500);
}

QTEST_GUILESS_MAIN(CliRoomTest)
#include "tst_cliroom.moc"
