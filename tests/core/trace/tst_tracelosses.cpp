// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/observation.h"
#include "assessment/problemfinder.h"
#include "assessment/rules/periodrules.h"
#include "deployment/tracecapture.h"
#include "families/declared/familyfile.h"
#include "families/renewalscript.h"
#include "locks/announcement.h"
#include "reports/tracetext.h"
#include "support/tracedcapture.h"

#include <QTemporaryFile>
#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

using Losing = TracedCapture;
using LossKind = TraceFinding::Kind;

constexpr char lostKey[] = "lock:scheduler";

QByteArray losingThread(int process) { return Losing::uuid(process) + ":61"; }

constexpr char renewalText[]
    = "if redis.call('GET', KEYS[1]) == ARGV[1] then return redis.pcall( \"pexpire\", KEYS[1], ARGV[2]) end";

void refuseRenewal(Losing& capture, const QByteArray& key, int host)
{
    capture.command(Losing::client(host), { "EVAL", renewalText, "1", key, Losing::token(host), "10000" });
    capture.command("lua", { "GET", key });
}

} // namespace

class TraceLossesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void oneShortLeaseIsOneFinding();
    void unrelatedMistakesBehindOneAddressStayApart();
    void anOwnershipCheckIsTheHoldersReturn();
    void aClientRenewsALockThatIsGone();
    void refusedScriptsOfHealthyClientsAreNoLoss();
    void renewalsStopWhileTheHolderLives();
    void aFlushRemovesAHeldLock();
    void aReadingConfirmsAnEviction();
    void aMinorityOfRedlockMastersLosesNothing();
    void losersDeleteANamelessLock();
    void aReleaseWithAnotherTokenFails();
    void aReleaseOfAnotherKeyFails();
    void anotherThreadCannotUnlock();
    void cleanupAfterARefusalIsNoFailedRelease();
    void aLockThatDidNotStayHeldHasNoFailedRelease();
    void aPlainWriteNeitherAcquiresNorRenews();
    void aFailingScriptIsNotRefused();
    void aWriteReplacesTheToken();
    void aHandoverIsNotSeveralHolders();
    void twoHostsOverwriteEachOther();
    void aSubscriberMissesTheRelease();
    void aBlockedClientSleepsOnAFreeLock();
    void aReaderWaitsForItsOwnLock();
    void aSemaphoreHasNoPermits();
    void aReversedCaptureIsRefused();
    void renewalScriptsAreRecognized();
    void oneRefusedRenewalIsALoss();
    void aNamelessLockIsRenewedInVain();
    void aNamelessLockIsObservedUntilItsHoldEnds();
    void aLockIsNeverReleased();
    void aLockIsSaturated();
    void aWatchedReadIsALateRelease();
    void anOwnershipCheckNamesAnEarlierHolder();
    void theDataBesideALockIsNoLock();
    void pastWaitsOfAGroupAreOneProblem();
    void theRaceForALockIsNoSkippedWork();
    void aPatternSubscriberWaitsForADeclaredLock();
    void subscribersSleepOnAFreeLock();
    void repeatedLateWakeupsAreAWarning();
    void twoClientsPassOneCheck();
    void aStalledKeyIsJudgedByItsGroup();
    void aNamelessKeyHasLostItsTtl();
    void oneReaderDeletesTheKeyOfAll();
    void aStoredDefaultIsNotStalled();
    void twoLongLeasesAreNeverReleased();
    void aLateDeleteIsOneProblem();
    void briefHoldsSuggestAMissingRelease();
    void aReleaseWithoutATokenFails();
    void aLateWatchMayUseAnotherConnection();
    void refusalsNeedNoConditionalWrite();
    void aNameCanSuggestASchedule();
    void aHolderThatKeepsAskingUsesAThrottle();
    void anInvalidTtlAcquiresNothing();
    void separateRequestsDoNotWait();
    void aRemovedJobIsNoLock();
    void aForceReleaseIsNoMistake();
    void everyAnnouncementIsRecognized();
};

void TraceLossesTest::oneShortLeaseIsOneFinding()
{
    Losing capture;
    for (int job = 0; job < 300; ++job) {
        const QByteArray key = "lock:invoice:" + QByteArray::number(job);
        capture.setNx(Losing::client(job % 3, job), key, Losing::token(job), 1000);
        capture.wait(1500);
        if (job == 200)
            capture.setNx(Losing::client(9), key, Losing::token(-job), 600'000);
        capture.release(Losing::client(job % 3, job), key, Losing::token(job), false);
    }
    const QList<TraceFinding> findings = capture.findings(LossKind::WorkOutlastsTtl);
    QCOMPARE(findings.size(), 1);
    const TraceFinding& finding = findings.first();
    QCOMPARE(finding.keyCount, 300);
    QVERIFY(finding.isKeyCountExact && finding.hasMoreClients);
    // The evidence is that of the worst case.
    QCOMPARE(finding.severity, TraceSeverity::Critical);
    QVERIFY(finding.evidence.contains(u"lock:invoice:200") && finding.evidence.contains(u"10.0.0.9"));
    QVERIFY(traceToText(capture.report()).simplified().contains(u"and others (total: 300)"));
}

void TraceLossesTest::unrelatedMistakesBehindOneAddressStayApart()
{
    Losing capture;
    for (const int port : { 1, 2 }) {
        const QByteArray key = port == 1 ? "lock:invoice:7" : "lock:mail:7";
        capture.setNx(Losing::client(1, port), key, Losing::token(port), 1000);
        capture.wait(1500);
        capture.release(Losing::client(1, port), key, Losing::token(port), false);
    }
    QCOMPARE(capture.findings(LossKind::WorkOutlastsTtl).size(), 2);
}

void TraceLossesTest::anOwnershipCheckIsTheHoldersReturn()
{
    Losing capture;
    const auto check = [&capture](const QByteArray& from) {
        capture.command(from, { "HEXISTS", lostKey, losingThread(1) });
    };
    capture.redissonLock(Losing::client(1), lostKey, losingThread(1), true, 3000);
    capture.wait(2000);
    check(Losing::client(1, 2));
    QCOMPARE(capture.lock(lostKey).holders.value(0).lastActiveMs, capture.nowMs());
    capture.wait(3000);
    check(Losing::client(2));
    QVERIFY(!capture.report().hasWarnings());
    check(Losing::client(1, 2));
    QCOMPARE(capture.findings(LossKind::WorkOutlastsTtl).size(), 1);
}

void TraceLossesTest::aClientRenewsALockThatIsGone()
{
    Losing capture(QStringLiteral("server"));
    capture.read(lostKey, {});
    capture.wait(9000);
    capture.extend(Losing::client(1), lostKey, Losing::token(1), false);
    QVERIFY(!capture.report().hasWarnings());
    QVERIFY(needsMoreObservation(capture.report(), 45s));
    capture.wait(5000);
    capture.extend(Losing::client(1), lostKey, Losing::token(1), false);
    QCOMPARE(capture.report().findings.size(), 1);
    QCOMPARE(capture.findings(LossKind::LostLock).value(0).clients.value(0).address, Losing::client(1));
    capture.setNx(Losing::client(2), lostKey, Losing::token(2), 600'000);
    for (int step = 0; step < 3; ++step, capture.wait(1000))
        capture.extend(Losing::client(1), lostKey, Losing::token(1), false);
    QCOMPARE(capture.lock(lostKey).waiterCount, 0);
}

void TraceLossesTest::refusedScriptsOfHealthyClientsAreNoLoss()
{
    Losing capture;
    const auto thrice = [&capture](const std::function<void()>& send) {
        for (int step = 0; step < 3; ++step, capture.wait(1000))
            send();
    };
    // A watchdog that outlives the release.
    capture.acquire(Losing::client(1), lostKey, Losing::token(1));
    capture.release(Losing::client(1), lostKey, Losing::token(1));
    thrice([&] { capture.extend(Losing::client(1), lostKey, Losing::token(1), false); });
    // A worker that passes its identifier to a script that also looks at the lock.
    thrice([&] {
        capture.script(Losing::client(2), { lostKey, "jobs" }, { Losing::token(2), "30000" },
            { { "GET", lostKey }, { "RPOP", "jobs" } });
    });
    // A release after a failed attempt.
    capture.setNx(Losing::client(1), lostKey, Losing::token(3));
    capture.setNx(Losing::client(3), lostKey, Losing::token(4));
    capture.release(Losing::client(1), lostKey, Losing::token(3));
    thrice([&] { capture.extend(Losing::client(3), lostKey, Losing::token(4), false); });
    QVERIFY2(!capture.report().hasWarnings(), qPrintable(traceToText(capture.report())));
}

void TraceLossesTest::renewalsStopWhileTheHolderLives()
{
    for (const int renewals : { 0, 2 }) {
        Losing capture;
        capture.redissonLock(Losing::client(1), lostKey, losingThread(1), true);
        for (int beat = 0; beat < renewals; ++beat) {
            capture.wait(10'000);
            capture.redissonRenew(Losing::client(1), lostKey, losingThread(1));
        }
        capture.wait(31'000);
        capture.redissonLock(Losing::client(2), lostKey, losingThread(2), true);
        // So far, the holder may have crashed.
        QVERIFY(!capture.report().hasWarnings());
        capture.node().setClients(parseListedClients(QByteArray("addr=" + Losing::client(1))));
        const QList<TraceFinding> losses = capture.findings(LossKind::LostLock);
        QCOMPARE(losses.size(), renewals > 0 ? 1 : 0);
        QVERIFY(losses.isEmpty() || losses.first().victims.value(0).address == Losing::client(2));
        capture.redissonUnlock(Losing::client(1), lostKey, losingThread(1), false);
        QVERIFY(capture.findings(LossKind::LostLock).isEmpty());
        QCOMPARE(capture.findings(LossKind::WorkOutlastsTtl).size(), 1);
    }
}

void TraceLossesTest::aFlushRemovesAHeldLock()
{
    Losing capture;
    const QByteArrayList keys { lostKey, "lock:mail" };
    for (const int database : { 0, 1 }) {
        capture.select(database);
        for (const int i : { 0, 1 })
            capture.extend(Losing::client(i), keys[i], Losing::token(i));
    }
    capture.command(Losing::client(9), { "FLUSHDB" });
    capture.setNx(Losing::client(3), lostKey, Losing::token(3));
    QVERIFY(!capture.report().hasWarnings());
    for (const int database : { 0, 1 }) {
        capture.select(database);
        for (const int i : { 0, 1 })
            capture.extend(Losing::client(i), keys[i], Losing::token(i), database == 0);
    }
    const QList<TraceFinding> losses = capture.findings(LossKind::LostLock);
    QCOMPARE(losses.size(), 1);
    QCOMPARE(QList<qint64>({ losses[0].database, losses[0].keyCount }), QList<qint64>({ 1, 2 }));
    QVERIFY(losses[0].evidence.contains(u"flush"));
}

void TraceLossesTest::aReadingConfirmsAnEviction()
{
    for (const bool isEvicted : { false, true }) {
        Losing capture(QStringLiteral("server"));
        capture.acquire(Losing::client(1), lostKey, Losing::token(1));
        (void)capture.node().takeReadRequests(10);
        capture.extend(Losing::client(1), lostKey, Losing::token(1), false);
        QCOMPARE(capture.node().takeReadRequests(10).size(), 1U);
        capture.read(lostKey, isEvicted ? QByteArray() : Losing::token(1), 600'000);
        QCOMPARE(capture.findings(LossKind::LostLock).size(), isEvicted ? 1 : 0);
    }
}

void TraceLossesTest::aMinorityOfRedlockMastersLosesNothing()
{
    for (const int losingMasters : { 1, 3 }) {
        TraceAnalysis analysis({}, 2);
        for (int master = 0; master < 3; ++master) {
            MonitorCapture capture;
            capture.release(Losing::client(9), lostKey, Losing::token(9));
            for (int step = 0; step < 3; ++step, capture.wait(1000))
                capture.extend(Losing::client(1), lostKey, Losing::token(1), master >= losingMasters);
            capture.release(Losing::client(1), lostKey, Losing::token(1), master >= losingMasters);
            NodeTrace& node = analysis.addNode(QString::number(master));
            node.feed(capture.text());
            node.finish();
        }
        QCOMPARE(analysis.report().hasWarnings(), losingMasters == 3);
    }
}

void TraceLossesTest::losersDeleteANamelessLock()
{
    for (const bool isCache : { false, true }) {
        Losing capture;
        const QByteArray key = Losing::token(1);
        for (int run = 0; run < 2; ++run, capture.wait(4000)) {
            for (const int host : { 1, 2 }) {
                if (isCache)
                    capture.command(Losing::client(host), { "GET", key });
                capture.setNx(
                    Losing::client(host), key, "2026-12-27 10:00:0" + QByteArray::number(host) + " +0000 UTC");
            }
            for (const int host : { 2, 1 })
                capture.command(Losing::client(host), { "DEL", key });
        }
        QCOMPARE(capture.findings(LossKind::ForeignRelease).isEmpty(), isCache);
    }
}

void TraceLossesTest::aReleaseWithAnotherTokenFails()
{
    Losing capture;
    capture.acquire(Losing::client(1), lostKey, "s:40:\"" + Losing::token(1) + "\";", 30'000);
    capture.wait(100);
    capture.release(Losing::client(1), lostKey, Losing::token(1), false);
    QVERIFY(!capture.report().hasWarnings());
    // The finding appears while the lock is held, and stays after the expiry.
    for (int period = 0; period < 2; ++period) {
        capture.wait(20'000);
        QCOMPARE(capture.findings(LossKind::FailedRelease).size(), 1);
        QVERIFY(capture.findings(LossKind::WorkOutlastsTtl).isEmpty());
    }
}

void TraceLossesTest::aReleaseOfAnotherKeyFails()
{
    Losing capture;
    capture.acquire(Losing::client(1), "app:lock:a", Losing::token(1), 5000);
    capture.release(Losing::client(1), "lock:a", Losing::token(1), false);
    capture.wait(6000);
    QCOMPARE(capture.findings(LossKind::FailedRelease).value(0).keys, QByteArrayList { "app:lock:a" });
}

void TraceLossesTest::anotherThreadCannotUnlock()
{
    for (const int process : { 1, 2 }) {
        Losing capture;
        capture.redissonLock(Losing::client(1), lostKey, losingThread(1), true);
        capture.redissonUnlock(Losing::client(1, 2), lostKey, Losing::uuid(process) + ":88", false);
        capture.wait(15'000);
        QCOMPARE(capture.findings(LossKind::FailedRelease).size(), process == 1 ? 1 : 0);
    }
}

void TraceLossesTest::cleanupAfterARefusalIsNoFailedRelease()
{
    Losing capture;
    capture.acquire(Losing::client(1), lostKey, Losing::token(1), 30'000);
    capture.setNx(Losing::client(1), lostKey, Losing::token(2));
    capture.release(Losing::client(1), lostKey, Losing::token(2), false);
    capture.release(Losing::client(2), lostKey, Losing::token(3), false);
    capture.wait(40'000);
    QVERIFY(!capture.report().hasWarnings());
}

void TraceLossesTest::aLockThatDidNotStayHeldHasNoFailedRelease()
{
    // The holder's own data has replaced its token.
    Losing overwritten;
    overwritten.setNx(Losing::client(1), lostKey, Losing::token(1), 25'000);
    overwritten.command(Losing::client(1), { "SET", lostKey, "1999", "EX", "20" });
    overwritten.release(Losing::client(1), lostKey, Losing::token(1), false);
    overwritten.wait(30'000);
    QVERIFY(overwritten.findings(LossKind::FailedRelease).isEmpty());
    QCOMPARE(overwritten.findings(LossKind::LostLock).size(), 1);

    // A pooled connection carries the late release of an earlier hold, and the current holder is slow too.
    Losing slow;
    slow.acquire(Losing::client(1), lostKey, Losing::token(1), 5000);
    slow.release(Losing::client(1), lostKey, Losing::token(2), false);
    slow.wait(7000);
    slow.release(Losing::client(1), lostKey, Losing::token(1), false);
    QVERIFY(slow.findings(LossKind::FailedRelease).isEmpty());
    QCOMPARE(slow.findings(LossKind::WorkOutlastsTtl).size(), 1);
}

void TraceLossesTest::aPlainWriteNeitherAcquiresNorRenews()
{
    Losing capture;
    capture.acquire(Losing::client(1), lostKey, Losing::token(1), 30'000);
    const TracedGroup before = capture.report().groups.value(0);
    for (int i = 0; i < 3; ++i) {
        capture.command(Losing::client(1), { "SET", lostKey, "0", "EX", "60" });
        capture.wait(1000);
    }
    capture.command(Losing::client(1), { "DEL", lostKey });
    const TraceReport report = capture.report();
    const TracedGroup after = report.groups.value(0);
    QCOMPARE(std::tuple(after.acquisitions, after.releases, after.overwritten, after.plainWrites),
        std::tuple(before.acquisitions, before.releases, 1, 3));
    QCOMPARE(report.locks.value(0).renewals, 0);
}

void TraceLossesTest::aFailingScriptIsNotRefused()
{
    Losing capture;
    capture.redissonLock(Losing::client(1), lostKey, losingThread(1), true);
    capture.redissonUnlock(Losing::client(1), lostKey, losingThread(1));
    capture.wait(1000);
    const auto failAtTheHash = [&capture] {
        capture.script(Losing::client(1), { lostKey }, { "30000", losingThread(1) },
            { { "exists", lostKey }, { "hexists", lostKey, losingThread(1) } });
    };
    failAtTheHash(); // the key is free, so the server has denied the script's write
    capture.command(Losing::client(2), { "SET", lostKey, "250" });
    failAtTheHash();
    const TracedGroup group = capture.report().groups.value(0);
    QCOMPARE(std::tuple(group.refusals, group.failedCommands), std::tuple(0, 1));
}

void TraceLossesTest::aWriteReplacesTheToken()
{
    for (const int writer : { 1, 2 }) {
        Losing capture;
        capture.acquire(Losing::client(1), lostKey, Losing::token(1));
        capture.command(Losing::client(writer), { "SET", lostKey, R"({"status":200})" });
        // So far, this is how an idempotency key stores its result.
        QVERIFY(!capture.report().hasWarnings());
        capture.release(Losing::client(1), lostKey, Losing::token(1), false);
        const TraceFinding finding = capture.findings(LossKind::LostLock).value(0);
        QVERIFY(finding.evidence.contains(u"replaced the token"));
        QCOMPARE(finding.severity, writer == 1 ? TraceSeverity::Warning : TraceSeverity::Critical);
    }
}

void TraceLossesTest::aHandoverIsNotSeveralHolders()
{
    Losing capture;
    capture.acquire(Losing::client(1), lostKey, "4101");
    const auto extend = [&capture](int host, int port) {
        capture.wait(1000);
        capture.command(Losing::client(host, port), { "EXPIRE", lostKey, "60" });
    };
    for (int beat = 0; beat < 20; ++beat)
        extend(1 + beat / 10, beat % 4);
    QVERIFY(!capture.report().hasWarnings());
    for (int beat = 0; beat < 8; ++beat)
        extend(1 + beat % 2, 1);
    QCOMPARE(capture.findings(LossKind::SeveralHolders).size(), 1);
}

void TraceLossesTest::twoHostsOverwriteEachOther()
{
    Losing capture;
    capture.acquire(Losing::client(1), lostKey, Losing::token(1), 5000);
    for (const int host : { 2, 1 }) {
        QVERIFY(!capture.report().hasWarnings());
        capture.wait(1000);
        capture.command(Losing::client(host), { "SET", lostKey, Losing::token(host), "PX", "5000" });
    }
    QCOMPARE(capture.findings(LossKind::SeveralHolders).size(), 1);
}

void TraceLossesTest::aSubscriberMissesTheRelease()
{
    for (const int sleepMs : { 5, 25'000 }) {
        Losing capture;
        capture.redissonLock(Losing::client(1), lostKey, losingThread(1), true);
        capture.redissonLock(Losing::client(2), lostKey, losingThread(2), false);
        capture.command(Losing::client(2, 9), { "SUBSCRIBE", Losing::redissonChannel(lostKey) });
        capture.wait(500);
        capture.redissonUnlock(Losing::client(1), lostKey, losingThread(1));
        capture.wait(sleepMs);
        const int expected = sleepMs > 5 ? 1 : 0;
        QCOMPARE(capture.findings(LossKind::MissedWakeup).size(), expected);
        capture.redissonLock(Losing::client(2), lostKey, losingThread(2), true);
        QCOMPARE(capture.findings(LossKind::MissedWakeup).size(), expected);
    }
}

void TraceLossesTest::aBlockedClientSleepsOnAFreeLock()
{
    for (const bool isBlocked : { true, false }) {
        Losing capture;
        capture.acquire(Losing::client(1), "lock:report", Losing::token(1), 7000);
        capture.setNx(Losing::client(2), "lock:report", Losing::token(2), 7000);
        capture.command(Losing::client(2), { "BLPOP", "lock.event:report", "7000" });
        capture.wait(25'000);
        capture.node().setClients({ { .address = Losing::client(2),
                                      .name = {},
                                      .library = {},
                                      .lastCommand = "blpop",
                                      .isBlocked = isBlocked } },
            0);
        QCOMPARE(capture.findings(LossKind::MissedWakeup).size(), isBlocked ? 1 : 0);
    }
}

void TraceLossesTest::aReaderWaitsForItsOwnLock()
{
    for (const int process : { 1, 2 }) {
        Losing capture;
        capture.redissonLock(Losing::client(1), lostKey, losingThread(1), true);
        capture.redissonLock(Losing::client(1), lostKey, losingThread(process) + ":write", false);
        capture.command(Losing::client(1, 9), { "SUBSCRIBE", Losing::redissonChannel(lostKey) });
        capture.wait(1000);
        QVERIFY(capture.findings(LossKind::Deadlock).isEmpty());
        capture.wait(7000);
        QCOMPARE(capture.findings(LossKind::Deadlock).value(0).cycle.size(), process == 1 ? 1 : 0);
    }
}

void TraceLossesTest::aSemaphoreHasNoPermits()
{
    Losing capture(QStringLiteral("node"));
    capture.node().addSeed({ "import-semaphore", 0, KeyType::String, FamilyRegistry::instance().byName("plain") });
    capture.read("import-semaphore", "0");
    for (int attempt = 0; attempt < 5; ++attempt) {
        capture.script(Losing::client(1), { "import-semaphore" }, { "1" }, { { "get", "import-semaphore" } });
        capture.command(Losing::client(1, 9), { "SUBSCRIBE", "redisson_sc:{import-semaphore}" });
        capture.wait(500);
    }
    QVERIFY(capture.lock("import-semaphore").isExhaustedCounter);
    capture.setNx(Losing::client(2), "import-semaphore", "0");
    QVERIFY(!capture.lock("import-semaphore").isExhaustedCounter);
}

void TraceLossesTest::aReversedCaptureIsRefused()
{
    MonitorCapture capture;
    for (int step = 0; step < 6; ++step, capture.wait(100))
        capture.command(Losing::client(1), { "GET", lostKey });
    const QByteArrayList lines = capture.text().trimmed().split('\n');
    const auto isRefused = [&lines](std::initializer_list<int> steps) {
        QTemporaryFile file;
        if (!file.open())
            return false;
        for (const int step : steps)
            file.write(lines.at(lines.size() - 6 + step) + '\n');
        file.flush();
        const Result<TraceReport> report = analyseCapture(file.fileName(), {}, {});
        return !report && report.error().detail.contains(u"newest command first");
    };
    QVERIFY(isRefused({ 5, 4, 3, 2, 1, 0 }));
    QVERIFY(isRefused({ 1, 0 }));
    QVERIFY(isRefused({ 4, 5, 2, 3, 0, 1 })); // a log viewer sorted them by a coarser time
    QVERIFY(!isRefused({ 3, 4, 5, 0, 1, 2 }));
    QVERIFY(!isRefused({ 0, 3, 1, 4, 2, 5 })); // simultaneous captures of three nodes
}

void TraceLossesTest::renewalScriptsAreRecognized()
{
    const QByteArray text = renewalText;
    QVERIFY(isRenewalScript(text));
    QVERIFY(isRenewalScript("A4E8783852E6B949F9EF3A97212805108459A890")); // the extension of redis-py
    QVERIFY(!isRenewalScript("c3f8721cbb97f72bc19e972846bd7aaf91901658")); // its release
    QVERIFY(!isRenewalScript("b6b55c439e02c6f52ffb8be7ec8c0d0ac816ea79")); // redsync extends or sets
    for (const char* more : { " redis.call('set', KEYS[1], 1)", " redis.call(ARGV[3])", " local c = redis.call" })
        QVERIFY2(!isRenewalScript(QByteArray(text + more)), more);
    for (qsizetype size = 0; size <= text.indexOf("pexpire"); ++size)
        QVERIFY(!isRenewalScript(text.first(size)));
}

void TraceLossesTest::oneRefusedRenewalIsALoss()
{
    for (const bool isStandby : { false, true }) {
        Losing capture;
        capture.acquire(Losing::client(2), lostKey, Losing::token(2));
        for (int turn = 0; turn < (isStandby ? 3 : 1); ++turn, capture.wait(3000)) {
            refuseRenewal(capture, lostKey, 1);
            if (isStandby)
                capture.setNx(Losing::client(1), lostKey, Losing::token(1));
        }
        QCOMPARE(capture.findings(LossKind::LostLock).size(), isStandby ? 0 : 1);
    }
}

void TraceLossesTest::aNamelessLockIsRenewedInVain()
{
    Losing capture;
    refuseRenewal(capture, "cron-runner", 1);
    capture.wait(9000);
    QVERIFY(!capture.report().hasWarnings());
    QVERIFY(needsMoreObservation(capture.report(), 45s));
    refuseRenewal(capture, "cron-runner", 1);
    QCOMPARE(capture.findings(LossKind::LostLock).size(), 1);
}

void TraceLossesTest::aNamelessLockIsObservedUntilItsHoldEnds()
{
    for (const int attempts : { 2, 20 }) {
        Losing capture;
        for (int attempt = 0; attempt < attempts; ++attempt, capture.wait(100))
            capture.setNx(Losing::client(1), "sale:1001", "taken", 20'000);
        capture.wait(9000);
        QVERIFY(capture.report().locks.isEmpty());
        QCOMPARE(needsMoreObservation(capture.report(), 45s), attempts > 2);
        capture.wait(25'000);
        QVERIFY(!needsMoreObservation(capture.report(), 45s));
    }
}

void TraceLossesTest::aLockIsNeverReleased()
{
    // A throttle stores the time of its write, and a schedule is polled slowly.
    for (const auto& [aheadMs, pauseMs, count] : { std::tuple(5000, 70, 1), { 0, 70, 0 }, { 5000, 900, 0 } }) {
        Losing capture;
        capture.command(Losing::client(9), { "SET", lostKey, "1", "NX", "PX", "1" });
        capture.command(Losing::client(9), { "SET", lostKey, "1", "PX", "1" });
        capture.wait(100);
        for (int elapsedMs = 0; elapsedMs < 23'000; elapsedMs += pauseMs, capture.wait(pauseMs)) {
            for (const int host : { 1, 2, 3 })
                capture.setNx(Losing::client(host), lostKey, QByteArray::number(capture.nowMs() + aheadMs), 5000);
        }
        QCOMPARE(std::ssize(rules::neverReleased(capture.report())), count);
    }
}

void TraceLossesTest::aLockIsSaturated()
{
    for (const auto& [refusals, freeMs, count] : { std::tuple(9, 20, 1), { 1, 20, 0 }, { 9, 900, 0 } }) {
        Losing capture;
        capture.free(lostKey);
        for (int hold = 0; hold < 10; ++hold, capture.wait(freeMs)) {
            capture.setNx(Losing::client(1), lostKey, Losing::token(hold));
            for (int refusal = 1; refusal <= refusals; ++refusal)
                capture.setNx(Losing::client(2, 100 * hold + refusal), lostKey, Losing::token(100 * refusal + hold));
            capture.wait(900);
            capture.release(Losing::client(1), lostKey, Losing::token(hold));
        }
        QCOMPARE(std::ssize(rules::saturated(capture.report())), count);
        TraceReport onlyReleases = capture.report();
        onlyReleases.locks.first().acquisitions = onlyReleases.locks.first().failedAttempts = 0;
        QVERIFY(rules::saturated(onlyReleases).empty());
    }
}

void TraceLossesTest::subscribersSleepOnAFreeLock()
{
    for (const bool wasSeen : { true, false }) {
        Losing capture(QStringLiteral("node"));
        capture.node().addSeed({ lostKey, 0, KeyType::Hash, FamilyRegistry::instance().byName("redisson") });
        capture.redissonLock(Losing::client(1), lostKey, losingThread(1), true);
        if (wasSeen)
            capture.redissonLock(Losing::client(2), lostKey, losingThread(2), false);
        capture.redissonUnlock(Losing::client(1), lostKey, losingThread(1));
        capture.wait(9000);
        capture.node().setQueued(0, lostKey, 1);
        QVERIFY(rules::waitersOnFreeLock(capture.report()).empty());
        QVERIFY(needsMoreObservation(capture.report(), 45s));
        capture.wait(4000);
        capture.node().setQueued(0, lostKey, 1);
        const std::vector<Problem> problems = rules::waitersOnFreeLock(capture.report());
        QCOMPARE(std::ssize(problems), 1);
        QCOMPARE(problems.front().severity, wasSeen ? TraceSeverity::Warning : TraceSeverity::Info);
        capture.node().setQueued(0, lostKey, 0);
        QVERIFY(rules::waitersOnFreeLock(capture.report()).empty());
    }
}

void TraceLossesTest::theRaceForALockIsNoSkippedWork()
{
    Losing capture;
    capture.acquire(Losing::client(1), lostKey, Losing::token(1));
    for (const int host : { 2, 3, 4, 5 }) {
        capture.wait(host < 4 ? 200 : 5000);
        capture.setNx(Losing::client(host), lostKey, Losing::token(host));
    }
    QCOMPARE(capture.lock(lostKey).failedAttempts, 4);
    QCOMPARE(capture.lock(lostKey).refusalsOnHold, 2);
}

void TraceLossesTest::aPatternSubscriberWaitsForADeclaredLock()
{
    const auto declare = [](const QByteArray& text) {
        FamilyRegistry::install(
            FamilyRegistry::instance().withDeclared(parseFamilyFile(text, {}).families, {}, {}).value());
    };
    declare("[family registry]\nkey = registry:<n>\nchannel = wake:<n>:up\n");
    const auto restore = qScopeGuard([&declare] { declare({}); });
    Losing capture;
    capture.node().addSeed({ "registry:a", 0, KeyType::String, FamilyRegistry::instance().byName("registry") });
    capture.acquire(Losing::client(1), "registry:a", Losing::token(1));
    for (const int host : { 2, 3, 4 }) {
        capture.setNx(Losing::client(host), "registry:a", Losing::token(host));
        capture.command(Losing::client(host, 9), { "PSUBSCRIBE", host < 4 ? "wake:*:up" : "news:*" });
    }
    capture.wait(20'000);
    QCOMPARE(capture.lock("registry:a").waitingCount, 2);
}

void TraceLossesTest::aWatchedReadIsALateRelease()
{
    for (const int reader : { 1, 3 }) {
        Losing capture;
        capture.acquire(Losing::client(1), lostKey, Losing::token(1), 1000);
        capture.wait(1500);
        capture.setNx(Losing::client(2), lostKey, Losing::token(2));
        capture.command(Losing::client(reader), { "WATCH", lostKey });
        capture.command(Losing::client(reader), { "GET", lostKey });
        QCOMPARE(capture.findings(LossKind::WorkOutlastsTtl).size(), reader == 1 ? 1 : 0);
    }
}

void TraceLossesTest::anOwnershipCheckNamesAnEarlierHolder()
{
    Losing capture(QStringLiteral("node"));
    NodeTrace& node = capture.node();
    node.addSeed({ lostKey, 0, KeyType::Hash, FamilyRegistry::instance().byName("redisson") });
    KeySample sample { lostKey, {}, 13'000 };
    sample.type = KeyType::Hash;
    sample.elements = { { losingThread(1), "1" } };
    sample.size = 1;
    node.applyReading({ 0, sample, true, true, 0 }, node.nowUs());
    for (int check = 0; check < 8; ++check, capture.wait(2000)) {
        QVERIFY(needsMoreObservation(capture.report(), 45s));
        capture.command(Losing::client(1), { "HEXISTS", lostKey, losingThread(1) });
    }
    QCOMPARE(capture.findings(LossKind::WorkOutlastsTtl).size(), 1);
}

void TraceLossesTest::theDataBesideALockIsNoLock()
{
    Losing capture;
    for (int attempt = 0; attempt < 5; ++attempt, capture.wait(1000)) {
        capture.script(
            Losing::client(1), { "jobs:4" }, { Losing::uuid(1) }, { { "EXISTS", "jobs:4" }, { "GET", "jobs:4:lock" } });
    }
    QVERIFY(!capture.report().find(0, "jobs:4"));
}

void TraceLossesTest::pastWaitsOfAGroupAreOneProblem()
{
    Losing capture;
    for (const auto& [key, attempts] : { std::pair("lock:cart:1", 10), { "lock:cart:2", 4 }, { "lock:cart:3", 12 } }) {
        capture.acquire(Losing::client(1), key, Losing::token(1));
        for (int attempt = 0; attempt < attempts; ++attempt, capture.wait(500))
            capture.setNx(Losing::client(2), key, Losing::token(2));
        capture.release(Losing::client(1), key, Losing::token(1));
        capture.setNx(Losing::client(2), key, Losing::token(2));
        capture.release(Losing::client(2), key, Losing::token(2));
    }
    const std::vector<Problem> problems = rules::longWaits(capture.report());
    QCOMPARE(std::ssize(problems), 1);
    QCOMPARE(problems.front().keys, QByteArrayList({ "lock:cart:3", "lock:cart:1" }));
}

void TraceLossesTest::repeatedLateWakeupsAreAWarning()
{
    Losing capture;
    for (int round = 1; round <= 3; ++round) {
        const QByteArray key = "lock:barrier:" + QByteArray::number(round);
        capture.redissonLock(Losing::client(1), key, losingThread(1), true);
        capture.redissonLock(Losing::client(2), key, losingThread(2), false);
        capture.command(Losing::client(2, 9), { "SUBSCRIBE", Losing::redissonChannel(key) });
        capture.redissonUnlock(Losing::client(1), key, losingThread(1));
        capture.wait(4000);
        capture.redissonLock(Losing::client(2), key, losingThread(2), true);
        const QList<TraceFinding> findings = capture.findings(LossKind::MissedWakeup);
        QCOMPARE(findings.size(), 1);
        QCOMPARE(findings.first().severity, round < 3 ? TraceSeverity::Info : TraceSeverity::Warning);
    }
}

void TraceLossesTest::twoClientsPassOneCheck()
{
    for (const bool isRace : { true, false }) {
        Losing capture;
        for (int round = 0; round < 4; ++round, capture.wait(500)) {
            capture.command(Losing::client(1), { "EXISTS", lostKey });
            if (isRace)
                capture.command(Losing::client(2), { "EXISTS", lostKey });
            capture.command(Losing::client(1), { "SETEX", lostKey, "60", "1" });
            capture.command(Losing::client(2),
                isRace ? QByteArrayList { "SETEX", lostKey, "60", "1" } : QByteArrayList { "EXISTS", lostKey });
            capture.wait(100);
            capture.command(Losing::client(1), { "DEL", lostKey });
        }
        const QList<TraceFinding> findings = capture.findings(LossKind::NonAtomicAcquire);
        QCOMPARE(findings.size(), isRace ? 1 : 0);
        QCOMPARE(findings.value(0).evidence.contains(u"both clients held it"), isRace);
    }
}

void TraceLossesTest::aStalledKeyIsJudgedByItsGroup()
{
    // Alone, the key is worth checking. Among released keys it is a lock, and among keys that stay it is a marker.
    for (const auto& [peers, areReleased] : { std::pair(0, false), { 12, true }, { 12, false } }) {
        Losing capture(QStringLiteral("node"));
        capture.read("stock:0", "1");
        for (int peer = 1; peer <= peers; ++peer) {
            capture.command(Losing::client(1), { "SETNX", "stock:" + QByteArray::number(peer), "1" });
            if (areReleased)
                capture.command(Losing::client(1), { "DEL", "stock:" + QByteArray::number(peer) });
        }
        for (int attempt = 0; attempt < 4; ++attempt, capture.wait(5000)) {
            QVERIFY(attempt == 3 || rules::refusingKey(capture.report()).empty());
            capture.command(Losing::client(2, attempt), { "SETNX", "stock:0", "1" });
        }
        QCOMPARE(std::ssize(rules::refusingKey(capture.report())), peers == 0 ? 1 : 0);
        QCOMPARE(capture.lock("stock:0").refusalsOnHold, areReleased ? 4 : 0);
    }
}

void TraceLossesTest::aNamelessKeyHasLostItsTtl()
{
    for (const qint64 ttlMs : { -1, 60'000 }) {
        Losing capture(QStringLiteral("node"));
        capture.read("stock:0", "1", ttlMs);
        for (int attempt = 0; attempt < 4; ++attempt, capture.wait(5000))
            capture.setNx(Losing::client(2), "stock:0", "1", 60'000);
        QCOMPARE(capture.report().locks.size(), ttlMs < 0 ? 1 : 0);
        QVERIFY(capture.report().stalledKeys.isEmpty());
    }
}

void TraceLossesTest::oneReaderDeletesTheKeyOfAll()
{
    for (const bool deletesKey : { true, false }) {
        Losing capture;
        for (const int reader : { 1, 2 })
            capture.redissonLock(Losing::client(reader), lostKey, losingThread(reader), true);
        const auto unlock = [&capture](int reader, qsizetype count) {
            const QByteArray thread = losingThread(reader);
            const QList<QByteArrayList> steps { { "hexists", lostKey, thread }, { "hdel", lostKey, thread },
                { "del", lostKey } };
            capture.wait(1000);
            capture.script(Losing::client(reader), { lostKey }, { thread }, steps.first(count));
        };
        unlock(1, deletesKey ? 3 : 2);
        unlock(2, deletesKey ? 1 : 3);
        QCOMPARE(capture.findings(LossKind::LostLock).size(), deletesKey ? 1 : 0);
    }
}

void TraceLossesTest::aStoredDefaultIsNotStalled()
{
    Losing capture(QStringLiteral("node"));
    capture.read("config:theme", "light");
    for (int request = 0; request < 20; ++request, capture.wait(1000)) {
        capture.command(Losing::client(1), { "SETNX", "config:theme", "light" });
        capture.command(Losing::client(1, 2), { "GET", "config:theme" });
    }
    QVERIFY(capture.report().stalledKeys.isEmpty());
}

void TraceLossesTest::twoLongLeasesAreNeverReleased()
{
    Losing capture;
    capture.read(lostKey, Losing::token(0), 3000);
    for (int attempt = 0; attempt < 400; ++attempt, capture.wait(70)) {
        for (int host = attempt < 44 ? 1 : 2; host <= 3; ++host)
            capture.setNx(Losing::client(host), lostKey, Losing::token(host), 20'000);
    }
    QCOMPARE(capture.lock(lostKey).expiries, 2);
    QCOMPARE(std::ssize(rules::neverReleased(capture.report())), 1);
}

void TraceLossesTest::aLateDeleteIsOneProblem()
{
    Losing capture;
    capture.acquire(Losing::client(1), lostKey, Losing::token(1), 1000);
    capture.wait(1500);
    capture.setNx(Losing::client(2), lostKey, Losing::token(2));
    capture.command(Losing::client(1), { "DEL", lostKey });
    QCOMPARE(capture.findings(LossKind::ForeignRelease).size(), 1);
    const TraceReport report = capture.report();
    const std::vector<Problem> problems
        = ProblemFinder().diagnose(&report, { SteadyTime() + 24h, capture.nowMs() }).problems;
    QCOMPARE(std::ssize(problems), 1);
    QCOMPARE(problems.front().kind, ProblemKind::LeaseTooShort);
    QVERIFY(problems.front().finding.value_or(TraceFinding()).evidence.contains(u"deleted the lock"));
}

void TraceLossesTest::briefHoldsSuggestAMissingRelease()
{
    Losing capture;
    capture.free(lostKey);
    for (int round = 1; round <= 4; ++round) {
        capture.setNx(Losing::client(1), lostKey, Losing::token(round), 1000);
        for (int attempt = 0; attempt < 4; ++attempt) {
            capture.wait(300);
            capture.setNx(Losing::client(2), lostKey, Losing::token(10 + round), 1000);
        }
        capture.wait(20);
        capture.release(Losing::client(2), lostKey, Losing::token(10 + round));
    }
    QVERIFY(capture.findings(LossKind::FailedRelease).value(0).evidence.contains(u"omits the release"));
}

void TraceLossesTest::aReleaseWithoutATokenFails()
{
    for (const QByteArray& sent : { QByteArray(""), QByteArray("null"), Losing::token(1) }) {
        Losing capture;
        capture.acquire(Losing::client(1), lostKey, Losing::token(1));
        capture.release(Losing::client(1), lostKey, sent, false);
        capture.wait(13'000);
        QCOMPARE(capture.findings(LossKind::FailedRelease).size(), sent == Losing::token(1) ? 0 : 1);
    }
}

void TraceLossesTest::aLateWatchMayUseAnotherConnection()
{
    for (const int successor : { 1, 2 }) {
        Losing capture;
        capture.acquire(Losing::client(1), lostKey, Losing::token(1), 1000);
        capture.wait(1500);
        capture.setNx(Losing::client(successor, 2), lostKey, Losing::token(2));
        capture.command(Losing::client(1, 3), { "WATCH", lostKey });
        capture.command(Losing::client(1, 3), { "GET", lostKey });
        QCOMPARE(capture.findings(LossKind::WorkOutlastsTtl).size(), successor == 1 ? 0 : 1);
    }
}

void TraceLossesTest::refusalsNeedNoConditionalWrite()
{
    const auto refusalsOf = [](const QByteArray& value, const QList<QByteArrayList>& request) {
        Losing capture(QStringLiteral("node"));
        capture.read(lostKey, value, 600'000);
        for (int port = 1; port <= 4; ++port, capture.wait(1000)) {
            for (const QByteArrayList& words : request)
                capture.command(Losing::client(1, port), words);
        }
        return capture.lock(lostKey).refusalsOnHold;
    };
    QCOMPARE(refusalsOf("exclusive", { { "INCRBY", lostKey, "1" } }), 4);
    QCOMPARE(refusalsOf("2", { { "INCRBY", lostKey, "1" } }), 0);
    QCOMPARE(refusalsOf(Losing::token(1), { { "WATCH", lostKey }, { "GET", lostKey }, { "UNWATCH" } }), 4);
    QCOMPARE(refusalsOf(Losing::token(1), { { "GET", lostKey }, { "UNWATCH" } }), 0);
}

void TraceLossesTest::aNameCanSuggestASchedule()
{
    for (const char* key : { "cron:lock:mail", "lock:mail" }) {
        Losing capture;
        capture.free(key);
        for (int host = 1; host <= 3; ++host, capture.wait(30)) {
            capture.setNx(Losing::client(host), key, Losing::token(host));
            capture.release(Losing::client(host), key, Losing::token(host));
        }
        capture.wait(5000);
        QCOMPARE(std::ssize(rules::repeatedRun(capture.report())), QByteArrayView(key).startsWith("cron") ? 1 : 0);
    }
}

void TraceLossesTest::aHolderThatKeepsAskingUsesAThrottle()
{
    const QByteArray key = "reindex:7";
    for (const bool repeatsToken : { false, true }) {
        Losing capture;
        capture.read(key, Losing::uuid(0), 100);
        for (int attempt = 1; attempt < 300; ++attempt, capture.wait(70))
            capture.setNx(Losing::client(attempt % 2), key,
                Losing::uuid(repeatsToken ? attempt / 8 * 2 + attempt % 2 : attempt), 3000);
        QCOMPARE(capture.lock(key).isUsedAsThrottle, !repeatsToken);
        if (!repeatsToken)
            QVERIFY(rules::neverReleased(capture.report()).empty() && rules::longWaits(capture.report()).empty());
    }
}

void TraceLossesTest::anInvalidTtlAcquiresNothing()
{
    for (const char* ttl : { "undefined", "0", "1500.5", "-1" }) {
        Losing capture;
        for (int attempt = 0; attempt < 3; ++attempt, capture.wait(500)) {
            capture.command(Losing::client(1), { "SET", "report", Losing::token(attempt), "NX", "PX", ttl });
            capture.wait(10);
            capture.release(Losing::client(1), "report", Losing::token(attempt), false);
        }
        QCOMPARE(capture.lock("report").acquisitions, 0);
        QVERIFY(capture.findings(LossKind::WorkOutlastsTtl).isEmpty());
        QCOMPARE(std::ssize(rules::invalidTtl(capture.report())), 1);
    }
}

void TraceLossesTest::separateRequestsDoNotWait()
{
    for (const int keys : { 1, 3 }) {
        Losing capture(QStringLiteral("node"));
        for (int key = 0; key < keys; ++key)
            capture.read("lock:feed:" + QByteArray::number(key), Losing::token(-key), 600'000);
        for (int request = 1; request < 60; ++request, capture.wait(40 + request * 37 % 120))
            capture.setNx(Losing::client(1), "lock:feed:" + QByteArray::number(request % keys), Losing::token(request));
        QCOMPARE(capture.lock("lock:feed:0").waitingCount, keys == 1 ? 1 : 0);
    }
}

void TraceLossesTest::aRemovedJobIsNoLock()
{
    Losing capture;
    const QByteArray job = "bull:mail:9";
    capture.command(Losing::client(1), { "EVALSHA", Losing::token(1), "0", "__default__" });
    capture.command("lua", { "HMSET", job, "name", "__default__" });
    capture.command(Losing::client(1), { "EVALSHA", Losing::token(2), "1", job, Losing::uuid(1), "__default__" });
    capture.command("lua", { "EXISTS", job });
    capture.command("lua", { "GET", job + ":lock" });
    capture.command("lua", { "DEL", job + ":lock" });
    capture.command("lua", { "HGET", job, "deid" });
    capture.command("lua", { "DEL", job });
    QCOMPARE(capture.lock(job).key, "");
}

void TraceLossesTest::aForceReleaseIsNoMistake()
{
    const auto mistakesAfter = [](const QByteArray& deleter, const QByteArray& name, const QByteArray& announcedKey) {
        Losing capture;
        capture.acquire(Losing::client(1), lostKey, Losing::token(1));
        capture.wait(1000);
        capture.extend(Losing::client(1), lostKey, Losing::token(1));
        capture.command(deleter, { "CLIENT", "SETNAME", name });
        capture.command(deleter, { "DEL", lostKey });
        capture.command(deleter,
            { "PUBLISH", "lockscope:actions",
                QByteArray(
                    R"({"version":1,"id":"a1","action":"force_release","db":0,"user":"ann","host":"h","reason":"x",)"
                    R"("keys":["KEY"],"locks":[{"key":"KEY"}]})")
                    .replace("KEY", announcedKey) });
        return capture.findings(LossKind::ForeignRelease).size();
    };
    QCOMPARE(mistakesAfter(Losing::client(2), "worker", "lock:other"), 1);
    QCOMPARE(mistakesAfter(Losing::client(2), "lockscope", "lock:other"), 0);
    QCOMPARE(mistakesAfter("unix:/run/redis.sock", "lockscope", "lock:other"), 1);
    QCOMPARE(mistakesAfter("unix:/run/redis.sock", "lockscope", lostKey), 0);
}

void TraceLossesTest::everyAnnouncementIsRecognized()
{
    const auto mistakesAfter = [](const QByteArray& key, const QList<AnnouncedLock>& others, bool isNamed = true) {
        Losing capture;
        capture.acquire(Losing::client(1), key, Losing::token(1));
        capture.wait(1000);
        capture.extend(Losing::client(1), key, Losing::token(1));
        capture.command("unix:/run/redis.sock", { "DEL", key });
        Announcement announcement;
        announcement.locks = others;
        if (isNamed)
            announcement.locks += AnnouncedLock { key };
        announcement.reason = announcement.ticket = announcement.user = announcement.host = QString(5000, u'\u9501');
        for (const QByteArrayList messages = announcementMessages(announcement); const QByteArray& message : messages)
            capture.command("unix:/run/redis.sock", { "PUBLISH", announcementChannel, message });
        return capture.findings(LossKind::ForeignRelease).size();
    };
    const auto otherLocks = [](int count, qsizetype keyBytes) {
        QList<AnnouncedLock> locks;
        for (int i = 0; i < count; ++i)
            locks += AnnouncedLock { QByteArray::number(i).leftJustified(keyBytes, '\1'), QStringLiteral("0123abcd") };
        return locks;
    };
    QCOMPARE(mistakesAfter(lostKey, {}), 0);
    QCOMPARE(mistakesAfter("lock:" + QByteArray(1000, 'k'), {}), 0);
    // Control characters make the largest message.
    QCOMPARE(mistakesAfter(lostKey, otherLocks(99, 41)), 0);
    QCOMPARE(mistakesAfter(lostKey, otherLocks(99, 41), false), 1);
    QCOMPARE(mistakesAfter(lostKey, otherLocks(10'100, 5)), 0);
}

QTEST_GUILESS_MAIN(TraceLossesTest)
#include "tst_tracelosses.moc"
