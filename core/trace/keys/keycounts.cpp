// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keys/keycounts.h"

#include <algorithm>

namespace lockscope {

void KeyCounts::take(const TracedEvent& event)
{
    using enum TracedEvent::Kind;
    const TracedEvent::Kind kind = event.kind;
    openHolds += int(kind == Acquired || kind == Found) - int(kind == Ended || kind == Retracted);

    if (kind == Acquired)
        ++(event.hold->isPlainWrite ? plainWrites : acquisitions);
    else if (kind == Retracted)
        --acquisitions;
    else if (kind == Renewed)
        ++renewals;
    else if (kind == Rewritten)
        ++plainWrites;
    else if (kind == Ended || kind == ReleasedUnseen)
        takeEnding(event);
}

void KeyCounts::takeEnding(const TracedEvent& event)
{
    using enum TracedEnding;
    const TracedHold& hold = *event.hold;
    // Any other ending says nothing about how long the application's work takes.
    if (event.ending == Released || event.ending == Deleted)
        longestReleasedUs = std::max(longestReleasedUs, event.atUs - hold.sinceUs);
    if (event.ending == Expired && hold.hasRefusedHolder)
        ++ignoredHolds;
    if (hold.isPlainWrite)
        return;

    // A plain DEL does not show whether it found the key.
    if (event.isRelease()
        && (event.kind == TracedEvent::Kind::Ended || event.effect->kind != LockEffect::Kind::Delete)) {
        ++releases;
    } else if (event.ending == Overwritten) {
        ++overwritten;
    } else if (event.ending == Removed && hold.isCertain && hold.expiresUs > event.atUs) {
        ++removed;
    } else if (event.ending == Expired && hold.isCertain) {
        ++expiries;
        checkedExpiries += hold.token.isUnique && hold.wasChecked ? 1 : 0;
        contendedExpiries += hold.hadWaiter ? 1 : 0;
    }
}

} // namespace lockscope
