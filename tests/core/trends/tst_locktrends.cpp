// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/declared/familyfile.h"
#include "families/familyregistry.h"
#include "problemlines/normalgroup.h"
#include "problemlines/releaseadvice.h"
#include "problemlines/rowfacts.h"
#include "problems/incidentproblems.h"
#include "support/steppedclock.h"
#include "trends/locktrends.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace lockscope {

namespace {

/// A watch on a virtual clock.
struct TrendedWatch {
    /// One complete hold of 200 ms.
    void use(const QByteArray& key)
    {
        LockEvent event;
        event.key = key;
        event.kind = LockEventKind::Acquired;
        account.take(event);
        activities[{ 0, groupPatternOf(key) }].add({ .firstKey = key, .sums = { HoldSums { .acquisitions = 1 } } });
        event.kind = LockEventKind::Released;
        event.hold = { .heldMs = 200, .isStartKnown = true };
        account.take(event);
    }
    void hold(const QByteArray& key, qint32 waiters = -1, quint32 renewals = 0)
    {
        LockRecord lock;
        lock.id = { quint32(rows->count()), 1 };
        lock.key = key;
        lock.confidence = 1.0F;
        lock.firstSeen = lock.verifiedAt = clock.now();
        lock.deadline = clock.now() + 1h;
        lock.renewals = renewals;
        lock.extras.set(&LockExtras::waiters, waiters);
        rows->store(lock);
    }
    /// `key`, if given, is acquired twice in each second.
    void pass(int seconds, const QByteArray& key = {})
    {
        for (int i = 0; i < seconds; ++i) {
            for (int hold = 0; hold < 2 && !key.isEmpty(); ++hold)
                use(key + QByteArray::number(hold));
            clock.advance(1s);
            GroupCensus census { rows, clock.now() };
            countGroupHolds(census);
            trends.sample({ account, census.groups, report, {}, health, clock.now(), wallMs(), false,
                std::exchange(activities, {}) });
        }
    }
    [[nodiscard]] qint64 wallMs() const { return clock.wallNow().toMSecsSinceEpoch(); }
    [[nodiscard]] const GroupTrend& group(size_t index) const { return trends.groups().at(index); }

    SteppedClock clock;
    LockAccount account;
    GroupActivities activities;
    std::shared_ptr<LockRows> rows = std::make_shared<LockRows>();
    ProblemReport report;
    LockTrends trends;
    Health health = Health::Live;
};

Problem contendedProblem(const QByteArray& key, TraceSeverity severity, qint32 waiters)
{
    Problem problem = Problem::of(Rule::NoHandover, severity, TraceCertainty::Observed);
    problem.keys = { key };
    problem.isContended = true;
    problem.waiters = waiters;
    problem.verdict.liveness = Liveness::Alive;
    return problem;
}

QByteArray familiesFileText(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace

class LockTrendsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aGroupKeepsItsPlaceAndHasItsFigures();
    void stoppedWorkersAreQuietSinceTheirLastAcquisition();
    void renewedLocksAreNotQuiet();
    void aSlowGroupIsNotQuietBetweenItsRuns();
    void unobservedTimeIsNeitherActivityNorSilence();
    void aProblemThatHasEndedIsNotCurrent();
    void memoryIsBounded();
    void unchangedGroupsRestAndWakeAtOnce();
    void theFirstCheckTakesTime();
    void whatIsWorthCheckingIsNotCounted();
    void pollingAloneIsNotRedAndComesLast();
    void aThrottleExplainsItsSilentHolders_data();
    void aThrottleExplainsItsSilentHolders();
    void aDeadlocksClientsHaveTheAddressesOfTheirHolds();
    void aDeclarationIsAddedAndUndone();
    void aLeaderKeepsItsRoleWithoutAHolder();
    void aStoredIncidentIsNoRedderThanItsProblem();
    void hiddenPossibleLocksAreNotQuiet();
};

void LockTrendsTest::aGroupKeepsItsPlaceAndHasItsFigures()
{
    TrendedWatch watch;
    watch.use("lock:order:9");
    watch.pass(1);
    QCOMPARE(watch.group(0).name(), "lock:order:9");
    watch.hold("app:leader", 1, 3);
    watch.hold("lock:order:7", 4);
    watch.pass(20, "lock:order:");
    QCOMPARE(watch.trends.groups().size(), 2U);
    QCOMPARE(watch.group(0).name(), "lock:order:*");
    QCOMPARE(watch.trends.currentRate(), std::optional(2.0));
    QCOMPARE(watch.group(0).holds.held, 1);
    QCOMPARE(watch.group(0).holds.waiters, 4);
    QCOMPARE(watch.group(1).role, LockRole::Leader);
    QCOMPARE(watch.group(1).holds.waiters, 1);
}

void LockTrendsTest::stoppedWorkersAreQuietSinceTheirLastAcquisition()
{
    TrendedWatch watch;
    watch.hold("app:leader");
    for (int outage = 0; outage < 2; ++outage) {
        watch.pass(30, "lock:order:");
        QCOMPARE(watch.trends.quietGroupCount(), 0);
        const qint64 stoppedMs = watch.wallMs();
        watch.pass(15);
        QCOMPARE(watch.group(1).quietSinceMs, stoppedMs);
        QCOMPARE(watch.trends.currentRate(), std::optional(0.0));
        watch.pass(1000);
        QCOMPARE(watch.trends.quietSinceMs(), stoppedMs);
        QCOMPARE(watch.trends.quietGroupCount(), 1);
    }
    // The last locks of the stopped workers have expired, so the group is a lead.
    const OutlineRow lead { .lead = std::make_shared<const GroupSummary>() };
    const QString facts = QStringLiteral("4 holds expired.");
    const QString text = withQuietSince(facts, lead, &watch.group(1));
    QVERIFY2(text.startsWith(u"Quiet since ") && text.endsWith(facts), qPrintable(text));
    QCOMPARE(withQuietSince(facts, lead, &watch.group(0)), facts);
}

void LockTrendsTest::renewedLocksAreNotQuiet()
{
    for (const bool isRenewed : { true, false }) {
        TrendedWatch watch;
        watch.pass(30, "mutex:shard:");
        watch.hold("mutex:shard:0", -1, isRenewed ? 1 : 0);
        watch.hold("mutex:shard:1", -1, isRenewed ? 1 : 0);
        watch.pass(60);
        QCOMPARE(watch.trends.quietGroupCount(), isRenewed ? 0 : 1);
        QCOMPARE(watch.trends.quietSinceMs() == 0, isRenewed);
    }
}

void LockTrendsTest::aSlowGroupIsNotQuietBetweenItsRuns()
{
    TrendedWatch watch;
    for (int run = 0; run < 10; ++run) {
        watch.use("lock:cron");
        watch.pass(60);
        QCOMPARE(watch.trends.quietGroupCount(), 0);
    }
    watch.pass(200);
    QCOMPARE(watch.trends.quietGroupCount(), 1);
}

void LockTrendsTest::unobservedTimeIsNeitherActivityNorSilence()
{
    TrendedWatch watch;
    watch.pass(30, "lock:order:");
    watch.health = Health::Unreachable;
    watch.pass(30);
    QVERIFY(!watch.trends.currentRate());
    QCOMPARE(watch.trends.totals().back().waiting, -1.0F);
    watch.health = Health::Rescanning;
    watch.pass(30);
    QVERIFY(!watch.trends.currentRate());
    watch.health = Health::Live;
    watch.clock.advance(5min); // the computer slept
    watch.pass(2);
    QCOMPARE(watch.trends.quietGroupCount(), 0);
    QCOMPARE(watch.trends.totals().at(watch.trends.totals().size() - 2).acquisitions, -1.0F);
}

void LockTrendsTest::aProblemThatHasEndedIsNotCurrent()
{
    TrendedWatch watch;
    watch.hold("app:leader");
    watch.hold("lock:order:7");
    watch.report.problems = { contendedProblem("lock:order:7", TraceSeverity::Warning, 5),
        contendedProblem("app:leader", TraceSeverity::Info, 1) };
    watch.pass(3);
    QCOMPARE(watch.group(0).urgency, Urgency::None);
    QCOMPARE(watch.group(1).problem, std::optional(ProblemKind::Blocking));
    watch.report.problems.front().endedAtMs = watch.wallMs();
    watch.report.problems.front().resolution = Resolution::HoldEnded;
    watch.pass(3);
    QCOMPARE(watch.group(1).urgency, Urgency::None);
}

void LockTrendsTest::unchangedGroupsRestAndWakeAtOnce()
{
    constexpr int groups = 400;
    const auto keyOf = [](int group) -> QByteArray {
        return QByteArray("lock:team-") + char('g' + group / 20) + char('g' + group % 20) + ":1";
    };
    TrendedWatch watch;
    for (int group = 0; group < groups; ++group)
        watch.hold(keyOf(group));
    watch.pass(30);

    const auto isResting = [](const GroupTrend& group) { return group.restedSeconds > 0; };
    QCOMPARE(std::ssize(watch.trends.groups()), groups);
    QVERIFY(std::ranges::count_if(watch.trends.groups(), isResting) >= groups - RestingTurns::groupsPerTurn);
    for (const GroupTrend& group : watch.trends.groups()) {
        QCOMPARE(group.holds.held, 1);
        QCOMPARE(group.unchangedMs, 30'000);
        QVERIFY(group.restedSeconds <= groups / RestingTurns::groupsPerTurn);
    }

    // An acquisition, a waiter and a problem each reach their group with the next sample.
    const qint64 newsMs = watch.trends.latestNewsMs();
    watch.use(watch.group(300).firstKey);
    watch.hold(watch.group(310).firstKey + '2', 3);
    watch.report.problems.push_back(contendedProblem(watch.group(320).firstKey, TraceSeverity::Warning, 2));
    watch.pass(1);
    QCOMPARE(watch.group(300).acquisitions, 1);
    QCOMPARE(watch.group(310).waiting.clients, 3);
    QVERIFY(watch.group(320).problem);
    QVERIFY(watch.trends.latestNewsMs() > newsMs);
}

void LockTrendsTest::memoryIsBounded()
{
    TrendedWatch watch;
    watch.pass(int(LockTrends::mostSeconds) + 5, "lock:order:");
    QCOMPARE(qsizetype(watch.trends.totals().size()), LockTrends::mostSeconds);
    for (int i = 0; i < 2 * LockAccount::mostGroups; ++i)
        watch.use("lock:" + QByteArray(1 + i / 26, 'x') + char('a' + i % 26));
    watch.pass(1);
    QCOMPARE(qsizetype(watch.trends.groups().size()), LockAccount::mostGroups + 1);
}

void LockTrendsTest::theFirstCheckTakesTime()
{
    using State = ProblemTally::State;
    SteppedClock clock;
    ProblemCounter counter;
    ProblemReport report;
    const auto stateAfter = [&](Milliseconds time, Health health) {
        clock.advance(time);
        return counter.count(report, health, false, clock.now()).state;
    };
    QCOMPARE(stateAfter(0s, Health::Scanning), State::Checking);
    // The report is older than the end of the scan, so its lack of locks says nothing.
    QCOMPARE(stateAfter(1min, Health::Live), State::Checking);
    report.lockCount = 1;
    report.takenAt = clock.now();
    QCOMPARE(stateAfter(15s, Health::Live), State::Checking);
    QCOMPARE(stateAfter(5s, Health::Live), State::Incomplete);
    QCOMPARE(stateAfter(1s, Health::Unreachable), State::Unknown);
    QCOMPARE(stateAfter(1s, Health::Live), State::Checking);
    report.lockCount = 0;
    report.takenAt = clock.now();
    QCOMPARE(stateAfter(0s, Health::Live), State::Incomplete);
    report.wasTraced = true;
    report.coverage = Coverage::complete();
    QCOMPARE(counter.count(report, Health::Live, true, clock.now()).state, State::Incomplete);
    QCOMPARE(stateAfter(0s, Health::Live), State::Complete);
}

void LockTrendsTest::whatIsWorthCheckingIsNotCounted()
{
    ProblemReport report;
    report.problems = { contendedProblem("a", TraceSeverity::Warning, 5),
        contendedProblem("b", TraceSeverity::Warning, -1), contendedProblem("app:leader", TraceSeverity::Info, 1) };
    const ProblemTally tally = ProblemCounter().count(report, Health::Live, false, steadyNow());
    QCOMPARE(problemCountText(tally), u"2"_s);
    QCOMPARE(tally.worthChecking, 1);
    QCOMPARE(blockedCountText(tally), u"\u2265 6"_s);
    QCOMPARE(problemCountText(ProblemCounter().count(report, Health::Silent, false, steadyNow())), u"unknown"_s);
}

void LockTrendsTest::pollingAloneIsNotRedAndComesLast()
{
    Problem polled = contendedProblem("lock:reindex", TraceSeverity::Critical, -1);
    polled.verdict.problem = ProblemKind::Blocking;
    polled.locks = { LockRecord() };
    QCOMPARE(urgencyOf(polled), Urgency::Warning);
    ProblemReport report;
    report.problems = { polled };
    const ProblemTally tally = ProblemCounter().count(report, Health::Live, false, steadyNow());
    QVERIFY(tally.problems == 1 && tally.blocked == 0 && !tally.isBlockedExact);

    Problem silent = polled;
    silent.verdict.liveness = Liveness::Silent;
    QCOMPARE(urgencyOf(silent), Urgency::Blocking);
    Problem turn = polled;
    turn.waiters = turn.verdict.waiters = 2;
    for (const auto& [held, urgency] : { std::pair(18s, Urgency::Warning), { 40s, Urgency::Blocking } }) {
        turn.verdict.heldFor = held;
        QCOMPARE(urgencyOf(turn), urgency);
    }
    LockDoubts doubts;
    doubts.usualHoldMs = doubts.usualHolds = 200;
    LockRecord outlier;
    outlier.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(doubts));
    Problem hung = polled;
    hung.locks = { outlier };
    QCOMPARE(urgencyOf(hung), Urgency::Blocking);

    report.problems.push_back(Problem::of(Rule::RepeatedExpiry, TraceSeverity::Warning, TraceCertainty::Probable));
    report.problems.push_back(contendedProblem("app:leader", TraceSeverity::Info, 1));
    rankByEvidence(report.problems);
    QCOMPARE(report.problems[0].rule, Rule::RepeatedExpiry);
    QCOMPARE(report.problems[1].keys, polled.keys);
    report.problems.insert(report.problems.begin() + 2, hung);
    rankByEvidence(report.problems);
    QCOMPARE(urgencyOf(report.problems[0]), Urgency::Blocking);
}

void LockTrendsTest::aThrottleExplainsItsSilentHolders_data()
{
    QTest::addColumn<bool>("isInUse");
    QTest::newRow("earlier problems were none") << true;
    QTest::newRow("the workers may have died") << false;
}

void LockTrendsTest::aThrottleExplainsItsSilentHolders()
{
    QFETCH(const bool, isInUse);
    TrendedWatch watch;
    TraceFinding finding;
    finding.kind = TraceFinding::Kind::SilentHolder;
    finding.keys = { "lease:9" };
    LockRecord lock;
    lock.deadline = watch.clock.now() + 1h;
    watch.hold("lease:9");
    watch.report.problems = { contendedProblem("lease:9", TraceSeverity::Warning, -1) };
    watch.report.problems.front().locks = { lock };
    if (isInUse)
        watch.activities[{ 0, "lease:*" }].add({ .firstKey = "lease:9", .sums = { HoldSums { .acquisitions = 1 } } });
    watch.pass(2);
    QCOMPARE(watch.group(0).urgency, Urgency::Blocking);
    const ProblemReport lagging = std::exchange(watch.report, {});
    for (const char* key : { "lease:1", "lease:2", "lease:3" }) {
        QVERIFY(!isExplainedByRole(finding, watch.account, watch.report));
        LockEvent event;
        event.key = key;
        event.kind = LockEventKind::Expired;
        watch.account.take(event);
    }
    QVERIFY(isExplainedByRole(finding, watch.account, watch.report));
    watch.report = lagging;
    watch.pass(1);
    QCOMPARE(watch.group(0).urgency, Urgency::None);
    QCOMPARE(watch.group(0).role, isInUse ? LockRole::Throttle : LockRole::Mutex);
    QVERIFY(!isExplainedByRole(finding, watch.account, watch.report));
}

void LockTrendsTest::aDeadlocksClientsHaveTheAddressesOfTheirHolds()
{
    ProblemReport report;
    Problem& problem
        = report.problems.emplace_back(Problem::of(Rule::WaitCycle, TraceSeverity::Critical, TraceCertainty::Observed));
    problem.finding.emplace();
    for (const quint32 slot : { 1U, 2U }) {
        LockRecord lock;
        lock.id = { slot, 1 };
        lock.key = QByteArray::number(slot);
        TracedClient client;
        client.address = "10.0.0." + lock.key + ":4000";
        HoldEvidence evidence;
        evidence.holders.emplace_back().client = client;
        lock.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(evidence));
        problem.locks.emplace_back(lock);
        client.address.back() = '1';
        problem.finding->cycle.append({ client, lock.key, QByteArray::number(3 - slot) });
    }
    QCOMPARE(deadlockExits(report, *problem.locks.front()).value(0).effect,
        u"1: 10.0.0.1:4000 loses it, and 10.0.0.2:4000 continues"_s);
}

void LockTrendsTest::aDeclarationIsAddedAndUndone()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"new/families.conf"_s);
    const Result<QByteArray> first = proposeGroup(file, "lock:poller:7", LockRole::Leader);
    QCOMPARE(first.value_or(""),
        "[group lock-poller]\nkey = lock:poller:[0-9]\nkey = lock:poller:[0-9]*[0-9]\nrole = leader");
    QVERIFY(!QFile::exists(file));
    QVERIFY(addGroupSection(file, *first));
    const QByteArray before = familiesFileText(file);
    const Result<QByteArray> second = proposeGroup(file, "lock-poller", LockRole::Throttle);
    QVERIFY(second && second->startsWith("[group lock-poller-2]"));
    QVERIFY(addGroupSection(file, *second));
    QVERIFY(!addGroupSection(file, *second));
    QVERIFY(removeGroupSection(file, *second));
    QCOMPARE(familiesFileText(file), before);

    QFile edited(file);
    QVERIFY(edited.open(QIODevice::Append) && edited.write("usual-hold = never\n") > 0 && edited.flush());
    QVERIFY(!removeGroupSection(file, *first));
    QVERIFY(!proposeGroup(file, "lock:other", LockRole::Leader)); // the file has an error
}

void LockTrendsTest::aLeaderKeepsItsRoleWithoutAHolder()
{
    TrendedWatch watch;
    watch.use("billing:leader");
    watch.hold("billing:leader", 1, 3);
    watch.pass(1);
    watch.rows = std::make_shared<LockRows>();
    watch.pass(2);
    QCOMPARE(watch.group(0).holds.held, 0);
    QCOMPARE(watch.group(0).role, LockRole::Leader);
}

void LockTrendsTest::aStoredIncidentIsNoRedderThanItsProblem()
{
    RecordedIncident incident;
    incident.keys = { "lock:settlement" };
    incident.wasContended = true;
    incident.waiters = 2;
    incident.ending = HoldEnd::Unknown;
    incident.isUnconfirmed = true;
    QCOMPARE(urgencyOf(incident), Urgency::Warning);
    incident.isUnconfirmed = false;
    QCOMPARE(urgencyOf(incident), Urgency::Blocking);
    const auto groups = parseFamilyFile("[group a]\nkey = lock:settlement\nrole = leader", {}).groups;
    FamilyRegistry::install(FamilyRegistry::instance().withDeclared({}, {}, groups).value());
    const Urgency declared = urgencyOf(incident);
    FamilyRegistry::install(FamilyRegistry::instance().withDeclared({}, {}, {}).value());
    QCOMPARE(declared, Urgency::WorthChecking);
}

void LockTrendsTest::hiddenPossibleLocksAreNotQuiet()
{
    TrendedWatch watch;
    watch.activities[{ 0, "csrf:*" }].add({ .firstKey = "csrf:0", .hasPossibleLocks = true });
    watch.pass(30, "csrf:");
    watch.pass(60);
    QCOMPARE(watch.group(0).quietSinceMs, 0);
    QCOMPARE(watch.trends.quietSinceMs(), 0);
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::LockTrendsTest)
#include "tst_locktrends.moc"
