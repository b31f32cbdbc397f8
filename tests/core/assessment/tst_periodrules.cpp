// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/nextsteps.h"
#include "assessment/observation.h"
#include "assessment/problemtext.h"
#include "assessment/rules/periodrules.h"
#include "assessment/rules/rules.h"
#include "errors/diagnosis.h"
#include "families/declared/familyfile.h"
#include "families/lockrole.h"
#include "families/suggestedgroup.h"
#include "problems/observationperiod.h"
#include "reports/diagnosis/groupreport.h"
#include "reports/diagnosis/observedstory.h"
#include "reports/diagnosisreport.h"
#include "support/assessedlocks.h"
#include "watch/holds/holdreview.h"

#include <QCryptographicHash>
#include <QRegularExpression>
#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

QByteArray periodToken(int number)
{
    return QCryptographicHash::hash(QByteArray::number(number), QCryptographicHash::Md5).toHex();
}

/// `severity rule subject` for each problem, followed by `ended` if it has.
QString periodProblems(AssessedLocks& locks, const TraceReport* trace = nullptr)
{
    locks.publish();
    QStringList lines;
    for (const Problem& problem : locks.diagnose(trace).problems) {
        lines += QStringLiteral("%1 %2 %3%4")
                     .arg(traceSeverityName(problem.severity), ruleName(problem.rule), problemSubject(problem),
                         problem.hasEnded() ? u" ended" : u"");
    }
    return lines.join(QStringLiteral("; "));
}

/// A trace in which clients tried the lock once each.
TracedLock refusedLock(const AssessedLocks& locks, const QByteArray& key, qint64 observedMs, int refusals)
{
    TracedLock lock = locks.traced(key, observedMs, refusals);
    lock.waitingCount = 0;
    lock.refusalsOnHold = refusals;
    return lock;
}

void declareGroups(const QString& text)
{
    const FamilyFileContents contents = parseFamilyFile(text.toUtf8(), {});
    QVERIFY(contents.faults.isEmpty());
    FamilyRegistry::install(FamilyRegistry::instance().withDeclared({}, {}, contents.groups).value());
}

void sampleErrors(AssessedLocks& locks, qint64 seconds, qint64 missingScripts, qint64 scripts)
{
    locks.status.nodes.resize(1);
    locks.status.nodes.first().errors = { seconds, { { "NOSCRIPT", missingScripts } }, scripts };
    locks.publish();
}

} // namespace

class PeriodRulesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void cleanup() { declareGroups({}); }
    void rolesSayWhatIsNormal_data();
    void rolesSayWhatIsNormal();
    void theSuggestedDeclarationEndsTheWarning();
    void aSilentLeaderIsReportedAfterHalfOfItsLease();
    void aLeakedLookingLockCanBeDeclared();
    void aSharedAddressIsMentioned();
    void aRefusalOutlastsItsClient();
    void liveReportsCountEachRefusalOnce();
    void aDeadlineInTheValueIsATtl();
    void applicationDataIsNotReleased();
    void anEndedProblemIsReported();
    void eachShortLeaseIsReported();
    void aThrottleIsQuiet();
    void refusalsNeedASecondAttempt();
    void refusalsBehindAUsualHoldAreNormal();
    void errorsMustContinue();
    void refusedWritesAreAProblem();
    void aLongQueueIsWorthChecking();
    void idleTimeDoesNotLengthenAQueue();
    void anUncertainCycleIsMentioned();
    void locksThatExpireTogetherAreOneProblem();
    void severityRanksAboveWaiters();
    void aTakeOverIsNoWarning();
    void groupsAreCounted();
    void groupsBeyondTheLimitAreOther();
    void idleLocksDoNotHideABusyGroup();
    void anExpiredLeaderIsReported();
    void aLeadersNameYieldsToItsGroup();
    void aCounterIsNoShortLease();
    void aBriefHeartbeatIsNotAbandoned();
    void anUnverifiedJobIsWorthChecking();
    void aSlowHolderIsNotAbandoned();
    void threadsOnOneConnectionWaitForSeveralLocks();
    void locksOfSeveralGroupsExpireTogether();
    void aDeclarationCoversEveryKeyAndNoOthers();
    void crossSlotErrorsAreWorthChecking();
    void aCrashWithRandomTokensIsOneProblem();
    void closedConnectionsOfOneHostAreOneProblem();
    void aLockThatOnlyTheWatchKnowsIsAwaited();
    void theLongestHoldMayHaveBegunEarlier();
    void aBriefCurrentHoldKeepsTheLongestKnown();
    void leftoversWithoutATtlAreOneProblem();
    void aTraceExplainsTheReadsThatItSaw();
    void settingsAndMarkersAreNotReleased();
    void aCrashBeforeTheTraceIsOneProblem();
    void anEmptyObservationSaysSo();
    void eachPermitIsAHoldOfItsOwn();
    void singleUseGroupsMakeRoom();
    void theDiagnosedKeyKeepsItsHolds();
    void oneKeyForEachPeriodIsNoWarning();
    void aSubscribersRetryDoesNotClearItsLock();
    void newPermitsHaveMissedNoRenewal();
    void aTraceKnowsTheTurnsThatTheWatchSaw();
    void permanentKeysWithWordsAreOneProblem();
    void aWatchDoesNotCountPermits();
    void holdsThatBeginDuringTheScanAreAcquisitions();
};

void PeriodRulesTest::rolesSayWhatIsNormal_data()
{
    QTest::addColumn<QString>("settings");
    QTest::addColumn<QString>("expected"); // the rules for: standbys, a dead renewer, refusals, two hours without a TTL
    const auto row = [](const char* settings, const char* expected) {
        QTest::newRow(settings) << QString::fromLatin1(settings) << QString::fromLatin1(expected);
    };
    row("role = mutex", "no_handover renewals_stopped no_handover no_ttl");
    row("role = leader", "- renewals_stopped - no_ttl");
    row("role = schedule", "- renewals_stopped - no_ttl");
    row("role = throttle", "- - - no_ttl");
    row("role = queued_job", "- - - -");
    row("usual-hold = 90m", "- renewals_stopped - -");
    row("usual-hold = 30m", "- renewals_stopped - no_ttl");
}

void PeriodRulesTest::rolesSayWhatIsNormal()
{
    QFETCH(QString, settings);
    QFETCH(QString, expected);
    declareGroups(u"[group all]\nkey = lock:*\n" + settings);
    AssessedLocks locks;
    locks.put("lock:a", periodToken(1), 29'000);
    locks.put("lock:b", periodToken(2), 5000);
    locks.put("lock:c", periodToken(3), 600'000);
    locks.put("lock:d", periodToken(4), -1).setIdleSeconds(7200);
    TracedLock dead = locks.renewedBy(locks.traced("lock:b", 40'000, 2), "dead", 25'000);
    dead.holders.first().renewalIntervalMs = 5000;
    locks.ledger.add(locks.report({ locks.renewedBy(locks.traced("lock:a", 40'000, 2), "leader", 1000), dead,
        refusedLock(locks, "lock:c", 40'000, 3) }));
    QStringList rules;
    for (const char* key : { "lock:a", "lock:b", "lock:c", "lock:d" }) {
        const Assessment verdict = locks.verdict(key);
        rules += verdict.isWarning() ? ruleName(verdict.rule) : QLatin1StringView("-");
        QCOMPARE(isProbablyStuck(locks.shown(key)), verdict.isWarning());
    }
    QCOMPARE(rules.join(u' '), expected);
}

void PeriodRulesTest::theSuggestedDeclarationEndsTheWarning()
{
    AssessedLocks locks;
    locks.put("lock:tenant:7:poller", periodToken(1), 29'000);
    locks.put("lock:refresh", "1", 300'000);
    locks.ledger.add(locks.report({ locks.renewedBy(locks.traced("lock:tenant:7:poller", 40'000, 2), "leader", 1000),
        refusedLock(locks, "lock:refresh", 40'000, 3) }));
    locks.publish();
    const ProblemReport found = locks.diagnose(nullptr);
    QCOMPARE(found.problems.size(), 2U);
    QVERIFY(incidentToText({ found, {}, {} }, false).contains(u"   key = lock:tenant:[0-9]*:poller\n"));
    QStringList declarations;
    for (const Problem& problem : found.problems)
        declarations += nextSteps(problem, {}, 10).constLast().declaration;
    declareGroups(declarations.join(u'\n'));
    QCOMPARE(periodProblems(locks), QString());
}

void PeriodRulesTest::aSilentLeaderIsReportedAfterHalfOfItsLease()
{
    declareGroups(QStringLiteral("[group beat]\nkey = lock:beat\nrole = leader"));
    AssessedLocks locks;
    locks.put("lock:beat", periodToken(1), 300'000);
    locks.clock.advance(100s);
    locks.ledger.add(locks.report({ locks.traced("lock:beat", 100'000, 2) }));
    QCOMPARE(periodProblems(locks), QString());
    locks.clock.advance(60s);
    locks.ledger.add(locks.report({ locks.traced("lock:beat", 160'000, 2) }));
    QCOMPARE(periodProblems(locks), u"warning no_handover lock:beat");
}

void PeriodRulesTest::aLeakedLookingLockCanBeDeclared()
{
    AssessedLocks locks;
    locks.put("lock:export:7", periodToken(1), -1).setIdleSeconds(7200);
    for (int round = 0; round < 4; ++round) {
        locks.acquire("lock:digest", periodToken(100), 1000);
        locks.clock.advance(1s);
        locks.end("lock:digest", LockEventKind::Expired);
    }
    locks.publish();
    const ProblemReport found = locks.diagnose(nullptr);
    QStringList declarations;
    for (const Problem& problem : found.problems)
        declarations += nextSteps(problem, {}, 10).constLast().declaration;
    declarations.sort();
    static const QRegularExpression digest(QStringLiteral("-[0-9a-f]{6}"));
    QCOMPARE(declarations.join(u'\n').remove(digest),
        u"[group lock-digest]\nkey = lock:digest\nrole = throttle\n"
        "[group lock-export]\nkey = lock:export:[0-9]\nkey = lock:export:[0-9]*[0-9]\nrole = queued_job");
}

void PeriodRulesTest::aSharedAddressIsMentioned()
{
    for (const char* waiter : { "10.0.3.7:51000", "10.0.3.8:51000" }) {
        AssessedLocks locks;
        locks.put("lock:a", periodToken(1), 30'000);
        TracedLock lock = locks.renewedBy(locks.traced("lock:a", 20'000, 1), "alice", 1000);
        lock.waiters.first().client.address = waiter;
        locks.ledger.add(locks.report({ lock }));
        locks.publish();
        for (const bool isFull : { false, true }) {
            const QString text = incidentToText({ locks.diagnose(nullptr), {}, {} }, isFull);
            QCOMPARE(text.count(u"all connect from 10.0.3.7."), QByteArray(waiter).startsWith("10.0.3.7") ? 1 : 0);
        }
    }
}

void PeriodRulesTest::aRefusalOutlastsItsClient()
{
    AssessedLocks locks;
    locks.put("lock:a", periodToken(1), 86'400'000);
    TracedLock lock = locks.traced("lock:a", 25'000, 0);
    lock.refusalsOnHold = 1;
    QVERIFY(needsMoreObservation(locks.report({ lock }), defaultDiagnosisDuration));
    lock.refusalsOnHold = 2;
    locks.ledger.add(locks.report({ lock }));
    QCOMPARE(periodProblems(locks), u"warning no_handover lock:a");
    locks.clock.advance(30s);
    locks.ledger.add(locks.report({ locks.traced("lock:a", 25'000, 0) }));
    QCOMPARE(periodProblems(locks), u"warning no_handover lock:a");
}

void PeriodRulesTest::liveReportsCountEachRefusalOnce()
{
    AssessedLocks locks;
    locks.put("lock:a", periodToken(1), 86'400'000);
    for (int seconds = 1; seconds <= 20; ++seconds) {
        locks.clock.advance(1s);
        TraceReport report = locks.report({ refusedLock(locks, "lock:a", seconds * 1000, 1) });
        report.isFinal = false;
        report.startedMs += seconds % 3;
        locks.ledger.add(report);
    }
    QCOMPARE(locks.verdict("lock:a").refusals, 1);
}

void PeriodRulesTest::aDeadlineInTheValueIsATtl()
{
    AssessedLocks locks;
    const auto nanosecondsIn = [](qint64 seconds) {
        return QByteArray(QByteArray::number(QDateTime::currentSecsSinceEpoch() + seconds) + "000000000");
    };
    locks.put("machinery_lock_nightly", nanosecondsIn(54'000), -1).setIdleSeconds(32'400);
    locks.put("lock:lease", nanosecondsIn(3600), -1).setIdleSeconds(32'400);
    locks.put("machinery_lock_old", nanosecondsIn(-432'000), -1).setIdleSeconds(432'000);
    QCOMPARE(periodProblems(locks), u"warning no_ttl machinery_lock_old");
}

void PeriodRulesTest::anEndedProblemIsReported()
{
    for (const auto& [kind, expected] : { std::pair(LockEventKind::Expired, "warning no_handover lock:a ended"),
             { LockEventKind::Released, "info no_handover lock:a ended" } }) {
        AssessedLocks locks;
        locks.endedHolds.emplace();
        locks.put("lock:a", periodToken(1), 25'000);
        locks.clock.advance(24s);
        locks.ledger.add(locks.report({ locks.traced("lock:a", 24'000, 2) }));
        QCOMPARE(periodProblems(locks), u"warning no_handover lock:a");
        locks.clock.advance(1s);
        locks.end("lock:a", kind);
        locks.acquire("lock:a", periodToken(2), 25'000);
        QCOMPARE(periodProblems(locks), QLatin1StringView(expected));
        const QString text = incidentToText({ locks.diagnose(nullptr), {}, {} }, true);
        QVERIFY2(text.contains(u"; ended at ") && !text.contains(u"force-release"), qPrintable(text));
    }
}

void PeriodRulesTest::eachShortLeaseIsReported()
{
    AssessedLocks locks;
    for (int round = 0; round < 4; ++round) {
        locks.acquire("lock:invoices", periodToken(100), 1000);
        locks.acquire("order.processing", "k7x2m9q4w1" + QByteArray::number(round), 1000);
        locks.clock.advance(1s);
        locks.end("lock:invoices", LockEventKind::Expired);
        locks.end("order.processing", LockEventKind::Expired);
    }
    const QString expected
        = QStringLiteral("warning repeated_expiry lock:invoices; warning repeated_expiry order.processing");
    QCOMPARE(periodProblems(locks), expected);
    // A trace only adds evidence.
    locks.put("lock:other", periodToken(7), 1000);
    const TraceReport trace = locks.report({ locks.traced("lock:other", 4000, 0) });
    QCOMPARE(periodProblems(locks, &trace), expected);
}

void PeriodRulesTest::aThrottleIsQuiet()
{
    AssessedLocks locks;
    locks.put("lock:touch:99", periodToken(99), 45'000);
    for (int i = 0; i < 20; ++i) {
        const QByteArray key = "lock:touch:" + QByteArray::number(i);
        locks.put(key, periodToken(i), 1000);
        locks.clock.advance(1s);
        locks.end(key, LockEventKind::Expired);
        if (i % 4 == 3) // a request happens to arrive right after the expiry
            locks.acquire(key, periodToken(100 + i), 45'000);
        if (i == 0) {
            locks.ledger.add(locks.report({ refusedLock(locks, "lock:touch:99", 20'000, 6) }));
            QCOMPARE(periodProblems(locks), u"warning no_handover lock:touch:99");
        }
    }
    locks.publish(); // the next review applies the role
    QCOMPARE(periodProblems(locks), QString());
    QCOMPARE(locks.finder.account().groups({}, nullptr, locks.clock.now()).first().role, LockRole::Throttle);
    AssessedLocks next;
    next.continueFrom(locks, 1s);
    next.put("lock:touch:99", periodToken(99), 24'000);
    QCOMPARE(periodProblems(next), QString());
}

void PeriodRulesTest::applicationDataIsNotReleased()
{
    for (const char* key : { "user:7", "lock:user:7" }) {
        AssessedLocks locks;
        locks.put(key, R"({"name":"Bob"})", 3'600'000);
        locks.ledger.add(locks.report({ locks.traced(key, 40'000, 2) }));
        QCOMPARE(periodProblems(locks), QStringLiteral("warning no_handover ") + QLatin1StringView(key));
        const QString text = incidentToText({ locks.diagnose(nullptr), {}, {} }, false);
        QCOMPARE(text.contains(u"force-release"), QByteArrayView(key).startsWith("lock"));
    }
}

void PeriodRulesTest::refusalsNeedASecondAttempt()
{
    for (const auto& [refusals, expected] :
        { std::pair(1, "info no_handover lock:a"), { 2, "warning no_handover lock:a" } }) {
        AssessedLocks locks;
        locks.put("lock:a", periodToken(1), 3'600'000);
        locks.ledger.add(locks.report({ refusedLock(locks, "lock:a", 40'000, refusals) }));
        QCOMPARE(periodProblems(locks), QLatin1StringView(expected));
        const QString text = incidentToText({ locks.diagnose(nullptr), {}, {} }, false);
        QVERIFY2(text.contains(u"refused") && !text.contains(u"waiting"), qPrintable(text));
        QCOMPARE(text.contains(u"force-release"), refusals == 2);
        QCOMPARE(text.contains(u"(worth checking)"), refusals == 1);
        QVERIFY2(text.contains(u"Expiry    TTL: 1 h"), qPrintable(text));
    }
}

void PeriodRulesTest::refusalsBehindAUsualHoldAreNormal()
{
    AssessedLocks locks;
    locks.put("TASKLOCK_" + periodToken(1), periodToken(1), -1);
    const QByteArray key = "TASKLOCK_" + periodToken(2);
    locks.put(key, periodToken(2), -1);
    locks.clock.advance(20s);
    locks.end("TASKLOCK_" + periodToken(1), LockEventKind::Released);
    locks.clock.advance(10s);
    locks.ledger.add(locks.report({ refusedLock(locks, key, 30'000, 5) }));
    QCOMPARE(periodProblems(locks), QString());
    locks.clock.advance(15s);
    locks.ledger.add(locks.report({ refusedLock(locks, key, 45'000, 7) }));
    QCOMPARE(locks.verdict(key).severity, TraceSeverity::Warning);
}

void PeriodRulesTest::errorsMustContinue()
{
    AssessedLocks locks;
    sampleErrors(locks, 100, 40, 1);
    sampleErrors(locks, 105, 41, 1);
    QVERIFY(locks.finder.isUndecided(true));
    sampleErrors(locks, 110, 41, 1);
    QVERIFY(!locks.finder.isUndecided(true));
    // Clients that send each new script with EVAL after the error.
    sampleErrors(locks, 115, 45, 5);
    sampleErrors(locks, 120, 49, 9);
    QCOMPARE(periodProblems(locks), QString());
    sampleErrors(locks, 125, 60, 9);
    sampleErrors(locks, 130, 72, 9);
    QCOMPARE(periodProblems(locks), u"warning command_errors Server");
    QVERIFY(incidentToText({ locks.diagnose(nullptr), {}, {} }, false).contains(u"23 NOSCRIPT"));
    sampleErrors(locks, 135, 72, 10);
    QCOMPARE(periodProblems(locks), QString());
}

void PeriodRulesTest::refusedWritesAreAProblem()
{
    AssessedLocks locks;
    locks.status.troubles = { makeTrouble(Trouble::ReadOnlyReplica, {}, QStringLiteral("redis:6379")) };
    QCOMPARE(periodProblems(locks), QString());
    locks.status.troubles = { makeTrouble(Trouble::TooFewReplicas, {}, QStringLiteral("redis:6379")) };
    QCOMPARE(periodProblems(locks), u"critical writes_refused Server");
    const Incident incident { locks.diagnose(nullptr), {}, {} };
    QVERIFY(incidentToJson(incident).contains(R"("kind":"failing")")
        && incidentToText(incident, false).contains(u"replica"));
}

void PeriodRulesTest::aLongQueueIsWorthChecking()
{
    for (const auto& [waiting, expected] : { std::pair(2, ""), { 39, "info long_waits lock:a" } }) {
        AssessedLocks locks;
        locks.put("lock:a", periodToken(1), 30'000);
        TracedLock lock = locks.traced("lock:a", 1000, waiting);
        lock.waitingCount = waiting;
        lock.acquisitions = lock.releases = 5;
        TraceReport trace = locks.report({ lock });
        trace.startedMs = locks.now().wallMs - (trace.durationMs = 10'000);
        locks.ledger.add(trace);
        QCOMPARE(periodProblems(locks, &trace), QLatin1StringView(expected));
    }
}

void PeriodRulesTest::idleTimeDoesNotLengthenAQueue()
{
    AssessedLocks locks;
    locks.put("lock:a", periodToken(1), 30'000);
    TracedLock lock = locks.traced("lock:a", 300, 1);
    lock.acquisitions = lock.releases = 2;
    lock.longestReleasedHoldMs = lock.waitMaxMs = 300;
    const auto problemsWith = [&](int waiting) {
        lock.waitingCount = waiting;
        TraceReport trace = locks.report({ lock });
        trace.durationMs = 70'000;
        return rules::longWaits(trace);
    };

    QVERIFY(problemsWith(1).empty());
    QVERIFY(problemsWith(49).empty());

    const std::vector<Problem> crowded = problemsWith(50);
    QCOMPARE(crowded.size(), size_t(1));
    QVERIFY(decidingEvidence(crowded.front(), locks.clock.now()).endsWith(u"Longest wait: at least 0.3 s."));

    lock.leaseMs = 30'000;
    QVERIFY(problemsWith(1).empty());
    lock.expiries = 1;
    QCOMPARE(problemsWith(1).size(), size_t(1));
}

void PeriodRulesTest::anUncertainCycleIsMentioned()
{
    AssessedLocks locks;
    locks.put("lock:a", periodToken(1), 30'000);
    const TracedLock lock = locks.renewedBy(locks.traced("lock:a", 20'000, 1), "alice", 1000);
    TraceFinding contention;
    contention.keys = { "lock:a", "lock:b" };
    contention.cycle = { { lock.holders.first().client, "lock:a", "lock:b" }, { {}, "lock:b", "lock:a" } };
    const TraceReport trace = locks.report({ lock }, { contention });
    locks.ledger.add(trace);
    QCOMPARE(periodProblems(locks, &trace), u"warning no_handover lock:a");
    QVERIFY(incidentToText({ locks.diagnose(&trace), {}, {} }, false).contains(u"may be a deadlock"));
}

void PeriodRulesTest::locksThatExpireTogetherAreOneProblem()
{
    AssessedLocks locks;
    QList<TracedLock> traced;
    for (int i = 0; i < 7; ++i) {
        const QByteArray key = "lock:order:" + QByteArray::number(i);
        locks.put(key, periodToken(i), i < 6 ? 560'000 + 100 * i : 300'000);
        traced.append(locks.traced(key, 25'000, 1));
    }
    locks.ledger.add(locks.report(traced));
    QCOMPARE(periodProblems(locks), u"warning no_handover 6 locks like lock:order:*; warning no_handover lock:order:6");
}

void PeriodRulesTest::severityRanksAboveWaiters()
{
    AssessedLocks locks;
    locks.put("lock:relay", periodToken(1), 30'000);
    TraceFinding overlap;
    overlap.kind = TraceFinding::Kind::WorkOutlastsTtl;
    overlap.severity = TraceSeverity::Critical;
    overlap.keys = { "lock:payout" };
    const TraceReport trace = locks.report({ locks.traced("lock:relay", 25'000, 3) }, { overlap });
    locks.ledger.add(trace);
    QCOMPARE(periodProblems(locks, &trace), u"critical work_outlasts_ttl lock:payout; warning no_handover lock:relay");
}

void PeriodRulesTest::aTakeOverIsNoWarning()
{
    AssessedLocks locks;
    const LockFamily& plain = FamilyRegistry::instance().family(FamilyRegistry::instance().byName("plain"));
    locks.put("lock:a", plain.operatorToken({}, "ada@laptop"), 1'800'000);
    locks.ledger.add(locks.report({ locks.traced("lock:a", 25'000, 3) }));
    QCOMPARE(periodProblems(locks), u"info no_handover lock:a");
    const QString text = incidentToText({ locks.diagnose(nullptr), {}, {} }, false);
    QVERIFY2(text.contains(u"operator") && !text.contains(u"force-release"), qPrintable(text));
}

void PeriodRulesTest::groupsAreCounted()
{
    AssessedLocks locks;
    const SharedLock nightly = locks.put("lock:nightly", periodToken(0), 600'000);
    for (int i = 1; i <= 200; ++i) {
        const QByteArray key = "lock:order:" + QByteArray::number(i);
        locks.acquire(key, periodToken(i), 30'000);
        locks.clock.advance(i % 50 == 0 ? 2000ms : 50ms);
        locks.end(key, LockEventKind::Released);
    }
    locks.publish();
    const QList<GroupSummary> groups = locks.finder.account().groups({ nightly }, nullptr, locks.clock.now());
    QCOMPARE(groups.size(), 2);
    const GroupSummary& orders = groups.last();
    QCOMPARE(orders.pattern, "lock:order:*");
    QCOMPARE(std::tuple(orders.acquisitions, orders.releases, orders.holdP99Ms, orders.refusals),
        std::tuple(200, 200, 2000, -1));
    QVERIFY(orders.holdP50Ms >= 50 && orders.holdP50Ms <= 60);
    const QStringList table = groupTable(groups, 5);
    QCOMPARE(table.value(1).simplified(), u"lock:nightly mutex 1 0 - ≥ 17.8 s ? ?");
    TraceReport trace;
    trace.groups = { { "lock:order:*", 0, 230, 229, 0, 12, 900, 300 } };
    const GroupSummary traced = locks.finder.account().groups({}, &trace, locks.clock.now()).first();
    QCOMPARE(std::tuple(traced.acquisitions, traced.refusals, traced.waitTotalMs), std::tuple(230, 12, 900));
}

void PeriodRulesTest::groupsBeyondTheLimitAreOther()
{
    AssessedLocks locks;
    for (int i = 0; i < LockAccount::mostGroups + 50; ++i) {
        QByteArray name = QByteArray::number(i);
        std::ranges::transform(name, name.begin(), [](char digit) { return char(digit - '0' + 'a'); });
        locks.acquire("lock:" + name, "1", 1000);
    }
    locks.publish();
    const QList<GroupSummary> groups = locks.finder.account().groups({}, nullptr, locks.clock.now());
    QCOMPARE(groups.size(), LockAccount::mostGroups + 1);
    QCOMPARE(groups.last().acquisitions, 50);
    QVERIFY(groupTable(groups, 5).constLast().contains(u"other"));
    JsonWriter json;
    json.beginObject();
    writeGroups(json, groups);
    json.endObject();
    const QByteArray listed = json.take();
    QCOMPARE(listed.count(R"("pattern")"), 100);
    QVERIFY(listed.contains(R"("pattern":"other")"));
}

void PeriodRulesTest::idleLocksDoNotHideABusyGroup()
{
    AssessedLocks locks;
    std::vector<SharedLock> idle;
    for (char name = 'a'; name <= 'z'; ++name)
        idle.emplace_back(locks.put(QByteArray("lock:user:") + name, periodToken(name), 600'000));
    locks.clock.advance(60s);
    locks.acquire("lock:order", periodToken(1), 1000);
    locks.publish();
    QCOMPARE(locks.finder.account().groups(idle, nullptr, locks.clock.now()).at(3).pattern, "lock:order");
}

void PeriodRulesTest::anExpiredLeaderIsReported()
{
    declareGroups(QStringLiteral("[group beat]\nkey = lock:beat\nrole = leader"));
    AssessedLocks locks;
    for (const char* key : { "lock:beat", "lock:other" })
        locks.acquire(key, periodToken(1), 10'000);
    locks.publish();
    locks.clock.advance(10s);
    for (const char* key : { "lock:beat", "lock:other" })
        locks.end(key, LockEventKind::Expired);
    QCOMPARE(periodProblems(locks), u"info leader_expired lock:beat");
    locks.clock.advance(11s);
    QCOMPARE(periodProblems(locks), u"warning leader_expired lock:beat");
    locks.acquire("lock:beat", periodToken(2), 600'000);
    QCOMPARE(periodProblems(locks), u"info leader_expired lock:beat");
    locks.clock.advance(60s);
    QCOMPARE(periodProblems(locks), QString());
}

void PeriodRulesTest::aLeadersNameYieldsToItsGroup()
{
    for (const quint32 peers : { 0U, 200U }) {
        AssessedLocks locks;
        LockRecord& record = locks.put("lock:scheduler:job:1", periodToken(1), 29'000);
        record.firstSeen -= 40s;
        auto rhythm = std::make_shared<RenewalRhythm>();
        rhythm->lastBeat = locks.clock.now();
        record.extras.set(&LockExtras::rhythm, std::shared_ptr<const RenewalRhythm>(rhythm));
        HoldHistory::Usual usual;
        usual.holds = 6 + peers;
        usual.limit = usual.secondLongest = 100ms;
        record.extras.set(&LockExtras::doubts,
            std::make_shared<const LockDoubts>(reviewedDoubts(record, usual, 1, locks.clock.now())));
        locks.ledger.add(locks.report({ locks.renewedBy(locks.traced(record.key, 40'000, 3), "worker", 1000) }));
        QCOMPARE(locks.verdict("lock:scheduler:job:1").severity, peers ? TraceSeverity::Warning : TraceSeverity::Info);
    }
}

void PeriodRulesTest::aCounterIsNoShortLease()
{
    for (const bool isCounter : { true, false }) {
        LockAccount account;
        LockEvent event;
        event.key = "login_lock:7";
        event.hasToken = event.hasPreviousToken = true;
        event.hold = { .heldMs = 500, .lease = 2s, .isStartKnown = true };
        using enum LockEventKind;
        for (int step = 0; step < 30; ++step, event.atMs += 1000) {
            event.kind = std::array { Acquired, HolderChanged, HolderChanged, Released, Acquired, Expired }[step % 6];
            event.previousToken = std::exchange(event.token, isCounter ? QByteArray::number(step) : periodToken(step));
            account.take(event);
        }
        QCOMPARE(rules::repeatedExpiry(account, nullptr, event.atMs).size(), isCounter ? 0U : 1U);
    }
}

void PeriodRulesTest::threadsOnOneConnectionWaitForSeveralLocks()
{
    for (const int threads : { 1, 5 }) {
        AssessedLocks locks;
        QList<TracedLock> traced;
        for (int i = 0; i < 4; ++i) {
            const QByteArray key = "lock:order:" + QByteArray::number(i);
            locks.put(key, periodToken(i), 560'000);
            TracedLock& lock = traced.emplace_back(locks.traced(key, 25'000, 1));
            lock.waiters.first().client.address = "10.0.0.3:1";
            lock.waiterCount = lock.waitingCount = threads;
        }
        locks.ledger.add(locks.report(traced));
        locks.publish();
        QCOMPARE(locks.diagnose(nullptr).problems.at(0).waiters, threads == 1 ? 1 : 20);
    }
}

void PeriodRulesTest::locksOfSeveralGroupsExpireTogether()
{
    AssessedLocks locks;
    locks.endedHolds.emplace();
    QList<TracedLock> traced;
    for (const auto& [key, holder] : { std::pair("lock:a", "ada"), { "lock:b", "ada" }, { "lock:c", "grace" } }) {
        locks.put(key, periodToken(key[5]), 2000);
        traced.append(locks.renewedBy(locks.traced(key, 25'000, 1), holder, 20'000));
    }
    locks.ledger.add(locks.report(traced));
    locks.publish();
    locks.clock.advance(2s);
    for (const TracedLock& lock : traced)
        locks.end(lock.key, LockEventKind::Expired);
    QCOMPARE(periodProblems(locks), u"warning no_handover lock:a, lock:b ended; warning no_handover lock:c ended");
}

void PeriodRulesTest::aDeclarationCoversEveryKeyAndNoOthers()
{
    for (const char* key : { "lock:oauth2-refresh", "lock:s3:sync", "lock:4711", "mutex:1:2", "20261228" })
        QCOMPARE(declarablePatternOf(key), key);
    QCOMPARE(declarablePatternOf("lock:v2:tenant:7:5f0c1d2e"), R"(lock:v2:tenant:[0-9]*:????????)");
    QStringList sections;
    for (const char* key : { "lock:\xe5\x90\x8c", "lock:\xe6\x8a\xa5", "lock:{acme}:poll", "lock:acme:poll" })
        sections += groupDeclaration(key, LockRole::Leader);
    declareGroups(sections.join(u'\n'));

    AssessedLocks locks;
    QList<TracedLock> traced;
    for (const char* key : { "lock:mail", "lock:report" }) {
        locks.put(key, QByteArray(key).toHex(), 29'000);
        traced.append(locks.renewedBy(locks.traced(key, 40'000, 2), "leader", 1000));
    }
    locks.ledger.add(locks.report(traced));
    QCOMPARE(periodProblems(locks), u"warning no_handover lock:mail, lock:report");
    declareGroups(nextSteps(locks.diagnose(nullptr).problems.at(0), {}, 10).constLast().declaration);
    QCOMPARE(periodProblems(locks), QString());
}

void PeriodRulesTest::crossSlotErrorsAreWorthChecking()
{
    AssessedLocks locks;
    locks.status.nodes.resize(1);
    for (int sample = 1; sample <= 3; ++sample) {
        locks.status.nodes.first().errors = { 5 * sample, { { "CROSSSLOT", 10 * sample } }, 1 };
        QCOMPARE(periodProblems(locks), QLatin1StringView(sample < 3 ? "" : "info command_errors Server"));
    }
    QVERIFY(incidentToText({ locks.diagnose(nullptr), {}, {} }, false).contains(u"hash tag"));
}

void PeriodRulesTest::aSlowHolderIsNotAbandoned()
{
    AssessedLocks locks;
    locks.put("lock:video:1", periodToken(1), 7000);
    TracedLock lock = locks.renewedBy(locks.traced("lock:video:1", 40'000, 0), "worker", 23'000);
    lock.holders.first().renewalIntervalMs = 5000;
    TraceReport trace = locks.report({ lock });
    locks.ledger.add(trace);
    QCOMPARE(periodProblems(locks, &trace), u"warning renewals_stopped lock:video:1");
    TraceFinding& overrun = trace.findings.emplace_back();
    overrun.kind = TraceFinding::Kind::WorkOutlastsTtl;
    overrun.severity = TraceSeverity::Warning;
    overrun.keys = { "lock:video:2" };
    QCOMPARE(periodProblems(locks, &trace), u"warning work_outlasts_ttl lock:video:2");
}

void PeriodRulesTest::anUnverifiedJobIsWorthChecking()
{
    for (const int refusals : { 1, 4 }) {
        AssessedLocks locks;
        locks.put("laravel_unique_job:Sync", periodToken(1), 86'000'000);
        locks.ledger.add(locks.report({ refusedLock(locks, "laravel_unique_job:Sync", 25'000, refusals) }));
        QCOMPARE(
            periodProblems(locks), QLatin1StringView(refusals > 1 ? "info no_handover laravel_unique_job:Sync" : ""));
        const QString text = incidentToText({ locks.diagnose(nullptr), {}, {} }, false);
        QCOMPARE(text.contains(u"deleted job"), refusals > 1);
        QVERIFY(!text.contains(u"force-release"));
    }
}

void PeriodRulesTest::aBriefHeartbeatIsNotAbandoned()
{
    AssessedLocks locks;
    const LockRecord& record = locks.put("lock:heartbeat:1", "1", 50);
    for (const Milliseconds quiet : { 200ms, 2000ms }) {
        HoldFacts facts;
        facts.haveRenewalsStopped = true;
        facts.quietFor = quiet;
        QCOMPARE(rules::renewalsStopped({ record, facts, {}, locks.clock.now() }).has_value(), quiet > 1s);
    }
}

void PeriodRulesTest::aCrashWithRandomTokensIsOneProblem()
{
    AssessedLocks locks;
    locks.endedHolds.emplace();
    QList<TracedLock> traced;
    // Each holder has a connection of its own. The holder of lock:c stopped earlier, and lock:d has another host.
    for (const auto& [key, quietMs] :
        { std::pair("lock:a", 20'000), { "lock:b", 22'000 }, { "lock:c", 35'000 }, { "lock:d", 21'000 } }) {
        locks.put(key, periodToken(key[5]), 2000);
        traced.append(locks.renewedBy(locks.traced(key, 40'000, 0), QByteArray(traced.size() + 1, 'w'), quietMs));
        traced.last().holders.first().renewalIntervalMs = 3000;
    }
    traced.last().holders.first().client.address = "10.0.3.8:40000";
    locks.ledger.add(locks.report(traced));
    const QString expected = QStringLiteral("warning renewals_stopped lock:a, lock:b%1; warning renewals_stopped "
                                            "lock:c%1; warning renewals_stopped lock:d%1");
    QCOMPARE(periodProblems(locks), expected.arg(u""));
    locks.clock.advance(2s);
    for (const TracedLock& lock : traced)
        locks.end(lock.key, LockEventKind::Expired);
    QCOMPARE(periodProblems(locks), expected.arg(u" ended"));
}

void PeriodRulesTest::closedConnectionsOfOneHostAreOneProblem()
{
    for (const bool isConnected : { false, true }) {
        AssessedLocks locks;
        QList<TracedLock> traced;
        for (const char* key : { "lock:a", "lock:b" }) {
            locks.put(key, periodToken(key[5]), 600'000);
            TracedHolder& holder = traced.emplace_back(locks.traced(key, 40'000, 2)).holders.emplace_back();
            holder.client.address = "10.0.3.7:" + QByteArray::number(key[5]);
            holder.tokenId = traced.last().tokenIds.first();
            holder.isConnected = isConnected;
        }
        locks.ledger.add(locks.report(traced));
        QCOMPARE(periodProblems(locks).count(u"no_handover"), isConnected ? 2 : 1);
    }
}

void PeriodRulesTest::aLockThatOnlyTheWatchKnowsIsAwaited()
{
    for (const bool isHeld : { true, false }) {
        AssessedLocks locks;
        ObservationPeriod period(45s, locks.clock);
        LockDelta delta;
        delta.status.completeness.complete = true;
        LockRecord& abandoned = locks.put("lock:old", periodToken(2), -1);
        abandoned.setIdleSeconds(7200);
        delta.changed = { abandoned };
        if (isHeld)
            delta.changed.emplace_back(locks.put("lock:a", periodToken(1), 30'000));
        period.take(delta);
        locks.clock.advance(10s);
        TraceReport trace;
        trace.durationMs = 10'000;
        period.take(trace);
        QCOMPARE(period.isSettled(true), !isHeld);
    }
}

void PeriodRulesTest::theLongestHoldMayHaveBegunEarlier()
{
    AssessedLocks locks;
    locks.put("seat-1", periodToken(1), 25'000);
    locks.clock.advance(25s);
    locks.end("seat-1", LockEventKind::Expired);
    locks.acquire("seat-2", periodToken(2), 25'000);
    locks.clock.advance(100ms);
    locks.end("seat-2", LockEventKind::Released);
    locks.publish();
    const QString row = groupTable(locks.finder.account().groups({}, nullptr, locks.clock.now()), 5).value(1);
    QVERIFY2(row.startsWith(u"seat-*") && row.contains(u"\u2265 25.0 s"), qPrintable(row));
}

void PeriodRulesTest::aBriefCurrentHoldKeepsTheLongestKnown()
{
    GroupSummary group;
    group.pattern = "lock:cart";
    group.oldestHoldMs = 13;
    QVERIFY(groupTable({ group }, 5).value(1).contains(u"unknown"));

    group.holdMaxMs = 5;
    const QString row = groupTable({ group }, 5).value(1);
    QVERIFY2(row.contains(u"\u2265 13 ms"), qPrintable(row));
}

void PeriodRulesTest::leftoversWithoutATtlAreOneProblem()
{
    AssessedLocks locks;
    locks.put("lock:seat:1", periodToken(1), -1);
    locks.put("lock:seat:2", periodToken(2), -1);
    locks.ledger.add(
        locks.report({ refusedLock(locks, "lock:seat:1", 40'000, 3), refusedLock(locks, "lock:seat:2", 40'000, 3) }));
    QCOMPARE(periodProblems(locks), u"warning no_handover lock:seat:1, lock:seat:2");
}

void PeriodRulesTest::aTraceExplainsTheReadsThatItSaw()
{
    AssessedLocks locks;
    LockRecord record = locks.put("lock:reindex", periodToken(1), 7'200'000);
    const SteadyTime traced = locks.clock.now() + 1min;
    const auto isContended = [&](SteadyTime polledSince, SteadyTime now) {
        HoldEvidence evidence;
        evidence.waiterCount = 0;
        evidence.quietSince = traced - 30s;
        evidence.tracedUntil = evidence.waitersSeenAt = traced;
        evidence.lastSign = now;
        LockDoubts doubts;
        doubts.polledSince = polledSince;
        record.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(evidence));
        record.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(doubts));
        return holdFactsOf(record, now).isContended;
    };
    QVERIFY(!isContended(traced - 40s, traced + 10min));
    QVERIFY(isContended(traced + 5min, traced + 10min));
    QVERIFY(isContended(traced - 40s, traced + 20min));
}

void PeriodRulesTest::settingsAndMarkersAreNotReleased()
{
    AssessedLocks locks;
    for (int event = 0; event < 40; ++event)
        locks.acquire("event:" + QByteArray::number(event), periodToken(event), 3'600'000);
    locks.end("event:1", LockEventKind::Released);
    locks.put("config:theme", "light", -1);
    locks.publish();
    locks.clock.advance(40s);
    locks.ledger.add(
        locks.report({ refusedLock(locks, "event:0", 40'000, 3), locks.traced("config:theme", 40'000, 2) }));
    QCOMPARE(periodProblems(locks), u"warning no_handover config:theme; info no_handover event:0");
    QVERIFY(!incidentToText({ locks.diagnose(nullptr), {}, {} }, true).contains(u"force-release"));
}

void PeriodRulesTest::aCrashBeforeTheTraceIsOneProblem()
{
    AssessedLocks locks;
    locks.endedHolds.emplace();
    QList<TracedLock> traced;
    for (const char* key : { "lock:a", "lock:b", "lock:c" }) {
        locks.put(key, periodToken(key[5]), 2000);
        traced.append(locks.traced(key, 25'000, 1));
    }
    locks.ledger.add(locks.report(traced));
    locks.publish();
    for (const TracedLock& lock : traced) {
        locks.clock.advance(lock.key == "lock:c" ? 10s : 2s);
        locks.end(lock.key, LockEventKind::Expired);
    }
    QCOMPARE(periodProblems(locks), u"warning no_handover lock:a, lock:b ended; warning no_handover lock:c ended");
}

void PeriodRulesTest::anEmptyObservationSaysSo()
{
    ProblemReport report;
    report.wasTraced = true;
    QVERIFY(incidentToText({ report, {}, {} }, false).contains(u"No lock activity was seen"));
    report.groups = { GroupSummary { "lock:a" } };
    QVERIFY(!incidentToText({ report, {}, {} }, false).contains(u"No lock activity was seen"));
}

void PeriodRulesTest::eachPermitIsAHoldOfItsOwn()
{
    AssessedLocks locks;
    LockRecord record = locks.put("semaphore:render", periodToken(0), 600'000);
    record.mode = LockMode::Semaphore;
    const QueryMatcher matcher(LockQuery::ofArgument("semaphore:render"));
    ObservedStory observed;
    for (int second = 1; second <= 10; ++second) {
        locks.clock.advance(1s);
        const std::vector<LockHolder> permits { { .token = periodToken(second - 1), .since = locks.clock.now() - 1s },
            { .token = periodToken(second), .since = locks.clock.now() } };
        record.extras.set(&LockExtras::holders, std::make_shared<const std::vector<LockHolder>>(permits));
        LockDelta delta;
        delta.changed = { record };
        observed.take(delta, matcher, locks.now());
    }
    QList<NotedHold> holds;
    for (const auto timeline = observed.timeline(record.key, nullptr, locks.now().wallMs); const auto& entry : timeline)
        holds += entry.second;
    QCOMPARE(holds.size(), 11);
    QCOMPARE(holds[5].untilMs - holds[5].fromMs, 2000);
    QCOMPARE(std::ranges::count(holds, HoldEnd::StillHeld, &NotedHold::ended), 2);
    QCOMPARE(LockAccount().groups({ record }, nullptr, locks.clock.now()).value(0).oldestHoldMs, 1000);
}

void PeriodRulesTest::theDiagnosedKeyKeepsItsHolds()
{
    const QueryMatcher matcher(LockQuery("lock:*", LockQuery::Kind::Pattern));
    LockDelta delta;
    for (quint32 hold = 1; hold <= 2000; ++hold) {
        LockEvent event;
        event.atMs = hold;
        event.id = { 0, hold };
        event.key = hold == 1 ? "lock:*" : "lock:busy";
        for (const LockEventKind kind : { LockEventKind::Acquired, LockEventKind::Released }) {
            event.kind = kind;
            delta.events.push_back(event);
        }
    }

    ObservedStory observed;
    observed.take(delta, matcher, { pastTime(2000), 2000 });
    QCOMPARE(observed.timeline("lock:*", nullptr, 2000).size(), 1);
    QCOMPARE(observed.timeline("lock:busy", nullptr, 2000).size(), 2 * mostStoryEvents);
}

void PeriodRulesTest::singleUseGroupsMakeRoom()
{
    LockAccount account;
    LockEvent event;
    qint64 acquisitions = 0;
    const auto use = [&](qint32 database, const char* key, std::optional<LockEventKind> ending) {
        ++event.atMs;
        ++acquisitions;
        event.database = database;
        event.key = key;
        event.kind = LockEventKind::Acquired;
        account.take(event);
        event.kind = ending.value_or(LockEventKind::Renewed);
        account.take(event);
    };
    use(0, "lock:held", {});
    use(0, "lock:expired", LockEventKind::Expired);
    use(0, "lock:recurring", LockEventKind::Released);
    use(0, "lock:recurring", LockEventKind::Released);
    for (qint32 database = 1; database <= 3 * LockAccount::mostGroups; ++database)
        use(database, "lock:once", LockEventKind::Released);
    for (int i = 0; i < 5; ++i)
        use(0, "lock:late", LockEventKind::Released);

    QCOMPARE(account.totals().size(), LockAccount::mostGroups + 1);
    for (const char* key : { "lock:held", "lock:expired", "lock:recurring" })
        QVERIFY2(account.totalsOf(0, key), key);
    QVERIFY(!account.totalsOf(1, "lock:once"));
    QCOMPARE(account.totals().value({ 0, "lock:late" }).acquisitions, 5);

    // No count is lost, and a lock that was only found also gets a row.
    LockRecord found;
    found.key = "lock:found";
    const QList<GroupSummary> groups = account.groups({ found }, nullptr, {});
    QCOMPARE(std::ranges::count(groups, found.key, &GroupSummary::pattern), 1);
    for (const GroupSummary& group : groups)
        acquisitions -= group.acquisitions;
    QCOMPARE(acquisitions, 0);
}

void PeriodRulesTest::oneKeyForEachPeriodIsNoWarning()
{
    AssessedLocks locks;
    QList<TracedLock> traced;
    for (int period = 0; period < 4; ++period, locks.clock.advance(10s))
        locks.acquire("digest:sent:" + QByteArray::number(period), periodToken(period), 60'000);
    locks.publish();
    for (int period = 0; period < 3; ++period)
        traced.emplace_back(locks.traced("digest:sent:" + QByteArray::number(period), 40'000 - 10'000 * period, 0))
            .refusalsOnHold
            = 30;
    locks.ledger.add(locks.report(traced));
    QCOMPARE(periodProblems(locks), u"info no_handover 3 locks like digest:sent:*");
}

void PeriodRulesTest::aSubscribersRetryDoesNotClearItsLock()
{
    AssessedLocks locks;
    locks.put("lock:a", periodToken(1), 30'000).extras.set(&LockExtras::waiters, 1);
    TracedLock lock = locks.renewedBy(locks.traced("lock:a", 23'000, 1), "alice", 1000);
    lock.waiters.first().waitingMs = 500;
    locks.ledger.add(locks.report({ lock }));
    QCOMPARE(periodProblems(locks), u"warning no_handover lock:a");
}

void PeriodRulesTest::newPermitsHaveMissedNoRenewal()
{
    for (const Milliseconds age : { 400ms, 30'000ms }) {
        AssessedLocks locks;
        LockRecord record = locks.put("semaphore:render", periodToken(1), 41'000);
        locks.clock.advance(40s);
        HoldEvidence evidence;
        evidence.lastSign = locks.clock.now() - 5s;
        evidence.renewalInterval = 600ms;
        record.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(evidence));
        const LockHolder permit { .token = record.token, .since = locks.clock.now() - age };
        record.extras.set(&LockExtras::holders, std::make_shared<const std::vector<LockHolder>>(1, permit));
        QCOMPARE(holdFactsOf(record, locks.clock.now()).haveRenewalsStopped, age > 5s);
    }
}

void PeriodRulesTest::aTraceKnowsTheTurnsThatTheWatchSaw()
{
    AssessedLocks locks;
    const QByteArray key = "lock:settlement";
    locks.acquire(key, periodToken(1), 600'000);
    locks.clock.advance(19s);
    locks.end(key, LockEventKind::Released);
    locks.publish();
    locks.acquire(key, periodToken(2), 600'000);
    locks.clock.advance(20s);
    locks.ledger.add(locks.report({ locks.traced(key, 20'000, 2) }));
    QCOMPARE(periodProblems(locks), QString());
    locks.clock.advance(20s);
    QCOMPARE(periodProblems(locks), u"warning no_handover lock:settlement");
}

void PeriodRulesTest::permanentKeysWithWordsAreOneProblem()
{
    AssessedLocks locks;
    for (const char* key : { "username:ada", "username:grace", "username:edsger" })
        locks.put(key, "1001", -1).setIdleSeconds(7200);
    locks.publish();
    QCOMPARE(std::ssize(locks.diagnose(nullptr).problems), 1);
}

void PeriodRulesTest::holdsThatBeginDuringTheScanAreAcquisitions()
{
    LockAccount account;
    const auto hold = [&account](quint32 slot, LockEventSource source, const QList<LockEventKind>& kinds) {
        LockEvent event;
        event.id = { slot, 1 };
        event.key = "lock:order:" + QByteArray::number(slot);
        event.source = source;
        for (const LockEventKind kind : kinds) {
            event.kind = kind;
            account.take(event);
        }
    };
    using enum LockEventKind;
    hold(1, LockEventSource::Tracking, { Found, Released });
    hold(2, LockEventSource::Tracking, { Found, Renewed, Released });
    hold(3, LockEventSource::Pass, { Found, Released });
    hold(4, LockEventSource::Tracking, { Acquired, Evicted });
    const GroupSummary group = account.groups({}, nullptr, {}).value(0);
    QCOMPARE(std::tuple(group.acquisitions, group.found, group.releases, group.removed, group.unknownEndings),
        std::tuple(2, 2, 3, 1, 0));
}

void PeriodRulesTest::aWatchDoesNotCountPermits()
{
    for (const LockMode mode : { LockMode::Semaphore, LockMode::Exclusive }) {
        AssessedLocks locks;
        ObservationPeriod period(45s, locks.clock);
        LockRecord record = locks.put("lock:pool", periodToken(1), 30'000);
        record.mode = mode;
        record.renewals = 3;
        LockDelta delta;
        delta.changed = { record };
        period.take(delta);
        const QList<GroupSummary> groups = period.report().groups;
        QCOMPARE(groups.size(), 1);
        QCOMPARE(groups.first().acquisitions, mode == LockMode::Semaphore ? -1 : 0);
    }
}

QTEST_GUILESS_MAIN(PeriodRulesTest)
#include "tst_periodrules.moc"
