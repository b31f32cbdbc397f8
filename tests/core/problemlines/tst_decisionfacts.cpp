// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/card/lockcard.h"
#include "locks/evidence/contention.h"
#include "problemlines/decisionfacts.h"
#include "problems/problemtally.h"

#include <QTest>

using namespace lockscope;
using namespace std::chrono_literals;

class DecisionFactsTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aHoldIsComparedWithItsGroup();
    void briefHoldsContradictALeader();
    void aTracedNextHolderHasItsName();
    void aNextHolderIsNamedByItsTracedProcess();
    void waitersOfAnOldTraceAreNotBlocked();

private:
    static ProblemReport reportOfClaims(qint64 releases)
    {
        ProblemReport report;
        report.takenAt = steadyNow();
        report.groups
            = { { .pattern = {}, .glob = groupPatternOf("claim:lock:50033"), .releases = releases, .holdP50Ms = 304 } };
        return report;
    }
};

void DecisionFactsTest::aHoldIsComparedWithItsGroup()
{
    const ProblemReport report = reportOfClaims(900);
    LockRecord lock;
    lock.key = "claim:lock:64262";
    lock.firstSeen = report.takenAt - 2min;
    lock.verifiedAt = report.takenAt;
    const auto heldFor
        = [&] { return lockCard(lock, { .now = report.takenAt, .report = &report }).fact(CardFact::HeldFor); };
    QCOMPARE(heldFor().line(), QStringLiteral("≥ 2 m 00 s · usually 304 ms"));
    lock.key = "lock:other";
    QCOMPARE(heldFor().note, QString());
}

void DecisionFactsTest::briefHoldsContradictALeader()
{
    for (const LockRole role : { LockRole::Leader, LockRole::Throttle, LockRole::Schedule, LockRole::None })
        QVERIFY(roleContradiction("claim:lock:64262", role, reportOfClaims(900)).contains(u"304 ms"));
    QCOMPARE(roleContradiction("claim:lock:64262", LockRole::QueuedJob, reportOfClaims(900)), QString());
    QCOMPARE(roleContradiction("claim:lock:64262", LockRole::Leader, reportOfClaims(1)), QString());
    QCOMPARE(roleContradiction("cron:leader", LockRole::Leader, reportOfClaims(900)), QString());
}

void DecisionFactsTest::aTracedNextHolderHasItsName()
{
    const QByteArray token = "7f9c2ba4:57";
    TraceReport trace;
    TracedHolder& holder = trace.locks.emplace_back().holders.emplace_back();
    holder.client.name = "transfer-b";
    QCOMPARE(tracedHolderName(token, trace), QString());
    holder.tokenId = traceTokenId(token);
    QVERIFY(tracedHolderName(token, trace).startsWith(u"transfer-b"));
    trace.locks.clear(); // the hold has ended
    trace.story
        = { { .step = StoryStep::Acquired, .client = QStringLiteral("transfer-b"), .tokenId = traceTokenId(token) } };
    QCOMPARE(tracedHolderName(token, trace), QStringLiteral("transfer-b"));
}

void DecisionFactsTest::aNextHolderIsNamedByItsTracedProcess()
{
    const QByteArray token = "3f2a9c1b-98bd-42c5-a1dd-c26472a12960:42";
    Contention contention;
    TracedClient& process = contention.processes.emplace_back();
    process.process = QStringLiteral("3f2a9c1b");
    TraceReport trace;
    trace.contention = std::make_shared<const Contention>(contention);
    QCOMPARE(tracedHolderName(token, trace), QString()); // behind a proxy

    process.address = "10.0.0.7:40112";
    process.name = "transfer-b";
    trace.contention = std::make_shared<const Contention>(contention);
    QVERIFY(tracedHolderName(token, trace).startsWith(u"transfer-b"));
    QCOMPARE(tracedHolderName("0" + token.mid(1), trace), QString());
}

void DecisionFactsTest::waitersOfAnOldTraceAreNotBlocked()
{
    ProblemReport report;
    Problem& problem = report.problems.emplace_back(
        Problem::of(Rule::NoHandover, TraceSeverity::Critical, TraceCertainty::Observed));
    problem.kind = ProblemKind::Deadlock;
    problem.waiters = 6;
    const auto blocked
        = [&report] { return blockedCountText(ProblemCounter().count(report, Health::Live, false, {})); };
    QCOMPARE(blocked(), u"6");
    problem.verdict.evidenceAge = 10min;
    QVERIFY2(!blocked().contains(u'6') && blocked() != u"0", qPrintable(blocked()));
}

QTEST_GUILESS_MAIN(DecisionFactsTest)
#include "tst_decisionfacts.moc"
