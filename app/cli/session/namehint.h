// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/session/session.h"
#include "deployment/search/similarnames.h"

#include <functional>
#include <optional>

namespace lockscope::cli {

/// After a command has found nothing under `typed`, searches briefly for it as a name, and notes the keys that match.
/// Does nothing with `--json` or `--quiet`, because scripts ask for free keys and must not cause scans. The session is
/// open.
void noteNameMatches(Session& session, const QByteArray& typed, Milliseconds limit = longestSimilarSearch);
/// The same for the command's KEY, unless a read finds that key or it was given as exact bytes.
void noteIfKeyIsMissing(Session& session, Milliseconds limit = longestSimilarSearch);

/// The first database other than `searched` in which the command's key satisfies `accepts`; no value if there is none,
/// or if the server does not list its databases. Errors: why the server did not reply.
[[nodiscard]] Result<std::optional<qint32>> findOtherDatabase(
    Session& session, qint32 searched, const std::function<bool(const LockInspection&)>& accepts);

} // namespace lockscope::cli
