// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/pseudoterminal.h"
#include "support/testfiles.h"
#include "support/testsupport.h"

#include <QDir>
#include <QJsonArray>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// A pattern selects keys, and is no evidence that they are locks.
class CliPatternsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void listShowsASelectedKeyAsPossible();
    void chosenColumnsKeepPossibleLocksApartOnATerminal();
    void watchMarksItsEvents();
    void aPatternMakesNoProblem();
    void anExactKeyOrAMarkMakesALock();
    void aRecorderAlertsOnlyAfterItsDeclaration_data();
    void aRecorderAlertsOnlyAfterItsDeclaration();

private:
    CliResult run(const QString& words) { return m_cli->run(words.split(u' ')); }
    void putOldKey(const QByteArray& key, const QByteArray& value);
    /// Runs a recorder until it prints `awaitedOutput`. The status is -1 if it never does.
    CliResult recordUntil(const QString& pattern, const QByteArray& awaitedOutput);

    std::unique_ptr<CliFixture> m_cli;
};

void CliPatternsTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(u"XDG_CONFIG_HOME"_s, m_cli->path(u"config"_s));
    m_cli->setEnvironment(u"XDG_DATA_HOME"_s, m_cli->path(u"data"_s));
    m_cli->ask({ "CONFIG", "SET", "notify-keyspace-events", "KEA" });
}

void CliPatternsTest::putOldKey(const QByteArray& key, const QByteArray& value)
{
    m_cli->ask({ "SET", key, value });
    m_cli->ask({ "RESTORE", key, "0", m_cli->ask({ "DUMP", key }), "REPLACE", "IDLETIME", "90000" });
}

void CliPatternsTest::listShowsASelectedKeyAsPossible()
{
    m_cli->ask({ "SET", "shop:lock:stock", "worker-3", "EX", "600" });
    m_cli->ask({ "SET", "shop:visits", "4211" });
    m_cli->ask({ "RPUSH", "shop:queue", "job" });
    putOldKey("shop:currency", "EUR");

    const QJsonObject report = run(u"list shop:* --json"_s).json();
    QMap<QString, QJsonObject> rows;
    for (const QJsonArray locks = report[u"locks"].toArray(); const QJsonValue& lock : locks)
        rows.insert(lock[u"key"].toString(), lock.toObject());
    QCOMPARE(rows.keys(), QStringList({ u"shop:currency"_s, u"shop:lock:stock"_s }));
    QVERIFY(!rows.last().contains(u"doubt"));

    const QJsonObject currency = rows.first();
    QCOMPARE(currency[u"verdict"].toString(), u"possible");
    QCOMPARE(currency[u"token"].toString(), u"EUR");
    QVERIFY(currency[u"problem"].isNull() && currency[u"suspicions"].toArray().isEmpty());
    QCOMPARE(report[u"possible"].toInt(), 2);
    QCOMPARE(report[u"non_locks"].toInt(), 1);

    const CliResult text = run(u"list shop:*"_s);
    QVERIFY2(text.out.indexOf("EUR") > text.out.indexOf("Possible locks:"), text.out.constData());
    QVERIFY2(!text.err.contains("shop:currency"), text.err.constData());

    const QByteArray states = run(u"list shop:* --columns state,key"_s).out;
    QVERIFY2(states.contains("possible\tshop:currency\n") && states.count("possible") == 1, states.constData());

    putOldKey("shop:currency", "EUR");
    QVERIFY(!run(u"list shop:* --stuck"_s).out.contains("shop:currency"));
}

void CliPatternsTest::chosenColumnsKeepPossibleLocksApartOnATerminal()
{
    m_cli->ask({ "SET", "shop:lock:stock", "worker-3", "EX", "600" });
    m_cli->ask({ "SET", "shop:currency", "EUR" });
    PseudoTerminal terminal(120, 30);
    const auto list = terminal.start(cliPath(), u"list shop:* --columns key,token"_s.split(u' '), m_cli->environment());
    QVERIFY(terminal.waitFor("EUR"));
    QVERIFY(list->state() == QProcess::NotRunning || list->waitForFinished());

    const QByteArray& text = terminal.output();
    const qsizetype heading = text.indexOf("Possible locks:");
    QVERIFY2(text.indexOf("worker-3") < heading && heading < text.indexOf("EUR"), text.constData());
}

void CliPatternsTest::watchMarksItsEvents()
{
    m_cli->ask({ "SET", "shop:lock:stock", "worker-3", "EX", "600" });
    m_cli->ask({ "SET", "shop:currency", "EUR" });
    const auto watch = m_cli->startWithProgress(u"watch shop:* --json"_s.split(u' '));
    QVERIFY(CliFixture::waitUntilWatching(*watch));
    watch->terminate();

    QStringList events;
    for (const QList<QJsonObject> lines = CliFixture::finish(*watch).lines(); const QJsonObject& event : lines)
        events += event[u"token"].toString() + u':' + event[u"verdict"].toString();
    events.sort();
    QCOMPARE(events, QStringList({ u"EUR:possible"_s, u"worker-3:"_s }));
}

void CliPatternsTest::aPatternMakesNoProblem()
{
    for (const QString& command : { u"diagnose shop:* --no-trace"_s, u"trace --match shop:* --yes --force"_s }) {
        putOldKey("shop:primary", "db-2:5432");
        putOldKey("shop:currency", "EUR");
        const CliResult result = run(command + u" --duration 1s --fail-on-findings");
        QVERIFY2(result.status == 0 && !result.out.contains("force-release"), result.out.constData());
    }
}

void CliPatternsTest::anExactKeyOrAMarkMakesALock()
{
    const auto verdictWith = [this](const QString& options) -> QString {
        const QJsonValue lock = run(u"list --json " + options).json().value(u"locks")[0];
        return lock[u"key"].toString() + u':' + lock[u"verdict"].toString(u"lock"_s);
    };
    m_cli->ask({ "SET", "shop:[eu]", "busy-one" });
    QCOMPARE(verdictWith(u"shop:*"_s), u"shop:[eu]:possible");
    QCOMPARE(verdictWith(uR"(--match shop:* --match shop:\[eu\])"_s), u"shop:[eu]:lock");

    QCOMPARE(run(u"families --mark shop:[eu] lock"_s).status, 0);
    QCOMPARE(verdictWith(u"shop:*"_s), u"shop:[eu]:lock");
}

CliResult CliPatternsTest::recordUntil(const QString& pattern, const QByteArray& awaitedOutput)
{
    const auto recorder = m_cli->startWithProgress({ u"record"_s, u"--alerts"_s, u"--match"_s, pattern });
    recorder->setReadChannel(QProcess::StandardOutput);
    const auto hasOutput = [&] { return recorder->peek(recorder->bytesAvailable()).contains(awaitedOutput); };
    const bool hasAlerted = QTest::qWaitFor(hasOutput, 60'000) && CliFixture::waitUntilWatching(*recorder);
    recorder->terminate();
    CliResult result = CliFixture::finish(*recorder);
    result.status = hasAlerted ? result.status : -1;
    return result;
}

void CliPatternsTest::aRecorderAlertsOnlyAfterItsDeclaration_data()
{
    QTest::addColumn<QString>("pattern");
    QTest::addColumn<bool>("hasData");
    QTest::newRow("only such keys") << u"shop:*"_s << false;
    QTest::newRow("beside data") << u"shop:*"_s << true;
    QTest::newRow("a character class") << u"shop:*:[0-9]"_s << false;
}

void CliPatternsTest::aRecorderAlertsOnlyAfterItsDeclaration()
{
    QFETCH(QString, pattern);
    QFETCH(bool, hasData);
    if (hasData)
        m_cli->ask({ "SET", "shop:page", "<html><body>Garden chairs</body></html>" });

    m_cli->ask({ "SET", "shop:banner:1", "summer" });
    m_cli->ask({ "SET", "shop:lock:1", "worker-3", "EX", "600" });
    QVERIFY(QDir().mkpath(m_cli->path(u"config/lockscope"_s)));
    QVERIFY(writeFile(m_cli->path(u"config/lockscope/alerts.conf"_s), "[rule held]\nfilter = shop:*\n"));

    const CliResult before = recordUntil(pattern, "shop:lock:");
    QVERIFY2(before.status != -1 && !before.out.contains("banner"), QByteArray(before.out + before.err).constData());
    QCOMPARE(before.err.count("raise no alerts"), 1);

    QByteArrayList declaration = before.err.split('\n');
    declaration.removeIf([](const QByteArray& line) {
        return !line.startsWith("[group ") && !line.startsWith("key = ") && !line.startsWith("role = ");
    });
    QVERIFY(writeFile(m_cli->path(u"config/lockscope/families.conf"_s), declaration.join('\n')));

    const CliResult after = recordUntil(pattern, "shop:banner:");
    QVERIFY2(
        after.status != -1 && !after.err.contains("raise no alerts"), QByteArray(after.out + after.err).constData());
    QVERIFY(!run(u"list shop:*"_s).out.contains("shop:page"));
}

QTEST_GUILESS_MAIN(CliPatternsTest)
#include "tst_clipatterns.moc"
