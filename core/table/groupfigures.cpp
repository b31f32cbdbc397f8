// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/groupfigures.h"

#include "assessment/holdage.h"
#include "assessment/holderidentity.h"
#include "assessment/holdertext.h"

#include <QSet>

#include <algorithm>

namespace lockscope {

namespace {

void addGroupHolders(GroupFigures& figures, const std::vector<const SharedLock*>& locks)
{
    // Decoding a token is slow, and the locks of one thread have one name.
    constexpr qsizetype mostDecodedNames = 64;
    QSet<QString> owners;
    QSet<QByteArray> holders;
    const SharedLock* named = nullptr;
    for (const SharedLock* lock : locks) {
        const QString& owner = (*lock)->extras->owner;
        figures.hasUnknownHolders = figures.hasUnknownHolders || owner.isEmpty() || owners.size() >= mostDecodedNames;
        if (owner.isEmpty() || owners.size() >= mostDecodedNames || owners.contains(owner))
            continue;

        owners += owner;
        holders += holderIdentityOf(*lock).key;
        named = lock;
    }

    figures.holderCount = holders.size();
    if (holders.size() != 1)
        return;

    const QString process = processOrHostName(*named);
    figures.holder = process.isEmpty() ? ownerWithoutPort(*named) : process;
}

} // namespace

GroupFigures groupFiguresOf(const std::vector<const SharedLock*>& locks)
{
    GroupFigures figures;
    if (locks.empty())
        return figures;

    figures.oldest = **std::ranges::min_element(locks, {}, [](const SharedLock* lock) { return holdStartOf(*lock); });
    figures.soonest = **std::ranges::min_element(locks, {}, [](const SharedLock* lock) { return (*lock)->deadline; });
    for (const SharedLock* lock : locks) {
        const LockExtras& extras = *(*lock)->extras;
        figures.waiters = std::max<qint64>(figures.waiters, extras.waiters);
        figures.isPolled = figures.isPolled || (extras.doubts && extras.doubts->isPolled());
    }
    addGroupHolders(figures, locks);
    return figures;
}

} // namespace lockscope
