// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

#include <sys/types.h>

namespace lockscope {

/// The account that runs us, not $USER, which anybody can set.
[[nodiscard]] QString accountName();
/// The name of the account `user`, or its number if it has no name.
[[nodiscard]] QString accountName(uid_t user);
/// `USER@HOST:PID` of this process, in letters, digits, dots, dashes and underscores: fit for tokens and for the names
/// of connections.
[[nodiscard]] QByteArray processName();

} // namespace lockscope
