// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>

namespace lockscope {

/// A glob over keys like this one: its segments that have a digit are stars, `lock:orders:4711` is `lock:orders:*`. A
/// key of one segment keeps its words: `order_lock_17` is `order_lock_*`, and `Job17Lock` is `Job*Lock`. Only a bare
/// identifier is `*`. A key that would have no word left gets its jobPatternOf(). Of a long key only the beginning
/// counts.
[[nodiscard]] QByteArray keyPatternOf(QByteArrayView key);
/// A glob over the keys that have the same words around their identifiers, and so belong to the same job:
/// `lock:export_17` is `lock:export_*`, whereas keyPatternOf() makes it `lock:*`.
[[nodiscard]] QByteArray jobPatternOf(QByteArrayView key);
/// The group under which versions 0.6.0 to 0.9.0 learned the key's hold times.
[[nodiscard]] QByteArray formerPatternOf(QByteArrayView key);
/// Whether versions up to 0.5.0 put the key in the group `*`, whereas keyPatternOf() does not.
[[nodiscard]] bool wasInStarGroup(QByteArrayView key);
/// Whether the glob has a star and no word, as the group of bare identifiers does. Its keys have nothing in common, so
/// it is never the pattern of a command, and answers no name.
[[nodiscard]] bool isBarePattern(QByteArrayView glob);
/// Whether the key is named like the heartbeat of one client: `lock:heartbeat:7`, but not `heartbeat:7:lock`.
[[nodiscard]] bool isHeartbeatName(QByteArrayView key);

} // namespace lockscope
