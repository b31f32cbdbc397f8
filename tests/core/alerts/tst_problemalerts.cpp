// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/criticalproblems.h"
#include "families/declared/familyfile.h"
#include "support/buildpaths.h"
#include "support/replay/replay.h"
#include "support/testfiles.h"

#include <QTest>

using namespace lockscope;
using namespace lockscope::replay;
using namespace std::chrono_literals;
using namespace Qt::StringLiterals;

namespace {

/// The longest delay of a default rule about a critical problem, and the time in which an alert gathers its locks.
constexpr Milliseconds longestDelay = 130s;
constexpr Milliseconds observedTime = 240s;

struct Stage {
    ModelWorkload workload;

    explicit Stage(const Scenario& scenario)
        : workload(scenario, scenario.originMs)
    {
        const FamilyFileContents declared = parseFamilyFile(scenario.declarations, {});
        FamilyRegistry::install(FamilyRegistry::builtIn().withDeclared({}, {}, declared.groups).value());
        workload.runUntil(scenario.originMs, [](const QByteArray&) {});
    }
    [[nodiscard]] qint64 nowMs() { return workload.server().nowMs(); }
};

bool isAlertOf(const Notice& alert, const Problem& problem)
{
    if (problem.keys.isEmpty())
        return alert.rule == u"failing";
    return std::ranges::any_of(
        alert.locks, [&problem](const NoticedLock& lock) { return problem.keys.contains(lock.key); });
}

/// The alerts whose latest message is not `resolved`.
QList<Notice> unresolved(const QList<Notice>& messages)
{
    QMap<QString, Notice> open;
    for (const Notice& message : messages) {
        if (message.state == NoticeState::Resolved)
            open.remove(message.id);
        else
            open.insert(message.id, message);
    }
    return open.values();
}

QSet<QString> alertIdsOf(const QList<Notice>& messages, const Problem& problem)
{
    QSet<QString> ids;
    for (const Notice& message : messages) {
        if (message.state == NoticeState::Firing && isAlertOf(message, problem))
            ids.insert(message.id);
    }
    return ids;
}

QByteArray nameOf(const Problem& problem)
{
    return QByteArray(ruleName(problem.rule).data()) + ' ' + problem.keys.value(0);
}

/// A critical problem, and for how long the log has reported it as current.
struct CriticalProblem {
    Problem problem;
    Milliseconds lasted { 0 };
};

/// Watches after the diagnosis, and checks that the metrics count each critical problem while it lasts.
QMap<QByteArray, CriticalProblem> criticalProblemsOf(Stage& stage, Replay& replay)
{
    QMap<QByteArray, CriticalProblem> found;
    const qint64 endMs = std::min(stage.nowMs() + observedTime.count(), stage.workload.endMs());
    while (true) {
        QByteArray metrics;
        for (const Problem& problem : replay.problems().problems) {
            if (problem.severity != TraceSeverity::Critical)
                continue;
            if (metrics.isEmpty())
                metrics = replay.metrics();
            CriticalProblem& known = found[nameOf(problem)];
            known.problem = problem;
            known.lasted += problem.hasEnded() ? 0s : 5s;

            const QByteArray series = "lockscope_critical_problems{rule=\""
                + QByteArray(alertConditionName(alertConditionOf(problem)).data()) + "\"} ";
            if (!problem.hasEnded() && (!metrics.contains(series) || metrics.contains(QByteArray(series + "0\n"))))
                QTest::qFail(QByteArray("no metric for " + nameOf(problem)).constData(), __FILE__, __LINE__);
        }
        if (stage.nowMs() >= endMs)
            return found;
        replay.watchFor(5s);
    }
}

} // namespace

/// Every critical problem of the log can page somebody. All times are virtual.
class ProblemAlertsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_scenarios = readScenarios(sourceDir("/tests/scenarios")); }
    void everyCriticalProblemFiresOneAlert_data();
    void everyCriticalProblemFiresOneAlert();
    void theAlertIsResolvedAfterItsProblem_data();
    void theAlertIsResolvedAfterItsProblem();
    void everyRuleHasADefaultAlertAndAPrometheusRule();

private:
    QList<Scenario> m_scenarios;
};

void ProblemAlertsTest::everyCriticalProblemFiresOneAlert_data()
{
    QTest::addColumn<qsizetype>("index");
    QTest::addColumn<bool>("isTraced");
    for (qsizetype i = 0; i < m_scenarios.size(); ++i) {
        QTest::addRow("%s, traced", m_scenarios[i].name.constData()) << i << true;
        QTest::addRow("%s, passive", m_scenarios[i].name.constData()) << i << false;
    }
}

void ProblemAlertsTest::everyCriticalProblemFiresOneAlert()
{
    QFETCH(const qsizetype, index);
    QFETCH(const bool, isTraced);
    const Scenario& scenario = m_scenarios.at(index);
    Stage stage(scenario);
    Replay replay(stage.workload, isTraced);
    const ProblemReport diagnosis = replay.diagnose();
    const QMap<QByteArray, CriticalProblem> criticals = criticalProblemsOf(stage, replay);
    replay.waitForAlerts(5s);

    for (const auto& [problem, lasted] : criticals) {
        const AlertCondition condition = alertConditionOf(problem);
        const QSet<QString> ids = alertIdsOf(replay.messages(), problem);
        // A stuck hold that ends within the delay of its rule needs nobody.
        if (condition == AlertCondition::Blocking && lasted < longestDelay)
            continue;
        QVERIFY2(
            ids.size() == 1, qPrintable(u"%1 alerts for %2"_s.arg(ids.size()).arg(QString::fromUtf8(nameOf(problem)))));

        const auto isCritical = [&ids](const Notice& message) {
            return ids.contains(message.id) && message.severity == AlertSeverity::Critical;
        };
        const bool isStuckHold = condition == AlertCondition::Blocking || condition == AlertCondition::HolderGone;
        QVERIFY2(isStuckHold || std::ranges::any_of(replay.messages(), isCritical), nameOf(problem).constData());
    }

    if (scenario.expected == QStringList { u"traced nothing"_s, u"passive nothing"_s })
        QVERIFY2(replay.messages().isEmpty(), qPrintable(replay.messages().value(0).cause));
    for (const Notice& message : replay.messages()) {
        const bool needsProblem = message.rule == u"failing" || message.rule == u"trace-finding";
        QVERIFY2(!needsProblem || (!criticals.isEmpty() && message.mend.isEmpty()), qPrintable(message.cause));
    }
}

void ProblemAlertsTest::theAlertIsResolvedAfterItsProblem_data()
{
    QTest::addColumn<qsizetype>("index");
    for (qsizetype i = 0; i < m_scenarios.size(); ++i) {
        if (!m_scenarios[i].expected.filter(u"traced diagnosis critical"_s).isEmpty())
            QTest::newRow(m_scenarios[i].name.constData()) << i;
    }
}

/// The operator stops all clients, frees the server's memory and removes what is left.
void ProblemAlertsTest::theAlertIsResolvedAfterItsProblem()
{
    QFETCH(const qsizetype, index);
    Stage stage(m_scenarios.at(index));
    Replay replay(stage.workload, true);
    std::ignore = replay.diagnose();
    replay.watchFor(longestDelay);

    stage.workload.shutDown();
    // The alert of a leader waits longest for a successor.
    replay.watchFor(16min);
    const QList<Notice> open = unresolved(replay.messages());
    QVERIFY2(open.isEmpty(), qPrintable(open.value(0).cause));
    for (const auto& [condition, count] : criticalProblemCounts(replay.problems()))
        QCOMPARE(count, 0);
}

/// prometheus-rules-test.yml has promtool check that each of these series raises an alert.
void ProblemAlertsTest::everyRuleHasADefaultAlertAndAPrometheusRule()
{
    const QList<AlertRule> shipped = shippedAlertRules();
    const QByteArray tested = fileContents(sourceDir("/tests/integration/prometheus-rules-test.yml"));
    for (int rule = 0; rule <= int(Rule::LongWaits); ++rule) {
        ProblemReport report;
        report.problems = { Problem::of(Rule(rule), TraceSeverity::Critical, TraceCertainty::Observed) };
        const AlertCondition condition = alertConditionOf(report.problems.front());
        const auto alert = std::ranges::find(shipped, condition, &AlertRule::condition);
        QVERIFY2(alert != shipped.end() && alert->isOn, ruleName(Rule(rule)).data());
        QCOMPARE(criticalProblemCounts(report).at(condition), 1);

        const QByteArray series = "lockscope_critical_problems{instance=\"k\",rule=\"" + alert->name.toUtf8() + "\"}";
        QVERIFY2(tested.contains(series), series.constData());
    }
}

QTEST_GUILESS_MAIN(ProblemAlertsTest)
#include "tst_problemalerts.moc"
