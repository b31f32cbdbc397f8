// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/problemtext.h"
#include "monitor/laneruns.h"
#include "monitor/outlinetext.h"
#include "support/steppedclock.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace lockscope {

namespace {

/// A watch on a virtual clock.
struct OutlinedWatch {
    SharedLock hold(const QByteArray& key)
    {
        LockRecord lock;
        lock.id = { nextSlot++, 1 };
        lock.key = key;
        lock.token = "7f9c2ba4e88f827d616045507605853e";
        lock.confidence = 1.0F;
        lock.firstSeen = lock.verifiedAt = clock.now();
        lock.deadline = clock.now() + 1h;
        locks->store(lock);
        return lock;
    }
    Problem& addProblem(const SharedLock& lock, TraceSeverity severity = TraceSeverity::Warning)
    {
        Problem problem = Problem::of(Rule::NoHandover, severity, TraceCertainty::Observed);
        problem.keys = { lock->key };
        problem.locks = { lock };
        problem.waiters = 1;
        problem.verdict.liveness = Liveness::Alive;
        return report.problems.emplace_back(problem);
    }
    const QList<OutlineRow>& pass(std::chrono::seconds time = 1s, const QByteArray& selectedId = {})
    {
        clock.advance(time);
        GroupCensus census { locks, clock.now() };
        countGroupHolds(census);
        trends.sample({ account, census.groups, report, {}, locks->count(), Health::Live, clock.now(),
            clock.wallNow().toMSecsSinceEpoch() });
        outline.update({ report, trends.groups(), *locks, clock.now(), selectedId });
        return outline.rows();
    }

    SteppedClock clock;
    LockAccount account;
    std::shared_ptr<LockRows> locks = std::make_shared<LockRows>();
    quint32 nextSlot = 0;
    ProblemReport report;
    LockTrends trends;
    LockOutline outline;
};

QByteArrayList outlinedKeys(const OutlineRow& row)
{
    QByteArrayList keys;
    for (const OutlineRow& child : row.children)
        keys += child.lock ? child.lock->key : QByteArray::number(child.count);
    return keys;
}

} // namespace

class LockOutlineTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void problemsComeFirstAndAppearOnce();
    void aLeaderIsAGroup();
    void childrenAreBounded();
    void aNewLockTakesAVacantRow();
    void anIdFollowsTheLocksOfItsProblem();
    void problemsHaveTheFirstClaimToRoom();
    void onlyAStuckLockSuggestsARelease();
    void theAnswerDoesNotRepeatTheCount();
    void aLaneKeepsAShortProblem();
    void anOldCountIsMarkedAndTheRowsMatchTheTotal();
    void theKeyComesBeforeAnAddress();
};

void LockOutlineTest::problemsComeFirstAndAppearOnce()
{
    OutlinedWatch watch;
    watch.hold("lock:zebra");
    watch.hold("lock:yak");
    watch.pass();
    watch.hold("lock:apple");
    watch.hold("lock:order:2");
    watch.addProblem(watch.hold("lock:order:1"));
    watch.addProblem(watch.hold("lock:billing"));
    watch.report.groups
        = { { .pattern = "lock:yak", .glob = groupPatternOf("lock:yak"), .result = GroupResult::Unverified } };
    const QList<OutlineRow> rows = watch.pass();
    QCOMPARE(rows.size(), 6);
    QCOMPARE(outlinedKeys(rows[0]), QByteArrayList { "lock:order:1" });
    QCOMPARE(outlinedKeys(rows[1]), QByteArrayList { "lock:billing" });
    QVERIFY(rows[2].lead && rows[2].mainLock()->key == "lock:yak");
    QCOMPARE(rows[3].lock->key, "lock:apple");
    QCOMPARE(outlinedKeys(rows[4]), QByteArrayList { "lock:order:2" });
    QVERIFY(rows[4].hasProblemRow && !rows[4].mainLock());
    QCOMPARE(rows[5].lock->key, "lock:zebra");
}

void LockOutlineTest::aLeaderIsAGroup()
{
    OutlinedWatch watch;
    watch.addProblem(watch.hold("cron:leader"), TraceSeverity::Info);
    const QList<OutlineRow> rows = watch.pass();
    QCOMPARE(rows.size(), 1);
    QCOMPARE(rows[0].kind, OutlineRow::Kind::Group);
    QVERIFY(groupRowStatus(rows[0], *rows[0].groupIn(watch.trends), {}, {}).startsWith(leaderText(1)));
}

void LockOutlineTest::childrenAreBounded()
{
    OutlinedWatch watch;
    watch.hold("lock:order:999");
    watch.pass();
    for (int i = 0; i < 500; ++i)
        watch.hold("lock:order:" + QByteArray::number(i));
    const QByteArrayList keys = outlinedKeys(watch.pass().at(0));
    QCOMPARE(keys.size(), LockOutline::mostLockRows + 1);
    QCOMPARE(keys.first(), "lock:order:999"); // the oldest
    QCOMPARE(keys.last().toInt(), 501 - LockOutline::mostLockRows);
}

void LockOutlineTest::aNewLockTakesAVacantRow()
{
    OutlinedWatch watch;
    const SharedLock first = watch.hold("lock:order:1");
    const SharedLock second = watch.hold("lock:order:2");
    watch.hold("lock:order:3");
    const QByteArray selected = watch.pass().at(0).children.at(0).id;
    watch.locks->erase(first->id.slot);
    watch.locks->erase(second->id.slot);
    // The census still counts them, which must not add a More row.
    watch.outline.update({ watch.report, watch.trends.groups(), *watch.locks, watch.clock.now() + 1ms });
    QCOMPARE(watch.outline.rows().at(0).children.size(), 3);
    QCOMPARE(watch.pass(1s, selected).at(0).children.size(), 3);
    watch.hold("lock:order:4");
    QCOMPARE(outlinedKeys(watch.pass(1min, selected).at(0)).constFirst(), "lock:order:1");
    watch.locks->erase(2);
    watch.hold("lock:order:5");
    QCOMPARE(outlinedKeys(watch.pass().at(0)), (QByteArrayList { "lock:order:5", "lock:order:4" }));
}

void LockOutlineTest::anIdFollowsTheLocksOfItsProblem()
{
    OutlinedWatch watch;
    watch.addProblem(watch.hold("lock:order:1"));
    watch.addProblem(watch.hold("lock:order:2"));
    const QList<OutlineRow> before = watch.pass();
    watch.report.problems.erase(watch.report.problems.begin());
    watch.addProblem(watch.hold("lock:order:3"));
    const QList<OutlineRow> after = watch.pass();
    QCOMPARE(after[0].id, before[1].id);
    QVERIFY(after[1].id != before[0].id && after[1].id != before[1].id);
}

void LockOutlineTest::problemsHaveTheFirstClaimToRoom()
{
    OutlinedWatch watch;
    for (const char* key : { "lock:a:1", "lock:a:2", "lock:a:3", "lock:b:1", "lock:b:2" })
        watch.hold(key);
    watch.addProblem(watch.hold("lock:billing"));
    const QList<OutlineRow> rows = watch.pass();
    QCOMPARE(watch.outline.fit(0).size(), 0);
    QCOMPARE(watch.outline.fit(3), (QSet { rows[0].id, rows[2].id }));
    QCOMPARE(watch.outline.fit(4), (QSet { rows[0].id, rows[2].id })); // an open group stays open
    QCOMPARE(watch.outline.fit(6).size(), 3);
}

void LockOutlineTest::onlyAStuckLockSuggestsARelease()
{
    OutlinedWatch watch;
    watch.addProblem(watch.hold("lock:billing")).verdict.liveness = Liveness::Silent;
    watch.addProblem(watch.hold("lock:export")).kind = ProblemKind::LeaseTooShort;
    watch.addProblem(watch.hold("lock:reindex"), TraceSeverity::Info);
    // Both holders are alive, but those of a deadlock can never finish.
    watch.addProblem(watch.hold("lock:hung"));
    watch.addProblem(watch.hold("lock:cycle")).kind = ProblemKind::Deadlock;
    QStringList actions;
    for (const OutlineRow& row : watch.pass())
        actions += findingRowText(row, watch.report, true).action;
    QCOMPARE(actions, (QStringList { u"Release…"_s, u"History"_s, u"History"_s, u"History"_s, u"Release…"_s }));
    const QString remark = findingRowExplanation(watch.outline.rows().at(2), watch.report, true);
    QVERIFY2(remark.startsWith(u"Worth checking") && remark.contains(u"lock:reindex"), qPrintable(remark));
}

void LockOutlineTest::theAnswerDoesNotRepeatTheCount()
{
    ProblemTally tally { .state = ProblemTally::State::Complete, .groups = { .working = 1 } };
    QCOMPARE(answerLine(tally, {}, { .isCountShown = true }), u"No problems found."_s);
    tally.problems = 2;
    QCOMPARE(answerLine(tally, {}, { .isCountShown = true }), QString());
    QCOMPARE(answerLine(tally, {}, {}), u"2 problems found."_s);
    QVERIFY(answerLine(tally, {}, { .isCountShown = true, .canTrace = true }).startsWith(u"Click Diagnose"));
}

void LockOutlineTest::aLaneKeepsAShortProblem()
{
    ActivityTrend trend;
    for (int second = 0; second < 60; ++second)
        trend.append({ 1, second == 30 ? Urgency::Blocking : Urgency::None, true, true, true }, second * 1000LL);
    const QList<LaneRun> runs = laneRuns(trend, 60, 10, true);
    QCOMPARE(runs.size(), 3);
    QVERIFY(runs[1].mark == TrendMark::Blocking && runs[1].left == 5 && runs[1].width == 1);
    const QList<LaneRun> calm = laneRuns(trend, 60, 10, false);
    QVERIFY(calm.size() == 1 && calm[0].mark == TrendMark::Active && calm[0].width == 10);
}

void LockOutlineTest::anOldCountIsMarkedAndTheRowsMatchTheTotal()
{
    OutlinedWatch watch;
    LockRecord polled = *watch.hold("lock:billing");
    LockDoubts doubts;
    doubts.polledSince = watch.clock.now();
    polled.extras.set(&LockExtras::doubts, std::make_shared<const LockDoubts>(doubts));
    for (const SharedLock& lock : { SharedLock(polled), watch.hold("lock:export") }) {
        Problem& problem = watch.addProblem(lock);
        problem.isContended = true;
        problem.waiters = 3;
    }
    const auto counts = [&watch] {
        QStringList texts { blockedCountText(ProblemCounter().count(watch.report, Health::Live, false, {})) };
        for (const Problem& problem : watch.report.problems)
            texts += problemRowText(problem, watch.clock.now()).blocked;
        return texts.join(u" | ");
    };
    QCOMPARE(counts(), u"6 | 3 blocked | 3 blocked"_s);
    for (Problem& problem : watch.report.problems)
        problem.verdict.evidenceAge = 87s;
    QCOMPARE(counts(), u"≥ 1 | ≥1 blocked now (1 m 27 s ago: 3) | 1 m 27 s ago: 3 blocked"_s);
}

void LockOutlineTest::theKeyComesBeforeAnAddress()
{
    OutlinedWatch watch;
    LockRecord lock = *watch.hold("lock:billing");
    HoldEvidence evidence;
    evidence.holders.emplace_back().client.address = "10.0.0.7:53535";
    lock.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(evidence));
    Problem& problem = watch.addProblem(lock);
    const auto headline = [&] { return problemRowText(problem, watch.clock.now()).headline; };
    QVERIFY2(headline().startsWith(u"lock:billing: 10.0.0.7:53535 is alive"), qPrintable(headline()));
    problem.kind = ProblemKind::Deadlock;
    problem.finding.emplace().clients = { evidence.holders.first().client, evidence.holders.first().client };
    QVERIFY2(headline().startsWith(u"lock:billing: "), qPrintable(headline()));
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::LockOutlineTest)
#include "tst_lockoutline.moc"
