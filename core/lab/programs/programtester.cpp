// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programtester.h"

#include "base/lookup.h"
#include "base/text/programtext.h"
#include "errors/errortext.h"
#include "families/lockrole.h"
#include "lab/model/stresstext.h"
#include "lab/programs/keyexamination.h"
#include "lab/programs/missedruns.h"
#include "lab/programs/programadvice.h"
#include "lab/programs/programrejection.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

/// Without a duration, a later run gets this much more than twice the time of the first.
constexpr Milliseconds laterRunMargin { 5000 };

/// The keys of one group share their code, so they must not use up the limit of keys.
ProgramKeys oneKeyOfEachGroupFirst(const ProgramKeys& keys)
{
    const ProgramKeys firsts = firstOfEach(keys, [](const ProgramKey& key) { return groupPatternOf(key.name); });
    return firstOfEach(firsts + keys, std::identity());
}

QString matchOptionText() { return textForProgram(QStringLiteral("--match"), StressText::tr("“Match”")); }
QString workOptionText() { return textForProgram(QStringLiteral("--work"), StressText::tr("“Work”")); }

QString unexaminedKeysText(qsizetype tested, qsizetype all)
{
    return StressText::tr("Only %1 of the %2 possible locks were tested. Select the others with %3.")
        .arg(QString::number(tested), QString::number(all), matchOptionText());
}

/// Whether `other` has acquired and released a lock of the program that `run` has not reached.
bool hasMissedLock(const ProgramConfig& config, const ProgramTrace& run, const ProgramTrace& other)
{
    const QHash<ProgramKey, SteadyTime> releases = other.firstReleases();
    const auto isLock = [&](const ProgramKey& key) {
        return releases.contains(key) && isSelectedProgramKey(config, key) && isProgramsOwnKey(config, key);
    };
    return !missedKeysOf(run, other, itemsWhere(other.createdKeys(), isLock)).isEmpty();
}

} // namespace

Status checkProgramPort(const ProgramConfig& config)
{
    StepProxy probe({ ConnectionSpec() }, [] {});
    const Status listening = config.redisPort == 0 ? Status() : probe.listen(config.redisPort);
    if (listening)
        return {};

    Error taken = makeError(ErrorKind::Connect,
        StressText::tr("port %1 is not available for the private server: %2")
            .arg(QString::number(config.redisPort), listening.error().detail));
    taken.specialCase = ErrorCase::PortInUse;
    return fail(taken);
}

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

// Few users wait for the limit of a first run that does not end.
void ProgramTester::stop()
{
    QString text = StressText::tr("The test was stopped.");
    if (m_trial && m_runningFirst) {
        const ProgramTrace& trace = m_runningFirst->trace();
        m_runningFirst->copyOutputTo(m_report);
        if (trace.createdKeys().isEmpty())
            adviseTrigger(m_report, m_config, trace);
        else if (!m_config.duration)
            text += u' '
                + textForProgram(
                    StressText::tr("The first run had acquired a lock, and was still running. If the program does not "
                                   "exit, end each run with --duration, such as --duration 10s."),
                    StressText::tr("The first run had acquired a lock, and was still running. If the program does not "
                                   "exit, set “Run for”, for example to 10 s."));
    }
    finish(text);
}

void ProgramTester::reportProgress()
{
    ProgramReport report = m_report;
    m_otherServers.withdrawVerdicts(report);
    m_observer(report, false);
}

void ProgramTester::finish(const QString& obstacle)
{
    if (!m_trial)
        return;
    m_trial.reset();
    const bool hasWithdrawn = m_otherServers.withdrawVerdicts(m_report);
    m_otherServers.mentionQuorum(m_report);
    noteUntestedGroups();

    // A program that never reached the private server has no quorum to speak of, only a wrong address.
    const bool mayHaveQuorum = !m_possibleLocks.isEmpty() && (hasWithdrawn || m_locks.isEmpty());
    QStringList causes { mayHaveQuorum ? m_otherServers.obstacle() : QString(), obstacleOfRejections(), obstacle,
        m_blockedChecks.value(0), obstacleOfBroker() };
    if (m_locks.isEmpty() || !obstacleOfBroker().isEmpty()) {
        const std::optional<UnseenLock> unseen = findUnseenLock(m_first);
        causes << m_ownerAdvice.value(0) << m_unsharedAdvice
               << (unseen && unseen->isLikely ? unseenLockText(*unseen) : QString());
    }
    causes.removeAll(QString());
    causes.removeDuplicates();
    m_report.obstacle = causes.join(u' ');
    if (m_report.result() == CheckResult::Passed)
        m_report.obstacle = obstacleOfUnseenWork();
    m_report.elapsedMs = std::chrono::ceil<Milliseconds>(steadyNow() - m_startedAt).count();
    m_observer(m_report, true);
}

Task<> ProgramTester::test(Trial& trial)
{
    ProgramSandbox sandbox(trial, m_servers);
    ProgramContext context { m_config, m_budget, trial, sandbox, m_secrets, m_otherServers, m_first, m_second };
    context.onRunStarted = [this, &context] {
        m_report.runs = context.runs;
        reportProgress();
    };
    co_await sandbox.prepare(m_budget.serverMiB);
    m_serverVersion = sandbox.version();
    co_await runFirst(context);
    co_await findSecondRun(context);

    const ProgramKeys keys = sharedKeys();
    if (keys.isEmpty())
        co_await trial.notTested(unsharedKeysText(m_second));
    if (!showsWork(keys, m_second))
        co_await trial.notTested(explainMissingWork(keys, m_second));

    const ProgramKeys examined = keys.mid(0, m_budget.keys);
    const auto precedesWork = [this](const ProgramKey& key) { return ProgramWork(m_first, m_second, key).isKnown(); };
    context.hasEarlyQuorum = m_otherServers.areSeveral() && std::ranges::none_of(examined, precedesWork);
    for (const ProgramKey& key : examined) {
        m_report.stage = StressText::tr("Testing %1 (possible lock %2 of %3)…")
                             .arg(programKeyText(key.name), QString::number(examined.indexOf(key) + 1),
                                 QString::number(examined.size()));
        reportProgress();
        co_await examine(context, key);
    }
    for (const ProgramKey& key : std::as_const(m_locks)) {
        if (isProgramsOwnKey(m_config, key))
            noteUntestedWrites(context, key);
    }
    if (hasOwnLock())
        notePlainLocks();

    m_unexaminedKeys = keys.mid(examined.size());
    if (!m_unexaminedKeys.isEmpty()) {
        ProgramChecks rest(m_unexaminedKeys.constFirst().name, std::nullopt);
        rest.skip(ProgramCheck::Exclusion, unexaminedKeysText(examined.size(), keys.size()));
        m_report.checks += rest.results();
    }
    const QString obstacle = obstacleOfHolds(examined);
    if (!obstacle.isEmpty())
        co_await trial.notTested(obstacle);
    const auto matters = [this](const ProgramKey& key) { return !hasOwnLock() || m_locks.contains(key); };
    advise(std::any_of(m_keysNeedingWork.cbegin(), m_keysNeedingWork.cend(), matters));
}

Task<> ProgramTester::runFirst(ProgramContext& context)
{
    context.plan.hasTrigger = !m_config.trigger.isEmpty();
    context.plan.hasWork = !m_config.work.isEmpty();
    context.plan.duration = m_config.duration;
    context.plan.connection = m_budget.connection;
    context.plan.runLimit = m_config.duration.value_or(m_budget.firstRun);

    ProgramRun run(context, context.plan);
    m_runningFirst = &run;
    co_await run.finish();
    m_runningFirst = nullptr;
    adoptFirstRun(run.trace());
    run.copyOutputTo(m_report);

    const QString obstacle = explainFirstRun();
    if (!obstacle.isEmpty())
        co_await context.trial.notTested(obstacle);
    planLaterRuns(context);
}

void ProgramTester::planLaterRuns(ProgramContext& context) const
{
    context.createdKeys = m_possibleLocks;

    const SteadyTime acquiredAt = ProgramHold::of(m_first, selectedKeys().constLast()).acquisition.sentAt();
    context.plan.releasedKeys = QSet<ProgramKey>(m_releases.keyBegin(), m_releases.keyEnd());
    context.plan.startup = std::chrono::ceil<Milliseconds>(acquiredAt - m_first.startedAt);

    if (!m_config.duration) {
        const SteadyTime end = m_first.exitCode ? m_first.endedAt : lastFirstRelease().value_or(m_first.endedAt);
        context.plan.runLimit = 2 * std::chrono::ceil<Milliseconds>(end - *m_first.connectedAt) + laterRunMargin;
    }
}

QString ProgramTester::explainFirstRun()
{
    if (m_first.triggerFailure && !m_first.exitCode)
        return StressText::tr("The trigger failed with exit code %1, and the program tried no lock for it. Check the "
                              "trigger's command and address.")
            .arg(*m_first.triggerFailure);
    if (m_possibleLocks.isEmpty())
        return explainMissingLock();
    if (selectedKeys().isEmpty())
        return StressText::tr("The key patterns exclude every possible lock of the program.");
    if (!m_config.duration && m_first.isFull && !lastFirstRelease())
        return StressText::tr(
            "The program's commands reached the limit of %1 MiB before it released a lock. Give the program less work.")
            .arg(m_budget.recordedMiB);
    if (!showsWork(selectedKeys(), m_first))
        return explainMissingWork(selectedKeys(), m_first);

    const bool hasFinished = m_first.exitCode || (m_first.triggerEndedAt && !m_config.work.isEmpty());
    if (!m_config.duration && !hasFinished && !lastFirstRelease())
        return StressText::tr(
            "The program had to be ended before it released a lock. If it is a daemon, set a duration for its runs.");
    return {};
}

QString ProgramTester::explainMissingLock()
{
    m_report.commands = lastCommandTexts(m_first, m_secrets);

    const ProgramKeys keys = m_first.readThenSetKeys();
    if (const ProgramKey* const flag = findWhere(keys, [this](const ProgramKey& key) { return mayBeFlag(key); })) {
        addHolderLines(m_report, holderLinesOf(m_first, m_first, *flag, {}), m_secrets);
        adviseWork(m_report, m_config);
        return StressText::tr("The program reads %1 and then sets it. Only a line that matches %2 can show whether "
                              "this key is a lock or a cache.")
            .arg(programKeyText(flag->name), workOptionText());
    }

    // A trigger would not help a program that has already done its work, or has used its lock.
    const bool hasWorked = !m_first.steps.isEmpty() && std::ranges::any_of(m_first.lines, &ProgramLine::matchesWork);
    const bool isInVain = triesLockInVain(m_first);
    const std::optional<UnseenLock> unseen = findUnseenLock(m_first);
    if (!hasWorked && (isInVain || !unseen || unseen->kind != UnseenLock::Kind::Counter))
        adviseTrigger(m_report, m_config, m_first);

    // A hash may be the lock even if a script has left some other key absent.
    if (unseen && unseen->isLikely && (unseen->kind == UnseenLock::Kind::Hash || !isInVain))
        return unseenLockText(*unseen);
    if (hasWorked && !isInVain && !showsWork(keys, m_first))
        return invisibleLockText();
    if (keys.isEmpty())
        return missingLockText(m_first);
    return missingLockText(m_first) + u' '
        + StressText::tr("The key %1 is used like a cache. If it is a lock, give its full name to %2, and use %3.")
              .arg(programKeyText(keys.first().name), matchOptionText(), workOptionText());
}

QString ProgramTester::explainMissingWork(const ProgramKeys& keys, const ProgramTrace& second)
{
    const ProgramKeys likeliest = keys.mid(0, m_budget.keys);
    if (const QString obstacle = obstacleOfHolds(likeliest); !obstacle.isEmpty())
        return obstacle;

    for (const ProgramKey& key : likeliest)
        addHolderLines(m_report, holderLinesOf(m_first, second, key, {}), m_secrets);
    advise(true);
    if (!showsWork(keys, m_first))
        return StressText::tr("No line matched %1 after the program had acquired a lock.").arg(workOptionText());
    return StressText::tr("The second run did not repeat the line that matched %1. Make sure that every run has the "
                          "same work to do.")
        .arg(workOptionText());
}

/// True without a pattern.
bool ProgramTester::showsWork(const ProgramKeys& keys, const ProgramTrace& second) const
{
    const auto precedesWork = [&](const ProgramKey& key) {
        const ProgramWork work(m_first, second, key);
        return work.isKnown() || (m_otherServers.areSeveral() && work.mayPrecedeReply());
    };
    return m_config.work.isEmpty() || std::ranges::any_of(keys.mid(0, mostComparedKeys), precedesWork);
}

QString ProgramTester::obstacleOfHolds(const ProgramKeys& keys) const
{
    for (const ProgramKey& key : keys) {
        const bool isLock = m_locks.isEmpty() || m_locks.contains(key) || (hasLockName(key) && !belongsToBroker(key));
        for (const ProgramTrace* trace : { &m_first, &m_second }) {
            if (trace->steps.isEmpty() || m_dataKeys.contains(key))
                continue;
            if (QString text = shortenedHoldText(*trace, key, isLock, m_budget.serverMiB, m_secrets); !text.isEmpty())
                return text;
        }
    }
    return {};
}

QString ProgramTester::obstacleOfRejections() const
{
    for (const ProgramTrace* trace : { &m_first, &m_second }) {
        const QList<ProgramRejection> rejections = ProgramRejection::allOf(*trace);
        for (const ProgramRejection& rejection : rejections) {
            const ProgramKey& key = rejection.key;
            const bool mayBeLock
                = m_locks.contains(key) || (m_possibleLocks.contains(key) && ProgramHold::of(m_first, key).mayBeLock());
            if ((rejection.isAttempt || mayBeLock) && isSelectedProgramKey(m_config, key) && !m_dataKeys.contains(key))
                return rejection.text(*trace, m_serverVersion, m_secrets);
        }
    }
    return {};
}

QString ProgramTester::obstacleOfBroker() const
{
    if (m_locks.isEmpty() || hasOwnLock() || countChecks(m_report.checks, CheckResult::Failed) > 0)
        return {};
    return StressText::tr("Only %1 was tested, which belongs to the queue library. Make sure that a job takes the "
                          "program's own lock, or name this key with %2.")
        .arg(programKeyText(m_locks.last().name), matchOptionText());
}

QString ProgramTester::obstacleOfUnseenWork() const
{
    if (!m_config.work.isEmpty() || m_hasSeenWork || m_locks.isEmpty())
        return {};

    const QString text = StressText::tr("A run that is refused %1 omits no line and no other write of a holder, so the "
                                        "lab cannot tell whether the lock stops the work.")
                             .arg(programKeyText(m_report.locks.constFirst().key));
    if (m_report.holderLines.isEmpty())
        return text;
    return text + u' '
        + StressText::tr("If \"%1\" shows the work, pass it to %2.")
              .arg(m_report.holderLines.constFirst().pattern, workOptionText());
}

// The runs for one lock may write to another, so this follows the last run.
void ProgramTester::noteUntestedWrites(const ProgramContext& context, const ProgramKey& key)
{
    if (context.keysChangedUnnamed.contains(key))
        m_blockedChecks
            += StressText::tr("A command that does not name %1 as its key changed that lock, so the lab cannot test "
                              "the command. Pass the lock to each script in KEYS.")
                   .arg(programKeyText(key.name));

    const ProgramWrites sent = context.sentWrites.value(key);
    for (const auto& [call, write] : sent.asKeyValueRange()) {
        if (!context.scheduledWrites.value(key).contains(call))
            m_blockedChecks += untestedWriteText(ProgramChecks(key.name, std::nullopt), write) + u' '
                + StressText::tr(
                    "The program sends it only after an error or in another rare case, when another run may hold %1.")
                      .arg(programKeyText(key.name));
    }
}

// A tested lock must not hide another one. A key that is named after a tested lock is only a note about its holder.
void ProgramTester::notePlainLocks()
{
    const auto isOtherLock = [this](const ProgramKey& key) {
        const auto isNamesake = [&key](const ProgramKey& lock) { return key.name.startsWith(lock.name); };
        return isSelectedProgramKey(m_config, key) && isProgramsOwnKey(m_config, key)
            && std::ranges::none_of(m_locks, isNamesake);
    };
    const ProgramKeys keys = itemsWhere(plainlyHeldKeys(m_first), isOtherLock);
    if (keys.isEmpty())
        return;

    ProgramChecks found(keys.first().name, std::nullopt);
    found.remark(ProgramCheck::Exclusion, StressText::tr("The key may be a lock that excludes nobody"),
        StressText::tr("The program takes this key with a write that refuses no run, so the key was not tested."),
        StressText::tr("If the key is a lock or a part of one, check and take it in one script or with SET NX."));
    m_report.checks.removeIf([&keys](const LockCheck& check) { return check.key == keys.first().name; });
    m_report.checks += found.results();
}

// A key that is released, named or created like a lock may be one, even if the lab could not judge it.
void ProgramTester::noteUntestedGroups()
{
    qsizetype compared = 0;
    const auto mayBeLock = [&](const ProgramKey& key) {
        return hasLockName(key)
            || (!belongsToBroker(key)
                && (m_releases.contains(key)
                    || (++compared <= mostComparedKeys && ProgramHold::of(m_first, key).mayBeLock())));
    };
    const auto isFlag = [&](const ProgramKey& key) {
        return hasLockName(key) || (m_releases.contains(key) && ProgramHold::of(m_first, key).hasMarkerValue());
    };
    const ProgramKeys keys
        = itemsWhere(m_possibleLocks, mayBeLock) + itemsWhere(m_first.readThenSetKeys(), isFlag) + m_unexaminedKeys;

    QSet<QByteArray> known = groupsOfProgramKeys(m_locks);
    for (const ProgramKey& key : keys) {
        const QByteArray group = groupPatternOf(key.name);
        if (!isSelectedProgramKey(m_config, key) || m_dataKeys.contains(key) || known.contains(group))
            continue;
        known.insert(group);
        m_report.untestedGroups.append(group);
        if (isProgramsOwnKey(m_config, key) && known.size() <= mostComparedKeys && !sharedKeys().isEmpty())
            noteUntestedKey(key);
    }
}

void ProgramTester::noteUntestedKey(const ProgramKey& key)
{
    const bool isReleased = m_releases.contains(key);
    const bool isShared = m_second.acquiredKeys().contains(key);
    ProgramChecks found(key.name, std::nullopt);
    const bool isLikeData = groupsOfProgramKeys(m_dataKeys).contains(groupPatternOf(key.name));
    if (m_unexaminedKeys.contains(key) && !isLikeData && (isReleased || hasLockName(key))) {
        m_blockedChecks += unexaminedKeysText(m_budget.keys, m_budget.keys + m_unexaminedKeys.size());
    } else if (!isShared && m_unsharedAdvice.isEmpty() && m_possibleLocks.contains(key)
        && !missedKeys().contains(key)) {
        m_unsharedAdvice = unsharedKeysText(m_second, key.name);
        found.skip(ProgramCheck::Exclusion, m_unsharedAdvice);
    } else if (isShared && isReleased && !isLikeData && hasOwnLock()) {
        // A lock that refuses nobody looks like a scratch value, so the program's other locks must not hide it.
        const bool isInside = isInsideAtomicLock(key);
        const QString text
            = StressText::tr("Each run creates and deletes %1, but a refusal of this key was not seen to "
                             "stop a run, so its writes were not tested.")
                  .arg(programKeyText(key.name));
        if (!isInside || (hasLockName(key) && ProgramHold::of(m_first, key).acquisition.keys.size() == 1))
            found.remark(ProgramCheck::Exclusion, StressText::tr("The key may be a lock that excludes nobody"), text,
                StressText::tr("Make sure that the program checks the result of the acquisition."));
        if (!isInside && hasLockName(key))
            m_blockedChecks += text;
    }

    if (hasOwnLock() && !found.results().isEmpty()) {
        m_report.checks.removeIf([&key](const LockCheck& check) { return check.key == key.name; });
        m_report.checks += found.results();
    }
}

bool ProgramTester::hasOwnLock() const
{
    return std::ranges::any_of(m_locks, [this](const ProgramKey& key) { return isProgramsOwnKey(m_config, key); });
}

void ProgramTester::advise(bool needsWork)
{
    if (m_config.trigger.isEmpty() && isIdleWorker(m_first))
        adviseTrigger(m_report, m_config, m_first);
    else if (needsWork)
        adviseWork(m_report, m_config);
}

Task<> ProgramTester::runSecond(ProgramContext& context)
{
    ProgramRun run(context, context.plan);
    co_await run.finish();
    m_second = run.trace();
    m_first.tokens.hideIn(m_first.lines, m_first.tokens, m_second.tokens);
    m_second.tokens.hideIn(m_second.lines, m_first.tokens, m_second.tokens);
}

ProgramKeys ProgramTester::missedKeys() const
{
    const auto isOwn = [this](const ProgramKey& key) { return isProgramsOwnKey(m_config, key); };
    return missedKeysOf(m_second, m_first, itemsWhere(selectedKeys(), isOwn));
}

Task<> ProgramTester::findSecondRun(ProgramContext& context)
{
    co_await runSecond(context);

    // Only the keys of the first run are examined, so the second run replaces one that has missed a lock.
    if (missedKeys().isEmpty() && hasMissedLock(m_config, m_first, m_second)) {
        adoptFirstRun(m_second);
        planLaterRuns(context);
        co_await runSecond(context);
    }

    // The first run may have left a note that its work is done.
    bool isIncomplete = sharedKeys().isEmpty() || !showsWork(sharedKeys(), m_second) || !missedKeys().isEmpty();
    for (int tries = 1; isIncomplete && tries < triesOfMissedRun; ++tries) {
        context.startsEmpty = true;
        co_await runSecond(context);
        isIncomplete = !missedKeys().isEmpty();
    }

    // A key that is neither released nor named like a lock may be a note that only the first run has to write.
    const ProgramKeys missed = missedKeys();
    for (const ProgramKey& key : missed) {
        if (hasLockName(key) || ProgramHold::of(m_first, key).isReleased())
            m_blockedChecks
                += textForProgram(StressText::tr("The first run acquired %1, but later runs missed it. If that is "
                                                 "intended, exclude the key with --ignore. %2"),
                    StressText::tr("The first run acquired %1, but later runs missed it. If that is intended, add the "
                                   "key to “Ignore”. %2"))
                       .arg(programKeyText(key.name), missedRunText(m_second, m_secrets));
    }
}

bool ProgramTester::isInsideAtomicLock(const ProgramKey& key) const
{
    const auto isInside = [&](const ProgramTrace& trace) {
        const ProgramHold hold = ProgramHold::of(trace, key);
        const auto protects = [&](const ProgramKey& other) {
            const bool mayBeLock = m_locks.contains(other) || !isSelectedProgramKey(m_config, other);
            return mayBeLock && ProgramHold::of(trace, other).overlaps(hold);
        };
        return !releasedHoldsBeside(trace, key).isEmpty() || std::ranges::any_of(trace.createdKeys(), protects);
    };
    return isInside(m_first) && isInside(m_second);
}

// A program's behavior may vary by itself, so a failure counts only if new runs repeat it. One of those runs may also
// go wrong, so there are two chances.
Task<QList<LockCheck>> ProgramTester::confirm(const KeyUnderTest& key, SchedulePositions failedPositions)
{
    QList<LockCheck> checks = key.m_checks.results();
    QByteArrayList suspects;
    for (const LockCheck& check : std::as_const(checks)) {
        if (check.result == CheckResult::Failed && !m_otherServers.canExplain(check))
            suspects.append(check.name);
    }

    for (int chance = 0; chance < 2 && !suspects.isEmpty(); ++chance) {
        ProgramChecks repeated(key.m_key.name, key.m_hold.ttl());
        const KeyUnderTest again { key.m_context, key.m_hold, key.m_twin, key.m_work, key.m_plan, repeated };
        KeyExamination confirmation(again);
        co_await confirmation.run(suspects, failedPositions);
        for (const LockCheck& check : repeated.results()) {
            if (check.result == CheckResult::Failed)
                suspects.removeAll(check.name);
        }
    }

    for (LockCheck& check : checks) {
        if (!suspects.contains(check.name))
            continue;
        if (key.m_isOwn)
            m_blockedChecks += StressText::tr("The check %1 failed once for %2, and later runs did not repeat that. "
                                              "Make sure that every run has the same work to do.")
                                   .arg(QString::fromLatin1(check.name), programKeyText(check.key));
        check.result = CheckResult::Remark;
        check.finding = StressText::tr("The check %1 failed only once").arg(QString::fromLatin1(check.name));
        check.cause = StressText::tr("This happened in only one of three attempts: %1").arg(check.cause);
    }
    co_return checks;
}

Task<> ProgramTester::examine(ProgramContext& context, ProgramKey key)
{
    ProgramHold hold = ProgramHold::of(m_second, key);
    ProgramHold twin = ProgramHold::of(m_first, key);
    if (twin.isReleased() && !hold.isReleased())
        std::swap(hold, twin);

    const ProgramWork work(m_first, m_second, key);
    if (!hold.acquisition.isConditional && (isInsideAtomicLock(key) || !work.isKnown())) {
        m_dataKeys += key;
        co_return;
    }

    const ProgramPlan plan = KeyExamination::planRuns(context, hold, twin, work);
    ProgramChecks found(key.name, hold.ttl());
    const KeyUnderTest tested { context, hold, twin, work, plan, found };
    KeyExamination examination(tested);
    const SchedulePositions failed = co_await examination.run(QByteArrayList(), SchedulePositions());
    const KeyExclusion& exclusion = examination.exclusion();
    const QString advice = sharedOwnerText(key, m_config);
    if (tested.m_isOwn && exclusion.mayShareOwner() && found.adviseIfUndecided(ProgramCheck::Exclusion, advice))
        m_ownerAdvice += advice;
    const QList<LockCheck> checks = co_await confirm(tested, failed);
    if (!found.obstacle().isEmpty() && tested.m_isOwn)
        m_blockedChecks += found.obstacle();

    const bool hadOwnLock = hasOwnLock();
    m_report.checks += checks;
    if (exclusion.isLock()) {
        m_report.locks.append(examination.lock());
        m_locks.append(key);

        // The keys that a release creates are receipts, or signals to waiters.
        for (const ProgramHold* released : { &twin, &hold })
            m_dataKeys += released->isReleased() ? released->steps.last().acquiredKeys() : ProgramKeys();
    }
    m_hasSeenWork = m_hasSeenWork || (examination.showsProtectedWork() && tested.m_isOwn);
    reportProgress();
    if (examination.isData())
        m_dataKeys += key;
    if (exclusion.needsWork())
        m_keysNeedingWork.insert(key);

    // The lines of a key that proves to be the first lock replace those of caches.
    if (!hadOwnLock && hasOwnLock())
        m_report.holderLines.clear();
    const bool isStartupLock = ProgramHold::of(m_first, key).acquisition.sentAt() < m_first.triggeredAt;
    if (!isStartupLock && (!hasOwnLock() || m_locks.contains(key)))
        addHolderLines(m_report, holderLinesOf(m_first, m_second, key, exclusion.rival().lines), m_secrets);

    if (exclusion.hasRunOutOfWork() && !m_otherServers.mayHaveQuorum(key.name))
        co_await context.trial.notTested(KeyExclusion::exhaustedWorkText());
}

bool ProgramTester::mayBeFlag(const ProgramKey& key) const
{
    const ProgramHold hold = ProgramHold::of(m_first, key);
    const bool isNamedByUser = m_config.matches.contains(key.name);
    return hold.isReleased() || isNamedByUser || (hold.ttl() && (hold.hasMarkerValue() || hasLockName(key)));
}

// A key that is read and then set counts only if the printed work follows it.
void ProgramTester::adoptFirstRun(const ProgramTrace& trace)
{
    m_first = trace;
    m_releases = trace.firstReleases();
    m_report.exitCode = trace.exitCode;
    m_possibleLocks = trace.createdKeys() + itemsWhere(trace.readThenSetKeys(), [this](const ProgramKey& key) {
        return !m_config.work.isEmpty() && mayBeFlag(key) && ProgramWork(m_first, m_first, key).isKnown();
    });
}

ProgramKeys ProgramTester::selectedKeys() const
{
    return itemsWhere(m_possibleLocks, [this](const ProgramKey& key) { return isSelectedProgramKey(m_config, key); });
}

ProgramKeys ProgramTester::sharedKeys() const
{
    const ProgramKeys flags = m_second.readThenSetKeys();
    const ProgramKeys created = m_second.acquiredKeys();
    const QSet<ProgramKey> repeated(created.begin(), created.end());

    ProgramKeys keys = itemsWhere(selectedKeys(), [&](const ProgramKey& key) { return repeated.contains(key); });
    std::stable_partition(keys.begin(), keys.end(), [this](const ProgramKey& key) { return m_releases.contains(key); });
    keys = oneKeyOfEachGroupFirst(keys);

    // A key that is read and then set can be judged only after the atomic locks that may enclose it.
    std::stable_partition(keys.begin(), keys.begin() + std::min<qsizetype>(keys.size(), m_budget.keys),
        [&flags](const ProgramKey& key) { return !flags.contains(key); });
    return keys;
}

std::optional<SteadyTime> ProgramTester::lastFirstRelease() const
{
    std::optional<SteadyTime> last;
    for (const ProgramKeys keys = selectedKeys(); const ProgramKey& key : keys) {
        if (m_releases.contains(key) && last < m_releases[key])
            last = m_releases[key];
    }
    return last;
}

} // namespace lockscope
