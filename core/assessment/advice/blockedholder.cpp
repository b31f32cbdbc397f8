// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/blockedholder.h"

#include "assessment/assessmenttext.h"
#include "locks/jobstate.h"

#include <QCoreApplication>

namespace lockscope {

QString blockedHolderEvidence(const LockRecord& lock, const HoldFacts& facts)
{
    const QList<TracedClient>& clients = evidenceIn(lock).blockedClients;
    const bool isHolderKnown = facts.liveness == Liveness::Alive || facts.liveness == Liveness::Gone;
    const bool hasNoHolder = facts.holdsData || facts.isQueue || jobStateOf(lock) == JobState::Missing;
    if (clients.isEmpty() || isHolderKnown || hasNoHolder)
        return {};

    QStringList names;
    for (const TracedClient& client : clients)
        names += clientNameText(client);
    names.removeDuplicates();

    return QCoreApplication::translate(
        "lockscope::Assessment", "The holder may be a client that the trace saw blocked in a command, such as %1.")
        .arg(names.join(QStringLiteral(", ")));
}

QString blockedHolderWarning()
{
    return QCoreApplication::translate("lockscope::Assessment",
        "Check the blocked clients first: a blocked holder would later resume its work without the lock.");
}

} // namespace lockscope
