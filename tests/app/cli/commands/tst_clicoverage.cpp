// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/alertfixture.h"
#include "support/buildpaths.h"
#include "support/clusterfixture.h"
#include "support/httpvisit.h"
#include "support/testsupport.h"

#include <QJsonArray>
#include <QScopeGuard>

#include <span>

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

using namespace lockscope;

namespace {

constexpr int coveragePatience = 60'000;
constexpr auto stuckToken = "7f9c2ba4e88f827d616045507605853e";

QStringList wordsOf(const QString& line) { return line.split(QLatin1Char(' '), Qt::SkipEmptyParts); }

/// The kinds in all `blind_spots` of the output. If `areDecisive`, only those that could change the answer.
QStringList blindSpotsIn(const CliResult& result, bool areDecisive = false)
{
    QStringList kinds;
    for (const QJsonObject& line : result.lines()) {
        const QJsonArray spots = line.value(u"blind_spots").toArray();
        for (const QJsonValue& spot : spots) {
            if (!areDecisive || spot[u"could_change_answer"].toBool())
                kinds += spot[u"kind"].toString();
        }
    }
    return kinds;
}

/// A command that reports on locks, and what its output contains if it has found the lock without a TTL.
struct ReportingCommand {
    const char* words; ///< KEY, FILE and TIME are replaced
    const char* found; ///< KEY: the name of the lock
};

constexpr ReportingCommand liveCommands[] = {
    { "list --json", "KEY" },
    { "list --stuck --json", "KEY" },
    { "discover --json", "KEY" },
    { "doctor --json", "\"check\":\"ttl\",\"severity\":\"warning\"" },
    { "wait KEY --for 0 --json", "\"free\":false" },
    { "trace --duration 1s --yes --force --json", "KEY" },
    { "force-release --filter state:no_ttl --dry-run --json", "KEY" },
};

constexpr ReportingCommand recordedCommands[] = {
    { "history --json", "KEY" },
    { "history KEY --json", "KEY" },
    { "history --stats --json", "KEY" },
    { "list --at TIME --json", "KEY" },
    { "history --in FILE --json", "KEY" },
    { "list --at TIME --in FILE --json", "KEY" },
};

} // namespace

/// No false all-clears: a command either finds a lock or admits that it could not see it.
class CliCoverageTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void everyCommandFindsTheLockOrAdmitsTheBlindSpot_data();
    void everyCommandFindsTheLockOrAdmitsTheBlindSpot();
    void anUnknownAgeSurvivesQuiet();
    void aReplicaCannotProveThatALockIsFree();
    void doctorFindsALockBehindManyCacheKeys();
    void discoverAndDoctorLeaveTheEvictionOrder();
    void aLockInASkippedGroupIsReadWithItsPeers();
    void aBlockedOutputDoesNotStopTheRecorder();
    void aTruncatedRecordingStartsAgain();
    void aDurationOfWeeksDoesNotEndAListing();

private:
    [[nodiscard]] CliFixture& cli() { return m_alerts->cli(); }
    [[nodiscard]] CliResult run(const QString& line) { return cli().run(wordsOf(line)); }
    void useUri(const QString& uri) { cli().setEnvironment(QStringLiteral("LOCKSCOPE_URI"), uri); }
    void fillCache(int keys);
    void hideLock(const QByteArray& place);
    void hideInCluster(const QByteArray& place);
    void useReplica(bool hasData);
    void check(std::span<const ReportingCommand> commands);
    void checkRecorder();
    void judge(const QString& command, const CliResult& result, const QByteArray& found);

    std::unique_ptr<AlertFixture> m_alerts;
    std::unique_ptr<ClusterFixture> m_cluster;
    std::unique_ptr<GroupFixture> m_servers;
    QByteArray m_key;
    qint64 m_recordedAt = 0;
};

void CliCoverageTest::init()
{
    m_alerts = std::make_unique<AlertFixture>(cliPath());
    m_key = "lock:payroll";
}

void CliCoverageTest::cleanup()
{
    m_alerts.reset();
    m_cluster.reset();
    m_servers.reset();
}

/// Keys that have been idle for 15 minutes.
void CliCoverageTest::fillCache(int keys)
{
    cli().ask({ "EVAL",
        "redis.call('SET', 'order:0', '<p>' .. string.rep('x ', 30)) local dump = redis.call('DUMP', 'order:0') "
        "for i = 0, ARGV[1] - 1 do redis.call('RESTORE', 'order:' .. i, 3600000, dump, 'REPLACE', 'IDLETIME', 900) end",
        "0", QByteArray::number(keys) });
}

void CliCoverageTest::useReplica(bool hasData)
{
    SandboxServer::Options options;
    options.tcp = true;
    options.arguments
        = wordsOf(QStringLiteral("--repl-diskless-sync yes --repl-diskless-sync-delay %1").arg(hasData ? 0 : 600));
    m_servers = std::make_unique<GroupFixture>(2, options);
    m_servers->run(0, { "SET", m_key, stuckToken });
    m_servers->run(1, { "REPLICAOF", "127.0.0.1", QByteArray::number(m_servers->server(0).port()) });
    if (hasData)
        QTRY_COMPARE_WITH_TIMEOUT(m_servers->run(1, { "EXISTS", m_key }).number, 1, coveragePatience);
    useUri(QStringLiteral("redis://127.0.0.1:%1").arg(m_servers->server(1).port()));
}

void CliCoverageTest::hideInCluster(const QByteArray& place)
{
    m_cluster = std::make_unique<ClusterFixture>(3, false);
    QVERIFY(m_cluster->waitUntilOk());
    GroupFixture& nodes = m_cluster->servers();
    nodes.runAll({ "CONFIG", "SET", "cluster-require-full-coverage", "no" });
    m_key = m_cluster->keyOn(2, "lock:payroll:");
    nodes.run(2, { "SET", m_key, stuckToken });
    const QString first = m_cluster->nameOf(0);
    useUri(QStringLiteral("redis-cluster://") + first);
    if (place == "unreachable node") {
        nodes.server(2).kill();
    } else if (place == "moving slot") {
        const int slot = int(nodes.run(0, { "CLUSTER", "KEYSLOT", m_key }).number);
        m_cluster->beginMove(slot, 2, 1);
        m_cluster->moveKeys(slot, 2, 1);
    } else {
        useUri(QStringLiteral("redis://") + first + QLatin1StringView(place == "other node" ? "" : "?follow=no"));
    }
}

void CliCoverageTest::hideLock(const QByteArray& place)
{
    if (place.contains("node") || place == "moving slot")
        return hideInCluster(place);
    if (place.startsWith("replica"))
        return useReplica(place == "replica");
    if (place == "sampled group") {
        cli().ask({ "CONFIG", "SET", "maxmemory-policy", "allkeys-lru" });
        cli().ask({ "ACL", "SETUSER", "default", "-client|no-touch" });
        fillCache(30'000);
        m_key = "order:424242";
        cli().ask({ "HSET", m_key, "9dcdf6f2-0bc0-4878-9b28-7b61e32655b4:41", "1" });
        return;
    }
    if (place == "long key")
        m_key += ':' + QByteArray(5000, 'x');
    cli().ask({ "SET", m_key, stuckToken });
    if (place == "unreadable key") {
        cli().ask({ "SET", "public:greeting", "hello" });
        cli().ask({ "ACL", "SETUSER", "op", "on", ">secret", "~public:*", "&*", "+@all" });
        useUri(cli().uri() + QStringLiteral("?username=op&password=secret"));
    }
}

void CliCoverageTest::judge(const QString& command, const CliResult& result, const QByteArray& found)
{
    QFETCH(QString, kind);
    const QByteArray said = command.left(60).toUtf8() + ": " + result.out.right(1500) + result.err.left(1500);
    // A recording keeps the beginning of a long key.
    const bool isFound = result.out.contains(found == "KEY" ? m_key.left(200) : found);
    if (kind.isEmpty()) {
        QVERIFY2(isFound, said.constData());
        return;
    }
    const bool isRefused = result.status == 3 && !result.error().isEmpty();
    const QStringList kinds = blindSpotsIn(result, kind != u"sampled_keys");
    // discover reads a sixth of the group. If the lock is among these keys, it stops sampling and reports only its
    // limit.
    const bool isAtLimit
        = kind == u"sampled_keys" && command.startsWith(u"discover") && kinds.contains(u"scan_unfinished");
    QVERIFY2(isFound || isRefused || isAtLimit || kinds.contains(kind), said.constData());
}

void CliCoverageTest::check(std::span<const ReportingCommand> commands)
{
    std::vector<std::unique_ptr<QProcess>> running;
    for (const ReportingCommand& command : commands) {
        QString line = QString::fromLatin1(command.words);
        line.replace(QStringLiteral("FILE"), cli().path(QStringLiteral("export.lockrec")))
            .replace(QStringLiteral("KEY"), QString::fromLatin1(m_key));
        running.push_back(
            cli().start(wordsOf(line.replace(QStringLiteral(" TIME"), QStringLiteral(" @%1").arg(m_recordedAt)))));
    }
    for (size_t i = 0; i < running.size(); ++i)
        judge(QString::fromLatin1(commands[i].words), CliFixture::finish(*running[i]), commands[i].found);
}

/// Metrics and alerts, while the recorder runs.
void CliCoverageTest::checkRecorder()
{
    QFETCH(QString, kind);
    const quint16 port = freeLoopbackPort();
    m_alerts->writeRules("[rule stuck]\nfilter = state:no_ttl\n");
    m_alerts->startRecorder({ QStringLiteral("--metrics"), QString::number(port) });
    const QByteArray admission = "lockscope_blind_spot{kind=\"" + kind.toLatin1() + "\"} 1\n";
    const auto metricsAnswer = [&] {
        const QByteArray page = pageAt(port, "/metrics");
        return page.contains(admission)
            || page.contains("lockscope_alert_locks{rule=\"stuck\",severity=\"warning\"} 1\n");
    };
    QVERIFY2(QTest::qWaitFor(metricsAnswer, coveragePatience), pageAt(port, "/metrics").constData());
    const auto alertsAnswer = [&] {
        const CliResult alerts = run(QStringLiteral("alerts --json"));
        return alerts.out.contains(m_key.left(200)) || blindSpotsIn(alerts).contains(kind)
            || (kind == u"sampled_keys" && alerts.err.contains("were skipped"));
    };
    QVERIFY2(QTest::qWaitFor(alertsAnswer, coveragePatience), run(QStringLiteral("alerts")).out.constData());
    m_recordedAt = QDateTime::currentSecsSinceEpoch() + 1;
    QTRY_VERIFY(QDateTime::currentMSecsSinceEpoch() > m_recordedAt * 1000 + 100);
    m_alerts->stopRecorder();
}

void CliCoverageTest::everyCommandFindsTheLockOrAdmitsTheBlindSpot_data()
{
    QTest::addColumn<QString>("kind"); // empty: every command must find the lock
    for (const char* visible : { "plain view", "other node", "replica" })
        QTest::newRow(visible) << QString();
    QTest::newRow("unreachable node") << QStringLiteral("unreachable_node");
    QTest::newRow("node that is not followed") << QStringLiteral("partial_deployment");
    QTest::newRow("moving slot") << QStringLiteral("slot_move");
    QTest::newRow("replica without data") << QStringLiteral("replica");
    QTest::newRow("unreadable key") << QStringLiteral("unreadable_keys");
    QTest::newRow("sampled group") << QStringLiteral("sampled_keys");
    QTest::newRow("long key") << QStringLiteral("long_keys");
}

void CliCoverageTest::everyCommandFindsTheLockOrAdmitsTheBlindSpot()
{
    hideLock(QTest::currentDataTag());
    if (QTest::currentTestFailed())
        return;
    check(liveCommands);
    const CliResult listed = run(QStringLiteral("list --json"));
    // One second without a TTL is not a problem yet, so diagnose only has to admit what the listing could not see.
    const CliResult diagnosed = run(QStringLiteral("diagnose --no-trace --duration 1s --json"));
    for (const QString& kind : blindSpotsIn(listed))
        QVERIFY2(diagnosed.status == 3 || blindSpotsIn(diagnosed).contains(kind), diagnosed.out.constData());
    const CliResult quiet = run(QStringLiteral("list --quiet"));
    QCOMPARE(listed.json().value(u"complete").toBool(), blindSpotsIn(listed, true).isEmpty() && listed.status == 0);
    QCOMPARE(quiet.err.contains("incomplete") || quiet.status != 0, !listed.json().value(u"complete").toBool());
    checkRecorder();
    QCOMPARE(run(QStringLiteral("history --out ") + cli().path(QStringLiteral("export.lockrec"))).status, 0);
    check(recordedCommands);
}

void CliCoverageTest::anUnknownAgeSurvivesQuiet()
{
    cli().ask({ "SET", m_key, stuckToken, "EX", "3600" });
    const CliResult quiet = run(QStringLiteral("list --quiet --filter held>1h --columns key"));
    QVERIFY2(quiet.out.isEmpty() && quiet.err.contains("unknown age"), quiet.err.constData());
    const CliResult json = run(QStringLiteral("list --json --filter held>1h"));
    QCOMPARE(blindSpotsIn(json, true), QStringList { QStringLiteral("unknown_ages") });
    QCOMPARE(json.json().value(u"complete"), QJsonValue(false));
    const CliResult other = run(QStringLiteral("list --quiet --json --filter key==other"));
    QCOMPARE(other.json().value(u"complete"), QJsonValue(true));
    QCOMPARE(other.err, QByteArray());
}

void CliCoverageTest::aReplicaCannotProveThatALockIsFree()
{
    QCOMPARE(run(QStringLiteral("wait lock:other --json")).json().value(u"complete"), QJsonValue(true));
    useReplica(true);
    const CliResult result = run(QStringLiteral("wait lock:other --json --quiet"));
    QCOMPARE(blindSpotsIn(result, true), QStringList { QStringLiteral("replica") });
    QVERIFY2(result.err.contains("replica"), result.err.constData());
}

void CliCoverageTest::doctorFindsALockBehindManyCacheKeys()
{
    fillCache(50'000);
    const auto ttlFinding = [this](const QString& options) {
        const QJsonArray findings = run(QStringLiteral("doctor --json ") + options).json().value(u"findings").toArray();
        for (const QJsonValue& finding : findings) {
            if (finding[u"check"].toString() == u"ttl")
                return finding.toObject();
        }
        return QJsonObject();
    };
    cli().ask({ "SET", "lock:healthy", stuckToken, "EX", "600" });
    QCOMPARE(ttlFinding({}).value(u"severity").toString(), QStringLiteral("info"));
    QCOMPARE(ttlFinding(QStringLiteral("--deep")).value(u"severity").toString(), QStringLiteral("ok"));
    for (int i = 0; i < 20; ++i)
        cli().ask({ "SET", "lock:job:" + QByteArray::number(i), stuckToken + QByteArray::number(i) });
    const QString evidence = ttlFinding({}).value(u"evidence").toString();
    QVERIFY2(evidence.startsWith(u"20 of 21 locks"), qPrintable(evidence));
}

void CliCoverageTest::discoverAndDoctorLeaveTheEvictionOrder()
{
    cli().ask({ "CONFIG", "SET", "maxmemory-policy", "allkeys-lru" });
    cli().ask({ "ACL", "SETUSER", "default", "-client|no-touch" });
    const auto touched = [this] {
        return cli()
            .ask({ "EVAL",
                "local n = 0 for i = 0, 1999 do "
                "if redis.call('OBJECT', 'IDLETIME', 'order:' .. i) < 600 then n = n + 1 end end return n",
                "0" })
            .toInt();
    };
    for (const QString& command : { QStringLiteral("discover"), QStringLiteral("doctor") }) {
        fillCache(2000);
        QVERIFY(blindSpotsIn(run(command + QStringLiteral(" --json"))).contains(u"sampled_keys"));
        QVERIFY2(touched() < 100, qPrintable(command));
        QVERIFY(!blindSpotsIn(run(command + QStringLiteral(" --json --deep"))).contains(u"sampled_keys"));
        QCOMPARE(touched(), 2000);
    }
}

void CliCoverageTest::aLockInASkippedGroupIsReadWithItsPeers()
{
    cli().ask({ "CONFIG", "SET", "maxmemory-policy", "allkeys-lru" });
    cli().ask({ "ACL", "SETUSER", "default", "-client|no-touch" });
    for (const int locks : { 300, 25'000 }) {
        cli().ask({ "EVAL",
            "for i = 1, ARGV[1] do redis.call('HSET', 'order:' .. 100000 + i, "
            "'9dcdf6f2-0bc0-4878-9b28-7b61e32655b4:41', 1) end",
            "0", QByteArray::number(locks) });
        const CliResult doctor = run(QStringLiteral("doctor --json"));
        QVERIFY2(doctor.out.contains(QStringLiteral("%1 of %1 locks").arg(locks).toUtf8()),
            doctor.out.left(3000).constData());
        QVERIFY(!blindSpotsIn(doctor).contains(u"sampled_keys"));
    }
}

void CliCoverageTest::aBlockedOutputDoesNotStopTheRecorder()
{
    const QString pipe = cli().path(QStringLiteral("pipe"));
    QVERIFY(::mkfifo(QFile::encodeName(pipe).constData(), 0600) == 0);
    const int reader = ::open(QFile::encodeName(pipe).constData(), O_RDWR | O_NONBLOCK | O_CLOEXEC);
    const auto closeReader = qScopeGuard([reader] { ::close(reader); });
    QByteArray buffer(4096, ' ');
    while (::write(reader, buffer.constData(), size_t(buffer.size())) > 0) { }
    m_alerts->writeRules("[rule any]\nfilter = lock:*\n[hook broken]\ncommand = false\n");
    const quint16 port = freeLoopbackPort();
    QProcess recorder;
    recorder.setProcessEnvironment(cli().environment());
    recorder.setStandardOutputFile(pipe, QIODevice::Append);
    recorder.setStandardErrorFile(pipe, QIODevice::Append);
    recorder.start(cliPath(), wordsOf(QStringLiteral("record --alerts --metrics %1").arg(port)));
    cli().ask({ "SET", m_key, stuckToken, "EX", "600" });
    QTRY_COMPARE_WITH_TIMEOUT(m_alerts->firingKeys("any").size(), 1, coveragePatience);
    QVERIFY(pageAt(port, "/metrics").contains("lockscope_up 1\n"));
    cli().ask({ "SET", "lock:later", stuckToken, "EX", "600" });
    QTRY_VERIFY_WITH_TIMEOUT(run(QStringLiteral("history")).out.contains("lock:later"), coveragePatience);
    // Nothing is lost when the reader returns.
    QByteArray printed;
    const auto readAll = [&] {
        for (ssize_t size = 0; (size = ::read(reader, buffer.data(), size_t(buffer.size()))) > 0;)
            printed += buffer.first(size);
        return printed;
    };
    QTRY_VERIFY_WITH_TIMEOUT(readAll().contains("FIRING"), coveragePatience);
    recorder.terminate();
    QVERIFY(recorder.waitForFinished());
}

void CliCoverageTest::aTruncatedRecordingStartsAgain()
{
    const QString file = cli().path(QStringLiteral("night.lockrec"));
    const QString history = QStringLiteral("history --json --in ") + file;
    cli().ask({ "SET", m_key, stuckToken });
    m_alerts->startRecorder({ QStringLiteral("--out"), file });
    QTRY_VERIFY_WITH_TIMEOUT(run(history).out.contains(m_key), coveragePatience);
    QVERIFY(QFile::resize(file, 0));
    cli().ask({ "SET", "lock:after", stuckToken });
    QTRY_VERIFY_WITH_TIMEOUT(run(history).out.contains("lock:after"), coveragePatience);
    QVERIFY(m_alerts->stopRecorder().err.contains("truncated"));
    const CliResult read = run(history);
    QVERIFY2(read.out.contains(m_key) && read.out.contains("\"reason\":\"storage\""), read.out.constData());
}

void CliCoverageTest::aDurationOfWeeksDoesNotEndAListing()
{
    // The first is 704 ms more than 2^32 ms, and the second is negative as 32 bits.
    const std::unique_ptr<QProcess> wrapping = cli().start(wordsOf(QStringLiteral("list --duration 4294968")));
    const std::unique_ptr<QProcess> negative = cli().start(wordsOf(QStringLiteral("list --duration 30d")));
    QVERIFY(!wrapping->waitForFinished(2500));
    for (QProcess* process : { wrapping.get(), negative.get() }) {
        process->terminate();
        const CliResult result = CliFixture::finish(*process);
        QCOMPARE(result.status, 130);
        QVERIFY2(!result.err.contains("imer"), result.err.constData());
    }
}

QTEST_GUILESS_MAIN(CliCoverageTest)
#include "tst_clicoverage.moc"
