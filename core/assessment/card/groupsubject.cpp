// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/card/groupsubject.h"

#include "assessment/pooledkeys.h"
#include "base/text/bytetext.h"
#include "families/lockrole.h"

#include <algorithm>

namespace lockscope {

QString recurringGroupText(ProblemKind kind, const QByteArrayList& keys)
{
    constexpr int widestPattern = 120;
    if ((kind != ProblemKind::LeaseTooShort && kind != ProblemKind::Misuse) || keys.size() < 2)
        return {};

    if (const QByteArray pool = poolOfExpiries(keys);
        kind == ProblemKind::LeaseTooShort && !pool.isEmpty() && pool != "*")
        return displayText(pool, widestPattern);

    const QByteArray pattern = groupPatternOf(keys.first());
    const auto isOfGroup = [&pattern](const QByteArray& key) { return groupPatternOf(key) == pattern; };
    return pattern != "*" && std::ranges::all_of(keys, isOfGroup) ? displayText(pattern, widestPattern) : QString();
}

} // namespace lockscope
