// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockevent.h"

#include <optional>

namespace lockscope {

/// How a hold ended. The table, the activity list, history, metrics and alert rules all get it from holdEndOf().
enum class HoldEnd : quint8 { Released, Expired, Forced, Evicted, HandedOver, Unknown, StillHeld, Lost };

/// `released`, `expired`, `forced`, `evicted`, `handed_over`, `unknown`, `still_held`, `lost`.
[[nodiscard]] QLatin1StringView holdEndName(HoldEnd end);

/// The ending that an event reports, or nothing if the event ends no hold. For HolderChanged it is the ending of the
/// previous holder.
[[nodiscard]] std::optional<HoldEnd> holdEndOf(LockEventKind kind, bool forced);
[[nodiscard]] inline std::optional<HoldEnd> holdEndOf(const LockEvent& event)
{
    return holdEndOf(event.kind, event.forced);
}

/// Like holdEndOf(), for those who follow the hold of a key: the ending of one of its fields leaves that hold alone.
[[nodiscard]] inline std::optional<HoldEnd> keyHoldEndOf(const LockEvent& event)
{
    return event.isOfField ? std::nullopt : holdEndOf(event);
}

/// Whether the server dropped a held lock: eviction, restart, failover or flush. LockEvent::loss has the cause.
[[nodiscard]] inline bool isLoss(const LockEvent& event)
{
    return event.kind == LockEventKind::Evicted || event.kind == LockEventKind::Forgotten;
}

/// Whether a lease ran out while its holder still had the lock. A deadline that passed during a gap does not count,
/// because the holder may have released the lock in time.
[[nodiscard]] inline bool isExpiryUnderHolder(const LockEvent& event)
{
    return event.kind == LockEventKind::Expired && !event.inGap;
}

/// `eviction`, `restart`, `failover`, `flush`; empty for None.
[[nodiscard]] QLatin1StringView lossCauseName(LossCause cause);
/// Translated, in lower case: "evicted", "lost in a failover". For None: "lost on the server".
[[nodiscard]] QString lossText(LossCause cause);

} // namespace lockscope
