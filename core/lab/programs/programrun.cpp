// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programrun.h"

#include "lab/model/stresstext.h"

#include <algorithm>

namespace lockscope {

namespace {

/// A program may send its last commands and exit without reading the replies.
constexpr Milliseconds lastCommandsLimit { 20 };

qsizetype estimatedStepBytes(const ProgramStep& step)
{
    constexpr qsizetype perStep = 512;
    constexpr qsizetype perText = 48;

    qsizetype bytes = perStep + step.shape.size();
    const QByteArrayList words = step.words();
    for (const QByteArray& word : words)
        bytes += perText + word.size();
    const QList<SnapshotKey> states = step.before.keys + step.after.keys;
    for (const SnapshotKey& state : states)
        bytes += perStep + state.dump.size() + state.parts.join().size() + perText * state.parts.size();
    return bytes;
}

} // namespace

Task<> resetProgramServer(ProgramContext& context)
{
    if (context.startsEmpty)
        co_await context.sandbox.removeAll();
    co_await context.sandbox.skipTime();
    co_await context.sandbox.remove(context.createdKeys);
}

ProgramRun::ProgramRun(ProgramContext& context)
    : m_context(context)
    , m_proxy(context.sandbox.specs(), [&trial = context.trial] { trial.wake(); })
    , m_reader(context.sandbox.writeCommands())
    , m_watched(context.createdKeys.cbegin(), context.createdKeys.cend())
{
    m_proxy.passOnlyOnRequest();
}

Task<> ProgramRun::start()
{
    Trial& trial = m_context.trial;
    if (m_context.runs >= m_context.budget.runs)
        co_await trial.notTested(
            StressText::tr("The test reached its limit of %1 runs. Select fewer keys.").arg(m_context.budget.runs));
    const Status listening = m_proxy.listen();
    if (!listening)
        co_await trial.notTested(StressText::tr("The sandbox failed: %1").arg(listening.error().detail));

    const quint16 port = m_proxy.doors().constFirst().endpoint().port;
    m_process = std::make_unique<ProgramProcess>(m_context.config, port, [&trial] { trial.wake(); });
    m_deadline = steadyNow() + m_context.budget.connection;
    ++m_context.runs;
    m_context.onRunStarted();
}

Task<bool> ProgramRun::next()
{
    if (!m_process)
        co_await start();

    std::optional<StepProxy::Waiting> command;
    const auto hasCommand = [this, &command] {
        command = m_proxy.waiting();
        return command.has_value();
    };
    const auto hasNews = [this, &hasCommand] { return hasCommand() || m_process->exitCode().has_value(); };
    co_await m_context.trial.waitUntil(hasNews, m_deadline);
    if (!command && m_process->exitCode())
        co_await m_context.trial.waitFor(hasCommand, lastCommandsLimit);

    m_trace.isFull = command && m_recordedBytes > qsizetype(m_context.budget.recordedMiB) * 1024 * 1024;
    if (!command || steadyNow() > m_deadline || m_trace.isFull) {
        if (!command)
            m_trace.exitCode = m_process->exitCode();
        kill();
        co_return false;
    }

    if (!m_trace.connectedAt) {
        m_trace.connectedAt = steadyNow();
        m_deadline = steadyNow() + m_context.runLimit;
    }
    m_connection = command->connection;
    m_step = m_reader.read(m_connection, command->words);
    co_return true;
}

bool ProgramRun::needsSnapshots() const
{
    if (m_step.isQueued || m_step.isBlocking() || m_step.keys.isEmpty())
        return false;
    const auto isWatched = [this](const QByteArray& name) {
        return m_watched.contains(ProgramKey { m_step.database, name });
    };
    return m_step.isConditional || std::ranges::any_of(m_step.keys, isWatched);
}

Task<> ProgramRun::forward()
{
    m_proxy.pass(m_connection, m_step.commands.back(), std::nullopt);
    const auto isAnswered = [this] { return m_proxy.isAnswered(m_connection); };
    const SteadyTime deadline = steadyNow() + programlimits::connection;
    co_await m_context.trial.waitUntil(isAnswered, deadline);
}

Task<> ProgramRun::pass()
{
    if (needsSnapshots()) {
        m_step.before = co_await m_context.sandbox.read(m_step.database, m_step.keys);
        co_await forward();
        m_step.after = co_await m_context.sandbox.read(m_step.database, m_step.keys);
    } else {
        m_proxy.pass(m_connection, m_step.commands.back(), std::nullopt);
    }
    record();
}

// Before Redis 7, a snapshot reads the clock too.
Task<bool> ProgramRun::passAndWatchClock()
{
    ProgramSandbox& sandbox = m_context.sandbox;
    m_step.before = co_await sandbox.read(m_step.database, m_step.keys);
    const QByteArray earlier = co_await sandbox.clockReadings();
    co_await forward();
    const QByteArray later = co_await sandbox.clockReadings();
    m_step.after = co_await sandbox.read(m_step.database, m_step.keys);
    record();
    co_return earlier != later;
}

void ProgramRun::fail(StepProxy::Failure failure) { m_proxy.pass(m_connection, m_step.commands.back(), failure); }

void ProgramRun::record()
{
    m_recordedBytes += estimatedStepBytes(m_step);
    if (m_step.isQueued || m_step.reply().startsWith("-NOSCRIPT"))
        return;

    m_trace.steps.append(m_step);
    for (const QByteArray& name : std::as_const(m_step.keys)) {
        if (const ProgramKey key { m_step.database, name }; m_step.acquires(key))
            m_watched.insert(key);
    }
}

Task<> ProgramRun::finish()
{
    for (;;) {
        const bool hasStep = co_await next();
        if (!hasStep)
            co_return;
        co_await pass();
    }
}

Task<bool> ProgramRun::killWhenHolding(ProgramKey key, bool needsTtl)
{
    bool hasAcquired = false;
    for (;;) {
        const bool hasStep = co_await next();
        if (!hasStep)
            co_return false;
        co_await pass();

        hasAcquired = hasAcquired || m_step.acquires(key);
        const SnapshotKey* const state = m_step.stateAfter(key);
        if (hasAcquired && state && (state->ttlMs >= 0 || !needsTtl)) {
            kill();
            co_return true;
        }
    }
}

void ProgramRun::kill()
{
    m_trace.endedAt = steadyNow();
    m_process->kill();
}

} // namespace lockscope
