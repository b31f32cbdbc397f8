// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

namespace lockscope {

/// A glob over keys like this one: its segments that have a digit are stars, `lock:orders:4711` is `lock:orders:*`. A
/// key of one segment keeps its leading words: `order_lock_17` is `order_lock_*`. Of a long key only the beginning
/// counts.
[[nodiscard]] QByteArray keyPatternOf(QByteArrayView key);

} // namespace lockscope
