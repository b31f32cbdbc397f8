// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <QStringList>

// The names by which an operator refers to a holder. Pure functions; any thread.

namespace lockscope {

/// Where `words` first occur in `text` without being part of longer words, ignoring case; -1 if they do not. `web-3` is
/// in `web-3:4242` and `web-3.eu`, but not in `web-31`.
[[nodiscard]] qsizetype indexOfWholeWords(const QString& text, const QString& words);

/// The hosts and processes that a list shows for the lock's holders. For `web-3 · pid 4242 · thread main`, they include
/// `web-3`, `web-3:4242` and `web-3 · pid 4242`.
[[nodiscard]] QStringList shownHolderNames(const LockRecord& lock);

} // namespace lockscope
