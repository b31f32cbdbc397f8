// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/keys/keymistakes.h"

#include <algorithm>

namespace lockscope {

enum class TracedEnding : quint8 {
    Released, ///< by an application, from any host
    Deleted, ///< the same, but the trace reports it as the deletion of another client's hold
    Forced, ///< by Lockscope
    Expired,
    Overwritten, ///< a write replaced the token
    Removed, ///< by a flush, or by another holder's release
    Vanished, ///< a reading shows that the hold is gone
    Unseen, ///< the trace can no longer follow the hold, or a command has shown that it is gone
};

/// One thing that has happened to a key. The pointers are valid only during the call that receives the event.
struct TracedEvent {
    enum class Kind : quint8 {
        Acquired, ///< the hold may be only assumed
        Found, ///< the trace has not seen the hold begin
        Confirmed, ///< an assumed hold has become certain
        Renewed,
        Ended,
        Retracted, ///< an assumed hold has never existed
        ReleasedUnseen, ///< a client released a hold that the trace did not know; `hold` describes what is known
        Refused, ///< has no hold, and no effect if the command may also have been a late renewal or release
        Rewritten, ///< a plain write has stored the same value again; has no hold
    };

    Kind kind = Kind::Found;
    qint64 atUs = 0;
    const TracedHold* hold = nullptr;
    const LockEffect* effect = nullptr; ///< that caused it; null for a reading, an inference or the passing of time
    TracedEnding ending = TracedEnding::Unseen;

    /// Whether a client has ended the hold on purpose.
    [[nodiscard]] bool isRelease() const { return ending <= TracedEnding::Forced; }
    /// Some libraries acquire and renew with one script, which reads the key and then writes the token.
    [[nodiscard]] bool isFirstWriteOfHold() const
    {
        return effect && effect->kind == LockEffect::Kind::Grant && effect->type == KeyType::String && !hold->isExact
            && hold->sinceUs == effect->timeUs;
    }
};

/// A TracedEvent that has begun, settled or ended a hold, kept for the steps. A value.
struct HoldEvent {
    TracedEvent::Kind kind = TracedEvent::Kind::Found;
    TracedEnding ending = TracedEnding::Unseen;
    bool hasCommand = false; ///< the command at `atUs` has caused it
    bool isCertain = true; ///< the hold is
    bool isPlainWrite = false;
    qint64 atUs = 0;
    quint64 tokenId = 0;
    // Only for an acquisition.
    qint64 leaseUs = 0;
    HolderWait wait {};
    PeerRef peer {};

    [[nodiscard]] bool beginsHold() const { return kind <= TracedEvent::Kind::Found; }
};

/// The token that a command has passed. A value.
struct PassedToken {
    quint64 id = 0; ///< 0 if there is none, or it is unknown which argument is the token
    StepDetail origin = StepDetail::None; ///< unless it is the holder's, or the command offers it
    bool isConstant = false; ///< it identifies no holder
    bool isWrongRelease = false; ///< the holder's host has tried to release the lock with it, and not as a cleanup
};

/// What one effect has done to a key. A value.
struct KeyChange {
    bool isWaiting = true; ///< false if the effect is progress: an acquisition, a release or an unrelated write
    bool hasFailed = false; ///< the server has rejected the command
    bool isStrayRelease = false; ///< see TracedLock::strayReleases
    quint16 events = 0; ///< one bit for each TracedEvent::Kind that concerned a lock's client, and no plain write
    TracedEnding ending = TracedEnding::Unseen; ///< if it ended several holds, the first in the enumeration
    MistakeSet mistakes {};
    PassedToken token {};
    qint64 provenRefusalUs = 0; ///< the time of the client's previous call, if only this one shows that it was refused

    [[nodiscard]] bool has(TracedEvent::Kind kind) const { return (events & (1U << quint8(kind))) != 0; }
    [[nodiscard]] bool isRelease() const { return ending <= TracedEnding::Forced; }

    void take(const TracedEvent& event)
    {
        if (event.hold && event.hold->isPlainWrite)
            return;
        events |= 1U << quint8(event.kind);
        ending = std::min(ending, event.ending);
    }
};

} // namespace lockscope
