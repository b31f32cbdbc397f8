// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/checks/checkrunner.h"
#include "support/buildpaths.h"
#include "support/testprograms.h"
#include "support/testsupport.h"

/// Runs the stress lab's checks on real servers, with a built-in strategy or quirkylock.py.
namespace lockscope::checkedlocks {

using Findings = QMap<QByteArray, Mistake>; ///< by check

inline StressConfig sandboxConfig(int masters)
{
    StressConfig config;
    config.servers = { *parseConnectionUri(QStringLiteral("sandbox:?masters=%1").arg(masters)) };
    config.timeout = Milliseconds(60'000);
    return config;
}

inline StressConfig quirkyConfig(const QString& quirks, int masters)
{
    StressConfig config = sandboxConfig(masters);
    config.strategy = adapterStrategyName;
    config.adapter = QStringList { testPython(), QStringLiteral("-S"), sourceDir("/tests/support/quirkylock.py") }
        + quirks.split(u' ');
    return config;
}

/// Empty if the checks do not finish.
inline QList<LockCheck> runChecks(const StressConfig& config)
{
    QList<LockCheck> checks;
    CheckRunner runner(config, CheckDepth::All);
    const int planned = runner.plannedCount();
    runner.survey(
        [&](const LockSurvey&) { runner.check([&checks](const QList<LockCheck>& finished) { checks = finished; }); });
    return QTest::qWaitFor([&] { return checks.size() == planned; }, 240'000) ? checks : QList<LockCheck>();
}

inline QString stepsText(const LockCheck& check)
{
    QStringList lines;
    for (const CheckStep& step : check.steps)
        lines.append(step.command.isEmpty() ? step.text : QString(step.text + u' ' + step.command));
    return lines.join(u'\n');
}

/// Expects exactly these failures and remarks, each with a counterexample.
inline void compareFindings(const QList<LockCheck>& checks, const Findings& expected)
{
    QVERIFY(!checks.isEmpty());
    for (const LockCheck& check : checks) {
        const QString story = QString::fromLatin1(check.name) + u'\n' + check.cause + u'\n' + stepsText(check);
        const bool isFinding = check.result == CheckResult::Failed || check.result == CheckResult::Remark;
        QVERIFY2(isFinding == expected.contains(check.name), qPrintable(story));
        QCOMPARE(check.cause.isEmpty(), check.result == CheckResult::Passed);
        if (!isFinding)
            continue;

        const Mistake mistake = expected[check.name];
        const QString cause = explainMistake(mistake, QStringLiteral("\n")).cause.section(u'\n', 0, 0);
        QVERIFY2(check.cause.startsWith(cause), qPrintable(story));
        QCOMPARE(check.result == CheckResult::Remark, onlyDelays(mistake));
        QVERIFY(!check.fix.isEmpty() && !check.steps.isEmpty() && check.steps.last().isWrong);
    }
}

inline QByteArray untestedNames(const QList<LockCheck>& checks)
{
    QByteArrayList names;
    for (const LockCheck& check : checks) {
        if (check.result == CheckResult::NotTested)
            names.append(check.name);
    }
    return names.join(' ');
}

} // namespace lockscope::checkedlocks
