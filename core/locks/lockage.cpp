// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/lockage.h"

#include "base/letters.h"

namespace lockscope {

void setAge(LockRecord& record, const AgeEvidence& evidence)
{
    constexpr qint64 resolutionMs = 1000; // of the server's idle time
    record.setIdleSeconds(evidence.idleSeconds);
    record.acquiredAt = unknownTime;
    record.isAcquiredAtEarliest = false;
    const bool isStored = evidence.storedMs >= 0;
    const qint64 claimedMs = isStored ? evidence.storedMs : evidence.tokenMs;
    const qint64 leastMs = std::chrono::duration_cast<Milliseconds>(record.firstSeen - record.idleSince()).count();
    // A client's clock wrote the claimed time, so the server's own measurement wins a contradiction.
    if (claimedMs < 0 || leastMs > claimedMs + resolutionMs)
        return;
    const bool isExact = isStored || (evidence.idleSeconds >= 0 && claimedMs - leastMs <= 2 * resolutionMs);
    // Of two bounds that are close, the lower one is more useful: it proves that the lock is old.
    if (!isExact && leastMs > 0 && leastMs >= claimedMs - claimedMs / 10)
        return;
    record.acquiredAt = record.firstSeen - Milliseconds(claimedMs);
    record.isAcquiredAtEarliest = !isExact;
}

void setAcquired(LockRecord& record, SteadyTime when)
{
    record.acquiredAt = when;
    record.isAcquiredAtEarliest = false;
}

QLatin1StringView heldSign(HeldBound bound)
{
    return QLatin1StringView(bound == HeldBound::Exact ? "" : bound == HeldBound::AtLeast ? ">" : "<");
}

bool mayBeSharedInteger(QByteArrayView value)
{
    constexpr qsizetype mostDigits = 4; // Redis shares 0 to 9999
    return !value.isEmpty() && value.size() <= mostDigits && std::all_of(value.begin(), value.end(), isDigit);
}

} // namespace lockscope
