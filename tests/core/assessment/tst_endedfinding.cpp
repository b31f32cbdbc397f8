// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/endedfinding.h"

#include <QTest>

using namespace lockscope;

namespace {

/// The end of a deadlock of lock:a and lock:b, or 0 if it has none.
qint64 deadlockEndMs(const std::vector<Problem>& problems, qint64 brokenAtMs)
{
    TraceFinding finding;
    finding.kind = TraceFinding::Kind::Deadlock;
    finding.severity = TraceSeverity::Critical;
    finding.keys = { "lock:a", "lock:b" };
    ProblemReport diagnosis;
    diagnosis.problems = problems;

    const std::optional<Problem> ended = endedProblemOf(finding, diagnosis, brokenAtMs);
    return ended ? ended->endedAtMs : 0;
}

Problem problemOfSecondLock(Rule rule, qint64 endedAtMs)
{
    Problem problem = Problem::of(rule, TraceSeverity::Critical, TraceCertainty::Observed);
    problem.keys = { "lock:b" };
    problem.endedAtMs = endedAtMs;
    return problem;
}

} // namespace

class EndedFindingTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theWatchDatesADeadlockThatTheDiagnosisMissed();
    void theDiagnosisDecidesAboutADeadlockThatItKnows();
};

void EndedFindingTest::theWatchDatesADeadlockThatTheDiagnosisMissed()
{
    QCOMPARE(deadlockEndMs({}, 0), 0);
    QCOMPARE(deadlockEndMs({}, 5000), 5000);
    QCOMPARE(deadlockEndMs({ problemOfSecondLock(Rule::NoHandover, 7000) }, 5000), 5000);
}

void EndedFindingTest::theDiagnosisDecidesAboutADeadlockThatItKnows()
{
    QCOMPARE(deadlockEndMs({ problemOfSecondLock(Rule::WaitCycle, 0) }, 5000), 0);
    QCOMPARE(deadlockEndMs({ problemOfSecondLock(Rule::WaitCycle, 6000) }, 5000), 6000);
    QCOMPARE(deadlockEndMs({ problemOfSecondLock(Rule::WaitCycle, 6000) }, 0), 6000);
}

QTEST_GUILESS_MAIN(EndedFindingTest)
#include "tst_endedfinding.moc"
