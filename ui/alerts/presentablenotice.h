// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/notice.h"

namespace lockscope {

/// The alert as it may be shown now: unchanged unless presentation mode is on. Its sentences and commands can name
/// holders and servers anywhere, so they are replaced or dropped instead of being searched for names.
[[nodiscard]] Notice presentableNotice(const Notice& notice);

} // namespace lockscope
