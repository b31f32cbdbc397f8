// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/adapters/adapterprotocol.h"
#include "lab/adapters/adapterstrategy.h"
#include "lab/model/labtime.h"
#include "lab/referee/ednhistory.h"
#include "lab/referee/referee.h"
#include "support/testseed.h"
#include "support/testsupport.h"

#include <QJsonDocument>
#include <QRandomGenerator>

#include <map>

using namespace lockscope;

namespace {

constexpr qint64 adapterTestTtl = 100 * millisecond;

/// Plays sections of a correct lock, whose grants and releases are delayed by up to three TTLs, to a referee.
OracleCounts playDelayedSections(quint32 seed, qint64 hold, bool limitsSections)
{
    RunPlan plan;
    plan.strategy = &adapterStrategy();
    plan.usesAdapter = true;
    plan.keys = { "lock:0" };
    plan.ttlNs = adapterTestTtl;
    Referee referee(plan);
    QRandomGenerator random(seed);
    const auto delay
        = [&random] { return 1 + random.bounded(random.bounded(3) == 0 ? 3 * adapterTestTtl : millisecond); };
    std::multimap<qint64, std::function<void()>> events;
    qint64 freeAt = 4 * adapterTestTtl;
    for (quint32 client = 0; client < 2000; ++client) {
        SectionStart start;
        start.client = client;
        start.invoked = freeAt - delay();
        start.entered = freeAt + delay();
        start.leaseEnd = start.invoked + adapterTestTtl;
        start.plannedEnd = limitsSections ? start.invoked + hold : LockOperation::never;
        const qint64 left = start.entered + hold + delay();
        events.emplace(start.entered, [&referee, start] { referee.enter(start); });
        events.emplace(left, [&referee, client, left] { referee.leave(0, client, 0, left, true); });
        freeAt = std::min(freeAt + adapterTestTtl, left + delay());
    }
    for (const auto& [time, event] : events)
        event();
    return referee.counts();
}

} // namespace

/// The adapter protocol, the referee's rule for delays, and the EDN history.
class AdapterProtocolTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void repliesAreParsed();
    void mistakesAreRejected_data();
    void mistakesAreRejected();
    void initCarriesTheCredentials();
    void delaysNeverCreateAViolation();
    void aHoldBeyondTheTtlStillDoes();
    void ednKeepsUnknownOutcomesOpen();
};

void AdapterProtocolTest::repliesAreParsed()
{
    const Result<AdapterReply> grant = parseAdapterReply(R"({"id":7,"ok":true,"token":"t","fence":0,"more":[]} )"
                                                         "\r");
    VERIFY_RESULT(grant);
    QCOMPARE(grant->id, 7);
    QCOMPARE(grant->kind, AdapterReply::Kind::Yes);
    QCOMPARE(grant->token, "t");
    QCOMPARE(grant->fence, 0);
    const Result<AdapterReply> refusal = parseAdapterReply(R"({"id":8,"ok":false,"error":null,"fence":null})");
    VERIFY_RESULT(refusal);
    QCOMPARE(refusal->kind, AdapterReply::Kind::No);
    QCOMPARE(refusal->fence, -1);
    const Result<AdapterReply> unknown = parseAdapterReply(R"({"id":9,"ok":false,"error":"timeout"})");
    VERIFY_RESULT(unknown);
    QCOMPARE(unknown->kind, AdapterReply::Kind::Error);
}

void AdapterProtocolTest::mistakesAreRejected_data()
{
    QTest::addColumn<QByteArray>("line");
    for (const char* line : { "", "OK", "[]", R"({"id":1,"ok":true}{})", R"({"ok":true})", R"({"id":"1","ok":true})",
             R"({"id":1.5,"ok":true})", R"({"id":1})", R"({"id":1,"ok":1})", R"({"id":1,"ok":"false"})",
             R"({"id":1,"ok":true,"error":"x"})", R"({"id":1,"error":5})", R"({"id":1,"ok":true,"token":5})",
             R"({"id":1,"ok":true,"fence":-1})", R"({"id":1,"ok":true,"fence":"3"})" })
        QTest::newRow(line) << QByteArray(line);
}

void AdapterProtocolTest::mistakesAreRejected()
{
    QFETCH(const QByteArray, line);
    const Result<AdapterReply> reply = parseAdapterReply(line);
    QVERIFY(!reply && reply.error().kind == ErrorKind::Adapter);
}

void AdapterProtocolTest::initCarriesTheCredentials()
{
    const QString uri = QStringLiteral("redis://lab:p%40ss%0A@[::1]:7000/3");
    const Result<ConnectionSpec> spec = parseConnectionUri(uri);
    VERIFY_RESULT(spec);
    const QByteArray line = adapterInitRequest(1, { { *spec }, "lockscope-lab:x:", Milliseconds(500), 2 });
    QCOMPARE(line.indexOf('\n'), line.size() - 1);
    const QJsonValue server = QJsonDocument::fromJson(line)[u"servers"][0];
    QCOMPARE(server[u"url"].toString(), uri);
    QCOMPARE(server[u"host"].toString(), u"::1");
    QCOMPARE(server[u"password"].toString(), u"p@ss\n");
    QCOMPARE(server[u"db"].toInt(), 3);
}

void AdapterProtocolTest::delaysNeverCreateAViolation()
{
    const auto seed = quint32(testSeed());
    for (const qint64 hold : { qint64(0), adapterTestTtl / 10, adapterTestTtl * 9 / 10 }) {
        const OracleCounts counts = playDelayedSections(seed, hold, true);
        QCOMPARE(counts.violations(), 0U);
        QVERIFY(counts.lateGrants > 0 && counts.lateGrants < 2000);
        QVERIFY(playDelayedSections(seed, hold, false).overlaps > 0); // the delays do matter
    }
}

void AdapterProtocolTest::aHoldBeyondTheTtlStillDoes()
{
    const OracleCounts counts = playDelayedSections(quint32(testSeed()), adapterTestTtl * 3 / 2, true);
    QVERIFY(counts.overlaps > 0 && counts.lostUpdates > 0);
}

void AdapterProtocolTest::ednKeepsUnknownOutcomesOpen()
{
    using Outcome = LockOperation::Outcome;
    const std::vector<LockOperation> history { { 1, 4, 0, 1, 0, LockPhase::Acquire, Outcome::Ok },
        { 2, 3, 1, 1, 0, LockPhase::Acquire, Outcome::Refused }, { 5, 6, 0, 1, 0, LockPhase::Renew, Outcome::Ok },
        { 7, LockOperation::never, 0, 1, 0, LockPhase::Release, Outcome::Unknown },
        { 8, 9, 0, 2, 5, LockPhase::Acquire, Outcome::Ok } };
    QByteArray text;
    writeEdnHistory(history, 2, [&text](const QByteArray& line) { text += line; });
    QCOMPARE(text,
        "{:index 0, :time 1, :type :invoke, :process 0, :f :acquire, :value nil, :key 0}\n"
        "{:index 1, :time 2, :type :invoke, :process 1, :f :acquire, :value nil, :key 0}\n"
        "{:index 2, :time 3, :type :fail, :process 1, :f :acquire, :value nil, :key 0}\n"
        "{:index 3, :time 4, :type :ok, :process 0, :f :acquire, :value nil, :key 0}\n"
        "{:index 4, :time 7, :type :invoke, :process 0, :f :release, :value nil, :key 0}\n"
        "{:index 5, :time 7, :type :info, :process 0, :f :release, :value nil, :key 0}\n"
        "{:index 6, :time 8, :type :invoke, :process 2, :f :acquire, :value nil, :key 5}\n"
        "{:index 7, :time 9, :type :ok, :process 2, :f :acquire, :value nil, :key 5}\n");
}

QTEST_GUILESS_MAIN(AdapterProtocolTest)
#include "tst_adapterprotocol.moc"
