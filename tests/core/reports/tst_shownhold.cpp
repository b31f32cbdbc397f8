// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/faultyholds.h"
#include "assessment/problemtext.h"
#include "reports/diagnosis/groupreport.h"
#include "reports/facts/reportfacts.h"
#include "support/holdsteptables.h"

#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

constexpr const char* slowWorker = "10.0.0.1:1";
constexpr const char* nextWorker = "10.0.0.2:1";

/// The problem of the trace's first finding, while `heldKey` is held.
Problem problemOfTrace(TraceReport report, Rule rule, const QByteArray& heldKey)
{
    Problem problem = Problem::of(rule, TraceSeverity::Warning, TraceCertainty::Probable);
    problem.finding = report.findings.value(0);
    problem.keys = problem.finding->keys;
    LockRecord held;
    held.key = heldKey;
    problem.locks.emplace_back(std::move(held));

    report.isFinal = false;
    std::vector problems { problem };
    findFaultyHolds(problems, report);
    return problems.front();
}

QStringList stepsUnder(const Problem& problem, const TraceReport& report)
{
    return stepsWithoutTimes(
        stepTableOf(report, shownHoldOf(problem), factPlaceOf(problem).value_or(LockPlace()).second));
}

/// A hold from before the trace expires, and its holder returns.
void overrunEarlierHold(TracedCapture& capture, const QByteArray& key)
{
    capture.extend(slowWorker, key, storyToken(1));
    capture.wait(9000);
    capture.release(slowWorker, key, storyToken(1), false);
}

} // namespace

/// Which hold a problem shows, how long a diagnosis waits for it, and what the report says beside it.
class ShownHoldTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aWholeOverrunIsAwaited_data();
    void aWholeOverrunIsAwaited();
    void lateScriptsShareARow();
    void aFailedReleaseShowsItsHold_data();
    void aFailedReleaseShowsItsHold();
    void aWrongTokenExplainsTheExpiries();
    void aBriefHoldHasItsLength();
    void anUnmeasuredWaitIsUnknown();
};

void ShownHoldTest::aWholeOverrunIsAwaited_data()
{
    QTest::addColumn<QByteArray>("laterKey");
    QTest::newRow("same key") << "lock:job:1001"_ba;
    QTest::newRow("one key per job") << "lock:job:1002"_ba;
}

void ShownHoldTest::aWholeOverrunIsAwaited()
{
    QFETCH(const QByteArray, laterKey);
    TracedCapture capture;
    const auto problem = [&] { return problemOfTrace(capture.report(), Rule::WorkOutlastsTtl, "lock:job:1001"); };
    const auto firstStep = [&] { return stepsUnder(problem(), capture.report()).value(0); };
    overrunEarlierHold(capture, "lock:job:1001");
    QCOMPARE(firstStep(), u"already held");
    QVERIFY(!problem().values.awaitsHold); // nobody uses the lock any more

    capture.acquire(nextWorker, laterKey, storyToken(2), 2000);
    QCOMPARE(
        awaitedHoldText(problem()), u"The trace is waiting for a hold of lock:job:* to expire, to show its steps.");

    // An expiry alone does not show that the work went on.
    capture.wait(3000);
    capture.command(nextWorker, { "PING" });
    QVERIFY(problem().values.awaitsHold);
    QCOMPARE(firstStep(), u"already held");

    capture.release(nextWorker, laterKey, storyToken(2), false);
    QVERIFY(!problem().values.awaitsHold);
    const QString steps = stepsUnder(problem(), capture.report()).join(u';');
    QVERIFY2(steps.contains(u"acquired, TTL 2.0 s;expired;") && steps.endsWith(u"had ended)"), qPrintable(steps));
}

void ShownHoldTest::lateScriptsShareARow()
{
    MonitorCapture capture = namedWorkers();
    capture.setNx(slowWorker, storyKey, storyToken(1));
    capture.wait(9000);
    capture.release(slowWorker, storyKey, storyToken(1), false);
    capture.extend(slowWorker, storyKey, storyToken(1), false);

    const HoldStepTable table = stepTableOf(storyReportOf(capture), ShownHold::Expired);
    QCOMPARE(stepsWithoutTimes(table).mid(2), QStringList(u"a EVALSHA A had no effect 2 times (its hold had ended)"_s));
    QVERIFY(table.showsMistake);
}

void ShownHoldTest::aFailedReleaseShowsItsHold_data()
{
    QTest::addColumn<QByteArray>("passed");
    QTest::newRow("serialized") << QByteArray("s:32:\"" + storyToken(2) + "\";");
    QTest::newRow("lost") << "null"_ba;
}

void ShownHoldTest::aFailedReleaseShowsItsHold()
{
    QFETCH(const QByteArray, passed);
    TracedCapture capture;
    capture.extend(slowWorker, "lock:page:1001", storyToken(1));
    capture.wait(9000);
    capture.setNx(nextWorker, "lock:page:1001", storyToken(2), 300'000);
    capture.wait(100);
    capture.release(nextWorker, "lock:page:1001", passed, false);
    capture.wait(60'000);
    capture.command(nextWorker, { "PING" });

    const TraceReport report = capture.report();
    QCOMPARE(report.findings.value(0).kind, TraceFinding::Kind::FailedRelease);
    const QStringList steps = stepsUnder(problemOfTrace(report, Rule::Misuse, "lock:page:1002"), report);
    QVERIFY2(steps.size() == 2 && steps.at(0).contains(u"acquired") && steps.at(1).contains(u"had no effect"),
        qPrintable(steps.join(u';')));
}

void ShownHoldTest::aWrongTokenExplainsTheExpiries()
{
    Problem problem = Problem::of(Rule::RepeatedExpiry, TraceSeverity::Warning, TraceCertainty::Probable);
    QCOMPARE(problemPhraseOf(problem), u"holds repeatedly expire instead of being released");

    problem.values.holdFault = HoldFault::WrongToken;
    QCOMPARE(problemPhraseOf(problem), u"the lock expires after a release with a wrong token");
}

void ShownHoldTest::aBriefHoldHasItsLength()
{
    Problem problem = Problem::of(Rule::WaitersOnFreeLock, TraceSeverity::Info, TraceCertainty::Probable);
    problem.values.longestWaitMs = 4400;
    problem.values.longestHoldMs = 3;
    QCOMPARE(decidingEvidence(problem, {}), u"A client waited for at least 4 s, but no hold lasted longer than 3 ms.");
}

void ShownHoldTest::anUnmeasuredWaitIsUnknown()
{
    GroupSummary group;
    group.pattern = "lock:cart:*";
    group.waitTotalMs = 0;
    QVERIFY(groupTable({ group }, 1).value(1).trimmed().endsWith(u" 0"));

    group.waitBound = WaitBound::AtLeast;
    QVERIFY(groupTable({ group }, 1).value(1).trimmed().endsWith(u" ?"));
}

QTEST_GUILESS_MAIN(ShownHoldTest)
#include "tst_shownhold.moc"
