// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArrayList>

namespace lockscope {

/// What a key's name says about the resource that the key guards or counts. A value.
struct ResourceName {
    /// The words and numbers of the name in lower case, without those that state the key's role. Both
    /// `lock:no_writers:catalog` and `catalog:readerCount` have only `catalog`.
    QByteArrayList words {};
    bool mayCount = false; ///< a word says that a number in this key is a count
};
[[nodiscard]] ResourceName resourceNameOf(QByteArrayView key);

enum class CounterName : quint8 {
    None, ///< also if the count is what is locked: `lock:update_count:eu`, `counter:eu:lock`
    Counter, ///< a segment of the name ends in a word such as `counter`
    HolderCounter, ///< the name also speaks of reading or writing
};
[[nodiscard]] CounterName counterNameOf(QByteArrayView key);

} // namespace lockscope
