// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/wakeups.h"

#include <QByteArrayList>

namespace lockscope {

/// The release of a string lock with WATCH and MULTI, for servers that do not allow scripts. It has the same effect as
/// the family's release script: the key is deleted only if it contains the expected token.
struct ReleaseTransaction {
    QByteArrayList deletedKeys {}; ///< deleted with the lock
    QByteArrayList siblingKeys {}; ///< deleted with the lock if they contain the same token
    WakeUps wakeUps {}; ///< sent after the lock is deleted
    /// The library is unknown: a counter is refused, and lists are used only if the server has a blocked client.
    bool isSharedForm = false;
    bool countsReaders = false; ///< a value above 1 is decremented, which releases one reader
};

} // namespace lockscope
