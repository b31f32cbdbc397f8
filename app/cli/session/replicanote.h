// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/session/session.h"

namespace lockscope::cli {

/// Names the master on standard error if the session's server is a replica, whose answer about a lock may be out of
/// date. Needs an open session, and costs one round trip. Does nothing with --json or --quiet, for other topologies,
/// or if the server refuses INFO. Main thread.
void noteIfReplica(Session& session);
/// The same, if `error` says that the lock is missing or has another holder. Returns the error.
[[nodiscard]] std::unexpected<Error> failWithReplicaNote(Session& session, const Error& error);

} // namespace lockscope::cli
