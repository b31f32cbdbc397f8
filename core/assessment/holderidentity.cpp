// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/holderidentity.h"

#include "assessment/assessmenttext.h"
#include "assessment/commoncause.h"
#include "assessment/holdertext.h"
#include "families/model/lockholders.h"
#include "families/model/ownerhints.h"

namespace lockscope {

bool isNamedByTrace(const LockRecord& lock)
{
    // The record of one holder of a shared lock keeps the evidence about another.
    const HoldEvidence* evidence = lock.extras->evidence.get();
    return evidence && !evidence->holders.isEmpty()
        && lock.extras->owner == tracedOwnerText(evidence->holders.first(), evidence->ownerByToken);
}

QString ownerWithoutPort(const LockRecord& lock)
{
    if (!isNamedByTrace(lock))
        return lock.extras->owner;

    const HoldEvidence& evidence = *lock.extras->evidence;
    return tracedOwnerText(evidence.holders.first(), evidence.ownerByToken, ClientDetail::Process);
}

HolderIdentity holderIdentityOf(const LockRecord& lock)
{
    // A lock with several holders belongs to no single process.
    const bool hasOneHolder = lock.hasToken && holderCountOf(lock) <= 1;
    const QByteArray process = hasOneHolder ? processKeyOf(lock.family, lock.token) : QByteArray();

    // The locks of one host differ in their connection, and version 1 UUIDs can differ in their process.
    const QByteArray origin = process.isEmpty() ? QByteArray() : tokenOriginOf(lock);
    const bool isNamedByToken = !origin.isEmpty() && origin == process;
    const QString host = isNamedByToken ? QString() : processOrHostName(lock);
    const QString name = host.isEmpty() ? ownerWithoutPort(lock) : host;
    return { origin.isEmpty() ? name.toUtf8() : origin, name };
}

} // namespace lockscope
