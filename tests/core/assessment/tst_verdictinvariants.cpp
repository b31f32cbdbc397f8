// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/earliertraces.h"
#include "assessment/assessmenttext.h"
#include "assessment/nextsteps.h"
#include "assessment/results/groupresults.h"
#include "assessment/results/leadtext.h"
#include "assessment/results/reportgroups.h"
#include "base/text/globpattern.h"
#include "families/declared/familyfile.h"
#include "locks/evidence/clientlist.h"
#include "locks/jobstate.h"
#include "locks/names/keypattern.h"
#include "operations/inspect/inspectionrecord.h"
#include "reports/diagnosis/groupreport.h"
#include "reports/diagnosis/matchreport.h"
#include "reports/diagnosisreport.h"
#include "reports/impactcard.h"
#include "support/assessedlocks.h"
#include "support/buildpaths.h"
#include "support/replay/cardinvariants.h"
#include "support/replay/replay.h"
#include "support/testseed.h"

#include <QRegularExpression>
#include <QTest>
#include <QUuid>

using namespace lockscope;
using namespace lockscope::replay;
using namespace std::chrono_literals;

namespace {

constexpr const char* renewedToken = "7f9c2ba4e88f827d616045507605853e";
constexpr const char* redissonClient = "3f2b8c1e-5d4a-4e6f-9a7b-1c2d3e4f5a6b";

/// One diagnosis of a scenario, with what the server did in the meantime.
struct DiagnosedScenario {
    ProblemReport report;
    std::optional<QueryAnswer> answer;
    QList<FactSheet> facts;
    QHash<QByteArray, qint64> trueExpiries; ///< by group
    QStringList contradictions;

    DiagnosedScenario(const Scenario& scenario, bool isTraced, const QByteArray& askedKey = {})
    {
        const FamilyFileContents declared = parseFamilyFile(scenario.declarations, {});
        FamilyRegistry::install(*FamilyRegistry::builtIn().withDeclared({}, {}, declared.groups));
        ModelWorkload workload(scenario, scenario.originMs);
        workload.runUntil(scenario.originMs, [](const QByteArray&) {});
        std::ignore = workload.server().takeChanges();

        Replay replay(workload, isTraced);
        if (!askedKey.isEmpty())
            replay.ask(LockQuery::ofArgument(askedKey));
        report = replay.diagnose();
        answer = replay.answer();
        facts = replay.facts(report);
        contradictions = cardContradictions(report, facts);

        const QHash<QByteArray, ModelServer::Changes> changes = workload.server().takeChanges();
        for (auto it = changes.begin(); it != changes.end(); ++it)
            trueExpiries[groupPatternOf(it.key())] += it->expiries + it->partChanges;
    }

    void require(bool holds, const char* invariant, const QByteArray& subject)
    {
        if (!holds)
            contradictions
                += QString::fromUtf8((report.wasTraced ? "traced " : "passive ") + subject + ": " + invariant);
    }
};

bool advisesRelease(const Problem& problem)
{
    return std::ranges::any_of(
        nextSteps(problem, {}, 10), [](const NextStep& step) { return step.command.contains(u"force-release"); });
}

void checkProblemFacts(DiagnosedScenario& run, const Problem& problem)
{
    const QByteArray key = problem.keys.value(0);
    const bool claimsExpiry = problem.kind == ProblemKind::LeaseTooShort || problem.ending == HoldEnd::Expired;
    run.require(!claimsExpiry || run.trueExpiries.value(groupPatternOf(key)) > 0, "no key has expired", key);
    run.require(!problem.verdict.holdsData || !advisesRelease(problem), "data is released as a lock", key);
    run.require(problem.waiting <= std::max(problem.waiters, 0), "more clients wait than were counted", key);
    run.require(!problem.isContended || problem.waiters != 0, "a contended lock has 0 waiters", key);
    if (problem.finding && problem.finding->kind == TraceFinding::Kind::WorkOutlastsTtl)
        run.require(problem.finding->evidence.contains(u"TTL"), "the TTL is not stated", key);
    if (!problem.isAboutCurrentHolds() || problem.locks.size() != 1)
        return;

    const LockRecord& lock = *problem.locks.front();
    const Assessment& verdict = problem.verdict;
    const bool isConnected = evidenceIn(lock).holders.value(0).isConnected.value_or(false);
    run.require(problem.waiters == verdict.waiters, "the waiters have two counts", key);
    run.require(!isConnected || verdict.liveness != Liveness::Gone, "a connected holder is gone", key);
    run.require(!isConnected || verdict.isContended || !verdict.haveRenewalsStopped || !advisesRelease(problem),
        "the lock of a connected holder is released although nobody waits", key);
    if (verdict.liveness == Liveness::Silent && !verdict.holdsData && jobStateOf(lock) != JobState::Missing) {
        run.require(livenessText(lock, verdict, run.report.takenAt).contains(u"may still be working"),
            "silence is taken for death", key);
    }
}

void checkGroupFacts(DiagnosedScenario& run, const GroupSummary& group)
{
    const Lead& lead = group.lead;
    const bool isLead = group.result == GroupResult::Unverified;
    run.require(group.expiries <= run.trueExpiries.value(group.glob), "too many expiries", group.pattern);
    if (group.result == GroupResult::Working) {
        run.require(group.releases != 0 || group.ongoing > 0, "it works without a release or a holder", group.pattern);
        run.require(group.failedCommands <= 0, "it works although its commands fail", group.pattern);
    }
    if (isLead && lead.cause == LeadCause::Expiries)
        run.require(lead.count <= group.expiries, "the expiries have two counts", group.pattern);
    if (isLead && isAboutOpenHolds(lead.cause) && group.refusals >= 0)
        run.require(lead.total <= group.refusals, "the refusals have two counts", group.pattern);
}

qint64 heldInGroupOf(const ProblemReport& report, const LockRecord& lock)
{
    const auto found = std::ranges::find_if(report.groups, [&lock](const GroupSummary& group) {
        return group.database == lock.database && group.glob == groupPatternOf(lock.key);
    });
    return found == report.groups.end() ? 0 : found->held;
}

/// The headline, the problems and the table count the same locks.
void checkHeldCounts(DiagnosedScenario& run)
{
    quint64 inTable = 0;
    for (const GroupSummary& group : std::as_const(run.report.groups)) {
        inTable += quint64(group.held);
        run.require(group.acquisitions < 0 || group.acquisitions + group.found - group.endings() == group.ongoing,
            "the account does not balance", group.pattern);
    }

    // The group of a match can have locks that do not match.
    const bool agrees = run.answer ? run.report.lockCount <= inTable : run.report.lockCount == inTable;
    run.require(agrees, "the held locks have two counts", "report");
    for (const Problem& problem : run.report.problems) {
        if (problem.isAboutCurrentHolds() && !problem.locks.empty() && !problem.verdict.holdsData)
            run.require(heldInGroupOf(run.report, *problem.locks.front()) > 0, "it is not held", problem.keys.value(0));
    }
}

/// The keys that belong to a lock must not appear among the unrelated results of a diagnosis of that lock.
void checkOwnKeys(DiagnosedScenario& named, const LockRecord& lock)
{
    QByteArrayList ownKeys { lock.key };
    for (const QList<AuxiliaryKey> keys = FamilyRegistry::instance().family(lock.family).auxiliaryKeys(lock.key);
         const AuxiliaryKey& auxiliary : keys)
        ownKeys += auxiliary.key;

    const ProblemReport unrelated = named.answer ? named.answer->unrelated : ProblemReport();
    for (const QByteArray& key : std::as_const(ownKeys)) {
        for (const Problem& problem : unrelated.problems)
            named.require(!problem.keys.contains(key), "its problem is unrelated", key);
        for (const GroupSummary& group : unrelated.groups)
            named.require(!group.keys.contains(key), "its lead is unrelated", key);
    }
}

/// Each pattern finds one fact twice in a numbered entry of a brief report.
void checkRepetitions(DiagnosedScenario& run)
{
    static const QList<std::pair<const char*, QRegularExpression>> repetitions = [] {
        const auto pattern = [](const char* text) {
            return QRegularExpression(QString::fromLatin1(text), QRegularExpression::DotMatchesEverythingOption);
        };
        return QList<std::pair<const char*, QRegularExpression>> {
            { "the TTL is stated twice", pattern(R"(Lease +([\d. m]+s)\b.*(TTL was|TTL of|TTL from [^\n]* to) \1)") },
            { "a lead states the TTL twice", pattern(R"(TTL was (\d+)\.\d s.*Lease +\1\.)") },
            { "the expiry is stated twice", pattern(R"(Endings +(probably )?expired[^\n(,]*\n.*after its expiry)") },
            { "the age is stated twice",
                pattern(R"((holder|held) for at least ([\d dhm]+[hms])\b.*held for at least \2)") },
            { "the presumption is stated twice", pattern("presumed from.*presumed from") },
            { "a connection's age is stated twice", pattern(R"( (\S+ \(connected [^)]*\)): .*; \1: )") },
            { "the missing TTL is stated again", pattern("with no TTL.*Without a TTL, the problem") },
            { "a sentence is stated twice", pattern(R"(\s([A-Z][a-z]* [a-z][^.\n]{20,}\.)\s.*\1)") },
        };
    }();
    static const QRegularExpression entryStart(QStringLiteral(R"(\n(?=\d+\. |Waits for ))"));

    const Incident incident { .diagnosis = run.report, .server = {}, .target = {}, .facts = run.facts };
    for (const QStringList entries = incidentToText(incident, false, 0, TextReader::Person).split(entryStart);
         const QString& entry : entries) {
        for (const auto& [invariant, repetition] : repetitions)
            run.require(!entry.contains(repetition), invariant, entry.toUtf8());
    }
}

void renewRegularly(LockRecord& lock, SteadyTime now)
{
    RenewalRhythm rhythm;
    rhythm.lastBeat = lock.verifiedAt = now;
    rhythm.periodMs = 10'000;
    lock.deadline = now + 30s;
    lock.renewals = 5;
    lock.extras.set(&LockExtras::rhythm, std::make_shared<const RenewalRhythm>(rhythm));
}

ProblemReport resultsWith(AssessedLocks& locks, const QByteArray& key)
{
    const std::vector<SharedLock> held { locks.shown(key) };
    ProblemReport report = locks.finder.diagnose(nullptr, locks.now());
    report.groups = locks.finder.account().groups(held, nullptr, report.takenAt);
    addGroupResults(report, locks.finder, held, nullptr);
    return report;
}

} // namespace

class VerdictInvariantsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_scenarios = readScenarios(sourceDir("/tests/scenarios")); }
    void cleanup() { FamilyRegistry::install(*FamilyRegistry::builtIn().withDeclared({}, {}, {})); }
    void noVerdictContradictsItsFacts_data();
    void noVerdictContradictsItsFacts();
    void aShortLeaseNamesItsTtlAndOrigin();
    void aPossibleLockThatMatchesIsCountedOnce();
    void aSemaphoreIsNoMutex();
    void aSlowStepIsALeadAndLaterNoAbandonedLock();
    void aTraceIsNotAdvisedTwice();
    void namesWithNumbersKeepTheirWords();
    void everyKeyMatchesItsGroup();
    void holdTimesOfTheFormerStarGroupStillApply();
    void aRenewalIsNoProgressIfWaitersAreUnseen();
    void aHeartbeatThatNeverEndsIsALead();
    void anIdleTimeoutIsRecognized();
    void anotherLockShowsThatTheOwnerRuns();

private:
    QList<Scenario> m_scenarios;
};

void VerdictInvariantsTest::noVerdictContradictsItsFacts_data()
{
    QTest::addColumn<qsizetype>("index");
    for (qsizetype i = 0; i < m_scenarios.size(); ++i)
        QTest::newRow(m_scenarios[i].name.constData()) << i;
}

void VerdictInvariantsTest::noVerdictContradictsItsFacts()
{
    QFETCH(const qsizetype, index);
    const Scenario& scenario = m_scenarios.at(index);
    DiagnosedScenario passive(scenario, false);
    DiagnosedScenario traced(scenario, true);
    for (DiagnosedScenario* run : { &passive, &traced }) {
        for (const Problem& problem : run->report.problems)
            checkProblemFacts(*run, problem);
        for (const GroupSummary& group : std::as_const(run->report.groups))
            checkGroupFacts(*run, group);
        checkHeldCounts(*run);
        checkRepetitions(*run);
    }
    QStringList contradictions = passive.contradictions + traced.contradictions;

    if (const std::vector<Problem>& problems = traced.report.problems;
        !problems.empty() && !problems.front().locks.empty()) {
        const LockRecord& lock = *problems.front().locks.front();
        DiagnosedScenario named(scenario, true, lock.key);
        checkOwnKeys(named, lock);
        checkHeldCounts(named);
        contradictions += named.contradictions;
    }
    QVERIFY2(contradictions.isEmpty(), qPrintable(contradictions.join(QStringLiteral("; "))));
}

void VerdictInvariantsTest::aShortLeaseNamesItsTtlAndOrigin()
{
    const auto evidenceOf = [this](const char* name) {
        const DiagnosedScenario run(*std::ranges::find(std::as_const(m_scenarios), name, &Scenario::name), true);
        return run.report.problems.at(0).finding.value_or(TraceFinding()).evidence;
    };
    QVERIFY(evidenceOf("renewal-shortens-the-lease")
                .endsWith(u"The work took at least 12.0 s. A renewal changed the TTL from 1 m 00 s to 7.0 s."));
    QVERIFY(evidenceOf("late-delete-on-a-pooled-connection")
                .endsWith(u"The work took at least 7.0 s, but the TTL was 5.0 s."));
}

void VerdictInvariantsTest::aPossibleLockThatMatchesIsCountedOnce()
{
    DiagnosedScenario run(
        *std::ranges::find(std::as_const(m_scenarios), "coriolis-73", &Scenario::name), true, "scheduler");
    checkHeldCounts(run);
    QCOMPARE(run.contradictions, QStringList());
    QCOMPARE(run.report.lockCount, 1U);
    QCOMPARE(run.report.groups.at(0).held, 1);
    QVERIFY(run.report.groups.at(0).refusals > 0);

    const QList<LockMatch> matches = run.answer ? run.answer->matches : QList<LockMatch>();
    QCOMPARE(matchLines(matches, { 0 }, 1, run.report.takenAtMs).value(0), u"dramatiq-scheduler  (held)");
}

/// The first diagnosis sees the renewals pause. In the second one, the holder sends nothing but is still connected.
void VerdictInvariantsTest::aSlowStepIsALeadAndLaterNoAbandonedLock()
{
    const Scenario& scenario
        = *std::ranges::find(std::as_const(m_scenarios), "renewals-pause-in-a-long-lease", &Scenario::name);
    ModelWorkload workload(scenario, scenario.originMs);
    workload.runUntil(scenario.originMs, [](const QByteArray&) {});
    Replay first(workload, true);
    QCOMPARE(first.diagnose().groups.at(0).lead.cause, LeadCause::RenewalOverdue);

    const ProblemReport second = Replay(workload, true, first.evidenceFile()).diagnose();
    QCOMPARE(second.problems.size(), 1U);
    QCOMPARE(second.problems.front().severity, TraceSeverity::Info);
    QVERIFY(!advisesRelease(second.problems.front()));
}

void VerdictInvariantsTest::aSemaphoreIsNoMutex()
{
    const auto tableOf = [this](const char* name) {
        const DiagnosedScenario run(*std::ranges::find(std::as_const(m_scenarios), name, &Scenario::name), true);
        return groupTable(run.report.groups, 1).value(1).simplified();
    };
    QCOMPARE(tableOf("redisson-4401").section(u' ', 1, 1), u"semaphore");
    QCOMPARE(tableOf("coriolis-73").section(u' ', 1, 1), u"mutex");

    // Without a trace, a held permit or the library tells.
    AssessedLocks locks;
    locks.put("lock:held", renewedToken, 30'000).mode = LockMode::Semaphore;
    LockDelta delta;
    LockEvent& event = delta.events.emplace_back();
    event.kind = LockEventKind::Released;
    event.family = FamilyRegistry::instance().byName("redisson-permits");
    event.key = "{pool}:timeout";
    locks.finder.take(delta);

    ProblemReport report = locks.finder.diagnose(nullptr, locks.now());
    addGroupsToReport(report, locks.finder, { locks.shown("lock:held") }, nullptr);
    QCOMPARE(groupTable(report.groups, 2).join(u'\n').count(u" semaphore "), 2);
}

void VerdictInvariantsTest::aTraceIsNotAdvisedTwice()
{
    AssessedLocks locks;
    LockRecord hold = locks.put("lock:a", renewedToken, -1);
    AuditEntry trace;
    trace.atMs = trace.outcomeAtMs = locks.now().wallMs;
    locks.clock.advance(10min);
    QVERIFY(isWorthTracing(hold, {}, locks.now()));
    QVERIFY(recentTracesQuery({}, locks.now().wallMs).sinceMs.value_or(trace.atMs) < trace.atMs);

    hold.acquiredAt = unknownTime;
    for (const char* key : { "", "lock:a", "lock:b" }) {
        trace.key = key;
        QCOMPARE(isWorthTracing(hold, { trace }, locks.now()), trace.key == "lock:b");
    }

    // A later hold is new to a trace, unless the server refuses traces.
    hold.acquiredAt = locks.clock.now() - 1min;
    trace.key = hold.key;
    QVERIFY(isWorthTracing(hold, { trace }, locks.now()));
    trace.outcome = QStringLiteral("refused");
    QVERIFY(!isWorthTracing(hold, { trace }, locks.now()));
}

void VerdictInvariantsTest::namesWithNumbersKeepTheirWords()
{
    QCOMPARE(keyPatternOf("QueuedTrackingLock0"), "QueuedTrackingLock*");
    QCOMPARE(keyPatternOf("S3BackupLock"), "*BackupLock");
    QCOMPARE(keyPatternOf("Job17Lock"), "Job*Lock");
    QCOMPARE(keyPatternOf("42_lock"), "*_lock");
    QCOMPARE(keyPatternOf("OrderLockab3f9c1"), "OrderLock*");
    QCOMPARE(keyPatternOf("OrderLockXk3Zq9w"), "OrderLock*");
    QCOMPARE(keyPatternOf("order_lock_17"), "order_lock_*");
    QCOMPARE(keyPatternOf(renewedToken), "*");
    QCOMPARE(keyPatternOf("4711"), "*");
}

void VerdictInvariantsTest::everyKeyMatchesItsGroup()
{
    QRandomGenerator random(testSeed());
    QSet<QByteArray> groupsOfIds;
    for (int i = 0; i < 2000; ++i) {
        std::array<quint32, 4> bits {};
        random.fillRange(bits.data(), qsizetype(bits.size()));
        const QByteArray bytes(reinterpret_cast<const char*>(bits.data()), sizeof bits);
        const QByteArray number = QByteArray::number(bits[0] % 100'000);
        const QByteArray base64 = bytes.toBase64(QByteArray::Base64UrlEncoding);
        for (const QByteArray& id :
            { number, bytes.toHex(), QUuid::fromRfc4122(bytes).toByteArray(QUuid::WithoutBraces), base64 }) {
            for (const QByteArray& key : { id, QByteArray("ReportLock" + id), QByteArray(id + "Mutex") })
                QVERIFY2(globsMatch({ keyPatternOf(key) }, key), key.constData());
        }
        QCOMPARE(keyPatternOf(QByteArray("Import" + number + "Lock")), "Import*Lock");
        groupsOfIds << keyPatternOf(number) << keyPatternOf(bytes.toHex());
    }
    QCOMPARE(groupsOfIds, QSet<QByteArray> { "*" });
}

void VerdictInvariantsTest::holdTimesOfTheFormerStarGroupStillApply()
{
    HoldHistory upgraded;
    QVERIFY(upgraded.addFromJson(R"({"version":1,"patterns":[{"pattern":"*","expiries":0,"holds":[40,30]}]})"));
    HoldHistory reloaded;
    QVERIFY(reloaded.addFromJson(upgraded.toJson()));
    QCOMPARE(reloaded.usual("QueuedTrackingLock0").value_or(HoldHistory::Usual()).holds, 30);
    QCOMPARE(reloaded.usual("4711").value_or(HoldHistory::Usual()).holds, 30);
    QVERIFY(!reloaded.usual("lock:order:17"));

    // The group's own holds replace the shared ones, once there are enough for a comparison.
    for (quint32 hold = 0; hold < HoldHistory::fewestHolds; ++hold)
        reloaded.note("QueuedTrackingLock1", 2s, HoldClass::Usual, 1000);
    QCOMPARE(reloaded.usual("QueuedTrackingLock0").value_or(HoldHistory::Usual()).holds, HoldHistory::fewestHolds);

    // What this version learns about bare identifiers says nothing about names.
    HoldHistory fresh;
    fresh.note("4711", 2s, HoldClass::Usual, 1000);
    HoldHistory later;
    QVERIFY(later.addFromJson(fresh.toJson()));
    QVERIFY(!later.usual("S3BackupLock"));
}

void VerdictInvariantsTest::aRenewalIsNoProgressIfWaitersAreUnseen()
{
    const auto resultsOf = [](const QByteArray& key, PollingObstacle obstacle) {
        AssessedLocks locks;
        locks.status.pollingObstacle = obstacle;
        locks.put(key, renewedToken, 30'000);
        locks.clock.advance(60s);
        renewRegularly(locks.edit(key), locks.clock.now());
        return resultsWith(locks, key);
    };
    const ProblemReport hidden = resultsOf("lock:report", PollingObstacle::IdleTimeRefused);
    QCOMPARE(hidden.groups.at(0).lead.cause, LeadCause::WaitersUnseen);
    QVERIFY(answerText(hidden).endsWith(u"Waiters cannot be detected on this server."));

    const ProblemReport visible = resultsOf("lock:report", PollingObstacle::None);
    QCOMPARE(visible.groups.at(0).result, GroupResult::Working);
    const ProblemReport leader = resultsOf("lock:leader", PollingObstacle::IdleTimeRefused);
    QCOMPARE(leader.groups.at(0).result, GroupResult::Expected);
}

void VerdictInvariantsTest::aHeartbeatThatNeverEndsIsALead()
{
    for (const Milliseconds others : { 1s, 50s }) {
        AssessedLocks locks;
        locks.put("lock:heartbeat:0", "1", 30'000);
        for (int i = 1; i <= 10; ++i)
            locks.acquire("lock:heartbeat:" + QByteArray::number(i), "1", others.count());
        locks.publish();
        locks.clock.advance(others);
        for (int i = 1; i <= 10; ++i)
            locks.end("lock:heartbeat:" + QByteArray::number(i), LockEventKind::Expired);
        locks.clock.advance(60s - others);
        renewRegularly(locks.edit("lock:heartbeat:0"), locks.clock.now());

        const ProblemReport report = resultsWith(locks, "lock:heartbeat:0");
        QCOMPARE(report.groups.at(0).lead.cause == LeadCause::RenewedBeyondPeers, others == 1s);
        QCOMPARE(report.groups.at(0).result == GroupResult::Unverified, others == 1s);
    }
}

void VerdictInvariantsTest::anIdleTimeoutIsRecognized()
{
    const ClientIndex clients(
        parseClientList("addr=10.0.0.1:1 name=worker idle=299\naddr=10.0.0.1:2 name=worker idle=7"));
    QCOMPARE(clients.idleSecondsOf("worker"), 7);
    QCOMPARE(clients.idleSecondsOf("10.0.0.1:1"), 299);

    QVERIFY(mayBeIdleTimeout(11, 2, 12));
    QVERIFY(!mayBeIdleTimeout(3, 2, 12));
    QVERIFY(!mayBeIdleTimeout(599, 2, 0));
    // The server hides its setting.
    QVERIFY(mayBeIdleTimeout(599, 2, -1));
    QVERIFY(!mayBeIdleTimeout(630, 2, -1));
    QVERIFY(!mayBeIdleTimeout(0, 2, -1));
}

void VerdictInvariantsTest::anotherLockShowsThatTheOwnerRuns()
{
    const FamilyId redisson = FamilyRegistry::instance().byName("redisson");
    QVERIFY(redisson != FamilyId::None);
    const auto acquireAnother = [redisson](AssessedLocks& locks, const QByteArray& token) {
        LockDelta delta;
        LockEvent& event = delta.events.emplace_back();
        event.atMs = locks.now().wallMs;
        event.kind = LockEventKind::Acquired;
        event.family = redisson;
        event.key = "lock:order:1";
        event.token = token;
        event.hasToken = true;
        locks.ledger.apply(delta, [](const LockPlace&) { return SharedLock(); });
    };
    AssessedLocks locks;
    LockRecord& lock = locks.put("lock:report", QByteArray(redissonClient) + ":57", 600'000);
    lock.family = redisson;
    lock.type = KeyType::Hash;
    lock.extras.set(&LockExtras::waiters, 2);
    locks.publish();
    locks.clock.advance(40s);
    acquireAnother(locks, "0a0b0c0d-5d4a-4e6f-9a7b-1c2d3e4f5a6b:57");
    QVERIFY(!hasActiveOwner(locks.shown("lock:report"), locks.clock.now()));
    const Liveness before = locks.verdict("lock:report").liveness;

    acquireAnother(locks, QByteArray(redissonClient) + ":12");
    QVERIFY(hasActiveOwner(locks.shown("lock:report"), locks.clock.now()));
    QVERIFY(!hasActiveOwner(locks.shown("lock:report"), locks.clock.now() + 5min));
    QCOMPARE(locks.verdict("lock:report").liveness, before);

    // The release preview of a later command warns.
    AssessedLocks next;
    next.continueFrom(locks, 5s);
    next.put("lock:report", {}, 0) = locks.shown("lock:report");
    next.edit("lock:report").extras.set(&LockExtras::evidence, nullptr);
    ReleaseImpact impact;
    impact.known = next.shown("lock:report");
    impact.seen = inspectionOf(*impact.known, next.status, next.clock.now());
    const ImpactLine alive = livenessLine(impactCard(impact, {}));
    QVERIFY(alive.worrying);
    QVERIFY2(alive.text.contains(u"The holder's process was still running 5 s ago"), qPrintable(alive.text));
}

QTEST_GUILESS_MAIN(VerdictInvariantsTest)
#include "tst_verdictinvariants.moc"
