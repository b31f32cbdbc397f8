// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/assessmenttext.h"
#include "assessment/nextsteps.h"
#include "assessment/problemtext.h"
#include "families/declared/familyfile.h"
#include "problemlines/normalgroup.h"
#include "problemlines/releaseadvice.h"
#include "problems/recordedincident.h"
#include "support/assessedlocks.h"
#include "support/buildpaths.h"
#include "support/replay/replay.h"

#include <QRegularExpression>
#include <QTest>

using namespace lockscope;
using namespace lockscope::replay;
using namespace std::chrono_literals;

namespace {

/// A scenario whose clients have run up to the start of Lockscope.
struct AdviceStage {
    ModelWorkload workload;

    explicit AdviceStage(const Scenario& scenario, const QByteArray& moreDeclarations = {})
        : workload(scenario, scenario.originMs)
    {
        const FamilyFileContents declared = parseFamilyFile(scenario.declarations + '\n' + moreDeclarations, {});
        const auto registry = FamilyRegistry::builtIn().withDeclared({}, {}, declared.groups);
        if (!declared.faults.isEmpty() || !registry)
            qFatal("%s has an invalid declaration: %s", scenario.name.constData(), moreDeclarations.constData());
        FamilyRegistry::install(*registry);
        workload.runUntil(scenario.originMs, [](const QByteArray&) {});
    }
};

/// All texts, commands and declarations of the next steps.
QString adviceFor(const ProblemReport& report)
{
    QStringList parts;
    for (const Problem& problem : report.problems) {
        for (const QList<NextStep> steps = nextSteps(problem, {}, 10); const NextStep& step : steps)
            parts += { step.text, step.command, step.declaration };
    }
    return parts.join(u'\n');
}

bool advisesRelease(const QString& advice)
{
    static const QRegularExpression release(QStringLiteral("force-release|release (the|one of the) lock"));
    return advice.contains(release);
}

QByteArray declarationFor(const Problem& problem)
{
    return nextSteps(problem, {}, 10).constLast().declaration.toUtf8();
}

/// Whether the observation shows more than a holder that may be working as its role allows.
bool isEvidentFault(const Problem& problem)
{
    return problem.finding || problem.verdict.liveness == Liveness::Gone || problem.verdict.haveRenewalsStopped
        || problem.verdict.holdsData
        || (problem.isAboutCurrentHolds() && problem.waiting > 0 && !problem.verdict.mayStillRenew());
}

void checkSteps(const Problem& problem)
{
    static const QRegularExpression restart(QStringLiteral("\\b[Rr]estart (the|it|one|all)"));
    static const QRegularExpression condition(QStringLiteral("\\b[Ii]f\\b"));
    const bool isDeadlock = problem.kind == ProblemKind::Deadlock;
    for (const QList<NextStep> steps = nextSteps(problem, {}, 10); const NextStep& step : steps) {
        // An observed wait cycle is the check that decides.
        if (!isDeadlock || problem.certainty != TraceCertainty::Observed)
            QVERIFY2(!step.text.contains(restart) || step.text.contains(condition), qPrintable(step.text));
        if (problem.verdict.holdsData
            || (problem.isAboutCurrentHolds() && !isDeadlock && problem.verdict.mayStillRenew()))
            QVERIFY2(!advisesRelease(step.text + step.command), qPrintable(step.text));
    }
}

/// Makes the finder remember a warning about this key, as if a recorder had reported it.
void rememberWarning(AssessedLocks& locks, Rule rule, const QByteArray& key, bool isHeld = true)
{
    Problem problem = Problem::of(rule, TraceSeverity::Warning, TraceCertainty::Observed);
    problem.keys = { key };
    problem.verdict.liveness = Liveness::Silent;
    problem.remembered = std::make_shared<const RecordedIncident>();
    if (isHeld)
        problem.locks.emplace_back(locks.shown(key));
    locks.finder.remember({}, { problem });
}

QString rememberedAdvice(AssessedLocks& locks)
{
    locks.publish();
    ProblemReport report = locks.finder.diagnose(nullptr, locks.now());
    std::erase_if(report.problems, [](const Problem& problem) { return !problem.remembered; });
    return adviceFor(report);
}

} // namespace

class AdviceTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_scenarios = readScenarios(sourceDir("/tests/scenarios")); }
    void aKnownLockIsNoPermanentClaim();
    void noAdviceDoesHarm_data();
    void noAdviceDoesHarm();
    void dataIsNeverReleased_data();
    void dataIsNeverReleased();
    void aLaterCommandKeepsTheWarningAboutData();
    void anOverwriteIsFixedFirst();
    void aDeadHolderGetsNoRole();
    void anAlertSparesAHolderThatMayBeWorking();
    void aStalledHolderKeepsItsLock();
    void aFrequentRenewerStaysAliveBetweenCommands();
    void anUnreadLockIsInspectedFirst();
    void aRememberedHolderMayHaveResumed();
    void rememberedDataIsNeverReleased();
    void aRememberedDeadlockNeedsACheck();
    void aKeyThatMayBeACooldownIsCalledOne();
    void theSummaryStatesThePeriodOfItsRefusals();
    void aDeclarationEndsARememberedWarning();
    void aDeclaredThrottleMayExpireWhileClientsRetry();

private:
    [[nodiscard]] const Scenario& scenarioNamed(const QByteArray& name) const
    {
        const auto found = std::ranges::find(m_scenarios, name, &Scenario::name);
        if (found == m_scenarios.end())
            qFatal("there is no scenario %s", name.constData());
        return *found;
    }

    QList<Scenario> m_scenarios;
};

void AdviceTest::aKnownLockIsNoPermanentClaim()
{
    const auto hold = [](const char* key, const char* family, bool isGrowing, bool isMarked) {
        LockRecord lock;
        lock.key = key;
        lock.token = "c232ab00941411ecb3c89e6bdeced846";
        lock.family = FamilyRegistry::instance().byName(family);
        HoldEvidence evidence;
        evidence.isGroupGrowing = isGrowing;
        lock.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(evidence));
        lock.extras.set(&LockExtras::isMarked, isMarked);
        return lock;
    };
    const auto advice = [](const std::vector<SharedLock>& locks) {
        ProblemReport report;
        Problem& problem
            = report.problems.emplace_back(Problem::of(Rule::NoTtl, TraceSeverity::Warning, TraceCertainty::Probable));
        problem.keys = { locks.front()->key };
        problem.locks = locks;
        return adviceFor(report);
    };

    QVERIFY(advice({ hold("name:7", "redis-py", false, false) }).contains(u"force-release name:7"));
    QVERIFY(advice({ hold("name:7", "plain", true, true) }).contains(u"force-release name:7"));
    QVERIFY(!advisesRelease(advice({ hold("name:7", "redis-py", true, false) })));
    QVERIFY(!advisesRelease(advice({ hold("name:7", "plain", false, false) })));

    // A mark says nothing about the other keys of the group.
    const QString mixed = advice({ hold("name:7", "plain", true, false), hold("name:8", "plain", true, true) });
    QVERIFY2(mixed.contains(u"force-release name:8 --") && mixed.contains(u"permanent claims"), qPrintable(mixed));

    // Only a cached script can have named the library of this token.
    LockRecord guessed = hold("name:7", "redis-py", false, false);
    guessed.token = "f47ac10b58cc4372a5670e02b2c3d479";
    QVERIFY(!advisesRelease(advice({ guessed })));
    guessed.confidence = leastLockConfidence / 2;
    QVERIFY(releaseAdvice({ { &guessed, {} } }).contains(u"check that this key is a lock"));

    // The diagnosis has said to break the cycle, and its evidence is a few seconds old.
    guessed.confidence = leastLockConfidence;
    Assessment aged;
    aged.problem = ProblemKind::Deadlock;
    aged.severity = TraceSeverity::Warning;
    aged.liveness = Liveness::Alive;
    aged.isPresumed = true;
    QVERIFY(releaseAdvice({ { &guessed, aged } }).contains(u"break the cycle"));
}

void AdviceTest::noAdviceDoesHarm_data()
{
    QTest::addColumn<QByteArray>("name");
    for (const Scenario& scenario : std::as_const(m_scenarios)) {
        if (!scenario.expected.contains(u"traced nothing"))
            QTest::newRow(scenario.name.constData()) << scenario.name;
    }
}

/// A declaration has to end the warning about a lock that does behave as declared. It must end no other warning.
void AdviceTest::noAdviceDoesHarm()
{
    QFETCH(const QByteArray, name);
    AdviceStage stage(scenarioNamed(name));
    const ProblemReport report = Replay(stage.workload, true).diagnose();
    QByteArray declarations;
    QSet<QByteArray> declaredGroups;
    for (const Problem& problem : report.problems) {
        checkSteps(problem);
        if (declarationFor(problem).isEmpty())
            continue;
        QVERIFY2(!isEvidentFault(problem), declarationFor(problem).constData());
        declarations += declarationFor(problem) + '\n';
        for (const QByteArray& key : problem.keys)
            declaredGroups += groupPatternOf(key);
    }
    if (declarations.isEmpty())
        return;
    QList<std::pair<QByteArray, bool>> keys; // and whether each is meant to be declared
    for (const Problem& problem : report.problems) {
        for (const QByteArray& key : problem.keys) {
            if (!declarationFor(problem).isEmpty() || !declaredGroups.contains(groupPatternOf(key)))
                keys.append(
                    { key, !declarationFor(problem).isEmpty() || knownRoleOf(key, {}).source == RoleSource::Declared });
        }
    }
    QList<std::pair<Problem, bool>> warnings; // and whether each has to remain
    for (const Problem& problem : report.problems) {
        if (problem.severity != TraceSeverity::Info)
            warnings.append({ problem, declarationFor(problem).isEmpty() });
    }
    AdviceStage declared(scenarioNamed(name), declarations);
    for (const auto& [key, isMeant] : std::as_const(keys))
        QVERIFY2((knownRoleOf(key, {}).source == RoleSource::Declared) == isMeant, key.constData());
    const ProblemReport later = Replay(declared.workload, true).diagnose(report.duration);
    for (const std::pair<Problem, bool>& warning : std::as_const(warnings)) {
        const auto isSame = [&warning](const Problem& other) {
            return other.rule == warning.first.rule && other.keys == warning.first.keys
                && other.severity != TraceSeverity::Info;
        };
        QCOMPARE(std::ranges::any_of(later.problems, isSame), warning.second);
    }
}

void AdviceTest::dataIsNeverReleased_data()
{
    QTest::addColumn<QByteArray>("name");
    for (const char* name : { "counter-under-the-lock-name", "counter-named-like-a-lock",
             "document-under-the-lock-name", "hash-under-the-lock-name" })
        QTest::newRow(name) << QByteArray(name);
}

void AdviceTest::dataIsNeverReleased()
{
    QFETCH(const QByteArray, name);
    AdviceStage stage(scenarioNamed(name));
    Replay replay(stage.workload, true);
    const ProblemReport report = replay.diagnose();
    QCOMPARE(report.problems.size(), 1U);
    const Problem& problem = report.problems.front();
    QVERIFY2(problemSummary(problem).contains(u"collides"), qPrintable(problemSummary(problem)));
    QVERIFY(adviceFor(report).startsWith(u"Give the lock a key of its own"));
    QVERIFY(!advisesRelease(adviceFor(report)) && !adviceFor(report).contains(u"[group") && !normalRoleOf(problem));
    for (const SharedLock& lock : problem.locks)
        QVERIFY(releaseAdvice({ { &*lock, problem.verdict } }).contains(u"keep this data"));
    replay.watchFor(3min);
    for (const Notice& alert : replay.alerts())
        QVERIFY2(alert.mend.isEmpty(), qPrintable(alert.mend));
}

void AdviceTest::aLaterCommandKeepsTheWarningAboutData()
{
    AdviceStage stage(scenarioNamed("counter-named-like-a-lock"));
    Replay first(stage.workload, true);
    QVERIFY(first.diagnose().hasWarnings());
    QByteArray stored = first.evidenceFile();
    // The application rewrites its counter every two minutes, and no later command has a trace.
    for (int round = 0; round < 3; ++round) {
        stage.workload.runUntil(stage.workload.server().nowMs() + 70'000, [](const QByteArray&) {});
        Replay later(stage.workload, false, stored);
        const ProblemReport report = later.diagnose();
        QVERIFY2(!advisesRelease(adviceFor(report)), qPrintable(adviceFor(report)));
        int warned = 0;
        later.table().each([&warned](const SharedLock& lock) { warned += assess(*lock).holdsData ? 1 : 0; });
        QCOMPARE(warned, 1);
        stored = later.evidenceFile();
    }
}

void AdviceTest::anOverwriteIsFixedFirst()
{
    AdviceStage stage(scenarioNamed("data-replaces-the-token"));
    const QString advice = adviceFor(Replay(stage.workload, true).diagnose());
    QVERIFY2(advice.startsWith(u"If that write stores data, give the lock its own key."), qPrintable(advice));
    QVERIFY(!advisesRelease(advice));
}

void AdviceTest::aDeadHolderGetsNoRole()
{
    for (const char* name : { "dead-leader-with-a-standby", "rivals-try-once" }) {
        AdviceStage stage(scenarioNamed(name));
        const ProblemReport report = Replay(stage.workload, true).diagnose();
        QVERIFY(report.hasWarnings());
        QVERIFY2(!adviceFor(report).contains(u"[group"), qPrintable(adviceFor(report)));
    }
}

void AdviceTest::anAlertSparesAHolderThatMayBeWorking()
{
    for (const char* name : { "watchdog-stops", "hung-holder-with-pollers" }) {
        AdviceStage stage(scenarioNamed(name));
        Replay replay(stage.workload, false);
        replay.watchFor(200s);
        QVERIFY2(!replay.alerts().isEmpty(), name);
        for (const Notice& alert : replay.alerts())
            QVERIFY2(alert.mend.isEmpty(), qPrintable(alert.mend));
    }
}

void AdviceTest::aStalledHolderKeepsItsLock()
{
    AssessedLocks locks;
    locks.put("lock:export", "5f0c1d2e77aa4b0c9d3e8f7a6b5c4d3e", 8000).lease = 30s;
    TracedLock traced = locks.renewedBy(locks.traced("lock:export", 40'000, 1), "worker", 22'000);
    traced.holders.first().renewalIntervalMs = 10'000;
    traced.renewals = 2;
    locks.ledger.add(locks.report({ traced }));
    const QString advice = adviceInsteadOfRelease(locks.shown("lock:export"), locks.verdict("lock:export"));
    QVERIFY2(advice.startsWith(u"No release is needed"), qPrintable(advice));
}

void AdviceTest::aFrequentRenewerStaysAliveBetweenCommands()
{
    AssessedLocks locks;
    locks.put("lock:export", "5f0c1d2e77aa4b0c9d3e8f7a6b5c4d3e", 300'000);
    TracedLock traced = locks.renewedBy(locks.traced("lock:export", 40'000, 1), "worker", 0);
    traced.holders.first().renewalIntervalMs = 50;
    traced.renewals = 800;
    locks.ledger.add(locks.report({ traced }));
    // The deadline has moved too little to prove a renewal, and the reading is 300 ms old.
    locks.edit("lock:export").deadline += 900ms;
    locks.clock.advance(1200ms);
    QCOMPARE(locks.verdict("lock:export").liveness, Liveness::Alive);
}

void AdviceTest::anUnreadLockIsInspectedFirst()
{
    AssessedLocks locks;
    locks.put("lock:sync", "5f0c1d2e77aa4b0c9d3e8f7a6b5c4d3e", -1);
    const TraceReport trace = locks.report({ locks.traced("lock:sync", 20'000, 1) });
    const QString advice = adviceFor(locks.finder.diagnose(&trace, locks.now()));
    QVERIFY2(advice.startsWith(u"The trace has not shown") && !advisesRelease(advice), qPrintable(advice));
}

void AdviceTest::aRememberedHolderMayHaveResumed()
{
    AssessedLocks locks;
    locks.put("lock:report", "5f0c1d2e77aa4b0c9d3e8f7a6b5c4d3e", 3'600'000);
    rememberWarning(locks, Rule::RenewalsStopped, "lock:report");
    QVERIFY(rememberedAdvice(locks).contains(u"force-release"));
    locks.ledger.add(locks.report({ locks.renewedBy(locks.traced("lock:report", 3000, 0), "worker", 100) }));
    QCOMPARE(rememberedAdvice(locks), QString());

    // The renewal has ended the problem.
    const ProblemReport report = locks.finder.diagnose(nullptr, locks.now());
    QCOMPARE(report.problems.size(), 1U);
    QVERIFY(report.problems.front().state() == ProblemState::Ended);
    QVERIFY(report.problems.front().resolution == Resolution::Renewed);
}

void AdviceTest::rememberedDataIsNeverReleased()
{
    AssessedLocks locks;
    locks.put("lock:settings", "[1,2,3]", 3'600'000);
    rememberWarning(locks, Rule::NoHandover, "lock:settings");
    QString advice = rememberedAdvice(locks);
    QVERIFY2(
        advice.startsWith(u"The value looks like application data") && !advisesRelease(advice), qPrintable(advice));

    TracedLock traced = locks.traced("lock:settings", 3000, 0);
    traced.holdsData = traced.hasDataValue = true;
    locks.ledger.add(locks.report({ traced }));
    advice = rememberedAdvice(locks);
    QVERIFY2(advice.startsWith(u"Give the lock a key of its own") && !advisesRelease(advice), qPrintable(advice));

    rememberWarning(locks, Rule::RefusingKey, "quota:acme", false);
    QVERIFY(rememberedAdvice(locks).startsWith(u"This key may also be application data"));
}

void AdviceTest::aRememberedDeadlockNeedsACheck()
{
    AssessedLocks locks;
    locks.put("lock:account:1", "5f0c1d2e77aa4b0c9d3e8f7a6b5c4d3e", 3'600'000);
    rememberWarning(locks, Rule::WaitCycle, "lock:account:1");
    QVERIFY(rememberedAdvice(locks).startsWith(u"If thread dumps confirm the deadlock"));
}

void AdviceTest::aKeyThatMayBeACooldownIsCalledOne()
{
    const std::pair<const char*, bool> cases[] = { { "rivals-try-once", true }, { "dead-leader-with-a-standby", false },
        { "older-token-format", false }, { "hung-holder-with-pollers", false } };
    for (const auto& [name, mayBeCooldown] : cases) {
        AdviceStage stage(scenarioNamed(name));
        const QString advice = adviceFor(Replay(stage.workload, true).diagnose());
        QVERIFY2(advice.contains(u"cooldown") == mayBeCooldown, qPrintable(QLatin1StringView(name) + advice));
    }
}

void AdviceTest::theSummaryStatesThePeriodOfItsRefusals()
{
    AdviceStage stage(scenarioNamed("rivals-try-once"));
    const ProblemReport report = Replay(stage.workload, true).diagnose();
    QCOMPARE(report.problems.size(), size_t(1));

    const QString summary = problemPhrase(report.problems.front().verdict);
    QVERIFY2(summary.contains(u"attempts refused during the hold"), qPrintable(summary));
}

void AdviceTest::aDeclarationEndsARememberedWarning()
{
    const AdviceStage declared(
        scenarioNamed("rivals-try-once"), "[group cooldowns]\nkey = lock:reminder:*\nrole = throttle");
    const std::tuple<Rule, const char*, bool> cases[] = { { Rule::RepeatedExpiry, "lock:reminder:1", false },
        { Rule::RepeatedExpiry, "lock:other:1", true }, { Rule::DroppedByServer, "lock:reminder:1", true } };
    for (const auto& [rule, key, isKept] : cases) {
        AssessedLocks locks;
        rememberWarning(locks, rule, key, false);
        locks.publish();
        QCOMPARE(locks.finder.diagnose(nullptr, locks.now()).hasWarnings(), isKept);
    }
}

void AdviceTest::aDeclaredThrottleMayExpireWhileClientsRetry()
{
    for (const bool isDeclared : { true, false }) {
        AdviceStage stage(
            scenarioNamed("holders-never-release"), isDeclared ? "[group g]\nkey = lock:render\nrole = throttle" : "");
        QCOMPARE(Replay(stage.workload, true).diagnose().hasWarnings(), !isDeclared);
    }
}

QTEST_GUILESS_MAIN(AdviceTest)
#include "tst_advice.moc"
