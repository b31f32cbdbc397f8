// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace lockscope {
struct WatchStatus;
}

namespace lockscope::cli {

/// Words each change of the servers that a watch polls for lack of memory.
class LowMemoryNote {
public:
    /// Takes every status of one watch. Returns the line to print now, or an empty string.
    [[nodiscard]] QString take(const WatchStatus& status);

private:
    QString m_said;
};

} // namespace lockscope::cli
