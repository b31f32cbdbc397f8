// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/replicanote.h"

#include "errors/diagnosis.h"
#include "errors/errortext.h"

namespace lockscope::cli {

void noteIfReplica(Session& session)
{
    const Invocation& typed = session.invocation();
    const QList<ConnectionSpec>& specs = typed.deployment.specs;
    if (typed.json || typed.quiet || specs.size() != 1 || specs.first().topology != Topology::Standalone)
        return;
    const Result<ServerFacts> facts = session.await(session.deployment().inspectServer());
    if (!facts)
        return;
    for (const Error& error : facts->troubles) {
        if (error.trouble == Trouble::ReadOnlyReplica || error.trouble == Trouble::ReplicaCutOff)
            session.note(errorNote(error));
    }
}

std::unexpected<Error> failWithReplicaNote(Session& session, const Error& error)
{
    constexpr int notHeldStatus = 1;
    if (exitStatus(error.kind) == notHeldStatus)
        noteIfReplica(session);
    return fail(error);
}

} // namespace lockscope::cli
