// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/libraryhabits.h"

#include "families/familyregistry.h"

namespace lockscope {

std::optional<QByteArray> jobStorePrefixOf(const LockRecord& record)
{
    // A lock with a TTL may outlive its job on purpose.
    if (record.hasDeadline() || !record.hasToken || record.mode != LockMode::Exclusive
        || record.family == FamilyId::None)
        return {};
    return FamilyRegistry::instance().family(record.family).jobStorePrefix(record.key);
}

bool storesEveryWaiter(FamilyId family, const QByteArray& key)
{
    if (family == FamilyId::None)
        return true;
    const WaiterSource source = FamilyRegistry::instance().family(family).waiters(key);
    return source.kind != WaiterSource::Kind::Channel && source.channel.isEmpty();
}

} // namespace lockscope
