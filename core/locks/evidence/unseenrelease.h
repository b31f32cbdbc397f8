// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QCoreApplication>

namespace lockscope {

/// The translated fix for holds that expire without any release or late use. A longer TTL would lengthen every wait.
[[nodiscard]] inline QString unseenReleaseFix()
{
    return QCoreApplication::translate("lockscope::Assessment",
        "Check that holders release the lock, and that it is not given to clients that have "
        "stopped waiting. Raise the TTL only if holders are still working when it expires.");
}

} // namespace lockscope
