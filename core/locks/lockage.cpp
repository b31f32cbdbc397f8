// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/lockage.h"

#include "base/text/letters.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

/// Under an LFU policy, the 24 bits of the LRU clock contain the minute of the last access and a counter. Returns
/// whether that reading of the bits is possible on this server and gives a shorter idle time.
bool mayBeLfuCounter(const IdleTimeReading& reading, qint64 uptimeSeconds)
{
    constexpr qint64 clockMask = (1 << 24) - 1;
    constexpr qint64 minuteMask = (1 << 16) - 1;
    constexpr qint64 slackMinutes = 2; // both clocks are rounded
    const qint64 nowSeconds = reading.serverMs / 1000;
    const qint64 accessMinute = ((nowSeconds - reading.idleSeconds) & clockMask) >> 8;
    const qint64 minutesAgo = (nowSeconds / 60 - accessMinute + slackMinutes) & minuteMask;
    const qint64 leastSeconds = (minutesAgo - 2 * slackMinutes) * 60;
    return leastSeconds < reading.idleSeconds && (uptimeSeconds < 0 || leastSeconds <= uptimeSeconds);
}

} // namespace

AgeDoubt idleTimeDoubt(const IdleTimeReading& reading, const IdleTimeFacts& server)
{
    constexpr qint64 longestReusedBytes = 64; // LUA_CMD_OBJCACHE_MAX_LEN
    if (reading.idleSeconds <= 1)
        return AgeDoubt::None;
    if (!server.isKnown)
        return AgeDoubt::Unchecked;
    const bool isString = reading.stringBytes >= 0;
    if (!reading.isFreshKey) {
        if (isString && server.isBefore72 && server.hasRunScripts && reading.stringBytes <= longestReusedBytes)
            return AgeDoubt::Scripts;
        // Before 7.2, overwriting a string always creates an object with a new clock.
        const qint64 accessSeconds = reading.serverMs / 1000 - reading.idleSeconds;
        const bool wasForked = server.lastForkSeconds < 0 || accessSeconds <= server.lastForkSeconds + 1;
        if (wasForked && !(isString && server.isBefore72))
            return AgeDoubt::Save;
    }
    return mayBeLfuCounter(reading, server.uptimeSeconds) ? AgeDoubt::FormerLfu : AgeDoubt::None;
}

QString ageDoubtText(AgeDoubt doubt)
{
    switch (doubt) {
    case AgeDoubt::None:
        break;
    case AgeDoubt::Scripts:
        return QCoreApplication::translate(
            "lockscope::LockAge", "before Redis 7.2, keys created by scripts may report an outdated idle time");
    case AgeDoubt::Save:
        return QCoreApplication::translate(
            "lockscope::LockAge", "a key that is written during a background save keeps its old idle time");
    case AgeDoubt::FormerLfu:
        return QCoreApplication::translate("lockscope::LockAge",
            "the idle time may be inaccurate because the server previously used an LFU eviction policy");
    case AgeDoubt::Unchecked:
        return QCoreApplication::translate("lockscope::LockAge", "the idle time could not be verified on this server");
    case AgeDoubt::Rewritten:
        return QCoreApplication::translate(
            "lockscope::LockAge", "the lock may have been acquired again with the same token");
    }
    return {};
}

void setAge(LockRecord& record, const AgeEvidence& evidence)
{
    constexpr qint64 resolutionMs = 1000; // of the server's idle time
    const bool isStored = evidence.storedMs >= 0;
    const qint64 claimedMs = isStored ? evidence.storedMs : evidence.tokenMs;
    record.setIdleSeconds(evidence.idleSeconds);
    record.ageDoubt = evidence.idleDoubt;
    record.acquiredAt = unknownTime;
    record.isAcquiredAtEarliest = false;
    const auto idleMs
        = [&record] { return std::chrono::duration_cast<Milliseconds>(record.firstSeen - record.idleSince()).count(); };
    if (claimedMs < 0)
        return;
    const bool isGuess = !isStored && evidence.isTokenTimeGuessed;
    // A client's clock wrote the claimed time, so the server's measurement wins a contradiction, unless it is in doubt.
    if (!isGuess && record.ageDoubt != AgeDoubt::None && (isStored || idleMs() > claimedMs + resolutionMs)) {
        record.setIdleSeconds(-1);
        record.ageDoubt = AgeDoubt::None;
    }
    const qint64 leastMs = idleMs();
    if (leastMs > claimedMs + resolutionMs)
        return;
    const bool isExact = isStored || (!isGuess && record.idleSeconds() >= 0 && claimedMs - leastMs <= 2 * resolutionMs);
    // Of two bounds that are close, the lower one is more useful: it shows that the lock is old.
    if (!isExact && leastMs > 0 && leastMs >= claimedMs - claimedMs / 10)
        return;
    record.acquiredAt = record.firstSeen - Milliseconds(claimedMs);
    record.isAcquiredAtEarliest = !isExact;
    // A waiter's first attempt by script dates both its token and the reused object, so their agreement proves nothing.
    if (isExact && record.ageDoubt != AgeDoubt::Scripts)
        record.ageDoubt = AgeDoubt::None;
}

void setAcquired(LockRecord& record, SteadyTime when)
{
    record.acquiredAt = when;
    record.ageDoubt = AgeDoubt::None;
    record.isAcquiredAtEarliest = false;
}

bool mayBeSharedInteger(QByteArrayView value)
{
    constexpr qsizetype mostDigits = 4; // Redis shares 0 to 9999
    return !value.isEmpty() && value.size() <= mostDigits && std::all_of(value.begin(), value.end(), isDigit);
}

} // namespace lockscope
