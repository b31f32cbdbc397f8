// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/holdidentity.h"
#include "assessment/nextsteps.h"
#include "assessment/results/groupresults.h"
#include "assessment/rules/multilocks.h"
#include "assessment/unconfirmedblocking.h"
#include "base/text/bytetext.h"
#include "families/declared/familyfile.h"
#include "locks/names/keypattern.h"
#include "problems/incidentfile.h"
#include "problems/incidentstate.h"
#include "support/buildpaths.h"
#include "support/replay/replay.h"
#include "support/testseed.h"

#include <QRegularExpression>
#include <QTest>

using namespace lockscope;
using namespace lockscope::replay;
using namespace std::chrono_literals;

namespace {

/// Long enough for every shipped alert rule with a delay of two minutes.
constexpr Milliseconds alertHorizon = 200s;

/// A scenario whose clients have run up to the start of Lockscope.
struct Stage {
    ModelWorkload workload;

    explicit Stage(const Scenario& scenario, qint64 delayMs = 0)
        : workload(scenario, scenario.originMs)
    {
        const FamilyFileContents declared = parseFamilyFile(scenario.declarations, {});
        const auto registry = FamilyRegistry::builtIn().withDeclared({}, {}, declared.groups);
        if (!declared.faults.isEmpty() || !registry)
            qFatal("%s has an invalid declaration", scenario.name.constData());
        FamilyRegistry::install(*registry);
        workload.runUntil(scenario.originMs + delayMs, [](const QByteArray&) {});
    }
};

/// Whether the scenario continues unchanged for minutes. A capture ends too early.
bool isSteady(const Scenario& scenario) { return scenario.capture.isEmpty() && !scenario.flags.contains("changes"); }

QString keysText(QList<QByteArray> keys)
{
    std::ranges::sort(keys);
    if (keys.size() > 1 && keyPatternOf(keys.first()) == keyPatternOf(keys.last()))
        return displayText(keyPatternOf(keys.first()));
    return keys.isEmpty() ? QStringLiteral("server") : displayText(keys.join(','));
}

QStringList problemLines(const ProblemReport& report)
{
    QStringList lines;
    for (const Problem& problem : report.problems) {
        QStringList words { traceSeverityName(problem.severity), problemKindName(problem.kind), ruleName(problem.rule),
            keysText(problem.keys) };
        if (problem.isAboutCurrentHolds() && problem.waiters > 0)
            words += QStringLiteral("waiters=%1").arg(problem.waiters);
        if (problem.isAboutCurrentHolds())
            words += livenessName(problem.verdict.liveness);
        if (problem.hasEnded())
            words += QStringLiteral("ended");
        const auto isRelease = [](const NextStep& step) { return step.command.contains(u"force-release"); };
        if (std::ranges::any_of(nextSteps(problem, {}, 10), isRelease))
            words += QStringLiteral("release");
        lines += words.join(u' ');
    }
    return lines;
}

/// The locks that the table shows with a warning, by its kind.
QMap<QString, QList<QByteArray>> tableWarnings(const Replay& replay, SteadyTime now)
{
    QMap<QString, QList<QByteArray>> warnings;
    replay.table().each([&](const SharedLock& lock) {
        if (const Assessment verdict = assess(*lock, now); verdict.isWarning() && verdict.problem)
            warnings[problemKindName(*verdict.problem)] += lock->key;
    });
    return warnings;
}

QMap<QString, int> problemMetrics(Replay& replay)
{
    static const QRegularExpression sample(QStringLiteral("lockscope_problem_locks{kind=\"(\\w+)\"} ([1-9]\\d*)"));
    QMap<QString, int> counts;
    for (auto matches = sample.globalMatch(QString::fromUtf8(replay.metrics())); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        counts.insert(match.captured(1), match.captured(2).toInt());
    }
    return counts;
}

QList<QByteArray> keysOf(const Notice& alert)
{
    QList<QByteArray> keys;
    for (const NoticedLock& lock : alert.locks)
        keys += lock.key;
    return keys;
}

/// What really happened to the keys of one group during a diagnosis.
struct GroupTruth : ModelServer::Changes {
    qint64 atStart = 0; ///< keys, or their elements
};

/// By the pattern of the group.
QHash<QByteArray, GroupTruth> truthAtStart(ModelServer& server)
{
    QHash<QByteArray, GroupTruth> truth;
    std::ignore = server.takeChanges();
    for (const QByteArrayList keys = server.keys(); const QByteArray& key : keys)
        truth[groupPatternOf(key)].atStart += std::max<qint64>(qint64(server.sample(key).size), 1);
    return truth;
}

void addTrueChanges(QHash<QByteArray, GroupTruth>& truth, ModelServer& server)
{
    using Changes = ModelServer::Changes;
    const QHash<QByteArray, Changes> changes = server.takeChanges();
    for (auto it = changes.begin(); it != changes.end(); ++it) {
        GroupTruth& group = truth[groupPatternOf(it.key())];
        for (const auto count : { &Changes::creations, &Changes::deletions, &Changes::expiries, &Changes::evictions,
                 &Changes::overwrites, &Changes::partChanges })
            group.*count += (*it).*count;
    }
}

/// The counts of a group that the server's own history contradicts. The sums alone would also agree if `found` and
/// `unknownEndings` made up for wrong counts.
QStringList falseCounts(const GroupSummary& group, const GroupTruth& truth)
{
    QStringList wrong;
    const auto check = [&](const char* name, qint64 count, qint64 most) {
        if (count > most) {
            wrong += QStringLiteral("%1: %2 is %3, but at most %4")
                         .arg(displayText(group.pattern), QLatin1StringView(name), QString::number(count),
                             QString::number(most));
        }
    };
    check("imbalance", std::abs(group.acquisitions + group.found - group.endings() - group.ongoing), 0);
    check("held", group.held, group.ongoing);
    // A string can change hands by a write, and a shared lock by its elements.
    const qint64 handovers = truth.overwrites + truth.partChanges;
    check("acquisitions", group.acquisitions, truth.creations + handovers);
    check("releases", group.releases, truth.deletions + handovers - group.overwritten);
    check("expiries", group.expiries, truth.expiries + truth.partChanges);
    check("overwritten", group.overwritten, truth.overwrites);
    check("removed", group.removed, truth.evictions + truth.partChanges);
    check("found", group.found, truth.atStart + handovers);
    check("unknown endings", group.unknownEndings, 0);
    return wrong;
}

/// What every view says about one run of a scenario.
struct Views {
    ProblemReport diagnosis;
    QMap<QString, QList<QByteArray>> table;
    QMap<QString, int> metrics;
    QList<Notice> alerts;
    QHash<QByteArray, GroupTruth> truth;

    Views(const Scenario& scenario, bool isTraced)
    {
        Stage stage(scenario);
        truth = truthAtStart(stage.workload.server());
        Replay replay(stage.workload, isTraced);
        diagnosis = replay.diagnose();
        addTrueChanges(truth, stage.workload.server());
        table = tableWarnings(replay, diagnosis.takenAt);
        metrics = problemMetrics(replay);
        replay.watchFor(alertHorizon - diagnosis.duration);
        alerts = replay.alerts();
    }

    [[nodiscard]] QStringList lines(const QString& mode, bool showsResults) const
    {
        QStringList result;
        for (const QStringList problems = problemLines(diagnosis); const QString& line : problems)
            result += QStringLiteral("%1 diagnosis %2").arg(mode, line);
        if (showsResults)
            result += QStringLiteral("%1 result %2").arg(mode, answerName(answerOf(diagnosis)));
        for (const QList<GroupSummary> leads = leadsOf(diagnosis, showsResults ? mostShownLeads : 0);
             const GroupSummary& lead : leads)
            result += QStringLiteral("%1 result %2 %3").arg(mode, leadReasonName(lead.lead.cause), keysText(lead.keys));
        for (auto it = table.begin(); it != table.end(); ++it)
            result += QStringLiteral("%1 table %2 %3").arg(mode, it.key(), keysText(*it));
        for (auto it = metrics.begin(); it != metrics.end(); ++it)
            result += QStringLiteral("%1 metric %2=%3").arg(mode, it.key()).arg(*it);
        for (const Notice& alert : alerts)
            result += QStringLiteral("%1 alert %2 %3").arg(mode, alert.rule, keysText(keysOf(alert)));
        return result.isEmpty() ? QStringList { mode + QStringLiteral(" nothing") } : result;
    }
};

/// The groups of the locks that a report names, with "" for the server.
QSet<QByteArray> reportedGroups(const ProblemReport& report, bool onlyWarnings)
{
    QSet<QByteArray> groups;
    for (const Problem& problem : report.problems) {
        if (onlyWarnings && problem.severity == TraceSeverity::Info)
            continue;
        for (const QByteArray& key : problem.keys.isEmpty() ? QList { QByteArray() } : problem.keys)
            groups.insert(keyPatternOf(key));
    }
    return groups;
}

ProblemReport diagnosisOf(const Scenario& scenario, qint64 delayMs, bool isTraced, Milliseconds shortest = 0ms)
{
    Stage stage(scenario, delayMs);
    return Replay(stage.workload, isTraced).diagnose(shortest);
}

/// The diagnosis at time 0, with which several tests compare theirs. A replay is deterministic, so it runs once.
ProblemReport plainDiagnosisOf(const Scenario& scenario, bool isTraced)
{
    static QHash<std::pair<QByteArray, bool>, ProblemReport> diagnoses;
    const std::pair run(scenario.name, isTraced);
    if (!diagnoses.contains(run))
        diagnoses.insert(run, diagnosisOf(scenario, 0, isTraced));
    return diagnoses.value(run);
}

/// A diagnosis at time 0, after a recorder has run since the start of the capture, or else for two minutes.
ProblemReport recordedDiagnosisOf(const Scenario& scenario, bool isTraced)
{
    const qint64 recordedMs = scenario.capture.isEmpty() ? 120'000 : (1 - scenario.captureStartMs / 1000) * 1000;
    Stage stage(scenario, -recordedMs);
    Replay recorder(stage.workload, false);
    recorder.record();
    recorder.watchFor(Milliseconds(recordedMs));
    Replay replay(stage.workload, isTraced);
    replay.remember(recorder);
    return replay.diagnose();
}

/// The groups with a problem, and the leads.
QSet<QByteArray> doubtedGroups(const ProblemReport& report)
{
    QSet<QByteArray> groups;
    for (const GroupSummary& group : report.groups) {
        if (group.result <= GroupResult::Unverified)
            groups.insert(group.glob);
    }
    return groups;
}

bool repeatsAWarningAsRemark(const ProblemReport& report)
{
    return std::ranges::any_of(report.problems, [&report](const Problem& remark) {
        return remark.severity == TraceSeverity::Info && std::ranges::any_of(report.problems, [&](const Problem& one) {
            return one.severity != TraceSeverity::Info && one.rule == remark.rule && one.keys == remark.keys
                && one.endedAtMs == remark.endedAtMs;
        });
    });
}

QByteArray comparison(const ProblemReport& one, const ProblemReport& other)
{
    return QStringLiteral("[%1] and [%2]").arg(problemLines(one).join(u';'), problemLines(other).join(u';')).toUtf8();
}

/// The kind and the group of each current warning. One hold can go through several kinds, so those count as one.
QSet<QString> currentWarnings(const ProblemReport& report, bool onlyEntries = false)
{
    QSet<QString> warnings;
    for (const Problem& problem : report.problems) {
        if (problem.severity == TraceSeverity::Info || problem.hasEnded() || (onlyEntries && problem.entry == 0))
            continue;
        const QString kind = isKindOfStuckHolds(problem.kind) ? QStringLiteral("stuck") : problemKindName(problem.kind);
        // Only a diagnosis adds the further parts of a multi-lock.
        const QList<QByteArray> keys = problem.keys.mid(0, rules::mayBeOneMultiLock(problem) ? 1 : -1);
        for (const QByteArray& key : keys.isEmpty() ? QList { QByteArray() } : keys)
            warnings.insert(kind + u' ' + displayText(keyPatternOf(key)));
    }
    return warnings;
}

/// The window has only a lead for untraced accesses to a lock that is renewed on time.
ProblemReport asInWindow(ProblemReport diagnosis)
{
    std::erase_if(diagnosis.problems, mayOnlyHaveStandbys);
    return diagnosis;
}

QByteArray warningsText(const QSet<QString>& one, const QSet<QString>& other)
{
    const QStringList first(one.cbegin(), one.cend());
    const QStringList second(other.cbegin(), other.cend());
    return QStringLiteral("[%1] and [%2]").arg(first.join(u';'), second.join(u';')).toUtf8();
}

/// The number of incidents that are open for the problem.
qsizetype openIncidentsFor(const Problem& problem, const QList<RecordedIncident>& incidents)
{
    return std::ranges::count_if(incidents, [&problem](const RecordedIncident& incident) {
        return incident.endedMs == 0 && isSameProblem(identityOfIncident(incident), identityOfProblem(problem));
    });
}

/// What no report may say, whatever came before it; empty if this one says none of it.
QString falseClaimOf(const ProblemReport& report, ModelServer& server)
{
    const auto isStillHeld = [&server](const IncidentHold& hold) {
        return server.find(hold.key) && tokenFingerprint(server.sample(hold.key).value) == hold.fingerprint
            && identifiesHold(tokenScopeOf(server.sample(hold.key).value));
    };
    const auto isRelease = [](const NextStep& step) { return step.command.contains(u"force-release"); };
    for (const std::vector<Problem>* list : { &report.problems, &report.settled }) {
        for (const Problem& problem : *list) {
            const bool isUnproven = problem.remembered && problem.verdict.isPresumed;
            if ((problem.hasEnded() || isUnproven) && std::ranges::any_of(nextSteps(problem, {}, 10), isRelease))
                return QStringLiteral("memory alone suggests a release");
            const QList<IncidentHold> holds = problem.remembered ? problem.remembered->holds : QList<IncidentHold>();
            if (problem.state() == ProblemState::Ended && problem.resolution == Resolution::HoldEnded
                && !holds.isEmpty() && std::ranges::all_of(holds, isStillHeld))
                return QStringLiteral("a hold that continues has ended");
            if (problem.state() == ProblemState::Ended && problem.resolution != Resolution::HoldEnded)
                return QStringLiteral("nothing was fixed, but a problem is %1").arg(resolutionName(problem.resolution));
        }
    }
    return {};
}

/// One process that starts after a pause: a diagnosis, or a window that may record and may trace at some moment.
ProblemReport randomSession(Stage& stage, const std::shared_ptr<ModelFiles>& files, QRandomGenerator& random)
{
    stage.workload.runUntil(stage.workload.server().nowMs() + random.bounded(100, 100'000), [](const QByteArray&) {});
    Replay replay(stage.workload, random.bounded(2) == 1, files);
    if (random.bounded(2) == 1)
        return replay.diagnose();

    if (random.bounded(3) > 0)
        replay.record();
    replay.openWindow();
    if (random.bounded(2) == 1) {
        replay.watchFor(std::chrono::seconds(random.bounded(1, 20)));
        replay.traceFor(std::chrono::seconds(random.bounded(1, 30)));
    }
    replay.watchFor(defaultDiagnosisDuration + std::chrono::seconds(random.bounded(20)));
    return replay.window();
}

} // namespace

class ScenariosTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void everyViewIsAsExpected_data() { addRows(); }
    void everyViewIsAsExpected();
    void theTracedHoldsBalance_data() { addRows(); }
    void theTracedHoldsBalance();
    void moreObservationLosesNoFinding_data() { addRows(); }
    void moreObservationLosesNoFinding();
    void aSecondDiagnosisAgrees_data() { addRows(true); }
    void aSecondDiagnosisAgrees();
    void aNameLosesNoFinding_data() { addRows(); }
    void aNameLosesNoFinding();
    void aRecorderLosesNoFinding_data() { addRows(); }
    void aRecorderLosesNoFinding();
    void everyViewHasTheSameProblems_data() { addRows(); }
    void everyViewHasTheSameProblems();
    void onlyEvidenceEndsAProblem_data() { addRows(true); }
    void onlyEvidenceEndsAProblem();
    void aShortTraceWithdrawsNoWarning();
    void writesToOtherFieldsEndNoProblem_data();
    void writesToOtherFieldsEndNoProblem();

private:
    void addRows(bool onlySteady = false) const;
    static void checkThatViewsAgree(const Scenario& scenario, const Views& views);
    static void checkThatTheAccountBalances(const Views& views);

    const QList<Scenario> m_scenarios = readScenarios(sourceDir("/tests/scenarios"));
    quint32 m_seed = 0;
};

void ScenariosTest::initTestCase()
{
    QVERIFY(m_scenarios.size() >= 60);
    // plainDiagnosisOf() identifies a scenario by its name.
    for (const Scenario& scenario : m_scenarios)
        QVERIFY2(std::ranges::count(m_scenarios, scenario.name, &Scenario::name) == 1, scenario.name.constData());
    m_seed = testSeed();
}

void ScenariosTest::addRows(bool onlySteady) const
{
    QTest::addColumn<qsizetype>("index");
    for (qsizetype i = 0; i < m_scenarios.size(); ++i) {
        if (!onlySteady || isSteady(m_scenarios[i]))
            QTest::newRow(m_scenarios[i].name.constData()) << i;
    }
}

void ScenariosTest::checkThatViewsAgree(const Scenario& scenario, const Views& views)
{
    for (const Problem& problem : views.diagnosis.problems) {
        // A key that stores data need not be listed as a lock.
        if (!problem.isAboutCurrentHolds() || problem.severity == TraceSeverity::Info || problem.verdict.holdsData)
            continue;
        const QString kind = problemKindName(problem.kind);
        // The table and the alerts name the part of a multi-lock that clients wait for.
        for (const QList<QByteArray> keys = problem.keys.mid(0, rules::mayBeOneMultiLock(problem) ? 1 : -1);
             const QByteArray& key : keys) {
            QVERIFY2(views.table.value(kind).contains(key), key.constData());
            const auto namesKey = [&key](const Notice& alert) { return keysOf(alert).contains(key); };
            if (isSteady(scenario) && problem.kind != ProblemKind::Deadlock)
                QCOMPARE(std::ranges::count_if(views.alerts, namesKey), 1);
        }
    }
    const QSet<QByteArray> reported = reportedGroups(views.diagnosis, true);
    for (auto it = views.table.begin(); it != views.table.end(); ++it) {
        QVERIFY(views.metrics.value(it.key()) >= it->size());
        QVERIFY(std::ranges::all_of(*it, [&](const QByteArray& key) { return reported.contains(keyPatternOf(key)); }));
    }
    QVERIFY(views.metrics.isEmpty() || views.diagnosis.hasWarnings());
    QVERIFY(
        !isSteady(scenario) || views.diagnosis.hasWarnings() || views.diagnosis.duration >= defaultDiagnosisDuration);
    QCOMPARE(countResults(views.diagnosis).problem > 0, !(reported - QSet { QByteArray() }).isEmpty());
}

void ScenariosTest::checkThatTheAccountBalances(const Views& views)
{
    QStringList wrong;
    for (const GroupSummary& group : views.diagnosis.groups) {
        // A group with one key is named after that key.
        const QByteArray pattern = views.truth.contains(group.pattern) ? group.pattern : groupPatternOf(group.pattern);
        if (group.acquisitions >= 0)
            wrong += falseCounts(group, views.truth.value(pattern));
    }
    QVERIFY2(wrong.isEmpty(),
        qPrintable((views.diagnosis.wasTraced ? u"traced: " : u"passive: ") + wrong.join(QStringLiteral("; "))));
}

void ScenariosTest::everyViewIsAsExpected()
{
    QFETCH(const qsizetype, index);
    const Scenario& scenario = m_scenarios.at(index);
    const Views traced(scenario, true);
    const Views passive(scenario, false);
    const bool showsResults = !scenario.expected.filter(QStringLiteral(" result ")).isEmpty();
    const QStringList actual
        = traced.lines(QStringLiteral("traced"), showsResults) + passive.lines(QStringLiteral("passive"), showsResults);
    // The message of a failure would be cut short.
    if (actual != scenario.expected)
        qInfo("the views say:\nexpect %s", qPrintable(actual.join(QStringLiteral("\nexpect "))));
    QCOMPARE(actual, scenario.expected);
    checkThatTheAccountBalances(traced);
    checkThatTheAccountBalances(passive);
    checkThatViewsAgree(scenario, traced);
    checkThatViewsAgree(scenario, passive);
}

void ScenariosTest::theTracedHoldsBalance()
{
    QFETCH(const qsizetype, index);
    Stage stage(m_scenarios.at(index), QRandomGenerator(m_seed + quint32(index)).bounded(1000));
    Replay replay(stage.workload, true);
    QVERIFY(replay.diagnose().wasTraced);
    QCOMPARE(replay.unbalancedKeys(), QByteArrayList());
}

void ScenariosTest::moreObservationLosesNoFinding()
{
    QFETCH(const qsizetype, index);
    const Scenario& scenario = m_scenarios.at(index);
    QRandomGenerator random(m_seed + quint32(index));
    const qint64 delayMs = random.bounded(1000);
    const ProblemReport passive = diagnosisOf(scenario, delayMs, false);
    const ProblemReport traced = diagnosisOf(scenario, delayMs, true);
    if (!scenario.flags.contains("passive-cannot-tell"))
        QVERIFY2(reportedGroups(traced, false).contains(reportedGroups(passive, true)),
            comparison(passive, traced).constData());
    const bool isTraced = scenario.flags.contains("passive-cannot-tell") || random.bounded(2) == 1;
    const ProblemReport& first = isTraced ? traced : passive;
    const ProblemReport longer
        = diagnosisOf(scenario, delayMs, isTraced, first.duration + std::chrono::seconds(random.bounded(1, 60)));
    QVERIFY2(
        reportedGroups(longer, false).contains(reportedGroups(first, true)), comparison(first, longer).constData());
}

void ScenariosTest::aSecondDiagnosisAgrees()
{
    QFETCH(const qsizetype, index);
    const Scenario& scenario = m_scenarios.at(index);
    QRandomGenerator random(m_seed + quint32(index));
    Stage stage(scenario, random.bounded(1000));
    const bool isTraced = random.bounded(2) == 1;
    Replay earlier(stage.workload, isTraced);
    const ProblemReport first = earlier.diagnose();
    const QByteArray stored = earlier.evidenceFile();
    stage.workload.runUntil(stage.workload.server().nowMs() + random.bounded(500, 20'000), [](const QByteArray&) {});
    const ProblemReport second = Replay(stage.workload, isTraced, stored).diagnose();
    QVERIFY2(reportedGroups(first, true) == reportedGroups(second, true), comparison(first, second).constData());
}

void ScenariosTest::aNameLosesNoFinding()
{
    QFETCH(const qsizetype, index);
    const Scenario& scenario = m_scenarios.at(index);
    QRandomGenerator random(m_seed + quint32(index));
    const bool isTraced = random.bounded(2) == 1;
    const ProblemReport plain = plainDiagnosisOf(scenario, isTraced);
    // The name is another spelling of a key that the diagnosis has singled out, or else that of no lock.
    const QByteArray key = random.bounded(4) == 0 ? QByteArray() : plain.groups.value(0).keys.value(0);
    Stage stage(scenario);
    Replay replay(stage.workload, isTraced);
    replay.ask(
        LockQuery::ofArgument(key.isEmpty() ? "no-such-job" : QByteArray('-' + key.toUpper().replace('*', '-'))));
    const ProblemReport named = replay.diagnose();
    const QueryAnswer answer = replay.answer().value_or(QueryAnswer { LockQuery::ofArgument({}) });
    QVERIFY(named.duration >= plain.duration);
    QVERIFY2(
        (reportedGroups(named, false) + reportedGroups(answer.unrelated, false)).contains(reportedGroups(plain, true)),
        comparison(plain, named).constData());
    if (named.duration == plain.duration)
        QVERIFY((doubtedGroups(named) + doubtedGroups(answer.unrelated)).contains(doubtedGroups(plain)));
    QCOMPARE(answer.matchedAs, key.isEmpty() ? MatchedAs::Nothing : MatchedAs::Name);
    QCOMPARE(named.groups.isEmpty(), key.isEmpty());
    QVERIFY(key.isEmpty() || doubtedGroups(named).contains(plain.groups.first().glob));
}

void ScenariosTest::aRecorderLosesNoFinding()
{
    QFETCH(const qsizetype, index);
    const Scenario& scenario = m_scenarios.at(index);
    for (const bool isTraced : { true, false }) {
        const ProblemReport plain = plainDiagnosisOf(scenario, isTraced);
        const ProblemReport recorded = recordedDiagnosisOf(scenario, isTraced);
        const QByteArray both = (isTraced ? "traced: " : "passive: ") + comparison(plain, recorded);
        QVERIFY(recorded.memory && recorded.memory->sources.contains(MemorySource::Recorder));
        QVERIFY2(answerOf(recorded) <= answerOf(plain), both.constData());
        // Only memory can tell some of these healthy workloads from a fault.
        if (isTraced || !scenario.flags.contains("passive-cannot-tell"))
            QVERIFY2(doubtedGroups(recorded).contains(doubtedGroups(plain)), both.constData());
        // The recorder has no trace, so its guesses must not outlast one.
        if (isTraced && isSteady(scenario) && answerOf(plain) == Answer::Working)
            QVERIFY2(!recorded.hasWarnings(), both.constData());
        QVERIFY2(!repeatsAWarningAsRemark(recorded), both.constData());
    }
}

/// The alerts are compared in everyViewIsAsExpected(), because they fire later.
void ScenariosTest::everyViewHasTheSameProblems()
{
    QFETCH(const qsizetype, index);
    for (const bool isTraced : { true, false }) {
        Stage stage(m_scenarios.at(index));
        Replay replay(stage.workload, isTraced);
        replay.openWindow();
        replay.record();
        const ProblemReport diagnosis = asInWindow(replay.diagnose());
        const QSet<QString> diagnosed = currentWarnings(diagnosis);
        const QSet<QString> shown = currentWarnings(replay.window());
        QVERIFY2(shown == diagnosed, warningsText(shown, diagnosed).constData());
        QVERIFY(replay.window().counts().past() >= std::min<qsizetype>(diagnosis.counts().past(), 1));

        const QList<RecordedIncident> incidents = replay.incidents();
        Replay next(stage.workload, false, replay.evidenceFile());
        const std::vector<SharedLock> listed = next.list();
        for (const Problem& problem : diagnosis.problems) {
            if (problem.entry == 0)
                continue;
            QCOMPARE(openIncidentsFor(problem, incidents), 1);
            // The following commands know a hold's problem if a client waits for it. The evidence file has one hold for
            // each key, so it cannot describe several stuck fields of one hash.
            const bool isOnlyProblemOfKey = std::ranges::count(diagnosis.problems, problem.keys, &Problem::keys) == 1;
            if (!problem.isAboutCurrentHolds() || !problem.isContended || !isOnlyProblemOfKey)
                continue;
            const QByteArray& key = problem.keys.constFirst();
            const auto row = std::ranges::find(listed, key, [](const SharedLock& lock) { return lock->key; });
            QVERIFY2(row != listed.end() && next.show(key), key.constData());
            const Assessment verdict = assess(**row, diagnosis.takenAt);
            QVERIFY2(verdict.isWarning(), key.constData());
            QCOMPARE(assess(*next.show(key), diagnosis.takenAt).problem, verdict.problem);
        }
    }
}

void ScenariosTest::onlyEvidenceEndsAProblem()
{
    QFETCH(const qsizetype, index);
    const Scenario& scenario = m_scenarios.at(index);
    Stage stage(scenario);
    const QSet<QString> lasting = currentWarnings(asInWindow(plainDiagnosisOf(scenario, false)))
        & currentWarnings(plainDiagnosisOf(scenario, true));
    QRandomGenerator random(m_seed + quint32(index));
    const auto files = std::make_shared<ModelFiles>();
    for (int session = 0; session < (lasting.isEmpty() ? 2 : 4); ++session) {
        const ProblemReport report = randomSession(stage, files, random);
        QCOMPARE(falseClaimOf(report, stage.workload.server()), QString());
        QVERIFY2(currentWarnings(report).contains(lasting), warningsText(currentWarnings(report), lasting).constData());
        // However many processes have seen a problem, each file has one open entry for it.
        for (const QString& file : { files->events, incidentFileOf(files->recording) }) {
            QList<RecordedIncident> stored = readIncidents(file).value_or(QList<RecordedIncident>());
            // A diagnosis without a trace stores the locks of a deadlock beside it; see MergeOptions.
            stored.removeIf([&](const RecordedIncident& one) {
                return file == files->events && one.kind == ProblemKind::Deadlock;
            });
            for (const Problem& problem : report.problems)
                QVERIFY2(
                    problem.kind == ProblemKind::Deadlock || openIncidentsFor(problem, stored) <= 1, qPrintable(file));
        }
    }
}

/// Depending on its length, the trace sees no attempt of the waiter, one, or two.
void ScenariosTest::aShortTraceWithdrawsNoWarning()
{
    const auto scenario = std::ranges::find(m_scenarios, "slow-poller", &Scenario::name);
    QVERIFY(scenario != m_scenarios.end());
    for (int seconds = 1; seconds <= 25; seconds += 4) {
        Stage stage(*scenario);
        Replay replay(stage.workload, false);
        replay.openWindow();
        replay.watchFor(std::chrono::seconds(3));
        replay.traceFor(std::chrono::seconds(seconds));
        replay.watchFor(defaultDiagnosisDuration);
        QVERIFY2(replay.window().hasWarnings(), QByteArray::number(seconds).constData());
    }
}

void ScenariosTest::writesToOtherFieldsEndNoProblem_data()
{
    QTest::addColumn<qint64>("retryMs");
    QTest::addColumn<bool>("isStuck");
    QTest::newRow("refused once a minute") << qint64(60'000) << true;
    QTest::newRow("refused every few seconds") << qint64(4000) << true;
    QTest::newRow("released and acquired again") << qint64(20'000) << false;
}

void ScenariosTest::writesToOtherFieldsEndNoProblem()
{
    QFETCH(const qint64, retryMs);
    QFETCH(const bool, isStuck);
    constexpr qint64 releaseMs = 480'000;
    Scenario scenario;
    const auto send = [&scenario](qint64 atMs, qint64 everyMs, const QByteArray& client, const QByteArray& command) {
        scenario.commands.append({ atMs, everyMs, never, client, command.split(' ') });
    };
    send(-61'000, never, "10.0.0.7:4000", "HSETNX huey.results.shop shop.lock.sync 1");
    send(-1000, retryMs, "10.0.0.7:4000", "HSETNX huey.results.shop shop.lock.sync 1");
    send(isStuck ? releaseMs : -1010, retryMs, "10.0.0.7:4000", "HDEL huey.results.shop shop.lock.sync");
    send(-9700, 2000, "10.0.0.8:4001", "HSET huey.results.shop 8c1f2a done");
    send(-8700, 2000, "10.0.0.9:4002", "HDEL huey.results.shop 8c1f2a");

    Stage stage(scenario);
    Replay replay(stage.workload, false);
    replay.openWindow();
    replay.record();
    replay.watchFor(30s);
    replay.traceFor(35s);

    for (Milliseconds passed = 65s; passed < Milliseconds(releaseMs); passed += 1s) {
        QVERIFY2(currentWarnings(replay.window()).size() == (isStuck ? 1 : 0),
            QByteArray::number(passed.count()).constData());
        replay.watchFor(1s);
    }
    QCOMPARE(replay.incidents().size(), isStuck ? 1 : 0);

    replay.watchFor(10s);
    QVERIFY(currentWarnings(replay.window()).isEmpty());
}

QTEST_GUILESS_MAIN(ScenariosTest)
#include "tst_scenarios.moc"
