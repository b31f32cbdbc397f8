// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace lockscope {

/// Whether the URI is valid and states a database, even if that is 0. Any thread.
[[nodiscard]] bool namesDatabase(const QString& uri);

} // namespace lockscope
