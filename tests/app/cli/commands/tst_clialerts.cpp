// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/fencing.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/commandcalls.h"
#include "support/messagetexts.h"
#include "support/testsupport.h"

#include <QDir>
#include <QFile>
#include <QJsonArray>

#include <algorithm>

using namespace lockscope;

/// Watching without anybody watching: `record --alerts` and `alerts`.
class CliAlertsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void killedWorkerIsOneNoticeThatOutlivesARestart();
    void silenceHasAnEndAndAReason();
    void rulesAreCheckedByLine();
    void rulesAreReadAgain();
    void whoNeverJudgedCannotTell();
    void secondJudgeIsRefused();
    void damagedStateKeepsNobodyAway();
    void aCustomAlertIsNoProblem();
    void shippedRulesFire_data();
    void shippedRulesFire();

private:
    void makeTrouble(const QByteArray& rule);
    [[nodiscard]] static QStringList recordArguments();
    [[nodiscard]] std::unique_ptr<QProcess> record() { return m_cli->start(recordArguments()); }
    void writeRules(const QByteArray& text);
    /// What the hook was told so far.
    [[nodiscard]] QList<QJsonObject> told();
    [[nodiscard]] QList<QJsonObject> alerts() { return run("alerts --json").lines(); }
    [[nodiscard]] static QString text(const QJsonObject& json, const char* name)
    {
        return json.value(QLatin1StringView(name)).toString();
    }
    CliResult run(const char* arguments) { return m_cli->run(QString::fromLatin1(arguments).split(QLatin1Char(' '))); }

    std::unique_ptr<CliFixture> m_cli;
    QByteArray m_hook;
};

void CliAlertsTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(QStringLiteral("XDG_DATA_HOME"), m_cli->path(QStringLiteral("data")));
    m_cli->setEnvironment(QStringLiteral("LOCKSCOPE_ALERTS_FILE"), m_cli->path(QStringLiteral("alerts.conf")));
    m_hook = "[hook log]\ncommand = /bin/sh -c 'cat >> \"$0\"' " + m_cli->path(QStringLiteral("told")).toUtf8() + '\n';
    writeRules(m_hook);
}

void CliAlertsTest::writeRules(const QByteArray& text)
{
    QFile file(m_cli->path(QStringLiteral("alerts.conf")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(text);
}

QList<QJsonObject> CliAlertsTest::told()
{
    QFile file(m_cli->path(QStringLiteral("told")));
    return file.open(QIODevice::ReadOnly) ? CliResult { 0, file.readAll(), {} }.lines() : QList<QJsonObject>();
}

QStringList CliAlertsTest::recordArguments()
{
    return { QStringLiteral("record"), QStringLiteral("--alerts"), QStringLiteral("--json"),
        QStringLiteral("--read-only") };
}

void CliAlertsTest::killedWorkerIsOneNoticeThatOutlivesARestart()
{
    auto worker = std::make_unique<BlockingClient>(m_cli->server().socketPath());
    worker->run({ "CLIENT", "SETNAME", "worker-7" });
    for (int i = 0; i < 300; ++i)
        worker->run({ "SET", "lock:orders:" + QByteArray::number(i), "worker-7:4711:" + QByteArray::number(i) });
    auto recorder = m_cli->startWithProgress(recordArguments());
    // It has to be seen with its connection before its absence tells anything.
    QTRY_VERIFY_WITH_TIMEOUT(commandCallsIn(m_cli->ask({ "INFO", "commandstats" }), "client|list") >= 2, 30000);
    worker.reset();
    QTRY_COMPARE_WITH_TIMEOUT(told().size(), 1, 30000);
    const QJsonObject notice = told().first();
    QCOMPARE(text(notice, "state"), QStringLiteral("firing"));
    QCOMPARE(notice.value(QLatin1StringView("key_count")).toInt(), 300);
    // The shipped service is read-only, but its fix must be usable.
    const QString fix = text(notice, "mend");
    QVERIFY2(fix.contains(u"force-release") && !fix.contains(u"--read-only"), qPrintable(fix));
    QVERIFY2(text(notice, "cause").startsWith(QStringLiteral("worker-7 is gone: 300 locks")),
        qPrintable(text(notice, "cause")));
    QTRY_COMPARE(text(alerts().value(0), "state"), QStringLiteral("firing"));

    // Until the recorder has saved the hook's result, its successor would send the message again.
    QVERIFY(CliFixture::waitUntilSaved(*recorder, "hook run firing"));
    recorder->kill();
    QCOMPARE(CliFixture::finish(*recorder).status, -1);
    const QList<QJsonObject> unknown = alerts();
    QVERIFY(!unknown.isEmpty());
    for (const QJsonObject& one : unknown)
        QCOMPARE(text(one, "state"), QStringLiteral("cannot_tell"));

    recorder = record();
    QTRY_COMPARE_WITH_TIMEOUT(text(alerts().value(0), "state"), QStringLiteral("firing"), 30000);
    QCOMPARE(text(alerts().value(0), "id"), text(notice, "id"));
    QCOMPARE(told().size(), 1);
    m_cli->ask({ "EVAL", "for i = 0, 299 do redis.call('DEL', 'lock:orders:' .. i) end", "0" });
    QTRY_COMPARE_WITH_TIMEOUT(told().size(), 2, 30000);
    QCOMPARE(text(told().last(), "state"), QStringLiteral("resolved"));
    QCOMPARE(text(told().last(), "id"), text(notice, "id"));
    recorder->terminate();
    QCOMPARE(CliFixture::finish(*recorder).status, 130);

    const CliResult rehearsal = run("alerts --rehearse --json");
    QVERIFY2(rehearsal.status == 0, rehearsal.err.constData());
    QVERIFY(std::ranges::any_of(rehearsal.lines(), [](const QJsonObject& one) {
        return text(one, "cause").startsWith(QStringLiteral("worker-7 is gone: 300 locks"));
    }));
}

void CliAlertsTest::silenceHasAnEndAndAReason()
{
    QCOMPARE(run("alerts silence lock:*").status, 2);
    QCOMPARE(run("alerts silence lock:* --for 2h").status, 2);
    QCOMPARE(run("alerts silence lock:* --for 2h --reason migration").status, 0);
    QVERIFY(run("alerts").err.contains("lock:* (reason: migration"));
    writeRules(m_hook + "[rule any]\nfilter = lock:*\n[rule other]\nfilter = cron:*\n");
    m_cli->ask({ "SET", "lock:orders:1", "api-1", "PX", "600000" });
    m_cli->ask({ "SET", "cron:lock:1", "batch-1", "PX", "600000" });
    const auto recorder = record();
    QTRY_COMPARE_WITH_TIMEOUT(told().size(), 1, 30000);
    QCOMPARE(text(told().first(), "rule"), QStringLiteral("other"));
    const auto isSilenced = [this] {
        return std::ranges::any_of(alerts(), [](const QJsonObject& one) {
            return text(one.value(QLatin1StringView("silenced")).toObject(), "reason") == QStringLiteral("migration");
        });
    };
    QTRY_VERIFY_WITH_TIMEOUT(isSilenced(), 20000);
    QCOMPARE(run("alerts silence lock:* --for 0").status, 0);
    QTRY_COMPARE_WITH_TIMEOUT(told().size(), 2, 20000);
    recorder->terminate();
    QCOMPARE(CliFixture::finish(*recorder).status, 130);
}

void CliAlertsTest::rulesAreCheckedByLine()
{
    writeRules("[rule a]\nfilter = lock:*\nfor = soon\n");
    const CliResult faulty = run("alerts --check");
    QCOMPARE(faulty.status, 2);
    QVERIFY2(faulty.err.contains("alerts.conf:3: 'soon': expected a duration"), faulty.err.constData());
    // Without a usable hook, nobody would learn of the error.
    writeRules("[hook a]\ncommand = true\nrepeat = soon\n");
    const auto recorder = record();
    const CliResult refused = CliFixture::finish(*recorder);
    QCOMPARE(refused.status, 2);
    QVERIFY2(refused.err.contains("alerts.conf:3"), refused.err.constData());
    writeRules("[rule a]\nfilter = lock:*\nfor = 5m\n");
    QCOMPARE(run("alerts --check").status, 0);
}

void CliAlertsTest::rulesAreReadAgain()
{
    m_cli->ask({ "SET", "lock:orders:1", "api-1", "PX", "600000" });
    const auto recorder = record();
    QTRY_VERIFY_WITH_TIMEOUT(alerts().isEmpty(), 20000); // it judges, and all is well
    writeRules(m_hook + "[rule any]\nfilter = lock:*\nfor = soon\n");
    QByteArray said;
    const auto isSaid = [&] {
        said += recorder->readAllStandardError();
        return said.contains("alerts.conf:5");
    };
    QTRY_VERIFY_WITH_TIMEOUT(isSaid(), 20000);
    writeRules(m_hook + "[rule any]\nfilter = lock:*\n");
    QTRY_COMPARE_WITH_TIMEOUT(told().size(), 1, 20000);
    QCOMPARE(text(told().first(), "rule"), QStringLiteral("any"));
    recorder->terminate();
    QCOMPARE(CliFixture::finish(*recorder).status, 130);
}

void CliAlertsTest::whoNeverJudgedCannotTell()
{
    const QList<QJsonObject> notices = alerts();
    QCOMPARE(notices.size(), 1);
    QCOMPARE(text(notices.first(), "state"), QStringLiteral("cannot_tell"));
    QVERIFY(text(notices.first(), "look").contains(QStringLiteral("record --alerts")));
}

void CliAlertsTest::secondJudgeIsRefused()
{
    const auto recorder = record();
    QTRY_VERIFY_WITH_TIMEOUT(alerts().isEmpty(), 20000); // it judges, and all is well
    const CliResult second = m_cli->run({ QStringLiteral("record"), QStringLiteral("--alerts"), QStringLiteral("--out"),
        m_cli->path(QStringLiteral("other.lockrec")) });
    QCOMPARE(second.status, exitStatus(ErrorKind::Taken));
    QVERIFY2(statesFacts(second.err, { "another program", "alerts" }), second.err.constData());
    recorder->terminate();
    QCOMPARE(CliFixture::finish(*recorder).status, 130);
}

void CliAlertsTest::damagedStateKeepsNobodyAway()
{
    auto recorder = record();
    QTRY_VERIFY_WITH_TIMEOUT(alerts().isEmpty(), 20000);
    recorder->terminate();
    QCOMPARE(CliFixture::finish(*recorder).status, 130);
    QDir folder(m_cli->path(QStringLiteral("data/lockscope/recordings")));
    const QString state = folder.entryList({ QStringLiteral("*.alerts.json") }).value(0);
    // Root may silence for a service: a file that is there keeps its owner, who has to read it.
    QCOMPARE(folder.entryList({ QStringLiteral("*.silences.json") }).size(), 1);
    QFile file(folder.filePath(state));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("{\"groups\":[");
    file.close();
    QCOMPARE(run("alerts").status, 3);
    recorder = record();
    // A damaged state prints no alerts either, so the status comes first.
    QTRY_VERIFY_WITH_TIMEOUT(run("alerts").status == 0 && alerts().isEmpty(), 20000);
    recorder->terminate();
    const CliResult result = CliFixture::finish(*recorder);
    QVERIFY2(result.err.contains(QByteArray(state.toUtf8() + ".damaged")), result.err.constData());
    QVERIFY(folder.exists(state + QStringLiteral(".damaged")));
}

void CliAlertsTest::aCustomAlertIsNoProblem()
{
    writeRules(m_hook + "[rule slow-invoices]\nfilter = lock:invoice:*\nseverity = critical\n");
    m_cli->ask({ "SET", "lock:invoice:7", "7f9c2ba4e88f827d616045507605853e", "PX", "600000" });
    const auto recorder = record();
    QTRY_VERIFY_WITH_TIMEOUT(!told().isEmpty(), 60000);
    QTRY_VERIFY_WITH_TIMEOUT(run("history --incidents --json").out.contains(R"("alert_only":true)"), 20000);

    const QJsonObject diagnosis = run("diagnose --yes --force --duration 2s --json").lines().value(0);
    QVERIFY(diagnosis.value(u"problems").isArray());
    QVERIFY(diagnosis.value(u"problems").toArray().isEmpty());
    recorder->terminate();
    QCOMPARE(CliFixture::finish(*recorder).status, 130);
}

void CliAlertsTest::shippedRulesFire_data()
{
    QTest::addColumn<QByteArray>("rule");
    // holder-gone has a test of its own.
    for (const char* rule : { "lost", "fence-back", "renewals-missed", "waiters", "held-long", "failing" })
        QTest::newRow(rule) << QByteArray(rule);
}

/// What each rule is for, done to a real server.
void CliAlertsTest::makeTrouble(const QByteArray& rule)
{
    if (rule == "lost") {
        VERIFY_RESULT(m_cli->server().restart());
    } else if (rule == "failing") {
        m_cli->ask({ "CONFIG", "SET", "min-replicas-to-write", "1" });
    } else if (rule == "fence-back") {
        m_cli->ask({ "SET", "lock:orders:1", fencedToken(3), "PX", "600000" });
    } else if (rule == "renewals-missed") {
        for (int i = 0; i < 6; ++i) {
            m_cli->ask({ "PEXPIRE", "lock:orders:1", "5000" });
            QTest::qWait(300); // the rhythm that it loses then
        }
    } else if (rule == "waiters") {
        m_cli->ask({ "HSET", "fair", "8743c9c0-0795-4907-87fd-6c719a6b4586:31", "1" });
        for (int i = 0; i < 12; ++i)
            m_cli->ask({ "RPUSH", "redisson_lock_queue:{fair}",
                "8743c9c0-0795-4907-87fd-6c719a6b4586:" + QByteArray::number(100 + i) });
    } else {
        for (int i = 0; i < 30; ++i) {
            m_cli->ask({ "SET", "lock:job:4711", "worker-7:4711:1", "PX", "600000" });
            QTest::qWait(100); // a hold has to be seen
            m_cli->ask({ "DEL", "lock:job:4711" });
        }
        m_cli->ask({ "SET", "lock:job:4712", "worker-7:4711:1", "PX", "600000" });
    }
}

void CliAlertsTest::shippedRulesFire()
{
    QFETCH(QByteArray, rule);
    writeRules(m_hook + "[rule waiters]\nfor = 1s\n[rule held-long]\nfor = 1s\n[rule failing]\nfor = 1s\n");
    m_cli->ask({ "CONFIG", "SET", "notify-keyspace-events", "KEA" });
    m_cli->ask({ "SET", "lock:orders:1", fencedToken(9), "PX", "600000" });
    const auto recorder = record();
    QTRY_VERIFY_WITH_TIMEOUT(alerts().isEmpty(), 20000); // it judges, and all is well
    makeTrouble(rule);
    QTRY_VERIFY_WITH_TIMEOUT(!told().isEmpty(), 60000);
    QCOMPARE(text(told().first(), "rule").toUtf8(), rule);
    QCOMPARE(text(told().first(), "state"), QStringLiteral("firing"));

    // This rule selects from the problem log, of which a rehearsal has its own. That log can report up to a second
    // later, so the recording must go on.
    if (rule == "lost")
        QTRY_COMPARE_WITH_TIMEOUT(text(run("alerts --rehearse --json").lines().value(0), "rule").toUtf8(), rule, 20000);
    recorder->terminate();
    QCOMPARE(CliFixture::finish(*recorder).status, 130);
}

QTEST_GUILESS_MAIN(CliAlertsTest)
#include "tst_clialerts.moc"
