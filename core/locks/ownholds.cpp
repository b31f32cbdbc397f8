// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/ownholds.h"

#include <QSet>

#include <atomic>
#include <mutex>

namespace lockscope {

namespace {

struct OwnHoldTokens {
    std::mutex mutex;
    QSet<QByteArray> tokens;
    std::atomic<bool> hasAny = false; // every assessment asks, and usually needs no mutex
};

OwnHoldTokens& ownHoldTokens()
{
    static OwnHoldTokens own;
    return own;
}

} // namespace

void noteOwnHold(const QByteArray& token)
{
    OwnHoldTokens& own = ownHoldTokens();
    const std::lock_guard guard(own.mutex);
    own.tokens.insert(token);
    own.hasAny = true;
}

void forgetOwnHold(const QByteArray& token)
{
    OwnHoldTokens& own = ownHoldTokens();
    const std::lock_guard guard(own.mutex);
    own.tokens.remove(token);
    own.hasAny = !own.tokens.isEmpty();
}

QSet<QByteArray> tokensOfOwnHolds()
{
    OwnHoldTokens& own = ownHoldTokens();
    const std::lock_guard guard(own.mutex);
    return own.tokens;
}

bool isOwnHoldToken(const QByteArray& token)
{
    OwnHoldTokens& own = ownHoldTokens();
    if (!own.hasAny)
        return false;
    const std::lock_guard guard(own.mutex);
    return own.tokens.contains(token);
}

bool isOwnHold(const LockRecord& record)
{
    return record.hasToken && isOwnHoldToken(record.token)
        && (!record.extras->holders || record.extras->holders->size() <= 1);
}

} // namespace lockscope
