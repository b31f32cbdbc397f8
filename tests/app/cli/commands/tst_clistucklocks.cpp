// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/tracefixture.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonObject>
#include <QTest>
#include <QUuid>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

constexpr const char* doubtOfRelease = "Possibly not a lock";

QStringList stuckCommand(const char* line) { return QString::fromLatin1(line).split(u' '); }

QByteArray freshToken() { return QUuid::createUuid().toByteArray(QUuid::Id128); }

bool listsKey(CliFixture& cli, const QString& key)
{
    const QJsonArray locks = cli.run(stuckCommand("list --json")).json().value(u"locks").toArray();
    return locks.size() == 1 && locks.first().toObject().value(u"key").toString() == key;
}

} // namespace

/// A stuck lock is on the list even if it does not look like one, and no pattern releases it on that evidence alone.
class CliStuckLocksTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void laterCommandsKnowWhatARecorderHasSeen();
    void laterCommandsKnowWhatATraceHasSeen();
    void aTraceRemovesTheDoubtOfARelease();
    void repeatedLossesAreNotedOnce();
    void aDiagnosisMarksUncertainCounts();
    void aNoteIsListedButNeedsPossible();
    void aRecordTellsItsAgeButAuthorizesNothing();
    void anUnprovenAgeIsTheDisplayedOneOrNone();
    void aPatternMakesNoLockOfAStoredToken();
    void aPatternAdmitsWhatItSkips();
    void nothingSeenSaysHowToNameTheLock();
};

void CliStuckLocksTest::laterCommandsKnowWhatARecorderHasSeen()
{
    CliFixture cli(cliPath());
    const auto recorder = cli.startWithProgress(stuckCommand("record"));
    QVERIFY(CliFixture::waitUntilWatching(*recorder));
    for (int i = 0; i < 4; ++i) {
        cli.ask({ "SET", ":1:send-invoices", freshToken(), "NX" });
        QVERIFY(CliFixture::waitUntilWatching(*recorder));
        cli.ask({ "DEL", ":1:send-invoices" });
        QVERIFY(CliFixture::waitUntilWatching(*recorder));
    }
    recorder->terminate();
    QCOMPARE(CliFixture::finish(*recorder).status, 130);

    cli.ask({ "SET", ":1:send-invoices", freshToken(), "NX" });
    cli.ask({ "SET", ":1:other-value", freshToken(), "NX" });
    QVERIFY(listsKey(cli, u":1:send-invoices"_s));
    QVERIFY(
        !cli.run(stuckCommand("force-release :1:send-invoices --any-token --dry-run")).out.contains(doubtOfRelease));
    QVERIFY(cli.run(stuckCommand("force-release :1:other-value --any-token --dry-run")).out.contains(doubtOfRelease));

    QCOMPARE(cli.run(stuckCommand("force-release --match :1:* --reason test --yes")).status, 1);
    QCOMPARE(cli.run(stuckCommand("force-release --filter invoices --reason test --yes")).status, 1);
    QCOMPARE(cli.ask({ "DBSIZE" }), "2");
}

void CliStuckLocksTest::laterCommandsKnowWhatATraceHasSeen()
{
    TraceFixture fixture(cliPath());
    TracedApplication worker(fixture.server->port());
    const CliResult trace = finishWhile(*fixture.startTrace(u"--force --duration 3s"_s), [&] {
        const QByteArray token = freshToken();
        worker.run({ "SET", "account:7", token, "NX", "EX", "3600" });
        worker.run({ "EVAL", "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end", "1",
            "account:7", token });
        worker.run({ "SET", "recovery:7", token, "EX", "3600" });
        worker.run({ "DEL", "recovery:7" });
    });
    QCOMPARE(trace.status, 0);

    for (const char* key : { "account:7", "recovery:7" })
        worker.run({ "SET", key, freshToken(), "EX", "3600" });
    QVERIFY(listsKey(fixture.cli, u"account:7"_s));
    QVERIFY(
        !fixture.cli.run(stuckCommand("force-release account:7 --any-token --dry-run")).out.contains(doubtOfRelease));
    QCOMPARE(fixture.cli.run(stuckCommand("force-release --match account:* --reason test --yes")).status, 1);
}

void CliStuckLocksTest::repeatedLossesAreNotedOnce()
{
    CliFixture cli(cliPath());
    const auto watch = cli.startWithProgress(stuckCommand("watch --json --listen tracking"));
    QVERIFY(CliFixture::waitUntilWatching(*watch));
    cli.ask({ "SET", "lock:job", "1", "EX", "3600" });
    QVERIFY(CliFixture::waitUntilWatching(*watch));

    QByteArray events;
    QVERIFY(QTest::qWaitFor(
        [&] {
            cli.ask({ "EXPIRE", "lock:job", "3600" });
            cli.ask({ "EXPIRE", "lock:job", "3600" });
            events += watch->readAllStandardOutput();
            return events.count("left_out") >= 3;
        },
        leastPatienceMs));
    watch->terminate();
    QVERIFY(CliFixture::finish(*watch).err.count("were dropped") <= 1);
}

void CliStuckLocksTest::aDiagnosisMarksUncertainCounts()
{
    CliFixture cli(cliPath());
    cli.ask({ "CONFIG", "SET", "notify-keyspace-events", "" });
    cli.ask({ "SET", "lock:job", "1", "EX", "3600" });
    const CliResult report = finishWhile(*cli.start(stuckCommand("diagnose --no-trace --duration 4s")), [&] {
        cli.ask({ "EXPIRE", "lock:job", "3600" });
        cli.ask({ "EXPIRE", "lock:job", "3600" });
    });
    QVERIFY2(report.out.simplified().contains("lock:job mutex 1 \u2265 "), report.out.constData());
}

void CliStuckLocksTest::aTraceRemovesTheDoubtOfARelease()
{
    TraceFixture fixture(cliPath());
    fixture.client.run({ "SET", ":1:send-invoices", freshToken() });
    const QStringList preview = stuckCommand("force-release :1:send-invoices --any-token --dry-run");
    QVERIFY(fixture.cli.run(preview).out.contains(doubtOfRelease));

    TracedApplication waiter(fixture.server->port());
    const QByteArray token = freshToken();
    const auto diagnosis = fixture.cli.start(stuckCommand("diagnose --yes --force --duration 14s"));
    const CliResult report = finishWhile(*diagnosis, [&] { waiter.run({ "SET", ":1:send-invoices", token, "NX" }); });
    QVERIFY2(report.out.contains("Blocking"), report.out.constData());

    const CliResult after = fixture.cli.run(preview);
    QVERIFY2(after.status == 0 && !after.out.contains(doubtOfRelease), after.out.constData());
}

void CliStuckLocksTest::aNoteIsListedButNeedsPossible()
{
    CliFixture cli(cliPath());
    cli.ask({ "SET", "lock:deploy", "alice (branch new-editor)" });
    cli.ask({ "SET", "lock:label", "please close the door" });
    QVERIFY(listsKey(cli, u"lock:deploy"_s));
    QVERIFY(cli.run({ u"list"_s }).err.contains("--possible"));

    for (const char* selection : { "--match lock:d*", "--filter deploy" }) {
        const CliResult result = cli.run(stuckCommand("force-release --reason test --yes") + stuckCommand(selection));
        QVERIFY2(result.status == 1 && result.err.contains("--possible"), result.err.constData());
    }
    QCOMPARE(cli.ask({ "EXISTS", "lock:deploy" }), "1");

    QCOMPARE(cli.run(stuckCommand("force-release --match lock:d* --possible --reason test --yes")).status, 0);
    QCOMPARE(cli.ask({ "EXISTS", "lock:deploy" }), "0");
}

void CliStuckLocksTest::aRecordTellsItsAgeButAuthorizesNothing()
{
    constexpr qint64 ageMs = 725'000;
    CliFixture cli(cliPath());
    const QByteArray start = QByteArray::number(QDateTime::currentMSecsSinceEpoch() - ageMs);
    cli.ask({ "SET", "lock:reference", R"({"ownerId":"updater_k3","createdAt":)" + start + '}', "EX", "1000" });

    const QJsonObject lock = cli.run(stuckCommand("show lock:reference --json")).json();
    QCOMPARE(lock.value(u"held_bound").toString(), u"at_most");
    QVERIFY(lock.value(u"held_ms").toInteger() >= ageMs);

    const QStringList release = stuckCommand("force-release --reason test --yes --filter");
    QCOMPARE(cli.run(release + stuckCommand("held>10m")).status, 0);
    QCOMPARE(cli.run(release + stuckCommand("held>10m --unproven-age")).status, 0);
    QCOMPARE(cli.run(release + stuckCommand("held<1h")).status, 1);
    QCOMPARE(cli.ask({ "DBSIZE" }), "1");
}

static QStringList selectedKeys(CliFixture& cli, const char* selection)
{
    QStringList keys;
    const QJsonObject plan = cli.run(stuckCommand("force-release --dry-run --json") + stuckCommand(selection)).json();
    for (const QJsonArray targets = plan.value(u"targets").toArray(); const QJsonValue& target : targets)
        keys += target[u"key"].toString();
    keys.sort();
    return keys;
}

void CliStuckLocksTest::anUnprovenAgeIsTheDisplayedOneOrNone()
{
    CliFixture cli(cliPath());
    const QDateTime start = QDateTime::currentDateTime().addSecs(-4 * 3600);
    const auto plant = [&cli](const char* key, const char* field, const QString& time) {
        cli.ask({ "SET", key, QByteArray(R"({"owner":"ann",")") + field + "\":" + time.toUtf8() + '}', "EX", "1000" });
    };
    plant("lock:local", "created_at", start.toString(u"\"yyyy-MM-dd HH:mm:ss\""));
    plant("lock:utc", "created_at", u'"' + start.toUTC().toString(Qt::ISODate) + u'"');
    plant("lock:number", "created_at", QString::number(start.toSecsSinceEpoch()));
    plant("lock:other", "createdAt", QString::number(start.toMSecsSinceEpoch()));

    QCOMPARE(selectedKeys(cli, "--unproven-age --filter held>1h"), QStringList({ u"lock:local"_s, u"lock:utc"_s }));
    QCOMPARE(selectedKeys(cli, "--unproven-age --filter held<1h"), QStringList());
    QCOMPARE(selectedKeys(cli, "--filter held>1h") + selectedKeys(cli, "--filter held<1h"), QStringList());
}

void CliStuckLocksTest::aPatternMakesNoLockOfAStoredToken()
{
    CliFixture cli(cliPath());
    for (const char* key : { "2fa:7", "tag:products", "sms:campaign:42", "pwreset:7", "session:7", "apikey:7",
             "api_key:7", "accessToken:7" })
        cli.ask({ "SET", key, "3f2a9c1b-5d4e-4f6a-8b7c-9d0e1f2a3b4c", "EX", "290" });

    QCOMPARE(selectedKeys(cli, "--match 2fa:* --match tag:* --match sms:* --match pw* --match session:* --match a*"),
        QStringList({ u"sms:campaign:42"_s }));
    QCOMPARE(
        selectedKeys(cli, "--match 2fa:* --match tag:* --possible"), QStringList({ u"2fa:7"_s, u"tag:products"_s }));
    QCOMPARE(selectedKeys(cli, "--match *"), QStringList());
}

void CliStuckLocksTest::aPatternAdmitsWhatItSkips()
{
    CliFixture cli(cliPath());
    cli.ask({ "SET", "shop:page:7", "<html>Garden chairs</html>", "EX", "600" });
    cli.ask({ "SET", "shop:visits", "4211" });
    QCOMPARE(cli.run(stuckCommand("list --json --match shop:*")).json().value(u"possible").toInt(), 2);

    for (const char* options : { "--json", "--json --possible", "--json --quiet" }) {
        const CliResult result
            = cli.run(stuckCommand("force-release --match shop:* --reason test --yes") + stuckCommand(options));
        QCOMPARE(result.status, 0);
        QCOMPARE(result.json().value(u"possible").toInt(), 2);
        QCOMPARE(result.json().value(u"only_by_name_count").toInt(), 2);
    }

    const CliResult text = cli.run(stuckCommand("force-release --match shop:* --reason test --yes"));
    QVERIFY2(text.err.contains("2 matching possible locks") && text.err.contains("shop:visits")
            && text.err.contains("--any-token"),
        text.err.constData());
    QCOMPARE(cli.ask({ "DBSIZE" }), "2");
}

void CliStuckLocksTest::nothingSeenSaysHowToNameTheLock()
{
    CliFixture cli(cliPath());
    const QByteArray report = cli.run(stuckCommand("diagnose --no-trace --duration 1s")).out.simplified();
    QVERIFY2(report.contains("No lock activity was seen") && report.contains("name it with --key.")
            && !report.contains("may not have been due"),
        report.constData());

    const QByteArray trace = cli.run(stuckCommand("trace --yes --force --duration 1s")).out.simplified();
    QVERIFY2(trace.contains("No locks were observed") && trace.contains("--mark KEY lock"), trace.constData());
}

QTEST_GUILESS_MAIN(CliStuckLocksTest)
#include "tst_clistucklocks.moc"
