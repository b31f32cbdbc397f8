// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/assessmenttext.h"
#include "assessment/card/lockcard.h"
#include "assessment/holdage.h"
#include "assessment/nextsteps.h"
#include "assessment/observation.h"
#include "assessment/problemtext.h"
#include "assessment/suspiciontext.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "reports/lockjson.h"
#include "support/assessedlocks.h"
#include "table/lockcolumn.h"
#include "table/lockfilter.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

constexpr char randomToken[] = "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b";

void setPolled(LockRecord& record, SteadyTime now)
{
    LockDoubts doubts;
    doubts.polledSince = now - 5s;
    doubts.lastPolled = now;
    doubts.isPollingKnown = true;
    record.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(doubts));
}

void setRhythm(LockRecord& record, SteadyTime lastBeat, Milliseconds period, SteadyTime now)
{
    RenewalRhythm rhythm;
    rhythm.lastBeat = lastBeat;
    rhythm.periodMs = quint32(period.count());
    rhythm.overdue = beatsMissedBetween(lastBeat, now, rhythm.periodMs);
    record.extras.set(&LockExtras::rhythm, std::make_shared<const RenewalRhythm>(rhythm));
    record.renewals = 3;
}

} // namespace

class AssessmentTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void contentionBecomesBlocking_data();
    void contentionBecomesBlocking();
    void oneLateRenewalIsNeitherAliveNorSilent();
    void stoppedRenewalsBeginWithTheLastOne();
    void aMissingTtlAloneIsNoProblem();
    void aLibraryThatAlwaysRenewsIsExpectedTo();
    void pollingBlocksWithUnknownWaiters();
    void aNewTraceKeepsThePolledVerdict();
    void anUnnamedHolderIsShownByItsToken();
    void anUnconfirmedHolderIsNeverAlive();
    void aLeaderWithStandbysIsNoWarning();
    void ranksByBlockedClientsAndGroupsByCause();
    void releasesAreBoundAndBatched();
    void tooManyCandidatesAreABlindSpot();
    void skippedKeysHaveOneCount();
    void theEvidenceHasTheAgeOfTheVerdict();
    void observesUntilARenewalIsDue();
    void aKeyThatOnlyTheTraceKnowsHasItsGroupsRole();
    void locksThatWereTakenTogetherAreOneProblem();
    void polledCooldownsAreOneRemark();
    void aNewPermitIsAHandover();
    void aLateRenewalLeavesALeaderCalm();
    void explainedReadsMayPause();
};

void AssessmentTest::contentionBecomesBlocking_data()
{
    QTest::addColumn<int>("observedS");
    QTest::addColumn<int>("leaseS"); // that the waiters request; 0: unknown
    QTest::addColumn<int>("remainingS");
    QTest::addColumn<int>("renewedAgoS"); // -1: no renewal
    QTest::addColumn<int>("longestHoldS");
    QTest::addColumn<QString>("expected");
    const auto row = [](const char* name, int observed, int lease, int remaining, int renewed, int longest,
                         const char* expected) {
        QTest::newRow(name) << observed << lease << remaining << renewed << longest << QString::fromLatin1(expected);
    };
    row("between two renewals", 10, 30, 20, -1, 0, "none/unknown/2");
    row("busy holder", 10, 30, 28, 2, 0, "none/alive/2");
    row("hung holder", 20, 30, 28, 2, 0, "blocking/alive/2");
    row("holds are usually long", 20, 30, 28, 2, 12, "none/alive/2");
    row("killed before the trace", 10, 600, 500, -1, 0, "blocking/silent/2");
    row("acquired just before the trace", 10, 600, 589, -1, 0, "none/unknown/2");
    row("nothing tells the age", 6, 0, 500, -1, 0, "blocking/unknown/2");
    row("renews at the last moment", 20, 30, 5, -1, 0, "blocking/unknown/2");
}

void AssessmentTest::contentionBecomesBlocking()
{
    QFETCH(int, observedS);
    QFETCH(int, leaseS);
    QFETCH(int, remainingS);
    QFETCH(int, renewedAgoS);
    QFETCH(int, longestHoldS);
    QFETCH(QString, expected);
    AssessedLocks locks;
    locks.put("lock:a", randomToken, remainingS * 1000);
    TracedLock traced = locks.traced("lock:a", observedS * 1000, 2);
    traced.leaseMs = leaseS > 0 ? leaseS * 1000 : -1;
    traced.longestReleasedHoldMs = longestHoldS * 1000;
    locks.ledger.add(locks.report({ renewedAgoS < 0 ? traced : locks.renewedBy(traced, "w1", renewedAgoS * 1000) }));
    QCOMPARE(locks.summary("lock:a"), expected);
    QCOMPARE(isProbablyStuck(locks.shown("lock:a")), expected.startsWith(u"blocking"));
}

void AssessmentTest::oneLateRenewalIsNeitherAliveNorSilent()
{
    for (const auto& [agoS, expected] :
        { std::pair(2, "none/alive/-1"), { 6, "none/unknown/-1" }, { 20, "abandoned/silent/-1" } }) {
        AssessedLocks locks;
        LockRecord& record = locks.put("lock:a", randomToken, (30 - agoS) * 1000);
        record.lease = 30s;
        setRhythm(record, locks.clock.now() - std::chrono::seconds(agoS), 2s, locks.clock.now());
        QCOMPARE(locks.summary("lock:a"), QLatin1StringView(expected));
    }
}

void AssessmentTest::stoppedRenewalsBeginWithTheLastOne()
{
    AssessedLocks locks;
    LockRecord& record = locks.put("lock:a", randomToken, 10'000);
    record.lease = 30s;
    record.firstSeen -= 1h;
    setRhythm(record, locks.clock.now() - 20s, 2s, locks.clock.now());
    locks.publish();
    QCOMPARE(locks.finder.diagnose(nullptr, locks.now()).problems.at(0).startedAtMs, locks.now().wallMs - 20'000);
}

void AssessmentTest::aMissingTtlAloneIsNoProblem()
{
    AssessedLocks locks;
    locks.put("lock:new", randomToken, -1);
    locks.put("lock:old", randomToken, -1).setIdleSeconds(7200);
    QCOMPARE(locks.summary("lock:new"), u"none/unknown/-1");
    QVERIFY(isProbablyStuck(locks.shown("lock:new")));
    QCOMPARE(locks.summary("lock:old"), u"abandoned/silent/-1");
    QVERIFY(stuckScore(locks.shown("lock:old")) > stuckScore(locks.shown("lock:new")));
    QCOMPARE(locks.finder.diagnose(nullptr, locks.now()).otherSuspects, 1U);
}

void AssessmentTest::aLibraryThatAlwaysRenewsIsExpectedTo()
{
    for (const auto& [family, expected] :
        { std::pair("rq", "abandoned/silent/-1"), { "redisson", "none/unknown/-1" } }) {
        AssessedLocks locks;
        locks.put("scheduler", "4711", 28'000).family = FamilyRegistry::instance().byName(family);
        // The application may have chosen this short TTL.
        QCOMPARE(locks.summary("scheduler"), u"none/unknown/-1");
        locks.clock.advance(20s);
        locks.edit("scheduler").verifiedAt = locks.clock.now();
        QCOMPARE(locks.summary("scheduler"), QLatin1StringView(expected));
    }
}

void AssessmentTest::pollingBlocksWithUnknownWaiters()
{
    AssessedLocks locks;
    setPolled(locks.put("lock:a", randomToken, 3'600'000), locks.clock.now());
    QCOMPARE(locks.summary("lock:a"), u"none/unknown/-1");
    // No record changes, so the ledger itself must publish the new verdict.
    locks.clock.advance(16s);
    QCOMPARE(assess(locks.shown("lock:a")).problem, ProblemKind::Blocking);
    QCOMPARE(locks.verdict("lock:a").certainty, TraceCertainty::Probable);
    // A trace shows that the accesses come from a client that is not waiting.
    locks.ledger.add(locks.report({ locks.traced("lock:a", 25'000, 0) }));
    QCOMPARE(locks.summary("lock:a"), u"none/unknown/0");
}

void AssessmentTest::aNewTraceKeepsThePolledVerdict()
{
    AssessedLocks locks;
    setPolled(locks.put("lock:a", randomToken, 3'600'000), locks.clock.now());
    locks.publish();
    locks.clock.advance(16s);
    locks.ledger.add(locks.report({ locks.traced("lock:a", 500, 2) }));
    QCOMPARE(locks.verdict("lock:a").problem, ProblemKind::Blocking);
}

void AssessmentTest::anUnnamedHolderIsShownByItsToken()
{
    AssessedLocks locks;
    setPolled(locks.put("lock:a", randomToken, 3'600'000), locks.clock.now());
    locks.publish();
    locks.clock.advance(16s);
    locks.publish();
    const Problem problem = locks.finder.diagnose(nullptr, locks.now()).problems.at(0);
    const SteadyTime now = locks.clock.now();
    const auto tokenOnCard = [&](Disclosure disclosure) {
        return problemCard(problem, { .now = now, .disclosure = disclosure }).fact(CardFact::Token).text;
    };
    QVERIFY(tokenOnCard(Disclosure::Tokens).startsWith(u"3f6c1b0e"));
    QCOMPARE(tokenOnCard(Disclosure::Nothing), u"hidden");
    // Reports leave the machine, so they have only the fingerprint.
    QVERIFY(problemHolderText(problem, now).startsWith(QString(u"Token #" + tokenFingerprint(randomToken))));
}

void AssessmentTest::anUnconfirmedHolderIsNeverAlive()
{
    AssessedLocks locks;
    locks.put("lock:a", randomToken, 30'000);
    locks.ledger.add(locks.report({ locks.renewedBy(locks.traced("lock:a", 20'000, 5), "w1", 1000) }));
    QCOMPARE(locks.summary("lock:a"), u"blocking/alive/5");
    locks.edit("lock:a").state = LockState::Stale;
    locks.clock.advance(10min);
    QCOMPARE(locks.summary("lock:a"), u"blocking/unknown/5");
    QCOMPARE(locks.verdict("lock:a").heldFor, 20s);
}

void AssessmentTest::aLeaderWithStandbysIsNoWarning()
{
    AssessedLocks locks;
    locks.put("cron:leader", randomToken, 30'000);
    locks.ledger.add(locks.report({ locks.renewedBy(locks.traced("cron:leader", 20'000, 2), "w1", 1000) }));
    QVERIFY(!isProbablyStuck(locks.shown("cron:leader")));
    QVERIFY(!locks.finder.diagnose(nullptr, locks.now()).hasWarnings());
}

void AssessmentTest::ranksByBlockedClientsAndGroupsByCause()
{
    AssessedLocks locks;
    for (int i = 0; i < 30; ++i)
        locks.put("lock:import:" + QByteArray::number(i), "web-1:4711:" + QByteArray::number(i), -1)
            .setIdleSeconds(7200);
    for (const char* key : { "lock:one", "lock:five", "lock:x", "lock:y" })
        locks.put(key, QByteArray(randomToken) + key, 30'000);
    const TracedLock x = locks.renewedBy(locks.traced("lock:x", 20'000, 1), "x", 1000);
    const TracedLock y = locks.renewedBy(locks.traced("lock:y", 20'000, 1), "yy", 1000);
    const TraceReport report = locks.report(
        { locks.traced("lock:one", 20'000, 1), locks.traced("lock:five", 20'000, 5), x, y }, { deadlockFinding(x, y) });
    locks.ledger.add(report);
    locks.publish();
    const ProblemReport found = locks.finder.diagnose(&report, locks.now());
    QStringList lines;
    for (const Problem& problem : found.problems)
        lines += QStringLiteral("%1 %2 %3")
                     .arg(problemKindName(problem.kind), problemSubject(problem), QString::number(problem.waiters));
    QCOMPARE(lines.join(u'\n'),
        u"deadlock lock:x, lock:y 2\nblocking lock:five 5\nblocking lock:one 1\nabandoned 30 locks like lock:import:* "
        u"-1");
    QVERIFY(found.problems.back().isOneProcess);
    QVERIFY(found.wasTraced);
    QVERIFY(locks.finder.diagnose(nullptr, locks.now()).coverage.has(BlindSpot::Kind::TraceNotRun));
}

void AssessmentTest::releasesAreBoundAndBatched()
{
    AssessedLocks locks;
    for (int i = 0; i < 25; ++i)
        locks.put("lock:import:" + QByteArray::number(i), randomToken + QByteArray::number(i), -1).setIdleSeconds(7200);
    locks.put("lock:hung", randomToken, 30'000);
    locks.ledger.add(locks.report({ locks.renewedBy(locks.traced("lock:hung", 20'000, 5), "w1", 1000) }));
    locks.publish();
    const ProblemReport found = locks.finder.diagnose(nullptr, locks.now());
    QCOMPARE(found.problems.size(), 2U);
    // Releasing the lock of a live holder is never suggested.
    for (const NextStep& step : nextSteps(found.problems[0], {}, 10))
        QVERIFY(step.command.isEmpty());
    QList<qsizetype> sizes;
    for (const NextStep& step : nextSteps(found.problems[1], {}, 10)) {
        if (!step.declaration.isEmpty())
            continue;
        sizes += step.command.count(u"lock:import:");
        QCOMPARE(step.command.count(u"--expect-token"), sizes.last());
        QVERIFY(!step.command.contains(QLatin1StringView(randomToken)) && !step.command.contains(u"--yes"));
    }
    QCOMPARE(sizes, QList<qsizetype>({ 10, 10, 5 }));
}

void AssessmentTest::tooManyCandidatesAreABlindSpot()
{
    AssessedLocks locks;
    for (int i = 0; i <= ProblemFinder::mostCandidates; ++i)
        locks.put("lock:" + QByteArray::number(i), randomToken, -1);
    locks.put("lock:hung", randomToken, 30'000);
    locks.ledger.add(locks.report({ locks.traced("lock:hung", 20'000, 5) }));
    locks.publish();
    const ProblemReport found = locks.finder.diagnose(nullptr, locks.now());
    QVERIFY(found.coverage.has(BlindSpot::Kind::NotChecked));
    QCOMPARE(found.problems.size(), 1U);
}

void AssessmentTest::skippedKeysHaveOneCount()
{
    AssessedLocks locks;
    TraceReport report;
    report.coverage = Coverage(sampledKeysSpot(400));
    locks.status.sampledOut = 500;
    locks.publish();

    const QList<BlindSpot> spots = locks.finder.diagnose(&report, locks.now()).coverage.blindSpots();
    QCOMPARE(std::ranges::count(spots, BlindSpot::Kind::SampledKeys, &BlindSpot::kind), 1);
    QVERIFY(spots.contains(sampledKeysSpot(500)));
}

void AssessmentTest::theEvidenceHasTheAgeOfTheVerdict()
{
    AssessedLocks locks;
    locks.put("lock:a", randomToken, -1);
    locks.ledger.add(locks.report({ locks.traced("lock:a", 50'000, 1) }));
    const Assessment verdict = locks.verdict("lock:a");
    QCOMPARE(verdict.heldFor, 50s);

    const LockRecord lock = locks.shown("lock:a");
    const SteadyTime now = locks.clock.now();
    const QString sentence = suspicionEvidence(lock, SuspicionKind::NoTtl, now);
    QVERIFY2(sentence.contains(u"held for at least 50.0 s"), qPrintable(sentence));
    QVERIFY(evidenceTexts(lock, verdict, now).contains(sentence));

    const QJsonObject json = lockToJson(lock, locks.status, locks.clock);
    QCOMPARE(json[u"held_ms"].toInteger(), 50'000);
    QCOMPARE(json[u"suspicions"][0][u"evidence"].toString(), sentence);

    LockCellStyle style;
    style.duration = [](Milliseconds age) { return QString::number(age.count()); };
    QCOMPARE(lockCell(lock, LockColumn::Held, style, now, {}), u"≥ 50000");
    QVERIFY(LockFilter::parse(QStringLiteral("held>49s")).accepts(lock, now));
    QVERIFY(!LockFilter::parse(QStringLiteral("held<49s")).accepts(lock, now));

    // The age of an unconfirmed lock stands still, whatever its source.
    LockRecord unconfirmed = lock;
    unconfirmed.state = LockState::Stale;
    QCOMPARE(holdAgeOf(unconfirmed, now + 1min).length, 50s);
}

void AssessmentTest::aKeyThatOnlyTheTraceKnowsHasItsGroupsRole()
{
    AssessedLocks locks;
    locks.put("lease:9", randomToken, 30'000);
    const TraceReport trace = locks.report({ locks.traced("lease:9", 20'000, 2) });
    locks.publish();
    QVERIFY(locks.finder.diagnose(&trace, locks.now()).hasWarnings());
    for (const char* key : { "lease:1", "lease:2", "lease:3" }) {
        locks.acquire(key, "1", 30'000);
        locks.end(key, LockEventKind::Expired);
    }
    locks.publish();
    QVERIFY(!locks.finder.diagnose(&trace, locks.now()).hasWarnings());
}

void AssessmentTest::observesUntilARenewalIsDue()
{
    AssessedLocks locks;
    locks.put("lock:a", randomToken, 5000);
    const auto isOpen = [&](const TracedLock& lock, qint64 durationMs) {
        TraceReport report = locks.report({ lock });
        report.startedMs = locks.now().wallMs - (report.durationMs = durationMs);
        return needsMoreObservation(report, defaultDiagnosisDuration);
    };
    QVERIFY(isOpen(locks.traced("lock:a", 25'000, 2), 25'000));
    QVERIFY(!isOpen(locks.renewedBy(locks.traced("lock:a", 25'000, 2), "w1", 4000), 25'000));
    // A client that retries every ten seconds has not been seen yet.
    QVERIFY(isOpen(locks.renewedBy(locks.traced("lock:a", 12'000, 0), "w1", 4000), 12'000));
    TracedLock subscribed = locks.renewedBy(locks.traced("lock:a", 25'000, 0), "w1", 4000);
    subscribed.queued = 1;
    QVERIFY(!needsMoreObservation(locks.report({ subscribed }), defaultDiagnosisDuration));
    QVERIFY(needsMoreObservation(locks.report({ subscribed, subscribed }), defaultDiagnosisDuration));
    TracedLock handedOver = locks.traced("lock:a", 1000, 2);
    QVERIFY(isOpen(handedOver, 3000));
    QVERIFY(!isOpen(handedOver, 9000));
    handedOver.expiries = 1;
    QVERIFY(isOpen(handedOver, 9000));
}

void AssessmentTest::locksThatWereTakenTogetherAreOneProblem()
{
    // Version 1 UUIDs with a new clock sequence each, from one host or from three; or one token for several keys.
    for (const auto& [format, count] : { std::pair("3f6c1b0e9a7d11f08c5#02fc00000001", 1),
             { "3f6c1b0e9a7d11f08c5#02fc0000000#", 3 }, { randomToken, 1 } }) {
        AssessedLocks locks;
        for (const char digit : { '1', '2', '3' }) {
            const QByteArray token = QByteArray(format).replace('#', digit);
            LockRecord& record = locks.acquire(
                QByteArray("lock:sync:") + digit, token, token == randomToken ? digit * 10'000 : 300'000);
            record.extras.set(&LockExtras::waiters, 1);
        }
        locks.publish();
        locks.clock.advance(40s);
        QCOMPARE(std::ssize(locks.finder.diagnose(nullptr, locks.now()).problems), count);
    }
}

void AssessmentTest::polledCooldownsAreOneRemark()
{
    AssessedLocks locks;
    for (int user = 0; user < 20; ++user, locks.clock.advance(2s))
        locks.acquire("lock:notify:" + QByteArray::number(user), randomToken + QByteArray::number(user), 300'000);
    for (int user = 0; user < 20; ++user)
        setPolled(locks.edit("lock:notify:" + QByteArray::number(user)), locks.clock.now());
    locks.publish();
    const ProblemReport report = locks.finder.diagnose(nullptr, locks.now());
    QCOMPARE(std::ssize(report.problems), 1);
    QVERIFY(!report.hasWarnings());
}

void AssessmentTest::aNewPermitIsAHandover()
{
    AssessedLocks locks;
    LockRecord& record = locks.acquire("semaphore:transcode", randomToken, 300'000);
    locks.clock.advance(40s);
    record.mode = LockMode::Semaphore;
    record.extras.set(&LockExtras::waiters, 2);
    record.extras.set(&LockExtras::holders,
        std::make_shared<const std::vector<LockHolder>>(
            std::vector<LockHolder> { { .token = randomToken }, { .token = "new", .since = locks.clock.now() } }));
    QVERIFY(!assess(record, locks.clock.now() + 5s).problem);
    QVERIFY(assess(record, locks.clock.now() + 20s).problem);
}

void AssessmentTest::aLateRenewalLeavesALeaderCalm()
{
    AssessedLocks locks;
    LockRecord& record = locks.acquire("payout:leader", randomToken, 90'000);
    locks.clock.advance(1min);
    const SteadyTime now = locks.clock.now();
    setRhythm(record, now, 3s, now);
    record.extras.set(&LockExtras::waiters, 2);
    const Assessment verdict = assess(record, now + 7s);
    QCOMPARE(verdict.liveness, Liveness::Unknown);
    QVERIFY(!verdict.isWarning());
}

void AssessmentTest::explainedReadsMayPause()
{
    AssessedLocks locks;
    const QByteArray key = "lock:reindex";
    locks.acquire(key, randomToken, 3'600'000);
    const auto poll = [&] {
        LockRecord& record = locks.edit(key);
        record.verifiedAt = locks.clock.now();
        setRhythm(record, locks.clock.now(), 5s, locks.clock.now());
        setPolled(record, locks.clock.now());
        return locks.verdict(key).isContended;
    };
    locks.clock.advance(1min);
    QVERIFY(poll());
    locks.ledger.add(locks.report({ locks.traced(key, 30'000, 0) }));
    QVERIFY(!poll());
    locks.clock.advance(5min);
    QVERIFY(!poll());
}

QTEST_GUILESS_MAIN(AssessmentTest)
#include "tst_assessment.moc"
