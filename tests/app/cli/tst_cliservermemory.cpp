// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/clusterfixture.h"
#include "support/groupfixture.h"
#include "support/tcpproxy.h"
#include "support/testfiles.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

constexpr const char* oldKey = "lock:cron:report";
constexpr const char* oldToken = "8c1c2d1e9a7b4c38b1d6e4f2a9c07722";
constexpr const char* otherServerMark = "(another server, or before a restart)";
constexpr const char* predecessorMark = "(before a restart or failover)";

/// An operator's account, and a forwarded port that leads to one of two servers.
class ForwardedPort {
public:
    ForwardedPort()
    {
        cli.setEnvironment(u"XDG_CONFIG_HOME"_s, cli.path(u"config"_s));
        usePort();
    }
    ~ForwardedPort() { stopRecording(); }
    Q_DISABLE_COPY_MOVE(ForwardedPort)

    void useUri(const QString& uri) { cli.setEnvironment(u"LOCKSCOPE_URI"_s, uri); }
    void usePort() { useUri(m_port.spec().redactedUri()); }
    void useSocket() { useUri(u"unix://" + servers.server(m_target).socketPath()); }
    void leadTo(int server)
    {
        m_target = server;
        m_port.setServer(servers.server(server).socketPath());
        m_port.cut();
    }
    QByteArray ask(const QList<QByteArray>& command)
    {
        return BlockingClient(servers.server(m_target).socketPath()).run(command).text;
    }
    CliResult run(const QString& line) { return cli.run(line.split(u' ')); }
    QByteArray diagnosis(const QString& options = {})
    {
        return run(u"diagnose --no-trace --duration 1s --verbose" + options).out.simplified();
    }
    /// The age of the old lock, as `list` or `show` gives it.
    qint64 hoursBy(const QString& line = u"list"_s)
    {
        const QJsonObject json = run(line + u" --json").json();
        return (line.startsWith(u"list") ? json[u"locks"][0][u"held_ms"] : json[u"held_ms"]).toInteger(-3'600'000)
            / 3'600'000;
    }

    /// The TTL is 0 for none.
    void holdSinceYesterday(const QByteArray& ttlMs = "64800000")
    {
        ask({ "SET", oldKey, oldToken });
        ask({ "RESTORE", oldKey, ttlMs, ask({ "DUMP", oldKey }), "REPLACE", "IDLETIME", "108100" });
    }
    /// A refusal resets the idle time on every server version.
    void touch() { ask({ "SET", oldKey, "another", "NX" }); }
    /// Lets a lock expire during a diagnosis, which stores a lead about it.
    [[nodiscard]] bool diagnoseAnExpiry()
    {
        const auto diagnosis = cli.startWithProgress(u"diagnose --no-trace --duration 120s"_s.split(u' '));
        const bool isWatching = CliFixture::waitUntilWatching(*diagnosis);
        ask({ "SET", "lock:invoice", "0f4b2d1e9a7b4c38b1d6e4f2a9c07799", "NX", "PX", "3000" });
        const auto isGone = [this] { return ask({ "TYPE", "lock:invoice" }) == "none"; };
        const bool hasExpired = QTest::qWaitFor(isGone, 60'000);
        const bool isDelivered = CliFixture::waitUntilWatching(*diagnosis);

        diagnosis->terminate();
        const CliResult result = CliFixture::finish(*diagnosis);
        const bool isReported = isWatching && hasExpired && isDelivered && result.out.contains("lock:invoice");
        if (!isReported)
            qWarning() << isWatching << hasExpired << isDelivered << result.out << result.err;
        return isReported;
    }
    [[nodiscard]] bool record(const QString& options = {})
    {
        m_recorder = cli.startWithProgress(QString(u"record" + options).split(u' '));
        return CliFixture::waitUntilRecorded(*m_recorder)
            && run(u"history --json"_s).out.contains(R"("ended":"still_held")");
    }
    void stopRecording()
    {
        if (const std::unique_ptr<QProcess> recorder = std::move(m_recorder)) {
            recorder->terminate();
            std::ignore = CliFixture::finish(*recorder);
        }
    }
    /// Waits until the recorder has saved a hook run for an alert in this state. If the recorder stops before that, its
    /// successor sends the message again.
    [[nodiscard]] bool waitForSavedHookRun(const QString& state) const
    {
        return CliFixture::waitUntilSaved(*m_recorder, "hook run " + state.toLatin1());
    }
    /// The file of this account whose name has this ending; empty if there is none.
    [[nodiscard]] QString file(const QString& ending) const
    {
        const QFileInfoList files = QDir(cli.path(u"data/lockscope/recordings"_s)).entryInfoList({ u'*' + ending });
        return files.value(0).filePath();
    }

    CliFixture cli { cliPath() };
    GroupFixture servers { 2, { .tcp = true, .arguments = {} } };

private:
    TcpProxy m_port { servers.server(0).socketPath() };
    int m_target = 0;
    std::unique_ptr<QProcess> m_recorder;
};

} // namespace

/// Memory belongs to a server instead of its address, and looking at a lock does not erase its age.
class CliServerMemoryTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void twoNamesShareMemory();
    void anotherServerInheritsNothing();
    void aRestartWithDataKeepsMemory();
    void alertsFollowTheServerToItsOtherAddress();
    void twoRecordersOfOneServerPageOnce();
    void incidentsFollowTheServerToItsOtherAddress();
    void historyListsDiagnosedIncidentsWithoutARecording();
    void anEmptyRestartLeavesOnlyHistory();
    void aFailoverKeepsMemory();
    void aClusterIsOneServerByEachOfItsNodes();
    void aQuorumSurvivesTheRestartOfOneMaster();
    void aServerWithoutIdentityIsKnownByItsAddress();
    void olderFilesApplyOnlyToTheIdenticalHold();
    void noCommandErasesAnAge_data();
    void noCommandErasesAnAge();
    void aRunningOrKilledCommandErasesNoAge_data();
    void aRunningOrKilledCommandErasesNoAge();
    void reportsWhatItCannotSaveOrRead();
    void historyFindsTheRecordingOfAllDatabases();
    void aRecordedShortenedTtlIsNoLead();
};

void CliServerMemoryTest::twoNamesShareMemory()
{
    ForwardedPort one;
    one.holdSinceYesterday();
    QVERIFY(one.diagnoseAnExpiry());
    one.touch();
    one.useSocket();
    QCOMPARE(one.hoursBy(u"show lock:cron:report"_s), 30);
    QCOMPARE(one.hoursBy(), 30);
    QVERIFY(one.diagnosis().contains("lock:invoice"));
    QVERIFY(one.run(u"history"_s).out.contains("lock:invoice"));

    QVERIFY(one.record());
    one.useUri(one.servers.server(0).tcpSpec().redactedUri());
    const CliResult history = one.run(u"history"_s);
    QVERIFY2(history.status == 0 && history.out.contains(oldKey) && !history.out.contains("restart"),
        history.err.constData());
    QVERIFY(one.diagnosis(u" --json"_s).contains(R"("recording")"));
}

void CliServerMemoryTest::anotherServerInheritsNothing()
{
    ForwardedPort one;
    one.holdSinceYesterday("0");
    QVERIFY(one.record());
    QVERIFY(one.diagnoseAnExpiry());
    QTRY_VERIFY_WITH_TIMEOUT(one.run(u"history --incidents"_s).out.contains(oldKey), 60'000);
    QVERIFY(one.run(u"diagnose --no-trace --duration 1s"_s).err.contains(oldKey));
    one.stopRecording();

    one.leadTo(1);
    one.ask({ "SET", oldKey, oldToken });
    QCOMPARE(one.hoursBy(), 0);
    const QString exported = one.cli.path(u"report.json"_s);
    const CliResult other = one.run(u"diagnose --no-trace --duration 1s --fail-on-findings --out " + exported);
    QVERIFY2(other.status == 0 && !other.out.contains("lock:invoice"), other.out.constData());
    QVERIFY2(!other.err.contains(oldKey), other.err.constData());
    QVERIFY(!fileContents(exported).contains("no_ttl") && !fileContents(exported).contains("lock:invoice"));
    QVERIFY(one.run(u"history --incidents"_s).out.contains(otherServerMark));
    QVERIFY(one.run(u"history lock:invoice --json"_s).out.contains(R"("origin":"other_server")"));

    one.leadTo(0);
    QCOMPARE(one.hoursBy(), 30);
    QVERIFY(one.diagnosis().contains("lock:invoice"));
    QVERIFY(!one.run(u"history"_s).out.contains("restart"));
}

void CliServerMemoryTest::aRestartWithDataKeepsMemory()
{
    ForwardedPort one;
    one.holdSinceYesterday();
    QVERIFY(one.diagnoseAnExpiry());
    one.ask({ "SAVE" });
    QVERIFY(one.servers.server(0).restart());
    QCOMPARE(one.hoursBy(), 30);
    QVERIFY(!one.run(u"force-release --filter held>1h --yes --reason test --dry-run"_s).out.contains(oldKey));

    // The proof of the restart outlasts the hold that gave it.
    one.ask({ "DEL", oldKey });
    const QByteArray later = one.diagnosis();
    QVERIFY2(later.contains("lock:invoice") && later.contains("before a restart or failover"), later.constData());
    QVERIFY(one.run(u"history"_s).out.contains(predecessorMark));
}

void CliServerMemoryTest::alertsFollowTheServerToItsOtherAddress()
{
    ForwardedPort one;
    const QString rules = one.cli.path(u"alerts.conf"_s);
    const QString told = one.cli.path(u"told"_s);
    QVERIFY(writeFile(rules, "[rule cron]\nfilter = lock:cron:*\n[hook file]\ncommand = tee -a " + told.toUtf8()));
    const QString options = u" --alerts --rules " + rules;
    const auto messages = [&told] { return fileContents(told).count('\n'); };
    const auto isFiring = [&one] { return one.run(u"alerts --json"_s).out.contains(R"("state":"firing")"); };
    one.ask({ "SET", oldKey, oldToken, "EX", "3600" });
    QVERIFY(one.record(options));
    QTRY_COMPARE_WITH_TIMEOUT(messages(), 1, 60'000);
    QVERIFY(one.waitForSavedHookRun(u"firing"_s));
    QCOMPARE(one.run(u"alerts silence lost --for 1h --reason migration"_s).status, 0);
    one.stopRecording();
    const QJsonObject fired = QJsonDocument::fromJson(fileContents(told)).object();

    // A recorder of other keys has alerts of its own.
    one.useUri(one.servers.server(0).tcpSpec().redactedUri());
    QCOMPARE(one.run(u"record --duration 1s --match lock:order:*" + options).status, 0);

    one.useSocket();
    QVERIFY(one.record(options));
    QTRY_VERIFY_WITH_TIMEOUT(isFiring(), 60'000);
    QVERIFY(one.run(u"alerts"_s).err.contains("migration"));
    one.ask({ "DEL", oldKey });
    QTRY_VERIFY_WITH_TIMEOUT(fileContents(told).contains(R"("state":"resolved")"), 60'000);
    QVERIFY(one.waitForSavedHookRun(u"resolved"_s));
    one.stopRecording();
    QCOMPARE(messages(), 2);
    const QJsonObject resolved = QJsonDocument::fromJson(fileContents(told).split('\n').at(1)).object();
    QCOMPARE(resolved[u"id"], fired[u"id"]);
    QCOMPARE(resolved[u"server"], fired[u"server"]);

    one.usePort();
    QCOMPARE(one.run(u"record --duration 1s" + options).status, 0);
    QCOMPARE(messages(), 2);
}

void CliServerMemoryTest::twoRecordersOfOneServerPageOnce()
{
    ForwardedPort one;
    const QString rules = one.cli.path(u"alerts.conf"_s);
    const QString told = one.cli.path(u"told"_s);
    QVERIFY(writeFile(rules, "[rule cron]\nfilter = lock:cron:*\n[hook file]\ncommand = tee -a " + told.toUtf8()));
    const QString options = u" --alerts --rules " + rules;
    one.ask({ "SET", oldKey, oldToken, "EX", "3600" });
    QVERIFY(one.record(options));
    QTRY_COMPARE_WITH_TIMEOUT(fileContents(told).count('\n'), 1, 60'000);
    QVERIFY(one.waitForSavedHookRun(u"firing"_s));

    one.useSocket();
    const auto second = one.cli.start(QString(u"record" + options).split(u' '));
    QTRY_VERIFY_WITH_TIMEOUT(one.run(u"alerts --json"_s).out.contains(R"("state":"firing")"), 60'000);
    QTRY_VERIFY_WITH_TIMEOUT(one.run(u"alerts"_s).err.contains("and runs the hooks"), 60'000);

    // The second recorder resolves the alert of the first one.
    one.stopRecording();
    one.ask({ "DEL", oldKey });
    QTRY_VERIFY_WITH_TIMEOUT(fileContents(told).contains(R"("state":"resolved")"), 60'000);
    second->terminate();
    QCOMPARE(CliFixture::finish(*second).err.count("now runs the hooks"), 1);
    const QByteArrayList messages = fileContents(told).trimmed().split('\n');
    QCOMPARE(messages.size(), 2);
    QCOMPARE(QJsonDocument::fromJson(messages.at(1))[u"id"], QJsonDocument::fromJson(messages.at(0))[u"id"]);
}

void CliServerMemoryTest::incidentsFollowTheServerToItsOtherAddress()
{
    ForwardedPort one;
    one.holdSinceYesterday("0");
    QVERIFY(one.record());
    QTRY_VERIFY_WITH_TIMEOUT(one.run(u"history --incidents"_s).out.contains(oldKey), 60'000);
    one.stopRecording();

    one.ask({ "DEL", oldKey });
    one.useSocket();
    const QString first = one.file(u".incidents.json"_s);
    const auto second = one.cli.start({ u"record"_s });
    QTRY_COMPARE_WITH_TIMEOUT(QFileInfo(first).dir().entryList({ u"*.incidents.json"_s }).size(), 2, 60'000);
    second->terminate();
    std::ignore = CliFixture::finish(*second);
    const auto incidents = one.run(u"history --incidents --json"_s).lines();
    QCOMPARE(incidents.size(), 1);
    QCOMPARE(incidents.first()[u"keys"][0].toString(), QLatin1StringView(oldKey));
}

void CliServerMemoryTest::historyListsDiagnosedIncidentsWithoutARecording()
{
    ForwardedPort one;
    one.holdSinceYesterday("0");
    QVERIFY(one.run(u"diagnose --no-trace --duration 5s"_s).out.contains("Abandoned"));

    const CliResult history = one.run(u"history --incidents --json"_s);
    QCOMPARE(history.status, 3);
    QCOMPARE(history.lines().size(), 1);
    QCOMPARE(history.lines().constFirst()[u"keys"][0].toString(), QLatin1StringView(oldKey));
    QVERIFY(one.run(u"history report --incidents --json"_s).out.isEmpty());
    QVERIFY(one.run(u"history --name report --incidents --json"_s).out.contains(oldKey));
}

void CliServerMemoryTest::anEmptyRestartLeavesOnlyHistory()
{
    ForwardedPort one;
    QVERIFY(one.diagnoseAnExpiry());
    QVERIFY(one.servers.server(0).restart());
    QVERIFY(!one.diagnosis().contains("lock:invoice"));
    QVERIFY(one.run(u"history"_s).out.contains(otherServerMark));

    // A later diagnosis adds its lead without replacing that one.
    QVERIFY(one.diagnoseAnExpiry());
    const QByteArray history = one.run(u"history"_s).out;
    QVERIFY2(history.count("Unverified:") == 2 && history.count(otherServerMark) == 1, history.constData());
}

void CliServerMemoryTest::aFailoverKeepsMemory()
{
    ForwardedPort one;
    one.ask({ "CONFIG", "SET", "repl-diskless-sync-delay", "0" });
    one.servers.run(1, { "REPLICAOF", "127.0.0.1", QByteArray::number(one.servers.server(0).port()) });
    QTRY_VERIFY_WITH_TIMEOUT(one.servers.run(1, { "INFO", "replication" }).text.contains("link_status:up"), 60'000);
    one.holdSinceYesterday();
    QVERIFY(one.record());
    QVERIFY(one.diagnoseAnExpiry());
    one.stopRecording();

    one.servers.run(1, { "REPLICAOF", "NO", "ONE" });
    one.leadTo(1);
    one.touch();
    QCOMPARE(one.hoursBy(), 30);
    const QByteArray later = one.diagnosis();
    QVERIFY2(later.contains("lock:invoice") && later.contains("before a restart or failover"), later.constData());
    QVERIFY(one.run(u"history"_s).out.contains(predecessorMark));
}

void CliServerMemoryTest::aClusterIsOneServerByEachOfItsNodes()
{
    ForwardedPort one;
    ClusterFixture cluster(3, false);
    QVERIFY(cluster.waitUntilOk());
    const QByteArray key = cluster.keyOn(2, "lock:cron:");
    cluster.set(2, key, oldToken);
    const QByteArray value = cluster.servers().run(2, { "DUMP", key }).text;
    cluster.servers().run(2, { "RESTORE", key, "64800000", value, "REPLACE", "IDLETIME", "108100" });

    for (int node = 0; node < 3; ++node) {
        ConnectionSpec spec = cluster.servers().server(node).tcpSpec();
        spec.topology = Topology::Cluster;
        one.useUri(spec.redactedUri());
        QCOMPARE(one.hoursBy(node == 1 ? QString(u"show " + QString::fromLatin1(key)) : u"list"_s), 30);
        cluster.servers().run(2, { "SET", key, "another", "NX" });
    }
}

void CliServerMemoryTest::aQuorumSurvivesTheRestartOfOneMaster()
{
    ForwardedPort one;
    one.servers.addServer();
    QString list = u"list"_s;
    for (const int master : { 2, 1, 0 }) {
        one.leadTo(master);
        one.holdSinceYesterday();
        list += u" --uri unix://" + one.servers.server(master).socketPath();
    }
    QCOMPARE(one.hoursBy(list), 30);
    QVERIFY(one.servers.server(2).restart());
    for (const int master : { 1, 0 }) {
        one.leadTo(master);
        one.touch();
    }
    QCOMPARE(one.hoursBy(list), 30);
}

void CliServerMemoryTest::aServerWithoutIdentityIsKnownByItsAddress()
{
    ForwardedPort one;
    one.holdSinceYesterday();
    one.ask({ "ACL", "SETUSER", "operator", "on", ">secret", "~*", "&*", "+@all", "-info" });
    const QString port = QString::number(one.servers.server(0).port());
    one.useUri(u"redis://operator:secret@127.0.0.1:" + port);
    QVERIFY(one.diagnoseAnExpiry());
    one.touch();
    QCOMPARE(one.hoursBy(), 30);
    QCOMPARE(one.hoursBy(u"show lock:cron:report"_s), 30);
    QVERIFY(one.diagnosis().contains("lock:invoice"));

    one.useUri(u"redis://operator:secret@localhost:" + port);
    QVERIFY(!one.diagnosis().contains("lock:invoice"));
}

void CliServerMemoryTest::olderFilesApplyOnlyToTheIdenticalHold()
{
    ForwardedPort one;
    one.holdSinceYesterday();
    QVERIFY(one.diagnoseAnExpiry());
    for (const QString& file : { one.file(u".ages.json"_s), one.file(u".leads.json"_s) }) {
        QJsonObject stored = QJsonDocument::fromJson(fileContents(file)).object();
        stored.remove(u"servers");
        QVERIFY(writeFile(file, QJsonDocument(stored).toJson()));
    }
    one.touch();
    QCOMPARE(one.hoursBy(), 30);
    QVERIFY(!one.diagnosis().contains("lock:invoice"));
    QVERIFY(one.run(u"history"_s).out.contains("lock:invoice"));
    one.ask({ "SET", oldKey, "0f4b2d1e9a7b4c38b1d6e4f2a9c07799", "KEEPTTL" });
    QCOMPARE(one.hoursBy(), 0);
}

void CliServerMemoryTest::noCommandErasesAnAge_data()
{
    QTest::addColumn<QString>("command");
    for (const char* command : { "doctor", "discover", "watch --duration 2s", "wait lock:cron:report --for 4s",
             "record --duration 2s --out OUT", "trace lock:cron:report --yes --force --duration 2s",
             "force-release lock:cron:report --any-token --dry-run" })
        QTest::newRow(command) << QString::fromLatin1(command);
}

void CliServerMemoryTest::noCommandErasesAnAge()
{
    QFETCH(QString, command);
    for (const char* ttlMs : { "64800000", "0" }) {
        ForwardedPort one;
        one.holdSinceYesterday(ttlMs);
        const CliResult result = one.run(QString(command).replace(u"OUT"_s, one.cli.path(u"night.lockrec"_s)));
        QVERIFY2(result.status != 2, result.err.constData());
        one.useSocket();
        QCOMPARE(one.hoursBy(), 30);
    }
}

void CliServerMemoryTest::aRunningOrKilledCommandErasesNoAge_data()
{
    QTest::addColumn<QString>("command");
    for (const char* command : { "diagnose --no-trace --duration 4m", "watch", "wait lock:cron:report" })
        QTest::newRow(command) << QString::fromLatin1(command);
}

void CliServerMemoryTest::aRunningOrKilledCommandErasesNoAge()
{
    QFETCH(QString, command);
    ForwardedPort one;
    one.holdSinceYesterday();
    const auto running = one.cli.start(command.split(u' '));
    // Where reads keep the idle time, `wait` and the others still save the age that they saw.
    QTRY_VERIFY_WITH_TIMEOUT(!one.file(u".ages.json"_s).isEmpty(), 60'000);
    const QByteArray beforeKill = fileContents(one.file(u".ages.json"_s));
    one.touch();
    QCOMPARE(one.hoursBy(), 30);

    running->kill();
    std::ignore = CliFixture::finish(*running);
    QVERIFY(writeFile(one.file(u".ages.json"_s), beforeKill));
    QCOMPARE(one.hoursBy(), 30);
}

void CliServerMemoryTest::reportsWhatItCannotSaveOrRead()
{
    ForwardedPort one;
    one.holdSinceYesterday();
    QCOMPARE(one.hoursBy(), 30);
    const QString base = one.file(u".ages.json"_s).chopped(u"ages.json"_s.size());
    QVERIFY(writeFile(base + u"events.json", "damaged"));
    QVERIFY(one.run(u"history"_s).err.contains("or delete it"));
    QVERIFY(writeFile(base + u"evidence.json", R"({"version":99})"));
    QVERIFY(one.diagnosis().contains("Upgrade Lockscope"));

    QFile unfinished(QFileInfo(base).path() + u"/.host_6379.ages.json.0123456789ab");
    QVERIFY(unfinished.open(QIODevice::WriteOnly));
    QVERIFY(unfinished.setFileTime(QDateTime::currentDateTime().addDays(-1), QFile::FileModificationTime));
    QCOMPARE(one.hoursBy(), 30);
    QVERIFY(!unfinished.exists());

    // Permissions would not stop root.
    QVERIFY(writeFile(one.cli.path(u"file"_s), {}));
    one.cli.setEnvironment(u"XDG_DATA_HOME"_s, one.cli.path(u"file"_s));
    for (const QString& command : { u"list"_s, u"show lock:cron:report"_s }) {
        one.holdSinceYesterday();
        const CliResult result = one.run(command);
        QVERIFY2(result.status == 0 && result.err.count("cannot be saved") == 1, result.err.constData());
    }
}

void CliServerMemoryTest::historyFindsTheRecordingOfAllDatabases()
{
    ForwardedPort one;
    one.holdSinceYesterday();
    one.servers.run(0, { "SELECT", "3" });
    one.servers.run(0, { "SET", "lock:export", oldToken, "EX", "3600" });
    const QString uri = u"redis://127.0.0.1:%1/"_s.arg(one.servers.server(0).port());
    one.useUri(uri + u'0');
    QVERIFY(one.record(u" --db all"_s));
    one.useUri(uri + u'3');
    QTRY_VERIFY_WITH_TIMEOUT(one.run(u"history"_s).out.contains("lock:export"), 60'000);
    QVERIFY(!one.run(u"history"_s).out.contains(oldKey));
    one.useUri(uri + u'4');
    QCOMPARE(one.run(u"history"_s).status, 3);
}

void CliServerMemoryTest::aRecordedShortenedTtlIsNoLead()
{
    ForwardedPort one;
    one.ask({ "SET", "lock:report", oldToken, "EX", "600" });
    QVERIFY(one.record());
    one.ask({ "PEXPIRE", "lock:report", "3000" });
    one.ask({ "SET", "lock:invoice", oldToken, "PX", "3000" });
    QTRY_COMPARE_WITH_TIMEOUT(one.run(u"history --json"_s).out.count(R"("ended":"expired")"), 2, 60'000);

    QStringList leads;
    for (const QJsonArray groups = one.run(u"diagnose --no-trace --duration 1s --json"_s).json()[u"groups"].toArray();
         const QJsonValue& group : groups) {
        if (group[u"result"].toString() == u"unverified")
            leads += group[u"pattern"].toString();
    }
    QCOMPARE(leads, QStringList { u"lock:invoice"_s });
}

QTEST_GUILESS_MAIN(CliServerMemoryTest)
#include "tst_cliservermemory.moc"
