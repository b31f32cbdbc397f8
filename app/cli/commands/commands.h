// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/options/command.h"

#include <memory>

namespace lockscope::cli {

using CommandPointer = std::unique_ptr<Command>;

/// Every command, in the order of the help.
[[nodiscard]] std::vector<CommandPointer> allCommands();

// One a file.
[[nodiscard]] CommandPointer makeDiagnoseCommand();
[[nodiscard]] CommandPointer makeListCommand();
[[nodiscard]] CommandPointer makeWatchCommand();
[[nodiscard]] CommandPointer makeShowCommand();
[[nodiscard]] CommandPointer makeDiscoverCommand();
[[nodiscard]] CommandPointer makeTraceCommand();
[[nodiscard]] CommandPointer makeAcquireCommand();
[[nodiscard]] CommandPointer makeExtendCommand();
[[nodiscard]] CommandPointer makeReleaseCommand();
[[nodiscard]] CommandPointer makeWaitCommand();
[[nodiscard]] CommandPointer makeAskCommand();
[[nodiscard]] CommandPointer makeForceReleaseCommand();
[[nodiscard]] CommandPointer makeRestoreCommand();
[[nodiscard]] CommandPointer makeAuditCommand();
[[nodiscard]] CommandPointer makeRecordCommand();
[[nodiscard]] CommandPointer makeHistoryCommand();
[[nodiscard]] CommandPointer makeAlertsCommand();
[[nodiscard]] CommandPointer makeDoctorCommand();
[[nodiscard]] CommandPointer makeStressCommand();
[[nodiscard]] CommandPointer makeFamiliesCommand();
[[nodiscard]] CommandPointer makeConnectionsCommand();

} // namespace lockscope::cli
