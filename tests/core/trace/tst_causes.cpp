// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/chance.h"
#include "assessment/advice/contentioncause.h"
#include "assessment/results/leadtext.h"
#include "assessment/traceproblems.h"
#include "base/durationtext.h"
#include "problemlines/answerentries.h"
#include "reports/diagnosis/contentionreport.h"
#include "reports/diagnosis/lockclients.h"
#include "reports/diagnosisreport.h"
#include "reports/tracejson.h"
#include "reports/tracetext.h"
#include "support/testseed.h"
#include "support/tracedcapture.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

#include <cmath>
#include <functional>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

struct Turn {
    int host = 1;
    double ms = 10;
    int port = 1;
    QByteArray key = "lock:stock";
    double restMs = 1; ///< until the next turn

    [[nodiscard]] QByteArray client() const { return TracedCapture::client(host, port); }
};

/// Holds that follow each other. The next holder of the same key polls while it waits.
class TurnStage {
public:
    TracedCapture capture;

    void play(int count, const std::function<Turn(int)>& turnAt)
    {
        Turn next = turnAt(0);
        for (int i = 1; i <= count; ++i) {
            const Turn turn = std::exchange(next, turnAt(i));
            hold(turn, i < count && next.key == turn.key && next.client() != turn.client() ? &next : nullptr);
            if (i % 1000 == 0)
                (void)capture.node();
        }
    }
    [[nodiscard]] ContentionGroup group() { return explainedContention(capture.report(), {}).groups.value(0); }
    [[nodiscard]] QString causeName() { return contentionCauseName(group().cause); }

private:
    void hold(const Turn& turn, const Turn* waiter)
    {
        if (!m_keys.contains(turn.key))
            capture.free(*m_keys.insert(turn.key));

        const QByteArray token = TracedCapture::token(++m_holds);
        capture.setNx(turn.client(), turn.key, token, 60'000);
        const int attempts = waiter ? 1 + int(turn.ms / 100) : 1;
        for (int i = 0; i < attempts; ++i, capture.wait(turn.ms / attempts)) {
            if (waiter)
                capture.setNx(waiter->client(), turn.key, TracedCapture::token(m_holds + 1), 60'000);
        }
        capture.release(turn.client(), turn.key, token);
        capture.wait(turn.restMs);
    }

    QSet<QByteArray> m_keys;
    int m_holds = 0;
};

QByteArray tenantKey(int number) { return "lock:tenant:" + QByteArray::number(100 + number); }

/// Host 1 holds the lock for 50 ms at a time. Hosts 2 and 3 try for two seconds each, and give up.
void stageBatchJob(TracedCapture& capture, int pauseMs)
{
    capture.free("lock:stock");
    for (int hold = 0; hold < 200; ++hold, capture.wait(pauseMs)) {
        capture.setNx(TracedCapture::client(1), "lock:stock", TracedCapture::token(hold));
        capture.wait(25);
        for (const int host : { 2, 3 })
            capture.setNx(TracedCapture::client(host), "lock:stock", TracedCapture::token(1000 * host + hold / 40));
        capture.wait(25);
        capture.release(TracedCapture::client(1), "lock:stock", TracedCapture::token(hold));
    }
}

/// Ten seconds in which one lock was held for 85% of the time, and three clients polled.
Contention polledContention()
{
    ContentionGroup group;
    group.pattern = "lock:stock";
    group.keyCount = 1;
    group.topKey
        = { .key = group.pattern, .waitedMs = 30'000, .heldMs = 8500, .freeWhileWaitingMs = 1500, .retryMs = 100 };
    group.figures = { .holds = 70, .heldMs = 8500, .waits = 60, .waitedMs = 30'000, .waitMaxMs = 669, .refusals = 280 };
    ContentionClient client;
    client.who.address = "10.0.0.1:1";
    client.figures = group.figures;
    group.clients = group.hosts = { client };
    return { .durationMs = 10'000, .groups = { group }, .processes = {} };
}

TraceReport traceWith(const Contention& contention)
{
    TraceReport trace;
    trace.durationMs = contention.durationMs;
    trace.contention = std::make_shared<const Contention>(contention);
    return trace;
}

ProblemReport diagnosisWith(const Contention& contention)
{
    ProblemReport report;
    report.coverage = Coverage::complete();
    report.groups.append({ .pattern = "lock:stock", .glob = "lock:stock", .result = GroupResult::Working });
    report.wasTraced = true;
    report.contention = std::make_shared<const Contention>(contention);
    return report;
}

ContentionGroup explainedGroupOf(const Contention& contention)
{
    return explainedContention(diagnosisWith(contention)).groups.constFirst();
}

AnswerNote firstNoteOfWindow(const ProblemReport& report, const TraceReport& trace)
{
    TracedCauses causes;
    causes.take(trace, {}, report);
    const ProblemTally tally { .state = ProblemTally::State::Complete, .groups = { .working = 1 } };
    return answerEntries({ LockOutline(), report, ActivityTable(), tally, {}, causes }).constFirst().note;
}

/// All clients, connections and keys draw their holds from one distribution. The clients differ in their traffic.
void stageEqualHolds(TurnStage& stage, QRandomGenerator& random)
{
    const int hosts = random.bounded(1, 6);
    const int ports = random.bounded(2, 5);
    const int keys = random.bounded(1, 5);
    const double slowShare = 0.1 + random.bounded(0.4);
    const double slowFactor = 4 + random.bounded(20.0);
    const double spread = 1.1 + random.bounded(3.0);

    stage.play(random.bounded(80, 140), [&](int) {
        const double usualMs = 10 * std::pow(spread, random.bounded(2.0) - 1);
        return Turn { 1 + std::min(random.bounded(hosts), random.bounded(hosts)),
            random.generateDouble() < slowShare ? usualMs * slowFactor : usualMs, 1 + random.bounded(ports),
            tenantKey(random.bounded(keys)) };
    });
}

} // namespace

class CausesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void chancesAreThoseOfTheTextbook();
    void fineLengthsKeepTheirMedianAndTheirSum();
    void slowHoldsGoToTheirOwner_data();
    void slowHoldsGoToTheirOwner();
    void aWideSpreadIsNoSecondKindOfHold();
    void aSingleLongHoldIsFoundForEveryClient();
    void slowHoldsNeedWaitersOnTheirKey();
    void holdsThatNobodyWaitsForBlameNoClient();
    void equalHoldsRarelyBlameAnybody();
    void aLongTraceIsJudgedOnAllOfItsTime();
    void aLateSlowKeyIsFoundAmongThousands();
    void aClientThatReturnsAtOnceStarvesOthers();
    void aKeyIsHotOnlyByItsUse();
    void aBusyLockAlwaysHasACause();
    void theFirstCauseWins();
    void abandonedWaitsAreShown();
    void aMinimumIsNoMaximumOrMean();
    void aRowStaysOnOneLineIfItFits();
    void presentationHidesTheStoredCulprit();
    void aNamedClientStaysNamedWhileItsSlowHoldsAddUp();
    void thePageKeepsTheCauseThatHasEased();
    void theFirstLineTellsTheTruth_data();
    void theFirstLineTellsTheTruth();
    void aProblemAndAGapStayInTheFirstLine();
    void standbysDoNotLeadAShortTrace_data();
    void standbysDoNotLeadAShortTrace();
    void aThrottleWithALocksNameDoesNotLead();
    void aLockThatWasNeverFreeHasNoRareRetries();
    void anUnknownRetryIntervalIsOmitted();
    void seriousWaitsAlwaysGetASentence();
    void aCaptionDoesNotRepeatTheTitle();
};

void CausesTest::chancesAreThoseOfTheTextbook()
{
    // The lady who tastes tea, and ten tosses of a coin.
    QVERIFY(std::abs(70 * chanceOfDrawing(4, 4, 4, 8) - 1) < 0.01);
    QVERIFY(std::abs(70 * chanceOfDrawing(3, 4, 4, 8) - 17) < 0.1);
    QVERIFY(std::abs(1024 * chanceOfChoosing(8, 10, 2) - 56) < 0.5);
    QCOMPARE(chanceOfChoosing(5, 10, 2), 1.0);
}

void CausesTest::fineLengthsKeepTheirMedianAndTheirSum()
{
    QRandomGenerator random(testSeed());
    for (int run = 0; run < 300; ++run) {
        HoldLengths lengths(HoldLengths::Resolution::Fine);
        QList<qint64> all(random.bounded(1, 200));
        const double scaleUs = 20'000 * std::pow(1000, random.generateDouble());
        qint64 totalUs = 0;
        for (qint64& lengthUs : all) {
            lengthUs = qint64(scaleUs * (1 + random.bounded(3.0)));
            totalUs += lengthUs;
            lengths.addUs(lengthUs);
        }

        std::sort(all.begin(), all.end());
        const qint64 medianUs = (all.at((all.size() - 1) / 2) + all.at(all.size() / 2)) / 2;
        QCOMPARE_LE(20 * std::abs(lengths.medianUs() - medianUs), medianUs);
        QCOMPARE(lengths.totalUs(), totalUs);
    }
}

void CausesTest::slowHoldsGoToTheirOwner_data()
{
    QTest::addColumn<QList<Turn>>("turns");
    QTest::addColumn<QString>("cause");
    QTest::addColumn<QString>("words");
    const auto row = [](const char* name, const char* cause, const char* words, const std::function<Turn(int)>& at) {
        QList<Turn> turns;
        for (int i = 0; i <= 120; ++i)
            turns += at(i);
        QTest::newRow(name) << turns << QString::fromUtf8(cause) << QString::fromUtf8(words);
    };
    const auto ms = [](bool isSlow) { return isSlow ? 300.0 : 10.0; };

    row("a host", "slow_client",
        "10.0.0.3 holds the lock far longer than the other clients: usually 300 ms instead of 10", [&](int i) {
            return Turn { 1 + i % 3, ms(i % 3 == 2) };
        });
    row("a host beside a busier one", "slow_client", "10.0.0.9 holds the lock far longer", [](int i) {
        return i % 24 == 5 ? Turn { 9, 400 } : Turn { 1, 20, 1 + i % 6 };
    });
    row("two hosts", "slow_client", "1 more client", [&](int i) { return Turn { 1 + i % 4, ms(i % 2 == 0) }; });
    row("a host that reconnects", "slow_client",
        "10.0.0.1 has far more slow holds than the other clients: 15 of its 60", [&](int i) {
            return Turn { 1 + i % 2, ms(i % 8 == 0), 1 + i };
        });
    row("a worker of the only host", "slow_client",
        "10.0.0.1 holds the lock far longer on one connection (port 3): 30 of its holds took 300 ms instead of 10 ms",
        [&](int i) {
            return Turn { 1, ms(i % 4 == 2), 1 + i % 4 };
        });
    row("a worker of one host", "slow_client", "10.0.0.2 holds the lock far longer on one connection (port 2)",
        [&](int i) {
            return Turn { 1 + i % 2, ms(i % 6 == 1), 1 + i % 6 };
        });
    row("a tenant", "slow_key", "lock:tenant:103 is held far longer than the other keys of its group: 24 of its holds",
        [&](int i) {
            return Turn { 1 + i % 3, ms(i / 2 % 5 == 3), 1, tenantKey(i / 2 % 5) };
        });
    row("a code path", "slow_holds", "24 of 120 holds took 300 ms instead of 10 ms, and the trace cannot attribute",
        [&](int i) {
            return Turn { 1 + i % 3, ms(i % 5 == 0) };
        });
    row("a host with bad luck", "slow_holds", "of 120 holds took 300 ms", [&](int i) {
        return Turn { 1 + i % 2, ms(i / 2 % 7 < 4 - i % 2) };
    });
    row("a worker that reconnects", "slow_holds", "30 of 120 holds", [&](int i) {
        return Turn { 1, ms(i % 4 == 2), 1 + i };
    });
    row("a pool that moves on when everything slows down", "slow_holds", "60 of 120 holds", [&](int i) {
        return Turn { 1 + i % 2, ms(i >= 60), 1 + i / 60 };
    });
}

void CausesTest::slowHoldsGoToTheirOwner()
{
    QFETCH(const QList<Turn>, turns);
    QFETCH(const QString, cause);
    QFETCH(const QString, words);
    TurnStage stage;
    stage.play(120, [&turns](int i) { return turns[i]; });

    const ContentionGroup group = stage.group();
    QVERIFY2(stage.causeName() == cause && group.explanation.contains(words), qPrintable(group.explanation));
    QCOMPARE(group.culprit >= 0, cause == u"slow_client");
    QVERIFY(group.culprit < 0 || group.explanation.startsWith(group.clients[group.culprit].name()));
}

void CausesTest::aWideSpreadIsNoSecondKindOfHold()
{
    // The quantiles of an exponential distribution, in a mixed order.
    TurnStage stage;
    stage.play(200, [](int i) { return Turn { 1 + i % 3, -60 * std::log((i * 77 % 200 + 0.5) / 200) }; });
    QCOMPARE(stage.causeName(), u"always_held");
}

void CausesTest::aSingleLongHoldIsFoundForEveryClient()
{
    // Host 1 has more of the time held.
    TurnStage stage;
    stage.play(151, [](int i) { return i == 70 ? Turn { 9, 2000 } : Turn { 1, 20, 1 + i % 4 }; });
    QCOMPARE(stage.group().explanation,
        u"10.0.0.9 held the lock far longer than the other clients: 2.0 s in one hold, instead of the usual 20 ms.");
}

void CausesTest::slowHoldsNeedWaitersOnTheirKey()
{
    TurnStage stage;
    stage.play(200, [](int i) {
        return i % 10 == 9 ? Turn { 9, 500, 1, tenantKey(9) } : Turn { 1 + i % 3, 20, 1, tenantKey(1) };
    });
    QCOMPARE(stage.group().slowHolds.count, 0);
    QCOMPARE(stage.causeName(), u"hot_key");
}

void CausesTest::holdsThatNobodyWaitsForBlameNoClient()
{
    // Both hosts are sometimes slow on the contended key. Host 2 also runs long jobs under keys of their own.
    TurnStage stage;
    stage.play(200, [](int i) { return Turn { 1 + i % 2, i % 11 == 0 ? 500.0 : 10.0, 1, tenantKey(0) }; });
    stage.play(100, [](int i) { return Turn { 2, 500, 1, tenantKey(1 + i) }; });
    QCOMPARE(stage.group().culprit, -1);
    QCOMPARE(stage.causeName(), u"hot_key");
}

void CausesTest::equalHoldsRarelyBlameAnybody()
{
    using enum ContentionCause;
    constexpr int runs = 1000;
    QRandomGenerator random(testSeed());
    int blamed = 0;
    int unattributed = 0;
    for (int run = 0; run < runs; ++run) {
        TurnStage stage;
        stageEqualHolds(stage, random);
        const ContentionGroup group = stage.group();
        blamed += group.culprit >= 0 || group.cause == SlowKey || group.cause == HotKey ? 1 : 0;
        unattributed += group.cause == SlowHolds ? 1 : 0;
    }

    qInfo("Of %d runs, %d blame somebody, and %d have unattributed slow holds.", runs, blamed, unattributed);
    QCOMPARE_LE(blamed, runs / 50);
    QCOMPARE_GE(unattributed, runs / 4);
}

void CausesTest::aLongTraceIsJudgedOnAllOfItsTime()
{
    // Each request opens a connection. A slow worker with a lasting one joins after the log of holds is full.
    constexpr int earlyHolds = 34'000;
    TurnStage stage;
    const auto bytesOfKey = [&stage] { return stage.capture.node().keys().all().begin()->second.approximateBytes(); };
    stage.play(earlyHolds, [](int i) { return Turn { 1, 2, 1000 + i }; });
    const qint64 earlyBytes = bytesOfKey();

    stage.play(4000, [](int i) { return i % 20 == 0 ? Turn { 1, 500, 7 } : Turn { 1, 2, 1000 + earlyHolds + i }; });
    const ContentionGroup group = stage.group();
    QVERIFY(!group.timeline.isComplete);
    QCOMPARE(group.explanation,
        u"10.0.0.1 holds the lock far longer on one connection (port 7): 200 of its holds took 500 ms instead of 2 "
        u"ms.");
    QCOMPARE_LE(bytesOfKey(), earlyBytes + earlyBytes / 20);

    const KeyTally& tally = stage.capture.node().keys().all().begin()->second.trace.waits().tally();
    QCOMPARE_LE(tally.connections().approximateBytes(), 16'384U);
}

void CausesTest::aLateSlowKeyIsFoundAmongThousands()
{
    TurnStage stage;
    stage.play(3000, [](int i) { return Turn { 1 + i % 3, 10, 1, tenantKey(1 + i) }; });
    stage.play(30, [](int i) { return Turn { 1 + i % 3, 400, 1, tenantKey(0) }; });
    QCOMPARE(stage.causeName(), u"slow_key");
    QCOMPARE(stage.group().slowHolds.label, tenantKey(0));
}

void CausesTest::aClientThatReturnsAtOnceStarvesOthers()
{
    TurnStage batch;
    stageBatchJob(batch.capture, 1);
    const ContentionGroup group = batch.group();
    QCOMPARE(batch.causeName(), u"starved");
    QVERIFY2(group.explanation.startsWith(u"10.0.0.1 passes the other clients over"), qPrintable(group.explanation));
    QVERIFY(group.nextStep.contains(u"pause") && group.nextStep.contains(u"fair lock"));

    TurnStage pausing;
    stageBatchJob(pausing.capture, 20);
    QCOMPARE(pausing.causeName(), u"often_held");

    // This host has most of the holds too, but its threads wait as long as the other host.
    TurnStage busy;
    busy.play(200, [](int i) { return Turn { i % 10 == 0 ? 2 : 1, 50, 1 + i % 5 }; });
    QCOMPARE(busy.causeName(), u"always_held");
}

void CausesTest::aKeyIsHotOnlyByItsUse()
{
    // As at the demo's warehouses, three keys are used alike. The clients of one happen to arrive together.
    TurnStage alike;
    alike.play(36, [](int i) { return Turn { 1 + i % 2, 1000, 1, tenantKey(i < 12 ? 0 : 1 + i % 2) }; });
    const ContentionGroup group = alike.group();
    QCOMPARE(group.topKey.waitedMs, group.figures.waitedMs);
    QCOMPARE(group.cause, ContentionCause::None);

    TurnStage hot;
    hot.play(60, [](int i) { return Turn { 1 + i % 2, 1000, 1, tenantKey(i < 36 ? 0 : 1 + i % 2) }; });
    QCOMPARE(hot.causeName(), u"hot_key");
}

void CausesTest::aBusyLockAlwaysHasACause()
{
    using enum ContentionCause;
    for (int percent = 1; percent <= 100; ++percent) {
        Contention contention = polledContention();
        ContendedKey& key = contention.groups.first().topKey;
        key.heldMs = 100LL * percent;
        key.freeWhileWaitingMs = contention.durationMs - key.heldMs;
        QCOMPARE(explainedGroupOf(contention).cause,
            percent >= 90      ? AlwaysHeld
                : percent > 66 ? OftenHeld
                               : RareRetries);

        key.retryMs = 0;
        QCOMPARE(explainedGroupOf(contention).cause, percent >= 90 ? AlwaysHeld : percent >= 50 ? OftenHeld : None);
    }
}

void CausesTest::theFirstCauseWins()
{
    // Every cause applies at first, and each step removes the one that won.
    Contention contention = polledContention();
    ContentionGroup& group = contention.groups.first();
    group.keyCount = 3;
    group.clients.first().fastRetries = 100;
    group.slowHolds = { .count = 9, .slowMs = 300, .usualMs = 10, .owner = SlowHolds::Owner::Client, .client = 0 };
    group.topKey.holds = 68;
    group.topKey.waits = 20;
    group.topKey.heldMs = 9000;
    group.topKey.freeWhileWaitingMs = 1000;
    group.topKey.frequentHolder = { .client = 0, .holds = 60, .repeats = 55, .heldMs = 8000 };

    const QList<std::function<void()>> steps { [&] { group.clients.first().fastRetries = 0; },
        [&] { group.slowHolds = { .count = 9, .owner = SlowHolds::Owner::Key }; },
        [&] { group.slowHolds.owner = SlowHolds::Owner::Unknown; }, [&] { group.topKey.frequentHolder.repeats = 0; },
        [&] { group.keyCount = 1; }, [&] { group.slowHolds = {}; },
        [&] { group.topKey.heldMs = group.topKey.freeWhileWaitingMs = 5000; }, [&] { group.topKey.retryMs = 0; },
        [&] { group.isThrottle = true; } };
    QStringList causes;
    for (const auto& step : steps) {
        causes += contentionCauseName(explainedGroupOf(contention).cause);
        step();
    }
    QCOMPARE(causes.join(u' '),
        u"no_pause slow_client slow_key starved hot_key slow_holds always_held rare_retries often_held");
}

void CausesTest::abandonedWaitsAreShown()
{
    TracedCapture capture;
    stageBatchJob(capture, 1);
    const TraceReport report = capture.report();

    // The last wait of each host is still open.
    const QJsonValue group = QJsonDocument::fromJson(traceToJson(report))[u"contention"][0];
    QCOMPARE(group[u"abandoned_waits"].toInteger(), report.locks.first().departures);
    QCOMPARE_GE(group[u"abandoned_waits"].toInteger(), 6);
    QCOMPARE(2 * group[u"hosts"][0][u"abandoned_waits"].toInteger(), group[u"abandoned_waits"].toInteger());
    QCOMPARE(group[u"hosts"][2][u"abandoned_waits"], QJsonValue(0));

    const ContentionTable table = contentionTables(explainedContention(report, {}), true).constFirst();
    QCOMPARE(table.rows.first().last(), u"GAVE UP");
    QCOMPARE(table.rows.last().last(), u"\u2265 %1"_s.arg(report.locks.first().departures / 2));

    Contention rare = polledContention();
    rare.groups.first().topKey.heldMs = 1000;
    const QString step = explainedGroupOf(rare).nextStep;
    QVERIFY2(step.contains(u"Shorten the retry interval") && step.contains(u"more attempts"), qPrintable(step));
}

void CausesTest::aMinimumIsNoMaximumOrMean()
{
    const auto traceOf = [](WaitBound bound) {
        Contention contention = polledContention();
        ContentionGroup& group = contention.groups.first();
        group.figures.bound = group.clients.first().figures.bound = group.hosts.first().figures.bound = bound;
        return traceWith(contention);
    };

    const QString exact = traceToText(traceOf(WaitBound::Exact), 0);
    QVERIFY2(exact.contains(u"at most 669 ms") && exact.contains(u"on average 3.0 clients"), qPrintable(exact));
    const QString about = traceToText(traceOf(WaitBound::About), 0);
    QVERIFY2(about.contains(u"at most \u2248 669 ms") && about.contains(u"on average \u2248 3.0"), qPrintable(about));

    const TraceReport trace = traceOf(WaitBound::AtLeast);
    const QString least = traceToText(trace, 0);
    QVERIFY2(!least.contains(u"at most") && !least.contains(u"average"), qPrintable(least));
    QVERIFY2(least.contains(u"\u2265 30.0 s in total") && least.contains(u"80% were refused") && least.contains(u"?\n"),
        qPrintable(least));
    QVERIFY(QJsonDocument::fromJson(traceToJson(trace))[u"contention"][0][u"abandoned_waits"].isNull());

    const LockClients page = tracedLockClients(trace, {}, { QByteArray("lock:stock"), {}, {}, {} }, {});
    QCOMPARE(page.longestWait, u"longest \u2265 669 ms");
    QCOMPARE(page.lists.first().rows.first().cells.at(ClientRow::LongestWait), u"\u2265 669 ms");
    QCOMPARE(page.lists.first().rows.first().cells.at(ClientRow::GaveUp), u"?");

    Incident incident { diagnosisWith({}), {}, {} };
    incident.diagnosis.groups.first().waitTotalMs = 669;
    incident.diagnosis.groups.first().waitBound = WaitBound::AtLeast;
    QVERIFY(incidentToText(incident, true).contains(u"\u2265 669 ms"));
}

void CausesTest::aRowStaysOnOneLineIfItFits()
{
    Contention contention = polledContention();
    contention.groups.first().clients.first().who.host = u"payments-7d9f8c6b5-x2k4z"_s;
    const ContentionTable table = contentionTables(contention, true).constFirst();

    const QStringList whole = contentionRowLines(table);
    const int cells = int(whole.first().size());
    QCOMPARE(whole.size(), 2);
    QCOMPARE(contentionRowLines(table, cells), whole);
    QCOMPARE(contentionRowLines(table, cells - 1).size(), 3);
}

void CausesTest::aNamedClientStaysNamedWhileItsSlowHoldsAddUp()
{
    QSet<QString> causes;
    for (int holds = 8; holds <= 60; holds += 4) {
        TurnStage stage;
        stage.play(holds, [](int i) { return Turn { 1 + i % 4, i % 8 == 2 ? 2000.0 : 10.0 }; });
        causes += stage.causeName();
        QVERIFY2(stage.group().explanation.startsWith(u"10.0.0.3 "), qPrintable(stage.group().explanation));

        const LockClients hidden = tracedLockClients(
            stage.capture.report(), {}, { QByteArray("lock:stock"), {}, {}, {} }, ClientNamer(nullptr, true));
        QVERIFY2(hidden.sentence.startsWith(u"client "), qPrintable(hidden.sentence));
    }
    QCOMPARE(causes, (QSet { u"slow_client"_s, u"slow_holds"_s }));
}

void CausesTest::thePageKeepsTheCauseThatHasEased()
{
    TurnStage stage;
    stage.play(60, [](int i) { return i % 3 == 0 ? Turn { 1, 300 } : Turn { 10 + i % 3 }; });
    TraceReport trace = traceWith(polledContention());
    trace.startedMs = 1'800'000'000'000;
    TracedCause line { TracedCause::State::Over, stage.group(), trace.startedMs, trace.startedMs + 6000 };
    line.group.pattern = trace.contention->groups.first().pattern;
    const auto page = [&](bool hidesClients) {
        return tracedLockClients(
            trace, {}, { QByteArray("lock:stock"), {}, {}, {} }, ClientNamer(nullptr, hidesClients), { &line, 1 });
    };

    QVERIFY(page(false).isSentencePast);
    QCOMPARE(page(false).sentence,
        u"At %1, 10.0.0.1 held lock:stock far longer than usual."_s.arg(wallSecondText(line.endMs)));
    QVERIFY2(!page(true).sentence.contains(u"10.0."), qPrintable(page(true).sentence));

    // The cause of an earlier trace says nothing about this one.
    line.endMs = trace.startedMs - 1;
    QVERIFY(!page(false).isSentencePast && !page(false).sentence.contains(u"far longer"));
}

void CausesTest::presentationHidesTheStoredCulprit()
{
    // The name of the slow client is a part of the other names.
    TurnStage stage;
    stage.play(60, [](int i) { return i % 3 == 0 ? Turn { 1, 300 } : Turn { 10 + i % 3 }; });
    const LockClients page = tracedLockClients(
        stage.capture.report(), {}, { QByteArray("lock:stock"), {}, {}, {} }, ClientNamer(nullptr, true));

    const QList<ClientRow>& rows = page.lists.first().rows;
    QCOMPARE(std::ranges::count(rows, true, &ClientRow::isSlow), 1);
    const ClientRow& slow = *std::ranges::find(rows, true, &ClientRow::isSlow);
    QCOMPARE(slow.cells.at(ClientRow::Median), u"300 ms");
    QVERIFY2(page.sentence.startsWith(slow.cells.first() + u" holds") && !page.sentence.contains(u"10.0."),
        qPrintable(page.sentence));
}

void CausesTest::theFirstLineTellsTheTruth_data()
{
    QTest::addColumn<Contention>("contention");
    QTest::addColumn<QString>("start");
    const auto row = [](const char* name, const char* start, const std::function<void(ContentionGroup&)>& change) {
        Contention contention = polledContention();
        ContentionGroup& group = contention.groups.first();
        group.figures.waitedMs = group.topKey.waitedMs = 2000;
        change(group);
        QTest::newRow(name) << contention << QString::fromUtf8(start);
    };

    row("brief waits", "", [](ContentionGroup&) {});
    row("one waits on average", "lock:stock is often held",
        [](ContentionGroup& one) { one.figures.waitedMs = 10'000; });
    row("one gave up", "lock:stock is often held", [](ContentionGroup& one) { one.figures.abandonedWaits = 1; });
    row("slow holds", "On lock:stock, 9 of 70 holds", [](ContentionGroup& one) { one.slowHolds.count = 9; });
    row("starvation", "10.0.0.1 passes", [](ContentionGroup& one) {
        one.topKey.waits = 2;
        one.topKey.frequentHolder = { .client = 0, .holds = 60, .repeats = 55, .heldMs = 8000 };
    });
    row("a throttle", "", [](ContentionGroup& one) {
        one.figures.waitedMs = 30'000;
        one.isThrottle = true;
    });
    row("standbys", "", [](ContentionGroup& one) {
        one.figures.waitedMs = 30'000;
        one.topKey.key = "scheduler:leader";
    });
    row("a mutex with a leader's name", "scheduler:leader is often held", [](ContentionGroup& one) {
        one.figures.waitedMs = 30'000;
        one.topKey.key = "scheduler:leader";
        one.topKey.holds = 10;
    });
}

void CausesTest::theFirstLineTellsTheTruth()
{
    QFETCH(const Contention, contention);
    QFETCH(const QString, start);
    const Incident incident { diagnosisWith(contention), {}, {} };
    TraceReport trace = traceWith(contention);
    trace.coverage = Coverage::complete();

    const QString diagnosed = incidentToText(incident, false).section(u'\n', 0, 0);
    const QString traced = traceToText(trace, ProblemReport(), 0, 30).section(u'\n', 0, 0);
    const AnswerNote window = firstNoteOfWindow(incident.diagnosis, trace);
    QVERIFY2(diagnosed.startsWith(start.isEmpty() ? u"No problems found."_s : start), qPrintable(diagnosed));
    QVERIFY2(traced.startsWith(start.isEmpty() ? u"Traced for"_s : start), qPrintable(traced));
    QVERIFY2(window.sentence.startsWith(start), qPrintable(window.sentence));
    QCOMPARE(window.isAllClear, start.isEmpty());
    QCOMPARE(diagnosed.contains(u"No problems"), start.isEmpty());

    // A cause is no warning.
    const QJsonDocument json = QJsonDocument::fromJson(incidentToJson(incident));
    QVERIFY(traced.endsWith(u"Problems: 0.") && json[u"problems"].toArray().isEmpty());
    QCOMPARE(json[u"result"].toString(), u"working");
    QCOMPARE(json[u"groups"][0][u"result"].toString(), u"working");
}

void CausesTest::aProblemAndAGapStayInTheFirstLine()
{
    ProblemReport report = diagnosisWith(polledContention());
    report.coverage.add(unreadableKeysSpot(3));
    QVERIFY(answerText(report).startsWith(u"lock:stock is often held") && answerText(report).endsWith(u"incomplete."));

    report.problems.push_back(Problem::of(Rule::NoHandover, TraceSeverity::Warning, TraceCertainty::Observed));
    report.problems.front().keys = { "lock:other" };
    QVERIFY(answerText(report, u"Holds were slow."_s).startsWith(u"1 problem"));
    QVERIFY(traceHeadlineText(traceWith(polledContention()), report).startsWith(u"Traced for"));

    // A slowdown that does not lead the report is still in it, once.
    for (const Contention& contention : { Contention(), polledContention() }) {
        Incident incident { diagnosisWith(contention), {}, {} };
        incident.slowdowns = { u"Holds were slow."_s };
        const QString text = incidentToText(incident, false);
        QCOMPARE(text.count(incident.slowdowns.constFirst()), 1);
        QCOMPARE(text.startsWith(incident.slowdowns.constFirst()), contention.groups.isEmpty());
    }
}

void CausesTest::standbysDoNotLeadAShortTrace_data()
{
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<bool>("renews");
    QTest::addColumn<QString>("cause");
    QTest::newRow("a leader") << "scheduler:leader"_ba << true << QString();
    QTest::newRow("before its first renewal") << "scheduler:leader"_ba << false << QString();
    QTest::newRow("a leader with any name") << "lock:cron"_ba << true << u"always_held"_s;
}

void CausesTest::standbysDoNotLeadAShortTrace()
{
    QFETCH(const QByteArray, key);
    QFETCH(const bool, renews);
    QFETCH(const QString, cause);
    TracedCapture capture(u"node"_s);
    capture.read(key, TracedCapture::token(1), 8000);
    for (int round = 1; round <= 40; ++round, capture.wait(100)) {
        for (const int host : { 2, 3 })
            capture.setNx(TracedCapture::client(host), key, TracedCapture::token(host), 30'000);
        if (renews && round % 10 == 0)
            capture.extend(TracedCapture::client(1), key, TracedCapture::token(1));
    }

    const TraceReport report = capture.report();
    QCOMPARE(contentionCauseName(explainedContention(report, {}).groups.constFirst().cause), cause);
    const QString headline = traceHeadlineText(report, {});
    QVERIFY2(headline.startsWith(u"Traced for"), qPrintable(headline));
}

void CausesTest::aThrottleWithALocksNameDoesNotLead()
{
    TracedCapture capture(u"node"_s);
    capture.read("lock:api", {});
    for (int hold = 0; hold < 16; ++hold, capture.wait(100)) {
        for (int attempt = 0; attempt < 27; ++attempt, capture.wait(17))
            capture.setNx(TracedCapture::client(1 + (hold + attempt) % 3), "lock:api", "1", 500);
    }

    const Contention contention = explainedContention(capture.report(), {});
    QCOMPARE_NE(contention.groups.constFirst().cause, ContentionCause::None);
    QCOMPARE_GE(contention.groups.constFirst().figures.waitedMs, contention.durationMs);
    QCOMPARE(leadingCauseText(contention), QString());
}

void CausesTest::aLockThatWasNeverFreeHasNoRareRetries()
{
    // A capture without a release shows neither a hold nor a free period.
    Contention contention = polledContention();
    contention.groups.first().topKey.heldMs = contention.groups.first().topKey.freeWhileWaitingMs = 0;
    QCOMPARE(explainedGroupOf(contention).cause, ContentionCause::None);
}

void CausesTest::anUnknownRetryIntervalIsOmitted()
{
    Contention contention = polledContention();
    contention.groups.first().topKey.heldMs = 1000;
    QVERIFY(explainedGroupOf(contention).explanation.endsWith(u"every 100 ms."));

    contention.groups.first().figures.bound = WaitBound::AtLeast;
    const QString sentence = explainedGroupOf(contention).explanation;
    QVERIFY2(sentence.contains(u"\u2265 15%") && !sentence.contains(u"100 ms"), qPrintable(sentence));
}

void CausesTest::seriousWaitsAlwaysGetASentence()
{
    // Waiters that are notified arrive in bursts.
    Contention contention = polledContention();
    ContentionGroup& group = contention.groups.first();
    group.topKey.heldMs = 3000;
    group.topKey.retryMs = 0;
    QVERIFY(traceToText(traceWith(contention), 0).contains(u"no single cause"));

    group.figures.waitedMs = 2000;
    QVERIFY(!traceToText(traceWith(contention), 0).contains(u"no single cause"));
}

void CausesTest::aCaptionDoesNotRepeatTheTitle()
{
    const TraceReport trace = traceWith(polledContention());
    const auto notesOf = [&trace](const LockSelection& locks) {
        return tracedLockClients(trace, {}, locks, {}).lists.constFirst().notes;
    };
    QCOMPARE(notesOf({ "lock:stock"_ba, {}, {}, {} }), QStringList());
    QCOMPARE(notesOf({ {}, { "lock:stock"_ba }, {}, {} }), QStringList());
    QCOMPARE(notesOf({ {}, { "lock:*"_ba }, {}, {} }), QStringList(u"Clients of lock:stock."_s));
    QCOMPARE(notesOf({}), QStringList(u"Clients of lock:stock."_s));
}

QTEST_GUILESS_MAIN(CausesTest)
#include "tst_causes.moc"
