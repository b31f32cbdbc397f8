// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/auditdatabase.h"
#include "families/ownlockplan.h"
#include "families/ownlocks.h"
#include "redis/commandgate.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testsupport.h"

#include <QDateTime>
#include <QFile>
#include <QRegularExpression>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr int formatPatienceMs = 30000;
constexpr const char* redissonHold = "HSET orders b983c153-7421-469a-addb-44fb92259a1b:31 1";
constexpr const char* ownFormatDeclarations = R"(
[family signaled]
key = bill:<n>
wake-list = signal:<n>
[family record]
key = import:<n>
type = hash
holder = field owner
count = field depth
token = uuid
channel = wake:<n>
wake-list = signal:<n>
[family reentrant]
key = entered:*
type = hash
count = value
[family resources]
key = resources
type = hash
[family members]
key = members:*
type = set
[family scored]
key = scored:*
type = zset
deadline = score-ms
[family queued]
key = queued:*
type = list
[family slots]
key = slots:*
type = zset
mode = semaphore
[family broad]
key = *:8:lock
[family timed]
key = timed:*
deadline = value-ms
)";

} // namespace

/// `acquire` writes the format of the key's library, warns or refuses, and `release` wakes that library's waiters.
class CliOwnFormatsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void theFamilyDecides_data();
    void theFamilyDecides();
    void releaseWakesWaiters_data();
    void releaseWakesWaiters();
    void aDeniedWakeUpStillReleases_data() { releaseWakesWaiters_data(); }
    void aDeniedWakeUpStillReleases();
    void aStringNeedsNoFurtherPermission();
    void storedDeadlinesAreRenewed();
    void applicationDataOutlivesTheLock();
    void aWriterWaitsForReaders();
    void theGateAllowsEveryFormat();
    void theLastReleaseIsEvidence_data();
    void theLastReleaseIsEvidence();
    void aLaterHoldOverridesTheLastRelease();
    void aLockedAuditLogDelaysNoAcquisition();
    void aMarkIsEvidence();
    void quietKeepsOnlyTheWarningsAboutTheLibrary();
    void aRefusalAdvisesOnlyWhatWorks();
    void anEmptyDatabaseOnlyWarnsAReader();

private:
    CliResult run(const QByteArray& line)
    {
        return m_cli->run(QString::fromUtf8(line).split(u' ', Qt::SkipEmptyParts));
    }
    QByteArray ask(const QByteArray& line) { return m_cli->ask(line.split(' ')); }
    static QByteArray tokenOf(const CliResult& result) { return result.json().value(u"token").toString().toUtf8(); }
    QByteArray acquire(const QByteArray& words) { return tokenOf(run("acquire --json --ttl 5m " + words)); }
    /// Creates a user, and returns the option that connects as that user.
    QByteArray userWith(const QByteArray& rules);

    std::unique_ptr<CliFixture> m_cli;
};

void CliOwnFormatsTest::initTestCase()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    QFile file(m_cli->path(QStringLiteral("families.conf")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(ownFormatDeclarations);
    m_cli->setEnvironment(QStringLiteral("LOCKSCOPE_FAMILIES_FILE"), file.fileName());
}

void CliOwnFormatsTest::init() { ask("FLUSHALL"); }

QByteArray CliOwnFormatsTest::userWith(const QByteArray& rules)
{
    ask("ACL SETUSER limited reset on >pw resetchannels " + rules);
    return " --uri " + m_cli->uri().toUtf8().replace("://", "://limited:pw@");
}

void CliOwnFormatsTest::theFamilyDecides_data()
{
    QTest::addColumn<QByteArray>("words");
    QTest::addColumn<QByteArray>("type"); // `none`: refused
    QTest::addColumn<QByteArray>("message");
    QTest::addColumn<QByteArrayList>("commands");
    const auto row
        = [](const char* name, const QByteArray& words, const QByteArray& type, const QByteArray& message = {},
              const QByteArrayList& commands = {}) { QTest::newRow(name) << words << type << message << commands; };

    row("ordinary", "lock:deploy", "string");
    row("ordinary hold", "lock:deploy", "string", "", { "SET lock:deploy 1" });
    row("ordinary with related keys", "shop:order:7:lock", "string", "",
        { "HSET shop:order:7 data 1", "SET shop:order:id 7", "HSET shop:order:meta version 1" });
    row("deadline", "RedisMutex:pay", "none", "deadline");
    row("deadline as plain", "RedisMutex:pay --family plain", "string");
    row("unknown deadline", "pay:lock", "string", "stores a time", { "SET pay:lock 1900000000.5" });
    row("Huey", "huey.results.app", "none", "WRONGTYPE");
    row("permits", "{pool}:timeout", "none", "WRONGTYPE");
    row("minority key", "rueidislock:2:a", "none", "rueidislock:0");
    row("Bull", "bull:mail:7:lock", "none", "Pause");
    row("Bull's queue", "app:mail:repeat:a:1:lock", "none", "Pause", { "SET app:mail:id 7", "LPUSH app:mail:wait 7" });
    row("Bull despite a broad declaration", "bull:mail:8:lock", "none", "Pause");
    const QByteArrayList mailQueue { "HSET shop:mail:meta opts.maxLenEvents 10000", "SET shop:mail:id 1",
        "LPUSH shop:mail:wait 1" };
    row("Bull's next job", "shop:mail:2:lock", "none", "Pause", mailQueue);
    row("Bull's named job", "shop:mail:weekly:lock", "none", "Pause",
        { "HSET shop:mail:weekly data {} opts {} timestamp 1" });
    row("mutex beside a Bull queue", "shop:mail:drain:lock", "string", "", mailQueue);
    row("numbered mutex beside a Bull queue", "shop:mail:drain:7:lock", "string", "", mailQueue);
    row("only Bull's token", "shop:mail:drain:lock", "string", "may belong",
        { "SET shop:mail:drain:lock b983c153-7421-469a-addb-44fb92259a1b:31 EX 600" });
    row("possibly Bull", "app_bull:mail:7:lock", "string", "may belong");
    row("JSON hold", "sync", "string", "structured data", { R"(SET sync {"owner":"web-1","version":7})" });
    row("long JSON hold", "sync", "string", "structured data",
        { R"(SET sync {"owner":")" + QByteArray(3000, 'x') + R"("})" });
    row("name in brackets", "sync", "string", "", { "SET sync [worker-1]" });
    row("serialized token", "sync", "string", "", { R"(SET sync "b983c153-7421-469a-addb-44fb92259a1b")" });
    row("Atlantis", "pr/ops/infra/network/default", "string", "as JSON");
    row("not Atlantis", "pr/4711/deploy", "string");
    row("Redash", "query_hash_job:1:9f86d081", "string", "job ID");
    row("RSSHub", "rsshub:path-requested:9f86d081", "string", "value is 1");
    row("Suo's hold", "render", "string", "Suo treats",
        { "SET render \x91\x92\xcb\x41" + QByteArray(7, '\xda') + '\xb8' + QByteArray(16, 'x').toBase64() });
    row("Solid without readers", "__RW__/pod/a.wlock", "string", "", { "SET __RW__/pod/a.count 0" });
    row("queued locks", "rql:lock:a", "hash");

    row("Redisson's counter", "orders", "hash", "", { "SET redisson_lock_token:{orders} 4" });
    row("Redisson's hold", "orders", "hash", "", { redissonHold });
    row("Redisson's reader", "orders", "hash", "", { redissonHold, "HSET orders mode read" });
    row("Redisson with a token", "orders --token mine", "none", "token of your choice", { redissonHold });
    row("Redisson as plain", "orders --family plain", "string", "WRONGTYPE", { redissonHold });
    row("Symfony's hold", "orders", "zset", "", { "ZADD orders 4102444800000 " + QByteArray(32, 'x').toBase64() });
    row("unknown hash", "orders", "none", "WRONGTYPE", { "HSET orders a b" });
    row("two strings", "lock:owner:a --fence", "string", "", { "SET lock:owner:a web-1:4711" });

    row("declared string", "bill:7 --token mine --fence", "string");
    row("declared field", "import:7", "hash");
    row("declared field as plain", "import:7 --family plain", "string");
    row("declared fields", "entered:7", "hash");
    row("declared fields as Redisson", "entered:7 --family redisson", "hash");
    row("declared resources", "resources", "hash", "separate lock");
    row("declared set", "members:7", "set");
    row("declared sorted set", "scored:7", "zset");
    row("declared list", "queued:7", "list");
    row("declared semaphore", "slots:7", "none", "several holders");
    row("declared deadline", "timed:7", "none", "deadline");
}

void CliOwnFormatsTest::theFamilyDecides()
{
    QFETCH(QByteArray, words);
    QFETCH(QByteArray, type);
    QFETCH(QByteArray, message);
    QFETCH(QByteArrayList, commands);
    const QByteArray key = words.left(QByteArray(words + ' ').indexOf(' '));
    for (const QByteArray& command : std::as_const(commands))
        ask(command);
    const bool isHeld = ask("EXISTS " + key) == "1";
    ask("CONFIG RESETSTAT");

    const auto process
        = m_cli->start(QString::fromUtf8(QByteArray("acquire --json --ttl 5m --wait 1m " + words)).split(u' '));
    if (isHeld) {
        static const QRegularExpression repeated(
            QStringLiteral(R"(cmdstat_((set|evalsha):calls=([2-9]|\d\d)|pttl:calls=([4-9]|\d\d)))"));
        QTRY_VERIFY_WITH_TIMEOUT(process->state() == QProcess::NotRunning
                || QString::fromLatin1(ask("INFO commandstats")).contains(repeated),
            formatPatienceMs);
        ask("DEL " + key);
    }
    const CliResult result = CliFixture::finish(*process);
    QVERIFY2(message.isEmpty() ? result.err.isEmpty() : result.err.contains(message), result.err.constData());
    QCOMPARE(ask("TYPE " + key), type);
    QCOMPARE(result.status == 0, type != "none");
    QVERIFY(!ask("INFO commandstats").contains("cmdstat_scan"));
    if (result.status != 0)
        return;

    const QByteArray token = tokenOf(result);
    QVERIFY(ask("TTL " + key).toInt() > 0);
    QCOMPARE(tokenOf(run("show --json " + key)), token);
    QCOMPARE(run("acquire --conflict-exit 75 " + words).status, 75);
    QCOMPARE(run("release " + key + " --token " + token + '0').status, 1);
    QCOMPARE(run("extend " + key + " --ttl 1h --token " + token).status, 0);
    QVERIFY(ask("TTL " + key).toInt() > 3000);
    QCOMPARE(run("release " + key + " --token " + token).status, 0);
    QCOMPARE(ask("EXISTS " + key), QByteArray("0"));
}

void CliOwnFormatsTest::releaseWakesWaiters_data()
{
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<QByteArray>("options");
    QTest::addColumn<QByteArray>("waiting");
    const auto row = [](const char* name, const QByteArray& key, const QByteArray& options, const QByteArray& waiting) {
        QTest::newRow(name) << key << options << waiting;
    };
    row("python-redis-lock", "lock:a", "", "BLPOP lock-signal:a 0");
    row("walrus", "lock:a", "", "BLPOP lock.event:a 0");
    row("ioredfour", "lock:mail:a", "", "SUBSCRIBE lock:mail-release");
    row("Spring 6", "shop:a", " --family spring-integration", "SUBSCRIBE shop-channel");
    row("numeric token", "lock:a", " --token 4711", "BLPOP lock-signal:a 0");
    row("declared string", "bill:7", "", "BLPOP signal:7 0");
    row("declared hash", "import:7", "", "SUBSCRIBE wake:7");
    row("Redisson", "a", " --family redisson", "SUBSCRIBE redisson_lock__channel:{a}");
    row("Redisson's writer", "a", " --family redisson-rwlock", "SUBSCRIBE redisson_rwlock:{a}");
}

void CliOwnFormatsTest::releaseWakesWaiters()
{
    QFETCH(QByteArray, key);
    QFETCH(QByteArray, options);
    QFETCH(QByteArray, waiting);
    for (const bool isSameProcess : { true, false }) {
        BlockingClient waiter(m_cli->server().socketPath());
        waiter.queue(waiting.split(' '));
        waiter.flush();
        if (waiting.startsWith("SUBSCRIBE"))
            waiter.read();
        else
            QTRY_VERIFY_WITH_TIMEOUT(ask("INFO clients").contains("blocked_clients:1"), formatPatienceMs);

        const CliResult released = isSameProcess ? run("acquire " + key + options + " -- true")
                                                 : run("release " + key + " --token " + acquire(key + options));
        QVERIFY2(released.status == 0, released.err.constData());
        QVERIFY(!waiter.read().items.isEmpty());
    }
}

void CliOwnFormatsTest::aDeniedWakeUpStillReleases()
{
    QFETCH(QByteArray, key);
    QFETCH(QByteArray, options);
    const QByteArray user = userWith("+@all -info -lpush -publish -hkeys -time ~" + key);
    QCOMPARE(run("acquire " + key + options + user + " -- true").err, QByteArray());
    QCOMPARE(ask("DBSIZE"), QByteArray("0"));
    QCOMPARE(run("release " + key + user + " --token " + acquire(key + options + user)).status, 0);
    QCOMPARE(ask("DBSIZE"), QByteArray("0"));
}

void CliOwnFormatsTest::aStringNeedsNoFurtherPermission()
{
    const QByteArray user = userWith("~* +ping +set +get +del +pexpire +eval");
    for (const char* key : { "lock:a", "bill:7", "shop:order:7:lock" }) {
        const CliResult result = run("acquire --wait 1m " + QByteArray(key) + user + " -- true");
        QVERIFY2(result.status == 0 && result.err.isEmpty(), result.err.constData());
        QCOMPARE(ask("DBSIZE"), QByteArray("0"));
    }
}

void CliOwnFormatsTest::storedDeadlinesAreRenewed()
{
    const qint64 later = QDateTime::currentSecsSinceEpoch() + 3000;
    const QByteArray member = acquire("scored:7");
    QCOMPARE(run("extend scored:7 --ttl 1h --token " + member).status, 0);
    QVERIFY(ask("ZSCORE scored:7 " + member).toLongLong() > later * 1000);

    const QByteArray token = acquire("lock:owner:a --family mlanett-redis-lock");
    QCOMPARE(run("extend lock:owner:a --ttl 1h --token " + token).status, 0);
    QVERIFY(ask("GET lock:expire:a").toLongLong() > later);
    QCOMPARE(run("release lock:owner:a --token " + token).status, 0);
    QCOMPARE(ask("EXISTS lock:expire:a"), QByteArray("0"));
}

void CliOwnFormatsTest::applicationDataOutlivesTheLock()
{
    const QByteArray token = acquire("import:7");
    ask("HSET import:7 rows 12");
    QCOMPARE(run("release import:7 --token " + token).status, 0);
    QCOMPARE(run("acquire import:7").status, 1);
    QCOMPARE(ask("HGETALL import:7"), QByteArray("rows 12"));
    QCOMPARE(ask("TTL import:7"), QByteArray("-1"));
}

void CliOwnFormatsTest::aWriterWaitsForReaders()
{
    ask("SADD report.readers reader");
    QCOMPARE(run("acquire report.writer --conflict-exit 75").status, 75);
    ask("DEL report.readers");
    QCOMPARE(run("acquire report.writer").status, 0);

    ask("SET __RW__/pod/notes.count 2");
    QCOMPARE(run("acquire __RW__/pod/notes.wlock --conflict-exit 75").status, 75);
}

void CliOwnFormatsTest::theLastReleaseIsEvidence_data()
{
    QTest::addColumn<QByteArray>("hold"); // a command without its key
    QTest::addColumn<QByteArray>("options");
    QTest::addColumn<QByteArray>("type");
    QTest::addColumn<QByteArray>("warning");
    const auto row = [](const char* key, const QByteArray& hold, const QByteArray& options, const QByteArray& type,
                         const QByteArray& warning = {}) { QTest::newRow(key) << hold << options << type << warning; };

    const QByteArray redisson = "HSET b983c153-7421-469a-addb-44fb92259a1b:31 1";
    row("lock:plain", "SET b983c153-7421-469a-addb-44fb92259a1b", "", "string");
    row("shop:order:9:lock", "SET b983c153-7421-469a-addb-44fb92259a1b EX 600", "", "string");
    row("redisson", redisson, "", "hash");
    row("redisson:fenced", redisson, " --fence", "string", "WRONGTYPE");
    row("redisson:elsewhere", redisson, " --db 3", "string");
    row("lock:record", R"(SET {"owner":"web-1"})", "", "string", "structured data");
    row("lock:compressed", R"(SET {"owner":")" + QByteArray(200, 'x') + R"("})", "", "string", "structured data");
    row("lock:deadline", "SET 1900000000", "", "string", "stores a time");
}

void CliOwnFormatsTest::theLastReleaseIsEvidence()
{
    QFETCH(QByteArray, hold);
    QFETCH(QByteArray, options);
    QFETCH(QByteArray, type);
    QFETCH(QByteArray, warning);
    const QByteArray key = QTest::currentDataTag();
    ask(hold.insert(hold.indexOf(' '), ' ' + key));
    QCOMPARE(run("force-release " + key + " --any-token --reason stuck --yes").status, 0);

    QCOMPARE(run("acquire --quiet " + key + options + " -- true").err, QByteArray());
    const CliResult result = run("acquire " + key + options);
    QCOMPARE(result.status, 0);
    QVERIFY2(warning.isEmpty() ? result.err.isEmpty() : result.err.contains(warning), result.err.constData());
    QCOMPARE(ask("TYPE " + key), options.contains("--db") ? QByteArray("none") : type);
}

void CliOwnFormatsTest::aLaterHoldOverridesTheLastRelease()
{
    CliFixture cli(cliPath());
    const auto runOn = [&cli](const char* line) { return cli.run(QString::fromLatin1(line).split(u' ')).status; };
    const auto recorder = cli.startWithProgress({ QStringLiteral("record") });
    for (const char* key : { "lock:moved", "lock:kept" })
        cli.ask({ "HSET", key, "b983c153-7421-469a-addb-44fb92259a1b:31", "1" });
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));
    QCOMPARE(runOn("force-release lock:moved lock:kept --any-token --reason stuck --yes"), 0);

    cli.ask({ "SET", "lock:moved", "web-1:4711", "EX", "600" });
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));
    cli.ask({ "DEL", "lock:moved" });
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));
    recorder->terminate();
    QVERIFY(recorder->waitForFinished());

    QCOMPARE(runOn("acquire lock:moved"), 0);
    QCOMPARE(runOn("acquire lock:kept"), 0);
    QCOMPARE(cli.ask({ "TYPE", "lock:moved" }), QByteArray("string"));
    QCOMPARE(cli.ask({ "TYPE", "lock:kept" }), QByteArray("hash"));
}

/// A read that waited for the lock would time out, and find no former hold.
void CliOwnFormatsTest::aLockedAuditLogDelaysNoAcquisition()
{
    ask("HSET guarded b983c153-7421-469a-addb-44fb92259a1b:31 1");
    QCOMPARE(run("force-release guarded --any-token --reason stuck --yes").status, 0);

    AuditDatabase other;
    VERIFY_RESULT(other.open(m_cli->auditFile(), AuditDatabase::Mode::Append));
    QVERIFY(QSqlQuery(other.handle()).exec(QStringLiteral("BEGIN EXCLUSIVE")));

    QCOMPARE(run("acquire guarded").status, 0);
    QCOMPARE(ask("TYPE guarded"), QByteArray("hash"));
    QCOMPARE(run("acquire audited --reason deploy").status, 3);
    QCOMPARE(ask("TYPE audited"), QByteArray("none"));
}

void CliOwnFormatsTest::quietKeepsOnlyTheWarningsAboutTheLibrary()
{
    QCOMPARE(run("families --mark quiet:7 lock").status, 0);
    QCOMPARE(run("families --mark quiet:8 none").status, 0);
    for (const QByteArray& key : QByteArrayList { "quiet:7", "quiet:8", "pr/acme/shop/dir/default" }) {
        QVERIFY2(run("acquire " + key + " -- true").err.contains("warning"), key.constData());
        QCOMPARE(run("acquire --quiet " + key + " -- true").err, QByteArray());
    }
    QVERIFY(run("acquire --quiet resources -- true").err.contains("separate lock"));
}

void CliOwnFormatsTest::aMarkIsEvidence()
{
    const auto warningFor = [this](const QByteArray& words) {
        const CliResult result = run("acquire " + words + " -- true");
        return result.status == 0 ? result.err : QByteArray("refused");
    };
    QCOMPARE(run("families --mark tenant:7 lock").status, 0);
    QVERIFY(warningFor("tenant:7").contains("its type is unknown"));
    QCOMPARE(warningFor("tenant:7 --family plain"), QByteArray());

    ask("SET tenant:7 worker-3:4242");
    QCOMPARE(run("force-release tenant:7 --any-token --reason stuck --yes").status, 0);
    QCOMPARE(warningFor("tenant:7"), QByteArray());

    ask("SADD tenant:7 msg_k3x9q0");
    QCOMPARE(run("force-release tenant:7 --expect-token msg_k3x9q0 --reason leaked --yes").status, 0);
    QVERIFY(warningFor("tenant:7").contains("stored this lock as a set"));

    QCOMPARE(run("families --mark tenant:8 none").status, 0);
    QVERIFY(warningFor("tenant:8").contains("not a lock"));
}

void CliOwnFormatsTest::aRefusalAdvisesOnlyWhatWorks()
{
    const QByteArray holder = "b983c153-7421-469a-addb-44fb92259a1b";
    ask("HSET locks invoice-17 " + holder);
    ask("SADD seats:7 " + holder);
    QCOMPARE(run("families --mark seats:7 lock").status, 0);
    ask("HSET uniquejobs:9f86d081884c7d659a2feaa0c55ad015:LOCKED 3f2b8c1e7a4d4e6f9b0a1c2d 1800000000.5");

    for (const QByteArray& key : std::initializer_list<QByteArray> {
             "locks", "seats:7", "uniquejobs:9f86d081884c7d659a2feaa0c55ad015:LOCKED" }) {
        ask("EXPIRE " + key + " 600");
        QVERIFY(!run("acquire " + key).err.contains("--wait"));
        const CliResult refused = run("acquire " + key + " --wait 1s");
        QVERIFY2(refused.status == 2, refused.err.constData());
        const QByteArray token = tokenOf(run("show --json " + key));
        const CliResult taken
            = run("force-release " + key + " --act take-over --ttl 1m --reason repair --yes --expect-token " + token);
        QCOMPARE(refused.err.contains("take the lock over"), taken.status == 0);
    }

    ask("SET lock:a " + holder);
    QVERIFY(run("acquire lock:a").err.contains("--wait"));

    OwnLockEvidence evidence;
    evidence.served.set(size_t(FamilyRegistry::builtIn().byName("redisson")));
    const auto plan
        = planOwnLock(FamilyRegistry::builtIn(), { .key = "a", .needsString = true, .canChoose = true }, evidence);
    QVERIFY(!plan && plan.error().detail.contains(u"plain") && !plan.error().detail.contains(u"redisson"));
}

void CliOwnFormatsTest::anEmptyDatabaseOnlyWarnsAReader()
{
    const QByteArray uri = " --uri " + m_cli->uri().toUtf8() + "?db=3";
    QVERIFY(!acquire("lock:migration" + uri).isEmpty());
    for (const QByteArray& command :
        std::initializer_list<QByteArray> { "list --db=", "list --database=\t", "show lock:migration --db=" }) {
        const CliResult result = run(command + uri);
        QVERIFY2(result.status == 0 && result.out.contains("lock:migration"), result.err.constData());
        QVERIFY2(result.err.contains("--db is empty"), result.err.constData());
    }
}

void CliOwnFormatsTest::theGateAllowsEveryFormat()
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    const QByteArray key = "lock:owner:a";
    for (const QByteArrayList formats = ownLockFamilies(); const QByteArray& format : formats) {
        init();
        const QByteArray token = acquire(key + " --family " + format);
        QVERIFY(!token.isEmpty());
        CommandGate gate(false, Environment::Production);
        gate.keepLease(ownLease(key, token, SystemClock::instance().now() + 5min));

        const auto allows = [&gate](const OwnLockCall& call) {
            return gate
                .check(Command(QByteArrayList { "EVALSHA", call.script.sha1(), "1" } + call.keys + call.arguments))
                .has_value();
        };
        QVERIFY(allows(ownExtendCall(registry, key, token, 30s)));
        QVERIFY(allows(ownReleaseCall(registry, key, token)));
        QVERIFY(!allows(ownReleaseCall(registry, "lock:owner:b", token)));
    }
}

QTEST_GUILESS_MAIN(CliOwnFormatsTest)
#include "tst_cliownformats.moc"
