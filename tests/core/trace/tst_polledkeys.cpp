// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/polledrows.h"
#include "families/nonlockfilter.h"
#include "support/tracedcapture.h"

#include <QMap>
#include <QTest>

#include <array>
#include <functional>

using namespace lockscope;

namespace {

/// A live trace of a server whose keys are strings without a TTL, unless `contents` has them.
class PollCapture : public TracedCapture {
public:
    PollCapture()
        : TracedCapture(QStringLiteral("node"))
    {
        node().setClients(parseListedClients(QByteArray(QByteArray("name=lockscope-watch addr=") + ownAddress)));
    }

    void store(const QByteArray& key, KeyType type, const std::vector<KeyElement>& elements = {}, qint64 ttlMs = -1)
    {
        contents[key] = { .key = key, .value = "value", .ttlMs = ttlMs, .type = type, .elements = elements };
    }
    void ask(const Words& words) { command(client(1), words); }
    void call(const QList<Words>& steps) { script(client(1), { steps.first().at(1) }, { "worker" }, steps); }

    /// Calls `step` with the number of the round twice a second, and answers the trace's readings in between.
    void repeat(const std::function<void(int)>& step, int seconds = 20)
    {
        for (int round = 0; round < 2 * seconds; ++round) {
            step(round);
            wait(500);
            NodeTrace& trace = node();
            for (const TraceReadRequest& request : trace.takePolledRequests()) {
                const KeySample sample = contents.value(request.key, { request.key, "value" });
                trace.applyReading({ .database = request.database,
                                       .sample = sample,
                                       .exists = sample.ttlMs != -2,
                                       .hasContent = request.type == sample.type,
                                       .idleSeconds = 900,
                                       .isPolled = true },
                    trace.nowUs());
            }
        }
    }

    [[nodiscard]] QList<PolledKey> rows(const LockQuery* query = nullptr)
    {
        const TraceReport trace = report();
        ProblemReport diagnosis;
        choosePolledKeys(diagnosis, &trace, query);
        return diagnosis.polledKeys;
    }
    [[nodiscard]] QByteArray keys(const LockQuery* query = nullptr)
    {
        QByteArrayList names;
        for (const QList<PolledKey> all = rows(query); const PolledKey& row : all)
            names += row.key;
        return names.join(' ');
    }

    static constexpr const char* ownAddress = "10.8.8.8:1";
    QMap<QByteArray, KeySample> contents;
};

/// `A b; C d` as two commands.
QList<QByteArrayList> pollCommandsOf(const QByteArray& text)
{
    QList<QByteArrayList> commands;
    for (const QByteArrayList parts = text.split(';'); const QByteArray& part : parts)
        commands += part.trimmed().split(' ');
    return commands;
}

/// A different word without a digit for each number.
QByteArray pollWordOf(int number)
{
    QByteArray word = QByteArray::number(number);
    for (char& digit : word)
        digit = char(digit - '0' + 'a');
    return word;
}

} // namespace

/// The keys that clients keep asking for, and that do not change.
class PolledKeysTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anyRequestNamesTheKey_data();
    void anyRequestNamesTheKey();
    void aKeyThatChangesIsNotListed_data();
    void aKeyThatChangesIsNotListed();
    void aRowHasTheFacts();
    void theOldestMemberDecidesAboutACollection();
    void aStuckMemberIsFoundAmongOthers();
    void missingExpiringAndOwnKeysAreLeftOut();
    void rowsFollowTheirKindAndTtl();
    void largeGroupsAreLeftOutUnlessANameNarrowsThem();
    void aCacheThatIsReadAtRandomGetsNoRows();
    void markedKeysAreLeftOut();
    void onlyObservedHarmReplacesTheRows();
    void hotKeysDisplaceNoStuckKey();
    void memoryIsBoundedBesideManyKeys();
    void aScriptThatAddsAMemberIsNotRefused();
};

void PolledKeysTest::anyRequestNamesTheKey_data()
{
    QTest::addColumn<QByteArray>("commands");
    QTest::addColumn<QByteArray>("type");
    QTest::addColumn<int>("kind");
    QTest::addColumn<bool>("isScript");
    const auto row = [](const char* commands, const char* type, PollKind kind) {
        QTest::newRow(commands) << QByteArray(commands) << QByteArray(type) << int(kind) << false;
        const PollKind ofScript = kind == PollKind::RefusedWrite ? kind : PollKind::NoEffect;
        QTest::addRow("script %s", commands) << QByteArray(commands) << QByteArray(type) << int(ofScript) << true;
    };
    row("SET k 1 NX EX 60", "string", PollKind::RefusedWrite);
    row("SETNX k 1; EXPIRE k 60", "string", PollKind::RefusedWrite);
    row("GETSET k 1", "string", PollKind::RefusedWrite);
    row("HSETNX k m 1", "hash", PollKind::RefusedWrite);
    row("SADD k m", "set", PollKind::RefusedWrite);
    row("ZADD k NX 1 m", "zset", PollKind::RefusedWrite);
    row("INCR k; DECR k", "string", PollKind::NoEffect);
    row("EXISTS k", "string", PollKind::Test);
    row("LLEN k", "list", PollKind::Test);
    row("SISMEMBER k m", "set", PollKind::Test);
    row("ZREMRANGEBYSCORE k 0 1; ZCARD k; EXPIRE k 60", "zset", PollKind::Test);
    row("ZADD k 5 own; ZRANK k own; ZREM k own", "zset", PollKind::Test);
    row("GET k", "string", PollKind::Read);
    row("HGETALL k", "hash", PollKind::Read);
}

void PolledKeysTest::anyRequestNamesTheKey()
{
    QFETCH(const QByteArray, commands);
    QFETCH(const QByteArray, type);
    QFETCH(const int, kind);
    QFETCH(const bool, isScript);
    PollCapture capture;
    capture.store("k", keyTypeByName(type), { { "m" } });
    const QList<QByteArrayList> steps = pollCommandsOf(commands);
    capture.repeat([&](int round) {
        if (isScript)
            return capture.call(steps);
        for (const QByteArrayList& step : round % 2 == 0 ? steps : QList<QByteArrayList> { { "MULTI" } } + steps)
            capture.ask(step);
        capture.ask({ "EXEC" });
    });
    QCOMPARE(capture.keys(), "k");
    QCOMPARE(int(capture.rows().constFirst().kind), kind);
}

void PolledKeysTest::aKeyThatChangesIsNotListed_data()
{
    QTest::addColumn<QByteArray>("request");
    QTest::addColumn<QByteArray>("change");
    QTest::addColumn<QByteArray>("type");
    const auto row = [](const char* request, const char* change, const char* type) {
        QTest::addRow("%s, %s", request, change) << QByteArray(request) << QByteArray(change) << QByteArray(type);
    };
    row("SET k 1 NX", "DEL k", "string");
    row("GET k", "SET k 2", "string");
    row("GET k", "INCR k", "string");
    row("EXISTS k", "APPEND k 1", "string");
    row("LLEN k", "LPOP k", "list");
    row("SADD k m", "SREM k m", "set");
    row("HGETALL k", "HINCRBY k n 1", "hash");
    row("ZCARD k", "ZADD k 7 m", "zset");
}

void PolledKeysTest::aKeyThatChangesIsNotListed()
{
    QFETCH(const QByteArray, request);
    QFETCH(const QByteArray, change);
    QFETCH(const QByteArray, type);
    PollCapture capture;
    capture.repeat([&](int round) {
        const int changes = round / 12;
        capture.store("k", keyTypeByName(type), { { .name = "m", .score = double(changes) } });
        if (round % 12 == 0)
            capture.ask(change.split(' '));
        capture.ask(request.split(' '));
    });
    QCOMPARE(capture.keys(), "");
}

void PolledKeysTest::aRowHasTheFacts()
{
    PollCapture capture;
    capture.store("seen:7", KeyType::String, {}, 3'600'000);
    capture.select(3);
    capture.repeat([&](int round) { capture.command(PollCapture::client(round % 2), { "set", "seen:7", "1", "nx" }); });

    const PolledKey row = capture.rows().value(0);
    QCOMPARE(row.key + ' ' + row.command, "seen:7 SET NX");
    QCOMPARE(row.database, 3);
    QCOMPARE(qRound(row.perSecond), 2);
    QCOMPARE(row.clients.size(), 2);
    QVERIFY(row.ttlMs > 3'570'000 && row.ttlMs < 3'600'000);
    QCOMPARE(row.idleSeconds, 900);
}

void PolledKeysTest::theOldestMemberDecidesAboutACollection()
{
    for (const bool hasDeadSlot : { true, false }) {
        PollCapture capture;
        const KeyElement dead { .name = "dead", .score = double(capture.nowMs()) / 1000 - 1500 };
        capture.repeat([&](int round) {
            const KeyElement live { .name = "live" + QByteArray::number(round), .score = double(capture.nowMs()) };
            capture.ask({ "ZREM", "slots", "live" + QByteArray::number(round - 1) });
            capture.ask({ "ZADD", "slots", "1", live.name });
            capture.store("slots", KeyType::SortedSet, hasDeadSlot ? std::vector { dead, live } : std::vector { live });
            capture.call({ { "ZCARD", "slots" } });
        });
        QCOMPARE(capture.keys(), hasDeadSlot ? "slots" : "");
        QVERIFY(!hasDeadSlot || capture.rows().constFirst().oldestMemberMs >= 1'500'000);
    }
}

void PolledKeysTest::aStuckMemberIsFoundAmongOthers()
{
    for (const bool isStuck : { true, false }) {
        PollCapture capture;
        capture.store("started", KeyType::Set, { { "old" } });
        capture.repeat([&](int round) {
            for (int job = 0; job < 5; ++job)
                capture.ask({ "SADD", "started", QByteArray::number(round * 5 + job) });
            if (isStuck)
                capture.ask({ "SADD", "started", "old" });
        });
        QCOMPARE(capture.keys(), isStuck ? "started" : "");
    }
}

void PolledKeysTest::missingExpiringAndOwnKeysAreLeftOut()
{
    PollCapture capture;
    capture.store("absent", KeyType::String, {}, -2);
    capture.store("throttle", KeyType::String, {}, 3000);
    capture.repeat([&](int round) {
        capture.ask({ "EXISTS", "absent" });
        capture.ask({ "SET", "throttle", "1", "NX", "EX", "3" });
        capture.extend(PollCapture::client(1), "renewed", PollCapture::token(1));
        capture.command(PollCapture::ownAddress, { "EXISTS", "watched" });
        capture.command("unix:/run/redis.sock", { "PTTL", "watched" });
        if (round < 4)
            capture.ask({ "GET", "brief" });
    });
    QCOMPARE(capture.keys(), "");
}

void PolledKeysTest::rowsFollowTheirKindAndTtl()
{
    PollCapture capture;
    capture.store("leased", KeyType::String, {}, 3'600'000);
    capture.store("cached", KeyType::String, {}, 3'600'000);
    capture.repeat([&](int) {
        for (const QByteArrayList& words : pollCommandsOf(
                 "GET cached; GET cached; GET read; EXISTS tested; SETNX leased 1; SETNX leased 1; SETNX set 1"))
            capture.ask(words);
        capture.call({ { "GET", "scripted" } });
    });
    QCOMPARE(capture.keys(), "set leased scripted tested read");
}

void PolledKeysTest::largeGroupsAreLeftOutUnlessANameNarrowsThem()
{
    for (const int count : { 15, 16 }) {
        PollCapture capture;
        capture.repeat([&](int) {
            for (int i = 0; i < count; ++i)
                capture.ask({ "GET", "weeklyInvoice:" + QByteArray::number(100 + i) });
        });
        QCOMPARE(capture.rows().size(), count == 15 ? 5 : 0);

        const LockQuery name("weekly-invoice-107", LockQuery::Kind::Name);
        QCOMPARE(capture.keys(&name), "weeklyInvoice:107");
    }
}

void PolledKeysTest::aCacheThatIsReadAtRandomGetsNoRows()
{
    PollCapture capture;
    capture.repeat([&](int round) {
        // Thirty keys are read twice, and two others four times.
        if (round < 30) {
            capture.ask({ "GET", "product:" + QByteArray::number(100 + round) });
            capture.ask({ "GET", "product:" + QByteArray::number(100 + round) });
        }
        if (round % 10 == 0) {
            capture.ask({ "GET", "product:201" });
            capture.ask({ "GET", "product:202" });
            capture.ask({ "GET", "import" });
            capture.ask({ "EXISTS", "product:301" });
        }
        capture.ask({ "GET", "product:302" });
    });
    QCOMPARE(capture.keys(), "product:301 import product:302");
}

void PolledKeysTest::markedKeysAreLeftOut()
{
    PollCapture capture;
    capture.repeat([&](int) { capture.ask({ "EXISTS", "settings" }); });
    TraceReport trace = capture.report();
    QCOMPARE(trace.polledKeys.size(), 1);

    KeyMarks marks;
    marks.set(0, "settings", { KeyMark::None, {} });
    removeNonLocks(trace, marks, FamilyRegistry::instance());
    QVERIFY(trace.polledKeys.isEmpty());
}

void PolledKeysTest::onlyObservedHarmReplacesTheRows()
{
    TraceReport trace;
    trace.polledKeys = { { .key = "flag", .wasRead = true } };
    for (const TraceFinding::Kind kind : { TraceFinding::Kind::NonAtomicRelease, TraceFinding::Kind::ForeignRelease }) {
        ProblemReport report;
        report.problems = { Problem::of(Rule::Misuse, TraceSeverity::Warning, TraceCertainty::Observed) };
        report.problems.front().finding.emplace().kind = kind;
        choosePolledKeys(report, &trace);
        QCOMPARE(report.polledKeys.size(), kind == TraceFinding::Kind::NonAtomicRelease ? 1 : 0);
    }
}

void PolledKeysTest::hotKeysDisplaceNoStuckKey()
{
    for (const bool isOneGroup : { true, false }) {
        PollCapture capture;
        const auto step = [&](int round) {
            for (int i = 0; i < 20 * 250; ++i)
                capture.ask({ "GET", "page:" + (isOneGroup ? QByteArray::number(i % 20) : pollWordOf(i % 20)) });
            if (round % 4 == 0)
                capture.ask({ "GET", "import" });
        };
        capture.repeat(step, 7);
        QCOMPARE(capture.rows().value(0).key, "import");
        QCOMPARE(capture.rows().size(), isOneGroup ? 1 : 5);
    }
}

/// Without the parser, so that a million keys take little time.
void PolledKeysTest::memoryIsBoundedBesideManyKeys()
{
    const TraceScope scope;
    PolledKeys polled(scope, [](const TracePeer&) { return PolledKeys::Sender::Application; });
    const PeerRef peer = std::make_shared<TracePeer>();
    qint64 nowUs = traceSecond;
    const auto get = [&](const QByteArray& key) {
        const std::string_view word = traceView(key);
        polled.take({ nowUs, 0, "10.0.0.1:1", MonitorVerb::Get, { &word, 1 }, "GET" }, peer);
    };

    size_t mostEntries = 0;
    for (int i = 0; i < 1'000'000; ++i, nowUs += 40) {
        // Some keys are read twice, and some of those have a form of their own.
        const QByteArray key = "user:" + (i % 100 == 0 ? pollWordOf(i) : QByteArray::number(i));
        get(key);
        if (i % 10 == 0)
            get(key);
        if (i % 50'000 == 0)
            get("user:7777777");
        mostEntries = std::max(mostEntries, polled.all().size());
    }
    QVERIFY(mostEntries <= PolledKeys::mostEntriesInPool);
    const auto stuck = polled.all().find(traceKeyId(0, "user:7777777"));
    QVERIFY(stuck != polled.all().end() && stuck->second.steadyRequests(nowUs, nowUs));
}

void PolledKeysTest::aScriptThatAddsAMemberIsNotRefused()
{
    const QByteArray key = "tasks:semaphore:42";
    const auto kindOf = [&key](const QByteArray& steps) {
        const std::array<std::string_view, 5> words { "sha", "1", traceView(key), "worker-1", "sync-7" };
        ScriptCall call;
        call.begin({ traceSecond, 0, "10.0.0.1:1", MonitorVerb::Script, words, "EVALSHA" });
        std::vector<CommandEffect> effects;
        for (const QByteArrayList& step : pollCommandsOf(steps)) {
            std::vector<std::string_view> arguments { traceView(key) };
            for (qsizetype i = 1; i < step.size(); ++i)
                arguments.push_back(traceView(step[i]));
            const std::string_view name = traceView(step[0]);
            const MonitorLine line { traceSecond, 0, {}, monitorVerbOf(name), arguments, name };
            readCommandEffects(line, effects);
            call.addStep(line, effects);
        }
        const std::optional<LockEffect> effect = call.effect(0);
        return effect ? effect->kind : LockEffect::Kind::Invalidate;
    };

    using enum LockEffect::Kind;
    QCOMPARE(kindOf("ZREMRANGEBYSCORE 0 1; ZCARD; ZADD 5 worker-1:sync-7"), Doubt);
    QCOMPARE(kindOf("SCARD; SADD worker-1:sync-7; EXPIRE 60"), Doubt);
    QCOMPARE(kindOf("HLEN; HSET worker-1:sync-7 5"), Doubt);
    QCOMPARE(kindOf("ZCARD; ZADD 5 worker-1"), Grant);
    QCOMPARE(kindOf("ZREMRANGEBYSCORE 0 1; ZCARD"), Check);
    QCOMPARE(kindOf("ZADD 5 worker-1:sync-7; ZCARD; ZREM worker-1:sync-7"), Check);
    QCOMPARE(kindOf("ZCARD; ZADD NX 5 worker-1:sync-7"), Check);
    QCOMPARE(kindOf("HGET owner; HSET seen 5; PEXPIRE 500"), Renew);
}

QTEST_GUILESS_MAIN(PolledKeysTest)
#include "tst_polledkeys.moc"
