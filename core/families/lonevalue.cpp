// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/lonevalue.h"

#include "families/familyregistry.h"
#include "families/model/valuekind.h"

#include <algorithm>

namespace lockscope {

bool isTokenOrProcess(const QByteArray& value)
{
    const ValueSense sense = valueSenseOf(value);
    const bool isLabeledProcess = sense.kind == ValueKind::Text && value.toLower().contains("pid");
    if (sense.isUnique() || (sense.kind != ValueKind::Holder && !sense.namesHolder && !isLabeledProcess))
        return sense.isUnique();

    // isUnique() leaves out records, and a process ID that could be a port.
    const FamilyRegistry& registry = FamilyRegistry::instance();
    const QList<OwnerHint> hints = registry.ownerHints(registry.byName("plain"), value);
    return std::ranges::any_of(hints, [](const OwnerHint& hint) { return hint.name == "pid"; });
}

bool restsOnlyOnValue(const LockRecord& lock)
{
    const bool hasNoVerdict = verdictOf(lock) == Verdict::None && lock.type == KeyType::String && lock.hasToken;
    if (!hasNoVerdict || !isTokenOrProcess(lock.token))
        return false;

    const KeySample sample { lock.key, lock.token, lock.hasDeadline() ? lock.lease.count() : -1 };
    return FamilyRegistry::instance().recogniseWithLostTtl(sample).id == FamilyId::None;
}

} // namespace lockscope
