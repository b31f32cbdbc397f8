// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/commands.h"

#include <algorithm>

namespace lockscope::cli {

std::vector<CommandPointer> allCommands()
{
    std::vector<CommandPointer> commands;
    for (const auto make : { &makeDiagnoseCommand, &makeListCommand, &makeWatchCommand, &makeShowCommand,
             &makeTraceCommand, &makeDiscoverCommand, &makeRecordCommand, &makeHistoryCommand, &makeAcquireCommand,
             &makeExtendCommand, &makeReleaseCommand, &makeWaitCommand, &makeAskCommand, &makeForceReleaseCommand,
             &makeRestoreCommand, &makeAuditCommand, &makeDoctorCommand, &makeStressCommand, &makeFamiliesCommand,
             &makeConnectionsCommand, &makeAlertsCommand })
        commands.push_back(make());
    return commands;
}

const Command* findCommand(const std::vector<CommandPointer>& commands, const QString& name)
{
    const auto found = std::find_if(
        commands.begin(), commands.end(), [&name](const CommandPointer& command) { return command->name() == name; });
    return found == commands.end() ? nullptr : found->get();
}

} // namespace lockscope::cli
