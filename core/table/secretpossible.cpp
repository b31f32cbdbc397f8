// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/secretpossible.h"

#include "locks/names/secretname.h"

namespace lockscope {

void hidePossibleSecrets(std::vector<SharedLock>& locks)
{
    for (SharedLock& lock : locks) {
        if (!isPossible(*lock) || !mayNameSecret(lock->key))
            continue;

        LockRecord hidden = *lock;
        hidden.token.clear();
        hidden.hasToken = false;
        hidden.extras = {};
        hidden.extras.set(&LockExtras::doubt, lock->extras->doubt);
        lock = std::move(hidden);
    }
}

void hidePossibleSecrets(std::vector<LockEvent>& events)
{
    for (LockEvent& event : events) {
        if (!event.isOfPossibleLock || !mayNameSecret(event.key))
            continue;

        event.token.clear();
        event.previousToken.clear();
        event.hasToken = event.hasPreviousToken = false;
    }
}

} // namespace lockscope
