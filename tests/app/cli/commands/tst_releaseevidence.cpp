// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/serverfacts.h"
#include "support/briefholder.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/clusterfixture.h"
#include "support/commandcalls.h"
#include "support/commandproxy.h"
#include "support/pseudoterminal.h"
#include "support/tcpproxy.h"
#include "support/testfiles.h"

#include <QDir>
#include <QJsonArray>
#include <QTest>

#include <algorithm>

namespace lockscope {

/// What a release says about next holders, missing keys and counters agrees with what happened on the server.
class ReleaseEvidenceTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void briefHolderIsNoticed_data();
    void briefHolderIsNoticed();
    void batchTellsItsLocksApart_data();
    void batchTellsItsLocksApart();
    void forbiddenCommandsProveNothing();
    void proxyThatClosesAtWatchStillReleases();
    void otherWritesAreNoNextHolder();
    void readerThatJoinsDuringThePreviewIsNoNextHolder();
    void redlockNeedsAQuorum();
    void clusterIsCoveredOnEveryMaster();
    void undoCreatesNoQuorum();
    void partlyReadWaitersAreUnknown();
    void waitSearchesOnlyBrieflyInAScript();
    void missingKeyPointsToSimilarKeys();
    void previewNamesCounters_data();
    void previewNamesCounters();
    void countersTakeOneBoundedSearch();
    void counterIsNoLock();
    void unfinishedSearchForOtherKeysIsAdmitted();
    void terminalShowsTheSame();

private:
    CliResult run(const QByteArray& line) { return m_cli->run(QString::fromUtf8(line).split(u' ')); }
    QByteArray release(const QByteArray& options) { return run("force-release --yes --reason test " + options).out; }
    void hold(const QByteArray& key) { m_cli->ask({ "SET", key, token, "EX", "600" }); }
    void deny(const QByteArray& rules)
    {
        m_cli->ask(QByteArrayList { "ACL", "SETUSER", "default" } + rules.split(' '));
    }
    QString socket() { return m_cli->server().socketPath(); }

    static constexpr const char* token = "7d1f03b9c2e84a65f0d3";
    static constexpr const char* acquired = "A client acquired the lock";
    static constexpr const char* nobody = "No client acquired the lock";
    static constexpr const char* noneSeen = "none seen";
    std::unique_ptr<CliFixture> m_cli;
};

void ReleaseEvidenceTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    const QString config = m_cli->path(QStringLiteral("config"));
    m_cli->setEnvironment(QStringLiteral("XDG_CONFIG_HOME"), config);
    QVERIFY(QDir().mkpath(config + u"/lockscope"));
    QVERIFY(writeFile(config + u"/lockscope/lockscope.ini", "[safety]\nmaximum-locks-per-act=200\n"));
}

void ReleaseEvidenceTest::briefHolderIsNoticed_data()
{
    QTest::addColumn<QByteArray>("rules");
    QTest::addColumn<QByteArray>("value");
    QTest::addColumn<int>("delayMs");
    const QByteArray own(token);
    QTest::newRow("script") << QByteArray("+@all") << own << 0;
    QTest::newRow("slow link") << QByteArray("+@all") << own << 30;
    QTest::newRow("guarded flag") << QByteArray("+@all") << QByteArray("1") << 0;
    QTest::newRow("no scripts") << QByteArray("-@scripting") << own << 0;
    QTest::newRow("managed") << QByteArray("-client -config -monitor -acl") << own << 0;
}

void ReleaseEvidenceTest::briefHolderIsNoticed()
{
    QFETCH(QByteArray, rules);
    QFETCH(QByteArray, value);
    QFETCH(int, delayMs);
    m_cli->ask({ "MSET", "lock:wanted", value, "lock:idle", value });
    m_cli->ask(QByteArray("ACL SETUSER ops on >secret ~* &* +@all " + rules).split(' '));
    TcpProxy proxy(socket());
    proxy.setDelay(Milliseconds(delayMs));
    m_cli->setEnvironment(QStringLiteral("LOCKSCOPE_URI"), u"redis://ops:secret@" + proxy.spec().endpoint().text());
    const BriefHolder waiter(socket(), { "lock:wanted" });

    const QByteArray idle = release("lock:idle --watch-after 100ms --expect-token " + value);
    QVERIFY2(idle.contains(nobody), idle.constData());
    const QByteArray wanted = release("lock:wanted --watch-after 20s --expect-token " + value);
    QVERIFY2(wanted.contains(acquired), wanted.constData());

    const QByteArray audit = run("audit").out;
    QVERIFY2(audit.count("unidentified client") == 1 && audit.count(noneSeen) == 1, audit.constData());
    QVERIFY(run("show lock:wanted --note").out.contains("An unidentified client acquired"));
}

void ReleaseEvidenceTest::batchTellsItsLocksApart_data()
{
    QTest::addColumn<QByteArray>("rules");
    QTest::addColumn<int>("delayMs");
    QTest::addColumn<int>("count");
    QTest::newRow("slow link") << QByteArray("+@all") << 30 << 200;
    QTest::newRow("no WATCH") << QByteArray("-watch") << 0 << 200;
    QTest::newRow("no scripts") << QByteArray("-@scripting") << 0 << 12;
}

void ReleaseEvidenceTest::batchTellsItsLocksApart()
{
    QFETCH(QByteArray, rules);
    QFETCH(int, delayMs);
    QFETCH(int, count);
    QByteArrayList wanted;
    for (int i = 0; i < count / 2; ++i) {
        wanted += "lock:wanted:" + QByteArray::number(i);
        hold(wanted.constLast());
        hold("lock:idle:" + QByteArray::number(i));
    }
    m_cli->ask(QByteArray("ACL SETUSER ops on >secret ~* &* +@all " + rules).split(' '));
    TcpProxy proxy(socket());
    proxy.setDelay(Milliseconds(delayMs));
    m_cli->setEnvironment(QStringLiteral("LOCKSCOPE_URI"), u"redis://ops:secret@" + proxy.spec().endpoint().text());
    const BriefHolder waiter(socket(), wanted);

    const QByteArrayList lines = release("--match lock:* --watch-after 3s").trimmed().split('\n');
    // The results come first. The locks that nobody has acquired share their lines.
    const QByteArrayList nextHolders = lines.mid(count);
    const auto namesNextHolder = [](const QByteArray& line) { return line.contains(acquired); };
    QCOMPARE(std::ranges::count_if(nextHolders, namesNextHolder), wanted.size());
    for (const QByteArray& line : nextHolders)
        QVERIFY2(line.contains(acquired) == line.startsWith("lock:wanted:"), line.constData());
    QVERIFY(infoNumber(m_cli->ask({ "INFO", "stats" }), "total_connections_received") < 20);
}

void ReleaseEvidenceTest::forbiddenCommandsProveNothing()
{
    const BriefHolder waiter(socket(), { "lock:a" });
    for (const QByteArray& command : std::initializer_list<QByteArray> { "watch", "multi", "exec" }) {
        deny("+@all -client -" + command);
        hold("lock:a");
        const QByteArray text = release("lock:a --any-token --watch-after 100ms");
        QVERIFY2(text.contains("released") && text.contains(noneSeen), text.constData());
    }

    hold("lock:a");
    QVERIFY(release("lock:a --any-token --watch-after 100ms --json").contains(R"("kind":"nobody")"));
}

void ReleaseEvidenceTest::proxyThatClosesAtWatchStillReleases()
{
    hold("lock:a");
    CommandProxy proxy({ socket() });
    proxy.closeAt("WATCH");
    const QByteArray text = release("lock:a --any-token --uri " + proxy.uri().toUtf8());
    QVERIFY2(text.contains("lock:a: released") && text.contains(noneSeen), text.constData());
    QCOMPARE(proxy.seen("WATCH"), 1);
}

void ReleaseEvidenceTest::otherWritesAreNoNextHolder()
{
    const QByteArray reader = "0b6f5c1e-8d47-4a39-b2c5-71e9d3a4f608:";
    m_cli->ask({ "HSET", "lock:shared", "mode", "read", QByteArray(reader + "1"), "1", QByteArray(reader + "2"), "1" });
    m_cli->ask({ "SET", QByteArray("{lock:shared}:" + reader + "2:rwlock_timeout:1"), "1", "EX", "600" });
    QTimer renewals;
    connect(&renewals, &QTimer::timeout, this, [this] {
        for (const char* key : { "lock:shared", "lock:a", "lock:b" })
            m_cli->ask({ "EXPIRE", key, "600" });
    });
    renewals.start(1);
    const QByteArray shared = release("lock:shared --expect-token " + reader + "1");
    QVERIFY2(shared.contains(noneSeen), shared.constData());

    const auto isLeftFree = [this] {
        hold("lock:a");
        hold("lock:b");
        return release("lock:a lock:b --any-token --json").count(R"("kind":"nobody")") == 2;
    };
    QVERIFY(isLeftFree());

    hold("other:data");
    m_cli->ask({ "MOVE", "other:data", "1" });
    const BriefHolder otherDatabase(socket(), { "lock:a", "lock:b" }, 1);
    QVERIFY(isLeftFree());
}

void ReleaseEvidenceTest::readerThatJoinsDuringThePreviewIsNoNextHolder()
{
    const QByteArray client = "0b6f5c1e-8d47-4a39-b2c5-71e9d3a4f608:";
    const auto join = [this](const QByteArray& reader) {
        m_cli->ask({ "HSET", "lock:shared", "mode", "read", reader, "1" });
        m_cli->ask({ "SET", QByteArray("{lock:shared}:" + reader + ":rwlock_timeout:1"), "1", "EX", "600" });
    };
    const QByteArray first = client + "1";
    join(first);
    PseudoTerminal terminal(160, 40);
    const QString line
        = QString::fromUtf8(QByteArray("force-release lock:shared --reason test --expect-token " + first));
    const auto process = terminal.start(cliPath(), line.split(u' '), m_cli->environment());
    QVERIFY2(terminal.waitFor(". Type yes"), terminal.output().constData());

    join(client + "2");
    terminal.type("yes\n");
    QVERIFY2(terminal.waitFor(noneSeen), terminal.output().constData());
    QCOMPARE(CliFixture::finish(*process).status, 0);
}

void ReleaseEvidenceTest::redlockNeedsAQuorum()
{
    GroupFixture masters(3);
    QByteArray options = " --any-token";
    for (int i = 0; i < 3; ++i)
        options += " --uri unix://" + masters.server(i).socketPath().toUtf8();
    masters.runAll({ "MSET", "lock:wanted", token, "lock:refused", token });
    const BriefHolder second(masters.server(1).socketPath(), { "lock:wanted" });
    const BriefHolder third(masters.server(2).socketPath(), { "lock:wanted", "lock:refused" });

    const QByteArray wanted = release("lock:wanted --watch-after 20s" + options);
    QVERIFY2(wanted.contains(acquired), wanted.constData());
    const QByteArray refused = release("lock:refused" + options);
    QVERIFY2(refused.contains(nobody), refused.constData());
}

void ReleaseEvidenceTest::clusterIsCoveredOnEveryMaster()
{
    ClusterFixture cluster(3, false);
    QVERIFY(cluster.waitUntilOk());
    m_cli->setEnvironment(QStringLiteral("LOCKSCOPE_URI"), cluster.spec().redactedUri());
    std::vector<std::unique_ptr<BriefHolder>> waiters;
    for (int i = 0; i < 30; ++i) {
        const QByteArray key = "lock:shelf:" + QByteArray::number(i);
        const int owner = cluster.ownerOf(key);
        cluster.set(owner, key, token);
        waiters.push_back(
            std::make_unique<BriefHolder>(cluster.servers().server(owner).socketPath(), QByteArrayList { key }));
        const QByteArray counter = "readers:shelf:" + QByteArray::number(i);
        cluster.set(cluster.ownerOf(counter), counter, "2");
    }

    QCOMPARE(run("force-release --match lock:* --dry-run --json").out.count("readers:shelf:"), 30);
    QCOMPARE(release("--match lock:* --watch-after 20s").count(acquired), 30);
}

void ReleaseEvidenceTest::undoCreatesNoQuorum()
{
    GroupFixture masters(3);
    QByteArray uris;
    for (int i = 0; i < 3; ++i)
        uris += " --uri unix://" + masters.server(i).socketPath().toUtf8();
    masters.run(1, { "SET", "lock:a", token });
    QVERIFY(release("lock:a --any-token --watch-after 1ms" + uris).contains("restore 1"));

    QVERIFY(run("restore 1 --yes --on-other-server").err.contains("had no quorum"));
    QCOMPARE(run("restore 1 --yes" + uris).out, "lock:a: restored; no TTL\n");
    for (int i = 0; i < 3; ++i)
        QCOMPARE(masters.run(i, { "EXISTS", "lock:a" }).number, i == 1 ? 1 : 0);
}

void ReleaseEvidenceTest::partlyReadWaitersAreUnknown()
{
    m_cli->ask({ "HSET", "lock:a", "0b6f5c1e-8d47-4a39-b2c5-71e9d3a4f608:1", "1" });
    const QByteArray preview = "force-release lock:a --any-token --dry-run";
    QVERIFY(run(preview).out.contains("Waiters      none seen"));

    deny("-pubsub");
    QVERIFY(run(preview).out.contains("Waiters      unknown"));
    QVERIFY(run("show lock:a --json").out.contains(R"("waiters":null)"));
}

void ReleaseEvidenceTest::waitSearchesOnlyBrieflyInAScript()
{
    hold("shop:lock:payout");
    PseudoTerminal terminal(160, 40);
    const auto process
        = terminal.start(cliPath(), QStringLiteral("wait lock:payout").split(u' '), m_cli->environment());
    QVERIFY2(terminal.waitFor("shop:lock:payout"), terminal.output().constData());
    QCOMPARE(CliFixture::finish(*process).status, 0);

    TcpProxy proxy(socket());
    proxy.setDelay(Milliseconds(60));
    const CliResult scripted = run("wait lock:payout --uri " + proxy.spec().redactedUri().toUtf8());
    QCOMPARE(scripted.status, 0);
    QVERIFY2(!scripted.err.contains("shop:lock:payout"), scripted.err.constData());
}

void ReleaseEvidenceTest::missingKeyPointsToSimilarKeys()
{
    hold("shop:lock:payout");
    hold("shop:lock:refund");
    for (const QByteArray& command : std::initializer_list<QByteArray> { "show", "ask", "release --token t",
             "extend --token t --ttl 5s", "force-release --any-token --dry-run",
             "force-release --any-token --yes --reason test", "trace --yes --duration 1s" }) {
        const QByteArray hint = run(command + " lock:payout").err;
        QVERIFY2(hint.contains("shop:lock:payout") && !hint.contains("refund"), QByteArray(command + hint).constData());
    }
    QCOMPARE(m_cli->ask({ "DBSIZE" }), "2");

    hold("lock:payout");
    QVERIFY(!run("release lock:payout --token t").err.contains("similar"));
}

void ReleaseEvidenceTest::previewNamesCounters_data()
{
    QTest::addColumn<QByteArray>("lock");
    QTest::addColumn<QByteArray>("counter");
    QTest::addColumn<QByteArray>("unrelated");
    const auto row = [](const char* lock, const char* counter, const char* unrelated) {
        QTest::newRow(lock) << QByteArray(lock) << QByteArray(counter) << QByteArray(unrelated);
    };
    row("lock:no_writers:maps", "lock:counter:read_switch:maps", "lock:counter:read_switch:old_maps");
    row("eu:doc:7:writeLock", "eu:doc:7:readerCount", "us:doc:7:readerCount");
    row("rwlock:{doc:7}:w", "rwlock:{doc:7}:readers", "rwlock:{doc:71}:readers");
    row("lock:doc:write", "lock:doc:read", "lock:page:read");
    row("lock:doc", "lock:doc:hold_count", "lock:doc:word_count");
    row("report_mutex", "report_refcount", "report_version");
}

void ReleaseEvidenceTest::previewNamesCounters()
{
    QFETCH(QByteArray, lock);
    QFETCH(QByteArray, counter);
    QFETCH(QByteArray, unrelated);
    m_cli->ask({ "MSET", lock, token, counter, "0", unrelated, "4" });
    const QByteArray calm = run("force-release --any-token --dry-run " + lock).out;
    QVERIFY2(calm.contains(QByteArray(counter + " = 0")) && !calm.contains(unrelated), calm.constData());
    QVERIFY(!calm.contains("not zero") && !calm.contains("cut short"));

    m_cli->ask({ "INCR", counter });
    const CliResult done = run("force-release --any-token --yes --reason test --watch-after 1ms " + lock);
    QCOMPARE(done.status, 0);
    QVERIFY2(done.err.contains(QByteArray(counter + " = 1")) && done.err.contains("not zero"), done.err.constData());
    QCOMPARE(m_cli->ask({ "GET", counter }), "1");
}

void ReleaseEvidenceTest::countersTakeOneBoundedSearch()
{
    m_cli->ask({ "MSET", "lock:a", token, "lock:b", token, "readers:b", "3" });
    const QJsonObject plan = run("force-release lock:a lock:b --any-token --dry-run --json").json();
    QVERIFY(plan[u"targets"][0][u"counters"].toArray().isEmpty());
    QCOMPARE(plan[u"targets"][1][u"counters"][0][u"value"].toInt(), 3);
    QVERIFY(plan[u"targets"][1][u"counters_complete"].toBool());
    QCOMPARE(commandCallsIn(m_cli->ask({ "INFO", "commandstats" }), "scan"), 1);

    TcpProxy proxy(socket());
    proxy.setDelay(Milliseconds(150));
    const QByteArray preview = "force-release lock:b --any-token --dry-run";
    QVERIFY(run(preview + " --uri " + proxy.spec().redactedUri().toUtf8()).out.contains("cut short"));
    deny("-scan");
    QVERIFY(run(preview).out.contains("cut short"));
}

void ReleaseEvidenceTest::counterIsNoLock()
{
    const QByteArrayList counters { "lock:counter:read_switch:maps", "rwlock:readers:maps", "app:lock:refcount:maps" };
    const QByteArrayList flags { "lock:no_readers:maps", "lock:counter:rebuild", "lock:update_count:maps",
        "lock:count_words:maps", "lock:account:maps" };
    for (const QByteArrayList keys = counters + flags; const QByteArray& key : keys)
        m_cli->ask({ "SET", key, "1" });

    const QByteArray listed = run("list --json").out;
    for (const QByteArray& key : counters)
        QVERIFY2(!listed.contains(key), key.constData());
    for (const QByteArray& key : flags)
        QVERIFY2(listed.contains(key), key.constData());
}

void ReleaseEvidenceTest::unfinishedSearchForOtherKeysIsAdmitted()
{
    const QByteArray note = "other keys of this lock was cut short";
    m_cli->ask({ "SET", "lock:a", "BU_GXELn3N46hOOiih9ECQ", "EX", "600" });
    QVERIFY(!release("lock:a --any-token --dry-run").contains(note));

    deny("-scan");
    const QByteArray preview = release("lock:a --any-token --dry-run");
    QVERIFY2(preview.contains(note), preview.constData());
}

void ReleaseEvidenceTest::terminalShowsTheSame()
{
    m_cli->ask({ "MSET", "lock:road_maps", token, "readers:road_maps", "2" });
    const BriefHolder waiter(socket(), { "lock:road_maps" });
    m_cli->setEnvironment(QStringLiteral("TERM"), QStringLiteral("xterm-256color"));
    PseudoTerminal terminal(160, 40);
    const auto board = terminal.start(cliPath(), { QStringLiteral("watch") }, m_cli->environment());
    const auto press = [&terminal](const QByteArray& keys, const char* expected) {
        terminal.type(keys);
        return terminal.waitForScreen(QString::fromLatin1(expected));
    };

    const bool isReleased = press({}, "lock:road_maps") && press("r", "readers:road_maps = 2")
        && press("test\r", "Type yes") && press("yes\r", acquired);
    QVERIFY2(isReleased, qPrintable(terminal.picture().text()));
    terminal.type("\x03");
    (void)CliFixture::finish(*board);

    PseudoTerminal other(160, 40);
    const auto filtered
        = other.start(cliPath(), QStringLiteral("watch --filter road-maps").split(u' '), m_cli->environment());
    QVERIFY(other.waitForScreen(QStringLiteral(", complete")));
    other.type("\r");
    QVERIFY2(other.waitForScreen(QStringLiteral("Similar keys readers:road_maps")), qPrintable(other.picture().text()));
    other.type("\x03");
    (void)CliFixture::finish(*filtered);
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::ReleaseEvidenceTest)
#include "tst_releaseevidence.moc"
