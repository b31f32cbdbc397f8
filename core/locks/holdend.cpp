// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/holdend.h"

#include <QCoreApplication>

namespace lockscope {

QLatin1StringView holdEndName(HoldEnd end)
{
    switch (end) {
    case HoldEnd::Released:
        return QLatin1StringView("released");
    case HoldEnd::Expired:
        return QLatin1StringView("expired");
    case HoldEnd::Forced:
        return QLatin1StringView("forced");
    case HoldEnd::Evicted:
        return QLatin1StringView("evicted");
    case HoldEnd::HandedOver:
        return QLatin1StringView("handed_over");
    case HoldEnd::Unknown:
        return QLatin1StringView("unknown");
    case HoldEnd::Lost:
        return QLatin1StringView("lost");
    case HoldEnd::StillHeld:
        break;
    }
    return QLatin1StringView("still_held");
}

std::optional<HoldEnd> holdEndOf(LockEventKind kind, bool forced)
{
    switch (kind) {
    case LockEventKind::Released:
        return forced ? HoldEnd::Forced : HoldEnd::Released;
    case LockEventKind::HolderChanged:
        return forced ? HoldEnd::Forced : HoldEnd::HandedOver;
    case LockEventKind::Expired:
        return HoldEnd::Expired;
    case LockEventKind::Evicted:
        return HoldEnd::Evicted;
    case LockEventKind::Forgotten:
        return HoldEnd::Lost;
    case LockEventKind::Found:
    case LockEventKind::Acquired:
    case LockEventKind::Renewed:
    case LockEventKind::LostTtl:
    case LockEventKind::Gap:
        break;
    }
    return {};
}

QLatin1StringView lossCauseName(LossCause cause)
{
    switch (cause) {
    case LossCause::Eviction:
        return QLatin1StringView("eviction");
    case LossCause::Restart:
        return QLatin1StringView("restart");
    case LossCause::Failover:
        return QLatin1StringView("failover");
    case LossCause::Flush:
        return QLatin1StringView("flush");
    case LossCause::None:
        break;
    }
    return {};
}

QString lossText(LossCause cause)
{
    switch (cause) {
    case LossCause::Eviction:
        return QCoreApplication::translate("lockscope::HoldEnd", "evicted");
    case LossCause::Restart:
        return QCoreApplication::translate("lockscope::HoldEnd", "lost in a restart");
    case LossCause::Failover:
        return QCoreApplication::translate("lockscope::HoldEnd", "lost in a failover");
    case LossCause::Flush:
        return QCoreApplication::translate("lockscope::HoldEnd", "lost in a flush");
    case LossCause::None:
        break;
    }
    return QCoreApplication::translate("lockscope::HoldEnd", "lost on the server");
}

} // namespace lockscope
