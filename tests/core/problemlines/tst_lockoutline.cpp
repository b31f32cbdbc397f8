// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/card/lockcard.h"
#include "assessment/problemtext.h"
#include "base/durationtext.h"
#include "locks/lockdoubts.h"
#include "problemlines/answerentries.h"
#include "problemlines/outlinetext.h"
#include "problemlines/problemcells.h"
#include "problemlines/releaseoutcome.h"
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
    const QList<OutlineRow>& pass(std::chrono::seconds time = 1s)
    {
        clock.advance(time);
        GroupCensus census { locks, clock.now() };
        countGroupHolds(census);
        trends.sample({ account, census.groups, report, {}, Health::Live, clock.now(),
            clock.wallNow().toMSecsSinceEpoch(), false, std::exchange(activities, {}) });
        outline.update({ report, trends.groups(), *locks });
        return outline.rows();
    }
    [[nodiscard]] ProblemCells cellsOf(const OutlineRow& row) const
    {
        return problemCells(row, nullptr, { .now = clock.now(), .report = &report }, false);
    }
    [[nodiscard]] QList<AnswerEntry> answers(
        const ProblemTally& tally, const Coverage& list = Coverage::complete()) const
    {
        const ActivityTable activity = activityTableOf(trends.log(ActivityPeriod::TwoMinutes));
        return answerEntries({ outline, report, activity, tally, trends.groups(), {}, list });
    }

    SteppedClock clock;
    LockAccount account;
    GroupActivities activities;
    std::shared_ptr<LockRows> locks = std::make_shared<LockRows>();
    quint32 nextSlot = 0;
    ProblemReport report;
    LockTrends trends;
    LockOutline outline;
};

QByteArrayList outlinedKeys(const OutlineRow& row)
{
    QByteArrayList keys;
    for (const SharedLock& lock : row.locks)
        keys += lock->key;
    return keys;
}

} // namespace

class LockOutlineTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void otherDatabasesAreTheLeastImportantEntry();
    void problemsComeFirstAndAppearOnce();
    void onlyCountedProblemsHaveAColor();
    void aLeaderIsAGroup();
    void anIdFollowsTheLocksOfItsProblem();
    void onlyAStuckLockSuggestsARelease();
    void aRepeatedStepHasItsAgeInTheWindow();
    void theAnswerIsGoodOnlyAfterACompleteAssessment();
    void onlyMissingLocksAreIncomplete();
    void theGreenLineEnds_data();
    void theGreenLineEnds();
    void theWorstAnswerComesFirstAndNamesItsLock();
    void onlyAWholeReleaseIsPlain();
    void aBlockedGroupIsNotAlsoQuiet();
    void anOldCountIsMarkedAndTheRowsMatchTheTotal();
};

void LockOutlineTest::otherDatabasesAreTheLeastImportantEntry()
{
    OutlinedWatch watch;
    const ActivityTable activity;
    AnswerReading reading { watch.outline, watch.report, activity, { .state = ProblemTally::State::Complete } };
    reading.tally.groups.working = 1;
    reading.hints = { { AnswerRank::Hint } };
    reading.leftOut = { u"other databases contain keys"_s };

    const QList<AnswerEntry> chosen = answerEntries(reading);
    QVERIFY(chosen.first().note.isAllClear);
    QCOMPARE(chosen.last().note.sentence, u"Other databases contain keys."_s);

    reading.mayBeWrongDatabase = true;
    const AnswerNote unchosen = answerEntries(reading).constFirst().note;
    QVERIFY(!unchosen.isAllClear);
    QCOMPARE(unchosen.title, chosen.first().note.title);
}

void LockOutlineTest::problemsComeFirstAndAppearOnce()
{
    OutlinedWatch watch;
    watch.hold("lock:zebra");
    watch.hold("lock:yak");
    watch.pass();
    watch.hold("lock:apple");
    watch.hold("lock:order:2");
    watch.addProblem(watch.hold("lock:remark"), TraceSeverity::Info);
    watch.addProblem(watch.hold("lock:order:1"));
    watch.addProblem(watch.hold("lock:billing"));
    watch.report.groups
        = { { .pattern = "lock:yak", .glob = groupPatternOf("lock:yak"), .result = GroupResult::Unverified } };
    watch.report.groups.first().keys = { "lock:yak" };
    const QList<OutlineRow> rows = watch.pass();
    QCOMPARE(rows.size(), 4);
    QCOMPARE(outlinedKeys(rows[0]), QByteArrayList { "lock:order:1" });
    QCOMPARE(outlinedKeys(rows[1]), QByteArrayList { "lock:billing" });
    QVERIFY(rows[1].isProblem() && !rows[2].isProblem() && rows[3].lead);
    QCOMPARE(outlinedKeys(rows[3]), QByteArrayList { "lock:yak" });
}

void LockOutlineTest::onlyCountedProblemsHaveAColor()
{
    OutlinedWatch watch;
    watch.addProblem(watch.hold("lock:billing")).resolve(Resolution::HoldEnded, 1000);
    watch.addProblem(watch.hold("lock:billing"));
    watch.addProblem(watch.hold("lock:export")).resolve(Resolution::NotSeen, 1000);
    watch.addProblem(watch.hold("lock:remark"), TraceSeverity::Info);
    const QList<OutlineRow> rows = watch.pass();

    QStringList verdicts;
    for (const OutlineRow& row : rows) {
        const ProblemCells cells = watch.cellsOf(row);
        QCOMPARE(cells.tone != CardTone::Muted, row.isProblem());
        verdicts += cells.verdict;
    }
    QCOMPARE(verdicts.mid(1), (QStringList { u"Ended"_s, u"Not seen again"_s, u"Worth checking"_s }));

    const ProblemTally tally = ProblemCounter().count(watch.report, Health::Live, false, {});
    QCOMPARE(tally.problems, 1);
    QCOMPARE(std::ranges::count_if(rows, &OutlineRow::isProblem), tally.problems);
    const auto hasEnded = [](const AnswerEntry& entry) { return entry.row.problem && entry.row.problem->hasEnded(); };
    QCOMPARE(std::ranges::count_if(watch.answers(tally), hasEnded), 0);
    QVERIFY(watch.cellsOf(rows.at(0)).sentence.startsWith(u"lock:billing looks stuck: "));
}

void LockOutlineTest::aLeaderIsAGroup()
{
    OutlinedWatch watch;
    watch.addProblem(watch.hold("cron:leader"), TraceSeverity::Info);
    QVERIFY(watch.pass().isEmpty());
    const GroupTrend& group = watch.trends.groups().front();
    QVERIFY(groupRowStatus(group, watch.outline.standbys().value(group.place), {}).startsWith(leaderText(1)));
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

void LockOutlineTest::onlyAStuckLockSuggestsARelease()
{
    OutlinedWatch watch;
    watch.addProblem(watch.hold("lock:billing")).verdict.liveness = Liveness::Silent;
    watch.addProblem(watch.hold("lock:export")).kind = ProblemKind::LeaseTooShort;
    watch.addProblem(watch.hold("lock:reindex"), TraceSeverity::Info);
    // Both holders are alive, but those of a deadlock can never finish.
    watch.addProblem(watch.hold("lock:hung"));
    watch.addProblem(watch.hold("lock:cycle")).kind = ProblemKind::Deadlock;
    QList<bool> releases;
    for (const OutlineRow& row : watch.pass()) {
        const LockCard card = problemCard(*row.problem, { .now = watch.clock.now(), .report = &watch.report });
        releases.append(row.isProblem() && card.releaseCount > 0 && suggestedReleaseCount(*row.problem) > 0);
    }
    QCOMPARE(releases, (QList<bool> { true, false, false, true, false }));
}

void LockOutlineTest::aRepeatedStepHasItsAgeInTheWindow()
{
    OutlinedWatch watch;
    Problem& problem = watch.addProblem(watch.hold("lock:billing"));
    problem.verdict.liveness = Liveness::Silent;
    problem.verdict.recentProofAge = 4s;
    const LockCard card = problemCard(problem, { .now = watch.clock.now(), .isForWindow = true });
    const CardStep step = card.next.action == StepAction::ForceRelease ? card.next : card.furtherSteps.value(0);
    QVERIFY2(step.text.endsWith(u"is 4 s old, and the lock may have changed hands since."), qPrintable(step.text));
}

void LockOutlineTest::theAnswerIsGoodOnlyAfterACompleteAssessment()
{
    using State = ProblemTally::State;
    OutlinedWatch watch;
    ProblemTally tally { .groups = { .working = 1 } };
    const auto answer
        = [&](const Coverage& list = Coverage::complete()) { return watch.answers(tally, list).at(0).note; };
    for (const State state : { State::Unknown, State::Checking, State::Incomplete, State::Complete }) {
        tally.state = state;
        QCOMPARE(answer().isAllClear, state == State::Complete);
    }

    // A leader with standbys is counted, but has no entry that the count could lead to.
    tally.worthChecking = 1;
    tally.state = State::Incomplete;
    QVERIFY2(!answer().sentence.contains(u"worth checking"), qPrintable(answer().sentence));

    tally.state = State::Complete;
    const Coverage list(unreadableKeysSpot(3));
    QVERIFY(!answer(list).isAllClear && answer(list).sentence.contains(unreadableKeysSpot(3).message));

    // Beside a problem, only a gap is said.
    watch.addProblem(watch.hold("lock:billing"));
    watch.pass();
    watch.report.coverage = Coverage(BlindSpot { BlindSpot::Kind::TraceNotRun, u"no trace"_s });
    QCOMPARE(watch.answers(tally).size(), 1);
    watch.report.coverage.add({ BlindSpot::Kind::WaitersUnseen, u"waiters cannot be seen"_s });
    QCOMPARE(watch.answers(tally).value(1).note.sentence, u"Problems may be missed: waiters cannot be seen."_s);
}

void LockOutlineTest::onlyMissingLocksAreIncomplete()
{
    OutlinedWatch watch;
    const ProblemTally tally { .state = ProblemTally::State::Incomplete, .groups = { .working = 1 } };
    watch.report.coverage = Coverage(BlindSpot { BlindSpot::Kind::TraceNotRun, u"no trace"_s });
    QCOMPARE(watch.answers(tally).at(0).note.title, u"No problems seen"_s);

    watch.report.coverage.add({ BlindSpot::Kind::WaitersUnseen, u"waiters cannot be seen"_s });
    const AnswerNote unseen = watch.answers(tally).at(0).note;
    QCOMPARE(unseen.title, u"No problems seen"_s);
    QVERIFY(!unseen.isAllClear && unseen.sentence.contains(u"waiters cannot be seen"));

    watch.report.coverage.add(unreadableKeysSpot(3));
    QCOMPARE(watch.answers(tally).at(0).note.title, u"Incomplete"_s);
}

void LockOutlineTest::theGreenLineEnds_data()
{
    QTest::addColumn<bool>("hasLongHold");
    QTest::newRow("after 15 minutes") << false;
    QTest::newRow("with a far longer hold") << true;
}

void LockOutlineTest::theGreenLineEnds()
{
    QFETCH(bool, hasLongHold);
    OutlinedWatch watch;
    LockRecord lock = *watch.hold("lock:billing");
    watch.pass();

    TracedCauses causes;
    TraceReport trace;
    const auto diagnose = [&] {
        trace.isFinal = true;
        trace.startedMs = watch.clock.wallNow().toMSecsSinceEpoch();
        trace.contention = std::make_shared<const Contention>();
        causes.take(trace, std::nullopt, watch.report);
    };
    const auto lineAfter = [&](std::chrono::seconds time) {
        watch.pass(time);
        causes.follow(watch.trends);
        const ActivityTable activity;
        AnswerReading reading { watch.outline, watch.report, activity,
            { .state = ProblemTally::State::Complete, .groups = { .working = 1 } }, watch.trends.groups(), causes };
        reading.nowMs = watch.clock.wallNow().toMSecsSinceEpoch();
        return answerEntries(reading).constFirst().note;
    };
    diagnose();
    const AnswerNote green = lineAfter(hasLongHold ? 10s : 899s);
    QVERIFY(green.isAllClear);
    QCOMPARE(green.sentence, u"The diagnosis ended at %1."_s.arg(wallSecondText(trace.startedMs)));

    if (hasLongHold) {
        auto doubts = std::make_shared<LockDoubts>();
        doubts->usualHoldMs = 40;
        doubts->usualHolds = 100;
        lock.extras.set(&LockExtras::doubts, doubts);
        watch.locks->store(lock);
    }
    const AnswerNote ended = lineAfter(1s);
    QVERIFY(!ended.isAllClear
        && ended.sentence.contains(hasLongHold ? u"lock:billing had been held far longer" : u"out of date"));

    // Only the next diagnosis makes the line green again.
    lock.extras.set(&LockExtras::doubts, nullptr);
    watch.locks->store(lock);
    QVERIFY(!lineAfter(1s).isAllClear);
    diagnose();
    QVERIFY(lineAfter(1s).isAllClear);
}

void LockOutlineTest::theWorstAnswerComesFirstAndNamesItsLock()
{
    OutlinedWatch watch;
    watch.report.groups.append({ .pattern = "lock:cron", .glob = "lock:cron", .result = GroupResult::Unverified });
    watch.addProblem(watch.hold("lock:billing"));
    watch.pass();

    ActivityTable activity;
    std::vector<GroupTrend> groups;
    for (const char* key : { "lock:checkout", "lock:wallet", "lock:billing" }) {
        activity.rows.append({ .group = { { 0, key }, key, false } });
        groups.push_back({ .place = { 0, key }, .firstKey = key, .waiting = { .sustainedFromMs = 1000 } });
    }
    activity.rows[1].slowdown = Slowdown { .usualMs = 8, .slowMs = 320, .oneIn = 5, .isOngoing = true };
    const ProblemTally tally { .state = ProblemTally::State::Complete, .problems = 1 };
    const QList<AnswerEntry> entries = answerEntries({ watch.outline, watch.report, activity, tally, groups });

    QCOMPARE(entries.size(), 4); // the problem explains the waiters of its lock
    QVERIFY(entries.at(0).row.isProblem());
    QVERIFY(entries.at(1).rank == AnswerRank::Slowdown && entries.at(1).note.sentence.contains(u"lock:wallet"));
    QVERIFY(entries.at(2).note.sentence.startsWith(u"Clients have been waiting for lock:checkout since "));
    QVERIFY(entries.at(3).row.lead && watch.cellsOf(entries.at(3).row).sentence.startsWith(u"lock:cron"));
}

void LockOutlineTest::onlyAWholeReleaseIsPlain()
{
    ForceReleaseResult released;
    released.outcome = ReleaseOutcome::Released;
    QVERIFY(isPlainRelease(released, false));

    ForceReleaseResult other = released;
    other.nodes.append({ u"a:1"_s, ReleaseOutcome::OutcomeUnknown, {}, {} });
    QVERIFY(!isPlainRelease(other, false));

    other = released;
    other.noWayBack = u"too large"_s;
    QVERIFY(!isPlainRelease(other, false) && isPlainRelease(other, true));

    other = released;
    other.next.emplace().kind = NextHolder::Kind::SameAgain;
    QVERIFY(isReleaseInDoubt(other) && !isPlainRelease(other, true));
}

void LockOutlineTest::aBlockedGroupIsNotAlsoQuiet()
{
    OutlinedWatch watch;
    for (int second = 0; second < 30; ++second) {
        watch.activities[{ 0, "lock:seatmap" }].add({ .firstKey = "lock:seatmap", .sums = { { .acquisitions = 2 } } });
        LockEvent acquired;
        acquired.key = "lock:seatmap";
        acquired.kind = LockEventKind::Acquired;
        watch.account.take(acquired);
        watch.pass();
    }
    for (int second = 0; second < 20; ++second)
        watch.pass();
    const ProblemTally tally { .state = ProblemTally::State::Incomplete };
    QVERIFY(watch.answers(tally).constFirst().note.sentence.startsWith(u"lock:seatmap has not been acquired since "));

    const SharedLock lock = watch.hold("lock:seatmap");
    watch.pass();
    QVERIFY(watch.answers(tally).constFirst().rank != AnswerRank::Quiet);

    watch.addProblem(lock);
    QVERIFY(watch.pass().constFirst().isProblem());
    QCOMPARE(watch.answers(tally).size(), 1);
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
            texts += problemCard(problem, { .now = watch.clock.now() }).row.who;
        return texts.join(u" | ");
    };
    QCOMPARE(counts(), u"6 | 3 clients waiting | 3 clients waiting"_s);

    // Clients that gave up after one attempt are not blocked now.
    watch.report.problems.back().waiting = 0;
    QCOMPARE(counts(), u"≥ 3 | 3 clients waiting | 3 clients refused"_s);
    watch.report.problems.back().waiting = -1;

    for (Problem& problem : watch.report.problems)
        problem.verdict.evidenceAge = 87s;
    QCOMPARE(counts(), u"≥ 1 | 3 clients waiting, 1 m 27 s ago | 3 clients waiting, 1 m 27 s ago"_s);
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::LockOutlineTest)
#include "tst_lockoutline.moc"
