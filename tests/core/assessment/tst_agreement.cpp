// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/card/lockcard.h"
#include "assessment/results/groupresults.h"
#include "assessment/rules/multilocks.h"
#include "assessment/thresholds.h"
#include "assessment/traceproblems.h"
#include "base/text/bytetext.h"
#include "families/declared/familyfile.h"
#include "reports/tracetext.h"
#include "support/buildpaths.h"
#include "support/replay/replay.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

// No part of a diagnosis contradicts another, and the commands beside it agree with it. Each property returns its
// violations in words.

using namespace lockscope;
using namespace lockscope::replay;
using namespace std::chrono_literals;

namespace {

/// Incidents in which such contradictions were seen.
constexpr char trialScenarios[] = R"(
scenario first-waiters-of-an-old-lock
worker key=lock:export start=-5m dies=-4m
worker key=lock:export start=3500ms retry=100ms

scenario first-waiters-of-an-outlier
declare [group reports]
declare key = lock:report
declare usual-hold = 2s
worker key=lock:report ttl=1h start=-5m dies=-4m
worker key=lock:report ttl=1h start=16500ms retry=100ms

scenario holder-that-may-only-be-slow
worker key=lock:billing ttl=30s renew=2s start=2s
worker key=lock:billing ttl=30s start=3s retry=500ms

scenario list-under-a-hash-lock
send at=-1m RPUSH lock:rates eur usd
worker library=redisson key=lock:rates ttl=30s retry=100ms count=2

scenario queue-of-dead-waiters
send at=-3m RPUSH redisson_lock_queue:{wages} 5b1c9a7e-3f2d-48c6-a0e4-b8d2f6a1c3e5:41
send at=-3m RPUSH redisson_lock_queue:{wages} 5b1c9a7e-3f2d-48c6-a0e4-b8d2f6a1c3e5:42
)";

QList<Scenario> allScenarios()
{
    const QTemporaryDir folder;
    QFile file(folder.filePath(QStringLiteral("trial.scenarios")));
    if (!file.open(QIODevice::WriteOnly))
        qFatal("cannot write the scenarios");
    file.write(trialScenarios);
    file.close();
    return readScenarios(folder.path()) + readScenarios(sourceDir("/tests/scenarios"));
}

bool isCurrentWarning(const Problem& problem) { return problem.severity != TraceSeverity::Info && problem.isCurrent(); }

QString described(const Problem& problem)
{
    return QStringLiteral("%1 of %2").arg(ruleName(problem.rule), displayText(problem.keys.value(0)));
}

/// Follows the verdict on each hold during a first diagnosis.
class VerdictHistory {
public:
    void take(const ObservationPeriod& period)
    {
        const ProblemReport report = period.problems();
        QSet<Hold> warned;
        for (const Problem& problem : report.problems) {
            if (problem.verdict.isPresumed)
                m_violations += described(problem) + QStringLiteral(" is presumed in a first run");
            if (!isCurrentWarning(problem) || !problem.isAboutCurrentHolds())
                continue;
            for (const SharedLock& lock : problem.locks)
                warned.insert({ lock->key, lock->token });
        }

        // A client that returns after a longer pause is new evidence.
        for (const Hold& hold : std::as_const(warned)) {
            const Milliseconds gap = report.duration - m_warnedAt.value(hold, report.duration);
            if (gap > 1s && gap <= threshold::blockingHold)
                m_violations += QStringLiteral("the warning for %1 was withdrawn, and returned at %2 ms")
                                    .arg(displayText(hold.first), QString::number(report.duration.count()));
            m_warnedAt.insert(hold, report.duration);
        }
    }
    [[nodiscard]] QStringList violations() const { return m_violations.mid(0, 1); }

private:
    using Hold = std::pair<QByteArray, QByteArray>; // key and token

    QHash<Hold, Milliseconds> m_warnedAt; // the latest time
    QStringList m_violations;
};

QStringList holdersOfUnheldKeys(const ProblemReport& report, const Replay& replay)
{
    QStringList violations;
    QHash<QByteArray, qint64> heldByGroup;
    QSet<QByteArray> groupsWithUnheldKeys;
    replay.table().each([&](const SharedLock& lock) {
        const HoldFacts facts = holdFactsOf(*lock, report.takenAt);
        if (!facts.holdsData && !facts.isQueue) {
            ++heldByGroup[groupPatternOf(lock->key)];
            return;
        }
        groupsWithUnheldKeys.insert(groupPatternOf(lock->key));
        if (!evidenceIn(*lock).holders.isEmpty())
            violations += displayText(lock->key) + QStringLiteral(" has a holder in the table");
    });
    for (const GroupSummary& group : report.groups) {
        if (groupsWithUnheldKeys.contains(group.glob) && group.held > heldByGroup.value(group.glob))
            violations += displayText(group.glob) + QStringLiteral(" counts keys without a holder as held");
    }

    for (const QList<TracedLock> locks = replay.trace() ? replay.trace()->locks : QList<TracedLock>();
         const TracedLock& lock : locks) {
        if (lock.holdsData && !lock.holders.isEmpty())
            violations += displayText(lock.key) + QStringLiteral(" has a holder in the trace");
        if (lock.wrongTypeCalls > 0 && lock.failedAttempts + lock.waiterTotal() > 0)
            violations += QStringLiteral("%1 has errors, but %2 refusals and %3 waiters")
                              .arg(displayText(lock.key), QString::number(lock.failedAttempts),
                                  QString::number(lock.waiterTotal()));
    }
    return violations;
}

QStringList groupsBelowTheirFindings(const ProblemReport& report)
{
    QStringList violations;
    for (const Problem& problem : report.problems) {
        const Assessment& verdict = problem.verdict;
        if (!problem.isAboutCurrentHolds() || problem.locks.empty())
            continue;
        const auto group
            = std::ranges::find(report.groups, groupPatternOf(problem.locks.front()->key), &GroupSummary::glob);
        if (group == report.groups.end())
            continue;

        const bool hasHolder = !verdict.holdsData && !verdict.isQueue;
        if (hasHolder && group->oldestHoldMs < verdict.heldFor.count())
            violations += described(problem) + QStringLiteral(" is older than the longest hold of its group");
        if (verdict.isContended && !verdict.isOnlyRefused() && group->waitTotalMs == 0)
            violations += described(problem) + QStringLiteral(" has waiters, but its group has not waited");
        if (group->refusals >= 0 && group->refusals < verdict.refusals)
            violations += described(problem) + QStringLiteral(" has more refusals than its group");
    }
    return violations;
}

/// These rules read the server's counters or what a watch has measured, which no capture contains.
bool needsMoreThanACapture(const Problem& problem)
{
    const bool countsErrors = problem.rule == Rule::CommandErrors && problem.values.errorCode != "WRONGTYPE";
    return countsErrors || problem.rule == Rule::WritesRefused || problem.rule == Rule::DroppedByServer
        || problem.rule == Rule::RepeatedExpiry || problem.rule == Rule::LeaderExpired
        || problem.rule == Rule::LongerThanPeers;
}

QStringList contradictionsOfTrace(const ProblemReport& diagnosis, const Replay& replay, const Clock& clock)
{
    const TraceReport& trace = *replay.trace();
    const ProblemReport further
        = problemsBeyondFindings(trace, replay.table().snapshot(clock).locks, EvidenceMoment::of(clock));
    const auto groupsOf = [](const QList<QByteArray>& keys) {
        QSet<QByteArray> groups;
        for (const QByteArray& key : keys)
            groups.insert(groupPatternOf(key));
        return groups;
    };

    QSet<QByteArray> traced;
    for (const TraceFinding& finding : trace.findings)
        traced += groupsOf(finding.severity == TraceSeverity::Info ? QList<QByteArray>() : finding.keys);
    for (const Problem& problem : further.problems)
        traced += groupsOf(problem.keys);

    QStringList violations;
    QSet<QByteArray> diagnosed;
    for (const Problem& problem : diagnosis.problems) {
        if (problem.severity == TraceSeverity::Info)
            continue;
        diagnosed += groupsOf(problem.keys);
        if (problem.isCurrent() && !needsMoreThanACapture(problem) && !traced.intersects(groupsOf(problem.keys)))
            violations += QStringLiteral("the trace omits ") + described(problem);

        const auto callsItBlocking = [&problem](const TraceFinding& finding) {
            return finding.kind >= TraceFinding::Kind::SilentHolder && finding.severity != TraceSeverity::Info
                && finding.names(problem.database, problem.keys.value(0));
        };
        if (problem.kind == ProblemKind::Failing && std::ranges::any_of(trace.findings, callsItBlocking))
            violations += QStringLiteral("the trace blames a holder for ") + described(problem);
    }
    for (const QSet<QByteArray> unfounded = traced - diagnosed; const QByteArray& group : unfounded)
        violations += QStringLiteral("only the trace warns of ") + displayText(group);
    return violations;
}

/// `next` is the process that starts right after the diagnosis.
QStringList locksMissingFromStuckList(const ProblemReport& diagnosis, Replay& next)
{
    QSet<QByteArray> stuck;
    for (const std::vector<SharedLock> listed = next.list(); const SharedLock& lock : listed) {
        if (isProbablyStuck(*lock))
            stuck.insert(lock->key);
    }

    QStringList violations;
    for (const Problem& problem : diagnosis.problems) {
        // Application data is no lock, and a release would destroy it.
        if (!isCurrentWarning(problem) || !problem.isAboutCurrentHolds() || problem.verdict.holdsData)
            continue;
        // The list names the part of a multi-lock that clients wait for.
        const QList<QByteArray> keys = problem.keys.mid(0, rules::mayBeOneMultiLock(problem) ? 1 : -1);
        if (!std::ranges::all_of(keys, [&stuck](const QByteArray& key) { return stuck.contains(key); }))
            violations += QStringLiteral("list --stuck omits ") + described(problem);
    }
    return violations;
}

} // namespace

class AgreementTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_scenarios = allScenarios(); }
    void aTraceHasTheVerdictOfTheCard();
    void nothingContradictsADiagnosis_data();
    void nothingContradictsADiagnosis();

private:
    QList<Scenario> m_scenarios;
};

void AgreementTest::aTraceHasTheVerdictOfTheCard()
{
    const auto scenario = std::ranges::find(m_scenarios, QByteArray("holder-that-may-only-be-slow"), &Scenario::name);
    ModelWorkload workload(*scenario, scenario->originMs);
    workload.runUntil(scenario->originMs, [](const QByteArray&) {});

    QSet<QString> ofCard;
    QSet<QString> ofTrace;
    Replay replay(workload, true);
    replay.followDiagnosis([&](const ObservationPeriod& period) {
        const ProblemReport report = period.problems();
        if (report.problems.empty() || !period.trace())
            return;

        for (const TraceFinding& finding : period.trace()->findings) {
            if (finding.kind != TraceFinding::Kind::Blocking)
                continue;
            ofCard += problemCard(report.problems.front(), { .now = report.takenAt }).verdict;
            ofTrace += traceFindingHeading(finding).section(QStringLiteral(" ("), 0, 0);
        }
    });
    std::ignore = replay.diagnose(40s);

    QVERIFY(ofCard.contains(QStringLiteral("Possibly blocking")));
    QCOMPARE(ofTrace, ofCard);
}

void AgreementTest::nothingContradictsADiagnosis_data()
{
    QTest::addColumn<qsizetype>("index");
    QTest::addColumn<bool>("isTraced");
    for (qsizetype i = 0; i < m_scenarios.size(); ++i) {
        QTest::addRow("%s-traced", m_scenarios.at(i).name.constData()) << i << true;
        QTest::addRow("%s-passive", m_scenarios.at(i).name.constData()) << i << false;
    }
}

void AgreementTest::nothingContradictsADiagnosis()
{
    QFETCH(const qsizetype, index);
    QFETCH(const bool, isTraced);
    const Scenario& scenario = m_scenarios.at(index);
    const FamilyFileContents declared = parseFamilyFile(scenario.declarations, {});
    QVERIFY(declared.faults.isEmpty());
    FamilyRegistry::install(FamilyRegistry::builtIn().withDeclared({}, {}, declared.groups).value());
    ModelWorkload workload(scenario, scenario.originMs);
    workload.runUntil(scenario.originMs, [](const QByteArray&) {});

    Replay replay(workload, isTraced);
    VerdictHistory history;
    replay.followDiagnosis([&history](const ObservationPeriod& period) { history.take(period); });
    const ProblemReport diagnosis = replay.diagnose();

    QStringList violations
        = history.violations() + holdersOfUnheldKeys(diagnosis, replay) + groupsBelowTheirFindings(diagnosis);
    if (isTraced)
        violations += contradictionsOfTrace(diagnosis, replay, workload.server());
    Replay next(workload, false, replay.evidenceFile());
    violations += locksMissingFromStuckList(diagnosis, next);
    QVERIFY2(violations.isEmpty(), qPrintable(violations.mid(0, 4).join(QStringLiteral("; "))));
}

QTEST_GUILESS_MAIN(AgreementTest)
#include "tst_agreement.moc"
