// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/keysample.h"

// The times that the members of a collection store. Pure functions, for any thread.

namespace lockscope {

/// The time in a score, in the value of a field, or in the member of a list or set itself, in ms since the epoch.
[[nodiscard]] std::optional<qint64> memberTimeMs(KeyType type, const KeyElement& member);
/// Whether the members store times that lie so far apart that nothing can be said of all their holders at once.
[[nodiscard]] bool haveMixedAges(const KeySample& sample);

} // namespace lockscope
