// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/holdermatch.h"

#include "assessment/holderidentity.h"
#include "families/familyregistry.h"
#include "families/model/jobname.h"
#include "families/model/lockholders.h"
#include "families/model/ownerhints.h"
#include "families/publictoken.h"
#include "locks/lockage.h"

namespace lockscope {

QString sameHolderTerm(const LockRecord& lock)
{
    const QByteArray holder = holderIdentityOf(lock).key;
    return exactHolderTerm(holder.isEmpty() ? lock.token : holder);
}

LockRecord withOnlyHolder(LockRecord lock, const LockHolder& holder)
{
    if (holder.since != unknownTime) {
        const bool isStored = holder.storedMs > 0;
        lock.firstSeen = holder.since;
        setAge(lock,
            { .storedMs = isStored ? 0 : -1,
                .idleDoubt
                = !isStored && lock.ageDoubt == AgeDoubt::Rewritten ? AgeDoubt::Rewritten : AgeDoubt::None });
    } else if (holderCountOf(lock) > 1) {
        lock.acquiredAt = unknownTime; // it applies to one of the holders only
    }
    if (holder.token != lock.token) {
        lock.extras.set(&LockExtras::tracedHost, {});
        lock.extras.set(&LockExtras::owner,
            ownerText(withJobName(PublicToken(lock.family, lock.key, holder.token).ownerHints(), lock.extras->job)));
    }
    lock.token = holder.token;
    lock.extras.set(&LockExtras::holders, std::make_shared<const std::vector<LockHolder>>(1, holder));
    lock.extras.set(&LockExtras::holderCount, 0);
    return lock;
}

QByteArrayList matchingHolders(const LockFilter& filter, const LockRecord& lock, SteadyTime now)
{
    std::vector<LockHolder> holders = listedHolders(lock);
    if (holders.empty() && lock.hasToken)
        holders.push_back({ lock.token, -1, 1, lock.mode });
    QByteArrayList tokens;
    for (const LockHolder& holder : holders) {
        if (filter.accepts(withOnlyHolder(lock, holder), now))
            tokens.append(holder.token);
    }
    return tokens;
}

bool dependsOnHolder(const LockFilter& filter, const LockRecord& lock, SteadyTime now)
{
    LockRecord anonymous = lock;
    anonymous.hasToken = false;
    anonymous.token.clear();
    anonymous.extras.set(&LockExtras::owner, {});
    anonymous.extras.set(&LockExtras::holders, {});
    return lock.hasToken && !filter.accepts(anonymous, now);
}

} // namespace lockscope
