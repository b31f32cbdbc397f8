// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programrun.h"

#include "base/text/globpattern.h"
#include "lab/model/stresstext.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

/// A program may send its last commands and exit without reading the replies.
constexpr Milliseconds lastCommandsLimit { 20 };
/// A program may exit as soon as it has sent its response, which the trigger has yet to print.
constexpr Milliseconds lastResponseLimit { 1000 };
/// For the lines that match the pattern of the work, and again for all others.
constexpr qsizetype recordedLineBytes = qsizetype(4) * 1024 * 1024;
/// Bounds how often a run's connections and its written keys are examined.
constexpr qsizetype observedShapesOfRun = 32;

ProgramPlan withTriggerDelay(ProgramPlan plan, Milliseconds delay)
{
    plan.triggerDelay = delay;
    return plan;
}

qsizetype estimatedStepBytes(const ProgramStep& step)
{
    constexpr qsizetype perStep = 512;
    constexpr qsizetype perText = 48;

    const auto addWord = [](qsizetype bytes, const QByteArray& word) { return bytes + perText + word.size(); };
    qsizetype bytes = std::ranges::fold_left(step.words(), perStep + step.shape.size(), addWord);
    for (const SnapshotKey& state : step.before.keys + step.after.keys)
        bytes += std::ranges::fold_left(state.parts, perStep + state.dump.size(), addWord);
    return bytes;
}

} // namespace

bool isSelectedProgramKey(const ProgramConfig& config, const ProgramKey& key)
{
    return (config.matches.isEmpty() || globsMatch(config.matches, key.name)) && !globsMatch(config.ignores, key.name);
}

bool isProgramsOwnKey(const ProgramConfig& config, const ProgramKey& key)
{
    const auto names = [&key](const QByteArray& pattern) {
        return globsMatch({ pattern }, key.name) && (!pattern.startsWith('*') || pattern.contains(key.name));
    };
    return !belongsToBroker(key) || std::ranges::any_of(config.matches, names);
}

ProgramRun::ProgramRun(ProgramContext& context, ProgramPlan plan)
    : m_context(context)
    , m_proxy(context.sandbox.specs(), [&trial = context.trial] { trial.wake(); })
    , m_reader(context.sandbox.writeCommands(), context.scripts)
    , m_workPattern(context.config.work)
    , m_isUndisturbed(plan.attempt.isEmpty())
    , m_lock(plan.routine.key)
    , m_watch(plan.routine, context.undecidedKeys.contains(m_lock) ? Milliseconds(0) : context.budget.overtime)
    , m_pace(withTriggerDelay(std::move(plan), context.plan.triggerDelay), steadyNow())
    , m_watched(context.createdKeys.cbegin(), context.createdKeys.cend())
{
    m_proxy.passOnlyOnRequest();
    m_proxy.acceptAnyLogin();
}

Task<> ProgramRun::start()
{
    Trial& trial = m_context.trial;
    if (m_context.runs >= m_context.budget.runs)
        co_await trial.notTested(
            StressText::tr("The test reached its limit of %1 runs. Select fewer keys.").arg(m_context.budget.runs));

    co_await m_context.sandbox.skipTime();
    if (m_context.startsEmpty)
        co_await m_context.sandbox.removeAll();
    const ProgramKeys keys = m_context.createdKeys + std::exchange(m_context.placedKeys, {}).values();
    for (const ProgramKey& key : keys)
        co_await m_context.sandbox.remove(key);

    const Status listening = m_proxy.listen(m_context.config.redisPort);
    if (!listening)
        co_await trial.notTested(StressText::tr("The sandbox failed: %1").arg(listening.error().detail));

    m_port = m_proxy.doors().constFirst().endpoint().port;
    m_trace.startedAt = steadyNow();
    m_process = launch(m_shutdownTime ? ProgramProcess::Role::Daemon : ProgramProcess::Role::Program);
    ++m_context.runs;
    m_context.onRunStarted();
}

std::unique_ptr<ProgramProcess> ProgramRun::launch(ProgramProcess::Role role)
{
    ProgramProcess::Observer observer;
    observer.onExit = [this] { m_context.trial.wake(); };
    observer.onLine = [this, role](ProgramLine line) {
        line.isFromTrigger = role == ProgramProcess::Role::Trigger;
        if (!line.isFromTrigger)
            m_pace.noteProgramOutput(line.at);
        recordLine(std::move(line));
    };
    return std::make_unique<ProgramProcess>(m_context.config, role, m_port, observer);
}

void ProgramRun::recordLine(ProgramLine line)
{
    constexpr qsizetype perLine = 96;
    line.matchesWork = m_workPattern.matches(line.text);
    if (m_workPattern.isTooSlow()) {
        endBy(line.at);
        m_watch.cancel();
        m_context.trial.wake();
    } else if (line.matchesWork) {
        if (!std::exchange(m_hasPrintedWork, true))
            observeConnections();
        m_pace.noteWork(line.at);
        m_context.trial.wake();
    }

    qsizetype& bytes = line.matchesWork ? m_workLineBytes : m_otherLineBytes;
    if (bytes > recordedLineBytes) {
        m_trace.isOutputCut = true;
        return;
    }
    bytes += perLine + 2 * line.text.size();
    if (m_watch.isActive()) {
        ProgramLines shown { line };
        m_trace.tokens.hideIn(shown, m_context.first.tokens, m_context.second.tokens);
        m_watch.noteLine(shown.constFirst());
    }
    m_trace.lines.append(std::move(line));
}

WorkWatch& ProgramRun::watch()
{
    readOutput();
    noteStalls();
    return m_watch;
}

SteadyTime ProgramRun::deadline() const
{
    if (m_watch.isOver())
        return SteadyTime::min();
    const SteadyTime planned = plannedEnd();
    return m_watch.awaitsAnswer() && m_pace.isAnswered() ? planned : std::max(planned, m_watch.deadline());
}

// A CPU quota that stops the lab also stops the program.
void ProgramRun::noteStalls()
{
    const SteadyTime since = steadyNow() - m_context.trial.runningTime();
    if (since > m_runningSince)
        m_watch.noteStall(since - std::exchange(m_runningSince, since));
}

void ProgramRun::noteReaction()
{
    const bool hasFinished = m_trace.exitCode || (m_trace.isAnswered && m_watch.awaitsAnswer());
    m_trace.reaction = m_watch.result(steadyNow(), hasFinished);
    if (m_trace.isSilent() || m_trace.reaction.kind == RunReaction::Kind::WorksOn)
        m_context.undecidedKeys.insert(m_lock);
}

// On a busy machine with many sockets, this can take seconds.
void ProgramRun::observeConnections()
{
    const SteadyTime start = steadyNow();
    if (m_process)
        m_context.otherServers.observe(m_process->processes(), m_port);
    m_pace.noteDelay(steadyNow() - start);
}

void ProgramRun::readOutput()
{
    m_process->readOutput();
    if (m_trigger)
        m_trigger->readOutput();
}

void ProgramRun::copyOutputTo(ProgramReport& report) const
{
    if (m_process)
        report.output = m_context.secrets.shownLines(m_process->lastLines());
    if (m_trigger)
        report.triggerOutput = m_context.secrets.shownLines(m_trigger->lastLines());
}

void ProgramRun::tendTrigger()
{
    readOutput();
    noteStalls();
    if (m_pace.isTriggerRunning() && m_trigger->exitCode()) {
        const TriggerEnd end = triggerEndOf(m_context.config.trigger, *m_trigger->exitCode(), m_trigger->lastLines());
        m_trace.triggerEndedAt = steadyNow();
        m_pace.noteTriggerEnd(end, steadyNow());
        if (!m_pace.hasTriggerFailed())
            m_watch.noteTriggerEnd();
    }

    const bool isDue = m_pace.nextTrigger().value_or(SteadyTime::max()) <= steadyNow();
    if (!isDue || m_process->exitCode())
        return;
    m_trigger.reset();
    m_trace.triggeredAt = steadyNow();
    m_trace.triggerEndedAt.reset();
    m_pace.noteTriggerStart(steadyNow());
    m_context.plan.triggerDelay = m_pace.nextTriggerDelay();
    m_trigger = launch(ProgramProcess::Role::Trigger);
}

/// Also returns when the program exits, and at the deadline.
Task<> ProgramRun::awaitCommand()
{
    Trial& trial = m_context.trial;
    const auto hasCommand = [this] { return m_proxy.waiting().has_value(); };
    const auto nextEvent = [this] { return std::min(deadline(), m_pace.nextTrigger().value_or(SteadyTime::max())); };
    while (!hasCommand() && !m_process->exitCode()) {
        tendTrigger();
        if (steadyNow() >= deadline())
            co_return;

        const SteadyTime until = nextEvent();
        const auto hasNews = [&] {
            return hasCommand() || m_process->exitCode() || nextEvent() < until
                || (m_pace.isTriggerRunning() && m_trigger->exitCode());
        };
        co_await trial.waitUntil(hasNews, until);
    }

    const auto hasResponse = [&] { return hasCommand() || !m_trigger || m_trigger->exitCode(); };
    co_await trial.waitFor(hasCommand, lastCommandsLimit);
    co_await trial.waitFor(hasResponse, lastResponseLimit);
}

Task<bool> ProgramRun::next()
{
    if (m_isStepWaiting)
        co_return true;
    if (!m_process)
        co_await start();

    // A stall or a line during the wait for the last commands may postpone the deadline.
    do {
        co_await awaitCommand();
        readOutput();
        noteStalls();
    } while (!m_proxy.waiting() && !m_process->exitCode() && steadyNow() < deadline());

    const SteadyTime now = steadyNow();
    if (m_shutdownTime && !m_trace.signaledAt && !m_process->exitCode() && now >= deadline()) {
        m_trace.signaledAt = now;
        m_earliestEnd = now + *m_shutdownTime;
        m_latestEnd = m_earliestEnd;
        m_process->terminate();
        co_await awaitCommand();
    }

    const std::optional<StepProxy::Waiting> command = m_proxy.waiting();
    m_trace.isFull = command && m_recordedBytes > qsizetype(m_context.budget.recordedMiB) * 1024 * 1024;
    if (!command || now > deadline() || m_trace.isFull) {
        if (!command)
            m_trace.exitCode = m_process->exitCode();
        m_trace.isAnswered = m_pace.isAnswered() && !m_trace.isFull;
        if (m_pace.hasTriggerFailed())
            m_trace.triggerFailure = m_trigger->exitCode();
        noteReaction();
        kill();
        if (m_workPattern.isTooSlow())
            co_await m_context.trial.notTested(
                StressText::tr("The pattern of the work backtracks too much on the program's output. Simplify the "
                               "regular expression, and avoid nested repetitions such as (a+)+."));
        co_return false;
    }

    // The command comes first, because it may forbid another try of the trigger.
    announce(*command);
    tendTrigger();
    co_return true;
}

void ProgramRun::announce(const StepProxy::Waiting& command)
{
    m_trace.connectedAt = m_trace.connectedAt.value_or(steadyNow());
    m_connection = command.connection;
    m_step = m_reader.read(m_connection, command.words);

    // An attempt that comes this late is a daemon's next turn, and not the retry of a waiter that may give up.
    const bool isOverdue = m_watch.isPastMinimum(m_step.sentAt()) && m_step.sentAt() > plannedEnd();
    if (isOverdue && m_context.config.trigger.isEmpty())
        endBy(plannedEnd());
    m_pace.noteCommand(m_step, m_step.isConditional || needsSnapshots());
    m_watch.noteCommand(m_step);
    if (const qsizetype password = passwordPlace(command.words); password > 0)
        m_context.secrets.add(QString::fromUtf8(command.words[password]));
    m_isStepWaiting = true;
    m_trace.tokens.learn(m_step);

    // The program is alive while it awaits this reply. A client may connect to further servers only after this one.
    if (needsSnapshots() && m_observedShapes.size() < observedShapesOfRun && !m_observedShapes.contains(m_step.shape)) {
        m_observedShapes.insert(m_step.shape);
        observeConnections();
    }
}

// Whatever has been printed by now cannot depend on the reply.
void ProgramRun::send(std::optional<StepProxy::Failure> failure)
{
    readOutput();
    m_isStepWaiting = false;
    m_step.commands.back()->sentAt = steadyNow();
    m_proxy.pass(m_connection, m_step.commands.back(), failure);
}

void ProgramRun::fail(StepProxy::Failure failure)
{
    send(failure);
    if (m_failedSteps.size() < mostComparedKeys)
        m_failedSteps.append(m_step);
}

ProgramKeys ProgramRun::unnamedLocks() const
{
    const bool mayReachAnyKey = m_step.isConditional || m_step.shape.contains(" FLUSH");
    const QByteArrayList words = m_step.hasWriteCommand ? m_step.words() : QByteArrayList();
    const auto mayChange = [&](const ProgramKey& key) {
        return key.database == m_step.database && !m_step.names(key) && (mayReachAnyKey || words.contains(key.name));
    };
    const bool runsNow = !m_step.isQueued && !m_step.isBlocking();
    return runsNow ? itemsWhere(m_context.createdKeys.mid(0, mostComparedKeys), mayChange) : ProgramKeys();
}

bool ProgramRun::needsSnapshots() const
{
    if (m_step.isQueued || m_step.isBlocking() || m_step.keys.isEmpty())
        return false;
    const auto isWatched = [this](const ProgramKey& key) { return m_watched.contains(key); };
    return m_step.isConditional || m_step.followsRead || std::ranges::any_of(m_step.keys, isWatched);
}

Task<> ProgramRun::pass()
{
    // The other holder needs the deadline or the heartbeat that a holder writes to another key.
    const bool isPlainWrite = m_step.hasWriteCommand && !m_step.isQueued && !m_step.isBlocking() && !needsSnapshots();
    const bool isSampled = m_isUndisturbed && isPlainWrite && !m_writtenShapes.contains(m_step.shape)
        && m_writtenShapes.size() + m_step.keys.size() <= observedShapesOfRun;
    if (isSampled)
        m_writtenShapes.insert(m_step.shape);

    const ProgramKeys unnamed = unnamedLocks();
    if (isSampled || needsSnapshots() || !unnamed.isEmpty()) {
        m_step.before = co_await m_context.sandbox.read(m_step.database, m_step.keys + unnamed);
        send(std::nullopt);
        const auto isAnswered = [this] { return m_proxy.isAnswered(m_connection); };
        co_await m_context.trial.waitUntil(isAnswered, steadyNow() + programlimits::connection);
        m_step.after = co_await m_context.sandbox.read(m_step.database, m_step.keys + unnamed);
    } else {
        send(std::nullopt);
    }

    m_context.keysChangedUnnamed += itemsWhere(unnamed, [this](const ProgramKey& key) { return m_step.harms(key); });
    for (KeySnapshot* const snapshot : { &m_step.before, &m_step.after })
        snapshot->keys.removeIf([&unnamed](const SnapshotKey& state) { return unnamed.contains(programKeyOf(state)); });
    record();
}

void ProgramRun::record()
{
    m_recordedBytes += estimatedStepBytes(m_step);
    if (m_step.isQueued || m_step.reply().startsWith("-NOSCRIPT"))
        return;

    m_trace.steps.append(m_step);
    m_trace.tokens.learn(m_step);
    for (const ProgramKey& key : std::as_const(m_step.keys)) {
        if (m_step.acquires(key)) {
            m_watched.insert(key);
            if (isSelectedProgramKey(m_context.config, key) && !isBrokerMutex(key))
                m_pace.noteAcquisition(key, m_step.sentAt());
        } else if (m_step.shortens(key)) {
            m_pace.noteShortenedTtl(key, m_step.sentAt());
        } else if (m_step.deletes(key)) {
            m_pace.noteRelease(key, m_step.sentAt());
        }
    }
}

Task<bool> ProgramRun::runUpTo(StepTest isDue)
{
    while (co_await next()) {
        if (isDue(m_step))
            co_return true;
        co_await pass();
    }
    co_return false;
}

Task<bool> ProgramRun::finish(StepTest isLast)
{
    while (co_await next()) {
        co_await pass();
        if (isLast && isLast(m_step)) {
            kill();
            co_return true;
        }
    }
    co_return false;
}

void ProgramRun::kill()
{
    m_trace.endedAt = steadyNow();
    observeConnections();
    if (m_trigger)
        m_trigger->kill();
    m_process->kill();
    m_proxy.stopListening();

    // A blocked command such as BRPOP would take the job of the next run.
    m_proxy.closeConnections(m_isStepWaiting ? std::optional(m_connection) : std::nullopt);
    m_trace.tokens.hideIn(m_trace.lines, m_context.first.tokens, m_context.second.tokens);

    const ProgramTrace sent { m_trace.steps + m_failedSteps };
    for (const ProgramKeys keys = m_context.createdKeys.mid(0, mostComparedKeys); const ProgramKey& key : keys)
        m_context.sentWrites[key].insert(sent.writesOn(key));
}

} // namespace lockscope
