// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/session/session.h"
#include "lab/like/stresstimings.h"

namespace lockscope::cli {

/// For `stress --like`: watches the group of a key, or the keys of a glob, until enough holds have ended or `limit`
/// has passed. Opens the session read-only. Errors: those of connecting, and Cancelled after a signal.
[[nodiscard]] Result<LockTimings> observeLockTimings(Session& session, const QByteArray& name, Milliseconds limit);

} // namespace lockscope::cli
