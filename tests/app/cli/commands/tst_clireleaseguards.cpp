// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/model/restorable.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/messagetexts.h"
#include "support/pseudoterminal.h"

#include <QFile>
#include <QJsonArray>
#include <QScopeGuard>
#include <QTest>

using namespace lockscope;

/// What `force-release` must leave alone, whoever asks for it.
class CliReleaseGuardsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_cli = std::make_unique<CliFixture>(cliPath()); }
    void init();
    void aYesIsForTheHolderThatWasNamed();
    void theQuestionStandsBesideItsLock();
    void aYesIsForTheReadersThatWereNamed();
    void aYesIsForTheHoldersOfManyLocks();
    void aPatternTakesLocksAndNoData();
    void whatMayBeNoLockIsTakenWhenWanted();
    void whereAllIsDoubtfulNothingWasDone();
    void whatIsMarkedAsNoneIsDoubtful();
    void eachKeyOfAMultiKeyLockCanBeRestored();
    void aDryRunKnowsTheLimit();
    void whatCannotComeBackIsSaid();
    void whatCannotComeBackIsNamedAboveTheQuestion();
    void theReportIsWrittenOnIntoALog();
    void theReportIsWrittenIntoAPipe();
    void withoutAPlaceForTheReportNothingIsReleased();

private:
    CliResult release(const QStringList& options);
    /// Asks on a terminal, lets `meanwhile` happen while the question stands, and says yes.
    int answerYes(const QStringList& options, const std::function<void()>& meanwhile);

    std::unique_ptr<CliFixture> m_cli;
};

static const QStringList because { QStringLiteral("--reason"), QStringLiteral("worker is dead"),
    QStringLiteral("--watch-after"), QStringLiteral("0") };

void CliReleaseGuardsTest::init()
{
    m_cli->ask({ "FLUSHALL" });
    m_cli->ask({ "SET", "lock:a", "theirs", "PX", "60000" });
}

CliResult CliReleaseGuardsTest::release(const QStringList& options)
{
    return m_cli->run(QStringList { QStringLiteral("force-release"), QStringLiteral("--json"), QStringLiteral("--yes") }
        + because + options);
}

int CliReleaseGuardsTest::answerYes(const QStringList& options, const std::function<void()>& meanwhile)
{
    PseudoTerminal terminal(200, 50);
    const auto process = terminal.start(
        cliPath(), QStringList { QStringLiteral("force-release") } + because + options, m_cli->environment());
    if (!terminal.waitFor("Type yes"))
        return -1;
    meanwhile();
    terminal.type("yes\n");
    return CliFixture::finish(*process).status;
}

void CliReleaseGuardsTest::aYesIsForTheHolderThatWasNamed()
{
    const QStringList options { QStringLiteral("lock:a"), QStringLiteral("--any-token") };
    QCOMPARE(answerYes(options, [&] { m_cli->ask({ "SET", "lock:a", "another", "PX", "60000" }); }), 1);
    QCOMPARE(m_cli->ask({ "GET", "lock:a" }), QByteArray("another"));
    QCOMPARE(answerYes(options, [] {}), 0);
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), QByteArray("0"));
}

void CliReleaseGuardsTest::theQuestionStandsBesideItsLock()
{
    m_cli->ask({ "SET", "lock:a", "1" }); // a shared token, which gets a warning
    for (const int rows : { 14, 24 }) {
        PseudoTerminal terminal(rows == 24 ? 40 : 80, rows);
        const QStringList words { QStringLiteral("force-release"), QStringLiteral("lock:a"),
            QStringLiteral("--any-token") };
        const auto process = terminal.start(cliPath(), words + because, m_cli->environment());
        QVERIFY(terminal.waitFor("Type yes"));

        for (const char* text : { "lock:a: to be released", "Holder", "Warning" })
            QVERIFY2(terminal.waitForScreen(QString::fromLatin1(text)), terminal.output().constData());
        QCOMPARE(terminal.output().count("to be released"), 1);
        terminal.type("no\n");
        QCOMPARE(CliFixture::finish(*process).status, 1);
    }
}

void CliReleaseGuardsTest::aYesIsForTheReadersThatWereNamed()
{
    const QByteArrayList readers { "b983c153-7421-469a-addb-44fb92259a1b:31", "0d1f7a30-58b4-4f0e-9f39-7d6a4d0a11c2:7",
        "5f2b7c11-93d0-4a8e-8d52-1f0e6b7a9c33:5" };
    const auto enter = [&](const QByteArray& reader) {
        m_cli->ask({ "HSET", "orders", "mode", "read", reader, "1" });
        m_cli->ask({ "SET", "{orders}:" + reader + ":rwlock_timeout:1", "1", "PX", "30000" });
        m_cli->ask({ "PEXPIRE", "orders", "30000" });
    };
    enter(readers.at(0));
    enter(readers.at(1));
    const QStringList options { QStringLiteral("orders"), QStringLiteral("--any-token") };
    QCOMPARE(answerYes(options, [&] { enter(readers.at(2)); }), 0);
    QCOMPARE(m_cli->ask({ "HEXISTS", "orders", readers.at(0) }), QByteArray("0"));
    QCOMPARE(m_cli->ask({ "HEXISTS", "orders", readers.at(1) }), QByteArray("0"));
    QCOMPARE(m_cli->ask({ "HEXISTS", "orders", readers.at(2) }), QByteArray("1"));
}

void CliReleaseGuardsTest::aYesIsForTheHoldersOfManyLocks()
{
    m_cli->ask({ "SET", "lock:b", "theirs-too", "PX", "60000" });
    const QStringList options { QStringLiteral("--match"), QStringLiteral("lock:*"), QStringLiteral("--any-token") };
    QCOMPARE(answerYes(options, [&] { m_cli->ask({ "SET", "lock:b", "another", "PX", "60000" }); }), 1);
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), QByteArray("0"));
    QCOMPARE(m_cli->ask({ "GET", "lock:b" }), QByteArray("another"));
}

void CliReleaseGuardsTest::aPatternTakesLocksAndNoData()
{
    m_cli->ask({ "SET", "shop:page:7", "<html><body>Garden chairs</body></html>", "PX", "60000" });
    m_cli->ask({ "SET", "shop:visits", "4211" });
    m_cli->ask({ "SET", "shop:session:81", "3f0e6b7a-9c33-4a8e-8d52-5f2b7c1193d0", "PX", "60000" });
    m_cli->ask({ "SET", "shop:lock:stock", "7f9c2ba4e88f827d616045507605853e", "PX", "60000" });
    m_cli->ask({ "SET", "shop:lock:stuck", "worker-7" });
    const QStringList options { QStringLiteral("--match"), QStringLiteral("shop:*") };
    const CliResult plan = release(options + QStringList { QStringLiteral("--dry-run") });
    QCOMPARE(plan.status, 0);
    QCOMPARE(plan.json().value(QLatin1StringView("targets")).toArray().size(), 2);
    const CliResult result = release(options);
    QCOMPARE(result.status, 0);
    QCOMPARE(m_cli->ask({ "EXISTS", "shop:lock:stock", "shop:lock:stuck" }), QByteArray("0"));
    QCOMPARE(m_cli->ask({ "EXISTS", "shop:page:7", "shop:visits", "shop:session:81" }), QByteArray("3"));
    QCOMPARE(result.json().value(QLatin1StringView("possible")), plan.json().value(QLatin1StringView("possible")));
    QVERIFY(result.json().value(QLatin1StringView("possible")).toInt() > 0);
    QVERIFY(result.err.contains("--possible"));
}

void CliReleaseGuardsTest::whatMayBeNoLockIsTakenWhenWanted()
{
    m_cli->ask({ "SET", "job:81:lock", "{\"pages\":3}", "PX", "60000" });
    m_cli->ask({ "SET", "job:81:result", "{\"pages\":3}", "PX", "60000" });
    const QStringList options { QStringLiteral("--match"), QStringLiteral("job:*") };
    QCOMPARE(release(options).status, 1);
    QCOMPARE(m_cli->ask({ "EXISTS", "job:81:lock" }), QByteArray("1"));
    QCOMPARE(release(options + QStringList { QStringLiteral("--possible") }).status, 0);
    QCOMPARE(m_cli->ask({ "EXISTS", "job:81:lock" }), QByteArray("0"));
    QCOMPARE(m_cli->ask({ "EXISTS", "job:81:result" }), QByteArray("1")); // nothing but the pattern speaks for a lock
}

void CliReleaseGuardsTest::whereAllIsDoubtfulNothingWasDone()
{
    m_cli->ask({ "SET", "job:session:81", "3f0e6b7a-9c33-4a8e-8d52-5f2b7c1193d0", "PX", "60000" });
    QCOMPARE(release({ QStringLiteral("--match"), QStringLiteral("job:*") }).status, 1);
    QCOMPARE(m_cli->ask({ "EXISTS", "job:session:81" }), QByteArray("1"));
}

void CliReleaseGuardsTest::whatIsMarkedAsNoneIsDoubtful()
{
    const auto doubt = [this] {
        return release({ QStringLiteral("lock:a"), QStringLiteral("--any-token"), QStringLiteral("--dry-run") })
            .json()
            .value(QLatin1StringView("targets"))[0][QLatin1StringView("doubt")];
    };
    const auto mark = [this](const QString& word) {
        return m_cli->run({ QStringLiteral("families"), QStringLiteral("--mark"), QStringLiteral("lock:a"), word });
    };
    QVERIFY(doubt().isNull());
    QCOMPARE(mark(QStringLiteral("none")).status, 0);
    QVERIFY(doubt().toString().contains(QStringLiteral("marked")));
    QCOMPARE(mark(QStringLiteral("forget")).status, 0);
    QVERIFY(doubt().isNull());
}

void CliReleaseGuardsTest::eachKeyOfAMultiKeyLockCanBeRestored()
{
    const QByteArray token = "7f9c2ba4e88f827d616045507605853e";
    for (const char* key : { "lock:a", "lock:b" })
        m_cli->ask({ "SET", key, token, "PX", "60000" });
    m_cli->ask({ "SET", "idempotency:cart:77", token, "PX", "60000" });
    const CliResult result = release({ QStringLiteral("lock:a"), QStringLiteral("--any-token") });
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a", "lock:b" }), QByteArray("0"));
    QCOMPARE(m_cli->ask({ "EXISTS", "idempotency:cart:77" }), QByteArray("1"));
    const QJsonArray released = result.json().value(QLatin1StringView("results")).toArray();
    for (const QJsonValue& key : released) {
        const QString entry = QString::number(key[QLatin1StringView("audit_id")].toInt());
        QCOMPARE(m_cli->run({ QStringLiteral("restore"), entry, QStringLiteral("--yes") }).status, 0);
    }
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a", "lock:b" }), QByteArray("2"));
}

void CliReleaseGuardsTest::aDryRunKnowsTheLimit()
{
    for (int i = 0; i < 11; ++i)
        m_cli->ask({ "SET", "lock:many:" + QByteArray::number(i), "t", "PX", "60000" });
    const QStringList options { QStringLiteral("--match"), QStringLiteral("lock:many:*") };
    const CliResult plan = release(options + QStringList { QStringLiteral("--dry-run") });
    QCOMPARE(plan.status, 2);
    QCOMPARE(release(options).status, 2);
    QCOMPARE(plan.json().value(QLatin1StringView("targets")).toArray().size(), 11);
}

/// More than the audit log keeps, and nothing that compresses.
static QByteArray largeValue()
{
    QByteArray large(300'000, 'x');
    for (qsizetype i = 0; i < large.size(); ++i)
        large[i] = char('a' + (i * 7919) % 26);
    return large;
}

void CliReleaseGuardsTest::whatCannotComeBackIsSaid()
{
    m_cli->ask({ "SET", "lock:a", largeValue(), "PX", "60000" });
    const auto mark = [this](const char* as) {
        return m_cli->run(QStringLiteral("families --mark lock:a %1").arg(QLatin1StringView(as)).split(u' ')).status;
    };
    QCOMPARE(mark("lock"), 0);
    const auto forget = qScopeGuard([&mark] { mark("forget"); });
    const QStringList options { QStringLiteral("lock:a"), QStringLiteral("--any-token"), QStringLiteral("--quiet") };
    const auto wayBack = [](const CliResult& result, QLatin1StringView list) {
        return result.json()
            .value(list)
            .toArray()
            .first()
            .toObject()
            .value(QLatin1StringView("no_way_back"))
            .toString();
    };
    const CliResult plan = release(options + QStringList { QStringLiteral("--dry-run") });
    const QString tooLarge = restoreObstacle(FamilyId::None, OldValueState::TooLarge);
    QVERIFY(!tooLarge.isEmpty());
    QVERIFY2(wayBack(plan, QLatin1StringView("targets")).contains(tooLarge), plan.out.constData());
    const CliResult result = release(options);
    QCOMPARE(result.status, 0);
    QVERIFY2(result.err.contains(tooLarge.toUtf8()), result.err.constData());
    QVERIFY(wayBack(result, QLatin1StringView("results")).contains(tooLarge));
    QVERIFY(m_cli->run({ QStringLiteral("audit") }).out.contains("cannot be restored"));
}

void CliReleaseGuardsTest::whatCannotComeBackIsNamedAboveTheQuestion()
{
    m_cli->ask({ "SET", "lock:a", largeValue(), "PX", "60000" });
    PseudoTerminal terminal(200, 50);
    const auto process = terminal.start(cliPath(),
        QStringList { QStringLiteral("force-release"), QStringLiteral("lock:a"), QStringLiteral("--any-token") }
            + because,
        m_cli->environment());
    QVERIFY(terminal.waitFor("Type yes") && terminal.output().contains("cannot be undone"));
    terminal.type("no\n");
    QCOMPARE(CliFixture::finish(*process).status, 1);
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), QByteArray("1"));
}

void CliReleaseGuardsTest::theReportIsWrittenOnIntoALog()
{
    const QString log = m_cli->path(QStringLiteral("night.log"));
    QFile file(log);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("line one\n");
    file.close();
    QProcess process;
    process.setProcessEnvironment(m_cli->environment());
    process.setStandardOutputFile(log, QIODevice::Append);
    process.start(cliPath(),
        QStringList { QStringLiteral("force-release"), QStringLiteral("lock:a"), QStringLiteral("--any-token"),
            QStringLiteral("--yes"), QStringLiteral("--report"), QStringLiteral("/dev/stdout") }
            + because);
    QCOMPARE(CliFixture::finish(process).status, 0);
    QVERIFY(file.open(QIODevice::ReadOnly));
    const QByteArray text = file.readAll();
    QVERIFY2(text.startsWith("line one\nlock:a: released"), text.constData());
    QVERIFY2(text.contains("\n\"lock:a\",\"plain\",\"release\",\"released\","), text.constData());
}

void CliReleaseGuardsTest::theReportIsWrittenIntoAPipe()
{
    const CliResult result = release({ QStringLiteral("lock:a"), QStringLiteral("--any-token"),
        QStringLiteral("--report"), QStringLiteral("/dev/stdout") });
    QCOMPARE(result.status, 0);
    QVERIFY2(result.out.startsWith("{\"results\":"), result.out.constData());
    QVERIFY2(result.out.contains("\n\"lock:a\",\"plain\",\"release\",\"released\","), result.out.constData());
}

void CliReleaseGuardsTest::withoutAPlaceForTheReportNothingIsReleased()
{
    const CliResult result = release({ QStringLiteral("lock:a"), QStringLiteral("--any-token"),
        QStringLiteral("--report"), m_cli->path(QStringLiteral("nowhere/report.csv")) });
    QCOMPARE(result.status, 3);
    QCOMPARE(result.error().value(QLatin1StringView("code")).toString(), QStringLiteral("storage"));
    QCOMPARE(m_cli->ask({ "GET", "lock:a" }), QByteArray("theirs"));
    QVERIFY(result.out.isEmpty());
}

QTEST_GUILESS_MAIN(CliReleaseGuardsTest)
#include "tst_clireleaseguards.moc"
