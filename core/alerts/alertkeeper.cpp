// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertkeeper.h"

#include "alerts/actionnotice.h"
#include "alerts/alertmemory.h"
#include "alerts/alerttext.h"
#include "alerts/recorderalerts.h"
#include "base/async/singleshot.h"
#include "base/files/damagedfile.h"
#include "base/progresslog.h"
#include "errors/diagnosis.h"
#include "errors/errortext.h"

#include <QFile>
#include <QFileInfo>
#include <QPointer>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostKeptRuns = 50;
/// What only grows older may wait for the disk; what is told may not.
constexpr Milliseconds saveDelay = 2s;
/// Readers take a state that is older than two heartbeats for outdated.
constexpr Milliseconds shortestHeartbeat = 10s;
constexpr Milliseconds longestHeartbeat = 30s;
constexpr auto repeatCheckInterval = 1s;
/// Of a million locks in trouble much is to be written: so many times longer it waits.
constexpr int restOfSaves = 20;
/// The timer of a planned evaluation fires at least this often, so that its lateness shows a stopped process.
constexpr Milliseconds longestLookDelay = 1s;
constexpr Milliseconds stoppedLookLateness = 2s;
/// The watch reports a stall within a second.
constexpr Milliseconds lookDelayAfterStop = 1500ms;

bool wantsPendingAlerts(const AlertHook& hook) { return hook.states.contains(NoticeState::Pending); }

} // namespace

AlertKeeper::AlertKeeper(const Options& options, const Clock& clock)
    : m_options(options)
    , m_clock(clock)
    , m_judge(std::make_unique<AlertJudge>(options.setting))
    , m_ownFaults(options.setting.server)
    , m_lock(options.files.state)
    , m_rulesFollower(options.rulesFile)
    , m_silencesFollower(options.files.silences)
{
    m_look.setTimerType(Qt::PreciseTimer);
    setUpSingleShot(m_look, this, &AlertKeeper::lookIfDue);
    setUpSingleShot(m_save, this, &AlertKeeper::save);
    connect(&m_hooks, &HookRunner::finished, this, &AlertKeeper::noteRun);
    connect(&m_rulesFollower, &FileFollower::changed, this, [this] {
        const Result<bool> isNew = readRules();
        if (!isNew)
            m_faults = { errorMessage(isNew.error()) };
        else if (!*isNew)
            return;
        look();
        Q_EMIT rulesRead();
    });
    connect(&m_silencesFollower, &FileFollower::changed, this, &AlertKeeper::reloadSilences);
    connect(&m_repeat, &QTimer::timeout, this, &AlertKeeper::repeat);
}

AlertKeeper::~AlertKeeper()
{
    if (m_isForWindow && m_isBegun)
        QFile::remove(m_options.files.state);
    else
        save();
}

std::unique_ptr<AlertKeeper> AlertKeeper::startForWindow(const Options& options)
{
    std::unique_ptr<AlertKeeper> keeper(new AlertKeeper(options, SystemClock::instance()));
    keeper->m_isForWindow = true;
    if (const Result<bool> read = keeper->readRules(); !read)
        keeper->m_faults = { errorMessage(read.error()) };
    (void)keeper->readSilences();
    keeper->m_isBegun = !options.files.state.isEmpty() && keeper->takeLock(0ms);
    keeper->save();
    return keeper;
}

Result<std::unique_ptr<AlertKeeper>> AlertKeeper::start(const Options& options, const Clock& clock)
{
    std::unique_ptr<AlertKeeper> keeper(new AlertKeeper(options, clock));
    if (const Status begun = keeper->begin(); !begun)
        return fail(begun.error());
    return keeper;
}

Status AlertKeeper::takeLock(Milliseconds patience)
{
    if (m_hasLock)
        return {};

    const Status taken = makeFolderOf(m_options.files.state).and_then([&] { return m_lock.take(patience); });
    m_hasLock = taken.has_value();
    if (!taken && m_lock.isTakenElsewhere())
        return fail(fileInUseError(
            AlertText::tr("another program is already evaluating alerts for %1").arg(m_options.setting.server)));
    return taken;
}

Status AlertKeeper::begin()
{
    // Whoever only asks whether somebody judges has it for a moment.
    if (const Status taken = takeLock(500ms); !taken && !isDiskFull(taken.error()))
        return taken;
    if (const Result<bool> read = readRules(); !read)
        return fail(read.error());
    if (!m_hasRules)
        return fail(ErrorKind::Usage, m_faults.join(QStringLiteral("; ")));
    // Somebody with more rights may silence, and a file that is replaced keeps its owner.
    if (const qint64 now = moment().wallMs; !QFileInfo::exists(m_options.files.silences)) {
        if (const Status made = addSilence(m_options.files, { {}, now, now, {}, {} });
            !made && !isDiskFull(made.error()))
            return made;
    }
    (void)readSilences();
    Result<AlertState> state = readAlertState(m_options.files);
    if (!state && state.error().kind == ErrorKind::Unreadable) {
        const Result<QString> aside = setDamagedFileAside(m_options.files.state);
        if (!aside)
            return fail(state.error());

        // A damaged state must not prevent new alerts.
        m_faults += AlertText::tr("earlier alerts could not be loaded because %1 is corrupt; the file was saved as %2")
                        .arg(m_options.files.state, *aside);
        state = AlertState();
    }
    if (!state)
        return fail(state.error());
    m_isBegun = true;
    resume(*state);
    return {};
}

void AlertKeeper::resume(const AlertState& state)
{
    m_judge->remember(state.memory, moment());
    m_ownFaults.remember(state.notices);
    m_runs += state.runs;
    m_runs = m_runs.last(std::min(m_runs.size(), mostKeptRuns));

    // Whoever was being told when the last program ended may not have heard it.
    for (HookTask task : state.open) {
        const auto hook = std::ranges::find(m_hookList, task.hook.name, &AlertHook::name);
        if (hook == m_hookList.end())
            continue;
        task.hook = *hook;
        m_hooks.add(task);
    }
    save();
}

void AlertKeeper::takeOver(const QList<AlertFiles>& others, const ServerLineage& lineage)
{
    // Hooks know these alerts by this keeper's IDs, so the other program's alerts must not replace them.
    const bool keepsAlerts = m_duty == Duty::Covering || !m_sentIds.isEmpty();
    std::optional<LockDelta> locks;
    if (keepsAlerts)
        cover();
    else if (m_duty == Duty::Standby)
        locks = restartJudge();

    setDuty(Duty::Active);
    for (const AlertFiles& other : others)
        takeOverState(other, lineage, !keepsAlerts);
    if (locks)
        take(*locks);
}

/// Forgets the alerts, as a new process would. Returns the locks, which the new judge must still receive.
LockDelta AlertKeeper::restartJudge()
{
    const auto former = std::exchange(m_judge, std::make_unique<AlertJudge>(m_options.setting));
    m_judge->setTellsPending(std::ranges::any_of(std::as_const(m_hookList), wantsPendingAlerts));
    m_judge->setRules(former->rules(), moment());
    m_judge->setSilences(m_silences);

    LockDelta whole;
    whole.reset = true;
    whole.status = former->locks().status();
    former->locks().each([&whole](const SharedLock& lock) { whole.changed.push_back(lock); });
    return whole;
}

void AlertKeeper::standBy(const QString& server)
{
    if (m_duty == Duty::Active) {
        for (const QList<Notice> sent = activeNotices(); const Notice& notice : sent)
            m_sentIds.insert(notice.id);
    }
    m_activeServer = server;
    setDuty(Duty::Standby);
}

void AlertKeeper::cover()
{
    if (m_duty != Duty::Standby)
        return;

    setDuty(Duty::Covering);
    QList<HookTask> tasks;
    for (const QList<Notice> active = activeNotices(); const Notice& notice : active) {
        if (!m_sentIds.contains(notice.id))
            tasks += tasksOf(notice);
        m_sentIds.insert(notice.id);
    }
    deliver(tasks);
}

void AlertKeeper::setDuty(Duty duty)
{
    if (std::exchange(m_duty, duty) == duty)
        return;

    if (duty == Duty::Active)
        m_sentIds.clear();
    save();
    Q_EMIT dutyChanged(dutyText());
}

QString AlertKeeper::dutyText() const
{
    if (m_duty == Duty::Standby) {
        return AlertText::tr("The recorder of %1 evaluates the same rules for this server, and runs the hooks. Add "
                             "silences for that address.")
            .arg(m_activeServer);
    }
    return AlertText::tr("This recorder now runs the hooks in place of the recorder of %1.").arg(m_activeServer);
}

void AlertKeeper::takeOverState(const AlertFiles& other, const ServerLineage& lineage, bool withAlerts)
{
    FileLock lock(other.state);
    const Result<AlertState> state = lock.take(0ms).and_then([&other] { return readAlertState(other); });
    if (!state || state->scope != m_options.scope
        || !isInherited(lineage.originOf(serversOfAlertMemory(state->memory))))
        return;

    takeOverSilences(other);
    if (!withAlerts)
        return;

    // An earlier process may have ended before it had emptied the other file.
    const QList<Notice> own = notices();
    const auto isOwn = [&own](const Notice& notice) { return std::ranges::count(own, notice.id, &Notice::id) > 0; };
    if (std::ranges::none_of(state->notices, isOwn))
        resume(*state);
    if (m_saveError)
        return;

    // A later program at the other address must not continue from an outdated copy.
    AlertState emptied;
    emptied.savedMs = state->savedMs;
    emptied.server = state->server;
    if (const Status saved = saveAlertState(other, emptied, "{}"); !saved)
        Q_EMIT saveFailed(saved.error());
}

void AlertKeeper::takeOverSilences(const AlertFiles& other)
{
    const qint64 nowMs = moment().wallMs;
    for (const QList<Silence> silences = lockscope::readSilences(other, nowMs).value_or(QList<Silence>());
         const Silence& silence : silences) {
        const bool isSuperseded = std::ranges::any_of(std::as_const(m_silences),
            [&silence](const Silence& own) { return own.match == silence.match && own.madeMs >= silence.madeMs; });
        const Status added = isSuperseded ? Status() : addSilence(m_options.files, silence);
        const Status moved = added.and_then([&] { return addSilence(other, { silence.match, nowMs, nowMs, {}, {} }); });
        if (!moved)
            Q_EMIT saveFailed(moved.error());
    }
    reloadSilences();
}

Result<bool> AlertKeeper::readRules()
{
    const Result<std::optional<QByteArray>> text = readAlertFile(m_options.rulesFile);
    if (!text) {
        m_rulesText.reset();
        return fail(text.error());
    }
    const QByteArray written = text->value_or(QByteArray(""));
    if (m_rulesText == written)
        return false; // something else in that folder
    m_rulesText = written;
    const AlertFileContents contents = parseAlertFile(written);
    m_faults.clear();
    for (const AlertFileFault& fault : contents.faults)
        m_faults += faultText(fault, QFileInfo(m_options.rulesFile).fileName());
    // The last good rules are better than a part of the new ones, and a part is better than none.
    if (!contents.isUsable || (m_hasRules && !m_faults.isEmpty()))
        return true;

    m_hasRules = true;
    m_ownFaults.setRules(contents, m_faults);
    if (!m_isForWindow)
        m_hookList = contents.hooks;
    m_hooks.setHooks(m_hookList);
    if (std::ranges::any_of(m_hookList, [](const AlertHook& hook) { return hook.repeat > 0ms; }))
        m_repeat.start(repeatCheckInterval);
    else
        m_repeat.stop();
    m_judge->setTellsPending(std::ranges::any_of(std::as_const(m_hookList), wantsPendingAlerts));
    m_judge->setRules(contents.rules, moment());
    return true;
}

bool AlertKeeper::readSilences()
{
    const Result<QList<Silence>> read
        = lockscope::readSilences(m_options.files, moment().wallMs).transform([this](const QList<Silence>& own) {
              return withSharedSilences(own, m_sharedSilences);
          });
    const std::optional<Error> error = read ? std::nullopt : std::optional(read.error());
    const bool isNewError = std::exchange(m_silencesError, error) != error;
    if (!read || *read == m_silences)
        return isNewError;
    m_silences = *read;
    m_judge->setSilences(m_silences);
    return true;
}

void AlertKeeper::setSharedSilences(const QList<Silence>& silences)
{
    if (std::exchange(m_sharedSilences, silences) != silences)
        reloadSilences();
}

void AlertKeeper::reloadSilences()
{
    if (!readSilences())
        return;
    look();
    save();
    Q_EMIT silencesRead();
}

void AlertKeeper::take(const LockDelta& delta)
{
    tell(m_judge->take(delta, moment()));
    send(m_ownFaults.take(delta.status, moment()));
    forward(delta.announcements.received);
    plan();
}

void AlertKeeper::take(const ProblemReport& problems)
{
    // See lookIfDue(): a stopped process must not fire by what it knew before.
    const bool wasStopped = steadyNow() - m_lookDueAt > stoppedLookLateness;
    const bool awaitsWatch = m_look.intervalAsDuration() == lookDelayAfterStop;
    if (m_look.isActive() && (wasStopped || awaitsWatch))
        return;

    tell(m_judge->take(problems, moment()));
    plan();
}

void AlertKeeper::reviewFaults(const std::optional<Error>& recording)
{
    send(m_ownFaults.review(recording ? recording : m_saveError, moment()));
}

void AlertKeeper::look()
{
    tell(m_judge->look(moment()));
    plan();
}

/// After SIGSTOP, the judge still has the locks from before. They must not fire until the watch has reported again.
void AlertKeeper::lookIfDue()
{
    if (steadyNow() - m_lookDueAt > stoppedLookLateness)
        startLookTimer(lookDelayAfterStop);
    else if (m_clock.now() < m_judge->nextLook())
        plan();
    else
        look();
}

void AlertKeeper::startLookTimer(Milliseconds delay)
{
    m_lookDueAt = steadyNow() + delay;
    m_look.start(delay);
}

void AlertKeeper::plan()
{
    const SteadyTime next = m_judge->nextLook();
    if (next != SteadyTime::max())
        startLookTimer(
            std::clamp<Milliseconds>(std::chrono::ceil<Milliseconds>(next - m_clock.now()), 1ms, longestLookDelay));
    if (m_judge->changes() != m_savedChanges && m_save.remainingTimeAsDuration() > m_saveDelay)
        m_save.start(m_saveDelay);
}

QList<HookTask> AlertKeeper::tasksOf(const Notice& notice) const
{
    QList<HookTask> tasks;
    for (const AlertHook& hook : m_hookList) {
        if (hook.wants(notice) && maySend(notice))
            tasks += HookTask { hook, notice };
    }
    return tasks;
}

bool AlertKeeper::startTrace(const Notice& notice)
{
    const auto asksForTrace
        = [&notice](const AlertRule& rule) { return rule.traces && notice.rules.contains(rule.name); };
    if (!m_options.trace || !runsHooks() || m_traced || notice.state != NoticeState::Firing || notice.silenced
        || std::ranges::none_of(m_judge->rules(), asksForTrace))
        return false;
    const auto onTraced = [self = QPointer(this)](const QString& failure) {
        if (self)
            self->finishTrace(failure);
    };
    if (!m_options.trace(notice, onTraced))
        return false;
    m_traced = notice;
    save();
    return true;
}

void AlertKeeper::finishTrace(const QString& failure)
{
    if (!m_traced)
        return;
    Notice notice = *std::exchange(m_traced, std::nullopt);
    const QList<Notice> active = m_judge->activeNotices(moment());
    if (const auto current = std::ranges::find(active, notice.id, &Notice::id); current != active.end()) {
        notice.locks = current->locks;
        notice.holder = current->holder;
        notice.cause = current->cause;
        notice.evidence = current->evidence;
        notice.mend = current->mend;
        notice.trace = current->trace;
    }
    if (!failure.isEmpty())
        notice.evidence
            += u' ' + AlertText::tr("The rule triggered a trace, but the trace did not complete: %1").arg(failure);
    send({ notice });
}

void AlertKeeper::tell(const QList<Notice>& notices)
{
    QList<Notice> due;
    for (const Notice& notice : notices) {
        // The messages about one alert must stay in order.
        if (m_traced && m_traced->id == notice.id)
            due += *std::exchange(m_traced, std::nullopt);
        if (!startTrace(notice))
            due += notice;
    }
    send(due);
}

void AlertKeeper::send(const QList<Notice>& notices)
{
    if (notices.isEmpty())
        return;
    QList<HookTask> tasks;
    for (const Notice& notice : notices) {
        tasks += tasksOf(notice);
        if (notice.state == NoticeState::Resolved)
            m_sentIds.remove(notice.id);
        else if (m_duty == Duty::Covering && notice.state != NoticeState::Pending)
            m_sentIds.insert(notice.id);
    }
    deliver(tasks);
    for (const Notice& notice : notices) {
        if (notice.state == NoticeState::Resolved)
            m_hooks.cancelRetries(notice.id);
        Q_EMIT told(notice);
    }
}

void AlertKeeper::forward(const QList<Announcement>& announcements)
{
    QList<HookTask> tasks;
    for (const Announcement& announcement : announcements)
        tasks += tasksOf(actionNotice(announcement, m_options.setting));
    if (!tasks.isEmpty())
        deliver(tasks);
}

void AlertKeeper::deliver(const QList<HookTask>& tasks)
{
    // Saved first, so that a process that is killed now delivers the messages after its restart.
    m_open = tasks;
    save();
    m_open.clear();
    for (const HookTask& task : tasks)
        m_hooks.add(task);
}

void AlertKeeper::repeat()
{
    const AlertMoment now = moment();
    std::optional<QList<Notice>> active;
    for (const AlertHook& hook : std::as_const(m_hookList)) {
        SteadyTime& due = m_repeatAt[hook.name];
        if (hook.repeat == 0ms || (now.now < due && due <= now.now + hook.repeat))
            continue;
        due = now.now + hook.repeat;
        if (!active)
            active = activeNotices();
        for (const Notice& notice : std::as_const(*active)) {
            if (hook.wants(notice) && maySend(notice))
                m_hooks.add({ hook, notice, 0, true });
        }
    }
}

void AlertKeeper::noteRun(const HookRun& run)
{
    const auto previous
        = std::find_if(m_runs.crbegin(), m_runs.crend(), [&run](const HookRun& one) { return one.hook == run.hook; });
    // Successful repeats would push every failure out of the list, unless they show that a hook has recovered.
    const bool isRoutine = run.isRepeat || run.state == NoticeState::Action;
    if (!isRoutine || !run.hasSucceeded || (previous != m_runs.crend() && !previous->hasSucceeded)) {
        m_runs += run;
        if (m_runs.size() > mostKeptRuns)
            m_runs.removeFirst();
        save();
    }
    Q_EMIT hookFinished(run);
}

void AlertKeeper::save()
{
    if (!m_isBegun)
        return;
    AlertState state;
    const AlertMoment now = moment();
    state.savedMs = now.wallMs;
    state.server = m_options.setting.server;
    state.scope = m_options.scope;
    state.heartbeatMs = m_heartbeat.count();
    state.blindness = m_judge->blindness();
    if (!m_judge->hasStatus())
        state.blindness = Blindness { now.wallMs, AlertText::tr("the scan is not complete yet") };
    state.remarks = m_judge->remarks(now);
    if (!m_isForWindow && !m_faults.isEmpty())
        state.remarks.lines += m_faults;
    if (m_duty != Duty::Active)
        state.remarks.lines += dutyText();
    state.notices = m_judge->notices(now) + m_ownFaults.notices();
    state.runs = m_runs;
    state.open = m_hooks.open() + m_open + (m_traced ? tasksOf(*m_traced) : QList<HookTask>());
    state.open.removeIf([](const HookTask& task) { return task.isRepeat; });
    m_savedChanges = m_judge->changes();
    // Only one program's state names the servers, and its successor continues from that state.
    const bool keepsMemory = !m_isForWindow && m_duty == Duty::Active;
    const QByteArray memory = keepsMemory ? m_judge->memory(now) : QByteArray("{}");
    const Status saved = takeLock(0ms).and_then([&] { return saveAlertState(m_options.files, state, memory); });
    if (!saved && m_hasLock)
        markAlertStateOutdated(m_options.files);
    else if (saved && !m_runs.isEmpty())
        logProgress(steadyNow(), QStringLiteral("saved hook run %1").arg(noticeStateName(m_runs.constLast().state)));
    const auto took = std::chrono::ceil<Milliseconds>(m_clock.now() - now.now);
    m_saveDelay = std::clamp<Milliseconds>(restOfSaves * took, saveDelay, longestHeartbeat);
    m_save.start(m_heartbeat);
    m_heartbeat = std::max(m_saveDelay, shortestHeartbeat);
    const std::optional<Error> error = saved ? std::nullopt : std::optional(saved.error());
    if (error && error != m_saveError)
        Q_EMIT saveFailed(*error);
    m_saveError = error;
}

} // namespace lockscope

#include "moc_alertkeeper.cpp"
