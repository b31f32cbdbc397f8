// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace lockscope {

/// The version of Lockscope, as MAJOR.MINOR.PATCH. Any thread.
[[nodiscard]] QString productVersion();

} // namespace lockscope
