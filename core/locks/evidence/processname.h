// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace lockscope {

/// The name of a process in rows and lanes. `place` is its client, such as `web-1 (10.0.3.7)`, and `process` is what
/// its tokens say, such as `web-1 · pid 4711`. A host that both name appears once. Either may be empty. Any thread.
[[nodiscard]] QString placedProcessName(const QString& place, const QString& process);

} // namespace lockscope
