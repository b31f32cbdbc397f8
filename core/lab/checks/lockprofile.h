// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/adapters/adapterprotocol.h"

#include <optional>

namespace lockscope {

/// For schedules in which no lock should expire. It differs clearly from the TTL of the run, so that the survey can
/// tell which of the two a lock has.
[[nodiscard]] constexpr Milliseconds longCheckTtl(Milliseconds runTtl)
{
    constexpr Milliseconds usual { 60'000 };
    const bool isSimilar = runTtl > usual * 2 / 3 && runTtl < usual * 3 / 2;
    return isSimilar ? 2 * usual : usual;
}

/// What the survey has learned about a lock by using it without faults. A value.
struct LockProfile {
    /// The survey's parts, in order.
    enum class Stage : quint8 { Start, Acquire, Exclusion, Release, Done };

    struct Renewal {
        AdapterReply::Kind reply = AdapterReply::Kind::Error;
        QString error; ///< fit for display
        int commands = 0;
        bool hadTtl = false; ///< a key had a TTL that could be extended
        bool isExtended = false;
    };

    Stage stage = Stage::Start; ///< where the survey ended
    QString name; ///< the library, fit for display; may be empty
    AdapterFeatures features;
    int serversUsed = 0;
    bool usesOtherDatabase = false; ///< not the one in the init request
    bool hasAdapterError = false; ///< the survey ended with an error that did not come from the server
    Milliseconds requestedTtl { 0 };
    std::optional<Milliseconds> measuredTtl; ///< the longest one after that request; empty: none
    bool hasRequestedTtl = false;
    std::optional<Milliseconds> fixedTtl; ///< the lock ignores the request, but has the TTL of the run
    std::optional<QString> refusalError; ///< the adapter reports a held lock as this error
    bool keepsKeysApart = false; ///< different keys are different locks
    bool isBuiltIn = false; ///< a strategy, which has no watchdog and no clock of its own for the lease
    bool expiresWithKeys = false; ///< only the TTLs of its keys end a lease, so deleting them does the same
    int acquireCommands = 0;
    int releaseCommands = 0;
    std::optional<Renewal> renewal; ///< empty if it was not tried, or the adapter failed

    /// Whether the lock takes too long to expire, so that the checks end its lease on the server.
    [[nodiscard]] bool hasLongFixedTtl() const { return fixedTtl > std::chrono::seconds(5); }
    [[nodiscard]] bool canRenew() const
    {
        return renewal && renewal->commands > 0 && renewal->reply == AdapterReply::Kind::Yes;
    }
};

} // namespace lockscope
