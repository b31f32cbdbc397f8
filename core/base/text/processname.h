// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QString>

namespace lockscope {

/// The account that runs us, not $USER, which anybody can set.
[[nodiscard]] QString accountName();
/// `USER@HOST:PID` of this process, in letters, digits, dots, dashes and underscores: fit for tokens and for the names
/// of connections.
[[nodiscard]] QByteArray processName();

} // namespace lockscope
