// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/session/session.h"
#include "lab/model/stressconfig.h"

namespace lockscope::cli {

/// `stress --check-adapter`: prints each step. Returns 0 if none failed, 4 if the lock was granted twice, otherwise 2.
/// Errors: Adapter for a protocol error, and those of starting a sandbox.
[[nodiscard]] Result<int> runAdapterCheck(Session& session, const StressConfig& config);

} // namespace lockscope::cli
