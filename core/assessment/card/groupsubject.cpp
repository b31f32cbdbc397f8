// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/card/groupsubject.h"

#include "base/text/bytetext.h"
#include "families/lockrole.h"

#include <algorithm>

namespace lockscope {

QString recurringGroupText(ProblemKind kind, const QByteArrayList& keys)
{
    constexpr int widestPattern = 120;
    if ((kind != ProblemKind::LeaseTooShort && kind != ProblemKind::Misuse) || keys.size() < 2)
        return {};

    const QByteArray pattern = groupPatternOf(keys.first());
    const auto isOfGroup = [&pattern](const QByteArray& key) { return groupPatternOf(key) == pattern; };
    return pattern != "*" && std::ranges::all_of(keys, isOfGroup) ? displayText(pattern, widestPattern) : QString();
}

} // namespace lockscope
