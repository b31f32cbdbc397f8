// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/uniquefunction.h"
#include "redis/link/connection.h"

namespace lockscope {

/// Looks for the other strings that hold exactly this token. Of a lock over several
/// keys the server does not tell which ones belong together. Reads the key space in pages, at most `mostSearchedKeys`;
/// reads the values only of keys that expire together with `key`; what cannot be read is left out. The handler is
/// called exactly once.
void findSameToken(Connection& connection, const QByteArray& key, const QByteArray& token,
    UniqueFunction<void(QByteArrayList, bool isComplete)> handler);

inline constexpr qsizetype mostSearchedKeys = 200'000;

} // namespace lockscope
