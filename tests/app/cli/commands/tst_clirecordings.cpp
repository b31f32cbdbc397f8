// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/shortkey.h"
#include "recording/deltawriter.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testfiles.h"
#include "support/testsupport.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QScopeGuard>

#include <QThread>
#include <csignal>
#include <sys/resource.h>
#include <sys/stat.h>

using namespace lockscope;

/// `record`, and what the past answers: `history`, `list --at`, `watch --in`.
class CliRecordingsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void thePastIsWhatWasListedThen();
    void historyTellsWhoAndHowItEnded();
    void theConnectionsOwnRecordingIsFound();
    void aKillCostsAMomentAtMost();
    void recordingAsksTheServerNothingMore();
    void aPartGoesIntoAFileOfItsOwn();
    void anExportHasShortKeys();
    void anExportReplacesNoLinkOrPipe();
    void whatIsNotRecordedIsSaid();
    void aSignalEndsTheReading_data();
    void aSignalEndsTheReading();
    void wrongUsageIsStatusTwo();
    void aForceReleaseIsMarkedEverywhere();
    void anOperatorIsNotTheHolder();
    void aHoldOutlivesItsRecorder();
    void nothingAbortsWithoutThreads();
    void anUnreadableLockIsNotStillHeld_data();
    void anUnreadableLockIsNotStillHeld();
    void aFileInUseIsNotAHeldLock();
    void anUnwritableRecordingIsNotCalledSaved();
    void aCountOfOneIsSingular();
    void anotherClockIsNotCalledARenewal();
    void theAuditLogGivesATracesLimitAsALimit();
    void aStoppedProcessReportsAGap();
    void answersNameTheRecordedDatabases();

private:
    CliResult run(const QString& arguments) { return m_cli->run(arguments.split(QLatin1Char(' '))); }
    /// Records, and is sure that the watch hears changes.
    [[nodiscard]] std::unique_ptr<QProcess> record(const QString& more = {});
    [[nodiscard]] bool isRecorded(const QByteArray& key);
    static void stop(QProcess& process)
    {
        process.terminate();
        QCOMPARE(CliFixture::finish(process).status, 130);
    }
    std::unique_ptr<CliFixture> m_cli;
    QString m_file;
};

void CliRecordingsTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_file = m_cli->path(QStringLiteral("a.lockrec"));
}

bool CliRecordingsTest::isRecorded(const QByteArray& key)
{
    const CliResult list = m_cli->run({ QStringLiteral("list"), QStringLiteral("--at"), QStringLiteral("now"),
        QStringLiteral("--in"), m_file, QStringLiteral("--json") });
    return list.out.contains(key) && list.json().value(QLatin1StringView("complete")).toBool();
}

std::unique_ptr<QProcess> CliRecordingsTest::record(const QString& more)
{
    m_cli->ask({ "SET", "lock:there", "web-1:1:main", "PX", "600000" });
    QStringList arguments { QStringLiteral("record"), QStringLiteral("--enable-notifications") };
    arguments += more.isEmpty() ? QStringList { QStringLiteral("--out"), m_file } : more.split(QLatin1Char(' '));
    std::unique_ptr<QProcess> process = m_cli->start(arguments);
    // Not QTRY_VERIFY, which checks twice: an earlier recording satisfies this only until the new process appends to
    // it.
    if (more.isEmpty())
        [&] { QVERIFY(QTest::qWaitFor([this] { return isRecorded("lock:there"); }, leastPatienceMs)); }();
    return process;
}

/// Another process makes the release, on a server without notifications.
void CliRecordingsTest::aForceReleaseIsMarkedEverywhere()
{
    m_cli->ask({ "CONFIG", "SET", "notify-keyspace-events", "" });
    m_cli->ask({ "SET", "lock:job", "7f9c2ba4e88f827d616045507605853e", "PX", "600000" });
    const auto recorder = m_cli->start(QStringLiteral("record --token-prefix 8 --out %1").arg(m_file).split(u' '));
    const auto watcher = m_cli->start({ QStringLiteral("watch"), QStringLiteral("--json") });
    QByteArray events;
    QTRY_VERIFY_WITH_TIMEOUT(isRecorded("lock:job") && (events += watcher->readAll()).contains("lock:job"), 20000);
    QCOMPARE(run(QStringLiteral("force-release lock:job --any-token --reason stuck --yes")).status, 0);
    QTRY_VERIFY_WITH_TIMEOUT((events += watcher->readAll()).contains(R"("event":"released")"), 20000);
    QVERIFY2(events.contains(R"("ended":"forced")") && events.contains(R"("forced_by":")"), events.constData());
    stop(*watcher);

    // The recording has the ending itself, for a host without this audit log.
    const auto held = [this] { return run(QStringLiteral("history --holder 7f9c2b --json --in ") + m_file).json(); };
    QTRY_COMPARE_WITH_TIMEOUT(held().value(QLatin1StringView("ended")).toString(), QStringLiteral("forced"), 20000);
    stop(*recorder);
    QVERIFY(QFile::remove(m_cli->auditFile()));
    QCOMPARE(held().value(QLatin1StringView("ended")).toString(), QStringLiteral("forced"));
    QCOMPARE(held().value(QLatin1StringView("token_prefix")).toString(), QStringLiteral("7f9c2ba4"));
}

void CliRecordingsTest::anUnreadableLockIsNotStillHeld_data()
{
    QTest::addColumn<QByteArray>("rule");
    QTest::newRow("keys") << QByteArray("resetkeys");
    QTest::newRow("commands") << QByteArray("-pttl");
    QTest::newRow("values") << QByteArray("-@string");
}

void CliRecordingsTest::anUnreadableLockIsNotStillHeld()
{
    QFETCH(QByteArray, rule);
    const auto recorder = record();
    const auto ending = [this] {
        const QList<QJsonObject> lines = run(QStringLiteral("history lock:there --json --in ") + m_file).lines();
        QString last; // of the holds whose holder is known
        for (const QJsonObject& line : lines) {
            if (line.value(QLatin1StringView("token_fingerprint")).isString())
                last = line.value(QLatin1StringView("ended")).toString();
        }
        return last;
    };
    QTRY_COMPARE_WITH_TIMEOUT(ending(), QStringLiteral("still_held"), 30000);
    QCOMPARE(m_cli->ask({ "ACL", "SETUSER", "owner", "on", "nopass", "~*", "+@all" }), "OK");
    QCOMPARE(m_cli->ask({ "AUTH", "owner", "any" }), "OK");
    QCOMPARE(m_cli->ask({ "ACL", "SETUSER", "default", rule }), "OK");
    m_cli->ask({ "PEXPIRE", "lock:there", "500000" });
    QTRY_COMPARE_WITH_TIMEOUT(ending(), QStringLiteral("unknown"), 30000);
    m_cli->ask({ "ACL", "SETUSER", "default", "~*", "+@all" });
    m_cli->ask({ "PEXPIRE", "lock:there", "400000" });
    QTRY_COMPARE_WITH_TIMEOUT(ending(), QStringLiteral("still_held"), 30000);
    stop(*recorder);
}

void CliRecordingsTest::aFileInUseIsNotAHeldLock()
{
    const auto recorder = record();
    const CliResult second = run(QStringLiteral("record --json --out ") + m_file);
    stop(*recorder);
    QCOMPARE(second.status, 1);
    QCOMPARE(second.error().value(QLatin1StringView("code")).toString(), QStringLiteral("taken"));
    QCOMPARE(second.error().value(QLatin1StringView("trouble")).toString(), QStringLiteral("file_in_use"));
    QVERIFY2(!second.err.contains("the lock"), second.err.constData());
}

void CliRecordingsTest::anUnwritableRecordingIsNotCalledSaved()
{
#ifndef __linux__
    QSKIP("only Linux can limit the file size of a running process");
#else
    const auto recorder = m_cli->startWithProgress(
        { QStringLiteral("record"), QStringLiteral("--enable-notifications"), QStringLiteral("--out"), m_file });
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));
    // As on a full disk, the recorder's writes fail from now on.
    const rlimit limit { 0, RLIM_INFINITY };
    QCOMPARE(::prlimit(pid_t(recorder->processId()), RLIMIT_FSIZE, &limit, nullptr), 0);
    m_cli->ask({ "SET", "lock:later", "web-1:2:main", "PX", "600000" });
    QVERIFY(CliFixture::waitUntilWatching(*recorder));

    recorder->terminate();
    const CliResult result = CliFixture::finish(*recorder);

    QVERIFY2(result.err.contains("check free space"), result.err.constData());
    QVERIFY2(!result.err.contains("saved to"), result.err.constData());
#endif
}

void CliRecordingsTest::anOperatorIsNotTheHolder()
{
    const auto recorder = m_cli->startWithProgress({ QStringLiteral("record"), QStringLiteral("--out"), m_file });
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));
    m_cli->ask({ "SET", "lock:job", "7f9c2ba4e88f827d616045507605853e" });
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));

    const QString action = QStringLiteral("force-release lock:job --any-token --reason stuck --yes");
    QCOMPARE(run(action).status, 0);
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));
    QCOMPARE(run(QStringLiteral("restore 1 --yes")).status, 0);
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));
    QCOMPARE(run(action + QStringLiteral(" --act add-ttl --ttl 600s")).status, 0);
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));

    const QByteArray story = run(QStringLiteral("history lock:job --in ") + m_file).out;
    QVERIFY2(story.contains("restored by ") && !story.contains("renewed"), story.constData());
    QVERIFY(run(QStringLiteral("history --json --in ") + m_file).out.contains(R"("restorer":")"));

    QCOMPARE(run(action + QStringLiteral(" --act shorten --ttl 100ms")).status, 0);
    QTRY_VERIFY(run(QStringLiteral("history lock:job --in ") + m_file).out.contains(" shortened the TTL"));
    QVERIFY(run(QStringLiteral("history --in ") + m_file).out.contains(R"( shortened the TTL: "stuck")"));
    stop(*recorder);
}

void CliRecordingsTest::aHoldOutlivesItsRecorder()
{
    m_cli->ask({ "SET", "lock:job", "7f9c2ba4e88f827d616045507605853e", "PX", "600000" });
    const auto recorder = m_cli->startWithProgress({ QStringLiteral("record") });
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));
    stop(*recorder);

    const QByteArray story = run(QStringLiteral("history lock:job")).out;
    QVERIFY2(story.contains("already held") && !story.contains("no longer held"), story.constData());
    const QByteArray shown = run(QStringLiteral("show lock:job --json")).out;
    QVERIFY2(shown.contains("lock:job") && !shown.contains(R"("last_holds":[{)"), shown.constData());
}

void CliRecordingsTest::aCountOfOneIsSingular()
{
    // A lock that the scan finds before the file is open is recorded without an event.
    const auto recorder = m_cli->startWithProgress({ QStringLiteral("record"), QStringLiteral("--out"), m_file });
    QVERIFY(m_cli->waitUntilRecorded(*recorder));
    m_cli->ask({ "SET", "lock:there", "web-1:1:main", "PX", "600000" });
    QVERIFY(m_cli->waitUntilRecorded(*recorder));

    const QByteArray listed = run(QStringLiteral("list --at now --in ") + m_file).err + run(QStringLiteral("list")).err;
    recorder->terminate();
    const QByteArray text = listed + CliFixture::finish(*recorder).err;
    for (const char* count : { "1 lock ", "1 key ", "1 event " })
        QVERIFY2(text.contains(count), text.constData());
}

void CliRecordingsTest::aStoppedProcessReportsAGap()
{
    // Without the stop, this rule would fire for a lock that is released during the stop.
    const QString rules = m_cli->path(QStringLiteral("alerts.conf"));
    QVERIFY(writeFile(rules, "[rule soon]\nfilter = lock:soon\nfor = 5s\n"));
    const auto recorder = record(QStringLiteral("--alerts --rules %1 --out %2").arg(rules, m_file));
    QVERIFY(QTest::qWaitFor([this] { return isRecorded("lock:there"); }, leastPatienceMs));
    const auto watcher = m_cli->start({ QStringLiteral("watch"), QStringLiteral("--json") });
    QByteArray events;
    QTRY_VERIFY_WITH_TIMEOUT((events += watcher->readAll()).contains("lock:there"), 20000);
    const auto signalBoth = [&](int number) {
        ::kill(pid_t(recorder->processId()), number);
        ::kill(pid_t(watcher->processId()), number);
    };
    const QDeadlineTimer firing(4500);
    m_cli->ask({ "SET", "lock:soon", "web-5:5:main", "PX", "600000" });
    QVERIFY(QTest::qWaitFor([this] { return isRecorded("lock:soon"); }, leastPatienceMs));
    const bool mayHaveFired = firing.hasExpired(); // on a slow machine
    QString during;
    {
        signalBoth(SIGSTOP);
        const auto resume = qScopeGuard([&] { signalBoth(SIGCONT); });
        QTest::qWait(1000); // the length of the stop is the input of this test
        m_cli->ask({ "DEL", "lock:soon" });
        m_cli->ask({ "SET", "lock:kept", "web-2:2:main", "PX", "600000" });
        m_cli->ask({ "SET", "lock:brief", "web-3:3:main", "PX", "600000" });
        during = rfc3339(QDateTime::currentDateTimeUtc());
        QTest::qWait(5500);
        m_cli->ask({ "DEL", "lock:brief", "lock:there" });
    }
    QTRY_VERIFY_WITH_TIMEOUT((events += watcher->readAll()).contains(R"("event":"gap")"), 20000);
    QTRY_VERIFY_WITH_TIMEOUT(isRecorded("lock:kept"), 20000);
    m_cli->ask({ "SET", "lock:later", "web-4:4:main", "PX", "600000" });
    QTRY_VERIFY_WITH_TIMEOUT(isRecorded("lock:later"), 20000);
    stop(*watcher);
    recorder->terminate();
    const CliResult recorded = CliFixture::finish(*recorder);
    QVERIFY2(recorded.status == 130 && (mayHaveFired || !recorded.out.contains("lock:soon")), recorded.out.constData());

    const QJsonObject past = run(QStringLiteral("list --json --at %1 --in %2").arg(during, m_file)).json();
    QCOMPARE(past.value(u"complete").toBool(true), false);
    QVERIFY(past.value(u"gap").isObject());
    const QList<QJsonObject> lines = run(QStringLiteral("history --json --in ") + m_file).lines();
    const QJsonObject gap = lines.value(0).value(u"gap").toObject();
    QVERIFY(gap.value(u"since").toString() < during && during < gap.value(u"until").toString());
    QMap<QString, bool> uncertain;
    for (const QJsonObject& line : lines) {
        if (line.contains(u"key"))
            uncertain.insert(line.value(u"key").toString(), line.value(u"uncertain").toBool());
    }
    const QMap<QString, bool> expected { { QStringLiteral("lock:there"), true }, { QStringLiteral("lock:kept"), true },
        { QStringLiteral("lock:later"), false }, { QStringLiteral("lock:soon"), true } };
    QCOMPARE(uncertain, expected);
}

void CliRecordingsTest::answersNameTheRecordedDatabases()
{
    const auto recorder = record(QStringLiteral("--db 0,2 --out ") + m_file);
    QTRY_VERIFY_WITH_TIMEOUT(isRecorded("lock:there"), 20000);
    const QJsonArray recorded { 0, 2 };
    const QJsonObject past = run(QStringLiteral("list --json --at now --in ") + m_file).json();
    QCOMPARE(past.value(u"server").toObject().value(u"dbs").toArray(), recorded);
    QVERIFY(run(QStringLiteral("list --at now --in ") + m_file).err.contains("0, 2"));
    stop(*recorder);
    const CliResult history = run(QStringLiteral("history lock:db1 --in ") + m_file);
    QVERIFY2(history.err.contains("0, 2"), history.err.constData());
    const QString part = m_cli->path(QStringLiteral("part.lockrec"));
    QCOMPARE(run(QStringLiteral("history lock:there --in %1 --out %2").arg(m_file, part)).status, 0);
    const QJsonObject coverage = run(QStringLiteral("history lock:db1 --json --in ") + part).lines().value(0);
    QCOMPARE(coverage.value(u"coverage").toObject().value(u"dbs").toArray(), recorded);
}

/// A thread's stack is as large as the stack limit, so no thread fits into this address space.
void CliRecordingsTest::nothingAbortsWithoutThreads()
{
    const auto limited = [this](const QString& arguments) {
        QProcess process;
        process.setProcessEnvironment(m_cli->environment());
        process.start(QStringLiteral("/bin/sh"),
            { QStringLiteral("-c"),
                QStringLiteral("ulimit -s 4000000 && ulimit -v 3000000 && exec \"$0\" ") + arguments, cliPath() });
        return CliFixture::finish(process);
    };
    if (limited(QStringLiteral("--version")).status != 0)
        QSKIP("the limits cannot be set, or a sanitizer needs more address space");
    TokenSource tokens;
    DeltaWriter writer(tokens);
    writer.writeTo(std::move(*SegmentWriter::open(m_file, {}, 1000)));
    LockDelta delta;
    delta.status.link = LinkState::Ready;
    delta.status.completeness.complete = true;
    for (quint32 slot = 0; slot < 3000; ++slot) { // more than is read without a second thread
        LockRecord record;
        record.id = { slot, 1 };
        record.key = QByteArray(300, 'k') + QByteArray::number(slot);
        delta.changed.emplace_back(record);
    }
    writer.write(delta, pastTime(1000), 1000);
    writer.flush();
    writer.writeTo(nullptr);
    const CliResult history = limited(QStringLiteral("history --json --in ") + m_file);
    QCOMPARE(history.status, 0);
    QCOMPARE(history.lines().size(), 3000);
    for (const QString& command : { QStringLiteral("list"), QString(QStringLiteral("record --out ") + m_file) }) {
        const CliResult result = limited(command);
        QVERIFY2(result.status > 0 && result.err.contains("ulimit"), result.err.constData());
    }
}

void CliRecordingsTest::thePastIsWhatWasListedThen()
{
    const auto recorder = record();
    m_cli->ask({ "SET", "lock:orders:1", "8b2f-secret-token", "PX", "60000" });
    QTRY_VERIFY_WITH_TIMEOUT(isRecorded("lock:orders:1"), 20000);
    const QJsonObject then = run(QStringLiteral("list --json")).json();
    const QString takenAt = then.value(QLatin1StringView("taken_at")).toString();
    m_cli->ask({ "DEL", "lock:orders:1" });
    QTRY_VERIFY_WITH_TIMEOUT(!isRecorded("lock:orders:1") && isRecorded("lock:there"), 20000);
    stop(*recorder);

    const CliResult list = m_cli->run({ QStringLiteral("list"), QStringLiteral("--at"), takenAt, QStringLiteral("--in"),
        m_file, QStringLiteral("--json") });
    QVERIFY2(list.status == 0, list.err.constData());
    QVERIFY(!list.out.contains("secret"));
    const QJsonObject past = list.json();
    QCOMPARE(past.value(QLatin1StringView("as_of")).toString(), takenAt);
    QCOMPARE(past.value(QLatin1StringView("complete")).toBool(), true);
    const QJsonArray before = then.value(QLatin1StringView("locks")).toArray();
    const QJsonArray after = past.value(QLatin1StringView("locks")).toArray();
    QCOMPARE(after.size(), before.size());
    for (const QJsonValue& value : before) {
        const QJsonObject lock = value.toObject();
        const auto same = std::find_if(after.begin(), after.end(), [&lock](const QJsonValue& other) {
            return other.toObject().value(QLatin1StringView("key")) == lock.value(QLatin1StringView("key"));
        });
        QVERIFY(same != after.end());
        const QJsonObject recorded = same->toObject();
        QVERIFY(recorded.value(QLatin1StringView("token")).isNull());
        QCOMPARE(recorded.value(QLatin1StringView("token_fingerprint")).toString().size(), 8);
        // What two looks at a lock say a little differently: when it was first seen, and to the millisecond what is
        // left.
        for (const QString& field : lock.keys()) {
            const bool isOfTheLook
                = QStringList { QStringLiteral("token"), QStringLiteral("ttl_ms"), QStringLiteral("expires_at"),
                      QStringLiteral("first_seen"), QStringLiteral("acquired_at"), QStringLiteral("held_ms"),
                      QStringLiteral("held_bound"), QStringLiteral("held_proven"), QStringLiteral("idle_s") }
                      .contains(field);
            QVERIFY2(recorded.contains(field), qPrintable(field));
            if (!isOfTheLook)
                QCOMPARE(recorded.value(field), lock.value(field));
        }
        const int left = lock.value(QLatin1StringView("ttl_ms")).toInt();
        QVERIFY(std::abs(recorded.value(QLatin1StringView("ttl_ms")).toInt() - left) < 1000);
    }
}

void CliRecordingsTest::historyTellsWhoAndHowItEnded()
{
    const auto recorder = record();
    QCOMPARE(run(QStringLiteral("force-release lock:there --any-token --reason stuck --yes")).status, 0);
    m_cli->ask({ "SET", "lock:there", "web-2:2:main", "PX", "200" });
    QTRY_VERIFY_WITH_TIMEOUT(m_cli->ask({ "EXISTS", "lock:there" }) == "0", 20000);
    m_cli->ask({ "SET", "lock:last", "x", "PX", "60000" });
    QTRY_VERIFY_WITH_TIMEOUT(isRecorded("lock:last"), 20000);
    stop(*recorder);
    const CliResult history = m_cli->run({ QStringLiteral("history"), QStringLiteral("lock:there"),
        QStringLiteral("--in"), m_file, QStringLiteral("--json") });
    QVERIFY2(history.status == 0, history.err.constData());
    const QList<QJsonObject> holds = history.lines();
    QCOMPARE(holds.size(), 2);
    QCOMPARE(holds[0].value(QLatin1StringView("ended")).toString(), QStringLiteral("forced"));
    QCOMPARE(holds[0].value(QLatin1StringView("reason")).toString(), QStringLiteral("stuck"));
    QVERIFY(holds[0].value(QLatin1StringView("audit_id")).toInt() > 0);
    QCOMPARE(holds[0].value(QLatin1StringView("owner")).toObject().value(QLatin1StringView("host")).toString(),
        QStringLiteral("web-1"));
    QCOMPARE(holds[1].value(QLatin1StringView("ended")).toString(), QStringLiteral("expired"));
    const CliResult table
        = m_cli->run({ QStringLiteral("history"), QStringLiteral("lock:there"), QStringLiteral("--in"), m_file });
    QVERIFY2(table.out.contains("force-released") && table.out.contains("stuck"), table.out.constData());
    // Only the first hold began before the recording. Its length is unknown if it was seen for under a second.
    QCOMPARE(table.out.count(" \u2265 ") + table.out.count(" unknown  "), 1);
    const CliResult sums = m_cli->run({ QStringLiteral("history"), QStringLiteral("--stats"), QStringLiteral("--by"),
        QStringLiteral("holder"), QStringLiteral("--in"), m_file, QStringLiteral("--json") });
    QCOMPARE(sums.lines().size(), 3);
    QCOMPARE(sums.out.count(R"("lower_bound":true)"), 1);
    QCOMPARE(sums.out.count(R"("lower_bound":false)"), 2);
    const CliResult byPrefix = m_cli->run({ QStringLiteral("history"), QStringLiteral("--stats"),
        QStringLiteral("--by"), QStringLiteral("prefix"), QStringLiteral("--in"), m_file });
    QVERIFY2(byPrefix.out.count(" \u2265 ") == 2, byPrefix.out.constData()); // the total and the longest hold
    const CliResult events = m_cli->run({ QStringLiteral("watch"), QStringLiteral("--in"), m_file,
        QStringLiteral("--speed"), QStringLiteral("1000"), QStringLiteral("--json") });
    QCOMPARE(events.status, 0);
    QCOMPARE(events.lines().constLast().value(QLatin1StringView("key")).toString(), QStringLiteral("lock:last"));
}

void CliRecordingsTest::theConnectionsOwnRecordingIsFound()
{
    const auto recorder = record(QStringLiteral("--duration 1h"));
    QTRY_VERIFY_WITH_TIMEOUT(run(QStringLiteral("list --at now")).out.contains("lock:there"), 20000);
    // The second one is told who writes it.
    const CliResult second = run(QStringLiteral("record"));
    QCOMPARE(second.status, 1);
    QVERIFY2(second.err.contains("lockscope-cli"), second.err.constData());
    stop(*recorder);
    QVERIFY(run(QStringLiteral("history lock:there")).out.contains("web-1"));
}

void CliRecordingsTest::aKillCostsAMomentAtMost()
{
    for (int i = 0; i < 5; ++i) {
        const auto recorder = record();
        const QByteArray key = "lock:" + QByteArray::number(i);
        m_cli->ask({ "SET", key, "x", "PX", "600000" });
        QTRY_VERIFY_WITH_TIMEOUT(isRecorded(key), 20000);
        ::kill(pid_t(recorder->processId()), SIGKILL);
        recorder->waitForFinished();
    }
    const CliResult history
        = m_cli->run({ QStringLiteral("history"), QStringLiteral("--in"), m_file, QStringLiteral("--json") });
    int gaps = 0;
    QStringList keys;
    for (const QJsonObject& line : history.lines()) {
        gaps += line.contains(QLatin1StringView("gap"));
        keys += line.value(QLatin1StringView("key")).toString();
    }
    QCOMPARE(gaps, 4);
    for (int i = 0; i < 5; ++i)
        QVERIFY(keys.contains(QStringLiteral("lock:%1").arg(i)));
}

void CliRecordingsTest::recordingAsksTheServerNothingMore()
{
    // What a watch sends, and what a recording does, for the same locks and the same time.
    const auto commands = [this](const QStringList& arguments) {
        m_cli->ask({ "CONFIG", "RESETSTAT" });
        const auto process = m_cli->start(arguments);
        (void)CliFixture::finish(*process);
        const QByteArray stats = m_cli->ask({ "INFO", "stats" });
        const qsizetype at = stats.indexOf("total_commands_processed:");
        return stats.mid(at + 25, stats.indexOf('\r', at) - at - 25).toInt();
    };
    m_cli->ask({ "SET", "lock:a", "x", "PX", "600000" });
    // The periodic reads fall on whole seconds, and would race with an end at such a time.
    const QStringList shared { QStringLiteral("--duration"), QStringLiteral("2700ms"),
        QStringLiteral("--enable-notifications") };
    (void)commands(QStringList { QStringLiteral("watch") } + shared);
    const int watching = commands(QStringList { QStringLiteral("watch") } + shared);
    const int recording = commands(QStringList { QStringLiteral("record"), QStringLiteral("--out"), m_file } + shared);
    QVERIFY2(recording <= watching + 3, qPrintable(QStringLiteral("%1 > %2").arg(recording).arg(watching)));
}

void CliRecordingsTest::aPartGoesIntoAFileOfItsOwn()
{
    const auto recorder = record();
    stop(*recorder);
    const QString part = m_cli->path(QStringLiteral("part.lockrec"));
    const CliResult cut = m_cli->run({ QStringLiteral("history"), QStringLiteral("--in"), m_file,
        QStringLiteral("--out"), part, QStringLiteral("--hide-names") });
    QVERIFY2(cut.status == 0, cut.err.constData());
    const CliResult history = m_cli->run({ QStringLiteral("history"), QStringLiteral("--in"), part });
    QVERIFY(history.out.contains("a:b"));
    QVERIFY(!history.out.contains("there") && !history.out.contains("web-1"));
}

void CliRecordingsTest::anExportHasShortKeys()
{
    const QByteArray id = "k7q2m9x4c1v8b5n3z6l0p2r4t7";
    const QByteArray key = "PHPREDIS_SESSION:" + id + "_LOCK";
    m_cli->ask({ "SET", key, "web-1|4711", "EX", "600" });
    m_cli->ask({ "SET", "lock:cart:" + id, R"({"owner":")" + id + R"(","pid":7})", "EX", "600" });
    stop(*record());

    const QString exported = m_cli->path(QStringLiteral("ticket.lockrec"));
    const auto holdsIn = [this](const QString& file, const QByteArray& selection) {
        return run(QStringLiteral("history --json --in ") + file + QString::fromUtf8(selection)).out;
    };
    const QByteArray shortKey = shortKeyText(key).toUtf8();
    for (const QByteArray& selection : QByteArrayList { "", ' ' + key, " --match *" + id + '*', " --name session" }) {
        QCOMPARE(
            run(QStringLiteral("history --in %1 --out %2").arg(m_file, exported) + QString::fromUtf8(selection)).status,
            0);
        const QByteArray holds = holdsIn(exported, {});
        QVERIFY2(holds.contains(shortKey) && !holds.contains(id), holds.constData());
    }

    // Either form finds the lock, and a second export changes nothing.
    const QString again = m_cli->path(QStringLiteral("again.lockrec"));
    QCOMPARE(run(QStringLiteral("history --in %1 --out %2").arg(exported, again)).status, 0);
    for (const QByteArray& typed : { key, shortKey })
        QVERIFY2(holdsIn(again, ' ' + typed).contains(QByteArray(R"("key":")" + shortKey)), typed.constData());
}

void CliRecordingsTest::anExportReplacesNoLinkOrPipe()
{
    const auto recorder = record();
    stop(*recorder);
    const QString link = m_cli->path(QStringLiteral("link"));
    const QString pipe = m_cli->path(QStringLiteral("pipe"));
    QVERIFY(QFile::link(m_cli->path(QStringLiteral("target")), link));
    QCOMPARE(::mkfifo(QFile::encodeName(pipe).constData(), 0600), 0);

    for (const QString& path : { link, pipe }) {
        const CliResult cut
            = m_cli->run({ QStringLiteral("history"), QStringLiteral("--in"), m_file, QStringLiteral("--out"), path });
        QCOMPARE(cut.status, 3);
        QVERIFY2(cut.err.contains("not a regular file"), cut.err.constData());
    }

    QVERIFY(QFileInfo(link).isSymbolicLink());
    QVERIFY(QFileInfo::exists(pipe) && !QFileInfo(pipe).isFile());
}

void CliRecordingsTest::whatIsNotRecordedIsSaid()
{
    const CliResult none = run(QStringLiteral("history lock:there"));
    QCOMPARE(none.status, 3);
    QVERIFY2(none.err.contains("record"), none.err.constData());
    const auto recorder = record();
    stop(*recorder);
    const CliResult before = m_cli->run({ QStringLiteral("list"), QStringLiteral("--at"), QStringLiteral("3d"),
        QStringLiteral("--in"), m_file, QStringLiteral("--json") });
    QCOMPARE(before.json().value(QLatin1StringView("complete")).toBool(true), false);
    QCOMPARE(before.json().value(QLatin1StringView("gap")).toObject().value(QLatin1StringView("reason")).toString(),
        QStringLiteral("not_recorded"));
}

void CliRecordingsTest::aSignalEndsTheReading_data()
{
    QTest::addColumn<QString>("arguments");
    QTest::newRow("history") << QStringLiteral("history --json");
    QTest::newRow("sums") << QStringLiteral("history --stats");
    QTest::newRow("list") << QStringLiteral("list --json --at LATE");
    QTest::newRow("watch") << QStringLiteral("watch --speed 1000000");
    QTest::newRow("cut") << QStringLiteral("history --out part.lockrec");
}

// While it reads nobody runs an event loop.
void CliRecordingsTest::aSignalEndsTheReading()
{
    QFETCH(QString, arguments);
    // So long that it is surely being read when the signal comes.
    auto segments = SegmentWriter::open(m_file, { 0, Milliseconds(0) }, 1);
    VERIFY_RESULT(segments);
    TokenSource tokens;
    DeltaWriter writer(tokens);
    writer.writeTo(std::move(*segments));
    LockDelta delta;
    LockEvent event;
    event.kind = LockEventKind::Renewed;
    event.id = { 0, 1 };
    event.key = "a";
    delta.events.assign(50'000, event);
    const qint64 beginMs = QDateTime::currentMSecsSinceEpoch() - 100'000;
    for (qint64 atMs = beginMs; atMs < beginMs + 100'000; atMs += 500)
        writer.write(delta, pastTime(atMs), atMs);
    writer.tick(pastTime(beginMs + 100'000));
    writer.writeTo(nullptr);
    // A relative time would pass the end of the recording while the test runs.
    arguments.replace(QLatin1StringView("LATE"), QString::number(beginMs + 90'000));
    const auto interruptWhileReading = [&] {
        const auto process
            = m_cli->start(arguments.split(QLatin1Char(' ')) + QStringList { QStringLiteral("--in"), m_file });
        const QDir opened(QStringLiteral("/proc/%1/fd").arg(process->processId()));
        const auto isOpen = [&] {
            const QFileInfoList files = opened.entryInfoList(QDir::Files | QDir::System);
            return std::any_of(
                files.begin(), files.end(), [this](const QFileInfo& file) { return file.symLinkTarget() == m_file; });
        };
        // A process that spins loses its core for longer than the reading takes; one that sleeps is woken promptly.
        while (!isOpen() && !process->waitForFinished(0) && process->state() != QProcess::NotRunning)
            QThread::usleep(200);
        process->terminate();
        return CliFixture::finish(*process);
    };
    // On a busy machine, the program can finish reading before this process gets to send the signal.
    CliResult ended = interruptWhileReading();
    for (int attempt = 1; attempt < 50 && ended.status == 0; ++attempt)
        ended = interruptWhileReading();
    QCOMPARE(ended.status, 130);
    QVERIFY2(ended.out.size() < 100'000, ended.out.left(200).constData());
}

void CliRecordingsTest::wrongUsageIsStatusTwo()
{
    for (const QString& line : { QStringLiteral("list --at soon"), QStringLiteral("list --in a.lockrec"),
             QStringLiteral("history --hide-names"), QStringLiteral("history --since 1h --until 2h"),
             QStringLiteral("record --max-size 0"), QStringLiteral("history --stats --by day") })
        QVERIFY2(run(line).status == 2, qPrintable(line));
}

void CliRecordingsTest::anotherClockIsNotCalledARenewal()
{
    const QDateTime expiry = QDateTime::currentDateTimeUtc().addSecs(600);
    m_cli->ask({ "SET", "lock:a", "web-1:1", "PXAT", QByteArray::number(expiry.toMSecsSinceEpoch()) });
    const CliResult result
        = run(QStringLiteral("force-release lock:a --dry-run --expect-token web-1:1 --expect-expiry ")
            + rfc3339(expiry.addSecs(-3)));
    const QByteArray said = result.out + result.err;
    QVERIFY2(said.contains("clock differs"), said.constData());
}

void CliRecordingsTest::theAuditLogGivesATracesLimitAsALimit()
{
    QCOMPARE(run(QStringLiteral("trace --duration 1s --yes --force")).status, 0);
    const QByteArray log = run(QStringLiteral("audit --json")).out;
    QVERIFY2(log.contains("MONITOR for at most 1 s"), log.constData());
}

QTEST_GUILESS_MAIN(CliRecordingsTest)
#include "tst_clirecordings.moc"
