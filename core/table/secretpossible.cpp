// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/secretpossible.h"

#include "locks/names/secretname.h"

namespace lockscope {

bool mayStoreSecret(const LockRecord& lock) { return isPossible(lock) && mayNameSecret(lock.key); }

bool mayStoreSecret(const LockEvent& event) { return event.isOfPossibleLock && mayNameSecret(event.key); }

void hidePossibleSecrets(std::vector<SharedLock>& locks)
{
    for (SharedLock& lock : locks) {
        if (!mayStoreSecret(*lock))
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
        if (!mayStoreSecret(event))
            continue;

        event.token.clear();
        event.previousToken.clear();
        event.hasToken = event.hasPreviousToken = false;
    }
}

} // namespace lockscope
