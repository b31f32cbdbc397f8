// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/pastoptions.h"

#include "cli/options/commandtarget.h"
#include "deployment/recordingplace.h"

#include <QFileInfo>

namespace lockscope::cli {

Option recordingOption(QString& file)
{
    return { "in", "FILE", Cli::tr("recording file to read (default: the connection's recording)"), text(file) };
}

Result<Recording> openRecording(Session& session, const QString& file)
{
    const QString path = file.isEmpty() ? existingRecording(session.invocation().deployment.specs) : file;
    if (file.isEmpty() && !QFileInfo::exists(path))
        return fail(ErrorKind::Unreadable,
            Cli::tr("there is no recording for this server yet (expected at %2). To create one, run %1, or open the "
                    "server in the Lockscope window")
                .arg(SuggestedCommand("record").text(commandTarget(session.invocation())), path));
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
