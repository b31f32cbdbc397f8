// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/watchstatus.h"

#include <QStringList>

namespace lockscope {

/// `12 locks; 31 keys may be locks`
[[nodiscard]] QString foundText(const WatchStatus& status, qsizetype locks);

/// What could not be looked at, each with its remedy: keys that this user may not read, databases beyond the limit.
/// `user` is the account of the connection; empty for the default one.
[[nodiscard]] QStringList omissionTexts(const WatchStatus& status, const QString& user);

/// How many keys sampling has skipped; empty for none.
[[nodiscard]] QString sampledOutText(const WatchStatus& status);

/// Which databases have keys and are not watched; empty for none.
[[nodiscard]] QString elsewhereText(const WatchStatus& status);

/// The rule that an administrator gives to ACL SETUSER, so that what was refused is allowed: `+getrange`, `%R~lock:*`.
[[nodiscard]] QString rightToRead(const WatchStatus& status);

} // namespace lockscope
