// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

namespace lockscope {

/// Which hold a card shows step by step, if a trace has seen it.
enum class ShownHold : quint8 {
    None,
    Current,
    Odd, ///< the hold that went wrong, or else the current one
    // No other hold stands in for the following ones.
    Expired,
    Disappeared, ///< its key was removed before its expiry
    Lost, ///< it ended in any way but its holder's release
};

/// Why a hold expired, if its steps show another cause than a short TTL.
enum class HoldFault : quint8 {
    None,
    StoppedRenewing,
    WrongToken, ///< the holder's host tried to release the lock with another token
    FailedRenewal, ///< the holder's last renewal failed or had no effect
    ShortRenewal, ///< the last renewal shortened the TTL, although the holder was still working
};

} // namespace lockscope
