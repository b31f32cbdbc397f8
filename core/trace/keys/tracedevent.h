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
    Unseen, ///< the hold is gone, or the trace can no longer follow it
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
};

/// What one effect has done to a key. A value.
struct KeyChange {
    bool isWaiting = true; ///< false if the effect is progress: an acquisition, a release or an unrelated write
    bool hasFailed = false; ///< the server has rejected the command
    bool isStrayRelease = false; ///< see TracedLock::strayReleases
    MistakeSet mistakes {};
    quint16 events = 0; ///< one bit for each TracedEvent::Kind that concerned a lock's client, and no plain write
    TracedEnding ending = TracedEnding::Unseen; ///< if it ended several holds, the first in the enumeration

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
