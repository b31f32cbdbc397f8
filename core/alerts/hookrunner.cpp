// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/hookrunner.h"

#include "alerts/alerttext.h"
#include "alerts/hookcommand.h"
#include "alerts/hooknotice.h"
#include "alerts/noticejson.h"
#include "base/async/singleshot.h"
#include "base/durationtext.h"
#include "base/platform/childenvironment.h"
#include "base/text/bytetext.h"

#include <QDateTime>
#include <QRegularExpression>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostHookOutput = 4096;
constexpr Milliseconds longestRetryDelay = 5min;
/// An undelivered resolution leaves an incident open in the receiver, so it matters for a long time.
constexpr Milliseconds resolutionMatters = 24h;
/// Nothing announces that a pending alert went away, so its retries need an end of their own.
constexpr int mostPendingTries = 3;

QString shownOutput(const QByteArray& output, const QStringList& command)
{
    // Masking comes first: truncation could cut a URL so that its rest is no longer recognised.
    const QByteArray masked = withoutHookSecrets(output, command);
    QStringList lines;
    for (const QByteArray& line : masked.last(std::min(masked.size(), mostHookOutput)).trimmed().split('\n'))
        lines += displayText(line);
    return lines.join(QLatin1Char('\n'));
}

/// 0 unless the hook has passed on a receiver's request to wait.
Milliseconds requestedPause(const QByteArray& output)
{
    static const QRegularExpression line(
        QStringLiteral("^Retry-After: *([0-9]{1,9})\\s*$"), QRegularExpression::MultilineOption);
    return std::min<Milliseconds>(
        std::chrono::seconds(line.match(QString::fromLatin1(output)).captured(1).toInt()), 1h);
}

bool isSameDelivery(const HookTask& one, const HookTask& other)
{
    return one.hook.name == other.hook.name && one.notice.id == other.notice.id;
}

bool isActionTask(const HookTask& task) { return task.notice.state == NoticeState::Action; }

/// The receiver never saw `undelivered`, so the newer message must also retire the labels that one replaced.
void inheritFrom(const HookTask& undelivered, HookTask& newer)
{
    if (undelivered.notice.replaces)
        newer.notice.replaces = undelivered.notice.replaces;
}

} // namespace

HookRunner::HookRunner(QObject* parent)
    : QObject(parent)
{
    setUpSingleShot(m_retry, this, &HookRunner::startMore);
}

HookRunner::~HookRunner() = default;

void HookRunner::setHooks(const QList<AlertHook>& hooks)
{
    m_hooks = hooks;
    const auto update = [&hooks](HookTask& task) {
        const auto found = std::ranges::find(hooks, task.hook.name, &AlertHook::name);
        if (found != hooks.end())
            task.hook = *found;
        return found != hooks.end();
    };
    for (const auto& running : m_running)
        running->mayRetry
            = running->mayRetry && hooks.end() != std::ranges::find(hooks, running->task.hook.name, &AlertHook::name);
    for (auto waiting = m_waiting.begin(); waiting != m_waiting.end();) {
        waiting->notBefore = {}; // the edit may have fixed the hook
        waiting = update(waiting->task) ? std::next(waiting) : m_waiting.erase(waiting);
    }
    startMore();
}

void HookRunner::add(HookTask task)
{
    const auto isSame = [&task](const HookTask& other) { return isSameDelivery(task, other); };
    if (task.isRepeat
        && (std::ranges::any_of(m_waiting, isSame, &Waiting::task)
            || std::ranges::any_of(m_running, [&](const auto& running) { return isSame(running->task); })))
        return;
    std::erase_if(m_waiting, [&](const Waiting& waiting) {
        const bool isReplaced = isSame(waiting.task) && (waiting.task.tries > 0 || waiting.task.isRepeat);
        if (isReplaced)
            inheritFrom(waiting.task, task);
        return isReplaced;
    });
    const auto actions = std::ranges::count_if(m_waiting, isActionTask, &Waiting::task);
    if (m_waiting.size() >= mostWaiting || (isActionTask(task) && actions >= mostWaitingActions)) {
        // An announcement never displaces an alert.
        const bool isRejected = actions == 0 && isActionTask(task);
        const auto dropped
            = actions > 0 ? std::ranges::find_if(m_waiting, isActionTask, &Waiting::task) : m_waiting.begin();
        const HookTask oldest = isRejected ? task : dropped->task;
        if (!isRejected)
            m_waiting.erase(dropped);
        ++m_counts[oldest.hook.name].dropped;
        HookRun run { oldest.hook.name, oldest.notice.id, oldest.notice.state, QDateTime::currentMSecsSinceEpoch() };
        run.result = AlertText::tr("not delivered: the queue is full");
        Q_EMIT finished(run);
        if (isRejected)
            return;
    }
    m_waiting.push_back({ std::move(task), {} });
    startMore();
}

void HookRunner::cancelRetries(const QString& noticeId)
{
    const auto isOutdated = [&noticeId](const HookTask& task) {
        return task.notice.id == noticeId && task.notice.state != NoticeState::Resolved;
    };
    for (const auto& running : m_running)
        running->mayRetry = running->mayRetry && !isOutdated(running->task);
    std::erase_if(m_waiting, [&](const Waiting& waiting) {
        const bool isCancelled = isOutdated(waiting.task) && (waiting.task.tries > 0 || waiting.task.isRepeat);
        m_counts[waiting.task.hook.name].dropped += isCancelled && !waiting.task.isRepeat ? 1 : 0;
        return isCancelled;
    });
}

QList<HookTask> HookRunner::open() const
{
    QList<HookTask> tasks;
    for (const auto& running : m_running)
        tasks += running->task;
    for (const Waiting& waiting : m_waiting)
        tasks += waiting.task;
    return tasks;
}

QList<HookCounts> HookRunner::counts() const
{
    const QList<HookTask> tasks = open();
    QList<HookCounts> all;
    for (const AlertHook& hook : m_hooks) {
        HookCounts counted = m_counts.value(hook.name);
        counted.hook = hook.name;
        counted.queued = quint64(
            std::ranges::count_if(tasks, [&hook](const HookTask& task) { return task.hook.name == hook.name; }));
        all += counted;
    }
    return all;
}

SteadyTime HookRunner::dueAt(const Waiting& waiting) const
{
    return std::max(waiting.notBefore, m_pausedUntil.value(waiting.task.hook.name));
}

void HookRunner::startMore()
{
    const SteadyTime now = steadyNow();
    while (m_running.size() < mostAtOnce) {
        const auto isReady = [&](const Waiting& waiting) {
            return dueAt(waiting) <= now && std::ranges::none_of(m_running, [&waiting](const auto& running) {
                return running->task.hook.name == waiting.task.hook.name;
            });
        };
        // New messages go before repeats and retries, which may each take the hook's whole time limit.
        auto next = std::ranges::find_if(m_waiting, [&](const Waiting& waiting) {
            return waiting.task.tries == 0 && !waiting.task.isRepeat && !isActionTask(waiting.task) && isReady(waiting);
        });
        if (next == m_waiting.end())
            next = std::ranges::find_if(
                m_waiting, [&](const Waiting& waiting) { return !isActionTask(waiting.task) && isReady(waiting); });
        if (next == m_waiting.end())
            next = std::ranges::find_if(m_waiting, isReady);
        if (next == m_waiting.end())
            break;
        const HookTask task = next->task;
        m_waiting.erase(next);
        start(task);
    }
    SteadyTime wakeAt = SteadyTime::max();
    for (const Waiting& waiting : m_waiting)
        wakeAt = dueAt(waiting) > now ? std::min(wakeAt, dueAt(waiting)) : wakeAt;
    if (wakeAt != SteadyTime::max())
        m_retry.start(std::chrono::ceil<Milliseconds>(wakeAt - now));
}

void HookRunner::start(const HookTask& task)
{
    m_running.push_back(std::make_unique<Running>());
    Running& running = *m_running.back();
    running.task = task;
    running.startedMs = QDateTime::currentMSecsSinceEpoch();
    running.startedAt = steadyNow();
    running.process = std::make_unique<ChildProcess>(ChildOptions { .guardsGroup = true });
    ChildProcess& process = *running.process;
    QProcessEnvironment environment = environmentForChildren();
    environment.insert(QStringLiteral("LOCKSCOPE_REPEAT_SECONDS"),
        QString::number(std::chrono::ceil<std::chrono::seconds>(task.hook.repeat).count()));
    process.setProcessEnvironment(environment);
    process.setProcessChannelMode(QProcess::MergedChannels);
    connect(&process, &QProcess::readyRead, this, [&running] { readOutput(running); });
    connect(
        &process, &QProcess::finished, this, [this, &running] { end(running); }, Qt::QueuedConnection);
    connect(
        &process, &QProcess::errorOccurred, this,
        [this, &running](QProcess::ProcessError error) {
            if (error == QProcess::FailedToStart)
                end(running);
        },
        Qt::QueuedConnection);
    setUpSingleShot(running.limit, this, [&running] {
        running.isOverdue = true;
        running.process->killAll();
    });
    running.limit.start(task.hook.limit);
    process.launch(hookProgram(task.hook), task.hook.command.mid(1));
    process.write(noticeToJson(task.hook.wantsWholeKeys ? task.notice : noticeWithShortKeys(task.notice)) + '\n');
    process.closeWriteChannel();
}

void HookRunner::readOutput(Running& running)
{
    running.output += running.process->readAll();
    if (running.output.size() > 8 * mostHookOutput)
        running.output = running.output.last(4 * mostHookOutput);
}

QString HookRunner::failureOf(const Running& running)
{
    const ChildProcess& process = *running.process;
    const AlertHook& hook = running.task.hook;
    if (running.isOverdue)
        return AlertText::tr("did not finish within %1 and was killed").arg(durationText(hook.limit));
    if (process.error() == QProcess::FailedToStart)
        return AlertText::tr("%1 cannot be started: %2").arg(hookProgramText(hook), process.errorString());
    if (process.exitStatus() == QProcess::CrashExit)
        return AlertText::tr("crashed");
    return process.exitCode() == 0 ? QString() : AlertText::tr("exited with status %1").arg(process.exitCode());
}

std::optional<Milliseconds> HookRunner::retry(HookTask task, bool isPermanent)
{
    const auto newer = std::ranges::find_if(
        m_waiting, [&task](const Waiting& waiting) { return isSameDelivery(task, waiting.task); });
    if (newer != m_waiting.end()) {
        inheritFrom(task, newer->task);
        return {};
    }
    ++task.tries;
    const Milliseconds age(QDateTime::currentMSecsSinceEpoch() - task.notice.changedMs);
    const bool isOutdated
        = ((task.notice.state == NoticeState::Resolved || isActionTask(task)) && age > resolutionMatters)
        || (task.notice.state == NoticeState::Pending && task.tries >= mostPendingTries);
    if (isPermanent || isOutdated || m_retryDelay == 0ms) {
        ++m_counts[task.hook.name].dropped;
        return {};
    }
    if (const auto current = std::ranges::find(m_hooks, task.hook.name, &AlertHook::name); current != m_hooks.end())
        task.hook = *current;
    const Milliseconds longest
        = task.hook.repeat > 0ms ? std::min(task.hook.repeat, longestRetryDelay) : longestRetryDelay;
    const Milliseconds delay = std::min<Milliseconds>(m_retryDelay * (1 << std::min(task.tries - 1, 16)), longest);
    m_waiting.push_back({ std::move(task), steadyNow() + delay });
    return delay;
}

void HookRunner::end(Running& running)
{
    readOutput(running);
    const HookTask task = running.task;
    HookRun run { task.hook.name, task.notice.id, task.notice.state, running.startedMs };
    run.tookMs = std::chrono::duration_cast<Milliseconds>(steadyNow() - running.startedAt).count();
    run.output = shownOutput(running.output, task.hook.command);
    run.result = failureOf(running);
    run.hasSucceeded = run.result.isEmpty();
    run.isRepeat = task.isRepeat;
    const bool isPermanent = !running.mayRetry || running.process->exitCode() == permanentFailure;
    const Milliseconds pause = run.hasSucceeded ? 0ms : requestedPause(running.output);
    if (pause > 0ms)
        m_pausedUntil.insert(run.hook, steadyNow() + pause);
    running.process->disconnect(this);
    running.process.release()->deleteLater(); // it may be in one of its own signals
    std::erase_if(m_running, [&running](const auto& one) { return one.get() == &running; });
    ++m_counts[run.hook].runs;
    if (!run.hasSucceeded) {
        ++m_counts[run.hook].failures;
        if (const std::optional<Milliseconds> delay = retry(task, isPermanent))
            run.result = AlertText::tr("%1; retrying in %2").arg(run.result, durationText(std::max(*delay, pause)));
    }
    Q_EMIT finished(run);
    startMore();
}

} // namespace lockscope

#include "moc_hookrunner.cpp"
