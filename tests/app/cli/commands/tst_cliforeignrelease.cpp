// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"

#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// `release` and `extend` of a hold that Lockscope did not acquire are audited, and can be undone.
class CliForeignReleaseTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void isAuditedAndUndone_data();
    void isAuditedAndUndone();
    void anExtensionIsAuditedAndUndone();
    void ownHoldsLeaveNoEntry();
    void aLaterHoldWithTheSameTokenIsForeign();
    void anUnreadableHoldIsAuditedAndChanged();
    void aRefusedReleaseCannotBeUndone();
    void anUnwritableLogIsOnlyReported();

private:
    CliResult run(const QByteArray& words) { return m_cli->run(QString::fromUtf8(words).split(u' ')); }
    QByteArray ask(const QByteArray& words) { return m_cli->ask(words.split(' ')); }

    std::unique_ptr<CliFixture> m_cli;
};

void CliForeignReleaseTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(u"XDG_CONFIG_HOME"_s, m_cli->path(u"config"_s));
}

void CliForeignReleaseTest::isAuditedAndUndone_data()
{
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<QByteArray>("token");
    QTest::addColumn<QByteArray>("write");
    QTest::addColumn<QByteArray>("read");
    const QByteArray thread = "8743c9c0-0795-4907-87fd-6c719a6b4586:41";
    QTest::newRow("Redisson") << "lock:a"_ba << thread << QByteArray("HSET lock:a " + thread + " 2")
                              << "HGETALL lock:a"_ba;
    QTest::newRow("hash field")
        << "locks"_ba
        << "order:17"_ba
        << "HSET locks order:17 7f9c2ba4e88f827d616045507605853e order:18 4e4b6916fb79b98d65062312ee52f2e6"_ba
        << "HGET locks order:17"_ba;
    QTest::newRow("string with a TTL") << "lock:a"_ba
                                       << "web-1:11"_ba
                                       << "SET lock:a web-1:11 EX 600"_ba
                                       << "GET lock:a"_ba;
    QTest::newRow("session") << "session:9"_ba
                             << "hello"_ba
                             << "SET session:9 hello EX 600"_ba
                             << "GET session:9"_ba;
    QTest::newRow("string without a TTL") << "lock:a"_ba
                                          << "web-1:11"_ba
                                          << "SET lock:a web-1:11"_ba
                                          << "GET lock:a"_ba;
}

void CliForeignReleaseTest::isAuditedAndUndone()
{
    QFETCH(const QByteArray, key);
    QFETCH(const QByteArray, token);
    QFETCH(const QByteArray, write);
    QFETCH(const QByteArray, read);
    ask(write);
    const QByteArray held = ask(read);

    const CliResult released = run("release " + key + " --token " + token);
    QCOMPARE(released.out, "released\n");
    QVERIFY2(released.err.contains("restore 1"), released.err.constData());
    QVERIFY(ask(read) != held);
    const QJsonObject entry = run("audit --json").lines().value(0);
    QCOMPARE(entry.value("action"_L1).toString(), u"release"_s);
    QCOMPARE(entry.value("outcome"_L1).toString(), u"released"_s);

    const CliResult restored = run("restore 1 --yes");
    QVERIFY2(restored.status == 0, restored.err.constData());
    QCOMPARE(ask(read), held);

    const CliResult again = run("release " + key + " --token " + token + " --reason stuck --json --quiet");
    QCOMPARE(again.err, "");
    const qint64 auditId = again.json().value("audit_id"_L1).toInteger();
    QCOMPARE(run("audit --json").lines().last().value("reason"_L1).toString(), u"stuck"_s);
    QCOMPARE(run("restore " + QByteArray::number(auditId) + " --yes").status, 0);
}

void CliForeignReleaseTest::anExtensionIsAuditedAndUndone()
{
    ask("SET lock:a web-1:11 EX 6000");
    QCOMPARE(run("extend lock:a --token web-2:22 --ttl 10m").status, 1);
    QCOMPARE(run("extend lock:b --token web-1:11 --ttl 10m").status, 1);
    QCOMPARE(run("audit --json").lines().size(), 0);

    const CliResult extended = run("extend lock:a --token web-1:11 --ttl 10m");
    QVERIFY2(extended.status == 0 && extended.err.contains("restore 1"), extended.err.constData());
    QVERIFY(ask("TTL lock:a").toInt() <= 600);
    QCOMPARE(run("audit --json").lines().value(0).value("outcome"_L1).toString(), u"extended"_s);

    const CliResult restored = run("restore 1 --yes");
    QVERIFY2(restored.status == 0, QByteArray(restored.out + restored.err).constData());
    QVERIFY(ask("TTL lock:a").toInt() > 5000);
}

void CliForeignReleaseTest::ownHoldsLeaveNoEntry()
{
    for (const char* options : { "--family redisson", "--family symfony", "--fence", "--token mine", "--token 730416",
             "--token 1", "--token web-1:11", "--token 7f9c2ba4e88f827d616045507605853e" }) {
        const QByteArray token
            = run("acquire lock:a --ttl 10m --json "_ba + options).json().value("token"_L1).toString().toUtf8();
        for (const char* command : { "extend lock:a --ttl 20m", "release lock:a" }) {
            const CliResult changed = run(command + " --token "_ba + token);
            QVERIFY2(changed.status == 0 && changed.err.isEmpty(), QByteArray(options + changed.err).constData());
        }
    }
    QCOMPARE(run("audit --json").lines().size(), 0);
}

void CliForeignReleaseTest::aLaterHoldWithTheSameTokenIsForeign()
{
    QCOMPARE(run("acquire lock:a --token web-1:11 --ttl 10m").status, 0);
    QCOMPARE(run("release lock:a --token web-1:11").status, 0);
    QCOMPARE(run("acquire lock:b --token web-1:11 --ttl 10m").status, 0);
    QCOMPARE(run("extend lock:b --token web-1:11 --ttl 1s").status, 0);
    QTRY_COMPARE_WITH_TIMEOUT(ask("EXISTS lock:b"), "0", 60'000);
    QCOMPARE(run("audit --json").lines().size(), 0);

    for (const QByteArray& key : { "lock:a"_ba, "lock:b"_ba }) {
        ask("SET " + key + " web-1:11 EX 600");
        QVERIFY2(run("release " + key + " --token web-1:11").err.contains("to undo"), key.constData());
    }
}

void CliForeignReleaseTest::anUnreadableHoldIsAuditedAndChanged()
{
    const QByteArray login = " --token web-1:11 --quiet --uri " + m_cli->uri().toUtf8() + " --user limited";
    ask("SET lock:a web-1:11 EX 600");
    ask("ACL SETUSER limited on nopass ~* +ping +get +del +pexpire +eval");
    for (const char* command : { "extend lock:a --ttl 20m", "release lock:a" }) {
        const CliResult changed = run(command + login);
        QVERIFY2(changed.status == 0 && changed.err.contains("cannot be restored"), changed.err.constData());
    }
    QCOMPARE(ask("EXISTS lock:a"), "0");

    ask("SET lock:a web-1:11 EX 600");
    ask("ACL SETUSER limited +@all -dump");
    QVERIFY(run("release lock:a" + login).err.contains("DUMP"));
    QCOMPARE(ask("EXISTS lock:a"), "0");
    QCOMPARE(run("audit --json").lines().size(), 3);
}

void CliForeignReleaseTest::aRefusedReleaseCannotBeUndone()
{
    ask("SET lock:a web-1:11");
    ask("ACL SETUSER limited on nopass ~* &* +@all -del -unlink");
    QCOMPARE(run("release lock:a --token web-1:11 --uri " + m_cli->uri().toUtf8() + " --user limited").status, 3);
    QCOMPARE(run("audit --json").lines().size(), 1);

    ask("DEL lock:a"); // by the holder
    QCOMPARE(run("restore 1 --yes").status, 2);
    QCOMPARE(ask("EXISTS lock:a"), "0");
}

void CliForeignReleaseTest::anUnwritableLogIsOnlyReported()
{
    m_cli->setEnvironment(u"LOCKSCOPE_AUDIT_FILE"_s, u"/dev/null/audit.sqlite"_s);
    ask("SET lock:a web-1:11");

    for (const char* command : { "extend lock:a --ttl 10m", "release lock:a" }) {
        const CliResult changed = run(command + " --token web-1:11 --quiet"_ba);
        QCOMPARE(changed.status, 0);
        QVERIFY2(changed.err.contains("cannot be restored: the audit log"), changed.err.constData());
    }
    QCOMPARE(ask("EXISTS lock:a"), "0");
}

QTEST_GUILESS_MAIN(CliForeignReleaseTest)
#include "tst_cliforeignrelease.moc"
