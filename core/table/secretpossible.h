// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockevent.h"

#include <vector>

// A possible lock whose name suggests a secret probably stores one, so no list and no watch prints its value. These
// functions make its token and its holders unknown. Any thread.

namespace lockscope {

void hidePossibleSecrets(std::vector<SharedLock>& locks);
void hidePossibleSecrets(std::vector<LockEvent>& events);

} // namespace lockscope
