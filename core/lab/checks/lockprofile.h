// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/adapters/adapterprotocol.h"

#include <optional>

namespace lockscope {

/// For schedules in which no lock should expire.
inline constexpr Milliseconds longCheckTtl { 60'000 };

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
    std::optional<Milliseconds> measuredTtl; ///< the longest one after a request for longCheckTtl; empty: none
    bool hasRequestedTtl = false;
    std::optional<Milliseconds> fixedTtl; ///< the lock ignores the request, but has the TTL of the run
    std::optional<QString> refusalError; ///< the adapter reports a held lock as this error
    bool keepsKeysApart = false; ///< different keys are different locks
    int acquireCommands = 0;
    int releaseCommands = 0;
    std::optional<Renewal> renewal; ///< empty if it was not tried, or the adapter failed

    [[nodiscard]] bool canRenew() const
    {
        return renewal && renewal->commands > 0 && renewal->reply == AdapterReply::Kind::Yes;
    }
};

} // namespace lockscope
