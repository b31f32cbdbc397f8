// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/redispy.h"

#include "families/model/bytetests.h"

#include <algorithm>
#include <array>

namespace lockscope {

bool isBuiltOnRedisPy(QLatin1StringView family)
{
    constexpr std::array names { "kombu", "redbeat", "celery-once", "dogpile" };
    return std::ranges::any_of(names, [family](const char* name) { return family == QLatin1StringView(name); });
}

bool hasRandomRedisPyToken(const KeySample& sample)
{
    return sample.type == KeyType::String && isUuidHex(sample.value, '4');
}

} // namespace lockscope
