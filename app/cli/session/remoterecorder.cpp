// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/remoterecorder.h"

#include "base/durationtext.h"
#include "cli/options/commandtarget.h"
#include "cli/output/clitext.h"
#include "cli/session/progress.h"
#include "memory/recall.h"

namespace lockscope::cli {

RemoteRecorder::RemoteRecorder(Session& session)
    : m_session(session)
{
    const Invocation& invocation = session.invocation();
    if (!invocation.typed.recorder)
        return;
    const Result<RecorderAddress> address = parseRecorderAddress(*invocation.typed.recorder);
    if (!address) {
        noteFailure(address.error().detail);
        return;
    }
    m_client = std::make_unique<RecorderClient>(*address, invocation.deployment.timeout);
    check(open());
}

Status RemoteRecorder::open()
{
    const Progress progress(m_session, Cli::tr("Connecting to the recorder"));
    DeploymentOptions options = m_session.invocation().deployment;
    options.watchLocks = false;
    options.watch.enableNotifications = false;
    options.readOnly = true;
    std::unique_ptr<LiveDeployment> own;
    if (!m_session.isOpen()) {
        Result<std::unique_ptr<LiveDeployment>> made = LiveDeployment::create(options);
        if (!made)
            return fail(made.error());
        own = std::move(*made);
        own->start();
    }
    const QFuture<Result<ServerFacts>> inspection = (own ? *own : m_session.deployment()).inspectServer();
    if (Status opened = await<void>([this](auto done) { m_client->open(std::move(done)); }); !opened)
        return opened;
    // History matters most during an outage, so the server need not reply.
    const ServerFacts facts = m_session.await(inspection, options.timeout).value_or(ServerFacts());
    if (m_session.interrupted())
        return fail(ErrorKind::Cancelled);
    return m_client->choose(options.specs, options.watch.databases, facts).transform([this](bool isConfirmed) {
        constexpr Milliseconds toleratedClockOffset { 2000 };
        if (!isConfirmed)
            m_session.complain(Cli::tr("the recorder watches %1; Lockscope cannot confirm that this is the same server")
                                   .arg(m_client->deployment().name));
        if (const Milliseconds offset = std::chrono::abs(m_client->clockOffset()); offset > toleratedClockOffset)
            m_session.note(
                Cli::tr("the recorder's clock differs from this computer's by %1").arg(durationText(offset)));
    });
}

bool RemoteRecorder::check(const Status& status)
{
    if (status)
        return true;
    if (status.error().kind != ErrorKind::Cancelled)
        noteFailure(m_client->explain(status.error()));
    m_client.reset();
    return false;
}

void RemoteRecorder::noteFailure(const QString& cause)
{
    m_failure = cause;
    if (!m_session.invocation().needsRecorder)
        m_session.complain(Cli::tr("%1. The command continues without the recorder").arg(cause));
}

QString RemoteRecorder::recording(const MirrorPeriod& period)
{
    if (!m_client)
        return {};
    const Progress progress(m_session, Cli::tr("Fetching the recorder's history"));
    const auto fetch
        = [&] { return check(await<void>([&](auto done) { m_client->fetchRecording(period, {}, std::move(done)); })); };
    // After a long transfer, the end of the copy would look like a recorder that has stopped.
    const SteadyTime freshUntil = steadyNow() + Milliseconds(500);
    if (!fetch() || (steadyNow() > freshUntil && !fetch()))
        return {};
    if (const qint64 firstMs = m_client->truncatedAtMs(); firstMs != 0)
        m_session.complain(Cli::tr("incomplete: only the history since %1 was fetched from the recorder. Use --since "
                                   "and --until to select an earlier period")
                               .arg(wallTimeText(firstMs)));
    return m_client->recording();
}

QString RemoteRecorder::actions()
{
    const bool isFetched
        = m_client && check(await<void>([this](auto done) { m_client->fetchActions(std::move(done)); }));
    return isFetched ? m_client->recording() : QString();
}

QString RemoteRecorder::incidents()
{
    const bool isFetched
        = m_client && check(await<void>([this](auto done) { m_client->fetchIncidents(std::move(done)); }));
    return isFetched ? m_client->recording() : QString();
}

RecorderCopy RemoteRecorder::copyFor(const RecallQuery& query, std::optional<Milliseconds> period)
{
    // Over a slow link, more would delay every command.
    constexpr qint64 mostRecalledBytes = 16 * mebibyte;
    RecorderCopy copy;
    // If this fails, so does the next request, which reports it.
    if (m_client && !std::exchange(m_hasHoldTimes, true))
        m_client->fetchHoldTimes(m_session.deployment().holdHistory(), [](const Status&) {});
    if (query.extent != RecallQuery::Extent::Holds) {
        std::ignore = incidents();
        if (const auto fetched = alerts(); fetched && fetched->state.isCurrent(QDateTime::currentMSecsSinceEpoch()))
            copy.alerts = fetched->state.notices;
    } else if (period > Milliseconds(0)) {
        std::ignore = actions();
    }
    if (m_client && period) {
        const qint64 sinceMs = QDateTime::currentMSecsSinceEpoch() + (m_client->clockOffset() - *period).count();
        // The newest segment ends a moment before now.
        std::ignore = recording({ .sinceMs = sinceMs - 5000, .mostBytes = mostRecalledBytes });
    }
    if (!m_client) {
        if (query.extent != RecallQuery::Extent::Holds)
            copy.troubles = { Cli::tr("The shared recorder is unavailable") };
        return copy;
    }
    copy.recording = m_client->recording();
    copy.troubles = m_client->troubles();
    copy.clockOffset = m_client->clockOffset();
    return copy;
}

std::optional<RecorderClient::Alerts> RemoteRecorder::alerts()
{
    if (!m_client)
        return {};
    const Result<RecorderClient::Alerts> alerts = await<RecorderClient::Alerts>(
        [this](auto done) { m_client->fetchAlerts(commandTarget(m_session.invocation()), std::move(done)); });
    return check(alerts.transform([](const auto&) {})) ? std::optional(*alerts) : std::nullopt;
}

Result<bool> RemoteRecorder::addSilence(const Silence& silence)
{
    const auto undelivered = [](const QString& cause) {
        return fail(ErrorKind::Connect, Cli::tr("%1. No silence was changed").arg(cause));
    };
    if (!m_session.invocation().typed.recorder)
        return false;
    if (!m_client)
        return m_session.interrupted() ? fail(ErrorKind::Cancelled) : undelivered(m_failure);

    const Status added = await<void>([&](auto done) { m_client->addSilence(silence, std::move(done)); });
    if (added)
        return true;
    if (added.error().kind == ErrorKind::Server)
        return fail(ErrorKind::Usage, Cli::tr("the recorder refused the silence: %1").arg(added.error().detail));
    if (added.error().kind == ErrorKind::OutcomeUnknown || added.error().kind == ErrorKind::Cancelled)
        return fail(ErrorKind::OutcomeUnknown,
            Cli::tr("the recorder did not confirm the silence. Run the alerts command to see whether it was saved"));
    return undelivered(m_client->explain(added.error()));
}

} // namespace lockscope::cli
