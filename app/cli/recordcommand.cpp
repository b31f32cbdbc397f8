// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertkeeper.h"
#include "base/callat.h"
#include "base/durationtext.h"
#include "base/errortext.h"
#include "base/jsonwriter.h"
#include "cli/alerttexts.h"
#include "cli/commands.h"
#include "cli/metricspage.h"
#include "cli/session.h"
#include "cli/sharedoptions.h"
#include "deployment/recordingplace.h"

#include <QTimer>

namespace lockscope::cli {

namespace {

/// As many as a first pass may find at once; some ten megabytes.
constexpr size_t mostRecordedEvents = 100'000;
/// Who waits is counted only for locks that somebody looks at: alerts and figures want to know.
constexpr size_t mostLookedAt = 200;
constexpr Milliseconds lookInterval { 5000 };

class RecordCommand final : public Command {
public:
    RecordCommand();
    [[nodiscard]] Result<int> run(Session& session) override;

    [[nodiscard]] Status check() override;

private:
    [[nodiscard]] Status judge(Session& session);
    void follow(Session& session, QEventLoop& loop);
    void tell(Session& session);
    void conclude(Session& session, const RecorderStatus& status) const;

    RecordingOptions m_options;
    qint64 m_mebibytes = RecordingLimits().bytes / mebibyte;
    std::optional<Milliseconds> m_duration;
    std::optional<MetricsAddress> m_metricsAddress;
    LockMeter m_meter;
    std::unique_ptr<MetricsPage> m_metrics; ///< null: not wanted
    bool m_judges = false;
    QString m_rulesFile;
    std::unique_ptr<AlertKeeper> m_alerts; ///< null: no rules are judged
    std::optional<Error> m_error; ///< that ends it
    std::optional<Error> m_told; ///< why nothing is written at present
    bool m_wasReady = false;
};

RecordCommand::RecordCommand()
    : Command({ "record", CommandGroup::Past, Argument::None, "",
        Cli::tr("keeps what happens to the locks, for later questions"),
        { { QStringLiteral("lockscope-cli record"),
              Cli::tr("until it is stopped; history and the window read it meanwhile") },
            { QStringLiteral("lockscope-cli record --out night.lockrec --duration 8h"),
                Cli::tr("one night, in a file of its own") },
            { QStringLiteral("lockscope-cli record --alerts"),
                Cli::tr("and tells what is wrong with the locks, here and to the hooks of alerts.conf") },
            { QStringLiteral("lockscope-cli record --metrics 9717"),
                Cli::tr("with figures for Prometheus at http://127.0.0.1:9717/metrics") } } })
{
    add({ "out", "FILE", Cli::tr("writes to this file, instead of the connection's own recording"),
        text(m_options.file) });
    add({ "max-size", "MIB", Cli::tr("keeps so many megabytes, the oldest go first (256)"),
        number(m_mebibytes, 1, 1024 * 1024) });
    add({ "max-age", "TIME", Cli::tr("keeps so much time (7d); a bare number counts seconds"),
        duration(m_options.limits.age, { Milliseconds(1000), Milliseconds(1000) }) });
    add({ "duration", "TIME", Cli::tr("ends after this time; a bare number counts seconds"),
        duration(m_duration, { Milliseconds(1000) }) });
    add({ "metrics", "[HOST:]PORT",
        Cli::tr("serves figures for Prometheus there, at /metrics; on 127.0.0.1 without HOST"),
        [this](const QString& typed) -> Status {
            const Result<MetricsAddress> read = readMetricsAddress(typed);
            if (!read)
                return fail(read.error());
            m_metricsAddress = *read;
            return {};
        } });
    add({ "alerts", "", Cli::tr("judges the alert rules while it records"), flag(m_judges) });
    add(rulesOption(m_rulesFile));
    add(databasesOption(invocation()));
    add(budgetOption(invocation()));
}

Status RecordCommand::check()
{
    if (!m_rulesFile.isEmpty() && !m_judges)
        return usage(Cli::tr("--rules is for --alerts"));
    return {};
}

/// Begins to judge; what is told goes to standard output, beside the hooks.
Status RecordCommand::judge(Session& session)
{
    Result<std::unique_ptr<AlertKeeper>> keeper
        = AlertKeeper::start({ alertSetting(invocation()), rulesFile(m_rulesFile), alertFiles(invocation()) });
    if (!keeper)
        return fail(keeper.error());
    m_alerts = std::move(*keeper);
    for (const QString& fault : m_alerts->faults() + ruleFilterErrors(rulesFile(m_rulesFile)))
        session.complain(fault);
    QObject::connect(m_alerts.get(), &AlertKeeper::told, &session,
        [this, &session](const Notice& notice) { session.write(noticeOutput(notice, invocation().json)); });
    QObject::connect(m_alerts.get(), &AlertKeeper::hookFinished, &session, [&session](const HookRun& run) {
        if (!run.hasSucceeded)
            session.complain(hookText(run));
    });
    const auto complain = [&session](const Error& error) { session.complain(errorMessage(error)); };
    QObject::connect(m_alerts.get(), &AlertKeeper::saveFailed, &session, complain);
    QObject::connect(m_alerts.get(), &AlertKeeper::silencesUnread, &session, complain);
    QObject::connect(m_alerts.get(), &AlertKeeper::rulesRead, &session, [this, &session] {
        for (const QString& fault : m_alerts->faults())
            session.complain(fault);
        if (m_alerts->faults().isEmpty())
            session.note(Cli::tr("the rules were read again"));
    });
    return {};
}

/// Says when writing fails, and when it goes on.
void RecordCommand::tell(Session& session)
{
    const std::optional<RecorderStatus> status = session.deployment().recorderStatus();
    if (!status || status->error == m_told)
        return;
    m_told = status->error;
    session.complain(m_told ? errorMessage(*m_told) : Cli::tr("the recording goes on"));
}

void RecordCommand::follow(Session& session, QEventLoop& loop)
{
    LiveDeployment& deployment = session.deployment();
    QObject::connect(&deployment, &Deployment::deltaReady, &loop, [this, &session, &loop] {
        const std::optional<LockDelta> delta = session.deployment().takeDelta();
        if (!delta)
            return;
        if (m_metrics || m_alerts)
            m_meter.take(*delta);
        if (m_alerts)
            m_alerts->take(*delta);
        const WatchStatus& status = delta->status;
        m_wasReady = m_wasReady || status.link == LinkState::Ready;
        // A server that was never there is an error; one that went away comes back, and the gap is recorded.
        if (m_wasReady || status.link != LinkState::Lost || !status.error)
            return;
        m_error = status.error;
        loop.quit();
    });
    QObject::connect(&deployment, &Deployment::failed, &loop, [this, &loop](const Error& error) {
        m_error = error;
        loop.quit();
    });
    QObject::connect(&deployment, &Deployment::recordingChanged, &loop, [this, &session] { tell(session); });
}

void RecordCommand::conclude(Session& session, const RecorderStatus& status) const
{
    const auto length = Milliseconds(SystemClock::instance().wallNow().toMSecsSinceEpoch() - status.sinceMs);
    if (!invocation().json)
        return session.note(
            Cli::tr("%1 events in %2, kept in %3").arg(status.events).arg(durationText(length), status.file));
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
    invocation().deployment.watch.mostEvents = mostRecordedEvents;
    m_options.limits.bytes = m_mebibytes * mebibyte;
    if (m_options.file.isEmpty())
        m_options.file = standardRecording(invocation().deployment.specs);
    if (const Status opened = session.open(); !opened)
        return fail(opened.error());
    LiveDeployment& deployment = session.deployment();
    if (const Status begun = deployment.record(m_options); !begun)
        return fail(begun.error());
    if (const Status judged = m_judges ? judge(session) : Status(); !judged)
        return fail(judged.error());
    if (m_metricsAddress) {
        Result<std::unique_ptr<MetricsPage>> page
            = MetricsPage::open(*m_metricsAddress, m_meter, deployment, invocation().deployment.auditFile);
        if (!page)
            return fail(page.error());
        m_metrics = std::move(*page);
        m_metrics->setAlerts(m_alerts ? &m_alerts->judge() : nullptr);
        session.note(Cli::tr("metrics at %1").arg(m_metrics->url()));
    }
    QEventLoop loop;
    follow(session, loop);
    QTimer looking;
    QObject::connect(&looking, &QTimer::timeout, &loop,
        [this, &deployment] { deployment.setVisibleLocks(m_meter.waitedFor(mostLookedAt)); });
    if (m_metrics || m_alerts)
        looking.start(lookInterval);
    if (m_duration)
        callAt(SystemClock::instance().now() + *m_duration, &loop, [&loop] { loop.quit(); });
    session.note(Cli::tr("recording to %1").arg(m_options.file));
    session.run(loop);
    m_metrics.reset();
    m_alerts.reset();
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
