// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertjudge.h"
#include "alerts/alertstate.h"
#include "cli/options/invocation.h"
#include "cli/options/option.h"

namespace lockscope::cli {

/// `--rules FILE`, instead of alerts.conf in its usual place.
[[nodiscard]] Option rulesOption(QString& file);
/// The one that is named, else the usual one.
[[nodiscard]] QString rulesFile(const QString& named);
/// Where alerts of these servers are kept: beside their own recording.
[[nodiscard]] AlertFiles alertFiles(const Invocation& invocation);
/// How notices name these servers, and the commands in them reach them.
[[nodiscard]] AlertSetting alertSetting(const Invocation& invocation);

/// A notice as it goes to standard output, with a line end.
[[nodiscard]] QByteArray noticeOutput(const Notice& notice, bool json);
/// Which hook, when, and what became of it.
[[nodiscard]] QString hookText(const HookRun& run);

} // namespace lockscope::cli
