// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/tracefixture.h"

#include <QRegularExpression>

using namespace lockscope;

namespace {

constexpr const char* fairThread = "5b1c9a7e-3f2d-48c6-a0e4-b8d2f6a1c3e5:7";

QByteArray fairChannelOf(const QByteArray& lock) { return "redisson_lock__channel:{" + lock + "}:" + fairThread; }

} // namespace

/// What only a real server shows: its subscribers, its databases and its error counters.
class CliLeadsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void subscribersNameTheirFairLock();
    void deniedScriptsAreReportedInASearch();
    void ownErrorsDoNotCount();
    void aPipedDiagnosisSaysWhatItWaitsFor();
};

void CliLeadsTest::subscribersNameTheirFairLock()
{
    TraceFixture fixture(cliPath());
    TracedApplication plain(fixture.server->port());
    plain.run({ "SUBSCRIBE", fairChannelOf("payroll-plain"), fairChannelOf("payroll-elsewhere") });
    TracedApplication sharded(fixture.server->port());
    sharded.run({ "SSUBSCRIBE", fairChannelOf("payroll-sharded") });
    TracedApplication holder(fixture.server->port());
    holder.run({ "SELECT", "3" });
    holder.run({ "HSET", "payroll-elsewhere", fairThread, "1" });

    const CliResult result
        = CliFixture::finish(*fixture.cli.start(QStringLiteral("diagnose payroll --yes --duration 8s").split(u' ')));
    const QString report = QString::fromUtf8(result.out);
    QCOMPARE(result.status, 0);
    static const QRegularExpression plainLead(QStringLiteral(R"(\n[12]\. .*payroll-plain\b)"));
    static const QRegularExpression shardedLead(QStringLiteral(R"(\n[12]\. .*payroll-sharded\b)"));
    QVERIFY2(report.contains(plainLead) && report.contains(shardedLead) && !report.contains(u"\n3. ")
            && !report.contains(QLatin1StringView(fairThread)),
        result.out.constData());
}

void CliLeadsTest::deniedScriptsAreReportedInASearch()
{
    TraceFixture fixture(cliPath());
    fixture.client.run({ "ACL", "SETUSER", "shop", "on", "nopass", "~*", "+@all", "-time" });
    TracedApplication application(fixture.server->port());
    application.run({ "AUTH", "shop", "any" });

    const auto process = fixture.cli.start(QStringLiteral("diagnose voucher-77 --yes --duration 6s").split(u' '));
    const CliResult result = finishWhile(*process, [&application] {
        application.run({ "EVAL", "return redis.call('TIME')", "0" });
        application.run({ "EVAL", "return redis.call('INCR', KEYS[1])", "1", "visits" });
    });
    QCOMPARE(result.status, 0);
    QVERIFY2(
        result.out.simplified().contains("scripts ran, and the server's error counts rose"), result.out.constData());
}

void CliLeadsTest::ownErrorsDoNotCount()
{
    TraceFixture fixture(cliPath());
    fixture.client.run({ "HSET", "payroll", fairThread, "1" });
    fixture.client.run({ "ACL", "SETUSER", "default", "-llen" }); // each survey counts the lock's queue
    TracedApplication application(fixture.server->port());

    const auto process = fixture.startTrace(QStringLiteral("--duration 8s"));
    // A count of the subscribers belongs to a survey, which also takes a sample of the counters.
    QVERIFY(fixture.waitUntilMonitored());
    const int counts = fixture.callsOf("pubsub|numsub");
    QTRY_VERIFY_WITH_TIMEOUT(fixture.callsOf("pubsub|numsub") > counts, 20'000);
    for (int call = 0; call < 3; ++call)
        application.run({ "EVAL", "return 1", "1", "probe" });
    const CliResult result = CliFixture::finish(*process);
    QVERIFY(fixture.client.run({ "INFO", "errorstats" }).text.contains("NOPERM"));
    QVERIFY2(result.out.contains("scripts ran") && !result.out.contains("error counts"), result.out.constData());
}

void CliLeadsTest::aPipedDiagnosisSaysWhatItWaitsFor()
{
    TraceFixture fixture(cliPath());
    TracedApplication worker(fixture.server->port());
    const QByteArray key = "lock:report";
    const auto token = [](char digit) -> QByteArray { return QByteArray("7f9c2ba4e88f827d616045507605853") + digit; };
    const auto ifHeld = [&](char digit, const QByteArray& call) {
        worker.run({ "EVAL", "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call(" + call + ") end", "1", key,
            token(digit) });
    };
    // The model's expiry can lag behind the server's, so a second key marks a later time.
    const auto overrun = [&](char digit) {
        ifHeld(digit, "'pexpire', KEYS[1], 500");
        fixture.client.run({ "SET", "work", "1", "PX", "1000" });
        QTRY_VERIFY(fixture.client.run({ "GET", "work" }).text.isEmpty());
        ifHeld(digit, "'del', KEYS[1]");
    };

    worker.tryLock(key, token('1'));
    const auto process = fixture.cli.start(QStringLiteral("diagnose --yes --force --duration 50s").split(u' '));
    QVERIFY(fixture.waitUntilMonitored());
    overrun('1');
    worker.tryLock(key, token('2'));

    const QByteArray note = "The trace is waiting for a hold of lock:report to expire";
    QByteArray err;
    QTRY_VERIFY2_WITH_TIMEOUT((err += process->readAllStandardError()).contains(note), err.constData(), 20'000);
    overrun('2');

    const CliResult result = finishWhile(*process, [] {});
    QCOMPARE(QByteArray(err + result.err).count(note), 1);
    QVERIFY2(result.out.contains("acquired") && !result.out.contains("already held") && !result.out.contains(note),
        result.out.constData());
}

QTEST_GUILESS_MAIN(CliLeadsTest)
#include "tst_clileads.moc"
