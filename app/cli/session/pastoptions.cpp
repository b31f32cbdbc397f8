// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/pastoptions.h"

#include "cli/options/commandtarget.h"
#include "cli/session/remoterecorder.h"
#include "connections/observedserver.h"
#include "errors/diagnosis.h"
#include "memory/othernames.h"
#include "memory/recordingplace.h"

#include <QFileInfo>

#include <algorithm>

namespace lockscope::cli {

namespace {

/// The first of the deployment's recordings that reaches into the period. The others are named in a note.
QString localRecording(Session& session, const MirrorPeriod& period, const std::optional<ServerLineage>& lineage)
{
    const QList<ConnectionSpec>& specs = session.invocation().deployment.specs;
    QStringList files = existingRecordings(specs, lineage.value_or(ServerLineage()));
    if (files.isEmpty() && !lineage)
        files = existingRecordings(specs, presentLineage(session));
    if (files.size() <= 1)
        return files.value(0, standardRecording(specs));

    const QString latest = files.constFirst();
    files.removeIf([&period](const QString& file) {
        Result<Recording> recording = Recording::open(file);
        const RecordedSpan span = recording ? recording->span() : RecordedSpan();
        return span.firstMs > period.untilMs || (!span.isLive && span.lastMs < period.sinceMs);
    });
    for (qsizetype i = 1; i < files.size(); ++i)
        session.note(Cli::tr("there is another recording for this server. To read it, add --in %1").arg(files.at(i)));
    return files.value(0, latest);
}

} // namespace

ServerLineage presentLineage(Session& session)
{
    constexpr Milliseconds patience { 2000 };
    DeploymentOptions options = session.invocation().deployment;
    const auto isIndirect = [](const ConnectionSpec& spec) {
        return spec.topology == Topology::Sandbox || spec.passwordProvider || !spec.endpoint().via.isEmpty();
    };
    if (std::ranges::any_of(std::as_const(options.specs), isIndirect))
        return {};

    options.watchLocks = false;
    options.readOnly = true;
    options.timeout = std::min(options.timeout, patience);
    const Result<std::unique_ptr<LiveDeployment>> deployment = LiveDeployment::create(options);
    if (!deployment)
        return {};
    (*deployment)->start();
    const Result<ServerFacts> facts = session.await((*deployment)->inspectServer(), options.timeout);
    if (!facts || facts->mode == "sentinel")
        return {};
    return storedLineage(options.specs, identifiedServers({ observedServer(*facts) }));
}

Option recordingOption(QString& file)
{
    return { "in", "FILE", Cli::tr("recording file to read (default: the connection's recording)"), text(file) };
}

Result<Recording> openRecording(Session& session, const QString& file, std::optional<qint64> sinceMs,
    std::optional<qint64> untilMs, const std::optional<ServerLineage>& lineage)
{
    MirrorPeriod period;
    period.sinceMs = sinceMs.value_or(period.sinceMs);
    period.untilMs = untilMs.value_or(period.untilMs);
    period.mostBytes = sinceMs ? period.mostBytes : mostUnaskedRecordingBytes;
    QString path = file.isEmpty() ? session.recorder().recording(period) : file;
    if (session.interrupted())
        return fail(ErrorKind::Cancelled);
    if (path.isEmpty())
        path = localRecording(session, period, lineage);
    if (file.isEmpty() && !QFileInfo::exists(path)) {
        Error error = makeError(ErrorKind::Unreadable, Cli::tr("file not found (expected at %1)").arg(path));
        error.trouble = Trouble::NoRecording;
        error.elsewhere = SuggestedCommand("record").text(commandTarget(session.invocation()));
        return fail(error);
    }
    Result<Recording> recording = Recording::open(path);
    if (recording)
        recording->readWhile([&session] { return !session.hearsSignal(); });
    return recording;
}

HistoryQuery pastQuery(const Invocation& invocation)
{
    HistoryQuery query;
    query.matches = invocation.deployment.watch.matches;
    for (const QString& family : invocation.typed.families)
        query.families += family.toUtf8();
    return query;
}

} // namespace lockscope::cli
