// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testsupport.h"
#include "support/timetoken.h"
#include "support/tracefixture.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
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
    /// IDs under names that differ in a word.
    void addTenants()
    {
        for (int i = 0; i < 60; ++i)
            abandon(QByteArray("tenant:vel") + char('a' + i / 26) + char('a' + i % 26));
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
    void aCachedScriptListsNoKey();
    void theLikeliestKeysAreNamed();
    void aCrowdIsOneLead();
    void olderIdsDoNotDisplaceALoneLead();
    void aLoneSecretIsNeitherPrintedNorReleased();
    void aPossibleLockIsOnlyALead();
    void aReleaseNeedsPossible();
    void aTraceProvesTheLock_data();
    void aTraceProvesTheLock();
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

void CliRandomTokensTest::aCachedScriptListsNoKey()
{
    RedisPyServer server;
    for (const char* key : { "nightly-report", "lock:orders", "session:7", "cache:catalog:version", "api_key:7" })
        server.cli.ask({ "SET", key, randomUuidHex() });
    server.cli.ask({ "SET", "checkout", "7f9c2ba4e88f827d616045507605853e" }); // no version 4 UUID
    QCOMPARE(server.listed(), u"lock:orders=plain"_s);

    server.cacheScript();
    QCOMPARE(server.listed(), u"lock:orders=redis-py"_s);
    QCOMPARE(server.listed(u" --possible --family redis-py"_s), u"lock:orders=redis-py nightly-report=redis-py"_s);

    QCOMPARE(server.run(u"families --mark nightly-report lock"_s).status, 0);
    QCOMPARE(server.listed(), u"lock:orders=redis-py nightly-report=redis-py"_s);
}

void CliRandomTokensTest::theLikeliestKeysAreNamed()
{
    RedisPyServer server;
    server.cacheScript();
    server.addTenants();
    const QByteArray token = randomUuidHex();
    server.abandon("nightly-report", token);
    for (int i = 0; i < 8; ++i)
        server.cli.ask({ "SET", "session:" + QByteArray::number(i), randomUuidHex() });

    const CliResult plain = server.run(u"list"_s);
    QCOMPARE(plain.err.count("possible lock: "), 5);
    const QByteArray first = plain.err.mid(plain.err.indexOf("possible lock: ")).split('\n').first();
    QVERIFY2(first.contains("nightly-report (no TTL, idle") && first.contains("9 h"), plain.err.constData());
    QVERIFY(!plain.out.contains("nightly-report") && !plain.err.contains(token));

    const QByteArray filtered = server.run(u"list --filter tenant:velbc"_s).err;
    QVERIFY2(filtered.count("possible lock: ") == 1 && filtered.contains("lock: tenant:velbc"), filtered.constData());
    for (const QString& options : { u"--columns key"_s, u"--quiet"_s, u"--json"_s }) {
        const CliResult result = server.run(u"list "_s + options);
        QVERIFY2(!QByteArray(result.out + result.err).contains("nightly-report"), qPrintable(options));
    }
}

void CliRandomTokensTest::aCrowdIsOneLead()
{
    RedisPyServer server;
    server.cacheScript();
    server.addTenants();
    server.abandon("nightly-report");
    server.abandon("session:7");

    for (int run = 0; run < 3; ++run) {
        const QByteArray report = server.run(u"diagnose --no-trace --duration 1s --json"_s).out;
        QStringList leads;
        for (const QJsonArray groups = QJsonDocument::fromJson(report)[u"groups"].toArray();
             const QJsonValue& group : groups) {
            if (group[u"result"] == u"unverified"_s)
                leads += group[u"pattern"].toString().section(u':', 0, 0);
        }
        QVERIFY2(leads == QStringList({ u"nightly-report"_s, u"tenant"_s }), report.constData());
    }
}

void CliRandomTokensTest::olderIdsDoNotDisplaceALoneLead()
{
    RedisPyServer server;
    for (char letter = 'a'; letter <= 'j'; ++letter)
        server.abandon(QByteArray("tenant:vel") + letter);
    server.cli.ask({ "SET", "weekly-report", randomUuidHex() });
    server.cli.ask(
        { "EVAL", "return redis.call('RESTORE', KEYS[1], 0, redis.call('DUMP', KEYS[1]), 'REPLACE', 'IDLETIME', 600)",
            "1", "weekly-report" });

    const QByteArray report = server.run(u"diagnose --no-trace --duration 1s"_s).out;
    QVERIFY2(report.contains("1. Unverified  weekly-report"), report.constData());
}

void CliRandomTokensTest::aLoneSecretIsNeitherPrintedNorReleased()
{
    RedisPyServer server;
    const QByteArray secret = randomUuidHex();
    for (const char* key : { "session:7", "master_key", "clientsecret" })
        server.cli.ask({ "SET", key, secret });

    for (const QString& command : { u"list --possible"_s, u"list --possible --json"_s,
             u"list --possible --columns key,token"_s, u"watch --possible --json --duration 2s"_s }) {
        const QByteArray text = server.run(command).out;
        QVERIFY2(text.contains("session:7") && text.contains("master_key") && text.contains("clientsecret"),
            text.constData());
        QVERIFY2(!text.contains(secret.first(8)), text.constData());
    }

    const QString snapshot = server.cli.path(u"snapshot.json"_s);
    server.run(u"watch --possible --json --duration 2s --snapshot-at-end "_s + snapshot);
    QFile saved(snapshot);
    QVERIFY(saved.open(QIODevice::ReadOnly));
    const QByteArray contents = saved.readAll();
    QVERIFY2(contents.contains("master_key") && !contents.contains(secret.first(8)), contents.constData());

    server.cli.ask({ "SET", "compute_online_users", secret });
    for (const QString& selection : { u"--filter session"_s, u"--filter online"_s, u"--match *online*"_s })
        QCOMPARE(server.selectedCount(selection + u" --possible"_s), 0);
    QCOMPARE(server.run(u"force-release session:7 --any-token --yes --reason test"_s).status, 0);
    QCOMPARE(server.cli.ask({ "EXISTS", "session:7" }), "0");
}

void CliRandomTokensTest::aPossibleLockIsOnlyALead()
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

    server.cli.ask({ "SET", "weekly/digest", randomUuidHex() });
    const QByteArray young = server.diagnosis();
    QVERIFY2(young.contains("not observed long enough for a verdict: weekly/digest (no TTL"), young.constData());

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
    QTest::newRow("single refusals") << u"refusal"_s << false;
    QTest::newRow("releases") << u"release"_s << true;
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

    int releases = 0;
    const CliResult traced = server.traceWhile([&] {
        // An earlier access would reset the idle time, which is the only evidence of the age.
        if (!server.cli.ask({ "CLIENT", "LIST" }).contains("cmd=monitor"))
            return;

        if (use == u"read") {
            server.cli.ask({ "GET", "checkout" });
        } else if (use == u"refusal") {
            server.cli.ask({ "SET", "checkout", randomUuidHex(), "NX" });
        } else if (releases < 5) {
            const QByteArray next = randomUuidHex();
            server.cli.ask({ "EVAL", releaseScript, "1", "checkout", token });
            server.cli.ask({ "SET", "checkout", next, "NX" });
            server.cli.ask({ "EVAL", releaseScript, "1", "checkout", next });
            ++releases;
        }
    });
    QVERIFY2(traced.json()[u"traced"].toBool(), traced.err.constData());

    if (use == u"release")
        server.abandon("checkout");
    const QByteArray report = use == u"release" ? server.diagnosis() : traced.out;
    QVERIFY2(report.contains("bandoned") == isProof, report.constData());
    QVERIFY2(isProof || !report.contains("lockscope-cli force-release"), report.constData());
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
    const QByteArray unknown = server.diagnosis(u" --match name:7"_s);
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
