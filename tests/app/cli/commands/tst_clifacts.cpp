// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "support/alertfixture.h"
#include "support/buildpaths.h"
#include "support/contendedlock.h"
#include "support/testsupport.h"

#include <QJsonArray>
#include <QJsonObject>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

CliResult runForFacts(TraceFixture& fixture, const char* line)
{
    return fixture.cli.run(QString::fromLatin1(line).split(u' '));
}

QJsonObject diagnosedSheet(TraceFixture& fixture, const QByteArray& key)
{
    const QByteArray line = "diagnose --no-trace --duration 1s --json --key " + key;
    const QJsonObject report = runForFacts(fixture, line.constData()).json();
    return report[u"facts"][0].toObject();
}

} // namespace

class CliFactsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void diagnoseShowAndThePreviewAgree();
    void aNamedKeyHasFactsWhateverItIs();
    void showHasASheetWhateverTheKeyIs();
    void showHasThePastThatARecorderSaw();
    void aLostServerIsNotDescribedAsPresent();
    void aFairLockShowsItsQueue();
};

void CliFactsTest::diagnoseShowAndThePreviewAgree()
{
    TraceFixture fixture(cliPath());
    fixture.client.run({ "SET", "lock:export", ContendedLock::token });
    const QByteArray stored
        = "string, 32 bytes, token #" + tokenFingerprint(ContendedLock::token).toLatin1() + ", no TTL\n";

    const CliResult diagnosis = runForFacts(fixture, "diagnose lock:export --no-trace --duration 1s");
    QVERIFY2(diagnosis.out.contains(QByteArray("   Stored    " + stored)), diagnosis.out.constData());
    QVERIFY(!diagnosis.out.contains(ContendedLock::token) && !diagnosis.err.contains("Holder"));
    const CliResult shown = runForFacts(fixture, "show lock:export");
    QVERIFY2(shown.out.contains("  Stored       string, 32 bytes\n"), shown.out.constData());
    QVERIFY(shown.out.contains(QByteArray(QByteArray("  Token        ") + ContendedLock::token)));
    const CliResult preview = runForFacts(fixture, "force-release lock:export --any-token --dry-run");
    QVERIFY2(preview.out.contains("  Stored       string, 32 bytes\n"), preview.out.constData());

    const QJsonObject ofDiagnose = diagnosedSheet(fixture, "lock:export");
    const QJsonObject document = runForFacts(fixture, "show lock:export --json").json();
    const QJsonObject ofShow = document[u"facts"].toObject();
    QCOMPARE(ofShow.keys(), ofDiagnose.keys());
    for (const QStringView field : { u"key", u"db", u"type", u"size", u"shape", u"token_fingerprint", u"has_ttl" }) {
        QVERIFY(!ofShow[field].isNull());
        QCOMPARE(ofShow[field], ofDiagnose[field]);
    }
    QVERIFY(ofShow[u"accesses"].isNull() && ofShow[u"last_holds"].isNull() && ofShow[u"server"].isNull());
}

void CliFactsTest::aNamedKeyHasFactsWhateverItIs()
{
    TraceFixture fixture(cliPath());
    fixture.client.run({ "HSET", "user:7", "mail", "ann@example.org", "plan", "gold" });
    fixture.client.run({ "XADD", "events:7", "*", "a", "b" });

    const QJsonObject hash = diagnosedSheet(fixture, "user:7");
    QCOMPARE(hash[u"type"].toString(), u"hash");
    QCOMPARE(hash[u"size"].toInt(), 2);
    QVERIFY(!hash[u"is_lock"].toBool(true) && hash[u"holder"].isNull() && hash[u"token_fingerprint"].isNull());
    const QJsonObject stream = diagnosedSheet(fixture, "events:7");
    QVERIFY(stream[u"type"].toString() == u"stream" && stream[u"size"].isNull());
    const QJsonObject missing = diagnosedSheet(fixture, "lock:free");
    QVERIFY(missing[u"type"].toString() == u"none" && missing[u"size"].isNull());

    const CliResult text = runForFacts(fixture, "diagnose user:7 --no-trace --duration 1s --verbose");
    QVERIFY2(text.out.contains("hash, 2 elements, no TTL; not recognized as a lock"), text.out.constData());
    QVERIFY(!text.out.contains("example.org") && !text.out.contains("gold"));
}

void CliFactsTest::showHasASheetWhateverTheKeyIs()
{
    TraceFixture fixture(cliPath());
    fixture.client.run({ "RPUSH", "orders:7", "first-order", "second-order" });
    const CliResult list = runForFacts(fixture, "show orders:7");
    QCOMPARE(list.status, 0);
    QVERIFY2(list.out.startsWith("Not recognized as a lock  orders:7\n")
            && list.out.contains("Stored       list, 2 elements\n"),
        list.out.constData());

    const CliResult text = runForFacts(fixture, "show lock:free");
    QCOMPARE(text.status, 1);
    QVERIFY2(text.out.startsWith("Free  lock:free\n") && !text.out.contains("Endings"), text.out.constData());
    QVERIFY2(text.err.startsWith("lockscope-cli: "), text.err.constData());

    const CliResult json = runForFacts(fixture, "show lock:free --json");
    const QJsonObject document = json.json();
    QCOMPARE(json.status, 1);
    QCOMPARE(document[u"exists"], QJsonValue(false));
    QCOMPARE(document[u"facts"][u"type"].toString(), u"none");
    QVERIFY2(json.err.startsWith(R"({"error":{"code":"no_such_key")"), json.err.constData());
}

void CliFactsTest::showHasThePastThatARecorderSaw()
{
    AlertFixture recorder(cliPath());
    CliFixture& cli = recorder.cli();
    const auto show = [&cli] { return cli.run({ u"show"_s, u"lock:export"_s }).out; };
    cli.ask({ "SET", "lock:export", "web-1:4217", "EX", "600" });
    recorder.startRecorder();
    QTRY_VERIFY_WITH_TIMEOUT(recorder.isQuiet(), 30'000);

    cli.ask({ "DEL", "lock:export" });
    QTRY_VERIFY2_WITH_TIMEOUT(show().contains("released after at least"), show().constData(), 30'000);
    QVERIFY2(show().contains("Clients      earlier holders: web-1"), show().constData());

    cli.ask({ "SET", "lock:export", ContendedLock::token, "EX", "600" });
    const QJsonObject held = cli.run({ u"show"_s, u"lock:export"_s, u"--json"_s }).json();
    QCOMPARE(held[u"facts"][u"last_holds"].toArray().size(), 1);
    QCOMPARE(held[u"facts"][u"last_holds"][0][u"ended"].toString(), u"released");
}

void CliFactsTest::aLostServerIsNotDescribedAsPresent()
{
    TraceFixture fixture(cliPath());
    // With a memory limit, the trace depends on a second connection, which is lost too.
    fixture.client.run({ "CONFIG", "SET", "maxmemory", "40mb" });
    fixture.client.run({ "SET", "lock:export", ContendedLock::token, "EX", "600" });
    const auto process = fixture.cli.start(u"diagnose lock:export --yes --force --duration 4s"_s.split(u' '));
    QVERIFY(fixture.waitUntilMonitored());
    fixture.server.reset();

    const CliResult result = CliFixture::finish(*process);
    const QByteArray text = result.out + result.err;
    QVERIFY2(text.contains("Locks held: unconfirmed (last seen: 1)."), text.constData());
    QVERIFY2(text.contains("The present state of these groups is unknown."), text.constData());
    QVERIFY2(text.contains("Holder    unknown") && !text.contains("alive"), text.constData());
    QVERIFY2(!text.contains("can no longer end the trace"), text.constData());
}

void CliFactsTest::aFairLockShowsItsQueue()
{
    TraceFixture fixture(cliPath());
    const QByteArray client = "3f2b8c1e-5d4a-4e6f-9a7b-1c2d3e4f5a6b";
    fixture.client.run({ "HSET", "payout", client + ":1", "1" });
    fixture.client.run({ "PEXPIRE", "payout", "600000" });
    fixture.client.run({ "RPUSH", "redisson_lock_queue:{payout}", client + ":2" });

    const QJsonObject sheet = diagnosedSheet(fixture, "payout");
    QCOMPARE(sheet[u"related_keys"][0][u"key"].toString(), u"redisson_lock_queue:{payout}");
    QCOMPARE(sheet[u"related_keys"][0][u"type"].toString(), u"list");
}

QTEST_GUILESS_MAIN(CliFactsTest)
#include "tst_clifacts.moc"
