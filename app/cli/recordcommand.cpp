// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/hookcommand.h"
#include "base/callat.h"
#include "base/durationtext.h"
#include "base/errortext.h"
#include "base/jsonwriter.h"
#include "cli/alerttexts.h"
#include "cli/commands.h"
#include "cli/commandtarget.h"
#include "cli/metricspage.h"
#include "cli/session.h"
#include "cli/sharedoptions.h"
#include "deployment/recordingplace.h"
#include "deployment/watchsession.h"

namespace lockscope::cli {

namespace {

constexpr Milliseconds portRetryInterval { 5000 };

class RecordCommand final : public Command {
public:
    RecordCommand();
    [[nodiscard]] Result<int> run(Session& session) override;

    [[nodiscard]] Status check() override;

private:
    [[nodiscard]] Status watch(Session& session, QEventLoop& loop);
    void reportAlerts(Session& session, AlertKeeper& alerts);
    [[nodiscard]] Status serveMetrics(Session& session);
    void retryMetrics(Session& session, QEventLoop& loop);
    void tell(Session& session);
    void conclude(Session& session, const RecorderStatus& status) const;

    RecordingOptions m_options;
    qint64 m_tokenPrefix = 0;
    qint64 m_mebibytes = RecordingLimits().bytes / mebibyte;
    std::optional<Milliseconds> m_duration;
    std::optional<MetricsAddress> m_metricsAddress;
    bool m_waitsForPort = false;
    std::unique_ptr<WatchSession> m_watch;
    std::unique_ptr<MetricsPage> m_metrics; ///< null: not wanted
    bool m_judges = false;
    QString m_rulesFile;
    std::optional<Error> m_error; ///< that ends it
    std::optional<Error> m_told; ///< why nothing is written at present
    bool m_wasReady = false;
};

RecordCommand::RecordCommand()
    : Command({ "record", CommandGroup::Past, Argument::None, "", Cli::tr("record lock events for later analysis"),
        { { QStringLiteral("lockscope-cli record"),
              Cli::tr("record until stopped; history and the window can read the recording at the same time") },
            { QStringLiteral("lockscope-cli record --out night.lockrec --duration 8h"),
                Cli::tr("record overnight to a separate file") },
            { QStringLiteral("lockscope-cli record --alerts"),
                Cli::tr("also evaluate alert rules and run the hooks in alerts.conf") },
            { QStringLiteral("lockscope-cli record --metrics 9717"),
                Cli::tr("also serve Prometheus metrics at http://127.0.0.1:9717/metrics") } } })
{
    add({ "out", "FILE", Cli::tr("file to write (default: the connection's recording)"), text(m_options.file) });
    add({ "max-size", "MIB", Cli::tr("retention size in MiB; the oldest data is deleted first (default: 256)"),
        number(m_mebibytes, 1, 1024 * 1024) });
    add({ "max-age", "TIME", Cli::tr("retention time (default: 7d); a number without a unit means seconds"),
        duration(m_options.limits.age, { Milliseconds(1000), Milliseconds(1000) }) });
    add({ "token-prefix", "N",
        Cli::tr("record the first N bytes (typically 8) of each token so that you can search for the token in "
                "application logs"),
        number(m_tokenPrefix, 0, longestTokenPrefix) });
    add({ "duration", "TIME", Cli::tr("stop after this time; a number without a unit means seconds"),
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
    add({ "wait-for-port", "", Cli::tr("--metrics: if the port is in use, keep recording and retry instead of exiting"),
        flag(m_waitsForPort) });
    add({ "alerts", "", Cli::tr("evaluate alert rules while recording"), flag(m_judges) });
    add(rulesOption(m_rulesFile));
    add(databasesOption(invocation()));
    add(budgetOption(invocation()));
    add(deepOption(invocation()));
}

Status RecordCommand::check()
{
    if (!m_rulesFile.isEmpty() && !m_judges)
        return usage(Cli::tr("--rules requires --alerts"));
    if (m_waitsForPort && !m_metricsAddress)
        return usage(Cli::tr("--wait-for-port requires --metrics"));
    return {};
}

/// Alerts go to standard output as well as to the hooks.
void RecordCommand::reportAlerts(Session& session, AlertKeeper& alerts)
{
    for (const QString& fault : alerts.faults() + ruleFilterErrors(rulesFile(m_rulesFile)))
        session.complain(fault);
    for (const AlertFileFault& missing : missingHookPrograms(alerts.hooks()))
        session.complain(faultText(missing, rulesFile(m_rulesFile)));
    QObject::connect(&alerts, &AlertKeeper::told, &session,
        [this, &session](const Notice& notice) { session.write(noticeOutput(notice, invocation().json)); });
    QObject::connect(&alerts, &AlertKeeper::hookFinished, &session, [&session](const HookRun& run) {
        if (!run.hasSucceeded)
            session.complain(hookText(run));
    });
    const auto complain = [&session](const Error& error) { session.complain(errorMessage(error)); };
    QObject::connect(&alerts, &AlertKeeper::saveFailed, &session, complain);
    const auto reportSilences = [&alerts, complain] {
        if (alerts.silencesError())
            complain(*alerts.silencesError());
    };
    reportSilences();
    QObject::connect(&alerts, &AlertKeeper::silencesRead, &session, reportSilences);
    QObject::connect(&alerts, &AlertKeeper::rulesRead, &session, [&alerts, &session] {
        for (const QString& fault : alerts.faults())
            session.complain(fault);
        if (alerts.faults().isEmpty())
            session.note(Cli::tr("the rules were reloaded"));
    });
}

Status RecordCommand::serveMetrics(Session& session)
{
    Result<std::unique_ptr<MetricsPage>> page = MetricsPage::open(
        *m_metricsAddress, m_watch->meter(), session.deployment(), invocation().deployment.auditFile);
    if (!page)
        return fail(page.error());
    m_metrics = std::move(*page);
    m_metrics->setAlerts(m_watch->alerts());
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

/// Says when writing fails, and when it goes on.
void RecordCommand::tell(Session& session)
{
    const std::optional<RecorderStatus> status = session.deployment().recorderStatus();
    if (!status || status->error == m_told)
        return;
    m_told = status->error;
    session.complain(m_told ? errorMessage(*m_told) : Cli::tr("recording resumed"));
}

Status RecordCommand::watch(Session& session, QEventLoop& loop)
{
    LiveDeployment& deployment = session.deployment();
    WatchSession::Options options { invocation().deployment.specs, commandTarget(invocation()) };
    options.recording = m_options;
    options.hasMetrics = m_metricsAddress.has_value();
    options.rulesFile = m_judges ? rulesFile(m_rulesFile) : QString();
    options.consumer = [this, &loop](const LockDelta& delta) {
        const WatchStatus& status = delta.status;
        m_wasReady = m_wasReady || status.link == LinkState::Ready;
        // A server that was never there is an error; one that went away comes back, and the gap is recorded.
        if (m_wasReady || status.link != LinkState::Lost || !status.error)
            return;
        m_error = status.error;
        loop.quit();
    };
    Result<std::unique_ptr<WatchSession>> opened = WatchSession::open(deployment, std::move(options));
    if (!opened)
        return fail(opened.error());
    m_watch = std::move(*opened);
    if (m_watch->alerts())
        reportAlerts(session, *m_watch->alerts());
    QObject::connect(&deployment, &Deployment::failed, &loop, [this, &loop](const Error& error) {
        m_error = error;
        loop.quit();
    });
    QObject::connect(&deployment, &Deployment::recordingChanged, &loop, [this, &session] { tell(session); });
    return {};
}

void RecordCommand::conclude(Session& session, const RecorderStatus& status) const
{
    const auto length = Milliseconds(SystemClock::instance().wallNow().toMSecsSinceEpoch() - status.sinceMs);
    if (!invocation().json)
        return session.note(
            Cli::tr("%1 events in %2, saved in %3").arg(status.events).arg(durationText(length), status.file));
    JsonWriter json;
    json.beginObject();
    json.name("file");
    json.string(status.file);
    json.name("events");
    json.integer(qint64(status.events));
    json.name("bytes");
    json.integer(status.fileBytes);
    json.name("since");
    json.time(status.sinceMs);
    json.endObject();
    session.write(json.take() + '\n');
}

Result<int> RecordCommand::run(Session& session)
{
    WatchSession::configure(invocation().deployment.watch);
    m_options.tokenPrefix = int(m_tokenPrefix);
    m_options.limits.bytes = m_mebibytes * mebibyte;
    if (m_options.file.isEmpty())
        m_options.file = standardRecording(invocation().deployment.specs);
    if (const Status opened = session.open(); !opened)
        return fail(opened.error());
    LiveDeployment& deployment = session.deployment();
    QEventLoop loop;
    if (const Status watched = watch(session, loop); !watched)
        return fail(watched.error());
    if (const Status served = m_metricsAddress ? serveMetrics(session) : Status(); !served) {
        if (!m_waitsForPort) {
            m_watch.reset();
            return fail(served.error());
        }
        session.complain(Cli::tr("%1. Recording continues, and metrics will be served when the port becomes available.")
                             .arg(errorMessage(served.error())));
        retryMetrics(session, loop);
    }
    if (m_duration)
        callAt(SystemClock::instance().now() + *m_duration, &loop, [&loop] { loop.quit(); });
    session.note(Cli::tr("recording to %1").arg(m_options.file));
    session.run(loop);
    m_metrics.reset();
    m_watch.reset();
    if (m_error)
        return fail(*m_error);
    const RecorderStatus status = deployment.recorderStatus().value_or(RecorderStatus());
    (void)deployment.record(std::nullopt);
    conclude(session, status);
    return session.exitStatus(0);
}

} // namespace

CommandPointer makeRecordCommand() { return std::make_unique<RecordCommand>(); }

} // namespace lockscope::cli
