// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/pseudoterminal.h"

#include <QJsonArray>
#include <QTest>

#include <csignal>

using namespace lockscope;

/// The invariants of a release, through the CLI and against a real server.
class ReleaseInvariantsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_cli = std::make_unique<CliFixture>(cliPath()); }
    void keysWithTheSameTokenStay_data();
    void keysWithTheSameTokenStay();
    void multiKeyLockCountsTowardTheLimit();
    void namedHoldsAreReleasedTogether();
    void inflatedIdleTimeProvesNothing_data();
    void inflatedIdleTimeProvesNothing();
    void eachHolderHasItsOwnAge();
    void newHoldWithTheSameTokenStays_data();
    void newHoldWithTheSameTokenStays();
    void sharedTokenIsGuardedAndNamed_data();
    void sharedTokenIsGuardedAndNamed();
    void nextHolderIsNotMistakenForTheOldOne_data();
    void nextHolderIsNotMistakenForTheOldOne();
    void unreadableKeysMakeTheReleaseIncomplete();
    void unreadHoldersMakeTheReleaseIncomplete();
    void bulkSelectionSamplesLikeList();
    void aSlipInTheOptionsReleasesNothing();
    void anUnmeasuredCountSelectsNothing();
    void undoRunsOnce();
    void undoRespectsReadersAndWriters();
    void ttlChangeIsUndoneForTheSameHoldOnly_data();
    void ttlChangeIsUndoneForTheSameHoldOnly();
    void previewShowsTheTtlWithItsUnit();
    void similarClientNameIsNotDisconnected();
    void signalEndsTheWaitForTheNextHolder();
    void lookingKeepsTheIdleTime();
    void fullServerWithoutScriptsNamesAWayOut();

private:
    static QStringList words(const QByteArray& line) { return QString::fromUtf8(line).split(QLatin1Char(' ')); }
    static QJsonValue firstResult(const CliResult& result) { return result.json()[u"results"][0]; }
    QByteArray ask(const QByteArray& line) { return m_cli->ask(line.split(' ')); }
    CliResult run(const QByteArray& line) { return m_cli->run(words(line)); }
    CliResult release(const QByteArray& line)
    {
        return run("force-release --yes --json --reason test --watch-after 0 " + line);
    }
    CliResult restore(const QJsonValue& result)
    {
        return run("restore --yes " + QByteArray::number(result[u"audit_id"].toInt()));
    }
    void makeOld(const QByteArray& key); ///< two hours

    static constexpr const char* processToken = "BU_GXELn3N46hOOiih9ECQ";
    static constexpr const char* redissonHolder = "8743c9c0-0795-4907-87fd-6c719a6b4586:1";
    std::unique_ptr<CliFixture> m_cli;
};

void ReleaseInvariantsTest::makeOld(const QByteArray& key)
{
    BlockingClient client(m_cli->server().socketPath());
    const QByteArray ttl = QByteArray::number(std::max<qint64>(client.run({ "PTTL", key }).number, 0));
    QCOMPARE(client.run({ "RESTORE", key, ttl, client.run({ "DUMP", key }).text, "REPLACE", "IDLETIME", "7200" }).text,
        "OK");
}

void ReleaseInvariantsTest::keysWithTheSameTokenStay_data()
{
    QTest::addColumn<QByteArray>("ttl");
    QTest::addColumn<QByteArray>("selection");
    for (const QByteArray& ttl : QByteArrayList { "", " EX 600" }) {
        for (const char* selection : { "--match lock:a", "--filter held>1h", "--filter !key==lock:b --match lock:*",
                 "--match lock:a --any-token" })
            QTest::addRow("%s%s", selection, ttl.constData()) << ttl << QByteArray(selection);
    }
    QTest::newRow("named, without a TTL") << QByteArray() << QByteArray("lock:a --any-token");
}

void ReleaseInvariantsTest::keysWithTheSameTokenStay()
{
    QFETCH(const QByteArray, ttl);
    QFETCH(const QByteArray, selection);
    for (const QByteArray& key : QByteArrayList { "lock:a", "lock:b", "idempotency:cart:77" })
        ask("SET " + key + ' ' + processToken + ttl);
    makeOld("lock:a");
    const CliResult result = release(selection);
    QVERIFY2(result.status == 0, result.err.constData());
    QCOMPARE(ask("EXISTS lock:a"), "0");
    QCOMPARE(ask("DBSIZE"), "2");
}

void ReleaseInvariantsTest::multiKeyLockCountsTowardTheLimit()
{
    for (int i = 0; i < 11; ++i)
        ask("SET lock:part:" + QByteArray::number(i) + ' ' + processToken + " EX 600");
    const CliResult refused = release("lock:part:0 --any-token");
    QVERIFY2(refused.status != 0 && refused.out.contains("11 keys"), refused.out.constData());
    QCOMPARE(ask("DBSIZE"), "11");
}

void ReleaseInvariantsTest::namedHoldsAreReleasedTogether()
{
    QByteArray keys;
    for (int i = 0; i < 11; ++i) {
        keys += "lock:" + QByteArray::number(i) + ' ';
        ask("SET lock:" + QByteArray::number(i) + ' ' + processToken + " EX 600");
    }
    QCOMPARE(release(keys + "--expect-token " + processToken).status, 2);
    QCOMPARE(release("lock:0 lock:1 lock:2 --expect-token a --expect-token b").status, 2);
    QCOMPARE(ask("DBSIZE"), "11");
    QCOMPARE(release(QByteArray("lock:0 lock:1 --expect-token ") + processToken).status, 0);
    QCOMPARE(ask("DBSIZE"), "9");
    ask("MSET lock:a web-1:1 lock:b web-2:2 lock:c web-3:3");
    const QByteArray fingerprint = '#' + tokenFingerprint("web-2:2").remove(u'#').toLatin1();
    QCOMPARE(
        release("lock:a lock:b lock:c --expect-token web-1:1 --expect-token " + fingerprint + " --expect-token web-1:1")
            .status,
        1);
    QCOMPARE(ask("KEYS lock:[abc]"), "lock:c");
}

void ReleaseInvariantsTest::inflatedIdleTimeProvesNothing_data()
{
    QTest::addColumn<QByteArrayList>("before");
    QTest::addColumn<QByteArrayList>("after");
    QTest::addColumn<QByteArray>("reason");
    QTest::newRow("script") << QByteArrayList { "SET lock:a web-1:4711", "EVAL return(1) 0" } << QByteArrayList()
                            << QByteArray("scripts");
    QTest::newRow("save") << QByteArrayList { "SADD lock:a 11@web-1" }
                          << QByteArrayList { "CONFIG SET rdb-key-save-delay 300000", "BGSAVE", "SADD lock:a 12@web-2" }
                          << QByteArray("background save");
}

void ReleaseInvariantsTest::inflatedIdleTimeProvesNothing()
{
    QFETCH(const QByteArrayList, before);
    QFETCH(const QByteArrayList, after);
    QFETCH(const QByteArray, reason);
    const bool isProof = reason == "scripts" && !ask("INFO server").contains("redis_version:7.0.");
    const auto prepare = [&] {
        ask("DEL lock:a");
        for (const QByteArray& command : before)
            ask(command);
        makeOld("lock:a");
    };
    prepare();
    for (const QByteArray& command : after)
        ask(command);
    const CliResult skipped = run("force-release --yes --reason test --quiet --filter held>1h");
    QCOMPARE(ask("EXISTS lock:a"), isProof ? "0" : "1");
    if (isProof)
        return;
    QVERIFY2(
        skipped.status == 1 && skipped.err.contains(reason) && skipped.err.contains("lock:a"), skipped.err.constData());
    prepare();
    QCOMPARE(run("list --json --filter held>1h").json()[u"locks"][0][u"held_proven"], QJsonValue(false));
    prepare();
    m_cli->setEnvironment(QStringLiteral("XDG_DATA_HOME"), m_cli->path(QStringLiteral("without-memory")));
    QVERIFY(run("list").out.contains(" idle "));
    prepare();
    QCOMPARE(release("--filter held>1h --unproven-age").status, 0);
    QCOMPARE(ask("EXISTS lock:a"), "0");
}

void ReleaseInvariantsTest::eachHolderHasItsOwnAge()
{
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    const QByteArray times[] = { QByteArray::number(now - 7200) + ".25", QByteArray::number(now - 2) + ".25" };
    for (const char* line : { "SEMAPHORE:exports:GRABBED 0 1", "SEMAPHORE:exports:GRABBED 1 0",
             "uniquejobs:932c1a6575e9401e96f8dbe5b9405949:LOCKED 6b37e22c47234962937f6a9d 0f3a91c4d2e87b5a60c1f4e9" }) {
        const QByteArrayList lock = QByteArray(line).split(' ');
        for (const int selected : { 0, 1 }) {
            ask("FLUSHALL");
            m_cli->ask({ "HSET", lock[0], lock[1], times[0], lock[2], times[1] });
            QCOMPARE(release(selected == 0 ? "--filter held>1h" : "--filter held<1h").status, 0);
            QCOMPARE(ask("HKEYS " + lock[0]), lock[2 - selected]);
        }
    }
}

void ReleaseInvariantsTest::newHoldWithTheSameTokenStays_data()
{
    QTest::addColumn<QByteArrayList>("acquire");
    QTest::newRow("process") << QByteArrayList { "SET KEY web-1:4711" };
    QTest::newRow("random token of a process") << QByteArrayList { QByteArray("SET KEY ") + processToken };
    QTest::newRow("with a TTL") << QByteArrayList { "SET KEY web-1:4711 EX TTL" };
    QTest::newRow("Redisson") << QByteArrayList { QByteArray("HSET KEY ") + redissonHolder + " 1", "EXPIRE KEY TTL" };
    QTest::newRow("reader") << QByteArrayList { "SADD KEY 11@web-1" };
}

void ReleaseInvariantsTest::newHoldWithTheSameTokenStays()
{
    QFETCH(const QByteArrayList, acquire);
    const auto take = [&](const QByteArray& key, const QByteArray& ttl) {
        ask("DEL " + key);
        for (QByteArray command : acquire)
            ask(command.replace("KEY", key).replace("TTL", ttl));
    };
    for (const char* key : { "lock:a", "lock:b" }) {
        take(key, "600");
        makeOld(key);
    }
    PseudoTerminal terminal(200, 50);
    const auto process = terminal.start(cliPath(),
        words("force-release --reason test --watch-after 0 --any-token --filter held>1h"), m_cli->environment());
    QVERIFY2(terminal.waitFor("Type yes"), terminal.output().constData());
    take("lock:b", "7800");
    terminal.type("yes\n");
    QCOMPARE(CliFixture::finish(*process).status, 1);
    QCOMPARE(ask("KEYS lock:*"), "lock:b");
}

void ReleaseInvariantsTest::sharedTokenIsGuardedAndNamed_data()
{
    QTest::addColumn<QByteArray>("first");
    QTest::addColumn<QByteArray>("second");
    QTest::newRow("flag") << QByteArray("SET lock:a 1") << QByteArray("SET lock:a 1");
    QTest::newRow("word") << QByteArray("SET lock:a locked EX 500") << QByteArray("SET lock:a locked EX 600");
}

void ReleaseInvariantsTest::sharedTokenIsGuardedAndNamed()
{
    QFETCH(const QByteArray, first);
    QFETCH(const QByteArray, second);
    ask(first);
    const QByteArray selection = "lock:a --expect-token " + first.split(' ').at(2);
    QCOMPARE(release(selection + " --dry-run").json()[u"targets"][0][u"warnings"].toArray().size(), 1);
    PseudoTerminal terminal(200, 50);
    const auto process
        = terminal.start(cliPath(), words("force-release --reason test " + selection), m_cli->environment());
    QVERIFY(terminal.waitFor("Type yes") && terminal.output().contains("same token"));
    ask("DEL lock:a");
    ask(second);
    terminal.type("yes\n");
    // There is no further question if a read has seen the first hold end.
    const auto isAskedAgain = [&] { return terminal.waitFor({}) && terminal.output().contains("Continue anyway?"); };
    QVERIFY(QTest::qWaitFor([&] { return isAskedAgain() || process->state() == QProcess::NotRunning; }, 60'000));
    terminal.type("no\n");
    QCOMPARE(CliFixture::finish(*process).status, 1);
    QCOMPARE(ask("EXISTS lock:a"), "1");
    const CliResult released = release(selection + " --quiet");
    QVERIFY2(released.status == 0 && released.err.contains("same token"), released.err.constData());
    ask("HSET huey.results.shop shop.lock.reports 1");
    QVERIFY(release("huey.results.shop --any-token").err.contains("same token"));
}

void ReleaseInvariantsTest::nextHolderIsNotMistakenForTheOldOne_data()
{
    QTest::addColumn<QByteArray>("token");
    QTest::newRow("unidentified") << QByteArray("1");
    QTest::newRow("restored") << QByteArray("web-1:4711");
    QTest::newRow("same_again") << QByteArray("web-1:4711");
}

void ReleaseInvariantsTest::nextHolderIsNotMistakenForTheOldOne()
{
    QFETCH(const QByteArray, token);
    const QString kind = QString::fromLatin1(QTest::currentDataTag());
    ask("SET lock:a " + token + " EX 600");
    const auto process
        = m_cli->start(words("force-release lock:a --any-token --yes --json --reason test --watch-after 60s"));
    QTRY_COMPARE_WITH_TIMEOUT(ask("EXISTS lock:a"), "0", 30'000);
    if (kind == u"restored")
        QCOMPARE(run("restore 1 --yes").status, 0);
    else
        ask("SET lock:a " + token + " EX 600");
    QCOMPARE(firstResult(CliFixture::finish(*process))[u"next_holder"][u"kind"].toString(), kind);
}

void ReleaseInvariantsTest::unreadableKeysMakeTheReleaseIncomplete()
{
    ask("MSET lock:a:1 web-3:11 lock:b:1 web-3:12");
    ask("ACL SETUSER op on >pw ~lock:a:* &* +@all");
    m_cli->setEnvironment(
        QStringLiteral("LOCKSCOPE_URI"), QStringLiteral("unix://op:pw@") + m_cli->server().socketPath());
    for (const char* options : { " --dry-run", "", "" }) { // the last run selects nothing
        const CliResult result = release(QByteArray("--quiet --filter holder:=web-3:*") + options);
        QVERIFY2(result.status == 1 && result.err.contains("incomplete"), result.err.constData());
        QCOMPARE(result.json()[u"complete"], QJsonValue(false));
    }
    QCOMPARE(ask("KEYS *"), "lock:b:1");
}

void ReleaseInvariantsTest::unreadHoldersMakeTheReleaseIncomplete()
{
    QByteArrayList command { "SADD", "lock:readers" };
    for (int i = 0; i < 2300; ++i)
        command += QByteArray::number(1000 + i) + "@web-1";
    m_cli->ask(command);
    for (const char* selection : { "lock:readers --any-token", "--match lock:*" }) {
        const CliResult result = release(selection);
        QVERIFY2(result.status == 1 && result.err.contains("too many holders"), result.err.constData());
    }
    QCOMPARE(release("lock:readers --expect-token " + ask("SRANDMEMBER lock:readers")).status, 0);
}

void ReleaseInvariantsTest::aSlipInTheOptionsReleasesNothing()
{
    ask("SET lock:orders web-3:4711 EX 600");
    for (const char* options :
        { "--filter held>1h --filter key:orders", "--match=", "--match lock:* --ticket --dry-run" }) {
        QCOMPARE(release(options).status, 2);
        QCOMPARE(ask("DBSIZE"), "1");
    }
}

void ReleaseInvariantsTest::anUnmeasuredCountSelectsNothing()
{
    ask("SET lock:orders web-3:4711 EX 600");
    for (const char* options :
        { "--filter renewals==0", "--filter renewals>0", "--filter waiters>0", "--filter !waiters>0" }) {
        QCOMPARE(release(options).status, 1);
        QCOMPARE(ask("DBSIZE"), "1");
    }
    QCOMPARE(release("--filter stuck").status, 0);
}

void ReleaseInvariantsTest::bulkSelectionSamplesLikeList()
{
    m_cli->ask({ "EVAL", "for n = 1, 20000 do redis.call('SET', 'cache:product:' .. n, '{}', 'EX', 600) end", "0" });
    ask("CONFIG SET maxmemory-policy allkeys-lru");
    ask("ACL SETUSER default -client");
    ask("SET lock:a web-3:4711 EX 600");
    const auto isSampled = [](const CliResult& result) { return result.out.contains("sampled_keys"); };
    const CliResult dry = release("--filter holder:web-3 --dry-run");
    QVERIFY2(dry.status == 0 && isSampled(dry) && dry.err.contains("--deep"), dry.err.constData());
    QVERIFY(!isSampled(release("--filter holder:web-3 --dry-run --deep")));
    const CliResult real = release("--filter holder:web-3");
    QVERIFY(real.status == 0 && isSampled(real));
    QCOMPARE(ask("DBSIZE"), "20000");
}

void ReleaseInvariantsTest::undoRunsOnce()
{
    for (const char* acquire : { "SET lock:a web-1:4711", "SADD lock:a 11@web-1 12@web-2" }) {
        ask(acquire);
        const QJsonValue released = firstResult(release("lock:a --any-token"));
        QCOMPARE(restore(released).status, 0);
        ask("DEL lock:a");
        const CliResult again = restore(released);
        QVERIFY2(again.status != 0 && again.err.contains("already been restored"), again.err.constData());
        QCOMPARE(ask("EXISTS lock:a"), "0");
    }
}

void ReleaseInvariantsTest::undoRespectsReadersAndWriters()
{
    const QByteArray reader = "SADD doc.readers web1_11_7f9c2ba4e88f427d916045507605853e";
    const QByteArray writer = "SET doc.writer web2_12_0b1d5c7e3a9f4e62b8d4c6a1f0e97352";
    const QByteArray readers = reader + " web3_13_5d41402abc4b4a76b9719d911017c592";
    for (const auto& [first, second] :
        { std::pair(reader, writer), std::pair(readers, writer), std::pair(writer, reader) }) {
        const QByteArray key = first.split(' ').at(1);
        ask("FLUSHALL");
        ask(first);
        ask("EXPIRE " + key + " 600");
        const QJsonValue released = firstResult(release(key + " --any-token"));
        ask(second);
        QCOMPARE(restore(released).status, 1);
        QCOMPARE(ask("EXISTS " + key), "0");
        ask("FLUSHALL");
        QCOMPARE(restore(released).status, 0);
        QCOMPARE(ask("EXISTS " + key), "1");
    }
}

void ReleaseInvariantsTest::ttlChangeIsUndoneForTheSameHoldOnly_data()
{
    QTest::addColumn<QByteArray>("acquire");
    QTest::addColumn<bool>("hasTtl");
    for (const QByteArray& acquire : QByteArrayList {
             "SET lock:a 1", "SET lock:a web-1:4711", QByteArray("HSET lock:a ") + redissonHolder + " 1" }) {
        QTest::addRow("add-ttl: %s", acquire.constData()) << acquire << false;
        QTest::addRow("shorten: %s", acquire.constData()) << acquire << true;
    }
}

void ReleaseInvariantsTest::ttlChangeIsUndoneForTheSameHoldOnly()
{
    QFETCH(const QByteArray, acquire);
    QFETCH(const bool, hasTtl);
    ask(acquire);
    if (hasTtl)
        ask("EXPIRE lock:a 9000");
    const QByteArray change = QByteArray("lock:a --any-token --ttl 5m --act ") + (hasTtl ? "shorten" : "add-ttl");
    const QJsonValue first = firstResult(release(change));
    QVERIFY(ask("TTL lock:a").toInt() > 200 && ask("TTL lock:a").toInt() <= 300);
    const CliResult undone = restore(first);
    QVERIFY2(undone.status == 0, QByteArray(undone.out + undone.err).constData());
    QVERIFY(hasTtl ? ask("TTL lock:a").toInt() > 8900 : ask("TTL lock:a") == "-1");
    const QJsonValue second = firstResult(release(change));
    ask("EXPIRE lock:a 310"); // a renewal, or a new hold with the same token
    QCOMPARE(restore(second).status, 1);
    QVERIFY(ask("TTL lock:a").toInt() > 200 && ask("TTL lock:a").toInt() <= 310);
    ask("DEL lock:a");
    QCOMPARE(restore(second).status, 1);
    QCOMPARE(ask("DBSIZE"), "0");
}

void ReleaseInvariantsTest::previewShowsTheTtlWithItsUnit()
{
    ask("SET lock:a web-1:4711");
    const QByteArray preview = "force-release lock:a --any-token --dry-run --act add-ttl --ttl ";
    const CliResult bare = run(preview + "300");
    QVERIFY2(bare.status == 2 && bare.err.contains("300s") && bare.err.contains("300ms"), bare.err.constData());
    for (const char* ttl : { "300ms", "300s" })
        QCOMPARE(run(preview + ttl).err, "");
    QVERIFY(run(preview + "300s").out.contains("5 m"));
}

void ReleaseInvariantsTest::similarClientNameIsNotDisconnected()
{
    ask("SET lock:a web-1:421:5f1c0a9e EX 600");
    for (const char* name : { "web-12:4217", "web-1:4217", "web-1-canary:421", "my-web-1:421", "web-1:421" }) {
        BlockingClient client(m_cli->server().socketPath());
        client.run({ "CLIENT", "SETNAME", name });
        const QJsonValue alive = release("lock:a --any-token --dry-run").json()[u"targets"][0][u"impact"][u"alive"];
        const bool isHolder = QByteArrayView(name) == "web-1:421";
        QCOMPARE(alive.toString(), isHolder ? u"connected" : u"not_seen");
        if (!isHolder) {
            QVERIFY(release("lock:a --any-token --act kill-connection").status != 0);
            QCOMPARE(client.run({ "PING" }).text, "PONG");
        }
    }
}

void ReleaseInvariantsTest::signalEndsTheWaitForTheNextHolder()
{
    ask("SET lock:a web-1:4711");
    const auto process
        = m_cli->start(words("force-release lock:a --any-token --yes --json --reason test --watch-after 10m"));
    QTRY_COMPARE_WITH_TIMEOUT(ask("EXISTS lock:a"), "0", 30'000);
    ::kill(pid_t(process->processId()), SIGINT);
    const CliResult result = CliFixture::finish(*process);
    QCOMPARE(result.status, 130);
    QCOMPARE(firstResult(result)[u"outcome"].toString(), u"released");
}

void ReleaseInvariantsTest::lookingKeepsTheIdleTime()
{
    if (ask("CLIENT NO-TOUCH OFF") != "OK")
        QSKIP("This server has no CLIENT NO-TOUCH.");
    for (const QByteArray& acquire : QByteArrayList { "SET lock:a web-1:4711", "SADD lock:a 11@web-1 12@web-2",
             QByteArray("HSET lock:a ") + redissonHolder + " 1" }) {
        ask("DEL lock:a");
        ask(acquire);
        makeOld("lock:a");
        for (const char* command : { "list", "show lock:a", "wait lock:a --for 100ms", "discover", "doctor",
                 "force-release lock:a --any-token --dry-run", "force-release --filter held>1h --dry-run" }) {
            run(command);
            QVERIFY2(ask("OBJECT IDLETIME lock:a").toInt() >= 7200, command);
        }
    }
}

void ReleaseInvariantsTest::fullServerWithoutScriptsNamesAWayOut()
{
    ask("SET lock:a web-1:4711");
    ask("ACL SETUSER default -eval -evalsha");
    ask("CONFIG SET maxmemory 1");
    const CliResult checked = release("lock:a --expect-token web-1:4711");
    if (checked.status != 0) { // up to Redis 7.2
        QVERIFY2(checked.out.contains("--any-token"), checked.out.constData());
        QCOMPARE(release("lock:a --any-token").status, 0);
    }
    QCOMPARE(ask("EXISTS lock:a"), "0");
}

QTEST_GUILESS_MAIN(ReleaseInvariantsTest)
#include "tst_releaseinvariants.moc"
