// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

// Tells application data from a lock. An application that locks the key of its data makes that key look like a stuck
// lock, and a release would delete the data. Pure functions, for any thread.

namespace lockscope {

/// Whether a string value is a counter or a document. Some locks have such values too, so this alone proves nothing.
[[nodiscard]] bool isCounterOrDocument(QByteArrayView value);
/// Whether the record's value is a counter or a document, or is no token at all.
[[nodiscard]] bool hasDataValue(const LockRecord& lock);
/// Whether a trace has shown that the value is not of the kind that the key's clients write to acquire it.
[[nodiscard]] bool holdsApplicationData(const LockRecord& lock);
/// Whether the key is listed like a lock although no client holds it: it stores data, or is the queue of a free lock.
/// Cheap.
[[nodiscard]] bool isKeyWithoutHolder(const LockRecord& lock);
/// Whether the name and the value suggest data, although no trace has shown it.
[[nodiscard]] bool mayHoldApplicationData(const LockRecord& lock);

} // namespace lockscope
