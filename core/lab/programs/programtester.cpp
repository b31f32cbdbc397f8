// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programtester.h"

#include "base/errortext.h"
#include "base/text/globpattern.h"
#include "families/lockrole.h"
#include "lab/model/stresstext.h"
#include "lab/programs/keyexamination.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Without a duration, a later run gets this much more than twice the time of the first.
constexpr Milliseconds laterRunMargin { 5000 };

/// When each key was first released.
QHash<ProgramKey, SteadyTime> firstReleasesIn(const ProgramTrace& trace)
{
    QHash<ProgramKey, SteadyTime> releases;
    for (const ProgramStep& step : trace.steps) {
        for (const QByteArray& name : step.keys) {
            if (const ProgramKey key { step.database, name }; step.releases(key) && !releases.contains(key))
                releases.insert(key, step.sentAt());
        }
    }
    return releases;
}

/// The keys of one group share their code, so they must not use up the limit of keys.
QList<ProgramKey> oneKeyOfEachGroupFirst(const QList<ProgramKey>& keys)
{
    QSet<QByteArray> groups;
    QList<ProgramKey> firsts;
    QList<ProgramKey> others;
    for (const ProgramKey& key : keys) {
        const QByteArray group = groupPatternOf(key.name);
        (groups.contains(group) ? others : firsts).append(key);
        groups.insert(group);
    }
    return firsts + others;
}

QByteArrayList failedCheckNames(const QList<LockCheck>& checks)
{
    QByteArrayList names;
    for (const LockCheck& check : checks) {
        if (check.result == CheckResult::Failed)
            names.append(check.name);
    }
    return names;
}

void withdrawUnconfirmed(QList<LockCheck>& checks, const QByteArrayList& confirmed)
{
    for (LockCheck& check : checks) {
        if (check.result != CheckResult::Failed || confirmed.contains(check.name))
            continue;
        check.result = CheckResult::Remark;
        check.cause = StressText::tr("This happened in only one of two attempts: %1").arg(check.cause);
    }
}

} // namespace

ProgramTester::ProgramTester(ProgramConfig config, Observer observer, const ProgramBudget& budget)
    : m_config(std::move(config))
    , m_observer(std::move(observer))
    , m_budget(budget)
    , m_trial(std::make_unique<Trial>(m_servers, m_profile, Trial::Clients(), 1))
{
    const auto onOpened = [this](const Status& status) {
        if (!status)
            finish(StressText::tr("The sandbox failed: %1").arg(errorMessage(status.error())));
        else if (m_trial)
            m_trial->start([this](Trial& trial) { return test(trial); },
                [this](const TrialOutcome& outcome) { finish(outcome.text); });
    };
    QTimer::singleShot(0, this, [this, onOpened] { m_servers.open(1, onOpened); });
    QTimer::singleShot(m_budget.test, this, [this] {
        finish(StressText::tr(
            "The test reached its limit of %1 minutes. Select fewer keys, or give the program less work.")
                   .arg(std::chrono::ceil<std::chrono::minutes>(m_budget.test).count()));
    });
}

void ProgramTester::stop() { finish(StressText::tr("The test was stopped.")); }

void ProgramTester::finish(const QString& obstacle)
{
    if (!m_trial)
        return;
    m_trial.reset();
    m_report.obstacle = obstacle;
    m_report.elapsedMs = std::chrono::ceil<Milliseconds>(steadyNow() - m_startedAt).count();
    m_observer(m_report, true);
}

Task<> ProgramTester::test(Trial& trial)
{
    ProgramSandbox sandbox(trial, m_servers);
    ProgramContext context { m_config, m_budget, trial, sandbox };
    context.onRunStarted = [this, &context] {
        m_report.runs = context.runs;
        m_observer(m_report, false);
    };
    co_await sandbox.prepare(m_budget.serverMiB);
    co_await runFirst(context);
    co_await runSecond(context);

    // The first run may have left a note that its work is done.
    if (sharedKeys().isEmpty()) {
        context.startsEmpty = true;
        co_await runSecond(context);
    }
    const QList<ProgramKey> keys = sharedKeys();
    if (keys.isEmpty())
        co_await trial.notTested(
            StressText::tr("No two runs acquired the same key, so the runs never compete for a lock."));

    const QList<ProgramKey> examined = keys.mid(0, m_budget.keys);
    for (const ProgramKey& key : examined)
        co_await examine(context, key);

    if (keys.size() > examined.size()) {
        ProgramChecks rest(keys[examined.size()].name, std::nullopt);
        rest.skip(ProgramCheck::Exclusion,
            StressText::tr("Only %1 of the %2 possible locks were tested. Select the others with --match.")
                .arg(examined.size())
                .arg(keys.size()));
        m_report.checks += rest.results();
    }
}

Task<> ProgramTester::runFirst(ProgramContext& context)
{
    context.runLimit = m_config.duration.value_or(m_budget.firstRun);
    ProgramRun run(context);
    co_await run.finish();
    m_first = run.trace();
    m_report.exitCode = m_first.exitCode;

    const QString obstacle = obstacleOfFirstRun();
    if (!obstacle.isEmpty()) {
        m_report.output = run.lastOutput();
        co_await context.trial.notTested(obstacle);
    }

    context.createdKeys = m_first.createdKeys();
    if (!m_config.duration) {
        const SteadyTime end = m_first.exitCode ? m_first.endedAt : *lastFirstRelease();
        context.runLimit = 2 * std::chrono::ceil<Milliseconds>(end - *m_first.connectedAt) + laterRunMargin;
    }
}

QString ProgramTester::obstacleOfFirstRun() const
{
    const QString advice = StressText::tr("It may be using its real server, so it was not run again. Make it read "
                                          "REDIS_URL, or REDIS_HOST and REDIS_PORT, or put {url} in its arguments.");
    if (!m_first.connectedAt)
        return StressText::tr("The program did not connect to the private server.") + u' ' + advice;
    if (m_first.createdKeys().isEmpty())
        return StressText::tr("The program acquired no lock on the private server.") + u' ' + advice;
    if (selectedKeys().isEmpty())
        return StressText::tr("The key patterns exclude every possible lock of the program.");
    if (!m_config.duration && m_first.isFull && !lastFirstRelease())
        return StressText::tr(
            "The program's commands reached the limit of %1 MiB before it released a lock. Give the program less work.")
            .arg(m_budget.recordedMiB);
    if (!m_config.duration && !m_first.exitCode && !lastFirstRelease())
        return StressText::tr(
            "The program had to be ended before it released a lock. If it is a daemon, set a duration for its runs.");
    return {};
}

Task<> ProgramTester::runSecond(ProgramContext& context)
{
    co_await resetProgramServer(context);
    ProgramRun run(context);
    co_await run.finish();
    m_second = run.trace();
}

// A program's behavior may vary by itself, so a failure counts only if new runs repeat it.
Task<> ProgramTester::examine(ProgramContext& context, ProgramKey key)
{
    ProgramHold hold = ProgramHold::of(m_second, key);
    ProgramHold twin = ProgramHold::of(m_first, key);
    if (twin.isReleased() && !hold.isReleased())
        std::swap(hold, twin);

    QByteArrayList suspects;
    KeyExamination examination(context, hold, twin);
    co_await examination.run(suspects);
    QList<LockCheck> checks = examination.checks();

    suspects = failedCheckNames(checks);
    if (!suspects.isEmpty()) {
        KeyExamination confirmation(context, hold, twin);
        co_await confirmation.run(suspects);
        withdrawUnconfirmed(checks, failedCheckNames(confirmation.checks()));
    }

    m_report.checks += checks;
    if (const std::optional<ProgramLock> lock = examination.lock())
        m_report.locks.append(*lock);
}

QList<ProgramKey> ProgramTester::selectedKeys() const
{
    QList<ProgramKey> keys = m_first.createdKeys();
    keys.removeIf([this](const ProgramKey& key) {
        const bool isMatched = m_config.matches.isEmpty() || globsMatch(m_config.matches, key.name);
        return !isMatched || globsMatch(m_config.ignores, key.name);
    });
    return keys;
}

QList<ProgramKey> ProgramTester::sharedKeys() const
{
    const QList<ProgramKey> created = m_second.createdKeys();
    const QSet<ProgramKey> repeated(created.begin(), created.end());
    const QHash<ProgramKey, SteadyTime> releases = firstReleasesIn(m_first);

    QList<ProgramKey> keys = selectedKeys();
    keys.removeIf([&repeated](const ProgramKey& key) { return !repeated.contains(key); });
    std::stable_partition(
        keys.begin(), keys.end(), [&releases](const ProgramKey& key) { return releases.contains(key); });
    return oneKeyOfEachGroupFirst(keys);
}

std::optional<SteadyTime> ProgramTester::lastFirstRelease() const
{
    const QHash<ProgramKey, SteadyTime> releases = firstReleasesIn(m_first);
    const QList<ProgramKey> keys = selectedKeys();

    std::optional<SteadyTime> last;
    for (const ProgramKey& key : keys) {
        if (releases.contains(key) && last < releases[key])
            last = releases[key];
    }
    return last;
}

} // namespace lockscope
