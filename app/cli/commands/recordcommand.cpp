// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/async/callat.h"
#include "cli/commands/alerttexts.h"
#include "cli/commands/commands.h"
#include "cli/commands/metricspage.h"
#include "cli/commands/recordeddeployment.h"
#include "cli/session/savedproduction.h"
#include "cli/session/sharedoptions.h"
#include "errors/errortext.h"
#include "memory/recordingplace.h"
#include "sharing/shareserver.h"

#include <QFileInfo>

#include <algorithm>

namespace lockscope::cli {

namespace {

constexpr Milliseconds portRetryInterval { 5000 };
constexpr Milliseconds shareUpdateInterval { 250 };

class RecordCommand final : public Command {
public:
    RecordCommand();
    [[nodiscard]] Result<int> run(Session& session) override;

    [[nodiscard]] Status check() override;

private:
    [[nodiscard]] Status recordOne(Session& session, QEventLoop& loop);
    [[nodiscard]] Status recordNamed(Session& session, QEventLoop& loop);
    [[nodiscard]] Status runJobs(Session& session, QEventLoop& loop);
    [[nodiscard]] RecordJob::Plan planFor(const Invocation& target) const;
    [[nodiscard]] Status serveMetrics(Session& session);
    void retryMetrics(Session& session, QEventLoop& loop);
    [[nodiscard]] QList<SharedDeployment> sharedDeployments() const;

    RecordingOptions m_options;
    qint64 m_tokenPrefix = 0;
    qint64 m_mebibytes = RecordingLimits().bytes / mebibyte;
    std::optional<Milliseconds> m_duration;
    std::optional<MetricsAddress> m_metricsAddress;
    int m_metricsGroups = 0;
    bool m_waitsForPort = false;
    bool m_waitsForServer = false;
    std::vector<NamedDeployment> m_named;
    QList<RecordJob*> m_jobs; ///< while recording
    std::unique_ptr<MetricsPage> m_metrics; ///< null: not wanted
    bool m_judges = false;
    QString m_rulesFile;
    std::optional<QString> m_sharePath;
    std::optional<Error> m_error; ///< that ends it
};

RecordCommand::RecordCommand()
    : Command({ "record", CommandGroup::Past, Argument::None, "", Cli::tr("record lock events for later analysis"),
        { { QStringLiteral("lockscope-cli record"),
              Cli::tr("record events until you stop the command. Meanwhile, you can read the recording with the "
                      "history command or the Lockscope window") },
            { QStringLiteral("lockscope-cli record --out night.lockrec --duration 8h"),
                Cli::tr("record events overnight to a separate file") },
            { QStringLiteral("lockscope-cli record --alerts"),
                Cli::tr("also evaluate alert rules and run the hooks in alerts.conf") },
            { QStringLiteral("lockscope-cli record --metrics 9717"),
                Cli::tr("also serve Prometheus metrics at http://127.0.0.1:9717/metrics") },
            { QStringLiteral("lockscope-cli record --deployment orders --deployment billing"),
                Cli::tr("record events from two saved connections in one process") } } })
{
    add({ "deployment", "NAME",
        Cli::tr("record events from this saved connection, and keep retrying if the server is unreachable; can be "
                "specified more than once"),
        texts(invocation().typed.deployments), true });
    add({ "out", "FILE", Cli::tr("file to write (default: the connection's recording)"), text(m_options.file) });
    add({ "max-size", "MIB",
        Cli::tr("maximum size of the recording in MiB; the oldest data is deleted first (default: 256)"),
        number(m_mebibytes, 1, 1024 * 1024) });
    add({ "max-age", "TIME", Cli::tr("retention time (in seconds if no unit is given; default: 7d)"),
        duration(m_options.limits.age, { Milliseconds(1000), Milliseconds(1000) }) });
    add({ "token-prefix", "N",
        Cli::tr("record the first N bytes (typically 8) of each token so that you can search for the token in "
                "application logs"),
        number(m_tokenPrefix, 0, longestTokenPrefix) });
    add({ "duration", "TIME", Cli::tr("stop after this duration (in seconds if no unit is given)"),
        duration(m_duration, { Milliseconds(1000) }) });
    add({ "metrics", "[HOST:]PORT",
        Cli::tr("serve Prometheus metrics at /metrics on this port (default host: 127.0.0.1)"),
        [this](const QString& typed) -> Status {
            const Result<MetricsAddress> read = readMetricsAddress(typed);
            if (!read)
                return fail(read.error());
            m_metricsAddress = *read;
            return {};
        } });
    add({ "metrics-groups", "N",
        Cli::tr("label the hold times of the N busiest lock groups; the metrics then contain key names"),
        number(m_metricsGroups, 0, HoldHistogram::mostLabeledGroups) });
    add({ "wait-for-port", "",
        Cli::tr(
            "if the --metrics port is in use, keep recording and wait for the port to become free instead of exiting"),
        flag(m_waitsForPort) });
    add({ "wait-for-server", "",
        Cli::tr("if the server is unreachable at startup, report the outage and keep retrying instead of exiting"),
        flag(m_waitsForServer) });
    add({ "alerts", "", Cli::tr("evaluate alert rules while recording"), flag(m_judges) });
    add(rulesOption(m_rulesFile));
    add({ "share", "PATH", Cli::tr("offer history and alerts to --recorder on this Unix socket, and accept silences"),
        text(m_sharePath) });
    add(listenOption(invocation()));
    add(databasesOption(invocation()));
    add(budgetOption(invocation()));
    add(deepOption(invocation()));
}

Status RecordCommand::check()
{
    if (!m_rulesFile.isEmpty() && !m_judges)
        return usage(Cli::tr("--rules requires --alerts"));
    if (m_metricsGroups > 0 && !m_metricsAddress)
        return usage(Cli::tr("--metrics-groups requires --metrics"));
    if (m_waitsForPort && !m_metricsAddress)
        return usage(Cli::tr("--wait-for-port requires --metrics"));
    if (m_sharePath && m_sharePath->isEmpty())
        return usage(Cli::tr("%1 requires a value").arg(u"--share"));
    const QStringList& names = invocation().typed.deployments;
    if (names.isEmpty())
        return {};
    if (names.size() > 1 && !m_options.file.isEmpty())
        return usage(Cli::tr("--out requires a single --deployment, because each deployment has its own recording"));
    return namedDeployments(invocation()).transform([this](std::vector<NamedDeployment> found) {
        m_named = std::move(found);
    });
}

RecordJob::Plan RecordCommand::planFor(const Invocation& target) const
{
    RecordJob::Plan plan { m_options, m_metricsAddress.has_value(), m_judges ? rulesFile(m_rulesFile) : QString(),
        m_metricsGroups, m_waitsForServer };
    if (plan.recording.file.isEmpty())
        plan.recording.file = standardRecording(target.deployment.specs);
    return plan;
}

Status RecordCommand::serveMetrics(Session& session)
{
    const Invocation& any = m_named.empty() ? invocation() : m_named.front().invocation;
    Result<std::unique_ptr<MetricsPage>> page = MetricsPage::open(*m_metricsAddress, m_jobs, any.deployment.auditFile);
    if (!page)
        return fail(page.error());
    m_metrics = std::move(*page);
    session.note(Cli::tr("metrics at %1").arg(m_metrics->url()));
    return {};
}

void RecordCommand::retryMetrics(Session& session, QEventLoop& loop)
{
    callAt(SystemClock::instance().now() + portRetryInterval, &loop, [this, &session, &loop] {
        if (!serveMetrics(session))
            retryMetrics(session, loop);
    });
}

QList<SharedDeployment> RecordCommand::sharedDeployments() const
{
    QList<SharedDeployment> deployments;
    for (const RecordJob* job : m_jobs)
        deployments += job->shared();
    return deployments;
}

Status RecordCommand::runJobs(Session& session, QEventLoop& loop)
{
    const Result<std::unique_ptr<ShareServer>> share
        = m_sharePath ? ShareServer::open(*m_sharePath, sharedDeployments(), {}) : nullptr;
    if (!share)
        return fail(share.error());
    QTimer shareUpdate;
    if (ShareServer* server = share->get()) {
        QObject::connect(&shareUpdate, &QTimer::timeout, &shareUpdate,
            [this, server] { server->setDeployments(sharedDeployments()); });
        shareUpdate.start(shareUpdateInterval);
        session.note(Cli::tr("sharing on %1").arg(*m_sharePath));
    }
    if (const Status served = m_metricsAddress ? serveMetrics(session) : Status(); !served) {
        if (!m_waitsForPort)
            return served;
        session.complain(Cli::tr("%1. Recording continues, and metrics will be served when the port becomes available.")
                             .arg(errorMessage(served.error())));
        retryMetrics(session, loop);
    }
    if (m_duration)
        callAt(SystemClock::instance().now() + *m_duration, &loop, [&loop] { loop.quit(); });
    if (m_named.empty())
        session.note(Cli::tr("recording to %1").arg(m_options.file));
    session.run(loop);
    m_metrics.reset();
    if (m_error)
        return fail(*m_error);

    Status saved;
    for (RecordJob* job : std::as_const(m_jobs)) {
        job->detach();
        if (const std::optional<Error>& error = job->writeError())
            saved = fail(*error);
        else
            job->conclude();
    }
    return saved;
}

Status RecordCommand::recordOne(Session& session, QEventLoop& loop)
{
    WatchSession::configure(invocation().deployment.watch);
    const RecordJob::Plan plan = planFor(invocation());
    m_options.file = plan.recording.file;
    if (const Status opened = session.open(); !opened)
        return opened;
    // The diagnosis that an alert suggests should use this recorder. A saved connection names each reader's own route.
    if (TypedTargets& typed = invocation().typed; m_sharePath && !typed.recorder && !typed.connection)
        typed.recorder = QFileInfo(*m_sharePath).absoluteFilePath();
    RecordJob job(session, invocation(), {}, plan);
    QObject::connect(&job, &RecordJob::failed, &loop, [this, &loop](const Error& error) {
        m_error = error;
        loop.quit();
    });
    m_jobs = { &job };
    return job.attach(session.deployment()).and_then([&] { return runJobs(session, loop); });
}

Status RecordCommand::recordNamed(Session& session, QEventLoop& loop)
{
    for (NamedDeployment& named : m_named) {
        if (const Status guarded = applySavedMasters(session, named.invocation); !guarded)
            return guarded;
    }

    std::vector<std::unique_ptr<RecordedDeployment>> all;
    for (const NamedDeployment& named : m_named) {
        RecordedDeployment* one
            = all.emplace_back(std::make_unique<RecordedDeployment>(session, named, planFor(named.invocation))).get();
        m_jobs += &one->job();
        // Retrying does not fix an invalid rules file, and a recorder that can open nothing must not look healthy.
        QObject::connect(one, &RecordedDeployment::startFailed, &loop, [this, &all, &loop, one](const Error& error) {
            if (error.kind != ErrorKind::Usage
                && !std::ranges::all_of(all, [](const auto& other) { return other->startError().has_value(); }))
                return one->handleFailure(error);
            m_error = error;
            loop.quit();
        });
        one->start();
    }
    return runJobs(session, loop);
}

Result<int> RecordCommand::run(Session& session)
{
    m_options.tokenPrefix = int(m_tokenPrefix);
    m_options.limits.bytes = m_mebibytes * mebibyte;
    m_error.reset(); // the command runs again after a password prompt or a redirection
    session.queueOutput();
    QEventLoop loop;
    const Status recorded = m_named.empty() ? recordOne(session, loop) : recordNamed(session, loop);
    m_jobs.clear();
    session.drainOutput();
    if (!recorded)
        return fail(recorded.error());
    return session.exitStatus(0);
}

} // namespace

CommandPointer makeRecordCommand() { return std::make_unique<RecordCommand>(); }

} // namespace lockscope::cli
