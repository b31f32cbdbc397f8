// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/clusterfixture.h"
#include "support/pseudoterminal.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QJsonArray>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTest>

#include <algorithm>
#include <functional>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

constexpr const char* confirmedOwner = "7f9c2ba4e88f827d616045507605853e";
constexpr const char* laterOwner = "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b";

QStringList wholeHoldWords(const QByteArray& line) { return QString::fromUtf8(line).split(u' '); }

} // namespace

/// Actions on hash fields and on the members of marked sets affect only the hold that the user confirmed.
class CliWholeHoldTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void aValueIsComparedIfItNamesTheOwner_data();
    void aValueIsComparedIfItNamesTheOwner();
    void aRecordIsComparedWithItsHost();
    void aFieldBeyondTheSampleIsCompared();
    void aLargeBatchComparesEachField();
    void eachRedlockMasterComparesTheField();
    void aNewOwnerKeepsItsConnection();
    void theTerminalUiComparesTheField();
    void anUndoAddsOnlyTheFieldAndNeedsNoDump();
    void anUndoKeepsTheTtlOfAField_data();
    void anUndoKeepsTheTtlOfAField();
    void markedMembersAreRestoredWithTheirScores();
    void aMarkedMemberMustBeNamed();
    void anUnmarkedSetIsRefusedByLockscope();
    void showPrintsMembersWithTheirAges();
    void showReadsLittleOfLargeCollections();
    void showMasksSecrets();
    void aConfirmedCollectionIsReleasedAndRestored_data();
    void aConfirmedCollectionIsReleasedAndRestored();
    void aChangedCollectionIsLeftAlone_data();
    void aChangedCollectionIsLeftAlone();
    void unattendedReleasesNeedAMarkAndEachMember();
    void largeCollectionsAreNotReleased();
    void showMasksSecretsInsideMembers();
    void theShortCardListsEachMemberOnce();
    void thePreviewOfASemaphoreHasMixedAges();
    void aDeniedUndoIsAnnouncedAndWritesNothing_data();
    void aDeniedUndoIsAnnouncedAndWritesNothing();
    void membersStayOutOfNotesAndReports();
    void namedKeysFollowTheCluster();

private:
    QByteArray ask(const QByteArray& line) { return m_cli->ask(line.split(' ')); }
    CliResult run(const QByteArray& line) { return m_cli->run(wholeHoldWords(line)); }
    CliResult release(const QByteArray& selection)
    {
        return run("force-release --json --yes --reason test --watch-after 0 " + selection);
    }
    CliResult undo(const CliResult& released)
    {
        const qint64 id = released.json().value(u"results").toArray().at(0).toObject().value(u"audit_id").toInteger();
        return run("restore --json --yes " + QByteArray::number(id));
    }
    QJsonArray shownMembers(const QByteArray& key)
    {
        return run("show --json " + key).json().value(u"members").toArray();
    }
    /// Calls `meanwhile` while the confirmation is shown, and returns the exit status.
    int confirm(const QByteArray& selection, const std::function<void()>& meanwhile);

    std::unique_ptr<CliFixture> m_cli;
};

void CliWholeHoldTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(u"XDG_CONFIG_HOME"_s, m_cli->path(u"config"_s));

    QFile file(m_cli->path(u"families.conf"_s));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write("[family leases]\nkey = leases*\ntype = hash\n"
               "[family counted]\nkey = counted\ntype = hash\ncount = value\n"
               "[family whole]\nkey = whole\ntype = hash\nholder = field by\ndelete = key\n");
    m_cli->setEnvironment(u"LOCKSCOPE_FAMILIES_FILE"_s, file.fileName());
}

int CliWholeHoldTest::confirm(const QByteArray& selection, const std::function<void()>& meanwhile)
{
    PseudoTerminal terminal(200, 50);
    const auto process = terminal.start(
        cliPath(), wholeHoldWords("force-release --reason test --watch-after 0 " + selection), m_cli->environment());
    if (!terminal.waitFor("Type ")) {
        qWarning("%s", terminal.output().constData());
        return -1;
    }

    meanwhile();
    // A batch asks for its count, and a hold that was written asks again.
    const QByteArray answer = terminal.output().sliced(terminal.output().lastIndexOf("Type ")).split(' ').at(1);
    const qsizetype answered = terminal.output().size();
    terminal.type(QByteArray(answer).replace(':', "") + '\n');
    const auto isAskedAgain
        = [&] { return terminal.waitFor({}) && terminal.output().indexOf("Type yes", answered) >= 0; };
    const auto hasEnded = [&process] { return process->state() == QProcess::NotRunning; };
    if (QTest::qWaitFor([&] { return isAskedAgain() || hasEnded(); }, 60'000) && !hasEnded())
        terminal.type("yes\n");
    return CliFixture::finish(*process).status;
}

void CliWholeHoldTest::aValueIsComparedIfItNamesTheOwner_data()
{
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<QByteArray>("before");
    QTest::addColumn<QByteArray>("after");
    QTest::addColumn<bool>("isSameHold");
    const auto add = [](const char* name, const QByteArray& key, const QByteArray& before, const QByteArray& after,
                         bool isSameHold) { QTest::newRow(name) << key << before << after << isSameHold; };
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const QByteArray soon = QByteArray::number(now + 3'600'000);
    const QByteArray later = QByteArray::number(now + 7'200'000);
    const QByteArray binary("a\0\xff%[.*$", 8);

    add("unchanged", "locks", confirmedOwner, confirmedOwner, true);
    add("token", "locks", confirmedOwner, laterOwner, false);
    add("marked", "shop:locks", "alice", "bob", false);
    add("declared", "leases", "worker-1", "worker-12", false);
    add("process ID", "leases", "4711", "4712", false);
    add("Snowflake ID", "leases", "1541815603606036480", "1541815603606036481", false);
    add("binary", "leases", binary, binary, true);
    add("other binary", "leases", binary, binary + 'x', false);
    add("long", "leases", QByteArray(3000, 'x') + 'a', QByteArray(3000, 'x') + 'b', false);
    add("count", "leases", "2", "3", true);
    add("declared count", "counted", "4711", "4712", true);
    add("deadline", "leases", soon, later, true);
    add("renewed owner", "leases", "web-1|" + soon, "web-1|" + later, true);
    add("other owner with a deadline", "leases", "web-1|" + soon, "web-2|" + soon, false);
    add("renewed record", "leases", R"({"pid":7,"count":9,"expires_at":"2027-01-02T10:00:00Z"})",
        R"({"pid":7,"count":10,"expires_at":"2027-01-02T10:05:30.5Z"})", true);
    add("other record", "leases", R"({"account":7,"count":1})", R"({"account":8,"count":1})", false);
    add("ID that looks like a time", "leases", "1500000001", "1612345678", false);
    add("time of acquisition", "leases", QByteArray::number(now - 3'600'000), QByteArray::number(now), false);
    add("lease ID", "leases", R"({"lease":1234})", R"({"lease":5678})", false);
    const auto inHours = [](int hours) {
        return QDateTime::currentDateTimeUtc().addSecs(hours * 3600).toString(Qt::ISODate).toLatin1();
    };
    add("date", "leases", inHours(1), inHours(2), true);
    add("owner with a date", "leases", "web-1|" + inHours(1), "web-1|" + inHours(2), true);
    add("permit", "SEMAPHORE:a:GRABBED", "1700000000.00001", "1700000000.00002", false);
}

void CliWholeHoldTest::aValueIsComparedIfItNamesTheOwner()
{
    QFETCH(QByteArray, key);
    QFETCH(QByteArray, before);
    QFETCH(QByteArray, after);
    QFETCH(bool, isSameHold);
    QCOMPARE(run("families --mark shop:locks lock").status, 0);

    for (const char* option : { " --any-token", " --expect-token order:17" }) {
        m_cli->ask({ "HSET", key, "order:17", before });
        QCOMPARE(confirm(key + option, [&] { m_cli->ask({ "HSET", key, "order:17", after }); }), isSameHold ? 0 : 1);
        QCOMPARE(ask("HLEN " + key).toInt(), isSameHold ? 0 : 1);
    }
}

void CliWholeHoldTest::aRecordIsComparedWithItsHost()
{
    ask("HSET lock:import pid 4711 host web-1 count 1");
    ask("EXPIRE lock:import 600");
    QCOMPARE(confirm("lock:import --any-token", [this] { ask("HSET lock:import host web-2"); }), 1);
    QCOMPARE(confirm("lock:import --any-token", [this] { ask("HSET lock:import count 2"); }), 0);
}

void CliWholeHoldTest::aFieldBeyondTheSampleIsCompared()
{
    m_cli->ask(
        { "EVAL", "for i = 1, 20000 do redis.call('HSET', KEYS[1], 'order:' .. i, 'web-1') end", "1", "leases" });
    QCOMPARE(confirm("leases --expect-token order:17", [this] { ask("HSET leases order:17 web-2"); }), 1);
    QCOMPARE(confirm("leases --expect-token order:17", [this] { ask("HSET leases order:18 web-2"); }), 0);
    QCOMPARE(ask("HLEN leases"), "19999");
}

void CliWholeHoldTest::aLargeBatchComparesEachField()
{
    QVERIFY(QDir().mkpath(m_cli->path(u"config/lockscope"_s)));
    QFile settings(m_cli->path(u"config/lockscope/lockscope.ini"_s));
    QVERIFY(settings.open(QIODevice::WriteOnly));
    settings.write("[safety]\nmaximum-locks-per-act=100\n");
    settings.close();
    for (int i = 0; i < 21; ++i)
        ask("HSET leases" + QByteArray::number(i) + " order:17 web-1");

    QCOMPARE(confirm("--match leases*", [this] { ask("HSET leases7 order:17 web-2"); }), 1);
    QCOMPARE(ask("KEYS *"), "leases7");
}

void CliWholeHoldTest::eachRedlockMasterComparesTheField()
{
    GroupFixture masters(3);
    QByteArray selection = "locks --any-token";
    for (int i = 0; i < masters.serverCount(); ++i)
        selection += " --uri unix://" + masters.server(i).socketPath().toUtf8();
    masters.runAll({ "HSET", "locks", "order:17", confirmedOwner });

    QCOMPARE(confirm(selection, [&] { masters.runAll({ "HSET", "locks", "order:17", laterOwner }); }), 1);
    for (int i = 0; i < masters.serverCount(); ++i)
        QCOMPARE(masters.run(i, { "HLEN", "locks" }).number, 1);
}

void CliWholeHoldTest::aNewOwnerKeepsItsConnection()
{
    ask("CLIENT SETNAME web-1:4711");
    ask("HSET leases web-1:4711 job-1");
    QCOMPARE(confirm("leases --any-token --act kill-connection", [this] { ask("HSET leases web-1:4711 job-2"); }), 1);
    QCOMPARE(ask("CLIENT GETNAME"), "web-1:4711");
}

void CliWholeHoldTest::theTerminalUiComparesTheField()
{
    m_cli->ask({ "HSET", "locks", "order:17", confirmedOwner });
    m_cli->setEnvironment(u"TERM"_s, u"xterm"_s);
    PseudoTerminal terminal(160, 50);
    const auto process = terminal.start(cliPath(), { u"watch"_s }, m_cli->environment());
    QVERIFY(terminal.waitForScreen(u", complete"_s));
    terminal.type("\x1b[Br");
    QVERIFY(terminal.waitForScreen(u"Reason for the release"_s));
    terminal.type("stuck\r");
    QVERIFY(terminal.waitForScreen(u"Type yes"_s));

    m_cli->ask({ "HSET", "locks", "order:17", laterOwner });
    terminal.type("yes\r");
    QVERIFY(terminal.waitForScreen(u" changed"_s));
    QCOMPARE(ask("HGET locks order:17"), laterOwner);
    process->terminate();
    QVERIFY(process->waitForFinished());
}

void CliWholeHoldTest::anUndoAddsOnlyTheFieldAndNeedsNoDump()
{
    ask("ACL SETUSER default -dump -restore");
    ask("HSET leases order:17 web-1 order:18 web-2");
    const CliResult first = release("leases --expect-token order:17");
    const CliResult last = release("leases --any-token");

    QCOMPARE(undo(last).status, 0);
    QCOMPARE(ask("HGETALL leases"), "order:18 web-2");
    ask("DEL leases");
    QCOMPARE(undo(first).status, 0);
    QCOMPARE(ask("HGETALL leases"), "order:17 web-1");
}

void CliWholeHoldTest::anUndoKeepsTheTtlOfAField_data()
{
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<QByteArray>("field");
    QTest::addColumn<bool>("keyExpires");
    QTest::newRow("resource") << "locks"_ba
                              << "order:17"_ba << false;
    QTest::newRow("key with a TTL") << "locks"_ba
                                    << "order:17"_ba << true;
    QTest::newRow("record") << "lock:import"_ba
                            << "owner"_ba << false;
    QTest::newRow("declared record") << "whole"_ba
                                     << "by"_ba << false;
}

void CliWholeHoldTest::anUndoKeepsTheTtlOfAField()
{
    QFETCH(QByteArray, key);
    QFETCH(QByteArray, field);
    QFETCH(bool, keyExpires);
    m_cli->ask({ "HSET", key, field, confirmedOwner });
    if (ask("HEXPIRE " + key + " 600 FIELDS 1 " + field).startsWith("ERR"))
        QSKIP("the server has no hash-field TTLs");
    if (keyExpires)
        ask("EXPIRE " + key + " 6000");

    const CliResult restored = undo(release(key + " --any-token"));
    const qint64 reportedMs = restored.json().value(u"ttl_ms").toInteger();
    QVERIFY2(reportedMs > 500'000 && reportedMs <= 600'000, QByteArray(restored.out + restored.err).constData());
    const QByteArray fieldMs
        = m_cli->ask({ "EVAL", "return redis.call('HPTTL', KEYS[1], 'FIELDS', 1, ARGV[1])[1]", "1", key, field });
    QVERIFY(fieldMs.toInt() > 500'000 && fieldMs.toInt() <= reportedMs);
    const int keySeconds = ask("TTL " + key).toInt();
    QVERIFY(keyExpires ? keySeconds > 5000 : keySeconds == -1);
}

void CliWholeHoldTest::markedMembersAreRestoredWithTheirScores()
{
    ask("ZADD tenant:7 0.1234567890123456 msg_a inf msg_b 1700000000123 msg_c");
    const QByteArray before = ask("ZRANGE tenant:7 0 -1 WITHSCORES");
    QCOMPARE(run("families --mark tenant:7 lock").status, 0);

    for (const QByteArray& member : QByteArrayList { "msg_a", "msg_b", "msg_c" }) {
        QVERIFY(run("show tenant:7").out.contains(member));
        QVERIFY(run("list --json").out.contains(member));
        const CliResult released = release("tenant:7 --expect-token " + member);
        QCOMPARE(ask("ZSCORE tenant:7 " + member), "nil");
        QCOMPARE(ask("ZCARD tenant:7"), "2");
        QCOMPARE(undo(released).status, 0);
        QCOMPARE(ask("ZRANGE tenant:7 0 -1 WITHSCORES"), before);
    }
}

void CliWholeHoldTest::aMarkedMemberMustBeNamed()
{
    QCOMPARE(run("families --mark tenant:7 lock").status, 0);
    QByteArrayList selections { "--match tenant:*", "--match tenant:* --any-token --possible",
        "--filter holder:=msg_a" };
    for (const char* member : { "msg_a", "msg_b" }) {
        m_cli->ask({ "SADD", "tenant:7", member });
        const QByteArray before = ask("SCARD tenant:7");
        if (before != "1")
            selections += "tenant:7 --any-token";
        for (const QByteArray& selection : std::as_const(selections)) {
            const CliResult refused = release(selection);
            QVERIFY2(refused.status == 1 && refused.out.contains("--expect-token"), selection.constData());
            QCOMPARE(ask("SCARD tenant:7"), before);
        }
    }

    QCOMPARE(release("tenant:7 --expect-token msg_x").status, 1);
    const CliResult released = release("tenant:7 --expect-token msg_b");
    QCOMPARE(ask("SMEMBERS tenant:7"), "msg_a");
    QCOMPARE(undo(released).status, 0);
    QCOMPARE(ask("SORT tenant:7 ALPHA"), "msg_a msg_b");
}

void CliWholeHoldTest::anUnmarkedSetIsRefusedByLockscope()
{
    ask("SADD tenant:7 msg_a");
    QCOMPARE(run("families --db 1 --mark tenant:7 lock").status, 0);

    const CliResult refused = run("force-release tenant:7 --expect-token msg_a --yes --reason test");
    const QByteArray said = refused.out + refused.err;
    QCOMPARE(refused.status, 3);
    QVERIFY2(said.contains("mark the key") && !said.contains("server refused"), said.constData());
    QCOMPARE(ask("SCARD tenant:7"), "1");
}

void CliWholeHoldTest::showPrintsMembersWithTheirAges()
{
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    ask("ZADD slots " + QByteArray::number(now - 1510) + " dead " + QByteArray::number(now + 7230) + " later 5 plain");
    const QByteArray text = run("show slots").out;
    QVERIFY2(text.contains("plain  5\n") && text.contains("(25 m") && text.contains("(in 2 h"), text.constData());

    const QJsonArray members = shownMembers("slots");
    QCOMPARE(members.size(), 3);
    QVERIFY(members.at(0)[u"age_ms"].isNull());
    QCOMPARE(members.at(1)[u"name"].toString(), u"dead");
    QCOMPARE(members.at(1)[u"age_ms"].toInteger() / 60'000, 25);

    ask("HSET workers web " + QByteArray::number((now - 1510) * 1000));
    QVERIFY(run("show workers").out.contains("(25 m"));
}

void CliWholeHoldTest::showReadsLittleOfLargeCollections()
{
    m_cli->ask({ "EVAL",
        "for i = 1, 5000 do redis.call('ZADD', 'ranks', i, 'm' .. i) redis.call('SADD', 'tags', 'm' .. i) end "
        "redis.call('RPUSH', 'blobs', string.rep('x', 4e6), string.rep('y', 4e6)) "
        "redis.call('RPUSH', 'pages', string.rep('x', 3000))",
        "0" });
    const auto sentBytes = [this] {
        const QByteArray stats = ask("INFO stats");
        const QByteArray rest = stats.sliced(stats.indexOf("total_net_output_bytes:")).split(':').at(1);
        return rest.simplified().split(' ').constFirst().toLongLong();
    };

    QCOMPARE(shownMembers("ranks").at(0)[u"name"].toString(), u"m1");
    QCOMPARE(shownMembers("tags").size(), 32);
    QVERIFY(run("show ranks").out.contains("and 4968 more"));
    QCOMPARE(shownMembers("pages").at(0)[u"name"].toString().size(), 1024);
    QVERIFY(shownMembers("pages").at(0)[u"truncated"].toBool());

    const qint64 before = sentBytes();
    QVERIFY(run("show blobs").out.contains("too large"));
    QVERIFY(before > 0 && sentBytes() - before < 1'000'000);
}

void CliWholeHoldTest::showMasksSecrets()
{
    ask("HSET account:7 plan gold password hunter2");
    ask("SADD api_keys hunter2");
    ask("HSET otp:7 hunter2 hunter2");
    for (const QByteArray& key : QByteArrayList { "account:7", "api_keys", "otp:7" }) {
        const QByteArray text = run("show " + key).out;
        QVERIFY2(text.contains("[masked]") && !text.contains("hunter2"), text.constData());
        QVERIFY(!run("show --json " + key).out.contains("hunter2"));
        QVERIFY(!run("force-release --any-token --dry-run --verbose " + key).out.contains("hunter2"));
    }
    QVERIFY(run("show account:7").out.contains("plan  gold"));
}

void CliWholeHoldTest::aConfirmedCollectionIsReleasedAndRestored_data()
{
    QTest::addColumn<QByteArray>("fill");
    QTest::addColumn<QByteArray>("read");
    QTest::addColumn<QByteArray>("rest");
    QTest::newRow("list") << "RPUSH slots a b a c d"_ba
                          << "LRANGE slots 0 -1"_ba
                          << "b a d"_ba;
    QTest::newRow("set") << "SADD slots a b c"_ba
                         << "SORT slots ALPHA"_ba
                         << "b"_ba;
    QTest::newRow("zset") << "ZADD slots 0.1234567890123456 a 2 b inf c"_ba
                          << "ZRANGE slots 0 -1 WITHSCORES"_ba
                          << "b 2"_ba;
    QTest::newRow("hash") << "HSET slots a x b y c z"_ba
                          << "HMGET slots a b c"_ba
                          << " y "_ba;
}

void CliWholeHoldTest::aConfirmedCollectionIsReleasedAndRestored()
{
    QFETCH(QByteArray, fill);
    QFETCH(QByteArray, read);
    QFETCH(QByteArray, rest);
    ask(fill);
    ask("EXPIRE slots 6000");
    const QByteArray before = ask(read);
    const auto undoNewest = [this] {
        const QString entries = QString::fromUtf8(run("audit --json").out);
        qint64 newest = 0;
        for (const QRegularExpressionMatch& match : QRegularExpression(u"\"id\":(\\d+)"_s).globalMatch(entries))
            newest = std::max(newest, match.captured(1).toLongLong());
        return run("restore --yes " + QByteArray::number(newest)).status;
    };

    QCOMPARE(confirm("slots --expect-token a --expect-token c", [] {}), 0);
    QCOMPARE(ask(read), rest);
    QCOMPARE(undoNewest(), 0);
    QCOMPARE(ask(read), before);

    QCOMPARE(confirm("slots", [] {}), 0);
    QCOMPARE(ask("EXISTS slots"), "0");
    QCOMPARE(undoNewest(), 0);
    QCOMPARE(ask(read), before);
    QVERIFY(ask("TTL slots").toInt() > 5000);
}

void CliWholeHoldTest::aChangedCollectionIsLeftAlone_data()
{
    QTest::addColumn<QByteArray>("fill");
    QTest::addColumn<QByteArray>("change");
    QTest::addColumn<bool>("isMarked");
    QTest::newRow("list") << "RPUSH slots a b"_ba
                          << "RPOPLPUSH slots slots"_ba << false;
    QTest::newRow("hash") << "HSET slots a x b y"_ba
                          << "HSET slots b z"_ba << false;
    // A marked set is not read again, so only the script can notice these.
    QTest::newRow("set") << "SADD slots a b"_ba
                         << "SADD slots c"_ba << true;
    QTest::newRow("zset") << "ZADD slots 1 a 2 b"_ba
                          << "ZADD slots 3 b"_ba << true;
}

void CliWholeHoldTest::aChangedCollectionIsLeftAlone()
{
    QFETCH(QByteArray, fill);
    QFETCH(QByteArray, change);
    QFETCH(bool, isMarked);
    ask(fill);
    if (isMarked)
        QCOMPARE(run("families --mark slots lock").status, 0);

    QByteArray changed;
    const auto write = [&] {
        ask(change);
        changed = ask("DUMP slots");
    };
    QCOMPARE(confirm("slots", write), 1);
    QCOMPARE(ask("DUMP slots"), changed);
}

void CliWholeHoldTest::unattendedReleasesNeedAMarkAndEachMember()
{
    ask("RPUSH slots a b c");
    QCOMPARE(release("slots --any-token").status, 3);
    QCOMPARE(release("slots --expect-token a").status, 3);
    QCOMPARE(run("families --mark slots lock").status, 0);
    QVERIFY(release("slots --any-token").out.contains("--expect-token"));
    QCOMPARE(release("slots --expect-token a --expect-token x").status, 1);
    QVERIFY(release("--match slots --any-token").status != 0);
    QVERIFY(release("slots other --expect-token a").status != 0);
    QCOMPARE(ask("LRANGE slots 0 -1"), "a b c");

    QCOMPARE(release("slots --expect-token a --expect-token c").status, 0);
    QCOMPARE(ask("LRANGE slots 0 -1"), "b");
    const CliResult last = release("slots --any-token");
    QCOMPARE(ask("EXISTS slots"), "0");
    QCOMPARE(undo(last).status, 0);
    QCOMPARE(ask("LRANGE slots 0 -1"), "b");
}

void CliWholeHoldTest::largeCollectionsAreNotReleased()
{
    QCOMPARE(run("families --mark slots lock").status, 0);
    m_cli->ask({ "EVAL", "for i = 1, 33 do redis.call('RPUSH', 'slots', 'm' .. i) end", "0" });
    QCOMPARE(release("slots --expect-token m1").status, 3);
    QCOMPARE(ask("RPOP slots"), "m33");
    QCOMPARE(release("slots --expect-token m1").status, 0);
    QCOMPARE(ask("LLEN slots"), "31");
}

void CliWholeHoldTest::showMasksSecretsInsideMembers()
{
    ask("HSET account:7 db_pass hunter2 dsn postgres://app:hunter2@db/shop");
    m_cli->ask({ "RPUSH", "jobs", "{\"to\":\"ann\",\"args\":{\"password\":\"a\\\"hunter2\"},\"id\":7}" });
    for (const QByteArray& key : QByteArrayList { "account:7", "jobs" }) {
        for (const char* command : { "show ", "show --json ", "force-release --any-token --dry-run " }) {
            const QByteArray text = run(command + key).out;
            QVERIFY2(text.contains(key) && !text.contains("hunter2"), text.constData());
        }
    }

    const QJsonObject job = shownMembers("jobs").at(0).toObject();
    QCOMPARE(job.value(u"name").toString(), u"{\"to\":\"ann\",\"args\":{\"password\":\"***\"},\"id\":7}"_s);
    QVERIFY(job.value(u"masked").toBool());
}

void CliWholeHoldTest::theShortCardListsEachMemberOnce()
{
    ask("SADD tenant:7 msg_a msg_b");
    QCOMPARE(run("families --mark tenant:7 lock").status, 0);
    PseudoTerminal terminal(200, 50);
    const auto process = terminal.start(cliPath(), wholeHoldWords("show tenant:7"), m_cli->environment());
    QVERIFY(terminal.waitFor("diagnose tenant:7"));
    QCOMPARE(terminal.output().count("msg_b"), 1);
    QCOMPARE(CliFixture::finish(*process).status, 0);
}

void CliWholeHoldTest::thePreviewOfASemaphoreHasMixedAges()
{
    const qint64 now = QDateTime::currentSecsSinceEpoch();
    ask("ZADD semaphore:x " + QByteArray::number(now - 90'000) + " w1 " + QByteArray::number(now) + " w2");
    PseudoTerminal terminal(200, 50);
    const auto process
        = terminal.start(cliPath(), wholeHoldWords("force-release semaphore:x --reason test"), m_cli->environment());
    QVERIFY(terminal.waitFor("Type "));
    QVERIFY2(terminal.output().contains("(1 d 01 h ago)"), terminal.output().constData());
    terminal.type("no\n");
    QCOMPARE(CliFixture::finish(*process).status, 1);
}

void CliWholeHoldTest::aDeniedUndoIsAnnouncedAndWritesNothing_data()
{
    QTest::addColumn<QByteArray>("command");
    QTest::addColumn<QByteArray>("check");
    QTest::newRow("members") << "RPUSH"_ba
                             << "+acl"_ba;
    QTest::newRow("TTL") << "PEXPIRE"_ba
                         << "+acl"_ba;
    QTest::newRow("checked by a script") << "RPUSH"_ba
                                         << "-acl"_ba;
}

void CliWholeHoldTest::aDeniedUndoIsAnnouncedAndWritesNothing()
{
    QFETCH(QByteArray, command);
    QFETCH(QByteArray, check);
    const bool canCheckRights = ask("ACL DRYRUN default PING") == "OK"; // since Redis 7
    ask("RPUSH slots a");
    ask("EXPIRE slots 6000");
    QCOMPARE(run("families --mark slots lock").status, 0);
    QCOMPARE(ask("ACL SETUSER default -" + command + ' ' + check), "OK");

    const QByteArray warning = "an undo needs " + command;
    const CliResult released = run("force-release slots --any-token --yes --reason test --watch-after 0");
    QCOMPARE(released.status, 0);
    QVERIFY2(!canCheckRights || released.err.contains(warning), released.err.constData());

    QCOMPARE(run("restore --yes 1").status, 3);
    QCOMPARE(ask("EXISTS slots"), "0");
}

void CliWholeHoldTest::membersStayOutOfNotesAndReports()
{
    ask("RPUSH slots private-job");
    QByteArray written = run("show slots --note").out;
    QCOMPARE(run("families --mark slots lock").status, 0);
    const QString report = m_cli->path(u"report.json"_s);
    const CliResult released = release("slots --expect-token private-job --report " + report.toUtf8());
    QCOMPARE(released.status, 0);

    QFile file(report);
    QVERIFY(file.open(QIODevice::ReadOnly));
    written += released.out + file.readAll() + run("audit --json").out + run("show slots --note").out;
    QVERIFY(written.contains("slots") && !written.contains("private-job"));
    QVERIFY(!written.contains(tokenFingerprint("private-job").toLatin1()));
}

void CliWholeHoldTest::namedKeysFollowTheCluster()
{
    ClusterFixture cluster(3, false);
    QVERIFY(cluster.waitUntilOk());
    QByteArray selection = "--any-token --uri redis://" + cluster.nameOf(0).toUtf8();
    for (int node = 0; node < cluster.masters(); ++node) {
        const QByteArray key = cluster.keyOn(node, "lock:");
        cluster.set(node, key, confirmedOwner);
        selection += ' ' + key;
    }

    QCOMPARE(release(selection).status, 0);
    for (int node = 0; node < cluster.masters(); ++node)
        QCOMPARE(cluster.servers().run(node, { "DBSIZE" }).number, 0);
}

QTEST_GUILESS_MAIN(CliWholeHoldTest)
#include "tst_cliwholehold.moc"
