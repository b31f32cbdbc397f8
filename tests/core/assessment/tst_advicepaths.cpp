// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/card/lockcard.h"
#include "assessment/results/groupresults.h"
#include "assessment/results/leadtext.h"
#include "families/declared/familyfile.h"
#include "families/familyregistry.h"
#include "support/buildpaths.h"
#include "support/replay/replay.h"

#include <QProcess>
#include <QTest>

using namespace lockscope;
using namespace lockscope::replay;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// An operator who runs every `show` and `diagnose` command that Lockscope suggests, and changes nothing.
class AdviceFollower {
public:
    AdviceFollower(const Scenario& scenario, bool isTraced)
        : m_scenario(scenario)
        , m_isTraced(isTraced)
    {
        start();
    }

    /// Follows the last command of `path`. Returns a path that repeats a command or ends without advice, if there is
    /// one.
    QStringList faultyPath(const QStringList& path)
    {
        constexpr qsizetype longestPath = 5;
        const QString& command = path.constLast();
        if (path.count(command) > 1 || path.size() > longestPath)
            return path;
        if (!m_steps.contains(command))
            m_steps.insert(command, run(command));

        for (const QList<CardStep> steps = m_steps.value(command); const CardStep& step : steps) {
            if (step.text.isEmpty())
                return path + QStringList { u"no advice"_s };
            if (!step.command.startsWith(u"lockscope-cli show ")
                && !step.command.startsWith(u"lockscope-cli diagnose "))
                continue;
            if (QStringList faulty = faultyPath(path + QStringList { step.command }); !faulty.isEmpty())
                return faulty;
        }
        return {};
    }

private:
    void start()
    {
        m_workload = std::make_unique<ModelWorkload>(m_scenario, m_scenario.originMs);
        m_workload->runUntil(m_scenario.originMs, [](const QByteArray&) {});
        m_evidence.clear();
    }

    QList<CardStep> run(const QString& command)
    {
        const QStringList words = QProcess::splitCommand(QString(command).replace(u'\'', u'"'));
        const QByteArray key = words.value(words.value(2) == u"--key" ? 3 : 2).toUtf8();
        if (words.at(1) == u"show")
            return show(key);

        const qsizetype option = words.indexOf(u"--duration");
        return diagnose(key, option < 0 ? 0min : 1min * words.at(option + 1).chopped(1).toInt());
    }

    QList<CardStep> show(const QByteArray& key)
    {
        CardContext context { .now = m_workload->server().now(), .isSingleRead = true };
        context.target.isShown = true;
        context.supplied.exists = true;
        const SharedLock lock = Replay(*m_workload, false, m_evidence).show(key);
        const LockCard card = lock ? lockCard(lock, context) : keyCard(0, key, context);
        return QList { card.next } + card.furtherSteps;
    }

    QList<CardStep> diagnose(const QByteArray& key, Milliseconds duration)
    {
        // A capture is too short for a second diagnosis.
        if (!key.isEmpty() && Milliseconds(m_workload->endMs() - m_workload->server().nowMs()) < 45s)
            start();
        Replay replay(*m_workload, m_isTraced, m_evidence);
        if (!key.isEmpty())
            replay.ask(LockQuery::ofArgument(key));
        const ProblemReport report = replay.diagnose(duration);
        m_evidence = replay.evidenceFile();

        CommandTarget target;
        target.diagnosedKey = key;
        target.diagnosedFor = duration;
        target.wantedTrace = true;
        QList<CardStep> steps;
        for (const Problem& problem : report.problems) {
            for (const QList<NextStep> next = nextSteps(problem, target, 10); const NextStep& step : next)
                steps.append({ step.text, step.action, step.command });
        }
        for (const QList<GroupSummary> leads = leadsOf(report, mostShownLeads); const GroupSummary& lead : leads)
            steps += leadCard(lead, {}, { .report = &report, .target = target }).next;
        return steps;
    }

    const Scenario& m_scenario;
    const bool m_isTraced;
    std::unique_ptr<ModelWorkload> m_workload;
    QByteArray m_evidence;
    QHash<QString, QList<CardStep>> m_steps; // by command
};

} // namespace

class AdvicePathsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void suggestedCommandsHaveNoCycle_data();
    void suggestedCommandsHaveNoCycle();

private:
    const QList<Scenario> m_scenarios = readScenarios(sourceDir("/tests/scenarios"));
};

void AdvicePathsTest::suggestedCommandsHaveNoCycle_data()
{
    QTest::addColumn<int>("index");
    for (int i = 0; i < m_scenarios.size(); ++i)
        QTest::newRow(m_scenarios.at(i).name.constData()) << i;
}

void AdvicePathsTest::suggestedCommandsHaveNoCycle()
{
    QFETCH(const int, index);
    const Scenario& scenario = m_scenarios.at(index);
    const auto registry
        = FamilyRegistry::builtIn().withDeclared({}, {}, parseFamilyFile(scenario.declarations, {}).groups);
    QVERIFY(registry);
    FamilyRegistry::install(*registry);

    for (const bool isTraced : { true, false }) {
        const QStringList path = AdviceFollower(scenario, isTraced).faultyPath({ u"lockscope-cli diagnose"_s });
        QVERIFY2(path.isEmpty(), qPrintable(path.join(u" -> ")));
    }
}

QTEST_GUILESS_MAIN(AdvicePathsTest)
#include "tst_advicepaths.moc"
