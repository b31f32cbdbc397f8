// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/processtree.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testfiles.h"
#include "support/testprograms.h"
#include "support/testsupport.h"

#include <QJsonArray>
#include <QTcpServer>

#include <algorithm>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// `stress --program` with `--trigger`, `--work` and `--redis-port`. Every program exits, so no verdict needs a
/// timeout.
class CliStressServiceTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { SKIP_WITHOUT(testPython()); }
    void init();
    void thePrintedWorkDecides_data();
    void thePrintedWorkDecides();
    void retriesDoNotProveExclusion();
    void aWorkerPassesOnAFixedPort();
    void theTriggerIsContained();
    void aTerminalIsUsedOnlyForTheNewOptions();
    void wrongOptionsStartNothing();

private:
    CliResult stress(const QStringList& options, const QString& script)
    {
        return m_cli->run(QStringList { u"stress"_s } + options + u"--program -- /bin/sh -c"_s.split(u' ') << script);
    }
    [[nodiscard]] static QString job(const QString& quirks) { return uR"("$PYTHON" -S "$JOB" prints )"_s + quirks; }
    [[nodiscard]] QByteArrayList notes() const { return fileContents(m_cli->path(u"notes"_s)).trimmed().split('\n'); }

    std::unique_ptr<CliFixture> m_cli;
};

void CliStressServiceTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(u"PYTHON"_s, testPython());
    m_cli->setEnvironment(u"JOB"_s, sourceDir("/tests/support/quirkyjob.py"));
    m_cli->setEnvironment(u"NOTES"_s, m_cli->path(u"notes"_s));
}

void CliStressServiceTest::thePrintedWorkDecides_data()
{
    QTest::addColumn<int>("status");
    QTest::addColumn<QString>("failures");
    QTest::addColumn<QByteArray>("phrase");
    const QByteArray quote = "\"command\":\"已导出 12 行";

    QTest::newRow("ignores-refusal logs-in") << 4 << u"exclusion"_s << quote;
    QTest::newRow("opens-on-reply") << 4 << u"acquire_error"_s << quote;
    QTest::newRow("reads-first one-token plain-del") << 4 << u"exclusion late_release"_s << "generate a unique"_ba;
    QTest::newRow("scratch-keys") << 0 << QString() << "does not print the work"_ba;
    QTest::newRow("ignores-refusal sells-out") << 1 << QString() << "no longer prints the work"_ba;
    QTest::newRow("crashes") << 1 << QString() << "crashed with exit code 3"_ba;
}

void CliStressServiceTest::thePrintedWorkDecides()
{
    QFETCH(const int, status);
    QFETCH(const QString, failures);
    QFETCH(const QByteArray, phrase);
    const CliResult result
        = stress({ u"--json"_s, u"--work"_s, u"导出"_s }, job(QString::fromLatin1(QTest::currentDataTag())));

    QStringList failed;
    const QJsonArray checks = result.json().value(u"checks").toArray();
    for (const QJsonValue& check : checks) {
        if (check[u"result"].toString() == u"failed")
            failed += check[u"name"].toString();
    }
    QVERIFY2(failed.join(u' ') == failures && result.out.contains(phrase), result.out.constData());
    QVERIFY(!result.out.contains("tulip"));
    QCOMPARE(result.status, status);
}

void CliStressServiceTest::retriesDoNotProveExclusion()
{
    const CliResult result = stress({}, job(u"retries ignores-refusal own-lock"_s));
    QVERIFY2(result.out.startsWith("NOT TESTED: A run that is refused job:lock omits no line"), result.out.constData());
    QVERIFY2(
        result.out.contains("\n  已导出 12 行\n") && result.out.contains("stress --work "), result.out.constData());
    QCOMPARE(result.status, 1);
}

void CliStressServiceTest::aWorkerPassesOnAFixedPort()
{
    // Other tests get their ports from a higher range.
    QTcpServer other;
    auto number = quint16(15'000 + QCoreApplication::applicationPid() % 4000);
    while (!other.listen(QHostAddress::LocalHost, number))
        ++number;
    const QString port = QString::number(number);

    const QStringList options { u"--json"_s, u"--redis-port"_s, port, u"--work"_s, u"导出"_s, u"--trigger"_s,
        u"echo {port} >>$NOTES; "_s + job(u"enqueues"_s) };
    const QString worker = u"touch $NOTES; REDIS_URL=redis://localhost:%1 %2"_s.arg(port, job(u"fetches"_s));
    const CliResult refused = stress(options, worker);
    QVERIFY2(refused.status == 3 && refused.err.contains(port.toLatin1()), refused.err.constData());
    QVERIFY(!QFile::exists(m_cli->path(u"notes"_s)));

    other.close();
    const CliResult result = stress(options, worker);
    QCOMPARE(result.json().value(u"summary").toString(), u"The checks found no mistake in job:lock.");
    QCOMPARE(notes(), QByteArrayList(result.json().value(u"runs").toInt(), port.toLatin1()));
    QVERIFY(result.err.contains("up to 10 times") && result.err.contains("other instances"));
}

void CliStressServiceTest::theTriggerIsContained()
{
    // The first try fails, and the second one leaves a process behind.
    const QString trigger = u"sleep 300 & echo $! >>$NOTES; [ $(wc -l <$NOTES) -ge 2 ] || exit 1; "
                            "API_TOKEN=hunter2; seq 3000; echo sent $API_TOKEN; touch $NOTES.sent"_s;
    const CliResult result
        = stress({ u"--json"_s, u"--trigger"_s, trigger }, u"until [ -e $NOTES.sent ]; do sleep 0.1; done"_s);
    QCOMPARE(result.status, 1);
    QCOMPARE(result.json().value(u"runs").toInt(), 1);

    const QStringList output = result.json().value(u"trigger_output").toString().split(u'\n');
    QCOMPARE(output.size(), 20);
    QCOMPARE(output.last(), u"sent ***");

    const auto isAlive = [](const QByteArray& id) {
        const char state = processState(id.toLongLong()).letter;
        return state != 0 && state != 'Z';
    };
    QCOMPARE(notes().size(), 2);
    QTRY_VERIFY(std::ranges::none_of(notes(), isAlive));
}

void CliStressServiceTest::aTerminalIsUsedOnlyForTheNewOptions()
{
    m_cli->setEnvironment(u"TERM"_s, u"xterm"_s);
    m_cli->setEnvironment(u"PAGER"_s, u"less"_s);
    const auto outputWith = [this](const QStringList& options) {
        const QString script = u"for n in 0 1 2; do [ -t $n ] && printf $n; done; printf /$TERM/$PAGER >&2"_s;
        return stress(options + QStringList { u"--json"_s }, script).json().value(u"program_output").toString();
    };
    QCOMPARE(outputWith({}), u"/xterm/less");
    QCOMPARE(outputWith({ u"--work=x"_s }), u"12/dumb/cat");
    QCOMPARE(outputWith({ u"--trigger=true"_s }), u"12/dumb/cat");
}

void CliStressServiceTest::wrongOptionsStartNothing()
{
    for (const QString& option :
        { u"--work="_s, u"--work=("_s, u"--trigger="_s, u"--redis-port=0"_s, u"--redis-port=65536"_s })
        QCOMPARE(stress({ option }, u"touch $NOTES"_s).status, 2);
    for (const QString& option : { u"--work=x"_s, u"--trigger=touch $NOTES"_s, u"--redis-port=7000"_s })
        QCOMPARE(m_cli->run({ u"stress"_s, option }).status, 2);
    QVERIFY(!QFile::exists(m_cli->path(u"notes"_s)));
}

QTEST_GUILESS_MAIN(CliStressServiceTest)
#include "tst_clistressservice.moc"
