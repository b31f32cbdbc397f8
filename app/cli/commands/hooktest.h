// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertrules.h"
#include "base/result.h"

namespace lockscope::cli {

class Session;

/// `alerts --test-hook`: runs the hook once with a test alert and once with its resolution, as far as the hook wants
/// these states, without retries. Returns 0 if every run succeeded, else 3. Errors: Usage (no hook has this name).
[[nodiscard]] Result<int> runHookTest(Session& session, const QList<AlertHook>& hooks, const QString& name);

} // namespace lockscope::cli
