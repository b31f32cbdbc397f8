// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/watchsession.h"

#include "base/async/singleshot.h"
#include "base/logging.h"
#include "deployment/alertduty.h"
#include "deployment/alerttracer.h"
#include "deployment/alertwatch.h"
#include "deployment/problemkeeper.h"
#include "errors/errortext.h"
#include "families/familyregistry.h"
#include "locks/changes/lockprefetch.h"
#include "memory/markfile.h"
#include "memory/recordingplace.h"
#include "watch/watchoptions.h"

#include <QCryptographicHash>
#include <QFileInfo>

namespace lockscope {

namespace {

/// As many as a first scan may find at once; about ten megabytes.
constexpr size_t mostSessionEvents = 100'000;
/// An alert is sent 3 s after its rule applies, and its incident should be saved by then.
constexpr Milliseconds logExchangeInterval = 1s;

bool isSandboxSession(const WatchSession::Options& options)
{
    return options.masters.first().topology == Topology::Sandbox;
}

/// Each consumer would otherwise wait for the records one by one. A larger delta does not fit the CPU cache.
void prefetchChangedLocks(std::span<const SharedLock> changed)
{
    constexpr size_t mostPrefetchedLocks = 4096;
    for (size_t i = 0; changed.size() <= mostPrefetchedLocks && i < changed.size(); i += LockPrefetch::batchSize) {
        LockPrefetch batch;
        for (const SharedLock& lock : firstPrefetchBatch(changed.subspan(i)))
            batch.add(lock ? &*lock : nullptr);
        batch.finish();
    }
}

} // namespace

void WatchSession::configure(WatchOptions& options)
{
    options.mostEvents = mostSessionEvents;
    options.receivesAnnouncements = true;
}

QString WatchSession::scopeOf(const WatchOptions& watch, qint32 database, const QString& rulesFile)
{
    QByteArrayList parts { "rules " + QFileInfo(rulesFile).absoluteFilePath().toUtf8() };
    if (watch.databases.all || watch.databases.numbers.isEmpty())
        parts += QByteArray("db " + (watch.databases.all ? QByteArray("all") : QByteArray::number(database)));
    for (const qint32 number : watch.databases.numbers)
        parts += QByteArray("db " + QByteArray::number(number));
    for (const QByteArray& match : watch.matches)
        parts += QByteArray("match " + match);
    for (const FamilyId family : watch.families)
        parts += QByteArray("family " + QString(FamilyRegistry::instance().name(family)).toUtf8());

    std::ranges::sort(parts);
    return QString::fromLatin1(QCryptographicHash::hash(parts.join('\n'), QCryptographicHash::Sha256).toHex().left(16));
}

WatchSession::WatchSession(Deployment& deployment, Options options)
    : m_deployment(&deployment)
    , m_options(std::move(options))
{
    setUpSingleShot(m_pull, m_options.pullInterval, this, &WatchSession::pull);
    connect(&deployment, &Deployment::deltaReady, this, [this] {
        if (!m_pull.isActive())
            m_pull.start();
    });
    // The problem log gets each delta at once, and the list must not be behind the problems that it shows.
    if (m_options.consumer)
        connect(&deployment, &Deployment::problemsPublished, this, &WatchSession::pull);
    connect(&m_logExchange, &QTimer::timeout, this, &WatchSession::exchangeWithLog);
}

WatchSession::~WatchSession()
{
    if (m_options.windowAlerts)
        m_options.windowAlerts->setServers({});
}

Result<std::unique_ptr<WatchSession>> WatchSession::open(Deployment& deployment, Options options)
{
    if (const Status begun = options.recording ? deployment.record(options.recording) : Status(); !begun)
        return fail(begun.error());
    std::unique_ptr<WatchSession> session(new WatchSession(deployment, std::move(options)));
    if (const Status started = session->startAlerts(); !started)
        return fail(started.error());
    // An operator who has switched the window's recording off wants no key names on disk.
    const Options& used = session->m_options;
    const bool mayWrite = session->m_alerts || (used.windowAlerts && deployment.recorderStatus());
    if (used.windowAlerts)
        used.windowAlerts->setServers(used.masters, used.target, mayWrite);
    if (session->m_alerts || used.windowAlerts)
        session->m_logExchange.start(logExchangeInterval);
    // deltaReady is not repeated, and may have been emitted before this session existed.
    session->m_pull.start();
    return session;
}

Status WatchSession::startAlerts()
{
    if (m_options.rulesFile.isEmpty())
        return {};
    AlertKeeper::Options options;
    options.setting.server
        = isSandboxSession(m_options) ? QStringLiteral("sandbox") : MarkFile::serverName(m_options.masters);
    options.setting.target = m_options.target;
    options.rulesFile = m_options.rulesFile;
    options.scope = m_options.scope;
    options.files = AlertFiles::beside(standardRecording(m_options.masters));
    // Whoever can read these alerts also expects their history.
    if (const Status noted
        = m_options.recording ? noteRecordingPlace(m_options.masters, m_options.recording->file) : Status();
        !noted)
        qCWarning(logDeployment).noquote() << errorMessage(noted.error());
    m_tracer = std::make_unique<AlertTracer>(*m_deployment);
    options.trace = [this](const Notice& notice, AlertKeeper::TraceHandler handler) {
        return m_tracer->trace(notice, std::move(handler));
    };
    return AlertKeeper::start(options).transform([this](std::unique_ptr<AlertKeeper> keeper) {
        m_alerts = std::move(keeper);
        m_duty = std::make_unique<AlertDuty>(*m_alerts, m_options.masters, m_options.scope);
    });
}

/// The alert rules get the latest problems, and the recording gets the alerts that fire.
void WatchSession::exchangeWithLog()
{
    if (!m_deployment)
        return;

    if (m_duty)
        m_duty->review();
    if (m_alerts)
        m_alerts->reviewFaults(m_deployment->recorderStatus().value_or(RecorderStatus()).error);
    ProblemKeeper* log = m_deployment->problemLog();
    if (!log)
        return;

    const std::shared_ptr<const ProblemReport> problems = log->report();
    if (problems && m_alerts)
        m_alerts->take(*problems);
    if (problems && m_options.windowAlerts)
        m_options.windowAlerts->take(problems);
    log->take(m_alerts ? m_alerts->judge().firing() : m_options.windowAlerts->firing());
}

void WatchSession::pull()
{
    std::optional<LockDelta> delta = m_deployment ? m_deployment->takeDelta() : std::nullopt;
    if (!delta)
        return;
    if (m_options.hasMetrics)
        m_meter.take(*delta);
    prefetchChangedLocks(delta->changed);
    if (m_duty)
        m_duty->take(*delta);
    if (m_options.windowAlerts)
        m_options.windowAlerts->take(*delta);
    if (!m_options.consumer)
        return;
    if (delta->events.size() > mostShownEvents) {
        const size_t surplus = delta->events.size() - mostShownEvents;
        delta->events.erase(delta->events.begin(), delta->events.begin() + ptrdiff_t(surplus));
        delta->eventsDropped += surplus;
    }
    m_options.consumer(std::move(*delta));
}

} // namespace lockscope
