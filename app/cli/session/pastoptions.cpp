// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/pastoptions.h"

#include "base/diagnosis.h"
#include "cli/options/commandtarget.h"
#include "cli/session/remoterecorder.h"
#include "deployment/recordingplace.h"

#include <QFileInfo>

namespace lockscope::cli {

Option recordingOption(QString& file)
{
    return { "in", "FILE", Cli::tr("recording file to read (default: the connection's recording)"), text(file) };
}

Result<Recording> openRecording(
    Session& session, const QString& file, std::optional<qint64> sinceMs, std::optional<qint64> untilMs)
{
    MirrorPeriod period;
    period.sinceMs = sinceMs.value_or(period.sinceMs);
    period.untilMs = untilMs.value_or(period.untilMs);
    period.mostBytes = sinceMs ? period.mostBytes : mostUnaskedRecordingBytes;
    QString path = file.isEmpty() ? session.recorder().recording(period) : file;
    if (session.interrupted())
        return fail(ErrorKind::Cancelled);
    if (path.isEmpty())
        path = existingRecording(session.invocation().deployment.specs);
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
