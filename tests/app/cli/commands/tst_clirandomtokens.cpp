// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testsupport.h"
#include "support/timetoken.h"
#include "support/tracefixture.h"

#include <QJsonArray>
#include <QUuid>

using namespace lockscope;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

constexpr const char* releaseScript = R"(
        local token = redis.call('get', KEYS[1])
        if not token or token ~= ARGV[1] then
            return 0
        end
        redis.call('del', KEYS[1])
        return 1
    )";

QByteArray randomUuidHex() { return QUuid::createUuid().toByteArray(QUuid::Id128); }

/// A server of its own, because its script cache and what Lockscope remembers of it are evidence.
struct RedisPyServer {
    RedisPyServer() { cli.setEnvironment(u"XDG_CONFIG_HOME"_s, cli.path(u"config"_s)); }

    CliResult run(const QString& words) { return cli.run(words.split(u' ')); }
    void cacheScript() { cli.ask({ "SCRIPT", "LOAD", releaseScript }); }
    /// Without a TTL, and untouched for nine hours.
    void abandon(const QByteArray& key, const QByteArray& token = randomUuidHex())
    {
        cli.ask({ "SET", key, token });
        cli.ask({ "EVAL",
            "return redis.call('RESTORE', KEYS[1], 0, redis.call('DUMP', KEYS[1]), 'REPLACE', 'IDLETIME', 32400)", "1",
            key });
    }
    /// `KEY=FAMILY` for each row, sorted.
    QString listed(const QString& options = {})
    {
        QStringList rows;
        for (const QJsonArray locks = run(u"list --json"_s + options).json()[u"locks"].toArray();
             const QJsonValue& lock : locks)
            rows += lock[u"key"].toString() + u'=' + lock[u"family"].toString();
        rows.sort();
        return rows.join(u' ');
    }
    qsizetype selectedCount(const QString& options)
    {
        return run(u"force-release --dry-run --json "_s + options).json()[u"targets"].toArray().size();
    }
    QByteArray diagnosis(const QString& subject = {})
    {
        return run(u"diagnose --no-trace --verbose --duration 2s"_s + subject).out;
    }
    CliResult traceWhile(const std::function<void()>& step)
    {
        const auto process = cli.startWithProgress(u"diagnose --yes --force --json --duration 12s"_s.split(u' '));
        return CliFixture::waitUntilWatching(*process) ? finishWhile(*process, step) : CliResult();
    }

    CliFixture cli { cliPath() };
};

} // namespace

/// Since 8.2, the token of redis-py looks like an ID or an API key.
class CliRandomTokensTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void librariesBuiltOnRedisPyKeepTheirNames();
    void anOrdinaryNameNeedsTheReleaseScript();
    void sixteenSimilarKeysAreData();
    void aKeyWithATtlIsOnlyPossible();
    void theListedKeyIsOnlyALead();
    void aReleaseNeedsPossible();
    void aTraceProvesTheLock_data();
    void aTraceProvesTheLock();
    void aWatchFindsALaterScript();
    void aKnownLockIsNoPermanentClaim();
    void theUuidOfHueyIsNotShared();
};

void CliRandomTokensTest::librariesBuiltOnRedisPyKeepTheirNames()
{
    RedisPyServer server;
    const QString named = u"_lockshop=dogpile qo_send=celery-once redbeat::lock=redbeat unacked_mutex=kombu"_s;
    for (const bool isCached : { false, true }) {
        if (isCached)
            server.cacheScript();

        for (const QByteArray& token : { timeToken(1s), randomUuidHex() }) {
            for (const char* key : { "_lockshop", "qo_send", "redbeat::lock", "unacked_mutex" })
                server.cli.ask({ "SET", key, token, "EX", "3600" });
            QCOMPARE(server.listed(), named);
        }
    }

    // The script still outranks a library that does not use it, and takes no key from a library with the same token.
    server.cli.ask({ "FLUSHALL" });
    server.cli.ask({ "SET", "rq:scheduler-lock:a", timeToken(1s), "EX", "60" });
    server.cli.ask({ "SET", "l:task", randomUuidHex(), "EX", "60" });
    server.cli.ask({ "SET", "qo_order", QUuid::createUuid().toByteArray(QUuid::WithoutBraces) });
    QCOMPARE(server.listed(), u"l:task=sentry rq:scheduler-lock:a=redis-py"_s);
}

void CliRandomTokensTest::anOrdinaryNameNeedsTheReleaseScript()
{
    RedisPyServer server;
    for (const char* key : { "nightly-report", "lock:orders", "session:7", "cache:catalog:version", "api_key:7" })
        server.cli.ask({ "SET", key, randomUuidHex() });
    server.cli.ask({ "SET", "checkout", "7f9c2ba4e88f827d616045507605853e" }); // no version 4 UUID
    QCOMPARE(server.listed(), u"lock:orders=plain"_s);

    server.cacheScript();
    QCOMPARE(server.listed(), u"lock:orders=redis-py nightly-report=redis-py"_s);
    QCOMPARE(server.listed(u" --family redis-py"_s), u"lock:orders=redis-py nightly-report=redis-py"_s);

    QCOMPARE(server.run(u"families --mark nightly-report none"_s).status, 0);
    QCOMPARE(server.listed(), u"lock:orders=redis-py"_s);
}

void CliRandomTokensTest::sixteenSimilarKeysAreData()
{
    RedisPyServer server;
    server.cacheScript();
    for (int i = 0; i < 15; ++i)
        server.cli.ask({ "SET", "shop:" + QByteArray::number(i), randomUuidHex() });
    QCOMPARE(server.listed().count(u"=redis-py"), 15);

    server.cli.ask({ "SET", "shop:15", randomUuidHex() });
    QCOMPARE(server.listed(), QString());

    // The crowd says nothing about a key that is a lock without the script.
    server.cli.ask({ "SET", "shop:16", randomUuidHex(), "EX", "60" });
    QCOMPARE(server.listed(), u"shop:16=plain"_s);
}

void CliRandomTokensTest::aKeyWithATtlIsOnlyPossible()
{
    RedisPyServer server;
    server.cacheScript();
    server.cli.ask({ "SET", "checkout", randomUuidHex(), "EX", "86400" });
    server.cli.ask({ "SET", "session:7", randomUuidHex(), "EX", "86400" });

    QCOMPARE(server.listed(), QString());
    QCOMPARE(server.listed(u" --possible"_s).section(u'=', 0, 0), u"checkout"_s);
    QCOMPARE(server.run(u"list --json"_s).json()[u"possible"].toInt(), 1);
}

void CliRandomTokensTest::theListedKeyIsOnlyALead()
{
    RedisPyServer server;
    server.cacheScript();
    for (const QString& command : { u"diagnose --no-trace --verbose --duration 2s"_s,
             u"diagnose nightly-report --no-trace --verbose --duration 2s"_s, u"show nightly-report"_s }) {
        server.abandon("nightly-report");
        const QByteArray report = server.run(command).out;
        QVERIFY2(report.contains("nightly-report"), report.constData());
        QVERIFY2(!report.contains("force-release") && !report.contains("bandoned"), report.constData());
    }

    QCOMPARE(server.run(u"families --mark nightly-report lock"_s).status, 0);
    server.abandon("nightly-report");
    const QByteArray marked = server.diagnosis();
    QVERIFY2(marked.contains("force-release nightly-report"), marked.constData());
}

void CliRandomTokensTest::aReleaseNeedsPossible()
{
    RedisPyServer server;
    server.cli.ask({ "SET", "job-a", randomUuidHex() });
    server.cli.ask({ "SET", "job-lock", randomUuidHex() });
    for (const bool isCached : { false, true }) {
        if (isCached)
            server.cacheScript();

        for (const QString& selection : { u"--match job-*"_s, u"--filter job"_s }) {
            QCOMPARE(server.selectedCount(selection), 1);
            QCOMPARE(server.selectedCount(selection + u" --possible"_s), 2);
        }
    }

    const CliResult released = server.run(u"force-release --filter job --possible --yes --reason test"_s);
    QVERIFY2(server.cli.ask({ "DBSIZE" }) == "0", released.err.constData());
}

void CliRandomTokensTest::aTraceProvesTheLock_data()
{
    QTest::addColumn<QString>("use");
    QTest::addColumn<bool>("isProof");
    QTest::newRow("reads") << u"read"_s << false;
    QTest::newRow("refused attempts") << u"refusal"_s << true;
    QTest::newRow("one release") << u"release"_s << true;
}

void CliRandomTokensTest::aTraceProvesTheLock()
{
    QFETCH(QString, use);
    QFETCH(bool, isProof);
    RedisPyServer server;
    server.cacheScript();
    const QByteArray token = randomUuidHex();
    // The release of an old hold would make the next old hold a usual one.
    if (use == u"release")
        server.cli.ask({ "SET", "checkout", token });
    else
        server.abandon("checkout", token);

    bool wasReleased = false;
    const CliResult traced = server.traceWhile([&] {
        // An earlier access would reset the idle time, which is the only evidence of the age.
        if (!server.cli.ask({ "CLIENT", "LIST" }).contains("cmd=monitor"))
            return;

        if (use == u"read") {
            server.cli.ask({ "GET", "checkout" });
        } else if (use == u"refusal") {
            server.cli.ask({ "SET", "checkout", randomUuidHex(), "NX" });
        } else if (!wasReleased) {
            const QByteArray next = randomUuidHex();
            server.cli.ask({ "EVAL", releaseScript, "1", "checkout", token });
            server.cli.ask({ "SET", "checkout", next, "NX" });
            server.cli.ask({ "EVAL", releaseScript, "1", "checkout", next });
            wasReleased = true;
        }
    });
    QVERIFY2(traced.json()[u"traced"].toBool(), traced.err.constData());

    if (use == u"release")
        server.abandon("checkout");
    const QByteArray report = use == u"release" ? server.diagnosis() : traced.out;
    QVERIFY2(report.contains("lockscope-cli force-release") == isProof, report.constData());
}

void CliRandomTokensTest::aWatchFindsALaterScript()
{
    RedisPyServer server;
    server.cli.ask({ "SET", "checkout", randomUuidHex() });
    const auto watch = server.cli.startWithProgress({ u"watch"_s, u"--json"_s });
    QVERIFY(CliFixture::waitUntilWatching(*watch));
    server.cacheScript();

    QByteArray events;
    const auto isListed = [&] {
        events += watch->readAllStandardOutput();
        return events.contains("redis-py");
    };
    QTRY_VERIFY_WITH_TIMEOUT(isListed(), 60'000);
    watch->terminate();
    QVERIFY(watch->waitForFinished());
}

void CliRandomTokensTest::aKnownLockIsNoPermanentClaim()
{
    RedisPyServer server;
    server.abandon("media:rescan", timeToken(9h));
    server.abandon("media:thumbnails", timeToken(9h));
    const QByteArray ofLibrary = server.diagnosis();
    QVERIFY2(ofLibrary.contains("force-release") && !ofLibrary.contains("permanent claim"), ofLibrary.constData());

    server.cli.ask({ "FLUSHALL" });
    server.abandon("name:7", "6f1d0b7c-52ae-4c39-8b41-d97e3a05c2f8");
    const QByteArray unknown = server.diagnosis(u" --match name:*"_s);
    QVERIFY2(!unknown.contains("force-release") && unknown.contains("permanent claim"), unknown.constData());

    QCOMPARE(server.run(u"families --mark name:7 lock"_s).status, 0);
    server.abandon("name:7", "6f1d0b7c-52ae-4c39-8b41-d97e3a05c2f8");
    const QByteArray marked = server.diagnosis();
    QVERIFY2(marked.contains("force-release name:7"), marked.constData());
    const QByteArray shown = server.run(u"show name:7"_s).out;
    QVERIFY2(!shown.contains("permanent claim"), shown.constData());
}

void CliRandomTokensTest::theUuidOfHueyIsNotShared()
{
    RedisPyServer server;
    const QByteArray pickled = "\x80\x05\x8c$" + QUuid::createUuid().toByteArray(QUuid::WithoutBraces) + "\x94.";
    for (const QByteArray& value : { pickled, QByteArray("1") }) {
        server.cli.ask({ "HSET", "huey.results.shop", "shop.lock.sync", value, "result", "1" });
        const QString release = u"force-release huey.results.shop --expect-token shop.lock.sync"_s;

        const CliResult preview = server.run(release + u" --dry-run"_s);
        QCOMPARE(QByteArray(preview.out + preview.err).contains("same token"), value == "1");
        QCOMPARE(server.run(release + u" --yes --reason test"_s).status, 0);
        QCOMPARE(server.cli.ask({ "HKEYS", "huey.results.shop" }), "result");
    }
}

QTEST_GUILESS_MAIN(CliRandomTokensTest)
#include "tst_clirandomtokens.moc"
