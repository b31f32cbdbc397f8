// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertrules.h"
#include "cli/session/session.h"

namespace lockscope::cli {

/// Runs `alerts silence MATCH`: shows what the silence matches, then saves it unless this is a dry run. A length of 0
/// ends the silence. An unreachable server does not prevent saving. Errors: Usage, Unreadable, Storage.
[[nodiscard]] Result<int> runSilence(Session& session, Milliseconds length, const QList<AlertRule>& rules);

} // namespace lockscope::cli
