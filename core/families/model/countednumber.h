// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/keysample.h"

namespace lockscope {

// Semaphores, latches and queues keep whole numbers in string keys, beside locks that people write by hand as
// `SET lock:shop:1 1 NX PX …`. To delete such a number is no release: it takes away what everybody waits for.

/// What the whole number in this string key counts, as its name says or the key beside it; null: nothing says so, and
/// it may be a lock. Translatable, context lockscope::Counts.
[[nodiscard]] const char* countedBy(const KeySample& sample);

/// The key that is there where a whole number in `key` counts, whatever the name says: the permits of a semaphore that
/// are taken, the workers whose jobs are counted.
[[nodiscard]] QByteArray keyBesideCount(const QByteArray& key);

/// Lua: answers `counts` where the string KEYS[1], of which `shown` is the value, counts something. Its arguments stand
/// from `first` on, as countArguments() gives them.
[[nodiscard]] QByteArray countGuard(int first);
[[nodiscard]] QList<QByteArray> countArguments(const QByteArray& key);

} // namespace lockscope
