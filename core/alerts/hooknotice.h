// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/notice.h"

namespace lockscope {

/// The notice for a hook that has not asked for whole keys: every field has the short form of keys. Any thread.
[[nodiscard]] Notice noticeWithShortKeys(Notice notice);

} // namespace lockscope
