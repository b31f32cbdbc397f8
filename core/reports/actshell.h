// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/lockoperation.h"

#include <QString>

namespace lockscope {

/// The command of an act as a person can read it, copy it and run it in a shell: its script on lines of its own, key
/// and tokens whole. `node`: `host:port` or a socket path, as a look names it; user and password are left to whoever
/// runs it. Ends without a line end.
[[nodiscard]] QString actShellCommand(const ForceReleaseTarget& target, const QString& node);

} // namespace lockscope
