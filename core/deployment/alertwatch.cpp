// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/alertwatch.h"

#include "base/async/answerbox.h"
#include "base/async/objectthread.h"
#include "base/async/workerpool.h"
#include "base/lookup.h"
#include "base/platform/tuning.h"
#include "errors/errortext.h"
#include "locks/changes/deltaqueue.h"
#include "memory/markfile.h"
#include "memory/recordingplace.h"

#include <QTemporaryDir>

#include <algorithm>

namespace lockscope {

namespace {

constexpr auto alertViewInterval = 1s;
/// Hold times in the alerts grow even when nothing changes.
constexpr auto longestAlertViewAge = 5s;
/// After a view that was slow to build, the worker rests this many times longer.
constexpr int restAfterAlertView = 20;
/// The remarks walk all locks. While there are many and no alert changes, the worker rests this many times longer, up
/// to a limit.
constexpr int restAfterUnchangedView = 1000;
constexpr Milliseconds longestAlertViewRest = 30s;
constexpr quint64 mostLocksOfPromptView = 1000;

AlertMoment presentAlertMoment()
{
    const Clock& clock = SystemClock::instance();
    return { clock.now(), clock.wallNow().toMSecsSinceEpoch() };
}

/// Links a recorder's alerts to the window's own rows, so that their locks can be shown and released.
void findAlertedLocks(QList<Notice>& notices, const AlertJudge& judge)
{
    QHash<std::pair<qint32, QByteArray>, SharedLock> holds;
    for (const Notice& notice : std::as_const(notices)) {
        for (const NoticedLock& lock : notice.locks) {
            if (notice.state != NoticeState::Resolved)
                holds.insert({ lock.database, lock.key }, {});
        }
    }
    if (holds.isEmpty())
        return;
    judge.locks().each([&holds](const SharedLock& lock) {
        if (const auto found = holds.find({ lock->database, lock->key }); found != holds.end())
            *found = lock;
    });
    for (Notice& notice : notices) {
        for (NoticedLock& lock : notice.locks) {
            const SharedLock hold = holds.value({ lock.database, lock.key });
            lock.id = hold && notice.state != NoticeState::Resolved ? hold->id : LockId();
            if (lock.id.isValid())
                notice.held.append(hold);
        }
    }
}

QList<Notice> alertsByRules(const AlertJudge& live, QList<AlertRule> rules)
{
    LockDelta whole;
    whole.reset = true;
    whole.status = live.locks().status();
    whole.changed.reserve(size_t(live.locks().size()));
    live.locks().each([&whole](const SharedLock& lock) { whole.changed.push_back(lock); });
    for (AlertRule& rule : rules)
        rule.wait = {};
    const AlertMoment now = presentAlertMoment();
    AlertJudge judge(live.setting());
    judge.setRules(rules, now);
    (void)judge.take(whole, now);
    return judge.notices(now);
}

} // namespace

/// The state of the keeper, as a value that crosses threads.
struct AlertView {
    QList<Notice> notices;
    QList<FiringAlert> firing;
    bool isBlind = true;
    AlertRemarks remarks;
    QString trouble;
    QList<AlertRule> rules;
    QList<Silence> silences;
};

/// Owns the keeper in the alert thread. It touches the AlertWatch only in tasks that run in the watch's own thread.
class AlertWorker final : public QObject {
public:
    AlertWorker(AlertWatch& watch, AnswerBox& answers)
        : m_watch(watch)
        , m_answers(answers)
    {
        connect(&m_timer, &QTimer::timeout, this, [this] { publish(false); });
    }

    void watch(
        quint64 generation, const std::optional<AlertKeeper::Options>& options, std::shared_ptr<QTemporaryDir> folder)
    {
        m_timer.stop();
        m_keeper.reset();
        m_folder = std::move(folder);
        m_generation = generation;
        m_recorder = {};
        if (!options)
            return;
        m_keeper = AlertKeeper::startForWindow(*options);
        connect(m_keeper.get(), &AlertKeeper::told, this, [this](Notice notice) {
            publish(false);
            if (const Notice* shown = coveringAlert(notice, m_recorder.notices))
                notice.id = shown->id;
            answer([notice](AlertWatch& to) { Q_EMIT to.told(notice); });
        });
        connect(m_keeper.get(), &AlertKeeper::rulesRead, this, [this] { publish(true); });
        connect(m_keeper.get(), &AlertKeeper::silencesRead, this, [this] { publish(true); });
        m_timer.start(alertViewInterval);
        publish(true);
    }
    [[nodiscard]] AlertKeeper& keeper() { return *m_keeper; } ///< only while something is watched

    void setRecorderAlerts(const RecorderAlerts& alerts)
    {
        m_recorder = alerts;
        m_keeper->setSharedSilences(alerts.silences);
        m_refreshAt = {};
    }

    /// Runs `task` in the thread of the watch, unless the watch has moved on to another server by then.
    template <typename Task> void answer(Task task)
    {
        m_answers.push([&to = m_watch, generation = m_generation, task = std::move(task)] {
            if (generation == to.m_generation)
                task(to);
        });
    }

private:
    void publish(bool isForced)
    {
        const AlertMoment now = presentAlertMoment();
        const AlertJudge& judge = m_keeper->judge();
        const bool isBlind = !judge.hasStatus() || judge.blindness();
        const bool hasNews = judge.changes() != m_seenChanges || isBlind != m_isBlind || m_refreshAt == SteadyTime();
        if (!isForced && now.now < (hasNews ? m_restsUntil : m_restsUnchangedUntil))
            return;

        AlertView view;
        view.remarks = judge.remarks(now);
        if (!m_recorder.remark.isEmpty())
            view.remarks.lines += m_recorder.remark;
        view.isBlind = isBlind;
        const SteadyTime::duration remarksTook = SystemClock::instance().now() - now.now;
        const bool isLarge = judge.locks().status().locks > mostLocksOfPromptView;
        const auto unchangedRest
            = std::min<SteadyTime::duration>(restAfterUnchangedView * remarksTook, longestAlertViewRest);
        if (isForced || hasNews || view.remarks != m_remarks || now.now >= m_refreshAt) {
            view.notices = m_recorder.notices;
            findAlertedLocks(view.notices, judge);
            for (const QList<Notice> own = judge.notices(now); const Notice& notice : own) {
                if (!coveringAlert(notice, m_recorder.notices))
                    view.notices += notice;
            }
            std::ranges::stable_sort(view.notices, {}, alertRankOf);
            QStringList errors = m_keeper->faults();
            if (m_keeper->silencesError())
                errors += errorMessage(*m_keeper->silencesError());
            view.trouble = errors.join(QLatin1Char('\n'));
            view.firing = judge.firing();
            view.rules = judge.rules();
            view.silences = m_keeper->silences();
            m_seenChanges = judge.changes();
            m_remarks = view.remarks;
            m_isBlind = view.isBlind;
            m_refreshAt = now.now + longestAlertViewAge;
            answer([view](AlertWatch& to) { to.show(view); });
        }
        const SteadyTime done = SystemClock::instance().now();
        m_restsUntil = done + restAfterAlertView * (done - now.now);
        m_restsUnchangedUntil = isLarge ? std::max(m_restsUntil, done + unchangedRest) : m_restsUntil;
    }

    AlertWatch& m_watch;
    AnswerBox& m_answers;
    std::shared_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<AlertKeeper> m_keeper;
    RecorderAlerts m_recorder;
    QTimer m_timer;
    quint64 m_generation = 0;
    quint64 m_seenChanges = 0;
    AlertRemarks m_remarks;
    bool m_isBlind = true;
    SteadyTime m_refreshAt {};
    SteadyTime m_restsUntil {};
    SteadyTime m_restsUnchangedUntil {};
};

class AlertThread final : public ObjectThread<AlertWorker> {
public:
    explicit AlertThread(AlertWatch& watch)
        : m_watch(watch)
        , m_answers([this] { Q_EMIT m_watch.answersWaiting(); })
    {
        connect(
            &watch, &AlertWatch::answersWaiting, this, [this] { m_answers.run(); }, Qt::QueuedConnection);
    }

protected:
    void live() override
    {
        lowerThreadPriority();
        AlertWorker worker(m_watch, m_answers);
        lead(worker);
    }

private:
    AlertWatch& m_watch;
    AnswerBox m_answers;
};

AlertWatch::AlertWatch(const QString& rulesFile, QObject* parent)
    : QObject(parent)
    , m_rulesFile(rulesFile.isEmpty() ? standardAlertFile() : rulesFile)
    , m_backlog(std::make_shared<DeltaQueue>())
    , m_thread(std::make_unique<AlertThread>(*this))
{
    m_thread->start();
}

AlertWatch::~AlertWatch()
{
    (void)m_backlog->takeAll();
    m_thread->post([thread = m_thread.get()](AlertWorker& /*worker*/) { thread->quit(); });
    m_thread->join();
}

void AlertWatch::setServers(const QList<ConnectionSpec>& masters, const CommandTarget& target, bool publishes)
{
    std::optional<AlertKeeper::Options> options;
    std::shared_ptr<QTemporaryDir> folder;
    (void)std::exchange(m_backlog, std::make_shared<DeltaQueue>())->takeAll();
    m_isWatching = !masters.isEmpty();
    m_recorder = {};
    if (m_isWatching) {
        const bool isSandbox = masters.first().topology == Topology::Sandbox;
        if (isSandbox)
            folder = std::make_shared<QTemporaryDir>();
        m_files = AlertFiles::beside(
            isSandbox ? folder->filePath(QStringLiteral("sandbox.lockrec")) : standardRecording(masters));
        options = AlertKeeper::Options { {}, m_rulesFile, m_files.ofWindow() };
        options->setting.server = isSandbox ? tr("the sandbox") : MarkFile::serverName(masters);
        options->setting.target = target;
        if (isSandbox || !publishes)
            options->files.state.clear();
    }
    m_thread->post([generation = ++m_generation, options, folder = std::move(folder)](
                       AlertWorker& worker) mutable { worker.watch(generation, options, std::move(folder)); });
    AlertView view;
    view.rules = m_rules;
    show(view);
}

void AlertWatch::take(LockDelta delta)
{
    if (!m_isWatching || !m_backlog->push(std::move(delta)))
        return;
    m_thread->post([backlog = m_backlog](AlertWorker& worker) {
        for (const LockDelta& next : backlog->takeAll())
            worker.keeper().take(next);
    });
}

void AlertWatch::take(std::shared_ptr<const ProblemReport> problems)
{
    if (m_isWatching)
        m_thread->post([problems = std::move(problems)](AlertWorker& worker) { worker.keeper().take(*problems); });
}

void AlertWatch::setRecorderAlerts(const RecorderAlerts& alerts)
{
    if (!m_isWatching)
        return;
    m_recorder = alerts;
    m_thread->post([alerts](AlertWorker& worker) { worker.setRecorderAlerts(alerts); });
}

QList<AlertRule> AlertWatch::silenceableRules() const
{
    QList<AlertRule> rules = m_rules;
    for (const QString& name : m_recorder.rules)
        rules.emplace_back().name = name;
    return rules;
}

void AlertWatch::show(const AlertView& view)
{
    m_firing = view.firing;
    m_notices = view.notices;
    m_isBlind = view.isBlind;
    m_remarks = view.remarks;
    m_trouble = view.trouble;
    m_rules = view.rules;
    m_silences = view.silences;
    Q_EMIT changed();
}

void AlertWatch::preview(const QList<AlertRule>& rules)
{
    if (!m_isWatching) {
        Q_EMIT previewed({});
        return;
    }
    m_thread->post([rules](AlertWorker& worker) {
        worker.answer(
            [alerts = alertsByRules(worker.keeper().judge(), rules)](AlertWatch& to) { Q_EMIT to.previewed(alerts); });
    });
}

void AlertWatch::previewSilence(const Silence& silence)
{
    if (!m_isWatching)
        return;
    m_thread->post([silence](AlertWorker& worker) {
        SilencePreview matched(silence);
        const SteadyTime now = SystemClock::instance().now();
        worker.keeper().judge().locks().each([&](const SharedLock& lock) { matched.examine(*lock, now); });
        worker.answer([match = silence.match, text = matched.text()](
                          AlertWatch& to) { Q_EMIT to.silencePreviewed(match, text); });
    });
}

const Notice* AlertWatch::find(const QString& id) const { return findBy(m_notices, id, &Notice::id); }

qsizetype AlertWatch::firingCount() const
{
    return std::ranges::count_if(m_notices, [](const Notice& notice) {
        return !notice.silenced && (notice.state == NoticeState::Firing || notice.state == NoticeState::CannotTell);
    });
}

Status AlertWatch::addSilence(const Silence& silence)
{
    const Status added = lockscope::addSilence(m_files, silence);
    if (!added || !m_isWatching)
        return added;
    // The dialog shows the new list at once; the keeper follows.
    m_recorder.silences.removeIf([&silence](const Silence& old) { return old.match == silence.match; });
    setRecorderAlerts(m_recorder);
    if (const Result<QList<Silence>> own = readSilences(m_files, presentAlertMoment().wallMs))
        m_silences = withSharedSilences(*own, m_recorder.silences);
    m_thread->post([](AlertWorker& worker) { worker.keeper().reloadSilences(); });
    Q_EMIT changed();
    Q_EMIT silenceAdded(silence);
    return added;
}

} // namespace lockscope

#include "moc_alertwatch.cpp"
