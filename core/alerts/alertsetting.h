// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/suggestedcommand.h"
#include "locks/fencing.h"

#include <functional>

namespace lockscope {

/// Whose locks are judged.
struct AlertSetting {
    QString server; ///< as notices name it
    CommandTarget target; ///< of suggested commands; if it names no server, they use the address of the first node
    /// The fencing number of a token, if it has one.
    std::function<std::optional<qint64>(const QByteArray& token)> fenceOf
        = [](const QByteArray& token) { return fenceOfToken(token); };
};

} // namespace lockscope
