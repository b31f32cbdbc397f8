// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testfiles.h"

#include <QDir>
#include <QJsonArray>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

/// One operator's account, and a server.
class Operator {
public:
    Operator() { cli.setEnvironment(u"XDG_CONFIG_HOME"_s, cli.path(u"config"_s)); }
    ~Operator()
    {
        if (m_recorder) {
            m_recorder->terminate();
            std::ignore = CliFixture::finish(*m_recorder);
        }
    }
    Q_DISABLE_COPY_MOVE(Operator)

    CliResult run(const QString& line) { return cli.run(line.split(u' ')); }
    CliResult diagnose(const QString& options = {})
    {
        return run(QString(u"diagnose --no-trace --duration 1s " + options).trimmed());
    }
    /// The age in hours that a command gives for the only lock.
    qint64 hoursBy(const QString& line)
    {
        const QJsonObject json = run(line + u" --json").json();
        const QJsonValue ms = line.startsWith(u"diagnose") ? json[u"groups"][0][u"oldest_hold_ms"]
            : line.startsWith(u"list")                     ? json[u"locks"][0][u"held_ms"]
                                                           : json[u"held_ms"];
        return ms.toInteger(-3'600'000) / 3'600'000;
    }
    /// Holds the lock as if its last access had been 30 hours ago. The TTL is 0 for none.
    void holdSinceYesterday(const QByteArray& key, const QByteArray& ttlMs)
    {
        cli.ask({ "SET", key, "8c1c2d1e9a7b4c38b1d6e4f2a9c07722" });
        cli.ask({ "RESTORE", key, ttlMs, cli.ask({ "DUMP", key }), "REPLACE", "IDLETIME", "108100" });
    }
    /// Waits until an access can no longer be taken for the last command's read. Since Redis 7.2, that read leaves the
    /// idle time as it is.
    [[nodiscard]] bool waitUntilReadIsOld(const QByteArray& key)
    {
        const auto idleSeconds = [&] { return cli.ask({ "OBJECT", "IDLETIME", key }).toInt(); };
        return QTest::qWaitFor([&, before = idleSeconds()] { return idleSeconds() > before + 5; }, 60'000);
    }
    [[nodiscard]] bool record(const QString& options, const QByteArray& rules = {})
    {
        const QString folder = cli.path(u"config/lockscope/"_s);
        if (!QDir().mkpath(folder) || !writeFile(folder + u"alerts.conf", rules))
            return false;
        m_recorder = cli.start(QString(u"record " + options).split(u' '));
        return QTest::qWaitFor([this] { return run(u"history"_s).out.contains("lock:"); }, 60'000);
    }
    /// The file of this account whose name has this ending.
    [[nodiscard]] QString file(const QString& ending) const
    {
        const QDir folder(cli.path(u"data/lockscope/recordings"_s));
        return folder.filePath(folder.entryList({ u'*' + ending }).value(0));
    }

    CliFixture cli { cliPath() };

private:
    std::unique_ptr<QProcess> m_recorder;
};

} // namespace

/// Every command uses what earlier commands and recorders know.
class CliMemoryTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void noLaterCommandGivesAYoungerAge();
    void everyDiagnosisKnowsAnOldLockWithoutATtl();
    void aProvenWarningKeepsTheEarlierAge();
    void eachSheetOfAProblemHasTheEarlierAge();
    void aRecoveredServerHasOneState();
    void aSharedRecorderGivesAgesAndActions();
    void aDiagnosisMentionsACustomAlert();
    void aVacantLeaderIsRemembered();
    void aDamagedSourceIsABlindSpot();
    void aLaterDiagnosisKnowsAnEarlierLead();
    void aNameFindsAnEarlierSighting();
    void showDoesNotPointBackToADiagnosis();
    void aRestoreKnowsTheHoldersOfASharedRecorder();
};

void CliMemoryTest::noLaterCommandGivesAYoungerAge()
{
    Operator one;
    QVERIFY(one.diagnose(u"--json"_s).json()[u"memory"].isNull());
    one.holdSinceYesterday("lock:cron:report", "64800000");
    QCOMPARE(one.hoursBy(u"show lock:cron:report"_s), 30);
    for (const QString& line :
        { u"list"_s, u"diagnose --no-trace --duration 1s"_s, u"show lock:cron:report"_s, u"list --stuck"_s }) {
        one.cli.ask({ "SET", "lock:cron:report", "another", "NX" }); // a refusal resets the idle time on every server
        QCOMPARE(one.hoursBy(line), 30);
    }
    QCOMPARE(one.diagnose(u"--json"_s).json()[u"memory"][u"sources"], QJsonArray { u"evidence"_s });
    one.cli.ask({ "SET", "lock:cron:report", "0f4b2d1e9a7b4c38b1d6e4f2a9c07799", "PX", "64800000" });
    QCOMPARE(one.hoursBy(u"list"_s), 0);
}

/// Before Redis 7.2, each command's own read resets the idle time.
void CliMemoryTest::everyDiagnosisKnowsAnOldLockWithoutATtl()
{
    Operator one;
    one.holdSinceYesterday("lock:cron:report", "0");
    QCOMPARE(one.hoursBy(u"list"_s), 30);
    for (int run = 0; run < 4; ++run)
        QCOMPARE(one.diagnose(u"--json"_s).json()[u"problems"][0][u"rule"].toString(), u"no_ttl"_s);
    one.cli.ask({ "SET", "lock:cron:report", "0f4b2d1e9a7b4c38b1d6e4f2a9c07799" });
    QCOMPARE(one.diagnose().status, 0);
}

void CliMemoryTest::aProvenWarningKeepsTheEarlierAge()
{
    Operator one;
    one.holdSinceYesterday("lock:export", "0");
    QCOMPARE(one.hoursBy(u"list"_s), 30);

    // The waiter resets the idle time, so only memory knows the age.
    const auto retry = [&one] { one.cli.ask({ "SET", "lock:export", "a81e5c7d2b9f4e6a0c3d8b7f1e5a9c2d", "NX" }); };
    QVERIFY(one.waitUntilReadIsOld("lock:export"));
    retry();
    const auto diagnosis = one.cli.start(u"diagnose --yes --force --duration 2m --json"_s.split(u' '));
    QVERIFY(QTest::qWaitFor(
        [&] {
            retry();
            return diagnosis->waitForFinished(200) || diagnosis->state() == QProcess::NotRunning;
        },
        180'000));

    const QJsonValue problem = CliFixture::finish(*diagnosis).json()[u"problems"].toArray().at(0);
    QCOMPARE(problem[u"blocked_ms"].toInteger() / 3'600'000, 30);
    QVERIFY(!problem[u"held_proven"].toBool() && !problem[u"presumed"].toBool());
}

void CliMemoryTest::eachSheetOfAProblemHasTheEarlierAge()
{
    Operator one;
    const QByteArrayList keys { "lock:export:1", "lock:export:2" };
    for (const QByteArray& key : keys)
        one.holdSinceYesterday(key, "0");
    QCOMPARE(one.hoursBy(u"list"_s), 30);

    QVERIFY(one.waitUntilReadIsOld(keys.first()));
    for (const QByteArray& key : keys)
        one.cli.ask({ "GET", key });

    const QJsonArray sheets = one.diagnose(u"--json"_s).json()[u"facts"].toArray();
    QCOMPARE(sheets.size(), keys.size());
    for (const QJsonValue& sheet : sheets)
        QCOMPARE(sheet[u"holder"][u"held_ms"].toInteger() / 3'600'000, 30);
}

void CliMemoryTest::aRecoveredServerHasOneState()
{
    Operator one;
    one.cli.ask({ "CONFIG", "SET", "maxmemory", "1" });
    QVERIFY(one.run(u"diagnose --no-trace --duration 3s --json"_s).out.contains("writes_refused"));
    one.cli.ask({ "CONFIG", "SET", "maxmemory", "0" });

    const CliResult result = one.run(u"diagnose --no-trace --duration 3s --json"_s);
    QVERIFY2(result.err.contains("earlier diagnosis") && !result.err.contains("not seen"), result.err.constData());
    const QJsonObject report = result.json();
    QCOMPARE(report[u"problems"][0][u"state"].toString(), u"ended");
    QCOMPARE(report[u"incidents"][0][u"state"].toString(), u"ended");
}

void CliMemoryTest::aSharedRecorderGivesAgesAndActions()
{
    Operator one;
    one.holdSinceYesterday("lock:cron:report", "64800000");
    const QString socket = one.cli.path(u"recorder.sock"_s);
    QVERIFY(one.record(u"--share " + socket));
    one.cli.ask({ "SET", "lock:cron:report", "another", "NX" });
    const auto become = [&one](const QString& name) {
        one.cli.setEnvironment(u"XDG_DATA_HOME"_s, one.cli.path(name));
        one.cli.setEnvironment(u"LOCKSCOPE_AUDIT_FILE"_s, one.cli.path(name + u".sqlite"));
    };
    QCOMPARE(one.hoursBy(u"list"_s), 30);
    for (const QString& line : { u"list"_s, u"show lock:cron:report"_s, u"diagnose --no-trace --duration 1s"_s }) {
        become(line.left(4));
        // A recorder shares its first segment a moment after it has started.
        QTRY_COMPARE_WITH_TIMEOUT(one.hoursBy(line + u" --recorder " + socket), 30, 30'000);
    }
    QCOMPARE(one.run(u"force-release lock:cron:report --any-token --yes --reason INC-7"_s).status, 0);
    become(u"colleague"_s);
    QTRY_VERIFY_WITH_TIMEOUT(
        one.run(u"show lock:cron:report --note --recorder " + socket).out.contains("INC-7"), 30'000);
}

void CliMemoryTest::aDiagnosisMentionsACustomAlert()
{
    Operator one;
    one.cli.ask({ "SET", "lock:feed", "8c1c2d1e9a7b4c38b1d6e4f2a9c07722", "EX", "600" });
    QVERIFY(one.record(u"--alerts"_s, "[rule slow-feed]\nfilter = lock:feed\n"));
    QTRY_VERIFY_WITH_TIMEOUT(one.run(u"history --incidents"_s).out.contains("slow-feed"), 30'000);
    QTRY_VERIFY_WITH_TIMEOUT(one.run(u"alerts --json"_s).out.contains(R"("state":"firing")"), 30'000);
    const CliResult firing = one.diagnose(u"lock:feed --fail-on-findings"_s);
    QVERIFY2(firing.err.contains("alert slow-feed is firing"), firing.err.constData());
    QVERIFY2(!firing.out.contains("force-release"), firing.out.constData());
    QCOMPARE(firing.status, 0);

    QCOMPARE(one.run(u"force-release lock:feed --any-token --yes --reason INC-7"_s).status, 0);
    QTRY_VERIFY_WITH_TIMEOUT(one.run(u"history --incidents"_s).out.contains("force-released"), 30'000);
    const CliResult asked = one.diagnose(u"--since 1h --fail-on-findings --json"_s);
    QCOMPARE(asked.status, 0);
    QVERIFY(asked.json()[u"problems"].toArray().isEmpty());
    QVERIFY(asked.json()[u"memory"][u"sources"].toArray().contains(u"recording"_s));
}

void CliMemoryTest::aVacantLeaderIsRemembered()
{
    Operator one;
    const auto problemOf = [&one] { return one.diagnose(u"--json"_s).json()[u"problems"][0].toObject(); };
    const auto expiresDuringDiagnosis = [&] {
        one.cli.ask({ "SET", "rq:scheduler-lock:default", "6788", "PX", "2500" });
        return one.run(u"diagnose --no-trace --duration 5s --json"_s).out.contains("leader_expired");
    };
    QTRY_VERIFY_WITH_TIMEOUT(expiresDuringDiagnosis(), 60'000);
    QCOMPARE(problemOf()[u"rule"].toString(), u"leader_expired");
    QVERIFY(problemOf()[u"ended_at"].isNull());
    one.cli.ask({ "SET", "rq:scheduler-lock:default", "6789", "EX", "60" });
    QVERIFY(problemOf()[u"ended_at"].isString());
}

void CliMemoryTest::aDamagedSourceIsABlindSpot()
{
    Operator one;
    one.holdSinceYesterday("lock:cron:report", "0");
    QCOMPARE(one.run(u"list"_s).status, 0);
    const QString base = one.file(u".ages.json"_s).chopped(u"ages.json"_s.size());
    for (const QString& ending :
        { u"ages.json"_s, u"evidence.json"_s, u"events.json"_s, u"leads.json"_s, u"incidents.json"_s, u"lockrec"_s }) {
        QVERIFY(writeFile(base + ending, "damaged"));
        const CliResult result = one.diagnose(u"--json"_s);
        QVERIFY2(result.out.contains("Earlier observations cannot be read"), qPrintable(ending));
        QCOMPARE(result.json()[u"complete"], false);
        QVERIFY(QFile::remove(base + ending));
    }
}

void CliMemoryTest::aLaterDiagnosisKnowsAnEarlierLead()
{
    Operator one;
    one.cli.ask({ "CONFIG", "SET", "notify-keyspace-events", "KEA" });
    const auto expiryIsSeen = [&one] {
        one.cli.ask({ "SET", "lock:cron:invoiceRun", "8c1c2d1e9a7b4c38b1d6e4f2a9c07722", "NX", "PX", "2000" });
        return one.run(u"diagnose --no-trace --duration 4s"_s).out.contains("expired instead of being released");
    };
    QVERIFY(QTest::qWaitFor(expiryIsSeen, 120'000));
    for (const QString& subject : { u""_s, u"invoice-run"_s, u"lock:cron:invoiceRun"_s, u"lock:cron:*"_s }) {
        const CliResult later = one.diagnose(subject);
        QVERIFY2(later.out.simplified().contains("Seen by the diagnosis of"), later.out.constData());
        QCOMPARE(later.status, 0);
    }
    QVERIFY(!one.diagnose(u"lock:other:*"_s).out.contains("invoiceRun"));
    for (const QString& line : { u"history"_s, u"history invoice-run"_s, u"history lock:cron:*"_s }) {
        const CliResult history = one.run(line);
        QVERIFY2(history.out.contains("expired instead of being released"), qPrintable(line));
        QVERIFY2(history.err.contains("no recording") && !history.err.contains("cannot read"), history.err.constData());
        QCOMPARE(history.status, 3);
    }
    for (const QString& line : { u"history export"_s, u"history --until 1h"_s, u"history --json"_s })
        QCOMPARE(one.run(line).out, "");
    QVERIFY(QDir().mkpath(one.cli.path(u"config/lockscope"_s)));
    QVERIFY(writeFile(
        one.cli.path(u"config/lockscope/families.conf"_s), "[group jobs]\nkey = lock:cron:<name>\nrole = throttle\n"));
    QCOMPARE(one.diagnose(u"--json"_s).json()[u"unverified_count"].toInt(-1), 0);
}

void CliMemoryTest::aNameFindsAnEarlierSighting()
{
    Operator one;
    one.holdSinceYesterday("lock:releasecommits:5201", "64800000");
    QCOMPARE(one.hoursBy(u"list"_s), 30);
    one.cli.ask({ "DEL", "lock:releasecommits:5201" });

    const CliResult later = one.diagnose(u"releasecommits"_s);
    QVERIFY2(later.out.contains("lock:releasecommits:5201  (last seen held at"), later.out.constData());
    QVERIFY2(!later.out.contains("No lock was seen"), later.out.constData());
    QVERIFY(one.diagnose(u"invoices"_s).out.contains("No lock was seen"));
}

/// No evidence is stored about a lock that has a TTL and no clients.
void CliMemoryTest::showDoesNotPointBackToADiagnosis()
{
    Operator one;
    one.holdSinceYesterday("lock:export", "64800000");
    QVERIFY(one.run(u"show lock:export"_s).out.contains("diagnose lock:export"));

    QVERIFY(one.run(u"trace --yes --force --duration 1s --json"_s).json().contains(u"locks"));
    const QByteArray shown = one.run(u"show lock:export"_s).out;
    QVERIFY2(shown.contains("Fingerprint") && !shown.contains("diagnose"), shown.constData());
}

void CliMemoryTest::aRestoreKnowsTheHoldersOfASharedRecorder()
{
    Operator one;
    one.cli.ask({ "CONFIG", "SET", "notify-keyspace-events", "KA" });
    one.cli.ask({ "SET", "lock:a", "web-3:4242", "EX", "600" });
    const QString socket = one.cli.path(u"recorder.sock"_s);
    QVERIFY(one.record(u"--share " + socket));
    one.cli.setEnvironment(u"XDG_DATA_HOME"_s, one.cli.path(u"laptop"_s));
    one.cli.setEnvironment(u"LOCKSCOPE_AUDIT_FILE"_s, one.cli.path(u"laptop.sqlite"_s));
    QCOMPARE(one.run(u"force-release lock:a --any-token --yes --reason x --watch-after 0"_s).status, 0);

    one.cli.ask({ "SET", "lock:a", "web-5:77", "EX", "600" });
    QTRY_VERIFY_WITH_TIMEOUT(one.run(u"history lock:a --recorder " + socket).out.contains("web-5"), 30'000);
    one.cli.ask({ "DEL", "lock:a" });
    const CliResult refused = one.run(u"restore 1 --yes --recorder " + socket);
    QVERIFY2(refused.status == 3 && refused.out.contains("web-5"), refused.out.constData());
}

QTEST_GUILESS_MAIN(CliMemoryTest)
#include "tst_climemory.moc"
