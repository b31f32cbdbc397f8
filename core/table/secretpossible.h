// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockevent.h"

#include <vector>

// A possible lock whose name suggests a secret probably stores one, so no list and no watch prints its value.
// Any thread.

namespace lockscope {

[[nodiscard]] bool mayStoreSecret(const LockRecord& lock);
[[nodiscard]] bool mayStoreSecret(const LockEvent& event);

/// These make the token and the holders of such a lock unknown.
void hidePossibleSecrets(std::vector<SharedLock>& locks);
void hidePossibleSecrets(std::vector<LockEvent>& events);

} // namespace lockscope
