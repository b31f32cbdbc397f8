// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertwatch.h"

#include "base/errortext.h"
#include "base/workerpool.h"
#include "deployment/markfile.h"
#include "deployment/recordingplace.h"

#include <QFileInfo>

#include <algorithm>

namespace lockscope {

namespace {

using namespace std::chrono_literals;

constexpr auto lookInterval = 1s;
/// Frames between two looks: where a list grows, all deltas in it are copied.
constexpr size_t usualDeltas = 128;
/// Times in the notices grow older.
constexpr auto longestRest = 5s;
/// Where it takes long to put notices into words, the judge rests so many times longer.
constexpr int restOfNotices = 10;

AlertMoment presentMoment()
{
    const Clock& clock = SystemClock::instance();
    return { clock.now(), clock.wallNow().toMSecsSinceEpoch() };
}

/// What is worst comes first, and what is over last.
int rankOf(const Notice& notice)
{
    if (notice.state == NoticeState::CannotTell)
        return -1;
    constexpr int over = int(AlertSeverity::Critical) + 1;
    return notice.state == NoticeState::Firing && !notice.silenced ? int(AlertSeverity::Critical) - int(notice.severity)
                                                                   : over;
}

} // namespace

/// What goes to a thread of the pool, and comes back with the answers.
struct AlertJob {
    std::unique_ptr<AlertJudge> judge;
    std::vector<std::pair<LockDelta, AlertMoment>> deltas;
    std::optional<QList<AlertRule>> rules; ///< new ones
    QList<Silence> silences;
    std::optional<QList<AlertRule>> previewRules;
    std::optional<Silence> previewSilence;
    AlertSetting setting; ///< for the preview
    quint64 seenChanges = 0; ///< of the judge
    bool wantsNotices = false; ///< even if nothing has changed
    bool isResting = false; ///< no notices

    QList<Notice> told;
    std::optional<QList<Notice>> notices; ///< the worst first
    std::optional<QList<Notice>> previewed;
    QString silencePreview;
    SteadyTime::duration wordsTook {};
};

namespace {

QList<Notice> previewOf(const AlertJob& job, const AlertMoment& now)
{
    LockDelta whole;
    whole.reset = true;
    whole.status = job.judge->locks().status();
    whole.changed.reserve(size_t(job.judge->locks().size()));
    job.judge->locks().each([&whole](const SharedLock& lock) { whole.changed.push_back(lock); });
    QList<AlertRule> atOnce = *job.previewRules;
    for (AlertRule& rule : atOnce)
        rule.wait = {};
    AlertJudge judge(job.setting);
    judge.setRules(atOnce, now);
    (void)judge.take(whole, now);
    return judge.notices(now);
}

void judgeAlerts(AlertJob& job)
{
    AlertJudge& judge = *job.judge;
    judge.setSilences(job.silences);
    if (job.rules)
        judge.setRules(*job.rules, presentMoment());
    for (const auto& [delta, moment] : std::exchange(job.deltas, {}))
        job.told += judge.take(delta, moment);
    const AlertMoment now = presentMoment();
    job.told += judge.look(now);
    if (job.previewRules)
        job.previewed = previewOf(job, now);
    if (job.previewSilence) {
        SilencePreview preview(*job.previewSilence);
        judge.locks().each([&](const SharedLock& lock) { preview.examine(*lock, now.now); });
        job.silencePreview = preview.text();
    }
    if (job.isResting || (!job.wantsNotices && judge.changes() == job.seenChanges))
        return;
    job.notices = judge.notices(now);
    std::stable_sort(job.notices->begin(), job.notices->end(),
        [](const Notice& one, const Notice& other) { return rankOf(one) < rankOf(other); });
    job.wordsTook = SystemClock::instance().now() - now.now;
}

/// A million records are not given back in the GUI thread.
void dropInPool(std::unique_ptr<AlertJudge> judge)
{
    if (judge)
        runInPool([dropped = std::move(judge)]() mutable { dropped.reset(); }, Haste::Background);
}

} // namespace

AlertWatch::AlertWatch(const QString& rulesFile, QObject* parent)
    : QObject(parent)
    , m_rulesFile(rulesFile.isEmpty() ? standardAlertFile() : rulesFile)
    , m_rulesFollower(m_rulesFile)
    , m_rules(shippedAlertRules())
{
    connect(&m_timer, &QTimer::timeout, this, [this] {
        if (m_judge)
            look();
    });
    connect(&m_rulesFollower, &FileFollower::changed, this, &AlertWatch::readRules);
    readRules();
}

AlertWatch::~AlertWatch() { dropInPool(std::move(m_judge)); }

void AlertWatch::setServers(const QList<ConnectionSpec>& masters, const CommandTarget& target)
{
    dropInPool(std::move(m_judge));
    ++m_watch;
    m_deltas.clear();
    m_looksAgain = false;
    m_silencesFollower.reset();
    m_silences.clear();
    m_ownFolder.reset();
    m_timer.stop();
    if (!masters.isEmpty()) {
        QString recording = standardRecording(masters);
        m_setting = {};
        m_setting.target = target;
        if (masters.first().topology == Topology::Sandbox) {
            m_ownFolder = std::make_unique<QTemporaryDir>();
            recording = m_ownFolder->filePath(QStringLiteral("sandbox.lockrec"));
            m_setting.server = tr("the sandbox");
        } else {
            m_setting.server = MarkFile::serverName(masters);
        }
        m_files = AlertFiles::beside(recording);
        m_judge = std::make_unique<AlertJudge>(m_setting);
        m_hasNewRules = true;
        m_silencesFollower = std::make_unique<FileFollower>(m_files.silences);
        connect(m_silencesFollower.get(), &FileFollower::changed, this, &AlertWatch::readSilences);
        m_timer.start(lookInterval);
    }
    readSilences();
}

void AlertWatch::readRules()
{
    const Result<std::optional<QByteArray>> text = readAlertFile(m_rulesFile);
    const AlertFileContents contents = text ? parseAlertFile(text->value_or(QByteArray())) : AlertFileContents();
    QStringList faults;
    if (!text)
        faults += errorMessage(text.error());
    for (const AlertFileFault& fault : contents.faults)
        faults += faultText(fault, QFileInfo(m_rulesFile).fileName());
    if (faults.isEmpty()) {
        m_rules = contents.rules;
        m_hasNewRules = true;
    }
    for (const AlertFileFault& error : contents.filterErrors)
        faults += faultText(error, QFileInfo(m_rulesFile).fileName());
    m_trouble = faults.join(QLatin1Char('\n'));
    m_nextNotices = m_restsUntil = {};
    look();
}

void AlertWatch::readSilences()
{
    if (!m_timer.isActive())
        m_silences.clear();
    else if (const Result<QList<Silence>> silences = lockscope::readSilences(m_files, presentMoment().wallMs))
        m_silences = *silences;
    m_nextNotices = m_restsUntil = {};
    look();
}

void AlertWatch::take(const LockDelta& delta)
{
    if (!m_timer.isActive())
        return;
    if (m_deltas.capacity() == 0)
        m_deltas.reserve(usualDeltas);
    m_deltas.emplace_back(delta, presentMoment());
}

void AlertWatch::look()
{
    if (!m_timer.isActive()) {
        m_notices.clear();
        m_isBlind = false;
        Q_EMIT changed();
        return;
    }
    m_looksAgain = !m_judge;
    if (!m_judge)
        return;
    AlertJob job;
    job.judge = std::move(m_judge);
    job.deltas = std::exchange(m_deltas, {});
    if (std::exchange(m_hasNewRules, false))
        job.rules = m_rules;
    job.silences = m_silences;
    job.previewRules = std::exchange(m_previewRules, std::nullopt);
    job.previewSilence = std::exchange(m_previewSilence, std::nullopt);
    job.setting = m_setting;
    job.seenChanges = m_seenChanges;
    const SteadyTime now = SystemClock::instance().now();
    job.wantsNotices = now >= m_nextNotices;
    job.isResting = now < m_restsUntil;
    const Haste haste = job.rules || job.previewRules || job.previewSilence ? Haste::Awaited : Haste::Background;
    auto done = [this, watch = m_watch](AlertJob judged) {
        if (watch == m_watch)
            finish(std::move(judged));
        else
            dropInPool(std::move(judged.judge));
    };
    runInPool<AlertJob>(this, std::move(job), judgeAlerts, std::move(done), haste);
}

void AlertWatch::finish(AlertJob&& job)
{
    m_judge = std::move(job.judge);
    const bool wasBlind = std::exchange(m_isBlind, m_judge->blindness().has_value());
    if (job.notices) {
        m_notices = *job.notices;
        m_seenChanges = m_judge->changes();
        const SteadyTime now = SystemClock::instance().now();
        m_nextNotices = now + longestRest;
        m_restsUntil = now + restOfNotices * job.wordsTook;
    }
    if (m_looksAgain)
        look();
    for (const Notice& notice : std::as_const(job.told))
        Q_EMIT told(notice);
    if (job.previewed)
        Q_EMIT previewed(*job.previewed);
    if (job.previewSilence)
        Q_EMIT silencePreviewed(job.previewSilence->match, job.silencePreview);
    if (job.notices || m_isBlind != wasBlind)
        Q_EMIT changed();
}

void AlertWatch::preview(const QList<AlertRule>& rules)
{
    m_previewRules = rules;
    if (m_timer.isActive())
        look();
    else
        Q_EMIT previewed({});
}

void AlertWatch::previewSilence(const Silence& silence)
{
    m_previewSilence = silence;
    look();
}

const Notice* AlertWatch::find(const QString& id) const
{
    const auto found
        = std::find_if(m_notices.begin(), m_notices.end(), [&id](const Notice& notice) { return notice.id == id; });
    return found == m_notices.end() ? nullptr : &*found;
}

qsizetype AlertWatch::firingCount() const
{
    return std::count_if(m_notices.begin(), m_notices.end(), [](const Notice& notice) {
        return !notice.silenced && (notice.state == NoticeState::Firing || notice.state == NoticeState::CannotTell);
    });
}

Status AlertWatch::addSilence(const Silence& silence)
{
    const Status added = lockscope::addSilence(m_files, silence);
    readSilences();
    return added;
}

} // namespace lockscope
