// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/keysample.h"

#include <QLatin1StringView>

// What the declarations in shipped.conf cannot say about redis-py. Pure functions, for any thread.

namespace lockscope {

inline constexpr const char* redisPyFamily = "redis-py";
/// The same in every supported version.
inline constexpr QByteArrayView redisPyReleaseScript("c3f8721cbb97f72bc19e972846bd7aaf91901658");

/// Whether the family's library acquires its locks with redis-py's `Lock`, under names of its own.
[[nodiscard]] bool isBuiltOnRedisPy(QLatin1StringView family);
/// Whether the key is a string with the token of redis-py 8.2 or later. Many IDs and API keys have the same form.
[[nodiscard]] bool hasRandomRedisPyToken(const KeySample& sample);

} // namespace lockscope
