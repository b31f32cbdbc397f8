// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

namespace lockscope {

/// A glob over keys like this one: its segments that have a digit are stars, `lock:orders:4711` is `lock:orders:*`. Of
/// a long key only the beginning counts.
[[nodiscard]] QByteArray keyPatternOf(QByteArrayView key);

} // namespace lockscope
