// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/names/namevocabulary.h"

#include <QByteArray>

namespace lockscope {

/// Whether the name suggests a lock that one process holds and renews for as long as it runs.
[[nodiscard]] inline bool isLeaderName(const QByteArray& key)
{
    const QByteArray name = key.left(256).toLower();
    return wordLists().leaderParts.any([&name](QByteArrayView part) { return name.contains(part); });
}

} // namespace lockscope
