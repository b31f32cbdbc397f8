// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/search/storednames.h"

#include "families/familyregistry.h"
#include "families/model/jobname.h"
#include "families/model/lockholders.h"

namespace lockscope {

namespace {

/// Where one key has several locks, each holder is named after its lock.
bool hasNamedHolders(FamilyId family)
{
    return family != FamilyId::None && FamilyRegistry::instance().family(family).storesOtherData();
}

} // namespace

LockMatch matchOf(const LockQuery& query, qint32 database, const QByteArray& key, const QList<OwnerHint>& hints)
{
    LockMatch match { database, key, query.fit(key) };
    for (const OwnerHint& hint : hints) {
        const bool isName = hint.name == "job_name" || hint.name == "lock";
        if (const NameFit fit = isName ? query.name().fit(hint.value.toUtf8()) : NameFit::None; fit > match.fit) {
            match.fit = fit;
            match.storedName = hint.value;
        }
    }
    return match;
}

LockMatch matchOf(const LockQuery& query, const LockRecord& lock)
{
    QList<OwnerHint> hints = withJobName({}, lock.extras->job);
    if (query.mayBeName() && hasNamedHolders(lock.family)) {
        hints += storedNamesOf(lock.family, lock.token);
        for (const LockHolder& holder : listedHolders(lock))
            hints += storedNamesOf(lock.family, holder.token);
    }
    return matchOf(query, lock.database, lock.key, hints);
}

QList<OwnerHint> storedNamesOf(FamilyId family, const QByteArray& token)
{
    return hasNamedHolders(family) ? FamilyRegistry::instance().ownerHints(family, token) : QList<OwnerHint>();
}

bool mayStoreNames(QByteArrayView key, const QByteArray& family)
{
    return mayHaveJobName(key) || (family != "plain" && hasNamedHolders(FamilyRegistry::instance().byName(family)));
}

} // namespace lockscope
