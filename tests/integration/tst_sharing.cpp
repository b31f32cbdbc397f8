// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/recorderalerts.h"
#include "base/text/bytetext.h"
#include "base/text/processname.h"
#include "memory/markfile.h"
#include "memory/recordingplace.h"
#include "redis/connectionuri.h"
#include "reports/incidentnote.h"
#include "sharing/recorderclient.h"
#include "sharing/shareserver.h"
#include "support/blockingclient.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/groupfixture.h"
#include "support/httpvisit.h"
#include "support/kubefixture.h"
#include "support/sshfixture.h"
#include "support/testsupport.h"
#include "watch/holds/holdhistory.h"

#include <QDir>
#include <QLocalServer>
#include <QRandomGenerator>
#include <QStandardPaths>

#include <sys/stat.h>

#define VERIFY_CONTAINS(bytes, part)                                                                                   \
    do {                                                                                                               \
        const QByteArray verifiedBytes = (bytes);                                                                      \
        QVERIFY2(verifiedBytes.contains(part), verifiedBytes.constData());                                             \
    } while (false)

using namespace lockscope;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// One server, and people who each have their own home folder.
class Team {
public:
    ~Team() { stopRecorder(); }

    CliResult run(const QString& person, const QString& line)
    {
        become(person);
        return cli.run(line.split(u' '));
    }
    /// As `person`, with the service's socket.
    CliResult ask(const QString& person, const QString& line) { return run(person, line + u" --recorder "_s + socket); }
    void become(const QString& person)
    {
        cli.setEnvironment(u"XDG_DATA_HOME"_s, cli.path(person + u"/data"_s));
        cli.setEnvironment(u"XDG_CONFIG_HOME"_s, cli.path(person + u"/config"_s));
        cli.setEnvironment(u"LOCKSCOPE_AUDIT_FILE"_s, cli.path(person + u".sqlite"_s));
    }
    [[nodiscard]] bool configure(const QString& person, const QString& name, const QByteArray& text) const
    {
        const QString folder = cli.path(person + u"/config/lockscope/"_s);
        return QDir().mkpath(folder) && writeFile(folder + name, text);
    }
    /// Returns when the recorder has seen a lock that is released again.
    [[nodiscard]] bool startRecorder(const QString& options = u"--alerts"_s)
    {
        cli.ask({ "SET", "lock:order:1", "worker-1:4711", "EX", "600" });
        become(u"service"_s);
        recorder = cli.start((u"record --share %1 %2"_s).arg(socket, options).split(u' ', Qt::SkipEmptyParts));
        const auto hasRecorded = [this] { return ask(u"probe"_s, u"history"_s).out.contains("lock:order:1"); };
        return QTest::qWaitFor(hasRecorded, 60'000) && cli.ask({ "DEL", "lock:order:1" }) == "1";
    }
    void stopRecorder()
    {
        if (const auto process = std::exchange(recorder, {})) {
            process->terminate();
            (void)CliFixture::finish(*process);
        }
    }
    QJsonObject alert(const QString& person, const QString& rule)
    {
        const QList<QJsonObject> alerts = ask(person, u"alerts --json"_s).lines();
        const auto found = std::ranges::find_if(alerts, [&](const QJsonObject& one) { return one[u"rule"] == rule; });
        return found == alerts.end() ? QJsonObject() : *found;
    }

    CliFixture cli { cliPath() };
    const QString socket = cli.path(u"recorder.sock"_s);
    std::unique_ptr<QProcess> recorder;
};

/// Sends `opening` to each client, and closes the connection when the client has sent `last`.
class ScriptedRecorder {
public:
    ScriptedRecorder(
        const QString& path, const QByteArray& opening, const QByteArray& reply = {}, const QByteArray& last = "never")
    {
        m_server.listen(path);
        QObject::connect(&m_server, &QLocalServer::newConnection, &m_server, [=, this] {
            QLocalSocket* client = m_server.nextPendingConnection();
            client->write(opening);
            QObject::connect(client, &QLocalSocket::readyRead, client, [=, this] {
                received += client->readAll();
                if (received.contains(last))
                    client->abort();
                else
                    client->write(reply);
            });
        });
    }
    QByteArray received;

private:
    QLocalServer m_server;
};

template <typename T, typename Start> Result<T> awaitHandler(Start start)
{
    const auto result = std::make_shared<std::optional<Result<T>>>();
    start([result](Result<T> given) { *result = std::move(given); });
    (void)QTest::qWaitFor([&result] { return result->has_value(); }, leastPatienceMs);
    return result->value_or(fail(ErrorKind::Internal));
}

QByteArrayList segmentTextsOf(const QString& file)
{
    QByteArrayList texts;
    const auto reader = SegmentReader::open(file);
    for (const Segment& segment : reader ? (*reader)->segments() : std::vector<Segment>()) {
        QByteArray& text = texts.emplace_back();
        const auto end = (*reader)->read(segment, [&text](QByteArrayView raw) { return !text.append(raw).isEmpty(); });
        if (end == SegmentReader::End::Damaged)
            text = "damaged";
    }
    return texts;
}

constexpr char billingRule[] = "[rule billing]\nfilter = lock:billing*\nfor = 0s\n";

} // namespace

/// `record --share` and `--recorder`, against a real server.
class SharingTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void addressesAreChecked();
    void theSocketIsForTheGroupAndReplacesNothing();
    void aLaptopReadsHistoryAndAlertsAndSilences();
    void aLaptopFindsANameInTheRecordersPast();
    void oneRecorderSharesSeveralDeployments();
    void aFaultyRecorderIsNamed_data();
    void aFaultyRecorderIsNamed();
    void aRecorderOfAnotherServerIsNotUsed();
    void theDiagnosisSaysWhoTookOver_data();
    void theDiagnosisSaysWhoTookOver();
    void anAlertLeadsToItsRecorder_data();
    void anAlertLeadsToItsRecorder();
    void aSilenceThatNobodyReadsSaysSo();
    void badClientsDelayNothing();
    void clientsAreLimited();
    void theCopyFollowsTheRecording();
    void aRecorderThatCannotSaveSaysSo();
    void aTrickleDoesNotExtendTheTimeout();
    void theFirstSegmentIsLimited();
    void aRestartedServerIsNotCalledAnother();
    void theReportNamesAColleaguesRelease();
    void theRecordersTextsAndCommandsAreNotTrusted();
    void storedHoldTimesStayReadable();
    void theRecordersAlertNeverHidesMore();
    void theServiceSharesItsSocket();
    void theManifestRunsASharedRecorder();
    void hooksAndPrometheusRulesSuggestDiagnose();
    void kubectlRunsTheRelay();
    void twoOperatorsRespondOverSsh();
    void aStoredRecordingPathStaysReadable();
};

void SharingTest::addressesAreChecked()
{
    for (const QString& good : { u"/run/a b.sock"_s, u"a.sock"_s, u"ssh://ops@[::1]:22/run/a.sock"_s,
             u"kube://shop/recorder-0"_s, u"kube://arn:aws/prod/shop/deploy/recorder"_s })
        QCOMPARE(parseRecorderAddress(good).value_or(RecorderAddress()).text(), good);
    for (const QString& bad : { u""_s, u"a\nb"_s, u"redis://host"_s, u"ssh://host"_s, u"ssh://host/"_s,
             u"ssh://-v/a.sock"_s, u"ssh://host/a b"_s, u"ssh://host/a'b"_s, u"kube://pod"_s, u"kube://shop/-v"_s })
        QVERIFY2(!parseRecorderAddress(bad), qPrintable(bad));
}

void SharingTest::theSocketIsForTheGroupAndReplacesNothing()
{
    Team team;
    QVERIFY(writeFile(team.socket, "notes"));
    VERIFY_CONTAINS(team.run(u"service"_s, u"record --share "_s + team.socket).err, "is not a socket");
    QCOMPARE(fileContents(team.socket), "notes");
    QVERIFY(QFile::remove(team.socket) && team.startRecorder());
    struct stat found { };
    QCOMPARE(::stat(qPrintable(team.socket), &found), 0);
    QCOMPARE(found.st_mode & 0777, 0660U);
    VERIFY_CONTAINS(team.run(u"other"_s, u"record --share "_s + team.socket).err, "another program is listening");
    team.recorder->kill();
    team.stopRecorder();
    VERIFY_CONTAINS(team.ask(u"a"_s, u"alerts"_s).err, "is unreachable");
    QVERIFY(team.startRecorder());
    team.stopRecorder();
    QVERIFY(!QFileInfo::exists(team.socket));
}

void SharingTest::aLaptopReadsHistoryAndAlertsAndSilences()
{
    Team team;
    QVERIFY(team.configure(u"service"_s, u"alerts.conf"_s, billingRule));
    QVERIFY(team.startRecorder(u"--alerts --out "_s + team.cli.path(u"service.lockrec"_s)));
    team.cli.ask({ "SET", "lock:billing", "worker-2:4712", "EX", "600" });
    const QJsonObject saved { { u"name"_s, u"shop"_s }, { u"uris"_s, QJsonArray { team.cli.uri() } },
        { u"recorder"_s, team.socket } };
    QVERIFY(team.configure(u"a"_s, u"connections.json"_s,
        QJsonDocument(QJsonObject { { u"version"_s, 1 }, { u"connections"_s, QJsonArray { saved } } }).toJson()));
    const auto ending = [&team] {
        return team.run(u"a"_s, u"history lock:order:1 --json --connection shop"_s).lines().value(0).value(u"ended");
    };
    QTRY_COMPARE_WITH_TIMEOUT(ending().toString(), u"released", 30'000);
    QTRY_COMPARE_WITH_TIMEOUT(team.alert(u"a"_s, u"billing"_s)[u"state"].toString(), u"firing", 30'000);
    VERIFY_CONTAINS(team.ask(u"a"_s, u"history --stats --by group"_s).out, "lock:order");

    // The rule exists only in the recorder's configuration.
    const CliResult silenced = team.ask(u"a"_s, u"alerts silence billing --for 1h --reason migration"_s);
    QCOMPARE(silenced.status, 0);
    QVERIFY2(!silenced.err.contains("recorder"), silenced.err.constData());
    const auto silence = [&team] { return team.alert(u"b"_s, u"billing"_s).value(u"silenced").toObject(); };
    QTRY_COMPARE_WITH_TIMEOUT(silence()[u"selector"].toString(), u"rule==billing", 30'000);
    VERIFY_CONTAINS(team.ask(u"b"_s, u"alerts"_s).err, "reason: migration");
    QCOMPARE(team.ask(u"b"_s, u"alerts silence billing --for 0"_s).status, 0);
    QTRY_VERIFY_WITH_TIMEOUT(silence().isEmpty(), 30'000);
    QCOMPARE(team.cli.ask({ "GET", "lock:billing" }), "worker-2:4712");
}

void SharingTest::aLaptopFindsANameInTheRecordersPast()
{
    Team team;
    QVERIFY(team.startRecorder({}));
    team.cli.ask({ "SET", "job-lock:weeklyInvoice", "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b", "PX", "1500" });
    QTRY_VERIFY_WITH_TIMEOUT(team.ask(u"probe"_s, u"history weekly-invoice"_s).out.contains("expired"), 30'000);
    const QString line = u"diagnose weekly-invoice --no-trace --duration 3s --json"_s;
    QCOMPARE(team.run(u"a"_s, line).json().value(u"query")[u"matched_as"].toString(), u"nothing");
    const CliResult result = team.ask(u"b"_s, line);
    const QJsonObject match = result.json().value(u"matches")[0].toObject();
    QCOMPARE(match[u"key"].toString(), u"job-lock:weeklyInvoice");
    QVERIFY(!match[u"held"].toBool() && match[u"last_held_at"].isString());
    VERIFY_CONTAINS(result.out, R"("event":"expired")");
}

void SharingTest::oneRecorderSharesSeveralDeployments()
{
    Team team;
    CliFixture other(cliPath());
    other.ask({ "SET", "lock:elsewhere", "worker-3:4713", "EX", "600" });
    QVERIFY(team.configure(u"service"_s, u"connections.json"_s,
        (uR"({"version":1,"connections":[{"name":"x","uris":["%1"]},{"name":"y","uris":["%2"]}]})"_s)
            .arg(other.uri(), team.cli.uri())
            .toUtf8()));
    QVERIFY(team.startRecorder(u"--deployment x --deployment y"_s));
    QTRY_VERIFY_WITH_TIMEOUT(
        team.ask(u"a"_s, u"history --uri "_s + other.uri()).out.contains("lock:elsewhere"), 30'000);
    QVERIFY(!team.ask(u"a"_s, u"history"_s).out.contains("lock:elsewhere"));
}

void SharingTest::aFaultyRecorderIsNamed_data()
{
    QTest::addColumn<QByteArray>("opening");
    QTest::addColumn<QByteArray>("reply");
    QTest::addColumn<QByteArray>("complaint");
    const auto row = [](const char* name, const QByteArray& opening, const QByteArray& reply, const QByteArray& text) {
        QTest::newRow(name) << opening << reply << text;
    };
    row("silent", {}, {}, "is unreachable: no reply within");
    row("other version", "LOCKSCOPE-SHARE 2\n", {}, "uses protocol version 2, but this program uses version 1");
    row("other program", QByteArray(5000, 'x'), {}, "is not a Lockscope recorder");
    row("malformed", shareGreeting(), "ok 2\n[]", "malformed or too long");
    row("too long", shareGreeting(), "ok 99999999999\n", "malformed or too long");
    row("stalled", shareGreeting(), "ok 100\n{", "the reply is too slow");
}

void SharingTest::aFaultyRecorderIsNamed()
{
    QFETCH(const QByteArray, opening);
    QFETCH(const QByteArray, reply);
    QFETCH(const QByteArray, complaint);
    Team team;
    team.cli.ask({ "SET", "lock:local", "worker-1:4711", "EX", "600" });
    const ScriptedRecorder recorder(team.socket, opening, reply);
    const CliResult result = team.ask(u"a"_s, u"diagnose --no-trace --duration 1s --timeout 2s --json"_s);
    VERIFY_CONTAINS(result.err, complaint);
    QCOMPARE(result.status, 0);
    QCOMPARE(result.json()[u"lock_count"].toInt(), 1);
    QCOMPARE(recorder.received.isEmpty(), opening != shareGreeting());
}

void SharingTest::aRecorderOfAnotherServerIsNotUsed()
{
    Team team;
    QVERIFY(team.startRecorder());
    CliFixture other(cliPath());
    other.ask({ "SET", "lock:local", "worker-1:4711", "EX", "600" });
    const QString history = u"history --uri "_s + other.uri();
    const auto own = other.start({ u"record"_s, u"--out"_s, other.path(u"own.lockrec"_s) });
    QTRY_VERIFY_WITH_TIMEOUT(
        other.run({ u"history"_s, u"--in"_s, other.path(u"own.lockrec"_s) }).out.contains("lock:local"), 30'000);
    own->terminate();
    (void)CliFixture::finish(*own);
    const CliResult missing = team.ask(u"a"_s, history);
    VERIFY_CONTAINS(missing.err, "it watches another server or database");
    const QString place = QString::fromUtf8(missing.err).section(u"expected at "_s, 1).section(u')', 0, 0);
    QVERIFY(QDir().mkpath(QFileInfo(place).path()) && QFile::copy(other.path(u"own.lockrec"_s), place));
    const CliResult local = team.ask(u"a"_s, history);
    QVERIFY(local.status == 0 && local.out.contains("lock:local") && !local.out.contains("lock:order"));
    VERIFY_CONTAINS(team.ask(u"a"_s, u"history --uri %1?db=3"_s.arg(team.cli.uri())).err, "(database 0)");

    // During an outage, the history is still available.
    const CliResult outage = team.ask(u"a"_s, u"history --timeout 2s --uri unix://"_s + team.cli.path(u"down.sock"_s));
    VERIFY_CONTAINS(outage.err, "cannot confirm that this is the same server");
    VERIFY_CONTAINS(outage.out, "lock:order:1");

    // An outage of the recorder's server does not make it the recorder of any other.
    BlockingClient admin(team.cli.server().socketPath());
    admin.queue({ "SHUTDOWN", "NOSAVE" });
    admin.flush();
    QTRY_VERIFY_WITH_TIMEOUT(team.ask(u"a"_s, u"history --timeout 1s"_s).err.contains("cannot confirm"), 30'000);
    VERIFY_CONTAINS(team.ask(u"a"_s, history).err, "it watches another server or database");
}

void SharingTest::theDiagnosisSaysWhoTookOver_data()
{
    QTest::addColumn<QByteArrayList>("acquire");
    QTest::addColumn<QByteArray>("notifications");
    const QByteArrayList plain { "SET", "lock:billing", "worker-2:4712" };
    const QByteArrayList hash { "HSET", "lock:billing", "8743c9c0-0795-4907-87fd-6c719a6b4586:1", "1" };
    QTest::newRow("plain") << plain << QByteArray();
    QTest::newRow("redisson") << hash << QByteArray();
    QTest::newRow("redisson with notifications") << hash << QByteArray("KA");
}

void SharingTest::theDiagnosisSaysWhoTookOver()
{
    QFETCH(const QByteArrayList, acquire);
    QFETCH(const QByteArray, notifications);
    Team team;
    BlockingClient client(team.cli.server().socketPath());
    client.run({ "CONFIG", "SET", "notify-keyspace-events", notifications });
    client.run(acquire);
    client.run({ "EXPIRE", "lock:billing", "600" });
    QVERIFY(team.startRecorder());
    const QString takeOver = u"force-release lock:billing --any-token --act take-over --ttl 3h --yes --reason INC-8"_s;
    QCOMPARE(team.run(u"a"_s, takeOver).status, 0);
    const auto diagnose = [&team] { return team.ask(u"b"_s, u"diagnose --no-trace --duration 1s"_s).out; };
    QByteArray text;
    QTRY_VERIFY_WITH_TIMEOUT((text = diagnose()).contains("INC-8"), 30'000);
    VERIFY_CONTAINS(text.sliced(text.indexOf("Latest actions:") + 1), QByteArray(accountName().toUtf8() + '@'));
    client.run({ "DEL", "lock:billing" });
    QVERIFY(!diagnose().contains("INC-8"));
}

void SharingTest::anAlertLeadsToItsRecorder_data()
{
    QTest::addColumn<QString>("address");
    QTest::newRow("socket") << QString();
    QTest::newRow("given") << u"kube://shop/deploy/lockscope-recorder"_s;
}

void SharingTest::anAlertLeadsToItsRecorder()
{
    QFETCH(const QString, address);
    Team team;
    QVERIFY(team.configure(u"service"_s, u"alerts.conf"_s, billingRule));
    QVERIFY(team.startRecorder(u"--alerts --json"_s + (address.isEmpty() ? u""_s : u" --recorder="_s) + address));
    team.cli.ask({ "SET", "lock:billing", "worker-2:4712", "EX", "600" });
    QTRY_VERIFY_WITH_TIMEOUT(team.recorder->canReadLine(), 30'000);
    const QString command = QJsonDocument::fromJson(team.recorder->readLine())[u"diagnose"].toString();
    QVERIFY2(command.endsWith(u" --recorder "_s + (address.isEmpty() ? team.socket : address)), qPrintable(command));
}

void SharingTest::aSilenceThatNobodyReadsSaysSo()
{
    Team team;
    const QString silence = u"alerts silence lock:* --for 1h --reason test"_s;
    const CliResult unreachable = team.ask(u"a"_s, silence);
    VERIFY_CONTAINS(unreachable.err, "is unreachable");
    QCOMPARE(unreachable.status, 3);
    QVERIFY(team.startRecorder({}));
    const CliResult refused = team.ask(u"a"_s, silence);
    VERIFY_CONTAINS(refused.err, "runs without --alerts");
    QVERIFY(refused.status != 0 && !refused.err.contains("silenced until"));
    team.stopRecorder();

    const QByteArray about = encodeRecorderAbout({ QDateTime::currentMSecsSinceEpoch(), { { u"db-1:6379"_s } } });
    const ScriptedRecorder vanishing(
        team.socket, shareGreeting(), shareReplyHeader(true, about.size()) + about, R"("ask":"silence")");
    const CliResult lost = team.ask(u"a"_s, u"alerts silence lock:* --for 0 --json"_s);
    VERIFY_CONTAINS(lost.err, "outcome_unknown");
    QCOMPARE(vanishing.received.count(R"("ask":"silence")"), 1);
}

void SharingTest::badClientsDelayNothing()
{
    Team team;
    QVERIFY(team.configure(u"service"_s, u"alerts.conf"_s, billingRule) && team.startRecorder());
    const auto client = [&team](const QByteArray& bytes) {
        auto socket = std::make_unique<QLocalSocket>();
        socket->connectToServer(team.socket);
        socket->write(bytes);
        socket->flush();
        return socket;
    };
    const QByteArray reads = encodeShareRequest({ ShareRequest::Kind::Read, 0, 0, longestShareRead }).repeated(5000);
    const auto slow = client(reads);
    slow->setReadBufferSize(1);
    const auto unfinished = client(R"({"ask":)");
    client(reads)->abort();
    for (const QByteArray& bytes : { QByteArray("DEL lock:billing\n"), QByteArray(2 * longestShareRequest, 'x'),
             QByteArray(R"({"ask":"release","deployment":0})"
                        "\n"),
             encodeShareRequest({ ShareRequest::Kind::Read, 0, 0, longestShareRead + 1 }) }) {
        const auto malformed = client(bytes);
        QTRY_COMPARE_WITH_TIMEOUT(malformed->state(), QLocalSocket::UnconnectedState, 30'000);
    }
    team.cli.ask({ "SET", "lock:billing", "worker-2:4712", "EX", "600" });
    QTRY_COMPARE_WITH_TIMEOUT(team.alert(u"a"_s, u"billing"_s)[u"state"].toString(), u"firing", 30'000);
    QTRY_VERIFY_WITH_TIMEOUT(team.ask(u"a"_s, u"history"_s).out.contains("lock:billing"), 30'000);
    QCOMPARE(slow->state(), QLocalSocket::ConnectedState);
    team.recorder->terminate();
    QCOMPARE(CliFixture::finish(*team.recorder).status, 130);
}

void SharingTest::clientsAreLimited()
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(u"recorder.sock"_s);
    const SharedDeployment shared { { u"db-1:6379"_s, {}, {}, true }, {}, AlertFiles::beside(folder.filePath(u"r"_s)) };
    auto server = ShareServer::open(path, { shared }, { 1, 10min });
    VERIFY_RESULT(server);
    RecorderClient first({ path }, 30s);
    VERIFY_RESULT(awaitHandler<void>([&](auto done) { first.open(done); }));
    RecorderClient second({ path }, 30s);
    const Status refused = awaitHandler<void>([&](auto done) { second.open(done); });
    QVERIFY(!refused);
    VERIFY_CONTAINS(refused.error().detail.toUtf8(), "already serving");

    const auto add = [&first](const QString& match, const QString& reason) {
        return awaitHandler<void>([&](auto done) { first.addSilence({ match, 1, 3'600'000, reason, {} }, done); });
    };
    QVERIFY(!add(u"a"_s, QString(3000, u'x')) && !add(u"a"_s, u"two\nlines"_s) && !add(u"held>soon"_s, u"x"_s));
    QJsonArray many;
    for (int i = 0; i < 199; ++i)
        many += QJsonObject { { u"match"_s, QString::number(i) }, { u"until"_s, u"2999-01-01T00:00:00.000Z"_s } };
    QVERIFY(writeFile(shared.alerts.silences, QJsonDocument(QJsonObject { { u"silences"_s, many } }).toJson()));
    QVERIFY(add(u"a"_s, u"x"_s) && add(u"a"_s, u"again"_s) && !add(u"b"_s, u"x"_s));

    server->reset();
    const auto impatient = ShareServer::open(path, { shared }, { 1, 50ms });
    QLocalSocket idle;
    idle.connectToServer(path);
    QCOMPARE(idle.state(), QLocalSocket::ConnectedState);
    QTRY_COMPARE_WITH_TIMEOUT(idle.state(), QLocalSocket::UnconnectedState, 30'000);
}

void SharingTest::theCopyFollowsTheRecording()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"r.lockrec"_s);
    const auto writer = SegmentWriter::open(file, { leastRecordingBytes, 0ms }, 1000);
    const auto server = ShareServer::open(folder.filePath(u"r.sock"_s), { { { u"db-1:6379"_s }, file, {} } }, {});
    QVERIFY(writer && server);
    RecorderClient client({ folder.filePath(u"r.sock"_s) }, 30s);
    const auto fetch = [&client](const MirrorPeriod& period) {
        return awaitHandler<void>([&](auto done) { client.fetchRecording(period, {}, done); });
    };
    // Incompressible chunks fill the file several times, and segments span several reads.
    QRandomGenerator random(1);
    std::array<quint32, 5000> chunk {};
    qint64 nowMs = 0;
    for (int i = 0; i < 150; ++i) {
        nowMs += 1000;
        if (i % 15 == 0)
            VERIFY_RESULT((*writer)->beginSegment(nowMs, i == 0, 16 * qint64(sizeof(chunk))));
        random.fillRange(chunk.data(), chunk.size());
        VERIFY_RESULT((*writer)->append({ reinterpret_cast<const char*>(chunk.data()), sizeof(chunk) }));
        VERIFY_RESULT((*writer)->tick(nowMs));
        if (i % 7 != 2)
            continue;
        VERIFY_RESULT(fetch({}));
        QVERIFY2(segmentTextsOf(client.recording()) == segmentTextsOf(file), qPrintable(QString::number(i)));
    }
    const QByteArrayList all = segmentTextsOf(file);
    QCOMPARE(all.size(), 3);
    VERIFY_RESULT(fetch({ .sinceMs = nowMs - 20'000 }));
    QVERIFY(segmentTextsOf(client.recording()) == all.last(2) && client.truncatedAtMs() == 0);
    VERIFY_RESULT(fetch({ .mostBytes = 1 }));
    QVERIFY(segmentTextsOf(client.recording()) == all.last(1) && client.truncatedAtMs() == nowMs - 14'000);
    VERIFY_RESULT(fetch({ .untilMs = nowMs - 40'000 }));
    QVERIFY(segmentTextsOf(client.recording()) == all.first(2));
}

void SharingTest::theRecordersTextsAndCommandsAreNotTrusted()
{
    Team team;
    const auto holds = std::make_shared<HoldHistory>();
    for (int i = 0; i < 10; ++i)
        holds->note(QByteArray::number(i).prepend("lock:order:"), 100ms);
    const AlertFiles files = AlertFiles::beside(team.cli.path(u"r"_s));
    AlertState state;
    state.savedMs = QDateTime::currentMSecsSinceEpoch();
    state.remarks.lines = { u"run lockscope-cli planted"_s };
    Notice& notice = state.notices.emplace_back();
    notice.state = NoticeState::Firing;
    notice.cause = u"\x1b[2J"_s;
    notice.locks.emplace_back().key = "lock:a b";
    notice.diagnose = notice.look = notice.trace = notice.mend = u"planted"_s;
    state.runs.emplace_back().output = u"planted"_s;
    VERIFY_RESULT(saveAlertState(files, state, "{}"));
    const auto server = ShareServer::open(team.socket, { { { u"db-1:6379"_s, {}, {}, true }, {}, files, holds } }, {});
    const CliResult shown = team.ask(u"a"_s, u"alerts"_s);
    VERIFY_CONTAINS(shown.out, "diagnose: lockscope-cli diagnose 'lock:a b' --uri");
    const QByteArray all = shown.out + shown.err;
    QVERIFY2(!all.contains("planted") && !all.contains('\x1b'), all.constData());

    RecorderClient client({ team.socket }, 30s);
    const auto learned = std::make_shared<HoldHistory>();
    VERIFY_RESULT(awaitHandler<void>([&](auto done) { client.fetchHoldTimes(learned, done); }));
    QCOMPARE(learned->usual("lock:order:77").value_or(HoldHistory::Usual()).holds, 10U);
}

/// A recorder stores and shares its hold times in this format.
void SharingTest::storedHoldTimesStayReadable()
{
    HoldHistory history;
    QVERIFY(history.addFromJson(fileContents(sourceDir("/tests/integration/version1.holds.json"))));
    const HoldHistory::Usual usual = history.usual("lock:job:9").value_or(HoldHistory::Usual());
    QCOMPARE(usual.holds, 1003U);
    // The slow tail is 20 s, although the p99 is 200 ms.
    QVERIFY(usual.limit >= 20s && usual.limit < 25s);
}

void SharingTest::theRecordersAlertNeverHidesMore()
{
    const auto alert = [](const QString& rule, NoticeState state, const QByteArrayList& keys, qint32 database = 0) {
        Notice notice;
        notice.rule = rule;
        notice.state = state;
        notice.keyCount = quint64(keys.size());
        for (const QByteArray& key : keys) {
            notice.locks.emplace_back().key = key;
            notice.locks.last().database = database;
        }
        return notice;
    };
    const Notice own = alert(u"own"_s, NoticeState::Firing, { "a", "b" });
    const auto covers = [&own](const Notice& shared) { return coveringAlert(own, { shared }) != nullptr; };
    QVERIFY(covers(alert(u"other"_s, NoticeState::Firing, { "b", "a", "c" })));
    QVERIFY(covers(alert(u"own"_s, NoticeState::Firing, { "a", "c" })));
    QVERIFY(!covers(alert(u"other"_s, NoticeState::Firing, { "a", "c" })));
    QVERIFY(!covers(alert(u"own"_s, NoticeState::Firing, { "a" })));
    QVERIFY(!covers(alert(u"own"_s, NoticeState::Firing, { "a", "b" }, 3)));
    for (const NoticeState state : { NoticeState::Pending, NoticeState::Resolved, NoticeState::CannotTell })
        QVERIFY(!covers(alert(u"own"_s, state, { "a", "b" })));
    Notice milder = own;
    milder.severity = AlertSeverity::Info;
    QVERIFY(!covers(milder));
}

/// Runs the command line of the system service, with its specifiers expanded as by systemd.
void SharingTest::theServiceSharesItsSocket()
{
    Team team;
    const QString unit = QString::fromUtf8(fileContents(sourceDir("/resources/systemd/lockscope-record@.service")));
    const auto setting
        = [&unit](const QString& name) { return unit.section(u'\n' + name + u'=', 1).section(u'\n', 0, 0); };
    QCOMPARE(setting(u"Group"_s), u"lockscope");
    QCOMPARE(setting(u"RuntimeDirectoryPreserve"_s), u"yes");
    QCOMPARE(setting(u"DynamicUser"_s), QString());
    QVERIFY(QDir().mkpath(team.cli.path(u"run/"_s + setting(u"RuntimeDirectory"_s))));
    QVERIFY(QDir().mkpath(team.cli.path(u"state/"_s + setting(u"StateDirectory"_s))));
    QString command = setting(u"ExecStart"_s).replace(u"%i"_s, u"orders"_s).remove(u" $OPTIONS"_s);
    command.replace(u"${METRICS}"_s, QString::number(freeLoopbackPort()));
    command.replace(u"%t"_s, team.cli.path(u"run"_s)).replace(u"%S"_s, team.cli.path(u"state"_s));
    team.cli.ask({ "SET", "lock:order:1", "worker-1:4711", "EX", "600" });
    team.become(u"service"_s);
    team.recorder = team.cli.start(command.split(u' ').mid(1));
    const QString history = u"history --recorder "_s + team.cli.path(u"run/lockscope/orders.sock"_s);
    QTRY_VERIFY_WITH_TIMEOUT(team.run(u"a"_s, history).out.contains("lock:order:1"), 60'000);
}

/// Runs the container's arguments, with local paths and a loopback port.
void SharingTest::theManifestRunsASharedRecorder()
{
    const QByteArray manifest = fileContents(sourceDir("/resources/kubernetes/lockscope-recorder.yaml"));
    for (const char* setting : { "runAsNonRoot: true", "readOnlyRootFilesystem: true", "name: POD_NAMESPACE" })
        VERIFY_CONTAINS(manifest, setting);
    Team team;
    const quint16 port = freeLoopbackPort();
    QString text = QString::fromUtf8(manifest).section(u" args:\n"_s, 1).section(u" env:\n"_s, 0, 0);
    text.replace(u"/etc/lockscope/"_s, team.cli.path(u"rules-"_s)).replace(u"$(POD_NAMESPACE)"_s, u"shop"_s);
    text.replace(u"/run/lockscope/recorder.sock"_s, team.socket).replace(u"0.0.0.0:9717"_s, QString::number(port));
    QStringList arguments;
    for (const QStringList lines = text.split(u'\n'); const QString& line : lines) {
        if (line.trimmed().startsWith(u"- "))
            arguments += line.trimmed().sliced(2);
    }
    QVERIFY(writeFile(team.cli.path(u"rules-alerts.conf"_s), billingRule));
    team.cli.ask({ "SET", "lock:billing", "worker-2:4712", "EX", "600" });
    team.become(u"service"_s);
    team.recorder = team.cli.start(arguments);
    QByteArray log;
    QTRY_VERIFY_WITH_TIMEOUT(
        (log += team.recorder->readAll()).contains("--recorder kube://shop/deploy/lockscope-recorder"), 60'000);
    VERIFY_CONTAINS(pageAt(port, "/metrics"), "\nlockscope_up 1\n");
    QTRY_COMPARE_WITH_TIMEOUT(team.alert(u"a"_s, u"billing"_s)[u"state"].toString(), u"firing", 30'000);
}

void SharingTest::hooksAndPrometheusRulesSuggestDiagnose()
{
    const QString rules = QString::fromUtf8(fileContents(sourceDir("/resources/monitoring/prometheus-rules.yml")));
    for (const char* name : { "LockHeldLong", "LocksExpireUnderTheirHolders", "LockWaitersPileUp", "LockscopeRule" }) {
        const QString rule = rules.section(u"- alert: "_s + QLatin1StringView(name) + u'\n', 1);
        VERIFY_CONTAINS(rule.section(u"- alert: "_s, 0, 0).toUtf8(), "Run: lockscope-cli diagnose");
    }
    const QString python = QStandardPaths::findExecutable(u"python3"_s);
    if (python.isEmpty())
        QSKIP("needs python3");
    Team team;
    QVERIFY(team.configure(u"service"_s, u"alerts.conf"_s, billingRule) && team.startRecorder(u"--alerts --json"_s));
    team.cli.ask({ "SET", "lock:billing", "worker-2:4712", "EX", "600" });
    QTRY_VERIFY_WITH_TIMEOUT(team.recorder->canReadLine(), 30'000);
    QProcess hook;
    hook.setWorkingDirectory(sourceDir("/resources/hooks"));
    hook.start(python, { u"-Bc"_s, u"import lockscope_hooks as h; print(h.details(h.read_alert()))"_s });
    hook.write(team.recorder->readLine());
    hook.closeWriteChannel();
    VERIFY_CONTAINS(CliFixture::finish(hook).out, "Diagnose: lockscope-cli diagnose lock:billing");
}

void SharingTest::kubectlRunsTheRelay()
{
    KubeFixture kube(sourceDir());
    kube.setCluster({ kubeClientPod(u"recorder-0"_s, u"10.0.0.7"_s) });
    kube.set("pod-path", QFileInfo(cliPath()).path().toUtf8());
    Team team;
    team.cli.setEnvironment(u"LOCKSCOPE_SHARE"_s, team.socket);
    QVERIFY(team.startRecorder());
    const QString history = u"history --recorder kube://shop/recorder-0"_s;
    VERIFY_CONTAINS(team.run(u"a"_s, history).out, "lock:order:1");
    QTRY_VERIFY(kube.processes().isEmpty());
    kube.set("forbidden", "pods/exec");
    VERIFY_CONTAINS(team.run(u"a"_s, history).err, "permission to create pods/exec");
}

void SharingTest::twoOperatorsRespondOverSsh()
{
    if (!SshFixture::isPossible())
        QSKIP("needs sshd and ssh");
    const SshFixture ssh;
    // The remote command finds the program in the PATH that the key prescribes.
    const QString keys = QFileInfo(ssh.configFile()).path() + u"/authorized_keys"_s;
    const QByteArray programs = QFileInfo(cliPath()).path().toUtf8();
    QVERIFY(writeFile(
        keys, "restrict,command=\"PATH=" + programs + ":$PATH; eval $SSH_ORIGINAL_COMMAND\" " + fileContents(keys)));
    Team team;
    QVERIFY(team.startRecorder());
    const QString recorder = u" --recorder ssh://bastion"_s + team.socket;
    VERIFY_CONTAINS(team.run(u"a"_s, u"alerts --recorder ssh://wrong-key"_s + team.socket).err, "Permission denied");
    VERIFY_CONTAINS(team.run(u"a"_s, u"alerts"_s + recorder + u".old"_s).err, "No such file");
    team.stopRecorder();

    const QByteArray holder = "8743c9c0-0795-4907-87fd-6c719a6b4586:1";
    BlockingClient waiter(team.cli.server().socketPath());
    waiter.run({ "HSET", "lock:billing", holder, "1" });
    waiter.run({ "RESTORE", "lock:billing", "600000", waiter.run({ "DUMP", "lock:billing" }).text, "REPLACE",
        "IDLETIME", "7200" });
    waiter.run({ "SUBSCRIBE", "redisson_lock__channel:{lock:billing}" });
    QVERIFY(team.configure(u"service"_s, u"alerts.conf"_s, billingRule) && team.startRecorder());
    const auto firstLine = [&](const QString& person, const QString& line) {
        return team.run(person, line + u" --json"_s + recorder).lines().value(0);
    };
    QTRY_VERIFY_WITH_TIMEOUT(!firstLine(u"a"_s, u"history --incidents"_s)[u"alert_only"].toBool(true), 60'000);
    QCOMPARE(firstLine(u"a"_s, u"history --incidents"_s)[u"kind"].toString(), u"blocking");
    QTRY_COMPARE_WITH_TIMEOUT(firstLine(u"a"_s, u"alerts"_s)[u"state"].toString(), u"firing", 30'000);

    // The first operator runs the alert's command, and then the release that the diagnosis suggests.
    const auto paste = [&team](const QString& command, const QStringList& more) {
        QStringList words = QProcess::splitCommand(QString(command).replace(u'\'', u'"'));
        return team.cli.run(words.mid(1) + more);
    };
    const QString diagnose = firstLine(u"a"_s, u"alerts"_s)[u"diagnose"].toString();
    QVERIFY2(diagnose.endsWith(recorder), qPrintable(diagnose));
    const QByteArray text = paste(diagnose, { u"--duration=1s"_s }).out;
    QVERIFY2(
        text.startsWith("Current incident from the recorder. Blocking: lock:billing") && !text.contains("No problems"),
        text.constData());
    const CliResult diagnosis = paste(diagnose, { u"--duration=1s"_s, u"--json"_s, u"--fail-on-findings"_s });
    QCOMPARE(diagnosis.status, 5);
    QString release;
    for (const QJsonArray all = diagnosis.json().value(u"problems")[0][u"next"].toArray(); const QJsonValue& step : all)
        release = step[u"command"].toString().contains(u" force-release ") ? step[u"command"].toString() : release;
    VERIFY_CONTAINS(release.toUtf8(), tokenFingerprint(holder).toLatin1());
    QCOMPARE(paste(release, { u"--yes"_s, u"--reason"_s, u"INC-7"_s }).status, 0);
    QCOMPARE(team.cli.ask({ "EXISTS", "lock:billing" }), "0");

    // The second operator has neither that audit log nor a recording.
    QTRY_COMPARE_WITH_TIMEOUT(firstLine(u"b"_s, u"history --incidents"_s)[u"ending"].toString(), u"forced", 30'000);
    const QByteArray who = accountName().toUtf8();
    for (const QString& line : { u"history --incidents"_s, u"history --actions"_s, u"history lock:billing"_s }) {
        const QByteArray seen = team.run(u"b"_s, line + recorder).out;
        VERIFY_CONTAINS(seen, who);
        VERIFY_CONTAINS(seen, "INC-7");
    }
}

void SharingTest::aStoredRecordingPathStaysReadable()
{
    // The sample's path is relative, because the location of the checkout varies.
    const QString before = QDir::currentPath();
    QVERIFY(QDir::setCurrent(sourceDir("/tests/core/recording/samples")));
    const QList<ConnectionSpec> specs { parseConnectionUri(u"redis://127.0.0.1:1"_s).value() };
    const QString pointer = standardRecording(specs) + u".path";
    const bool isCopied = QDir().mkpath(QFileInfo(pointer).path()) && QFile::copy(u"version1.lockrec.path"_s, pointer);
    const QString found = existingRecording(specs);
    QVERIFY(QDir::setCurrent(before) && QFile::remove(pointer) && isCopied);
    QCOMPARE(found, u"version1.lockrec"_s);
}

void SharingTest::aRecorderThatCannotSaveSaysSo()
{
    Team team;
    const QString file = team.cli.path(u"r.lockrec"_s);
    QVERIFY(SegmentWriter::open(file, {}, 1000));
    SharedDeployment shared { { u"db-1:6379"_s, {}, {}, true }, file, AlertFiles::beside(file) };
    AlertState state;
    state.savedMs = QDateTime::currentMSecsSinceEpoch();
    VERIFY_RESULT(saveAlertState(shared.alerts, state, "{}"));
    markAlertStateOutdated(shared.alerts);
    const auto server = ShareServer::open(team.socket, { shared }, {});
    RecorderClient client({ team.socket }, 30s);
    VERIFY_RESULT(awaitHandler<void>([&](auto done) { client.open(done); }));
    QCOMPARE(client.troubles(), QStringList());
    VERIFY_CONTAINS(team.ask(u"a"_s, u"alerts"_s).out, "cannot save the alert state");

    markRecording(file, { .droppedAtMs = state.savedMs });
    shared.about.troubles.unsavedSinceMs = state.savedMs;
    (*server)->setDeployments({ shared });
    VERIFY_RESULT(awaitHandler<void>([&](auto done) { client.open(done); }));
    QCOMPARE(client.troubles().size(), 2);
    for (const QString& line : { u"history"_s, u"history --incidents"_s, u"history --actions"_s, u"alerts"_s }) {
        const QByteArray said = team.ask(u"a"_s, line).err;
        VERIFY_CONTAINS(said, "unable to save its files");
        VERIFY_CONTAINS(said, "dropped announcements");
    }
}

void SharingTest::aTrickleDoesNotExtendTheTimeout()
{
    const QTemporaryDir folder;
    QLocalServer server;
    QVERIFY(server.listen(folder.filePath(u"r.sock"_s)));
    QTimer trickle;
    connect(&server, &QLocalServer::newConnection, &server, [&] {
        QLocalSocket* socket = server.nextPendingConnection();
        socket->write(shareGreeting() + "ok 100000\n");
        connect(&trickle, &QTimer::timeout, socket, [socket] { socket->write(" "); });
        trickle.start(10);
    });
    RecorderClient client({ server.fullServerName() }, 1s);
    const Status opened = awaitHandler<void>([&](auto done) { client.open(done); });
    QVERIFY(!opened);
    QCOMPARE(opened.error().kind, ErrorKind::Timeout);
}

void SharingTest::theFirstSegmentIsLimited()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"r.lockrec"_s);
    const auto writer = SegmentWriter::open(file, {}, 1000);
    QVERIFY(writer && (*writer)->beginSegment(1000, true, 0) && (*writer)->append("entries") && (*writer)->tick(2000));
    const QByteArray head = fileContents(file).first(segmentfile::dataStart);
    RecordingMirror mirror(folder.filePath(u"copy.lockrec"_s));
    QVERIFY(mirror.plan(head, { .mostBytes = 1 }));
    const auto refused = mirror.plan(head, { .mostBytes = 1, .mostSegmentBytes = 1 });
    QVERIFY(!refused);
    VERIFY_CONTAINS(refused.error().detail.toUtf8(), "exceeds the download limit");
}

void SharingTest::aRestartedServerIsNotCalledAnother()
{
    Team team;
    const QString name = MarkFile::serverName({ *parseConnectionUri(team.cli.uri()) });
    const auto server = ShareServer::open(team.socket, { { { name, { { {}, "former-run-id" } } }, {}, {} } }, {});
    VERIFY_CONTAINS(team.ask(u"a"_s, u"alerts"_s).err, "If the server has just restarted");
}

void SharingTest::theReportNamesAColleaguesRelease()
{
    Team team;
    const QString file = team.cli.path(u"service.lockrec"_s);
    QVERIFY(team.startRecorder(u"--enable-notifications --out "_s + file));
    team.cli.ask({ "SET", "lock:billing", "worker-2:4712", "EX", "600" });
    QTRY_VERIFY_WITH_TIMEOUT(team.ask(u"a"_s, u"history"_s).out.contains("lock:billing"), 30'000);
    QCOMPARE(team.run(u"a"_s, u"force-release lock:billing --any-token --reason INC-7 --yes"_s).status, 0);
    QTRY_VERIFY_WITH_TIMEOUT(team.ask(u"b"_s, u"history --json"_s).out.contains(R"("forced")"), 30'000);
    const QString report = team.cli.path(u"report.json"_s);
    team.ask(u"a"_s, u"diagnose --no-trace --duration 1s --out "_s + report);
    const QJsonValue hold = QJsonDocument::fromJson(fileContents(report))[u"timeline"][0];
    QCOMPARE(hold[u"key"].toString() + u' ' + hold[u"ended"].toString(), u"lock:billing forced"_s);
    // Without an audit log, the announcement decides.
    const QList<NotedHold> holds = recordedHolds(file, "lock:billing", 0, QDateTime::currentMSecsSinceEpoch());
    QCOMPARE(holds.size(), 1);
    QCOMPARE(holds.first().ended, HoldEnd::Forced);
}

QTEST_GUILESS_MAIN(SharingTest)
#include "tst_sharing.moc"
