// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/pseudoterminal.h"
#include "support/repeatedholds.h"

#include <QDateTime>
#include <QJsonArray>
#include <QTest>

using namespace lockscope;

/// Which values and keys belong to the hold that a release ends, and what the release reads to find them.
class ReleaseScopeTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init() { m_cli = std::make_unique<CliFixture>(cliPath()); }
    void renewedValueIsTheSameHold_data();
    void renewedValueIsTheSameHold();
    void valueThatIsRenewedDuringTheQuestionCanBeReleased();
    void listedAgeBelongsToTheListedHold();
    void redissonLockIsReleasedAloneAndWithoutASearch();
    void allCopiesOfALockAreReleased_data();
    void allCopiesOfALockAreReleased();
    void dataUnderNumberedNamesIsNotALock();
    void keyFilterReadsOnlyItsKeys();

private:
    static QStringList words(const QByteArray& line) { return QString::fromUtf8(line).split(u' '); }
    static QByteArray withTime(QByteArray form, qint64 secondsFromNow)
    {
        const QDateTime time = QDateTime::currentDateTimeUtc().addSecs(secondsFromNow);
        form.replace("UUID", "7b1f0c52-3e9a-4d68-a1c4-52e07d9b3f16");
        form.replace("DATE", time.toString(Qt::ISODate).toLatin1());
        return form.replace("TIME", QByteArray::number(time.toSecsSinceEpoch()));
    }
    QByteArray ask(const QByteArray& line) { return m_cli->ask(line.split(' ')); }
    CliResult release(const QByteArray& line)
    {
        return m_cli->run(words("force-release --yes --reason test --watch-after 0 " + line));
    }
    QJsonArray listed() { return m_cli->run(words("list --json")).json().value(u"locks").toArray(); }

    static constexpr const char* randomBytes = "\x1d\x83\xc5\x18H\xfe\xd2\xd7\x01\x9b\xe4Q\x07\xb3\xc9\x12\xaf\xf0\x88"
                                               "\xba\x8bV\x98\x81";
    std::unique_ptr<CliFixture> m_cli;
};

void ReleaseScopeTest::renewedValueIsTheSameHold_data()
{
    QTest::addColumn<QByteArray>("form");
    QTest::addColumn<int>("offset"); // of the later time, in seconds
    QTest::addColumn<bool>("isSame");
    QTest::addColumn<bool>("hasScripts");
    const auto add = [](const char* form, int offset, bool isSame, bool hasScripts = true) {
        QTest::addRow("%s %d %d", form, offset, hasScripts) << QByteArray(form) << offset << isSame << hasScripts;
    };
    add("TIME.25:UUID", 600, true);
    add("TIME.25:UUID", 600, true, false);
    add("9f8c1e52a7b34d60b1c7e0a45d2f6389|DATE", 600, true);
    add(R"({"owner":"UUID","heartbeat":TIME})", -1, true);
    add("UUID:TIME", -5, false);
    add("web-7d9c5b6f4-x2k9p:4711:TIME", 600, false);
    add("web-1:4711:TIME123", 600, false);
    add("i-0a1b2c3d4e5f67890:4711:TIME", 600, false);
    add("UUID:57:TIME", 600, false);
    add("i-0a1b2c3d4e5f67890:4711:UUID:TIME", 600, true);
}

void ReleaseScopeTest::renewedValueIsTheSameHold()
{
    QFETCH(const QByteArray, form);
    QFETCH(const int, offset);
    QFETCH(const bool, isSame);
    QFETCH(const bool, hasScripts);
    if (!hasScripts)
        ask("ACL SETUSER default -eval -evalsha");

    ask("SET lock:a " + withTime(form, offset));
    const CliResult result = release("lock:a --expect-token " + withTime(form, -30));
    QVERIFY2(result.status == (isSame ? 0 : 1), QByteArray(result.out + result.err).constData());
    QCOMPARE(ask("EXISTS lock:a"), isSame ? "0" : "1");
    if (isSame && hasScripts)
        QCOMPARE(m_cli->run(words("restore 1 --yes")).status, 0);
}

void ReleaseScopeTest::valueThatIsRenewedDuringTheQuestionCanBeReleased()
{
    const QByteArray form = R"({"owner":"UUID","expires_at":TIME})";
    ask("SET lock:a " + withTime(form, 600) + " EX 600");
    PseudoTerminal terminal(200, 100);
    const auto process = terminal.start(
        cliPath(), words("force-release lock:a --any-token --reason test --watch-after 0"), m_cli->environment());
    QVERIFY(terminal.waitFor("Type yes"));

    ask("SET lock:a " + withTime(form, 700) + " EX 700");
    terminal.type("yes\n");
    QVERIFY2(terminal.waitFor("Continue anyway?"), terminal.output().constData());
    terminal.type("yes\n");
    QVERIFY2(terminal.waitFor("lock:a: released"), terminal.output().constData());
    QCOMPARE(CliFixture::finish(*process).status, 0);
}

void ReleaseScopeTest::listedAgeBelongsToTheListedHold()
{
    const RepeatingWorker& redisson = repeatingWorkers.at(3);
    BlockingClient client(m_cli->server().socketPath());
    TcpProxy proxy(m_cli->server().socketPath());
    const QByteArray uri = "--uri redis://" + proxy.spec().endpoint().text().toLatin1();
    for (const QByteArray& key : QByteArrayList { "lock:listed", "lock:shown" }) {
        ask("FLUSHALL");
        redisson.begin(client, key);
        const HandoverAtPosition handover(proxy, client, redisson, key, "IDLETIME", 0);
        const bool isListed = key == "lock:listed";
        const auto process = m_cli->start(words(uri + (isListed ? " list --json" : " show --json lock:shown")));
        QTRY_COMPARE_WITH_TIMEOUT(process->state(), QProcess::NotRunning, 60'000);

        const QJsonObject output = CliFixture::finish(*process).json();
        const QJsonObject lock = isListed ? output[u"locks"][0].toObject() : output;
        QVERIFY(handover.hasHappened() && lock.contains(u"held_ms"));
        QVERIFY2(lock[u"held_ms"].toDouble() < 3'600'000, key.constData());
    }
}

void ReleaseScopeTest::redissonLockIsReleasedAloneAndWithoutASearch()
{
    BlockingClient client(m_cli->server().socketPath());
    for (const char* key : { "lock:a", "lock:b", "lock:c" })
        repeatingWorkers.at(3).run(client, repeatingWorkers.at(3).acquire, key);

    const QByteArray filter = QByteArray("holder:=") + repeatedThread;
    QVERIFY(m_cli->run(words("show lock:a")).out.contains(filter));
    QVERIFY(!ask("INFO commandstats").contains("cmdstat_scan"));

    const CliResult result = release("lock:a --any-token");
    QVERIFY2(result.status == 0 && QByteArray(result.out + result.err).contains(filter), result.err.constData());
    QCOMPARE(ask("DBSIZE"), "2");
    QCOMPARE(release("--filter " + filter).status, 0);
    QCOMPARE(ask("DBSIZE"), "0");
}

void ReleaseScopeTest::allCopiesOfALockAreReleased_data()
{
    QTest::addColumn<QByteArray>("form");
    QTest::addColumn<QByteArray>("selection");
    for (const char* form : { "valkeylock:#:invoice-run", "billing:#:invoice-run", "tenant:1:jobs:#:order:2:sync" }) {
        QTest::addRow("%s by name", form)
            << QByteArray(form) << QByteArray(QByteArray(form).replace('#', '1') + " --any-token");
        QTest::addRow("%s by pattern", form) << QByteArray(form) << QByteArray("--match *");
    }
}

void ReleaseScopeTest::allCopiesOfALockAreReleased()
{
    QFETCH(const QByteArray, form);
    QFETCH(const QByteArray, selection);
    for (const char index : { '0', '1', '2' })
        m_cli->ask({ "SET", QByteArray(form).replace('#', index), randomBytes, "PX", "300000" });
    // With several numbers in the name, only the library's scripts show that the keys are locks.
    if (form.startsWith("tenant"))
        m_cli->ask({ "SCRIPT", "LOAD",
            R"(if redis.call("GET",KEYS[1]) == ARGV[1] then return redis.call("DEL",KEYS[1]) end;return 0)" });

    const QJsonArray locks = listed();
    QCOMPARE(locks.size(), 1);
    QCOMPARE(locks[0][u"family"].toString(), u"rueidislock");
    const CliResult result = release(selection);
    QVERIFY2(result.status == 0, QByteArray(result.out + result.err).constData());
    QCOMPARE(ask("DBSIZE"), "0");
}

void ReleaseScopeTest::dataUnderNumberedNamesIsNotALock()
{
    m_cli->ask({ "SET", "user:1:nonce", randomBytes, "PX", "300000" });
    for (const char* key : { "shard:0:seed", "shard:1:seed" })
        m_cli->ask({ "SET", key, randomBytes, "EX", "86400" });
    QCOMPARE(listed().size(), 0);
}

void ReleaseScopeTest::keyFilterReadsOnlyItsKeys()
{
    m_cli->ask({ "EVAL", "for n = 1, 500 do redis.call('SET', 'cache:' .. n, 'text') end", "0" });
    ask("MSET lock:Order:5 web-3:4711 lock:order:6 web-3:4711 page:7 worker");
    ask("CONFIG RESETSTAT");
    QCOMPARE(release("--filter key:lock:order:5").status, 0);
    QCOMPARE(ask("KEYS lock:*"), "lock:order:6");

    const QByteArray stats = ask("INFO commandstats");
    const QByteArray calls = stats.sliced(stats.indexOf("cmdstat_getrange:calls=")).split('=').at(1).split(',').at(0);
    QVERIFY2(calls.toInt() < 50, calls.constData());

    // Unlike --match, a filter does not make a lock of a key.
    const CliResult data = release("--json --possible --filter key==page:7");
    QCOMPARE(data.json().value(u"results").toArray().size(), 0);
    QCOMPARE(ask("EXISTS page:7"), "1");
}

QTEST_GUILESS_MAIN(ReleaseScopeTest)
#include "tst_releasescope.moc"
