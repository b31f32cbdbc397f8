// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/evidence/holdsteps.h"
#include "reports/activityreport.h"
#include "support/awkwardbytes.h"
#include "support/testseed.h"
#include "support/tracedcapture.h"
#include "trace/commands/commandrecorder.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;

namespace lockscope {

namespace {

/// A live trace on a virtual clock.
class CommandCapture : public MonitorCapture {
public:
    explicit CommandCapture(const std::optional<QByteArray>& namedKey = {})
        : m_analysis(scopeOf(namedKey))
        , m_node(m_analysis.addNode(u"node"_s))
    {
        m_node.setTime(nowMs() * traceMillisecond);
    }

    [[nodiscard]] static QByteArray client(int host, int port = 1) { return TracedCapture::client(host, port); }
    [[nodiscard]] static QByteArray token(int number) { return TracedCapture::token(number); }
    [[nodiscard]] static QString mark(int number) { return u'#' + tokenFingerprint(token(number)); }

    NodeTrace& node()
    {
        command("10.9.9.9:1", { "PING" });
        m_node.feed(take());
        return m_node;
    }
    /// A reading. An empty value means that the key does not exist.
    void read(const QByteArray& key, const QByteArray& value = {})
    {
        node().addSeed({ key, 0, KeyType::String });
        m_node.applyReading({ 0, { key, value, -1 }, !value.isEmpty(), true, 0 }, m_node.nowUs());
    }
    /// A hold that its holder releases.
    void hold(int host, const QByteArray& key, int tokenNumber)
    {
        setNx(client(host), key, token(tokenNumber));
        wait(10);
        release(client(host), key, token(tokenNumber));
        wait(10);
    }
    [[nodiscard]] TraceReport report(bool isFinal = true)
    {
        node();
        return m_analysis.report(isFinal);
    }
    [[nodiscard]] KeyActivity activity(const QByteArray& key)
    {
        return keyActivityOf(report(), 0, key).value_or(KeyActivity());
    }

private:
    static TraceScope scopeOf(const std::optional<QByteArray>& key)
    {
        TraceScope scope;
        scope.key = key;
        return scope;
    }

    TraceAnalysis m_analysis;
    NodeTrace& m_node;
};

/// `10.0.0.1:1 DEL lock:a | released x2 !`
QStringList commandRows(const QList<KeyCommand>& commands)
{
    QStringList rows;
    for (const KeyCommand& command : commands) {
        QString row = QString::fromLatin1(command.client.address) + u' ' + command.text;
        if (command.outcome != CommandOutcome::Unknown)
            row += u" | "_s + commandOutcomeName(command.outcome);
        if (command.count > 1)
            row += u" x"_s + QString::number(command.count);
        rows += command.isAnomaly ? QString(row + u" !") : row;
    }
    return rows;
}

qint64 commandTotal(const QList<KeyCommand>& commands)
{
    qint64 total = 0;
    for (const KeyCommand& command : commands)
        total += command.count + command.omittedBefore;
    return total;
}

qint64 accessTotal(const KeyActivity& activity)
{
    qint64 total = 0;
    for (const KeyAccess& access : activity.accesses)
        total += access.count;
    return total;
}

QByteArray keyActivityJson(const std::optional<KeyActivity>& activity)
{
    JsonWriter json;
    json.beginObject();
    writeKeyActivity(json, activity);
    json.endObject();
    return json.take();
}

/// Commands on `K` in which each `V` is a value.
QByteArrayList commandsWithValues()
{
    return { "SET K V", "SET K V NX PX 5000", "SET K V XX GET", "SET K V IFEQ V", "SETEX K 60 V", "SETNX K V",
        "GETSET K V", "APPEND K V", "SETRANGE K 0 V", "MSET K V other V", "MSETNX other V K V", "MSETEX 1 K V EX 5",
        "HSET K V V V V", "HSETNX K V V", "HGET K V", "HINCRBY K V V", "HDEL K V", "HSETEX K EX 5 FIELDS 1 V V",
        "HEXPIRE K 5 FIELDS 2 V V", "SADD K V V", "SISMEMBER K V", "SMOVE K other V", "ZADD K NX V V", "ZREM K V",
        "ZRANGEBYSCORE K V V", "ZINCRBY K V V", "INCRBY K V", "LPUSH K V V", "LREM K 1 V", "LSET K 0 V", "LPOS K V",
        "LINSERT K BEFORE V V", "XADD K * V V", "PFADD K V", "GEOADD K V V V", "DELEX K IFEQ V", "DELIFEQ K V",
        "RESTORE K 0 V REPLACE", "MIGRATE V V K 0 V AUTH V", "SORT K BY V", "JSON.SET K V V", "BF.ADD K V",
        "NEWCOMMAND V K PX V", "PUBLISH K V", "EVAL V 1 K V V", "FCALL work 1 K V PX V" };
}

} // namespace

class KeyCommandsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void showsOptionsAndCommandsThatNoRuleUnderstands();
    void decidesEarlyAttemptsLater_data();
    void decidesEarlyAttemptsLater();
    void showsEachArgumentByItsRole_data();
    void showsEachArgumentByItsRole();
    void showsAReleaseWithTheWrongToken();
    void aCommandHasTheOutcomeOfItsStep();
    void anOverwriteOfAPlainWriteIsNoAcquisition();
    void certainStepsAgreeWithAccessesAndCommands();
    void showsTheStepsOfAScript();
    void showsOnlyTheKeysThatAScriptUses();
    void hidesTokensAmongKeys();
    void collapsesCyclesOfSeveralClients();
    void keepsTheCommandsAroundAnAnomaly();
    void claimsNoOutcomeWhileTheStateIsUnknown();
    void followsSuspectsThatWereNotNamed();
    void leavesOutLockscopeAndDatesConnections();
    void countsShortConnectionsByHost();
    void followsOneKeyWithoutRepeatingALine();
    void leavesEarlierReportsUnchanged();
    void accountsForEveryCommand();
    void neverShowsAValue();
    void showsNoFingerprintOfAShortCode();
    void keepsHostileBytesAsText();
    void dropsTheLeastSuspectKeysFirst();
};

void KeyCommandsTest::showsOptionsAndCommandsThatNoRuleUnderstands()
{
    CommandCapture capture("lock:a");
    capture.read("lock:a");
    capture.command(capture.client(1), { "set", "lock:a", capture.token(1), "nx", "px", "90000" });
    for (int i = 0; i < 21; ++i) {
        capture.wait(200);
        capture.command(capture.client(2), { "strlen", "lock:a" });
    }

    const KeyActivity activity = capture.activity("lock:a");
    QCOMPARE(commandRows(activity.commands),
        QStringList({ u"10.0.0.1:1 set lock:a %1 nx px 90000 | acquired"_s.arg(capture.mark(1)),
            u"10.0.0.2:1 strlen lock:a x21"_s }));
    QCOMPARE(activity.leaseMs, 90'000);
    QCOMPARE(activity.leaseCommand, u"SET NX PX");
    QCOMPARE(keyAccessText(activity.accesses.at(0)), u"10.0.0.2:1: STRLEN 21 times, 5/s");
    QCOMPARE(keyAccessText(activity.accesses.at(1)), u"10.0.0.1:1: SET (acquired)");

    const QJsonObject json = QJsonDocument::fromJson(keyActivityJson(activity)).object();
    QCOMPARE(json[u"accesses"][0][u"command"].toString(), u"STRLEN");
    QCOMPARE(json[u"accesses"][1][u"outcomes"][u"acquired"].toInt(), 1);
    QCOMPARE(json[u"commands"][1][u"client"].toString(), u"10.0.0.2:1");
    QCOMPARE(json[u"commands"][1][u"count"].toInt(), 21);
    QCOMPARE(keyActivityJson({}), R"({"accesses":null,"commands":null})");
}

void KeyCommandsTest::decidesEarlyAttemptsLater_data()
{
    // The steps are an attempt of the waiter (w), a reading of the holder's token (r) or of the waiter's (R), a renewal
    // by the holder (n), a command that replaces the key (x), and the expiry of the waiter's lease (e).
    QTest::addColumn<QString>("steps");
    QTest::addColumn<int>("refused");
    QTest::newRow("read first") << u"rww"_s << 2;
    QTest::newRow("read after one attempt") << u"wrw"_s << 2;
    QTest::newRow("read after many attempts") << u"wwwwrw"_s << 5;
    QTest::newRow("renewed after one attempt") << u"wnwn"_s << 2;
    QTest::newRow("renewed after many attempts") << u"wwwn"_s << 3;
    QTest::newRow("never known") << u"www"_s << 0;
    QTest::newRow("the first attempt succeeded") << u"wRw"_s << 1;
    QTest::newRow("one of the attempts succeeded") << u"wwRw"_s << 1;
    QTest::newRow("replaced in between") << u"wwxrw"_s << 1;
    QTest::newRow("expired in between") << u"werw"_s << 1;
}

void KeyCommandsTest::decidesEarlyAttemptsLater()
{
    QFETCH(const QString, steps);
    QFETCH(const int, refused);
    CommandCapture capture("lock:a");
    for (const QChar step : steps) {
        capture.wait(step == u'e' ? 9000 : 50);
        if (step == u'w')
            capture.setNx(CommandCapture::client(2), "lock:a", CommandCapture::token(2));
        else if (step == u'n')
            capture.extend(CommandCapture::client(1), "lock:a", CommandCapture::token(1));
        else if (step == u'x')
            capture.command(CommandCapture::client(1), { "RENAME", "other", "lock:a" });
        else if (step != u'e')
            capture.read("lock:a", CommandCapture::token(step == u'r' ? 1 : 2));
    }

    const QList<KeyAccess> accesses = capture.activity("lock:a").accesses;
    const auto attempts = std::ranges::find(accesses, u"SET"_s, &KeyAccess::command);
    QVERIFY(attempts != accesses.end());
    QCOMPARE(attempts->countOf(CommandOutcome::Refused), refused);
    const int acquired = steps.startsWith(u"wR") ? 1 : 0;
    QCOMPARE(attempts->countOf(CommandOutcome::Acquired), acquired);
    QCOMPARE(attempts->countOf(CommandOutcome::Unknown), steps.count(u'w') - refused - acquired);
}

void KeyCommandsTest::showsEachArgumentByItsRole_data()
{
    QTest::addColumn<QByteArray>("sent");
    QTest::addColumn<QString>("shown"); // empty: the command does not use the key
    const auto row = [](const char* sent, const char* shown) {
        QTest::newRow(sent) << QByteArray(sent) << QString::fromLatin1(shown);
    };
    row("SET k nx EX 60", "SET k <2 bytes> EX 60");
    row("SET k 4711 EX NaN", "SET k <4 bytes> EX NaN");
    row("SETEX k private 60", "SETEX k <7 bytes> <2 bytes>");
    row("PEXPIRE k 500 GT", "PEXPIRE k 500 GT");
    row("ZADD k GT 17 nx", "ZADD k GT <2 bytes> <2 bytes>");
    row("HEXPIRE k 9 FIELDS 2 px 5", "HEXPIRE k 9 FIELDS 2 <2 bytes> <1 byte>");
    row("RPUSH k one three", "RPUSH k <3 bytes> <5 bytes>");
    row("LRANGE k 0 -1", "LRANGE k 0 -1");
    row("BLPOP other k 0.5", "BLPOP other k 0.5");
    row("MSET other 12 k 345", "MSET other <2 bytes> k <3 bytes>");
    row("XADD k * to me", "XADD k <1 byte> <2 bytes> <2 bytes>");
    row("OBJECT IDLETIME k", "OBJECT IDLETIME k");
    row("JSON.SET k $ 12345", "JSON.SET k <1 byte> <5 bytes>");
    row("EVAL return 2 k queue:jobs 42", "EVAL <6 bytes> 2 k <10 bytes> <2 bytes>");
    row("EVAL return 5 a b c d k 42", "EVAL <6 bytes> 5 <1 byte> <1 byte> <1 byte> ... <2 bytes>");
    row("FCALL take 1 k px 42", "FCALL take 1 k <2 bytes> <2 bytes>");
    row("SET other k", "");
    row("MSET other k", "");
    row("PUBLISH k 1", "");
    row("EVAL return 0 k", "");
}

void KeyCommandsTest::showsEachArgumentByItsRole()
{
    QFETCH(QByteArray, sent);
    QFETCH(QString, shown);
    CommandCapture capture("k");
    capture.command(capture.client(1), sent.split(' '));
    QCOMPARE(capture.activity("k").commands.value(0).text, shown);
}

void KeyCommandsTest::showsAReleaseWithTheWrongToken()
{
    CommandCapture capture("lock:a");
    capture.read("lock:a");
    capture.setNx(capture.client(1), "lock:a", capture.token(1));
    capture.release(capture.client(1), "lock:a", capture.token(2), false);
    capture.release(capture.client(1), "lock:a", "null", false);

    const QString release = u"10.0.0.1:1 EVALSHA aaaaaaaa 1 lock:a %1 => GET lock:a | no_effect !"_s;
    QCOMPARE(commandRows(capture.activity("lock:a").commands),
        QStringList({ u"10.0.0.1:1 set lock:a %1 px 8000 nx | acquired"_s.arg(capture.mark(1)),
            release.arg(capture.mark(2)), release.arg(u'#' + tokenFingerprint("null")) }));
}

void KeyCommandsTest::showsTheStepsOfAScript()
{
    const QByteArray holder = TracedCapture::uuid(1) + ":7";
    const QByteArray waiter = TracedCapture::uuid(2) + ":7";
    CommandCapture capture;
    capture.redissonLock(capture.client(1), "orders", holder, true);
    capture.redissonLock(capture.client(2), "orders", waiter, false);
    capture.script(capture.client(1), { "orders" }, { "20000", holder, "4711" },
        { { "hexists", "orders", holder }, { "pexpire", "orders", "20000" } });

    const KeyActivity activity = capture.activity("orders");
    QCOMPARE(commandRows(activity.commands).join(u'\n'),
        u"10.0.0.1:1 EVALSHA aaaaaaaa 1 orders 30000 #%1 => exists orders; hincrby orders #%1 <1 byte>; "
        "pexpire orders 30000 | acquired\n"
        "10.0.0.2:1 EVALSHA aaaaaaaa 1 orders 30000 #%2 => exists orders; hexists orders #%2; pttl orders | refused\n"
        "10.0.0.1:1 EVALSHA aaaaaaaa 1 orders 20000 #%1 <4 bytes> => hexists orders #%1; pexpire orders 20000 | renewed"_s
            .arg(tokenFingerprint(holder), tokenFingerprint(waiter)));
    QCOMPARE(activity.leaseMs, 20'000);
    QVERIFY(activity.isLeaseFromScript && activity.leaseCommand == u"PEXPIRE");
}

void KeyCommandsTest::showsOnlyTheKeysThatAScriptUses()
{
    for (const char* token : { "mailer", "web-1:4121", "lock:a:mailer", "4121" }) {
        CommandCapture capture("lock:a");
        capture.script(
            capture.client(1), { "lock:a", "queue:a", token }, {}, { { "EXISTS", "lock:a" }, { "LLEN", "queue:a" } });
        QCOMPARE(capture.activity("lock:a").commands.value(0).text,
            u"EVALSHA aaaaaaaa 3 lock:a queue:a <%1 bytes> => EXISTS lock:a"_s.arg(qstrlen(token)));
    }
}

void KeyCommandsTest::hidesTokensAmongKeys()
{
    CommandCapture capture("lock:a");
    const QByteArray token = capture.token(1);
    capture.read("lock:a");
    capture.setNx(capture.client(1), "lock:a", token);
    capture.script(capture.client(1), { "lock:a", "lock:a:" + token }, { token },
        { { "GET", "lock:a" }, { "PTTL", "lock:a:" + token } });
    capture.script(capture.client(2), { "lock:a", capture.token(2) }, {}, { { "GET", "lock:a" } });
    capture.script(capture.client(1), { "lock:a", token }, {}, { { "GET", "lock:a" }, { "DEL", "lock:a" } });
    // The server does not know this script, so no step reveals the token.
    capture.script(capture.client(2), { "lock:a", "lock:a:" + capture.token(2) }, { capture.token(2) }, {});

    const KeyActivity activity = capture.activity("lock:a");
    const QByteArray json = keyActivityJson(activity);
    QVERIFY2(!json.contains(token) && !json.contains(capture.token(2)), json.constData());
    QVERIFY2(activity.commands.at(1).text.contains(u"lock:a:"_s + capture.mark(1)), json.constData());
    QVERIFY2(activity.commands.at(3).text.contains(capture.mark(1)), json.constData());
}

void KeyCommandsTest::collapsesCyclesOfSeveralClients()
{
    CommandCapture capture("lock:a");
    capture.read("lock:a");
    for (int i = 0; i < 600; ++i) {
        capture.setNx(capture.client(1 + i % 2), "lock:a", capture.token(i));
        capture.setNx(capture.client(3), "lock:a", capture.token(1000 + i));
        capture.release(capture.client(1 + i % 2), "lock:a", capture.token(i));
        capture.wait(20);
    }

    // One entry for each step of the cycle, and the latest two holds.
    const QList<KeyCommand> commands = capture.activity("lock:a").commands;
    QVERIFY2(commands.size() == 5 + 6, qPrintable(commandRows(commands).join(u'\n')));
    QCOMPARE(commandTotal(commands), 1800);
    QVERIFY(commands.at(0).count == 299 && commands.at(0).hasOtherArguments && !commands.at(0).hasOtherClients);
    QVERIFY(commands.at(1).count == 598 && commands.at(1).outcome == CommandOutcome::Refused);
    QVERIFY(commands.constLast().count == 1 && commands.constLast().text.contains(capture.mark(599)));
}

void KeyCommandsTest::keepsTheCommandsAroundAnAnomaly()
{
    CommandCapture capture;
    capture.read("lock:a");
    for (int i = 0; i < 300; ++i)
        capture.hold(1 + i % 7, "lock:a", 1000 + i);
    capture.setNx(capture.client(1), "lock:a", capture.token(1), 1000);
    for (int i = 0; i < 18; ++i) {
        capture.wait(50);
        capture.setNx(capture.client(2), "lock:a", capture.token(2));
    }
    capture.wait(500);
    capture.setNx(capture.client(2), "lock:a", capture.token(2));
    capture.wait(500);
    capture.release(capture.client(1), "lock:a", capture.token(1), false);
    capture.release(capture.client(2), "lock:a", capture.token(2));
    for (int i = 0; i < 300; ++i)
        capture.hold(1 + i % 7, "lock:a", 2000 + i);

    const QString rows = commandRows(capture.activity("lock:a").commands).join(u'\n');
    QVERIFY2(rows.contains(u"10.0.0.1:1 set lock:a %1 px 1000 nx | acquired\n"
                           "10.0.0.2:1 set lock:a %2 px 8000 nx | refused x18\n"
                           "10.0.0.2:1 set lock:a %2 px 8000 nx | acquired\n"
                           "10.0.0.1:1 EVALSHA aaaaaaaa 1 lock:a %1 => GET lock:a | no_effect !\n"
                           "10.0.0.2:1 EVALSHA aaaaaaaa 1 lock:a %2 => GET lock:a; DEL lock:a | released\n"_s.arg(
                               capture.mark(1), capture.mark(2))),
        qPrintable(rows));
    QCOMPARE(rows.count(u'!'), 1);
}

void KeyCommandsTest::claimsNoOutcomeWhileTheStateIsUnknown()
{
    CommandCapture capture;
    capture.setNx(capture.client(1), "lock:a", capture.token(1));
    capture.setNx(capture.client(2), "lock:a", capture.token(2));
    capture.command(capture.client(3), { "DEL", "lock:a" });

    const KeyActivity activity = capture.activity("lock:a");
    QCOMPARE(std::ranges::count(activity.commands, CommandOutcome::Unknown, &KeyCommand::outcome), 3);
    QVERIFY(!activity.leaseMs);
}

void KeyCommandsTest::followsSuspectsThatWereNotNamed()
{
    CommandCapture capture;
    capture.read("lock:idle", capture.token(1));
    for (int i = 0; i < 10; ++i) {
        capture.command(capture.client(1), { "INCR", "semaphore:pdf" });
        capture.command(capture.client(1), { "DECR", "semaphore:pdf" });
        capture.command(capture.client(2), { "SETNX", "nightly", "1" });
        capture.command(capture.client(3), { "GET", "cache:page" });
        capture.wait(100);
    }

    QCOMPARE(capture.activity("semaphore:pdf").accesses.size(), 2);
    QCOMPARE(accessTotal(capture.activity("nightly")), 10);
    const TraceReport report = capture.report();
    const std::optional<KeyActivity> idle = keyActivityOf(report, 0, "lock:idle");
    QVERIFY(idle && idle->accesses.isEmpty());
    QVERIFY(!keyActivityOf(report, 0, "cache:page") && !keyActivityOf(report, 1, "nightly"));

    // Without MONITOR, nothing is known even about a named key.
    TraceScope scope;
    scope.key = "lock:a";
    TraceAnalysis refused(scope);
    refused.addNode(u"node"_s).addSeed({ "lock:a" });
    QVERIFY(!keyActivityOf(refused.report(), 0, "lock:a"));
}

void KeyCommandsTest::leavesOutLockscopeAndDatesConnections()
{
    CommandCapture capture("lock:a");
    capture.command(capture.client(7), { "PING", "lockscope-trace:0123:1" });
    capture.command(capture.client(8), { "CLIENT", "SETNAME", "lockscope" });
    for (const int host : { 1, 2, 7, 8, 9 })
        capture.command(capture.client(host), { host < 7 ? "GET" : "PTTL", "lock:a" });
    QVERIFY(capture.activity("lock:a").mayIncludeLockscope);

    capture.node().setClients(parseListedClients("addr=10.0.0.1:1 name=billing age=720\n"
                                                 "addr=10.0.0.9:1 name=lockscope-watch age=1\n"));
    capture.wait(2000);
    const KeyActivity activity = capture.activity("lock:a");
    QCOMPARE(commandRows(activity.commands), QStringList({ u"10.0.0.1:1 GET lock:a"_s, u"10.0.0.2:1 GET lock:a"_s }));
    QCOMPARE(activity.accesses.size(), 2);
    QCOMPARE(keyAccessText(activity.accesses.at(0)), u"billing (10.0.0.1:1), connected for 12 m 02 s: GET");
    QCOMPARE(keyAccessText(activity.accesses.at(1)), u"10.0.0.2:1, disconnected: GET");
    QVERIFY(!activity.mayIncludeLockscope);
}

void KeyCommandsTest::countsShortConnectionsByHost()
{
    CommandCapture capture("lock:a");
    capture.read("lock:a", capture.token(0));
    for (int i = 1; i <= 400; ++i) {
        capture.setNx(capture.client(1 + i % 2, i), "lock:a", capture.token(i));
        capture.wait(100);
    }

    const KeyActivity activity = capture.activity("lock:a");
    QCOMPARE(activity.accesses.size(), 2);
    QCOMPARE(keyAccessText(activity.accesses.at(0)), u"10.0.0.2 (several connections): SET 200 times, 5/s (refused)");
    QCOMPARE(activity.commands.size(), 4);
    QVERIFY(activity.commands.constLast().hasOtherClients && commandTotal(activity.commands) == 400);
}

void KeyCommandsTest::followsOneKeyWithoutRepeatingALine()
{
    CommandCapture capture("lock:a");
    capture.read("lock:a", capture.token(0));
    TraceActivity::Position position;
    QList<KeyCommand> lines;
    for (int i = 1; i <= 1000; ++i) {
        capture.setNx(capture.client(1), "lock:a", capture.token(1));
        capture.setNx(capture.client(1), "lock:b", capture.token(1));
        capture.wait(10);
        // A reader may miss live reports.
        if (const TraceReport live = i % 50 == 0 ? capture.report(false) : TraceReport(); i % 150 == 0)
            lines += live.activity->followedAfter(position);
    }
    QCOMPARE(commandTotal(lines), 900);

    lines += capture.report().activity->followedAfter(position);
    QCOMPARE(lines.size(), 10);
    QCOMPARE(commandTotal(lines), 1000);
    QVERIFY(capture.report().activity->followedAfter(position).isEmpty());

    // A reader that falls far behind learns how much it has missed.
    for (int i = 0; i < 2100; ++i) {
        capture.command(capture.client(1), { "GET", "lock:a" });
        capture.wait(1000);
    }
    lines = capture.report().activity->followedAfter(position);
    QCOMPARE(lines.constFirst().omittedBefore, 100);
    QCOMPARE(keyCommandLines(lines).constFirst(), u"(commands omitted: 100)");
}

void KeyCommandsTest::leavesEarlierReportsUnchanged()
{
    CommandCapture capture("lock:a");
    capture.command(capture.client(1), { "GET", "lock:a" });
    const TraceReport earlier = capture.report(false);
    capture.command(capture.client(1), { "GET", "lock:a" });

    QCOMPARE(accessTotal(capture.activity("lock:a")), 2);
    QCOMPARE(accessTotal(keyActivityOf(earlier, 0, "lock:a").value_or(KeyActivity())), 1);
}

void KeyCommandsTest::accountsForEveryCommand()
{
    QRandomGenerator random(testSeed());
    for (int round = 0; round < 8; ++round) {
        CommandCapture capture("lock:a");
        const int count = random.bounded(1, 500);
        const int hosts = random.bounded(1, 200);
        for (int i = 0; i < count; ++i) {
            const QByteArray client = capture.client(random.bounded(hosts), random.bounded(3));
            const QByteArray token = capture.token(random.bounded(5));
            if (const int kind = random.bounded(6); kind < 2)
                capture.setNx(client, "lock:a", token, random.bounded(1, 4) * 100);
            else if (kind == 2)
                capture.release(client, "lock:a", token, random.bounded(2) == 0);
            else if (kind == 3)
                capture.command(client, { random.bounded(2) == 0 ? "DEL" : "GET", "lock:a" });
            else
                capture.command(client, { "MODULE" + QByteArray::number(random.bounded(hosts)), "lock:a" });
            capture.wait(random.bounded(50));
        }

        const KeyActivity activity = capture.activity("lock:a");
        QVERIFY(activity.commands.size() <= mostKeyCommands && activity.accesses.size() <= 100);
        QVERIFY(std::ranges::is_sorted(activity.commands, {}, &KeyCommand::atMs));
        QCOMPARE(commandTotal(activity.commands), count);
        QCOMPARE(accessTotal(activity), count);
        TraceActivity::Position position;
        QCOMPARE(commandTotal(capture.report().activity->followedAfter(position)), count);
    }
}

void KeyCommandsTest::neverShowsAValue()
{
    QRandomGenerator random(testSeed());
    const QByteArrayList commands = commandsWithValues();
    // Every value contains these digits, which no fingerprint, size or time is long enough to contain.
    const QByteArray secret = "918273645";
    const auto value = [&] {
        const QByteArrayList values { secret, secret + ".5", "{\"card\":" + secret + '}',
            "user" + secret + "@a.example", TracedCapture::token(random.bounded(3)).left(23) + secret,
            secret + QByteArray(2000, 'x'), awkwardBytes(random) + secret };
        return values.at(random.bounded(int(values.size())));
    };

    for (int round = 0; round < 72; ++round) {
        const QByteArray key = round % 2 == 0 ? "lock:a" : "profile";
        const QByteArrayList values { value(), value(), value() };
        const auto words = [&](const QByteArray& pattern) {
            QByteArrayList all = pattern.split(' ');
            for (QByteArray& word : all)
                word = word == "K" ? key : (word == "V" ? values.at(random.bounded(3)) : word);
            return all;
        };
        const auto anyCommand = [&] { return words(commands.at(random.bounded(int(commands.size()) - 2))); };

        CommandCapture capture(key);
        for (int i = 0; i < 4; ++i) {
            capture.command(capture.client(1), words(commands.at((round * 4 + i) % commands.size())));
            capture.script(capture.client(2), { key }, values, { { "GET", key }, anyCommand(), anyCommand() });
        }
        const KeyActivity activity = capture.activity(key);
        const QByteArray shown = keyActivityJson(activity) + keyCommandLines(activity.commands).join(u'\n').toUtf8();
        QVERIFY(accessTotal(activity) >= 4);
        QVERIFY2(!shown.contains(secret), shown.constData());
    }

    // Data gets no fingerprint either, because a short value could be guessed from it.
    CommandCapture capture("profile");
    capture.read("profile", "4711");
    capture.command(capture.client(1), { "GET", "profile" });
    capture.command(capture.client(1), { "SET", "profile", "4711" });
    capture.script(capture.client(1), { "profile" }, { "4712" }, { { "SET", "profile", "4712" } });
    capture.command(capture.client(1), { "APPEND", "profile", QByteArray(5000, '\n') });
    const QByteArray json = keyActivityJson(capture.activity("profile"));
    QVERIFY2(!json.contains('#') && json.contains("APPEND profile <5000 bytes>"), json.constData());
}

void KeyCommandsTest::showsNoFingerprintOfAShortCode()
{
    for (const QByteArray& key : { "otp:bob"_ba, "sms:bob"_ba, "lock:bob"_ba }) {
        for (const QByteArray& code : { "730415"_ba, "K7Q29XPA"_ba, "sunshine"_ba }) {
            CommandCapture capture(key);
            capture.read(key);
            for (const int host : { 1, 1, 2 })
                capture.setNx(capture.client(host), key, code);
            // Under a neutral name, this script would prove that the key is a lock.
            if (!key.startsWith("sms"))
                capture.release(capture.client(1), key, code);

            const QByteArray json = keyActivityJson(capture.activity(key));
            QVERIFY2(json.contains('#') == (key.startsWith("lock") && code != "730415"), json.constData());
        }
    }
}

void KeyCommandsTest::keepsHostileBytesAsText()
{
    QRandomGenerator random(testSeed());
    for (int round = 0; round < 40; ++round) {
        const QByteArray key = awkwardBytes(random) + "\1\2";
        CommandCapture capture(key);
        capture.command(capture.client(1), { "CLIENT", "SETNAME", awkwardBytes(random) });
        capture.command(capture.client(1), { "DEL", key, awkwardBytes(random) + '\1' });
        capture.command(capture.client(1), { awkwardBytes(random) + '\2', key });
        capture.script(capture.client(1), { key, awkwardBytes(random) + '\2' }, { capture.token(1) },
            { { "SET", key, capture.token(1), "NX" } });

        const KeyActivity activity = capture.activity(key);
        QCOMPARE(activity.commands.size(), 3);
        QVERIFY(activity.commands.constLast().text.contains(capture.mark(1)));
        QVERIFY(QJsonDocument::fromJson(keyActivityJson(activity)).isObject());
        QString shown = keyCommandLines(activity.commands).join(u' ');
        for (const KeyAccess& access : activity.accesses)
            shown += keyAccessText(access);
        const auto isControl
            = [](QChar c) { return c.category() == QChar::Other_Control || c.category() == QChar::Other_Format; };
        QVERIFY2(std::ranges::none_of(shown, isControl), qPrintable(shown));
    }
}

void KeyCommandsTest::dropsTheLeastSuspectKeysFirst()
{
    constexpr size_t budget = 50'000;
    TraceScope scope;
    scope.key = "named";
    TracedKeys keys(scope, FamilyRegistry::instance());
    const RetryLoops loops({});
    CommandRecorder recorder(scope, keys, loops, budget);
    PeerTable peers;
    size_t peak = 0;
    MonitorParser parser(
        [&](const MonitorLine& line) {
            recorder.begin(line, peers.peer(line.client));
            recorder.end(line);
            peak = std::max(peak, recorder.approximateBytes());
        },
        [](const MonitorLine*) {});
    MonitorCapture capture;
    const auto use = [&](const QByteArray& key, int attempts) {
        TracedKey& traced = keys.add(0, key, KeyType::String);
        for (int i = 0; i < attempts; ++i) {
            LockEffect attempt;
            attempt.kind = LockEffect::Kind::Attempt;
            capture.wait(3000);
            attempt.timeUs = capture.nowMs() * traceMillisecond;
            attempt.client = &peers.peer(traceView(TracedCapture::client(i)));
            traced.trace.apply(attempt);
        }
        capture.command("10.0.0.1:1", { "SETNX", key, "1" });
        parser.feed(capture.take());
    };
    const auto isKnown = [&](const QByteArray& key) {
        return makeTraceActivity({ recorder.snapshot(0, false) }, scope)->find(0, key).has_value();
    };

    use("named", 0);
    use("lock:0", 3);
    for (int i = 0; i < 500; ++i)
        use("seen:" + QByteArray::number(i), 1);
    QVERIFY(isKnown("lock:0") && isKnown("seen:499"));
    QVERIFY(!isKnown("seen:0")); // and not reported as unused

    for (int i = 1; i < 500; ++i)
        use("lock:" + QByteArray::number(i), 3);
    QVERIFY(isKnown("lock:0") && !(isKnown("lock:240") && isKnown("lock:250")) && !isKnown("seen:499"));
    QCOMPARE(makeTraceActivity({ recorder.snapshot(0, true) }, scope)
                 ->find(0, "named")
                 .value_or(KeyActivity())
                 .commands.size(),
        1);
    QVERIFY(peak > budget / 2 && peak <= budget);
}

void KeyCommandsTest::aCommandHasTheOutcomeOfItsStep()
{
    const QList<std::tuple<int, QByteArrayList, StepOutcome, CommandOutcome>> endings {
        { 1, { "DEL", "lock:a" }, StepOutcome::Released, CommandOutcome::Released },
        { 2, { "DEL", "lock:a" }, StepOutcome::Deleted, CommandOutcome::Deleted },
        { 2, { "SETEX", "lock:a", "9", CommandCapture::token(2) }, StepOutcome::Overwrote, CommandOutcome::Overwrote },
    };
    for (const auto& [host, words, stepOutcome, outcome] : endings) {
        CommandCapture capture("lock:a");
        capture.read("lock:a");
        capture.setNx(capture.client(1), "lock:a", capture.token(1));
        capture.wait(500);
        capture.setNx(capture.client(2), "lock:a", capture.token(2));
        capture.command(capture.client(host), words);

        const KeyActivity activity = capture.activity("lock:a");
        const auto access
            = std::ranges::find(activity.accesses, QString::fromLatin1(words.first()), &KeyAccess::command);
        QVERIFY(access != activity.accesses.end());
        QCOMPARE(access->countOf(outcome), 1);
        QCOMPARE(activity.commands.constLast().outcome, outcome);

        const QList<HoldStep> steps = activity.holds->current.steps + activity.holds->odd.steps;
        QVERIFY(std::ranges::count(steps, stepOutcome, &HoldStep::outcome) > 0);
    }
}

void KeyCommandsTest::anOverwriteOfAPlainWriteIsNoAcquisition()
{
    CommandCapture capture("lock:a");
    capture.read("lock:a");
    capture.setNx(capture.client(1), "lock:a", capture.token(1));
    capture.wait(100);
    capture.command(capture.client(2), { "SET", "lock:a", capture.token(2), "XX" });
    capture.wait(100);
    capture.command(capture.client(3), { "GETSET", "lock:a", capture.token(3) });

    const KeyActivity activity = capture.activity("lock:a");
    const auto access = std::ranges::find(activity.accesses, u"GETSET"_s, &KeyAccess::command);
    QVERIFY(access != activity.accesses.end());
    QCOMPARE(access->countOf(CommandOutcome::Overwrote), 1);
    QCOMPARE(activity.commands.constLast().outcome, CommandOutcome::Overwrote);
    QCOMPARE(activity.holds->current.steps.value(0).outcome, StepOutcome::Overwrote);
}

/// The steps cover one hold, so each sequence is one hold. A reading or a renewal proves it at a random moment, if
/// ever.
void KeyCommandsTest::certainStepsAgreeWithAccessesAndCommands()
{
    QRandomGenerator random(testSeed());
    for (int round = 0; round < 60; ++round) {
        CommandCapture capture("lock:a");
        bool isProven = random.bounded(4) == 0;
        if (isProven)
            capture.read("lock:a");
        capture.setNx(capture.client(1), "lock:a", capture.token(1));
        qint64 attempts = 0;
        for (int left = random.bounded(12); left > 0; --left) {
            capture.wait(random.bounded(20, 200));
            const int kind = random.bounded(6);
            const QByteArray waiter = capture.client(random.bounded(2, 5));
            if (kind == 0)
                capture.read("lock:a", capture.token(1));
            else if (kind == 1)
                capture.extend(capture.client(1), "lock:a", capture.token(1));
            else if (kind == 2)
                capture.command(waiter, { "SETNX", "lock:a", capture.token(100 + left) });
            else
                capture.setNx(waiter, "lock:a", capture.token(100 + left));
            isProven = isProven || kind < 2;
            attempts += kind < 2 ? 0 : 1;
        }

        const KeyActivity activity = capture.activity("lock:a");
        for (const StepOutcome named : { StepOutcome::Acquired, StepOutcome::Refused }) {
            const CommandOutcome outcome = commandOutcomeOf(named);
            qint64 inSteps = 0;
            qint64 inAccesses = 0;
            qint64 inCommands = 0;
            for (const HoldStep& step : activity.holds->current.steps)
                inSteps += step.isCertain && step.outcome == named ? step.count : 0;
            for (const KeyAccess& access : activity.accesses)
                inAccesses += access.countOf(outcome);
            for (const KeyCommand& command : activity.commands)
                inCommands += command.outcome == outcome ? command.count : 0;

            const qint64 sent = named == StepOutcome::Acquired ? 1 : attempts;
            QCOMPARE(inSteps, isProven ? sent : 0);
            QCOMPARE(inAccesses, inSteps);
            QCOMPARE(inCommands, inSteps);
        }
    }
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::KeyCommandsTest)
#include "tst_keycommands.moc"
