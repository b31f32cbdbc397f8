// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/processtree.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/pseudoterminal.h"
#include "support/testfiles.h"
#include "support/testprograms.h"
#include "support/testsupport.h"

#include <QJsonArray>

#include <algorithm>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// `stress --program` with quirkyjob.py: its verdicts, its inputs, and its safety rules.
class CliStressProgramTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { SKIP_WITHOUT(testPython()); }
    void init();
    void onlyMistakesFail_data();
    void onlyMistakesFail();
    void theReportsDescribeTheLock();
    void keysAreSelected();
    void aDaemonIsEnded();
    void aProgramThatDoesNotConnectRunsOnce();
    void theOutputHasNoPasswords();
    void aProgramOnAnotherServerRunsOnce();
    void inheritedAddressesAreReplaced();
    void detachedChildrenEnd();
    void aTerminalAsksOnce();
    void ctrlCEndsEveryProcess();
    void refusedTestsStartNothing_data();
    void refusedTestsStartNothing();

private:
    [[nodiscard]] static QStringList job(const QString& quirks)
    {
        return QStringList { testPython(), u"-S"_s, sourceDir("/tests/support/quirkyjob.py") } + quirks.split(u' ');
    }
    [[nodiscard]] static QStringList arguments(const QString& options, const QStringList& command)
    {
        return u"stress %1 --program --"_s.arg(options).split(u' ', Qt::SkipEmptyParts) + command;
    }
    CliResult stress(const QString& options, const QStringList& command)
    {
        return m_cli->run(arguments(options, command));
    }
    [[nodiscard]] QStringList processes() const
    {
        return QString::fromLatin1(fileContents(m_cli->path(u"journal"_s))).split(u'\n', Qt::SkipEmptyParts);
    }
    [[nodiscard]] bool hasLiveProcess() const
    {
        return std::ranges::any_of(processes(), [](const QString& id) {
            const char state = processState(id.toLongLong()).letter;
            return state != 0 && state != 'Z';
        });
    }

    std::unique_ptr<CliFixture> m_cli;
};

void CliStressProgramTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(u"JOURNAL"_s, m_cli->path(u"journal"_s));
}

void CliStressProgramTest::onlyMistakesFail_data()
{
    QTest::addColumn<QString>("failures");
    QTest::addColumn<QByteArray>("phrase");
    const auto row = [](const char* quirks, const char* failures, const char* phrase) {
        QTest::newRow(quirks) << QString::fromLatin1(failures) << QByteArray(phrase);
    };

    row("plain-del finally", "refused_attempt late_release", "was refused releases");
    row("get-then-del blind-renewal", "late_renewal late_release", "in separate commands");
    row("one-token runs-once", "late_release", "the same token");
    row("ttl-later opens", "interrupted_acquire acquire_error", "--ignore job:lock");
    row("always-sets-ttl", "refused_attempt", "expires at another time");
    row("own-log plain-del finally", "refused_attempt late_release", "skips the holder's writes");
    row("one-token get-then-del finally", "refused_attempt late_release", "was refused releases");
    row("one-token never-releases opens", "acquire_error", "meant to continue without the lock");

    row("records", "", "so it is not a lock");
    row("watch finally markers", "", "may be a cache");
    row("waits", "", "waits for it");
    row("counted-token finally", "", "no mistake");
    row("timed-token", "", "late_release");
    row("ttl-later repairs-ttl", "", "no mistake");
    row("outlives-ttl", "", "expired before the program released");
    row("heartbeat", "", "no mistake");
}

void CliStressProgramTest::onlyMistakesFail()
{
    QFETCH(const QString, failures);
    QFETCH(const QByteArray, phrase);
    const CliResult result = stress(u"--json"_s, job(QString::fromLatin1(QTest::currentDataTag())));

    QStringList failed;
    const QJsonArray checks = result.json().value(u"checks").toArray();
    for (const QJsonValue& check : checks) {
        if (check[u"result"].toString() != u"failed")
            continue;
        failed += check[u"name"].toString();
        QCOMPARE(check[u"key"].toString(), u"job:lock");
        QVERIFY(check[u"steps"].toArray().size() >= 3 && !check[u"fix"].toString().isEmpty());
    }
    QVERIFY2(failed.join(u' ') == failures && result.out.contains(phrase), result.out.constData());
    QCOMPARE(result.status, failures.isEmpty() ? 0 : 4);
    QCOMPARE(result.err.count("Check failed: job:lock"), failed.size());
    QCOMPARE(result.json().value(u"runs").toInt(), processes().size());
}

void CliStressProgramTest::theReportsDescribeTheLock()
{
    const QString html = m_cli->path(u"report.html"_s);
    const QString junit = m_cli->path(u"junit.xml"_s);
    const CliResult result = stress(u"--uri sandbox: --json --out %1 --junit %2"_s.arg(html, junit), job({}));
    QCOMPARE(result.status, 0);
    QVERIFY(result.err.contains("stay real"));
    QCOMPARE(result.err.count("Testing job:lock (possible lock "), 1);

    const QJsonValue lock = result.json().value(u"locks")[0];
    QCOMPARE(lock[u"key"].toString(), u"job:lock");
    QCOMPARE(lock[u"db"].toInt(), 3);
    QCOMPARE_GT(lock[u"ttl_ms"].toInt(), 3'500'000);
    QCOMPARE_GT(lock[u"held_ms"].toInt(), 0);
    QVERIFY(fileContents(html).contains("Lock job:lock"));
    QVERIFY(fileContents(junit).contains(R"(failures="0" errors="0" skipped="0")"));
    QVERIFY(fileContents(junit).contains("late_release[job:lock]"));

    // The cooldown passes, and the lock gets a remark.
    QCOMPARE(stress(u"--fail-on-findings --ignore cache"_s, job(u"markers ignores-refusal"_s)).status, 5);
}

void CliStressProgramTest::keysAreSelected()
{
    const CliResult matched = stress(u"--match cool* --match other"_s, job(u"markers plain-del"_s));
    QVERIFY2(matched.status == 0 && !matched.out.contains("job:lock"), matched.out.constData());
    QCOMPARE(matched.out.count("\n  passed "), 1);

    const CliResult ignored = stress(u"--ignore job:* --ignore cooldown"_s, job(u"markers plain-del"_s));
    QVERIFY2(ignored.status == 1 && ignored.out.startsWith("NOT TESTED: "), ignored.out.constData());
    QVERIFY(ignored.out.trimmed().split('\n').constLast().startsWith("NOT TESTED: "));
}

void CliStressProgramTest::aDaemonIsEnded()
{
    const CliResult result = stress(u"--duration 4s"_s, job(u"holds-forever outlives-ttl"_s));
    QVERIFY2(result.status == 0, result.out.constData());
    const QByteArray headline = result.out.split('\n').constFirst();
    QVERIFY2(headline.contains("release of job:lock was not tested") && headline.contains("No renewal of job:lock"),
        headline.constData());
    QTRY_VERIFY(!hasLiveProcess());
}

void CliStressProgramTest::aProgramThatDoesNotConnectRunsOnce()
{
    m_cli->setEnvironment(u"DB_PASSWORD"_s, u"hunter1"_s);
    const QString script
        = u"echo $$ >>$JOURNAL; echo last words $DB_PASSWORD redis://u:hunter2@h password: hunter3 >&2; exit 7"_s;
    const CliResult result = stress({}, { u"/bin/sh"_s, u"-c"_s, script });
    QCOMPARE(result.status, 1);
    QCOMPARE(processes().size(), 1);
    QVERIFY2(result.out.contains("code 7") && result.out.contains("last words") && !result.out.contains("hunter"),
        result.out.constData());

    const CliResult missing = stress(u"--json"_s, { u"/nonexistent/job"_s });
    QVERIFY(missing.status == 1 && missing.out.contains("/nonexistent/job"));
    QVERIFY(missing.json().value(u"checks").isArray());
}

void CliStressProgramTest::theOutputHasNoPasswords()
{
    m_cli->setEnvironment(u"DATABASE_URL"_s, u"postgres://shop:hunter%21@db/shop"_s);
    m_cli->setEnvironment(u"A_TOKEN"_s, u"wild"_s);
    m_cli->setEnvironment(u"B_TOKEN"_s, u"wildhunter"_s);
    const CliResult result = stress({},
        { u"printf"_s, u"%s\n"_s, u"--password"_s, u"hunter1"_s, u"denied for hunter!"_s, u"wildhunter"_s,
            u"sent AUTH shop hunter2"_s, u"{ name: 'auth', args: [ 'hunter3' ] }"_s, u"Server=db;Pwd=hunter4"_s,
            u"password   = \033[32m hunter5"_s, u"Authorization: Bearer hunter6"_s, u"shop:hunter7@tcp(db)/shop"_s,
            u"{\\\"api_key\\\":\\\"hunter8\\\"}"_s, u"ERR AUTH <password> called without any password"_s });
    QVERIFY2(result.out.contains("called without any") && !result.out.contains("hunter"), result.out.constData());
}

void CliStressProgramTest::aProgramOnAnotherServerRunsOnce()
{
    SandboxServer::Options options;
    options.tcp = true;
    const auto other = SandboxServer::start(options);
    VERIFY_RESULT(other);

    const QString address = u"REDIS_URL=redis://127.0.0.1:%1"_s.arg((*other)->tcpSpec().endpoint().port);
    const CliResult result = stress({}, QStringList { u"env"_s, address } + job({}));
    QVERIFY2(result.status == 1 && result.out.contains("real server") && result.out.contains("code 0"),
        result.out.constData());
    QCOMPARE(processes().size(), 1);
}

void CliStressProgramTest::inheritedAddressesAreReplaced()
{
    for (const QString& name : { u"REDIS_URL"_s, u"REDIS_HOST"_s, u"REDIS_PORT"_s, u"LOCKSCOPE_URI"_s })
        m_cli->setEnvironment(name, u"inherited://"_s);

    const QString script
        = uR"([ "$REDIS_URL $REDIS_HOST $REDIS_PORT" = "{url} {host} {port}" ] && [ {url} = redis://{host}:{port} ] && "$@")"_s;
    const CliResult result = stress({}, QStringList { u"/bin/sh"_s, u"-c"_s, script, u"sh"_s } + job({}));
    QVERIFY2(result.status == 0, QByteArray(result.err + result.out).constData());
}

void CliStressProgramTest::detachedChildrenEnd()
{
    if (QSysInfo::kernelType() != u"linux")
        QSKIP("only Linux can find a detached process");

    const CliResult result = stress(u"--json"_s, job(u"detaches"_s));
    QCOMPARE(result.status, 0);
    QCOMPARE(processes().size(), 2 * result.json().value(u"runs").toInt());
    QTRY_VERIFY(!hasLiveProcess());
}

void CliStressProgramTest::aTerminalAsksOnce()
{
    for (const bool agrees : { false, true }) {
        PseudoTerminal terminal(200, 50);
        const auto cli = terminal.start(cliPath(), arguments({}, job({})), m_cli->environment());
        QVERIFY(terminal.waitFor("[y/N]") && processes().isEmpty());

        terminal.type(agrees ? "y\n" : "\n");
        QVERIFY(terminal.waitFor("Runs: "));
        QCOMPARE(CliFixture::finish(*cli).status, agrees ? 0 : 1);
    }
}

void CliStressProgramTest::ctrlCEndsEveryProcess()
{
    if (QSysInfo::kernelType() != u"linux")
        QSKIP("only Linux can find a detached process");

    PseudoTerminal terminal(200, 50);
    const auto cli
        = terminal.start(cliPath(), arguments(u"--yes"_s, job(u"detaches holds-forever"_s)), m_cli->environment());
    QTRY_COMPARE_WITH_TIMEOUT(processes().size(), 2, 60'000);

    terminal.type("\x03");
    QVERIFY(terminal.waitFor("was stopped"));
    QVERIFY(CliFixture::finish(*cli).status != 0);
    QTRY_VERIFY(!hasLiveProcess());
}

void CliStressProgramTest::refusedTestsStartNothing_data()
{
    QTest::addColumn<int>("status");
    for (const char* options : { "--uri unix:///nonexistent", "--uri sandbox:?masters=3", "--connection shop",
             "--kube svc/redis", "--expect held", "--clients 2", "--adapter", "--duration 0" })
        QTest::newRow(options) << 2;
    for (const char* options : { "--environment production", "--read-only", "--out /nonexistent/report.json" })
        QTest::newRow(options) << 3;
}

void CliStressProgramTest::refusedTestsStartNothing()
{
    QFETCH(const int, status);
    const CliResult result = stress(QString::fromLatin1(QTest::currentDataTag()), job({}));
    QVERIFY2(result.status == status && !result.err.contains("ACL"), result.err.constData());
    QVERIFY(processes().isEmpty());
}

QTEST_GUILESS_MAIN(CliStressProgramTest)
#include "tst_clistressprogram.moc"
