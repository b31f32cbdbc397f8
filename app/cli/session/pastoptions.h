// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/options/option.h"
#include "cli/session/session.h"
#include "recording/historytext.h"

namespace lockscope::cli {

/// Without a start time, this much of a shared recorder's recording is fetched.
inline constexpr qint64 mostUnaskedRecordingBytes = 64LL * 1024 * 1024;

/// `--in FILE`: a recording other than the connection's own.
[[nodiscard]] Option recordingOption(QString& file);
/// Asks the server who it is, if that is quick and needs no tunnel or password command. Otherwise, and during an
/// outage, the lineage has no present servers.
[[nodiscard]] ServerLineage presentLineage(Session& session);
/// The one that is named, else the shared recorder's, else that of the servers. From a recorder, only the period is
/// fetched, or without `sinceMs` its newest part. A signal ends whatever is read of it: Recording::wasEnded().
/// Without `lineage`, the server is asked for it only if its address has no recording.
/// Errors: Unreadable, where there is none also how to get one.
[[nodiscard]] Result<Recording> openRecording(Session& session, const QString& file, std::optional<qint64> sinceMs,
    std::optional<qint64> untilMs = {}, const std::optional<ServerLineage>& lineage = {});
/// What --match, --family and --db ask of the past.
[[nodiscard]] HistoryQuery pastQuery(const Invocation& invocation);

} // namespace lockscope::cli
