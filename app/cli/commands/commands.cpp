// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/commands.h"

#include "cli/commands/sandboxcommand.h"

namespace lockscope::cli {

std::vector<CommandPointer> allCommands()
{
    std::vector<CommandPointer> commands;
    for (const auto make : { &makeDiagnoseCommand, &makeListCommand, &makeWatchCommand, &makeShowCommand,
             &makeTraceCommand, &makeDiscoverCommand, &makeRecordCommand, &makeHistoryCommand, &makeAcquireCommand,
             &makeExtendCommand, &makeReleaseCommand, &makeWaitCommand, &makeAskCommand, &makeForceReleaseCommand,
             &makeRestoreCommand, &makeAuditCommand, &makeDoctorCommand, &makeStressCommand, &makeFamiliesCommand,
             &makeConnectionsCommand, &makeAlertsCommand, &makeSandboxCommand })
        commands.push_back(make());
    return commands;
}

} // namespace lockscope::cli
