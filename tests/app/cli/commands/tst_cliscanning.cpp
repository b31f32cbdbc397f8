// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testsupport.h"

#include <QJsonArray>

using namespace lockscope;

namespace {

QByteArray holderToken() { return "7f9c2ba4e88f827d616045507605853e"; }

QStringList words(const char* line) { return QString::fromLatin1(line).split(u' '); }

QJsonArray locksOf(const CliResult& result) { return result.json().value(QLatin1StringView("locks")).toArray(); }

QJsonValue field(const QJsonValue& object, const char* name)
{
    return object.toObject().value(QLatin1StringView(name));
}

void setIdle(CliFixture& cli, const QByteArray& key, const QByteArray& value, const QByteArray& ttlMs = "0")
{
    const QByteArray script
        = "redis.call('SET', KEYS[1], ARGV[1]) "
          "redis.call('RESTORE', KEYS[1], ARGV[2], redis.call('DUMP', KEYS[1]), 'REPLACE', 'IDLETIME', 82800)";
    cli.ask({ "EVAL", script, "1", key, value, ttlMs });
}

/// Fills the server with cache keys, and turns the last one in SCAN order into a lock that no sample contains.
QByteArray hideLockInCache(CliFixture& cli)
{
    cli.ask({ "DEBUG", "POPULATE", "21000", "item", "20" });
    QByteArray key = cli.ask({ "EVAL", "local all = redis.call('SCAN', 0, 'COUNT', 99999)[2] return all[#all]", "0" });
    cli.ask({ "SET", key, holderToken(), "EX", "280" });
    return key;
}

} // namespace

class CliScanningTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void samplingIsReportedAndDeepReadsEverything();
    void bulkReleaseNeverSamples();
    void oldestStuckLockComesFirst();
    void ageFilterReportsUnknownAges();
    void showReportsTheAgeAndLeavesOtherKeysAlone();
    void showIgnoresTheIdleTimeOfASharedInteger();
};

void CliScanningTest::samplingIsReportedAndDeepReadsEverything()
{
    CliFixture cli(cliPath());
    const QByteArray hidden = hideLockInCache(cli);
    QVERIFY(field(cli.run(words("list --json")).json(), "sampled_out").toInt() > 20'000);
    QVERIFY(cli.run(words("list")).err.contains("--deep"));
    cli.ask({ "SET", "lock:visible", "0f8fad5bd9cb469fa16570867728950e", "EX", "600" });
    const QByteArray summary = cli.run(words("list")).err;
    QVERIFY2(summary.count('\n') == 1 && summary.contains("skipped by sampling"), summary.constData());
    cli.ask({ "DEL", "lock:visible" });
    const CliResult deep = cli.run(words("list --json --deep"));
    QCOMPARE(field(deep.json(), "sampled_out"), QJsonValue(0));
    QCOMPARE(field(locksOf(deep).at(0), "key").toString().toUtf8(), hidden);
}

void CliScanningTest::bulkReleaseNeverSamples()
{
    CliFixture cli(cliPath());
    const QByteArray hidden = hideLockInCache(cli);
    const CliResult released = cli.run(words("force-release --filter ttl<1h --possible --reason test --yes"));
    QVERIFY2(released.status == 0, released.err.constData());
    QCOMPARE(cli.ask({ "EXISTS", hidden }), QByteArray("0"));
}

void CliScanningTest::oldestStuckLockComesFirst()
{
    CliFixture cli(cliPath());
    cli.ask({ "MSET", "lock:1", "1@worker-1", "lock:3", "1@worker-3" });
    setIdle(cli, "lock:2", "1@worker-2");
    const QJsonValue first = locksOf(cli.run(words("list --stuck --json"))).at(0);
    QCOMPARE(field(first, "key").toString(), QStringLiteral("lock:2"));
    QCOMPARE(field(first, "held_bound").toString(), QStringLiteral("at_least"));
    QVERIFY(field(first, "held_ms").toInteger() >= 82'800'000 && field(first, "idle_s").toInteger() >= 82'800);
}

void CliScanningTest::ageFilterReportsUnknownAges()
{
    CliFixture cli(cliPath());
    cli.ask({ "MSET", "lock:a", holderToken(), "lock:b", holderToken(), "lock:c", holderToken(), "other-lock",
        holderToken() });
    setIdle(cli, "lock:old", holderToken());
    const CliResult result = cli.run(words("list --json --filter") << QStringLiteral("held>10m key:lock:*"));
    QCOMPARE(locksOf(result).size(), 1);
    QVERIFY2(result.err.contains("3 more"), result.err.constData());
}

void CliScanningTest::showReportsTheAgeAndLeavesOtherKeysAlone()
{
    CliFixture cli(cliPath());
    const QByteArray multiKeyToken = "rQ7uY3Jt8m0fQ2xJ_v1bLg";
    setIdle(cli, "lock:shown", multiKeyToken, "600000");
    setIdle(cli, "lock:other", holderToken());
    setIdle(cli, "cache:page", "<p>", "3600000");
    const QJsonObject shown = cli.run(words("show lock:shown --json")).json();
    QCOMPARE(field(shown, "held_bound").toString(), QStringLiteral("at_least"));
    QVERIFY(field(shown, "held_ms").toInteger() >= 82'800'000);
    QVERIFY(cli.ask({ "OBJECT", "IDLETIME", "lock:other" }).toInt() >= 82'800);
    QVERIFY(cli.ask({ "OBJECT", "IDLETIME", "cache:page" }).toInt() >= 82'800);
    if (cli.ask({ "CLIENT", "NO-TOUCH", "OFF" }) != "OK")
        return;
    QCOMPARE(cli.run(words("list")).status, 0);
    QVERIFY(cli.ask({ "OBJECT", "IDLETIME", "lock:shown" }).toInt() >= 82'800);
}

void CliScanningTest::showIgnoresTheIdleTimeOfASharedInteger()
{
    CliFixture cli(cliPath());
    setIdle(cli, "counter", "1");
    cli.ask({ "SET", "lock:fresh", "1" });
    const QJsonObject shown = cli.run(words("show lock:fresh --json")).json();
    QCOMPARE(field(shown, "key").toString(), QStringLiteral("lock:fresh"));
    QVERIFY(field(shown, "held_ms").toInteger() < 3'600'000 && field(shown, "idle_s").toInteger() < 3600);
}

QTEST_GUILESS_MAIN(CliScanningTest)
#include "tst_cliscanning.moc"
