// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/foreignholdnote.h"

#include "cli/options/commandtarget.h"
#include "cli/output/clitext.h"
#include "cli/session/session.h"
#include "connections/suggestedcommand.h"

namespace lockscope::cli {

void noteForeignHold(Session& session, const std::optional<ForeignHoldEntry>& entry)
{
    if (!entry)
        return;
    if (!entry->noWayBack.isEmpty())
        return session.complain(
            Cli::tr("warning: this was another client's hold, and it cannot be restored: %1").arg(entry->noWayBack));

    const CommandTarget target = commandTarget(session.invocation());
    const QString undo = SuggestedCommand("restore")
                             .argument(QByteArray::number(entry->auditId))
                             .database(target.database)
                             .text(target);
    session.note(Cli::tr("this was another client's hold; to undo: %1").arg(undo));
}

} // namespace lockscope::cli
