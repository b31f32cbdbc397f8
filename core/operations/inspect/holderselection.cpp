// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/holderselection.h"

#include "base/randomtoken.h"
#include "families/familyregistry.h"
#include "families/model/operatortoken.h"
#include "families/publictoken.h"
#include "locks/fencing.h"
#include "operations/inspect/holderevidence.h"
#include "operations/model/actanswer.h"

#include <algorithm>
#include <ranges>

namespace lockscope {

QByteArrayList holderTokens(const std::vector<LockHolder>& holders)
{
    return holders | std::views::transform(&LockHolder::token) | std::ranges::to<QByteArrayList>();
}

bool needsNamedHolders(const LockInspection& lock)
{
    if (lock.holders.empty() || lock.type == "string")
        return false;
    if (lock.holders.size() > 1 || lock.mode == LockMode::Read || lock.mode == LockMode::Semaphore)
        return true;

    // Another field may be another resource's lock, and only a named holder is saved with the TTL of its field.
    const LockFamily& family = actingFamily(FamilyRegistry::instance(), lock.family);
    if (family.hasOwnerFields() || (lock.type == "hash" && lock.holders.front().ttlMs >= 0))
        return true;

    const HolderStorage storage = family.holderStorage(lock.token);
    return storage.sharing != HolderStorage::Sharing::Limited && storage.blocker.isEmpty();
}

bool mayBeHeldWith(const LockInspection& lock, const QByteArray& token)
{
    return (!lock.holders.empty() && lock.holderCount > lock.holders.size()) || isHeldWith(lock, token);
}

bool isTokenOfLockscope(const QByteArray& token)
{
    // Libraries also write 40 hexadecimal digits, but without a signature.
    const QByteArrayView unfenced = withoutFence(token);
    return isOperatorToken(token) || (isSignedToken(unfenced) && !isRandomToken(unfenced));
}

bool isForeignHold(const LockInspection& lock, const QByteArray& token, bool isTakenToken)
{
    const auto hasToken = [&token](const NodeLook& node) { return node.exists && node.token == token; };
    const bool isHeld = (lock.exists && mayBeHeldWith(lock, token)) || std::ranges::any_of(lock.nodes, hasToken);
    if (!isHeld || !isTakenToken)
        return isHeld;

    // `acquire --token` stores a string, and always with a TTL.
    const bool hasTtl = lock.keyDeadline ? *lock.keyDeadline != noDeadline : lock.ttlMs >= 0;
    const auto lacksTtl = [&hasToken](const NodeLook& node) { return hasToken(node) && node.ttlMs < 0; };
    const bool isBeyondAcquire = lock.type != "string" || !hasTtl || std::ranges::any_of(lock.nodes, lacksTtl);
    return lock.exists && mayBeHeldWith(lock, token) && isBeyondAcquire;
}

LockInspection describeHolder(LockInspection lock, const QByteArray& token)
{
    if (lock.holders.size() < 2 || !mayBeHeldWith(lock, token))
        return lock;
    if (token != lock.token)
        lock.heldMs = -1;
    lock.token = token;
    lock.owner = PublicToken(lock.family, lock.key, token).ownerHints();
    const auto holder = std::ranges::find(lock.holders, token, &LockHolder::token);
    if (holder == lock.holders.end())
        return lock;
    lock.mode = holder->mode;
    if (holder->ttlMs >= 0)
        lock.ttlMs = lock.ttlMs < 0 ? holder->ttlMs : std::min(lock.ttlMs, holder->ttlMs);
    return lock;
}

HolderEvidence evidenceForHolders(const ReleaseImpact& impact, const QByteArrayList& tokens)
{
    using Verdict = HolderEvidence::Verdict;
    constexpr qsizetype mostSearched = 20;
    HolderEvidence all;
    all.verdict = tokens.isEmpty() || tokens.size() > mostSearched ? Verdict::Undecidable : Verdict::NotSeen;
    for (const QByteArray& token : tokens.mid(0, mostSearched)) {
        const HolderEvidence one = holderEvidence(
            impact.clientList, token, FamilyRegistry::instance().ownerHints(impact.seen.family, token));
        all.connections = one.connections;
        if (one.verdict == Verdict::Undecidable)
            all.verdict = Verdict::Undecidable;
        for (const ClientSeen& client : one.clients) {
            const auto isSame = [&client](const ClientSeen& known) { return known.id == client.id; };
            if (std::none_of(all.clients.cbegin(), all.clients.cend(), isSame))
                all.clients.append(client);
        }
    }
    if (!all.clients.isEmpty())
        all.verdict = Verdict::Connected;
    return all;
}

} // namespace lockscope
