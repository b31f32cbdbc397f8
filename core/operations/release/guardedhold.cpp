// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/guardedhold.h"

#include "assessment/holdidentity.h"
#include "base/durationtext.h"
#include "operations/inspect/holderselection.h"
#include "operations/model/actanswer.h"
#include "operations/model/operationtext.h"

#include <QHash>

#include <algorithm>

namespace lockscope {

namespace {

/// Between two reads that come in quick succession, the TTL of a holder that did nothing differs by less.
constexpr qint64 otherHolderToleranceMs = 100;

SteadyTime deadlineAfterRead(const LockInspection& lock, qint64 ttlMs)
{
    return ttlMs < 0 ? noDeadline : lock.at + Milliseconds(std::min(ttlMs, maximumTtlMs));
}

bool hasDeadlineMoved(SteadyTime before, SteadyTime now, const LockInspection& lock)
{
    if (before == noDeadline || now == noDeadline)
        return before != now;

    // A TTL of centuries is capped, so that its deadline moves with the clock.
    const SteadyTime endless = lock.at + Milliseconds(maximumTtlMs / 2);
    if (before > endless && now > endless)
        return false;
    return std::chrono::abs(before - now) > holdTolerance;
}

/// How many holders other than that of `token` have joined, left, entered again or renewed since the guard's last read.
quint32 changesOfOtherHolders(const HoldGuard& guard, const LockInspection& lock, const QByteArray& token)
{
    const qint64 elapsedMs
        = guard.readAt == unknownTime ? 0 : std::chrono::duration_cast<Milliseconds>(lock.at - guard.readAt).count();
    const auto hasChanged = [&](const LockHolder& before, const LockHolder& now) {
        const bool hasRenewed = guard.readAt != unknownTime && before.ttlMs >= 0
            && now.ttlMs > before.ttlMs - elapsedMs + otherHolderToleranceMs + lock.ttlErrorMs;
        return hasRenewed || before.count != now.count || before.storedMs != now.storedMs;
    };

    QHash<QByteArray, const LockHolder*> earlier;
    for (const LockHolder& holder : guard.holders)
        earlier.insert(holder.token, &holder);
    earlier.remove(token);

    quint32 changes = 0;
    for (const LockHolder& holder : lock.holders) {
        const LockHolder* before = earlier.take(holder.token);
        changes += holder.token != token && (!before || hasChanged(*before, holder)) ? 1 : 0;
    }
    return changes + quint32(earlier.size());
}

bool isPreviewGuard(const HoldGuard& guard)
{
    return guard.onWrite == HoldGuard::OnWrite::Ask || guard.onWrite == HoldGuard::OnWrite::Accept;
}

/// Whether the key has been watched since before the guard's last read, without any write. A deadline that seems to
/// have moved then comes from a slow reply.
bool isProvenUnwritten(const HoldGuard& guard, const LockInspection& lock)
{
    const bool wasLastReadWatched = guard.watch && guard.readAt != unknownTime;
    return isPreviewGuard(guard) && wasLastReadWatched && lock.writes.isKnown() && lock.writes.count == 0;
}

/// For a holder that has no time of its own in the lock. The server reports only that the key was written, so a write
/// counts unless a change of another holder explains it.
bool wasKeyWrittenByHolder(const HoldGuard& guard, const LockInspection& lock, const QByteArray& token)
{
    if (isProvenUnwritten(guard, lock))
        return false;

    const quint32 changes = changesOfOtherHolders(guard, lock, token);
    const bool hasMoved = guard.deadline && hasDeadlineMoved(*guard.deadline, holdDeadlineOf(lock, token), lock);
    if (!lock.writes.isKnown())
        return hasMoved && (changes == 0 || guard.onWrite == HoldGuard::OnWrite::Refuse);

    // A holder may set the key's TTL with a second command.
    const quint32 writesPerChange = lock.ttlMs >= 0 ? 2 : 1;
    const quint32 writes = lock.writes.count - std::min(lock.writes.count, guard.writes);
    return writes > changes * writesPerChange || (hasMoved && changes == 0);
}

bool wasHoldWritten(const HoldGuard& guard, const LockInspection& lock, const QByteArray& token)
{
    // The deadline of the selection, or one that the operator has typed.
    const bool isFirstRead = guard.readAt == unknownTime;
    if (isFirstRead && guard.deadline && hasDeadlineMoved(*guard.deadline, holdDeadlineOf(lock, token), lock))
        return true;
    if (lock.writes.furtherCount > guard.furtherWrites)
        return true;

    if (const qint64 storedMs = storedMsOf(lock.holders, token); guard.storedMs > 0 && storedMs > 0)
        return storedMs != guard.storedMs;
    // A lease that has expired stays at zero.
    if (const std::optional<SteadyTime> own = ownDeadlineOf(lock, token); own && guard.ownDeadline)
        return hasDeadlineMoved(std::max(*guard.ownDeadline, lock.at), *own, lock);
    return wasKeyWrittenByHolder(guard, lock, token);
}

/// Without a stored time, only the detection of writes tells apart two holds that expire at about the same time.
bool isBlindAfterLoss(const HoldGuard& guard, const LockInspection& lock)
{
    // With `needsWatch`, the last check refuses the action.
    const bool hasNoOtherCheck = guard.onWrite == HoldGuard::OnWrite::Refuse && lock.ttlMs < 0 && !guard.needsWatch;
    return lock.writes.state == KeyWrites::State::Lost && guard.storedMs == 0
        && (isPreviewGuard(guard) || hasNoOtherCheck);
}

} // namespace

SteadyTime holdDeadlineOf(const LockInspection& lock, const QByteArray& token)
{
    return deadlineAfterRead(lock, describeHolder(lock, token).ttlMs);
}

std::optional<SteadyTime> ownDeadlineOf(const LockInspection& lock, const QByteArray& token)
{
    const auto holder = std::ranges::find(lock.holders, token, &LockHolder::token);
    const bool isOneOfMany = lock.type != "string" && holder != lock.holders.end();
    const qint64 ttlMs = lock.holderLeasesMs.value(token, isOneOfMany ? holder->ttlMs : -1);
    return ttlMs < 0 ? std::nullopt : std::optional(deadlineAfterRead(lock, ttlMs));
}

qint64 storedMsOf(const std::vector<LockHolder>& holders, const QByteArray& token)
{
    const auto holder = std::ranges::find(holders, token, &LockHolder::token);
    return holder == holders.end() ? 0 : holder->storedMs;
}

bool isOnSomeMaster(const LockInspection& lock, const QByteArray& token)
{
    return std::ranges::any_of(lock.nodes, [&token](const NodeLook& node) {
        return node.exists && node.hasToken && (node.token == token || node.holders.contains(token));
    });
}

bool hasGuardedHold(const HoldGuard& guard, const LockInspection& lock, const QByteArray& token)
{
    return lock.exists && (mayBeHeldWith(lock, token) || (isPreviewGuard(guard) && isOnSomeMaster(lock, token)));
}

HoldGuard guardAfterRead(HoldGuard guard, const LockInspection& lock, const QByteArray& token)
{
    if (guard.isBroken)
        return guard;
    if (!hasGuardedHold(guard, lock, token)) {
        guard.isBroken = true;
        guard.isWritten = false;
        return guard;
    }

    using OnWrite = HoldGuard::OnWrite;
    const bool isCompared = guard.onWrite == OnWrite::Refuse || guard.onWrite == OnWrite::Ask;
    const bool isWritten = isCompared && wasHoldWritten(guard, lock, token);
    const bool isNewlyLost = !guard.isWatchLost && isBlindAfterLoss(guard, lock);
    if (isWritten)
        guard.writtenAt = lock.writes.isKnown() ? lock.writes.lastAt : unknownTime;
    // A confirmation of writes does not cover a later loss of their detection.
    if (isNewlyLost && guard.onWrite == OnWrite::Accept)
        guard.onWrite = OnWrite::Ask;
    guard.isWatchLost = guard.isWatchLost || isNewlyLost;
    guard.isWritten = guard.isWritten || isWritten || isNewlyLost;
    guard.isBroken = guard.isWritten && guard.onWrite == OnWrite::Refuse;

    // An unchanged deadline keeps its first reading, so that many small renewals add up.
    const SteadyTime deadline = holdDeadlineOf(lock, token);
    const bool isLateReading = guard.deadline && deadline > *guard.deadline && isProvenUnwritten(guard, lock);
    if (!guard.deadline || (hasDeadlineMoved(*guard.deadline, deadline, lock) && !isLateReading))
        guard.deadline = deadline;
    if (isWritten || !guard.ownDeadline)
        guard.ownDeadline = ownDeadlineOf(lock, token);
    guard.storedMs = storedMsOf(lock.holders, token);
    guard.holders = lock.holders;
    guard.writes = lock.writes.isKnown() ? lock.writes.count : guard.writes;
    guard.furtherWrites = std::max(guard.furtherWrites, lock.writes.furtherCount);
    guard.readAt = lock.at;
    return guard;
}

Error guardError(const HoldGuard& guard, SteadyTime now)
{
    if (!guard.isWritten)
        return makeError(ErrorKind::Taken,
            OperationText::tr("the hold that you selected has ended, and the lock was acquired again with the same "
                              "token"));
    if (guard.isWatchLost)
        return makeError(ErrorKind::Taken,
            OperationText::tr("Lockscope can no longer watch the lock, for example because of a failover or a lost "
                              "connection, so the lock may have been renewed or acquired again with the same token"));
    if (guard.writtenAt == unknownTime && !isPreviewGuard(guard))
        return retakenError();

    // The server also reports a flush of any database, a slot migration, and a write to this name in another database.
    if (guard.writtenAt == unknownTime)
        return makeError(ErrorKind::Taken,
            OperationText::tr("the lock may have been renewed or acquired again with the same token"));
    const auto ago = std::max(std::chrono::round<std::chrono::seconds>(now - guard.writtenAt), std::chrono::seconds(1));
    return makeError(ErrorKind::Taken,
        OperationText::tr("the lock may have been renewed or acquired again %1 ago, with the same token")
            .arg(wholeSecondsText(ago)));
}

} // namespace lockscope
